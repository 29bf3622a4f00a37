// What a source pays. The reader proposes and applies a declaration, and this browser keeps it for the source's later files.
import { fingerprint } from '../../shared/approvals.ts';
import { store } from '../../shared/store.ts';
import type { Declaration, Reading } from './reader.ts';

/** The name that `syndic file inspect` gives a source of periods. */
export const SOURCE_DEFAULT = 'wages';

/** The layout version of a declaration that was saved without one. It keeps its verdicts until the user upgrades it. */
export const FIRST_VERSION = 2;
/** That of a new declaration. It asks where the rest of a row contradicts its identity, or where that cannot be read. */
export const DOUBTING_VERSION = 3;

export interface Saved {
  pays: Declaration;
  version: number;
}

/** A source is known by its headings, in any order. A pain.001 file has none, so all of those are one source. */
function keyOf(account: string, { headings }: Reading): string {
  return `treasury.pays.${account}.${fingerprint(JSON.stringify(headings.filter(Boolean).sort()), 32)}`;
}

export async function savedDeclaration(account: string, reading: Reading): Promise<Saved | undefined> {
  const stored = await store.get<Declaration & { version?: number }>(keyOf(account, reading));
  if (!stored) return undefined;
  const { version = FIRST_VERSION, ...pays } = stored;
  return { pays, version };
}

export function saveDeclaration(account: string, reading: Reading, { pays, version }: Partial<Saved>): Promise<void> {
  const key = keyOf(account, reading);
  return pays ? store.set(key, version === FIRST_VERSION ? pays : { ...pays, version }) : store.remove(key);
}

export const likelyDeclaration = ({ hasLikelyProposal, proposals }: Reading): Declaration | undefined =>
  hasLikelyProposal ? proposals[0] : undefined;

export const hasIdentities = (pays: Declaration | undefined): pays is Declaration => !!pays && pays.kind !== 'ids';

export const needsPeriod = (pays: Declaration | undefined): boolean => pays?.kind === 'periods' && !pays.period;
