// The connection to the node that served the page.
import { Client, type Signer, staleReason, toHex } from '@syndic/sdk';
import { loadedUnits, type Unit } from './format.ts';
import { language } from './i18n.ts';
import { senderPart } from './links.ts';
import { Observable } from './observable.ts';
import { profile } from './profile.ts';
import { publicKeyOf } from './secrets.ts';

/** The listener may be under a path prefix. */
export const nodeUrl = new URL(profile ? '/' : '.', location.href).href.replace(/\/$/, '');

export const isConnected = new Observable(true);

/** Whether the node has marked its latest answer as out of date. */
export const isStale = new Observable(false);

export const watchedFetch: typeof fetch = async (input, init) => {
  try {
    const response = await fetch(input, init);
    // These come from a proxy that cannot reach the node.
    isConnected.set(response.status !== 502 && response.status !== 504);
    const isMarked = staleReason(response.headers) !== undefined;
    // An unmarked error may come from a proxy.
    if (isMarked || response.ok) isStale.set(isMarked);
    return response;
  } catch (error) {
    if (error instanceof TypeError) isConnected.set(false);
    throw error;
  }
};

export const ledger = new Client({ nodes: [nodeUrl], fetch: watchedFetch });

export const ledgerAs = (account: string, signer: Signer): Client => ledger.readAs(account, signer);

export const ledgerWithToken = (token: string): Client => new Client({ nodes: [nodeUrl], token, fetch: watchedFetch });

/** Notices a lost connection at once, and the end of that or of stale answers even if the page makes no request. */
export function watchConnection(): void {
  const probe = (): void => {
    if (!isConnected.value || isStale.value) watchedFetch(`${nodeUrl}/v1/status`).catch(() => undefined);
  };
  addEventListener('offline', () => isConnected.set(false));
  addEventListener('online', probe);
  setInterval(probe, 2000);
}

/** Long enough for the rows of one list to share a request. */
const INCOMPLETE_KEPT = 2000;

/** Remembers complete results by key. The node may yet learn what it lacks, so any other result is soon forgotten. */
export function cached<T>(
  cache: Map<string, Promise<T>>,
  key: string,
  load: () => Promise<T>,
  isComplete = (result: T): boolean => result !== undefined,
): Promise<T> {
  const known = cache.get(key);
  if (known) return known;
  const loading = load();
  cache.set(key, loading);
  const forget = (): void => void cache.delete(key);
  loading.then((result) => isComplete(result) || setTimeout(forget, INCOMPLETE_KEPT), forget);
  return loading;
}

const chains = new Map<string, Promise<string>>();
let publicUrl = nodeUrl;
let clockOffset = 0;

/** It changes when the device's clock is set, and when the device has slept. */
const clockOrigin = (): number => Date.now() - performance.now();
let knownOrigin = clockOrigin();

function setClock({ node_time: time }: { node_time?: string }): void {
  clockOffset = Number(time) - Date.now();
  knownOrigin = clockOrigin();
}

/** Reads the node's clock again after the device's has jumped, and regularly on a test network, whose own can jump. */
async function followClock(): Promise<void> {
  const hasJumped = Math.abs(clockOrigin() - knownOrigin) > 1000;
  if (hasJumped || (profile && !document.hidden)) await ledger.status().then(setClock, () => undefined);
  setTimeout(() => void followClock(), 2000);
}

export const chainId = (): Promise<string> =>
  cached(chains, nodeUrl, async () => {
    const status = await ledger.status();
    // The role belongs to an earlier network on this port.
    if (profile && !status.chain.startsWith(profile.network)) location.replace('/start');
    publicUrl = status.public_url?.replace(/\/$/, '') ?? nodeUrl;
    setClock(status);
    void followClock();
    return status.chain;
  });

/** The time by the node's clock. A phone's own clock can be minutes off. */
export const ledgerNow = (): number => Date.now() + clockOffset;

/** The ledger that served the page, or another of the consortium. */
export interface Ledger {
  /** Empty for the page's own. */
  id: string;
  /** Absent for the page's own. */
  url?: string;
  client: Client;
  chain: () => Promise<string>;
}

export const ownLedger: Ledger = { id: '', client: ledger, chain: chainId };

const units = new Map<string, Promise<Unit>>();

export const unitOf = (asset: string, client: Client = ledger): Promise<Unit> => unitOn({ id: '', client }, asset);

/** Two ledgers can have different assets with the same code. */
export const unitOn = ({ id, client }: Pick<Ledger, 'id' | 'client'>, asset: string): Promise<Unit> =>
  cached(units, `${id} ${asset}`, async () => {
    const { decimals, name, kind } = await client.get('/v1/assets/{asset}', { path: { asset } });
    const voucher = kind === 'voucher' ? await client.find('/v1/vouchers/{asset}', { path: { asset } }) : undefined;
    const worthIn = voucher?.terms.worth === undefined ? voucher?.terms.currency : undefined;
    const unit = { asset, decimals, name, kind, worthIn };
    if (!id) loadedUnits.set(asset, unit);
    return unit;
  });

/** Adds to balances what `money` needs to name their assets. */
export const withUnits = <T extends { asset: string }>(balances: T[]): Promise<(T & Unit)[]> =>
  Promise.all(balances.map(async (each) => ({ ...each, ...(await unitOf(each.asset)) })));

type PageName = 'gift' | 'checkout' | 'wallet' | 'cashier' | 'merchant' | 'explorer' | 'treasury' | 'console';

/** A link for another device: it leads to the public listener, if the node has one. Use relative links otherwise. */
export function pageUrl(page: PageName, fragment?: string): string {
  return `${publicUrl}/${page === 'explorer' ? '' : page}${fragment ? `#${fragment}` : ''}`;
}

/** The end of a gift's link. The query has the gift's public key, from which the node makes a preview for chats. */
export const giftSuffix = (secret: Uint8Array, sender = ''): string =>
  `?g=${publicKeyOf(secret).replace('ed25519:', '')}&l=${language()}#${toHex(secret)}${senderPart(sender)}`;

export const giftUrl = (secret: Uint8Array, sender = '', { url } = ownLedger): string =>
  (url ? `${url}/gift` : pageUrl('gift')) + giftSuffix(secret, sender);
