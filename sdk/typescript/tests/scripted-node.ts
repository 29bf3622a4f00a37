/** A `fetch` that gives answers which a real node does not give on demand. Real nodes are in tests/integration. */

import * as sdk from '../src/index.js';

export const [ALICE, BOB] = ['AB11-1001', 'CD23-2002'];
export const NODE_TIME = 1_700_000_000_000;

export interface Request {
  url: URL;
  /** Only for a submission. */
  transaction: sdk.Transaction | undefined;
  id: string | undefined;
  body: RequestInit['body'];
}

export const problem = (status: number, code: string, refusal?: object): Response =>
  Response.json({ status, code, detail: code, refusal }, { status });

/** It knows its status, its gateway if any, and the asset DEM, and asks `answer` for everything else. */
export function scriptedClient(
  answer: (request: Request) => object,
  nodes = ['http://node.test'],
  gateway?: object,
): { client: sdk.TaskClient; submitted: sdk.Transaction[] } {
  const submitted: sdk.Transaction[] = [];
  const times = { node_time: String(NODE_TIME), block_time: String(NODE_TIME - 500) };
  const known: Partial<Record<string, object>> = {
    '/v1/status': { chain: '00'.repeat(32), ...times, protocol: { in_force: 4 } },
    '/v1/assets/DEM': { asset: 'DEM', decimals: 2 },
  };
  const fetch: sdk.Fetch = (text, { body }) => {
    const url = new URL(text);
    if (url.pathname === '/v1/gateway') {
      return Promise.resolve(gateway ? Response.json(gateway) : problem(404, 'not-found'));
    }
    const transaction = body instanceof Uint8Array ? sdk.decodeTransaction({ hex: sdk.toHex(body) }) : undefined;
    if (transaction) submitted.push(transaction);
    const found =
      known[url.pathname] ?? answer({ url, transaction, id: transaction && sdk.transactionId(transaction), body });
    return Promise.resolve(found instanceof Response ? found : Response.json(found));
  };
  return { client: new sdk.TaskClient({ nodes, fetch }), submitted };
}
