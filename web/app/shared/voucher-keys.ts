// A voucher stays on its issuer's ledger. The wallet holds it there under a key that follows from its seed and the
// ledger's id, and that nobody else can link to the wallet's account.
import type { Identity } from './keystore.ts';
import type { Ledger } from './ledger.ts';
import { deriveSecret, fromHex, publicKeyOf, toHex } from './secrets.ts';
import { store } from './store.ts';

type Key = Pick<Identity, 'seed' | 'publicKey'>;

const rootOf = (seed: Uint8Array): Uint8Array => deriveSecret(seed, 'wallet other ledgers');
const seedAt = (root: Uint8Array, { id }: Ledger): Uint8Array => deriveSecret(root, 'ledger', id);

const ledgersName = (account: string): string => `wallet.other-ledgers.${account}`;
const earlierName = ({ publicKey }: Key): string => `wallet.earlier-roots.${publicKey}`;

/** Only these ledgers are asked, so that the other banks do not learn when the wallet is used. */
export const usedLedgers = async (account: string): Promise<string[]> => (await store.get(ledgersName(account))) ?? [];

export const rememberLedger = (account: string, id: string): Promise<string[]> =>
  store.update<string[]>(ledgersName(account), (ids = []) => [...new Set([...ids, id])]);

/** Encrypts or decrypts a root. Each root has a name of its own, so no key stream is used twice. */
const masked = ({ seed }: Key, name: string, root: Uint8Array): Uint8Array =>
  deriveSecret(seed, 'wallet earlier root', name).map((byte, index) => byte ^ (root[index] ?? 0));

async function rootsOf(key: Key): Promise<Uint8Array[]> {
  const earlier = (await store.get<[string, string][]>(earlierName(key))) ?? [];
  return [rootOf(key.seed), ...earlier.map(([name, data]) => masked(key, name, fromHex(data)))];
}

/** Lets the key that replaces another use that one's vouchers in this browser. */
export async function inheritVouchers(old: Key, fresh: Key): Promise<void> {
  const entries = (await rootsOf(old)).map((root) => [
    publicKeyOf(root),
    toHex(masked(fresh, publicKeyOf(root), root)),
  ]);
  await store.set(earlierName(fresh), entries);
}

async function holderOf(root: Uint8Array, on: Ledger) {
  const seed = seedAt(root, on);
  const key = publicKeyOf(seed);
  return { seed, key, accounts: (await on.client.get('/v1/wallets/{key}', { path: { key } })).accounts };
}

/** The key for new vouchers on a ledger, and the accounts that it already has there. */
export const currentHolder = ({ seed }: Key, on: Ledger) => holderOf(rootOf(seed), on);

/** The wallet's accounts on a ledger, each with the seed of its key. */
export async function accountsOn(key: Key, on: Ledger): Promise<{ account: string; seed: Uint8Array }[]> {
  const holders = await Promise.all((await rootsOf(key)).map((root) => holderOf(root, on)));
  return holders.flatMap(({ seed, accounts }) => accounts.map((account) => ({ account, seed })));
}

/** A route of the wallet, for one of its accounts on any ledger. */
export const routeOn = ({ id }: Ledger, account: string, route: string): string =>
  id && route ? `on/${id}/${account}/${route}` : route;
