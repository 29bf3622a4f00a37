/**
 * Seals the line of a deposit: see docs/reference/interbank-formats.md. The gateway computes every envelope again, so
 * HPKE (RFC 9180) must take its ephemeral key from the line's key.
 */

import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { x25519 } from '@noble/curves/ed25519.js';
import { blake3 } from '@noble/hashes/blake3.js';
import { expand, extract } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes as join } from '@noble/hashes/utils.js';
import { fromHex, hash, randomBytes, toHex, utf8 } from '../bytes.js';
import { bytes, encode, invalid, text } from '../codec.js';
import type { DirectSealedLine, Instruction, SealedEnvelope } from '../generated/types.js';
import { account, digest, publicKey } from '../well-known.js';
import { type InterbankLine, encodeLine } from './line.js';

const BODY_BYTES_MIN = 512;
const TAG_BYTES = 16;
const WORDS_BYTES_MAX = 140;
const NOTHING = /* @__PURE__ */ new Uint8Array();

export interface SealOptions {
  /** The key of the gift whose share is deposited. Without it, the line's payer makes the deposit. */
  gift?: string | undefined;
  /** 32 bytes that only the payer knows. Equal arguments then give equal bytes. The default is random. */
  secret?: Uint8Array | undefined;
}

const withLength = (value: Uint8Array): Uint8Array => encode(bytes(0xffff), value);

function padded(content: Uint8Array): Uint8Array {
  const framed = join(Uint8Array.of(content.length & 0xff, content.length >> 8), content);
  let size = BODY_BYTES_MIN;
  while (size < framed.length + TAG_BYTES) size *= 2;
  return join(framed, new Uint8Array(size - TAG_BYTES - framed.length));
}

interface Suite {
  extract(label: string, input: Uint8Array, salt?: Uint8Array): Uint8Array;
  expand(key: Uint8Array, label: string, info: Uint8Array, length?: number): Uint8Array;
}

/** LabeledExtract and LabeledExpand of a suite. */
function labeled(name: string, ...ids: number[]): Suite {
  const suite = join(utf8(`HPKE-v1${name}`), ...ids.map((id) => Uint8Array.of(0, id)));
  return {
    extract: (label, input, salt = NOTHING) => extract(sha256, join(suite, utf8(label), input), salt),
    expand: (key, label, info, length = 32) =>
      expand(sha256, key, join(Uint8Array.of(0, length), suite, utf8(label), info), length),
  };
}

function sharedSecret(ephemeral: Uint8Array, reader: Uint8Array): Uint8Array {
  try {
    return x25519.getSharedSecret(ephemeral, reader);
  } catch {
    return invalid(`cannot seal to ${toHex(reader)}: it is no usable X25519 key`);
  }
}

function envelope(reader: Uint8Array, lineKey: Uint8Array, context: Uint8Array, plaintext = lineKey): SealedEnvelope {
  const kem = labeled('KEM', 0x20);
  const hpke = labeled('HPKE', 0x20, 1, 3);
  const material = blake3(join(reader, withLength(context), plaintext), { key: lineKey });
  const ephemeral = kem.expand(kem.extract('dkp_prk', material), 'sk', NOTHING);
  const encapsulated = x25519.getPublicKey(ephemeral);
  const agreed = kem.extract('eae_prk', sharedSecret(ephemeral, reader));
  const key = hpke.extract('secret', NOTHING, kem.expand(agreed, 'shared_secret', join(encapsulated, reader)));
  const info = hpke.extract('info_hash', utf8('syndic sealed 1'));
  const schedule = join(Uint8Array.of(0), hpke.extract('psk_id_hash', NOTHING), info);
  const nonce = hpke.expand(key, 'base_nonce', schedule, 12);
  const cipher = chacha20poly1305(hpke.expand(key, 'key', schedule), nonce, context);
  return { reader, ciphertext: join(encapsulated, cipher.encrypt(plaintext)) };
}

/** The note that follows a return, with its reason for the customer's bank. */
export function sealWords(
  chain: string,
  author: string,
  words: string,
  readers: readonly string[],
  key: Uint8Array = randomBytes(32),
): Instruction {
  encode(text(WORDS_BYTES_MAX), words);
  const context = join(encode(text(16), 'direct words'), encode(digest, chain), encode(account, author));
  const content = utf8(words);
  const plaintext = join(
    key,
    Uint8Array.of(content.length, 0),
    content,
    new Uint8Array(WORDS_BYTES_MAX - content.length),
  );
  const envelopes = [...new Set(readers)].sort().map((reader) => envelope(fromHex(reader), key, context, plaintext));
  const note = { commitment: toHex(hash('syndic 2026 interbank note v1', plaintext)), envelopes };
  return { type: 'Sealed', value: { type: 'Attach', payer: author, payee: author, note } };
}

/** `readers` are sealing keys in hexadecimal, such as those of a payee's `deposit` address. */
export function sealLine(
  chain: string,
  line: InterbankLine,
  readers: readonly string[],
  { gift, secret = randomBytes(32) }: SealOptions = {},
): DirectSealedLine {
  if (readers.length === 0) invalid('a sealed line needs at least one reader');
  const source = gift ? encode(publicKey, gift) : encode(account, line.payer);
  const context = join(encode(text(16), gift ? 'direct claim' : 'direct deposit'), encode(digest, chain), source);
  const content = encodeLine(line);
  // The nonce is fixed, so the key must depend on everything that it encrypts.
  const key = blake3(join(withLength(context), withLength(content)), { key: secret });
  const envelopes = [...new Set(readers)].sort().map((reader) => envelope(fromHex(reader), key, context));
  return {
    note: { commitment: toHex(hash('syndic 2026 interbank note v1', key)), envelopes },
    body: chacha20poly1305(key, new Uint8Array(12), context).encrypt(padded(content)),
  };
}
