// The words and the order of a review, for the preview of an upload and for a stored file.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { count, dateTime, type Whole } from '../shared/format.ts';
import { type Check, wasPaid } from '../shared/similar.ts';
import { Badge } from '../shared/ui/index.ts';
import { fileWords } from './file-words.ts';
import { DOUBTING_VERSION } from './file/declaration.ts';
import type { Labels } from './labels.ts';
import { reviewWords as t } from './review-words.ts';
import { words } from './words.ts';

export type RowState = Api['RowState'];

export const STATES = Object.keys(t.states) as RowState[];

const TONES: Partial<Record<RowState, 'warning' | 'info'>> = {
  'in-question': 'warning',
  changed: 'warning',
  removed: 'warning',
  new: 'info',
};

export const StateBadge = ({ state }: { state: RowState }): JSX.Element => (
  <Badge tone={TONES[state]}>{t.states[state]}</Badge>
);

export const countsText = (countOf: (state: RowState) => number): string =>
  STATES.filter((state) => countOf(state) > 0)
    .map((state) => t.counted(count(countOf(state)), t.states[state]))
    .join(t.comma);

export const isolated = (text: string): string => `\u2068${text}\u2069`;

interface Values {
  account: string;
  asset: string;
  amount: Whole;
  /** Absent if it is not known. */
  remittance?: string | undefined;
  /** For a direct debit: the account that is credited, and the mandate if it is known. */
  payee?: string | undefined;
  mandate?: string | undefined;
}

/** Each old value with its new one. */
export function changesOf(old: Values, now: Values, labels: Labels): string[] {
  const hasTexts = old.remittance !== undefined && now.remittance !== undefined;
  const hasMandates = old.mandate !== undefined && now.mandate !== undefined;
  const shown: [string, (values: Values) => string][] = [
    [words.amount, ({ amount, asset }) => labels.money(amount, asset)],
    [words.account, ({ account }) => account],
    [t.collectedFor, ({ payee }) => payee ?? t.notCollected],
    [t.mandate, ({ mandate = '' }) => (hasMandates ? isolated(mandate) : '')],
    [words.message, ({ remittance = '' }) => (hasTexts ? `“${isolated(remittance)}”` : '')],
  ];
  return shown.filter(([, of]) => of(old) !== of(now)).map(([name, of]) => t.change(name, of(old), of(now)));
}

interface Context {
  labels: Labels;
  /** The line of the row that this one repeats. */
  twin: number | undefined;
  /** Whether the differences from the other payment are shown beside the remark. */
  showsChanges: boolean;
  /** Whether that payment itself is shown beside it. */
  showsPayment?: boolean;
}

/** Why the rest of a row puts its identity in doubt. */
function doubtOf(check: Check, twin: number | undefined): string | undefined {
  const { reason = '', differs = [], since_layout: since = 0, additional } = check;
  if (since < DOUBTING_VERSION && !additional) return undefined;
  const doubts: Partial<Record<string, string>> = t.doubts;
  if (reason !== 'identity') return doubts[reason];
  if (twin !== undefined) return t.sameAsLine(twin);
  if (differs.includes('due') && wasPaid(check)) return t.datedLater;
  return differs.includes('remittance') ? t.otherText : undefined;
}

export const otherStateOf = (check: Check): string =>
  !wasPaid(check)
    ? fileWords.stillWaiting
    : check.payment?.state === 'returned'
      ? fileWords.cameBack
      : fileWords.paidOn(dateTime(check.payment?.time ?? 0));

/** What the duplicate check found about a row. */
export function remarkOf(check: Check | undefined, { labels, twin, showsChanges, showsPayment }: Context): string {
  if (!check?.reason) return '';
  const { status, reason, payment: other } = check;
  const doubt = doubtOf(check, twin);
  if (!doubt && twin !== undefined) return fileWords.twin(twin);
  if (!doubt && reason === 'mangled-id') return fileWords.mangled;
  if (!other) return doubt ?? (status === 'resembles' && reason === 'decision' ? fileWords.undecided : '');
  if (other.replaced_by) return fileWords.wasReplaced;
  const { order, run, amount, asset, payer, payee = '', creditor, time, end_to_end_id: reference } = other;
  const name =
    order && run
      ? fileWords.order(isolated(order), isolated(run))
      : fileWords.aPayment(reference ? isolated(reference) : '');
  const isOwn = reason === 'key' || reason === 'identity';
  if (isOwn && (status === 'new' || status === 'cancelled')) return '';
  if (isOwn && (status === 'paid' || status === 'pending' || (status === 'key-conflict' && showsChanges))) {
    if (!wasPaid(check)) return t.waitsAs(name);
    return time === undefined ? '' : t.paidOn(dateTime(time));
  }
  const [state, sum] = [otherStateOf(check), amount === undefined ? asset : labels.money(amount, asset)];
  const comparison = creditor
    ? fileWords.resemblesDebit(name, sum, payer, state)
    : fileWords.resembles(name, sum, payee, state);
  return [doubt ?? causeOf(check), !showsPayment && comparison].filter(Boolean).join(' ');
}

function causeOf(check: Check): string {
  const { status, reason, differs } = check;
  if (reason === 'identity' && differs?.includes('due')) return wasPaid(check) ? t.paidLongAgo : t.waitsForOtherDate;
  if (reason === 'returned') return t.wasReturned;
  return reason === 'key' && status === 'resembles' ? fileWords.reusedKey : '';
}
