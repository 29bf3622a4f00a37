// The member of staff who is signed in. The role comes from the ledger, which also enforces it.
import { type Api, type Client, ProblemError, type Signer } from '@syndic/sdk';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { loadBank } from '../shared/bank.ts';
import { chainId, ledgerAs, ledgerNow } from '../shared/ledger.ts';

export const DAY = 86_400_000;

export type Role = 'teller' | 'officer';

export interface Staff {
  bank: Api['Bank'];
  /** Reads everything of the bank. */
  client: Client;
  signer: Signer;
  role: Role;
  /** The bank's restricted keys: those of its staff, and its shops' campaign keys. */
  keys: Api['RestrictedKey'][];
  /** How far ahead the ledger accepts a deadline, in milliseconds. */
  retention: number;
}

/** The first `limit` items. No further page is requested. */
export async function collect<Item>(items: AsyncIterable<Item>, limit = Infinity): Promise<Item[]> {
  const found: Item[] = [];
  for await (const item of items) {
    if (found.push(item) >= limit) break;
  }
  return found;
}

export function roleOf({ all_permissions, terms }: Api['RestrictedKey']): Role | undefined {
  const permissions: string[] = all_permissions ?? terms.permissions;
  return (['officer', 'teller'] as const).find((role) => permissions.includes(role));
}

export const keysOf = (client: Client, owner: string): Promise<Api['RestrictedKey'][]> =>
  collect(client.list('/v1/restricted-keys', 'keys', { query: { owner } }));

/** `staff` is absent if the key is not enrolled, or no longer. */
export async function openSession(signer: Signer): Promise<{ bank: Api['Bank']; staff?: Staff }> {
  const [bank] = await Promise.all([loadBank(), chainId()]);
  const client = ledgerAs(bank.institution, signer);
  try {
    const keys = await keysOf(client, bank.institution);
    const own = keys.find(({ key }) => key === signer.publicKey);
    const role = own && roleOf(own);
    if (!role) return { bank };
    const retention = Number((await client.get('/v1/parameters')).order_retention);
    return { bank, staff: { bank, client, signer, role, keys, retention } };
  } catch (error) {
    if (error instanceof ProblemError && error.status === 401) return { bank };
    throw error;
  }
}

/** The time `span` from now, or a little less than the latest deadline that the ledger accepts. */
export const deadline = ({ retention }: Staff, span: number): bigint =>
  BigInt(Math.floor(ledgerNow() + Math.min(span, retention * 0.95)));

/** Enough of a key for two people to compare it aloud. */
export const shortKey = (key: string): string => key.replace(/^\w+:(.{4})(.{4}).*(.{4})(.{4})$/, '$1 $2 … $3 $4');

export const nameOfKey = ({ keys }: Staff, key: string): string =>
  keys.find((each) => each.key === key)?.terms.label || shortKey(key);

export const StaffContext = createContext<Staff | undefined>(undefined);

export function useStaff(): Staff {
  const staff = useContext(StaffContext);
  if (!staff) throw new Error('this screen needs a member of staff');
  return staff;
}
