// A period's refunds to gift cards, and the cash that the desk gave for cancelled ones, for the day report and Sales.
import { findCard } from '../shared/cards.ts';
import type { Unit } from '../shared/format.ts';
import { cached, ledger, unitOf } from '../shared/ledger.ts';
import { type Cancellation, type CardHistory, loadCardHistory } from './card-history.ts';
import type { Reader, Redemption } from './takings.ts';

export interface CardRefund {
  kind: 'cardRefund' | 'deskRefund';
  /** The redemption's code, or the card. */
  id: string;
  transaction: string;
  time: number;
  asset: string;
  unit: Unit;
  amount: string;
  sale?: string;
}

async function toCard({ account }: Reader, refund: CardHistory['refunds'][number]): Promise<CardRefund[]> {
  const { code, transaction, time } = refund;
  const shown = await ledger.find('/v1/shown/{code}', { path: { code } });
  if (shown?.redeemed_by !== account || shown.terms.worth !== undefined) return [];
  const { asset, sale, terms, paid = '0' } = shown;
  const [unit, amount] = [await unitOf(terms.currency), refund.amount ?? paid];
  return [{ kind: 'cardRefund', id: code, transaction, time: Number(time), asset, unit, amount, sale }];
}

async function inCash({ account }: Reader, { card: id, transaction, time }: Cancellation): Promise<CardRefund[]> {
  const card = await findCard(id);
  if (card?.from !== account) return [];
  const { asset, sale, currency, left: amount } = card;
  return [
    { kind: 'deskRefund', id, transaction, time: Number(time), asset, unit: await unitOf(currency), amount, sale },
  ];
}

const known = new Map<string, Promise<CardRefund[]>>();

/** Read the redemptions first: `spentOf` then gives what a card paid before any refund, also one made in between. */
export async function loadCardRefunds(shop: Reader, from: number) {
  const history = await loadCardHistory(shop, from);
  const refunds: CardRefund[] = [];
  const add = async (event: object, read: () => Promise<CardRefund[]>) =>
    refunds.push(...(await cached(known, JSON.stringify([shop.account, event]), read)));
  for (const each of history.refunds) await add(each, () => toCard(shop, each));
  for (const each of history.cancellations) if (each.isForCash) await add(each, () => inCash(shop, each));
  // The oldest refund comes last, and so stays.
  const spent = new Map(history.refunds.map(({ code, paid }) => [code, paid]));
  return { refunds, spentOf: ({ code, paid }: Redemption): string => spent.get(code) ?? paid };
}
