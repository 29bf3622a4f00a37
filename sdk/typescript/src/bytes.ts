import { blake3 } from '@noble/hashes/blake3.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { InputError } from './errors.js';

export const toHex = (bytes: Uint8Array): string => bytesToHex(bytes);

export function fromHex(text: string): Uint8Array<ArrayBuffer> {
  try {
    return new Uint8Array(hexToBytes(text));
  } catch {
    throw new InputError('hex', 'expected pairs of hexadecimal digits');
  }
}

export const utf8 = (text: string): Uint8Array<ArrayBuffer> => new TextEncoder().encode(text);

export const randomBytes = (length: number): Uint8Array<ArrayBuffer> => crypto.getRandomValues(new Uint8Array(length));

/** BLAKE3 in key derivation mode. The wire format lists the context of each use. */
export const hash = (context: string, bytes: Uint8Array): Uint8Array => blake3(bytes, { context: utf8(context) });
