// What has become of a sale's vouchers, gift cards and wallet payments. Other tills and the desk can change them.
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { unfinished } from '../shared/once.ts';
import { type CardStanding, isEnded, loadCard } from './card-standing.ts';
import { type AppliedVoucher, atBill, type Sale, type SalePayment, withPayment, worthIn } from './sale.ts';
import { isRefund, loadBookings, type Payment, type Reader, returnsEnd, sum } from './takings.ts';

const t = defineMessages(
  { missing: 'This service no longer has the sale’s payment, so the till cannot tell whether it was refunded.' },
  { missing: '该服务已没有这笔收款的记录，无法核对是否已退款。' },
);

/** A payment to the shop, with what its refunds have left of it. */
export interface Refundable {
  payment: Payment;
  left: bigint;
  /** The number of the next refund. The ledger accepts each number once, so two tills cannot both make it. */
  sequence: number;
  /** The ids of the refunds so far. */
  counted: string[];
  /** The times of their blocks. */
  refundedAt?: string[];
}

/** `left` is `paid`, less the partial refunds to a gift card. */
export type VoucherStanding = AppliedVoucher & { status: 'returnable' | 'final' | 'returned'; left: string };

export interface Standing {
  vouchers: VoucherStanding[];
  cards: CardStanding[];
  /** In the order of the sale's payments, with nothing for those that are not on the ledger. */
  payments: (Refundable | undefined)[];
}

export function refundableOf(payment: Payment, bookings: Payment[]): Refundable {
  const earlier = bookings.filter((each) => isRefund(each) && each.returns === payment.payment);
  const left = BigInt(payment.amount) - sum(earlier.map(({ amount }) => amount));
  const [counted, refundedAt] = [earlier.map((each) => each.payment), earlier.map(({ time }) => time)];
  return { payment, left, sequence: earlier.length + 1, counted, refundedAt };
}

async function loadPayment(till: Reader, sale: Sale, paid: SalePayment): Promise<Refundable | undefined> {
  if (paid.tender !== 'wallet') return undefined;
  const { unit, amount: units } = paid.points ?? { unit: sale.unit, amount: paid.amount };
  const bookings = await loadBookings(till, { counterparty: paid.payer, asset: unit.asset, from: paid.at });
  const reference = paid.reference ?? sale.number;
  const payment = bookings.find(
    ({ direction, time, amount, end_to_end_id }) =>
      direction === 'credit' && Number(time) === paid.at && amount === units && end_to_end_id === reference,
  );
  if (!payment) throw new UserError(t.missing);
  return refundableOf(payment, bookings);
}

async function loadVoucher(voucher: AppliedVoucher): Promise<VoucherStanding> {
  const shown = await ledger.find('/v1/shown/{code}', { path: { code: voucher.code } });
  if (!shown) return { ...voucher, status: 'final', left: voucher.paid };
  if (shown.status !== 'redeemed') return { ...voucher, status: 'returned', left: '0' };
  const until = returnsEnd(Number(shown.redeemed_at), shown.terms);
  return { ...voucher, status: until > ledgerNow() ? 'returnable' : 'final', left: shown.paid ?? voucher.paid };
}

export async function loadStanding(till: Reader, sale: Sale): Promise<Standing> {
  const [vouchers, cards, payments] = await Promise.all([
    Promise.all(sale.vouchers.map(loadVoucher)),
    Promise.all(sale.cards.map((card) => loadCard(till, card))),
    Promise.all(sale.payments.map((paid) => loadPayment(till, sale, paid))),
  ]);
  return { vouchers, cards, payments };
}

/** In the unit of the bill. */
export const refundedOf = (paid: SalePayment, found: Refundable | undefined): bigint =>
  found ? worthIn(paid, BigInt(found.payment.amount) - found.left) : 0n;

/** Returns the open sale itself if the ledger still agrees with it, and otherwise the corrected bill. */
export async function currentSale(till: Reader, sale: Sale): Promise<Sale> {
  if (sale.vouchers.length + sale.cards.length === 0 && sale.payments.every(({ tender }) => tender !== 'wallet')) {
    return sale;
  }
  // A return that a reload or another tab left on its way could otherwise arrive after the check.
  for (const { outcome } of await unfinished('cashier')) await outcome;
  const standing = await loadStanding(till, sale);
  const vouchers = sale.vouchers.flatMap((voucher, index) => {
    const { status, left = voucher.paid } = standing.vouchers[index] ?? {};
    if (status === 'returned') return [];
    return [left === voucher.paid ? voucher : { ...voucher, paid: left, rest: undefined }];
  });
  const cards = sale.cards.filter(({ gift }) => !standing.cards.some((card) => card.gift === gift && isEnded(card)));
  const payments = sale.payments.map((paid, index) => {
    const refunded = String(refundedOf(paid, standing.payments[index]));
    return refunded === (paid.refunded ?? '0') ? paid : { ...paid, refunded };
  });
  const isSame =
    sale.vouchers.every((voucher, index) => voucher === vouchers[index]) &&
    cards.length === sale.cards.length &&
    payments.every((paid, index) => paid === sale.payments[index]);
  return isSame ? sale : { ...atBill(sale), vouchers, cards, payments, isChanged: true };
}

/**
 * Adds a payment that the ledger has made, and the vouchers and points of its transaction. A line may have been
 * returned while the customer was paying.
 */
export async function withWalletPayment(
  till: Reader,
  sale: Sale,
  paid: Omit<SalePayment, 'tender'>,
  vouchers: AppliedVoucher[] = [],
  points: SalePayment[] = [],
): Promise<Sale> {
  const redeemed = { ...sale, vouchers: [...sale.vouchers, ...vouchers], payments: [...sale.payments, ...points] };
  // A customer who pays with points also earns on cash or card, unless the cashier has named another one.
  const customer = sale.customer ?? points[0]?.payer;
  return withPayment(await currentSale(till, { ...redeemed, customer }), { ...paid, tender: 'wallet' });
}

/** Takes a step only if the bill is still as the cashier sees it. Otherwise the cashier gets the corrected bill. */
export async function ifUnchanged(till: Reader, sale: Sale, step: (sale: Sale) => Sale): Promise<Sale> {
  const current = await currentSale(till, sale);
  return current === sale ? step(sale) : current;
}
