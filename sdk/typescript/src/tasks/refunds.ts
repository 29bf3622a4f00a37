/** The tasks that refund an order or a payment. The node plans the refund, and the SDK checks the plan. */

import { parseAccount } from '../account-id.js';
import type { Api, GetOptions } from '../api.js';
import { fromHex } from '../bytes.js';
import { decode, encode, invalid, list, struct, text } from '../codec.js';
import { ConnectionError, MissingHistoryError, ProblemError } from '../errors.js';
import * as codecs from '../generated/codecs.js';
import type { Instruction } from '../generated/types.js';
import { sealWords } from '../interbank/sealing.js';
import { checkOrder } from './checkout.js';
import { delivered } from './other-banks.js';
import type { RefundOrderRequest, ReturnPaymentRequest } from './requests.js';
import { TaskResult, withDetails } from './result.js';
import { onceIndexed } from './review.js';
import { type Ledger, Task } from './task.js';
import { optional, unitsOf } from './values.js';

/** How many plans a call follows while other calls overtake it. */
const [ORDER_PLANS_MAX, PAYMENT_PLANS_MAX] = [4, 100];
/** The refusals which mean that another refund came between a plan and its transaction. */
const REFUNDED_SINCE = [
  'return_repeated',
  'return_exceeds_payment',
  'already_returned',
  'card_changed',
  'not_redeemed',
];
/** A return to another ledger follows the two claims. */
const RETURN_INDEX = 2;
const LACKS_HISTORY_STATUS = 409;

type Plan = Api['RefundPlan'];
type Query = GetOptions<'/v1/refund'>['query'];

/** Whether a plan is for the payment that the caller named, in full or by its transaction. */
const isPlanOf = ({ payment }: Plan, named: string): boolean =>
  `${payment ?? ''}:`.startsWith(`${named.replace(/\..*/, '')}:`);

async function readPlan(task: Task, query: Query): Promise<Plan> {
  const { client, transport } = task.ledger;
  const { signal } = task;
  const { account, payment } = query;
  const plan = await onceIndexed(task, () => client.get('/v1/refund', { query, signal })).catch(
    async (error: unknown) => {
      if (!payment || !(error instanceof ProblemError)) throw error;
      if (error.status !== LACKS_HISTORY_STATUS) {
        if (error.field === 'payment') invalid(error.message);
        throw error;
      }
      // Unlike the problem, a search names the last missing block.
      const search = { account, transaction: payment.split(':')[0] };
      const { missing_through: missing } = await client.get('/v1/payments', { query: search, signal });
      throw missing === undefined ? error : new MissingHistoryError(missing);
    },
  );
  if (payment && !isPlanOf(plan, payment)) {
    throw new ConnectionError(transport.node, 'the response is about another payment');
  }
  return plan;
}

/** The amount that an instruction states, or undefined if it has no place in this refund. */
function refundedBy(instruction: Instruction, plan: Plan, payee: string): bigint | undefined {
  if (instruction.type === 'Idempotency' || instruction.type === 'VoucherReverse') return 0n;
  if (instruction.type === 'Card' && instruction.value.type === 'Refund') return instruction.value.amount;
  if (instruction.type !== 'PaymentReturn') return undefined;
  const { original, action } = instruction;
  const isMeant = original.payee === payee && [plan.payment, plan.resends].includes(original.id);
  return isMeant && (action.type === 'Return' || action.type === 'ReturnPart') ? action.amount : undefined;
}

/** The instructions of a plan, unless they do anything but refund the payment, or refund more than was asked for. */
function instructionsOf(plan: Plan, { account, amount: asked }: Query): readonly Instruction[] | undefined {
  let instructions: readonly Instruction[];
  try {
    instructions = decode(list(64, codecs.Instruction), fromHex(plan.encoded ?? ''));
  } catch {
    return undefined;
  }
  let total = 0n;
  for (const instruction of instructions) {
    const amount = refundedBy(instruction, plan, account);
    if (amount === undefined) return undefined;
    total += amount;
  }
  return total <= BigInt(asked ?? total) ? instructions : undefined;
}

async function send(task: Task, plan: Plan, query: Query, reason: string): Promise<TaskResult> {
  const planned = instructionsOf(plan, query);
  if (!planned) throw new ConnectionError(task.ledger.transport.node, 'the plan is no refund');
  const { readers = [] } = plan;
  const notes = readers.length > 0 ? [sealWords((await task.status()).chain, query.account, reason, readers)] : [];
  const instructions = planned.flatMap((each) => (each.type === 'PaymentReturn' ? [each, ...notes] : [each]));
  return (await task.submit(() => instructions, { review: query.payment ? 'before' : 'after-refusal' }))[0];
}

function withoutSending({ status, transaction, code, message }: Plan): TaskResult {
  if (status === 'done') return new TaskResult('already_done', { transaction });
  if (status === 'key-conflict') {
    return new TaskResult('key_conflict', { transaction, code: 'idempotency_key_conflict' });
  }
  return new TaskResult('refused', { code, reason: message });
}

const wasOvertaken = ({ outcome, code = '' }: TaskResult): boolean =>
  outcome === 'already_done' || outcome === 'key_conflict' || REFUNDED_SINCE.includes(code);

/** `subject` names the payee, and an order or a payment. */
async function refund(task: Task, subject: Query, fields: Omit<RefundOrderRequest, 'order'>): Promise<TaskResult> {
  const { reasonCode: code = '', reason = '' } = fields;
  encode(struct({ code: text(4), reason: text(140) }), { code, reason });
  // The node sees the words only once it has said that they may be public.
  const signers = [...new Set(task.signers.map((signer) => signer.fullKey ?? signer.publicKey))].join(',');
  const unseen = reason ? { has_reason: true, signers } : {};
  const first = await readPlan(task, { ...subject, ...unseen });
  if (first.code === 'order_not_paid') return withoutSending(first);
  const query: Query = {
    ...subject,
    ...(reason && first.is_reason_public ? { reason } : unseen),
    amount: fields.amount === undefined ? undefined : String(unitsOf('amount', fields.amount, first.decimals)),
    idempotency_key: fields.idempotencyKey,
    key_date: fields.keyDate,
    reason_code: optional(code),
  };
  for (let left = subject.payment ? PAYMENT_PLANS_MAX : ORDER_PLANS_MAX; ;) {
    const plan = await readPlan(task, query);
    let result = plan.status === 'ready' ? await send(task, plan, query, reason) : withoutSending(plan);
    if (plan.status === 'ready' && wasOvertaken(result)) {
      if (--left > 0) continue;
      if (subject.payment && result.outcome === 'refused') return result;
      return new TaskResult('unknown', { reason: 'other calls keep refunding it' });
    }
    if (plan.remote_payee) result = await delivered(task, result, RETURN_INDEX, plan.remote_payee);
    const leftOut = plan.findings?.filter((each) => each.code === 'words_left_out') ?? [];
    return withDetails(result, { findings: [...result.findings, ...leftOut] });
  }
}

export async function refundOrder(ledger: Ledger, fields: RefundOrderRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'refundOrder', fields, 'payee order amount? reasonCode? reason?');
  const { payee: account, order } = fields;
  checkOrder(account, order);
  return refund(task, { account, order }, fields);
}

export async function returnPayment(ledger: Ledger, fields: ReturnPaymentRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'returnPayment', fields, 'payee payment amount? reasonCode? reason?');
  const { payee: account, payment } = fields;
  if (!/^[0-9a-f]{64}(:\d+(\.\d+)?)?$/.test(payment)) {
    invalid(`payment: expected TRANSACTION[:INSTRUCTION[.PART]], not ${payment}`);
  }
  parseAccount(account);
  return refund(task, { account, payment, only_payment: true }, fields);
}
