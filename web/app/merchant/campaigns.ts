// The shop's campaigns and their figures, read from the ledger.
import type { Api } from '@syndic/sdk';
import { loadOwnPoints, loadOwnVouchers, type Points } from '../cashier/catalogue.ts';
import { loadBalances, loadCurrencies } from '../cashier/currencies.ts';
import { loadPoints } from '../cashier/points.ts';
import { loadBookings, smaller, sum } from '../cashier/takings.ts';
import { count, money, type Unit } from '../shared/format.ts';
import type { VoucherInfo } from '../shared/voucher.ts';
import { type Listing, loadListings } from './listings.ts';
import type { Shop } from './session.ts';

/** Coupons are counted one by one, gift cards by their value, and points in points. */
export type Kind = 'coupon' | 'card' | 'points';

export interface Campaign extends Unit {
  name: string;
  kind: Kind;
  /** Absent for points, which have no terms. */
  voucher?: VoucherInfo;
  /** The node's answer to whether the voucher can be used, and where. */
  card?: Api['VoucherCard'];
  listings: Listing[];
  isPaused: boolean;
  issued: bigint;
  /** Not yet in any link, offer or auction. */
  stock: bigint;
  /** In links and on printed sheets, and not yet claimed. */
  offered: bigint;
  /** In offers and auctions, and not yet bought. */
  onSale: bigint;
  claimed: bigint;
  redeemed: bigint;
  /** What others hold now. Conversions change it for points, so it does not follow from the other figures. */
  held: bigint;
  /** Issued and not yet redeemed. */
  outstanding: bigint;
  /** The discounts given so far, in the voucher's currency. */
  discounts: bigint;
}

export interface Portfolio {
  campaigns: Campaign[];
  currencies: Unit[];
  balances: Api['Balance'][];
  /** What a purchase earns. A shop has at most one rule. */
  rule?: Api['EarningRule'];
  /** What points are worth on a bill. A shop sets this for at most one kind. */
  value?: Api['PointsValue'];
}

export const availableOf = (balances: Api['Balance'][], asset: string): bigint =>
  BigInt(balances.find((each) => each.asset === asset)?.available ?? 0);

/** Where the units are that the shop still holds. */
function holdingOf(balances: Api['Balance'][], all: Listing[], asset: string) {
  const held = BigInt(balances.find((each) => each.asset === asset)?.held ?? 0);
  const listings = all.filter((each) => each.asset === asset);
  // The balances and the listings can be of different blocks.
  const onSale = smaller(held, sum(listings.map(({ left }) => left)));
  return { stock: availableOf(balances, asset), offered: held - onSale, onSale, listings };
}

export const voucherOf = (card: Api['VoucherCard']): VoucherInfo => ({
  asset: card.asset,
  name: card.name,
  decimals: card.decimals,
  terms: card.terms,
  shops: card.shops,
  owedBy: card.owed_by,
  currency: { asset: card.terms.currency, decimals: card.currency_decimals },
});

/** A return lowers the figure of the payment that it gives back. */
interface Moved {
  given: bigint;
  spent: bigint;
  /** Minted into the account, less what was burned from it. */
  issued: bigint;
}

const sortOf = ({ kind }: Api['Booking']) => (kind === 'issuance' || kind === 'return' ? kind : 'payment');

/** The sums of an account's bookings of points before a time. Each award is one, so a refresh reads only the rest. */
const movedBefore = new Map<string, Moved & { time?: number }>();

async function loadMoved(shop: Shop, asset: string): Promise<Moved> {
  const key = `${shop.account}:${asset}`;
  const before = movedBefore.get(key) ?? { given: 0n, spent: 0n, issued: 0n };
  const bookings = await loadBookings(shop, { asset, from: before.time });
  const sumsUntil = (end: number): Moved => {
    const total = (side: 'debit' | 'credit', sort: ReturnType<typeof sortOf>): bigint => {
      const own = bookings.filter(({ direction, time }) => direction === side && Number(time) < end);
      return sum(own.filter((each) => sortOf(each) === sort).map(({ amount }) => amount));
    };
    return {
      given: before.given + total('debit', 'payment') - total('credit', 'return'),
      spent: before.spent + total('credit', 'payment') - total('debit', 'return'),
      issued: before.issued + total('credit', 'issuance') - total('debit', 'issuance'),
    };
  };
  const time = bookings[0] && Number(bookings[0].time);
  if (time !== undefined) movedBefore.set(key, { ...sumsUntil(time), time });
  return sumsUntil(Infinity);
}

export async function loadPortfolio(shop: Shop): Promise<Portfolio> {
  const { account, client } = shop;
  const [balances, listings, { paused }] = await Promise.all([
    loadBalances(shop),
    loadListings(shop),
    client.get('/v1/campaigns', { query: { account } }),
  ]);
  const [cards, points, currencies] = await Promise.all([
    loadOwnVouchers(shop, balances),
    loadOwnPoints(shop, balances, shop.pointsPrefix),
    loadCurrencies(shop, balances),
  ]);

  const ofVoucher = (card: Api['VoucherCard']): Campaign => {
    const { asset, name, decimals, terms, supply, redeemed = 0, paid = 0 } = card;
    const kind = terms.worth === undefined ? 'card' : 'coupon';
    const used = BigInt(kind === 'card' ? paid : redeemed);
    const holding = holdingOf(balances, listings, asset);
    const owed = BigInt(supply) - holding.stock - holding.onSale;
    return {
      asset,
      name,
      decimals,
      kind,
      ...holding,
      voucher: voucherOf(card),
      card,
      isPaused: paused.includes(asset),
      issued: BigInt(supply) + used,
      claimed: owed + used - holding.offered,
      redeemed: used,
      held: owed - holding.offered,
      outstanding: BigInt(supply),
      discounts: BigInt(paid),
    };
  };
  // Customers spend points by paying them back to the shop, where they return to the stock.
  const ofPoints = async ({ asset, name, decimals, supply }: Points): Promise<Campaign> => {
    const moved = await loadMoved(shop, asset);
    const holding = holdingOf(balances, listings, asset);
    return {
      asset,
      name,
      decimals,
      ...holding,
      kind: 'points',
      isPaused: paused.includes(asset),
      issued: moved.issued,
      claimed: moved.given,
      redeemed: moved.spent,
      held: BigInt(supply) - holding.stock - holding.offered - holding.onSale,
      outstanding: BigInt(supply),
      discounts: 0n,
    };
  };

  const { rule, value } = points.length > 0 ? await loadPoints(shop) : {};
  return {
    campaigns: [...cards.map(ofVoucher), ...(await Promise.all(points.map(ofPoints)))],
    currencies: currencies.map(({ asset, decimals }) => ({ asset, decimals })),
    balances,
    rule,
    value,
  };
}

export const hasEnded = ({ card }: Campaign): boolean => card?.obstacle === 'expired';

export const isScheduled = ({ card }: Campaign): boolean => card?.obstacle === 'not-yet-valid';

/** Whether the bank allows the signed-in key to issue more of it. */
export const canMint = ({ prefix }: Shop, { asset }: Campaign): boolean =>
  prefix !== undefined && asset.startsWith(prefix);

/** Changes whenever the campaign's figures do, which is when its details are worth reading again. */
export const versionOf = ({ asset, issued, stock, offered, redeemed }: Campaign): string =>
  [asset, issued, stock, offered, redeemed].join();

/** The unit in which a campaign's quantities are entered and shown. */
export const quantityUnit = (campaign: Campaign): Unit =>
  campaign.kind === 'card' && campaign.voucher ? campaign.voucher.currency : campaign;

export function quantityText(campaign: Campaign, units: bigint | string): string {
  return campaign.kind === 'card' ? money(units, quantityUnit(campaign)) : count(units);
}
