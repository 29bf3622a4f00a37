// Asks the node what to send for a refund. The till and the merchant desk share it.
import { type Api, approvalInstructions, fromHex, type Instruction } from '@syndic/sdk';
import { RefusalError } from '../shared/errors.ts';
import { byteLength, SALE_NUMBER_BYTES_MAX } from './sale.ts';
import type { Refundable } from './standing.ts';
import { type Payment, type Reader, saleNumberOf } from './takings.ts';

export type RefundPlan = Api['RefundPlan'];

/** The plan for a payment together with its vouchers and points. */
export const loadRefundPlan = ({ account, client }: Reader, payment: string, amount?: bigint): Promise<RefundPlan> =>
  client.get('/v1/refund', { query: { account, payment, amount: amount?.toString() } });

/** Without an amount, the node plans no refund if the time for refunds has ended for a part. */
export async function loadLargestPlan(shop: Reader, payment: string): Promise<RefundPlan> {
  const plan = await loadRefundPlan(shop, payment);
  const most = BigInt(plan.refundable);
  return plan.status === 'ready' || most === 0n ? plan : loadRefundPlan(shop, payment, most);
}

/** A plan's list has the encoding of an approval request's. */
export const plannedInstructions = ({ encoded }: RefundPlan): Instruction[] =>
  encoded ? [...approvalInstructions({ instructions: fromHex(encoded) })] : [];

/** The end-to-end id of a payment by code does not name the sale, so its refund does. */
function reasonFor(payment: Payment): string | undefined {
  const number = saleNumberOf(payment) ?? '';
  return number && number !== payment.end_to_end_id && byteLength(number) <= SALE_NUMBER_BYTES_MAX ? number : undefined;
}

/**
 * The instructions that refund one transfer, without what paid together with it. Throws the refusal that the ledger
 * would give. `id` tells the payment from others of its instruction.
 */
export async function planReturn(
  { account, client }: Reader,
  { payment, sequence }: Refundable,
  amount: bigint,
  id = payment.payment,
): Promise<Instruction[]> {
  // With `sequence`, the plan is never another attempt at an earlier refund, which the check below could not count.
  const asked = { amount: String(amount), sequence, reason: reasonFor(payment) };
  const plan = await client.get('/v1/refund', { query: { account, payment: id, only_payment: true, ...asked } });
  // The plan is for the payment as it is now. The user has confirmed it as the screen showed it.
  if (plan.returns !== sequence - 1) {
    throw new RefusalError({ code: 'return_repeated', message: `the payment's next refund is not number ${sequence}` });
  }
  if (plan.status !== 'ready') throw new RefusalError({ code: plan.code ?? '', message: plan.message ?? '' });
  return plannedInstructions(plan);
}
