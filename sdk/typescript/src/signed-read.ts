import { sha256 } from '@noble/hashes/sha2.js';
import { randomBytes, toHex, utf8 } from './bytes.js';
import { messageFor } from './keys/scheme.js';
import { type Signer, fullKeyOf } from './signer.js';

/** An account and a key that may read it at the public listener. */
export interface Reader {
  /** For a bank's staff, the code of the institution. */
  account: string;
  signer: Signer;
}

/** The `Authorization` header of one signed read. `url` begins with the node's `public_url`. */
export async function signedReadHeader({ account, signer }: Reader, url: string, time: number): Promise<string> {
  const nonce = toHex(randomBytes(16));
  const key = fullKeyOf(signer);
  const digest = messageFor(key, 'syndic 2026 signed read v1', utf8(['GET', url, account, time, nonce].join('\n')));
  const signature = `${key?.scheme ?? 'ed25519'}:${toHex(await signer.sign(digest))}`;
  const claim = `account=${account},time=${time},nonce=${nonce}`;
  return `Syndic-Signature ${claim},key=${signer.fullKey ?? signer.publicKey},signature=${signature}`;
}

const SIGNED_POSTS = ['/v1/till-records', '/v1/reviews', '/v1/locations/query'];

/** A signature covers only the URL, so the routes that can be signed take the body's hash as their query. */
export const bodyDigest = (route: string, body: string): { sha256: string } | undefined =>
  SIGNED_POSTS.includes(route) || route.startsWith('/v1/bank/') ? { sha256: toHex(sha256(utf8(body))) } : undefined;
