// What the wallet knows about assets and balances, and how it writes an amount of any kind of asset.
import type { Api, Client } from '@syndic/sdk';
import { assetText, count, isCurrency, loadedUnits, money, type Unit, unitName } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ownLedger } from '../shared/ledger.ts';
import { loadVoucher, type VoucherInfo } from '../shared/voucher.ts';

const t = defineMessages({ pieces: (number: string) => number }, { pieces: (number) => `${number} 张` });

export interface Asset extends Unit {
  name: string;
  kind: Api['AssetKind'];
  voucher: VoucherInfo | undefined;
}

export interface Holding extends Asset {
  available: bigint;
  held: bigint;
  isFrozen: boolean;
}

/** An amount of an asset, in minor units. */
export interface Sum {
  amount: bigint;
  of: Asset;
}

const assets = new Map<string, Asset>();

export async function loadAsset(asset: string, on = ownLedger): Promise<Asset> {
  const key = `${on.id} ${asset}`;
  const known = assets.get(key);
  // An answer about a voucher can be incomplete, and `loadVoucher` knows when to ask again.
  if (known) return known.kind === 'voucher' ? { ...known, voucher: await loadVoucher(asset, on) } : known;
  const { name, decimals, kind } = await on.client.get('/v1/assets/{asset}', { path: { asset } });
  const loaded = {
    asset,
    name,
    decimals,
    kind,
    voucher: kind === 'voucher' ? await loadVoucher(asset, on) : undefined,
  };
  assets.set(key, loaded);
  if (on === ownLedger) loadedUnits.set(asset, loaded);
  return loaded;
}

export async function loadSum(
  { asset, amount }: { asset: string; amount: string | bigint },
  on = ownLedger,
): Promise<Sum> {
  return { amount: BigInt(amount), of: await loadAsset(asset, on) };
}

type Ranked = Pick<Asset, 'asset' | 'kind'>;

/** A bond can have the kind `currency` too, so ISO 4217 currencies come before the rest of that kind. */
function rankOf({ asset, kind }: Ranked): number {
  if (kind === 'currency') return isCurrency(asset) ? 0 : 1;
  return kind === 'voucher' ? 3 : 2;
}

const currenciesFirst = (left: Ranked, right: Ranked): number => rankOf(left) - rankOf(right);

/** How an asset appears in a choice. A voucher shows its code only to tell it from another of the same name. */
export function optionOf(of: Omit<Unit, 'decimals'>, _: number, all: readonly { name?: string }[]) {
  const isClear = assetText(of) !== of.asset && all.filter(({ name }) => name === of.name).length === 1;
  return { value: of.asset, label: isClear ? assetText(of) : `${unitName(of)} (${of.asset})` };
}

/** The account's holdings, currencies first. */
export async function loadHoldings(client: Client, account: string, on = ownLedger): Promise<Holding[]> {
  const balances: Api['Balance'][] = [];
  for await (const balance of client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } })) {
    if (balance.available !== '0' || balance.held !== '0') balances.push(balance);
  }
  const holdings = await Promise.all(
    balances.map(async ({ asset, available, held, frozen }) => ({
      ...(await loadAsset(asset, on)),
      available: BigInt(available),
      held: BigInt(held),
      isFrozen: frozen !== undefined,
    })),
  );
  return holdings.sort(currenciesFirst);
}

/** The ledger's currencies by their codes, those of ISO 4217 first. */
export async function listCurrencies(): Promise<Asset[]> {
  const all: Asset[] = [];
  for await (const item of ledger.list('/v1/catalogue', 'items', { query: { section: 'currencies', limit: 100 } })) {
    for (const { asset, name, decimals, kind } of item.assets) {
      all.push({ asset, name, decimals, kind, voucher: undefined });
    }
  }
  return all.sort((left, right) => currenciesFirst(left, right) || left.asset.localeCompare(right.asset));
}

/** Whether the asset is counted in pieces, as vouchers without a stored balance are. */
export const isCounted = (asset: Asset): boolean => asset.voucher?.terms.worth !== undefined;

/** The properties with which a `VoucherCard` shows a sum. */
export const cardSize = ({ amount, of }: Sum) => (isCounted(of) ? { quantity: amount } : { balance: amount });

/** "€12.50", "Free coffee × 2" or "Gift card €20.00". */
export function sumText({ amount, of }: Sum): string {
  if (!of.voucher) return money(amount, of);
  return isCounted(of) ? `${of.name} ×\u00a0${count(amount)}` : `${of.name} ${money(amount, of.voucher.currency)}`;
}

/** The same without the voucher's name, for places that show the name already. */
export function shortSumText({ amount, of }: Sum): string {
  return isCounted(of) ? t.pieces(count(amount)) : money(amount, of.voucher?.currency ?? of);
}

const isAmbiguous = ({ asset, name, kind }: Asset): boolean =>
  kind === 'points' && [...assets.values()].some((other) => other.name === name && other.asset !== asset);

/** Another shop can issue points of the same name. Only then do they keep their code. */
export const sumsText = (sums: Sum[]): string =>
  sums.map((sum) => sumText(sum) + (isAmbiguous(sum.of) ? ` (${sum.of.asset})` : '')).join(' + ');

export const legOf = ({ amount, of }: Sum): { asset: string; amount: bigint } => ({ asset: of.asset, amount });

export function availableOf(holdings: Holding[], asset: string): bigint {
  return holdings.find((holding) => holding.asset === asset)?.available ?? 0n;
}
