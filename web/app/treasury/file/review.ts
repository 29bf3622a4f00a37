// Has the node check the orders of a file, and finds the stored files that it repeats or corrects.
import { firstAttempt } from '../../shared/identity.ts';
import {
  asStop,
  type Check,
  type CheckOptions,
  checkPayments,
  otherOf,
  SimilarPaymentError,
} from '../../shared/similar.ts';
import type { Session } from '../session.ts';
import { headerOf, type StoredFile as File } from '../wire.ts';
import { type Row, stateOf } from './answers.ts';
import { DOUBTING_VERSION } from './declaration.ts';
import { contextOf, intendedOf, type Order, type StoredLine } from './orders.ts';
import { canRecord, checkedLines, dueOf, isInterrupted, listFiles, openReleases } from './storing.ts';

export interface Subject {
  run: string;
  orders: Order[];
  /** Whether the ledger enforces the orders' identities. */
  isEnforced: boolean;
  /** If they have identities: the layout version of their declaration, and the name of a source of periods. */
  layout: { version: number; source: string | undefined } | undefined;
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
  /** Whether the node could not tell what an upgraded declaration would ask. */
  lacksWarnings: boolean;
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

interface Findings {
  checks: Check[];
  /** What the newest rules find, if other ones apply. */
  newest?: Check[];
  lacksWarnings?: boolean;
}

/** Checks by the newest rules. If one that the declaration lacks has a question, checks again without those. */
async function findingsOf(ask: (version?: number) => Promise<Check[]>, version: number | undefined): Promise<Findings> {
  if (version === undefined || version >= DOUBTING_VERSION) return { checks: await ask(version) };
  const newest = await ask(DOUBTING_VERSION).catch(asStop);
  // The newer rules may need more of the history.
  if (newest instanceof SimilarPaymentError) return { checks: await ask(version), lacksWarnings: true };
  if (newest.some(({ since_layout: since = 0 }) => since > version)) return { checks: await ask(version), newest };
  return { checks: newest.map((check) => ({ ...check, additional: undefined })) };
}

export async function review(session: Session, { run, orders, layout, options, replace, revive }: Subject): Promise<Review> {
  const files = await listFiles(session);
  const waiting = files.filter(({ status }) => ['preparing', 'awaiting-approval', 'scheduled'].includes(status));
  // A request cannot execute without one of its files, so they are replaced together.
  const requests = replace.length > 0 ? await openReleases(session) : [];
  const together = requests.flatMap(({ payouts }) => (payouts.some((id) => replace.includes(id)) ? payouts : []));
  const replaced = waiting.filter(({ payout }) => replace.includes(payout) || together.includes(payout));
  const interrupted = waiting.filter((file) => isInterrupted(file, run));
  const isNumbered = orders.length > 1 && orders.every(({ endToEndId }, place) => Number(endToEndId) === place + 1);
  const flags = { ...options, file: true, ids_are_row_numbers: isNumbered && !options.unique_references };
  const ask = async (ignore: string[], version = 0): Promise<Check[]> => {
    const payments = orders.map((order) => ({
      ...intendedOf(session.account, { ...order, run }),
      ...(version >= DOUBTING_VERSION && contextOf(order, layout?.source)),
    }));
    const checks = await checkPayments(session.client, payments, { ...flags, ignore, layout_version: version || undefined });
    const cancelled = checks.filter(({ status }) => status === 'cancelled');
    const sources = revive
      ? cancelled.flatMap(({ payment }) => payment?.source ?? [])
      : correctedSources(cancelled, files);
    const more = [...new Set(sources)].filter((source) => !ignore.includes(source));
    return more.length > 0 ? ask([...ignore, ...more], version) : checks;
  };
  const ignored = [...replaced, ...interrupted].map(({ payout }) => payout);
  const answer = await findingsOf((version) => ask(ignored, version), layout?.version).catch(asStop);
  const [findings, stop]: [Findings, SimilarPaymentError?] =
    answer instanceof SimilarPaymentError ? [{ checks: [] }, answer] : [answer];
  const { checks, newest = [], lacksWarnings = false } = findings;
  if (!(await canRecord(session))) for (const check of checks) check.decision_keys = [];
  const rows = orders.map((order, place): Row => {
    const [check, other] = [checks[place], newest[place]];
    return { ...order, check, waived: other?.status === 'resembles' && check?.status !== 'resembles' ? other : undefined };
  });
  const versions = waiting.filter((file) => replaced.includes(file) || isVersion(file, rows));
  return { rows, stop, lacksWarnings, replaced, versions };
}

/** The waiting lines of a file whose identities no row has, and about which no row is in question. */
export async function droppedLines(session: Session, file: File, rows: readonly Row[]): Promise<StoredLine[]> {
  if (file.status === 'preparing' || !rows.some(({ identity }) => identity)) return [];
  const identities = rows.flatMap(({ identity, check }) => [identity, check?.identity, check?.additional?.identity]);
  const stated = new Set(identities.map((identity) => identity && firstAttempt(identity)));
  const named = new Set(rows.map(({ check }) => check?.payment?.source === file.payout && check.payment.order));
  return (await checkedLines(session, file.payout, headerOf(file))).filter(
    ({ status, identity, line }) =>
      status === 'pending' && identity && !stated.has(firstAttempt(identity)) && !named.has(line.order),
  );
}

/** What the user's answers were about. They hold only while this stays the same. */
export const basisOf = ({ rows, replaced }: Review): string =>
  JSON.stringify([
    rows.map(({ check }) => check && [check.status, check.free_order, check.identity, check.additional, otherOf(check)]),
    replaced.map(({ payout, status }) => [payout, status]),
  ]);
