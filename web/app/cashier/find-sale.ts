// Finds everything that belongs to a sale number, on the ledger and in the journals of the shop's tills.
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { findOtherSales, NO_OTHER_SALES, type OtherSales, restore } from './bank-copy.ts';
import { loadRecords, type SaleRecord } from './journal.ts';
import { loadLines } from './report.ts';
import { byteLength, ownNumberIn, SALE_NUMBER_BYTES_MAX, shortOwnNumber, tagIn } from './sale.ts';
import type { Till } from './session.ts';
import { type Refundable, refundableOf } from './standing.ts';
import {
  DAY,
  isReceived,
  loadBookings,
  loadRedemptions,
  type Payment,
  type Redemption,
  saleNumberOf,
} from './takings.ts';

/** How far back another till's sales are found under a number that has no date. */
const SEARCH_DAYS = 31;

export interface FoundSale {
  number?: string;
  redemptions: Redemption[];
  payments: Refundable[];
  records: SaleRecord[];
  elsewhere?: OtherSales['elsewhere'];
}

/** A redemption without a sale number is addressed by its code, and such a payment by its id. */
const isCode = (text: string): boolean => /^ed25519:[0-9a-f]{64}$/.test(text);
const isPaymentId = (text: string): boolean => /^[0-9a-f]{64}:\d+$/.test(text);
export const isSaleNumber = (text: string): boolean => !isCode(text) && !isPaymentId(text);

const withRefunds = (till: Till, payments: Payment[]): Promise<Refundable[]> =>
  Promise.all(
    payments.map(async (payment) => {
      const { counterparty, asset, time } = payment;
      return refundableOf(payment, await loadBookings(till, { counterparty, asset, from: Number(time) }));
    }),
  );

/** A day before the date in a generated number, which allows for a till in another time zone. */
function searchStart(number: string): number {
  const now = ledgerNow();
  if (!tagIn(number) || ownNumberIn(number)) return now - SEARCH_DAYS * DAY;
  const inYear = (year: number): number =>
    new Date(year, Number(number.slice(0, 2)) - 1, Number(number.slice(2, 4)) - 1).getTime();
  const year = new Date(now).getFullYear();
  return inYear(year) <= now ? inYear(year) : inYear(year - 1);
}

/** The redemptions with which a wallet paid the till's request. The ledger has them under a number of the request's. */
async function findCombined(till: Till, number: string, records: SaleRecord[], known: Redemption[]) {
  let codes = records.flatMap(({ sale }) => sale.vouchers.map(({ code }) => code));
  if (records.length === 0) {
    const { protocol, block_time: latest } = await ledger.status();
    if (protocol.in_force < 6) return [];
    const { lines } = await loadLines(till, searchStart(number), Number(latest) + 1);
    codes = lines.flatMap((line) => (line.sale === number && line.combined_payment ? (line.code ?? []) : []));
  }
  const load = async (code: string): Promise<Redemption[]> => {
    const sale = (await ledger.find('/v1/shown/{code}', { path: { code } }))?.sale;
    return sale ? (await loadRedemptions(till, { sale })).filter((each) => each.code === code) : [];
  };
  return (await Promise.all(codes.filter((code) => !known.some((each) => each.code === code)).map(load))).flat();
}

async function findNumber(till: Till, number: string, journal: SaleRecord[]): Promise<FoundSale> {
  const records = journal.filter(({ sale }) => sale.number === number);
  const references = records.flatMap(({ sale }) => sale.payments.flatMap(({ reference }) => reference ?? []));
  const ids = [...new Set([number, ...references])];
  const [redeemed, byId, recent] = await Promise.all([
    loadRedemptions(till, { sale: number }),
    Promise.all(ids.map((id) => loadBookings(till, { end_to_end_id: id }))),
    // The node cannot search remittance texts, which is where a payment by code names its sale.
    records.length > 0 ? [] : loadBookings(till, { from: searchStart(number) }),
  ]);
  // The search also finds every sale for which a cashier typed the number, and those are other sales.
  const exact = byId.flat().filter((each) => ids.includes(each.end_to_end_id ?? ''));
  const received = [...exact, ...recent.filter((each) => saleNumberOf(each) === number)].filter(isReceived);
  const payments = await withRefunds(till, [...new Map(received.map((each) => [each.payment, each])).values()]);
  const redemptions = [...redeemed, ...(await findCombined(till, number, records, redeemed))];
  return { number, redemptions: redemptions.filter(({ merchant }) => merchant === till.account), payments, records };
}

/** The sales for which a cashier typed a number, newest first. */
export async function findOwnNumber(till: Till, typed: string): Promise<{ number: string; at: number }[]> {
  if (!isSaleNumber(typed) || tagIn(typed.toUpperCase())) return [];
  const fold = (text: string): string => text.normalize('NFKC').toUpperCase();
  const { lines } = await loadLines(till, searchStart(typed), ledgerNow() + DAY);
  const times = new Map([
    ...lines.map(({ sale = '', time }): [string, number] => [sale, Number(time)]),
    ...(await loadRecords(till)).map(({ sale, at }): [string, number] => [sale.number, at]),
  ]);
  return [...times]
    .filter(([number]) => ownNumberIn(number) && fold(ownNumberIn(number) ?? '') === fold(shortOwnNumber(typed)))
    .map(([number, at]) => ({ number, at }))
    .sort((left, right) => right.at - left.at);
}

export async function findSale(till: Till, typed: string): Promise<FoundSale> {
  const nothing: FoundSale = { redemptions: [], payments: [], records: [] };
  if (isCode(typed)) {
    const { redeemed_at } = await till.client.get('/v1/shown/{code}', { path: { code: typed } });
    const since = await loadRedemptions(till, { from: Number(redeemed_at ?? ledgerNow()) });
    return { ...nothing, redemptions: since.filter(({ code }) => code === typed) };
  }
  if (isPaymentId(typed)) {
    const bookings = await loadBookings(till, { transaction: typed.slice(0, 64) });
    const received = bookings.filter((each) => each.payment === typed && isReceived(each));
    return { ...nothing, payments: await withRefunds(till, received) };
  }
  // The ledger's part of a sale is found even while the bank store is down.
  const restored = restore(till);
  await restored.catch(() => undefined);
  const journal = await loadRecords(till);
  for (const number of new Set([typed, typed.normalize('NFKC').toUpperCase()])) {
    if (byteLength(number) > SALE_NUMBER_BYTES_MAX) continue;
    const found = await findNumber(till, number, journal);
    if (found.records.length > 0) return found;
    const others = findOtherSales(till, number, searchStart(number));
    const isOnLedger = found.redemptions.length + found.payments.length > 0;
    const { orphans, elsewhere } = await (isOnLedger ? others.catch(() => NO_OTHER_SALES) : others);
    if (isOnLedger || orphans.length + elsewhere.length > 0) return { ...found, records: orphans, elsewhere };
  }
  await restored;
  return nothing;
}
