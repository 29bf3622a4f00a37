// What only a shop's history knows about its gift cards: how each was cancelled, and each refund to one.
import type { Api } from '@syndic/sdk';
import { instructionsOf } from '../shared/instructions.ts';
import { cached } from '../shared/ledger.ts';
import type { Reader } from './takings.ts';

/** The desk uses this idempotency key with a cancellation for which it hands back cash. */
export const cashKeyOf = (card: string): string => `card-cash:${card.slice(-24)}`;

interface Event {
  transaction: string;
  time: string;
}

export interface Cancellation extends Event {
  card: string;
  isForCash: boolean;
  /** The card that took the place of a link. */
  replacement?: string;
}

/** Without an amount, it reversed all that was left. `paid` is what was left before it. */
type Refund = Event & { code: string; amount?: string; paid?: string };

export interface CardHistory {
  cancellations: Cancellation[];
  /** Newest first, with the reversals of other vouchers. */
  refunds: Refund[];
  lacksContent: boolean;
  /** The last pruned height, if the period reaches back that far. */
  missingThrough?: string;
}

type Step = { kind: string } & Partial<Record<'gift' | 'card' | 'code' | 'key' | 'amount' | 'paid', string>>;

/** History entries have sentences, not instructions. Those of the node that serves this page select what to read. */
const SENTENCES =
  /^(return the unclaimed rest of gift|cancel gift card|refund .* of redemption|reverse the redemption) /;

const contents = new Map<string, Promise<Step[]>>();

async function add({ client }: Reader, history: CardHistory, { transaction, time }: Event): Promise<void> {
  const steps = await cached<Step[]>(contents, transaction, async () => {
    const { content } = await client.get('/v1/transactions/{transaction}', { path: { transaction } });
    return instructionsOf<{ kind: string }>(content);
  });
  if (steps.length === 0) {
    contents.delete(transaction);
    history.lacksContent = true;
  }
  for (const [index, { kind, gift, card = gift, code, amount, paid }] of [...steps.entries()].reverse()) {
    if (card && (kind === 'gift-return' || kind === 'card-cancel')) {
      const next = steps[index + 1];
      const replacement = next?.kind === 'card-issue' ? next.card : undefined;
      const isForCash = steps.some(({ key }) => key === cashKeyOf(card));
      history.cancellations.push({ transaction, time, card, isForCash, replacement });
    } else if (code && (kind === 'card-refund' || kind === 'voucher-reverse')) {
      history.refunds.push({ transaction, time, code, amount, paid });
    }
  }
}

const isWanted = ({ state, meaning }: Api['HistoryPage']['entries'][number]): boolean =>
  state === 'applied' && (meaning.length === 0 || meaning.some((sentence) => SENTENCES.test(sentence)));

export async function loadCardHistory(shop: Reader, from: number): Promise<CardHistory> {
  const history: CardHistory = { cancellations: [], refunds: [], lacksContent: false };
  const path = { account: shop.account };
  let before: string | undefined;
  do {
    const query = { before, limit: before === undefined ? 100 : 1000 };
    const page = await shop.client.get('/v1/accounts/{account}/history', { path, query });
    for (const entry of page.entries) {
      if (Number(entry.time) < from) return history;
      if (isWanted(entry)) await add(shop, history, entry);
    }
    history.missingThrough = page.missing_through;
    before = page.next;
  } while (before !== undefined);
  return history;
}
