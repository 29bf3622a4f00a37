// Groups a report's lines into one row for each sale.
import { tagIn } from '../cashier/sale.ts';
import { sum } from '../cashier/takings.ts';
import { removalsIn } from '../shared/payment-parts.ts';
import { timeIn } from './periods.ts';
import { isMoney, type Line, type Report } from './report-words.ts';

/** A sale, or a payment that is no sale. Its lines are in the order of time. */
export type SaleRow = [Line, ...Line[]];

const HOUR = 3_600_000;
const PAYING: Line['kind'][] = ['sale', 'discount', 'card-spent'];
const GIVING_BACK: Line['kind'][] = ['refund', 'discount-returned', 'card-refund'];
const OF_SALES: Line['kind'][] = [
  ...PAYING,
  ...GIVING_BACK,
  'refund-returned',
  'card-sold',
  'card-unrecorded',
  'card-cancelled',
  'points-awarded',
  'void',
];

export const pays = ({ kind }: Line): boolean => PAYING.includes(kind);
export const givesBack = ({ kind }: Line): boolean => GIVING_BACK.includes(kind);

/** A line's amount, or what its points were worth on the bill. */
export const inCurrency = (line: Line): Line =>
  line.worth ? { ...line, asset: line.worth.currency, amount: line.worth.amount } : line;

/** What only the lines of the same sale have in common with this one. */
function linksOf(line: Line): string[] {
  const { id, kind, returns, combined_payment, sale, channel, customer } = line;
  if (!OF_SALES.includes(kind)) return [];
  return [
    returns && `line:${returns}`,
    combined_payment && `payment:${combined_payment}`,
    sale && tagIn(sale) && `number:${sale}`,
    channel === 'market' && `market:${id.replace(/\.\d+$/, '')}:${customer}`,
    `line:${id}`,
  ].flatMap((link) => link || []);
}

/** Any payer can choose a number without a till's tag, and use it again. It joins vouchers to one payment soon after. */
function continues(row: SaleRow, line: Line): boolean {
  const isPayment = ({ kind, voucher }: Line): boolean => kind === 'sale' && !voucher;
  return Number(line.time) - Number(row[0].time) < HOUR && !(isPayment(line) && row.some(isPayment));
}

/** The row that began last comes first. */
export function rowsOf({ lines, time_zone }: Report): SaleRow[] {
  const rows: SaleRow[] = [];
  const linked = new Map<string, SaleRow>();
  const numbered = new Map<string, SaleRow>();
  for (const line of [...lines].reverse()) {
    let links = linksOf(line);
    const number = pays(line) && line.sale && !line.combined_payment ? `${line.customer}:${line.sale}` : '';
    const namesake = numbered.get(number);
    let row = links.map((link) => linked.get(link)).find(Boolean);
    if (!row && namesake && continues(namesake, line)) row = namesake;
    // Awards follow their sales by days, and would otherwise fill the list.
    if (!row && line.kind === 'points-awarded') {
      const day = `awards:${line.asset}:${timeIn(time_zone, line.time, 'date')}`;
      [links, row] = [[day], linked.get(day)];
    }
    if (row) row.push(line);
    else rows.push((row = [line]));
    for (const link of links) linked.set(link, row);
    if (number) numbered.set(number, row);
  }
  return rows.reverse();
}

/** The lines that gave a part back, with the refunds that came back and those that were then made again. */
export function returnsOf(row: Line[], part: Line): Line[] {
  return row.filter(({ returns }) => returns === part.id).flatMap((line) => [line, ...returnsOf(row, line)]);
}

/** What is given back by some lines, less what came back. */
export const givenBack = (lines: Line[]): bigint =>
  sum(lines.filter(givesBack).map(({ amount }) => amount)) -
  sum(lines.filter(({ kind }) => kind === 'refund-returned').map(({ amount }) => amount));

export interface Bill {
  asset: string;
  total: bigint;
  state: 'paid' | 'partly-refunded' | 'refunded' | 'voided';
}

/** Undefined for a row without a sale, such as the refund of a sale from before the period. */
export function billOf(report: Report, lines: SaleRow): Bill | undefined {
  const row = lines.map(inCurrency);
  const parts = row.filter(pays);
  const last = parts[parts.length - 1];
  if (!last) return undefined;
  const { asset } = parts.find((part) => isMoney(report, part)) ?? last;
  const valueOf = (counted: Line[]): bigint => {
    const signed = (line: Line): bigint =>
      (givesBack(line) ? -1n : 1n) * BigInt(line.asset === asset ? line.amount : 0);
    return sum(counted.map(signed));
  };
  const returns = row.filter((line) => givesBack(line) || line.kind === 'refund-returned');
  const removals = removalsIn(row, pays, (line) => line.returns !== undefined && returns.includes(line));
  const total = valueOf([...parts, ...removals]);
  const kept = valueOf([...parts, ...returns]);
  if (row.some(({ kind }) => kind === 'void')) return { asset, total, state: 'voided' };
  return { asset, total, state: kept >= total ? 'paid' : kept > 0n ? 'partly-refunded' : 'refunded' };
}

/** One line for each of a row's payments that has something left to refund. */
export function refundableIn(row: SaleRow): Line[] {
  const hasRest = (part: Line): boolean =>
    part.voucher === undefined
      ? (part.refundable ?? '0') !== '0'
      : part.combined_payment !== undefined && givenBack(returnsOf(row, part)) < BigInt(part.amount);
  const payments = new Map<string, Line>();
  for (const part of row.filter(pays).filter(hasRest)) payments.set(part.combined_payment ?? part.id, part);
  return [...payments.values()];
}
