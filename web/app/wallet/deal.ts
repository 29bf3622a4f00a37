// The two sides of an offer or an auction as a customer reads them: goods with their shop, and the price of one.
import type { Api } from '@syndic/sdk';
import { defineMessages } from '../shared/i18n.ts';
import { ownLedger } from '../shared/ledger.ts';
import { pointsIssuer } from '../shared/points-issuer.ts';
import { nameOfShop } from '../shared/voucher-shops.ts';
import type { Shop } from '../shared/voucher.ts';
import { isCounted, loadSum, type Sum, sumText } from './assets.ts';

export const dealWords = defineMessages(
  {
    money: 'Buy',
    points: 'Buy',
    swap: 'Swap',
    bid: 'Bid',
    seller: 'Seller',
    ofShop: (sum: string, shop: string) => `${sum} (${shop})`,
  },
  {
    money: '购买',
    points: '兑换',
    swap: '交换',
    bid: '出价',
    seller: '卖家',
    ofShop: (sum, shop) => `${sum}（${shop}）`,
  },
);

export interface Goods extends Sum {
  /** The shop that issues these points, or owes this voucher. */
  shop?: Shop | undefined;
}

export async function loadGoods(leg: Api['Leg'], on = ownLedger): Promise<Goods> {
  const sum = await loadSum(leg, on);
  return { ...sum, shop: sum.of.kind === 'points' ? (await pointsIssuer(leg.asset, on))?.shop : sum.of.voucher?.owedBy };
}

/**
 * Any shop can issue points of any name, so points are named with their shop, or else with their code. `known` is the
 * account of a shop that the screen names already.
 */
export const goodsText = (goods: Goods[], known?: string): string =>
  goods
    .map(({ amount, of, shop }) => {
      const text = amount === 1n && isCounted(of) ? of.name : sumText({ amount, of });
      if (of.kind !== 'points' || (shop && shop.account === known)) return text;
      return dealWords.ofShop(text, shop ? nameOfShop(shop) : of.asset);
    })
    .join(' + ');

/** What the taker of an offer pays with. Anything but a price for goods is a swap. */
export type DealKind = 'money' | 'points' | 'swap';

export function dealKind(give: Sum[], want: Sum[]): DealKind {
  const wanted = want.length === 1 ? want[0]?.of.kind : undefined;
  if (wanted === 'currency' && give.every(({ of }) => of.kind !== 'currency')) return 'money';
  return wanted === 'points' && give.every(({ of }) => of.voucher) ? 'points' : 'swap';
}

/** An offer that can be taken in parts. */
export interface Rate {
  give: Goods;
  want: Goods;
  left: bigint;
}

/** What the taker gets and pays. Only a part of an offer has `pay`, which the instruction names. */
export interface Deal {
  gets: Goods[];
  pays: Goods[];
  pay?: bigint;
}

const divideUp = (dividend: bigint, divisor: bigint): bigint => (dividend + divisor - 1n) / divisor;

/** What a budget buys and what that costs, rounded as the ledger does. */
export function dealForBudget({ give, want }: Rate, pay: bigint): Deal {
  const bought = (pay * give.amount) / want.amount;
  const cost = divideUp(bought * want.amount, give.amount);
  return { gets: [{ ...give, amount: bought }], pays: [{ ...want, amount: cost }], pay };
}

/** The cheapest deal for at least `amount`, or the largest that the rest of the offer allows. */
export function dealForAmount(rate: Rate, amount: bigint): Deal {
  const { give, want, left } = rate;
  const most = divideUp((left + 1n) * want.amount, give.amount) - 1n;
  const pay = divideUp((amount < left ? amount : left) * want.amount, give.amount);
  return dealForBudget(rate, pay < most ? pay : most);
}

/** How many a customer can ask for. The last can be less than a whole unit. */
export const unitsLeft = ({ left }: Rate, unit: bigint): bigint => divideUp(left, unit);
