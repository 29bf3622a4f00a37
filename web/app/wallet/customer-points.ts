// What the node says about a customer's points: each shop's rule and value, and the awards that are on their way.
import type { Api } from '@syndic/sdk';
import { cached } from '../shared/ledger.ts';
import { loadSum, type Sum } from './assets.ts';
import type { Session } from './context.ts';

export type ShopTerms = Api['CustomerPoints']['shops'][number];
export type PointsValue = Api['PointsValue'];

/** Without `shop`, the shops whose points the customer holds or which it has paid lately. */
export async function loadShopTerms({ client, account }: Session, shop?: string): Promise<ShopTerms[]> {
  return (await client.get('/v1/customer-points', { query: { account, shop } })).shops;
}

export const valueAmong = (shops: ShopTerms[], asset: string): PointsValue | undefined =>
  shops.find(({ value }) => value?.asset === asset)?.value;

/** Points pay only in whole steps. */
export const inSteps = (points: bigint, value: PointsValue): bigint => points - (points % BigInt(value.step_points));

/** In minor units of the value's currency. */
export const worthOf = (points: bigint, value: PointsValue): bigint =>
  (points / BigInt(value.step_points)) * BigInt(value.step_amount);

/** What an award has earned and the shop has not sent yet. */
export const outstandingOf = ({ pending = '0', due }: Api['PointsAward']): bigint => BigInt(pending) + BigInt(due);

const pastValues = new Map<string, Promise<PointsValue | undefined>>();

/** What points paid of a bill, by their value at that time. Undefined if the shop had set none. */
export async function worthWhenPaid({ client, account }: Session, booking: Api['Booking']): Promise<Sum | undefined> {
  const { counterparty: shop, time: at, asset, amount } = booking;
  if (shop === undefined) return undefined;
  const load = async () =>
    valueAmong((await client.get('/v1/customer-points', { query: { account, shop, at } })).shops, asset);
  // A shop cannot set a value for the past.
  const value = await cached(pastValues, `${shop} ${asset} ${at}`, load, () => true);
  return value && loadSum({ asset: value.currency, amount: worthOf(BigInt(amount), value) });
}
