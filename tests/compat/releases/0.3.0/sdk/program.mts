// Every task of the TypeScript SDK of release 0.3.0. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
import assert from 'node:assert/strict';
import { TaskClient, accountId } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const [url, directory, outcome] = process.argv.slice(2);
const client = new TaskClient({ nodes: [url] });
const [bank, key] = await Promise.all(['AB', 'alice'].map((name) => loadKeyFile(`${directory}/keys/${name}.key`)));
const [payer, payee] = [accountId('AB', 211n), accountId('AB', 212n)];
const [asset, voucher, code] = ['DEM', 'SCRIPT', '22'.repeat(32)];
const once = (idempotencyKey: string) => ({ signers: key, idempotencyKey });
const expect = (result: { outcome: string }) => assert.equal(result.outcome, outcome);

for (const account of [payer, payee]) {
  expect(await client.openAccount({ account, publicKey: key.publicKey, ...once(`open-${account}`), signers: bank }));
}
expect(await client.pay({ payer: 'AB11-1001', payee: payer, asset, amount: '100', ...once('fund-211') }));
const rent = { payer, payee, asset, amount: '12.50', remittance: 'rent', ...once('pay') };
const paid = (await client.pay(rent)).requireDone();
expect(paid);
assert(paid.transaction);
assert.equal((await client.pay({ ...rent, amount: '13' })).outcome, 'key_conflict');
expect(await client.returnPayment({ payee, payment: paid.transaction, ...once('return') }));
const lines = ['1', '2'].map((amount) => ({ id: amount, payee, amount }));
expect(await client.payOut({ payer, asset, lines, ...once('a-key-that-is-longer-than-a-run-may-be') }));
for (const reference of ['room', 'car']) {
  expect(await client.hold({ payer, payee, reference, asset, amount: '9', ...once(reference) }));
}
expect(await client.capture({ payer, payee, reference: 'room', amount: '4', ...once('room') }));
expect(await client.release({ payer, payee, reference: 'car', ...once('car') }));
const gym = { payer, creditor: payee, reference: 'gym', asset, ...once('gym') };
expect(await client.grantMandate({ ...gym, maxAmount: '9' }));
expect(await client.collect({ ...gym, amount: '8' }));
const terms = { issuer: 'AB', voucher, name: 'Gate', currency: asset, value: '16', fund: payer, merchants: [payee] };
expect(await client.issueVoucher({ ...terms, count: 2, signers: [bank, key], idempotencyKey: voucher }));
expect(await client.presentVoucher({ holder: payer, voucher, code, ...once('sale') }));
expect(await client.redeemVoucher({ merchant: payee, code, purchase: '20', ...once('sale') }));

assert.equal((await client.statement({ account: payee, asset })).closing, '31.00');
for await (const event of client.followAccount({ account: payee })) {
  if (event.entries.length === 0) continue;
  assert.deepEqual([event.transaction, event.entries[0].remittance], [paid.transaction, 'rent']);
  console.log('ok');
  break;
}
