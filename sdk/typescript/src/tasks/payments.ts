/** The tasks for accounts, payments, holds and mandates. */

import { parseAccount } from '../account-id.js';
import { invalid } from '../codec.js';
import type { HoldAction, Instruction, MandateLimit } from '../generated/types.js';
import { singleKey } from '../identifiers.js';
import { grantMandate as grant, mandateInstruction, transfer } from '../instructions.js';
import { collectionOrder } from './earlier.js';
import { delivered, lacksAccount, openPayee, proxiesOf } from './other-banks.js';
import type * as requests from './requests.js';
import { TaskResult } from './result.js';
import { type Ledger, Task } from './task.js';
import { millisecondsOf, optional } from './values.js';

const NEVER = 0xffff_ffff_ffff_ffffn;
/** 1,096 days, the 36 months after which an unused SEPA mandate lapses. */
const DORMANT_AFTER = 94_694_400_000n;

export const referencesOf = (fields: requests.PaymentReferences): requests.PaymentReferences => ({
  remittance: optional(fields.remittance),
  endToEndId: optional(fields.endToEndId),
});

export async function openAccount(ledger: Ledger, request: requests.OpenAccountRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'openAccount', request, 'account publicKey label?');
  const { account, publicKey, label = '' } = request;
  return task.claim(parseAccount(account).institution, {
    type: 'AccountOpen',
    account,
    keys: singleKey(publicKey),
    label,
  });
}

export async function pay(ledger: Ledger, request: requests.PayRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'pay', request, 'payer payee asset amount remittance? endToEndId?');
  const { payer, payee, asset } = request;
  const amount = await task.units('amount', request.amount, asset);
  const instruction = transfer({ from: payer, to: payee, asset, amount, ...referencesOf(request) });
  const proxies = await proxiesOf(ledger.client, payer, [payee], request.signal);
  let result = await task.claim(payer, instruction);
  if (proxies.size === 0) return result;
  if (lacksAccount(result)) {
    await openPayee(task, payer, payee);
    result = await task.claim(payer, instruction);
  }
  // The transfer follows the claim of the key.
  return delivered(task, result, 1, payee);
}

const onHold = ({ payer, payee, reference }: requests.ReleaseRequest, action: HoldAction): Instruction => ({
  type: 'Hold',
  hold: { payer, payee, reference },
  action,
});

export async function hold(ledger: Ledger, request: requests.HoldRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'hold', request, 'payer payee reference asset amount validFor? remittance?');
  const { asset, remittance = '' } = request;
  const validFor = BigInt(millisecondsOf('validFor', request.validFor ?? { days: 7 }));
  const amount = await task.units('amount', request.amount, asset);
  const terms = { asset, remittance, multipleCaptures: false, allowIncrease: false, payerMayRelease: false };
  return task.claimWithFingerprint(request.payer, ({ now }) => [
    onHold(request, { type: 'Reserve', amount, terms: { ...terms, expires: now + validFor } }),
  ]);
}

export async function capture(ledger: Ledger, request: requests.CaptureRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'capture', request, 'payer payee reference amount');
  const { payer, payee, reference, signal } = request;
  const { asset } = await ledger.client.get('/v1/holds/lookup', { query: { payer, payee, reference }, signal });
  if (!asset) invalid(`the hold ${reference} of ${payer} was released before anything was reserved`);
  const amount = await task.units('amount', request.amount, asset);
  return task.claim(payee, onHold(request, { type: 'Capture', sequence: 1, amount, isFinal: true }));
}

export async function release(ledger: Ledger, request: requests.ReleaseRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'release', request, 'payer payee reference');
  const { payer, payee, reference, signal } = request;
  const result = await task.claim(payee, onHold(request, { type: 'Release', by: 'Payee' }));
  if (!result.isDone) return result;
  const { outcome, transaction, height } = result;
  const query = { payer, payee, reference };
  const found = await ledger.client.get('/v1/holds/lookup', { query, signal }).catch(() => undefined);
  if (!found) return new TaskResult(outcome, { transaction, height, detailsKnown: false });
  const message =
    'no hold had this reference, so nothing was released, and none can be made with it: ' +
    'if you expected one, correct the reference and use a new idempotency key';
  return found.status === 'fenced'
    ? new TaskResult(outcome, { transaction, height, code: 'no_hold', message })
    : result;
}

export async function grantMandate(ledger: Ledger, request: requests.GrantMandateRequest): Promise<TaskResult> {
  const names = 'payer creditor reference asset maxAmount maxPerMonth? validFor? purpose?';
  const task = new Task(ledger, 'grantMandate', request, names);
  const { payer, creditor, reference, asset, maxPerMonth, purpose = '' } = request;
  const validFor = request.validFor === undefined ? undefined : BigInt(millisecondsOf('validFor', request.validFor));
  const each = await task.units('maxAmount', request.maxAmount, asset);
  const periodic: MandateLimit[] = [];
  if (maxPerMonth !== undefined) {
    periodic.push({ period: 'Month', isAnchored: false, amount: await task.units('maxPerMonth', maxPerMonth, asset) });
  }
  const rules = { utcOffset: 0, notice: 0n, interval: 0n, dormantAfter: DORMANT_AFTER, kycLevel: 0 };
  return task.claimWithFingerprint(payer, ({ now, start }) => {
    const until = validFor === undefined ? NEVER : now + validFor;
    const terms = { asset, payees: [], purpose, scheme: 'Core', from: start, until, ...rules } as const;
    return [grant({ payer, creditor, reference }, terms, { each, periodic })];
  });
}

export async function collect(ledger: Ledger, request: requests.CollectRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'collect', request, 'payer creditor reference asset amount remittance? endToEndId?');
  const { payer, creditor, reference, asset } = request;
  const amount = await task.units('amount', request.amount, asset);
  const order = await collectionOrder(task, creditor, request.idempotencyKey);
  const action = { type: 'Collect', payee: creditor, asset, amount, order, ...referencesOf(request) } as const;
  return (await task.submit(() => [mandateInstruction({ payer, creditor, reference }, action)]))[0];
}
