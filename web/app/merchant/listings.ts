// The shop's open offers and auctions, and the transactions that start and withdraw them.
import type { Api, Instruction } from '@syndic/sdk';
import { loadSection } from '../cashier/catalogue.ts';
import { statedUnit, unitNote } from '../shared/offer-note.ts';
import { apply, type Shop } from './session.ts';

/** An offer or an auction that gives one asset for another. */
export interface Listing {
  kind: 'offer' | 'auction';
  id: string;
  asset: string;
  /** The units that were put up, and those that are still reserved. */
  units: bigint;
  left: bigint;
  /** For all of `units`. In an auction it is the highest bid, or else the minimum bid. */
  price: Api['Leg'];
  /** The value of each gift card of an offer, if the offer states it. */
  cardValue?: bigint | undefined;
  hasBid: boolean;
  until: number;
}

function ofOffer(offer: Api['Offer'] | undefined): Listing[] {
  if (offer?.status !== 'open' || offer.give.length > 1 || offer.want.length > 1) return [];
  const [[given], [left], [price]] = [offer.give, offer.left, offer.want];
  if (!given || !left || !price) return [];
  const amounts = { asset: given.asset, units: BigInt(given.amount), left: BigInt(left.amount) };
  const cardValue = statedUnit(offer);
  return [{ kind: 'offer', id: offer.offer, ...amounts, price, cardValue, hasBid: false, until: Number(offer.until) }];
}

function ofAuction(auction: Api['Auction'] | undefined): Listing[] {
  if (auction?.status !== 'open' && auction?.status !== 'revealing') return [];
  const { lot, least, best, sealed } = auction;
  const amounts = { asset: lot.asset, units: BigInt(lot.amount), left: BigInt(lot.amount) };
  const price = { asset: least.asset, amount: best ?? least.amount };
  const hasBid = best !== undefined || Boolean(sealed);
  return [{ kind: 'auction', id: auction.auction, ...amounts, price, hasBid, until: Number(auction.until) }];
}

/** What this tab has put on sale, and the catalogue has not listed yet. */
const started = new Map<string, { account: string; kind: Listing['kind'] }>();

async function lookUp({ client }: Shop, id: string, kind: Listing['kind']): Promise<Listing[]> {
  return kind === 'offer'
    ? ofOffer(await client.find('/v1/offers/{offer}', { path: { offer: id } }))
    : ofAuction(await client.find('/v1/auctions/{auction}', { path: { auction: id } }));
}

export async function loadListings(shop: Shop): Promise<Listing[]> {
  const awaited = [...started].filter(([, { account }]) => account === shop.account);
  const sections = await Promise.all(
    (['offers', 'auctions'] as const).map((section) =>
      loadSection(shop, { section, seller: shop.account, ended: true }),
    ),
  );
  const listed = sections.flat().flatMap(({ offer, auction }) => [...ofOffer(offer), ...ofAuction(auction)]);
  const added = await Promise.all(
    awaited.map(async ([id, { kind }]) => {
      const found = listed.some((each) => each.id === id) ? [] : await lookUp(shop, id, kind);
      if (found.length === 0) started.delete(id);
      return found;
    }),
  );
  return [...added.flat(), ...listed];
}

export interface SalePlan {
  asset: string;
  units: bigint;
  /** The asset of the price: a currency, or the shop's points. */
  currency: string;
  /** The price of all the units, or the minimum bid. */
  price: bigint;
  /** The value of each gift card of an offer, whose price the market shows. */
  cardValue?: bigint | undefined;
  /** The minimum raise of an auction. An offer has none. */
  step?: bigint;
  until: number;
}

/** A late bid extends an auction by this many milliseconds. */
const EXTENSION = 120_000n;

export async function startSale(shop: Shop, plan: SalePlan, since: number): Promise<void> {
  const { asset, units, currency, price, cardValue, step } = plan;
  const [lot, least] = [
    { asset, amount: units },
    { asset: currency, amount: price },
  ];
  const shared = { from: shop.account, until: BigInt(plan.until), note: cardValue ? unitNote(cardValue) : '' };
  const instruction: Instruction =
    step === undefined
      ? { type: 'OfferCreate', ...shared, give: [lot], want: [least], isDivisible: true }
      : { type: 'AuctionCreate', ...shared, lot, least, kind: { type: 'English', step, extension: EXTENSION } };
  const kind = step === undefined ? 'offer' : 'auction';
  const id = `${kind}:${asset}:${units}:${price}:${currency}`;
  const transaction = await apply(shop, { id, since, route: `campaign/${asset}`, instructions: [instruction] });
  started.set(`${transaction}:0`, { account: shop.account, kind });
}

/** Returns what is unsold to the stock. The ledger refuses this for an auction that has a bid. */
export async function withdrawSale(shop: Shop, { kind, id, asset }: Listing): Promise<void> {
  const instruction: Instruction =
    kind === 'offer' ? { type: 'OfferReturn', offer: id } : { type: 'AuctionSettle', auction: id };
  await apply(shop, { id: `withdraw:${id}`, since: 0, route: `campaign/${asset}`, instructions: [instruction] });
}
