/** The roots that Merkle paths lead to. See "Hashes" in docs/reference/wire-format.md. */

import { blake3 } from '@noble/hashes/blake3.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { fromHex, hash, toHex, utf8 } from '../bytes.js';
import { tuple, u32 } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import type { Receipt, ReceiptPath, StateProof } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { digest } from '../well-known.js';
import { fail } from './error.js';

const BUCKET_BITS = 18;
/** A path grows by this much for each time that its bucket was split. */
const SPLIT_BITS = 3;

const bucketOf = (key: string, depth: number): bigint => BigInt(`0x${key.slice(0, 16)}`) >> BigInt(64 - depth);

const treeHash = (prefix: string, digests: readonly string[]): string =>
  toHex(blake3(concatBytes(utf8(prefix), fromHex(digests.join('')))));

/** A bucket lists all of its entries, so it also proves that a key is absent. */
export function stateRoot({ key, value, bucket, siblings }: StateProof): string {
  if (key.type === 'PaymentOrder' && ['Paid', 'Claimed', 'ClaimedOn'].includes(key.value.type)) {
    fail('path', 'an order key or idempotency key is not in the state tree');
  }
  const keyDigest = digestOf('syndic 2026 state key v1', codecs.StateKey, key);
  const depth = siblings.length;
  if (depth < BUCKET_BITS || (depth - BUCKET_BITS) % SPLIT_BITS !== 0) {
    fail('path', `the Merkle path must have ${BUCKET_BITS} siblings, and ${SPLIT_BITS} more for each split`);
  }
  const index = bucketOf(keyDigest, depth);
  if (!bucket.every(([entry], place) => bucketOf(entry, depth) === index && entry > (bucket[place - 1]?.[0] ?? ''))) {
    fail('path', 'the entries of the bucket are out of order or belong to another bucket');
  }
  const stored = bucket.find(([entry]) => entry === keyDigest)?.[1];
  if (stored !== (value && toHex(hash('syndic 2026 state value v1', value)))) {
    fail('path', 'the value is not the one in the state');
  }
  return siblings.reduce(
    (node, sibling, level) =>
      treeHash('syndic state node v1:', (index >> BigInt(level)) & 1n ? [sibling, node] : [node, sibling]),
    treeHash('syndic state bucket v1:', bucket.flat()),
  );
}

export function receiptsRoot(receipt: Receipt, path: ReceiptPath): string {
  const siblings = [...path.siblings];
  const malformed = (): never => fail('path', 'the Merkle path does not fit the position of the receipt');
  const subtree = (position: number, count: number): string => {
    if (count === 1) return digestOf('syndic 2026 receipt v1', codecs.Receipt, receipt);
    // The left subtree has the largest power of two below `count`.
    const split = 2 ** (31 - Math.clz32(count - 1));
    const sibling = siblings.pop() ?? malformed();
    const children: [string, string] =
      position < split ? [subtree(position, split), sibling] : [sibling, subtree(position - split, count - split)];
    return digestOf('syndic 2026 receipt node v1', tuple(digest, digest), children);
  };
  if (path.position >= path.count) malformed();
  const tree = subtree(path.position, path.count);
  if (siblings.length > 0) malformed();
  return digestOf('syndic 2026 receipts root v1', tuple(u32, digest), [path.count, tree]);
}
