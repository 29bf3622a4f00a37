// Joins the bookings that are one event for a customer: a sale with its points, a refund, or a trade.
import type { Unit } from '../shared/format.ts';
import { cached } from '../shared/ledger.ts';
import { type Part, removalsIn } from '../shared/payment-parts.ts';
import type { Bill } from '../shared/ui/payment-parts.tsx';
import { type Entry, transactionOf } from './activity-entries.ts';
import { isCounted } from './assets.ts';
import { billOf, pointsPart, sumOfParts, totalNamedBy } from './bill.ts';
import { HOUR, type Session } from './context.ts';
import { worthWhenPaid } from './customer-points.ts';

export interface Item {
  kind: string;
  /** In the order in which they were booked. */
  entries: Entry[];
  /** The entry that stands for the others: the money, if there is any. */
  main: Entry;
  shop: string | undefined;
  sale: string | undefined;
  /** The points that the shop has sent for the sale. */
  award?: Entry;
  /** Absent for a single transfer, and if the node cannot say what every part paid. */
  bill?: Bill;
  /** What the wallet paid of the bill, or got back of it. */
  paid?: bigint;
}

const REFUNDS = ['return', 'refund', 'voucher-reverse', 'card-refund'];
const TRADES = /^(offer|auction|settlement-convert)/;

const isDebit = ({ booking }: Entry): boolean => booking.direction === 'debit';
const isPayment = (entry: Entry): boolean =>
  isDebit(entry) && !entry.leaves && ['transfer', 'request-pay', 'voucher-accept'].includes(entry.kind);

/** A payment code marks its transfer with 32 hexadecimal digits, and a till puts the sale number into the note. */
export const isOfCode = (entry: Entry): boolean =>
  isPayment(entry) && entry.shop !== undefined && /^[0-9a-f]{32}$/.test(entry.booking.end_to_end_id ?? '');

const numbersOf = ({ accept, booking }: Entry): string[] =>
  (accept ? [accept.sale] : [booking.remittance, booking.end_to_end_id]).flatMap((number) => number || []);

const isTender = ({ accept, sum }: Entry): boolean => accept !== undefined || sum.of.kind === 'points';

/** Two transfers of money stay two rows, whatever their notes say. */
function isSameSale(one: Entry, other: Entry): boolean {
  if (!isPayment(one) || !isPayment(other) || one.party !== other.party) return false;
  if (transactionOf(one) === transactionOf(other)) return isTender(one) || isTender(other);
  // A till can redeem a voucher first, and take the rest with another code.
  const isClose = Math.abs(Number(one.booking.time) - Number(other.booking.time)) < HOUR;
  const isRedeemed = (one.accept ?? other.accept) !== undefined;
  return isClose && isRedeemed && numbersOf(one).some((number) => numbersOf(other).includes(number));
}

function isSameEvent(one: Entry, other: Entry): boolean {
  if (isSameSale(one, other)) return true;
  if (one.booking.payment === other.booking.payment && TRADES.test(one.kind)) return true;
  const isBack = (entry: Entry): boolean => REFUNDS.includes(entry.kind);
  const areCredits = !isDebit(one) && !isDebit(other) && transactionOf(one) === transactionOf(other);
  return areCredits && (isBack(one) || isBack(other)) && [one, other].some(({ sum }) => sum.of.kind !== 'currency');
}

const rankOf = ({ sum }: Entry): number => ['points', 'currency'].indexOf(sum.of.kind);

function kindOf(entries: Entry[], main: Entry): string {
  if (entries.length === 1) return main.kind;
  if (isPayment(main)) return 'transfer';
  if (!TRADES.test(main.kind)) return 'refund';
  const isPriced = main.kind.startsWith('offer') && entries.some((entry) => rankOf(entry) < rankOf(main));
  return isPriced ? (isDebit(main) ? 'bought' : 'sold') : main.kind;
}

function itemOf(entries: Entry[]): Item {
  const main = entries.reduce((best, entry) => (rankOf(entry) > rankOf(best) ? entry : best));
  const redeemedIn = entries.find(({ accept }) => accept?.sale)?.accept?.sale;
  const sale = (isOfCode(main) ? main.booking.remittance : undefined) ?? redeemedIn;
  return { kind: kindOf(entries, main), entries, main, shop: entries.find(({ shop }) => shop)?.shop, sale };
}

/** `entries` and the result are newest first. */
function groupsOf(entries: Entry[]): Entry[][] {
  let groups: Entry[][] = [];
  for (const entry of [...entries].reverse()) {
    const joined = groups.filter((group) => group.some((other) => isSameEvent(entry, other)));
    groups = [[...[...joined].reverse().flat(), entry], ...groups.filter((group) => !joined.includes(group))];
  }
  return groups;
}

const isReturnOf = (part: Entry, { givesBack, sum }: Entry): boolean =>
  givesBack !== undefined && givesBack === part.accept?.code && sum.of.asset === part.sum.of.asset;

/** Leaves out the redemptions that a till took off an open bill, and their returns. A gift card can stay in part. */
function withoutRemovals(entries: Entry[]): Entry[] {
  const inOrder = [...entries].reverse();
  const removals = groupsOf(entries.filter(isPayment)).flatMap((parts) =>
    removalsIn(
      inOrder,
      (entry) => parts.includes(entry),
      (entry) => parts.some((part) => isReturnOf(part, entry)),
    ),
  );
  return entries.flatMap((entry) => {
    if (removals.includes(entry)) return [];
    const own = removals.filter((removal) => isReturnOf(entry, removal));
    if (own.length === 0) return entry;
    const amount = own.reduce((left, { sum }) => left - sum.amount, entry.sum.amount);
    return amount > 0n ? { ...entry, sum: { ...entry.sum, amount } } : [];
  });
}

/** An award names its sale by number. It keeps a row of its own unless exactly one loaded sale has that number. */
function withAwards(items: Item[]): Item[] {
  return items.filter(({ kind, main: award }) => {
    const { remittance: number } = award.booking;
    if (kind !== 'award' || isDebit(award) || number === undefined) return true;
    const isIts = (entry: Entry) => isPayment(entry) && entry.party === award.party && numbersOf(entry).includes(number);
    const [sale, other] = items.filter(({ entries }) => entries.some(isIts));
    if (!sale || other || sale.award) return true;
    sale.award = award;
    return false;
  });
}

const redeemed = new Map<string, Promise<string | undefined>>();

/** `payment` is the entry itself, or the one that it gives back. */
async function partOf(session: Session, entry: Entry, payment: Entry): Promise<[Part, string] | undefined> {
  const { sum, booking } = entry;
  const code = payment.accept?.code ?? '';
  const { name, kind, asset, voucher } = sum.of;
  if (kind === 'points') {
    const worth = await worthWhenPaid(session, { ...booking, time: payment.booking.time });
    return worth && [pointsPart(sum, worth), worth.of.asset];
  }
  if (!voucher) return [{ amount: booking.amount }, asset];
  const load = async () => (await session.client.find('/v1/shown/{code}', { path: { code } }))?.paid;
  // A refund lowers what the ledger says that a gift card has paid. The booking stays.
  const amount = isCounted(sum.of) ? code && (await cached(redeemed, code, load)) : String(sum.amount);
  return amount ? [{ name, amount }, voucher.currency.asset] : undefined;
}

/** Without a part's amount this is undefined, and the receipt lists what was booked. */
async function partsOf(session: Session, entries: Entry[], payments: (Entry | undefined)[] = entries) {
  const found = await Promise.all(
    entries.map(async (entry, index) => {
      const payment = payments[index];
      return payment && partOf(session, entry, payment).catch(() => undefined);
    }),
  );
  const unit = entries.map(({ sum: { of } }): Unit => of.voucher?.currency ?? of).find(({ kind }) => kind !== 'points');
  const parts = found.flatMap((each) => (each && each[1] === unit?.asset ? [each[0]] : []));
  return unit && parts.length === entries.length ? { parts, unit } : undefined;
}

/** A refund takes its sale number, and the worth of its parts, from its payment if that is loaded. */
async function withRefunded(session: Session, item: Item, items: Item[]): Promise<Item> {
  const debits = items.flatMap(({ entries }) => entries).filter(isPayment);
  const payments = item.entries.map((entry) =>
    debits.find((debit) => isReturnOf(debit, entry) || debit.booking.payment === entry.booking.returns),
  );
  const sale = items.find(({ entries }) => entries.some((entry) => payments.includes(entry)))?.sale;
  const found = item.entries.length > 1 ? await partsOf(session, item.entries, payments) : undefined;
  if (!found) return { ...item, sale };
  return { ...item, sale, bill: billOf(found.parts, found.unit, []), paid: sumOfParts(found.parts) };
}

async function withBill(session: Session, item: Item, all: Entry[]): Promise<Item> {
  const { entries, main } = item;
  if (!isPayment(main) || (entries.length === 1 && !main.accept)) return item;
  const found = await partsOf(session, entries);
  if (!found) return item;
  const { parts, unit } = found;
  const paid = sumOfParts(parts);
  const totals = entries.flatMap((entry) => {
    // The parts of a request pay all of it.
    if (entry.kind === 'request-pay') return paid;
    // A voucher that went back before the bill was paid may have made way for another total.
    const isBack = all.some((other) => isReturnOf(entry, other));
    return totalNamedBy(entry.sum.of.voucher, entry.accept?.amount).filter((total) => !isBack || total === paid);
  });
  return { ...item, bill: billOf(parts, unit, totals), paid };
}

export function loadItems(session: Session, entries: Entry[]): Promise<Item[]> {
  const items = withAwards(groupsOf(withoutRemovals(entries)).map(itemOf));
  const isRefund = ({ kind, main }: Item): boolean => REFUNDS.includes(kind) && !isDebit(main);
  return Promise.all(
    items.map((item) => (isRefund(item) ? withRefunded(session, item, items) : withBill(session, item, entries))),
  );
}
