// Top-ups and pay-outs. A signed request is stored until it has ended, so that it can be sent again if it did not arrive
// or the bank has lost it. That never makes a second one.
import { type Api, type Client, type Instruction, ProblemError, type Signer } from '@syndic/sdk';
import { loadOrResend, loadRequest, sendRequest, type SignedRequest, signRequest } from '../shared/bank.ts';
import { isRefused, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { loadSum, type Sum } from './assets.ts';
import { isOpenRequest } from './bank-words.ts';
import { MINUTE, WEEK } from './context.ts';

const t = defineMessages(
  {
    repeated: 'You have already asked for this amount, and the bank has not answered yet.',
    tooMany: 'You have five open requests. Wait until the bank has answered one.',
  },
  { repeated: '你已提交过相同金额的申请，银行尚未处理。', tooMany: '你已有 5 笔申请待处理，请等银行处理后再提交。' },
);

export type CashKind = 'top-up' | 'pay-out';

/** The merchant desk uses these requests too. */
export interface Reader {
  account: string;
  client: Client;
}

interface Session extends Reader {
  identity: { signer: Signer };
}

interface Unsent {
  kind: CashKind;
  signed: SignedRequest;
  signedAt: number;
}

interface Sent extends Unsent {
  reference: string;
  /** The bank does not have it, and no longer accepts it. */
  isLost?: boolean;
}

/** The node's limit for one account. */
const OPEN_REQUESTS_MAX = 5;
/** Well beyond the validity of the transaction that reserves a pay-out. */
const HOLD_ARRIVES_WITHIN = 10 * MINUTE;

const prefixOf = (account: string): string => `wallet.unsent-request.${account}.`;
const sentPrefixOf = (account: string): string => `wallet.sent-request.${account}.`;

/** All pages of one of the bank's lists. */
async function allPages<Page extends { next?: string }>(load: (after?: string) => Promise<Page>): Promise<Page[]> {
  let page = await load();
  const pages = [page];
  while (page.next !== undefined) pages.push((page = await load(page.next)));
  return pages;
}

async function listRequests({ client, account }: Reader) {
  const pages = await allPages((after) => client.get('/v1/bank-requests', { query: { account, after } }));
  return { all: pages.flatMap(({ requests }) => requests), isPartial: pages.some(({ partial }) => partial) };
}

/** The pay-outs that the bank has debited. */
async function listCases({ client, account }: Reader) {
  const pages = await allPages((after) => client.get('/v1/bank/cases', { query: { account, after } }));
  const all = pages.flatMap(({ cases }) => cases).filter(({ kind }) => kind === 'pay-out');
  return { all, isPartial: pages.some(({ partial }) => partial) };
}

async function openHolds({ client, account }: Reader): Promise<Api['Hold'][]> {
  const all: Api['Hold'][] = [];
  for await (const hold of client.list('/v1/holds', 'holds', { query: { payer: account } })) all.push(hold);
  return all.filter(({ status }) => status === 'open');
}

async function sign(session: Session, kind: CashKind, { amount, of }: Sum, note: string): Promise<Unsent> {
  const open = (await listRequests(session)).all.filter(isOpenRequest);
  const content = { kind, account: session.account, asset: of.asset, amount: String(amount) };
  const isRepeated = open.some((each) => each.kind === kind && each.asset === of.asset && each.amount === `${amount}`);
  if (isRepeated) throw new UserError(t.repeated);
  if (open.length >= OPEN_REQUESTS_MAX) throw new UserError(t.tooMany);
  const signed = await signRequest({ ...content, ...(note && { note }) }, session.identity.signer);
  return { kind, signed, signedAt: Date.now() };
}

/** A refusal stays on record, unless the user is there to see it. */
async function send({ account }: Reader, name: string, unsent: Unsent, isWatched = false): Promise<void> {
  const { signed } = unsent;
  const request = await sendRequest(signed).catch(async (error: unknown) => {
    if (!isRefused(error)) throw error;
    if (!isWatched) return undefined;
    await store.remove(name);
    throw error;
  });
  const sent: Sent = { ...unsent, reference: (request ?? signed).reference, isLost: !request };
  await store.set(sentPrefixOf(account) + signed.id, sent);
  await store.remove(name);
}

export async function requestTopUp(session: Session, sum: Sum, note: string): Promise<void> {
  const fresh = await sign(session, 'top-up', sum, note);
  const name = `${prefixOf(session.account)}top-up.${sum.of.asset}.${sum.amount}`;
  await send(session, name, await store.update<Unsent>(name, (earlier) => earlier ?? fresh), true);
}

/** Stores the request, and returns the hold that must be on the ledger before `sendUnsent` sends it. */
export async function preparePayOut(session: Session, payee: string, sum: Sum, note: string): Promise<Instruction[]> {
  const unsent = await sign(session, 'pay-out', sum, note);
  const { reference } = unsent.signed;
  await store.set(prefixOf(session.account) + reference, unsent);
  // The payer may release the hold, or a request that never arrives would lock the money for a week.
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: true };
  const terms = { asset: sum.of.asset, expires: BigInt(Math.round(ledgerNow()) + WEEK), remittance: '', ...flags };
  const hold = { payer: session.account, payee, reference };
  return [{ type: 'Hold', hold, action: { type: 'Reserve', amount: sum.amount, terms } }];
}

const isHeld = (holds: Api['Hold'][], { signed }: Unsent): boolean =>
  holds.some(({ reference }) => reference === signed.reference);

export async function sendUnsent(reader: Reader): Promise<void> {
  const all = await store.entries<Unsent>(prefixOf(reader.account));
  const holds = all.length > 0 ? await openHolds(reader) : [];
  for (const [name, unsent] of all) {
    // Only the answer may have been lost, and the bank may have debited the hold since.
    const isDue = unsent.kind === 'top-up' || isHeld(holds, unsent) || (await loadRequest(unsent.signed.id));
    if (isDue) await send(reader, name, unsent);
    else if (Date.now() - unsent.signedAt > HOLD_ARRIVES_WITHIN) await store.remove(name);
  }
}

/** Sends again what the bank has lost, and forgets what has ended. Returns the lost requests by their stored names. */
export async function followSent(reader: Reader): Promise<[string, Sent][]> {
  const all = await store.entries<Sent>(sentPrefixOf(reader.account));
  const hasPayOut = all.some(([, { kind }]) => kind === 'pay-out');
  const holds = hasPayOut ? await openHolds(reader) : [];
  const cases = hasPayOut ? (await listCases(reader)).all : [];
  const lost: [string, Sent][] = [];
  for (const [name, sent] of all) {
    const debit = cases.find(({ reference }) => reference === sent.reference);
    // The bank needs a pay-out's destination for as long as the amount is reserved or owed.
    const isNeeded = sent.kind === 'top-up' || isHeld(holds, sent) || debit?.is_open;
    const request = await (isNeeded && !sent.isLost ? loadOrResend(sent.signed) : loadRequest(sent.signed.id));
    const isOwed = sent.kind === 'pay-out' && request?.status === 'approved';
    const hasEnded = debit ? !debit.is_open : request && !isOpenRequest(request) && !isOwed;
    if (hasEnded) await store.remove(name);
    else if (!request) {
      lost.push([name, sent]);
      if (isNeeded && !sent.isLost)
        await store.update<Sent | undefined>(name, (old) => old && { ...old, isLost: true });
    }
  }
  return lost;
}

/** Deletes this browser's copies, which contain the destinations of pay-outs. */
export async function forgetSentRequests(accounts: string[]): Promise<void> {
  for (const account of accounts) {
    for (const [name] of await store.entries(sentPrefixOf(account))) await store.remove(name);
  }
}

export interface CashLine {
  id: string;
  /** A key of `requestStatuses`. */
  status: string;
  time: number;
  reference?: string;
  sum: Sum;
  reason?: Api['DeclineReason'];
  /** The bank owes the amount, but has lost the request with its destination. */
  lacksDestination?: boolean;
  /** Removes a lost request from the list. */
  dismiss?: () => Promise<void>;
}

export interface CashRequests {
  kind: CashKind;
  /** Newest first. */
  lines: CashLine[];
  records: 'complete' | 'partial' | 'unavailable';
  /** Money that is reserved for a pay-out, although no open request for it is known. */
  unclaimed: { hold: Api['Hold']; sum: Sum }[];
  /** Why a stored request could not be sent. */
  sendError?: unknown;
}

interface Amount {
  asset?: string;
  amount?: string;
}

async function loadLines(reader: Reader, kind: CashKind): Promise<Omit<CashRequests, 'kind' | 'unclaimed'>> {
  let sendError: unknown;
  const report = (error: unknown) => void (sendError = error);
  await sendUnsent(reader).catch(report);
  const lost = (await followSent(reader).catch(report)) ?? [];
  const requests = await listRequests(reader);
  const cases = kind === 'pay-out' ? await listCases(reader) : { all: [], isPartial: false };
  const lines: CashLine[] = [];
  const add = async ({ asset, amount }: Amount, line: Omit<CashLine, 'sum'>) => {
    if (asset && amount) lines.push({ ...line, sum: await loadSum({ asset, amount }) });
  };
  for (const debit of cases.all) {
    const { id, reference, opened } = debit;
    const status = ['paid', 'returning', 'returned'].includes(debit.status) ? debit.status : 'debited';
    const lacksDestination = status === 'debited' && !requests.all.some((each) => each.reference === reference);
    await add(debit, { id, status, time: Number(opened), reference, lacksDestination });
  }
  const isListed = (reference: string): boolean => lines.some((line) => line.reference === reference);
  for (const request of requests.all) {
    const { id, reference, reason, received } = request;
    if (request.kind !== kind || isListed(reference)) continue;
    const status = kind === 'pay-out' && request.status === 'approved' ? 'untraced' : request.status;
    await add(request, { id, status, time: Number(received), reference, reason });
  }
  for (const [id, { signed, signedAt: time, reference, ...sent }] of lost) {
    if (sent.kind !== kind || isListed(reference)) continue;
    const dismiss = () => store.remove(id);
    await add(JSON.parse(signed.content) as Amount, { id, status: 'lost', time, reference, dismiss });
  }
  lines.sort((left, right) => right.time - left.time);
  return { lines, sendError, records: requests.isPartial || cases.isPartial ? 'partial' : 'complete' };
}

export async function loadCashRequests(reader: Reader, kind: CashKind, cashAccount: string): Promise<CashRequests> {
  const loaded: CashRequests = { kind, lines: [], records: 'unavailable', unclaimed: [] };
  try {
    Object.assign(loaded, await loadLines(reader, kind));
  } catch (error) {
    // Taking a reserved amount back needs only the ledger.
    if (!(error instanceof ProblemError && error.status === 503)) throw error;
  }
  for (const hold of kind === 'pay-out' ? await openHolds(reader) : []) {
    const isAwaited = loaded.lines.some((line) => line.reference === hold.reference && isOpenRequest(line));
    if (hold.payee !== cashAccount || isAwaited || !hold.asset || !hold.payer_may_release) continue;
    loaded.unclaimed.push({ hold, sum: await loadSum({ asset: hold.asset, amount: hold.remaining }) });
  }
  return loaded;
}
