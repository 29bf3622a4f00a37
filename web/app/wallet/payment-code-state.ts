// What the ledger says about a payment code that this wallet has shown.
import type { Api, Instruction } from '@syndic/sdk';
import { CodedError, RefusalError, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledger } from '../shared/ledger.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { derivePaymentCode, type PayingKey, type PaymentCode, pointsCodesOf } from '../shared/payment-code.ts';
import { revokePaymentCode, voucherSeedsOf } from '../shared/payment-code.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { currentShopName } from '../shared/shops.ts';
import { loadSum, type Sum } from './assets.ts';
import { MINUTE, type Session } from './context.ts';
import { worthWhenPaid } from './customer-points.ts';

const t = defineMessages(
  {
    used: 'This payment code has already paid, so the request was not paid as well.',
    redeemed: 'The shop has redeemed a voucher of this code meanwhile. Check the amount, and confirm again.',
  },
  {
    used: '该付款码已完成支付，本次未重复扣款。',
    redeemed: '商家刚刚核销了此付款码附带的卡券，请核对金额后重新确认。',
  },
);

export const CODE_VALID_FOR = 2 * MINUTE;
/** A block's time can be behind the node's clock. */
const CLOCK_MARGIN = 10 * MINUTE;

/** A shop's request for more than the code's limit. */
export interface Charge {
  request: Api['PaymentRequest'];
  sum: Sum;
  shop: string | undefined;
  acceptsVouchers: boolean;
}

/** A voucher or gift card that was presented with the code. */
export interface CodeVoucher {
  shown: Api['ShownVoucher'];
  sum: Sum;
}

export interface CodePayment {
  sum: Sum;
  /** Absent if the payment does not carry the code's reference. */
  booking?: Api['Booking'];
  shop?: string | undefined;
  /** The shop is on another ledger, so the payment can still be returned. */
  isOutbound?: boolean;
  /** What points paid of a bill in money. */
  worth?: Sum | undefined;
}

/** A key that can make one transfer: the code's own, or one that offers points beside it. */
export interface KeyState {
  code: PayingKey;
  /** Absent once the ledger no longer has the key. */
  limit: Sum | undefined;
  payment: CodePayment | undefined;
}

export interface CodeState extends KeyState {
  code: PaymentCode;
  points: KeyState[];
  charges: Charge[];
  vouchers: CodeVoucher[];
  /** The purchase, if the vouchers have paid all of it and no key anything. */
  covered: Covered | undefined;
}

interface Covered {
  to: string;
  shop: string | undefined;
  time: string | undefined;
  transaction: string | undefined;
}

async function findKeys({ client, account }: Session): Promise<Api['RestrictedKey'][]> {
  const keys: Api['RestrictedKey'][] = [];
  for await (const entry of client.list('/v1/restricted-keys', 'keys', { query: { owner: account } })) keys.push(entry);
  return keys;
}

/** All debits since a time, so that later ones cannot hide a payment. */
export async function findDebits({ client, account }: Session, since: number): Promise<Api['Booking'][]> {
  const query = { account, from: String(since), newest_first: true };
  const debits: Api['Booking'][] = [];
  for await (const booking of client.list('/v1/bookings', 'bookings', { query })) {
    if (booking.direction === 'debit') debits.push(booking);
  }
  return debits;
}

async function paymentOf(session: Session, booking: Api['Booking']): Promise<CodePayment> {
  const shop = booking.counterparty === undefined ? undefined : await currentShopName(booking.counterparty);
  const isOutbound = await isProxyAccount(session.client, booking.counterparty ?? session.account);
  const sum = await loadSum(booking);
  // The payment is shown even if the node cannot say what the points were worth.
  const worth = sum.of.kind === 'points' ? await worthWhenPaid(session, booking).catch(() => undefined) : undefined;
  return { sum, booking, shop, isOutbound, worth };
}

async function keyState(session: Session, code: PayingKey, keys: Api['RestrictedKey'][], debits: Api['Booking'][]) {
  const key = keys.find((each) => each.key === code.key);
  const booking = debits.find(({ end_to_end_id: reference }) => reference === code.reference);
  const limit = key?.terms.daily_limits?.[0];
  const spent = key?.spent_today.find(({ amount }) => amount !== '0');
  const payment = booking ? await paymentOf(session, booking) : spent && { sum: await loadSum(spent) };
  return { code, limit: limit && (await loadSum(limit)), payment } satisfies KeyState;
}

async function findCharges({ client, account }: Session, code: PaymentCode): Promise<Charge[]> {
  const charges: Charge[] = [];
  for (const request of (await client.get('/v1/requests', { query: { account } })).requests) {
    const { status, from, reference, asset, amount } = request;
    if (status !== 'open' || from !== account || reference !== code.reference || amount === undefined) continue;
    const [sum, shop, checkout] = await Promise.all([
      loadSum({ asset, amount }),
      currentShopName(request.to),
      client.find('/v1/checkouts/{request}', { path: { request: request.request } }),
    ]);
    charges.push({ request, sum, shop, acceptsVouchers: checkout?.accepts_vouchers === true });
  }
  return charges;
}

/** The wallet fills a code's places with vouchers first. */
export async function findVouchers({ client }: Session, code: PaymentCode): Promise<CodeVoucher[]> {
  const vouchers: CodeVoucher[] = [];
  for (const seed of voucherSeedsOf(code)) {
    const shown = await client.find('/v1/shown/{code}', { path: { code: publicKeyOf(seed) } });
    if (!shown) break;
    vouchers.push({ shown, sum: await loadSum(shown) });
  }
  return vouchers;
}

export const withStatus = ({ vouchers }: Pick<CodeState, 'vouchers'>, status: Api['ShownStatus']): CodeVoucher[] =>
  vouchers.filter(({ shown }) => shown.status === status);

/** A redemption does not name its transaction. Two debits of one voucher in one block cannot be told apart. */
export function transactionOf(shown: Api['ShownVoucher'], debits: Api['Booking'][]): string | undefined {
  const found = debits.filter(({ asset, time }) => asset === shown.asset && time === shown.redeemed_at);
  const [only, other] = new Set(found.map(({ payment }) => payment.split(':')[0]));
  return other === undefined ? only : undefined;
}

async function findCovered(vouchers: CodeVoucher[], debits: Api['Booking'][]): Promise<Covered | undefined> {
  const redeemed = withStatus({ vouchers }, 'redeemed').map(({ shown }) => shown);
  const [first] = redeemed;
  if (first?.spend === undefined || first.redeemed_by === undefined) return undefined;
  const { spend: amount, redeemed_by: to, redeemed_at: time } = first;
  if (redeemed.reduce((all, { paid = '0' }) => all + BigInt(paid), 0n) < BigInt(amount)) return undefined;
  return { to, shop: await currentShopName(to), time, transaction: transactionOf(first, debits) };
}

export async function loadCodeState(session: Session, until: string): Promise<CodeState> {
  const code = derivePaymentCode(session.identity.seed, session.account, until, await chainId());
  const [keys, charges] = await Promise.all([findKeys(session), findCharges(session, code)]);
  // Read after the keys, so that a key that has paid and gone is not taken for an unused one.
  const debits = await findDebits(session, Number(until) - CODE_VALID_FOR - CLOCK_MARGIN);
  const own = await keyState(session, code, keys, debits);
  const places = await Promise.all(pointsCodesOf(code).map((each) => keyState(session, each, keys, debits)));
  const points = places.filter(({ limit, payment }) => limit ?? payment);
  // Read after the payment, so that a payment is never shown without the vouchers of its transaction.
  const vouchers = await findVouchers(session, code);
  const covered = [own, ...points].some(({ payment }) => payment) ? undefined : await findCovered(vouchers, debits);
  return { ...own, code, points, charges, vouchers, covered };
}

/** The code's transfers, points first. */
export const paymentsOf = (state: CodeState): CodePayment[] =>
  [...state.points, state].flatMap(({ payment }) => payment ?? []);

export const isPaid = (state: CodeState): boolean => paymentsOf(state).length > 0 || state.covered !== undefined;

/** The vouchers and points that the code still offers. */
export const carriedBy = (state: CodeState): Sum[] => [
  ...withStatus(state, 'open').map(({ sum }) => sum),
  ...state.points.flatMap(({ limit, payment }) => (limit && !payment ? limit : [])),
];

export const withdrawals = (state: CodeState): Instruction[] =>
  withStatus(state, 'open').map(({ shown }) => ({ type: 'VoucherWithdraw', code: shown.code }));

/** Ends all that a till could still take with the code. The ledger does not revoke a code that has paid. */
export const endings = (state: CodeState): Instruction[] => [
  ...[state, ...state.points].flatMap(({ code, limit, payment }) => (limit && !payment ? revokePaymentCode(code) : [])),
  ...withdrawals(state),
];

/**
 * Sends what makes or ends a code. That pays nobody, so it needs no confirmation and no stored submission: the code's
 * state says what is left to do.
 */
export async function sendForCode({ identity }: Session, instructions: Instruction[]): Promise<void> {
  if (instructions.length === 0) return;
  const outcome = await ledger.send(instructions, [identity.signer], { validFor: MINUTE, patience: 20_000 });
  if (outcome.state === 'refused') throw new RefusalError(outcome.refusal);
  if (outcome.state !== 'applied') throw new CodedError('expired');
}

/**
 * What goes before the payment of a charge, in the same transaction, so that only one of the code and the request can
 * pay. `seen` is the state in which the customer confirmed.
 */
export async function endForCharge(session: Session, until: string, seen: CodeState): Promise<Instruction[]> {
  const state = await loadCodeState(session, until);
  if (isPaid(state)) throw new UserError(t.used);
  if (withStatus(state, 'redeemed').length > withStatus(seen, 'redeemed').length) throw new UserError(t.redeemed);
  return endings(state);
}
