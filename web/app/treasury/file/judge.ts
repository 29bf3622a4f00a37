// Decides, before anything is stored, which orders of a file are new, paid, waiting, edited or similar to a payment.
import { remittanceDigest } from '../wire.ts';
import { compare, type Earlier, moneyOf } from './matching.ts';
import type { Order } from './orders.ts';
import { fold, isMangled, referenceOf } from './spelling.ts';

/** `edited`: a payment with other details has the order's id. `doubtful`: the id is mangled, or repeats another row. */
export type State = 'new' | 'paid' | 'waiting' | 'edited' | 'similar' | 'doubtful';

export interface Judged extends Order {
  state: State;
  /** The payment that it equals or resembles. A new order has one if it equals a payment of another run. */
  earlier?: Earlier | undefined;
  /** The line of a row with the same payee and amount. */
  twin?: number | undefined;
}

export interface Verdict {
  rows: Judged[];
  /** Whether paid rows have moved to each other's ids. Going by the ids would then pay some twice and others never. */
  isShifted: boolean;
  /** How many orders wait in an earlier upload of this file, although the file no longer has them. */
  dropped: number;
}

/** What the user decided about the rows that are edited, similar or doubtful. */
export type Choice = 'undecided' | 'leave-out' | 'additional';

/** A text or end-to-end id that only one side has is no edit. */
const agree = (left: string | undefined, right: string | undefined): boolean => !left || !right || left === right;

/** Gives a payment the remittance digest of a row whose text differs only in Unicode form. */
function aligned(payments: readonly Earlier[], orders: readonly Order[]): Earlier[] {
  const digests = new Map<string | undefined, string | undefined>();
  for (const { remittance = '' } of orders) {
    for (const form of [remittance.normalize('NFC'), remittance.normalize('NFD')]) {
      if (form !== remittance) digests.set(remittanceDigest(form), remittanceDigest(remittance));
    }
  }
  return payments.map((each) => ({ ...each, text: digests.get(each.text) ?? each.text }));
}

/** Marks the new one of two rows with the same payee, amount, date and key. */
function markTwins(rows: Judged[], state: State, keyOf: (row: Judged) => string | undefined): void {
  const firsts = new Map<string, Judged>();
  for (const row of rows) {
    const own = keyOf(row);
    if (own === undefined) continue;
    const key = `${moneyOf(row)} ${row.due} ${own}`;
    const first = firsts.get(key);
    if (!first) firsts.set(key, row);
    else if (row.state === 'new') Object.assign(row, { state, twin: first.line });
    else if (first.state === 'new') Object.assign(first, { state, twin: row.line });
  }
}

export function judge(run: string, orders: readonly Order[], history: readonly Earlier[]): Verdict {
  const payments = aligned(history, orders);
  const byId = new Map(payments.filter((each) => each.run === run).map((each) => [each.id, each]));
  const rows = orders.map((order) => {
    const [earlier, text] = [byId.get(order.id), remittanceDigest(order.remittance)];
    const isSame =
      earlier &&
      moneyOf(earlier) === moneyOf(order) &&
      (earlier.due ?? order.due) === order.due &&
      agree(earlier.text, text) &&
      agree(earlier.endToEndId, order.endToEndId);
    const state: State = !earlier ? 'new' : !isSame ? 'edited' : earlier.time === undefined ? 'waiting' : 'paid';
    const judged: Judged = { ...order, state, earlier };
    return { ...order, text, isTaken: state === 'edited', judged };
  });
  const open = rows.filter(({ judged }) => judged.state === 'new' || judged.state === 'edited');
  const isSettled = ({ state }: Judged): boolean => state === 'paid' || state === 'waiting';
  const all = rows.map(({ judged }) => judged);
  const settled = new Set(all.filter(isSettled).map(({ earlier }) => earlier));
  const unclaimed = payments.filter((each) => !settled.has(each));
  const found = compare({ run, rows: open, settled: settled.size, payments: unclaimed });
  for (const [{ judged }, earlier] of found.coincidences) judged.earlier ??= earlier;
  for (const [{ judged, isTaken }, earlier] of found.similar) {
    if (!isTaken || found.isShifted) Object.assign(judged, { state: 'similar', earlier });
  }
  for (const row of all) if (row.state === 'new' && isMangled(row.id)) row.state = 'doubtful';
  markTwins(all, 'doubtful', ({ id }) => fold(id));
  markTwins(all, 'doubtful', ({ endToEndId }) => referenceOf(endToEndId));
  markTwins(all, 'new', ({ endToEndId, remittance }) => JSON.stringify([endToEndId, remittance]));

  const kept = new Set(all.filter(({ state }) => state !== 'new').map(({ earlier }) => earlier));
  const pending = payments.filter((each) => each.run === run && each.time === undefined);
  const files = new Set(pending.filter((each) => kept.has(each)).map(({ payment }) => payment));
  const dropped = pending.filter((each) => files.has(each.payment) && !kept.has(each)).length;
  return { rows: all, isShifted: found.isShifted, dropped };
}

export const needsChoice = ({ state }: Judged): boolean =>
  state === 'edited' || state === 'similar' || state === 'doubtful';

/** Whether an earlier upload waits with other details. It would be paid as it is, so it must be cancelled first. */
export const differsFromWaiting = ({ rows, dropped }: Verdict): boolean =>
  dropped > 0 ||
  rows.some(
    ({ state, earlier, ...order }) =>
      earlier !== undefined &&
      earlier.time === undefined &&
      (state === 'edited' || (state === 'similar' && moneyOf(earlier) !== moneyOf(order))),
  );

/** The orders to store; none while the file must stop. An order whose id is taken is never among them. */
export function ordersToStore(verdict: Verdict, choice: Choice): Judged[] {
  const { rows, isShifted } = verdict;
  const isDecided = choice === 'leave-out' || (choice === 'additional' && !isShifted);
  if (differsFromWaiting(verdict) || (rows.some(needsChoice) && !isDecided)) return [];
  const isAllowed = ({ state }: Judged) => choice === 'additional' && (state === 'similar' || state === 'doubtful');
  return rows.filter((row) => row.state === 'new' || isAllowed(row));
}
