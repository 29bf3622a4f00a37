// The tasks that the TypeScript SDK of release 0.6.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { KeyOutsideWindowError, TaskClient, accountId } from '@syndic/sdk';
import { loadKeyFile } from '@syndic/sdk/node';

const [url, directory, outcome] = process.argv.slice(2);
const client = new TaskClient({ nodes: [url] });
const [bank, key] = await Promise.all(['AB', 'alice'].map((name) => loadKeyFile(`${directory}/keys/${name}.key`)));
const [payer, shop] = [241n, 242n].map((number) => accountId('AB', number));
const asset = 'DEM';
const expect = (result: { outcome: string }) => assert.equal(result.outcome, outcome);

const { days, oldest, newest } = await client.keyWindow();
assert.ok(days === 7 && oldest < newest);
// The date is part of each key, so a repeat reads it from this file.
const stored = `${directory}/key-date-241`;
if (outcome === 'done') await writeFile(stored, newest);
const date = await readFile(stored, 'utf8');
const once = (idempotencyKey: string) => ({ signers: key, idempotencyKey, keyDate: date });

for (const account of [payer, shop]) {
  expect(await client.openAccount({ account, publicKey: key.publicKey, ...once(`open-${account}`), signers: bank }));
}
const fund = (amount: string, keyDate?: string) => client.pay({ payer: 'AB11-1001', payee: payer, asset, amount, ...once('fund-241'), keyDate });
expect(await fund('10', date));
assert.equal((await fund('11', date)).outcome, 'key_conflict');
// The same text without a date is another key.
expect(await fund('3'));
await assert.rejects(fund('10', '2020-01-01'), (error) => error instanceof KeyOutsideWindowError && error.code === 'idempotency_key_too_old');

const atlas = { payee: shop, order: 'atlas' };
if (outcome === 'done') {
  const { request } = (await client.requestPayment({ ...atlas, reference: 'sale', asset, amount: '12', signers: key })).requireDone();
  await client.send([{ type: 'RequestPay', request, by: payer, amount: 1200n }], [key]);
}
expect(await client.refundOrder({ ...atlas, amount: '5', reasonCode: 'CUST', reason: 'Torn cover', ...once('credit-note') }));
const paid = await client.getOrder(atlas);
assert.deepEqual([paid.refundable, paid.refundPending, paid.refundReturned], ['7.00', '0.00', '0.00']);
console.log('ok');
