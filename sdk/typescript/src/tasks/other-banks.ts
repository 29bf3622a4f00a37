/** Payments to accounts on another ledger. Such a payment is done only once it is settled. */

import { parseAccount } from '../account-id.js';
import type { Api } from '../api.js';
import type { Client } from '../client.js';
import { ConnectionError, ProblemError, messageOf } from '../errors.js';
import { isProxy } from '../proxies.js';
import { sleep, throwIfAborted } from '../timing.js';
import { isTransient } from '../transport.js';
import { transactionOf } from './earlier.js';
import { slices } from './payout-tree.js';
import type { ConfirmPayeeRequest } from './requests.js';
import { type ResultDetails, TaskResult } from './result.js';
import type { Ledger, Task } from './task.js';
import { checkFields, optional, timeoutOf } from './values.js';

export const PAYMENTS_MAX = 1000;
/** The longest that one request asks the gateway to wait, in milliseconds. */
const WAIT_MAX = 5000;
const PAUSE = 200;

/** How a name compares with the records of the payee's bank. */
export interface PayeeCheck {
  /** Undefined if no name was given, or the bank has not answered yet. */
  result: Api['NameMatch'] | undefined;
  /** For `not-available`, an ISO 20022 reason code, such as `AC01`. */
  reasonCode: string | undefined;
}

/** A payment to a proxy account, with the result that the private ledger gave it. */
export interface Delivery {
  /** Undefined if the node did not name it. */
  payment: string | undefined;
  payee: string;
  result: TaskResult;
}

const waitUntil = (deadline: number): number =>
  Math.round(Math.min(Math.max(deadline - performance.now(), 0), WAIT_MAX));

export const lacksAccount = (result: TaskResult | undefined): boolean =>
  result?.outcome === 'refused' && result.code === 'no_account';

/** The payees that are paid through a gateway. Nothing is cached, because a bank can be added at any time. */
export async function proxiesOf(client: Client, payees: readonly string[], signal?: AbortSignal): Promise<Set<string>> {
  payees.forEach((payee) => parseAccount(payee));
  const gateway = await client.find('/v1/gateway', { signal });
  return new Set(payees.filter((payee) => gateway && isProxy(gateway, payee)));
}

/**
 * For a node that cannot locate payees: adds advice to a refusal if only a deposit could reach the payee. Returns
 * undefined if the node cannot tell.
 */
export async function explained(
  client: Client,
  result: TaskResult,
  account: string,
  signal?: AbortSignal,
): Promise<TaskResult | undefined> {
  if (!lacksAccount(result)) return result;
  const location = await client.find('/v1/locations/{account}', { path: { account }, signal }).catch(() => undefined);
  if (!location?.is_in_books) return location ? result : undefined;
  const { transaction, height, code } = result;
  const reason =
    `${account} is not on the shared ledger, and this SDK cannot pay into its bank's own books: ` +
    'check the number, and use `syndic transfer` or `syndic pay-file`';
  return new TaskResult('refused', { transaction, height, code, reason });
}

export async function confirmPayee(ledger: Ledger, request: ConfirmPayeeRequest): Promise<PayeeCheck> {
  checkFields('confirmPayee', request, 'payer payee name? timeout? signal?');
  ledger.deadline.start(timeoutOf(request));
  return askGateway(ledger, request);
}

async function askGateway(ledger: Ledger, request: ConfirmPayeeRequest): Promise<PayeeCheck> {
  const { client, transport, signsReads } = ledger;
  const { payer, payee, signal } = request;
  const name = optional(request.name);
  const deadline = performance.now() + ledger.deadline.left();
  for (const account of [payer, payee]) parseAccount(account);
  for (;;) {
    const query = { payer, payee, wait: waitUntil(deadline), ...(name === undefined ? {} : { name }) };
    try {
      // Only a GET can be a signed read.
      const answer = await (signsReads
        ? client.get('/v1/payees', { query, signal })
        : client.post('/v1/payees', query, signal));
      if (answer.payee !== payee) throw new ConnectionError(transport.node, 'the response is about another payee');
      client.requireHeight(answer.height);
      if (name === undefined || answer.result !== undefined || performance.now() >= deadline) {
        return { result: answer.result, reasonCode: answer.reason_code };
      }
    } catch (error) {
      const isOverLimit = name !== undefined && error instanceof ProblemError && error.status === 429;
      if (isOverLimit || !isTransient(error) || performance.now() >= deadline) throw error;
    }
    await sleep(PAUSE, signal);
    throwIfAborted(signal);
  }
}

/** Opens a proxy account, within the task's timeout. */
export const openPayee = ({ ledger, signal }: Task, payer: string, payee: string): Promise<PayeeCheck> =>
  askGateway(ledger, { payer, payee, signal });

/** The states of those payments that the gateway knows. */
async function statesOf(task: Task, payments: string[], deadline: number): Promise<Api['OutboundPayment'][]> {
  const { client, signsReads } = task.ledger;
  const { signal } = task;
  if (!signsReads) {
    return (await client.post('/v1/outbound/query', { payments, wait: waitUntil(deadline) }, signal)).payments;
  }
  const found: Api['OutboundPayment'][] = [];
  for (const payment of payments) {
    const query = { wait: found.length === 0 ? waitUntil(deadline) : 0 };
    const state = await client.find('/v1/outbound/{payment}', { path: { payment }, query, signal });
    if (state) found.push(state);
  }
  return found;
}

function changed(result: TaskResult, outcome: 'pending' | 'returned', details: ResultDetails): TaskResult {
  const { transaction, height, detailsKnown, findings } = result;
  return new TaskResult(outcome, { transaction, height, detailsKnown, findings, ...details });
}

/** Notes the returns, and gives the payments that are neither settled nor returned. */
function takeOutcomes(pending: readonly Delivery[], answers: readonly Api['OutboundPayment'][]): Delivery[] {
  const byId = new Map<string | undefined, Api['OutboundPayment']>(answers.map((each) => [each.payment, each]));
  return pending.filter((delivery) => {
    const answer = byId.get(delivery.payment);
    if (answer?.payee !== delivery.payee) return true;
    if (answer.state !== 'returned') return answer.state !== 'settled';
    const code = answer.reason_code ?? 'MS03';
    const reason = `the payment was returned with ${code}`;
    delivery.result = changed(delivery.result, 'returned', { reason, code, findings: answer.findings });
    return false;
  });
}

/**
 * Changes the result of each payment that is not settled. It waits until the task's timeout passes without another
 * payment ending, and throws only if it is aborted.
 */
export async function awaitDeliveries(task: Task, deliveries: readonly Delivery[]): Promise<void> {
  const leave = (pending: readonly Delivery[], reason: string): void => {
    for (const each of pending) each.result = changed(each.result, 'pending', { reason });
  };
  const named = deliveries.filter(({ payment }) => payment !== undefined);
  const unnamed = deliveries.filter(({ payment }) => payment === undefined);
  leave(unnamed, 'the node does not name the payment');
  let deadline = performance.now() + task.ledger.deadline.left();
  let failure: string | undefined;
  for (const some of slices(named, PAYMENTS_MAX)) {
    let pending: readonly Delivery[] = some;
    while (pending.length > 0 && failure === undefined) {
      const count = pending.length;
      const ids = pending.flatMap(({ payment }) => payment ?? []);
      try {
        pending = takeOutcomes(pending, await statesOf(task, ids, deadline));
      } catch (error) {
        if (!isTransient(error) || performance.now() >= deadline) failure = messageOf(error);
      }
      throwIfAborted(task.signal);
      if (pending.length < count) deadline = performance.now() + task.ledger.deadline.left();
      else if (failure !== undefined || performance.now() >= deadline) break;
      else await sleep(PAUSE, task.signal);
    }
    leave(pending, failure ?? "the payee's bank has not answered yet");
  }
}

export const outboundId = (transaction: string | undefined, instruction: number | undefined): string | undefined =>
  transaction === undefined || instruction === undefined ? undefined : `${transaction}:${instruction}.0`;

/** The result of a task whose instruction with this index paid `payee`: a proxy or settlement account. */
export async function delivered(
  task: Task,
  result: TaskResult,
  instruction: number,
  payee: string,
): Promise<TaskResult> {
  // Another client may have put its key elsewhere.
  const first =
    result.outcome === 'already_done' && result.transaction
      ? await transactionOf(task, result.transaction).catch(() => undefined)
      : undefined;
  const place = first?.postings?.find(({ account }) => account === payee)?.instruction ?? instruction;
  const delivery = { payment: outboundId(result.transaction, place), payee, result };
  if (result.isDone) await awaitDeliveries(task, [delivery]);
  return delivery.result;
}
