// Submits each intent once. The signed transaction is stored before it is sent, and the ledger executes the same bytes
// only once, so sending them again after a reload, from another tab or after a lost answer is always safe.
import { type Api, type Instruction, ProblemError, randomBytes, type Signed, type Signer, toHex } from '@syndic/sdk';
import { CodedError, RefusalError, UserError } from './errors.ts';
import { dateTime } from './format.ts';
import { currentRoute } from './hooks.ts';
import { defineMessages } from './i18n.ts';
import { chainId, type Ledger, ledgerNow, ownLedger } from './ledger.ts';
import { legacyTransaction } from './legacy-submission.ts';
import type { Refusal } from './refusals.ts';
import { store, withLock } from './store.ts';

const t = defineMessages(
  {
    unknown: 'It is no longer possible to tell whether this went through. Check the history before you try again.',
    repeat: (time: string) =>
      `Nothing new was sent: the same was already done on ${time}, in another tab or on an earlier visit. To do it once more, close this and start again.`,
  },
  {
    unknown: '暂时无法确认该操作是否成功，请先查看账单再重试。',
    repeat: (time) => `本次没有提交：相同的操作已于 ${time} 在其他标签页或上次访问时完成。如需再做一次，请关闭后重新发起。`,
  },
);

/** Another confirmation has already caused what this one asks for, so this one has done nothing. */
export class RepeatError extends UserError {}

export interface Draft {
  instructions: Instruction[];
  signers: Signer[];
}

export interface Submission<Note = unknown> {
  /** The page. */
  scope: string;
  /** Names the intent by its content, so that the same intent has the same id in every tab. */
  id: string;
  /** When the user began to confirm. The same intent that was applied later than this is not repeated. */
  since?: number;
  /** JSON that the result screen needs after a reload. */
  note?: Note;
  /** The default is the page's own ledger. */
  on?: Ledger;
  build: () => Draft | Promise<Draft>;
}

export interface Outcome<Note = unknown> {
  scope: string;
  id: string;
  note: Note;
  transaction: string;
  /** Whether this is the outcome of a transaction that was signed by an earlier call. */
  isRepeat: boolean;
  /** Whether this confirmation signed it: in this call, or in an earlier one of this visit with the same `since`. */
  isOwn: boolean;
  state: 'applied' | 'refused' | 'unknown';
  status?: Api['TransactionStatus'];
  error?: unknown;
}

type Result =
  | { state: 'applied'; status: Api['TransactionStatus'] }
  | { state: 'refused'; refusal: Refusal }
  | { state: 'failed'; code: string }
  | { state: 'unknown' };

interface Entry {
  id: string;
  note: unknown;
  /** The screen that submitted it. Absent in entries of release 0.3.0. */
  route?: string;
  /** The confirmation that signed it. Absent in entries of releases up to 0.5.0. */
  confirmation?: string;
  signed: Signed;
  /** How many times a tab has begun to send it. */
  senders: number;
  result?: Result;
  finishedAt?: number;
  /** When another confirmation was last told of it. That one stays answered, so its second tap signs nothing either. */
  repeatedAt?: number;
  /** A screen has displayed the result. It is still resumed until it is acknowledged, so that a reload keeps it. */
  isShown?: boolean;
  isAcknowledged?: boolean;
}

/** A short validity bounds how long the outcome of a transaction that never arrived stays open. */
const VALID_FOR = 90_000;
/** Every node remembers a transaction for at least this long. */
const NODE_MEMORY = 3 * 3_600_000;
const KEEP_ACKNOWLEDGED = 24 * 3_600_000;
const VISIT = toHex(randomBytes(8));

const prefixOf = async (scope: string, on: Ledger): Promise<string> => `once.${await on.chain()}.${scope}.`;
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 1000));

/** Whether an entry answers a new call for its id, so that nothing may be signed. */
function answers(entry: Entry | undefined, since: number): entry is Entry {
  if (!entry) return false;
  if (!entry.result) return true;
  const mayHavePaid = entry.result.state === 'applied' || entry.result.state === 'unknown';
  const isSeen = entry.isAcknowledged === true || entry.isShown === true;
  return mayHavePaid && (!isSeen || Math.max(entry.finishedAt ?? 0, entry.repeatedAt ?? 0) >= since);
}

/** Edits the stored entry, unless another transaction has taken its place. */
async function edit(key: string, entry: Entry, change: (stored: Entry) => Entry): Promise<Entry> {
  const isSame = (stored: Entry | undefined): stored is Entry => stored?.signed.id === entry.signed.id;
  const stored = await store.update<Entry | undefined>(key, (old) => (isSame(old) ? change(old) : old));
  return isSame(stored) ? stored : change(entry);
}

/** One round of sending. A result that is not final holds only if no other copy of the transaction was sent. */
async function attempt(
  { client }: Ledger,
  signed: Signed,
  isFirst: boolean,
): Promise<{ result?: Result; isFinal?: boolean }> {
  try {
    const outcome = await (isFirst ? client.submit(signed) : client.resubmit(signed));
    switch (outcome.state) {
      case 'applied':
        return { result: { state: 'applied', status: outcome.status }, isFinal: true };
      case 'refused':
        return { result: { state: 'refused', refusal: outcome.refusal }, isFinal: outcome.isFinal };
      case 'expired':
        return { result: { state: 'failed', code: 'expired' }, isFinal: true };
      case 'unknown':
        break;
    }
  } catch (error) {
    if (isFirst && error instanceof ProblemError) return { result: { state: 'failed', code: error.code } };
  }
  const isForgotten =
    ledgerNow() > signed.validUntil + NODE_MEMORY && (await client.status().then(Boolean, () => false));
  return isForgotten ? { result: { state: 'unknown' }, isFinal: true } : {};
}

/** Sends the transaction until it has a result. The lock only saves requests; `senders` keeps this safe without it. */
function settle(on: Ledger, key: string, pending: Entry): Promise<Entry> {
  return withLock(key, async () => {
    const count = (stored: Entry): Entry => ({ ...stored, senders: stored.senders + 1 });
    // The transaction is already stored, so a later visit would send it. A failed write must not report it as unsent.
    const counted = await edit(key, pending, count).catch(() => undefined);
    let entry = counted ?? pending;
    for (let isFirst = counted?.senders === 1; !entry.result; isFirst = false) {
      const { result, isFinal } = await attempt(on, entry.signed, isFirst);
      const finish = (stored: Entry): Entry =>
        result && !stored.result && (isFinal || (isFirst && stored.senders === 1))
          ? { ...stored, result, finishedAt: Date.now() }
          : stored;
      // If the result cannot be stored, the next visit asks for it again.
      entry = await edit(key, entry, finish).catch(() => (isFinal ? finish(entry) : entry));
      if (!entry.result) await pause();
    }
    return entry;
  });
}

/** What this tab is sending, by transaction id. */
const settling = new Map<string, Promise<Entry>>();

async function outcomeOf<Note>(
  on: Ledger,
  scope: string,
  key: string,
  entry: Entry,
  origin: Pick<Outcome, 'isRepeat' | 'isOwn'>,
): Promise<Outcome<Note>> {
  const transaction = entry.signed.id;
  let { result } = entry;
  if (!result) {
    const running = settling.get(transaction) ?? settle(on, key, entry).finally(() => settling.delete(transaction));
    settling.set(transaction, running);
    ({ result } = await running);
  }
  const known = { scope, id: entry.id, note: entry.note as Note, transaction, ...origin };
  switch (result?.state) {
    case 'applied':
      return { ...known, state: 'applied', status: result.status };
    case 'refused':
      return { ...known, state: 'refused', error: new RefusalError(result.refusal) };
    case 'failed':
      return { ...known, state: 'refused', error: new CodedError(result.code) };
    default:
      return { ...known, state: 'unknown', error: new UserError(t.unknown) };
  }
}

/** Signs the intent unless it is already pending or done, and waits for its outcome. Rejects only if nothing was sent. */
export async function submitOnce<Note = unknown>(submission: Submission<Note>): Promise<Outcome<Note>> {
  const { scope, id, note, since = Date.now(), on = ownLedger } = submission;
  const route = currentRoute();
  const key = (await prefixOf(scope, on)) + id;
  const confirmation = `${VISIT}:${since}`;
  const repeat = async (entry: Entry): Promise<Outcome<Note>> => {
    const isOwn = entry.confirmation === confirmation;
    const outcome = await outcomeOf<Note>(on, scope, key, entry, { isRepeat: true, isOwn });
    if (!isOwn) await edit(key, entry, (stored) => ({ ...stored, repeatedAt: Date.now() })).catch(() => undefined);
    return outcome;
  };
  const earlier = await store.get<Entry>(key);
  if (answers(earlier, since)) return repeat(earlier);
  const { instructions, signers } = await submission.build();
  const signed = await on.client.sign(instructions, signers, { validFor: VALID_FOR });
  // If another call has stored its transaction in the meantime, this one is dropped without ever being sent.
  const fresh = { id, note, route, confirmation, signed, senders: 0 };
  const entry = await store.update<Entry>(key, (old) => (answers(old, since) ? old : fresh));
  const isStored = entry.signed.id === signed.id && entry.confirmation === confirmation;
  return isStored ? outcomeOf(on, scope, key, entry, { isRepeat: false, isOwn: true }) : repeat(entry);
}

/** Records that a result is on a visible screen. A confirmation that begins later is then a new intent. */
export async function noteShown({ scope, id, transaction }: Outcome, on = ownLedger): Promise<void> {
  await store.update<Entry | undefined>((await prefixOf(scope, on)) + id, (entry) =>
    entry?.result && entry.signed.id === transaction ? { ...entry, isShown: true } : entry,
  );
}

/** Records that the user has left the result, so that it is not resumed. The same intent can then be submitted again. */
export async function acknowledge(scope: string, id: string, on = ownLedger): Promise<void> {
  await store.update<Entry | undefined>((await prefixOf(scope, on)) + id, (entry) =>
    entry?.result ? { ...entry, isAcknowledged: true } : entry,
  );
}

/** The way from an outcome to a success message. Throws unless this confirmation's own transaction was applied. */
export function requireOwnSuccess({ status, error, isOwn }: Outcome): Api['TransactionStatus'] {
  if (!status) throw error;
  if (!isOwn) throw new RepeatError(t.repeat(dateTime(status.time ?? ledgerNow())));
  return status;
}

/** Submits an action that has no result screen. Throws unless this confirmation has caused it to be applied. */
export async function submitNow(submission: Submission): Promise<Api['TransactionStatus']> {
  const outcome = await submitOnce(submission);
  await acknowledge(submission.scope, submission.id, submission.on);
  return requireOwnSuccess(outcome);
}

export interface Unfinished<Note = unknown> {
  id: string;
  note: Note;
  outcome: Promise<Outcome<Note>>;
  /** The user has since opened a link, which this result must neither pass for nor lead away from. */
  precedesLink: boolean;
  isShown: boolean;
}

/** A link that can be paid many times has the same route each time, so only a reload continues the same visit. */
function precedesLink({ route }: Entry): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return currentRoute() !== '' && (route !== currentRoute() || visit?.type === 'navigate');
}

/** Resumes every submission of a page whose result has not been acknowledged. */
export async function unfinished<Note = unknown>(scope: string, on = ownLedger): Promise<Unfinished<Note>[]> {
  const prefix = await prefixOf(scope, on);
  const legacy = on === ownLedger && legacyTransaction(scope, await chainId());
  if (legacy) {
    await store.set(`${prefix}legacy`, { id: 'legacy', note: undefined, signed: legacy.signed, senders: 1 });
    legacy.remove();
  }
  const found: Unfinished<Note>[] = [];
  const isStale = (entry?: Entry): boolean =>
    entry?.isAcknowledged === true && (entry.finishedAt ?? 0) < Date.now() - KEEP_ACKNOWLEDGED;
  for (const [key, entry] of await store.entries<Entry>(prefix)) {
    if (isStale(entry)) await store.update<Entry | undefined>(key, (old) => (isStale(old) ? undefined : old));
    if (entry.isAcknowledged) continue;
    const outcome = outcomeOf<Note>(on, scope, key, entry, { isRepeat: true, isOwn: false });
    const { id, note, isShown = false } = entry;
    found.push({ id, note: note as Note, outcome, precedesLink: precedesLink(entry), isShown });
  }
  return found;
}
