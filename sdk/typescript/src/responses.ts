/** Reads a node's response within a size limit, and checks that it answers the request. */

import type { Values } from './api.js';

export const BODY_BYTES_MAX = 32 << 20;
export const ERROR_BYTES_MAX = 1 << 20;

/** The fields of a response, or of each of its `bookings`, that repeat a parameter of the request. */
const SUBJECTS: Partial<Record<string, readonly string[]>> = {
  '/v1/accounts/{account}': ['account'],
  '/v1/accounts/{account}/balances': ['account'],
  '/v1/assets/{asset}': ['asset'],
  '/v1/bookings': ['account', 'asset'],
  '/v1/holds/lookup': ['payer', 'payee', 'reference'],
  '/v1/shown/{code}': ['code'],
  '/v1/transactions/{id}': ['id'],
};

/** The list in a query's body, and the list in its response that has one result for each entry. */
const LISTS: Partial<Record<string, readonly [string, string]>> = {
  '/v1/locations/query': ['payees', 'payees'],
  '/v1/payment-checks': ['payments', 'checks'],
  '/v1/payment-checks/keys': ['keys', 'checks'],
  '/v1/payment-identities': ['rows', 'rows'],
  '/v1/transactions/query': ['ids', 'transactions'],
};

type Fields = Partial<Record<string, unknown>>;

/** Parses a JSON body. The limit counts bytes after decompression. */
export async function readJson(response: Response, bytesMax: number, signal: AbortSignal): Promise<unknown> {
  // Some replacements of `fetch`, such as React Native's, have no web streams.
  if (typeof response.body?.getReader !== 'function') return response.json();
  const chunks = readerOf(response.body, signal);
  const decoder = new TextDecoder();
  for (let text = '', bytes = 0; ;) {
    const { done, value } = await chunks.read();
    if (done) return JSON.parse(text + decoder.decode());
    bytes += value.length;
    if (bytes > bytesMax) {
      await chunks.cancel();
      throw new Error(`the response exceeds ${bytesMax >> 20} MiB`);
    }
    text += decoder.decode(value, { stream: true });
  }
}

/** A reader that ends with the signal, even if the `fetch` in use does not obey it after the headers. */
export function readerOf<T>(body: ReadableStream<T>, signal: AbortSignal): ReadableStreamDefaultReader<T> {
  const reader = body.getReader();
  const cancel = (): void => void reader.cancel().catch(() => undefined);
  if (signal.aborted) cancel();
  else signal.addEventListener('abort', cancel, { once: true });
  return reader;
}

/** Nodes accept identifiers in either case, and keys without their prefix. */
const canonical = (value: unknown): string =>
  String(value)
    .toLowerCase()
    .replace(/^ed25519:|\s/g, '');

/** Why the response to a `GET` is about something else than the request, or `undefined`. */
export function otherSubject(template: string, asked: Values, body: Fields): string | undefined {
  const subjects = template === '/v1/bookings' ? body['bookings'] : [body];
  if (!Array.isArray(subjects)) return 'the response has no bookings';
  const name = SUBJECTS[template]?.find(
    (each) =>
      asked[each] !== undefined &&
      subjects.some((subject: Fields | null) => canonical(subject?.[each]) !== canonical(asked[each])),
  );
  return name && `the response is about another ${name} than ${String(asked[name])}`;
}

/** Why the response to a `POST` has too few or too many results, or `undefined`. */
export function otherCount(path: string, asked: Fields, body: Fields): string | undefined {
  const [sent, received] = LISTS[path] ?? [];
  if (sent === undefined || received === undefined) return undefined;
  const length = (list: unknown): number => (Array.isArray(list) ? list.length : 0);
  const [expected, found] = [length(asked[sent]), length(body[received])];
  return expected === found ? undefined : `the response has ${found} results for ${expected} ${sent}`;
}
