// The shop's campaigns and their figures, read from the ledger.
import type { Api } from '@syndic/sdk';
import { currenciesOf, loadAssets, loadBalances, pointsOf } from '../cashier/currencies.ts';
import { collect, loadBookings, sum } from '../cashier/takings.ts';
import { count, money, type Unit } from '../shared/format.ts';
import { ledgerNow } from '../shared/ledger.ts';
import type { VoucherInfo } from '../shared/voucher.ts';
import type { Shop } from './session.ts';

/** Coupons are counted one by one, gift cards by their value, and points in points. */
export type Kind = 'coupon' | 'card' | 'points';

export interface Campaign extends Unit {
  name: string;
  kind: Kind;
  /** Absent for points, which have no terms. */
  voucher?: VoucherInfo;
  isPaused: boolean;
  issued: bigint;
  /** Not yet in any link. */
  stock: bigint;
  /** In links and on printed sheets, and not yet claimed. */
  offered: bigint;
  claimed: bigint;
  redeemed: bigint;
  /** Issued and not yet redeemed. */
  outstanding: bigint;
  /** The discounts given so far, in the voucher's currency. */
  discounts: bigint;
}

export interface Portfolio {
  campaigns: Campaign[];
  currencies: Unit[];
  balances: Api['Balance'][];
  /** Every asset code on the ledger. */
  codes: string[];
}

function holdingOf(balances: Api['Balance'][], asset: string): { stock: bigint; offered: bigint } {
  const balance = balances.find((each) => each.asset === asset);
  return { stock: BigInt(balance?.available ?? 0), offered: BigInt(balance?.held ?? 0) };
}

export const availableOf = (balances: Api['Balance'][], asset: string): bigint => holdingOf(balances, asset).stock;

export async function loadPortfolio(shop: Shop): Promise<Portfolio> {
  const { account, client } = shop;
  const [assets, vouchers, balances, { paused }] = await Promise.all([
    loadAssets(),
    // Only a read that the fund has signed gets the redemption figures.
    collect(client.list('/v1/vouchers', 'vouchers', {})),
    loadBalances(shop),
    client.get('/v1/campaigns', { query: { account } }),
  ]);
  const unitOf = (code: string): Unit => ({
    asset: code,
    decimals: assets.find(({ asset }) => asset === code)?.decimals ?? 0,
  });

  const ofVoucher = ({ asset, name, decimals, terms, shops, supply, redeemed, paid }: Api['Voucher']): Campaign => {
    const kind = terms.worth === undefined ? 'card' : 'coupon';
    const used = BigInt(kind === 'card' ? paid : redeemed);
    const { stock, offered } = holdingOf(balances, asset);
    const issued = BigInt(supply) + used;
    return {
      asset,
      name,
      decimals,
      kind,
      issued,
      stock,
      offered,
      voucher: {
        asset,
        name,
        decimals,
        terms,
        shops: shops ?? terms.redeemers.map((account) => ({ account })),
        currency: unitOf(terms.currency),
      },
      isPaused: paused.includes(asset),
      claimed: issued - stock - offered,
      redeemed: used,
      outstanding: BigInt(supply),
      discounts: BigInt(paid),
    };
  };
  // Customers spend points by paying them back to the shop, where they return to the stock.
  const ofPoints = async ({ asset, name, decimals, supply }: Api['Asset']): Promise<Campaign> => {
    const moved = (await loadBookings(shop, { asset })).filter(({ kind }) => kind !== 'issuance');
    const total = (side: string): bigint =>
      sum(moved.filter(({ direction }) => direction === side).map((m) => m.amount));
    return {
      asset,
      name,
      decimals,
      ...holdingOf(balances, asset),
      kind: 'points',
      isPaused: paused.includes(asset),
      issued: BigInt(supply),
      claimed: total('debit'),
      redeemed: total('credit'),
      outstanding: BigInt(supply),
      discounts: 0n,
    };
  };

  const funded = vouchers.filter(({ terms }) => terms.fund === account);
  funded.sort((left, right) => Number(right.terms.from) - Number(left.terms.from));
  const points = await Promise.all(pointsOf(assets, shop.institution, shop.pointsPrefix).map(ofPoints));
  return {
    campaigns: [...funded.map(ofVoucher), ...points],
    currencies: currenciesOf(account, assets, vouchers, balances).map(({ asset }) => unitOf(asset)),
    balances,
    codes: assets.map(({ asset }) => asset),
  };
}

export const hasEnded = ({ voucher }: Campaign): boolean => !!voucher && Number(voucher.terms.until) <= ledgerNow();

export const isScheduled = ({ voucher }: Campaign): boolean => !!voucher && Number(voucher.terms.from) > ledgerNow();

/** Whether the rest of the budget is too small for another voucher. */
export function isBudgetSpent({ voucher, discounts }: Campaign): boolean {
  if (voucher?.terms.budget === undefined) return false;
  const { worth, basis_points } = voucher.terms;
  const smallest = worth !== undefined && basis_points === undefined ? BigInt(worth) : 1n;
  return BigInt(voucher.terms.budget) - discounts < smallest;
}

/** The unit in which a campaign's quantities are entered and shown. */
export const quantityUnit = (campaign: Campaign): Unit =>
  campaign.kind === 'card' && campaign.voucher ? campaign.voucher.currency : campaign;

export function quantityText(campaign: Campaign, units: bigint | string): string {
  return campaign.kind === 'card' ? money(units, quantityUnit(campaign)) : count(units);
}
