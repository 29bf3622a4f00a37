// Who the visitor is: a member of the public, or a caller of the API with a role and a scope.
import { type Api, type Client, ProblemError } from '@syndic/sdk';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { ledger, ledgerWithToken } from '../shared/ledger.ts';

export interface Session {
  client: Client;
  /** Refreshed every few seconds. */
  status: Api['Status'];
  /** Absent at the public listener. */
  credential: Api['CallerCredential'] | undefined;
  /** The node's clock. The browser's can be minutes off. */
  now: () => number;
}

const TOKEN_KEY = 'syndic.explorer.token';

export function storedToken(): string | undefined {
  try {
    return sessionStorage.getItem(TOKEN_KEY) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Keeps the token for this tab only. Without session storage, the sign-in lasts until the next reload. */
export function storeToken(token: string | undefined): void {
  try {
    if (token === undefined) sessionStorage.removeItem(TOKEN_KEY);
    else sessionStorage.setItem(TOKEN_KEY, token);
  } catch {
    // The caller also holds the token in memory.
  }
}

export function clientFor(token: string | undefined): Client {
  return token === undefined ? ledger : ledgerWithToken(token);
}

export async function readSession(client: Client): Promise<Session> {
  const status = await client.status();
  const offset = Number(status.node_time) - Date.now();
  return { client, status, credential: status.credential, now: () => Date.now() + offset };
}

export function hasStatus(error: unknown, status: number): boolean {
  return error instanceof ProblemError && error.status === status;
}

/** Whether the scope covers an account or an institution. The node decides; this only avoids dead ends. */
export function covers({ credential }: Session, actor: string): boolean {
  if (credential === undefined) return false;
  const { scope } = credential;
  return scope === 'all' || scope === /^[A-Z]+/.exec(actor)?.[0] || scope.split(',').includes(actor);
}

export function seesEverything(session: Session): boolean {
  return session.credential?.scope === 'all';
}

export const SessionContext = createContext<Session | undefined>(undefined);

export function useSession(): Session {
  const session = useContext(SessionContext);
  if (session === undefined) throw new Error('this screen needs a session');
  return session;
}
