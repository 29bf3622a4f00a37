/** Shorthands for the instructions whose wire form is deeply nested. */

import { compare } from './account-id.js';
import { encode } from './codec.js';
import * as codecs from './generated/codecs.js';
import type * as wire from './generated/types.js';
import { parseKeyDate } from './key-dates.js';
import { checkInstruction } from './misplaced.js';

export type Permission = wire.RestrictedKeyPermission;

/** A transfer of an exact amount. */
export function transfer(payment: Omit<wire.Transfer, 'amount'> & { amount: bigint }): wire.Instruction {
  const instruction = { ...payment, type: 'Transfer', amount: { type: 'Exact', value: payment.amount } } as const;
  checkInstruction(instruction);
  return instruction;
}

export interface KeyClaim {
  /** An account or institution that signs. */
  by: string;
  key: string;
  /** Makes it a dated key, such as `'2027-01-05'`, which needs protocol 7. Repeat the date in every retry. */
  keyDate?: string | undefined;
}

/** Lets the ledger apply only one transaction with this owner and key. */
export function idempotencyKey({ by, key, keyDate }: KeyClaim): wire.Instruction {
  if (keyDate === undefined) return { type: 'Idempotency', value: { type: 'Claim', by, key } };
  return { type: 'Idempotency', value: { type: 'ClaimDated', by, date: parseKeyDate(keyDate), key } };
}

export interface RestrictedKeyGrant {
  /** An account or an institution. */
  owner: string;
  key: string;
  permissions: readonly Permission[];
  until: bigint;
  label?: string | undefined;
  dailyLimits?: readonly wire.RestrictedKeyLimit[] | undefined;
  assetPrefix?: string | undefined;
}

/** Grants a restricted key. It sorts the permissions and limits as the ledger requires. */
export function grantRestrictedKey(grant: RestrictedKeyGrant): wire.Instruction {
  const tag = (permission: Permission): number => encode(codecs.RestrictedKeyPermission, permission)[0] ?? 0;
  const terms = {
    permissions: [...new Set(grant.permissions)].sort((left, right) => tag(left) - tag(right)),
    dailyLimits: [...(grant.dailyLimits ?? [])].sort((left, right) => compare(left.asset, right.asset)),
    assetPrefix: grant.assetPrefix ?? '',
    until: grant.until,
    label: grant.label ?? '',
  };
  return { type: 'RestrictedKey', value: { type: 'Grant', key: { owner: grant.owner, key: grant.key }, terms } };
}

export function revokeRestrictedKey({ owner, key }: wire.RestrictedKeyKey): wire.Instruction {
  return { type: 'RestrictedKey', value: { type: 'Revoke', owner, key } };
}

/** Stops claims of an account's gifts in one asset. */
export function pauseCampaign({ by, asset }: { by: string; asset: string }): wire.Instruction {
  return { type: 'Campaign', value: { type: 'Pause', by, asset } };
}

export function resumeCampaign({ by, asset }: { by: string; asset: string }): wire.Instruction {
  return { type: 'Campaign', value: { type: 'Resume', by, asset } };
}

export function mandateInstruction(mandateId: wire.MandateId, action: wire.MandateAction): wire.Instruction {
  return { type: 'Mandate', value: { type: 'Mandate', mandateId, action } };
}

export function grantMandate(
  id: wire.MandateId,
  terms: wire.MandateTerms,
  limits: wire.MandateLimits,
): wire.Instruction {
  return mandateInstruction(id, { type: 'Grant', terms, limits });
}
