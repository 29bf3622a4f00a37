/** Dated keys. A date never comes from this machine's clock. */

import type { Client } from './client.js';
import { invalid } from './codec.js';
import { KeyOutsideWindowError, ProblemError } from './errors.js';
import type { Instruction, KeyDate } from './generated/types.js';

const DAY = 86_400_000;

const textOf = (days: KeyDate): string => new Date(days * DAY).toISOString().slice(0, 10);

/** The days since 1970 of a date such as `2027-01-05`. A `Date` is refused, because its day depends on a time zone. */
export function parseKeyDate(text: unknown): KeyDate {
  const days = typeof text === 'string' ? Date.parse(`${text}T00:00:00Z`) / DAY : NaN;
  return days >= 0 && days <= 0xffff && textOf(days) === text
    ? days
    : invalid("keyDate: expected a string from '1970-01-01' to '2149-06-06', such as '2027-01-05'");
}

/** The oldest date of their dated keys, if they have any. */
export function oldestKeyDate(instructions: readonly Instruction[]): string | undefined {
  const dates = instructions.flatMap((each) =>
    each.type === 'Idempotency' && each.value.type === 'ClaimDated' ? [each.value.date] : [],
  );
  return dates.length > 0 ? textOf(Math.min(...dates)) : undefined;
}

/** Throws if a refusal is that of a date outside the window. */
export function rejectOutsideWindow(code: string | undefined, message: string): void {
  if (code === 'idempotency_key_too_old' || code === 'idempotency_key_too_new') {
    throw new KeyOutsideWindowError(code, message);
  }
}

/** Throws unless the ledger takes and remembers the keys of this date. */
export async function checkKeyDate(client: Client, date: string, signal: AbortSignal | undefined): Promise<void> {
  try {
    await client.get('/v1/key-window', { query: { date }, signal });
  } catch (error) {
    if (!(error instanceof ProblemError)) throw error;
    const { refusal, status } = error;
    if (refusal) rejectOutsideWindow(refusal.code, refusal.message);
    if (refusal?.code !== 'protocol_not_active' && status !== 404) throw error;
    invalid('keyDate: dated keys need protocol 7, which is not in force on this node');
  }
}
