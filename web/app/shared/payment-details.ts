// The open note that carries a payment's details on a private ledger. It is not encrypted, so it must never reach the
// shared ledger.
import { type Api, fromHex, type Instruction, OPEN_NOTE, openNotes as notesOf } from '@syndic/sdk';

export interface PaymentDetails {
  payer_name?: string | undefined;
  payee_name?: string | undefined;
  /** Only if the payee's account id is derived from it. */
  payee_iban?: string | undefined;
  /** The payee's payment request. */
  request?: string | undefined;
}

/** The notes that hold a JSON value. Those of a payment follow its transfer. */
export const openNotes: (payer: string, payee: string, content: PaymentDetails | unknown[]) => Instruction[] = notesOf;

/** The other party's name. Any customer can attach a note, so ask only about a booking with a proxy account. */
export const nameInNote = (booking: Api['Booking']): string | undefined => partyInNote(booking, 'name');

/** The other party's IBAN, which a note has only if the account id is derived from it. */
export const ibanInNote = (booking: Api['Booking']): string | undefined => partyInNote(booking, 'iban');

function partyInNote({ sealed, direction }: Api['Booking'], field: 'name' | 'iban'): string | undefined {
  if (sealed?.commitment !== OPEN_NOTE) return undefined;
  try {
    const json = new TextDecoder().decode(fromHex(sealed.envelopes.map(({ ciphertext }) => ciphertext).join('')));
    const party = direction === 'credit' ? 'payer' : 'payee';
    const text = (JSON.parse(json) as Record<string, unknown>)[`${party}_${field}`];
    return typeof text === 'string' ? text : undefined;
  } catch {
    return undefined;
  }
}
