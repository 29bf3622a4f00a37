// The roles of tills and staff, and the restricted keys that stand for them.
import { type Api, grantRestrictedKey, type Instruction, revokeRestrictedKey } from '@syndic/sdk';
import { pairingUrl } from '../cashier/pairing.ts';
import { collect } from '../cashier/takings.ts';
import { cardKeyFor, type DailyLimit, isTillKey, tillGrants } from '../cashier/till-keys.ts';
import { defineMessages } from '../shared/i18n.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import type { Shop } from './session.ts';

export const ROLES = ['till', 'cashier', 'bookkeeper'] as const;
export type Role = (typeof ROLES)[number];

export const roleNames = defineMessages(
  { till: 'Till with returns', cashier: 'Till without returns', bookkeeper: 'Bookkeeper' },
  { till: '收银台（可退货）', cashier: '收银台（不可退货）', bookkeeper: '财务' },
);

type Key = Api['RestrictedKey'];

/** A till or a member of staff. */
export interface Member {
  key: Key;
  /** The second key of a till that sells gift cards. */
  cardKey?: Key;
  /** Absent for a key with other permissions, which was granted elsewhere. */
  role?: Role;
  /** The secret of its pairing link, if the signed-in key made it. */
  seed?: Uint8Array;
}

export interface MemberTerms {
  role: Role;
  label: string;
  until: bigint;
  refundLimits: DailyLimit[];
  cardLimits: DailyLimit[];
}

/** The ledger lists a key's name and expiry, so the desk can show its pairing code again. */
export const seedOf = (shop: Shop, label: string, until: bigint | string): Uint8Array =>
  shop.derive('staff key', String(until), label);

export const permissionsOf = (key: Key): string[] => key.all_permissions ?? key.terms.permissions;

function roleOf(key: Key): Role | undefined {
  const permissions = permissionsOf(key);
  if (permissions.join() === 'read') return 'bookkeeper';
  if (!isTillKey(key) || !permissions.includes('read') || !permissions.includes('request')) return undefined;
  return permissions.includes('reverse') ? 'till' : 'cashier';
}

export async function loadMembers(shop: Shop): Promise<Member[]> {
  const all = await collect(shop.client.list('/v1/restricted-keys', 'keys', { query: { owner: shop.account } }));
  // A wallet's payment codes are restricted keys too.
  const keys = all.filter((key) => !permissionsOf(key).includes('payonce'));
  const members = keys.map((key): Member => {
    const seed = seedOf(shop, key.terms.label ?? '', key.terms.until);
    const cardKey = isTillKey(key) ? cardKeyFor(key, keys) : undefined;
    return { key, cardKey, role: roleOf(key), seed: publicKeyOf(seed) === key.key ? seed : undefined };
  });
  return members.filter(({ key }) => !members.some(({ cardKey }) => cardKey === key));
}

export function pairingLinkOf({ account }: Shop, { role, seed }: Member): string | undefined {
  return role && seed ? pairingUrl(role === 'bookkeeper' ? 'merchant' : 'cashier', { account, seed }) : undefined;
}

/** Adds a member, or replaces the terms of `before`, which has the same name and expiry. */
export function grantInstructions(shop: Shop, terms: MemberTerms, before?: Member): Instruction[] {
  const { role, label, until, refundLimits, cardLimits } = terms;
  const [owner, seed] = [shop.account, seedOf(shop, label, until)];
  if (role === 'bookkeeper') {
    return [grantRestrictedKey({ owner, key: publicKeyOf(seed), permissions: ['Read'], until, label })];
  }
  const grants = tillGrants({ owner, seed, label, until, canReturn: role === 'till', refundLimits, cardLimits });
  if (!before?.cardKey || cardLimits.length > 0) return grants;
  return [...grants, revokeRestrictedKey({ owner, key: before.cardKey.key })];
}

export function revokeInstructions({ account: owner }: Shop, { key, cardKey }: Member): Instruction[] {
  return (cardKey ? [key, cardKey] : [key]).map((each) => revokeRestrictedKey({ owner, key: each.key }));
}
