// A payment code names an account and a key that can make one transfer from it, up to a limit.
import {
  type Instruction,
  grantRestrictedKey,
  normalizeAccount,
  revokeRestrictedKey,
  toHex,
  transfer,
} from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { ALPHABET, shortCodeFrom, shortCodeSeed } from './redemption-code.ts';
import { deriveSecret, publicKeyOf } from './secrets.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { damaged: 'This payment code is incomplete or mistyped. Scan it again.' },
  { damaged: '付款码不完整或输入有误，请重新扫码。' },
);

export interface PaymentCode {
  account: string;
  /** What the QR code holds. It is a secret. */
  text: string;
  seed: Uint8Array;
  key: string;
  /** Marks the code's payment or payment request. It cannot be computed from the public key. */
  reference: string;
}

/** A key that pays once: a payment code's own, or one for points in one of its places. */
export type PayingKey = Omit<PaymentCode, 'text'>;

function payingKey(account: string, seed: Uint8Array): PayingKey {
  const reference = toHex(deriveSecret(seed, 'payment code reference').subarray(0, 16));
  return { account, seed, key: publicKeyOf(seed), reference };
}

function paymentCode(account: string, short: string, chain: string): PaymentCode {
  const seed = deriveSecret(shortCodeSeed(short, chain), 'payment code key', account);
  return { ...payingKey(account, seed), text: `PAY:${account}:${short}` };
}

/** The deadline, in milliseconds, tells an account's codes apart. */
export function derivePaymentCode(
  walletSeed: Uint8Array,
  account: string,
  until: number | string | bigint,
  chain: string,
): PaymentCode {
  return paymentCode(account, shortCodeFrom(deriveSecret(walletSeed, 'wallet payment code', account, until)), chain);
}

const SECRET_CHARACTERS = 12;
const TYPED = /^([A-Z]{2,8})\.([0-9A-Z]{1,27})$/;

/**
 * The same code for a cashier to type: the bank, a point, the account's number and check digits in base 32, and the whole
 * secret. The account stays in it, so that a guess can be tried against only one account.
 */
export function typedForm({ text }: Pick<PaymentCode, 'text'>): string {
  const [, bank = '', check = '', number = '', secret = ''] = /^PAY:([A-Z]+)(\d\d)-(\d+):(.*)$/.exec(text) ?? [];
  const account = [...BigInt(number + check).toString(32)].map((digit) => ALPHABET.charAt(parseInt(digit, 32)));
  return `${bank}.${(account.join('') + secret.replace(/-/g, '')).replace(/(.{4})(?=.)/g, '$1 ')}`;
}

/** The scheme, the account and the secret of either form. */
function partsOf(given: string): string[] {
  const text = given.normalize('NFKC').trim().toUpperCase();
  const [, bank, typed = ''] = TYPED.exec(text.replace(/[\s\p{Pd}]/gu, '').replace('。', '.')) ?? [];
  if (bank === undefined) return text.split(':');
  const characters = typed.replace(/O/g, '0').replace(/[IL]/g, '1');
  const packed = [...characters.slice(0, -SECRET_CHARACTERS)].reduce(
    (sum, character) => sum * 32n + BigInt(ALPHABET.indexOf(character)),
    0n,
  );
  const account = `${bank}${String(packed % 100n).padStart(2, '0')}-${packed / 100n}`;
  return ['PAY', account, characters.slice(-SECRET_CHARACTERS).replace(/(.{4})(?=.)/g, '$1-')];
}

export function isPaymentCode(text: string): boolean {
  const parts = partsOf(text);
  return parts.length > 1 && parts[0] === 'PAY';
}

/** Reads a scanned or typed code. */
export function readPaymentCode(text: string, chain: string): PaymentCode {
  const [scheme, account = '', short = '', ...rest] = partsOf(text);
  if (scheme !== 'PAY' || rest.length > 0) throw new UserError(t.damaged);
  try {
    return paymentCode(normalizeAccount(account), short, chain);
  } catch {
    throw new UserError(t.damaged);
  }
}

/** A till's key, the code's key and these may sign one transaction. */
export const CODE_VOUCHERS_MAX = 2;

/** The secrets of the redemption codes under which a wallet presents vouchers together with a payment code. */
export const voucherSeedsOf = ({ seed }: Pick<PaymentCode, 'seed'>): Uint8Array[] =>
  Array.from({ length: CODE_VOUCHERS_MAX }, (_, index) => deriveSecret(seed, 'payment code voucher', index));

/**
 * The key under which a wallet offers points in each of the code's places. A place holds a voucher or points, never both.
 * Such a key is granted, revoked and used like the code's own, with a limit in points and a reference of its own.
 */
export const pointsCodesOf = (code: PayingKey): PayingKey[] =>
  voucherSeedsOf(code).map((seed) => payingKey(code.account, seed));

/** Offers up to `limit` points in a place without a voucher. It belongs in the transaction that grants the code. */
export function grantPointsCode(code: PayingKey, place: number, terms: CodeTerms): Instruction {
  const points = pointsCodesOf(code)[place];
  if (!points) throw new RangeError(`a payment code has no place ${place}`);
  return grantPaymentCode(points, terms);
}

interface CodeTerms {
  asset: string;
  limit: bigint;
  until: bigint | number;
}

/** Makes the code valid. The account's own keys sign. */
export function grantPaymentCode({ account, key }: PayingKey, { asset, limit, until }: CodeTerms): Instruction {
  const dailyLimits = [{ asset, amount: limit }];
  return grantRestrictedKey({ owner: account, key, permissions: ['PayOnce'], dailyLimits, until: BigInt(until) });
}

/** Cancels the code. The ledger refuses this once the code has paid. */
export const revokePaymentCode = ({ account, key }: PayingKey): Instruction =>
  revokeRestrictedKey({ owner: account, key });

/** The code's one payment. The code's key signs. */
export function payWithCode(
  { account, reference }: PayingKey,
  payment: { to: string; asset: string; amount: bigint; remittance?: string | undefined },
): Instruction {
  return transfer({ ...payment, from: account, endToEndId: reference });
}
