// The public names of shops. A person's account has none.
import type { Client } from '@syndic/sdk';
import { cached, ledger } from './ledger.ts';

const ACCOUNTS_PER_REQUEST = 100;

/** The names of those accounts that are shops, as the ledger has them now. */
export async function shopNames(accounts: string[], client: Client = ledger): Promise<Map<string, string>> {
  const all = [...new Set(accounts)];
  const names = new Map<string, string>();
  for (let start = 0; start < all.length; start += ACCOUNTS_PER_REQUEST) {
    const query = { accounts: all.slice(start, start + ACCOUNTS_PER_REQUEST).join(',') };
    for (const { account, label } of (await client.get('/v1/shops', { query })).shops) {
      if (label) names.set(account, label);
    }
  }
  return names;
}

/** For a confirmation, which must not show a name that has changed. */
export const currentShopName = async (account: string, client?: Client): Promise<string | undefined> =>
  (await shopNames([account], client)).get(account);

const known = new Map<string, Promise<string | undefined>>();

/** Cached until the page is loaded again. */
export const shopName = (account: string, client?: Client): Promise<string | undefined> =>
  cached(known, account, () => currentShopName(account, client));
