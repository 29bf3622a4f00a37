// What has become of a sold gift card. Before protocol 5, and for a voucher with limits, the card is a gift link.
import type { Api, Instruction } from '@syndic/sdk';
import { cancelCard, type Card, findCard } from '../shared/cards.ts';
import { instructionsOf } from '../shared/instructions.ts';
import { ledger } from '../shared/ledger.ts';
import { loadCardHistory } from './card-history.ts';
import type { SoldCard } from './sale.ts';
import type { Till } from './session.ts';
import { collect, loadBookings, type Reader } from './takings.ts';

export const hasPrintedCards = async (): Promise<boolean> => (await ledger.status()).protocol.in_force >= 5;

export const suitsPrintedCards = ({ per_holder, passes }: Api['VoucherTerms']): boolean =>
  per_holder === undefined && passes === undefined;

export interface CardStanding extends SoldCard {
  /** `used` includes a card that is partly spent or in a wallet. The ledger has forgotten an `unknown` one. */
  status: 'unused' | 'used' | 'cancelled' | 'lapsed' | 'unknown';
  /** The card, or its newest replacement. Absent for the link of a voucher with limits. */
  current?: Card;
  until?: string;
}

export const cardsOfSale = ({ account, client }: Reader, sale: string, from: number): Promise<Card[]> =>
  collect(client.list('/v1/cards', 'cards', { query: { account, sale, from: String(from) } }));

async function newestOf(shop: Reader, card: Card): Promise<Card> {
  const read = (key: string): Promise<Card> => ledger.get('/v1/cards/{card}', { path: { card: key } });
  if (card.replaced_by) return read(card.replaced_by);
  if (!card.is_link || card.status === 'active' || card.status === 'moved') return card;
  // A link's state does not say when it ended, and after its deadline not even how.
  const { cancellations, lacksContent, missingThrough } = await loadCardHistory(shop, Number(card.created));
  const ending = cancellations.find((each) => each.card === card.card);
  if (ending?.replacement) return newestOf(shop, await read(ending.replacement));
  const mayBePaidOut = ending
    ? ending.isForCash || Number(ending.time) < Number(card.until)
    : lacksContent || missingThrough !== undefined;
  return mayBePaidOut ? { ...card, status: 'cancelled', ended: ending?.time } : card;
}

function statusOf({ status, amount, left }: Card): CardStanding['status'] {
  if (status === 'cancelled') return status;
  if (left !== amount) return 'used';
  return status === 'active' ? 'unused' : status === 'expired' ? 'lapsed' : 'used';
}

export async function loadCard(shop: Reader, sold: SoldCard): Promise<CardStanding> {
  const card = await findCard(sold.gift);
  if (card) {
    const current = await newestOf(shop, card);
    return { ...sold, status: statusOf(current), current, until: current.until };
  }
  const gift = await ledger.find('/v1/gifts/{gift}', { path: { gift: sold.gift } });
  if (!gift) return { ...sold, status: 'unknown' };
  const status = gift.claimed.length > 0 ? 'used' : gift.status === 'open' ? 'unused' : 'lapsed';
  return { ...sold, status, until: gift.until };
}

/**
 * Whether one of the shop's printed cards made this payment and was cancelled since, so that the ledger refuses a
 * refund. Only the payment's transaction names the card.
 */
export async function isOfCancelledCard(shop: Reader, code: string): Promise<boolean> {
  const shown = await ledger.find('/v1/shown/{code}', { path: { code } });
  if (shown?.status !== 'redeemed' || shown.from !== shop.account) return false;
  const bookings = await loadBookings(shop, { asset: shown.asset, from: Number(shown.redeemed_at) });
  for (const { payment } of bookings.filter(({ time }) => time === shown.redeemed_at)) {
    const path = { transaction: payment.slice(0, 64) };
    const found = await shop.client.find('/v1/transactions/{transaction}', { path });
    const steps = instructionsOf<{ kind: string; code?: string; card?: string }>(found?.content);
    const key = steps.find((step) => step.kind === 'card-pay' && step.code === code)?.card;
    const card = key === undefined ? undefined : await findCard(key);
    if (card) return (await newestOf(shop, card)).status === 'cancelled';
  }
  return false;
}

export const isEnded = ({ status }: CardStanding): boolean => status === 'cancelled' || status === 'lapsed';
export const isLink = ({ current }: CardStanding): boolean => current?.is_link ?? true;

/** The ledger refuses it if the card was used after it was read. */
export const cancellation = ({ current, gift }: CardStanding): Instruction =>
  current ? cancelCard(current) : { type: 'GiftReturn', gift };

export const canCancel = ({ cardSigner }: Till, card: CardStanding): boolean =>
  cardSigner !== undefined && (isLink(card) || card.current?.till === cardSigner.publicKey);
