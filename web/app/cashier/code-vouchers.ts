// The vouchers and gift cards that a wallet presents together with its payment code, or with which it pays a request.
import type { Api, Instruction, Signer } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { type PayingKey, type PaymentCode, payWithCode, voucherSeedsOf } from '../shared/payment-code.ts';
import { publicKeyOf, signerOf } from '../shared/secrets.ts';
import { keyNamed } from './code-points.ts';
import { appliedOf, discountOn, reductionOf, refusalOf } from './redeem.ts';
import { loadRefundPlan } from './refund-plan.ts';
import { loadLines } from './report.ts';
import {
  type AppliedVoucher,
  cardChargeOf,
  chargeOf,
  type CodePlan,
  discountOf,
  dueOf,
  type Refusal,
  type Sale,
  totalOf,
} from './sale.ts';
import type { Till } from './session.ts';
import { smaller, sum } from './takings.ts';

const t = defineMessages(
  { missing: 'The customer has paid, but this service cannot tell with what. Do not take another payment.' },
  { missing: '顾客已付款，但该服务无法提供付款明细。请勿重复收款。' },
);

type Shown = Api['ShownVoucher'];

/** A share comes first, because any other voucher would reduce it. A gift card keeps what it does not pay. */
const rankOf = ({ terms }: Shown): number => (terms.worth === undefined ? 2 : terms.basis_points === undefined ? 1 : 0);

/** In the order of their redemption. */
export async function presentedWith(code: PaymentCode): Promise<Shown[]> {
  const look = (seed: Uint8Array) =>
    ledger.currentOnly().find('/v1/shown/{code}', { path: { code: publicKeyOf(seed) } });
  const found = await Promise.all(voucherSeedsOf(code).map(look));
  return found
    .flatMap((shown) => (shown && shown.status !== 'withdrawn' ? [shown] : []))
    .sort((left, right) => rankOf(left) - rankOf(right));
}

/** Divides the next payment among the presented vouchers and money. `refused` are those that the ledger has refused. */
export function planPayment(till: Till, sale: Sale, presented: Shown[], refused: Record<string, Refusal>): CodePlan {
  const plan: CodePlan = { vouchers: [], leftOut: [], money: '0' };
  let bill = sale;
  // What the code's gift cards and money may still pay. The cashier can have entered less than is due.
  let most = chargeOf(sale);
  for (const shown of presented) {
    if (smaller(most, dueOf(bill)) === 0n) break;
    const reduction = reductionOf(bill, shown);
    const refusal: Refusal | undefined =
      refused[shown.code] ??
      refusalOf(till, bill, shown) ??
      (reduction && { reason: 'reduced', ...reduction, secret: '' });
    if (refusal) {
      plan.leftOut.push({ name: shown.name ?? shown.asset, refusal });
      continue;
    }
    const isCard = shown.terms.worth === undefined;
    // The ledger deducts the sale's earlier vouchers from the spend.
    const spend = isCard ? discountOf(bill) + smaller(most, cardChargeOf(bill)) : totalOf(bill);
    const left = spend - discountOf(bill);
    const paid = isCard ? smaller(BigInt(shown.amount), left) : discountOn(shown, left);
    const voucher = { ...appliedOf(till, bill, shown), paid: String(paid) };
    plan.vouchers.push({ voucher, spend: String(spend) });
    bill = { ...bill, vouchers: [...bill.vouchers, voucher] };
    if (isCard) most -= paid;
  }
  return { ...plan, money: String(smaller(most, dueOf(bill))) };
}

/** One transaction: the plan's vouchers in their order, then its points, then its money. */
export async function draftOf(till: Till, sale: Sale, code: PaymentCode, { vouchers, points, money }: CodePlan) {
  const instructions = vouchers.map(({ voucher, spend }): Instruction => ({
    type: 'VoucherAccept',
    code: voucher.code,
    by: till.account,
    spend: BigInt(spend),
    sale: sale.number,
  }));
  const keys = vouchers.map(({ voucher }) => voucher.code);
  const seeds = voucherSeedsOf(code).filter((seed) => keys.includes(publicKeyOf(seed)));
  const pay = (key: PayingKey, asset: string, amount: string): void => {
    instructions.push(payWithCode(key, { to: till.account, asset, amount: BigInt(amount), remittance: sale.number }));
    seeds.push(key.seed);
  };
  if (points) pay(keyNamed(code, points.key), points.unit.asset, points.amount);
  if (money !== '0') pay(code, sale.unit.asset, money);
  const signers: Signer[] = await Promise.all(seeds.map((seed) => signerOf(seed)));
  return { instructions, signers: vouchers.length > 0 ? [till.signer, ...signers] : signers };
}

type Part = Pick<Api['ShopLine'], 'code' | 'name' | 'is_gift_card' | 'amount'>;

/** The vouchers and the money with which a customer has paid a request, before any refund. */
export async function partsOf(
  till: Till,
  request: Api['Checkout'],
): Promise<{ vouchers: AppliedVoucher[]; money: string }> {
  const { payment, amount: total = '0', done_at: at } = request;
  if (!request.accepts_vouchers) return { vouchers: [], money: total };
  if (payment === undefined) throw new UserError(t.missing);
  const isWhole = (parts: Part[]): boolean => sum(parts.map(({ amount }) => amount)) === BigInt(total);
  const plan = await loadRefundPlan(till, payment);
  let parts = plan.parts.map(({ tender, code, name, left }): Part => ({
    code,
    name,
    is_gift_card: tender === 'gift-card',
    amount: left,
  }));
  if (!isWhole(parts)) {
    // A refund was faster than this till. The shop's books still have the original amounts.
    const { lines } = await loadLines(till, Number(at), Number(at) + 1);
    parts = lines.filter(({ id }) => id.startsWith(payment.slice(0, 64)));
    if (!isWhole(parts)) throw new UserError(t.missing);
  }
  const vouchers = parts.flatMap(({ code, name = '', is_gift_card: isStoredValue, amount: paid }) =>
    code === undefined ? [] : [{ code, name, paid, isStoredValue }],
  );
  vouchers.sort((left, right) => Number(left.isStoredValue) - Number(right.isStoredValue));
  return { vouchers, money: String(BigInt(total) - sum(vouchers.map(({ paid }) => paid))) };
}
