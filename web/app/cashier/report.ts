// The shop's books, as the node keeps them. The till and the merchant desk display them.
import type { Api } from '@syndic/sdk';
import { DAY, type Reader } from './takings.ts';

/** `from` and `to` are days, or times in milliseconds. */
export const loadReport = (
  { account, client }: Reader,
  query: { from?: string; to?: string; time_zone?: string; lines?: number },
): Promise<Api['ShopReport']> => client.get('/v1/shop-report', { query: { ...query, account } });

/** The node's limit for one report. */
const PERIOD_MAX = 400 * DAY;
const ALL_LINES = 2 ** 32 - 1;

/** All lines from one time until before another, newest first. `isIncomplete` means that the node lacks transactions. */
export async function loadLines(shop: Reader, from: number, until: number) {
  const reports: Api['ShopReport'][] = [];
  for (let end = Math.ceil(until), first = Math.ceil(from); end > first; end -= PERIOD_MAX) {
    const start = Math.max(first, end - PERIOD_MAX);
    reports.push(await loadReport(shop, { from: String(start), to: String(end), lines: ALL_LINES }));
  }
  return {
    lines: reports.flatMap(({ lines }) => lines),
    names: Object.fromEntries(reports.flatMap(({ tills }) => tills.map(({ till, name }) => [till, name]))),
    isIncomplete: reports.some(({ gaps }) => gaps.includes('history')),
  };
}
