// The tasks that the TypeScript SDK of release 0.4.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
import assert from 'node:assert/strict';
import { TaskClient, accountId } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const [url, directory, outcome] = process.argv.slice(2);
const client = new TaskClient({ nodes: [url] });
const [bank, key] = await Promise.all(['AB', 'alice'].map((name) => loadKeyFile(`${directory}/keys/${name}.key`)));
const [payer, shop, seller] = [221n, 222n, 223n].map((number) => accountId('AB', number));
const asset = 'DEM';
const once = (idempotencyKey: string) => ({ signers: key, idempotencyKey });
const expect = (result: { outcome: string }) => assert.equal(result.outcome, outcome);

for (const account of [payer, shop, seller]) {
  expect(await client.openAccount({ account, publicKey: key.publicKey, ...once(`open-${account}`), signers: bank }));
}
expect(await client.pay({ payer: 'AB11-1001', payee: payer, asset, amount: '100', ...once('fund-221') }));
const parts = [
  { payee: shop, amount: '12' },
  { payee: seller, amount: '6' },
];
expect(await client.split({ payer, asset, parts, endToEndId: 'order-7', ...once('split') }));

const order = (reference: string, amount: string) => ({ payee: shop, reference, asset, amount, ...once(reference) });
const returnUrl = 'https://shop.example/orders/9';
const asked = (await client.requestPayment({ ...order('tea', '19.90'), returnUrl })).requireDone();
expect(asked);
assert(asked.link);
expect(await client.cancelRequest({ payee: shop, request: asked.request, ...once('cancel') }));
const ended = await client.requestOutcome({ request: asked.request });
assert.deepEqual([ended.status, ended.amount, ended.reference], ['cancelled', '19.90', 'tea']);
expect(await client.requestPayment(order('cup', '3')));
expect(await client.requestHold(order('room', '9')));
expect(await client.requestMandate(order('box', '8')));

const mandate = (reference: string) => ({ payer, creditor: shop, reference });
for (const name of ['revoked', 'surrendered']) {
  expect(await client.grantMandate({ ...mandate(name), asset, maxAmount: '9', payees: [seller], ...once(name) }));
}
expect(await client.collect({ ...mandate('revoked'), asset, amount: '8', payee: seller, ...once('collect') }));
expect(await client.revokeMandate({ ...mandate('revoked'), ...once('end') }));
expect(await client.surrenderMandate({ ...mandate('surrendered'), ...once('end') }));
const revoked = await client.getMandate(mandate('revoked'));
assert.deepEqual([revoked?.status, revoked?.payees], ['revoked', [seller]]);

assert.equal((await client.statement({ account: seller, asset })).closing, '14.00');
for await (const event of client.followAccount({ account: shop })) {
  const granted = event.actions?.find((action) => action.kind === 'mandate-grant');
  if (!granted) continue;
  assert.equal(granted.reference, 'revoked');
  console.log('ok');
  break;
}
