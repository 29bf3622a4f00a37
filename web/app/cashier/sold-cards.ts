// Ties sold gift cards to their sale, so that no refund, at a till or in the desk, leaves one unpaid or pays it twice.
import { idempotencyKey, type Instruction } from '@syndic/sdk';
import { errorCode, UserError } from '../shared/errors.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { cardsOfSale, type CardStanding, loadCard } from './card-standing.ts';
import { loadOwnVouchers } from './catalogue.ts';
import { loadBalances } from './currencies.ts';
import { COUNTER_TENDERS, counterPaid, counterRest, type SaleRecord } from './journal.ts';
import { type SoldCard, tagIn } from './sale.ts';
import { readCardNote, unlistedLinks } from './sold-links.ts';
import { type Refundable, refundableOf, type Standing } from './standing.ts';
import { DAY, isReceived, loadBookings, type Payment, type Reader, saleNumberOf, sum } from './takings.ts';
import { loadTillRecords, salesIn } from './till-records.ts';

const t = defineMessages(
  {
    changed: 'This sale was just refunded elsewhere. Close this and open the sale again.',
    claimed:
      'Nothing was changed: this sale was just refunded elsewhere. Open the sale again. ' +
      'If this repeats, reload its till, which has an interrupted refund.',
    used: (most: string) => `A gift card of this sale was used or paid out, so at most ${most} can be refunded.`,
    partly: (most: string, all: string) =>
      `This sale paid for a gift card. Refund at most ${most}, or exactly ${all}, which cancels the card.`,
    split: (most: string) =>
      `This sale paid for a gift card in several parts. Refund at most ${most} of this payment. ` +
      'Under Returns at its till, refund goods from its cash or another payment, or void the sale.',
    stays: (value: string) => `Gift cards worth ${value} stay valid. This refund is not for them.`,
    atLeast: (value: string) => `Refund at least ${value}, the value of the returned cards.`,
    cancels: (value: string) => `This refund cancels the sale’s unused gift cards, worth ${value}.`,
  },
  {
    changed: '本单刚刚已在别处退款，请关闭后重新打开订单。',
    claimed: '本单刚刚已在别处退款，本次操作未执行。请重新打开订单；如仍有此提示，请刷新原收银台，完成中断的退款。',
    used: (most) => `本单的礼品卡已使用或已退款，最多可退 ${most}。`,
    partly: (most, all) => `本单含礼品卡。最多可退 ${most}；或退款 ${all}，同时作废礼品卡。`,
    split: (most) => `本单含礼品卡，且为组合支付。这一笔最多可退 ${most}；可在原收银台的“退货”中从现金等其他款项退款，或作废本单。`,
    stays: (value) => `价值 ${value} 的礼品卡仍然有效，本次退款不含这些卡。`,
    atLeast: (value) => `退款不能少于所退礼品卡的价值 ${value}。`,
    cancels: (value) => `本次退款将同时作废本单未使用的礼品卡，价值 ${value}。`,
  },
);

/** A link's note has the till's time, which can be ahead of the block's. */
const CLOCK_MARGIN = 10 * 60_000;

async function findCards(shop: Reader, number: string, payment: Payment): Promise<SoldCard[]> {
  const vouchers = (await loadOwnVouchers(shop, await loadBalances(shop))).filter(
    ({ terms }) => terms.worth === undefined && terms.currency === payment.asset,
  );
  if (vouchers.length === 0) return [];
  const paidAt = Number(payment.time);
  // A number without a tag can be used again after a day.
  const from = tagIn(number) ? 0 : paidAt - DAY;
  const isOfSale = (created: number): boolean => created >= from && created < paidAt + CLOCK_MARGIN;
  const listed = (await cardsOfSale(shop, number, from)).filter(
    (card) => card.currency === payment.asset && !card.replaces && isOfSale(Number(card.created)),
  );
  const cards = new Map(listed.map(({ card: gift, asset, name, amount }) => [gift, { gift, asset, name, amount }]));
  for (const { gift, asset, asset_name: name, amount, note } of await unlistedLinks(shop, vouchers, payment)) {
    const { sale, created } = readCardNote(note);
    if (sale === number && isOfSale(created)) cards.set(gift, { gift, asset, name, amount });
  }
  return [...cards.values()];
}

/** A sale's gift cards, and the money that pays for them. */
export interface CardCover {
  unused: CardStanding[];
  /** The value that customers have had from the other cards, for which the shop keeps the money. */
  kept: bigint;
  paid: bigint;
  /** `paid`, less the refunds so far. */
  left: bigint;
  isSplit?: boolean;
  /** Idempotency keys that name the refunds so far: those by wallet, and all if the till's record is known. */
  keys?: { wallet: string; all?: string };
}

export const NO_CARDS: CardCover = { unused: [], kept: 0n, paid: 0n, left: 0n };

export const valueOf = (cards: SoldCard[]): bigint => sum(cards.map(({ amount }) => amount));

/** A card that was cancelled without a refund of its sale counts as paid out, as the desk does in cash. */
function divide(cards: CardStanding[], payments: Refundable[], isRefunded: (card: CardStanding) => boolean) {
  const refundTimes = payments.flatMap(({ refundedAt = [] }) => refundedAt);
  const keptOf = (card: CardStanding): bigint => {
    const { status, current, amount } = card;
    if (status === 'unused' || status === 'lapsed') return 0n;
    if (status !== 'cancelled' || !current) return BigInt(amount);
    const hasRefund = refundTimes.some((time) => time === current.ended);
    return BigInt(amount) - (hasRefund || isRefunded(card) ? BigInt(current.left) : 0n);
  };
  return { unused: cards.filter(({ status }) => status === 'unused'), kept: sum(cards.map(keptOf)) };
}

function keysOf(payments: Refundable[], record?: SaleRecord): CardCover['keys'] {
  const [first] = payments.map(({ payment }) => payment.payment).sort();
  // Without a wallet payment, the versions of the till's record already order the refunds.
  if (first === undefined) return undefined;
  const wallet = `sale-refund:${first.slice(-32)}:${payments.flatMap(({ counted }) => counted).length}`;
  return { wallet, all: record && `${wallet}:${record.refunds.length}` };
}

/**
 * The keys that a refund claims, so that of two refunds that count on each other's payment only one applies.
 * A wallet refund that does not know the till's record counts on no cash, and so needs no order with cash refunds.
 */
export function refundKeys({ isSplit, keys, unused, kept }: CardCover, cancel: CardStanding[], tender: string): string[] {
  if (!isSplit || !keys || (kept === 0n && cancel.length === unused.length)) return [];
  return [...(tender === 'wallet' ? [keys.wallet] : []), ...(keys.all ? [keys.all] : [])];
}

export const claimsOf = (shop: string, keys: string[]): Instruction[] =>
  keys.map((key) => idempotencyKey({ by: shop, key }));

export const explainClaim = (error: unknown): unknown =>
  errorCode(error)?.startsWith('idempotency_key_') ? new UserError(t.claimed) : error;

/** The bank's copy of the sale, which has every counter refund before its cash is handed back. */
async function findRecord(shop: Reader, sold: SoldCard[], from: number): Promise<SaleRecord | undefined> {
  const { records, isPartial } = await loadTillRecords(shop, from);
  return salesIn(isPartial ? [] : records)
    .map(({ record }) => record)
    .filter(({ sale }) => sale.step.name === 'paid')
    .filter(({ sale }) => sale.cards.some((card) => sold.some(({ gift }) => gift === card.gift)))
    .sort((left, right) => right.refunds.length - left.refunds.length)[0];
}

/** For a wallet refund. If the till's record cannot be read, the wallet payments alone must cover the cards. */
export async function loadCardCover(shop: Reader, payment: Payment): Promise<CardCover> {
  const number = saleNumberOf(payment);
  const sold = number === undefined ? [] : await findCards(shop, number, payment);
  if (sold.length === 0) return NO_CARDS;
  const time = Number(payment.time);
  const found = await Promise.all(sold.map((card) => loadCard(shop, card)));
  // A link and its replacement are one card.
  const cards = [...new Map(found.map((card) => [card.current?.card ?? card.gift, card])).values()];
  const bookings = await loadBookings(shop, { asset: payment.asset, from: time - DAY });
  const payments = bookings
    .filter((each) => isReceived(each) && saleNumberOf(each) === number && Number(each.time) < time + DAY)
    .map((each) => refundableOf(each, bookings));
  const wasRemovedFromBill = ({ current }: CardStanding): boolean => Number(current?.ended) < time;
  const record = await findRecord(shop, sold, time - DAY).catch(() => undefined);
  const atCounter = (part: typeof counterRest): bigint =>
    sum(COUNTER_TENDERS.map((tender) => (record ? part(record, tender) : 0n)));
  return {
    ...divide(cards, payments, (card) => wasRemovedFromBill(card) || card.gift in (record?.cancelledCards ?? {})),
    paid: sum(payments.map((each) => each.payment.amount)) + atCounter(counterPaid),
    left: sum(payments.map(({ left }) => left)) + atCounter(counterRest),
    isSplit: payments.length > 1 || atCounter(counterPaid) > 0n,
    keys: keysOf(payments, record),
  };
}

/** Throws if a split sale was refunded since the sheet opened, also by a program that claims no key. */
export async function checkCover(shown: CardCover | undefined, load: () => Promise<CardCover>): Promise<void> {
  if (shown?.isSplit && (await load()).left < shown.left) throw new UserError(t.changed);
}

/** For the till that made the sale, which also knows what was paid at the counter. */
export function coverOf(record: SaleRecord, standing: Standing): CardCover {
  const { sale, cancelledCards = {} } = record;
  const payments = standing.payments.flatMap((each) => each ?? []);
  return {
    ...divide(standing.cards, payments, ({ gift }) => sale.step.name !== 'paid' || gift in cancelledCards),
    paid: sum(sale.payments.map(({ amount }) => amount)),
    left: sum([...COUNTER_TENDERS.map((tender) => counterRest(record, tender)), ...payments.map(({ left }) => left)]),
    isSplit: sale.payments.length > 1,
    keys: keysOf(payments, record),
  };
}

/**
 * The cards that a refund must cancel in its transaction, or why it cannot be made. `most` is its payment's rest.
 * An amount alone cannot tell a card from goods of the same price, so the user chooses the `returned` cards.
 */
export function planCards(
  { unused, kept, paid, left }: CardCover,
  amount: bigint,
  unit: Unit,
  most: bigint,
  returned: CardStanding[],
): { cancel: CardStanding[]; notice?: string; obstacle?: string } {
  const all = left - kept;
  const back = valueOf(returned);
  const staying = valueOf(unused) - back;
  const free = all - staying;
  if (unused.length === 0 && kept === 0n) return { cancel: [] };
  const text = (value: bigint): string => money(value > 0n ? value : 0n, unit);
  if (amount < back) return { cancel: [], obstacle: t.atLeast(text(back)) };
  if (amount <= free) {
    const notices = [back > 0n && t.cancels(text(back)), staying > 0n && t.stays(text(staying))];
    return { cancel: returned, notice: notices.filter(Boolean).join(' ') };
  }
  if (kept > 0n && amount > all) return { cancel: [], obstacle: t.used(text(all)) };
  if (paid < kept + valueOf(unused) || all > most) return { cancel: [], obstacle: t.split(text(free)) };
  if (amount === all) return { cancel: unused, notice: t.cancels(text(valueOf(unused))) };
  return { cancel: [], obstacle: t.partly(text(free), text(all)) };
}
