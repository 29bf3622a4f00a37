// A period's lines for the Sales screen: every redemption, and every credit and debit of the shop's money.
import {
  isRefund,
  isSalePayment,
  loadBookings,
  loadRedemptions,
  type Payment,
  type Redemption,
  saleNumberOf,
  startOfDay,
  sum,
} from '../cashier/takings.ts';
import type { Portfolio } from './campaigns.ts';
import type { SaleLine } from './export.ts';
import type { Shop } from './session.ts';

type RedemptionKind = 'own' | 'atPartner' | 'forPartner' | 'returned';
type BookingKind = 'payment' | 'received' | 'deposit' | 'refunded' | 'paid';
export type LineKind = RedemptionKind | BookingKind;

export interface Refundable {
  payment: Payment;
  left: bigint;
  sequence: number;
  /** The ids of the refunds so far. */
  counted: string[];
}

export interface Line extends Omit<SaleLine, 'event'> {
  key: string;
  kind: LineKind;
  /** Absent if the shop's balance did not change. */
  direction?: Payment['direction'];
  /** The payer's own text. */
  message?: string;
  refundable?: Refundable;
}

function bookingKindOf(booking: Payment): BookingKind {
  if (booking.direction === 'debit') return isRefund(booking) ? 'refunded' : 'paid';
  if (isSalePayment(booking)) return 'payment';
  return booking.kind === 'issuance' ? 'deposit' : 'received';
}

function refundableOf(payment: Payment, refunds: Payment[]): Refundable | undefined {
  if (payment.direction !== 'credit' || payment.kind !== 'transfer' || !payment.counterparty) return undefined;
  const earlier = refunds.filter(({ returns }) => returns === payment.payment);
  const left = BigInt(payment.amount) - sum(earlier.map(({ amount }) => amount));
  const counted = earlier.map((each) => each.payment);
  return left > 0n ? { payment, left, sequence: earlier.length + 1, counted } : undefined;
}

function redemptionLine(redemption: Redemption, account: string, ownAssets: string[]): Line {
  const { code, status, at, name, holder, merchant, asset, sale, spend, paid, unit } = redemption;
  const line = { key: code, time: Number(at), name, customer: holder, shop: merchant, sale, bill: spend, unit };
  if (status === 'reversed') return { ...line, amount: paid, kind: 'returned' };
  if (merchant !== account) return { ...line, amount: paid, kind: 'atPartner', direction: 'debit' };
  if (ownAssets.includes(asset)) return { ...line, amount: paid, kind: 'own' };
  return { ...line, amount: paid, kind: 'forPartner', direction: 'credit' };
}

/** A redemption between partners is also a booking. Each such line replaces one booking, so none counts twice. */
function withoutReimbursements(bookings: Payment[], redemptions: Line[]): Payment[] {
  const open = new Map<string, number>();
  for (const { direction, time, amount, unit } of redemptions) {
    const name = [direction, time, amount, unit.asset].join();
    if (direction) open.set(name, (open.get(name) ?? 0) + 1);
  }
  return bookings.filter(({ kind, direction, time, amount, asset }) => {
    const name = [direction, time, amount, asset].join();
    const count = kind === 'other' || kind === 'unknown' ? (open.get(name) ?? 0) : 0;
    if (count > 0) open.set(name, count - 1);
    return count === 0;
  });
}

/** Newest first. */
export async function loadLines(shop: Shop, { campaigns, currencies }: Portfolio, days: number): Promise<Line[]> {
  const from = startOfDay(days - 1);
  const [redemptions, bookings] = await Promise.all([loadRedemptions(shop, { from }), loadBookings(shop, { from })]);
  const ownAssets = campaigns.map(({ asset }) => asset);
  const redeemed = redemptions.map((redemption) => redemptionLine(redemption, shop.account, ownAssets));
  // Points that were spent at the till are listed too, so that they can be refunded.
  const listed = bookings.filter(
    (booking) => currencies.some(({ asset }) => asset === booking.asset) || isSalePayment(booking) || isRefund(booking),
  );
  const refunds = listed.filter(isRefund);
  const booked = withoutReimbursements(listed, redeemed).map((booking, index): Line => ({
    // One instruction can make several bookings. Counting from the oldest keeps the keys when new ones arrive.
    key: `${booking.payment}:${listed.length - index}`,
    kind: bookingKindOf(booking),
    direction: booking.direction,
    time: Number(booking.time),
    customer: booking.counterparty,
    shop: shop.account,
    sale: saleNumberOf(booking),
    message: booking.remittance === saleNumberOf(booking) ? undefined : booking.remittance,
    amount: booking.amount,
    unit: booking.unit,
    refundable: refundableOf(booking, refunds),
  }));
  return [...redeemed, ...booked].sort((left, right) => right.time - left.time);
}
