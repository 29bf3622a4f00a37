/** Identifiers and commitments that are hashes of wire values. */

import { accountId } from './account-id.js';
import { hash, toHex } from './bytes.js';
import { type Codec, encode, fixed, text, tuple, u64 } from './codec.js';
import * as codecs from './generated/codecs.js';
import type { AgreementTerms, KeySet } from './generated/types.js';
import { account, payment } from './well-known.js';

const DERIVED_NUMBERS = 100_000_000_000_000_000n;

/** The hash of a value's encoding, in hexadecimal. */
export const digestOf = <T>(context: string, codec: Codec<T>, value: NoInfer<T>): string =>
  toHex(hash(context, encode(codec, value)));

export const singleKey = (publicKey: string): KeySet => ({ threshold: 1, keys: [{ key: publicKey, weight: 1 }] });

/** The account that a gift claim opens at an institution for a single key. */
export function derivedAccount(institution: string, publicKey: string): string {
  const digest = digestOf('syndic 2026 account of keys v1', codecs.KeySet, singleKey(publicKey));
  return accountId(institution, DERIVED_NUMBERS + (BigInt(`0x${digest.slice(0, 16)}`) % DERIVED_NUMBERS));
}

/** The commitment of a sealed bid. Keep the amount and the 32 random bytes of `salt`: the reveal needs both. */
export function sealBid(bid: { auction: string; by: string; amount: bigint; salt: Uint8Array }): string {
  const codec = tuple(payment, account, u64, fixed(32));
  return digestOf('syndic 2026 sealed bid v1', codec, [bid.auction, bid.by, bid.amount, bid.salt]);
}

export const agreementId = (terms: AgreementTerms): string =>
  digestOf('syndic 2026 name v1', tuple(text(16), codecs.AgreementTerms), ['agreement', terms]);
