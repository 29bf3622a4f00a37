// A shop's own vouchers and points. A large market's catalogue lists a new asset some seconds late, so an asset that
// the shop holds and the catalogue lacks is looked up singly.
import { type Api, parseAccount } from '@syndic/sdk';
import { cached, ledger, unitOf } from '../shared/ledger.ts';
import { collect, type Reader } from './takings.ts';

const PAGE_SIZE = 100;

interface Filter {
  section?: 'points' | 'currencies' | 'offers' | 'auctions';
  search?: string;
  shop?: string;
  redeemer?: string;
  seller?: string;
  ended?: boolean;
}

/** The read is signed, because only the shop itself gets its totals and its agreement keys. */
export const listSection = ({ client }: Reader, filter: Filter, limit = PAGE_SIZE) =>
  client.list('/v1/catalogue', 'items', { query: { ...filter, limit } });

export const loadSection = (shop: Reader, filter: Filter): Promise<Api['CatalogueItem'][]> =>
  collect(listSection(shop, filter));

export const assetsIn = (items: Api['CatalogueItem'][]): Api['CatalogueAsset'][] =>
  items.flatMap(({ assets }) => assets);

export const vouchersIn = (items: Api['CatalogueItem'][]): Api['VoucherCard'][] =>
  assetsIn(items).flatMap(({ voucher }) => voucher ?? []);

const unlisted = (balances: Api['Balance'][], listed: { asset: string }[]): string[] =>
  balances.map(({ asset }) => asset).filter((held) => !listed.some(({ asset }) => asset === held));

const funds = new Map<string, Promise<string | undefined>>();

const fundOf = (asset: string): Promise<string | undefined> =>
  cached(funds, asset, async () => {
    if ((await unitOf(asset)).kind !== 'voucher') return undefined;
    return (await ledger.find('/v1/vouchers/{asset}', { path: { asset } }))?.terms.fund;
  });

/** The vouchers that the shop owes, also those that have ended. The newest come first. */
export async function loadOwnVouchers(shop: Reader, balances: Api['Balance'][]): Promise<Api['VoucherCard'][]> {
  const listed = vouchersIn(await loadSection(shop, { seller: shop.account, ended: true }));
  const lookUp = async (asset: string): Promise<Api['VoucherCard'][]> =>
    (await fundOf(asset)) === shop.account
      ? [await shop.client.get('/v1/vouchers/{asset}/availability', { path: { asset } })]
      : [];
  const added = await Promise.all(unlisted(balances, listed).map(lookUp));
  return [...added.flat(), ...listed].sort((left, right) => Number(right.terms.from) - Number(left.terms.from));
}

export type Points = Pick<Api['Asset'], 'asset' | 'name' | 'kind' | 'decimals' | 'issuer' | 'supply'>;

/** The points that were issued under the shop's asset prefix. */
export async function loadOwnPoints(shop: Reader, balances: Api['Balance'][], prefix?: string): Promise<Points[]> {
  if (prefix === undefined) return [];
  // `seller` would miss the points of a shop whose prefix was granted to its key instead of its account.
  const listed = assetsIn(await loadSection(shop, { section: 'points', search: prefix }));
  const lookUp = async (asset: string): Promise<Points[]> =>
    asset.startsWith(prefix) && (await unitOf(asset)).kind === 'points'
      ? [await ledger.get('/v1/assets/{asset}', { path: { asset } })]
      : [];
  const added = await Promise.all(unlisted(balances, listed).map(lookUp));
  const { institution } = parseAccount(shop.account);
  return [...listed, ...added.flat()].filter(({ asset, issuer }) => issuer === institution && asset.startsWith(prefix));
}

/** Those of the redeemed vouchers that store a balance. */
export async function cardAssetsOf(redemptions: { asset: string }[]): Promise<string[]> {
  const units = await Promise.all([...new Set(redemptions.map(({ asset }) => asset))].map((asset) => unitOf(asset)));
  return units.filter(({ worthIn }) => worthIn !== undefined).map(({ asset }) => asset);
}
