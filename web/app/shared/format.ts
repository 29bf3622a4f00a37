import { language, locale } from './i18n.ts';

/** An integer as the API or the codec gives it. */
export type Whole = bigint | string | number;

/** What is needed to show an amount of an asset. */
export interface Unit {
  asset: string;
  decimals: number;
  name?: string;
  kind?: string;
  /** The currency of a gift card's balance. */
  worthIn?: string | undefined;
}

/** The units that the page has loaded, for texts that cannot wait for the node. */
export const loadedUnits = new Map<string, Unit>();

const AMOUNT_MAX = 2n ** 64n - 1n;

export function decimalText(units: Whole, decimals: number): string {
  const value = BigInt(units);
  const digits = (value < 0n ? -value : value).toString().padStart(decimals + 1, '0');
  const point = digits.length - decimals;
  return `${value < 0n ? '-' : ''}${digits.slice(0, point)}${decimals > 0 ? '.' : ''}${digits.slice(point)}`;
}

/** An offset in minutes, as "UTC+05:30". */
export function utcOffsetText(minutes: number): string {
  const clock = new Date(Math.abs(minutes) * 60_000).toISOString().slice(11, 16);
  return minutes === 0 ? 'UTC' : `UTC${minutes < 0 ? '−' : '+'}${clock}`;
}

const currencyNames = new Intl.DisplayNames('en', { type: 'currency' });
const chineseCurrencyNames = new Intl.DisplayNames('zh-CN', { type: 'currency' });

/** Whether an asset's code is that of an ISO 4217 currency. */
export const isCurrency = (asset: string): boolean => /^[A-Z]{3}$/.test(asset) && currencyNames.of(asset) !== asset;

const TEST_NAMES = new Map([
  ['Demonstration money', '演示货币'],
  ['Test money', '测试货币'],
  ['Test network', '测试网络'],
]);

/** The name of a network, bank or currency. Those that a test network gives itself, such as "Bank AB", are translated. */
export const givenName = (name: string): string =>
  language() === 'zh' ? (TEST_NAMES.get(name) ?? name.replace(/^Bank ([A-Z]{2})$/, '$1 银行')) : name;

/** An asset's name. A currency that has its standard English name is translated. */
export function unitName({ asset, name = asset }: Pick<Unit, 'asset' | 'name'>): string {
  const isStandard = isCurrency(asset) && currencyNames.of(asset)?.toLowerCase() === name.toLowerCase();
  return isStandard && language() === 'zh' ? (chineseCurrencyNames.of(asset) ?? name) : givenName(name);
}

const NAME_SHOWN = 24;

/**
 * What stands for an asset in a text. Currencies and securities are known by their codes, vouchers and points by their
 * names. Any shop chooses those, so they are quoted and cannot pass for a currency.
 */
export function assetText({ asset, name, kind }: Omit<Unit, 'decimals'>): string {
  if (!name || (kind !== 'voucher' && kind !== 'points')) return asset;
  const characters = [...name.replace(/[\p{Bidi_Control}“”]/gu, '')];
  const shown = characters.slice(0, NAME_SHOWN).join('') + (characters.length > NAME_SHOWN ? '…' : '');
  // Right-to-left letters would reorder the digits around them.
  return /[^\p{sc=Latin}\p{sc=Han}\p{sc=Common}]/u.test(shown) ? `“\u2068${shown}\u2069”` : `“${shown}”`;
}

const numberFormats = new Map<string, Intl.NumberFormat>();

function numberFormat(options: Intl.NumberFormatOptions): Intl.NumberFormat {
  const key = locale() + JSON.stringify(options);
  const format = numberFormats.get(key) ?? new Intl.NumberFormat(locale(), options);
  numberFormats.set(key, format);
  return format;
}

/** Formats an amount exactly. With `trim`, a whole amount has no decimals, as on a price tag. */
export function money(units: Whole, unit: Unit, { trim = false } = {}): string {
  const { asset, decimals, worthIn } = unit;
  if (worthIn) {
    const worth = money(units, { asset: worthIn, decimals }, { trim });
    return `${worth} ${language() === 'zh' ? '储值卡' : 'on card '}${assetText(unit)}`;
  }
  const [whole = '0', digits = ''] = decimalText(units, decimals).split('.');
  const fraction = trim && /^0*$/.test(digits) ? '' : digits;
  const places = fraction ? 1 : 0;
  const style = isCurrency(asset) ? ({ style: 'currency', currency: asset } as const) : undefined;
  // Older browsers convert decimal strings to floats, so Intl gets only the whole part.
  const text = numberFormat({ ...style, minimumFractionDigits: places, maximumFractionDigits: places })
    .formatToParts(whole === '-0' ? -0 : BigInt(whole))
    .map((part) => (part.type === 'fraction' ? fraction : part.value))
    .join('');
  return style ? text : `${text} ${assetText(unit)}`;
}

/** "1,200", for a place that names the asset already. */
export const quantity = (units: Whole, decimals: number): string => money(units, { asset: '', decimals }).trimEnd();

/** "43 points", for a place that names the points or their shop already. */
export function pointsText(units: Whole, decimals: number): string {
  const number = quantity(units, decimals);
  return `${number} ${language() === 'zh' ? '积分' : number === '1' ? 'point' : 'points'}`;
}

/** Reads a typed amount. A comma is a decimal mark, unless it could be a thousands separator. */
export function parseAmount(text: string, decimals: number): bigint | undefined {
  const typed = text.normalize('NFKC').replace('。', '.').trim();
  const match = /^(?=.*\d)(\d*)(?:(?!,\d{3}$)[.,](\d*))?$/.exec(typed);
  const [, whole = '', fraction = ''] = match ?? [];
  if (!match || fraction.length > decimals) return undefined;
  const units = BigInt(whole + fraction.padEnd(decimals, '0'));
  return units <= AMOUNT_MAX ? units : undefined;
}

export const count = (value: Whole): string => numberFormat({}).format(BigInt(value));

/** Stands in for a missing name. An account that a gift opened has up to 20 digits. */
export const shortAccount = (account: string): string => account.replace(/-\d{7,}(\d{4})$/, '-…$1');

/** The last time that a `Date` can hold. Deadlines on the ledger can be later. */
const TIME_MAX = 8.64e15;

const timeText = (milliseconds: Whole, options: Intl.DateTimeFormatOptions): string =>
  new Date(Math.min(Number(milliseconds), TIME_MAX)).toLocaleString(locale(), options);

export const dateTime = (milliseconds: Whole): string =>
  timeText(milliseconds, { dateStyle: 'medium', timeStyle: 'short' });
export const date = (milliseconds: Whole): string => timeText(milliseconds, { dateStyle: 'medium' });
export const time = (milliseconds: Whole): string => timeText(milliseconds, { timeStyle: 'short' });

const SPANS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
] as const;

/** For example "in 3 days" or "5 minutes ago". */
export function relativeTime(milliseconds: Whole, now: number = Date.now()): string {
  const distance = Number(milliseconds) - now;
  const [unit, span] = SPANS.find(([, length]) => Math.abs(distance) >= length) ?? (['second', 1000] as const);
  return new Intl.RelativeTimeFormat(locale()).format(Math.round(distance / span), unit);
}

const trimmed = (units: number, decimals: number): string => decimalText(units, decimals).replace(/\.?0*$/, '');

/** English names the share that is taken off. Chinese names the tenths that are paid: 20% off is 8折. */
export function percentOff(basisPoints: number): string {
  if (language() === 'en') return `${trimmed(basisPoints, 2)}% off`;
  return basisPoints >= 10_000 ? '免单' : `${trimmed(10_000 - basisPoints, 3)}折`;
}
