/** The `invoice` of the task `pay`: the node says whether it was paid, and which identity the payment claims. */

import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { ConnectionError, ProblemError } from '../errors.js';
import type { Instruction } from '../generated/types.js';
import { idempotencyKey } from '../instructions.js';
import type { Payment } from '../interbank/deposits.js';
import { throwIfAborted } from '../timing.js';
import { awaitDeliveries } from './other-banks.js';
import type { PayRequest } from './requests.js';
import { TaskResult } from './result.js';
import type { Routes } from './routes.js';
import type { Task } from './task.js';

/** What a check means for a payment that must not be sent; undefined if it may be. */
function verdictOf(check: Api['PaymentCheck'], allowsSimilar: boolean): TaskResult | undefined {
  const { status, reason, differs = [] } = check;
  const transaction = check.payment?.payment?.split(':')[0];
  const refused = (code: string, message: string): TaskResult =>
    new TaskResult('refused', { transaction, code, message });
  const conflict = (code: string, message: string): TaskResult =>
    new TaskResult('key_conflict', { transaction, code, differs, message });
  if (status === 'key-conflict' && reason === 'key' && differs.join() === 'invoice') {
    const message =
      'the idempotency key paid another invoice, so nothing was done: use a new key only if both invoices are due';
    return conflict('idempotency_key_conflict', message);
  }
  // The ledger answers a retry under its own key.
  if (status === 'new' || ((status === 'paid' || status === 'key-conflict') && reason === 'key')) return undefined;
  if (status === 'resembles') {
    if (allowsSimilar) return undefined;
    return reason === 'returned'
      ? refused(
          'invoice_returned',
          'the invoice was paid, and returned in full: set `allowSimilar` to pay it once more',
        )
      : refused(
          'similar_order',
          'an earlier payment names this invoice: set `allowSimilar` only if that was for something else',
        );
  }
  if (status === 'paid') {
    return new TaskResult('already_done', {
      transaction,
      message: 'the invoice was paid earlier, and was not paid again',
    });
  }
  if (status === 'key-conflict') {
    const message =
      'the invoice is paid or waiting with another payee or amount, so nothing was done: ' +
      'set `part` for a further instalment';
    return conflict('identity_paid', message);
  }
  return refused('order_pending', 'a stored file or an approval request will pay this invoice');
}

/** The node has the rules for these arguments. */
function rejectArgument(error: unknown): never {
  if (error instanceof ProblemError && /\.(invoice|supplier|part)$/.test(error.field ?? '')) {
    invalid(error.message.replace('payments[0].', ''));
  }
  throw error;
}

/** The task's result if its invoice must not be paid, and otherwise the instructions that end its transaction. */
export async function checkInvoice(
  task: Task,
  request: PayRequest,
  payment: Payment,
  routes: Routes,
): Promise<TaskResult | Instruction[]> {
  const { ledger, signal } = task;
  const { payer, payee, asset, invoice, supplier, part, allowSimilar = false } = request;
  if (typeof allowSimilar !== 'boolean') invalid('allowSimilar: expected true or false');
  if (invoice === undefined && supplier === undefined && part === undefined) return [];
  if (routes.depositors.has(payee)) {
    invalid('invoice: the payee is sealed: pay it with `syndic transfer --identity-secret`');
  }
  const intended = {
    payer,
    payee,
    asset,
    amount: String(payment.amount),
    end_to_end_id: payment.endToEndId,
    remittance: payment.remittance,
    idempotency_key: request.idempotencyKey,
    key_date: request.keyDate,
    invoice,
    supplier,
    part,
  } as Api['IntendedPayment'];
  const { checks } = await ledger.client
    .post('/v1/payment-checks', { payments: [intended] }, signal)
    .catch(rejectArgument);
  const [check] = checks;
  if (!check) throw new ConnectionError(ledger.transport.node, 'the response has no result for the payment');
  const result = verdictOf(check, allowSimilar);
  if (!result) return check.identity ? [idempotencyKey({ by: payer, key: check.identity })] : [];
  if (!result.isDone || !routes.proxies.has(payee)) return result;
  // A payment to another bank is not done while it is on its way.
  const first = check.payment?.payment;
  const delivery = { payment: first ? `${first}.0` : undefined, payee, result };
  await awaitDeliveries(task, [delivery]);
  return delivery.result;
}

/** Compares a payment that came between the check and the transaction. If the node cannot, the refusal stands. */
export async function recheckInvoice(
  task: Task,
  request: PayRequest,
  payment: Payment,
  routes: Routes,
  result: TaskResult,
): Promise<TaskResult> {
  if (result.code !== 'identity_paid') return result;
  const verdict = await checkInvoice(task, request, payment, routes).catch(() => {
    throwIfAborted(task.signal);
  });
  return verdict instanceof TaskResult ? verdict : result;
}
