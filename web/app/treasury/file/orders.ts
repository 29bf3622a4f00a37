// From entries to orders. Every entry is either one order or a fault, and no two orders keep the same id.
import type { Api, PayoutLine } from '@syndic/sdk';
import { parseAmount } from '../../shared/format.ts';
import { carriedIban } from '../../shared/ibans.ts';
import { UserError } from '../../shared/user-error.ts';
import { fits, lineOf } from '../wire.ts';
import { accountOf, type Directory } from './accounts.ts';
import { type Declaration, type Entry, faultText, type Reading } from './reader.ts';
import { faults } from './words.ts';

export interface Debit {
  debtor: string;
  mandate: string;
}

export interface Payment {
  payee: string;
  asset: string;
  amount: bigint;
  run?: string | undefined;
  id?: string | undefined;
  endToEndId?: string | undefined;
  remittance?: string | undefined;
  /** The key text of the invoice or period that it claims. */
  identity?: string | undefined;
  /** The number of that invoice, by which the duplicate check finds payments without an identity. */
  invoice?: string | undefined;
  /** That period, which the duplicate check compares with the dates. */
  period?: string | undefined;
  /** Only for a direct debit, which the account collects. */
  debit?: Debit | undefined;
  /** The time that its file asks for, in milliseconds, even if that has passed. */
  requested?: number;
}

export interface Order extends Payment, Pick<Entry, 'carried'> {
  line: number;
  id: string;
  /** Shown and checked. Only a private ledger stores it, for a payee elsewhere. */
  payeeName: string;
  /** The IBAN in its row, if `payee` is derived from it. */
  payeeIban?: string;
  /** When it is to be paid, in milliseconds; 0 for as soon as it is approved. */
  due: number;
  /** The invoice number or the period that its row names, and whose it is. */
  declared?: { subject: string; party: string | undefined; part: number; invoiceDate: string | undefined };
  /** Why those cannot be read. Its identity is then a placeholder, which must never be claimed. */
  unread?: string | undefined;
}

export interface Orders {
  orders: Order[];
  faults: { line: number; reason: string }[];
}

export type StoredLine = Api['StoredLine'] & Pick<Payment, 'identity' | 'debit'>;

export interface Known {
  payer: string;
  /** Those of the assets that the payer holds. */
  decimals: ReadonlyMap<string, number>;
  directory: Directory;
  now: number;
  pays?: Declaration | undefined;
  /** The layout version of that declaration. */
  version?: number;
  /** Whether the node will replace the ids that are missing or repeated. */
  derivesIds?: boolean;
}

/** A date without a time is the start of that day, and one without an offset is in this device's time zone. */
function timeOf(date: string): number {
  const time = date === '' ? 0 : Date.parse(date.includes('T') ? date : `${date}T00:00`);
  if (Number.isNaN(time)) throw new UserError(faults.codes.date);
  return Math.max(time, 0);
}

function checked(text: string, bytes: number): string {
  if (!fits(text, bytes)) throw new UserError(faults.text(text.slice(0, 40)));
  return text;
}

function orderOf(entry: Entry, { payer, decimals, directory, now, pays, derivesIds }: Known): Order {
  const { line, asset, subject, party, part, invoiceDate, unread } = entry;
  const places = decimals.get(asset);
  if (places === undefined) throw new UserError(faults.asset(asset.slice(0, 20)));
  if (pays?.kind === 'invoices' && entry.amount.startsWith('-')) throw new UserError(faults.creditNote);
  const amount = parseAmount(entry.amount, places);
  if (!amount) throw new UserError(faults.amount(entry.amount.slice(0, 40)));
  if (entry.id === '' && !derivesIds) throw new UserError(faults.noId);
  const from = entry.payer ? accountOf(directory, entry.payerBank, entry.payer) : payer;
  if (from !== payer) throw new UserError(faults.otherPayer(from));
  const payee = accountOf(directory, entry.payeeBank, entry.payee);
  if (payee === payer) throw new UserError(faults.self);
  const [due, payeeIban] = [timeOf(entry.date), carriedIban(payee, entry.payee.replace(/^'+/, ''))];
  return {
    line,
    id: checked(entry.id, 36),
    payee,
    payeeName: entry.payeeName,
    ...(payeeIban && { payeeIban }),
    ...(entry.carried && { carried: entry.carried }),
    ...(subject !== undefined && { declared: { subject, party, part: Number(part), invoiceDate } }),
    ...(unread !== undefined && { unread: faults.notAsDeclared }),
    asset,
    amount,
    endToEndId: checked(entry.endToEndId, 36) || undefined,
    remittance: checked(entry.remittance, 560) || undefined,
    requested: due,
    due: due > now ? due : 0,
  };
}

export function ordersOf(file: Reading, known: Known): Orders {
  const orders: Order[] = [];
  const firstLines = new Map<string, number>();
  const found = file.faults
    .concat(file.refusal ?? [])
    .map((fault) => ({ line: fault.line, reason: faultText(fault, known.pays) }));
  for (const entry of file.entries) {
    try {
      const order = orderOf(entry, known);
      const first = firstLines.get(order.id);
      if (first !== undefined && !known.derivesIds) throw new UserError(faults.repeatedId(first));
      firstLines.set(order.id, order.line);
      orders.push(order);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      found.push({ line: entry.line, reason: error.message });
    }
  }
  return { orders, faults: found.sort((left, right) => left.line - right.line) };
}

export function payoutLine(payer: string, run: string, order: Order): PayoutLine {
  const { payee, asset, amount, id, endToEndId, remittance } = order;
  return { payer, payee, asset, amount, order: { run, id }, endToEndId, remittance };
}

export function paymentOfLine({ line, identity, debit }: StoredLine, from: bigint | string): Payment {
  const { order, ...details } = lineOf(line);
  return { ...details, ...order, identity, debit, requested: Number(from) };
}

export function intendedOf(account: string, payment: Payment): Api['IntendedPayment'] {
  const { payee, asset, amount, run, id, endToEndId, remittance, identity, invoice, period, debit, requested } = payment;
  const due = requested ? String(new Date(requested).setHours(0, 0, 0, 0)) : undefined;
  const names = { run, order: id, end_to_end_id: endToEndId, identity, invoice, period };
  const parties = debit ? { payer: debit.debtor, creditor: account } : { payer: account };
  return { ...parties, payee, asset, amount: String(amount), ...names, remittance, due };
}

/** The local day of a time, with the offset at which it begins. */
function dayText(time: number): string {
  const start = new Date(new Date(time).setHours(0, 0, 0, 0));
  const minutes = -Math.round(start.getTimezoneOffset());
  const offset = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return `${new Date(start.getTime() + minutes * 60_000).toISOString().slice(0, 10)}${minutes < 0 ? '-' : '+'}${offset}`;
}

/** The date that a declared row states, in milliseconds. The day on which an invoice is to be paid says nothing about it. */
export const statedTimeOf = ({ declared, invoice, requested }: Order): number | undefined =>
  declared?.invoiceDate ? timeOf(declared.invoiceDate) : invoice === undefined && requested ? requested : undefined;

/** What else of a row can put its identity in doubt. `syndic pay-file` sends the same, and so gets the same additional keys. */
export function contextOf(order: Order, source: string | undefined): Partial<Api['IntendedPayment']> {
  const time = statedTimeOf(order);
  const names = order.period !== undefined && source !== undefined && { source, employee: order.declared?.party };
  return { date: time === undefined ? undefined : dayText(time), ...names };
}

export function plannedOf(payer: string, { payee, asset, run, id }: Payment): Api['PlannedPayment'] {
  return { payer, payee, asset, run, order: id };
}

/** The sum of each asset, in the ledger's order of assets. */
export function totalsOf(all: readonly { asset: string; amount: bigint }[]): [string, bigint][] {
  const totals = new Map<string, bigint>();
  for (const { asset, amount } of all) totals.set(asset, (totals.get(asset) ?? 0n) + amount);
  return [...totals].sort(([left], [right]) => (left < right ? -1 : 1));
}
