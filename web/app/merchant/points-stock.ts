// The ledger awards points by transfer, so a shop needs a stock of them. The desk keeps it far from empty.
import type { Instruction } from '@syndic/sdk';
import { smaller, sum } from '../cashier/takings.ts';
import { type Campaign, canMint, type Portfolio } from './campaigns.ts';
import { POINTS_STOCK, suggestedLimit } from './earning-rule.ts';
import { AMOUNT_MAX } from './inputs.ts';
import type { Shop } from './session.ts';

/** A full stock lasts a till that awards its suggested limit for so many days, in case nobody opens the desk. */
const STOCK_DAYS = 1000n;

export function fullStock({ asset, decimals }: Pick<Campaign, 'asset' | 'decimals'>, earning: Earning): bigint {
  const { rule, currencies } = earning;
  const least = POINTS_STOCK * 10n ** BigInt(decimals);
  const needed = rule?.asset === asset ? STOCK_DAYS * suggestedLimit(rule, currencies) : 0n;
  return smaller(needed > least ? needed : least, AMOUNT_MAX);
}

type Earning = Pick<Portfolio, 'rule' | 'currencies'>;

/** Refills each stock that would be less than half full after some awards. */
export function refills(shop: Shop, portfolio: Portfolio, awards: { asset: string; due: string }[]): Instruction[] {
  return portfolio.campaigns
    .filter((campaign) => campaign.kind === 'points' && canMint(shop, campaign))
    .flatMap((campaign): Instruction[] => {
      const { asset } = campaign;
      const left = campaign.stock - sum(awards.filter((each) => each.asset === asset).map(({ due }) => due));
      const full = fullStock(campaign, portfolio);
      return 2n * left < full ? [{ type: 'AssetMint', asset, to: shop.account, amount: full - left }] : [];
    });
}
