// Top-ups and pay-outs. A signed request is stored until the bank has it, so sending it again never makes a second one.
import { type Api, type Client, type Instruction, ProblemError, type Signer } from '@syndic/sdk';
import { sendRequest, type SignedRequest, signRequest } from '../shared/bank.ts';
import { isTransient, UserError } from '../shared/errors.ts';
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
interface Session {
  account: string;
  client: Client;
  identity: { signer: Signer };
}

interface Unsent {
  kind: CashKind;
  signed: SignedRequest;
  signedAt: number;
}

/** The node's limit for one account. */
const OPEN_REQUESTS_MAX = 5;
/** Well beyond the validity of the transaction that reserves a pay-out. */
const HOLD_ARRIVES_WITHIN = 10 * MINUTE;

const prefixOf = (account: string): string => `wallet.unsent-request.${account}.`;

async function listRequests({ client, account }: Session): Promise<Api['BankRequest'][]> {
  const all: Api['BankRequest'][] = [];
  for await (const request of client.list('/v1/bank-requests', 'requests', { query: { account } })) all.push(request);
  return all;
}

async function openHolds({ client, account }: Session): Promise<Api['Hold'][]> {
  const all: Api['Hold'][] = [];
  for await (const hold of client.list('/v1/holds', 'holds', { query: { payer: account } })) all.push(hold);
  return all.filter(({ status }) => status === 'open');
}

async function sign(session: Session, kind: CashKind, { amount, of }: Sum, note: string): Promise<Unsent> {
  const open = (await listRequests(session)).filter(isOpenRequest);
  const content = { kind, account: session.account, asset: of.asset, amount: String(amount) };
  const isRepeated = open.some((each) => each.kind === kind && each.asset === of.asset && each.amount === `${amount}`);
  if (isRepeated) throw new UserError(t.repeated);
  if (open.length >= OPEN_REQUESTS_MAX) throw new UserError(t.tooMany);
  const signed = await signRequest({ ...content, ...(note && { note }) }, session.identity.signer);
  return { kind, signed, signedAt: Date.now() };
}

async function send(name: string, signed: SignedRequest): Promise<void> {
  try {
    await sendRequest(signed);
  } catch (error) {
    if (error instanceof ProblemError && !isTransient(error)) await store.remove(name);
    throw error;
  }
  await store.remove(name);
}

export async function requestTopUp(session: Session, sum: Sum, note: string): Promise<void> {
  const fresh = await sign(session, 'top-up', sum, note);
  const name = `${prefixOf(session.account)}top-up.${sum.of.asset}.${sum.amount}`;
  await send(name, (await store.update<Unsent>(name, (earlier) => earlier ?? fresh)).signed);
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

export async function sendUnsent(session: Session): Promise<void> {
  const unsent = await store.entries<Unsent>(prefixOf(session.account));
  const holds = unsent.length > 0 ? await openHolds(session) : [];
  for (const [name, { kind, signed, signedAt }] of unsent) {
    if (kind === 'top-up' || holds.some(({ reference }) => reference === signed.reference)) await send(name, signed);
    else if (Date.now() - signedAt > HOLD_ARRIVES_WITHIN) await store.remove(name);
  }
}

export interface CashRequests {
  requests: { request: Api['BankRequest']; sum: Sum }[];
  /** Money that is reserved for a pay-out, although the bank has no open request for it. */
  unclaimed: { hold: Api['Hold']; sum: Sum }[];
  /** Why a stored request could not be sent. */
  sendError: unknown;
}

export async function loadCashRequests(session: Session, kind: CashKind, cashAccount: string): Promise<CashRequests> {
  const loaded: CashRequests = { requests: [], unclaimed: [], sendError: undefined };
  await sendUnsent(session).catch((error: unknown) => (loaded.sendError = error));
  const requests = (await listRequests(session)).filter((request) => request.kind === kind);
  for (const request of requests) {
    const { asset, amount } = request;
    if (asset && amount) loaded.requests.push({ request, sum: await loadSum({ asset, amount }) });
  }
  for (const hold of kind === 'pay-out' ? await openHolds(session) : []) {
    const isAwaited = requests.some((request) => request.reference === hold.reference && isOpenRequest(request));
    if (hold.payee !== cashAccount || isAwaited || !hold.asset || !hold.payer_may_release) continue;
    loaded.unclaimed.push({ hold, sum: await loadSum({ asset: hold.asset, amount: hold.remaining }) });
  }
  return loaded;
}
