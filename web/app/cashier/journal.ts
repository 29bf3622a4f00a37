// The till's finished and voided sales and its closes, as this browser has them. `bank-copy.ts` keeps them at the bank.
import { ledgerNow } from '../shared/ledger.ts';
import { Observable } from '../shared/observable.ts';
import { store } from '../shared/store.ts';
import type { Close } from './day.ts';
import { type Sale, type Tender, totalOf } from './sale.ts';
import type { Till } from './session.ts';
import { DAY, sum } from './takings.ts';

const JOURNAL_DAYS = 90;
const CLOSES_KEPT = 90;

export const journalStart = (): number => ledgerNow() - JOURNAL_DAYS * DAY;

/** Counts this tab's changes that the bank has yet to get. */
export const journalChanges = new Observable(0);
export const journalChanged = (): void => journalChanges.set(journalChanges.value + 1);

export const COUNTER_TENDERS = ['cash', 'terminal'] as const;
export type CounterTender = (typeof COUNTER_TENDERS)[number];

export interface CounterRefund {
  /** Absent in journals of release 0.3.0. */
  id?: string;
  tender: CounterTender;
  amount: string;
  at: number;
}

export interface SaleRecord {
  sale: Sale;
  at: number;
  refunds: CounterRefund[];
  voidedAt?: number;
  /** When a refund or void at this till cancelled a sold card, by the card's key. */
  cancelledCards?: Record<string, number>;
  /** Moves the sale to a later report, past another browser's close that does not list what it counted. */
  reportedAt?: number;
  /** When this till took the sale over from a former till, to refund it. Earlier events are not in its drawer. */
  inheritedAt?: number;
  /** The name of the till that stored it, which the ledger forgets with a revoked key. */
  tillName?: string;
  /** The bank's copy. */
  sent?: { till: string; version: number; changes: number };
}

const prefixOf = (account: string): string => `cashier:journal:${account}:`;

export const loadRecord = (account: string, sale: Sale): Promise<SaleRecord | undefined> =>
  store.get<SaleRecord>(prefixOf(account) + sale.id);

export const changeRecord = (
  account: string,
  id: string,
  change: (old?: SaleRecord) => SaleRecord,
): Promise<SaleRecord> => store.update(prefixOf(account) + id, change);

/** A re-paired device takes over the records of its previous till only once that till has ended. */
const isOwn = (till: Till, { sent }: SaleRecord | Close): boolean => !sent || !till.otherTills.includes(sent.till);

/** Newest first. It also deletes the old records that the bank has. */
export async function loadRecords(till: Till): Promise<SaleRecord[]> {
  const kept: SaleRecord[] = [];
  for (const [key, record] of await store.entries<SaleRecord>(prefixOf(till.account))) {
    if (record.sent && record.at < journalStart()) await store.remove(key);
    else if (isOwn(till, record)) kept.push(record);
  }
  return kept.sort((left, right) => right.at - left.at);
}

/** Leaves out the codes of sold cards, and those that a scanner may have typed into an amount. */
export function newRecord(sale: Sale): SaleRecord {
  const cards = sale.cards.map((card) => ({ ...card, code: undefined }));
  const total = totalOf(sale) > 0n ? sale.total : '';
  return { sale: { ...sale, cards, total, tendered: undefined }, at: ledgerNow(), refunds: [] };
}

/** Records a sale once it is paid. Further calls change nothing. */
export async function recordIfPaid(account: string, sale: Sale): Promise<void> {
  if (sale.step.name !== 'paid') return;
  const { sent } = await changeRecord(account, sale.id, (old) => old ?? newRecord(sale));
  if (!sent) journalChanged();
}

export async function noteCancelledCards(till: Till, keys: string[]): Promise<void> {
  for (const record of keys.length > 0 ? await loadRecords(till) : []) {
    const own = record.sale.cards.filter(({ gift }) => keys.includes(gift));
    if (own.length === 0) continue;
    const added = Object.fromEntries(own.map(({ gift }) => [gift, ledgerNow()]));
    await changeRecord(till.account, record.sale.id, (old = record) => ({
      ...old,
      cancelledCards: { ...added, ...old.cancelledCards },
    }));
    journalChanged();
  }
}

const totalWith = (entries: { tender: Tender; amount: string }[], tender: CounterTender): bigint =>
  sum(entries.filter((each) => each.tender === tender).map(({ amount }) => amount));

export const counterPaid = ({ sale }: SaleRecord, tender: CounterTender): bigint => totalWith(sale.payments, tender);

/** What was paid with a tender and has not been handed back. */
export const counterRest = (record: SaleRecord, tender: CounterTender): bigint =>
  counterPaid(record, tender) - totalWith(record.refunds, tender);

const closesKey = (account: string): string => `cashier:closes:${account}`;

/** Newest first. */
export const loadCloses = async (till: Till): Promise<Close[]> =>
  ((await store.get<Close[]>(closesKey(till.account))) ?? []).filter((close) => isOwn(till, close));

/** A close is kept for as long as the sales that it counted, which would otherwise be reported again. */
const isKept = ({ until }: Close, index: number): boolean => index < CLOSES_KEPT || until.journal >= journalStart();

export const changeCloses = (account: string, change: (old: Close[]) => Close[]): Promise<Close[]> =>
  store.update<Close[]>(closesKey(account), (old = []) =>
    change(old)
      .sort((left, right) => right.until.journal - left.until.journal)
      .filter((close, index) => isKept(close, index) || !close.sent),
  );

/** For a journal that no bank will get, which would otherwise grow without end. */
export async function forgetOldRecords(till: Till): Promise<void> {
  for (const { at, sale } of await loadRecords(till)) {
    if (at < journalStart()) await store.remove(prefixOf(till.account) + sale.id);
  }
  await changeCloses(till.account, (old) => old.filter(isKept));
}
