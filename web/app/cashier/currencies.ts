// The assets in which a shop can price a sale or a campaign.
import type { Api } from '@syndic/sdk';
import { ledger } from '../shared/ledger.ts';
import { collect, type Reader } from './takings.ts';

export const loadAssets = (): Promise<Api['Asset'][]> => collect(ledger.list('/v1/assets', 'assets', {}));

export const loadVouchers = (): Promise<Api['Voucher'][]> => collect(ledger.list('/v1/vouchers', 'vouchers', {}));

/** The vouchers that store a balance. */
export const loadCardAssets = async (): Promise<string[]> =>
  (await loadVouchers()).filter(({ terms }) => terms.worth === undefined).map(({ asset }) => asset);

export const loadBalances = ({ account, client }: Reader): Promise<Api['Balance'][]> =>
  collect(client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } }));

/** All currencies. Those of the vouchers that the shop accepts come first, then those that it holds. */
export function currenciesOf(
  account: string,
  assets: Api['Asset'][],
  vouchers: Api['Voucher'][],
  balances: Api['Balance'][],
): Api['Asset'][] {
  const accepted = vouchers.filter(({ terms }) => terms.redeemers.includes(account));
  const rank = ({ asset }: Api['Asset']): number =>
    Number(accepted.some(({ terms }) => terms.currency === asset)) * 2 +
    Number(balances.some((balance) => balance.asset === asset));
  return assets.filter(({ kind }) => kind === 'currency').sort((left, right) => rank(right) - rank(left));
}

/** The points that were issued under the shop's asset prefix. */
export function pointsOf(assets: Api['Asset'][], institution: string, prefix: string | undefined): Api['Asset'][] {
  if (prefix === undefined) return [];
  return assets.filter(
    ({ asset, kind, issuer }) => kind === 'points' && issuer === institution && asset.startsWith(prefix),
  );
}
