// A till's restricted keys. The ledger applies a key's daily limits to all of its permissions, so one key that could
// both refund euros and create gifts could give the shop's euros to anyone. Gift cards and points have a second key.
import { type Api, grantRestrictedKey, type Instruction, type Permission } from '@syndic/sdk';
import { deriveSecret, publicKeyOf } from '../shared/secrets.ts';

export interface DailyLimit {
  asset: string;
  amount: bigint;
}

export interface TillTerms {
  owner: string;
  /** The secret of the pairing link. */
  seed: Uint8Array;
  label: string;
  until: bigint;
  /** Whether the till may give vouchers back and void a finished sale. */
  canReturn: boolean;
  /** In currencies and in the shop's points. Without any, the till cannot refund a wallet payment. */
  refundLimits: readonly DailyLimit[];
  /** In the assets of the shop's gift cards. Without any, the till cannot sell them. */
  cardLimits: readonly DailyLimit[];
  /** In the shop's points, and never in a currency. Without any, the till cannot award points. */
  pointLimits?: readonly DailyLimit[];
}

export const cardSeedOf = (seed: Uint8Array): Uint8Array => deriveSecret(seed, 'till card key');
export const cardKeyOf = (seed: Uint8Array): string => publicKeyOf(cardSeedOf(seed));

/** Grants the till's keys, or changes their terms. A card key that is no longer wanted must be revoked separately. */
export function tillGrants(terms: TillTerms): Instruction[] {
  const { owner, seed, label, until, canReturn, refundLimits, cardLimits, pointLimits = [] } = terms;
  const permissions: Permission[] = ['Read', 'Request', 'Redeem'];
  if (canReturn) permissions.push('Reverse');
  if (refundLimits.length > 0) permissions.push('Refund');
  const shared = { owner, label, until };
  const grants = [grantRestrictedKey({ ...shared, key: publicKeyOf(seed), permissions, dailyLimits: refundLimits })];
  const dailyLimits = [...cardLimits, ...pointLimits];
  if (dailyLimits.length > 0) {
    const second: Permission[] = pointLimits.length > 0 ? ['Transfer', 'Gift'] : ['Gift'];
    grants.push(grantRestrictedKey({ ...shared, key: cardKeyOf(seed), permissions: second, dailyLimits }));
  }
  return grants;
}

type Key = Api['RestrictedKey'];

const TILL_PERMISSIONS: string[] = ['read', 'request', 'redeem', 'reverse', 'refund'];

/** Whether the key can take payments, and can pay nobody except a customer who has paid the shop. */
export const isTillKey = ({ terms: { permissions }, all_permissions }: Key): boolean =>
  !all_permissions && permissions.includes('redeem') && permissions.every((each) => TILL_PERMISSIONS.includes(each));

/** Whether it has the form of a till's second key, with or without the right to award points. */
export const isCardKey = ({ terms, all_permissions }: Key): boolean =>
  !all_permissions && ['gift', 'gift,transfer'].includes([...terms.permissions].sort().join());

/** The card key that was granted together with a till's key. */
export const cardKeyFor = (till: Key, keys: Key[]): Key | undefined =>
  keys.find((key) => isCardKey(key) && key.terms.label === till.terms.label && key.terms.until === till.terms.until);

/** Four characters of a till's public key. Its sale numbers contain them, so any device can attribute a sale. */
export const tagOf = (publicKey: string): string => publicKey.slice(-4).toUpperCase();
