import { InputError } from './errors.js';

const AMOUNT_MAX = 0xffff_ffff_ffff_ffffn;

/**
 * Converts a decimal amount to minor units, without rounding. The separator is a point or a comma. A comma before
 * exactly three digits is refused, because it may be a thousands separator.
 */
export function parseAmount(text: string, decimals: number): bigint {
  // Only full-width forms are folded: NFKC would also turn a superscript or circled digit into a plain one.
  const plain = text.trim().replace(/[，．０-９]/g, (character) => character.normalize('NFKC'));
  const [, whole, fraction = ''] = /^(\d+)(?:(?!,\d{3}$)[.,](\d+))?$/.exec(plain) ?? [];
  if (whole === undefined) throw new InputError('amount-format', 'invalid amount: expected a number such as 12.50');
  if (fraction.length > decimals) {
    throw new InputError('amount-decimals', `invalid amount: the asset has ${decimals} decimal places`);
  }
  const units = BigInt(whole + fraction.padEnd(decimals, '0'));
  if (units > AMOUNT_MAX) throw new InputError('amount-too-large', 'the amount exceeds 64 bits');
  return units;
}

/** Writes minor units as a decimal number with all of its decimal places. */
export function formatAmount(units: bigint | string, decimals: number): string {
  const value = BigInt(units);
  if (value < 0n) return `-${formatAmount(-value, decimals)}`;
  const digits = String(value).padStart(decimals + 1, '0');
  return decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
}
