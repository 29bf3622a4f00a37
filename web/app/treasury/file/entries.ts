// The rows of a table as entries: the texts of one payment each, checked as far as that needs no ledger.
import { UserError } from '../../shared/user-error.ts';
import {
  currencyCode,
  formatOf,
  plainAmount,
  type Stated,
  statedBy,
  statedByTitle,
  SUM_DECIMALS,
  unitsOf,
} from './amounts.ts';
import {
  type Column,
  folded,
  HEADINGS,
  inferLayout,
  isAmong,
  type Layout,
  type Row,
  ROWS_MAX,
  type Table,
} from './table.ts';
import { faults } from './words.ts';

/** Absent values are empty. */
export interface Entry {
  /** For a pain.001 file, the transaction's position. */
  line: number;
  id: string;
  payer: string;
  payerBank: string;
  payee: string;
  payeeBank: string;
  payeeName: string;
  /** Digits with a decimal point. */
  amount: string;
  asset: string;
  remittance: string;
  endToEndId: string;
  date: string;
}

export interface Fault {
  line: number;
  reason: string;
}

export interface Entries {
  entries: Entry[];
  faults: Fault[];
}

const TOTAL_WORDS = 'total totals grandtotal subtotal totalamount sum summe gesamt celkem 合计 总计 小计 总额 合计金额';
const TRANSFERS =
  /\b(transfer|trf|tra|ct|sct|sepa|wire|ach|bacs|chaps|eft|fps|bank|giro|instant|deposit|neft|rtgs|tt|electronic|virement)\b|überweisung|转账|汇款|电汇|代发|网银|银行/i;
const OTHER_METHODS =
  /\b(cheque|check|chk|chq|cash|draft|card|scheck|bar|debit|dd|sdd|lastschrift)\b|支票|现金|汇票|承兑|代扣|扣款/i;

/** Runs the checks of one row, and records the first that fails. */
export function attempt<T>(line: number, found: Fault[], read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    found.push({ line, reason: error.message });
    return undefined;
  }
}

/** An ISO 11649 reference without its spaces; any other as it is. */
export function electronicReference(reference: string): string {
  const compact = reference.replace(/\s/g, '');
  return /^RF\d\d[A-Z\d]{1,21}$/i.test(compact) ? compact.toUpperCase() : reference;
}

const statedFor = ({ headings, titles }: Table, layout: Layout): Stated[] => [
  statedBy(headings[layout.amount ?? -1] ?? ''),
  ...titles.map(({ cells }) => statedByTitle(cells)),
];

/** The currency that the heading of the amounts or a title names. */
export const statedAsset = (table: Table, layout: Layout): string | undefined =>
  statedFor(table, layout).find(({ currencies }) => currencies?.length === 1)?.currencies?.[0];

/** A total has a word for that or nothing but amounts, and no account. */
function isTotal({ cells }: Row, layout: Layout): boolean {
  const isWord = (cell = ''): boolean => TOTAL_WORDS.split(' ').includes(folded(cell.split(/[:：]/)[0] ?? ''));
  const others = cells.filter((_, place) => place !== layout.amount && place !== layout.asset);
  // A spreadsheet's AutoSum also adds up account numbers.
  const isAutoSum = isWord(cells[0]) && others.slice(1).every((cell) => /^[\d.,]*$/.test(cell));
  const accounts = [layout.payer, layout.payee].map((place) => cells[place ?? -1]);
  if (!isAutoSum && accounts.some((cell) => cell && !isWord(cell))) return false;
  const first = others.find(Boolean);
  return first === undefined || isWord(first) || isWord(first.split(/\s/)[0]);
}

/** Rows above the header are not paid, so none may be a payment or the header of another table of payments. */
function checkTitles(table: Table, layout: Layout): void {
  for (const { line, cells } of table.titles) {
    const cell = (column: Column): string => cells[layout[column] ?? -1] ?? '';
    const isPayment = cell('id') && /^[^:：]*\d[^:：]*$/.test(cell('payee')) && /^\D{0,4}\d/.test(cell('amount'));
    const { id, payee, amount } = inferLayout({ ...table, headings: cells });
    if (isPayment || ![id, payee, amount].includes(undefined)) throw new UserError(faults.aboveHeader(line));
  }
}

/** A payee may be named Total, and a spreadsheet's AutoSum also fills in an id and an account. */
function checkTotal({ line, cells }: Row, { id, payee, payeeName }: Layout): void {
  const hasNumber = (place = -1): boolean => /\d/.test(cells[place] ?? '');
  if (payeeName === 0 && hasNumber(id) && hasNumber(payee)) throw new UserError(faults.totalOrPayment(line));
}

/** An unquoted comma splits `1,250.50` in two. The row then looks valid if its last cell was empty. */
function checkAmountIsWhole({ headings, delimiter }: Table, { cells }: Row, place = -1): void {
  const [amount = '', next = ''] = [cells[place], cells[place + 1]];
  const hasSpareCell = cells.length > headings.length || !headings[place + 1];
  const isSplit = /\d$/.test(amount) && !/\.\d\d?$/.test(amount) && /^\d{1,3}(\.\d+)? ?\D{0,3}$/.test(next);
  if (delimiter === ',' && hasSpareCell && isSplit) throw new UserError(faults.split(`${amount},${next}`.slice(0, 40)));
}

/** `most` is the number of cells that a row may have, empty ones included. */
function checkShape({ headings, delimiter }: Table, { cells }: Row, most: number): void {
  const width = headings.map(Boolean).lastIndexOf(true) + 1;
  const hasMore = cells.length > most || cells.slice(headings.length).some(Boolean);
  if (cells.length < width || hasMore) throw new UserError(faults.shape);
  const holdsRows = (cell: string): boolean => {
    const further = cell.split('\n').filter((line) => line.trim()).length - 1;
    return further > 0 && cell.split(delimiter).length > further * (width - 1);
  };
  if (cells.some(holdsRows)) throw new UserError(faults.joined);
}

/** Returns the check of the columns that are not read, but can contradict a row: currency, unit and payment method. */
function contradictions({ headings }: Table, layout: Layout): (row: Row, asset: string) => void {
  const places = (names: string): number[] =>
    headings.flatMap((heading, place) =>
      !Object.values(layout).includes(place) && isAmong(heading, names) ? place : [],
    );
  const [currencies, units, methods] = [places(HEADINGS.CURRENCY), places(HEADINGS.UNIT), places(HEADINGS.METHOD)];
  return ({ cells }, asset) => {
    for (const cell of methods.map((place) => cells[place])) {
      if (cell && (OTHER_METHODS.test(cell) || !TRANSFERS.test(cell))) throw new UserError(faults.method);
    }
    for (const place of [...currencies, ...units]) {
      const cell = cells[place];
      if (!cell || cell.toUpperCase() === asset) continue;
      const stated = statedBy(cell);
      if (stated.hasUnit) throw new UserError(faults.unit);
      if (!(stated.currencies?.includes(asset) ?? units.includes(place))) throw new UserError(faults.currency(asset));
    }
  };
}

function entryOf({ line, cells }: Row, layout: Layout, amount: string, asset: string): Entry {
  const cell = (column: Column): string => cells[layout[column] ?? -1] ?? '';
  const text = (column: Column): string => cell(column).replace(/[\n\t]/g, ' ');
  const [date, time] = [cell('date'), cell('time')];
  return {
    line,
    id: cell('id'),
    payer: cell('payer'),
    payerBank: cell('payerBank'),
    payee: cell('payee'),
    payeeBank: cell('payeeBank'),
    payeeName: text('payeeName'),
    amount,
    asset,
    remittance: `${electronicReference(text('creditorReference'))} ${text('remittance')}`.trim(),
    endToEndId: text('endToEndId'),
    date: time.startsWith(date) ? time : `${date} ${time}`.trim(),
  };
}

/**
 * `fixedAsset` is the currency of all rows, unless the layout has a column for it. Throws if the whole file is refused.
 */
export function entriesOf(table: Table, layout: Layout, fixedAsset: string): Entries {
  for (const heading of Object.values(layout).flatMap((place) => table.headings[place ?? -1] ?? [])) {
    if (table.headings.filter((each) => each === heading).length > 1) throw new UserError(faults.twice(heading));
  }
  checkTitles(table, layout);
  const stated = statedFor(table, layout);
  if (stated.some(({ hasUnit }) => hasUnit)) throw new UserError(faults.unit);
  const amountCell = ({ cells }: Row): string => cells[layout.amount ?? -1] ?? '';
  const [format, checkOtherColumns] = [formatOf(table.rows.map(amountCell)), contradictions(table, layout)];
  const found: Entries = { entries: [], faults: [] };
  // Some programs end every row with a delimiter. If only some rows are longer, their cells may have moved.
  const lengths = table.rows.filter((row) => !isTotal(row, layout)).map(({ cells }) => cells.length);
  const most = Math.max(table.headings.length, Math.min(...lengths));
  let [all, sinceLast] = [0n, 0n];
  for (const row of table.rows) {
    const asset = layout.asset === undefined ? fixedAsset : currencyCode(row.cells[layout.asset] ?? '');
    const isTotalRow = isTotal(row, layout);
    if (isTotalRow) checkTotal(row, layout);
    if (isTotalRow && amountCell(row) === '') continue;
    const amount = attempt(row.line, found.faults, () => {
      if (!isTotalRow) checkShape(table, row, most);
      checkAmountIsWhole(table, row, layout.amount);
      return plainAmount(amountCell(row), format, asset);
    });
    if (amount === undefined) continue;
    const value = unitsOf(amount, SUM_DECIMALS) ?? 0n;
    if (isTotalRow) {
      // After a bad row the sum is not known, and that row stops the file anyway.
      if (found.faults.length === 0 && value !== all && value !== sinceLast)
        throw new UserError(faults.total(row.line));
      sinceLast = 0n;
      continue;
    }
    [all, sinceLast] = [all + value, sinceLast + value];
    attempt(row.line, found.faults, () => {
      if (stated.some(({ currencies }) => currencies?.includes(asset) === false)) {
        throw new UserError(faults.currency(asset));
      }
      checkOtherColumns(row, asset);
      found.entries.push(entryOf(row, layout, amount, asset));
    });
  }
  if (found.entries.length > ROWS_MAX) throw new UserError(faults.tooLarge);
  if (found.entries.length + found.faults.length === 0) throw new UserError(faults.empty);
  return found;
}
