/** The tasks for accounts, payments and holds. */

import { parseAccount } from '../account-id.js';
import { invalid } from '../codec.js';
import type { HoldAction, Instruction } from '../generated/types.js';
import { singleKey } from '../identifiers.js';
import { transfer } from '../instructions.js';
import type { Names, Payment } from '../interbank/deposits.js';
import { openNotes } from '../interbank/open-notes.js';
import { checkInvoice, recheckInvoice } from './invoices.js';
import { delivered, explained, lacksAccount, openPayee, proxiesOf } from './other-banks.js';
import type * as requests from './requests.js';
import { TaskResult, warned, withDetails } from './result.js';
import { OTHER_SIGNER, type Routes, routesOf } from './routes.js';
import { type Ledger, Task } from './task.js';
import { checkFields, millisecondsOf, optional } from './values.js';

const PARTS_MAX = 32;
/** What an ISO 20022 message can hold. */
const NAME = /^[^\p{Cc}\p{Cs}\ufffe\uffff]{0,140}$/u;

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

function nameOf(place: string, name: string | undefined): string | undefined {
  if (name === undefined || (typeof name === 'string' && NAME.test(name))) return optional(name);
  return invalid(`${place}: expected a string of at most 140 characters without control characters`);
}

/** The note that carries the names to the gateway. */
async function notesOf(task: Task, payment: Payment, names: Names, routes: Routes): Promise<Instruction[]> {
  const notes = openNotes(payment.from, payment.to, { payer_name: names.payerName, payee_name: names.payeeName });
  if (notes.length === 0) return notes;
  const takesDetails = routes.locations?.[0]?.takes_details ?? (await task.status()).protocol.in_force >= 5;
  return takesDetails
    ? notes
    : invalid(`a payment to ${payment.to} can carry names only once this ledger has protocol 5`);
}

export async function pay(ledger: Ledger, request: requests.PayRequest): Promise<TaskResult> {
  const fields = 'payer payee asset amount remittance? endToEndId? payeeName? payerName? toBank?';
  const task = new Task(ledger, 'pay', request, `${fields} invoice? supplier? part? allowSimilar?`);
  const { payer, payee, asset, signal } = request;
  const amount = await task.units('amount', request.amount, asset);
  const references = referencesOf({ ...request, remittance: request.remittance ?? request.invoice });
  const payment = { from: payer, to: payee, asset, amount, ...references };
  const routes = await routesOf(task, asset, [payee]);
  const depositor = routes.depositors.get(payee);
  const identity = await checkInvoice(task, request, payment, routes);
  if (identity instanceof TaskResult) return identity;
  if (!depositor && !routes.proxies.has(payee)) {
    const sent = await task.claimReviewed(payer, transfer(payment), ...identity);
    const result = await recheckInvoice(task, request, payment, routes, sent);
    return routes.locations ? result : ((await explained(ledger.client, result, payee, signal)) ?? result);
  }
  const names = {
    payerName: nameOf('payerName', request.payerName),
    payeeName: nameOf('payeeName', request.payeeName),
  };
  const instructions = depositor
    ? depositor.deposit(payment, names)
    : [transfer(payment), ...(await notesOf(task, payment, names, routes)), ...identity];
  let result = await task.claimReviewed(payer, ...instructions);
  if (depositor && result.outcome === 'key_conflict') return withDetails(result, { message: OTHER_SIGNER });
  if (!depositor && lacksAccount(result)) {
    await openPayee(task, payer, payee);
    result = await task.claim(payer, ...instructions);
  }
  if (result.code === 'identity_paid') return recheckInvoice(task, request, payment, routes, result);
  // The transfer follows the claim of the key.
  return warned(await delivered(task, result, 1, depositor?.account ?? payee), routes.locations?.[0]);
}

export async function split(ledger: Ledger, request: requests.SplitRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'split', request, 'payer asset parts remittance? endToEndId? toBank?');
  const { payer, asset, parts } = request;
  const count = Array.isArray(request.parts) ? parts.length : 0;
  if (count < 1 || count > PARTS_MAX) invalid(`parts: expected a list of 1 to ${PARTS_MAX} parts`);
  const transfers = new Map<string, Instruction>();
  for (const [index, part] of parts.entries()) {
    checkFields(`parts[${index}]`, part, 'payee amount');
    if (transfers.has(part.payee)) invalid(`parts: the payee ${part.payee} occurs twice`);
    const amount = await task.units(`parts[${index}]`, part.amount, asset);
    transfers.set(part.payee, transfer({ from: payer, to: part.payee, asset, amount, ...referencesOf(request) }));
  }
  const [proxy] = await proxiesOf(ledger.client, [...transfers.keys()], request.signal);
  if (proxy) invalid(`parts: ${proxy} is at another bank, which could return its part alone: use pay or payOut`);
  return task.claimReviewed(payer, ...transfers.values());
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
