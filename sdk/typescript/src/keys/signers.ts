/** Signers of every scheme: keys in memory, and keys in a device or a key service. */

import { ed25519 } from '@noble/curves/ed25519.js';
import { fromHex, randomBytes, toHex } from '../bytes.js';
import { encode, invalid } from '../codec.js';
import { type LocalSigner, type Signer, signerFromSeed } from '../signer.js';
import { ed25519Bytes, publicKey } from '../well-known.js';
import { curveOf } from './curves.js';
import { type KeyScheme, isFingerprint, parseFullKey, publicKeyOf } from './scheme.js';

const SCHEME_NAMES: readonly string[] = ['ed25519', 'p256', 'sm2'];

/**
 * `secret` is that of a key file: for Ed25519 the seed, and otherwise the private scalar (32 bytes, big endian) and 32
 * random bytes from which the CLI derives gift links and codes.
 */
export async function signerFromSecret(scheme: KeyScheme, secret: Uint8Array): Promise<LocalSigner> {
  if (!SCHEME_NAMES.includes(scheme)) invalid(`unknown key scheme ${scheme}: expected ed25519, p256 or sm2`);
  if (scheme === 'ed25519') return signerFromSeed(secret);
  const curve = curveOf(scheme);
  const seed = new Uint8Array(secret);
  const scalar = seed.subarray(0, 32);
  if (seed.length !== 64 || !curve.isSecret(scalar)) {
    invalid(`a ${scheme} secret is a private scalar of 32 bytes within the curve's order, and 32 random bytes`);
  }
  const fullKey = `${scheme}:${toHex(curve.pointOf(scalar))}`;
  const signer: Signer = {
    publicKey: publicKeyOf(fullKey),
    fullKey,
    sign: (message) => Promise.resolve(curve.sign(message, scalar)),
  };
  return Object.defineProperty(signer, 'seed', { get: () => seed }) as LocalSigner;
}

/** A new random key. P-256 and SM2 keys need protocol 4. */
export function generateKey(scheme: KeyScheme): Promise<LocalSigner> {
  if (scheme !== 'p256' && scheme !== 'sm2') return signerFromSecret(scheme, randomBytes(32));
  for (;;) {
    const secret = randomBytes(64);
    if (curveOf(scheme).isSecret(secret.subarray(0, 32))) return signerFromSecret(scheme, secret);
  }
}

/** Converts `SEQUENCE { r INTEGER, s INTEGER }` to 64 bytes. */
function fromDer(der: Uint8Array): Uint8Array | undefined {
  const second = 4 + (der[3] ?? 0);
  const isFramed = der[0] === 0x30 && der[1] === der.length - 2 && der[2] === 2 && der[second] === 2;
  if (!isFramed || der[second + 1] !== der.length - second - 2) return undefined;
  const integers = [der.subarray(4, second), der.subarray(second + 2)];
  const digits = integers.map((bytes) => toHex(bytes).replace(/^0+/, '').padStart(64, '0')).join('');
  return digits.length === 128 ? fromHex(digits) : undefined;
}

/**
 * A signer for a key in a device or a key service. `key` is its `ed25519:`, `p256:` or `sm2:` text. `sign` gets 32
 * bytes to sign as a whole message, and returns 64 bytes or DER. Each signature is verified before it is used.
 */
export function externalSigner(key: string, sign: (message: Uint8Array) => Promise<Uint8Array>): Signer {
  encode(publicKey, key);
  if (isFingerprint(key)) invalid(`${key} is a fingerprint: pass the p256: or sm2: text of the key`);
  const full = key.startsWith('ed25519:') ? undefined : parseFullKey(key);
  const verifies = (signature: Uint8Array, message: Uint8Array): boolean =>
    full
      ? curveOf(full.scheme).verify(signature, message, full.point)
      : ed25519.verify(signature, message, ed25519Bytes(key));
  return {
    publicKey: publicKeyOf(key),
    fullKey: full && key,
    async sign(message) {
      const output = new Uint8Array(await sign(new Uint8Array(message)));
      const signature = [output, fromDer(output)].find((each) => each?.length === 64 && verifies(each, message));
      const algorithm = { p256: 'ECDSA and SHA-256', sm2: 'SM3 and the user id 1234567812345678', ed25519: 'Ed25519' };
      const advice = `check that it uses this key, with ${algorithm[full?.scheme ?? 'ed25519']}`;
      return signature ?? invalid(`the external signer's signature is not valid for ${key}: ${advice}`);
    },
  };
}
