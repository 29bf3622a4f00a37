/** The task that returns a payment. */

import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { MissingHistoryError } from '../errors.js';
import type { PaymentReturnAction } from '../generated/types.js';
import { delivered, proxiesOf } from './other-banks.js';
import { pages } from './pages.js';
import type { ReturnPaymentRequest } from './requests.js';
import type { TaskResult } from './result.js';
import { type Ledger, Task } from './task.js';

/** How many partial returns of one payment the task can follow. */
const SEQUENCE_MAX = 100;

async function findPayment(
  ledger: Ledger,
  { payee, payment, signal }: ReturnPaymentRequest,
): Promise<Api['PaymentRecord']> {
  const [, transaction] = /^([0-9a-f]{64})(:\d+(\.\d+)?)?$/.exec(payment) ?? [];
  if (!transaction) invalid(`payment: expected TRANSACTION[:INSTRUCTION[.PART]], not ${payment}`);
  const isNamed = (id: string): boolean => ['', ':', '.'].includes(id.charAt(payment.length)) && id.startsWith(payment);
  const found = [];
  let missing;
  for await (const page of pages(ledger, '/v1/payments', { account: payee, transaction }, signal)) {
    missing ??= page.missing_through;
    found.push(...page.payments.filter((each) => each.is_returnable && each.beneficiary === payee && isNamed(each.id)));
  }
  if (found.length > 1) invalid(`payment: name one of ${found.map(({ id }) => id).join(', ')}`);
  if (!found[0] && missing !== undefined) throw new MissingHistoryError(missing);
  return found[0] ?? invalid(`payment: ${payment} is no returnable payment to ${payee}`);
}

/** What the returns and refunds in the node's history leave of a payment. */
async function restOf(ledger: Ledger, record: Api['PaymentRecord'], signal: AbortSignal | undefined): Promise<bigint> {
  const name = record.is_repeat ? record.id : record.id.split('.')[0];
  const query = { account: record.beneficiary, counterparty: record.originator, from: record.time };
  let rest = BigInt(record.amount);
  for await (const page of pages(ledger, '/v1/payments', query, signal)) {
    for (const { returns, asset, originator, amount } of page.payments) {
      if (returns === name && asset === record.asset && originator === record.beneficiary) rest -= BigInt(amount);
    }
  }
  return rest;
}

export async function returnPayment(ledger: Ledger, request: ReturnPaymentRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'returnPayment', request, 'payee payment amount? reasonCode? reason?');
  const { payee, reasonCode: code = '', reason = '' } = request;
  const record = await findPayment(ledger, request);
  const { asset, originator: payer = '' } = record;
  const [id = '', part = '0'] = record.id.split('.');
  const original = { id, payer, payee, asset, amount: BigInt(record.amount), time: BigInt(record.time) };
  const stated = request.amount === undefined ? undefined : await task.units('amount', request.amount, asset);
  const proxies = await proxiesOf(ledger.client, payee, [payer], request.signal);
  let units = stated ?? original.amount;
  for (let attempt = 1; ;) {
    const result = await task.claimWithFingerprint(payee, ({ protocol }, isFingerprint) => {
      const [amount, sequence] = isFingerprint ? [stated ?? 0n, 0] : [units, attempt];
      const action: PaymentReturnAction =
        record.is_repeat && protocol >= 4
          ? { type: 'ReturnPart', part: Number(part), amount, sequence }
          : { type: 'Return', amount, sequence };
      return [{ type: 'PaymentReturn', original, action, code, reason }];
    });
    if (result.code === 'return_repeated' && attempt < SEQUENCE_MAX) {
      attempt++;
      continue;
    }
    if (result.code !== 'return_exceeds_payment' || stated !== undefined) {
      // The return follows the two claims.
      return proxies.size > 0 ? delivered(task, result, 2, payer) : result;
    }
    const rest = await restOf(ledger, record, request.signal);
    if (rest <= 0n || rest >= units) return result;
    units = rest;
  }
}
