// Share links and printed codes. Each is a gift whose secret derives from the shop's key and the gift's deadline, which
// the ledger lists, so any device with that key finds them again. The ledger forgets a gift only after its deadline,
// so it refuses any reuse of a secret.
import type { Api, Instruction } from '@syndic/sdk';
import { collect, DAY, sum } from '../cashier/takings.ts';
import { errorCode } from '../shared/errors.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import type { Campaign } from './campaigns.ts';
import { apply, type Shop } from './session.ts';

export const SHARES_MAX = 100;
/** The codes of a batch are made by one transaction, so a batch is either complete or absent. */
export const BATCH_SIZE = 60;
/** A consortium limits how far ahead a deadline can be, and does not publish the limit to shops. */
const LIFETIMES = [365 * DAY, 90 * DAY, 30 * DAY, 7 * DAY, DAY, DAY / 24];

export type Series = 'link' | 'sheet';

/** A share link, or a batch of printed codes. Those with the same deadline count down through its milliseconds. */
export interface Serial {
  series: Series;
  until: number;
}

export interface Issue extends Serial {
  /** The link's gift, or that of the batch's first code. */
  gift: Api['Gift'];
  /** The secrets that can still be claimed, by their position in the batch. */
  open: { position: number; secret: Uint8Array; key: string }[];
}

export const serialText = ({ until }: Serial): string => String(until);
export const numberOf = ({ until }: Serial): number => 1000 - (until % 1000);
export const serialAfter = ({ series, until }: Serial, steps = 1): Serial => ({ series, until: until - steps });

export function readSerial(series: Series, text: string): Serial | undefined {
  return /^\d{1,15}$/.test(text) ? { series, until: Number(text) } : undefined;
}

export function secretOf(shop: Shop, asset: string, { series, until }: Serial, position = 0): Uint8Array {
  return shop.derive(`campaign ${series}`, asset, until, position);
}

export const findGift = (gift: string) => ledger.find('/v1/gifts/{gift}', { path: { gift } });

/** Calls `create` with the first serial that ends with the campaign, or as late before it as the ledger allows. */
export async function withLatestSerial<T>(
  series: Series,
  end: string | undefined,
  create: (first: Serial) => Promise<T>,
): Promise<T> {
  let refusal: unknown;
  for (const lifetime of LIFETIMES) {
    // Rounding gives the links of a while the same deadline, and so consecutive numbers.
    const step = lifetime / 24;
    const deadline = Math.min(Number(end ?? Infinity), Math.floor((ledgerNow() + lifetime) / step) * step);
    try {
      return await create({ series, until: Math.floor((deadline + 1) / 1000) * 1000 - 1 });
    } catch (error) {
      if (errorCode(error) !== 'time_too_far') throw error;
      refusal = error;
    }
  }
  throw refusal;
}

export async function unusedSerial(shop: Shop, asset: string, first: Serial): Promise<Serial> {
  let serial = first;
  while (await findGift(publicKeyOf(secretOf(shop, asset, serial)))) serial = serialAfter(serial);
  return serial;
}

/** The deadlines of all of the account's gifts that still reserve something, by their keys. */
async function loadOpenGifts({ account, client }: Shop): Promise<Map<string, number>> {
  const all = await collect(client.list('/v1/reservations', 'reservations', { query: { account } }));
  return new Map(
    all.flatMap(({ release, until }) =>
      release.kind === 'gift-return' && release.gift ? [[release.gift, Number(until)] as const] : [],
    ),
  );
}

/** The campaign's links and batches that can still be claimed. */
export async function loadIssues(shop: Shop, asset: string): Promise<Issue[]> {
  const openGifts = await loadOpenGifts(shop);
  const codeAt = (serial: Serial, position: number) => {
    const secret = secretOf(shop, asset, serial, position);
    return { position, secret, key: publicKeyOf(secret) };
  };
  const find = async (serial: Serial): Promise<Issue[]> => {
    const { key } = codeAt(serial, 0);
    const isLink = serial.series === 'link';
    const gift = isLink && !openGifts.has(key) ? undefined : await findGift(key);
    if (!gift) return [];
    const codes = Array.from({ length: isLink ? 1 : BATCH_SIZE }, (_, position) => codeAt(serial, position));
    const open = codes.filter((code) => openGifts.has(code.key));
    return open.length > 0 ? [{ ...serial, gift, open }] : [];
  };
  const deadlines = [...new Set(openGifts.values())].filter((until) => until > ledgerNow()).sort((a, b) => b - a);
  const serials = (['link', 'sheet'] as const).flatMap((series) => deadlines.map((until) => ({ series, until })));
  return (await Promise.all(serials.map(find))).flat();
}

/** What one customer gets from a gift. */
export const shareOf = (gift: Api['Gift']): bigint => BigInt(gift.amount) / BigInt(gift.shares);

export interface Handout {
  asset: string;
  each: bigint;
  /** The number of customers who can claim the link, or of codes in the batch. */
  count: number;
  note: string;
}

export function handoutInstructions(shop: Shop, serial: Serial, { asset, each, count, note }: Handout) {
  const gift = (position: number, shares: number): Instruction => ({
    type: 'GiftCreate',
    from: shop.account,
    asset,
    amount: each * BigInt(shares),
    shares,
    division: 'Equal',
    key: publicKeyOf(secretOf(shop, asset, serial, position)),
    until: BigInt(serial.until),
    note,
  });
  return serial.series === 'link'
    ? [gift(0, count)]
    : Array.from({ length: count }, (_, position) => gift(position, 1));
}

/** Ends gifts, which returns their unclaimed shares to the stock. Those that were emptied meanwhile are left out. */
export async function takeBack(shop: Shop, asset: string, keys: string[]): Promise<void> {
  for (let start = 0; start < keys.length; start += BATCH_SIZE) {
    const open = await loadOpenGifts(shop);
    const gifts = keys.slice(start, start + BATCH_SIZE).filter((key) => open.has(key));
    if (gifts.length === 0) continue;
    const instructions = gifts.map((gift): Instruction => ({ type: 'GiftReturn', gift }));
    await apply(shop, { id: `take-back:${gifts.join()}`, since: Date.now(), route: `campaign/${asset}`, instructions });
  }
}

const unclaimedOf = ({ gift, open, series }: Issue): bigint =>
  shareOf(gift) * BigInt(open.length * (series === 'link' ? gift.shares_left : 1));

/** What taking everything back returns to the stock. A gift card that a till has sold belongs to its buyer. */
export const recoverableOf = (campaign: Campaign, issues: Issue[]): bigint =>
  campaign.kind === 'card' ? sum(issues.map(unclaimedOf)) : campaign.offered;

/** The gifts that `recoverableOf` counts, including those made elsewhere, whose secrets the desk cannot derive. */
export async function allOpenKeys(shop: Shop, campaign: Campaign, issues: Issue[]): Promise<string[]> {
  const known = issues.flatMap(({ open }) => open.map(({ key }) => key));
  if (sum(issues.map(unclaimedOf)) === recoverableOf(campaign, issues)) return known;
  return [...known, ...(await otherGifts(shop, campaign, issues)).map(({ gift }) => gift)];
}

/** The campaign's open gifts that tills and other or earlier keys have made. */
export async function otherGifts(shop: Shop, campaign: Campaign, issues: Issue[]): Promise<Api['Gift'][]> {
  const known = new Set(issues.flatMap(({ open }) => open.map(({ key }) => key)));
  const gifts: Api['Gift'][] = [];
  for (const key of (await loadOpenGifts(shop)).keys()) {
    const gift = known.has(key) ? undefined : await findGift(key);
    if (gift?.asset === campaign.asset) gifts.push(gift);
  }
  return gifts;
}
