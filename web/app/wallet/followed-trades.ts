// The offers and auctions in which the account has taken part. The ledger lists them only while they reserve something,
// so the device remembers each by its route until the user has seen how it ended.
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import type { Reservation } from './reservations.ts';

/** When each route was first followed, in milliseconds. */
type Followed = Record<string, number>;

const nameOf = (account: string): string => `wallet.trades.${account}`;

/** The newest first. */
export async function followedTrades(account: string): Promise<{ route: string; since: number }[]> {
  const followed = (await store.get<Followed>(nameOf(account))) ?? {};
  return Object.entries(followed)
    .map(([route, since]) => ({ route, since }))
    .sort((left, right) => right.since - left.since);
}

export async function followTrades(account: string, routes: string[]): Promise<void> {
  if (routes.length === 0) return;
  const added = Object.fromEntries(routes.map((route) => [route, Math.round(ledgerNow())]));
  await store.update<Followed>(nameOf(account), (old) => ({ ...added, ...old }));
}

export async function forgetTrade(account: string, route: string): Promise<void> {
  await store.update<Followed>(nameOf(account), (old = {}) =>
    Object.fromEntries(Object.entries(old).filter(([own]) => own !== route)),
  );
}

export async function forgetAllTrades(accounts: string[]): Promise<void> {
  for (const account of accounts) await store.remove(nameOf(account));
}

/** The routes of the running trades among some reservations, which another device may have made. */
export const tradesAmong = (reservations: Reservation[]): string[] =>
  reservations
    .filter(({ kind, isOwn, until }) => (kind === 'auction' || (kind === 'offer' && isOwn)) && +until > ledgerNow())
    .map(({ kind, id }) => `${kind}/${id}`);
