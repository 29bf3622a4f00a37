import { ed25519 } from '@noble/curves/ed25519.js';
import { fromHex, randomBytes, toHex } from './bytes.js';
import { InputError } from './errors.js';
import { ed25519Text } from './well-known.js';

/** An Ed25519 key, wherever it is kept. */
export interface Signer {
  /** `ed25519:` and 64 lower-case hexadecimal digits. */
  readonly publicKey: string;
  /** Signs 32 bytes with plain Ed25519, and returns the 64 bytes of the signature. */
  sign(digest: Uint8Array): Promise<Uint8Array>;
}

/** A key in this program's memory. */
export interface LocalSigner extends Signer {
  /** The private key of RFC 8032. It is not enumerable, so that logging the signer does not reveal it. */
  readonly seed: Uint8Array;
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
  if (seed.length !== SEED_BYTES) throw new InputError('encoding', `a private key has ${SEED_BYTES} bytes`);
  const copy = new Uint8Array(seed);
  const signer = await webCryptoSigner(copy).catch(() => nobleSigner(copy));
  return Object.defineProperty(signer, 'seed', { value: copy }) as LocalSigner;
}

export const generateSigner = (): Promise<LocalSigner> => signerFromSeed(randomBytes(SEED_BYTES));
