import type { Api } from './api.js';

export type InputErrorCode =
  | 'account-format'
  | 'account-check-digits'
  | 'amount-format'
  | 'amount-decimals'
  | 'amount-too-large'
  | 'key-file'
  | 'key-file-protected'
  | 'gift-link-missing'
  | 'gift-link-truncated'
  | 'gift-link-invalid'
  | 'hex'
  | 'encoding';

/** A value is invalid. Nothing was sent. */
export class InputError extends Error {
  override readonly name = 'InputError';
  readonly code: InputErrorCode;

  constructor(code: InputErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** A node answered with a problem document (RFC 9457). */
export class ProblemError extends Error {
  override readonly name: string = 'ProblemError';
  readonly problem: Api['Problem'];
  readonly status: number;
  readonly code: Api['ProblemKind'];
  readonly refusal: Api['Refusal'] | undefined;
  readonly field: string | undefined;
  /** The `Retry-After` header, in milliseconds, or 0. */
  readonly retryAfter: number;

  constructor(problem: Api['Problem'], retryAfter = 0) {
    super(problem.detail);
    this.problem = problem;
    this.status = problem.status;
    this.code = problem.code;
    this.refusal = problem.refusal;
    this.field = problem.field;
    this.retryAfter = retryAfter;
  }
}

/** No usable response came from a node. */
export class ConnectionError extends Error {
  override readonly name = 'ConnectionError';
  readonly node: string;
  /** False only if the request certainly did not reach the node. Browsers never reveal that. */
  readonly mayHaveArrived: boolean;

  constructor(node: string, reason: string, mayHaveArrived = true) {
    super(`no response from ${node}: ${reason}`);
    this.node = node;
    this.mayHaveArrived = mayHaveArrived;
  }
}

/** An event stream cannot continue, because the nodes have pruned its cursor or serve another chain. */
export class CursorError extends ProblemError {
  override readonly name = 'CursorError';
}

/** A node lacks blocks that the answer depends on. */
export class MissingHistoryError extends Error {
  override readonly name = 'MissingHistoryError';
  /** The height of the last missing block. */
  readonly missingThrough: string;

  constructor(missingThrough: string) {
    super(`the node lacks the history through block ${missingThrough}: ask an archive node`);
    this.missingThrough = missingThrough;
  }
}

/**
 * The date of a dated key is outside the ledger's window, so an earlier transaction may have used the key. Unlike a
 * refusal, this does not say that the key is free. Look in the owner's history before you use a new key.
 */
export class KeyOutsideWindowError extends Error {
  override readonly name = 'KeyOutsideWindowError';
  readonly code: 'idempotency_key_too_old' | 'idempotency_key_too_new';

  constructor(code: KeyOutsideWindowError['code'], message: string) {
    super(message);
    this.code = code;
  }
}

/** The message of anything that was thrown. */
export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
