// Share links and printed codes. Each is a gift whose secret derives from the shop's key and a serial number, so any
// device with that key finds them again by counting up until the ledger has no such gift.
import type { Api, Instruction } from '@syndic/sdk';
import { collect, DAY, sum } from '../cashier/takings.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import type { Campaign } from './campaigns.ts';
import { apply, type Shop } from './session.ts';

export const SHARES_MAX = 100;
/** The codes of a batch are made by one transaction, so a batch is either complete or absent. */
export const BATCH_SIZE = 60;
/**
 * Counting restarts in each period, and a gift lasts at most one period. The ledger remembers a gift for longer than
 * that, so the two latest periods hold every open gift, and neither has a gap at which counting would stop.
 */
const PERIOD = 365 * DAY;

export type Series = 'link' | 'sheet';

/** A share link, or a batch of printed codes. */
export interface Serial {
  series: Series;
  period: number;
  number: number;
}

export interface Issue extends Serial {
  /** The link's gift, or that of the batch's first code. */
  gift: Api['Gift'];
  /** The secrets that can still be claimed, by their position in the batch. */
  open: { position: number; secret: Uint8Array; key: string }[];
}

export const serialText = ({ period, number }: Serial): string => `${period}-${number}`;

export function readSerial(series: Series, text: string): Serial | undefined {
  const [, period, number] = /^(\d{1,4})-(\d{1,6})$/.exec(text) ?? [];
  return period && number ? { series, period: Number(period), number: Number(number) } : undefined;
}

export function secretOf(shop: Shop, asset: string, { series, period, number }: Serial, position = 0): Uint8Array {
  return shop.derive(`campaign ${series}`, asset, period, number, position);
}

export const findGift = (gift: string) => ledger.find('/v1/gifts/{gift}', { path: { gift } });
const currentPeriod = (): number => Math.floor(ledgerNow() / PERIOD);
export const firstSerial = (series: Series): Serial => ({ series, period: currentPeriod(), number: 1 });

async function walk(shop: Shop, asset: string, series: Series, period: number): Promise<Omit<Issue, 'open'>[]> {
  const found = [];
  for (let number = 1; ; number++) {
    const serial = { series, period, number };
    const gift = await findGift(publicKeyOf(secretOf(shop, asset, serial)));
    if (!gift) return found;
    found.push({ ...serial, gift });
  }
}

export async function nextSerial(shop: Shop, asset: string, series: Series): Promise<Serial> {
  const first = firstSerial(series);
  return { ...first, number: (await walk(shop, asset, series, first.period)).length + 1 };
}

/** The keys of all of the account's gifts that still reserve something. */
async function loadOpenGifts({ account, client }: Shop): Promise<Set<string>> {
  const all = await collect(client.list('/v1/reservations', 'reservations', { query: { account } }));
  return new Set(all.flatMap(({ release }) => (release.kind === 'gift-return' && release.gift ? [release.gift] : [])));
}

/** The campaign's links and batches, oldest first. */
export async function loadIssues(shop: Shop, asset: string): Promise<Issue[]> {
  const periods = [currentPeriod() - 1, currentPeriod()];
  const walks = (['link', 'sheet'] as const).flatMap((series) =>
    periods.map((each) => walk(shop, asset, series, each)),
  );
  const found = (await Promise.all(walks)).flat();
  const openGifts = await loadOpenGifts(shop);
  return found.map((issue) => {
    const codes = Array.from({ length: issue.series === 'link' ? 1 : BATCH_SIZE }, (_, position) => {
      const secret = secretOf(shop, asset, issue, position);
      return { position, secret, key: publicKeyOf(secret) };
    });
    const isLive = Number(issue.gift.until) > ledgerNow();
    return { ...issue, open: codes.filter(({ key }) => isLive && openGifts.has(key)) };
  });
}

/** What one customer gets from a gift. */
export const shareOf = (gift: Api['Gift']): bigint => BigInt(gift.amount) / BigInt(gift.shares);

export interface Handout {
  asset: string;
  /** The end of the campaign, if it has one. */
  until?: string;
  each: bigint;
  /** The number of customers who can claim the link, or of codes in the batch. */
  count: number;
  note: string;
}

export function handoutInstructions(shop: Shop, serial: Serial, { asset, until, each, count, note }: Handout) {
  const deadline = BigInt(Math.min(Number(until ?? Infinity), ledgerNow() + PERIOD));
  const gift = (position: number, shares: number): Instruction => ({
    type: 'GiftCreate',
    from: shop.account,
    asset,
    amount: each * BigInt(shares),
    shares,
    division: 'Equal',
    key: publicKeyOf(secretOf(shop, asset, serial, position)),
    until: deadline,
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

/** Every open gift of the campaign, including those made elsewhere, whose secrets the desk cannot derive. */
export async function allOpenKeys(shop: Shop, campaign: Campaign, issues: Issue[]): Promise<string[]> {
  const known = issues.flatMap(({ open }) => open.map(({ key }) => key));
  const unclaimed = ({ gift, open, series }: Issue): bigint =>
    shareOf(gift) * BigInt(open.length * (series === 'link' ? gift.shares_left : 1));
  if (sum(issues.map(unclaimed)) === campaign.offered) return known;
  const keys = [...known];
  for (const key of await loadOpenGifts(shop)) {
    if (!known.includes(key) && (await findGift(key))?.asset === campaign.asset) keys.push(key);
  }
  return keys;
}
