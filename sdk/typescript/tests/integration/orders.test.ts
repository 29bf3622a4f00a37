/** Orders, subscriptions and invoices on `syndic-node dev`. */

import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import * as sdk from '../../src/index.js';
import { TestNetwork } from '../../src/testing.js';
import { programPath, run } from './programs.js';

const TIMEOUT = { timeout: 120_000 };
const HOUR = 3_600_000;
const network = await TestNetwork.start({ program: programPath('syndic-node') });
after(() => network.close());
const client = network.client();
const [asset, order] = ['DEM', '7'];
const customer = await network.newAccount();

async function newShop(): Promise<sdk.RequestPaymentRequest> {
  const { account: payee, signer: signers } = await network.newAccount({ balances: {} });
  const returnUrl = 'https://shop.example/orders/7';
  return { payee, reference: 'ORDER-7', asset, amount: '10', returnUrl, signers, idempotencyKey: 'order-7' };
}

const statusOf = async ({ request = '' }: sdk.RequestResult): Promise<string> =>
  (await client.requestOutcome({ request })).status;

const ending = ({ outcome, code }: sdk.TaskResult): string => [outcome, code].join(' ').trim();

// The first three tests run commands, which need the real clock.
test('an order is paid with a card, a voucher and money, and refunded to each', TIMEOUT, async () => {
  const [shop, buyer] = [await network.newAccount({ balances: {} }), await network.newAccount()];
  const { account: payee, signer: signers } = shop;
  const syndic = (...parameters: string[]): Promise<string> => run('syndic', ...parameters, `--node=${network.url}`);
  const issuer = `--key=${network.directory}/keys/AB.key`;
  const terms = ['--issuer=AB', '--for=90d', `--redeemers=${payee}`, `--fund=${payee}`, `--key=${shop.keyFile}`];
  const give = async (code: string, worth: string, units: string): Promise<void> => {
    await syndic('voucher', 'create', code, `--name=${code}`, worth, ...terms, issuer);
    await syndic('asset', 'mint', code, units, `--to=${buyer.account}`, issuer);
  };
  await Promise.all([give('TEA', '--worth=5 DEM', '1'), give('CARD', '--balance=DEM', '30')]);
  const refund = (idempotencyKey: string, amount?: string): Promise<sdk.TaskResult> =>
    client.refundOrder({ payee, order, amount, signers, idempotencyKey });
  const basket = { payee, order, reference: 'ORDER-7', asset, amount: '48', signers, acceptVouchers: true };
  const { request } = (await client.requestPayment(basket)).requireDone();
  assert.equal((await client.requestPayment(basket)).request, request);
  await assert.rejects(client.requestHold(basket), /unknown option acceptVouchers/);
  assert.equal(ending(await refund('a')), 'refused order_not_paid');
  const payer = [`--by=${buyer.account}`, `--key=${buyer.keyFile}`];
  await syndic('request', 'pay', request, '--voucher=CARD', '--voucher=TEA', ...payer);
  assert.equal((await client.getOrder({ payee, order })).paid, '48.00');
  assert.equal((await client.statement({ account: payee, asset })).closing, '13.00');

  const [first, again] = [await refund('a', '35'), await refund('a', '35')];
  assert.deepEqual([first.outcome, again.outcome, again.transaction], ['done', 'already_done', first.transaction]);
  assert.equal(ending(await refund('a', '1')), 'key_conflict idempotency_key_conflict');
  assert.equal(ending(await refund('b', '10')), 'refused refund_splits_voucher');
  assert.equal(ending(await refund('b', '14')), 'refused return_exceeds_payment');
  assert.deepEqual([await refund('b'), await refund('b')].map(ending), ['done', 'already_done']);
  const { status, refunded } = await client.getOrder({ payee, order });
  assert.deepEqual([status, refunded], ['refunded', '48.00']);
});

test('a captured hold is refunded once through either task', TIMEOUT, async () => {
  const shop = await newShop();
  const { payee, signers, reference } = shop;
  const { request } = (await client.requestHold({ ...shop, order })).requireDone();
  const options = [`--by=${customer.account}`, `--key=${customer.keyFile}`, `--node=${network.url}`];
  await run('syndic', 'request', 'accept', request, ...options);
  const note = { payee, signers, amount: '3', reasonCode: 'CUST', reason: 'Cold & wet', idempotencyKey: 'a' };
  assert.equal(ending(await client.refundOrder({ ...note, order })), 'refused order_not_paid');
  await client.capture({ payer: customer.account, payee, reference, amount: '8', signers, idempotencyKey: 'c' });
  const first = await client.refundOrder({ ...note, order });
  const { payment = '', refunded, refundable, refundPending, refundReturned } = await client.getOrder({ payee, order });
  assert.deepEqual([refunded, refundable, refundPending, refundReturned], ['3.00', '5.00', '0.00', '0.00']);
  const again = await client.returnPayment({ ...note, payment });
  assert.deepEqual([first.outcome, again.outcome, again.transaction], ['done', 'already_done', first.transaction]);
  assert.match(JSON.stringify(await client.get('/v1/payments', { query: { account: payee } })), /Cold & wet/);
  await assert.rejects(client.returnPayment({ ...note, payment: 'ab'.repeat(32) }), sdk.InputError);
});

test('a subscription renews on its day', TIMEOUT, async () => {
  const shop = await newShop();
  const terms = { ...shop, order, period: 'week', timeZone: 'America/Panama', arrears: 1 } as const;
  const { request } = (await client.requestMandate(terms)).requireDone();
  assert.equal((await client.requestMandate(terms)).request, request);
  const options = [`--by=${customer.account}`, `--key=${customer.keyFile}`, `--node=${network.url}`];
  await run('syndic', 'request', 'accept', request, ...options);
  assert.equal((await client.getOrder({ payee: shop.payee, order })).status, 'authorised');

  const name = { payer: customer.account, creditor: shop.payee, reference: shop.reference };
  const debit = { ...name, asset, signers: shop.signers };
  (await client.collect({ ...debit, amount: '7', idempotencyKey: 'first' })).requireDone();
  const renewal = (await client.getMandate(name))?.periodEnd ?? assert.fail('no period');
  assert.equal(Number(renewal) % (24 * HOUR), 5 * HOUR);
  await network.advance({ milliseconds: Number(renewal) - Number(await network.now()) });
  const { period, periodStart, left, arrears } = (await client.getMandate(name)) ?? assert.fail('no mandate');
  assert.deepEqual([period, periodStart, left, arrears], ['week', renewal, '10.00', '3.00']);
  (await client.collect({ ...debit, amount: '10', idempotencyKey: 'second' })).requireDone();
});

test('a changed basket replaces the link of its order', TIMEOUT, async () => {
  const shop = { ...(await newShop()), order };
  assert.equal((await client.getOrder({ payee: shop.payee, order })).status, 'unpaid');
  const [first, again] = [await client.requestPayment(shop), await client.requestPayment(shop)];
  assert.deepEqual(
    [first.outcome, again.outcome, again.link, again.status],
    ['done', 'already_done', first.link, 'open'],
  );
  const changed = await Promise.all(['11', '12', '13'].map((amount) => client.requestPayment({ ...shop, amount })));
  const statuses = await Promise.all([first, ...changed].map(statusOf));
  assert.deepEqual(statuses.sort(), ['cancelled', 'cancelled', 'cancelled', 'open']);
});

test('only an order needs no idempotency key', TIMEOUT, async () => {
  const { payee, reference, amount, signers } = await newShop();
  const terms = { payee, reference, asset, amount, signers };
  assert.equal((await client.requestPayment({ ...terms, order })).outcome, 'done');
  // @ts-expect-error It has neither a key nor an order.
  await assert.rejects(client.requestPayment(terms), /idempotencyKey is required/);
});

test('an expired link is renewed for an order, and otherwise called expired', TIMEOUT, async () => {
  const shop = await newShop();
  const [first, plain] = [await client.requestHold({ ...shop, order }), await client.requestPayment(shop)];
  assert.equal((await client.requestHold({ ...shop, order })).request, first.request);
  assert.match((await client.requestPayment({ ...shop, amount: '15' })).message, /cancel it first/);
  await network.advance({ minutes: 31 });
  const [renewed, repeated] = [await client.requestHold({ ...shop, order }), await client.requestPayment(shop)];
  assert.deepEqual([renewed.outcome, renewed.status, await statusOf(first)], ['done', 'open', 'expired']);
  assert.deepEqual([repeated.outcome, repeated.link, repeated.status], ['already_done', plain.link, 'expired']);
});

test('a paid order gets no link, and says what is left to refund', TIMEOUT, async () => {
  const shop = await newShop();
  const { payee, signers } = shop;
  const { request } = (await client.requestPayment({ ...shop, order })).requireDone();
  await client.send([{ type: 'RequestPay', request, by: customer.account, amount: 1000n }], [customer.signer]);
  const again = await client.requestPayment({ ...shop, order, amount: '15' });
  assert.deepEqual([ending(again), again.request, again.link], ['refused order_paid', request, undefined]);
  assert.equal((await client.cancelRequest({ payee, request, signers, idempotencyKey: 'c' })).code, 'request_paid');
  const { payment = '' } = await client.getOrder({ payee, order });
  (await client.returnPayment({ payee, payment, amount: '4', signers, idempotencyKey: 'r' })).requireDone();
  const { status, payer, paid, refunded, refundable } = await client.getOrder({ payee, order });
  assert.deepEqual([status, payer, paid, refunded, refundable], ['paid', customer.account, '10.00', '4.00', '6.00']);
});

test('an invoice is paid once under any key', TIMEOUT, async () => {
  const { payee, signers } = await newShop();
  const payment = { payer: customer.account, payee, asset, amount: '5', signers: customer.signer };
  const pay = (idempotencyKey: string, changes: Partial<sdk.PayRequest> = {}): Promise<sdk.TaskResult> =>
    client.pay({ ...payment, invoice: 'INV-1001', ...changes, idempotencyKey });
  const { transaction = '' } = (await pay('a')).requireDone();
  for (const again of [await pay('a'), await pay('b', { invoice: 'inv 1001' })]) {
    assert.deepEqual([again.outcome, again.transaction], ['already_done', transaction]);
  }
  assert.equal(ending(await pay('a', { invoice: 'INV-1002' })), 'key_conflict idempotency_key_conflict');
  assert.equal(ending(await pay('b', { amount: '6' })), 'key_conflict identity_paid');
  assert.equal(ending(await pay('b', { amount: '6', part: 2 })), 'done');

  (await client.returnPayment({ payee, payment: transaction, signers, idempotencyKey: 'r' })).requireDone();
  assert.equal(ending(await pay('c')), 'refused invoice_returned');
  assert.equal(ending(await pay('c', { allowSimilar: true })), 'done');

  (await pay('d', { invoice: undefined, remittance: 'INV-2001' })).requireDone();
  assert.equal(ending(await pay('e', { invoice: 'INV-2001' })), 'refused similar_order');
  const race = await Promise.all(['f', 'g'].map((key) => pay(key, { invoice: 'INV-3001', supplier: '4471' })));
  assert.deepEqual(race.map(ending).sort(), ['already_done', 'done']);
  const { closing, entries } = await client.statement({ account: payee, asset });
  assert.deepEqual([closing, entries[0]?.remittance], ['21.00', 'INV-1001']);
  await assert.rejects(pay('h', { invoice: 'N/A' }), sdk.InputError);
});
