/**
 * One call of a task. It signs a new transaction each time, with the node's clock, and relies on the ledger's keys to
 * apply the request once. It throws only if it sent nothing that can be applied, or if it is aborted.
 */

import type { Api } from '../api.js';
import { utf8 } from '../bytes.js';
import type { Client } from '../client.js';
import { invalid, list, text, tuple } from '../codec.js';
import type { Deadline } from '../deadline.js';
import { ConnectionError, ProblemError } from '../errors.js';
import * as codecs from '../generated/codecs.js';
import type { Instruction } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { idempotencyKey } from '../instructions.js';
import { parseKeyDate } from '../key-dates.js';
import type { Signer } from '../signer.js';
import { Submission } from '../submission.js';
import { Watchdog, throwIfAborted } from '../timing.js';
import { type TransactionDraft, signTransaction } from '../transaction.js';
import type { Call, Transport } from '../transport.js';
import type { SettlementOverride, TaskOptions } from './requests.js';
import { TaskResult, resultOf, withDetails } from './result.js';
import { findingsOf, stoppedBy } from './review.js';
import { checkFields, checkName, timeoutOf, unitsOf } from './values.js';

export const NAME_CONTEXT = 'syndic 2026 name v1';

const VALID_FOR = 300_000n;
/** A node that waited for the whole timeout needs a moment to say so, in milliseconds. */
const GRACE = 1000;
/** Longer timers fire at once. */
const TIMER_MAX = 2 ** 31 - 1;

/** What a client lends to one call of a task. */
export interface Ledger {
  client: Client;
  transport: Transport;
  chain: string | undefined;
  /** It also limits the reads of `client`. */
  deadline: Deadline;
  /** Whether the client signs its reads instead of sending a token. */
  signsReads: boolean;
  /** The date of the task's key, once its `Task` has checked the form. */
  keyDate?: string;
}

export interface Clock {
  now: bigint;
  /** The time of the latest block, which no later block precedes. */
  start: bigint;
  protocol: number;
}

/** With `now` and `start` at 0, it must give the same in every call of one request. */
export type Build = (clock: Clock) => Instruction[];

export interface Sending {
  /** Whether instruction 1 claims the request's fingerprint. */
  hasFingerprint?: boolean;
  /**
   * A transaction that could pay the wrong party is reviewed `before` it is signed. By default, a review only explains
   * a refusal.
   */
  review?: 'before' | 'after-refusal' | 'never' | undefined;
}

type Options = Omit<TaskOptions, 'idempotencyKey'> & SettlementOverride & { idempotencyKey?: string | undefined };

/** The status is there if this transaction was applied. */
type Sent = [TaskResult, Api['TransactionStatus']?];

export async function decimalsOf({ client, transport }: Ledger, asset: string, signal?: AbortSignal): Promise<number> {
  const decimals =
    transport.decimals.get(asset) ?? (await client.get('/v1/assets/{asset}', { path: { asset }, signal })).decimals;
  if (!Number.isInteger(decimals) || decimals < 0 || decimals > 255) {
    throw new ConnectionError(transport.node, `the asset ${asset} has no valid decimals`);
  }
  transport.decimals.set(asset, decimals);
  return decimals;
}

/** The idempotency key in the 35 bytes of an order key's part. */
export const shortKey = (key: string): string =>
  utf8(key).length <= 35 ? key : digestOf(NAME_CONTEXT, tuple(text(8), text(64)), ['task key', key]).slice(0, 32);

export class Task {
  readonly signers: Signer[];
  readonly ledger: Ledger;
  readonly signal: AbortSignal | undefined;
  /** What the caller has confirmed to the node's review. */
  readonly overrides: string[];
  private readonly key: string;

  /** `names` are the task's own fields, as for `checkFields`. */
  constructor(ledger: Ledger, name: string, request: Options, names: string, usesKey = true) {
    checkFields(name, request, `${names} signers idempotencyKey${usesKey ? '' : '?'} keyDate? timeout? signal?`);
    if (usesKey) checkName('idempotencyKey', request.idempotencyKey, 64);
    if (usesKey && request.keyDate !== undefined) {
      parseKeyDate(request.keyDate);
      ledger.keyDate = request.keyDate;
    }
    this.ledger = ledger;
    this.key = request.idempotencyKey ?? '';
    this.signers = [request.signers].flat();
    if (this.signers.length === 0 || !this.signers.every((each: Partial<Signer> | null) => each?.sign)) {
      invalid('signers: expected a signer or a list of signers');
    }
    if (typeof (request.toBank ?? false) !== 'boolean') invalid('toBank: expected true or false');
    this.overrides = request.toBank ? ['to_bank'] : [];
    ledger.deadline.start(timeoutOf(request));
    this.signal = request.signal;
  }

  async units(place: string, amount: string, asset: string): Promise<bigint> {
    return unitsOf(place, amount, await decimalsOf(this.ledger, asset, this.signal));
  }

  /** For instructions that are equal in every call. The ledger compares a repeat by them. */
  async claim(by: string, ...instructions: Instruction[]): Promise<TaskResult> {
    return (await this.submit(() => [this.claimOf(by), ...instructions]))[0];
  }

  /** Like `claim`, unless the node's review stops it. */
  async claimReviewed(by: string, ...instructions: Instruction[]): Promise<TaskResult> {
    return (await this.submit(() => [this.claimOf(by), ...instructions], { review: 'before' }))[0];
  }

  /** For instructions that contain the time. A second key, the request's fingerprint, identifies a repeat. */
  async claimWithFingerprint(by: string, build: Build): Promise<TaskResult> {
    const claim = this.claimOf(by);
    const withClaims = (clock: Clock): Instruction[] => {
      const timeless = [claim, ...build({ ...clock, now: 0n, start: 0n })];
      const key = digestOf(NAME_CONTEXT, tuple(text(4), list(64, codecs.Instruction)), ['task', timeless]);
      return [claim, this.claimOf(by, key), ...build(clock)];
    };
    return (await this.submit(withClaims, { hasFingerprint: true }))[0];
  }

  async submit(build: Build, sending: Sending = {}): Promise<Sent> {
    const { hasFingerprint = false, review = 'after-refusal' } = sending;
    const status = await this.status();
    const start = BigInt(status.block_time);
    const now = BigInt(Math.max(Number(status.node_time), Number(start)));
    const instructions = build({ now, start, protocol: status.protocol.in_force });
    const draft = { chain: status.chain, validUntil: now + VALID_FOR, instructions };
    if (review === 'before') {
      const findings = await findingsOf(this, { instructions });
      const stopped = stoppedBy(findings);
      if (stopped) return [stopped];
      const [result, ...applied] = await this.send(draft, hasFingerprint);
      return [withDetails(result, { findings }), ...applied];
    }
    const sent = await this.send(draft, hasFingerprint);
    if (review === 'never' || sent[0].outcome !== 'refused') return sent;
    const findings = await findingsOf(this, { instructions }).catch(() => []);
    return [withDetails(sent[0], { findings })];
  }

  private claimOf(by: string, key = this.key): Instruction {
    return idempotencyKey({ by, key, keyDate: this.ledger.keyDate });
  }

  private async send(draft: TransactionDraft, hasFingerprint: boolean): Promise<Sent> {
    const { transport, deadline } = this.ledger;
    const signed = await deadline.excluding(() => signTransaction(draft, this.signers));
    const patience = deadline.left();
    const watchdog = new Watchdog(this.signal);
    const submission = new Submission(transport, signed, { patience, signal: watchdog.signal }, false);
    try {
      const outcome = await watchdog.limit(Math.min(patience + GRACE, TIMER_MAX), () => submission.run());
      if (outcome.state === 'unknown') {
        throwIfAborted(this.signal);
        if (watchdog.signal.aborted) outcome.reason = 'no outcome within the timeout';
      }
      const result = resultOf(outcome, submission.height, hasFingerprint);
      return outcome.state === 'applied' && !outcome.isRepeat ? [result, outcome.status] : [result];
    } catch (error) {
      if (!(error instanceof ProblemError) || error.status === 401 || error.status === 403) throw error;
      return [new TaskResult('refused', { code: error.code, reason: error.message })];
    } finally {
      watchdog.close();
      // Nothing submits these bytes again.
      transport.unresolved.delete(signed.id);
    }
  }

  status(): Promise<Api['Status']> {
    const { transport, chain, deadline } = this.ledger;
    const cutoff = deadline.cutoff();
    const read = async (node: string, stale: Call['stale']): Promise<Api['Status']> => {
      const [status] = await transport.status(node, this.signal, stale, cutoff);
      if (status.chain === (chain ?? status.chain)) return status;
      throw new ConnectionError(node, `it serves another chain, ${status.chain}`, false);
    };
    return transport.preferCurrent(read, this.signal, cutoff);
  }
}
