/** The part of the SDK that needs Node.js. */

import { Agent, request } from 'node:https';
import { Readable } from 'node:stream';
import type { SecureContextOptions } from 'node:tls';
import type { Fetch } from './transport.js';

export { loadKeyFile } from './keys/load-key-file.js';

/** Contents in PEM form. `ca` replaces the default certificate authorities. `cert` and `key` identify the client. */
export type TlsOptions = Pick<SecureContextOptions, 'ca' | 'cert' | 'key' | 'passphrase'>;

/** Nodes close a connection that is idle for 30 s, so the client must close it first. */
const IDLE_TIMEOUT = 20_000;

/** A `fetch` for `ClientOptions` that uses a private certificate authority or a client certificate. */
export function tlsFetch(tls: TlsOptions): Fetch {
  const agent = new Agent({ ...tls, keepAlive: true, timeout: IDLE_TIMEOUT });
  return (url, init) => {
    if (!url.startsWith('https:')) return fetch(url, init);
    return new Promise((resolve, reject) => {
      const headers = { 'user-agent': 'syndic-sdk-typescript', ...Object.fromEntries(new Headers(init.headers)) };
      const outgoing = request(url, { agent, method: init.method, headers, signal: init.signal ?? undefined });
      outgoing.on('error', reject);
      outgoing.on('response', (incoming) => {
        try {
          const fields = Object.entries(incoming.headers).map(([name, value]): [string, string] => [
            name,
            String(value),
          ]);
          const body = Readable.toWeb(incoming) as ReadableStream<Uint8Array>;
          resolve(new Response(body, { status: incoming.statusCode ?? 0, headers: fields }));
        } catch (error) {
          // `Response` refuses a body with some status codes, which no node sends.
          outgoing.destroy();
          reject(new Error(`unexpected HTTP status ${String(incoming.statusCode)}`, { cause: error }));
        }
      });
      outgoing.end(init.body ?? undefined);
    });
  };
}
