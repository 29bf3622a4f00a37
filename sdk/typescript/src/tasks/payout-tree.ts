/** The chunks and Merkle root of a payout. See "Merkle root of a payout" in docs/reference/wire-format.md. */

import { fixed, text, tuple, u8, u32 } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import type { PayoutLine, ReceiptPath } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { digest } from '../well-known.js';
import { NAME_CONTEXT } from './task.js';

export const CHUNK_LINES = 63;

export const slices = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, index) => all.slice(index * size, (index + 1) * size));

/** Appends to `paths` the siblings of each leaf, from the bottom up. */
function subtree(leaves: readonly string[], paths: readonly string[][]): string {
  if (leaves.length < 2) return leaves[0] ?? '';
  const split = 2 ** (31 - Math.clz32(leaves.length - 1));
  const left = subtree(leaves.slice(0, split), paths.slice(0, split));
  const right = subtree(leaves.slice(split), paths.slice(split));
  paths.forEach((siblings, index) => siblings.push(index < split ? right : left));
  return digestOf('syndic 2026 receipt node v1', tuple(digest, digest), [left, right]);
}

const rootOf = (leaves: readonly string[], paths: readonly string[][] = []): string =>
  digestOf('syndic 2026 receipts root v1', tuple(u32, digest), [leaves.length, subtree(leaves, paths)]);

/** The header's root, and the path of each chunk. `leafOf` binds the root of a chunk's lines to what else it has. */
export function payoutTree(
  salt: Uint8Array,
  lines: readonly PayoutLine[],
  leafOf: (root: string, index: number) => string = (root) => root,
): { root: string; paths: ReceiptPath[] } {
  const [saltCodec, leafCodec] = [tuple(text(11), fixed(16), u32, u8), tuple(text(11), digest, codecs.PayoutLine)];
  const roots = slices(lines, CHUNK_LINES).map((chunk, index) =>
    rootOf(
      chunk.map((line, place) => {
        const lineSalt = digestOf(NAME_CONTEXT, saltCodec, ['payout salt', salt, index, place]);
        return digestOf(NAME_CONTEXT, leafCodec, ['payout line', lineSalt, line]);
      }),
    ),
  );
  const paths = roots.map((_, position) => ({ position, count: roots.length, siblings: [] as string[] }));
  return {
    root: rootOf(
      roots.map(leafOf),
      paths.map(({ siblings }) => siblings),
    ),
    paths,
  };
}
