// Account statements: for each asset, opening balance + credits - debits = closing balance.
import type { Api, Client } from '@syndic/sdk';
import { UserError } from '../../shared/errors.ts';
import { csv, download } from '../../shared/files.ts';
import { decimalText, type Unit } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { unitOf } from '../../shared/ledger.ts';
import { withUnsealed } from '../../shared/unsealed.ts';
import { statementWords } from '../statement-words.ts';
import { collect } from './cache.ts';

const t = defineMessages(
  {
    pruned: (height: string) =>
      `This node has no history up to block ${height}. Choose a later period, or use a node with the full history.`,
    gap: (asset: string) =>
      `The bookings of ${asset} do not add up, so the statement would be wrong. Use another node.`,
  },
  {
    pruned: (height) => `本节点未保存区块 ${height} 及之前的历史。请选择更晚的日期，或改用保存完整历史的节点。`,
    gap: (asset) => `${asset} 的流水与余额不符，无法生成对账单。请改用其他节点。`,
  },
);

const PAGE_BOOKINGS = 500;

/** Whole days in the browser's time zone, both included, as YYYY-MM-DD. */
export interface Period {
  first: string;
  last: string;
}

export interface StatementSection {
  unit: Unit;
  opening: bigint;
  credits: bigint;
  debits: bigint;
  closing: bigint;
  bookings: Api['Booking'][];
}

export interface Statement {
  account: string;
  period: Period;
  sections: StatementSection[];
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');

export function dayText(date: Date): string {
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
}

/** The local midnight at which a day begins, or the day that is `later` days after it. */
export function startOfDay(day: string, later = 0): number {
  const date = new Date(`${day}T00:00:00`);
  return date.setDate(date.getDate() + later);
}

function isDay(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && dayText(new Date(startOfDay(text))) === text;
}

export function faultsOf({ first, last }: Period): Record<keyof Period, string | undefined> {
  const order = isDay(first) && last < first ? statementWords.reversed : undefined;
  return { first: isDay(first) ? undefined : statementWords.noDay, last: isDay(last) ? order : statementWords.noDay };
}

export function isValid(period: Period): boolean {
  return Object.values(faultsOf(period)).every((fault) => fault === undefined);
}

/** Reads `FIRST..LAST`. The default is the current month. */
export function periodOf(text: string | undefined, now: number): Period {
  const today = dayText(new Date(now));
  const [first = '', last = ''] = text?.split('..') ?? [`${today.slice(0, 8)}01`, today];
  return { first, last };
}

function balanceBefore({ balance, amount, direction }: Api['Booking']): bigint {
  return BigInt(balance) + (direction === 'credit' ? -BigInt(amount) : BigInt(amount));
}

/** `current` is the balance today, and `later` the first booking after the period. */
function sectionOf(unit: Unit, current: bigint, bookings: Api['Booking'][], later?: Api['Booking']): StatementSection {
  const first = bookings[0] ?? later;
  const opening = first === undefined ? current : balanceBefore(first);
  const section = { unit, opening, credits: 0n, debits: 0n, closing: opening, bookings };
  for (const booking of bookings) {
    if (balanceBefore(booking) !== section.closing) throw new UserError(t.gap(unit.asset));
    section[booking.direction === 'credit' ? 'credits' : 'debits'] += BigInt(booking.amount);
    section.closing = BigInt(booking.balance);
  }
  if (later !== undefined && balanceBefore(later) !== section.closing) throw new UserError(t.gap(unit.asset));
  return section;
}

export async function loadStatement(client: Client, account: string, period: Period): Promise<Statement> {
  // The balances come first: an asset without a booking in the later answers has had this balance all the time.
  const balances = await collect(client.list('/v1/accounts/{account}/balances', 'balances', { path: { account } }));
  const current = new Map(balances.map(({ asset, available, held }) => [asset, BigInt(available) + BigInt(held)]));
  const [from, until] = [String(Math.max(0, startOfDay(period.first))), startOfDay(period.last, 1)];
  const within = new Map<string, Api['Booking'][]>();
  const later = new Map<string, Api['Booking']>();
  let after: string | undefined;
  do {
    const page = await client.get('/v1/bookings', { query: { account, from, after, limit: PAGE_BOOKINGS } });
    if (page.missing_through !== undefined) throw new UserError(t.pruned(page.missing_through));
    for (const booking of page.bookings) {
      const bookings = within.get(booking.asset) ?? [];
      within.set(booking.asset, bookings);
      if (Number(booking.time) < until) bookings.push(withUnsealed(booking));
      else if (!later.has(booking.asset)) later.set(booking.asset, booking);
    }
    after = page.next;
  } while (after !== undefined);

  const assets = [...new Set([...current.keys(), ...within.keys()])].sort();
  const units = await Promise.all(assets.map((asset) => unitOf(asset, client)));
  const sections = units.map((unit) =>
    sectionOf(unit, current.get(unit.asset) ?? 0n, within.get(unit.asset) ?? [], later.get(unit.asset)),
  );
  return { account, period, sections: sections.filter(({ opening, bookings }) => opening > 0n || bookings.length > 0) };
}

/** The columns of `syndic statement --format csv`. */
const COLUMNS = [
  'date',
  'time',
  'account',
  'debit',
  'credit',
  'asset',
  'balance',
  'kind',
  'counterparty',
  'end_to_end_id',
  'run',
  'order',
  'remittance',
  'mandate',
  'returns',
  'reason_code',
  'payment',
  'block',
] as const;

type CsvRow = Partial<Record<(typeof COLUMNS)[number], string | undefined>>;

function bookingRow(booking: Api['Booking'], decimals: number): CsvRow {
  const at = new Date(Number(booking.time));
  return {
    ...booking,
    date: dayText(at),
    time: [at.getHours(), at.getMinutes(), at.getSeconds()].map(twoDigits).join(':'),
    [booking.direction]: decimalText(booking.amount, decimals),
    balance: decimalText(booking.balance, decimals),
    block: booking.height,
  };
}

/** Each asset's bookings stand between a row of the kind `opening-balance` and one of the kind `closing-balance`. */
export function downloadStatement({ account, period, sections }: Statement): void {
  const rows = sections.flatMap(({ unit: { asset, decimals }, opening, closing, bookings }): CsvRow[] => [
    { date: period.first, account, asset, kind: 'opening-balance', balance: decimalText(opening, decimals) },
    ...bookings.map((booking) => bookingRow(booking, decimals)),
    { date: period.last, account, asset, kind: 'closing-balance', balance: decimalText(closing, decimals) },
  ]);
  const text = csv([[...COLUMNS], ...rows.map((row) => COLUMNS.map((column) => row[column] ?? ''))]);
  download(`${account}-${period.first}-${period.last}.csv`, text, 'text/csv');
}
