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
import { shortCodeFrom, shortCodeSeed } from './redemption-code.ts';
import { deriveSecret, publicKeyOf } from './secrets.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { damaged: 'This payment code is incomplete or mistyped. Scan it again.' },
  { damaged: '付款码不完整或输入有误，请重新扫码。' },
);

export interface PaymentCode {
  account: string;
  /** What the QR code holds and a cashier can type. It is a secret. */
  text: string;
  seed: Uint8Array;
  key: string;
  /** Marks the code's payment or payment request. It cannot be computed from the public key. */
  reference: string;
}

function paymentCode(account: string, short: string, chain: string): PaymentCode {
  const seed = deriveSecret(shortCodeSeed(short, chain), 'payment code key', account);
  const reference = toHex(deriveSecret(seed, 'payment code reference').subarray(0, 16));
  return { account, text: `PAY:${account}:${short}`, seed, key: publicKeyOf(seed), reference };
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

const partsOf = (text: string): string[] => text.normalize('NFKC').trim().toUpperCase().split(':');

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

/** Makes the code valid. The account's own keys sign. */
export function grantPaymentCode(
  { account, key }: PaymentCode,
  { asset, limit, until }: { asset: string; limit: bigint; until: bigint | number },
): Instruction {
  const dailyLimits = [{ asset, amount: limit }];
  return grantRestrictedKey({ owner: account, key, permissions: ['PayOnce'], dailyLimits, until: BigInt(until) });
}

/** Cancels the code. The ledger refuses this once the code has paid. */
export const revokePaymentCode = ({ account, key }: PaymentCode): Instruction =>
  revokeRestrictedKey({ owner: account, key });

/** The code's one payment. The code's key signs. */
export function payWithCode(
  { account, reference }: PaymentCode,
  payment: { to: string; asset: string; amount: bigint; remittance?: string | undefined },
): Instruction {
  return transfer({ ...payment, from: account, endToEndId: reference });
}
