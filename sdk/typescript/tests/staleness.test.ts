import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { ALICE, problem } from './scripted-node.js';

const nodes = ['http://a.test', 'http://b.test'];
const CUT_OFF = { 'Syndic-Cut-Off': 'true' };

function clientOf(answer: (isFirst: boolean, path: string) => Response, reasons: string[] = []): sdk.TaskClient {
  const fetch: sdk.Fetch = (url) => Promise.resolve(answer(url.includes('//a.'), new URL(url).pathname));
  return new sdk.TaskClient({ nodes, fetch, onStale: (_, reason) => reasons.push(reason) });
}

test('a read leaves a cut-off node, even after an unmarked 404', async () => {
  for (const isAbsent of [false, true]) {
    const client = clientOf((isFirst, path) => {
      if (isFirst && isAbsent && path !== '/v1/status') return problem(404, 'not-found');
      return Response.json({ asset: 'DEM', name: isFirst ? 'old' : 'new' }, { headers: isFirst ? CUT_OFF : {} });
    });
    assert.equal((await client.find('/v1/assets/{asset}', { path: { asset: 'DEM' } }))?.name, 'new');
  }
});

test('without a current node, a read reports its stale answer and a task fails', async () => {
  const reasons: string[] = [];
  const body = { asset: 'DEM', decimals: 2, bookings: [] };
  const client = clientOf(() => Response.json(body, { headers: { 'Syndic-Stale': 'halted' } }), reasons);
  assert.deepEqual((await client.get('/v1/bookings')).bookings, []);
  assert.deepEqual(reasons, ['halted']);
  await assert.rejects(client.currentOnly().get('/v1/bookings'), { code: 'not-ready' });
  await assert.rejects(client.statement({ account: ALICE, asset: 'DEM' }), { code: 'not-ready' });
});

test('a stream leaves a cut-off node that still sends keep-alives', async () => {
  const client = clientOf((isFirst, path) => {
    if (path === '/v1/status') return Response.json({}, { headers: CUT_OFF });
    const start = (controller: ReadableStreamDefaultController): void => {
      controller.enqueue(new TextEncoder().encode(isFirst ? ':\n\n' : 'data: {"cursor":"5:0"}\n\n'));
    };
    return new Response(new ReadableStream({ start }), { headers: { 'Syndic-Chain': '00' } });
  });
  const events = client.events()[Symbol.asyncIterator]();
  assert.equal((await events.next()).value?.cursor, '5:0');
  await events.return();
});
