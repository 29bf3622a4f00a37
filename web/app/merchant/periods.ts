// The shop's time zone, and the days that Sales asks the node about.
import { locale } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { local } from '../shared/store.ts';

export const PRESETS = ['today', 'week', 'month', 'lastMonth', 'lastYear'] as const;
export type Preset = (typeof PRESETS)[number];

/** The first and the last day, such as 2027-01-31. */
export interface Days {
  from: string;
  to: string;
}

/** The browser's spelling of a time zone, if it knows it. Without a name, the device's own. */
export function knownZone(name?: string): string | undefined {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone;
  } catch {
    return undefined;
  }
}

/** A device that does not know its zone reports a name that it cannot use. */
export const deviceZone = (): string => knownZone(knownZone() ?? 'UTC') ?? 'UTC';

const zoneKey = (account: string): string => `merchant.time-zone.${account}`;

export const shopZone = (account: string): string => knownZone(local.get(zoneKey(account)) ?? '') ?? deviceZone();

export function rememberZone(account: string, zone: string): void {
  try {
    local.set(zoneKey(account), zone);
  } catch {
    // Without storage, the choice lasts until the screen is left.
  }
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** An export formats a time for each of its lines, and a new format is slow. */
function formatOf(language: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = language + JSON.stringify(options);
  const format = formats.get(key) ?? new Intl.DateTimeFormat(language, options);
  formats.set(key, format);
  return format;
}

const NUMERIC = {
  year: 'numeric',
  month: '2-digit',
  day: '2-digit',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  hourCycle: 'h23',
} as const;

/** The form that spreadsheets read as a date in every locale: 2027-01-31 18:05:00. The default zone is the device's. */
export function timestamp(time: number | string, timeZone?: string): string {
  const parts = formatOf('en', { ...NUMERIC, timeZone }).formatToParts(Number(time));
  const joined = (types: string[], separator: string): string =>
    types.map((type) => parts.find((part) => part.type === type)?.value).join(separator);
  return `${joined(['year', 'month', 'day'], '-')} ${joined(['hour', 'minute', 'second'], ':')}`;
}

const STYLES = {
  moment: { dateStyle: 'medium', timeStyle: 'short' },
  date: { dateStyle: 'medium' },
  hour: { timeStyle: 'short' },
  day: { month: 'short', day: 'numeric' },
  month: { year: 'numeric', month: 'short' },
} as const;

export const timeIn = (timeZone: string, time: number | string, style: keyof typeof STYLES = 'moment'): string =>
  formatOf(locale(), { ...STYLES[style], timeZone }).format(Number(time));

export function daysOf(preset: Preset, zone: string): Days {
  const today = new Date(timestamp(ledgerNow(), zone).slice(0, 10));
  const [year, month, day] = [today.getUTCFullYear(), today.getUTCMonth(), today.getUTCDate()];
  const text = (...date: [number, number, number]): string => new Date(Date.UTC(...date)).toISOString().slice(0, 10);
  if (preset === 'lastYear') return { from: text(year - 1, 0, 1), to: text(year, 0, 0) };
  if (preset === 'lastMonth') return { from: text(year, month - 1, 1), to: text(year, month, 0) };
  const earlier = { today: 0, week: 6, month: 29 }[preset];
  return { from: text(year, month, day - earlier), to: text(year, month, day) };
}
