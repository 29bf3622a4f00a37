/** The tasks with which a shop asks a customer for a payment, a hold or a mandate. */

import { parseAccount } from '../account-id.js';
import { formatAmount } from '../amount.js';
import type { Api, GetOptions } from '../api.js';
import { invalid } from '../codec.js';
import { ConnectionError, ProblemError, messageOf } from '../errors.js';
import type { CheckoutKind, Instruction, Period } from '../generated/types.js';
import { idempotencyKey } from '../instructions.js';
import { throwIfAborted } from '../timing.js';
import type * as requests from './requests.js';
import { TaskResult, withDetails } from './result.js';
import { type Clock, type Ledger, Task } from './task.js';
import { checkFields, checkName, millisecondsOf, optional } from './values.js';

const FIELDS = 'payee reference asset amount note? returnUrl? validFor? order?';
/** How often a call follows a new plan after the order has changed under it. */
const PLANS_MAX = 4;

const ENDED = 'an earlier call made this link, which has expired or was cancelled: name an `order` to get a new one';
const CANCEL_FIRST = 'the first link may still be paid, so cancel it first, or name an `order`';

type PaymentFields = requests.KeyOrOrder<requests.RequestPaymentRequest>;
type HoldFields = requests.KeyOrOrder<requests.RequestHoldRequest>;
type MandateFields = requests.KeyOrOrder<requests.RequestMandateRequest>;
type PlanQuery = GetOptions<'/v1/checkout-plan'>['query'];
/** Makes the request and its offer, with a subscription's offset from UTC. */
type Create = (clock: Clock, utcOffset: number | undefined) => Instruction[];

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
  /** A repeated call that names no order can give a link that is no longer `open`. */
  readonly status?: Api['CheckoutStatus'];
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

/** Amounts are decimals. */
export interface ShopOrderState {
  status: Api['ShopOrderStatus'];
  /** Its newest request. */
  request: string | undefined;
  /** The page for the customer, while it is open. */
  link: string | undefined;
  /** The amount of its newest request. Compare it with the basket before you ship. */
  amount: string | undefined;
  /** The customer, once it has paid or agreed. */
  payer: string | undefined;
  /** The payment or the capture. */
  payment: string | undefined;
  /** What its hold still reserves. */
  held: string;
  /** What was paid or captured. */
  paid: string;
  refunded: string;
  /** What is left to refund, including `refundReturned`. */
  refundable: string;
  /** The refunds that are on their way to another bank. They are neither in `refunded` nor in `refundable`. */
  refundPending?: string;
  /** The refunds that came back from another bank, and were not sent again. */
  refundReturned?: string;
}

const requestId = (text: string): string =>
  /^[0-9a-f]{64}:(0|[1-9]\d{0,2})$/.test(text) ? text : invalid(`request: expected TRANSACTION:INDEX, not ${text}`);

/** `request` is the id of the request, or of the transaction that made it. */
export async function readCheckout(ledger: Ledger, request: string, signal?: AbortSignal): Promise<Api['Checkout']> {
  const found = await ledger.client.get('/v1/checkouts/{request}', { path: { request }, signal });
  if (`${found.request}:`.startsWith(`${request}:`)) return found;
  throw new ConnectionError(ledger.transport.node, 'the response is about another request');
}

const linkOf = ({ transport }: Ledger, { link, request }: Api['Checkout']): string =>
  link ?? `${transport.node}/checkout#pay=${request}`;

async function withLink({ ledger, signal }: Task, result: TaskResult): Promise<TaskResult> {
  if (!result.isDone) return result;
  const { transaction } = result;
  try {
    const found = await readCheckout(ledger, transaction ?? '', signal);
    const { request, status } = found;
    const told = status === 'expired' || status === 'cancelled' ? withDetails(result, { message: ENDED }) : result;
    return Object.assign(told, { request, link: linkOf(ledger, found), status });
  } catch (error) {
    throwIfAborted(signal);
    const isAbsent = error instanceof ProblemError && error.status === 404;
    const hint = isAbsent ? '; a node of release 0.3.0 or older has no checkout' : '';
    const reason = `the request exists, but its link cannot be read: ${messageOf(error)}${hint}`;
    return new TaskResult('unknown', { transaction, reason });
  }
}

function keptLink(ledger: Ledger, checkout: Api['Checkout']): TaskResult {
  const { request, status } = checkout;
  if (status === 'done') {
    const message = 'the order is paid or authorised, so it gets no new link';
    return Object.assign(new TaskResult('refused', { code: 'order_paid', message }), { request, status });
  }
  const details = { transaction: request.split(':')[0], message: 'the order has an open link with these terms' };
  return Object.assign(new TaskResult('already_done', details), { request, link: linkOf(ledger, checkout), status });
}

/** Whether another call, a payment or the deadline came between a plan and its transaction. */
const wasOvertaken = ({ outcome, code }: TaskResult): boolean =>
  outcome === 'already_done' || outcome === 'key_conflict' || code === 'request_paid' || code === 'request_over';

/** The node says what to send, and the ledger refuses that if the order has changed since. */
async function linkOrder(task: Task, query: PlanQuery, create: Create): Promise<TaskResult> {
  const { ledger, signal } = task;
  for (let plans = 0; plans < PLANS_MAX; plans++) {
    const plan = await ledger.client.get('/v1/checkout-plan', { query, signal });
    if (plan.checkout && !plan.needs_link) return keptLink(ledger, plan.checkout);
    if (!plan.key) throw new ConnectionError(ledger.transport.node, 'the plan has no key');
    const cancel: Instruction[] = plan.cancels ? [{ type: 'RequestCancel', request: plan.cancels }] : [];
    const claim = idempotencyKey({ by: query.account, key: plan.key });
    const [result] = await task.submit((clock) => [...cancel, ...create(clock, plan.utc_offset), claim]);
    if (!wasOvertaken(result)) return withLink(task, result);
  }
  return new TaskResult('unknown', { reason: 'other calls keep changing the order' });
}

async function ask(task: Task, fields: MandateFields, kind: CheckoutKind): Promise<RequestResult> {
  const { payee, reference, asset, note = '', returnUrl = '', order, timeZone, arrears } = fields;
  checkName('reference', reference, 36);
  const validFor = BigInt(millisecondsOf('validFor', fields.validFor ?? { minutes: 30 }));
  const amount = await task.units('amount', fields.amount, asset);
  const create: Create = ({ now, protocol }, utcOffset) => {
    const until = now + validFor;
    const request: Instruction = { type: 'RequestCreate', to: payee, asset, amount, times: 1, until, reference, note };
    if (kind.type === 'Payment' && returnUrl === '') return [request];
    if (protocol < 5) invalid(`a return URL, a hold or a mandate needs protocol 5, but the network has ${protocol}`);
    const offered: CheckoutKind =
      kind.type === 'Mandate' && utcOffset !== undefined
        ? { type: 'Subscription', period: kind.period, utcOffset, arrears: arrears ?? 0 }
        : kind;
    return [request, { type: 'Checkout', value: { type: 'Offer', payee, kind: offered, returnUrl } }];
  };
  const query: PlanQuery = {
    account: payee,
    order,
    asset,
    amount: String(amount),
    reference,
    note: optional(note),
    return_url: optional(returnUrl),
    hold_for: kind.type === 'Hold' ? String(kind.lasts) : undefined,
    period: kind.type === 'Mandate' ? (fields.period ?? 'month') : undefined,
    time_zone: timeZone,
    arrears,
    accept_vouchers: kind.type === 'WithVouchers' || undefined,
  };
  if (order !== undefined) {
    checkOrder(payee, order);
    return (await linkOrder(task, query, create)) as RequestResult;
  }
  const isSubscription = timeZone !== undefined || arrears !== undefined;
  const { ledger, signal } = task;
  const plan = isSubscription ? await ledger.client.get('/v1/checkout-plan', { query, signal }) : undefined;
  const result = await task.claimWithFingerprint(payee, (clock) => create(clock, plan?.utc_offset));
  if (result.outcome !== 'key_conflict') return (await withLink(task, result)) as RequestResult;
  return withDetails(result, { message: `${result.message}; ${CANCEL_FIRST}` }) as RequestResult;
}

/** A query would turn any other value into a text, so that all orders called `null` were one. */
export function checkOrder(payee: string, order: unknown): void {
  parseAccount(payee);
  if (typeof order !== 'string') invalid('order: expected a string');
}

/** The fields are not checked yet. */
const usesKey = (fields: PaymentFields | undefined): boolean => fields?.order === undefined;

export async function requestPayment(ledger: Ledger, fields: PaymentFields): Promise<RequestResult> {
  const task = new Task(ledger, 'requestPayment', fields, `${FIELDS} acceptVouchers?`, usesKey(fields));
  if (typeof (fields.acceptVouchers ?? false) !== 'boolean') invalid('acceptVouchers: expected true or false');
  if (!fields.acceptVouchers) return ask(task, fields, { type: 'Payment' });
  const protocol = (await task.status()).protocol.in_force;
  if (protocol < 6) invalid(`acceptVouchers needs protocol 6, but the network has ${protocol}`);
  return ask(task, fields, { type: 'WithVouchers' });
}

export async function requestHold(ledger: Ledger, fields: HoldFields): Promise<RequestResult> {
  const task = new Task(ledger, 'requestHold', fields, `${FIELDS} holdFor?`, usesKey(fields));
  const lasts = BigInt(millisecondsOf('holdFor', fields.holdFor ?? { days: 7 }));
  return ask(task, fields, { type: 'Hold', lasts });
}

export async function requestMandate(ledger: Ledger, fields: MandateFields): Promise<RequestResult> {
  const task = new Task(ledger, 'requestMandate', fields, `${FIELDS} period? timeZone? arrears?`, usesKey(fields));
  const period = PERIODS.get(fields.period ?? 'month');
  if (!period) invalid(`period: expected one of ${[...PERIODS.keys()].join(', ')}`);
  return ask(task, fields, { type: 'Mandate', period });
}

export async function requestOutcome(ledger: Ledger, fields: requests.RequestOutcomeRequest): Promise<RequestOutcome> {
  checkFields('requestOutcome', fields, 'request signal?');
  const found = await readCheckout(ledger, requestId(fields.request), fields.signal);
  const { request, status, kind, to: payee, asset, reference, payer, payment } = found;
  const [amount, until] = [found.amount && formatAmount(found.amount, found.decimals), new Date(Number(found.until))];
  return { request, status, kind, payee, asset, amount, reference, until, payer, payment };
}

export async function getOrder(ledger: Ledger, fields: requests.GetOrderRequest): Promise<Required<ShopOrderState>> {
  checkFields('getOrder', fields, 'payee order signal?');
  const { payee, order, signal } = fields;
  checkOrder(payee, order);
  const found = await ledger.client.get('/v1/shop-order', { query: { account: payee, order }, signal });
  const { status, checkout, payment } = found;
  const decimal = (units: string): string => formatAmount(units, checkout?.decimals ?? 0);
  return {
    status,
    request: checkout?.request,
    link: checkout?.status === 'open' ? linkOf(ledger, checkout) : undefined,
    amount: checkout?.amount && decimal(checkout.amount),
    payer: checkout?.payer,
    payment,
    held: decimal(found.held),
    paid: decimal(found.paid),
    refunded: decimal(found.refunded),
    refundable: decimal(found.refundable),
    refundPending: decimal(found.refund_pending ?? '0'),
    refundReturned: decimal(found.refund_returned ?? '0'),
  };
}

export async function cancelRequest(ledger: Ledger, fields: requests.CancelRequestRequest): Promise<TaskResult> {
  const task = new Task(ledger, 'cancelRequest', fields, 'payee request');
  return task.claim(fields.payee, { type: 'RequestCancel', request: requestId(fields.request) });
}
