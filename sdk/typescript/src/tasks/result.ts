/** The results of the tasks that change the ledger. */

import type { Api } from '../api.js';
import type { Finding } from '../reviews.js';
import { type SubmitOutcome, earlierPayment } from '../submission.js';

/** Only a payment to or from an account on another ledger can be `pending` or `returned`. */
export type TaskOutcome =
  'done' | 'already_done' | 'key_conflict' | 'refused' | 'expired' | 'unknown' | 'pending' | 'returned';

const AGAIN = 'call again with the same idempotency key and arguments';
export const NOT_CHANGED = 'nothing was changed';

const MESSAGES: Record<TaskOutcome, string> = {
  done: 'done',
  already_done: 'an earlier call did this, and nothing was repeated',
  key_conflict:
    'the key was used for another request: to retry, repeat the first arguments in the same order; ' +
    'a new key would be executed in addition, so check the earlier transaction',
  refused: NOT_CHANGED,
  expired: `the transaction expired and changed nothing: ${AGAIN}`,
  unknown: `the outcome is unknown: ${AGAIN}`,
  pending: `the payer is debited, and the payment is pending: ${AGAIN}`,
  returned: 'its amount goes back to the payer',
};

/** The node gives this advice. One of release 0.4.0 or earlier does not. */
function adviceAfterReturn({ findings, code }: TaskResult): string {
  const ofOlderNode =
    code === 'AM05'
      ? 'a payment with the same details was paid before: do not pay it again'
      : 'to pay again, use a new key; in a list, keep the key and use a new line id';
  return findings.find(({ advice }) => advice)?.advice ?? ofOlderNode;
}

export interface ResultDetails {
  transaction?: string | undefined;
  height?: string | undefined;
  code?: string | undefined;
  /** Precedes the advice in `message`. */
  reason?: string | undefined;
  /** Replaces both. */
  message?: string | undefined;
  detailsKnown?: boolean | undefined;
  differs?: readonly string[] | undefined;
  findings?: readonly Finding[] | undefined;
}

export class TaskResult {
  readonly outcome: TaskOutcome;
  /** Whether the outcome is `done` or `already_done`. */
  readonly isDone: boolean;
  /** For `already_done` and `key_conflict`, this is the earlier transaction. */
  readonly transaction: string | undefined;
  readonly height: string | undefined;
  /** The code of the refusal or problem, the ISO 20022 reason code of a return, or `no_hold` for a release. */
  readonly code: string | undefined;
  /** Says what happened and what to do. */
  readonly message: string;
  /** False if the key was paid earlier, but the node cannot compare that payment with this request. */
  readonly detailsKnown: boolean;
  /** The details in which the earlier payment differs, if the node names them. */
  readonly differs: readonly string[];
  /** What the node's review found, or what it advises after a return. A node of release 0.4.0 or earlier gives none. */
  readonly findings: readonly Finding[];

  constructor(outcome: TaskOutcome, details: ResultDetails = {}) {
    this.outcome = outcome;
    this.isDone = outcome === 'done' || outcome === 'already_done';
    this.transaction = details.transaction;
    this.height = details.height;
    this.code = details.code;
    this.detailsKnown = details.detailsKnown ?? true;
    this.differs = details.differs ?? [];
    this.findings = details.findings ?? [];
    const differing = this.differs.length > 0 && `the earlier payment differs in ${this.differs.join(', ')}`;
    const caveat = !this.detailsKnown && 'this node cannot compare its details: check your statement';
    const advice = MESSAGES[outcome] + (outcome === 'returned' ? `: ${adviceAfterReturn(this)}` : '');
    this.message = details.message ?? [details.reason, differing, advice, caveat].filter(Boolean).join('; ');
  }

  /** Returns this result if it is done, and otherwise throws a `TaskError`. */
  requireDone(): this {
    if (!this.isDone) throw new TaskError(this, this.message);
    return this;
  }
}

/** A copy of a result with other details. */
export function withDetails(result: TaskResult, details: ResultDetails): TaskResult {
  const { outcome, transaction, height, code, message, detailsKnown, differs, findings } = result;
  return new TaskResult(outcome, { transaction, height, code, message, detailsKnown, differs, findings, ...details });
}

/** Puts the node's warning about public ids first among the findings of a deposit or a pull, unless it was not made. */
export function warned(result: TaskResult, location: Api['PayeeLocation'] | undefined): TaskResult {
  const isMade = result.outcome !== 'refused' && result.outcome !== 'key_conflict';
  const warning = isMade && location?.route === 'deposit' ? location.finding : undefined;
  return warning ? withDetails(result, { findings: [warning, ...result.findings] }) : result;
}

export type PayoutLineResult = TaskResult & { readonly id: string };

const MOST_URGENT_FIRST: readonly TaskOutcome[] = [
  'key_conflict',
  'unknown',
  'expired',
  'pending',
  'refused',
  'returned',
  'done',
];

export class PayoutResult {
  /**
   * The first that any line has of `key_conflict`, `unknown`, `expired`, `pending`, `refused`, `returned`, `done` and
   * `already_done`.
   */
  readonly outcome: TaskOutcome;
  readonly isDone: boolean;
  /** In the order of the request. */
  readonly lines: readonly PayoutLineResult[];

  constructor(lines: readonly PayoutLineResult[]) {
    this.outcome = MOST_URGENT_FIRST.find((each) => lines.some(({ outcome }) => outcome === each)) ?? 'already_done';
    this.isDone = lines.every(({ isDone }) => isDone);
    this.lines = lines;
  }

  /** Returns this result if every line is done, and otherwise throws a `TaskError`. */
  requireDone(): this {
    const line = this.lines.find(({ outcome }) => outcome === this.outcome);
    if (line && !this.isDone) throw new TaskError(this, `line ${line.id}: ${line.message}`);
    return this;
  }
}

/** A task whose result is not done. */
export class TaskError extends Error {
  override readonly name = 'TaskError';
  readonly result: TaskResult | PayoutResult;

  constructor(result: TaskResult | PayoutResult, message: string) {
    super(`${result.outcome}: ${message}`);
    this.result = result;
  }
}

/** `height` is that of the transaction's receipt, if it has one. */
export function resultOf(outcome: SubmitOutcome, height: string | undefined, hasFingerprint: boolean): TaskResult {
  const transaction = outcome.id;
  if (outcome.state === 'expired') return new TaskResult('expired', { transaction });
  if (outcome.state === 'unknown') return new TaskResult('unknown', { transaction, reason: outcome.reason });
  if (outcome.state === 'applied') {
    return outcome.isRepeat
      ? new TaskResult('already_done', { transaction })
      : new TaskResult('done', { transaction, height });
  }
  const { code, differs, instruction, message, payment_transaction: first } = outcome.refusal;
  // The ledger reports the last used key, and the second one stands for this very request.
  const isSameRequest = hasFingerprint && code === 'idempotency_key_conflict' && instruction === 1;
  const earlier = isSameRequest ? 'same' : earlierPayment(outcome.refusal);
  if (earlier === 'different') return new TaskResult('key_conflict', { transaction: first, code, differs });
  if (earlier) return new TaskResult('already_done', { transaction: first, detailsKnown: earlier === 'same' });
  return new TaskResult('refused', { transaction: height && transaction, height, code, reason: message });
}
