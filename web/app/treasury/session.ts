// The signed-in officer and the account, and how the page signs for them.
import { type Api, approvalTerms, type Client, type Instruction, type Signer, submitForApproval } from '@syndic/sdk';
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { LIFETIME, referenceFor } from '../shared/approvals.ts';
import { errorCode } from '../shared/errors.ts';
import { isCurrency, type Unit } from '../shared/format.ts';
import { ledgerNow, withUnits } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import type { ReviewSubject } from '../shared/review.ts';
import { store } from '../shared/store.ts';
import type { Fact } from '../shared/ui/index.ts';
import { loadRecoveryTerms, type OpenRecovery, openRecovery } from '../shared/ui/recovery-notice.tsx';

export const SCOPE = 'treasury';
/** Where the store has the account that is signed in, and the place of its key. */
export const LOGIN = 'treasury.login';
export const DAY = 86_400_000;

export interface Session {
  account: string;
  signer: Signer;
  /** Signs its reads with the officer's key. */
  client: Client;
  details: Api['Account'];
  /** What the officer's signature counts; 0 for a restricted key, which can only prepare. */
  weight: number;
  /** False for a key that is neither a signer nor a restricted key. Some nodes let such a key read. */
  isKnown: boolean;
  recovery: OpenRecovery | undefined;
  /** Currencies first. */
  balances: (Api['Balance'] & Unit)[];
  /** The names that this browser has for keys. They never leave it. */
  names: Record<string, string>;
}

export interface Question {
  title: string;
  confirm: string;
  amount?: ComponentChildren;
  facts?: Fact[];
  details?: ComponentChildren;
  /** What the node reviews before `run`. */
  subject?: ReviewSubject;
  /** A statement that the user must tick first. */
  consent?: string | undefined;
  danger?: boolean;
  /** `since` is when the question was asked. It throws to keep the question open. */
  run: (since: number) => Promise<void>;
}

export interface Treasury extends Session {
  go: (route: string, options?: { replace?: boolean }) => void;
  ask: (question: Question) => void;
  /** Counts the questions that were confirmed, so that screens load again. */
  round: number;
  /** Reads the account again. */
  refresh: () => void;
}

export const TreasuryContext = createContext<Treasury | undefined>(undefined);

export function useTreasury(): Treasury {
  const treasury = useContext(TreasuryContext);
  if (!treasury) throw new Error('useTreasury needs a signed-in officer');
  return treasury;
}

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

const NAMES = 'treasury.names';

export const nameKey = (key: string, name: string): Promise<unknown> =>
  store.update<Record<string, string>>(NAMES, (names) => ({ ...names, [key]: name }));

export async function loadSession(client: Client, account: string, signer: Signer): Promise<Session> {
  const details = await client.get('/v1/accounts/{account}', { path: { account } });
  const held = await collect(client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } }));
  const balances = await withUnits(held);
  balances.sort((left, right) => Number(isCurrency(right.asset)) - Number(isCurrency(left.asset)));
  const weight = details.keys.find(({ key }) => key === signer.publicKey)?.weight ?? 0;
  const names = (await store.get<Record<string, string>>(NAMES)) ?? {};
  const recovery = openRecovery(await loadRecoveryTerms(client, account), details.status);
  const restricted = () => collect(client.list('/v1/restricted-keys', 'keys', { query: { owner: account } }));
  const isKnown = weight > 0 || (await restricted()).some(({ key }) => key === signer.publicKey);
  return { account, signer, client, details, weight, isKnown, recovery, balances, names };
}

export interface Change {
  /** Names the change by its content, so that a second tap or tab does not repeat it. */
  id: string;
  since: number;
  instructions: Instruction[];
  /** Runs before a new transaction is signed, and stops it by throwing. */
  check?: (() => Promise<unknown>) | undefined;
}

/** Signs a change with the officer's key, and throws unless the ledger applies it. */
export function apply({ account, signer }: Session, change: Change): Promise<Api['TransactionStatus']> {
  const build = async () => {
    await change.check?.();
    return { instructions: change.instructions, signers: [signer] };
  };
  return submitNow({ scope: SCOPE, id: `${account}:${signer.publicKey}:${change.id}`, since: change.since, build });
}

export interface Proposal extends Omit<Change, 'id'> {
  reference: string;
  expires: bigint;
}

/** Submits a request, unless the same one waits under its reference. Submitting approves nothing. */
export async function submitRequest(session: Session, proposal: Proposal): Promise<void> {
  const { reference, instructions, expires, since, check } = proposal;
  const terms = approvalTerms({ owner: session.account, reference, instructions, expires });
  const submit = submitForApproval(terms, session.signer.publicKey);
  await apply(session, { id: `submit:${reference}`, since, check, instructions: [submit] }).catch((error: unknown) => {
    if (errorCode(error) !== 'approval_repeated') throw error;
  });
}

/** Submits instructions for approval, and returns the request's reference. */
export async function propose(session: Session, kind: string, change: Omit<Change, 'id'>): Promise<string> {
  const { reference, open } = await referenceFor(session, kind, change.instructions);
  const expires = BigInt(Math.round(ledgerNow()) + LIFETIME);
  if (!open) await submitRequest(session, { ...change, reference, expires });
  return reference;
}

export const requestRoute = (reference: string): string => `request/${encodeURIComponent(reference)}`;
