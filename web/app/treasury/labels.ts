// How amounts, accounts and keys are written.
import { isNotFound } from '../shared/errors.ts';
import { money, type Unit, type Whole } from '../shared/format.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { unitOf } from '../shared/ledger.ts';
import { shopNames } from '../shared/shops.ts';
import { shortKey } from '../wallet/agreement-signing.ts';
import type { Session } from './session.ts';
import { words } from './words.ts';

export interface Labels {
  money: (amount: Whole, asset: string) => string;
  totals: (totals: readonly (readonly [string, Whole])[]) => string;
  /** An account, after its public name if it is a shop's. */
  party: (account: string) => string;
  decimals: (asset: string) => number;
}

export async function loadLabels(assets: readonly string[], accounts: readonly string[] = []): Promise<Labels> {
  // A request can name an asset that does not exist. Its amount is then shown in the smallest unit.
  const load = (asset: string): Promise<Unit> =>
    unitOf(asset).catch((error: unknown) => {
      if (!isNotFound(error)) throw error;
      return { asset, decimals: 0 };
    });
  const units = new Map((await Promise.all([...new Set(assets)].map(load))).map((unit) => [unit.asset, unit]));
  const shops = await shopNames([...accounts]);
  const unit = (asset: string): Unit => {
    const found = units.get(asset);
    if (!found) throw new Error(`the asset ${asset} is not loaded`);
    return found;
  };
  return {
    money: (amount, asset) => money(amount, unit(asset)),
    totals: (totals) => totals.map(([asset, amount]) => money(amount, unit(asset))).join(' + '),
    // The isolates keep a right-to-left name from reordering the amount and the account.
    party: (account) =>
      shops.has(account) ? `\u2068${shops.get(account) ?? ''}\u2069 (${account})` : accountText(account),
    decimals: (asset) => unit(asset).decimals,
  };
}

export function keyName({ signer, names }: Session, key: string): string {
  if (key === signer.publicKey) return words.you;
  const short = words.key(shortKey(key));
  return names[key] ? `\u2068${names[key]}\u2069 (${short})` : short;
}
