/** Answers of nodes that are not current. The node decides that, and marks its answers. */

import type { Api } from './api.js';
import { ProblemError } from './errors.js';

/** Why the node that sent these headers is not current, or `undefined` if it is. */
export const staleReason = (headers: Headers): string | undefined =>
  headers.get('Syndic-Stale') ?? (headers.has('Syndic-Cut-Off') ? 'no upstream is connected' : undefined);

/** Tasks read these routes only for the clock and for facts that do not change. */
export const isTimeless = (route: string): boolean => /^\/v1\/(status|gateway|assets\/[^/]+)$/.test(route);

/** Whether an answer says that a transaction has expired. */
export const reportsExpiry = (route: string, body: object): boolean =>
  route.startsWith('/v1/transactions') && JSON.stringify(body).includes('"state":"expired"');

/** Takes the place of a stale answer. */
export class StaleError extends ProblemError {
  /** Whether the node has an answer for a caller that accepts a stale one. */
  readonly hasAnswer: boolean;

  constructor(node: string, reason: string, hasAnswer: boolean) {
    super({ status: 503, code: 'not-ready', detail: `${node} is not current: ${reason}` } as Api['Problem']);
    this.hasAnswer = hasAnswer;
  }
}
