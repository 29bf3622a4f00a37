// What only a shop's history knows about its gift cards: how each was cancelled.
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

export interface CardHistory {
  cancellations: Cancellation[];
  lacksContent: boolean;
  /** The last pruned height, if the period reaches back that far. */
  missingThrough?: string;
}

type Step = { kind: string } & Partial<Record<'gift' | 'card' | 'key', string>>;

/** History entries have sentences, not instructions. Those of the node that serves this page select what to read. */
const SENTENCES = /^(return the unclaimed rest of gift|cancel gift card) /;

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
  for (const [index, { kind, gift, card = gift }] of [...steps.entries()].reverse()) {
    if (card && (kind === 'gift-return' || kind === 'card-cancel')) {
      const next = steps[index + 1];
      const replacement = next?.kind === 'card-issue' ? next.card : undefined;
      const isForCash = steps.some(({ key }) => key === cashKeyOf(card));
      history.cancellations.push({ transaction, time, card, isForCash, replacement });
    }
  }
}

const isWanted = ({ state, meaning }: Api['HistoryPage']['entries'][number]): boolean =>
  state === 'applied' && (meaning.length === 0 || meaning.some((sentence) => SENTENCES.test(sentence)));

export async function loadCardHistory(shop: Reader, from: number): Promise<CardHistory> {
  const history: CardHistory = { cancellations: [], lacksContent: false };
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
