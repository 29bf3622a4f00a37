// A booking with what the node has opened of its sealed line.
import type { Api } from '@syndic/sdk';

const SEALED_TEXT = 'sealed ';

/** Puts a customer's account and texts in place of its bank's settlement account. No proof covers them. */
export function withUnsealed(booking: Api['Booking']): Api['Booking'] {
  const { unsealed, end_to_end_id: id, remittance, ...rest } = booking;
  if (!unsealed) return booking;
  // A deposit's public id may be blinded, and its public text is only a hash.
  const reference = booking.direction === 'debit' ? (unsealed.end_to_end_id ?? id) : (id ?? unsealed.end_to_end_id);
  const text = unsealed.remittance ?? (remittance?.startsWith(SEALED_TEXT) ? undefined : remittance);
  return {
    ...rest,
    unsealed,
    counterparty: unsealed.iban ?? unsealed.counterparty,
    ...(reference !== undefined && { end_to_end_id: reference }),
    ...(text !== undefined && { remittance: text }),
  };
}

/** That customer's name and IBAN or account. */
export const unsealedParty = ({ unsealed }: Api['Booking']): string | undefined =>
  unsealed && [unsealed.name, unsealed.iban ?? unsealed.counterparty].filter(Boolean).join(' · ');
