// The lines that a file did not pay, and that were paid later under their keys or by a recorded decision.
import { type Check, checkPayments, wasPaid } from '../../shared/similar.ts';
import type { Session } from '../session.ts';
import { headerOf, type StoredFile } from '../wire.ts';
import { intendedOf, paymentOfLine } from './orders.ts';
import { checkedLines } from './storing.ts';

export interface Corrections {
  /** The order ids of those lines. */
  paid: Set<string>;
  /** Whether every line of the file is paid, by it or by another. */
  isComplete: boolean;
}

const FILES_KEPT = 200;
/** Screens poll, and a file can have 10,000 lines, so an answer is kept for this many milliseconds. */
const KEPT_FOR = 60_000;
const kept = new Map<string, { version: string; until: number; corrections: Corrections }>();

/** A line that was corrected, such as in its account, was paid under its key with other details. */
const isPaid = (check: Check): boolean =>
  check.status === 'paid' || (check.status === 'key-conflict' && wasPaid(check));

/** A change of `version` discards the kept answer. */
export async function correctionsOf(session: Session, file: StoredFile, version = ''): Promise<Corrections> {
  const { payout, header } = file;
  const known = kept.get(payout);
  if (known?.version === version && Date.now() < known.until) return known.corrections;
  const lines = await checkedLines(session, payout, headerOf(file));
  const unpaid = lines.filter(({ status }) => status !== 'paid');
  const payments = unpaid.map((line) => intendedOf(session.account, paymentOfLine(line, header.from)));
  const checks = await checkPayments(session.client, payments, { ignore: [payout] });
  const paid = new Set(checks.flatMap((check, place) => (isPaid(check) && unpaid[place]?.line.order) || []));
  const corrections = { paid, isComplete: checks.every(isPaid) };
  if (kept.size >= FILES_KEPT) kept.clear();
  kept.set(payout, { version, until: Date.now() + KEPT_FOR, corrections });
  return corrections;
}

/** Changes whenever a file of the same run pays a line. */
export const versionOfRun = (files: readonly StoredFile[], run: string): string =>
  String(files.filter(({ header }) => header.run === run).reduce((sum, { paid }) => sum + paid, 0));
