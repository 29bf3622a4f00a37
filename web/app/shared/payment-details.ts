// The open note that carries a payment's details on a private ledger. It is not encrypted, so it must never reach the
// shared ledger.
import { type Api, fromHex, type Instruction } from '@syndic/sdk';

export interface PaymentDetails {
  payer_name?: string | undefined;
  payee_name?: string | undefined;
  /** The payee's payment request. */
  request?: string | undefined;
}

const OPEN = '00'.repeat(32);
const ENVELOPE_BYTES = 2048;
const ENVELOPES = 4;

const pieces = (bytes: Uint8Array, size: number): Uint8Array[] =>
  Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) => bytes.slice(index * size, (index + 1) * size));

/** The notes that hold a JSON value. Those of a payment follow its transfer. */
export function openNotes(payer: string, payee: string, content: PaymentDetails | unknown[]): Instruction[] {
  const json = JSON.stringify(content);
  return pieces(new TextEncoder().encode(json === '{}' ? '' : json), ENVELOPES * ENVELOPE_BYTES).map((part) => {
    const envelopes = pieces(part, ENVELOPE_BYTES).map((ciphertext) => ({ reader: fromHex(OPEN), ciphertext }));
    return { type: 'Sealed', value: { type: 'Attach', payer, payee, note: { commitment: OPEN, envelopes } } };
  });
}

/** The other party's name. Any customer can attach a note, so ask only about a booking with a proxy account. */
export function nameInNote({ sealed, direction }: Api['Booking']): string | undefined {
  if (sealed?.commitment !== OPEN) return undefined;
  try {
    const json = new TextDecoder().decode(fromHex(sealed.envelopes.map(({ ciphertext }) => ciphertext).join('')));
    const name = (JSON.parse(json) as Record<string, unknown>)[direction === 'credit' ? 'payer_name' : 'payee_name'];
    return typeof name === 'string' ? name : undefined;
  } catch {
    return undefined;
  }
}
