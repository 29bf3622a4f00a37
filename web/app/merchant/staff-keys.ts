// The roles of tills and staff, and the restricted keys that stand for them.
import { type Api, grantRestrictedKey, type Instruction, type Permission, revokeRestrictedKey } from '@syndic/sdk';
import { pairingUrl } from '../cashier/pairing.ts';
import { collect } from '../cashier/takings.ts';
import { cardKeyFor, type DailyLimit, isTillKey, tillGrants } from '../cashier/till-keys.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import type { Shop } from './session.ts';

export const ROLES = ['till', 'cashier', 'bookkeeper', 'online', 'holds', 'subscriptions'] as const;
export type Role = (typeof ROLES)[number];

export const roleNames = defineMessages(
  {
    till: 'Till with returns',
    cashier: 'Till without returns',
    bookkeeper: 'Bookkeeper',
    online: 'Online shop',
    holds: 'Online shop: holds',
    subscriptions: 'Online shop: subscriptions',
  },
  {
    till: '收银台（可退货）',
    cashier: '收银台（不可退货）',
    bookkeeper: '财务',
    online: '网店',
    holds: '网店（预授权）',
    subscriptions: '网店（订阅扣款）',
  },
);

/**
 * The roles other than tills. A key's daily limit serves all its permissions, so each job of a server has its own key:
 * with a limit for refunds, `Hold` could reserve the shop's money for anyone.
 */
const PERMISSIONS: Partial<Record<Role, Permission[]>> = {
  bookkeeper: ['Read'],
  online: ['Read', 'Refund', 'Request'],
  holds: ['Read', 'Hold', 'Request'],
  subscriptions: ['Read', 'Request', 'Collect'],
};

/** A server gets a key file instead of a pairing link. */
export const isServer = (role: Role | undefined): boolean =>
  role === 'online' || role === 'holds' || role === 'subscriptions';

/** The ledger's most assets with a daily limit, for one key. */
export const LIMITS_MAX = 8;

type Key = Api['RestrictedKey'];

/** A till or a member of staff. */
export interface Member {
  key: Key;
  /** The second key of a till that sells gift cards or awards points. */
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
  /** For refunds, or for the collections of a subscriptions key. */
  moneyLimits: DailyLimit[];
  cardLimits: DailyLimit[];
  pointLimits: DailyLimit[];
  /** Whether an online shop may refund to vouchers and gift cards. */
  canReverse: boolean;
}

/** The ledger lists a key's name and expiry, so the desk can show its pairing code again. */
export const seedOf = (shop: Shop, label: string, until: bigint | string): Uint8Array =>
  shop.derive('staff key', String(until), label);

export const permissionsOf = (key: Key): string[] => key.permissions_v5 ?? key.all_permissions ?? key.terms.permissions;

export const canReverse = ({ key }: Pick<Member, 'key'>): boolean => permissionsOf(key).includes('reverse');

export const isTill = ({ role }: Member): boolean => role === 'till' || role === 'cashier';

export const isValid = ({ key }: Member): boolean => Number(key.terms.until) > ledgerNow();

export const limitsOf = (key: Key | undefined): DailyLimit[] =>
  (key?.terms.daily_limits ?? []).map(({ asset, amount }) => ({ asset, amount: BigInt(amount) }));

export const canAward = ({ cardKey }: Member, points: string): boolean =>
  cardKey !== undefined &&
  permissionsOf(cardKey).includes('transfer') &&
  (cardKey.terms.daily_limits ?? []).some(({ asset }) => asset === points);

/** Undefined for a till. */
function fixedPermissions(role: Role, withReverse: boolean): Permission[] | undefined {
  const permissions = PERMISSIONS[role];
  return permissions && role === 'online' && withReverse ? [...permissions, 'Reverse'] : permissions;
}

function roleOf(key: Key): Role | undefined {
  const permissions = permissionsOf(key);
  const textOf = (role: Role) => fixedPermissions(role, canReverse({ key }))?.join().toLowerCase();
  const fixed = ROLES.find((role) => textOf(role) === permissions.join());
  if (fixed) return fixed === 'holds' && key.terms.daily_limits?.length ? undefined : fixed;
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
  const { role, label, until, moneyLimits, cardLimits, pointLimits } = terms;
  const [owner, seed] = [shop.account, seedOf(shop, label, until)];
  const permissions = fixedPermissions(role, terms.canReverse);
  if (permissions) {
    return [grantRestrictedKey({ owner, key: publicKeyOf(seed), permissions, dailyLimits: moneyLimits, until, label })];
  }
  const grants = tillGrants({
    owner,
    seed,
    label,
    until,
    canReturn: role === 'till',
    refundLimits: moneyLimits,
    cardLimits,
    pointLimits,
  });
  if (!before?.cardKey || cardLimits.length + pointLimits.length > 0) return grants;
  return [...grants, revokeRestrictedKey({ owner, key: before.cardKey.key })];
}

export function revokeInstructions({ account: owner }: Shop, { key, cardKey }: Member): Instruction[] {
  return (cardKey ? [key, cardKey] : [key]).map((each) => revokeRestrictedKey({ owner, key: each.key }));
}
