/** Asks the node to review a task, so that its result carries the findings. The SDK knows none of their codes. */

import { ProblemError } from '../errors.js';
import type { Finding, ReviewRequest } from '../reviews.js';
import { sleep, throwIfAborted } from '../timing.js';
import { TaskResult } from './result.js';
import type { Task } from './task.js';

const PAUSE = 100;

const isIndexing = (error: unknown): boolean =>
  error instanceof ProblemError && error.code === 'not-ready' && error.problem.instance === 'search-index';

/** Repeats a read while the node builds its search index. */
export async function onceIndexed<T>({ ledger, signal }: Task, read: () => Promise<T>): Promise<T> {
  const end = performance.now() + ledger.deadline.left();
  for (;;) {
    try {
      return await read();
    } catch (error) {
      if (!isIndexing(error) || performance.now() + PAUSE >= end) throw error;
    }
    await sleep(PAUSE, signal);
    throwIfAborted(signal);
  }
}

/** An older node finds nothing. */
export async function findingsOf(
  task: Task,
  plan: Pick<ReviewRequest, 'instructions' | 'payments'>,
): Promise<Finding[]> {
  const { ledger, signal, overrides } = task;
  const signers = task.signers.map((signer) => signer.fullKey ?? signer.publicKey);
  const review = await onceIndexed(task, () => ledger.client.review({ ...plan, signers, overrides }, signal));
  return review?.findings ?? [];
}

/** The result of a request that is not signed, if one of these findings stops it. */
export function stoppedBy(findings: readonly Finding[]): TaskResult | undefined {
  const stop = findings.find(({ severity }) => severity === 'stop');
  if (!stop) return undefined;
  const option = stop.override?.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
  const confirm = option && `or, if it is intended, set \`${option}\``;
  const message = [stop.message, stop.advice, confirm].filter(Boolean).join('; ');
  return new TaskResult('refused', { code: stop.refusal ?? stop.code, message, findings });
}
