// What the wallet knows about assets and balances, and how it writes an amount of any kind of asset.
import type { Api, Client } from '@syndic/sdk';
import { count, money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { loadVoucher, type VoucherInfo } from '../shared/voucher.ts';

const t = defineMessages({ pieces: (number: string) => number }, { pieces: (number) => `${number} 张` });

export interface Asset extends Unit {
  name: string;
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

export async function loadAsset(asset: string): Promise<Asset> {
  const known = assets.get(asset);
  if (known) return known;
  const { name, decimals, kind } = await ledger.get('/v1/assets/{asset}', { path: { asset } });
  const loaded = { asset, name, decimals, voucher: kind === 'voucher' ? await loadVoucher(asset) : undefined };
  assets.set(asset, loaded);
  return loaded;
}

export async function loadSum({ asset, amount }: { asset: string; amount: string | bigint }): Promise<Sum> {
  return { amount: BigInt(amount), of: await loadAsset(asset) };
}

export async function loadHoldings(client: Client, account: string): Promise<Holding[]> {
  const balances: Api['Balance'][] = [];
  for await (const balance of client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } })) {
    if (balance.available !== '0' || balance.held !== '0') balances.push(balance);
  }
  return Promise.all(
    balances.map(async ({ asset, available, held, frozen }) => ({
      ...(await loadAsset(asset)),
      available: BigInt(available),
      held: BigInt(held),
      isFrozen: frozen !== undefined,
    })),
  );
}

const LISTED_ASSETS_MAX = 500;

/** The ledger's assets to choose from, currencies first. */
export async function listAssets(): Promise<Api['Asset'][]> {
  const all: Api['Asset'][] = [];
  for await (const asset of ledger.list('/v1/assets', 'assets', {})) {
    if (all.push(asset) >= LISTED_ASSETS_MAX) break;
  }
  return all.sort((left, right) => Number(right.kind === 'currency') - Number(left.kind === 'currency'));
}

/** Whether the asset is counted in pieces, as vouchers without a stored balance are. */
export const isCounted = (asset: Asset): boolean => asset.voucher?.terms.worth !== undefined;

/** The properties with which a `VoucherCard` shows a sum. */
export const cardSize = ({ amount, of }: Sum) => (isCounted(of) ? { quantity: amount } : { balance: amount });

/** "€12.50", "Free coffee × 2" or "Gift card €20.00". */
export function sumText({ amount, of }: Sum): string {
  if (!of.voucher) return money(amount, of);
  return isCounted(of) ? `${of.name} × ${count(amount)}` : `${of.name} ${money(amount, of.voucher.currency)}`;
}

/** The same without the voucher's name, for places that show the name already. */
export function shortSumText({ amount, of }: Sum): string {
  return isCounted(of) ? t.pieces(count(amount)) : money(amount, of.voucher?.currency ?? of);
}

export const sumsText = (sums: Sum[]): string => sums.map(sumText).join(' + ');

export const legOf = ({ amount, of }: Sum): { asset: string; amount: bigint } => ({ asset: of.asset, amount });

export function availableOf(holdings: Holding[], asset: string): bigint {
  return holdings.find((holding) => holding.asset === asset)?.available ?? 0n;
}
