/** The line that a deposit or a message carries to another bank: see docs/reference/interbank-formats.md. */

import { concatBytes } from '@noble/hashes/utils.js';
import { hash } from '../bytes.js';
import { bytes, encode, option, text, u64 } from '../codec.js';
import { account, payment } from '../well-known.js';

const KINDS = { payment: 0, enquiry: 2, pull: 3 };
const DETAILS_VERSION = 2;
const IBAN_VERSION = 3;
const OBJECT_BYTES_MAX = 8192;

export interface InterbankLine {
  kind: keyof typeof KINDS;
  amount: bigint;
  payer: string;
  payerName?: string | undefined;
  payee: string;
  payeeName?: string | undefined;
  /** Only if `payee` is derived from it. */
  payeeIban?: string | undefined;
  endToEndId?: string | undefined;
  remittance?: string | undefined;
  /** The payment request that it pays, on the payee's ledger. */
  request?: string | undefined;
  /** The content of a pull. */
  object?: Uint8Array | undefined;
}

/** The ledger gives a line its UETR. Every client seals the same placeholder, so that a repeat has the same bytes. */
function placeholderUetr(kind: InterbankLine['kind']): Uint8Array {
  const digest =
    kind === 'pull'
      ? hash('syndic 2026 interbank return uetr v1', new Uint8Array(16))
      : hash('syndic 2026 interbank uetr v1', new Uint8Array(33));
  // The version and the variant of a random UUID.
  const [version = 0, , variant = 0] = digest.subarray(6);
  digest[6] = (version & 0x0f) | 0x40;
  digest[8] = (variant & 0x3f) | 0x80;
  return digest.subarray(0, 16);
}

/** So many empty texts, or absent values. */
const absent = (fields: number): Uint8Array => new Uint8Array(fields);

/** A line can become an ISO 20022 message, and XML forbids two characters that the ledger allows. */
const words = (value = ''): Uint8Array => encode(text(560), value.replace(/[\ufffe\uffff]/g, '\ufffd'));

const party = (id: string, name: string | undefined): Uint8Array =>
  concatBytes(encode(account, id), words(name), absent(6));

function details({ request, object, payeeIban }: InterbankLine): Uint8Array {
  if (!request && !object && !payeeIban) return absent(0);
  const content = encode(bytes(OBJECT_BYTES_MAX), object ?? absent(0));
  const fields = concatBytes(absent(5), encode(option(payment), request), absent(1), content);
  return payeeIban
    ? concatBytes(Uint8Array.of(IBAN_VERSION), fields, encode(text(34), payeeIban))
    : concatBytes(Uint8Array.of(DETAILS_VERSION), fields);
}

export const encodeLine = (line: InterbankLine): Uint8Array =>
  concatBytes(
    placeholderUetr(line.kind),
    Uint8Array.of(KINDS[line.kind], 0),
    encode(u64, line.amount),
    party(line.payer, line.payerName),
    party(line.payee, line.payeeName),
    words(line.endToEndId),
    words(line.remittance),
    details(line),
  );
