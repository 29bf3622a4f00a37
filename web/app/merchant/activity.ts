// What happened in a campaign, event by event.
import { collect, loadBookings, loadRedemptions, sum } from '../cashier/takings.ts';
import type { Campaign } from './campaigns.ts';
import { cardsOf } from './card-actions.ts';
import type { Shop } from './session.ts';

export interface Activity {
  /** `returned` is a redemption that was later reversed, or the return of a payment in points. */
  kind: 'issued' | 'sold' | 'claimed' | 'redeemed' | 'returned';
  time: number;
  /** In the campaign's units. */
  units: bigint;
  /** What later returns have given back of these points. */
  refunded?: bigint;
  customer?: string;
  shop?: string;
  sale?: string;
  /** In the voucher's currency. */
  bill?: string;
  discount?: string;
}

/** Newest first. */
export async function loadActivity(shop: Shop, campaign: Campaign, from?: number): Promise<Activity[]> {
  const filter = { asset: campaign.asset, from };
  const [bookings, redemptions, cards] = await Promise.all([
    loadBookings(shop, filter),
    campaign.voucher ? loadRedemptions(shop, filter) : [],
    campaign.kind === 'card' ? collect(cardsOf(shop, { ...filter, from: from?.toString() })) : [],
  ]);
  const returns = campaign.kind === 'points' ? bookings.filter(({ kind }) => kind === 'return') : [];
  const booked = bookings.flatMap((booking): Activity[] => {
    const { kind, direction, time, amount, counterparty, end_to_end_id, payment } = booking;
    const own = returns.filter((each) => each.returns === payment && each.counterparty === counterparty);
    const refunded = sum(own.map((each) => each.amount));
    const event = { time: Number(time), units: BigInt(amount), refunded, customer: counterparty };
    if (returns.includes(booking)) return [{ ...event, kind: 'returned' }];
    if (kind === 'issuance') return direction === 'credit' ? [{ ...event, kind: 'issued' }] : [];
    if (direction === 'debit') return counterparty ? [{ ...event, kind: 'claimed' }] : [];
    return campaign.kind === 'points' ? [{ ...event, kind: 'redeemed', shop: shop.account, sale: end_to_end_id }] : [];
  });
  const redeemed = redemptions.map(({ status, at, paid, spend, holder, merchant, sale }): Activity => ({
    kind: status === 'redeemed' ? 'redeemed' : 'returned',
    time: Number(at),
    units: campaign.kind === 'card' ? BigInt(paid) : 1n,
    customer: holder === shop.account ? undefined : holder,
    shop: merchant,
    sale,
    bill: spend,
    discount: paid,
  }));
  const sold = cards
    .filter(({ till, replaces }) => till && !replaces)
    .map(({ created, amount, sale }): Activity => ({ kind: 'sold', time: Number(created), units: BigInt(amount), sale }));
  return [...booked, ...sold, ...redeemed].sort((left, right) => right.time - left.time);
}
