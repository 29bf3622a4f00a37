// From entries to orders. Every entry is either one order or a fault, and no two orders have the same id.
import type { PayoutLine } from '@syndic/sdk';
import { UserError } from '../../shared/user-error.ts';
import { fits } from '../wire.ts';
import { accountOf, type Directory } from './accounts.ts';
import { unitsOf } from './amounts.ts';
import { attempt, type Entries, type Entry, type Fault } from './entries.ts';
import { faults } from './words.ts';

export interface Order {
  line: number;
  id: string;
  payee: string;
  /** Shown and checked, but never put on the chain. */
  payeeName: string;
  asset: string;
  amount: bigint;
  endToEndId?: string | undefined;
  remittance?: string | undefined;
  /** When it is to be paid, in milliseconds; 0 for as soon as it is approved. */
  due: number;
}

export interface Known {
  payer: string;
  /** Those of the assets that the payer holds. */
  decimals: ReadonlyMap<string, number>;
  directory: Directory;
  now: number;
}

const AT_ONCE = ['', '1999-01-01', 'asap', 'now', 'immediate', 'immediately', 'sofort', '立即', '实时'];
const DATE =
  /^(\d{4})[-/.年](\d\d?)[-/.月](\d\d?)日?(?:[T ]+(\d\d?):(\d\d)(?::(\d\d)(?:\.\d+)?)?)? ?(Z|[+-]\d\d:\d\d)?$/;

/** A date without a time is the start of that day, and one without an offset is in this device's time zone. */
export function timeOf(cell: string): number {
  if (AT_ONCE.includes(cell.toLowerCase())) return 0;
  const parts = DATE.exec(cell.replace(/^(\d\d?)\.(\d\d?)\.(\d{4})\b/, '$3-$2-$1'));
  const [, year = '', month, day, hour, minute, second, offset = ''] = parts ?? [];
  const two = (digits = '0'): string => digits.padStart(2, '0');
  const date = `${year}-${two(month)}-${two(day)}`;
  const time = Date.parse(`${date}T${two(hour)}:${two(minute)}:${two(second)}${hour === undefined ? '' : offset}`);
  // Browsers take 30 February for a day in March.
  const isReal = parts && new Date(`${date}T00:00:00Z`).getUTCDate() === Number(day);
  if (!isReal || Number.isNaN(time)) throw new UserError(faults.date(cell.slice(0, 40)));
  return time;
}

function checked(text: string, bytes: number): string {
  if (!fits(text, bytes)) throw new UserError(faults.text(text.slice(0, 40)));
  return text;
}

function orderOf(entry: Entry, { payer, decimals, directory, now }: Known): Order {
  const { line, asset } = entry;
  const places = decimals.get(asset);
  if (places === undefined) throw new UserError(faults.asset(asset.slice(0, 20)));
  const amount = unitsOf(entry.amount, places);
  if (!amount || amount >> 64n) throw new UserError(faults.amount(entry.amount.slice(0, 40)));
  if (entry.id === '') throw new UserError(faults.noId);
  const from = entry.payer ? accountOf(directory, entry.payerBank, entry.payer) : payer;
  if (from !== payer) throw new UserError(faults.otherPayer(from));
  const payee = accountOf(directory, entry.payeeBank, entry.payee);
  if (payee === payer) throw new UserError(faults.self);
  const due = timeOf(entry.date);
  return {
    line,
    id: checked(entry.id, 36),
    payee,
    payeeName: entry.payeeName.slice(0, 140),
    asset,
    amount,
    endToEndId: checked(entry.endToEndId, 36) || undefined,
    remittance: checked(entry.remittance, 560) || undefined,
    due: due > now ? due : 0,
  };
}

export function ordersOf(file: Entries, known: Known): { orders: Order[]; faults: Fault[] } {
  const [orders, found] = [new Map<string, Order>(), [...file.faults]];
  for (const entry of file.entries) {
    attempt(entry.line, found, () => {
      const order = orderOf(entry, known);
      const first = orders.get(order.id);
      if (first) throw new UserError(faults.repeatedId(first.line));
      orders.set(order.id, order);
    });
  }
  return { orders: [...orders.values()], faults: found.sort((left, right) => left.line - right.line) };
}

export function payoutLine(payer: string, run: string, order: Order): PayoutLine {
  const { payee, asset, amount, id, endToEndId, remittance } = order;
  return { payer, payee, asset, amount, order: { run, id }, endToEndId, remittance };
}

/** The sum of each asset, in the ledger's order of assets. */
export function totalsOf(all: readonly { asset: string; amount: bigint }[]): [string, bigint][] {
  const totals = new Map<string, bigint>();
  for (const { asset, amount } of all) totals.set(asset, (totals.get(asset) ?? 0n) + amount);
  return [...totals].sort(([left], [right]) => (left < right ? -1 : 1));
}
