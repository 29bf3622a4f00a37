// Reads the shop's gift cards, and refunds or replaces one.
import { type Api, idempotencyKey, type Instruction } from '@syndic/sdk';
import { cashKeyOf, loadCardHistory } from '../cashier/card-history.ts';
import { planReturn } from '../cashier/refund-plan.ts';
import { byteLength, SALE_NUMBER_BYTES_MAX, tagIn } from '../cashier/sale.ts';
import { type Refundable, refundableOf } from '../cashier/standing.ts';
import { collect, DAY, isSalePayment, loadBookings, saleNumberOf } from '../cashier/takings.ts';
import { loadNames, loadTillRecords, salesIn } from '../cashier/till-records.ts';
import { cancelCard, type Card, cardSecretOf, findCard, newCardCode } from '../shared/cards.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { cardText } from './card-words.ts';
import { applyOrPropose, type Shop } from './session.ts';
import { loadMembers } from './staff-keys.ts';

export const cardsOf = ({ account, client }: Shop, filter: { asset?: string; sale?: string; from?: string } = {}) =>
  client.list('/v1/cards', 'cards', { query: { ...filter, account } });

export const cardRoute = (card: string): string => `cards/${card.replace('ed25519:', '')}`;

/** Gives the cards, and a function that names the till that sold one. */
export async function withTillNames(shop: Shop, cards: Card[]): Promise<[Card[], (card: Card) => string]> {
  const keys = (await loadMembers(shop)).flatMap(({ key, cardKey }) => (cardKey ? [key, cardKey] : [key]));
  const tagOn = ({ sale = '' }: Card): string => tagIn(sale) ?? '';
  const names = await loadNames(shop, keys, cards.map(tagOn));
  const nameOf = (card: Card) => keys.find(({ key }) => key === card.till)?.terms.label ?? names[tagOn(card)];
  return [cards, (card) => (card.till ? (nameOf(card) ?? cardText.formerTill) : '')];
}

/** A till issues a card before it is paid for. Only the finished sale's record or a wallet payment shows that it was. */
export async function lacksPayment(shop: Shop, card: Card): Promise<boolean> {
  const sold = (card.replaces ? await findCard(card.replaces) : undefined) ?? card;
  const isNumberUnique = tagIn(sold.sale ?? '') !== undefined;
  if ((!sold.till && !isNumberUnique) || (await findPurchase(shop, card))) return false;
  // A link's replacement is younger than its sale.
  const from = sold.till || sold.is_link ? Number(sold.created) - DAY : 0;
  const { records } = await loadTillRecords(shop, from).catch(() => ({ records: [] }));
  return !salesIn(records).some(
    ({ record: { sale } }) =>
      sale.step.name === 'paid' &&
      sale.cards.some(({ gift }) => gift === sold.card || (!sold.till && sale.number === sold.sale)),
  );
}

export async function wasCancelledForCash(shop: Shop, { card, status, ended, created }: Card): Promise<boolean> {
  if (status !== 'cancelled') return false;
  const { cancellations } = await loadCardHistory(shop, Number(ended ?? created));
  return cancellations.some((each) => each.card === card && each.isForCash);
}

/** Whether the till's record of a card's sale has a payment. A number without a tag may be another sale's too. */
async function isRecordedPayment(shop: Shop, sold: Card, { time, counterparty }: Api['Booking']): Promise<boolean> {
  const { records } = await loadTillRecords(shop, Number(sold.created) - DAY);
  return salesIn(records).some(
    ({ record: { sale } }) =>
      sale.cards.some(({ gift }) => gift === sold.card) &&
      sale.payments.some(({ at, payer }) => at === Number(time) && payer === counterparty),
  );
}

/** The one wallet payment that bought a card, if it can take the card's balance back for certain. */
export async function findPurchase(shop: Shop, card: Card): Promise<Refundable | undefined> {
  const sold = card.replaces ? await findCard(card.replaces) : card;
  if (!sold?.sale || card.left === '0') return undefined;
  const { account, client } = shop;
  const [asset, from] = [card.currency, Number(sold.created)];
  const query = { account, asset, from: sold.created, until: String(from + DAY), limit: 1000 };
  const ofDay = await collect(client.list('/v1/bookings', 'bookings', { query }));
  const [paid, ...others] = ofDay.filter((each) => isSalePayment(each) && saleNumberOf(each) === sold.sale);
  const counterparty = paid?.counterparty;
  if (!paid || !counterparty || others.length > 0) return undefined;
  if (sold.till && !tagIn(sold.sale) && !(await isRecordedPayment(shop, sold, paid))) return undefined;
  // A bank on another ledger could refuse the refund after the card is cancelled.
  if (await isProxyAccount(client, counterparty)) return undefined;
  const payment = { ...paid, unit: { asset, decimals: card.decimals } };
  const found = refundableOf(payment, await loadBookings(shop, { asset, counterparty, from }));
  return found.left >= BigInt(card.left) ? found : undefined;
}

/** Cancels a card. The same transaction returns its balance to the buyer of `purchase`, or notes that cash was paid. */
export function refundCard(shop: Shop, card: Card, purchase: Refundable | undefined, isForCash: boolean) {
  const note = isForCash && !purchase ? [idempotencyKey({ by: shop.account, key: cashKeyOf(card.card) })] : [];
  const refund = async () => (purchase ? planReturn(shop, purchase, BigInt(card.left)) : []);
  return applyOrPropose(shop, {
    id: `cancel-card:${card.card}:${card.left}:${purchase?.payment.payment ?? 'cash'}`,
    since: Date.now(),
    route: cardRoute(card.card),
    instructions: async () => [...note, cancelCard(card), ...(await refund())],
  });
}

// A replacement's code is random, so a stolen key of the shop cannot derive it. This browser keeps it until it is printed.
const CODES = 'merchant.card-code.';
const keyOf = (code: string): string => publicKeyOf(cardSecretOf(code));

export async function unprintedCode(card: string): Promise<{ code: string; forget: () => Promise<void> } | undefined> {
  const found = (await store.entries<string>(CODES)).find(([, code]) => keyOf(code) === card);
  return found && { code: found[1], forget: () => store.remove(found[0]) };
}

function reissue(old: Card, replacement: string): Instruction[] {
  const { card, from, asset, sale: note = '' } = old;
  const left = BigInt(old.left);
  if (!old.is_link) return [{ type: 'Card', value: { type: 'Reissue', card, left, replacement } }];
  const sale = byteLength(note) <= SALE_NUMBER_BYTES_MAX ? note : '';
  return [
    cancelCard(old),
    { type: 'Card', value: { type: 'Issue', card: replacement, from, asset, amount: left, sale } },
  ];
}

/** Gives the new card's route, unless the change waits for another signer. */
export async function replaceCard(shop: Shop, card: Card): Promise<string | undefined> {
  const replacement = keyOf(await store.update<string>(CODES + card.card, (code) => code ?? newCardCode()));
  const route = cardRoute(replacement);
  const id = `replace-card:${replacement}:${card.left}`;
  const state = await applyOrPropose(shop, { id, since: Date.now(), route, instructions: reissue(card, replacement) });
  return state === 'applied' ? route : undefined;
}
