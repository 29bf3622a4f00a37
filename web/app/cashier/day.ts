// The takings of a period by till and tender, and the closes that end the periods.
// The node's report has what is on the ledger, and the journal has this till's cash, card terminal and sold cards.
// On the ledger, each period begins where the previous one ended. A sale at the counter can reach the bank after its
// period has ended, so each close lists those that it counted, and the next one takes all the others.
import type { Api } from '@syndic/sdk';
import type { Unit } from '../shared/format.ts';
import { ledger, ledgerNow, unitOf } from '../shared/ledger.ts';
import { downloadAll, restore } from './bank-copy.ts';
import { journalStart, loadCloses, loadRecords, type SaleRecord } from './journal.ts';
import { loadLines } from './report.ts';
import { tagIn } from './sale.ts';
import type { Till } from './session.ts';
import { startOfDay, sum } from './takings.ts';
import { tagOf } from './till-keys.ts';

export const KINDS = [
  'cash',
  'cashRefund',
  'terminal',
  'terminalRefund',
  'wallet',
  'walletRefund',
  'deskRefund',
  'cardSpent',
  'cardRefund',
  'voucher',
  'voucherReturned',
  'card',
  'void',
] as const;
export type Kind = (typeof KINDS)[number];

/** Divides a kind. Earlier releases would leave a new kind out of a stored close's sums. */
export type Item = 'partner' | 'partnerRefund' | 'refundReturned' | 'discountReturned' | 'pointsSpent' | 'pointsRefund';

export interface Entry {
  /** The till's tag; empty for money that names no till. */
  tag: string;
  kind: Kind;
  item?: Item;
  unit: Unit;
  amount: string;
  at: number;
  number?: string;
  /** The voucher's name. */
  name?: string;
  /** Finds the entry under Returns if its sale number does not. */
  id?: string;
  /** The transaction that paid it, or that it gives back. */
  transaction?: string;
  /** Its line in the shop's report, or the line that it gives back. */
  part?: string;
  /** Names an event of the journal in the close that counts it. */
  event?: string;
}

/** The journal has the device's times. The ledger has those of its blocks, which become readable a moment later. */
export interface Boundary {
  journal: number;
  ledger: number;
}

export interface Period {
  from: Boundary;
  /** Exclusive. */
  until: Boundary;
  /** Newest first. */
  entries: Entry[];
  /** The names of the shop's tills, by their tags. */
  names: Record<string, string>;
  /** The numbers of the sales that the bank knows as voided, at any till. */
  voided: string[];
  /** The node lacked transactions of the period. */
  isIncomplete?: true;
}

export type Total = Pick<Entry, 'tag' | 'kind' | 'item' | 'unit' | 'amount'> & { count: number };

export interface CashCount {
  unit: Unit;
  /** What the drawer held at the start. */
  float: string;
  counted: string;
}

export interface Close extends Omit<Period, 'entries' | 'voided'> {
  /** The till that closed. */
  tag: string;
  totals: Total[];
  cash: CashCount[];
  /** The journal's events in the totals, separated by spaces. Without it, all before `until` count as reported. */
  events?: string;
  /** Its id in the bank store. */
  id?: string;
  sent?: { till: string };
}

/** The bank stores at most 32 KiB for a close. This is about 2,000 sales. */
const EVENTS_LENGTH_MAX = 24_000;

export function journalEntries(tag: string, record: SaleRecord): Entry[] {
  const { sale, at, voidedAt, cancelledCards, reportedAt = 0, inheritedAt = 0 } = record;
  const event = Math.round(at).toString(36) + sale.id.replace(/\s/g, '').slice(-3);
  const common = { tag, unit: sale.unit, number: sale.number, event };
  const later = (name: string, time: number) => ({ ...common, event: event + name, at: time });
  // A sale that was voided while open sold nothing, and all that it took at the counter went back.
  const [cards, payments, refunds] =
    sale.step.name === 'paid' ? [sale.cards, sale.payments, record.refunds] : [[], [], []];
  return [
    ...payments.flatMap(({ tender, amount }): Entry[] =>
      tender === 'wallet' ? [] : [{ ...common, kind: tender, amount, at }],
    ),
    ...refunds.map((each, index): Entry => ({
      ...later(`r${index}`, each.at),
      kind: `${each.tender}Refund`,
      amount: each.amount,
    })),
    ...cards.map(({ amount }): Entry => ({ ...common, kind: 'card', amount, at })),
    ...(voidedAt === undefined ? [] : [{ ...later('v', voidedAt), kind: 'void', amount: '0' } satisfies Entry]),
    ...cards.flatMap(({ gift, amount }, index): Entry[] => {
      const cancelledAt = cancelledCards?.[gift] ?? voidedAt;
      return cancelledAt === undefined
        ? []
        : [{ ...later(`c${index}`, cancelledAt), kind: 'card', amount: `-${amount}` }];
    }),
  ].flatMap((entry) => (entry.at < inheritedAt ? [] : { ...entry, at: Math.max(entry.at, reportedAt) }));
}

/** The journal's entries that none of these closes has counted. Closes from before the journal's start are gone. */
export function unreported(entries: Entry[], closes: Close[]): Entry[] {
  const counted = new Set(closes.flatMap(({ events }) => events?.split(' ') ?? []));
  const ends = closes.map(({ events, until }) =>
    Math.min(until.journal, events === undefined ? Infinity : journalStart()),
  );
  const from = Math.max(0, ...ends);
  return entries.filter(({ at, event = '' }) => at >= from && !counted.has(event));
}

export function eventsOf(entries: Entry[]): string | undefined {
  const events = [...new Set(entries.flatMap(({ event }) => event ?? []))].join(' ');
  return events.length <= EVENTS_LENGTH_MAX ? events : undefined;
}

type Line = Api['ShopLine'];

/** Nothing for the lines that are no takings, or that a till's journal has. */
function kindOf({ kind, tender, code, worth }: Line): Pick<Entry, 'kind' | 'item'> | undefined {
  switch (kind) {
    // Like the shop's own gift cards, its points pay a bill and bring in no money.
    case 'sale':
      if (worth) return { kind: 'cardSpent', item: 'pointsSpent' };
      if (tender === 'partner') return { kind: 'wallet', item: 'partner' };
      return tender === 'wallet' ? { kind: 'wallet' } : undefined;
    case 'refund':
      if (worth) return { kind: 'cardRefund', item: 'pointsRefund' };
      if (tender === 'partner') return { kind: 'walletRefund', item: 'partnerRefund' };
      // Only the cash that the desk gives for a cancelled card names a card.
      return tender === 'wallet' ? { kind: 'walletRefund' } : code ? { kind: 'deskRefund' } : undefined;
    case 'refund-returned':
      return { kind: 'wallet', item: 'refundReturned' };
    case 'discount':
      return { kind: 'voucher' };
    case 'discount-returned':
      return { kind: 'voucherReturned', item: 'discountReturned' };
    case 'card-spent':
      return { kind: 'cardSpent' };
    case 'card-refund':
      return { kind: 'cardRefund' };
    default:
      return undefined;
  }
}

async function entriesOf(till: Till, records: SaleRecord[], lines: Line[]): Promise<Entry[]> {
  const [numbers, others] = [new Set(records.map(({ sale }) => sale.number)), till.otherTills.map(tagOf)];
  const entries: Entry[] = [];
  for (const line of lines) {
    const kind = kindOf(line);
    if (!kind) continue;
    const { till: named = '', sale: number, returns, worth } = line;
    const { currency, amount } = worth ?? { currency: line.asset, amount: line.amount };
    // Only the journal knows which sales this device made before it was paired again.
    const isInJournal = line.channel === 'till' && numbers.has(number ?? '');
    const isOwn = isInJournal && !others.includes(named) && !isReturn(kind.kind);
    const part = returns ?? line.id;
    const [unit, id] = [await unitOf(currency), line.code ?? part.split('.')[0]];
    const name = kind.kind === 'deskRefund' ? undefined : line.name;
    const [at, transaction] = [Number(line.time), part.split(':')[0]];
    entries.push({ ...kind, tag: isOwn ? till.tag : named, unit, amount, at, number, name, id, transaction, part });
  }
  return entries;
}

/** With `closes`, the period has all of the journal's entries that they lack, however early. */
async function loadPeriod(till: Till, startOf: (records: SaleRecord[]) => Boundary, closes?: Close[]): Promise<Period> {
  // The ends are fixed before anything is read, so that whatever happens during the reading is in the next period.
  const { block_time, height } = await ledger.status();
  // Behind a balancer, another node may answer the reads.
  till.client.requireHeight(height);
  const end = { journal: ledgerNow() + 1, ledger: Number(block_time) + 1 };
  const records = await loadRecords(till);
  const sold = records.filter(({ inheritedAt }) => inheritedAt === undefined);
  const from = startOf(sold);
  const until = { journal: Math.max(end.journal, from.journal + 1), ledger: Math.max(end.ledger, from.ledger) };
  const { lines, names, isIncomplete } = await loadLines(till, from.ledger, until.ledger);
  const journal = records.flatMap((record) => journalEntries(till.tag, record)).filter(({ at }) => at < until.journal);
  const entries = [
    ...(closes ? unreported(journal, closes) : journal.filter(({ at }) => at >= from.journal)),
    ...(await entriesOf(till, sold, lines)),
  ].sort((left, right) => right.at - left.at);
  const voided = lines.flatMap(({ kind, sale = '' }) => (kind === 'void' && tagIn(sale) ? sale : []));
  const all = { ...names, [till.tag]: till.label };
  return { from, until, entries, voided, names: all, isIncomplete: isIncomplete || undefined };
}

const both = (time: number): Boundary => ({ journal: time, ledger: time });

export async function loadToday(till: Till): Promise<Period> {
  await restore(till);
  return loadPeriod(till, () => both(startOfDay()));
}

/** Everything since the last close, from a current node. The first period begins with the day of the till's first sale. */
export async function loadUnclosed(till: Till): Promise<Omit<Period, 'voided'> & { last?: Close }> {
  await downloadAll(till);
  const closes = await loadCloses(till);
  const [last] = closes;
  const startOf = (records: SaleRecord[]): Boundary => {
    const first = records[records.length - 1]?.at ?? ledgerNow();
    return last?.until ?? both(new Date(first).setHours(0, 0, 0, 0));
  };
  const current = { ...till, client: till.client.currentOnly() };
  const { from, until, entries, names, isIncomplete } = await loadPeriod(current, startOf, closes);
  return { from, until, entries, names, isIncomplete, last };
}

export function totalsOf(entries: Entry[]): Total[] {
  const totals = new Map<string, Total>();
  for (const { tag, kind, item, unit, amount } of entries) {
    const key = `${tag}:${item ?? kind}:${unit.asset}`;
    const before = totals.get(key) ?? { tag, kind, item, unit, amount: '0', count: 0 };
    const count = before.count + (amount.startsWith('-') ? -1 : 1);
    totals.set(key, { ...before, amount: String(sum([before.amount, amount])), count });
  }
  return [...totals.values()];
}

const SIGNS: Partial<Record<Kind, bigint>> = {
  cash: 1n,
  cashRefund: -1n,
  terminal: 1n,
  terminalRefund: -1n,
  wallet: 1n,
  walletRefund: -1n,
  deskRefund: -1n,
};

/** 1 for money received, -1 for a refund, and 0 for what is only noted, such as a discount. */
export const signOf = (kind: Kind): bigint => SIGNS[kind] ?? 0n;

export const isReturn = (kind: Kind): boolean =>
  signOf(kind) < 0n || kind === 'cardRefund' || kind === 'voucherReturned';

export const netOf = (totals: Total[], asset: string): bigint =>
  sum(totals.filter(({ unit }) => unit.asset === asset).map(({ kind, amount }) => signOf(kind) * BigInt(amount)));

export const isCash = ({ kind }: Total): boolean => kind === 'cash' || kind === 'cashRefund';

export const expectedCash = (totals: Total[], { unit, float }: Omit<CashCount, 'counted'>): bigint =>
  BigInt(float) + netOf(totals.filter(isCash), unit.asset);
