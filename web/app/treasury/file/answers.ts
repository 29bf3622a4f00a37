// What the clerk can answer about each checked row, and what follows from the answers.
import type { Check } from '../../shared/similar.ts';
import type { Order } from './orders.ts';

export interface Row extends Order {
  /** Absent if the node refused the check. */
  check: Check | undefined;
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
  const { status, reason, decision_keys: keys = [], free_order: free } = row.check ?? {};
  // The ledger pays an identity once, so such a row can only leave its payment as it is.
  const isClaimed = reason === 'identity';
  const allowed = {
    same: keys.length > 0 && !isClaimed && reason !== 'returned',
    additional: !isClaimed && (status === 'resembles' || free !== undefined),
    'leave-out': true,
  };
  return isQuestion(row) ? ANSWERS.filter((answer) => allowed[answer]) : [];
}

/** Answers the open questions that allow this answer. A row that has moved or was returned is paid only by its own. */
export function answerAll(rows: readonly Row[], answer: Answer, given: Answers = new Map()): Answers {
  const taken = new Set(rows.filter(({ check }) => check?.free_order).map(({ id }) => id));
  const hasMoved = ({ id, check }: Row): boolean =>
    check?.status === 'resembles' && (taken.has(id) || taken.has(check.payment?.order ?? ''));
  const needsOwn = (row: Row): boolean => answer === 'additional' && (hasMoved(row) || stateOf(row) === 'came-back');
  const open = rows.filter((row) => answersFor(row).includes(answer) && !needsOwn(row));
  return new Map([...given, ...open.map(({ line }) => [line, given.get(line) ?? answer] as const)]);
}

export interface Plan {
  orders: Order[];
  /** The idempotency keys of each row that is the same as another payment. */
  decisions: string[][];
}

/** There is no plan while a question is open. */
export function planOf(rows: readonly Row[], answers: Answers): Plan | undefined {
  const plan: Plan = { orders: [], decisions: [] };
  for (const row of rows) {
    const { check, ...order } = row;
    const answer = answersFor(row).find((each) => each === answers.get(row.line));
    if (isQuestion(row) && !answer) return undefined;
    if (answer === 'same') plan.decisions.push(check?.decision_keys ?? []);
    if (answer === 'additional' || !check || check.status === 'new') {
      plan.orders.push({ ...order, id: check?.free_order ?? order.id, identity: check?.identity ?? order.identity });
    }
  }
  return plan;
}
