// The parts of a sentence, and the formats that make them from the fields of an instruction or event.
import type { Api } from '@syndic/sdk';
import { assetText, count, dateTime, decimalText, money, type Unit, utcOffsetText } from '../format.ts';
import { defineMessages, locale } from '../i18n.ts';
import { refusalText } from '../refusals.ts';
import { changeText } from './changes.ts';
import { PERMISSIONS, STATES, translate, WORDS } from './vocabulary.ts';

export type Part =
  | string
  /** An account, or an institution in the place of one. */
  | { account: string }
  /** The asset is absent if the instruction does not name it and the ledger no longer knows it. */
  | { amount: string; asset: string | undefined }
  /** Text from a user, or the code of an asset, which its name may replace. */
  | { text: string; asset?: string };

const t = defineMessages(
  {
    comma: ', ',
    semicolon: '; ',
    to: ' to ',
    rest: 'the rest',
    more: (number: number) => ` and ${number} more`,
    minorUnits: (units: string, asset?: string) => `${units} minor units${asset ? ` of ${asset}` : ''}`,
  },
  {
    comma: '、',
    semicolon: '；',
    to: ' 付给 ',
    rest: '余款',
    more: (number) => ` 及另外 ${number} 项`,
    minorUnits: (units, asset) => `${units} 个最小单位${asset ? `（${asset}）` : ''}`,
  },
);

/** The most entries of a list that a sentence names. */
const LISTED_MAX = 8;

/** The value at a path such as `terms.payer`. */
export function valueAt(json: unknown, path: string): unknown {
  const child = (value: unknown, name: string): unknown =>
    typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[name] : undefined;
  return path.split('.').reduce<unknown>(child, json);
}

/** A string, number or boolean as text. Anything else is empty. */
export function scalar(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

const field = (json: unknown, path: string): string => scalar(valueAt(json, path));

/** A digest, a public key or a payment id, short enough to read. */
export function shortId(id: string): string {
  return id.replace(/^(?:[a-z0-9-]+:)?([0-9a-f]{8})[0-9a-f]{20,}([0-9a-f]{4})/i, '$1…$2');
}

/** A duration in the largest unit that divides it. */
export function durationText(milliseconds: string | number): string {
  const units = [
    ['day', 86_400_000],
    ['hour', 3_600_000],
    ['minute', 60_000],
    ['second', 1000],
  ] as const;
  const value = Number(milliseconds);
  const [unit, size] = units.find(([, each]) => value >= each && value % each === 0) ?? ['millisecond', 1];
  return new Intl.NumberFormat(locale(), { style: 'unit', unit, unitDisplay: 'long' }).format(value / size);
}

/** Without a unit, the decimals are unknown, and the text says so. */
export function amountText(amount: string, asset: string | undefined, unit: Unit | undefined): string {
  return unit === undefined ? t.minorUnits(count(amount), asset) : money(amount, unit);
}

export const namedText = (text: string, unit: Unit | undefined): string => (unit ? assetText(unit) : text);

export const percentText = (basisPoints: string | number): string =>
  `${decimalText(basisPoints, 2).replace(/\.?0*$/, '')}%`;

/** Whether a time limits anything. The ledger writes "always" as 0, and "never" as the largest number. */
export const isLimit = (time: string): boolean => Number(time) > 0 && Number(time) < 8.64e15;

function listed(list: unknown, partsOf: (item: unknown) => Part[], separator = t.comma, most = LISTED_MAX): Part[] {
  const items: unknown[] = Array.isArray(list) ? list : [];
  const parts = items.slice(0, most).flatMap((item, index): Part[] => [index > 0 ? separator : '', ...partsOf(item)]);
  return items.length > most ? [...parts, t.more(items.length - most)] : parts;
}

const sum = (amount: unknown, asset: string): Part => ({ amount: scalar(amount), asset: asset || undefined });

function share(part: unknown, asset: string): Part {
  if (field(part, 'amount') !== '') return sum(valueAt(part, 'amount'), asset);
  return field(part, 'basis_points') === '' ? t.rest : percentText(field(part, 'basis_points'));
}

/** Each takes a value that is present, and the asset that its placeholder names. No parts mean no value. */
export const FORMATS: Record<string, ((value: unknown, asset: string) => Part[]) | undefined> = {
  plain: (value) => [scalar(value)],
  account: (value) => [{ account: scalar(value) }],
  text: (value) => ['“', { text: scalar(value) }, '”'],
  money: (value, asset) => [sum(value, asset)],
  positive: (value, asset) => (scalar(value) === '0' ? [] : [sum(value, asset)]),
  if: (value) => (value === false || value === 0 ? [] : ['']),
  id: (value) => [shortId(scalar(value))],
  count: (value) => [count(scalar(value))],
  percent: (value) => [percentText(scalar(value))],
  time: (value) => (isLimit(scalar(value)) ? [dateTime(scalar(value))] : []),
  duration: (value) => [durationText(scalar(value))],
  offset: (value) => [utcOffsetText(Number(value))],
  bytes: (value) => [count(Math.floor(scalar(value).length / 2))],
  length: (value) => [count(Array.isArray(value) ? value.length : 0)],
  word: (value) => [translate(WORDS, scalar(value))],
  state: (value) => [translate(STATES, scalar(value))],
  failure: (value) => [refusalText({ code: field(value, 'code'), message: field(value, 'cause') })],
  list: (value) => listed(value, (item) => [scalar(item)]),
  accounts: (value) => listed(value, (item) => [{ account: scalar(item) }]),
  times: (value) => listed(value, (item) => [dateTime(scalar(item))], t.semicolon),
  keys: (value) => listed(value, (item) => [shortId(field(item, 'key'))]),
  permissions: (value) => listed(value, (item) => [translate(PERMISSIONS, scalar(item))], t.comma, Infinity),
  legs: (value) => listed(value, (item) => [sum(valueAt(item, 'amount'), field(item, 'asset'))]),
  logs: (value) => listed(value, (item) => [{ text: field(item, 'name') }, ` = ${field(item, 'value')}`]),
  changes: (value) => listed(value, (item) => [changeText(item as Api['Change'])], t.semicolon),
  shares: (value, asset) => listed(value, (item) => [share(item, asset), t.to, { account: field(item, 'to') }]),
  debts: (value, asset) =>
    listed(value, (item) => [sum(valueAt(item, 'amount'), asset), t.to, field(item, 'creditor')]),
};
