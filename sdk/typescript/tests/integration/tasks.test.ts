/** The tasks and the fixture on `syndic-node dev`. */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import * as sdk from '../../src/index.js';
import { TestNetwork } from '../../src/testing.js';
import { programPath } from './programs.js';

const TIMEOUT = { timeout: 120_000 };
const network = await TestNetwork.start({ program: programPath('syndic-node') });
after(() => network.close());
const client = network.client();
const [asset, payee] = ['DEM', 'CD23-2002'];

async function newPayer(): Promise<{ payer: string; asset: string; signers: sdk.Signer; idempotencyKey: string }> {
  const { account, signer } = await network.newAccount({ balances: { DEM: '1000.00' } });
  return { payer: account, asset, signers: signer, idempotencyKey: `key-of-${account}` };
}

const closing = async (account: string): Promise<string> => (await client.statement({ account, asset })).closing;

test('a payment whose answers are lost is made once, and its key serves no other payment', TIMEOUT, async () => {
  const payment = { ...(await newPayer()), payee, amount: '12.50' };
  await network.loseAnswers(2);
  const first = await client.pay(payment);
  assert.deepEqual([first.outcome, await network.triggeredFaults()], ['done', 2]);
  const again = await client.pay(payment);
  assert.deepEqual([again.outcome, again.transaction], ['already_done', first.transaction]);
  assert.equal((await client.pay({ ...payment, amount: '1' })).outcome, 'key_conflict');
  assert.equal(await closing(payment.payer), '987.50');
});

test('a payout of three chunks pays only the missing lines, and nothing after a change', TIMEOUT, async () => {
  const payer = await newPayer();
  const lines = Array.from({ length: 140 }, (_, index) => ({ id: String(index), payee, amount: '1.00' }));
  (await client.payOut({ ...payer, lines: lines.slice(0, 10) })).requireDone();
  const all = await client.payOut({ ...payer, lines });
  assert.deepEqual(
    all.lines.map(({ outcome }) => outcome),
    lines.map((_, index) => (index < 10 ? 'already_done' : 'done')),
  );
  const changed = await client.payOut({ ...payer, lines: ['0', 'new'].map((id) => ({ id, payee, amount: '2.00' })) });
  assert.deepEqual(
    changed.lines.map(({ code }) => code),
    ['order_repeated', 'not_sent'],
  );
  assert.equal(await closing(payer.payer), '860.00');
});

test('accounts with P-256 and SM2 keys pay', TIMEOUT, async () => {
  const funder = await newPayer();
  for (const [scheme, number] of [
    ['p256', 9001n],
    ['sm2', 9002n],
  ] as const) {
    const [signers, account] = [await sdk.generateKey(scheme), sdk.accountId('AB', number)];
    const opening = { account, publicKey: signers.fullKey ?? '', signers: await network.operator('AB') };
    (await client.openAccount({ ...opening, idempotencyKey: scheme })).requireDone();
    (await client.pay({ ...funder, payee: account, amount: '5', idempotencyKey: scheme })).requireDone();
    (await client.pay({ payer: account, payee, asset, amount: '2', signers, idempotencyKey: scheme })).requireDone();
    assert.equal(await closing(account), '3.00');
  }
});

test('following an account survives a cut, and can be closed while it waits', TIMEOUT, async () => {
  const payer = await newPayer();
  const events = client.followAccount({ account: payer.payer });
  const amounts: string[] = [];
  for await (const { entries } of events) {
    if (!entries[0]) continue;
    amounts.push(entries[0].amount);
    if (amounts.length === 1) {
      await network.cutStreams();
      (await client.pay({ ...payer, payee, amount: '3' })).requireDone();
    } else {
      setImmediate(() => {
        events.close();
      });
    }
  }
  assert.deepEqual(amounts, ['1000.00', '-3.00']);
});

test('a restricted key takes a payment, refunds a part, collects and pays out', TIMEOUT, async () => {
  const [customer, shop, signers] = [await newPayer(), await newPayer(), await sdk.generateSigner()];
  const grant = sdk.grantRestrictedKey({
    owner: shop.payer,
    key: signers.publicKey,
    permissions: ['Request', 'Refund', 'Collect', 'Payout'],
    dailyLimits: [{ asset, amount: 5000n }],
    until: BigInt((await client.now()) + 86_400_000),
  });
  assert.equal((await client.send([grant], [shop.signers])).state, 'applied');
  const server = { payee: shop.payer, signers };
  const order = { ...server, reference: 'O-1', asset, amount: '30', returnUrl: 'https://shop.example/' };
  const { request } = (await client.requestPayment({ ...order, idempotencyKey: 'O-1' })).requireDone();
  assert.equal((await client.requestOutcome({ request })).status, 'open');
  await client.send([{ type: 'RequestPay', request, by: customer.payer, amount: 3000n }], [customer.signers]);
  const { status, payer, amount, payment = '' } = await client.requestOutcome({ request });
  assert.deepEqual([status, payer, amount], ['done', customer.payer, '30.00']);
  (await client.returnPayment({ ...server, payment, amount: '4', idempotencyKey: 'refund' })).requireDone();

  const mandate = { ...customer, creditor: shop.payer, reference: 'club' };
  (await client.grantMandate({ ...mandate, maxAmount: '10' })).requireDone();
  (await client.collect({ ...mandate, amount: '10', signers })).requireDone();
  (await client.payOut({ ...shop, signers, lines: [{ id: '1', payee, amount: '20' }] })).requireDone();
  assert.equal(await closing(shop.payer), '1016.00');
});

test('after a timeout and a jump of the clock, the same call pays once, and a hold is a repeat', TIMEOUT, async () => {
  const payment = { ...(await newPayer()), payee, amount: '10' };
  const hold = { ...payment, reference: 'room', idempotencyKey: 'room' };
  (await client.hold(hold)).requireDone();
  await network.pause();
  assert.equal((await client.pay({ ...payment, timeout: { milliseconds: 300 } })).outcome, 'unknown');
  await network.advance({ hours: 2 });
  await network.resume();
  assert.equal((await client.pay(payment)).outcome, 'done');
  assert.equal((await client.hold(hold)).outcome, 'already_done');
  assert.equal((await client.hold({ ...hold, validFor: { days: 1 } })).outcome, 'key_conflict');
  assert.deepEqual(await client.balance(payment.payer, asset), { available: 98_000n, held: 1000n });
});
