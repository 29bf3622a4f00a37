import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { ALICE, BOB, problem, scriptedClient } from './scripted-node.js';

const signer = await sdk.generateSigner();
const fields = { from: ALICE, to: BOB, asset: 'DEM', amount: 1n };

test('an endless response is cut off, and an endless error sooner', async () => {
  for (const [status, mebibytes] of [
    [200, 32],
    [400, 1],
  ] as const) {
    const counts: { sent: number }[] = [];
    const { client } = scriptedClient(() => {
      const count = { sent: 0 };
      counts.push(count);
      const pull = (controller: ReadableStreamDefaultController): void => {
        if (++count.sent > 40) controller.close();
        else controller.enqueue(new Uint8Array(1 << 20).fill(32));
      };
      return new Response(new ReadableStream({ pull }, { highWaterMark: 0 }), { status });
    });
    await assert.rejects(client.get('/v1/assets'), { name: 'ConnectionError' });
    assert.deepEqual(new Set(counts.map(({ sent }) => sent)), new Set([mebibytes + 1]));
  }
});

test('a response about something else is an error', async () => {
  const { client } = scriptedClient(() => ({
    account: BOB,
    balances: [],
    bookings: [{ account: BOB }],
    transactions: [],
    blocks: [],
    assets: [],
    next: 'A',
  }));
  const pages = client.list('/v1/assets', 'assets');
  await Promise.all([
    assert.rejects(client.balance(ALICE, 'DEM'), /another account/),
    assert.rejects(client.get('/v1/bookings', { query: { account: ALICE } }), /another account/),
    assert.rejects(client.get('/v1/assets/{asset}', { path: { asset: 'PTS' } }), /another asset/),
    assert.rejects(client.post('/v1/transactions/query', { ids: ['00'] }), /0 results for 1 ids/),
    assert.rejects(pages.next(), /would repeat/),
  ]);
});

test('the balance of an asset that does not exist is an error', async () => {
  const { client } = scriptedClient(({ url }) =>
    url.pathname.endsWith('/balances') ? { account: ALICE, balances: [] } : problem(404, 'not-found'),
  );
  assert.deepEqual(await client.balance(ALICE, 'DEM'), { available: 0n, held: 0n });
  await assert.rejects(client.balance(ALICE, 'DME'), { code: 'not-found' });
});

test('a submission ends with the hint once every node has said that it lacks the history', async () => {
  const answer = { state: 'unknown', missing_through: '90', hint: 'ask an archive node' };
  const { client, submitted } = scriptedClient(({ id }) => ({ id, ...answer }), ['http://a.test', 'http://b.test']);
  const signed = await client.sign([sdk.transfer(fields)], [signer]);
  assert.deepEqual(await client.resubmit(signed), { state: 'unknown', id: signed.id, reason: answer.hint });
  assert.equal(submitted.length, 2);
});

test('a misplaced idempotency field is an error, and other extra fields are not', async () => {
  const { client, submitted } = scriptedClient(({ id }) => ({ id, state: 'applied' }));
  const payment = sdk.transfer({ ...fields, ...{ note: 'ignored' } });
  const signed = await client.sign([payment], [signer]);
  for (const extra of [{ idempotencyKey: 'k' }, { idempotency_key: 'k' }, { run: 'r' }, { orderId: '1' }] as object[]) {
    assert.throws(() => sdk.transfer({ ...fields, ...extra }), /has no effect/);
    await assert.rejects(client.send([{ ...payment, ...extra }], [signer]), /has no effect/);
    await assert.rejects(client.send([payment], [signer], extra), { name: 'InputError' });
    await assert.rejects(client.submit(signed, extra), /has no effect/);
  }
  assert.equal(submitted.length, 0);
  const shared = { idempotencyKey: { by: ALICE, key: 'k' }, patience: 60_000 };
  assert.equal((await client.submit(await client.sign([payment], [signer], shared), shared)).state, 'applied');
});

test("signing reads the node's time again after 10 s, and outlasts a short outage", async ({ mock }) => {
  let [localTime, nodeTime, isDown] = [1000, 5_000_000, false];
  mock.method(Date, 'now', () => localTime);
  const fetch = (): Promise<Response> =>
    Promise.resolve(isDown ? problem(503, 'not-ready') : Response.json({ node_time: String(nodeTime) }));
  const client = new sdk.Client({ nodes: ['http://node.test'], fetch });
  assert.equal(await client.now(), 5_000_000);
  [localTime, nodeTime] = [11_000, 9_000_000];
  assert.equal(await client.now(), 9_000_000);
  [localTime, isDown] = [31_000, true];
  assert.equal(await client.now(), 9_020_000);
  localTime = 71_000;
  await assert.rejects(client.now(), { code: 'not-ready' });
});

test('leaving an event stream closes it, even if fetch ignores its signal', async () => {
  let isCancelled = false;
  const body = new ReadableStream<Uint8Array>({
    start: (stream) => {
      stream.enqueue(new TextEncoder().encode('data: {"cursor":"1:0"}\n\n'));
    },
    cancel: () => void (isCancelled = true),
  });
  const fetch = () => Promise.resolve(new Response(body, { headers: { 'Syndic-Chain': 'chain' } }));
  for await (const { cursor } of new sdk.Client({ nodes: ['http://127.0.0.1'], fetch }).events()) {
    assert.equal(cursor, '1:0');
    break;
  }
  assert.ok(isCancelled);
});
