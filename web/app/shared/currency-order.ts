// Which currency a page suggests if it knows only the bank.
import type { Api } from '@syndic/sdk';

type Currency = Pick<Api['Asset'], 'issuer' | 'supply' | 'decimals'>;

const supplyOf = ({ supply, decimals }: Currency): number => Number(supply) / 10 ** decimals;

/** The bank's own currencies come first. The supply decides among equals, because a clearing's unit has little or none. */
export const byLikelyUse =
  (bank: string) =>
  (left: Currency, right: Currency): number =>
    Number(right.issuer === bank) - Number(left.issuer === bank) || supplyOf(right) - supplyOf(left);
