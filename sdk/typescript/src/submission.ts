/**
 * Submits a transaction until its outcome is known. Every attempt sends the same bytes, which the ledger executes at
 * most once. A lost response is never taken for a refusal.
 */

import { type Api, routeOf } from './api.js';
import { fromHex } from './bytes.js';
import { ConnectionError, ProblemError, messageOf } from './errors.js';
import { backoff, sleep } from './timing.js';
import type { Signed } from './transaction.js';
import type { Transport } from './transport.js';

type Status = Api['TransactionStatus'];

export type SubmitOutcome =
  /** With `isRepeat`, the idempotency key was used before, and `id` and `status` are those of that transaction. */
  | { state: 'applied'; id: string; status: Status; isRepeat: boolean }
  /** Without `isFinal`, the dry run refused it and nothing was queued. Discard the signed bytes. */
  | { state: 'refused'; id: string; refusal: Api['Refusal']; isFinal: boolean }
  | { state: 'expired'; id: string }
  | { state: 'unknown'; id: string; reason: string };

/**
 * What a refusal says about an earlier payment under the same idempotency key or order key: it had the `same` details,
 * `different` ones, or it was paid and this node no longer has them (`details-unknown`). Do not pay again in any of
 * these cases. Other refusals give `undefined`.
 */
export function earlierPayment({
  code,
  differs,
}: Api['Refusal']): 'same' | 'different' | 'details-unknown' | undefined {
  if (code === 'idempotency_key_repeated') return 'same';
  if (code === 'idempotency_key_conflict') return 'different';
  if (code !== 'order_repeated') return undefined;
  if (!differs) return 'details-unknown';
  return differs.length === 0 ? 'same' : 'different';
}

export interface SubmitOptions {
  /** After this many milliseconds no new attempt starts, and the outcome is `unknown`. The default is 60,000. */
  patience?: number | undefined;
  /** Aborting makes the outcome `unknown`. It does not withdraw the transaction. */
  signal?: AbortSignal | undefined;
  /** Called before each further attempt. */
  onRetry?: ((reason: string) => void) | undefined;
}

/** The longest that one request asks a node to wait for the outcome, in milliseconds. */
const WAIT_MAX = 10_000;

export class Submission {
  /** The height of the transaction's receipt, once a node has shown it. */
  height: string | undefined;
  private readonly transport: Transport;
  private readonly signed: Signed;
  private readonly options: SubmitOptions;
  private readonly deadline: number;
  private mayBeQueued: boolean;
  private reason = 'it was not sent';
  private retryAfter = 0;
  /** The nodes that lack the blocks in which the transaction may be, and so will never know its outcome. */
  private readonly withoutHistory = new Set<string>();

  constructor(transport: Transport, signed: Signed, options: SubmitOptions, isRepeat: boolean) {
    this.transport = transport;
    this.signed = signed;
    this.options = options;
    this.deadline = performance.now() + (options.patience ?? 60_000);
    this.mayBeQueued = isRepeat || transport.unresolved.has(signed.id);
  }

  async run(): Promise<SubmitOutcome> {
    const { transport, options } = this;
    const { id } = this.signed;
    for (let failures = 0; !options.signal?.aborted; failures++) {
      const { node } = transport;
      const outcome = await this.attempt(node);
      if (outcome) {
        transport.unresolved.delete(id);
        return outcome;
      }
      if (this.mayBeQueued) transport.unresolved.add(id);
      // Even a node that queued the transaction may be cut off from the others.
      transport.leave(node);
      if (this.timeLeft() === 0 || options.signal?.aborted) break;
      if (this.withoutHistory.size === transport.nodes.length) break;
      options.onRetry?.(this.reason);
      await sleep(Math.min(Math.max(backoff(failures), this.retryAfter), this.timeLeft()), options.signal);
    }
    return { state: 'unknown', id, reason: options.signal?.aborted ? 'the submission was aborted' : this.reason };
  }

  private timeLeft(): number {
    return Math.max(0, Math.floor(this.deadline - performance.now()));
  }

  private async attempt(node: string): Promise<SubmitOutcome | undefined> {
    const wait = Math.min(this.timeLeft(), WAIT_MAX);
    const route = routeOf('/v1/transactions', {}, { wait });
    const call = { route, body: fromHex(this.signed.hex), wait, signal: this.options.signal };
    this.retryAfter = 0;
    let status: Status;
    try {
      status = await this.transport.request(node, call);
    } catch (error) {
      this.reason = messageOf(error);
      if (error instanceof ProblemError) return this.afterProblem(node, error);
      if (error instanceof ConnectionError) this.mayBeQueued ||= error.mayHaveArrived;
      else if (!this.mayBeQueued) throw error;
      return undefined;
    }
    this.mayBeQueued = true;
    this.reason = 'it is queued, but not yet in a block';
    return this.outcomeOf(node, status);
  }

  private async afterProblem(node: string, error: ProblemError): Promise<SubmitOutcome | undefined> {
    const { code, refusal } = error;
    if (error.status === 429 || error.status >= 500) {
      this.mayBeQueued ||= code === 'failed';
      this.retryAfter = error.retryAfter;
      return undefined;
    }
    // After such a refusal, the transaction cannot be applied if another one used the key.
    const user = refusal && earlierPayment(refusal) ? refusal.payment_transaction : undefined;
    if (refusal && user !== undefined && user !== this.signed.id) return this.refused(node, refusal, false);
    this.mayBeQueued ||= code === 'duplicate' || user !== undefined;
    // An earlier attempt may be on its way into a block, and may even be the cause of this refusal.
    if (this.mayBeQueued || code === 'expired') {
      const status = await this.lookUp(node, this.signed.id, Math.min(this.timeLeft(), WAIT_MAX));
      return status && this.outcomeOf(node, status);
    }
    if (refusal) return this.refused(node, refusal, false);
    throw error;
  }

  private async lookUp(node: string, id: string, wait: number): Promise<Status | undefined> {
    const query = id === this.signed.id ? { wait, valid_until: this.signed.validUntil } : {};
    const route = routeOf('/v1/transactions/{id}', { id }, query);
    return this.transport.request<Status>(node, { route, wait, signal: this.options.signal }).catch(() => undefined);
  }

  private async outcomeOf(node: string, status: Status): Promise<SubmitOutcome | undefined> {
    const { id, hex } = this.signed;
    if (status.id !== id) {
      this.reason = `${node} answered about another transaction`;
      return undefined;
    }
    const { missing_through: missing, hint } = status as { missing_through?: string; hint?: string };
    if (status.state === 'unknown' && missing !== undefined) {
      this.withoutHistory.add(node);
      this.reason = hint ?? `${node} lacks the blocks through ${missing}: ask an archive node`;
    }
    this.height = status.height;
    if (status.height) this.transport.requireHeight(BigInt(status.height));
    if (status.state === 'applied') return { state: 'applied', id, status, isRepeat: false };
    if (status.state === 'refused' && status.refusal) return this.refused(node, status.refusal, true);
    if (status.state !== 'expired') return undefined;
    // A node of another chain would call every old transaction expired. The chain id follows the version byte.
    const info = await this.transport.info(node, this.options.signal).catch(() => undefined);
    return info && hex.startsWith(info.chain, 2) ? { state: 'expired', id } : undefined;
  }

  private async refused(node: string, refusal: Api['Refusal'], isFinal: boolean): Promise<SubmitOutcome> {
    const first = refusal.payment_transaction;
    if (refusal.code !== 'idempotency_key_repeated' || first === undefined) {
      return { state: 'refused', id: this.signed.id, refusal, isFinal };
    }
    // The refusal shows that the first transaction was applied, even if the node no longer has its details.
    const found = await this.lookUp(node, first, 0);
    const status: Status =
      found?.state === 'applied' && found.id === first
        ? found
        : { id: first, state: 'applied', is_safe_to_repeat: true };
    if (status.height) this.transport.requireHeight(BigInt(status.height));
    return { state: 'applied', id: first, status, isRepeat: true };
  }
}
