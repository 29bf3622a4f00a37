/** Deposits and pulls must have the bytes that the CLI sends, or a repeat from another client would not be one. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { type Request, type Rules, bodyOf, encodedInstructions, problem, scriptedClient } from './scripted-node.js';
import { readText } from './support.js';

const recorded = JSON.parse(readText('tests/fixtures/deposits.json')) as {
  chain: string;
  address: sdk.Api['DepositAddress'];
  request_transaction: string;
} & Record<'payment' | 'p256_payment' | 'line' | 'request' | 'pull', string[]>;

const decoded = (hex = ''): sdk.Instruction => sdk.decode(sdk.codecs.Instruction, sdk.fromHex(hex));

function keyIn([claim]: string[]): string {
  const instruction = decoded(claim);
  return instruction.type === 'Idempotency' ? instruction.value.key : assert.fail('no claim');
}

const [SHOP, CUSTOMER] = ['CD74-7001', 'AB91-1501'];
const signers = await sdk.signerFromSeed(new Uint8Array(32).fill(7));
const call = { asset: 'DEM', signers, idempotencyKey: 'invoice-1' };
const references = { remittance: 'Rechnung 发票 1', endToEndId: 'E2E-1', payeeName: 'Zoë Müller', payerName: 'Shop' };
const payment = { ...call, ...references, payer: SHOP, payee: CUSTOMER, amount: '12.50' };
const debit = { ...call, payer: CUSTOMER, creditor: SHOP, reference: 'GYM', amount: '4', remittance: 'May' };
const collection = { ...debit, idempotencyKey: 'bill-7' };

const applied = ({ id }: Request): object => ({ id, state: 'applied', height: '5' });

const outbound =
  (state: string, more: object = {}) =>
  (request: Request): object => {
    const { payments } = bodyOf(request) as { payments: string[] };
    return { payments: payments.map((id) => ({ payment: id, payee: recorded.address.account, state, ...more })) };
  };

const locatedAs = (fields: object): Rules => ({
  '/v1/locations/query': () => ({ payees: [{ payee: CUSTOMER, account: CUSTOMER, ...fields }] }),
});

/** A node of the recorded chain, on which the customer is reached by deposits. */
function sharedLedger(rules: Rules = {}, answer = applied): ReturnType<typeof scriptedClient> {
  const now = String((decoded(recorded.request[1]) as sdk.PaymentRequest).until - 86_400_000n);
  return scriptedClient(answer, undefined, undefined, {
    '/v1/status': () => ({ chain: recorded.chain, node_time: now, block_time: now, protocol: { in_force: 5 } }),
    '/v1/reviews': () => ({ findings: [], is_complete: true }),
    '/v1/outbound/query': outbound('settled'),
    '/v1/payment-checks/keys': () => ({ checks: [{ status: 'new' }] }),
    '/v1/payment-checks': () => ({ checks: [{ status: 'new' }] }),
    ...locatedAs({ route: 'deposit', deposit: recorded.address, takes_details: true, takes_pulls: true }),
    ...rules,
  });
}

test('a payment is the recorded deposit, whatever the order of its signers', async () => {
  const { client, submitted } = sharedLedger();
  assert.equal((await client.pay(payment)).outcome, 'done');
  await client.pay({ ...payment, signers: [await sdk.generateKey('p256'), signers] });
  assert.deepEqual(
    submitted.map((each) => encodedInstructions(each).slice(1)),
    [recorded.payment, recorded.payment],
  );
});

test('a deposit that is made has the node’s warning about its ids', async () => {
  const finding = { code: 'ids_are_public', severity: 'warning', values: {}, message: 'public' };
  const location = locatedAs({ route: 'deposit', deposit: recorded.address, takes_details: true, finding });
  assert.deepEqual((await sharedLedger(location).client.pay(payment)).findings, [finding]);
  const refused = await sharedLedger(location, () => problem(422, 'refused', { code: 'short' })).client.pay(payment);
  assert.deepEqual([refused.outcome, refused.findings], ['refused', []]);
});

test('a P-256 key file seals with its derivation secret, and a device with random signatures cannot seal', async () => {
  const { client, submitted } = sharedLedger();
  const key = await sdk.signerFromSecret('p256', new Uint8Array(64).fill(7));
  const device = sdk.externalSigner(key.fullKey ?? '', (message) => key.sign(message));
  await assert.rejects(client.pay({ ...payment, signers: device }), /deterministic signatures/);
  await client.pay({ ...payment, payer: 'CD47-7002', signers: key });
  assert.deepEqual(encodedInstructions(submitted[0]).slice(1), recorded.p256_payment);
});

test('a line of a list is the recorded deposit, and is checked as the ledger sees it', async () => {
  const checked: unknown[] = [];
  const { client, submitted } = sharedLedger({
    '/v1/payment-checks/keys': (request) => {
      checked.push(...(bodyOf(request) as { keys: { details: object }[] }).keys.map(({ details }) => details));
      return { checks: [{ status: 'new' }] };
    },
    '/v1/orders/query': () => ({ orders: [{ id: 'L1', transaction: 'ab'.repeat(32), instruction: 0 }] }),
  });
  const lines = [{ id: 'L1', payee: CUSTOMER, amount: '3' }];
  assert.equal((await client.payOut({ ...call, payer: SHOP, idempotencyKey: 'wages', lines })).outcome, 'done');
  assert.deepEqual(submitted.map(encodedInstructions), [recorded.line]);
  const { to: counterparty, remittance } = decoded(recorded.line[0]) as sdk.Transfer;
  assert.deepEqual(checked, [{ counterparty, asset: 'DEM', amount: '300', remittance }]);
});

const wages = { ...call, payer: SHOP, lines: [{ id: 'L1', payee: CUSTOMER, amount: '3', endToEndId: 'E2E-1' }] };

test('a deposit line whose order key conflicts is not advised to take a new id', async () => {
  const different = { '/v1/payment-checks/keys': () => ({ checks: [{ status: 'different' }] }) };
  const refusal = { code: 'order_repeated', differs: ['remittance'], payment_transaction: 'ab'.repeat(32) };
  const noRun = { '/v1/payment-checks/run': () => ({ orders: [], accounts_with_old_keys: [] }) };
  const [checked, sent] = [sharedLedger(different), sharedLedger(noRun, () => problem(422, 'refused', refusal))];
  for (const { client } of [checked, sent]) {
    const [line] = (await client.payOut(wages)).lines;
    assert.equal(line?.outcome, 'key_conflict');
    assert.match(line.message, /by other signers, so that a new line id would pay it twice.*remove this line/);
  }
  assert.deepEqual([checked.submitted.length, sent.submitted.length], [0, 1]);
  const plain = await sharedLedger({ ...different, ...locatedAs({ route: 'local' }) }).client.payOut(wages);
  assert.match(plain.lines[0]?.message ?? '', /give any further payment a new line id/);
});

test('a renamed deposit line is only known to have paid the same bank', async () => {
  const messageAfter = async (counterparty: string, rules: Rules = {}): Promise<string> => {
    const details = { counterparty, asset: 'DEM', amount: '300', end_to_end_id: 'E2E-1' };
    const orders = [{ run: call.idempotencyKey, id: 'L0', payment: `${'ab'.repeat(32)}:0`, ...details }];
    const { client } = sharedLedger({
      '/v1/payment-checks/run': () => ({ orders, accounts_with_old_keys: [] }),
      '/v1/payment-statuses': () => ({ payments: [] }),
      ...rules,
    });
    return (await client.payOut(wages)).lines[0]?.message ?? '';
  };
  assert.match(await messageAfter(recorded.address.account), /^line L0 paid this amount .* who may be this payee: /);
  assert.match(await messageAfter(CUSTOMER, locatedAs({ route: 'local' })), /^line L0 paid this payee, amount/);
});

test('a returned deposit has the findings and the advice of the node', async () => {
  const findings = [{ code: 'returned', severity: 'note', values: {}, message: 'closed', advice: 'ask the payee' }];
  const { client } = sharedLedger({ '/v1/outbound/query': outbound('returned', { reason_code: 'AC04', findings }) });
  const result = await client.pay(payment);
  assert.deepEqual([result.outcome, result.code, result.findings], ['returned', 'AC04', findings]);
  assert.match(result.message, /goes back to the payer: ask the payee$/);
});

test('a name that cannot be sent, and a reader that cannot be sealed to, are errors', async () => {
  const { client, submitted } = sharedLedger();
  for (const payeeName of ['x'.repeat(141), 'a\n', '\uffff']) {
    await assert.rejects(client.pay({ ...payment, payeeName }), { name: 'InputError', message: /^payeeName/ });
  }
  assert.equal(submitted.length, 0);
  const lowOrder = locatedAs({ route: 'deposit', deposit: { ...recorded.address, readers: ['00'.repeat(32)] } });
  await assert.rejects(sharedLedger(lowOrder).client.pay(payment), /no usable X25519 key/);
});

test('names reach a proxy account in an open note, and an unreachable payee gets a plain transfer', async () => {
  const sent = async (location: object): Promise<sdk.Instruction[]> => {
    const rules = { ...locatedAs(location), '/v1/outbound/query': outbound('settled', { payee: CUSTOMER }) };
    const { client, submitted } = sharedLedger(rules);
    await client.pay(payment);
    return submitted[0]?.instructions.slice(2) ?? assert.fail('nothing was sent');
  };
  const names = { payer_name: 'Shop', payee_name: 'Zoë Müller' };
  assert.deepEqual(await sent({ route: 'proxy', takes_details: true }), sdk.openNotes(SHOP, CUSTOMER, names));
  assert.deepEqual(await sent({ route: 'unreachable' }), []);
  await assert.rejects(sent({ route: 'proxy', takes_details: false }), /protocol 5/);
});

const PAYING = 'cd'.repeat(32);

/** The bank's answers about each pull, and the states of the requests, are given in turn. */
function collecting(
  reasons: (string | undefined)[],
  statuses: string[],
  used: Record<string, string> = {},
  checkout = (request: string): object => ({ request, payment: `${PAYING}:2` }),
): ReturnType<typeof scriptedClient> {
  return sharedLedger({}, (request): object => {
    if (request.url.pathname.startsWith('/v1/pulls/')) return { reason_code: reasons.shift() };
    if (request.url.pathname.startsWith('/v1/requests/')) return { status: statuses.shift() };
    const [, id] = request.url.pathname.split('/v1/checkouts/');
    if (id) return checkout(decodeURIComponent(id));
    const [claim] = request.transaction?.instructions ?? [];
    const first = claim?.type === 'Idempotency' && used[claim.value.key];
    if (!first) return applied(request);
    return problem(422, 'refused', { code: 'idempotency_key_conflict', payment_transaction: first });
  });
}

const FIRST_ATTEMPT = { [keyIn(recorded.request)]: recorded.request_transaction };
const kindsOf = (submitted: sdk.Transaction[]): unknown[] => submitted.map(({ instructions }) => instructions[1]?.type);

test('a collection finds the recorded request, and sends the recorded pull', async () => {
  const { client, submitted } = collecting([], ['open', 'paid'], FIRST_ATTEMPT);
  const result = await client.collect(collection);
  assert.deepEqual([result.outcome, result.transaction], ['done', PAYING]);
  assert.equal(result.message, `collected as payment ${PAYING}:2`);
  assert.deepEqual(submitted.slice(1).map(encodedInstructions), [recorded.request, recorded.pull]);
});

test('a collection that was paid sends no pull, and a declined one cancels its request', async () => {
  const paid = collecting([], ['paid'], FIRST_ATTEMPT);
  const repeat = await paid.client.collect(collection);
  assert.deepEqual([repeat.outcome, repeat.transaction], ['already_done', PAYING]);
  assert.deepEqual(kindsOf(paid.submitted), ['Idempotency', 'RequestCreate']);
  for (const [reason, outcome] of [
    ['AM04', 'refused'],
    ['AB05', 'refused'],
    ['AM05', 'key_conflict'],
  ]) {
    const { client, submitted } = collecting([reason], ['open', 'over']);
    const result = await client.collect(collection);
    assert.deepEqual([result.outcome, result.code], [outcome, reason]);
    assert.deepEqual(kindsOf(submitted), ['Idempotency', 'RequestCreate', 'Direct', 'RequestCancel']);
  }
});

test('a paid collection stays done if the node does not name its payment', async () => {
  const message = `collected as request ${recorded.request_transaction}:1; the node does not name its payment`;
  for (const checkout of [(request: string): object => ({ request }), (): object => problem(403, 'not-allowed')]) {
    for (const [outcome, statuses] of Object.entries({ done: ['open', 'paid'], already_done: ['paid'] })) {
      const result = await collecting([], statuses, FIRST_ATTEMPT, checkout).client.collect(collection);
      assert.deepEqual([result.outcome, result.transaction, result.message], [outcome, undefined, message]);
    }
  }
});

test('a sealed collection whose key is used may take a new key only after a decline', async () => {
  const { client, submitted } = collecting([], [], { [collection.idempotencyKey]: 'ab'.repeat(32) });
  const result = await client.collect(collection);
  assert.deepEqual([result.outcome, submitted.length], ['key_conflict', 1]);
  assert.match(result.message, /for another collection, .* use a new key only if that collection was declined$/);
});

test("a collection makes a new attempt if an earlier call's pull timed out", async () => {
  const used = { ...FIRST_ATTEMPT, [keyIn(recorded.pull)]: 'ab'.repeat(32) };
  const { client, submitted } = collecting(['AB05'], ['open', 'over', 'open', 'paid'], used);
  assert.equal((await client.collect(collection)).outcome, 'done');
  assert.deepEqual(kindsOf(submitted).slice(3), ['RequestCancel', 'RequestCreate', 'Direct']);
});

test('a collection is pending while the bank is silent, and needs a payer that has mandates', async () => {
  const silent = collecting([], Array<string>(100).fill('open'));
  assert.equal((await silent.client.collect({ ...collection, timeout: { seconds: 2 } })).outcome, 'pending');
  const { client, submitted } = sharedLedger(locatedAs({ route: 'deposit', deposit: recorded.address }));
  await assert.rejects(client.collect(collection), /has no mandate/);
  await assert.rejects(client.collect({ ...collection, payee: 'CD23-2002' }), /only the creditor can be paid/);
  assert.equal(submitted.length, 0);
});
