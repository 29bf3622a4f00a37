// Replacing the wallet's key. Whenever the page is closed, this browser has a key that opens the account:
//
// - the new key is stored before the change is signed, and another attempt uses the same one
// - the wallet switches to it only when the old key no longer opens the account
// - the old key is never deleted
import { addSpareKey, type Identity, moveAccount, restoreKey, retiredKeys, unlockKey } from '../shared/keystore.ts';
import { store, withLock } from '../shared/store.ts';
import { inheritVouchers } from '../shared/voucher-keys.ts';
import type { Session } from './context.ts';
import { controls } from './controls.ts';

interface Replacement {
  account: string;
  from: string;
  to: string;
  /** The wallet switches only once, so the old key stays reachable if neither opens the account. */
  hasSwitched?: boolean;
}

const PREFIX = 'wallet.key-replacement.';
const nameOf = ({ account, identity }: Session): string => `${PREFIX}${account}.${identity.publicKey}`;

/** Stores the new key under the wallet's PIN, and reads it back. */
export function prepareNewKey(session: Session, pin: string | undefined): Promise<Identity> {
  const [name, from] = [nameOf(session), session.identity.publicKey];
  return withLock(name, async () => {
    // This fails on a wrong PIN.
    await unlockKey('wallet', pin, from);
    const earlier = await store.get<Replacement>(name);
    const spare = (await retiredKeys('wallet')).find(({ publicKey }) => publicKey === earlier?.to);
    // After a change of the PIN, the earlier key stays stored, but another one is used.
    const isUsable =
      spare?.hasPin === (pin !== undefined) &&
      (await unlockKey('wallet', pin, spare.publicKey).then(Boolean, () => false));
    const to = isUsable ? spare.publicKey : await addSpareKey('wallet', pin);
    await store.set(name, { account: session.account, from, to } satisfies Replacement);
    const fresh = await unlockKey('wallet', pin, to);
    await inheritVouchers(session.identity, fresh);
    return fresh;
  });
}

/** For a session whose key no longer opens the account. Returns whether another key is now the current one. */
export async function switchToNewKey(session: Session): Promise<boolean> {
  const replacement = await store.get<Replacement>(nameOf(session));
  if (replacement && !replacement.hasSwitched) {
    await restoreKey('wallet', replacement.to);
    await store.update<Replacement | undefined>(nameOf(session), (old) => old && { ...old, hasSwitched: true });
  }
  // Another tab may have switched.
  return (await retiredKeys('wallet')).some(({ publicKey }) => publicKey === session.identity.publicKey);
}

/** Gives a new key its account, if the ledger has. Returns whether it did. */
export async function finishReplacement({ publicKey, seed }: Identity): Promise<boolean> {
  for (const [name, { account, from, to }] of await store.entries<Replacement>(PREFIX)) {
    if (to !== publicKey || !(await controls(seed, account))) continue;
    await moveAccount('wallet', account, from, to);
    await store.remove(name);
    return true;
  }
  return false;
}
