// What the clerk can answer about each checked row, and what follows from the answers.
import { firstAttempt } from '../../shared/identity.ts';
import type { Check } from '../../shared/similar.ts';
import { UserError } from '../../shared/user-error.ts';
import type { Order } from './orders.ts';
import { faults } from './words.ts';

export interface Row extends Order {
  /** Absent if the node refused the check. */
  check: Check | undefined;
  /** The question that an upgraded declaration would ask. */
  waived?: Check | undefined;
}

export const ANSWERS = ['same', 'additional', 'leave-out'] as const;
export type Answer = (typeof ANSWERS)[number];
/** By the line of the row. */
export type Answers = ReadonlyMap<number, Answer | undefined>;

export function stateOf({ check }: Row) {
  if (!check) return 'unchecked';
  const { status, reason, payment } = check;
  if (status === 'key-conflict' && reason === 'decision') return 'decided';
  if (status === 'key-conflict' && reason === 'identity') return 'changed';
  if (status === 'resembles' && reason === 'returned') return 'came-back';
  if (status === 'pending' && payment?.state === 'draft') return 'draft';
  return status === 'paid' && payment?.state === 'returned' ? 'returned' : status;
}

export const isQuestion = (row: Row): boolean =>
  ['resembles', 'key-conflict', 'changed', 'came-back'].includes(stateOf(row));

export function answersFor(row: Row): Answer[] {
  const { status, reason, decision_keys: keys = [], free_order: free, additional } = row.check ?? {};
  if (additional && isQuestion(row)) return [...ANSWERS];
  // The ledger pays an identity once, so without the keys of an additional payment, such a row can only be left out.
  const isClaimed = reason === 'identity';
  const allowed = {
    same: keys.length > 0 && !isClaimed && reason !== 'returned',
    additional: !isClaimed && (status === 'resembles' || free !== undefined),
    'leave-out': true,
  };
  return isQuestion(row) ? ANSWERS.filter((answer) => allowed[answer]) : [];
}

/**
 * Answers the open questions that allow this answer. A row is paid only by its own if it has moved or was returned, or if
 * its identity is used or unreadable.
 */
export function answerAll(rows: readonly Row[], answer: Answer, given: Answers = new Map()): Answers {
  const taken = new Set(rows.filter(({ check }) => check?.free_order).map(({ id }) => id));
  const hasMoved = ({ id, check }: Row): boolean =>
    check?.status === 'resembles' && (taken.has(id) || taken.has(check.payment?.order ?? ''));
  const needsOwn = (row: Row): boolean =>
    answer === 'additional' && (hasMoved(row) || stateOf(row) === 'came-back' || row.check?.additional !== undefined);
  const open = rows.filter((row) => answersFor(row).includes(answer) && !needsOwn(row));
  return new Map([...given, ...open.map(({ line }) => [line, given.get(line) ?? answer] as const)]);
}

export interface Plan {
  orders: Order[];
  /** The idempotency keys of each row that is the same as another payment. */
  decisions: string[][];
  /** The lines of the orders that are paid although their identities are used or unreadable. */
  added: number[];
}

/** There is no plan while a question is open. */
export function planOf(rows: readonly Row[], answers: Answers): Plan | undefined {
  const plan: Plan = { orders: [], decisions: [], added: [] };
  for (const row of rows) {
    const { check, ...order } = row;
    const answer = answersFor(row).find((each) => each === answers.get(row.line));
    if (isQuestion(row) && !answer) return undefined;
    if (answer === 'same' && check?.decision_keys?.length) plan.decisions.push(check.decision_keys);
    if (answer !== 'additional' && check && check.status !== 'new') continue;
    const additional = answer && check?.additional;
    const identity = additional?.identity ?? check?.identity ?? order.identity;
    const id = additional?.order ?? check?.free_order ?? order.id;
    plan.orders.push({ ...order, id, identity, unread: identity === order.identity ? order.unread : undefined });
    if (additional) plan.added.push(order.line);
  }
  return plan;
}

/** Stops a placeholder, and two orders with one identity or id. The node compares only the rows of one request, if it answers. */
export function checkKeys(orders: readonly Order[]): void {
  const [identities, ids] = [new Map<string | undefined, number>(), new Map<string, number>()];
  for (const { line, id, identity, unread } of orders) {
    const claim = identity && firstAttempt(identity);
    const [twin, namesake] = [identities.get(claim), ids.get(id)];
    const repeat = twin === undefined ? namesake !== undefined && faults.repeatedId(namesake) : faults.repeatedIdentity(twin);
    const fault = unread ?? repeat;
    if (fault) throw new UserError(faults.onLines(line, 0, fault));
    if (claim) identities.set(claim, line);
    ids.set(id, line);
  }
}
