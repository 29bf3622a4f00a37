// What the ledger says about a payment code that this wallet has shown.
import type { Api, Instruction } from '@syndic/sdk';
import { CodedError, RefusalError, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledger } from '../shared/ledger.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { derivePaymentCode, type PaymentCode, revokePaymentCode, voucherSeedsOf } from '../shared/payment-code.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { currentShopName } from '../shared/shops.ts';
import { type Holding, isCounted, loadSum, type Sum } from './assets.ts';
import { MINUTE, type Session } from './context.ts';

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
}

export interface CodeState {
  code: PaymentCode;
  /** Absent once the ledger no longer has the code's key. */
  limit: Sum | undefined;
  payment: CodePayment | undefined;
  charges: Charge[];
  vouchers: CodeVoucher[];
  /** The purchase, if the vouchers have paid all of it and the code nothing. */
  covered: { sum: Sum; to: string; shop: string | undefined; time: string | undefined } | undefined;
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
    const [sum, shop, checkout] = await Promise.all([
      loadSum({ asset, amount }),
      currentShopName(request.to),
      client.find('/v1/checkouts/{request}', { path: { request: request.request } }),
    ]);
    charges.push({ request, sum, shop, acceptsVouchers: checkout?.accepts_vouchers === true });
  }
  return charges;
}

/** Presents one of each voucher, and all of a gift card: the purchase then takes what it needs. */
export function presentWith(code: PaymentCode, cards: Holding[], until: number): Instruction[] {
  return voucherSeedsOf(code).flatMap((seed, place): Instruction[] => {
    const card = cards[place];
    if (!card) return [];
    const terms = { asset: card.asset, amount: isCounted(card) ? 1n : card.available, until: BigInt(until) };
    return [{ type: 'VoucherShow', from: code.account, code: publicKeyOf(seed), ...terms }];
  });
}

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

async function findCovered(vouchers: CodeVoucher[]): Promise<CodeState['covered']> {
  const redeemed = withStatus({ vouchers }, 'redeemed').map(({ shown }) => shown);
  const [first] = redeemed;
  if (first?.spend === undefined || first.redeemed_by === undefined) return undefined;
  const { spend: amount, redeemed_by: to, redeemed_at: time, terms } = first;
  if (redeemed.reduce((all, { paid = '0' }) => all + BigInt(paid), 0n) < BigInt(amount)) return undefined;
  return { sum: await loadSum({ asset: terms.currency, amount }), to, shop: await currentShopName(to), time };
}

export async function loadCodeState(session: Session, until: string): Promise<CodeState> {
  const code = derivePaymentCode(session.identity.seed, session.account, until, await chainId());
  const [key, charges] = await Promise.all([findKey(session, code), findCharges(session, code)]);
  // Read after the key, so that a key that has paid and gone is not taken for an unused one.
  const booked = await findPayment(session, code, until);
  const limit = key?.terms.daily_limits?.[0];
  const spent = key?.spent_today.find(({ amount }) => amount !== '0');
  const payment = booked ?? (spent && { sum: await loadSum(spent) });
  // Read after the payment, so that a payment is never shown without the vouchers of its transaction.
  const vouchers = await findVouchers(session, code);
  const covered = payment ? undefined : await findCovered(vouchers);
  return { code, limit: limit && (await loadSum(limit)), payment, charges, vouchers, covered };
}

export const withdrawals = (state: CodeState): Instruction[] =>
  withStatus(state, 'open').map(({ shown }) => ({ type: 'VoucherWithdraw', code: shown.code }));

/** Ends all that a till could still take with the code. The ledger does not revoke a code that has paid. */
export const endings = (state: CodeState): Instruction[] => [
  ...(state.limit && !state.payment ? [revokePaymentCode(state.code)] : []),
  ...withdrawals(state),
];

/**
 * Sends withdrawals and revocations, which need no confirmation and no stored submission: the ledger refuses a repeat,
 * and the code's state then says what is left to do.
 */
export async function takeBack({ identity }: Session, instructions: Instruction[]): Promise<void> {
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
  if (state.payment ?? state.covered) throw new UserError(t.used);
  if (withStatus(state, 'redeemed').length > withStatus(seen, 'redeemed').length) throw new UserError(t.redeemed);
  return endings(state);
}
