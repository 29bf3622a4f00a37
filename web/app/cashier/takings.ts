// A shop's redemptions and payments, read from the ledger. The till and the merchant desk share these reads.
import { type Api, type Client, ProblemError } from '@syndic/sdk';
import { money, type Unit } from '../shared/format.ts';
import { ledgerNow, unitOf } from '../shared/ledger.ts';

export const DAY = 24 * 60 * 60 * 1000;

/** An account, with a client that signs its reads. */
export interface Reader {
  account: string;
  client: Client;
}

export type Redemption = Api['RedemptionPage']['redemptions'][number] & { unit: Unit };
export type Payment = Api['Booking'] & { unit: Unit };

export async function collect<T>(entries: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const entry of entries) all.push(entry);
  return all;
}

export const sum = (amounts: (bigint | string)[]): bigint =>
  amounts.reduce<bigint>((total, amount) => total + BigInt(amount), 0n);

export const smaller = (left: bigint, right: bigint): bigint => (left < right ? left : right);

/** Whether the node rejected a signed read because the key has no access to the account. */
export const isKeyRejected = (error: unknown): boolean => error instanceof ProblemError && error.status === 401;

/** Local midnight, `daysAgo` days before today. */
export function startOfDay(daysAgo = 0): number {
  const now = new Date(ledgerNow());
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo).getTime();
}

/** The ledger would also give back an expired voucher, but that gives the customer nothing. */
export const returnsEnd = (redeemedAt: number, { reversible, until }: Api['VoucherTerms']): number =>
  Math.min(redeemedAt + Number(reversible), Number(until));

/** Redemptions at the shop or of its campaigns, newest first. */
export async function loadRedemptions(
  { account, client }: Reader,
  filter: { sale?: string; asset?: string; from?: number },
): Promise<Redemption[]> {
  const query = { ...filter, account, from: filter.from?.toString(), limit: 1000 };
  const found = await collect(client.list('/v1/redemptions', 'redemptions', { query }));
  return Promise.all(found.map(async (each) => ({ ...each, unit: await unitOf(each.currency) })));
}

/** The shop's bookings, newest first. */
export async function loadBookings(
  { account, client }: Reader,
  filter: { end_to_end_id?: string; transaction?: string; counterparty?: string; asset?: string; from?: number },
): Promise<Payment[]> {
  const query = { ...filter, account, from: filter.from?.toString(), newest_first: true, limit: 1000 };
  const found = await collect(client.list('/v1/bookings', 'bookings', { query }));
  return Promise.all(found.map(async (each) => ({ ...each, unit: await unitOf(each.asset) })));
}

/** A customer's payment at the counter: it carries the sale number as its end-to-end id. */
export const isSalePayment = (booking: Api['Booking']): boolean =>
  booking.direction === 'credit' && booking.kind === 'transfer' && booking.end_to_end_id !== undefined;

const PAYMENT_KINDS: string[] = ['transfer', 'payout', 'standing-order', 'direct-debit'];

/** Any payment to the shop, with or without a sale number. */
export const isReceived = ({ direction, kind, counterparty }: Api['Booking']): boolean =>
  direction === 'credit' && counterparty !== undefined && PAYMENT_KINDS.includes(kind);

/** A payment by code has the code's reference as its end-to-end id, and the sale number as its remittance text. */
export const saleNumberOf = ({ end_to_end_id: id, remittance }: Api['Booking']): string | undefined =>
  id !== undefined && /^[0-9a-f]{32}$/.test(id) && remittance ? remittance : id;

export const isRefund = (booking: Api['Booking']): boolean =>
  booking.direction === 'debit' && booking.kind === 'return';

/** One sum for each asset, as text. An empty list is zero in `emptyUnit`. */
export function totalsText<T extends { unit: Unit }>(
  entries: T[],
  amountOf: (entry: T) => string,
  emptyUnit: Unit | undefined,
): string {
  const totals = new Map<string, [bigint, Unit]>();
  for (const entry of entries) {
    const before = totals.get(entry.unit.asset)?.[0] ?? 0n;
    totals.set(entry.unit.asset, [before + BigInt(amountOf(entry)), entry.unit]);
  }
  if (totals.size === 0 && emptyUnit) return money(0n, emptyUnit);
  return [...totals.values()].map(([amount, unit]) => money(amount, unit)).join(' + ') || '0';
}
