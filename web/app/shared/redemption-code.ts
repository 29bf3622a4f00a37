// A redemption code is the seed of a key. A QR code carries it as 64 hexadecimal digits; a short code derives it.
import { fromHex, hash, randomBytes } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    notCode: 'This is not a voucher code. A code has 12 letters and digits.',
    typo: 'The code has a typing error. Check it again.',
  },
  { notCode: '这不是券码。券码由 12 位字母和数字组成。', typo: '券码输入有误，请核对。' },
);

/** Crockford's base32, which has no I, L, O or U. */
export const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const RANDOM_CHARACTERS = 11;

/**
 * A weighted sum in GF(32), with the polynomial x^5 + x^2 + 1. Every position has its own weight, so the check detects
 * any one wrong character and any two that are swapped.
 */
function checkCharacter(characters: string): string {
  let sum = 0;
  for (const character of characters) {
    sum = (sum ^ ALPHABET.indexOf(character)) << 1;
    if (sum >= 32) sum ^= 0b100101;
  }
  return ALPHABET.charAt(sum);
}

/** The short code for at least 11 secret bytes. */
export function shortCodeFrom(secret: Uint8Array): string {
  const characters = Array.from(secret.subarray(0, RANDOM_CHARACTERS), (byte) => ALPHABET.charAt(byte % 32)).join('');
  return (characters + checkCharacter(characters)).replace(/(.{4})(?=.)/g, '$1-');
}

export const newShortCode = (): string => shortCodeFrom(randomBytes(RANDOM_CHARACTERS));

const compact = (text: string): string =>
  text
    .normalize('NFKC')
    .replace(/[\s\p{Pd}]/gu, '')
    .toUpperCase();

/** Ignores case, spaces and dashes, and reads look-alike letters as digits. */
export const typedCharacters = (code: string): string => compact(code).replace(/O/g, '0').replace(/[IL]/g, '1');

export function shortCodeSeed(code: string, chain: string): Uint8Array {
  const characters = typedCharacters(code);
  if (!/^[0-9A-Z]{12}$/.test(characters)) throw new UserError(t.notCode);
  const body = characters.slice(0, RANDOM_CHARACTERS);
  if (body.includes('U') || characters !== body + checkCharacter(body)) throw new UserError(t.typo);
  return hash('syndic 2026 short redemption code v1', new TextEncoder().encode(`${chain}:${body}`));
}

/** The seed of a scanned or typed code. */
export function readRedemptionCode(text: string, chain: string): Uint8Array {
  const characters = compact(text);
  return /^[0-9A-F]{64}$/.test(characters) ? fromHex(characters.toLowerCase()) : shortCodeSeed(text, chain);
}
