/**
 * Collects a direct debit from a customer on another bank's private ledger.
 *
 * An attempt is a payment request and a pull that names it. Both claim idempotency keys that follow from the
 * collection, so a repeat finds them, and makes a new attempt only after the last one has ended unpaid.
 */

import type { Api } from '../api.js';
import { encode, fixed, invalid, option, tuple, u64 } from '../codec.js';
import { messageOf } from '../errors.js';
import * as codecs from '../generated/codecs.js';
import type { Instruction, MandateCollect, MandateId, NoticeInstruction } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { idempotencyKey } from '../instructions.js';
import { Depositor } from '../interbank/deposits.js';
import { sleep, throwIfAborted } from '../timing.js';
import { asset as assetCodec, paymentId } from '../well-known.js';
import { readCheckout } from './checkout.js';
import { openPayee } from './other-banks.js';
import { TaskError, TaskResult, withDetails } from './result.js';
import { sealingOf } from './routes.js';
import { NAME_CONTEXT, type Task } from './task.js';

/** How long the payer's bank has for an attempt, in milliseconds. */
const LASTS = 86_400_000n;
const ATTEMPTS_MAX = 100;
const POLL_INTERVAL = 250;

const COLLECTED_BEFORE =
  "the payer's bank has already made a collection with this run and order id; if this repeats it with other keys, " +
  'do not collect again: the payer was debited. Use a new idempotency key only for another payer or another debt, ' +
  'or if the payer got that collection back';

/** The name of a sealed collection depends on its signer. */
const OTHER_COLLECTION =
  'the idempotency key was used for another collection, or for this one with other signers: ' +
  'repeat the first call with its signers; use a new key only if that collection was declined';

const transactionIn = (payment: string): string => payment.slice(0, payment.indexOf(':'));

function declined(transaction: string, code: string): TaskResult {
  const advice = code === 'AM05' ? COLLECTED_BEFORE : 'once the cause is removed, repeat it with the same arguments';
  const message = `the collection was declined with ${code}: ${advice}`;
  return new TaskResult(code === 'AM05' ? 'key_conflict' : 'refused', { transaction, code, message });
}

function pending(transaction: string, reason: string): TaskResult {
  const message = `the collection is pending (${reason}): call again with the same idempotency key and arguments`;
  return new TaskResult('pending', { transaction, message });
}

/** How the keys of the attempts begin. With a secret, they do not reveal the payer to the shared ledger. */
function collectionName(mandate: MandateId, collect: MandateCollect, secret: Uint8Array | undefined): string {
  const codec = tuple(option(fixed(32)), codecs.MandateId, codecs.Order, assetCodec, u64);
  const name = digestOf(NAME_CONTEXT, codec, [secret, mandate, collect.order, collect.asset, collect.amount]);
  return `collect ${name.slice(0, 32)}`;
}

class Pull {
  private readonly task: Task;
  private readonly mandate: MandateId;
  private readonly collect: MandateCollect;
  /** Undefined on a private ledger, which sends the pull to the payer's proxy account. */
  private readonly depositor: Depositor | undefined;

  constructor(task: Task, mandate: MandateId, collect: MandateCollect, depositor: Depositor | undefined) {
    this.task = task;
    this.mandate = mandate;
    this.collect = collect;
    this.depositor = depositor;
  }

  async run(name: string): Promise<TaskResult> {
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      const { id: request } = await this.once(`${name} ${attempt}`, (now) => this.paymentRequest(now));
      const transaction = transactionIn(request);
      const { client } = this.task.ledger;
      const found = await client.find('/v1/requests/{request}', { path: { request }, signal: this.task.signal });
      if (found?.status === 'paid') return this.paid('already_done', request);
      if (found?.status !== 'open') continue;
      if (!this.depositor) await openPayee(this.task, this.mandate.creditor, this.mandate.payer);
      const pull = await this.once(`pull ${request.slice(0, 32)}`, () => this.instruction(request));
      const result = await this.awaitPayment(request, pull.id).catch((error: unknown) => {
        throwIfAborted(this.task.signal);
        return pending(transaction, messageOf(error));
      });
      // If an earlier call's pull never reached the payer's bank, this call makes its own.
      if (result.code !== 'AB05' || pull.isNew) return result;
    }
    return invalid(`this collection has been tried ${ATTEMPTS_MAX} times: ask the payer to pay`);
  }

  private paymentRequest(now: bigint): Instruction {
    const { payee: to, asset, amount, order, endToEndId } = this.collect;
    // The mandate's reference can identify the payer, and so is never public.
    const shownOrder = this.depositor && order.id === this.mandate.reference ? '' : order.id;
    const reference = endToEndId ?? shownOrder;
    return { type: 'RequestCreate', to, asset, amount, times: 1, until: now + LASTS, reference, note: '' };
  }

  private instruction(request: string): Instruction {
    const { payer, creditor, reference: mandate } = this.mandate;
    const { asset, amount, order, endToEndId, remittance } = this.collect;
    const terms = { asset, amount, request, mandate, run: order.run, order: order.id, endToEndId, remittance };
    const pull: NoticeInstruction = { type: 'PullMandate', from: creditor, to: payer, ...terms };
    if (!this.depositor) return { type: 'Notice', value: pull };
    const line = this.depositor.sealPull(creditor, payer, encode(codecs.NoticeInstruction, pull));
    // By this reference, the ledger applies the `collect` permission of a restricted key, and its limit.
    const message = { currency: asset, reference: `collect:${amount}`, lasts: LASTS, line };
    return { type: 'Direct', value: { type: 'Message', payer: creditor, payee: this.depositor.account, ...message } };
  }

  /** Runs an instruction unless its key is claimed, and gives the id under which it ran. Throws if it has not run. */
  private async once(key: string, build: (now: bigint) => Instruction): Promise<{ id: string; isNew: boolean }> {
    const claim = idempotencyKey({ by: this.mandate.creditor, key });
    const [result] = await this.task.submit(({ now }) => [claim, build(now)], { review: 'never' });
    const hasRun = result.isDone || result.outcome === 'key_conflict';
    if (!hasRun || !result.transaction) throw new TaskError(result, result.message);
    return { id: paymentId(result.transaction, 1), isNew: result.outcome === 'done' };
  }

  /** The result names the transaction that paid the request, because only that one can be returned. */
  private async paid(outcome: 'done' | 'already_done', request: string): Promise<TaskResult> {
    const { ledger, signal } = this.task;
    const checkout = await readCheckout(ledger, request, signal).catch(() => undefined);
    throwIfAborted(signal);
    const payment = checkout?.payment;
    if (!payment) {
      const message = `collected as request ${request}; the node does not name its payment`;
      return new TaskResult(outcome, { message });
    }
    const message = outcome === 'done' ? `collected as payment ${payment}` : undefined;
    return new TaskResult(outcome, { transaction: transactionIn(payment), message });
  }

  private async awaitPayment(request: string, pull: string): Promise<TaskResult> {
    const { ledger, signal } = this.task;
    const transaction = transactionIn(request);
    const query = { account: this.mandate.creditor };
    for (;;) {
      const { reason_code: reason } = await ledger.client.get('/v1/pulls/{pull}', { path: { pull }, query, signal });
      if (reason !== undefined) {
        // Whether or not this is applied, the request then tells the outcome.
        const cancel: Instruction = { type: 'RequestCancel', request };
        await this.once(`cancel ${request.slice(0, 32)}`, () => cancel).catch(() => undefined);
      }
      const { status } = await ledger.client.get('/v1/requests/{request}', { path: { request }, signal });
      if (status === 'paid') return this.paid('done', request);
      if (status === 'over') return declined(transaction, reason ?? 'TM01');
      if (ledger.deadline.left() === 0) return pending(transaction, "the payer's bank has not answered yet");
      await sleep(POLL_INTERVAL, signal);
      throwIfAborted(signal);
    }
  }
}

/** `location` is the payer's, with the route `deposit` or `proxy`. */
export async function pull(
  task: Task,
  mandate: MandateId,
  collect: MandateCollect,
  location: Api['PayeeLocation'],
): Promise<TaskResult> {
  const { creditor } = mandate;
  if (collect.payee !== creditor) invalid('payee: the payer is on another ledger, so only the creditor can be paid');
  if (!location.takes_pulls) {
    invalid('payer: it is on no private ledger, so it has no mandate: send it a payment request');
  }
  // A text that is too long must fail before the key is claimed.
  encode(codecs.MandateCollect, collect);
  const sealing = location.deposit && { address: location.deposit, ...(await sealingOf(task)) };
  const depositor = sealing && new Depositor(sealing.chain, sealing.address, sealing.secret);
  const name = collectionName(mandate, collect, sealing?.secret);
  // The keys of the attempts follow from the arguments, so only this claim ties the caller's key to them.
  const tied = await task.claim(creditor, idempotencyKey({ by: creditor, key: name }));
  if (tied.outcome === 'key_conflict' && depositor) return withDetails(tied, { message: OTHER_COLLECTION });
  if (!tied.isDone) return tied;
  try {
    return await new Pull(task, mandate, collect, depositor).run(name);
  } catch (error) {
    throwIfAborted(task.signal);
    if (error instanceof TaskError && error.result instanceof TaskResult && error.result.outcome === 'refused') {
      return error.result;
    }
    // An attempt may be under way.
    return new TaskResult('unknown', { reason: messageOf(error) });
  }
}
