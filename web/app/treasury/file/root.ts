// The Merkle root of a file whose lines may have identities. See "Merkle root of a payout" in
// docs/reference/wire-format.md.
import { fromHex, type PayoutLine } from '@syndic/sdk';
import { fixed, list, text, tuple, u8, u16, u32 } from '../../../../sdk/typescript/src/codec.ts';
import * as codecs from '../../../../sdk/typescript/src/generated/codecs.ts';
import { digestOf } from '../../../../sdk/typescript/src/identifiers.ts';
import { NAME_CONTEXT } from '../../../../sdk/typescript/src/tasks/task.ts';
import { digest } from '../../../../sdk/typescript/src/well-known.ts';
import { CHUNK_LINES, slices } from '../wire.ts';

const SALT = tuple(text(11), fixed(16), u32, u8);
const LINE = tuple(text(11), digest, codecs.PayoutLine);
const IDENTITIES = tuple(text(17), digest, list(CHUNK_LINES, tuple(fixed(20), u16, u16)));

/** The two hashes of a key text, its part and its attempt. */
const fieldsOf = (key: string) =>
  [fromHex(key.slice(-48, -8)), parseInt(key.slice(-8, -4), 16), parseInt(key.slice(-4), 16)] as const;

function subtree(leaves: readonly string[]): string {
  if (leaves.length < 2) return leaves[0] ?? '';
  const split = 2 ** (31 - Math.clz32(leaves.length - 1));
  const halves = [subtree(leaves.slice(0, split)), subtree(leaves.slice(split))] as const;
  return digestOf('syndic 2026 receipt node v1', tuple(digest, digest), halves);
}

const rootOf = (leaves: readonly string[]): string =>
  digestOf('syndic 2026 receipts root v1', tuple(u32, digest), [leaves.length, subtree(leaves)]);

export function rootOfLines(salt: Uint8Array, lines: readonly PayoutLine[], identities: readonly string[]): string {
  const ofChunks = slices(identities.map(fieldsOf), CHUNK_LINES);
  const leaves = slices(lines, CHUNK_LINES).map((chunk, index) => {
    const saltAt = (place: number): string => digestOf(NAME_CONTEXT, SALT, ['payout salt', salt, index, place]);
    const root = rootOf(chunk.map((line, place) => digestOf(NAME_CONTEXT, LINE, ['payout line', saltAt(place), line])));
    const own = ofChunks[index];
    return own ? digestOf(NAME_CONTEXT, IDENTITIES, ['payout identities', root, own]) : root;
  });
  return rootOf(leaves);
}
