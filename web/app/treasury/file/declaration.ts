// What a source pays. The reader proposes and applies a declaration, and this browser keeps it for the source's later files.
import { fingerprint } from '../../shared/approvals.ts';
import { store } from '../../shared/store.ts';
import type { Declaration, Reading } from './reader.ts';

/** The name that `syndic file inspect` gives a source of periods. */
export const SOURCE_DEFAULT = 'wages';

/** A source is known by its headings, in any order. A pain.001 file has none, so all of those are one source. */
function keyOf(account: string, { headings }: Reading): string {
  return `treasury.pays.${account}.${fingerprint(JSON.stringify(headings.filter(Boolean).sort()), 32)}`;
}

export const savedDeclaration = (account: string, reading: Reading): Promise<Declaration | undefined> =>
  store.get<Declaration>(keyOf(account, reading));

export const saveDeclaration = (account: string, reading: Reading, pays: Declaration | undefined): Promise<unknown> =>
  pays ? store.set(keyOf(account, reading), pays) : store.remove(keyOf(account, reading));

export const likelyDeclaration = ({ hasLikelyProposal, proposals }: Reading): Declaration | undefined =>
  hasLikelyProposal ? proposals[0] : undefined;

export const hasIdentities = (pays: Declaration | undefined): pays is Declaration => !!pays && pays.kind !== 'ids';

export const needsPeriod = (pays: Declaration | undefined): boolean => pays?.kind === 'periods' && !pays.period;
