// Has the node check the orders of a file, and finds the stored files that it repeats or corrects.
import {
  asStop,
  type Check,
  type CheckOptions,
  checkPayments,
  otherOf,
  SimilarPaymentError,
} from '../../shared/similar.ts';
import type { Session } from '../session.ts';
import type { StoredFile as File } from '../wire.ts';
import { type Row, stateOf } from './answers.ts';
import { intendedOf, type Order } from './orders.ts';
import { canRecord, dueOf, isInterrupted, listFiles, openReleases } from './storing.ts';

export interface Subject {
  run: string;
  orders: Order[];
  /** Whether the ledger enforces the orders' identities. */
  isEnforced: boolean;
  options: CheckOptions;
  /** The ids of the waiting files that the user chose to replace. */
  replace: string[];
  /** Whether the user chose to pay rows that were cancelled. */
  revive: boolean;
}

export interface Review {
  rows: Row[];
  /** Why the rows have no checks. */
  stop: SimilarPaymentError | undefined;
  /** The waiting files of which this one may be a correction, including those that it replaces. */
  versions: File[];
  replaced: File[];
}

/** The sources of cancelled rows that the file does not repeat in full, so that it is their correction. */
function correctedSources(cancelled: readonly Check[], files: readonly File[]): string[] {
  const missing = new Map<string, number>();
  for (const { payment } of cancelled) {
    // A replaced file has its correction already.
    if (payment?.source === undefined || payment.replaced_by) continue;
    missing.set(payment.source, (missing.get(payment.source) ?? payment.source_lines ?? 0) - 1);
  }
  const ran = new Map(files.map(({ payout, paid, refused }) => [payout, paid + refused]));
  return [...missing].flatMap(([source, count]) => (count > (ran.get(source) ?? 0) ? source : []));
}

/** Whether rows point to a waiting file, but are not exactly its lines on its date. */
function isVersion(file: File, rows: readonly Row[]): boolean {
  const own = rows.filter(
    ({ check }) => check?.payment?.source === file.payout && check.status !== 'new' && check.status !== 'cancelled',
  );
  const same = own.filter((row) => stateOf(row) === 'pending' && row.due === dueOf(file));
  const isDecided = own.every(({ check }) => check?.reason === 'decision' && check.status === 'pending');
  return !isDecided && same.length < file.header.count;
}

export async function review(session: Session, { run, orders, options, replace, revive }: Subject): Promise<Review> {
  const files = await listFiles(session);
  const waiting = files.filter(({ status }) => ['preparing', 'awaiting-approval', 'scheduled'].includes(status));
  // A request cannot execute without one of its files, so they are replaced together.
  const requests = replace.length > 0 ? await openReleases(session) : [];
  const together = requests.flatMap(({ payouts }) => (payouts.some((id) => replace.includes(id)) ? payouts : []));
  const replaced = waiting.filter(({ payout }) => replace.includes(payout) || together.includes(payout));
  const interrupted = waiting.filter((file) => isInterrupted(file, run));
  const payments = orders.map((order) => intendedOf(session.account, { ...order, run }));
  const isNumbered = orders.length > 1 && orders.every(({ endToEndId }, place) => Number(endToEndId) === place + 1);
  const flags = { ...options, file: true, ids_are_row_numbers: isNumbered && !options.unique_references };
  const ask = async (ignore: string[]): Promise<Check[]> => {
    const checks = await checkPayments(session.client, payments, { ...flags, ignore });
    const cancelled = checks.filter(({ status }) => status === 'cancelled');
    const sources = revive
      ? cancelled.flatMap(({ payment }) => payment?.source ?? [])
      : correctedSources(cancelled, files);
    const more = [...new Set(sources)].filter((source) => !ignore.includes(source));
    return more.length > 0 ? ask([...ignore, ...more]) : checks;
  };
  const answer = await ask([...replaced, ...interrupted].map(({ payout }) => payout)).catch(asStop);
  const [checks, stop] = answer instanceof SimilarPaymentError ? [[], answer] : [answer];
  if (!(await canRecord(session))) for (const check of checks) check.decision_keys = [];
  const rows = orders.map((order, place) => ({ ...order, check: checks[place] }));
  return { rows, stop, replaced, versions: waiting.filter((file) => replaced.includes(file) || isVersion(file, rows)) };
}

/** What the user's answers were about. They hold only while this stays the same. */
export const basisOf = ({ rows, replaced }: Review): string =>
  JSON.stringify([
    rows.map(({ check }) => check && [check.status, check.free_order, check.identity, otherOf(check)]),
    replaced.map(({ payout, status }) => [payout, status]),
  ]);
