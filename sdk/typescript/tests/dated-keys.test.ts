import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { ALICE, BOB, type Request, problem, scriptedClient } from './scripted-node.js';

const [keyDate, DAYS] = ['2027-01-05', 20_823];
const signers = await sdk.generateSigner();
const payer = { payer: ALICE, asset: 'DEM', signers, idempotencyKey: 'order-7', keyDate };
const payment = { ...payer, payee: BOB, amount: '9.00' };
const WINDOW = { days: 7, oldest: '2026-12-29', newest: '2027-01-06' };
const TOO_OLD = { name: 'KeyOutsideWindowError', code: 'idempotency_key_too_old', message: 'no' };

type Answer = (request: Request) => object;

const refusal = (code: string) => () => problem(422, 'refused-dry-run', { code, instruction: 0, message: 'no' });

/** `checked` has the date of each request for the window. */
function clientWith(
  answer: Answer,
  window: Answer = () => WINDOW,
): ReturnType<typeof scriptedClient> & { checked: unknown[] } {
  const checked: unknown[] = [];
  const scripted = scriptedClient((request) => {
    if (request.url.pathname !== '/v1/key-window') return answer(request);
    checked.push(request.url.searchParams.get('date'));
    return window(request);
  });
  return { ...scripted, checked };
}

test('a date has one spelling', () => {
  const claim = (given: unknown): unknown => sdk.idempotencyKey({ by: ALICE, key: 'k', keyDate: given as string });
  for (const [text, date] of Object.entries({ '1970-01-01': 0, [keyDate]: DAYS, '2149-06-06': 0xffff })) {
    assert.deepEqual(claim(text), { type: 'Idempotency', value: { type: 'ClaimDated', by: ALICE, date, key: 'k' } });
  }
  for (const given of ['', '2027-1-5', '20270105', '2027-02-29', '1969-12-31', '2149-06-07', new Date(), DAYS, null]) {
    assert.throws(() => claim(given), { name: 'InputError' });
  }
});

test('both claims have the date, and success needs no check', async () => {
  const { client, submitted, checked } = clientWith(({ id }) => ({ id, state: 'applied', height: '5' }));
  assert.equal((await client.hold({ ...payment, reference: 'R-7' })).outcome, 'done');
  const dates = submitted[0]?.instructions.map(
    (each) => each.type === 'Idempotency' && each.value.type === 'ClaimDated' && each.value.date,
  );
  assert.deepEqual([dates, checked], [[DAYS, DAYS, false], []]);
});

test('a refused date is an error', async () => {
  for (const code of ['idempotency_key_too_old', 'idempotency_key_too_new']) {
    const { client, checked } = clientWith(refusal(code));
    await assert.rejects(client.pay(payment), { ...TOO_OLD, code });
    assert.deepEqual(checked, []);
  }
});

test('another refusal or an input error stands only inside the window', async () => {
  const inside = clientWith(refusal('short'));
  assert.deepEqual([(await inside.client.pay(payment)).code, inside.checked], ['short', [keyDate]]);
  const needsProtocol = { name: 'InputError', message: /protocol 7/ };
  for (const [window, error] of [
    [refusal(TOO_OLD.code), TOO_OLD],
    [refusal('protocol_not_active'), needsProtocol],
    [() => problem(404, 'not-found'), needsProtocol],
    [() => problem(403, 'not-allowed'), { name: 'ProblemError' }],
  ] as const) {
    const { client } = clientWith(refusal('short'), window);
    await assert.rejects(client.pay(payment), error);
    await assert.rejects(client.pay({ ...payment, amount: '0.001' }), error);
  }
});

test('a date needs a key that can have one', async () => {
  const { client, checked } = clientWith(() => problem(400, 'malformed'));
  await assert.rejects(client.payOut({ ...payer, lines: [{ id: '1', payee: BOB, amount: '1' }] }), /order keys/);
  await assert.rejects(client.collect({ ...payer, creditor: BOB, reference: 'gym', amount: '1' }), /order keys/);
  const request = { payee: BOB, reference: 'R', asset: 'DEM', amount: '1', signers, keyDate };
  await assert.rejects(client.requestPayment(request as never), /idempotencyKey is required/);
  await assert.rejects(client.requestPayment({ ...request, order: '7' }), { name: 'ProblemError' });
  await assert.rejects(client.send([], [signers], { keyDate } as never), /keyDate has no effect/);
  assert.deepEqual(checked, []);
});

test('a signed transaction is checked too', async () => {
  const options = { idempotencyKey: { by: ALICE, key: 'k', keyDate } };
  const expired: Answer = ({ id }) => ({ id, state: 'expired' });
  for (const answer of [refusal(TOO_OLD.code), refusal('short'), expired]) {
    await assert.rejects(clientWith(answer, refusal(TOO_OLD.code)).client.send([], [signers], options), TOO_OLD);
  }
  const { client } = clientWith(refusal('short'));
  assert.equal((await client.send([], [signers], options)).state, 'refused');
  assert.deepEqual(await client.keyWindow(), WINDOW);
});
