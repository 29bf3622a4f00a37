// Stores orders in the ledger and submits their release for approval, with the same steps, order keys and reference as
// `syndic pay-file --for-approval`. A repeat continues after the last step that was done.
import {
  type Api,
  idempotencyKey,
  type Instruction,
  paymentId,
  type PayoutHeader,
  randomBytes,
  rejectApproval,
} from '@syndic/sdk';
import { fingerprint, LIFETIME } from '../../shared/approvals.ts';
import { RefusalError, UserError } from '../../shared/errors.ts';
import { ledger, ledgerNow } from '../../shared/ledger.ts';
import { openProxy } from '../../shared/other-banks.ts';
import type { Located } from '../../shared/payees.ts';
import { describe, releasedBy } from '../describe.ts';
import { apply, collect, DAY, type Session, submitRequest } from '../session.ts';
import { CHUNK_LINES, headerOf, lineOf, slices, type StoredFile } from '../wire.ts';
import { type Order, payoutLine, type StoredLine, totalsOf } from './orders.ts';
import { publishDetails } from './other-ledgers.ts';
import { type Content, identityOfKey, treeOf } from './root.ts';
import { faults } from './words.ts';

/** For how long after its date a file can still be approved and run. */
const LATE_MAX = 7 * DAY;
const TOTALS_MAX = 8;
const CHUNKS_AT_ONCE = 4;
/** A transaction has 64 instructions, and a decision takes two. */
const DECISIONS_AT_ONCE = 32;
const REQUEST_INSTRUCTIONS_MAX = 63;
const KEY_BYTES_MAX = 64;
/** A request to replace a scheduled file expires this long before that file is due. */
const REPLACEMENT_MARGIN = 1000;

async function filesOf({ client, account }: Session, wanted: { run?: string; payout?: string }): Promise<StoredFile[]> {
  const files: StoredFile[] = [];
  let after: string | undefined;
  do {
    const query = { payer: account, ...wanted, after };
    const page: Api['StoredFilePage'] = await client.get('/v1/stored-files', { query });
    files.push(...page.files.map((file) => ({ ...file, collects: page.debit_files?.includes(file.payout) ?? false })));
    after = page.next;
  } while (after !== undefined);
  return files;
}

export const listFiles = (session: Session, run?: string): Promise<StoredFile[]> => filesOf(session, { run });

export async function loadFile(session: Session, payout: string): Promise<StoredFile> {
  const [file] = await filesOf(session, { payout });
  if (file?.payout !== payout) throw new UserError(faults.noFile);
  return file;
}

/** Whether an upload of this run, which storing resumes, was interrupted. */
export const isInterrupted = ({ status, header, collects }: StoredFile, run: string): boolean =>
  status === 'preparing' && header.run === run && !collects;

const isContentOf = (header: PayoutHeader, content: Content): boolean =>
  content.lines.length === header.count &&
  (content.mandates?.length ?? 0) === (header.mode === 'Collect' ? header.count : 0) &&
  treeOf(header.salt, content).root === header.root;

const pageOfLines = ({ client, account }: Session, payout: string, after?: string): Promise<Api['StoredLinePage']> =>
  client.get('/v1/stored-files/lines', { query: { payer: account, payout, after } });

/** All lines of a file with their identities and mandates, checked against the Merkle root of the header that is signed. */
export async function checkedLines(session: Session, payout: string, header: PayoutHeader): Promise<StoredLine[]> {
  const stored: Api['StoredLine'][] = [];
  const identities: string[] = [];
  const mandates: string[] = [];
  let after: string | undefined;
  do {
    const page = await pageOfLines(session, payout, after);
    stored.push(...page.lines);
    identities.push(...(page.identities ?? []));
    mandates.push(...(page.mandates ?? []));
    after = page.next;
  } while (after !== undefined);
  const lines = stored.map(({ line }) => lineOf(line));
  if (!isContentOf(header, { lines, identities, mandates })) throw new UserError(faults.linesDiffer);
  return stored.map((each, place) => {
    const mandate = mandates[place];
    const debit = mandate === undefined ? undefined : { debtor: each.line.payer, mandate };
    return { ...each, identity: identities[place], debit };
  });
}

/** Rows without identities must not replace a file that has them, which would remove its protection. */
export async function checkReplaceable(session: Session, files: readonly StoredFile[]): Promise<void> {
  for (const { payout } of files) {
    if ((await pageOfLines(session, payout)).identities?.length) throw new UserError(faults.replacesDeclared);
  }
}

/** The reference of a file's request. It follows from the file, so no second request can be submitted. */
export const referenceOfFile = ({ header, payout }: StoredFile): string =>
  `${header.run.replace(/^[- ]+/, '')}.${payout.slice(0, 8)}`;

/** All times that have come are the same. */
export const dueOf = ({ header }: StoredFile): number =>
  Number(header.from) > ledgerNow() ? Number(header.from) : 0;

/** The open requests, each with the ids of the files that it releases. */
export async function openReleases({ client, account }: Session) {
  const requests = await collect(client.list('/v1/approvals', 'requests', { query: { owner: account, open: true } }));
  return requests.map((request) => ({ request, payouts: releasedBy(describe(request).steps) }));
}

/** Whether this key alone can record a decision. Before protocol 5, that needs the same signatures as a payment. */
export const canRecord = async ({ client, weight, details }: Session): Promise<boolean> =>
  weight >= details.threshold || (await client.status()).protocol.in_force >= 5;

export async function recordDecisions(session: Session, decisions: readonly string[][], since: number): Promise<void> {
  for (const keys of slices(decisions, DECISIONS_AT_ONCE).map((some) => some.flat())) {
    const instructions = keys.map((key) => idempotencyKey({ by: session.account, key }));
    await apply(session, { id: `decide:${fingerprint(keys.join(), 32)}`, since, instructions });
  }
}

export const cancellation = ({ header, payout }: StoredFile): Instruction => ({
  type: 'Payout',
  value: { type: 'Cancel', payer: header.payer, opened: payout },
});

const replacement = (file: StoredFile): Instruction[] => [
  cancellation(file),
  idempotencyKey({ by: file.header.payer, key: `decision:replaced:${file.payout}`.slice(0, KEY_BYTES_MAX) }),
];

/** Cancels a replaced file that is not released, and rejects its request. */
async function withdraw(session: Session, file: StoredFile, since: number): Promise<void> {
  const { weight, signer } = session;
  const rejections = (await openReleases(session))
    .filter(
      ({ request, payouts }) =>
        payouts.includes(file.payout) && (weight > 0 || request.submitted_by === signer.publicKey),
    )
    .map(({ request }) => rejectApproval(request.terms, signer.publicKey));
  const instructions = rejections.concat((await canRecord(session)) ? replacement(file) : cancellation(file));
  await apply(session, { id: `replace:${file.payout}`, since, instructions });
}

type Payee = Pick<Order, 'payee' | 'payeeName'>;

/** On a private ledger, opens the accounts of payees at other banks. Returns those whose bank disputes the name. */
export async function openPayees(
  { client, account: payer }: Session,
  all: readonly Located<Payee>[],
): Promise<Payee[]> {
  const outbound = all.filter(({ location }) => location.route === 'proxy');
  const disputed: Payee[] = [];
  for (const some of slices(
    [...new Map(outbound.map((each) => [`${each.payee} ${each.payeeName}`, each])).values()],
    8,
  )) {
    const asking = some.map(async ({ payee, payeeName }) => {
      const { result, reason_code: reason } = await openProxy(client, payer, payee, payeeName);
      if (reason !== undefined || result === 'no-match' || result === 'close-match')
        disputed.push({ payee, payeeName });
    });
    await Promise.all(asking);
  }
  return disputed;
}

/** The orders of each date, the earliest first. Each date becomes one file. */
export function byDate<T extends Order>(orders: readonly T[]): [number, T[]][] {
  const groups = new Map<number, T[]>();
  for (const order of orders) if (groups.get(order.due)?.push(order) === undefined) groups.set(order.due, [order]);
  return [...groups].sort(([left], [right]) => left - right);
}

function newHeader(payer: string, run: string, due: number, content: Content): PayoutHeader {
  const { lines } = content;
  const totals = totalsOf(lines);
  if (totals.length > TOTALS_MAX || totals.some(([, total]) => total >> 64n)) throw new UserError(faults.totals);
  const salt = randomBytes(16);
  const until = BigInt(due === 0 ? Math.round(ledgerNow()) + LIFETIME : due + LATE_MAX);
  const { root } = treeOf(salt, content);
  return { payer, run, root, salt, count: lines.length, totals, from: BigInt(due), until, mode: 'LineByLine' };
}

async function upload(session: Session, file: StoredFile, content: Content): Promise<void> {
  const payout = { payer: session.account, opened: file.payout };
  const { paths } = treeOf(headerOf(file).salt, content);
  for (const some of slices(paths, CHUNKS_AT_ONCE)) {
    const sending = some.map(async (path) => {
      const range = [path.position * CHUNK_LINES, (path.position + 1) * CHUNK_LINES] as const;
      const chunk = { payout, path, lines: content.lines.slice(...range) };
      const identities = content.identities.slice(...range).map(identityOfKey);
      const value =
        identities.length > 0
          ? ({ type: 'IdentifiedStore', chunk, identities } as const)
          : ({ type: 'Store', ...chunk } as const);
      const outcome = await ledger.send([{ type: 'Payout', value }], [session.signer]);
      if (outcome.state === 'applied') return;
      if (outcome.state !== 'refused') throw new UserError(faults.interrupted);
      if (outcome.refusal.code !== 'payout_chunk_stored') throw new RefusalError(outcome.refusal);
    });
    await Promise.all(sending);
  }
}

/** Submits one request that cancels the scheduled files `replaced`, and releases `files`. Returns its reference. */
export async function submitFiles(
  session: Session,
  files: readonly [StoredFile, ...StoredFile[]],
  since: number,
  replaced: readonly StoredFile[] = [],
): Promise<string> {
  const releases = files.map((file): Instruction => {
    const value = {
      type: 'Release',
      payout: { payer: session.account, opened: file.payout },
      header: headerOf(file),
    } as const;
    return { type: 'Payout', value };
  });
  const reference = referenceOfFile(files[0]);
  const expires = BigInt(
    Math.min(...files.map(({ header }) => Number(header.until)), ...replaced.map(replaceableUntil)),
  );
  await submitRequest(session, {
    reference,
    since,
    expires,
    instructions: [...replaced.flatMap(replacement), ...releases],
  });
  return reference;
}

/** A file can still be cancelled while it runs, and its paid lines would then be paid again. */
const replaceableUntil = ({ header }: StoredFile): number => Number(header.from) - REPLACEMENT_MARGIN;

interface Storing {
  run: string;
  orders: readonly Order[];
  /** Whether the lines claim the orders' identities. */
  isEnforced: boolean;
  replaced: readonly StoredFile[];
  since: number;
}

/** Returns the references of the requests. Every check comes before the first transaction. */
export async function storeOrders(session: Session, storing: Storing): Promise<string[]> {
  const { run, orders, isEnforced, replaced, since } = storing;
  const { account, signer } = session;
  const interrupted = (await listFiles(session, run)).filter((file) => isInterrupted(file, run));
  const jobs = byDate(orders).map(([due, own]) => {
    const lines = own.map((order) => payoutLine(account, run, order));
    const content = { lines, identities: isEnforced ? own.flatMap(({ identity }) => identity ?? []) : [] };
    const found = interrupted.find(
      (file) => !file.header.all_or_nothing && dueOf(file) === due && isContentOf(headerOf(file), content),
    );
    return { own, content, found, header: newHeader(account, run, due, content) };
  });
  if (interrupted.some((file) => !jobs.some(({ found }) => found === file))) throw new UserError(faults.incomplete);
  const scheduled = replaced.filter(({ status }) => status === 'scheduled');
  if (scheduled.some((file) => replaceableUntil(file) <= ledgerNow())) throw new UserError(faults.tooLate);
  if (scheduled.length > 0 && 2 * scheduled.length + jobs.length > REQUEST_INSTRUCTIONS_MAX)
    throw new UserError(faults.tooManyDates);
  for (const file of replaced) if (!scheduled.includes(file)) await withdraw(session, file, since);
  const references: string[] = [];
  const together: StoredFile[] = [];
  for (const { own, content, found, header } of jobs) {
    let file = found;
    if (!file) {
      // The salt is random, so the id that two tabs share comes from the lines alone.
      const id = `prepare:${fingerprint(`${header.from} ${treeOf(new Uint8Array(16), content).root}`, 32)}`;
      const value = { type: 'Prepare', header, by: signer.publicKey } as const;
      const notes = await publishDetails(session, own);
      const prepared = await apply(session, { id, since, instructions: [{ type: 'Payout', value }, ...notes] });
      file = await loadFile(session, paymentId(prepared.id, 0));
    }
    if (file.status === 'preparing') await upload(session, file, content);
    // With a request for each date, one could be approved while the old file stays scheduled.
    if (scheduled.length > 0) together.push(file);
    else references.push(await submitFiles(session, [file], since));
  }
  const [first, ...others] = together;
  return first ? [await submitFiles(session, [first, ...others], since, scheduled)] : references;
}
