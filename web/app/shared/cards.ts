// Printed gift cards. The typed code derives the card's key, and the QR code is the gift link of that key.
import { type Api, hash, type Instruction, randomBytes } from '@syndic/sdk';
import { ledger } from './ledger.ts';
import { readGiftLink } from './links.ts';
import { ALPHABET, typedCharacters } from './redemption-code.ts';

export type Card = Api['Card'];

/** 120 bits: every member sees a card's public key, and has years to search for its code. */
const CODE_LENGTH = 24;

export const newCardCode = (): string =>
  Array.from(randomBytes(CODE_LENGTH), (byte) => ALPHABET.charAt(byte % 32))
    .join('')
    .replace(/(.{4})(?=.)/g, '$1-');

/** Printed cards depend on this derivation: never change it. */
export const cardSecretOf = (code: string): Uint8Array =>
  hash('syndic 2026 gift card code v1', new TextEncoder().encode(typedCharacters(code)));

export function readCardCode(text: string): Uint8Array | undefined {
  const characters = [...typedCharacters(text)];
  const isCode = characters.length === CODE_LENGTH && characters.every((each) => ALPHABET.includes(each));
  return isCode ? cardSecretOf(text) : undefined;
}

/** Reads a typed code or a scanned link. Bare hexadecimal digits are a wallet's redemption code instead. */
export function readCardSecret(text: string): Uint8Array | undefined {
  if (!/\/gift\b/i.test(text)) return readCardCode(text);
  const link = readGiftLink(text);
  return 'secret' in link ? link.secret : undefined;
}

export const findCard = (card: string, client = ledger): Promise<Card | undefined> =>
  client.find('/v1/cards/{card}', { path: { card } });

interface Purchase {
  code: string;
  by: string;
  amount: bigint;
  spend: bigint;
  sale: string;
}

export function payByCard({ card, from, asset, amount, is_link }: Card, purchase: Purchase): Instruction[] {
  const convert: Instruction = { type: 'Card', value: { type: 'Convert', card, from, asset, amount: BigInt(amount) } };
  return [...(is_link ? [convert] : []), { type: 'Card', value: { type: 'Pay', card, ...purchase } }];
}

/** The ledger refuses it if the card has changed since it was read. */
export const cancelCard = ({ card, left, is_link }: Card): Instruction =>
  is_link ? { type: 'GiftReturn', gift: card } : { type: 'Card', value: { type: 'Cancel', card, left: BigInt(left) } };
