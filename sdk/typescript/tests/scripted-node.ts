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

/** The answers of a node that applies the banking rules, by path. */
export type Rules = Partial<Record<string, (request: Request) => object>>;

/** What a node of release 0.4.0 answers. */
const WITHOUT_RULES: Rules = {
  '/v1/reviews': () => problem(404, 'not-found'),
  '/v1/locations/query': () => problem(405, 'malformed'),
};

export const encodedInstructions = (transaction: sdk.Transaction | undefined): string[] =>
  transaction?.instructions.map((each) => sdk.toHex(sdk.encode(sdk.codecs.Instruction, each))) ?? [];

export const bodyOf = ({ body }: Request): unknown => JSON.parse(body as string);

/** It knows its status, its gateway if any, the asset DEM and `rules`, and asks `answer` for everything else. */
export function scriptedClient(
  answer: (request: Request) => object,
  nodes = ['http://node.test'],
  gateway?: object,
  rules = WITHOUT_RULES,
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
    const request = { url, transaction, id: transaction && sdk.transactionId(transaction), body };
    const found = rules[url.pathname]?.(request) ?? known[url.pathname] ?? answer(request);
    return Promise.resolve(found instanceof Response ? found : Response.json(found));
  };
  return { client: new sdk.TaskClient({ nodes, fetch }), submitted };
}
