// The keys of this browser. Only `forgetKey` and `forgetAllKeys` delete keys; one that is replaced is retired.
import type { LocalSigner } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { addDeviceKey, canEncrypt, openSeed, removeDeviceKey, sealUnderPin, type SealedSeed } from './sealed-seed.ts';
import { fromHex, publicKeyOf, randomSeed, signerOf, toHex } from './secrets.ts';
import { fallback, local, store } from './store.ts';
import { UserError } from './user-error.ts';

const t = defineMessages({ noKey: 'This browser does not have the key.' }, { noKey: '此浏览器中没有该密钥。' });

export type Place = 'wallet' | 'merchant' | 'cashier' | 'treasury' | 'console';

/** A second copy of a seed, encrypted under a secret that only a passkey can produce. All fields are hexadecimal. */
export interface PasskeyLock {
  credential: string;
  salt: string;
  data: string;
}

export interface StoredKey {
  publicKey: string;
  accounts: string[];
  /** `device`: encrypted under a key that scripts cannot export. `plain`: this browser cannot do that. */
  protection: 'device' | 'plain';
  hasPin: boolean;
  passkey?: PasskeyLock;
}

export interface Identity extends StoredKey {
  seed: Uint8Array;
  signer: LocalSigner;
}

interface Entry {
  publicKey: string;
  accounts: string[];
  sealed: SealedSeed;
  passkey?: PasskeyLock;
}

interface Keyring {
  /** The public key of the entry in use. */
  current?: string;
  entries: Entry[];
}

const ringName = (place: Place): string => `keys.${place}`;
const unique = (accounts: string[]): string[] => [...new Set(accounts)];
const currentOf = (ring: Keyring): Entry | undefined => ring.entries.find((entry) => entry.publicKey === ring.current);

const describe = ({ publicKey, accounts, sealed, passkey }: Entry): StoredKey => ({
  publicKey,
  accounts,
  protection: sealed.deviceKey ? 'device' : 'plain',
  hasPin: sealed.pinSalt !== undefined,
  passkey,
});

const change = (place: Place, edit: (ring: Keyring) => Keyring): Promise<Keyring> =>
  store.update<Keyring>(ringName(place), (ring) => edit(ring ?? { entries: [] }));

/** Adds an entry, or replaces the one with its key and keeps that one's accounts. */
function withEntry(ring: Keyring, entry: Entry): Keyring {
  const known = ring.entries.find(({ publicKey }) => publicKey === entry.publicKey);
  const merged = { ...entry, accounts: unique([...entry.accounts, ...(known?.accounts ?? [])]) };
  return { ...ring, entries: [...ring.entries.filter((other) => other !== known), merged] };
}

/** Adds the device key, if this browser proves that it can store one and decrypt with it afterwards. */
async function protect(sealed: SealedSeed): Promise<SealedSeed> {
  if (!canEncrypt() || !(await store.isIndexed())) return sealed;
  const probe = `probe.${toHex(randomSeed())}`;
  try {
    const encrypted = await addDeviceKey(sealed);
    await store.set(probe, encrypted);
    const stored = await store.get<SealedSeed>(probe);
    await store.remove(probe);
    return stored && toHex(await removeDeviceKey(stored)) === sealed.data ? encrypted : sealed;
  } catch {
    return sealed;
  }
}

async function newEntry(seed: Uint8Array, accounts: string[], pin?: string): Promise<Entry> {
  return { publicKey: publicKeyOf(seed), accounts, sealed: await protect(await sealUnderPin(seed, pin)) };
}

/** Adds keys that were found elsewhere. They do not replace a key that is already here. */
async function adopt(place: Place, found: Keyring): Promise<void> {
  const entries: Entry[] = [];
  for (const entry of found.entries) entries.push({ ...entry, sealed: await protect(entry.sealed) });
  await change(place, (ring) => ({
    current: ring.current ?? found.current,
    entries: ring.entries.reduce(withEntry, { entries }).entries,
  }));
}

/** Moves in the keys that release 0.1 kept unencrypted in localStorage. They are removed only once they are stored. */
async function migrateLegacyKeys(place: Place): Promise<void> {
  const suffix = place === 'wallet' ? '' : `.${place}`;
  const [keyName, accountName] = [`syndic.key${suffix}`, `syndic.account${suffix}`];
  const account = local.get(accountName);
  const found: Keyring = { entries: [] };
  const names: string[] = [];
  for (const name of local.keys()) {
    const data = local.get(name) ?? '';
    // A replaced key has the time of its replacement after the name.
    if (name.replace(/\.\d+$/, '') !== keyName || !/^[0-9a-f]{64}$/.test(data)) continue;
    const publicKey = publicKeyOf(fromHex(data));
    if (name === keyName) found.current = publicKey;
    const entry = { publicKey, accounts: name === keyName && account ? [account] : [], sealed: { data } };
    found.entries = withEntry(found, entry).entries;
    names.push(name);
  }
  if (names.length === 0) return;
  await adopt(place, found);
  for (const name of [...names, accountName]) local.remove(name);
}

async function loadRing(place: Place): Promise<Keyring> {
  await migrateLegacyKeys(place);
  // IndexedDB may have been unavailable during an earlier visit.
  const stranded = (await store.isIndexed()) ? fallback.get<Keyring>(ringName(place)) : undefined;
  if (stranded) {
    await adopt(place, stranded);
    fallback.remove(ringName(place));
  }
  return (await store.get<Keyring>(ringName(place))) ?? { entries: [] };
}

function requireCurrent(ring: Keyring): Entry {
  const entry = currentOf(ring);
  if (!entry) throw new UserError(t.noKey);
  return entry;
}

/** Some browsers delete a site's data after a week without a visit, unless it asks. */
function askToPersist(): void {
  void (navigator.storage as Partial<StorageManager> | undefined)?.persist?.().catch(() => false);
}

export async function loadKey(place: Place): Promise<StoredKey | undefined> {
  const entry = currentOf(await loadRing(place));
  return entry && describe(entry);
}

/** Returns the current key, after creating and storing one if there is none. */
export async function ensureKey(place: Place): Promise<StoredKey> {
  const existing = await loadKey(place);
  if (existing) return existing;
  const entry = await newEntry(randomSeed(), []);
  // Another tab may have created one in the meantime.
  const ring = await change(place, (old) =>
    old.current ? old : { ...withEntry(old, entry), current: entry.publicKey },
  );
  askToPersist();
  return describe(requireCurrent(ring));
}

/** Opens the current key, or the one that is named. */
export async function unlockKey(place: Place, pin?: string, key?: string): Promise<Identity> {
  const ring = await loadRing(place);
  const entry = requireCurrent({ ...ring, current: key ?? ring.current });
  const seed = await openSeed(entry.sealed, pin);
  return { ...describe(entry), seed, signer: await signerOf(seed) };
}

export async function importKey(place: Place, seed: Uint8Array, accounts: string[]): Promise<Identity> {
  await loadRing(place);
  const entry = await newEntry(seed, accounts);
  await change(place, (ring) => ({ ...withEntry(ring, entry), current: entry.publicKey }));
  askToPersist();
  return unlockKey(place);
}

/** Stores a new key without making it the current one, and returns its public key. */
export async function addSpareKey(place: Place, pin: string | undefined): Promise<string> {
  const entry = await newEntry(randomSeed(), [], pin);
  await change(place, (ring) => withEntry(ring, entry));
  askToPersist();
  return entry.publicKey;
}

/** Records that an account has passed from one stored key to another. Both keys stay. */
export async function moveAccount(place: Place, account: string, from: string, to: string): Promise<void> {
  const accountsOf = ({ publicKey, accounts }: Entry): string[] => {
    if (publicKey === to) return unique([account, ...accounts]);
    return publicKey === from ? accounts.filter((other) => other !== account) : accounts;
  };
  await change(place, (ring) => ({
    ...ring,
    entries: ring.entries.map((entry) => ({ ...entry, accounts: accountsOf(entry) })),
  }));
}

/** Records an account as the first of a key. The default is the current key, which another tab can change. */
export async function addAccount(place: Place, account: string, key?: string): Promise<void> {
  await change(place, (ring) => {
    const entry = ring.entries.find(({ publicKey }) => publicKey === (key ?? ring.current));
    return entry ? withEntry(ring, { ...entry, accounts: [account] }) : ring;
  });
}

/** Sets, changes or removes the PIN. A passkey needs the PIN as its fallback, so it is removed with it. */
export async function setPin(place: Place, identity: Identity, pin: string | undefined): Promise<void> {
  const entry = await newEntry(identity.seed, [], pin);
  await change(place, (ring) => {
    const known = ring.entries.find(({ publicKey }) => publicKey === entry.publicKey);
    return withEntry(ring, { ...entry, passkey: pin === undefined ? undefined : known?.passkey });
  });
}

/** Adds, replaces or removes the passkey of a key that has a PIN. */
export async function setPasskey(place: Place, key: string, passkey: PasskeyLock | undefined): Promise<void> {
  await change(place, (ring) => {
    const entry = ring.entries.find(({ publicKey }) => publicKey === key);
    return entry?.sealed.pinSalt === undefined ? ring : withEntry(ring, { ...entry, passkey });
  });
}

export async function retiredKeys(place: Place): Promise<StoredKey[]> {
  const { current, entries } = await loadRing(place);
  return entries.filter(({ publicKey }) => publicKey !== current).map(describe);
}

/** Makes a retired key the current one, and retires the current one. */
export async function restoreKey(place: Place, publicKey: string): Promise<void> {
  await change(place, (ring) =>
    ring.entries.some((entry) => entry.publicKey === publicKey) ? { ...ring, current: publicKey } : ring,
  );
}

/** Deletes a key from this browser. The default is the current key, which another tab can change. */
export async function forgetKey(place: Place, key?: string): Promise<void> {
  await change(place, (ring) => {
    const deleted = key ?? ring.current;
    const entries = ring.entries.filter(({ publicKey }) => publicKey !== deleted);
    return deleted === ring.current ? { entries } : { ...ring, entries };
  });
}

/** Deletes the current key and every retired key of a page from this browser. */
export async function forgetAllKeys(place: Place): Promise<void> {
  // Keys in an earlier format are moved in first, or they would come back at the next visit.
  await loadRing(place);
  await store.remove(ringName(place));
}
