// Amounts as people write them, and the currency and unit that a heading, a title or a cell states for them.
import { UserError } from '../../shared/user-error.ts';
import { isDigits } from './spelling.ts';
import { faults } from './words.ts';

const words = (list: string): string[] => list.split(' ');

const CODES = words(
  'AED AUD BGN BHD BRL CAD CHF CLP CNH CNY CZK DKK EUR GBP HKD HUF IDR ILS INR ISK JOD JPY KRW KWD MXN MYR NOK NZD ' +
    'OMR PLN QAR RUB SEK SGD THB TND TWD USD VND ZAR',
);
const NO_CODES = words('NET VAT DUE TAX PAY SUM AMT GST FEE YTD MTD OUT LCY FCY CCY CUR TTC INC EXC NEW YEN');
const CURRENCIES = [
  ['€ euro euros 欧元', 'EUR'],
  ['£ sterling 英镑', 'GBP'],
  ['$ dollar dollars', 'USD CAD AUD NZD HKD SGD MXN TWD'],
  ['¥ ￥', 'CNY JPY'],
  ['元 人民币 人民币元 rmb yuan', 'CNY'],
  ['美元', 'USD'],
  ['港币 港元', 'HKD'],
  ['日元 yen', 'JPY'],
  ['kč', 'CZK'],
] as const;
const UNITS = words(
  'cent cents ct centimes centavos eurocent eurocents pence pennies rappen fen paise 分 美分 角 thousand thousands 000 ' +
    '000s k tsd tausend 千 万 萬 lakh lakhs million millions mio mn 百万 亿 minor smallest',
);

/** The codes that a word or sign can mean. */
function currenciesNamed(word: string): string[] | undefined {
  if (CODES.includes(word.toUpperCase())) return [word.toUpperCase()];
  const codes = CURRENCIES.find(([names]) => words(names).includes(word.toLowerCase()))?.[1];
  return codes === undefined ? undefined : words(codes);
}

/** The code for a currency as a cell or heading has it. */
export function currencyCode(text: string): string {
  const codes = currenciesNamed(text);
  return codes?.length === 1 ? (codes[0] ?? text) : text;
}

/** The currency at the end of a heading such as `Amount (EUR)` or `金额（元）`, and the heading without it. */
export function currencyIn(heading: string): { code: string; name: string } | undefined {
  const [, name = '', last = ''] =
    /^(.*)[(（[ _/](.*)$/s.exec(
      heading
        .slice(0, 512)
        .trim()
        .replace(/[)）\]]+$/, ''),
    ) ?? [];
  const code = currencyCode(last.trim());
  // In `NET PAY` the last word is no currency.
  const standsOut = name.toUpperCase() !== name || /[^ -~]/.test(name) || /[([]/.test(heading) || name === 'AMOUNT';
  return /^[A-Z]{3}$/.test(code) && standsOut ? { code, name } : undefined;
}

export interface Stated {
  /** The codes that its currency can mean. */
  currencies?: string[] | undefined;
  /** Whether it names a unit other than the currency itself. */
  hasUnit: boolean;
}

const wordsOf = (text: string): string[] =>
  text
    .slice(0, 512)
    .replace(/金额|工资/g, ' ')
    .replace(/(\p{Ll})(?=\p{Lu})/gu, '$1 ')
    .toLowerCase()
    .match(/[€£$¥￥]|[\p{L}\p{N}]+/gu) ?? [];

/** A unit, perhaps joined to a currency, as in `万元` or `TEUR`. */
function isUnit(word: string): boolean {
  const rest = word.replace(/^人民币/, '');
  const isJoined = (length: number): boolean =>
    ['t', ...UNITS].includes(rest.slice(0, length)) && currenciesNamed(rest.slice(length)) !== undefined;
  return UNITS.includes(rest) || (!currenciesNamed(word) && [1, 2, 3].some(isJoined));
}

function statedByWords(all: string[]): Stated {
  const named = all.flatMap((word) => [currenciesNamed(word) ?? []]).filter((codes) => codes.length > 0);
  return { currencies: named.find((codes) => codes.length === 1) ?? named[0], hasUnit: all.some(isUnit) };
}

export function statedBy(heading: string): Stated {
  const found = statedByWords(wordsOf(heading));
  const code = currencyIn(heading)?.code;
  return code && !NO_CODES.includes(code) ? { ...found, currencies: [code] } : found;
}

/** What a title states after a label such as `Currency:` or `Amounts in`, in the same cell or the next. */
export function statedByTitle(cells: readonly string[]): Stated {
  const parts = cells.map((cell) => cell.replace(/[:：]$/, '')).filter(Boolean);
  const text = parts.join(':').replace(/：/g, ':').toLowerCase();
  const labels = ['currency:', 'unit:', 'amounts in ', 'amount in ', 'figures in ', '单位:', '币种:', '货币:'];
  const found = statedByWords(
    labels.flatMap((label) => wordsOf(text.split(label)[1]?.split(':')[0] ?? '').slice(0, 3)),
  );
  const code = /(?:currency|币种): *([a-z]{3}) *(?::|$)/.exec(text)?.[1];
  return { ...found, currencies: found.currencies ?? (code ? [code.toUpperCase()] : undefined) };
}

export interface NumberFormat {
  decimal?: string | undefined;
  thousands?: string | undefined;
}

const other = (separator: string): string => (separator === '.' ? ',' : '.');

/** Whether digits are grouped by thousands, or in lakhs as in India. */
const isGrouped = (groups: string[]): boolean => /^[1-9]\d{0,2}((:\d{3})*|(:\d\d)*):\d{3}$/.test(groups.join(':'));

function provenBy(cell: string): NumberFormat {
  const digits = /\d(.*\d)?/.exec(cell.slice(0, 128))?.[0] ?? '';
  const last = /([.,])[^.,]*$/.exec(digits)?.[1];
  if (!last) return {};
  const groups = digits.split(last);
  if (groups.length > 2) return isGrouped(groups) ? { decimal: other(last), thousands: last } : {};
  if (digits.includes(other(last))) return { decimal: last, thousands: other(last) };
  return isGrouped(groups) ? {} : { decimal: last };
}

/** The first evidence in a column counts. Cells that contradict it are refused when they are read. */
export function formatOf(cells: readonly string[]): NumberFormat {
  const proven = cells.map(provenBy);
  const decimal = proven.find((each) => each.decimal)?.decimal;
  return { decimal, thousands: proven.find((each) => each.thousands && each.decimal === decimal)?.thousands };
}

/** A cell as digits with a decimal point. `asset` is the only currency that it may name; empty for any. */
export function plainAmount(cell: string, format: NumberFormat, asset: string): string {
  const invalid = new UserError(faults.amount(cell.slice(0, 40)));
  const parts = cell.length > 128 ? null : /^([^\d+\-.,()−]*)\+?(\d(?:.*\d)?)([^\d+\-.,()−]*)$/.exec(cell);
  const [, before = '', number = '', after = ''] = parts ?? [];
  for (const sign of [before.trim(), after.trim()].filter((each) => each !== '' && each !== asset)) {
    const codes = currenciesNamed(sign);
    if (!codes) throw invalid;
    if (asset && !codes.includes(asset)) throw new UserError(faults.currency(asset));
  }
  const proven = provenBy(number);
  const isKnown = [format.decimal, format.thousands].some((known) => known && number.includes(known));
  if (!proven.decimal && isGrouped(number.split(/[.,]/)) && !isKnown) throw new UserError(faults.ambiguous(cell));
  const decimal = format.decimal ?? proven.decimal ?? '.';
  const [whole = '', fraction, ...more] = number.split(decimal);
  const groups = whole.split(/[.,\s'’]/);
  const isValid = (isDigits(whole) || isGrouped(groups)) && (fraction === undefined || isDigits(fraction));
  if (!isValid || more.length > 0) throw invalid;
  // Three zeros may be thousands after all, so they stay and count as decimals.
  const decimals = fraction?.length === 3 ? fraction : (fraction ?? '').replace(/0+$/, '');
  return groups.join('') + (decimals && `.${decimals}`);
}

/** A plain amount in units of 10^-decimals; undefined if it would have to be rounded. */
export function unitsOf(plain: string, decimals: number): bigint | undefined {
  const [, whole, fraction = ''] = /^(\d{1,40})(?:\.(\d+))?$/.exec(plain) ?? [];
  return whole === undefined || fraction.length > decimals ? undefined : BigInt(whole + fraction.padEnd(decimals, '0'));
}

/** The precision in which control sums are added up. */
export const SUM_DECIMALS = 18;
