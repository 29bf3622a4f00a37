import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import {
  ALICE,
  BOB,
  type Request,
  type Rules,
  bodyOf,
  encodedInstructions,
  problem,
  scriptedClient,
} from './scripted-node.js';

const signers = await sdk.generateSigner();
const payer = { payer: ALICE, asset: 'DEM', signers, idempotencyKey: 'order-7' };
const payment = { ...payer, payee: BOB, amount: '9.00' };

const WARNING: sdk.Finding = { code: 'odd', severity: 'warning', values: {}, message: 'this is odd' };
const STOP: sdk.Finding = { ...WARNING, code: 'wrong', severity: 'stop', advice: 'do not', override: 'to_bank' };

const applied = ({ id }: Request): object => ({ id, state: 'applied', height: '5' });
const finding = (...findings: sdk.Finding[]): sdk.Api['Review'] => ({ findings, is_complete: true });
const reviewOf = (request: Request): sdk.Api['ReviewRequest'] => bodyOf(request) as sdk.Api['ReviewRequest'];

function local(request: Request): object {
  const { payees } = bodyOf(request) as sdk.Api['PayeeLocationsRequest'];
  return { payees: payees.map((payee) => ({ payee, account: payee, route: 'local' })) };
}

function clientWith(rules: Rules, answer: (request: Request) => object = applied): ReturnType<typeof scriptedClient> {
  return scriptedClient(answer, undefined, undefined, { '/v1/locations/query': local, ...rules });
}

test('a stop leaves a payment unsigned, unless the caller confirms it', async () => {
  const asked: sdk.Api['ReviewRequest'][] = [];
  const { client, submitted } = clientWith({
    '/v1/reviews': (request) => {
      asked.push(reviewOf(request));
      return reviewOf(request).overrides?.includes('to_bank') ? finding(WARNING) : finding(WARNING, STOP);
    },
  });
  const stopped = await client.pay(payment);
  assert.deepEqual([stopped.outcome, stopped.code, stopped.findings], ['refused', 'wrong', [WARNING, STOP]]);
  assert.equal(stopped.message, 'this is odd; do not; or, if it is intended, set `toBank`');
  assert.deepEqual(asked[0]?.signers, [signers.publicKey]);
  const split = { ...payer, parts: [{ payee: BOB, amount: '1' }] };
  assert.equal((await client.split(split)).code, 'wrong');
  await assert.rejects(client.pay({ ...payment, toBank: 'false' as never }), /toBank: expected true or false/);
  assert.equal(submitted.length, 0);

  const confirmed = [await client.pay({ ...payment, toBank: true }), await client.split({ ...split, toBank: true })];
  for (const { outcome, findings } of confirmed) assert.deepEqual([outcome, findings], ['done', [WARNING]]);
  assert.deepEqual(asked[0].encoded_instructions, encodedInstructions(submitted[0]));
});

test('a stop that the ledger would refuse has the code of that refusal', async () => {
  const { client } = clientWith({ '/v1/reviews': () => finding({ ...STOP, refusal: 'no_account' }) });
  assert.equal((await client.pay(payment)).code, 'no_account');
});

test('a payment waits for the search index until its timeout, and is not signed without a review', async () => {
  let busy = 6;
  const indexing = { status: 503, code: 'not-ready', detail: 'indexing', instance: 'search-index' };
  const { client, submitted } = clientWith({
    '/v1/reviews': () => (busy-- > 0 ? Response.json(indexing, { status: 503 }) : finding()),
  });
  assert.equal((await client.pay(payment)).outcome, 'done');
  busy = Infinity;
  await assert.rejects(client.pay({ ...payment, timeout: { milliseconds: 50 } }), { code: 'not-ready' });
  assert.equal(submitted.length, 1);
});

test('another task is reviewed only to explain its refusal, which a failed review does not change', async () => {
  const hold = { ...payment, reference: 'R-7' };
  const refused = (): object => problem(422, 'refused', { code: 'no_account' });
  const stopping = { '/v1/reviews': () => finding(STOP) };
  const results = [
    await clientWith(stopping).client.hold(hold),
    await clientWith(stopping, refused).client.hold(hold),
    await clientWith({ '/v1/reviews': () => problem(403, 'not-allowed') }, refused).client.hold(hold),
  ];
  assert.deepEqual(
    results.map(({ outcome, code, findings }) => [outcome, code, findings]),
    [
      ['done', undefined, []],
      ['refused', 'no_account', [STOP]],
      ['refused', 'no_account', []],
    ],
  );
});

test('a list has its unpaid lines reviewed, and pays those that are not stopped', async () => {
  const statuses = ['same', 'new', 'new'];
  const { client, submitted } = clientWith({
    '/v1/payment-checks/keys': () => ({ checks: statuses.map((status) => ({ status })) }),
    '/v1/payment-checks': () => ({ checks: [{ status: 'new' }, { status: 'new' }] }),
    '/v1/reviews': () => finding({ ...STOP, payment: 0 }, { ...WARNING, payment: 1 }),
  });
  const { lines } = await client.payOut({
    ...payer,
    lines: ['a', 'b', 'c'].map((id) => ({ id, payee: BOB, amount: '1' })),
  });
  assert.deepEqual(
    lines.map(({ outcome, findings }) => [outcome, findings]),
    [
      ['already_done', []],
      ['refused', [STOP]],
      ['done', [WARNING]],
    ],
  );
  const sent = submitted.flatMap(({ instructions }) => instructions);
  const paid = sent.flatMap((each) =>
    each.type === 'Payout' && each.value.type === 'Line' ? each.value.order.id : [],
  );
  assert.deepEqual(paid, ['c']);
});

test('a mandate that is not listed is absent, unless the review of its surrender stops', async () => {
  const mandate = { payer: ALICE, creditor: BOB, reference: 'GYM' };
  const asked: sdk.Api['ReviewRequest'][] = [];
  const read = (review: object): Promise<unknown> =>
    clientWith({
      '/v1/mandates': () => ({ mandates: [] }),
      '/v1/reviews': (request) => {
        asked.push(reviewOf(request));
        return review;
      },
    }).client.getMandate(mandate);
  await assert.rejects(read(finding(WARNING, STOP)), { name: 'InputError', message: 'payer: this is odd; do not' });
  const surrender = sdk.encode(sdk.codecs.Instruction, sdk.mandateInstruction(mandate, { type: 'Surrender' }));
  assert.deepEqual([asked[0]?.encoded_instructions, asked[0]?.signers], [[sdk.toHex(surrender)], []]);
  assert.equal(await read(finding(WARNING)), undefined);
  for (const status of [401, 403, 404, 405]) assert.equal(await read(problem(status, 'refused')), undefined);
  await assert.rejects(read(problem(400, 'malformed')), { status: 400 });
});

test('a long review is split, and its findings keep their places', async () => {
  const sizes: unknown[] = [];
  const { client } = clientWith({
    '/v1/reviews': (request) => {
      const { encoded_instructions: instructions, payments } = reviewOf(request);
      sizes.push([instructions?.length, payments?.length]);
      return { ...finding({ ...WARNING, payment: 1 }), is_complete: sizes.length === 1 };
    },
  });
  const payments = Array.from({ length: 1002 }, () => ({ payer: ALICE, payee: BOB, asset: 'DEM' }));
  const review = await client.review({ instructions: [{ type: 'AccountClose', account: ALICE }], payments });
  assert.deepEqual(sizes, [
    [1, 1000],
    [0, 2],
  ]);
  assert.deepEqual([review?.findings.map(({ payment }) => payment), review?.is_complete], [[1, 1001], false]);
});

test('a location that names another payee, account or bank is refused', async () => {
  const deposit = { account: 'CD11-6001', readers: [] };
  const right = { payee: BOB, account: BOB, route: 'deposit', deposit };
  const locate = (location: object): Promise<unknown> =>
    clientWith({ '/v1/locations/query': () => ({ payees: [location] }) }).client.locatePayees('DEM', [BOB]);
  assert.deepEqual(await locate(right), [right]);
  const changes = [
    { payee: 'CD11-6001' },
    { account: 'CD11-6001' },
    { deposit: { ...deposit, account: ALICE } },
    { deposit: undefined },
  ];
  for (const change of changes) await assert.rejects(locate({ ...right, ...change }), { name: 'ConnectionError' });
});

test('an older node has no answer, even where it refuses the method with 403', async () => {
  const { client } = scriptedClient(applied);
  assert.deepEqual([await client.review({}), await client.locatePayees('DEM', [BOB])], [undefined, undefined]);
  const behindAccessControl = (reviews: Response): sdk.Client =>
    clientWith({ '/v1/locations/query': () => problem(403, 'not-allowed'), '/v1/reviews': () => reviews }).client;
  assert.equal(await behindAccessControl(problem(404, 'not-found')).locatePayees('DEM', [BOB]), undefined);
  await assert.rejects(behindAccessControl(problem(400, 'malformed')).locatePayees('DEM', [BOB]), { status: 403 });
});

test('the exceptions are asked for by the names of the API', async () => {
  const { client } = scriptedClient(({ url }) => ({ gaps: [url.pathname + url.search] }));
  const { gaps } = await client.exceptions({ account: ALICE, from: '2026-11-01', timeZone: '+08:00' });
  assert.deepEqual(gaps, ['/v1/exceptions?account=AB11-1001&from=2026-11-01&time_zone=%2B08%3A00']);
});
