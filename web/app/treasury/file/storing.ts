// Stores orders in the ledger and submits their release for approval, with the same steps, order keys and reference as
// `syndic pay-file --for-approval`. A repeat continues after the last step that was done.
import { type Api, paymentId, type PayoutHeader, type PayoutLine, randomBytes } from '@syndic/sdk';
import { RefusalError, UserError } from '../../shared/errors.ts';
import { ledger, ledgerNow } from '../../shared/ledger.ts';
import { isAt, otherBanks } from '../../shared/other-banks.ts';
import { apply, collect, DAY, LIFETIME, type Session, submitRequest } from '../session.ts';
import { CHUNK_LINES, fingerprint, headerOf, lineOf, payoutTree, slices } from '../wire.ts';
import { earlierPayments } from './history.ts';
import { judge, type Verdict } from './judge.ts';
import type { Earlier } from './matching.ts';
import { type Order, payoutLine, totalsOf } from './orders.ts';
import { faults } from './words.ts';

/** For how long after its date a file can still be approved and run. */
const LATE_MAX = 7 * DAY;
const TOTALS_MAX = 8;
const CHUNKS_AT_ONCE = 4;
const NAME_CHECK_WAIT = 10_000;

export const listFiles = ({ client, account }: Session, run?: string): Promise<Api['StoredFile'][]> =>
  collect(client.list('/v1/stored-files', 'files', { query: { payer: account, run } }));

export async function loadFile({ client, account }: Session, payout: string): Promise<Api['StoredFile']> {
  const [file] = (await client.get('/v1/stored-files', { query: { payer: account, payout } })).files;
  if (file?.payout !== payout) throw new UserError(faults.noFile);
  return file;
}

const areLinesOf = (header: PayoutHeader, lines: readonly PayoutLine[]): boolean =>
  lines.length === header.count && payoutTree(header.salt, lines).root === header.root;

/** All lines of a file, checked against the Merkle root of the header that is signed. */
export async function checkedLines(
  session: Session,
  payout: string,
  header: PayoutHeader,
): Promise<Api['StoredLine'][]> {
  const query = { payer: session.account, payout };
  const stored = await collect(session.client.list('/v1/stored-files/lines', 'lines', { query }));
  const lines = stored.map(({ line }) => lineOf(line));
  if (!areLinesOf(header, lines)) throw new UserError(faults.linesDiffer);
  return stored;
}

/** The reference of a file's request. It follows from the file, so no second request can be submitted. */
export const referenceOfFile = ({ header, payout }: Api['StoredFile']): string =>
  `${header.run.replace(/^[- ]+/, '')}.${payout.slice(0, 8)}`;

/** All times that have come are the same. */
const dueOf = ({ header }: Api['StoredFile']): number => (Number(header.from) > ledgerNow() ? Number(header.from) : 0);

/** Compares orders with the ledger. The lines of an interrupted upload of the run do not count: storing resumes it. */
export async function review(session: Session, run: string, orders: readonly Order[]): Promise<Verdict> {
  const files = new Map((await listFiles(session, run)).map((file) => [file.payout, file]));
  const counted = (await earlierPayments(session.client, session.account, run)).flatMap((each): Earlier[] => {
    const file = each.time === undefined ? files.get(each.payment) : undefined;
    return file?.status === 'preparing' ? [] : [{ ...each, due: file && dueOf(file) }];
  });
  return judge(run, orders, counted);
}

type Payee = Pick<Order, 'payee' | 'payeeName'>;

/** On a private ledger, opens the accounts of payees at other banks. Returns those whose bank disputes the name. */
export async function openPayees({ client, account: payer }: Session, all: readonly Payee[]): Promise<Payee[]> {
  const accounts = all.map(({ payee }) => payee);
  const banks = await otherBanks(client, payer, accounts);
  const outbound = all.filter(({ payee }) => isAt(banks, payee));
  const disputed: Payee[] = [];
  for (const some of slices(
    [...new Map(outbound.map((each) => [`${each.payee} ${each.payeeName}`, each])).values()],
    8,
  )) {
    const asking = some.map(async ({ payee, payeeName }) => {
      const query = { payer, payee, name: payeeName || undefined, wait: NAME_CHECK_WAIT };
      const { height, result, reason_code: reason } = await client.get('/v1/payees', { query });
      client.requireHeight(height);
      if (reason !== undefined || result === 'no-match' || result === 'close-match')
        disputed.push({ payee, payeeName });
    });
    await Promise.all(asking);
  }
  return disputed;
}

/** The orders of each date, the earliest first. Each date becomes one file with its own request. */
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

export async function submitFile(session: Session, file: Api['StoredFile'], since: number): Promise<string> {
  const [header, reference] = [headerOf(file.header), referenceOfFile(file)];
  const value = { type: 'Release', payout: { payer: session.account, opened: file.payout }, header } as const;
  await submitRequest(session, { reference, since, expires: header.until, instructions: [{ type: 'Payout', value }] });
  return reference;
}

/** Returns the references of the requests. Every check comes before the first transaction. */
export async function storeOrders(session: Session, run: string, orders: readonly Order[], since: number) {
  const { account, signer } = session;
  const interrupted = (await listFiles(session, run)).filter(({ status }) => status === 'preparing');
  const jobs = byDate(orders).map(([due, own]) => {
    const lines = own.map((order) => payoutLine(account, run, order));
    const found = interrupted.find(
      (file) => !file.header.all_or_nothing && dueOf(file) === due && areLinesOf(headerOf(file.header), lines),
    );
    return { lines, found, header: newHeader(account, run, due, lines) };
  });
  if (interrupted.some((file) => !jobs.some(({ found }) => found === file))) throw new UserError(faults.incomplete);
  const references: string[] = [];
  for (const { lines, found, header } of jobs) {
    let file = found;
    if (!file) {
      // The salt is random, so the id that two tabs share comes from the lines alone.
      const id = `prepare:${fingerprint(`${header.from} ${payoutTree(new Uint8Array(16), lines).root}`, 32)}`;
      const value = { type: 'Prepare', header, by: signer.publicKey } as const;
      const prepared = await apply(session, { id, since, instructions: [{ type: 'Payout', value }] });
      file = await loadFile(session, paymentId(prepared.id, 0));
    }
    if (file.status === 'preparing') await upload(session, file, lines);
    references.push(await submitFile(session, file, since));
  }
  return references;
}
