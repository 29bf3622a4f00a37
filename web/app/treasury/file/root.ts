// The Merkle tree of a file whose lines may have identities and mandates. See "Merkle root of a payout" in
// docs/reference/wire-format.md.
import { fromHex, type Identity, type PayoutLine } from '@syndic/sdk';
import { list, text, tuple } from '../../../../sdk/typescript/src/codec.ts';
import * as codecs from '../../../../sdk/typescript/src/generated/codecs.ts';
import { digestOf } from '../../../../sdk/typescript/src/identifiers.ts';
import { NAME_CONTEXT } from '../../../../sdk/typescript/src/tasks/task.ts';
import { digest } from '../../../../sdk/typescript/src/well-known.ts';
import { CHUNK_LINES, payoutTree, slices } from '../wire.ts';

const MANDATES = tuple(text(15), digest, list(CHUNK_LINES, text(36)));
const IDENTITIES = tuple(text(17), digest, list(CHUNK_LINES, codecs.Identity));

/** What a header's root covers. */
export interface Content {
  lines: readonly PayoutLine[];
  /** The key text of each line's identity, or none. */
  identities: readonly string[];
  /** The reference of each line's mandate, if the lines are direct debits. */
  mandates?: readonly string[];
}

export const identityOfKey = (key: string): Identity => ({
  subject: fromHex(key.slice(-48, -24)),
  party: fromHex(key.slice(-24, -8)),
  part: parseInt(key.slice(-8, -4), 16),
  attempt: parseInt(key.slice(-4), 16),
});

export function treeOf(salt: Uint8Array, content: Content): ReturnType<typeof payoutTree> {
  const mandates = slices(content.mandates ?? [], CHUNK_LINES);
  const identities = slices(content.identities.map(identityOfKey), CHUNK_LINES);
  return payoutTree(salt, content.lines, (ofLines, index) => {
    const [references, claims] = [mandates[index], identities[index]];
    const root = references ? digestOf(NAME_CONTEXT, MANDATES, ['payout mandates', ofLines, references]) : ofLines;
    return claims ? digestOf(NAME_CONTEXT, IDENTITIES, ['payout identities', root, claims]) : root;
  });
}
