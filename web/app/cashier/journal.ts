// The sales that this device finished or voided. Cash and the card terminal are recorded nowhere else.
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import type { Sale, Tender } from './sale.ts';
import { DAY, sum } from './takings.ts';

const t = defineMessages(
  { changed: 'This sale was just refunded or voided in another tab. Hand nothing back, and open the sale again.' },
  { changed: '该订单刚刚已在其他标签页退款或作废。请勿重复退款，并重新打开订单。' },
);

export const JOURNAL_DAYS = 90;

export type CounterTender = Exclude<Tender, 'wallet'>;

export interface CounterRefund {
  tender: CounterTender;
  amount: string;
  at: number;
}

export interface SaleRecord {
  sale: Sale;
  at: number;
  refunds: CounterRefund[];
  voidedAt?: number;
  /** When this device learned that a refund had cancelled a sold card, by the card's gift. */
  cancelledCards?: Record<string, number>;
}

const prefixOf = (account: string): string => `cashier:journal:${account}:`;

export const loadRecord = (account: string, sale: Sale): Promise<SaleRecord | undefined> =>
  store.get<SaleRecord>(prefixOf(account) + sale.id);

/** Newest first. It also deletes the records that are too old to keep. */
export async function loadRecords(account: string): Promise<SaleRecord[]> {
  const kept: SaleRecord[] = [];
  for (const [key, record] of await store.entries<SaleRecord>(prefixOf(account))) {
    if (record.at < ledgerNow() - JOURNAL_DAYS * DAY) await store.remove(key);
    else kept.push(record);
  }
  return kept.sort((left, right) => right.at - left.at);
}

export const newRecord = (sale: Sale): SaleRecord => ({ sale, at: ledgerNow(), refunds: [] });

/** Records a sale once it is paid. Further calls change nothing. */
export async function recordIfPaid(account: string, sale: Sale): Promise<void> {
  if (sale.step.name !== 'paid') return;
  await store.update<SaleRecord>(prefixOf(account) + sale.id, (old) => old ?? newRecord(sale));
}

export const noteCancelledCard = (account: string, seen: SaleRecord, gift: string, at: number): Promise<SaleRecord> =>
  store.update<SaleRecord>(prefixOf(account) + seen.sale.id, (old = seen) =>
    old.voidedAt === undefined ? { ...old, cancelledCards: { [gift]: at, ...old.cancelledCards } } : old,
  );

/** What was paid with a tender and has not been handed back. */
export function counterRest({ sale, refunds }: SaleRecord, tender: CounterTender): bigint {
  const total = (entries: { tender: Tender; amount: string }[]): bigint =>
    sum(entries.filter((each) => each.tender === tender).map(({ amount }) => amount));
  return total(sale.payments) - total(refunds);
}

/** Records refunds at the counter, and perhaps a void. Throws if the record is no longer as the cashier saw it. */
export async function amend(
  account: string,
  seen: SaleRecord,
  refunds: { tender: CounterTender; amount: bigint }[],
  { isVoid = false } = {},
): Promise<void> {
  const at = ledgerNow();
  const added = refunds.map(({ tender, amount }) => ({ tender, amount: String(amount), at }));
  let isAmended = false;
  await store.update<SaleRecord>(prefixOf(account) + seen.sale.id, (old = seen) => {
    if (old.voidedAt !== undefined || old.refunds.length !== seen.refunds.length) return old;
    isAmended = true;
    return { ...old, refunds: [...old.refunds, ...added], voidedAt: isVoid ? at : undefined };
  });
  if (!isAmended) throw new UserError(t.changed);
}
