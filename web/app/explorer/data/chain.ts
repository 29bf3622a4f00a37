// Recent blocks and transactions. The API lists transactions only by block.
import type { Api, Client } from '@syndic/sdk';
import { instructionsOf } from '../../shared/instructions.ts';
import { cached } from './cache.ts';

const WINDOW_BLOCKS = 240;
/** The most blocks that one page of transactions searches, and the most that it opens. */
const SEARCHED_BLOCKS = 1000;
const OPENED_BLOCKS = 50;

const windows = new WeakMap<Client, Api['Block'][]>();

/** The newest blocks, newest first. It requests only those that it has not seen. */
export async function recentBlocks(client: Client, height: string): Promise<Api['Block'][]> {
  const remembered = windows.get(client) ?? [];
  // The height goes back if the node is restored from a backup.
  const known = Number(remembered[0]?.height) <= Number(height) ? remembered : [];
  const missing = known[0] === undefined ? WINDOW_BLOCKS : Number(height) - Number(known[0].height);
  if (missing === 0) return known;
  const query = { before: String(Number(height) + 1), limit: Math.min(missing, WINDOW_BLOCKS) };
  const { blocks } = await client.get('/v1/blocks', { query });
  const recent = [...blocks, ...known].slice(0, WINDOW_BLOCKS);
  windows.set(client, recent);
  return recent;
}

/** Only for transactions that are in a block, whose outcome cannot change. */
export const executedTransaction = cached(Infinity, (client, transaction) =>
  client.get('/v1/transactions/{transaction}', { path: { transaction } }),
);

export interface TransactionPage {
  transactions: Api['TransactionStatus'][];
  /** `HEIGHT:POSITION`: the following page has the transactions before that place. */
  next: string | undefined;
}

/** Every candidate declares in every epoch that it is ready, which would bury the payments of a quiet network. */
function isRoutine({ state, content }: Api['TransactionStatus']): boolean {
  const instructions = instructionsOf(content);
  return state === 'applied' && instructions.length > 0 && instructions.every(({ kind }) => kind === 'ready');
}

/** `range` is `HEIGHT:FROM:LIMIT`. Newest first. */
const transactionsIn = cached(Infinity, async (client, range) => {
  const [height = '', from, limit] = range.split(':');
  const query = { from: Number(from), limit: Number(limit) };
  const { transactions } = await client.get('/v1/blocks/{height}', { path: { height }, query });
  return Promise.all(transactions.map(({ id }) => executedTransaction(client, id)).reverse());
});

interface Selection {
  limit: number;
  cursor?: string | undefined;
  /** Includes the validators' declarations that they are ready. */
  withRoutine?: boolean;
}

/** Up to `limit` transactions of `blocks` (newest first) that come before `cursor` and that the credential may see. */
export async function transactionsOf(
  client: Client,
  blocks: Api['Block'][],
  { limit, cursor, withRoutine = false }: Selection,
): Promise<TransactionPage> {
  const [cursorHeight, cursorPosition] = cursor?.split(':') ?? [];
  const found: Api['TransactionStatus'][] = [];
  let next: string | undefined;
  let opened = 0;
  for (const { height, transactions } of blocks) {
    let end = height === cursorHeight ? Math.min(Number(cursorPosition ?? 0), transactions) : transactions;
    while (end > 0 && found.length < limit && opened < OPENED_BLOCKS) {
      const from = Math.max(0, end - (limit - found.length));
      const page = await transactionsIn(client, `${height}:${from}:${end - from}`);
      found.push(...page.filter((each) => withRoutine || !isRoutine(each)));
      end = from;
      opened += 1;
    }
    if (end > 0) {
      next = `${height}:${end}`;
      break;
    }
  }
  return { transactions: found, next };
}

/** A page of the chain's transactions, newest first. It can be empty while older ones follow. */
export async function transactionPage(client: Client, selection: Selection): Promise<TransactionPage> {
  const { cursor } = selection;
  const before = cursor === undefined ? undefined : String(Number(cursor.split(':')[0]) + 1);
  const { blocks, next } = await client.get('/v1/blocks', { query: { before, limit: SEARCHED_BLOCKS } });
  const page = await transactionsOf(client, blocks, selection);
  return { ...page, next: page.next ?? (next === undefined ? undefined : `${next}:0`) };
}
