/** The task that returns a payment. */

import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { MissingHistoryError } from '../errors.js';
import type { Instruction, PaymentReturnAction, PaymentReturnOriginal } from '../generated/types.js';
import { sealWords } from '../interbank/sealing.js';
import { delivered, proxiesOf } from './other-banks.js';
import { pages } from './pages.js';
import type { ReturnPaymentRequest } from './requests.js';
import type { TaskResult } from './result.js';
import { findingsOf } from './review.js';
import { type Build, type Ledger, Task } from './task.js';

/** How many partial returns of one payment the task can follow. */
const SEQUENCE_MAX = 100;
/** The reference of a hold can be longer. */
const END_TO_END_ID_BYTES_MAX = 36;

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

/** What the returns and refunds in the node's history leave of a payment, and their number. */
async function restOf(
  ledger: Ledger,
  record: Api['PaymentRecord'],
  signal: AbortSignal | undefined,
): Promise<[bigint, number]> {
  const name = record.is_repeat ? record.id : record.id.split('.')[0];
  const query = { account: record.beneficiary, counterparty: record.originator, from: record.time };
  let [rest, count] = [BigInt(record.amount), 0];
  for await (const page of pages(ledger, '/v1/payments', query, signal)) {
    for (const { returns, asset, originator, amount } of page.payments) {
      if (returns === name && asset === record.asset && originator === record.beneficiary) {
        rest -= BigInt(amount);
        count++;
      }
    }
  }
  return [rest, count];
}

/** The note that has the reason under seal, if the review asks for one. The node does not see the words. */
async function noteOf(task: Task, original: PaymentReturnOriginal, reason: string): Promise<Instruction[]> {
  if (!reason) return [];
  const action = { type: 'Return', amount: original.amount, sequence: 1 } as const;
  const findings = await findingsOf(task, {
    instructions: [{ type: 'PaymentReturn', original, action, code: '', reason: '-' }],
  });
  const readers = findings.find(({ code }) => code === 'public_words')?.values['readers'];
  return readers ? [sealWords((await task.status()).chain, original.payee, reason, readers.split(','))] : [];
}

export async function returnPayment(ledger: Ledger, request: ReturnPaymentRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'returnPayment', request, 'payee payment amount? reasonCode? reason?');
  const { payee, reasonCode: code = '', reason = '' } = request;
  const record = await findPayment(ledger, request);
  const { asset, originator: payer = '' } = record;
  const [id = '', part = '0'] = record.id.split('.');
  const original = { id, payer, payee, asset, amount: BigInt(record.amount), time: BigInt(record.time) };
  const stated = request.amount === undefined ? undefined : await task.units('amount', request.amount, asset);
  const proxies = await proxiesOf(ledger.client, [payer], request.signal);
  // The ledger checks both values, so a node that cannot search its history only costs further attempts.
  const [left, count] = await restOf(ledger, record, request.signal).catch(() => [0n, 0] as const);
  const { end_to_end_id: endToEndId } = record;
  const fits = endToEndId && new TextEncoder().encode(endToEndId).length <= END_TO_END_ID_BYTES_MAX;
  const note = await noteOf(task, original, reason);
  let units = stated ?? (left > 0n ? left : original.amount);
  for (let attempt = count + 1; ;) {
    const build: Build = ({ protocol }, isFingerprint) => {
      const [amount, sequence] = isFingerprint ? [stated ?? 0n, 0] : [units, attempt];
      const action: PaymentReturnAction =
        record.is_repeat && protocol >= 4
          ? { type: 'ReturnPart', part: Number(part), amount, sequence }
          : { type: 'Return', amount, sequence };
      // Fingerprints are stored, and have never had the end-to-end id.
      const named = fits && !isFingerprint ? { ...original, endToEndId } : original;
      const returned = { type: 'PaymentReturn', original: named, action, code } as const;
      // A fingerprint is public, so it has nothing of sealed words.
      return [{ ...returned, reason: note.length > 0 ? '' : reason }, ...(isFingerprint ? [] : note)];
    };
    const result = await task.claimWithFingerprint(payee, build, 'before');
    if (result.code === 'return_repeated' && attempt < SEQUENCE_MAX) {
      attempt++;
      continue;
    }
    if (result.code !== 'return_exceeds_payment' || stated !== undefined) {
      // The return follows the two claims.
      return proxies.size > 0 ? delivered(task, result, 2, payer) : result;
    }
    const [rest] = await restOf(ledger, record, request.signal);
    if (rest <= 0n || rest >= units) return result;
    units = rest;
  }
}
