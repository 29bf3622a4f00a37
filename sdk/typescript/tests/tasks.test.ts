import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { payoutTree } from '../src/tasks/payout-tree.js';
import { shortKey } from '../src/tasks/task.js';
import { ALICE, BOB, NODE_TIME, type Request, problem, scriptedClient } from './scripted-node.js';

const signers = await sdk.generateSigner();
const payment = { payer: ALICE, payee: BOB, asset: 'DEM', amount: '9.00', signers, idempotencyKey: 'order-7' };
const FIRST = 'ab'.repeat(32);
const applied = ({ id }: Request): object => ({ id, state: 'applied', height: '5' });

test("a hold has the specification's fingerprint, and the node's time", async () => {
  const { client, submitted } = scriptedClient(applied);
  const result = await client.hold({ ...payment, reference: 'R-7' });
  assert.deepEqual([result.requireDone().outcome, result.height], ['done', '5']);
  const key = 'e544eec3e6767e0f0474fb0f8fb64ee531e17ec2ee8d91086690214acf2a3af7';
  assert.deepEqual(submitted[0]?.instructions[1], sdk.idempotencyKey({ by: ALICE, key }));
  assert.equal(submitted[0].validUntil, BigInt(NODE_TIME + 300_000));
  assert.equal(shortKey('123e4567-e89b-12d3-a456-426614174000'), '9c2815b3ccba36daaacfcd2c0a1d5e7f');
});

test('bad arguments are errors, and nothing is sent', async () => {
  const { client, submitted } = scriptedClient(applied);
  const wrong: [object, RegExp][] = [
    [{ idempotency_key: 'k' }, /unknown option idempotency_key/],
    [{ idempotencyKey: undefined }, /idempotencyKey is required/],
    ...['', 'x'.repeat(65), 'a\n', 7].map((idempotencyKey): [object, RegExp] => [{ idempotencyKey }, /1 to 64 bytes/]),
    ...[12.5, 12n, '0.00', '-1', '1,50', '1e3', ' 1'].map((amount): [object, RegExp] => [{ amount }, /above zero/]),
    [{ amount: '1.001' }, /2 decimal places/],
    ...[30, {}, { second: 1 }, { days: -1 }, { days: '1' }].map((timeout): [object, RegExp] => [
      { timeout },
      /^timeout: /,
    ]),
    [{ signers: [] }, /expected a signer/],
  ];
  for (const [change, message] of wrong) {
    await assert.rejects(client.pay({ ...payment, ...change }), { name: 'InputError', message });
  }
  assert.equal(submitted.length, 0);
  for (const amount of ['100', '100.', '100.0', '100.0000'])
    await client.pay({ ...payment, amount }).catch(() => undefined);
  const expected = sdk.transfer({ from: ALICE, to: BOB, asset: 'DEM', amount: 10_000n });
  assert.deepEqual(
    submitted.map(({ instructions }) => instructions[1]),
    [expected, expected, expected],
  );
});

test('each refusal has its outcome', async () => {
  const cases: [object, 'pay' | 'hold', sdk.TaskOutcome, boolean][] = [
    [{ code: 'idempotency_key_repeated' }, 'pay', 'already_done', true],
    [{ code: 'idempotency_key_conflict', instruction: 1 }, 'hold', 'already_done', true],
    [{ code: 'idempotency_key_conflict', instruction: 0 }, 'hold', 'key_conflict', true],
    [{ code: 'idempotency_key_conflict', instruction: 1 }, 'pay', 'key_conflict', true],
    [{ code: 'order_repeated', differs: [] }, 'pay', 'already_done', true],
    [{ code: 'order_repeated' }, 'pay', 'already_done', false],
    [{ code: 'order_repeated', differs: ['amount'] }, 'pay', 'key_conflict', true],
  ];
  for (const [refusal, task, outcome, detailsKnown] of cases) {
    const { client } = scriptedClient(() => problem(422, 'refused', { ...refusal, payment_transaction: FIRST }));
    const result = await (task === 'pay' ? client.pay(payment) : client.hold({ ...payment, reference: 'R' }));
    assert.deepEqual([result.outcome, result.detailsKnown, result.transaction], [outcome, detailsKnown, FIRST]);
  }
  const short = await scriptedClient(() => problem(422, 'refused', { code: 'short' })).client.pay(payment);
  assert.deepEqual([short.outcome, short.code, short.transaction], ['refused', 'short', undefined]);
  assert.throws(() => short.requireDone(), { name: 'TaskError', result: short });
  assert.equal((await scriptedClient(() => problem(400, 'malformed')).client.pay(payment)).code, 'malformed');
  await assert.rejects(scriptedClient(() => problem(401, 'unauthenticated')).client.pay(payment), { status: 401 });
});

test('an answer about another transaction leaves the outcome unknown, and aborting rejects', async () => {
  const { client } = scriptedClient(() => ({ id: FIRST, state: 'applied' }));
  assert.equal((await client.pay({ ...payment, timeout: { milliseconds: 50 } })).outcome, 'unknown');
  const controller = new AbortController();
  const aborting = scriptedClient(({ id }) => {
    controller.abort();
    return { id, state: 'unknown' };
  });
  await assert.rejects(aborting.client.pay({ ...payment, signal: controller.signal }), { name: 'AbortError' });
});

const list = (count: number): sdk.PayOutRequest => ({
  payer: ALICE,
  asset: 'DEM',
  signers,
  idempotencyKey: 'wages',
  lines: Array.from({ length: count }, (_, index) => ({ id: String(index), payee: BOB, amount: '1' })),
});

test('a payout has the root that the Python SDK computes', () => {
  const lines = list(130).lines.map(({ id }) => ({
    payer: ALICE,
    payee: BOB,
    asset: 'DEM',
    amount: 100n,
    order: { run: 'wages', id },
  }));
  const { root, paths } = payoutTree(new Uint8Array(16), lines);
  assert.equal(root, 'f233a48858507992986370871c5b39f1b7396f56cf1cb3dda48bbe699a1f4757');
  assert.deepEqual(
    paths.map(({ siblings }) => siblings.length),
    [2, 2, 1],
  );
});

test('a payout on a node without key checks reports each line, and stops at a chunk that fails', async () => {
  const refusedLine = (instruction: number, failure: object): object => ({
    instruction,
    detail: { kind: 'payout-line-refused', failure },
  });
  const events = [
    refusedLine(2, { code: 'order_repeated', payment_transaction: FIRST }),
    refusedLine(3, { code: 'short' }),
  ];
  const { client, submitted } = scriptedClient((request): object => {
    if (!request.id) return problem(404, 'not-found');
    return submitted.length < 3 ? { ...applied(request), events } : problem(403, 'not-allowed');
  });
  const { outcome, lines } = await client.payOut(list(130));
  const summary = [0, 1, 2, 62, 63, 129].map((index) => lines[index]?.outcome);
  assert.deepEqual([outcome, ...summary], ['unknown', 'done', 'already_done', 'refused', 'done', 'unknown', 'unknown']);
  assert.deepEqual([lines[1]?.detailsKnown, lines[1]?.transaction, lines[129]?.id], [false, FIRST, '129']);
  assert.equal(submitted.length, 3);
});

test('a statement is an error if the node lacks a part of its period', async () => {
  const { client } = scriptedClient(() => ({ bookings: [], missing_through: '90' }));
  await assert.rejects(client.statement({ account: ALICE, asset: 'DEM' }), { name: 'MissingHistoryError' });
});

test('a client that signs its reads keeps the tasks', async () => {
  const { client } = scriptedClient(applied);
  assert.equal((await client.readAs(ALICE, signers).pay(payment)).outcome, 'done');
});

test('a request is done only with its link, and an offer needs protocol 5', async () => {
  const order = { payee: BOB, reference: 'O-1', asset: 'DEM', amount: '9', signers, idempotencyKey: 'O-1' };
  for (const [answer, message] of [
    [problem(404, 'not-found'), /0\.3\.0 or older/],
    [{ request: `${FIRST}:2` }, /another request/],
  ] as const) {
    const { client, submitted } = scriptedClient((request) => (request.id ? applied(request) : answer));
    await assert.rejects(client.requestHold(order), /needs protocol 5/);
    const result = await client.requestPayment(order);
    assert.deepEqual([result.outcome, result.link, submitted.length], ['unknown', undefined, 1]);
    assert.match(result.message, message);
  }
});

test("the timeout ends a task's reads, and keeps time for each node", { timeout: 60_000 }, async () => {
  const asked = new Set<string>();
  const silent: sdk.Fetch = (url, { signal }) => {
    asked.add(new URL(url).origin);
    return new Promise((_, reject) => signal?.addEventListener('abort', reject));
  };
  const nodes = ['http://one.test', 'http://two.test'];
  const client = new sdk.TaskClient({ nodes, fetch: silent, timeout: 100_000 });
  await assert.rejects(client.pay({ ...payment, timeout: { milliseconds: 1 } }), /timed out/);
  assert.deepEqual([...asked], nodes);
});

const PAID = `${FIRST}:4`;
const credit = { payee: BOB, amount: '5.99', signers, idempotencyKey: 'r' };

const money = (id: string, payee = BOB): sdk.Instruction => ({
  type: 'PaymentReturn',
  original: { id, payer: ALICE, payee, asset: 'DEM', amount: 900n, time: 0n },
  action: { type: 'Return', amount: 300n, sequence: 1 },
  code: '',
  reason: '',
});

/** A node whose plan for every refund has these instructions. `asked` gets the queries. */
function planning(planned: sdk.Instruction[], more: object = {}, asked: URL[] = []): ReturnType<typeof scriptedClient> {
  const encoded = planned.map((each) => sdk.toHex(sdk.encode(sdk.codecs.Instruction, each)));
  const plan = { status: 'ready', decimals: 2, payment: PAID, encoded: `0${planned.length}${encoded.join('')}` };
  return scriptedClient(applied, undefined, undefined, {
    '/v1/reviews': () => ({ findings: [], is_complete: true }),
    '/v1/refund': ({ url }) => {
      asked.push(url);
      return { ...plan, ...more };
    },
  });
}

test('a plan must only refund the payment, and no more than was asked', async () => {
  const refund = (...planned: sdk.Instruction[]): Promise<sdk.TaskResult> =>
    planning(planned).client.refundOrder({ ...credit, order: '7' });
  assert.equal((await refund(money(PAID))).outcome, 'done');
  await assert.rejects(refund(money(PAID), money(PAID)), /no refund/);
  await assert.rejects(refund(money(`${FIRST}:3`)), /no refund/);
  await assert.rejects(refund(money(PAID, ALICE)), /no refund/);
  await assert.rejects(refund(money(PAID), { type: 'RequestCancel', request: PAID }), /no refund/);
  const { client } = planning([money(PAID)]);
  await assert.rejects(client.returnPayment({ ...credit, payment: `${FIRST}:40` }), /another payment/);
});

test('words that may not be public are sealed or left out, and the node never sees them', async () => {
  const leftOut = { code: 'words_left_out', severity: 'warning', message: '' };
  const cases: [object, string[], object[]][] = [
    [{ readers: ['09'.padEnd(64, '0')] }, ['PaymentReturn', 'Sealed'], []],
    [{ findings: [leftOut] }, ['PaymentReturn'], [leftOut]],
  ];
  for (const [plan, sent, findings] of cases) {
    const asked: URL[] = [];
    const { client, submitted } = planning([money(PAID)], { is_reason_public: false, ...plan }, asked);
    const result = await client.refundOrder({ ...credit, order: '7', reason: 'Insulin' });
    assert.deepEqual([submitted[0]?.instructions.map(({ type }) => type), result.findings], [sent, findings]);
    assert.doesNotMatch(asked.join(), /Insulin/);
  }
});

test('a return at a node that lacks the payment names the missing history', async () => {
  const { client } = scriptedClient(applied, undefined, undefined, {
    '/v1/refund': () => problem(409, 'malformed'),
    '/v1/payments': () => ({ payments: [], missing_through: '7' }),
  });
  await assert.rejects(client.returnPayment({ ...credit, payment: PAID }), { missingThrough: '7' });
});

test('vouchers need protocol 6', async () => {
  const terms = { payee: BOB, order: '7', reference: '7', asset: 'DEM', amount: '9', signers, acceptVouchers: true };
  await assert.rejects(scriptedClient(applied).client.requestPayment(terms), /acceptVouchers needs protocol 6/);
});
