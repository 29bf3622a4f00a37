// The assets in which a shop can price a sale or a campaign.
import { type Api, parseAccount } from '@syndic/sdk';
import { byLikelyUse } from '../shared/currency-order.ts';
import { ledger } from '../shared/ledger.ts';
import { assetsIn, loadSection } from './catalogue.ts';
import { collect, type Reader } from './takings.ts';

/** Anybody's terms can name a shop, so only so many vouchers rank its currencies. */
const RANKING_VOUCHERS = 10;

/** Every asset of the ledger, for the start page. A shop's pages read the catalogue instead. */
export const loadAssets = (): Promise<Api['Asset'][]> => collect(ledger.list('/v1/assets', 'assets', {}));

export const loadBalances = ({ account, client }: Reader): Promise<Api['Balance'][]> =>
  collect(client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } }));

/** All currencies. Those of the newest vouchers that name the shop come first, then those that it holds. */
export async function loadCurrencies(shop: Reader, balances: Api['Balance'][]): Promise<Api['CatalogueAsset'][]> {
  const currencies = assetsIn(await loadSection(shop, { section: 'currencies' }));
  if (currencies.length < 2) return currencies;
  const query = { redeemer: shop.account, ended: true, limit: RANKING_VOUCHERS };
  const accepted = assetsIn((await shop.client.get('/v1/catalogue', { query })).items);
  const rank = ({ asset }: Api['CatalogueAsset']): number =>
    Number(accepted.some(({ voucher }) => voucher?.terms.currency === asset)) * 2 +
    Number(balances.some((balance) => balance.asset === asset));
  const otherwise = byLikelyUse(parseAccount(shop.account).institution);
  return currencies.sort((left, right) => rank(right) - rank(left) || otherwise(left, right));
}
