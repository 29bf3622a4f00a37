// Reads the values that the desk's forms ask for. Each function throws a UserError that says what to enter.
import { normalizeAccount } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import { decimalText, parseAmount } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';

const t = defineMessages(
  {
    amount: (example: string) => `Enter an amount above zero, such as ${example}.`,
    tooLarge: 'This amount is too large.',
    whole: (least: number, most: number) => `Enter a whole number from ${least} to ${most}.`,
    percent: 'Enter the percentage off, above 0 and at most 100.',
    zhe: 'Enter the rate in zhe, below 10: 8 means 20% off.',
    zheMeant: (meant: string) => `Enter the rate in zhe, below 10. Did you mean ${meant}?`,
    long: (bytes: number) =>
      `This is too long. There is room for ${bytes} letters, or a third as many Chinese characters.`,
    empty: 'Enter a name.',
    hidden: 'This contains invisible characters. Type it again instead of pasting it.',
    contact: 'Enter a phone number or email address at which the bank can reach you.',
    day: 'Enter a date, such as 2027-03-01.',
    account: (text: string) => `“${text}” is not an account number. Check it against the form AB11-1001.`,
  },
  {
    amount: (example) => `请输入大于 0 的数额，例如 ${example}。`,
    tooLarge: '数额过大。',
    whole: (least, most) => `请输入 ${least} 到 ${most} 之间的整数。`,
    percent: '请输入减免的百分比，大于 0 且不超过 100。',
    zhe: '请输入小于 10 的折数，例如八折填 8，八五折填 8.5。',
    zheMeant: (meant) => `折数须小于 10。如果想打 ${meant} 折，请填 ${meant}。`,
    long: (bytes) => `内容过长，最多 ${Math.floor(bytes / 3)} 个汉字或 ${bytes} 个字母。`,
    empty: '请输入名称。',
    hidden: '内容含有不可见字符，请重新输入，不要粘贴。',
    contact: '请输入手机号或邮箱，以便银行联系您。',
    day: '请输入日期，例如 2027-03-01。',
    account: (text) => `“${text}”不是有效的账号，请核对。账号格式如 AB11-1001。`,
  },
);

export const AMOUNT_MAX = 10n ** 15n;
export const FULL_PRICE = 10_000;

export function readAmount(text: string, decimals: number): bigint {
  const amount = parseAmount(text, decimals);
  if (!amount) throw new UserError(t.amount(decimalText(5n * 10n ** BigInt(decimals), decimals)));
  return checkSize(amount);
}

export function checkSize(amount: bigint): bigint {
  if (amount > AMOUNT_MAX) throw new UserError(t.tooLarge);
  return amount;
}

export function readWhole(text: string, least: number, most: number): number {
  const value = parseAmount(text, 0);
  if (value === undefined || value < least || value > most) throw new UserError(t.whole(least, most));
  return Number(value);
}

export function readText(text: string, bytesMax: number): string {
  if (new TextEncoder().encode(text.trim()).length > bytesMax) throw new UserError(t.long(bytesMax));
  return text.trim();
}

export function readName(text: string): string {
  if (text.trim() === '') throw new UserError(t.empty);
  return readText(readVisible(text), 64);
}

export function readContact(text: string): string {
  if (text.trim() === '') throw new UserError(t.contact);
  return readText(readVisible(text), 200);
}

/** Control characters and direction overrides can make one name look like another. */
export function readVisible(text: string): string {
  if (/[\p{Cc}\u202a-\u202e\u2066-\u2069]/u.test(text.trim())) throw new UserError(t.hidden);
  return text;
}

/** The local midnight that begins a day, which is given as a date field writes it. */
export function readDay(text: string): Date {
  const [, year, month, day] = /^(\d{4})-(\d\d)-(\d\d)$/.exec(text.trim()) ?? [];
  const midnight = new Date(Number(year), Number(month) - 1, Number(day));
  if (midnight.getMonth() !== Number(month) - 1 || midnight.getDate() !== Number(day)) throw new UserError(t.day);
  return midnight;
}

export function readAccount(text: string): string {
  try {
    return normalizeAccount(text.normalize('NFKC'));
  } catch {
    throw new UserError(t.account(text.trim().slice(0, 40)));
  }
}

/** English states the share taken off, in per cent. Chinese states the share that is paid, in tenths (折, zhe). */
export type RateStyle = 'percent' | 'zhe';

const withoutZeros = (decimal: string): string => decimal.replace(/\.?0+$/, '');

/** The discount in basis points. */
export function readRate(text: string, style: RateStyle): number {
  if (style === 'percent') {
    const off = parseAmount(text.replace(/[%％]\s*$/, ''), 2);
    if (!off || off > FULL_PRICE) throw new UserError(t.percent);
    return Number(off);
  }
  const paid = parseAmount(text.replace(/折\s*$/, ''), 3);
  if (paid !== undefined && paid < FULL_PRICE) return FULL_PRICE - Number(paid);
  // 八五折 is often written 85, but guessing would hide a mistake in a rate that can never be changed.
  const isTenfold = paid !== undefined && paid > FULL_PRICE && paid < 10 * FULL_PRICE;
  throw new UserError(isTenfold ? t.zheMeant(withoutZeros(decimalText(paid, 4))) : t.zhe);
}

export function rateText(basisPoints: number, style: RateStyle): string {
  const [units, decimals] = style === 'percent' ? [basisPoints, 2] : [FULL_PRICE - basisPoints, 3];
  return withoutZeros(decimalText(units, decimals)) || '0';
}

/** Collects the faults of a form's fields, so that each is shown beside its field. */
export class FieldErrors<Name extends string> {
  readonly of: Partial<Record<Name, string>> = {};

  read<T>(name: Name, reader: () => T): T | undefined {
    try {
      return reader();
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.of[name] = error.message;
      return undefined;
    }
  }

  get isEmpty(): boolean {
    return Object.keys(this.of).length === 0;
  }
}
