// Ties sold gift cards to their sale on the ledger, so that no refund, at a till or in the desk, leaves one unpaid.
import type { Api } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { instructionsOf } from '../shared/instructions.ts';
import { ledger } from '../shared/ledger.ts';
import { loadVouchers } from './currencies.ts';
import type { SoldCard } from './sale.ts';
import { type CardStanding, loadCard, refundableOf } from './standing.ts';
import { collect, DAY, isReceived, loadBookings, type Payment, type Reader, saleNumberOf, sum } from './takings.ts';

const t = defineMessages(
  {
    unchecked: 'Nothing was refunded: this service cannot tell whether a gift card of this sale was claimed.',
    claimed: (most: string) => `A gift card of this sale was claimed, so at most ${most} can be refunded.`,
    partly: (most: string, all: string) =>
      `This sale paid for a gift card. Refund at most ${most}, or exactly ${all}, which cancels the card.`,
    split: 'This sale’s gift card was also paid in another way. Void the sale at the till that made it.',
    cancels: (value: string) => `This refund cancels the sale’s unclaimed gift cards, worth ${value}.`,
  },
  {
    unchecked: '本次未退款：该服务无法核对本单的礼品卡是否已被领取。',
    claimed: (most) => `本单的礼品卡已被领取，最多可退 ${most}。`,
    partly: (most, all) => `本单含礼品卡。最多可退 ${most}；或退款 ${all}，同时作废礼品卡。`,
    split: '本单的礼品卡还使用了其他支付方式，请在原收银台作废本单。',
    cancels: (value) => `本次退款将同时作废本单未领取的礼品卡，价值 ${value}。`,
  },
);

const READS_AT_ONCE = 20;
/** A block's time can be behind the till's clock. */
const CLOCK_MARGIN = 10 * 60_000;

/** The note of a sold card's gift. It includes the time, because a typed sale number can be used again. */
export const cardNote = (number: string, now: number): string =>
  `${number} · ${new Date(now).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

function isOfSale({ note = '' }: Api['Gift'], number: string, paidAt: number): boolean {
  const [, noted, day, time] = /^(.*) · (\S+) (\S+) UTC$/.exec(note) ?? [];
  const age = paidAt - Date.parse(`${day}T${time}Z`);
  return noted === number && age > -CLOCK_MARGIN && age < DAY;
}

async function readEach<T, R>(items: T[], read: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  for (let start = 0; start < items.length; start += READS_AT_ONCE) {
    results.push(...(await Promise.all(items.slice(start, start + READS_AT_ONCE).map(read))));
  }
  return results;
}

async function giftsClaimedBy({ client }: Reader, { payment }: Payment): Promise<string[]> {
  const path = { transaction: payment.slice(0, 64) };
  const { content } = await client.get('/v1/transactions/{transaction}', { path });
  if (!content) throw new UserError(t.unchecked);
  const instructions = instructionsOf<{ kind: string; gift?: string }>(content);
  return instructions.flatMap(({ kind, gift }) => (kind === 'gift-claim' && gift ? [gift] : []));
}

/** Open gifts are read before claims, so that a card that is claimed in between is still found. */
async function findCards(shop: Reader, number: string, payment: Payment): Promise<SoldCard[]> {
  const { account, client } = shop;
  const from = Number(payment.time);
  const assets = (await loadVouchers())
    .filter(({ terms }) => terms.worth === undefined && terms.fund === account && terms.currency === payment.asset)
    .map(({ asset }) => asset);
  if (assets.length === 0) return [];
  const reservations = await collect(client.list('/v1/reservations', 'reservations', { query: { account } }));
  const open = reservations.flatMap(({ release }) => (release.kind === 'gift-return' && release.gift) || []);
  const bookings = (await readEach(assets, (asset) => loadBookings(shop, { asset, from }))).flat();
  const debits = bookings.filter(({ direction, kind }) => direction === 'debit' && kind !== 'transfer');
  const keys = new Set([...open, ...(await readEach(debits, (debit) => giftsClaimedBy(shop, debit))).flat()]);
  const gifts = await readEach([...keys], (gift) => ledger.find('/v1/gifts/{gift}', { path: { gift } }));
  return gifts.flatMap((each) =>
    each?.from === account && assets.includes(each.asset) && isOfSale(each, number, from)
      ? [{ asset: each.asset, name: each.asset_name, amount: each.amount, gift: each.gift, nonce: '' }]
      : [],
  );
}

/** A sale's gift cards, and the money that pays for them. */
export interface CardCover {
  cards: CardStanding[];
  paid: bigint;
  /** `paid`, less the refunds so far. */
  left: bigint;
}

/** What the ledger alone knows about the sale of a wallet payment. */
export async function loadCardCover(shop: Reader, payment: Payment): Promise<CardCover> {
  const number = saleNumberOf(payment);
  const cards = number === undefined ? [] : await findCards(shop, number, payment);
  if (cards.length === 0) return { cards: [], paid: 0n, left: 0n };
  const time = Number(payment.time);
  const bookings = await loadBookings(shop, { asset: payment.asset, from: time - DAY });
  const payments = bookings.filter(
    (each) => isReceived(each) && saleNumberOf(each) === number && Number(each.time) < time + DAY,
  );
  return {
    cards: await Promise.all(cards.map(loadCard)),
    paid: sum(payments.map(({ amount }) => amount)),
    left: sum(payments.map((each) => refundableOf(each, bookings).left)),
  };
}

const valueOf = (cards: SoldCard[]): bigint => sum(cards.map(({ amount }) => amount));

/** The cards that a refund must cancel in its transaction, or why the amount cannot be refunded. */
export function planCards(
  { cards, paid, left }: CardCover,
  amount: bigint,
  unit: Unit,
): { cancel: SoldCard[]; notice?: string; obstacle?: string } {
  const open = cards.filter(({ status }) => status === 'open');
  const claimed = valueOf(cards.filter(({ status }) => status === 'claimed' || status === 'unknown'));
  const all = left - claimed;
  const free = all - valueOf(open);
  if (amount <= free || (open.length === 0 && claimed === 0n)) return { cancel: [] };
  const text = (most: bigint): string => money(most > 0n ? most : 0n, unit);
  if (paid < claimed + valueOf(open)) return { cancel: [], obstacle: t.split };
  if (amount === all) return { cancel: open, notice: t.cancels(text(valueOf(open))) };
  return { cancel: [], obstacle: amount > all ? t.claimed(text(all)) : t.partly(text(free), text(all)) };
}
