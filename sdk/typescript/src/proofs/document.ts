/** The JSON of proof, checkpoint and genesis files. */

import { messageOf } from '../errors.js';
import { ProofError, fail } from './error.js';

export type JsonObject = Record<string, unknown>;

/** A file's text, or its bytes in UTF-8 or in UTF-16 with a byte order mark. */
export type FileContent = string | Uint8Array;

export const isObject = (value: unknown): value is JsonObject => typeof value === 'object' && value !== null;

/** Reports any error from reading a file as a `ProofError`. */
export function reading<T>(kind: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ProofError ? error : new ProofError('format', `invalid ${kind}: ${messageOf(error)}`);
  }
}

function textOf(file: FileContent): string {
  if (typeof file === 'string') return file.replace(/^\ufeff/, '');
  const encoding = file[0] === 0xff ? 'utf-16le' : file[0] === 0xfe ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: true }).decode(file);
}

function countFields(value: unknown): number {
  if (!isObject(value)) return 0;
  const own = Array.isArray(value) ? 0 : 1;
  return Object.values(value).reduce<number>((count, child) => count + own + countFields(child), 0);
}

/** Parses a JSON object. A repeated field is an error, because a person and a program may read different copies. */
export function parseDocument(file: FileContent): JsonObject {
  const text = textOf(file);
  const document: unknown = JSON.parse(text);
  if (!isObject(document)) fail('format', 'expected a JSON object');
  const colons = text.replace(/\\./g, '').replace(/"[^"]*"|[^:"]+/g, '').length;
  if (colons !== countFields(document)) fail('changed', 'the file repeats a field');
  return document;
}

/** Requires the same JSON value. A field whose expected value is `undefined` must be missing. */
export function requireSame(found: unknown, expected: unknown, path = ''): void {
  if (isObject(found) && isObject(expected) && Array.isArray(found) === Array.isArray(expected)) {
    const [foundFields, expectedFields] = [new Map(Object.entries(found)), new Map(Object.entries(expected))];
    for (const name of new Set([...expectedFields.keys(), ...foundFields.keys()])) {
      requireSame(foundFields.get(name), expectedFields.get(name), path === '' ? name : `${path}.${name}`);
    }
  } else if (found !== expected) {
    fail('changed', `the file was changed: the field ${JSON.stringify(path.slice(0, 100))} differs from its bytes`);
  }
}
