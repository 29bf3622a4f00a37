// What the ledger says about a payment code that this wallet has shown.
import type { Api, Instruction } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId } from '../shared/ledger.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { derivePaymentCode, type PaymentCode, revokePaymentCode } from '../shared/payment-code.ts';
import { currentShopName } from '../shared/shops.ts';
import { loadSum, type Sum } from './assets.ts';
import { MINUTE, type Session } from './context.ts';

const t = defineMessages(
  { used: 'This payment code has already paid, so the request was not paid as well.' },
  { used: '该付款码已完成支付，本次未重复扣款。' },
);

export const CODE_VALID_FOR = 2 * MINUTE;
/** A block's time can be behind the node's clock. */
const CLOCK_MARGIN = 10 * MINUTE;

/** A shop's request for more than the code's limit. */
export interface Charge {
  request: Api['PaymentRequest'];
  sum: Sum;
  shop: string | undefined;
}

export interface CodePayment {
  sum: Sum;
  /** Absent if the payment does not carry the code's reference. */
  booking?: Api['Booking'];
  shop?: string | undefined;
  /** The shop is on another ledger, so the payment can still be returned. */
  isOutbound?: boolean;
}

export interface CodeState {
  code: PaymentCode;
  /** Absent once the ledger no longer has the code's key. */
  limit: Sum | undefined;
  payment: CodePayment | undefined;
  charges: Charge[];
}

async function findKey({ client, account }: Session, code: PaymentCode): Promise<Api['RestrictedKey'] | undefined> {
  for await (const entry of client.list('/v1/restricted-keys', 'keys', { query: { owner: account } })) {
    if (entry.key === code.key) return entry;
  }
  return undefined;
}

/** Searches all bookings since the code was made, so that later ones cannot hide its payment. */
async function findPayment(session: Session, code: PaymentCode, until: string): Promise<CodePayment | undefined> {
  const from = String(Number(until) - CODE_VALID_FOR - CLOCK_MARGIN);
  const query = { account: session.account, from, newest_first: true };
  for await (const booking of session.client.list('/v1/bookings', 'bookings', { query })) {
    if (booking.direction !== 'debit' || booking.end_to_end_id !== code.reference) continue;
    const shop = booking.counterparty === undefined ? undefined : await currentShopName(booking.counterparty);
    const isOutbound = await isProxyAccount(session.client, booking.counterparty ?? session.account);
    return { sum: await loadSum(booking), booking, shop, isOutbound };
  }
  return undefined;
}

async function findCharges({ client, account }: Session, code: PaymentCode): Promise<Charge[]> {
  const charges: Charge[] = [];
  for (const request of (await client.get('/v1/requests', { query: { account } })).requests) {
    const { status, from, reference, asset, amount } = request;
    if (status !== 'open' || from !== account || reference !== code.reference || amount === undefined) continue;
    charges.push({ request, sum: await loadSum({ asset, amount }), shop: await currentShopName(request.to) });
  }
  return charges;
}

export async function loadCodeState(session: Session, until: string): Promise<CodeState> {
  const code = derivePaymentCode(session.identity.seed, session.account, until, await chainId());
  const [key, charges] = await Promise.all([findKey(session, code), findCharges(session, code)]);
  // Read after the key, so that a key that has paid and gone is not taken for an unused one.
  const booked = await findPayment(session, code, until);
  const limit = key?.terms.daily_limits?.[0];
  const spent = key?.spent_today.find(({ amount }) => amount !== '0');
  const payment = booked ?? (spent && { sum: await loadSum(spent) });
  return { code, limit: limit && (await loadSum(limit)), payment, charges };
}

/** Cancels the code in the transaction that pays the request, so that only one of the two can pay. */
export async function confirmCharge(session: Session, until: string, { request, sum }: Charge): Promise<Instruction[]> {
  const { code, limit, payment } = await loadCodeState(session, until);
  if (payment) throw new UserError(t.used);
  const pay: Instruction = { type: 'RequestPay', request: request.request, by: session.account, amount: sum.amount };
  return limit ? [revokePaymentCode(code), pay] : [pay];
}
