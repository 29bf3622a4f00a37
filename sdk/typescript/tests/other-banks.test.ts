import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';
import { ALICE, BOB, type Request, problem, scriptedClient } from './scripted-node.js';

const signers = await sdk.generateSigner();
const payer = { payer: ALICE, asset: 'DEM', signers, idempotencyKey: 'order-7' };
const payment = { ...payer, payee: BOB, amount: '9.00' };

type Answer = (request: Request) => object;

const applied: Answer = ({ id }) => ({ id, state: 'applied', height: '5' });
const opened: Answer = () => ({ payee: BOB, height: '8' });
const denied: Answer = () => problem(403, 'not-allowed');

/** Gives the requested payments these states. Each must be that of instruction 1. */
const outbound =
  (states: string[], payee = BOB): Answer =>
  ({ body }) => {
    const asked = (JSON.parse(body as string) as { payments: string[] }).payments.filter((id) => id.endsWith(':1.0'));
    return { payments: states.map((state, index) => ({ payment: asked[index], payee, state, reason_code: 'AC04' })) };
  };

/** A client of a private ledger that gives these answers in turn. */
function privateLedger(answers: Answer[]): sdk.TaskClient {
  const next: Answer = (request) => (answers.shift() ?? denied)(request);
  return scriptedClient(next, undefined, { bank: 'AB', other_banks: ['CD'] }).client;
}

test('a payment to another bank is done only once it is settled', async () => {
  const missing: Answer = () => problem(422, 'refused', { code: 'no_account' });
  const cases: [Answer[], sdk.TaskOutcome, string?][] = [
    [[applied, outbound(['sent']), outbound(['settled'])], 'done'],
    [[missing, opened, applied, outbound(['settled'])], 'done'],
    [[applied, () => problem(503, 'not-ready'), outbound(['returned'])], 'returned', 'AC04'],
    [[applied, outbound([])], 'pending'],
    [[applied, outbound(['settled'], ALICE)], 'pending'],
  ];
  for (const [answers, outcome, code] of cases) {
    const result = await privateLedger(answers).pay(payment);
    assert.deepEqual([result.outcome, result.code, result.isDone], [outcome, code, outcome === 'done']);
  }
});

test('each line to another bank has the outcome of its own payment', async () => {
  const events = [{ instruction: 1, detail: { kind: 'payout-line-refused', failure: { code: 'no_account' } } }];
  const client = privateLedger([
    () => ({ checks: [{ status: 'same' }, { status: 'new' }] }),
    () => ({ checks: [{ status: 'new' }] }),
    applied,
    (request) => ({ ...applied(request), events }),
    opened,
    applied,
    applied,
    () => ({ orders: ['a', 'b'].map((id) => ({ id, transaction: id.repeat(64), instruction: 1 })) }),
    outbound(['returned', 'settled']),
  ]);
  const result = await client.payOut({ ...payer, lines: ['a', 'b'].map((id) => ({ id, payee: BOB, amount: '1' })) });
  const outcomes = result.lines.map(({ id, outcome }) => `${id} ${outcome}`);
  assert.deepEqual([result.outcome, ...outcomes], ['returned', 'a returned', 'b done']);
});

test('an enquiry is repeated until the bank answers', async () => {
  const client = privateLedger([opened, (request) => ({ ...opened(request), result: 'close-match' })]);
  assert.equal((await client.confirmPayee({ payer: ALICE, payee: BOB, name: 'Bob' })).result, 'close-match');
});

test('a payment to one of the own bank’s shared accounts can be returned too', async () => {
  const gateway = { bank: 'AB', other_banks: [], shared_numbers: ['4000-4999'] };
  for (const [number, outcome] of [
    [4999n, 'returned'],
    [5000n, 'done'],
  ] as const) {
    const payee = sdk.accountId('AB', number);
    const answers = [applied, outbound(['returned'], payee)];
    const { client } = scriptedClient((request) => (answers.shift() ?? denied)(request), undefined, gateway);
    assert.equal((await client.pay({ ...payment, payee })).outcome, outcome);
  }
});

test('a payee in its bank’s own books is explained', async () => {
  for (const isInBooks of [true, false]) {
    const answers: object[] = [problem(422, 'refused', { code: 'no_account' }), { is_in_books: isInBooks }];
    const result = await scriptedClient(() => answers.shift() ?? {}).client.pay(payment);
    assert.deepEqual([result.code, result.message.includes('syndic transfer')], ['no_account', isInBooks]);
  }
});
