// The roles of a test network. Their keys and accounts follow from the operator's key, so every browser finds the same.
import { accountId, type LocalSigner, readKeyFile } from '@syndic/sdk';
import { loadBank } from '../shared/bank.ts';
import { UserError } from '../shared/errors.ts';
import type { Place } from '../shared/keystore.ts';
import { chainId, ledger, watchedFetch } from '../shared/ledger.ts';
import { deriveSecret, toHex } from '../shared/secrets.ts';
import { t } from './words.ts';

export type Holder = 'customer' | 'friend' | 'shop' | 'firm' | 'fees';

export const ROLES = {
  customer: { page: 'wallet', holder: 'customer' },
  friend: { page: 'wallet', holder: 'friend' },
  shop: { page: 'merchant', holder: 'shop' },
  till: { page: 'cashier', holder: 'shop' },
  treasurer1: { page: 'treasury', holder: 'firm' },
  treasurer2: { page: 'treasury', holder: 'firm' },
  officer1: { page: 'console', holder: undefined },
  officer2: { page: 'console', holder: undefined },
} satisfies Record<string, { page: Place; holder: Holder | undefined }>;

export type Role = keyof typeof ROLES;
export const ROLE_NAMES = Object.keys(ROLES) as Role[];

export interface Cast {
  chain: string;
  bank: string;
  protocol: number;
  /** It is never stored in the browser. */
  operator: LocalSigner;
  seedOf: (role: Exclude<Role, 'till'>) => Uint8Array;
  accountOf: (holder: Holder) => string;
}

export async function loadCast(): Promise<Cast> {
  // Under the pages' own referrer policy, some browsers would send the origin as "null".
  const response = await watchedFetch('/start/operator', { method: 'POST', referrerPolicy: 'same-origin' });
  if (!response.ok) throw new UserError(t.notLocal);
  const operator = await readKeyFile(((await response.json()) as { key_file: string }).key_file);
  const [chain, { institution: bank }, status] = await Promise.all([chainId(), loadBank(), ledger.status()]);
  const protocol = status.protocol.in_force;
  if (protocol < 4) throw new UserError(t.oldProtocol(protocol));
  const derive = (...parts: string[]) => deriveSecret(operator.seed, 'start page', chain, ...parts);
  const numberOf = (holder: Holder) => 100_000_000n + (BigInt(`0x${toHex(derive('account', holder))}`) % 900_000_000n);
  return {
    chain,
    bank,
    protocol,
    operator,
    seedOf: (role) => derive('key', role),
    accountOf: (holder) => accountId(bank, numberOf(holder)),
  };
}
