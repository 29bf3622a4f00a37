/** Dated keys: a task never says that a key is free unless the ledger still remembers its date. */

import { invalid } from '../codec.js';
import { InputError, MissingHistoryError, ProblemError } from '../errors.js';
import { checkKeyDate, rejectOutsideWindow } from '../key-dates.js';
import type { TaskOptions } from './requests.js';
import { NOT_CHANGED, type TaskResult } from './result.js';
import type { Ledger } from './task.js';

/** Runs a task. If it ends in a way that says that its dated key is free, checks the key's date. */
export async function runKeyed<Request extends Pick<TaskOptions, 'signal'>, Result extends TaskResult>(
  task: (ledger: Ledger, request: Request) => Promise<Result>,
  ledger: Ledger,
  request: Request,
): Promise<Result> {
  const check = async (): Promise<void> => {
    if (ledger.keyDate === undefined) return;
    ledger.deadline.restart();
    await checkKeyDate(ledger.client, ledger.keyDate, request.signal);
  };
  const result = await task(ledger, request).catch(async (error: unknown) => {
    if ([InputError, ProblemError, MissingHistoryError].some((type) => error instanceof type)) await check();
    throw error;
  });
  rejectOutsideWindow(result.code, result.message.replace(`; ${NOT_CHANGED}`, ''));
  if (result.outcome === 'refused' || result.outcome === 'expired') await check();
  return result;
}

/** Refuses a date for a task whose key becomes an order key. */
export function checkUndated({ keyDate }: { keyDate?: unknown }): void {
  if (keyDate !== undefined) invalid('keyDate: this task makes order keys, which have no date: use a key without one');
}
