/**
 * The open note that carries a payment's details on a private ledger: see docs/reference/sealed-formats.md. It is not
 * encrypted, so it must never reach the shared ledger.
 */

import { fromHex, utf8 } from '../bytes.js';
import type { Instruction } from '../generated/types.js';

/** The commitment of an open note, and the reader of its envelopes. */
export const OPEN_NOTE = /* @__PURE__ */ '00'.repeat(32);

const ENVELOPE_BYTES = 2048;
const ENVELOPES = 4;

const pieces = (bytes: Uint8Array, size: number): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => bytes.slice(index * size, (index + 1) * size));

/** The notes that hold a JSON value; none for an empty object. Those of a payment follow its transfer. */
export function openNotes(payer: string, payee: string, content: object): Instruction[] {
  const json = JSON.stringify(content);
  return pieces(utf8(json === '{}' ? '' : json), ENVELOPES * ENVELOPE_BYTES).map((part) => {
    const envelopes = pieces(part, ENVELOPE_BYTES).map((ciphertext) => ({ reader: fromHex(OPEN_NOTE), ciphertext }));
    return { type: 'Sealed', value: { type: 'Attach', payer, payee, note: { commitment: OPEN_NOTE, envelopes } } };
  });
}
