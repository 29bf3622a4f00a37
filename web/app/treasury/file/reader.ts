// Calls the reader of `syndic pay-file`, compiled to WebAssembly. client/payment-files/src/json.rs is its other side.
import { UserError } from '../../shared/user-error.ts';
import { faults } from './words.ts';

export const BYTES_MAX = 8 * 1024 * 1024;
const ROWS_MAX = 10_000;

type Text = 'id' | 'payer' | 'payerBank' | 'payee' | 'payeeBank' | 'payeeName' | 'asset' | 'remittance' | 'endToEndId';
export type Role = Text | 'amount' | 'creditorReference' | 'date' | 'time';

export type DeclaredField = 'invoice' | 'supplier' | 'date' | 'period' | 'employee' | 'part';

interface Field {
  column: string;
  pattern?: string | null;
  last?: boolean;
}

/** What a source pays: the `[pays]` section of a layout. */
export interface Declaration extends Partial<Record<DeclaredField, Field | null>> {
  kind: 'invoices' | 'periods' | 'ids';
  source?: string | null;
  split_by_account?: boolean;
  /** That of the periods in its column, such as `month`. */
  length?: string | undefined;
}

/** The texts of one payment. Absent ones are empty. */
export interface Entry extends Record<Text, string> {
  /** For a pain.001 file, the transaction's position. */
  line: number;
  /** Digits with a decimal point. */
  amount: string;
  /** In ISO 8601. */
  date: string;
  /** In a declared source: the invoice number or the period, the supplier's or employee's number, and the part. */
  subject?: string;
  party?: string;
  part?: string;
  invoiceDate?: string;
  /** In English: why those cannot be read. */
  unread?: string;
  /** What else a pain.001 file sends to another ledger, with line versions 1 and 2. */
  carried?: { details?: object; isPartial?: boolean; fault?: string }[] | undefined;
}

export interface ReaderFault {
  code: string;
  line: number;
  column: string;
  value: string;
  /** In English. */
  reason: string;
}

/** A cell that may contradict its payment, but does not stop it. */
export type Doubt = Omit<ReaderFault, 'reason'>;

export interface ReadOptions {
  payer: string;
  today: string;
  /** The currency, if the file states none. */
  asset?: string;
  /** The headings that the user chose. Other roles are inferred. */
  columns?: Partial<Record<Role, string | null>>;
  /** The headings of unused columns that may contradict the rows. */
  ignore?: string[];
  ignoreTitles?: boolean;
  dateOrder?: string;
  /** The ids of accounts that the file names in another way. */
  accounts?: Record<string, string>;
  pays?: Declaration;
  /** The layout version of that declaration; 2 by default. */
  version?: number;
  /** The period, if the declaration names no column for it. */
  period?: string;
  /** The name that a proposal for periods gets. */
  source?: string;
}

export interface Reading {
  messageId: string | null;
  /** Empty for a pain.001 file. */
  headings: string[];
  columns: Partial<Record<Role, string>>;
  unusedColumns: string[];
  /** The currency of all rows, unless a column has it. */
  asset: string | null;
  idsMayBeGenerated: boolean;
  /** Whether the declared invoice numbers are whole cells under an invoice heading. */
  wholeCells: boolean;
  /** Without `pays`: a declaration of each kind that the content allows, the likeliest first. */
  proposals: Declaration[];
  /** Whether the content suggests the first of them. */
  hasLikelyProposal: boolean;
  warnings: string[];
  entries: Entry[];
  faults: ReaderFault[];
  doubts: Doubt[];
  /** Why the whole file is refused. */
  refusal: ReaderFault | null;
}

export interface PaymentFile {
  reader: WebAssembly.Module;
  bytes: Uint8Array;
}

type Exports = {
  memory: WebAssembly.Memory;
  input: (length: number) => number;
  read: (requestLength: number) => number;
  output: () => number;
};

/** Whether a file is a layout with a `[pays]` section. The reader takes no layouts. */
export const isDeclaration = (bytes: Uint8Array): boolean =>
  /^[ \t]*\[[ \t]*pays[ \t]*[\].]/m.test(new TextDecoder().decode(bytes));

export async function readFile({ reader, bytes }: PaymentFile, options: ReadOptions): Promise<Reading> {
  const { memory, input, read, output } = (await WebAssembly.instantiate(reader)).exports as Exports;
  const request = new TextEncoder().encode(JSON.stringify({ ...options, rowsMax: ROWS_MAX }));
  // A call can grow the memory, which replaces its buffer.
  const view = (start: number, length?: number) => new Uint8Array(memory.buffer, start, length);
  try {
    const buffer = view(input(request.length + bytes.length));
    buffer.set(request);
    buffer.set(bytes, request.length);
    const length = read(request.length);
    return JSON.parse(new TextDecoder().decode(view(output(), length))) as Reading;
  } catch (error) {
    throw error instanceof WebAssembly.RuntimeError ? new UserError(faults.unreadable(error.message)) : error;
  }
}

/** Whether an unused column, or else a title, contradicts what would be paid. The user can choose to ignore it. */
export const isContradiction = ({ code }: ReaderFault): boolean =>
  code.startsWith('other_') || code === 'control_totals_differ';

/** One warning for each column and kind of doubt. */
export function doubtTexts(doubts: readonly Doubt[]): string[] {
  const kinds = new Map<string, { first: Doubt; count: number }>();
  for (const doubt of doubts) {
    const key = `${doubt.code} ${doubt.column}`;
    kinds.set(key, { first: kinds.get(key)?.first ?? doubt, count: (kinds.get(key)?.count ?? 0) + 1 });
  }
  const causes: Partial<Record<string, string>> = faults.doubts;
  return [...kinds.values()].map(({ first: { code, line, column, value }, count }) => {
    const cause = causes[code] ?? faults.doubts.other_status;
    return column ? faults.onLines(line, count - 1, faults.inColumn(column, value, cause)) : faults.inTitle(value, cause);
  });
}

export function faultText(fault: ReaderFault, pays?: Declaration): string {
  const { code, column, value, reason } = fault;
  const codes: Partial<Record<string, string>> = faults.codes;
  const fields = [pays?.invoice, pays?.supplier, pays?.period, pays?.employee, pays?.part];
  const isDeclared = fields.some((field) => field?.column === column);
  const cause = codes[code] ?? (isDeclared ? faults.notAsDeclared : faults.unreadable(reason));
  if (column) return faults.inColumn(column, value, cause);
  return isContradiction(fault) ? faults.inTitle(value, cause) : cause;
}
