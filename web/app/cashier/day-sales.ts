// A day's entries as its sales: each with its parts, what was given back, and whether it was voided.
import type { Unit } from '../shared/format.ts';
import { removalsIn } from '../shared/payment-parts.ts';
import { type Entry, isReturn } from './day.ts';
import { byteLength, SALE_NUMBER_BYTES_MAX, tagIn } from './sale.ts';
import { sum } from './takings.ts';

export interface DaySale {
  /** Finds it under Returns. */
  target: string;
  number?: string;
  at: number;
  unit: Unit;
  /** What paid the bill. A sale of an earlier day has none. */
  parts: Entry[];
  returns: Entry[];
  total: bigint;
  /** Less the refunds that came back. */
  returned: bigint;
  isVoided: boolean;
}

const amountOf = (entries: Entry[]): bigint => sum(entries.map(({ amount }) => amount));

/** Only a till's number is unique. Otherwise the parts of a sale share their transaction, which their returns name. */
const keyOf = ({ number = '', transaction, unit }: Entry): string =>
  `${unit.asset}:${tagIn(number) ? number : (transaction ?? number)}`;

const pays = ({ kind, item }: Entry): boolean => kind !== 'void' && item !== 'refundReturned' && !isReturn(kind);

/** Lowers each part by what was taken off the open bill, and leaves out the parts of which nothing stayed. */
function withoutRemovals(entries: Entry[]): Entry[] {
  const removals = removalsIn(entries, pays, ({ kind, part }) => part !== undefined && isReturn(kind));
  return entries.flatMap((entry) => {
    if (removals.includes(entry)) return [];
    const removed = pays(entry) ? amountOf(removals.filter(({ part }) => part === entry.part)) : 0n;
    if (removed === 0n) return entry;
    const left = BigInt(entry.amount) - removed;
    return left > 0n ? { ...entry, amount: String(left) } : [];
  });
}

function saleOf(first: Entry, all: Entry[], isVoided: boolean): DaySale {
  const { number, id = '', unit } = first;
  const entries = withoutRemovals(all);
  const cameBack = entries.filter(({ item }) => item === 'refundReturned');
  const returns = entries.filter(({ kind }) => isReturn(kind));
  const parts = entries.filter(pays);
  // A payer's own remittance text can be longer than any sale number.
  const target = number && byteLength(number) <= SALE_NUMBER_BYTES_MAX ? number : id;
  const [total, returned] = [amountOf(parts), amountOf(returns) - amountOf(cameBack)];
  return { target, number, at: first.at, unit, parts, returns, total, returned, isVoided };
}

/** Newest first. `voided` are the numbers of the sales that any till has voided. */
export function salesOf(entries: Entry[], voided: string[]): DaySale[] {
  const groups = new Map<string, [Entry, ...Entry[]]>();
  // The money that paid for a sold card is already a part.
  for (const entry of entries.filter(({ kind }) => kind !== 'card').reverse()) {
    const group = groups.get(keyOf(entry));
    if (group) group.push(entry);
    else groups.set(keyOf(entry), [entry]);
  }
  const isVoid = ({ kind, number = '' }: Entry): boolean => kind === 'void' || voided.includes(number);
  return [...groups.values()].map((group) => saleOf(group[0], group, group.some(isVoid))).reverse();
}

/** A void that gave everything back on the day of its sale. Neither the sale nor its refunds count. */
export const isUndone = ({ isVoided, total, returned }: DaySale): boolean => isVoided && returned === total;
