// The node's report as the screens show it: a sale that was made and voided in the period is neither a sale nor a refund.
import type { Api } from '@syndic/sdk';
import { loadReport } from '../cashier/report.ts';
import { unitOf } from '../shared/ledger.ts';
import type { Days } from './periods.ts';
import type { Line, Report } from './report-words.ts';
import { givenBack, givesBack, returnsOf, rowsOf } from './sale-rows.ts';
import type { Shop } from './session.ts';

export interface Books extends Report {
  /** Whether the period has too many lines to find its voids, so that the totals contain them. */
  hasVoids: boolean;
}

/** The lines that each refresh reads. */
const FIRST_LINES = 250;
const VOID_LINES_MAX = 20_000;

/** A payment of a voided sale, and its refunds. */
interface Voided {
  part: Line;
  returns: Line[];
}

function voidsIn(report: Report): Voided[] {
  return rowsOf(report)
    .filter((row) => row.some(({ kind }) => kind === 'void'))
    .flatMap((row) =>
      row.filter(({ kind }) => kind === 'sale').map((part) => ({ part, returns: returnsOf(row, part) })),
    );
}

/** Takes the same amount out of sales and out of refunds, so net sales stay the node's. */
function withoutVoids(totals: Api['SalesTotals'], all: Voided[]): Api['SalesTotals'] {
  const own = all.filter(({ part }) => part.asset === totals.asset);
  const less = <T extends { gross: string; refunds: string }>(figures: T, has: (line: Line) => boolean): T => {
    let [gross, refunds] = [BigInt(figures.gross), BigInt(figures.refunds)];
    for (const { part, returns } of own) {
      if (has(part)) gross -= givenBack(returns);
      refunds -= givenBack(returns.filter(has));
    }
    return { ...figures, gross: String(gross), refunds: String(refunds) };
  };
  const share = (figures: Api['SalesShare'], has: (line: Line) => boolean): Api['SalesShare'] => {
    const undone = own.filter(({ part, returns }) => has(part) && returns.some(givesBack));
    return { ...less(figures, has), count: figures.count - undone.length };
  };
  const isUsed = ({ count, gross, refunds }: Api['SalesShare']): boolean =>
    count > 0 || gross !== '0' || refunds !== '0';
  const startOf = (step: number): number => Number(totals.by_time[step]?.from ?? Infinity);
  return {
    ...less(totals, () => true),
    by_tender: totals.by_tender.map((each) => share(each, ({ tender }) => tender === each.tender)).filter(isUsed),
    by_channel: totals.by_channel.map((each) => share(each, ({ channel }) => channel === each.channel)).filter(isUsed),
    by_time: totals.by_time.map((each, step) =>
      share(each, ({ time }) => Number(time) >= startOf(step) && Number(time) < startOf(step + 1)),
    ),
  };
}

export const readerOf =
  (shop: Shop, days: Days, zone: string) =>
  async (lines: number): Promise<Report> => {
    const report = { points: [], vouchers: [], ...(await loadReport(shop, { ...days, time_zone: zone, lines })) };
    const valued = [...report.points, ...report.vouchers, ...report.lines.flatMap(({ worth }) => worth ?? [])];
    await Promise.all([...new Set(valued.flatMap(({ currency }) => currency ?? []))].map((asset) => unitOf(asset)));
    return report;
  };

/** The voids of the last long report, which change only with its refunds or with a new void. */
let known: { version: string; voids: Voided[] } | undefined;

export async function loadBooks(shop: Shop, read: (lines: number) => Promise<Report>): Promise<Books> {
  const report = await read(FIRST_LINES);
  const corrected = (of: Report, voids: Voided[]): Books => ({
    ...of,
    totals: of.totals.map((totals) => withoutVoids(totals, voids)),
    hasVoids: false,
  });
  const refunds = report.totals.map((totals) => totals.refunds);
  if (report.line_count <= report.lines.length || refunds.every((amount) => amount === '0')) {
    return corrected(report, voidsIn(report));
  }
  if (report.line_count > VOID_LINES_MAX) return { ...report, hasVoids: true };
  const newest = report.lines.filter(({ kind }) => kind === 'void').map(({ id }) => id);
  const version = [shop.account, report.from, report.until, ...refunds, ...newest].join();
  if (known?.version === version) return corrected(report, known.voids);
  const whole = await read(2 * VOID_LINES_MAX);
  known = { version, voids: voidsIn(whole) };
  return corrected({ ...whole, lines: whole.lines.slice(0, FIRST_LINES) }, known.voids);
}
