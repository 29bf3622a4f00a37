// Finds a sale's gift links that the node does not list: claimed and cancelled ones, and those with limits.
import type { Api } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { instructionsOf } from '../shared/instructions.ts';
import { ledger } from '../shared/ledger.ts';
import { loadCardHistory } from './card-history.ts';
import { suitsPrintedCards } from './card-standing.ts';
import { collect, loadBookings, type Payment, type Reader } from './takings.ts';

const t = defineMessages(
  {
    unchecked: 'Nothing was refunded: this service cannot tell whether a gift card of this sale was used or paid out.',
  },
  { unchecked: '本次未退款：该服务无法核对本单的礼品卡是否已使用或已退款。' },
);

const READS_AT_ONCE = 20;

/** The note of a sold card's gift. It includes the time, because a typed sale number can be used again. */
export const cardNote = (number: string, now: number): string =>
  `${number} · ${new Date(now).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

export function readCardNote(note = ''): { sale?: string; created: number } {
  const [, sale, day, time] = /^(.*) · (\S+) (\S+) UTC$/.exec(note) ?? [];
  return { sale, created: Date.parse(`${day}T${time}Z`) };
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

/** Open gifts are read first, so that a card that ends in between is still found. */
export async function unlistedLinks(
  shop: Reader,
  vouchers: Api['VoucherCard'][],
  paid: Payment,
): Promise<Api['Gift'][]> {
  const { account, client } = shop;
  const from = Number(paid.time);
  const assets = vouchers.map(({ asset }) => asset);
  const reservations = vouchers.every(({ terms }) => suitsPrintedCards(terms))
    ? []
    : await collect(client.list('/v1/reservations', 'reservations', { query: { account } }));
  const open = reservations.flatMap(({ release }) => (release.kind === 'gift-return' && release.gift) || []);
  const debits = (await readEach(assets, (asset) => loadBookings(shop, { asset, from })))
    .flat()
    .filter(({ direction, kind, counterparty }) => direction === 'debit' && kind !== 'transfer' && counterparty);
  const { cancellations, lacksContent, missingThrough } = await loadCardHistory(shop, from);
  if (lacksContent || Number(missingThrough) >= Number(paid.height)) throw new UserError(t.unchecked);
  const ended = cancellations.map(({ card }) => card);
  const keys = new Set([...open, ...ended, ...(await readEach(debits, (debit) => giftsClaimedBy(shop, debit))).flat()]);
  const gifts = await readEach([...keys], (gift) => ledger.find('/v1/gifts/{gift}', { path: { gift } }));
  return gifts.flatMap((each) => (each?.from === account && assets.includes(each.asset) ? [each] : []));
}
