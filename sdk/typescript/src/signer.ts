import { ed25519 } from '@noble/curves/ed25519.js';
import { fromHex, randomBytes, toHex } from './bytes.js';
import { invalid } from './codec.js';
import { type FullKey, isFingerprint, parseFullKey, publicKeyOf } from './keys/scheme.js';
import { ed25519Text } from './well-known.js';

/** A key, wherever it is kept. `externalSigner` makes one from a signing function. */
export interface Signer {
  /** `ed25519:` and 64 lower-case hexadecimal digits. For a P-256 or SM2 key, this is its fingerprint. */
  readonly publicKey: string;
  /** Only for a P-256 or SM2 key: `p256:` or `sm2:` and the compressed point. */
  readonly fullKey?: string | undefined;
  /** Signs 32 bytes as a whole message, and returns the 64 bytes of the signature. */
  sign(digest: Uint8Array): Promise<Uint8Array>;
}

/** A key in this program's memory. */
export interface LocalSigner extends Signer {
  /**
   * The private key of RFC 8032, or the 64 bytes that `signerFromSecret` takes for P-256 and SM2. It is a hidden
   * getter, so that logging the signer does not reveal it.
   */
  readonly seed: Uint8Array;
}

/** The full key of a P-256 or SM2 signer, or `undefined` for Ed25519. */
export function fullKeyOf({ publicKey, fullKey }: Signer): FullKey | undefined {
  if (fullKey ? publicKeyOf(fullKey) !== publicKey : publicKeyOf(publicKey) !== publicKey || isFingerprint(publicKey)) {
    invalid(`the signer ${publicKey} needs a fullKey and its fingerprint: use externalSigner`);
  }
  return fullKey && fullKey !== publicKey ? parseFullKey(fullKey) : undefined;
}

const SEED_BYTES = 32;
const PKCS8_HEADER = '302e020100300506032b657004220420';

async function webCryptoSigner(seed: Uint8Array): Promise<Signer> {
  const key = await crypto.subtle.importKey('pkcs8', fromHex(PKCS8_HEADER + toHex(seed)), 'Ed25519', true, ['sign']);
  const { x } = await crypto.subtle.exportKey('jwk', key);
  if (x === undefined) throw new Error('WebCrypto did not export the public key');
  const publicKey = Uint8Array.from(atob(x.replace(/-/g, '+').replace(/_/g, '/')), (byte) => byte.charCodeAt(0));
  return {
    publicKey: ed25519Text(publicKey),
    sign: async (digest) => new Uint8Array(await crypto.subtle.sign('Ed25519', key, new Uint8Array(digest))),
  };
}

const nobleSigner = (seed: Uint8Array): Signer => ({
  publicKey: ed25519Text(ed25519.getPublicKey(seed)),
  sign: (digest) => Promise.resolve(ed25519.sign(digest, seed)),
});

/** Uses WebCrypto, or @noble/curves in older browsers and on pages without TLS, which have no `crypto.subtle`. */
export async function signerFromSeed(seed: Uint8Array): Promise<LocalSigner> {
  if (seed.length !== SEED_BYTES) invalid(`a private key has ${SEED_BYTES} bytes`);
  const copy = new Uint8Array(seed);
  const signer = await webCryptoSigner(copy).catch(() => nobleSigner(copy));
  return Object.defineProperty(signer, 'seed', { get: () => copy }) as LocalSigner;
}

export const generateSigner = (): Promise<LocalSigner> => signerFromSeed(randomBytes(SEED_BYTES));
