// Runs in a role's profile: stores its key there, and continues at its page.
import { importKey, loadKey } from '../shared/keystore.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { walletTarget } from '../shared/ui/open-as.tsx';
import { LOGIN, nameKey } from '../treasury/session.ts';
import { type Cast, type Role, ROLES } from './cast.ts';
import { currentSeason, shopOf, tillSeed } from './season.ts';
import { roleNames } from './words.ts';

export async function signIn(cast: Cast, role: Role): Promise<void> {
  const { page, holder } = ROLES[role];
  const account = holder && cast.accountOf(holder);
  const seed = role === 'till' ? tillSeed(await shopOf(cast), await currentSeason()) : cast.seedOf(role);
  const stored = await loadKey(page);
  // The user may have set a PIN or replaced the key. Only the till has a new key each season.
  if (!stored || (role === 'till' && stored.publicKey !== publicKeyOf(seed))) {
    if (page === 'treasury') {
      await store.set(LOGIN, { place: page, account });
      for (const each of ['treasurer1', 'treasurer2'] as const) {
        await nameKey(publicKeyOf(cast.seedOf(each)), roleNames[each]);
      }
    }
    await importKey(page, seed, account ? [account] : []);
  }
  const target = location.hash.slice(1);
  location.replace(target.startsWith(`${page}#/`) ? target : (walletTarget(`/${target}`) ?? page));
}
