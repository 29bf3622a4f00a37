// The roles of a test network. Their keys and accounts follow from the operator's key, so every browser finds the same.
import { accountId, type LocalSigner, readKeyFile } from '@syndic/sdk';
import { loadBank } from '../shared/bank.ts';
import { UserError } from '../shared/errors.ts';
import type { Place } from '../shared/keystore.ts';
import { chainId, ledger, watchedFetch } from '../shared/ledger.ts';
import { deriveSecret, toHex } from '../shared/secrets.ts';
import { t } from './words.ts';

export type Holder = 'customer' | 'friend' | 'shop' | 'firm' | 'fees' | 'bookshop';

export const ROLES = {
  customer: { page: 'wallet', holder: 'customer' },
  friend: { page: 'wallet', holder: 'friend' },
  shop: { page: 'merchant', holder: 'shop' },
  till: { page: 'cashier', holder: 'shop' },
  bookshop: { page: 'merchant', holder: 'bookshop' },
  treasurer1: { page: 'treasury', holder: 'firm' },
  treasurer2: { page: 'treasury', holder: 'firm' },
  officer1: { page: 'console', holder: undefined },
  officer2: { page: 'console', holder: undefined },
} satisfies Record<string, { page: Place; holder: Holder | undefined }>;

export type Role = keyof typeof ROLES;
export const ROLE_NAMES = Object.keys(ROLES) as Role[];

/** Another bank of the test network. */
export interface Partner {
  bank: string;
  operator: LocalSigner;
}

export interface Cast {
  chain: string;
  bank: string;
  protocol: number;
  /** It is never stored in the browser. */
  operator: LocalSigner;
  /** The bookshop's bank. Without one, there is no bookshop. */
  partner: Partner | undefined;
  seedOf: (role: Exclude<Role, 'till'>) => Uint8Array;
  numberOf: (name: Holder | 'settlement') => bigint;
  accountOf: (holder: Holder) => string;
}

interface Keys {
  key_file: string;
  partner: { institution: string; key_file: string } | null;
}

/** The node only finds a key file. Its bank may have left the ledger, or have other keys by now. */
async function partnerOf({ partner }: Keys): Promise<Partner | undefined> {
  if (!partner) return undefined;
  const [operator, { institutions }] = await Promise.all([
    readKeyFile(partner.key_file),
    ledger.get('/v1/institutions'),
  ]);
  const member = institutions.find(({ code, status }) => code === partner.institution && status === 'active');
  return member?.operator_keys.some(({ key }) => key === operator.publicKey)
    ? { bank: member.code, operator }
    : undefined;
}

export async function loadCast(): Promise<Cast> {
  // Under the pages' own referrer policy, some browsers would send the origin as "null".
  const response = await watchedFetch('/start/operator', { method: 'POST', referrerPolicy: 'same-origin' });
  if (!response.ok) throw new UserError(t.notLocal);
  const keys = (await response.json()) as Keys;
  const [operator, partner, chain, { institution: bank }, status] = await Promise.all([
    readKeyFile(keys.key_file),
    partnerOf(keys),
    chainId(),
    loadBank(),
    ledger.status(),
  ]);
  const protocol = status.protocol.in_force;
  if (protocol < 4) throw new UserError(t.oldProtocol(protocol));
  const derive = (...parts: string[]) => deriveSecret(operator.seed, 'start page', chain, ...parts);
  const numberOf = (name: string) => 100_000_000n + (BigInt(`0x${toHex(derive('account', name))}`) % 900_000_000n);
  return {
    chain,
    bank,
    protocol,
    operator,
    partner,
    seedOf: (role) => derive('key', role),
    numberOf,
    accountOf: (holder) => accountId(holder === 'bookshop' && partner ? partner.bank : bank, numberOf(holder)),
  };
}
