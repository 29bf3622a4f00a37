import { ed25519 } from '@noble/curves/ed25519.js';
import { fromHex, hash, randomBytes, signerFromSeed, toHex } from '@syndic/sdk';

export { fromHex, toHex, signerFromSeed as signerOf };

export const randomSeed = (): Uint8Array => randomBytes(32);

export const publicKeyOf = (seed: Uint8Array): string => `ed25519:${toHex(ed25519.getPublicKey(seed))}`;

/**
 * Derives 32 secret bytes from a wallet's seed, so that they can be found again after a recovery. Links and sealed bids
 * in use depend on this derivation: never change it.
 */
export function deriveSecret(seed: Uint8Array, purpose: string, ...parts: (string | number | bigint)[]): Uint8Array {
  const path = new TextEncoder().encode(JSON.stringify([purpose, ...parts.map(String)]));
  return hash('syndic 2026 wallet secret v1', Uint8Array.of(...seed, ...path));
}
