// Shops' rights to issue: granted to an account from protocol 5, and to one key before.
import * as sdk from '@syndic/sdk';
import { grantLabel } from '../shared/shop-name.ts';
import { collect, DAY, type Staff } from './session.ts';

export type Grant = sdk.Api['ShopGrant'];

export const GRANT_LIFETIME = 365 * DAY;

/** `owner` is the bank or one of its accounts. */
export const grantsOf = ({ client }: Staff, owner: string): Promise<Grant[]> =>
  collect(client.list('/v1/shop-grants', 'grants', { query: { owner } }));

/** The keys that can issue for an account, whatever its own keys are. */
export const grantedKeys = async (staff: Staff, account: string): Promise<string[]> =>
  (await grantsOf(staff, account)).flatMap(({ key }) => key ?? []);

interface Terms {
  assetPrefix: string;
  name: string;
  until: bigint;
}

export const grantToAccount = (account: string, terms: Terms): sdk.Instruction => ({
  type: 'Rights',
  value: { type: 'Grant', account, ...terms },
});

export const grantToKey = (owner: string, key: string, { name, ...terms }: Terms): sdk.Instruction =>
  sdk.grantRestrictedKey({
    owner,
    key,
    permissions: ['Campaign'],
    label: grantLabel(name),
    ...terms,
  });

/** With fewer sponsored accounts left than the floor, a shop's approval raises the number to the target. */
const SPONSORED = { floor: 100, target: 1000 };

export const sponsorship = (by: string, left: number): sdk.Instruction[] =>
  left < SPONSORED.floor ? [{ type: 'Sponsor', by, accounts: SPONSORED.target }] : [];

export const revokeKey = ({ bank }: Staff, key: string): sdk.Instruction =>
  sdk.revokeRestrictedKey({ owner: bank.institution, key });

export const revokes = (instruction: sdk.Instruction, key: string): boolean =>
  instruction.type === 'RestrictedKey' && instruction.value.type === 'Revoke' && instruction.value.key === key;
