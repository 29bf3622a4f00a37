// A period's lines for the Sales screen: every redemption, and every credit and debit of the shop's money.
import { type CardRefund, loadCardRefunds } from '../cashier/card-refunds.ts';
import { tagIn } from '../cashier/sale.ts';
import {
  collect,
  isReceived,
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
import type { Card } from '../shared/cards.ts';
import { isCashAccount } from '../shared/internal-accounts.ts';
import type { Portfolio } from './campaigns.ts';
import { cardsOf } from './card-actions.ts';
import type { SaleLine } from './export.ts';
import { type Fees, loadFees } from './fee-reads.ts';
import type { Shop } from './session.ts';
import type { CounterKind } from './till-lines.ts';

type RedemptionKind = 'own' | 'cardSpent' | 'atPartner' | 'forPartner' | 'returned';
type BookingKind = 'payment' | 'received' | 'deposit' | 'refunded' | 'takenBack' | 'paid' | 'feeDebit' | 'feeCredit';
export type LineKind = RedemptionKind | BookingKind | CounterKind | CardRefund['kind'] | 'unrecorded';

export interface Refundable {
  payment: Payment;
  left: bigint;
  sequence: number;
  /** The ids of the refunds so far. */
  counted: string[];
}

export interface Line extends Omit<SaleLine, 'event' | 'till'> {
  key: string;
  kind: LineKind;
  /** Absent if the shop's balance did not change. */
  direction?: Payment['direction'];
  /** The payer's own text. */
  message?: string;
  refundable?: Refundable;
  transaction?: string;
  /** The tag of the till that recorded it at the bank. */
  tag?: string;
}

function bookingKindOf(booking: Payment, fees: Fees | undefined): BookingKind {
  const { kind, direction, counterparty = '' } = booking;
  if (fees?.offers.some((offer) => [offer.fee_account, ...offer.former_accounts].includes(counterparty))) {
    return direction === 'debit' ? 'feeDebit' : 'feeCredit';
  }
  if (direction === 'debit')
    return isRefund(booking) ? 'refunded' : kind === 'direct-debit-refund' ? 'takenBack' : 'paid';
  if (kind === 'issuance' || isCashAccount(counterparty)) return 'deposit';
  return isSalePayment(booking) ? 'payment' : 'received';
}

function refundableOf(payment: Payment, refunds: Payment[]): Refundable | undefined {
  const earlier = refunds.filter(({ returns }) => returns === payment.payment);
  const left = BigInt(payment.amount) - sum(earlier.map(({ amount }) => amount));
  const counted = earlier.map((each) => each.payment);
  return left > 0n ? { payment, left, sequence: earlier.length + 1, counted } : undefined;
}

function redemptionLine(redemption: Redemption, account: string, ownAssets: string[]): Line {
  const { code, status, at, name, holder, merchant, asset, sale, spend, paid, unit } = redemption;
  // A paper card's holder is the shop that issued it.
  const customer = holder === account ? undefined : holder;
  const line = { key: code, time: Number(at), name, customer, shop: merchant, sale, bill: spend, unit };
  if (status === 'reversed') return { ...line, amount: paid, kind: 'returned' };
  if (merchant !== account) return { ...line, amount: paid, kind: 'atPartner', direction: 'debit' };
  if (ownAssets.includes(asset)) return { ...line, amount: paid, kind: 'own' };
  return { ...line, amount: paid, kind: 'forPartner', direction: 'credit' };
}

function grouped<T>(items: T[], nameOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(nameOf(item), [...(groups.get(nameOf(item)) ?? []), item]);
  return groups;
}

/**
 * A redemption between partners is also a booking. Each such line replaces one booking, so none counts twice. It takes the
 * booking's amount: a partial refund lowers the redemption, but is a booking of its own.
 */
function withoutReimbursements(bookings: Payment[], redemptions: Line[]): Payment[] {
  const others = bookings.filter(({ kind }) => kind === 'other' || kind === 'unknown');
  const groups = grouped(others, ({ direction, time, asset }) => [direction, time, asset].join());
  const replaced = new Set<Payment>();
  for (const line of redemptions) {
    const open = groups.get([line.direction, line.time, line.unit.asset].join())?.filter((each) => !replaced.has(each));
    const booking =
      open?.find(({ amount }) => amount === line.amount) ?? open?.find((each) => each.end_to_end_id === line.sale);
    if (!booking) continue;
    replaced.add(booking);
    line.amount = booking.amount;
  }
  return bookings.filter((booking) => !replaced.has(booking));
}

const instructionOf = (paymentId: string): string => paymentId.replace(/\.\d+$/, '');

/** The instructions that captured a hold. Bookings have no kind for them, but the payment record has. */
async function loadCaptures({ account, client }: Shop, bookings: Payment[]): Promise<Set<string>> {
  const oldest = bookings.filter(({ kind, direction }) => kind === 'other' && direction === 'credit').pop();
  if (!oldest) return new Set();
  const query = { account, from: oldest.time, limit: 1000 };
  const payments = await collect(client.list('/v1/payments', 'payments', { query }));
  const captures = payments.filter(({ kind, beneficiary }) => kind === 'hold' && beneficiary === account);
  return new Set(captures.map(({ id }) => instructionOf(id)));
}

async function bookingLines(shop: Shop, bookings: Payment[], fees: Fees | undefined): Promise<Line[]> {
  const captures = await loadCaptures(shop, bookings);
  const returns = bookings.filter(({ direction, returns }) => direction === 'debit' && returns !== undefined);
  // Parts of one split that have the same amount have the same fee.
  const feeOf = new Map(fees?.lines.map(({ payment, amount, fee }) => [`${instructionOf(payment)}:${amount}`, fee]));
  return bookings.map((booking, index): Line => {
    const { payment, direction, amount, unit, remittance } = booking;
    const [kind, sale] = [bookingKindOf(booking, fees), saleNumberOf(booking)];
    const isPayment = isReceived(booking) || captures.has(payment);
    const isSale = isPayment && (kind === 'payment' || kind === 'received');
    const sign = isSale ? 1n : kind === 'refunded' || kind === 'takenBack' ? -1n : undefined;
    const isWithBank = kind === 'feeDebit' || kind === 'feeCredit' || kind === 'deposit';
    const billed = isWithBank ? /^fees-\w+-(.+)$/.exec(booking.run ?? '')?.[1] : undefined;
    return {
      // One instruction can make several bookings. Counting from the oldest keeps the keys when new ones arrive.
      key: `${payment}:${bookings.length - index}`,
      kind,
      direction,
      transaction: payment.slice(0, 64),
      time: Number(booking.time),
      customer: isWithBank ? undefined : booking.counterparty,
      shop: shop.account,
      sale,
      message: billed ?? (remittance === sale ? undefined : remittance),
      amount,
      unit,
      gross: sign && sign * BigInt(amount),
      fee: fees && sign && sign * BigInt(feeOf.get(`${payment}:${amount}`) ?? 0),
      refundable: isSale ? refundableOf(booking, returns) : undefined,
    };
  });
}

function refundLine(shop: string, { kind, id, ...refund }: CardRefund, index: number): Line {
  const line = { ...refund, key: `${refund.transaction}:${id}:${index}`, kind, shop };
  // A card counts towards sales when it is sold, so a refund to it does not lower them.
  return kind === 'cardRefund' ? line : { ...line, tag: '', gross: -BigInt(refund.amount), fee: 0n };
}

/** The cards that tills issued, except those taken back whole, as from an open bill. Only a till's record has the tender. */
function issuedLines(cards: Card[], refunds: CardRefund[]): Line[] {
  return cards.flatMap((card): Line[] => {
    const { card: key, status, amount, left, sale = '', from: shop, currency: asset, decimals } = card;
    const isFromTill = card.till !== undefined || (card.is_link && tagIn(sale) !== undefined);
    const isTakenBack = status === 'cancelled' && left === amount && !refunds.some(({ id }) => id === key);
    if (!isFromTill || isTakenBack || card.replaces) return [];
    const time = Number(card.created);
    return [{ key, kind: 'unrecorded', time, shop, sale, tag: tagIn(sale), amount, unit: { asset, decimals } }];
  });
}

/** Adds the tills' records, which take the place of the ledger's lines for the cards that they name. Newest first. */
export function withCounterLines(booked: Line[], counter: Line[]): Line[] {
  const recorded = new Set(counter.filter(({ kind }) => kind === 'card').map(({ sale }) => sale));
  const others = booked.filter(({ kind, sale }) => kind !== 'unrecorded' || !recorded.has(sale));
  return [...others, ...counter].sort((left, right) => right.time - left.time);
}

/** `fees` is absent if the node cannot calculate them. */
export async function loadLines(shop: Shop, { campaigns, currencies }: Portfolio, days: number) {
  const from = startOfDay(days - 1);
  const [redemptions, bookings] = await Promise.all([loadRedemptions(shop, { from }), loadBookings(shop, { from })]);
  // Afterwards, so that every booking has its fee.
  const fees = await loadFees(shop, from).catch(() => undefined);
  const ownAssets = campaigns.map(({ asset }) => asset);
  const cards = campaigns.filter(({ kind }) => kind === 'card').map(({ asset }) => asset);
  const own = cards.length > 0 ? await loadCardRefunds(shop, from) : undefined;
  // A refund to a partner's card is a booking.
  const refunds = own?.refunds.filter(({ asset }) => cards.includes(asset)) ?? [];
  const issued = own ? issuedLines(await collect(cardsOf(shop, { from: String(from) })), refunds) : [];
  const cardLines = [...issued, ...refunds.map((refund, index) => refundLine(shop.account, refund, index))];
  const redeemed = redemptions.map((redemption): Line => {
    const line = redemptionLine(redemption, shop.account, ownAssets);
    const isOwnCard = redemption.merchant === shop.account && cards.includes(redemption.asset);
    return own && isOwnCard ? { ...line, kind: 'cardSpent', amount: own.spentOf(redemption) } : line;
  });
  // Points that were spent at the till are listed too, so that they can be refunded.
  const listed = bookings.filter(
    (booking) => currencies.some(({ asset }) => asset === booking.asset) || isSalePayment(booking) || isRefund(booking),
  );
  const booked = await bookingLines(shop, withoutReimbursements(listed, redeemed), fees);
  return { lines: [...redeemed, ...cardLines, ...booked], fees };
}
