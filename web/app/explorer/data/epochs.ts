// Past epochs, and what they say about each validator. Slots that the node could not count never pass for slots that were met.
import type { Api, Client } from '@syndic/sdk';

export type Epoch = Api['EpochRecord'];

export const RECORD_DAYS = 30;
/** 30 days are 720 epochs of an hour, but a test network has that many within hours. */
const EPOCHS_MAX = 2000;
const PAGES_MAX = 20;
const PAGE_EPOCHS = 250;

export interface Epochs {
  /** Newest first. */
  epochs: Epoch[];
  /** The node has earlier epochs, which were wanted and not read. */
  isCut: boolean;
}

/** Reads epochs until it has `wanted` of them, or one that ended before `since`. */
export async function loadEpochs(
  client: Client,
  { before, since = 0, wanted = EPOCHS_MAX }: { before?: string | undefined; since?: number; wanted?: number },
): Promise<Epochs> {
  const epochs: Epoch[] = [];
  // The current epoch is never too old, even if the chain has been halted for a month.
  const isRecent = ({ ends, last_height: last }: Epoch): boolean => !last || !ends || Number(ends) > since;
  let next = before;
  for (let pages = 0; pages < PAGES_MAX && epochs.length < wanted; pages += 1) {
    const limit = Math.min(PAGE_EPOCHS, wanted - epochs.length);
    const page = await client.get('/v1/epochs', { query: { before: next, limit } });
    epochs.push(...page.epochs.filter(isRecent));
    if (!page.next || !page.epochs.every(isRecent)) return { epochs, isCut: false };
    next = page.next;
  }
  return { epochs, isCut: true };
}

/** What some epochs say about one institution. All but `led` and `missed` are numbers of epochs. */
export interface Tally {
  epochs: number;
  seated: number;
  /** Seated, but the node lacks the blocks. `led` and `missed` leave these epochs out. */
  uncounted: number;
  jailed: number;
  led: number;
  missed: number;
}

export function tallyOf(code: string, epochs: Epoch[]): Tally {
  const tally = { epochs: epochs.length, seated: 0, uncounted: 0, jailed: 0, led: 0, missed: 0 };
  for (const { validators, jailed } of epochs) {
    if (jailed.some(({ institution }) => institution === code)) tally.jailed += 1;
    const seat = validators.find(({ institution }) => institution === code);
    if (seat === undefined) continue;
    tally.seated += 1;
    if (seat.views_led && seat.views_missed) {
      tally.led += Number(seat.views_led);
      tally.missed += Number(seat.views_missed);
    } else tally.uncounted += 1;
  }
  return tally;
}

/** The midnight that begins a day in the browser's time zone. Days differ in length when the clocks change. */
export function midnight(now: number, daysAgo: number): number {
  const day = new Date(now);
  return new Date(day.getFullYear(), day.getMonth(), day.getDate() - daysAgo).getTime();
}

export interface Day {
  start: number;
  epochs: Epoch[];
}

/** The last 30 days, oldest first. An epoch counts on the day of its scheduled end, or today. An endless one has no day. */
export function byDay(epochs: Epoch[], now: number): Day[] {
  const dayOf = ({ ends, last_height: last }: Epoch): number | undefined =>
    ends ? midnight(last ? Math.min(Number(ends) - 1, now) : now, 0) : undefined;
  const starts = epochs.map(dayOf);
  return Array.from({ length: RECORD_DAYS }, (_, index) => {
    const start = midnight(now, RECORD_DAYS - 1 - index);
    return { start, epochs: epochs.filter((_epoch, place) => starts[place] === start) };
  });
}

export interface JailTerm {
  /** The epoch in which the validator was jailed. */
  since: string;
  /** The last epoch that it spent in jail. */
  last: Epoch;
}

/** Newest first. */
export function jailTerms(code: string, epochs: Epoch[]): JailTerm[] {
  const terms: JailTerm[] = [];
  for (const last of epochs) {
    const since = last.jailed.find(({ institution }) => institution === code)?.since;
    if (since !== undefined && terms.every((term) => term.since !== since)) terms.push({ since, last });
  }
  return terms;
}

/** Consecutive epochs with the same validators, weights, jailed validators, protocol version and election failure. */
export interface Period {
  newest: Epoch;
  oldest: Epoch;
  epochs: Epoch[];
  /** The epoch before `oldest`, if it was read. */
  previous?: Epoch;
}

export function periodsOf(epochs: Epoch[]): Period[] {
  const terms = ({ validators, jailed, protocol, election_failure: failure }: Epoch): string =>
    JSON.stringify([validators.map(({ institution, weight }) => [institution, weight]), jailed, protocol, failure]);
  const periods: Period[] = [];
  for (const epoch of epochs) {
    const period = periods[periods.length - 1];
    if (period !== undefined && terms(period.oldest) === terms(epoch)) {
      period.epochs.push(epoch);
      period.oldest = epoch;
      continue;
    }
    if (period !== undefined) period.previous = epoch;
    periods.push({ newest: epoch, oldest: epoch, epochs: [epoch] });
  }
  return periods;
}
