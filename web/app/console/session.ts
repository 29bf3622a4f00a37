// The member of staff who is signed in. The role comes from the ledger, which also enforces it.
import { type Api, type Client, ProblemError, type Signer } from '@syndic/sdk';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { loadBank } from '../shared/bank.ts';
import { decimalText } from '../shared/format.ts';
import { chainId, ledger, ledgerAs, ledgerNow, unitOf } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { w } from './words.ts';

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
  /** The desk names that this browser has seen, by key. The ledger deletes a name with its key. */
  names: Record<string, string>;
  /** How far ahead the ledger accepts a deadline, in milliseconds. */
  retention: number;
  /** The protocol version in force. */
  protocol: number;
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

const NAMES = 'console.names';
const NAMES_MAX = 1000;

async function rememberNames(keys: Api['RestrictedKey'][]): Promise<Record<string, string>> {
  const known = (await store.get<Record<string, string>>(NAMES)) ?? {};
  const added = keys.filter((each) => roleOf(each) && known[each.key] !== (each.terms.label ?? ''));
  if (added.length === 0) return known;
  const entries = [...Object.entries(known), ...added.map(({ key, terms }) => [key, terms.label ?? ''] as const)];
  const names = Object.fromEntries(entries.slice(-NAMES_MAX));
  await store.set(NAMES, names);
  return names;
}

/** The terms for `syndic staff add`. The ledger forgets an expired key's, and a renewal must not drop its limits. */
export interface Enrolment {
  role: Role;
  label: string;
  /** Such as `50000.00 EUR`. */
  limits: string[];
}

const ENROLMENT = 'console.enrolment';

async function rememberEnrolment(client: Client, role: Role, { terms }: Api['RestrictedKey']): Promise<void> {
  const limits = await Promise.all(
    (terms.daily_limits ?? []).map(
      async ({ amount, asset }) => `${decimalText(amount, (await unitOf(asset, client)).decimals)} ${asset}`,
    ),
  );
  const now: Enrolment = { role, label: terms.label ?? '', limits };
  if (JSON.stringify(await store.get(ENROLMENT)) !== JSON.stringify(now)) await store.set(ENROLMENT, now);
}

export interface Session {
  bank: Api['Bank'];
  protocol: number;
  earlier: Enrolment | undefined;
  staff?: Staff;
}

/** `staff` is absent if the key is not enrolled, or no longer. */
export async function openSession(signer: Signer): Promise<Session> {
  const [bank, status, earlier] = await Promise.all([
    loadBank(),
    ledger.status(),
    store.get<Enrolment>(ENROLMENT),
    chainId(),
  ]);
  const protocol = status.protocol.in_force;
  const session = { bank, protocol, earlier };
  const client = ledgerAs(bank.institution, signer);
  try {
    const keys = await keysOf(client, bank.institution);
    const own = keys.find(({ key }) => key === signer.publicKey);
    const role = own && roleOf(own);
    if (!role) return session;
    await rememberEnrolment(client, role, own);
    const retention = Number((await client.get('/v1/parameters')).order_retention);
    const names = await rememberNames(keys);
    return { ...session, staff: { bank, client, signer, role, keys, names, retention, protocol } };
  } catch (error) {
    if (error instanceof ProblemError && error.status === 401) return session;
    throw error;
  }
}

/** The time `span` from now, or a little less than the latest deadline that the ledger accepts. */
export const deadline = ({ retention }: Staff, span: number): bigint =>
  BigInt(Math.floor(ledgerNow() + Math.min(span, retention * 0.95)));

/** Enough of a key for two people to compare it aloud. */
export const shortKey = (key: string): string => key.replace(/^\w+:(.{4})(.{4}).*(.{4})(.{4})$/, '$1 $2 … $3 $4');

export function nameOfKey({ keys, names }: Staff, key: string): string {
  const entry = keys.find((each) => each.key === key);
  const former = names[key];
  return entry?.terms.label || (!entry && former ? w.formerKey(former) : shortKey(key));
}

/** Who took a step that the bank store has recorded. */
export const actorName = (staff: Staff, { by, desk }: { by: string; desk?: string }): string =>
  desk || (by ? nameOfKey(staff, by) : w.theBank);

export const isStaffKey = ({ keys }: Staff, key: string): boolean =>
  keys.some((each) => each.key === key && roleOf(each) && Number(each.terms.until) > ledgerNow());

export async function isFrozen({ client }: Staff, account: string): Promise<boolean> {
  return (await client.get('/v1/accounts/{account}', { path: { account } })).status === 'frozen';
}

export const StaffContext = createContext<Staff | undefined>(undefined);

export function useStaff(): Staff {
  const staff = useContext(StaffContext);
  if (!staff) throw new Error('this screen needs a member of staff');
  return staff;
}
