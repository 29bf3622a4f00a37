// Stores orders in the ledger and submits their release for approval, with the same steps, order keys and reference as
// `syndic pay-file --for-approval`. A repeat continues after the last step that was done.
import {
  type Api,
  idempotencyKey,
  type Instruction,
  paymentId,
  type PayoutHeader,
  type PayoutLine,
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
import { CHUNK_LINES, headerOf, lineOf, payoutTree, slices } from '../wire.ts';
import { type Order, payoutLine, type StoredLine, totalsOf } from './orders.ts';
import { publishDetails } from './other-ledgers.ts';
import { rootOfLines } from './root.ts';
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

export const listFiles = ({ client, account }: Session, run?: string): Promise<Api['StoredFile'][]> =>
  collect(client.list('/v1/stored-files', 'files', { query: { payer: account, run } }));

export async function loadFile({ client, account }: Session, payout: string): Promise<Api['StoredFile']> {
  const [file] = (await client.get('/v1/stored-files', { query: { payer: account, payout } })).files;
  if (file?.payout !== payout) throw new UserError(faults.noFile);
  return file;
}

const areLinesOf = (header: PayoutHeader, lines: readonly PayoutLine[], identities: readonly string[] = []): boolean =>
  lines.length === header.count && rootOfLines(header.salt, lines, identities) === header.root;

const pageOfLines = ({ client, account }: Session, payout: string, after?: string): Promise<Api['StoredLinePage']> =>
  client.get('/v1/stored-files/lines', { query: { payer: account, payout, after } });

/** All lines of a file and their identities, checked against the Merkle root of the header that is signed. */
export async function checkedLines(session: Session, payout: string, header: PayoutHeader): Promise<StoredLine[]> {
  const stored: Api['StoredLine'][] = [];
  const identities: string[] = [];
  let after: string | undefined;
  do {
    const page = await pageOfLines(session, payout, after);
    stored.push(...page.lines);
    identities.push(...(page.identities ?? []));
    after = page.next;
  } while (after !== undefined);
  const lines = stored.map(({ line }) => lineOf(line));
  if (!areLinesOf(header, lines, identities)) throw new UserError(faults.linesDiffer);
  return stored.map((each, place) => ({ ...each, identity: identities[place] }));
}

/** The page's own rows have no identities, so replacing a file that has them would remove their protection. */
export async function checkReplaceable(session: Session, files: readonly Api['StoredFile'][]): Promise<void> {
  for (const { payout } of files) {
    if ((await pageOfLines(session, payout)).identities?.length) throw new UserError(faults.replacesDeclared);
  }
}

/** The reference of a file's request. It follows from the file, so no second request can be submitted. */
export const referenceOfFile = ({ header, payout }: Api['StoredFile']): string =>
  `${header.run.replace(/^[- ]+/, '')}.${payout.slice(0, 8)}`;

/** All times that have come are the same. */
export const dueOf = ({ header }: Api['StoredFile']): number =>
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

export const cancellation = ({ header, payout }: Api['StoredFile']): Instruction => ({
  type: 'Payout',
  value: { type: 'Cancel', payer: header.payer, opened: payout },
});

const replacement = (file: Api['StoredFile']): Instruction[] => [
  cancellation(file),
  idempotencyKey({ by: file.header.payer, key: `decision:replaced:${file.payout}`.slice(0, KEY_BYTES_MAX) }),
];

/** Cancels a replaced file that is not released, and rejects its request. */
async function withdraw(session: Session, file: Api['StoredFile'], since: number): Promise<void> {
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

function newHeader(payer: string, run: string, due: number, lines: readonly PayoutLine[]): PayoutHeader {
  const totals = totalsOf(lines);
  if (totals.length > TOTALS_MAX || totals.some(([, total]) => total >> 64n)) throw new UserError(faults.totals);
  const salt = randomBytes(16);
  const until = BigInt(due === 0 ? Math.round(ledgerNow()) + LIFETIME : due + LATE_MAX);
  const { root } = payoutTree(salt, lines);
  return { payer, run, root, salt, count: lines.length, totals, from: BigInt(due), until, mode: 'LineByLine' };
}

async function upload(session: Session, file: Api['StoredFile'], lines: readonly PayoutLine[]): Promise<void> {
  const payout = { payer: session.account, opened: file.payout };
  const { paths } = payoutTree(headerOf(file.header).salt, lines);
  for (const some of slices(paths, CHUNKS_AT_ONCE)) {
    const sending = some.map(async (path) => {
      const chunk = lines.slice(path.position * CHUNK_LINES, (path.position + 1) * CHUNK_LINES);
      const value = { type: 'Store', payout, path, lines: chunk } as const;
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
  files: readonly [Api['StoredFile'], ...Api['StoredFile'][]],
  since: number,
  replaced: readonly Api['StoredFile'][] = [],
): Promise<string> {
  const releases = files.map(({ payout, header }): Instruction => {
    const value = {
      type: 'Release',
      payout: { payer: session.account, opened: payout },
      header: headerOf(header),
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
const replaceableUntil = ({ header }: Api['StoredFile']): number => Number(header.from) - REPLACEMENT_MARGIN;

interface Storing {
  run: string;
  orders: readonly Order[];
  replaced: readonly Api['StoredFile'][];
  since: number;
}

/** Returns the references of the requests. Every check comes before the first transaction. */
export async function storeOrders(session: Session, { run, orders, replaced, since }: Storing): Promise<string[]> {
  const { account, signer } = session;
  const interrupted = (await listFiles(session, run)).filter(({ status }) => status === 'preparing');
  const jobs = byDate(orders).map(([due, own]) => {
    const lines = own.map((order) => payoutLine(account, run, order));
    const found = interrupted.find(
      (file) => !file.header.all_or_nothing && dueOf(file) === due && areLinesOf(headerOf(file.header), lines),
    );
    return { own, lines, found, header: newHeader(account, run, due, lines) };
  });
  if (interrupted.some((file) => !jobs.some(({ found }) => found === file))) throw new UserError(faults.incomplete);
  const scheduled = replaced.filter(({ status }) => status === 'scheduled');
  if (scheduled.some((file) => replaceableUntil(file) <= ledgerNow())) throw new UserError(faults.tooLate);
  if (scheduled.length > 0 && 2 * scheduled.length + jobs.length > REQUEST_INSTRUCTIONS_MAX)
    throw new UserError(faults.tooManyDates);
  for (const file of replaced) if (!scheduled.includes(file)) await withdraw(session, file, since);
  const references: string[] = [];
  const together: Api['StoredFile'][] = [];
  for (const { own, lines, found, header } of jobs) {
    let file = found;
    if (!file) {
      // The salt is random, so the id that two tabs share comes from the lines alone.
      const id = `prepare:${fingerprint(`${header.from} ${payoutTree(new Uint8Array(16), lines).root}`, 32)}`;
      const value = { type: 'Prepare', header, by: signer.publicKey } as const;
      const notes = await publishDetails(session, own);
      const prepared = await apply(session, { id, since, instructions: [{ type: 'Payout', value }, ...notes] });
      file = await loadFile(session, paymentId(prepared.id, 0));
    }
    if (file.status === 'preparing') await upload(session, file, lines);
    // With a request for each date, one could be approved while the old file stays scheduled.
    if (scheduled.length > 0) together.push(file);
    else references.push(await submitFiles(session, [file], since));
  }
  const [first, ...others] = together;
  return first ? [await submitFiles(session, [first, ...others], since, scheduled)] : references;
}
