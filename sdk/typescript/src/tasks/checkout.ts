/** The tasks with which a shop asks a customer for a payment, a hold or a mandate. */

import { formatAmount } from '../amount.js';
import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { ConnectionError, ProblemError, messageOf } from '../errors.js';
import type { CheckoutKind, Instruction, Period } from '../generated/types.js';
import { throwIfAborted } from '../timing.js';
import type * as requests from './requests.js';
import { TaskResult } from './result.js';
import { type Ledger, Task } from './task.js';
import { checkFields, checkName, millisecondsOf } from './values.js';

const FIELDS = 'payee reference asset amount note? returnUrl? validFor?';

const PERIODS = new Map<Api['PeriodText'], Period>([
  ['day', 'Day'],
  ['week', 'Week'],
  ['fortnight', 'Fortnight'],
  ['month', 'Month'],
  ['quarter', 'Quarter'],
  ['half-year', 'HalfYear'],
  ['year', 'Year'],
]);

interface CheckoutLink {
  /** Store it with the order, for `requestOutcome`. */
  readonly request: string;
  /** The page to which you send the customer. */
  readonly link: string;
}

/** Done means that the request exists, not that it is paid. It then has `request` and `link`. */
export type RequestResult = { requireDone(): TaskResult & CheckoutLink } & TaskResult & Partial<CheckoutLink>;

export interface RequestOutcome {
  request: string;
  /** All but `open` are final. */
  status: Api['CheckoutStatus'];
  kind: Api['CheckoutKind'];
  payee: string;
  asset: string;
  amount: string | undefined;
  reference: string | undefined;
  until: Date;
  payer: string | undefined;
  /** For `returnPayment`. A node that lacks its block does not name it. */
  payment: string | undefined;
}

const requestId = (text: string): string =>
  /^[0-9a-f]{64}:(0|[1-9]\d{0,2})$/.test(text) ? text : invalid(`request: expected TRANSACTION:INDEX, not ${text}`);

/** `request` is the id of the request, or of the transaction that made it. */
export async function readCheckout(ledger: Ledger, request: string, signal?: AbortSignal): Promise<Api['Checkout']> {
  const found = await ledger.client.get('/v1/checkouts/{request}', { path: { request }, signal });
  if (`${found.request}:`.startsWith(`${request}:`)) return found;
  throw new ConnectionError(ledger.transport.node, 'the response is about another request');
}

async function withLink({ ledger, signal }: Task, result: TaskResult): Promise<TaskResult> {
  const { transaction } = result;
  try {
    const { request, link } = await readCheckout(ledger, transaction ?? '', signal);
    return Object.assign(result, { request, link: link ?? `${ledger.transport.node}/checkout#pay=${request}` });
  } catch (error) {
    throwIfAborted(signal);
    const isAbsent = error instanceof ProblemError && error.status === 404;
    const hint = isAbsent ? '; a node of release 0.3.0 or older has no checkout' : '';
    const reason = `the request exists, but its link cannot be read: ${messageOf(error)}${hint}`;
    return new TaskResult('unknown', { transaction, reason });
  }
}

async function create(task: Task, fields: requests.RequestPaymentRequest, kind: CheckoutKind): Promise<RequestResult> {
  const { payee, reference, asset, note = '', returnUrl = '' } = fields;
  checkName('reference', reference, 36);
  const validFor = BigInt(millisecondsOf('validFor', fields.validFor ?? { minutes: 30 }));
  const amount = await task.units('amount', fields.amount, asset);
  const result = await task.claimWithFingerprint(payee, ({ now, protocol }) => {
    const until = now + validFor;
    const request: Instruction = { type: 'RequestCreate', to: payee, asset, amount, times: 1, until, reference, note };
    if (kind.type === 'Payment' && returnUrl === '') return [request];
    if (protocol < 5) invalid(`a return URL, a hold or a mandate needs protocol 5, but the network has ${protocol}`);
    return [request, { type: 'Checkout', value: { type: 'Offer', payee, kind, returnUrl } }];
  });
  return (result.isDone ? await withLink(task, result) : result) as RequestResult;
}

export async function requestPayment(ledger: Ledger, fields: requests.RequestPaymentRequest): Promise<RequestResult> {
  return create(new Task(ledger, 'requestPayment', fields, FIELDS), fields, { type: 'Payment' });
}

export async function requestHold(ledger: Ledger, fields: requests.RequestHoldRequest): Promise<RequestResult> {
  const task = new Task(ledger, 'requestHold', fields, `${FIELDS} holdFor?`);
  const lasts = BigInt(millisecondsOf('holdFor', fields.holdFor ?? { days: 7 }));
  return create(task, fields, { type: 'Hold', lasts });
}

export async function requestMandate(ledger: Ledger, fields: requests.RequestMandateRequest): Promise<RequestResult> {
  const task = new Task(ledger, 'requestMandate', fields, `${FIELDS} period?`);
  const period = PERIODS.get(fields.period ?? 'month');
  if (!period) invalid(`period: expected one of ${[...PERIODS.keys()].join(', ')}`);
  return create(task, fields, { type: 'Mandate', period });
}

export async function requestOutcome(ledger: Ledger, fields: requests.RequestOutcomeRequest): Promise<RequestOutcome> {
  checkFields('requestOutcome', fields, 'request signal?');
  const found = await readCheckout(ledger, requestId(fields.request), fields.signal);
  const { request, status, kind, to: payee, asset, reference, payer, payment } = found;
  const [amount, until] = [found.amount && formatAmount(found.amount, found.decimals), new Date(Number(found.until))];
  return { request, status, kind, payee, asset, amount, reference, until, payer, payment };
}

export async function cancelRequest(ledger: Ledger, fields: requests.CancelRequestRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'cancelRequest', fields, 'payee request');
  return task.claim(fields.payee, { type: 'RequestCancel', request: requestId(fields.request) });
}
