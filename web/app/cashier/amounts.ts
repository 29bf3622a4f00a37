// Checks the amounts that a cashier types, or that a keyboard scanner types by mistake.
import { parseAmount, type Unit } from '../shared/format.ts';
import { loadRecords } from './journal.ts';
import { isTotalFixed, type Sale, tenderedOf, totalOf } from './sale.ts';
import type { Till } from './session.ts';

/** In whole units of the currency. Smaller amounts are never questioned. */
const LARGE = 1000n;
const TIMES_LARGEST_SALE = 5n;

export type AmountName = 'total' | 'tendered';

export interface AmountFault {
  name: AmountName;
  reason: 'barcode' | 'malformed';
}

/** EAN-8 and UPC-E are the shortest product codes. A scanner may add its digits to a typed amount. */
function reasonAgainst(text: string, { decimals }: Unit): AmountFault['reason'] | undefined {
  const typed = text.normalize('NFKC').trim();
  const isAmount = parseAmount(typed, decimals) !== undefined;
  if ((isAmount ? /^\d{8,}$/ : /\d{8}/).test(typed)) return 'barcode';
  return isAmount || typed === '' ? undefined : 'malformed';
}

export function amountFault(sale: Sale, needsTotal = false): AmountFault | undefined {
  const total = isTotalFixed(sale) ? undefined : reasonAgainst(sale.total, sale.unit);
  if (total || (needsTotal && totalOf(sale) === 0n)) return { name: 'total', reason: total ?? 'malformed' };
  const tendered = tenderedOf(sale) === 0n ? 'malformed' : reasonAgainst(sale.tendered ?? '', sale.unit);
  return tendered && { name: 'tendered', reason: tendered };
}

/** An amount far above this till's earlier sales, such as one without its decimal point, that is not yet confirmed. */
export async function doubtfulAmount(till: Till, sale: Sale): Promise<bigint | undefined> {
  const [total, tendered = 0n] = [totalOf(sale), tenderedOf(sale)];
  const amount = tendered > total ? tendered : total;
  if (amount < LARGE * 10n ** BigInt(sale.unit.decimals) || amount <= BigInt(sale.confirmed ?? 0)) return undefined;
  const isUsual = (await loadRecords(till)).some(
    ({ sale: earlier, voidedAt }) =>
      voidedAt === undefined &&
      earlier.unit.asset === sale.unit.asset &&
      amount <= TIMES_LARGEST_SALE * totalOf(earlier),
  );
  return isUsual ? undefined : amount;
}
