// The desk's tariff, fees and sales.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accountId, readKeyFile, singleKey, transfer } from '@syndic/sdk';
import { tagOf } from '../app/cashier/till-keys.ts';
import { showParts } from './desk-steps.ts';
import { startDevNode } from './harness/dev-node.ts';
import { api, browserTest, cli, eventually, network, newAccount, operator, operatorKeyFile, send } from './harness/index.ts';
import { button, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { addTill, recordsOf, setUp } from './till-steps.ts';
import * as treasury from './treasury-steps.ts';

browserTest('a shop accepts a tariff, and sees each sale once with its fee and its till', async ({ open }) => {
  const [{ shop, customer, key: front, link }, bank] = await Promise.all([setUp(), operator()]);
  const [asset, feeAccount] = [network.currency, accountId(network.institution, 8800n)];
  const [back] = await Promise.all([
    addTill(shop, undefined, 'Back counter'),
    send([{ type: 'AccountOpen', account: feeAccount, keys: singleKey(bank.publicKey), label: 'Fees' }], [bank]),
  ]);
  const offer = (terms: string) =>
    cli(...`billing offer ${asset} --account ${feeAccount} --limit 500 ${terms} --key`.split(' '), operatorKeyFile());
  await offer('--rate 1.5 --fixed 0.10 --max 5');
  const { page } = await open('merchant#/sales', { identity: shop });
  await page.getByRole('link', { name: 'Review the tariff' }).click();
  await press(page, 'Accept the tariff');
  await shows(page, 'Fee per payment 1.50% + €0.10 Largest fee €5.00 Monthly debit limit €500.00');
  await review(page, 'desk-tariff-accept');
  await button(page, 'Accept the tariff').last().dblclick();
  await shows(page, 'Your tariff');

  // One till sells, and the other refunds.
  const sale = `0101-${tagOf(front.publicKey)}-K7M2QX`;
  const payment = { from: customer.account, to: shop.account, asset, amount: 6000n, endToEndId: sale };
  const { id, time = 0 } = await send([transfer(payment)], [customer.signer]);
  const original = { id: `${id}:0`, payer: payment.from, payee: payment.to, asset, amount: 6000n, time: BigInt(time) };
  const action = { type: 'Return', amount: 2000n, sequence: 1 } as const;
  await send([{ type: 'PaymentReturn', original, action, code: '', reason: '' }], [back.key]);
  const { page: till } = await open(link);
  await press(till, 'Sell a gift card');
  await fill(till, 'Value', '25');
  await press(till, 'Add to the bill');
  await shows(till, 'Birthday card');
  await press(till, 'Edit the total');
  await enterTotal(till, '12');
  await press(till, 'Paid in cash');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 1));
  await till.close();
  const [record = assert.fail()] = await recordsOf(shop);
  await api.post('/v1/till-records', { ...record, till: back.key.publicKey });

  await press(page, 'Sales');
  const totals = 'Gross sales €97.00 Refunds €20.00 Fees €0.67 Net sales €76.33';
  await shows(page, totals, 'Wallet 1 €60.00 €20.00 Cash 1 €37.00 €0.00', 'Gift cards sold €25.00', /Front counter · \S+ €37\.00/);
  await showParts(page);
  await shows(page, 'Sale Partly refunded', `Front counter · ${sale} €60.00 Payment for a sale Fee €1.00 · Net €59.00 €60.00`);
  await shows(page, 'Back counter Fee credit €0.33 −€20.00');
  const bars = await page.locator('.chart tbody td').allTextContents();
  assert.deepEqual([bars.length, bars.reduce((sum, text) => sum + Number(text.slice(1)), 0)], [7, 97]);
  await review(page, 'desk-sales-fees');
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Export CSV')]);
  const rows = await readFile(await file.path(), 'utf8');
  assert.match(rows, /,EUR,-20\.00,-0\.33,-19\.67,Back counter,Wallet,Till,.*\r\n.*,EUR,60\.00,1\.00,59\.00,Front counter,/);

  // Two signers change the tariff, which leaves the earlier fees as they were.
  const partner = await newAccount();
  await api.post('/v1/till-records', { ...record, id: 'damaged', body: '{}' });
  await Promise.all([treasury.share(shop, [partner]), offer('--rate 2')]);
  await page.reload();
  await page.getByRole('link', { name: 'Review the tariff' }).click();
  await shows(page, 'Your tariff Fee per payment 1.50%', 'offer Fee per payment 2.00%', /\(UTC\) Day not ended Sales €60\.00/);
  await review(page, 'desk-tariff');
  await press(page, 'Accept the tariff');
  await treasury.pressInDialog(page, /Propose/);
  const { page: second } = await open('merchant#/fees', { identity: { account: shop.account, seed: partner.seed } });
  await shows(second, 'awaits your signature', 'lets your bank collect', '2.00% + 0.00 EUR');
  await review(second, 'desk-tariff-proposal');
  await treasury.sign(second);
  await shows(second, 'Your tariff Fee per payment 2.00%');
  await press(second, 'Sales');
  await shows(second, totals, 'may be missing');
});

browserTest('the desk shows arrears from before its period until the bank has collected them', async ({ open }) => {
  const directory = join(network.directory, 'fees');
  const node = await startDevNode(network.programs, '--port', '0', '--dir', directory);
  const syndic = async (command: string, key: string): Promise<unknown> => {
    const { chain_time } = await node.control<{ chain_time: string | null }>('clock');
    const env = { SYNDIC_NODE: node.url, SYNDIC_CHAIN_TIME: chain_time ?? undefined, SYNDIC_KEY: `keys/${key}.key` };
    return promisify(execFile)(join(network.programs, 'syndic'), command.split(' '), { cwd: directory, env });
  };
  try {
    const [account, feeAccount] = [accountId('AB', 3003n), accountId('AB', 8800n)];
    const parties = `--from ${accountId('AB', 1001n)} --to ${account}`;
    const { publicKey } = await readKeyFile(await readFile(join(directory, 'keys/AB.key'), 'utf8'));
    await syndic(`account open ${feeAccount} --holder ${publicKey}`, 'AB');
    await syndic(`billing offer DEM --account ${feeAccount} --rate 2 --limit 100`, 'AB');
    await syndic(`billing accept DEM --shop ${account}`, 'shop');
    await syndic(`hold reserve room 50 DEM ${parties}`, 'alice');
    await syndic(`hold capture room 40 ${parties}`, 'shop');
    const day = new Date(Number((await node.api.status()).block_time)).toISOString().slice(0, 10);
    await node.control('clock/advance', { by: '10d' });

    const { seed } = await readKeyFile(await readFile(join(directory, 'keys/shop.key'), 'utf8'));
    const { page } = await open(`${node.url}/merchant#/sales`, { identity: { account, seed } });
    await shows(page, /Unpaid fees since .*: 0\.80 DEM/, 'No sales or payments');
    await review(page, 'desk-arrears');
    await syndic(`billing ${day} --bank AB --collect`, 'AB');
    await press(page, '30 days');
    await shows(page, 'Gross sales 40.00 DEM', 'Fees 0.80 DEM Net sales 39.20 DEM', 'Fees collected by the bank');
    assert.doesNotMatch(await page.locator('main').innerText(), new RegExp(`Unpaid|${feeAccount}`));
    await review(page, 'desk-sales-month');
    await press(page, 'Refund');
    await press(page, 'Confirm the refund');
    await shows(page, 'Refunds 40.00 DEM Fees 0.00 DEM Net sales 0.00 DEM');
    await page.close();
  } finally {
    await node.stop();
  }
});
