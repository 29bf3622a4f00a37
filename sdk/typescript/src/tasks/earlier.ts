/** Finds earlier payments that the order key of a collection or a line does not reveal. */

import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { ConnectionError, ProblemError } from '../errors.js';
import type { Order, PayoutLine } from '../generated/types.js';
import { pages } from './pages.js';
import { slices } from './payout-tree.js';
import { type Task, shortKey } from './task.js';

const STATUSES_MAX = 5000;

/** Skips a route that an older node lacks, or that the node does not offer to this caller. */
export function skipUnavailable(error: unknown): undefined {
  if (error instanceof ProblemError && [401, 403, 404, 405].includes(error.status)) return undefined;
  throw error;
}

export function transactionOf({ ledger, signal }: Task, id: string): Promise<Api['TransactionStatus']> {
  return ledger.client.get('/v1/transactions/{transaction}', { path: { transaction: id }, signal });
}

/** The order key of a command that has collected under this idempotency key, or else the task's own. */
export async function collectionOrder(task: Task, owner: string, id: string): Promise<Order> {
  const keys: Api['KeyFields'][] = [{ kind: 'idempotency-key', owner, id, instructions: [] }];
  const answer = await task.ledger.client.post('/v1/payment-checks/keys', { keys }, task.signal).catch(skipUnavailable);
  const first = answer?.checks[0]?.transaction;
  if (first) {
    const { content } = await transactionOf(task, first);
    if (!content) invalid(`this node lacks transaction ${first}, which used the key: call an archive node`);
    const newer = content.instructions_v7 ?? content.instructions_v6 ?? content.instructions_v5;
    const instructions = newer ?? content.all_instructions ?? content.instructions;
    const collected = instructions.find(({ kind }) => kind === 'mandate-collect');
    if (collected) return { run: collected.run ?? '', id: collected.order ?? '' };
  }
  return { run: 'tasks', id: shortKey(id) };
}

interface PaidLine {
  id: string;
  payment: string;
  identity: string;
}

export const identityOf = (line: PayoutLine): string => [line.payee, line.asset, line.amount, line.endToEndId].join();

const instructionOf = (record = ''): string => record.replace(/\..*/, '');

async function* paidLines({ ledger, signal }: Task, account: string, run: string): AsyncGenerator<PaidLine> {
  let hasOldKeys = false;
  for (let after: string | undefined; ;) {
    const page = await ledger.client
      .get('/v1/payment-checks/run', { query: { account, run, after }, signal })
      .catch(skipUnavailable);
    if (!page) return;
    hasOldKeys ||= page.accounts_with_old_keys.length > 0;
    for (const { id = '', payment, ...paid } of page.orders.filter((each) => each.run === run)) {
      yield { id, payment, identity: [paid.counterparty, paid.asset, paid.amount, paid.end_to_end_id].join() };
    }
    if (page.next === undefined) break;
    if (page.next === after) throw new ConnectionError(ledger.transport.node, 'the next page would repeat this one');
    after = page.next;
  }
  if (!hasOldKeys) return;
  // Only the history describes keys that are older than protocol 4.
  for await (const page of pages(ledger, '/v1/payments', { account, run }, signal)) {
    for (const paid of page.payments.filter(({ originator }) => originator === account)) {
      const identity = [paid.beneficiary, paid.asset, paid.amount, paid.end_to_end_id].join();
      yield { id: paid.order ?? '', payment: instructionOf(paid.id), identity };
    }
  }
}

/** By identity: the paid, unreturned lines that these unpaid ones repeat, and that the list no longer has. */
export async function renamed(
  task: Task,
  unpaid: readonly PayoutLine[],
  listed: ReadonlySet<string>,
): Promise<Map<string, PaidLine>> {
  const wanted = new Set(unpaid.filter(({ endToEndId }) => endToEndId).map(identityOf));
  const twins = new Map<string, PaidLine>();
  if (!unpaid[0] || wanted.size === 0) return twins;
  for await (const paid of paidLines(task, unpaid[0].payer, unpaid[0].order.run)) {
    if (wanted.has(paid.identity) && !listed.has(paid.id)) twins.set(paid.payment, paid);
  }
  for (const some of slices([...twins.keys()], STATUSES_MAX)) {
    const page = await task.ledger.client.post(
      '/v1/payment-statuses',
      { payments: [...some], only_returned: true },
      task.signal,
    );
    for (const { id, returned, amount } of page.payments) if (returned === amount) twins.delete(instructionOf(id));
  }
  return new Map(Array.from(twins.values(), (paid) => [paid.identity, paid]));
}
