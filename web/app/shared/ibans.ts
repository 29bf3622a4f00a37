// IBAN ids: the account ids of IBANs that only their own bank can resolve. See api/schema/src/addressing.rs.
import { text, tuple } from '../../../sdk/typescript/src/codec.ts';
import { digestOf } from '../../../sdk/typescript/src/identifiers.ts';

const FIRST_NUMBER = 10n ** 19n;
const IBAN = /^[A-Z]{2}\d\d[A-Z\d]{11,30}$/;

/** A text without spaces and in capitals, if it has the form of an IBAN. */
export const ibanIn = (typed: string): string | undefined => IBAN.exec(typed.replace(/\s/g, '').toUpperCase())?.[0];

/** The IBAN that must travel with a payment: the one that was typed, if the payee's id is derived from it. */
export function carriedIban(payee: string, typed: string): string | undefined {
  const iban = ibanIn(typed);
  if (!iban) return undefined;
  const digest = digestOf('syndic 2026 name v1', tuple(text(5), text(34)), ['alias', iban]);
  return payee.endsWith(`-${FIRST_NUMBER + BigInt(`0x${digest.slice(0, 16)}`)}`) ? iban : undefined;
}
