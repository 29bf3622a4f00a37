// One recipe for each task. Running it again changes nothing, and prints `already_done`.
//
//   syndic-node dev --port 7100 --dir network &
//   node recipes.mjs http://127.0.0.1:7100 network/keys

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { argv } from 'node:process';
import { TaskClient, accountId, formatKeyFile, generateKey, newVoucherCode } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const [node, keys] = argv.slice(2);
const client = new TaskClient({ nodes: [node] });
const key = (name) => loadKeyFile(`${keys}/${name}.key`);
const [alice, bob, carol, shop] = ['AB11-1001', 'CD23-2002', 'EF35-3003', 'AB83-3003'];
const [aliceKey, shopKey, bankKey] = [await key('alice'), await key('shop'), await key('AB')];
const asset = 'DEM';

/** Stores a secret before its first use, so that a second run makes the same request. */
function stored(name, secret) {
  if (!existsSync(`${keys}/${name}`)) writeFileSync(`${keys}/${name}`, secret, { mode: 0o600, flag: 'wx' });
  return readFileSync(`${keys}/${name}`, 'utf8');
}

async function report(name, task) {
  const result = (await task).requireDone();
  console.log(name, result.outcome);
  // The key was paid, but this node cannot show that the amount and the payee were the same.
  if (result.detailsKnown === false) console.warn(result.message);
  return result;
}

// Open an account.
stored('dora.key', formatKeyFile(await generateKey('ed25519')));
const dora = { account: accountId('AB', 7001n), publicKey: (await key('dora')).publicKey, label: 'Dora' };
await report('openAccount', client.openAccount({ ...dora, signers: bankKey, idempotencyKey: 'customer-7001' }));

// Pay, and return a part.
const order = { payer: alice, payee: shop, asset, amount: '12.50', remittance: 'Order 41' };
const paid = await report('pay', client.pay({ ...order, signers: aliceKey, idempotencyKey: 'order-41' }));
const refund = { payee: shop, payment: paid.transaction, amount: '2.50', reason: 'Damaged' };
await report('returnPayment', client.returnPayment({ ...refund, signers: shopKey, idempotencyKey: 'refund-41' }));

// Pay out a list.
const lines = [
  { id: 'bob', payee: bob, amount: '100.00' },
  { id: 'carol', payee: carol, amount: '120.00', remittance: 'January' },
];
await report('payOut', client.payOut({ payer: shop, asset, lines, signers: shopKey, idempotencyKey: 'wages-01' }));

// Hold, and capture a part.
const room = { payer: alice, payee: shop, reference: 'room-12' };
const deposit = { asset, amount: '90.00', validFor: { days: 3 }, signers: aliceKey };
await report('hold', client.hold({ ...room, ...deposit, idempotencyKey: 'hold-room-12' }));
await report('capture', client.capture({ ...room, amount: '70.00', signers: shopKey, idempotencyKey: 'bill-room-12' }));

// Hold, and release.
const car = { payer: alice, payee: shop, reference: 'car-3' };
await report('hold', client.hold({ ...car, ...deposit, idempotencyKey: 'hold-car-3' }));
await report('release', client.release({ ...car, signers: shopKey, idempotencyKey: 'release-car-3' }));

// Grant a mandate, and collect a direct debit.
const gym = { payer: alice, creditor: shop, reference: 'gym-7', asset };
const limits = { maxAmount: '30.00', maxPerMonth: '60.00' };
await report('grantMandate', client.grantMandate({ ...gym, ...limits, signers: aliceKey, idempotencyKey: 'gym-7' }));
await report('collect', client.collect({ ...gym, amount: '29.90', signers: shopKey, idempotencyKey: 'gym-7-01' }));

// End a mandate as its payer, and read it.
const membership = { payer: alice, creditor: shop, reference: 'gym-7' };
await report('revokeMandate', client.revokeMandate({ ...membership, signers: aliceKey, idempotencyKey: 'gym-7-end' }));
console.log('getMandate', (await client.getMandate(membership)).status);

// Collect for a sub-merchant, and end the mandate as its creditor.
const market = { payer: alice, creditor: shop, reference: 'market' };
const sellers = { ...market, asset, maxAmount: '50.00', payees: [bob, carol] };
await report('grantMandate', client.grantMandate({ ...sellers, signers: aliceKey, idempotencyKey: 'market' }));
const platform = { ...market, signers: shopKey };
await report('collect', client.collect({ ...platform, payee: bob, asset, amount: '8.00', idempotencyKey: 'market-1' }));
await report('surrenderMandate', client.surrenderMandate({ ...platform, idempotencyKey: 'market-end' }));

// Split an order between a seller and the platform.
const parts = [
  { payee: bob, amount: '19.00' },
  { payee: shop, amount: '1.00' },
];
const basket = { payer: alice, asset, parts, endToEndId: 'order-42' };
await report('split', client.split({ ...basket, signers: aliceKey, idempotencyKey: 'order-42' }));

// Ask for a payment. Store `request` with the order, and send the customer to `link`.
const checkout = { payee: shop, asset, amount: '25.00', returnUrl: 'https://shop.example/thanks', signers: shopKey };
const numbered = (reference) => ({ ...checkout, reference, idempotencyKey: reference });
const { request, link } = await report('requestPayment', client.requestPayment(numbered('order-43')));
console.log('link', link);

// Cancel it, and read its outcome. Fulfil an order only if the status is `done`.
const cancellation = { payee: shop, request, signers: shopKey, idempotencyKey: 'cancel-43' };
await report('cancelRequest', client.cancelRequest(cancellation));
console.log('requestOutcome', (await client.requestOutcome({ request })).status);

// Ask for a hold, and for a mandate. Their outcomes name the `payer` for `capture` and `collect`.
await report('requestHold', client.requestHold({ ...numbered('room-14'), holdFor: { days: 3 } }));
await report('requestMandate', client.requestMandate({ ...numbered('box-5'), period: 'week' }));

// Issue a voucher, present it and redeem it.
const voucher = 'SPRING5';
const terms = { issuer: 'AB', voucher, name: 'Spring', currency: asset, value: '5.00', fund: shop, merchants: [shop] };
const issue = { ...terms, count: 10, holder: alice, signers: [bankKey, shopKey], idempotencyKey: 'spring' };
await report('issueVoucher', client.issueVoucher(issue));
const code = stored('spring.code', newVoucherCode());
const presentation = { holder: alice, voucher, code, signers: aliceKey, idempotencyKey: 'spring-1' };
await report('presentVoucher', client.presentVoucher(presentation));
const sale = { merchant: shop, code, purchase: '20.00', signers: shopKey, idempotencyKey: 'sale-88' };
await report('redeemVoucher', client.redeemVoucher(sale));

// Get a statement.
const { entries, closing } = await client.statement({ account: alice, asset });
console.log('statement', entries.length, closing);

// Follow events. An application stores each `cursor` with its effect, and passes the last one as `after`.
for await (const event of client.followAccount({ account: shop })) {
  if (event.transaction !== paid.transaction) continue;
  console.log('followAccount', event.entries[0].amount);
  break;
}
