// The tasks that the TypeScript SDK of release 0.5.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
import assert from 'node:assert/strict';
import { TaskClient, accountId } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const [url, directory, outcome] = process.argv.slice(2);
const client = new TaskClient({ nodes: [url] });
const [bank, key] = await Promise.all(['AB', 'alice'].map((name) => loadKeyFile(`${directory}/keys/${name}.key`)));
const [payer, shop] = [231n, 232n].map((number) => accountId('AB', number));
const asset = 'DEM';
const once = (idempotencyKey: string) => ({ signers: key, idempotencyKey });
const expect = (result: { outcome: string }) => assert.equal(result.outcome, outcome);

for (const account of [payer, shop]) {
  expect(await client.openAccount({ account, publicKey: key.publicKey, ...once(`open-${account}`), signers: bank }));
}
expect(await client.pay({ payer: 'AB11-1001', payee: payer, asset, amount: '40', toBank: false, ...once('fund-231') }));

const bill = (invoice: string, amount: string, name: string) => ({ payer, payee: shop, asset, amount, invoice, ...once(name) });
expect(await client.pay(bill('GR-2027/031', '4', 'invoice')));
expect(await client.pay({ ...bill('GR-32', '2', 'second part'), supplier: '77', part: 2 }));
// Only the identity connects these to the payments above.
assert.equal((await client.pay(bill('gr 2027-31', '4', `respelt ${outcome}`))).outcome, 'already_done');
assert.equal((await client.pay({ ...bill('GR-032', '3', `changed ${outcome}`), supplier: '077', part: 2 })).code, 'identity_paid');

const terms = (order: string, reference: string, amount: string) => ({ payee: shop, order, reference, asset, amount, signers: key });
const sell = (order: string, amount: string) => client.requestPayment({ ...terms(order, 'sale', amount), acceptVouchers: true });
const link = await sell('Bücher/1', '17');
expect(link);
const open = await client.getOrder({ payee: shop, order: 'Bücher/1' });
assert.deepEqual([link.status, open.status, open.request], ['open', 'open', link.request]);
expect(await client.requestHold(terms('room', 'room', '9')));
expect(await client.requestMandate({ ...terms('paper', 'paper', '8'), timeZone: 'Asia/Shanghai', arrears: 3 }));

if (outcome === 'done') {
  const { request } = (await sell('atlas', '12')).requireDone();
  await client.send([{ type: 'RequestPay', request, by: payer, amount: 1200n }], [key]);
}
assert.equal((await sell('atlas', '12')).code, 'order_paid');
expect(await client.refundOrder({ payee: shop, order: 'atlas', amount: '5', ...once('credit-note') }));
const paid = await client.getOrder({ payee: shop, order: 'atlas' });
assert.deepEqual([paid.status, paid.payer, paid.refundable], ['paid', payer, '7.00']);

const club = { payer, creditor: shop, reference: 'club' };
expect(await client.grantMandate({ ...club, asset, maxAmount: '9', maxPerMonth: '25', ...once('club') }));
const mandate = await client.getMandate(club);
assert.deepEqual([mandate?.period, mandate?.left], ['month', '25.00']);

assert.deepEqual((await client.exceptions({ account: shop })).exceptions, []);
assert.equal((await client.statement({ account: payer, asset })).closing, '27.00');
console.log('ok');
