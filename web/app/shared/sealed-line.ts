// Seals the line of a deposit: see docs/reference/interbank-formats.md. The gateway computes every envelope again, so
// HPKE (RFC 9180) must take its ephemeral key from the line's secret.
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { x25519 } from '@noble/curves/ed25519.js';
import { blake3 } from '@noble/hashes/blake3.js';
import { expand, extract } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes as join, utf8ToBytes as utf8 } from '@noble/hashes/utils.js';
import { codecs, type DirectSealedLine, encode, fromHex, hash, randomBytes, toHex } from '@syndic/sdk';
import { bytes, option, text } from '../../../sdk/typescript/src/codec.ts';

const KINDS = { payment: 0, enquiry: 2, pull: 3 };

export interface Line {
  kind: keyof typeof KINDS;
  amount: bigint;
  payer: string;
  payerName?: string | undefined;
  payee: string;
  payeeName?: string | undefined;
  endToEndId?: string | undefined;
  remittance?: string | undefined;
  request?: string | undefined;
  /** The content of a pull. */
  object?: Uint8Array;
}

const BODY_BYTES_MIN = 512;
const TAG_BYTES = 16;
const NOTHING = new Uint8Array();
/** The ledger gives a deposit its UETR. */
const ANY_UETR = fromHex('00000000000040008000000000000000');

/** So many empty texts, or absent values. */
const absent = (fields: number): Uint8Array => new Uint8Array(fields);
const words = (value = ''): Uint8Array => encode(text(560), value);
const blob = (value: Uint8Array = NOTHING): Uint8Array => encode(bytes(8192), value);
const party = (account: string, name?: string) => join(encode(codecs.AccountId, account), words(name), absent(6));

function encodeLine(line: Line): Uint8Array {
  const request = encode(option(codecs.PaymentId), line.request);
  const details = join(Uint8Array.of(2), absent(5), request, absent(1), blob(line.object));
  return join(
    ANY_UETR,
    Uint8Array.of(KINDS[line.kind], 0),
    encode(codecs.Amount, line.amount),
    party(line.payer, line.payerName),
    party(line.payee, line.payeeName),
    words(line.endToEndId),
    words(line.remittance),
    line.request || line.object ? details : NOTHING,
  );
}

function padded(content: Uint8Array): Uint8Array {
  const framed = join(Uint8Array.of(content.length & 0xff, content.length >> 8), content);
  let size = BODY_BYTES_MIN;
  while (size < framed.length + TAG_BYTES) size *= 2;
  return join(framed, new Uint8Array(size - TAG_BYTES - framed.length));
}

/** LabeledExtract and LabeledExpand of a suite. */
function labeled(name: string, ...ids: number[]) {
  const suite = join(utf8(`HPKE-v1${name}`), ...ids.map((id) => Uint8Array.of(0, id)));
  return {
    extract: (label: string, input: Uint8Array, salt: Uint8Array = NOTHING) =>
      extract(sha256, join(suite, utf8(label), input), salt),
    expand: (key: Uint8Array, label: string, info: Uint8Array, length = 32) =>
      expand(sha256, key, join(Uint8Array.of(0, length), suite, utf8(label), info), length),
  };
}

function envelope(reader: Uint8Array, secret: Uint8Array, context: Uint8Array) {
  const [kem, hpke] = [labeled('KEM', 0x20), labeled('HPKE', 0x20, 1, 3)];
  const material = blake3(join(reader, blob(context), secret), { key: secret });
  const ephemeral = kem.expand(kem.extract('dkp_prk', material), 'sk', NOTHING);
  const encapsulated = x25519.getPublicKey(ephemeral);
  const agreed = kem.extract('eae_prk', x25519.getSharedSecret(ephemeral, reader));
  const key = hpke.extract('secret', NOTHING, kem.expand(agreed, 'shared_secret', join(encapsulated, reader)));
  const info = hpke.extract('info_hash', utf8('syndic sealed 1'));
  const schedule = join(Uint8Array.of(0), hpke.extract('psk_id_hash', NOTHING), info);
  const nonce = hpke.expand(key, 'base_nonce', schedule, 12);
  const cipher = chacha20poly1305(hpke.expand(key, 'key', schedule), nonce, context);
  return { reader, ciphertext: join(encapsulated, cipher.encrypt(secret)) };
}

/** `gift` is the key of the gift whose share is deposited. Without it, the line's payer makes the deposit. */
export function sealLine(chain: string, line: Line, readers: string[], gift?: string): DirectSealedLine {
  const source = gift ? encode(codecs.PublicKey, gift) : encode(codecs.AccountId, line.payer);
  const context = join(words(gift ? 'direct claim' : 'direct deposit'), fromHex(chain), source);
  const secret = randomBytes(32);
  const envelopes = [...new Set(readers)].sort().map((reader) => envelope(fromHex(reader), secret, context));
  return {
    note: { commitment: toHex(hash('syndic 2026 interbank note v1', secret)), envelopes },
    body: chacha20poly1305(secret, new Uint8Array(12), context).encrypt(padded(encodeLine(line))),
  };
}
