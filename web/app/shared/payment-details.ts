// The open note that carries a payment's details on a private ledger. It is not encrypted, so it must never reach the
// shared ledger.
import { type Api, fromHex, type Instruction, OPEN_NOTE, openNotes as notesOf } from '@syndic/sdk';

export interface PaymentDetails {
  payer_name?: string | undefined;
  payee_name?: string | undefined;
  /** The payee's payment request. */
  request?: string | undefined;
}

/** The notes that hold a JSON value. Those of a payment follow its transfer. */
export const openNotes: (payer: string, payee: string, content: PaymentDetails | unknown[]) => Instruction[] = notesOf;

/** The other party's name. Any customer can attach a note, so ask only about a booking with a proxy account. */
export function nameInNote({ sealed, direction }: Api['Booking']): string | undefined {
  if (sealed?.commitment !== OPEN_NOTE) return undefined;
  try {
    const json = new TextDecoder().decode(fromHex(sealed.envelopes.map(({ ciphertext }) => ciphertext).join('')));
    const name = (JSON.parse(json) as Record<string, unknown>)[direction === 'credit' ? 'payer_name' : 'payee_name'];
    return typeof name === 'string' ? name : undefined;
  } catch {
    return undefined;
  }
}
