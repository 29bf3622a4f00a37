/**
 * How P-256 and SM2 keys appear on the wire (docs/reference/key-types.md). Such a key's `PublicKey` is a fingerprint
 * that is no Ed25519 point, and the full key follows the signatures. Nothing here needs the arithmetic of the curves.
 */

import { ed25519 } from '@noble/curves/ed25519.js';
import { pow } from '@noble/curves/abstract/modular.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { fromHex, hash, toHex, utf8 } from '../bytes.js';
import { invalid } from '../codec.js';
import { sm3 } from './sm3.js';

export type KeyScheme = 'ed25519' | 'p256' | 'sm2';

/** Both curves are y² = x³ − 3x + b over the integers modulo `p`. */
export const SCHEMES = {
  p256: {
    tag: 1,
    marker: '70323536',
    digest: sha256,
    p: 0xffffffff00000001000000000000000000000000ffffffffffffffffffffffffn,
    b: 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn,
  },
  sm2: {
    tag: 2,
    marker: '736d3200',
    digest: sm3,
    p: 0xfffffffeffffffffffffffffffffffffffffffff00000000ffffffffffffffffn,
    b: 0x28e9fa9e9d9f5e344d5a9e4bcf6509a7f39789f515ab8f92ddbcbd414d940e93n,
  },
};

export interface FullKey {
  scheme: 'p256' | 'sm2';
  /** The compressed point of SEC 1. */
  point: Uint8Array;
}

/** Checks that the key is on its curve, because a node cannot tell that from a fingerprint. */
export function parseFullKey(text: string): FullKey {
  const [, scheme, point = ''] = /^(p256|sm2):(0[23][0-9a-f]{64})$/.exec(text) ?? [];
  if (scheme !== 'p256' && scheme !== 'sm2') invalid('expected p256: or sm2: and 66 lower-case hexadecimal digits');
  const { p, b } = SCHEMES[scheme];
  const x = BigInt(`0x${point.slice(2)}`);
  if (x >= p || pow((x ** 3n - 3n * x + b) % p, p >> 1n, p) !== 1n) invalid(`${text} is not a point of its curve`);
  return { scheme, point: fromHex(point) };
}

const isEd25519 = (key: Uint8Array): boolean => ed25519.utils.isValidPublicKey(key, true);

export const isFingerprint = (publicKey: string): boolean =>
  Object.values(SCHEMES).some(({ marker }) => publicKey.startsWith(marker, 8)) &&
  !isEd25519(fromHex(publicKey.slice(8)));

/** The form in which the ledger and the API name a key: a `p256:` or `sm2:` key's fingerprint, or the same text. */
export function publicKeyOf(key: string): string {
  if (!/^(p256|sm2):/.test(key)) return key;
  const { scheme, point } = parseFullKey(key);
  const { tag, marker, digest } = SCHEMES[scheme];
  const hashed = digest(concatBytes(utf8('syndic 2026 key fingerprint v1\0'), Uint8Array.of(tag), point));
  for (let counter = 0; counter < 128; counter++) {
    const candidate = concatBytes(fromHex(marker), hashed.subarray(0, 27), Uint8Array.of(counter));
    if (!isEd25519(candidate)) return `ed25519:${toHex(candidate)}`;
  }
  return invalid(`${key} has no fingerprint`);
}

/** The 64 bytes that carry a full key in a transaction's list of signatures. */
export const keyEntry = ({ scheme, point }: FullKey): Uint8Array =>
  concatBytes(Uint8Array.of(SCHEMES[scheme].tag), point, new Uint8Array(30));

/** The 32 bytes that a key signs. SM2 relies on SM3 alone. */
export const messageFor = (key: FullKey | undefined, context: string, payload: Uint8Array): Uint8Array =>
  key?.scheme === 'sm2' ? sm3(concatBytes(utf8(`${context}\0`), payload)) : hash(context, payload);
