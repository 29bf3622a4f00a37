// The takings of a period by till and tender, and the closes that end the periods.
// On the ledger, each period begins where the previous one ended. A sale at the counter can reach the bank after its
// period has ended, so each close lists those that it counted, and the next one takes all the others.
import type { Unit } from '../shared/format.ts';
import { cached, ledger, ledgerNow } from '../shared/ledger.ts';
import { downloadAll, restore } from './bank-copy.ts';
import { loadCardRefunds } from './card-refunds.ts';
import { cardAssetsOf } from './catalogue.ts';
import { journalStart, loadCloses, loadRecords, type SaleRecord } from './journal.ts';
import { tagIn } from './sale.ts';
import { loadKeys, type Till } from './session.ts';
import {
  isReceived,
  isRefund,
  loadBookings,
  loadRedemptions,
  type Payment,
  type Reader,
  saleNumberOf,
  startOfDay,
  sum,
} from './takings.ts';
import { isTillKey, tagOf } from './till-keys.ts';
import { loadNames } from './till-records.ts';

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

export interface Entry {
  /** The till's tag; empty for money that names no till. */
  tag: string;
  kind: Kind;
  unit: Unit;
  amount: string;
  at: number;
  number?: string;
  /** The voucher's name. */
  name?: string;
  /** Finds the entry under Returns if its sale number does not. */
  id?: string;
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
}

export type Total = Pick<Entry, 'tag' | 'kind' | 'unit' | 'amount'> & { count: number };

export interface CashCount {
  unit: Unit;
  /** What the drawer held at the start. */
  float: string;
  counted: string;
}

export interface Close extends Omit<Period, 'entries'> {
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

const signingTills = new Map<string, Promise<string>>();

/** The tag of the till that signed a transaction, or none for other keys. An unknown key was revoked. */
export const signingTill = (till: Reader, transaction: string, tills: string[]): Promise<string> =>
  cached(signingTills, transaction, async () => {
    const { account, client } = till;
    const signers = (await client.find('/v1/transactions/{transaction}', { path: { transaction } }))?.content?.signers;
    const known = signers?.find((key) => tills.includes(key));
    if (known) return tagOf(known);
    const [shop, keys] = await Promise.all([
      client.get('/v1/accounts/{account}', { path: { account } }),
      loadKeys(till),
    ]);
    const others = [...shop.keys, ...keys.filter((key) => !isTillKey(key))];
    return tagOf(signers?.find((signer) => !others.some(({ key }) => key === signer)) ?? '');
  });

async function ledgerEntries(till: Till, records: SaleRecord[], from: number): Promise<Entry[]> {
  const [redemptions, bookings] = await Promise.all([loadRedemptions(till, { from }), loadBookings(till, { from })]);
  const cardAssets = await cardAssetsOf(redemptions);
  const numbers = new Map<string, string>();
  for (const { sale } of records) {
    numbers.set(sale.number, sale.number);
    for (const { reference } of sale.payments) if (reference) numbers.set(reference, sale.number);
  }
  const tagFor = (number = ''): string => (numbers.has(number) ? till.tag : (tagIn(number) ?? ''));
  const ofBooking = (kind: Kind, booking: Payment): Entry => {
    const { unit, amount, time, payment, returns, end_to_end_id = '' } = booking;
    const number = numbers.get(end_to_end_id) ?? saleNumberOf(booking);
    return { tag: tagFor(number), kind, unit, amount, at: Number(time), number, id: returns ?? payment };
  };
  const refunds: Entry[] = [];
  const tills = [till.signer.publicKey, ...till.otherTills];
  for (const refund of bookings.filter(isRefund)) {
    refunds.push({
      ...ofBooking('walletRefund', refund),
      tag: await signingTill(till, refund.payment.slice(0, 64), tills),
    });
  }
  const cards = await loadCardRefunds(till, from);
  for (const { kind, transaction, unit, amount, time: at, sale: number, id } of cards.refunds) {
    const tag = kind === 'cardRefund' ? await signingTill(till, transaction, tills) : '';
    refunds.push({ tag, kind, unit, amount, at, number, id });
  }
  return [
    ...redemptions
      .filter(({ merchant }) => merchant === till.account)
      .map((redemption): Entry => {
        const { sale: number, status, asset, unit, at, name, code: id } = redemption;
        const kind = cardAssets.includes(asset) ? 'cardSpent' : status === 'redeemed' ? 'voucher' : 'voucherReturned';
        return { tag: tagFor(number), kind, unit, amount: cards.spentOf(redemption), at: Number(at), number, name, id };
      }),
    ...bookings.filter(isReceived).map((each) => ofBooking('wallet', each)),
    ...refunds,
  ];
}

/** With `closes`, the period has all of the journal's entries that they lack, however early. */
async function loadPeriod(till: Till, startOf: (records: SaleRecord[]) => Boundary, closes?: Close[]): Promise<Period> {
  // The ends are fixed before anything is read, so that whatever happens during the reading is in the next period.
  const { block_time, height } = await ledger.status();
  // Behind a balancer, another node may answer the reads.
  till.client.requireHeight(height);
  const end = { journal: ledgerNow() + 1, ledger: Number(block_time) + 1 };
  const [records, keys] = await Promise.all([loadRecords(till), loadKeys(till)]);
  const sold = records.filter(({ inheritedAt }) => inheritedAt === undefined);
  const from = startOf(sold);
  const until = { journal: Math.max(end.journal, from.journal + 1), ledger: Math.max(end.ledger, from.ledger) };
  const booked = await ledgerEntries(till, sold, from.ledger);
  const journal = records.flatMap((record) => journalEntries(till.tag, record)).filter(({ at }) => at < until.journal);
  const entries = [
    ...(closes ? unreported(journal, closes) : journal.filter(({ at }) => at >= from.journal)),
    ...booked.filter(({ at }) => at >= from.ledger && at < until.ledger),
  ];
  const tags = entries.map(({ tag }) => tag);
  const names = await loadNames(till, keys, tags);
  return { from, until, entries: entries.sort((left, right) => right.at - left.at), names };
}

const both = (time: number): Boundary => ({ journal: time, ledger: time });

export async function loadToday(till: Till): Promise<Period> {
  await restore(till);
  return loadPeriod(till, () => both(startOfDay()));
}

/** Everything since the last close, from a current node. The first period begins with the day of the till's first sale. */
export async function loadUnclosed(till: Till): Promise<Period & { last?: Close }> {
  await downloadAll(till);
  const closes = await loadCloses(till);
  const [last] = closes;
  const startOf = (records: SaleRecord[]): Boundary => {
    const first = records[records.length - 1]?.at ?? ledgerNow();
    return last?.until ?? both(new Date(first).setHours(0, 0, 0, 0));
  };
  return { ...(await loadPeriod({ ...till, client: till.client.currentOnly() }, startOf, closes)), last };
}

export function totalsOf(entries: Entry[]): Total[] {
  const totals = new Map<string, Total>();
  for (const { tag, kind, unit, amount } of entries) {
    const key = `${tag}:${kind}:${unit.asset}`;
    const before = totals.get(key) ?? { tag, kind, unit, amount: '0', count: 0 };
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

export const netOf = (totals: Total[], asset: string): bigint =>
  sum(totals.filter(({ unit }) => unit.asset === asset).map(({ kind, amount }) => signOf(kind) * BigInt(amount)));

export const isCash = ({ kind }: Total): boolean => kind === 'cash' || kind === 'cashRefund';

export const expectedCash = (totals: Total[], { unit, float }: Omit<CashCount, 'counted'>): bigint =>
  BigInt(float) + netOf(totals.filter(isCash), unit.asset);
