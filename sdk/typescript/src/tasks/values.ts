/** Checks of the tasks' arguments. They assume no type checker. */

import { parseAmount } from '../amount.js';
import { fromHex, randomBytes, toHex, utf8 } from '../bytes.js';
import { invalid } from '../codec.js';
import { InputError } from '../errors.js';
import { type Signer, signerFromSeed } from '../signer.js';
import type { Duration } from './requests.js';

const UNITS = { days: 86_400_000, hours: 3_600_000, minutes: 60_000, seconds: 1000, milliseconds: 1 };

/** `names` lists the allowed fields, separated by spaces. Optional ones end in `?`. */
export function checkFields(place: string, fields: unknown, names: string): void {
  if (typeof fields !== 'object' || fields === null) invalid(`${place}: expected an object with ${names}`);
  const allowed = names.split(' ');
  const unknown = Object.keys(fields).find((name) => !allowed.some((each) => each.replace('?', '') === name));
  if (unknown !== undefined) invalid(`${place}: unknown option ${unknown}; the options are ${allowed.join(', ')}`);
  const missing = allowed.find(
    (name) => !name.endsWith('?') && (fields as Record<string, unknown>)[name] === undefined,
  );
  if (missing) invalid(`${place}: ${missing} is required`);
}

export function checkName(place: string, value: unknown, bytesMax: number): void {
  if (typeof value !== 'string' || !/^[^\p{Cc}\p{Cs}]+$/u.test(value) || utf8(value).length > bytesMax) {
    invalid(`${place}: expected a string of 1 to ${bytesMax} bytes without control characters`);
  }
}

export const optional = (text: string | undefined): string | undefined => (text === '' ? undefined : text);

export function millisecondsOf(place: string, duration: Duration): number {
  checkFields(place, duration, 'days? hours? minutes? seconds? milliseconds?');
  let total = 0;
  for (const [name, unit] of Object.entries(UNITS)) {
    const count = duration[name as keyof Duration] ?? 0;
    total += Number.isFinite(count) && count >= 0 ? count * unit : NaN;
  }
  return total >= 1 && total <= Number.MAX_SAFE_INTEGER
    ? Math.round(total)
    : invalid(`${place}: expected a duration of at least 1 ms, such as { minutes: 5 }`);
}

export const timeoutOf = ({ timeout }: { timeout?: Duration | undefined }): number =>
  millisecondsOf('timeout', timeout ?? { seconds: 30 });

/** Converts a positive decimal to the asset's smallest unit, without rounding. */
export function unitsOf(place: string, amount: unknown, decimals: number): bigint {
  if (typeof amount !== 'string' || !/^\d+(\.\d+)?$/.test(amount) || !/[1-9]/.test(amount)) {
    throw new InputError(
      'amount-format',
      `${place}: expected a string above zero such as '12.50', not ${String(amount)}`,
    );
  }
  try {
    return parseAmount(amount.includes('.') ? amount.replace(/\.?0*$/, '') : amount, decimals);
  } catch (error) {
    throw error instanceof InputError ? new InputError(error.code, `${place} ${amount}: ${error.message}`) : error;
  }
}

/** A secret for `presentVoucher`. A merchant that has it can redeem the voucher. */
export const newVoucherCode = (): string => toHex(randomBytes(32));

export const signerOfCode = (code: string): Promise<Signer> =>
  /^[0-9a-f]{64}$/i.test(code)
    ? signerFromSeed(fromHex(code))
    : invalid('code: expected 64 hexadecimal digits, as newVoucherCode returns them');
