// The desk's Sales screen, which displays the node's report, and its refunds of payments with vouchers.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as sdk from '@syndic/sdk';
import { exported, showParts } from './desk-steps.ts';
import { startDevNode } from './harness/dev-node.ts';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  type Holder,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  present,
  send,
  transfer,
} from './harness/index.ts';
import { button, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { addTill, recordsOf, sell } from './till-steps.ts';

const DAY = 86_400_000;

const codeOf = async (holder: Holder, asset: string, units: bigint) =>
  sdk.signerFromSeed(sdk.fromHex((await present(holder, asset, units)).hex));

browserTest('a sale that a partner’s gift card pays is in gross sales and in the export', async ({ open }) => {
  const [cafe, mall, customer] = await Promise.all([
    newMerchant(),
    newMerchant({ label: 'Mall', funds: 50_000n }),
    newAccount({ funds: 700n }),
  ]);
  const card = await newVoucher(mall, { name: 'Mall card', storedBalance: true, shops: [cafe] });
  await transfer(mall, customer.account, card, 6000n);
  const code = await codeOf(customer, card, 6000n);
  await send(
    [{ type: 'VoucherAccept', code: code.publicKey, by: cafe.account, spend: 6000n, sale: 'S1' }],
    [cafe.signer, code],
  );
  await transfer(customer, cafe.account, network.currency, 700n);

  const { page } = await open('merchant#/sales', { identity: cafe });
  await shows(page, 'Gross sales €67.00 Refunds €0.00 Fees €0.00 Net sales €67.00', 'Time zone: Europe/Dublin');
  await shows(page, 'Wallet 1 €7.00 €0.00 Partners’ vouchers 1 €60.00', 'Till 1 €60.00 €0.00 Transfer 1 €7.00');
  await review(page, 'desk-sales-partner');
  const lines = await exported(page);
  assert.equal(
    Object.keys(lines[0] ?? {}).join(),
    'Time,Event,Campaign,Customer,Shop,Sale,Bill,Amount,Currency,Gross,Fee,Net,Till,Tender,Channel,Description,Time zone',
  );
  assert.deepEqual(
    lines.map(({ Event, Gross, Tender, Channel }) => [Event, Gross, Tender, Channel]),
    [
      ['Payment received', '7.00', 'Wallet', 'Transfer'],
      ['Paid by partners', '60.00', 'Partners’ vouchers', 'Till'],
    ],
  );
  const { page: issuer } = await open('merchant#/sales', { identity: mall });
  await shows(issuer, 'Gross sales €0.00', 'Paid to partners €60.00');
});

browserTest('the owner sees takings without a void, that a till closed short, and what the report lacks', async ({ open }) => {
  const shop = await newMerchant();
  const { page: till } = await open((await addTill(shop, undefined, 'Front counter')).link);
  await sell(till, '90');
  await enterTotal(till, '480');
  await press(till, 'Paid in cash');
  await shows(till, 'Paid €480.00');
  for (const name of ['Void sale', 'Void the sale', 'Done']) await press(till, name);
  for (const name of ['Today', 'Close the day']) await press(till, name);
  await fill(till, 'Cash counted', '52.60');
  await press(till, 'Confirm and close');
  await shows(till, 'Day closed');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 3));
  await till.close();

  const { page } = await open('merchant', { identity: shop });
  await shows(page, 'Today’s takings €90.00 Cash €90.00');
  await review(page, 'desk-home');
  await press(page, 'See all sales');
  await shows(page, 'Gross sales €90.00 Refunds €0.00', /Sale Voided [^€]* €480\.00/, 'Till 1 €90.00 €0.00');
  assert.deepEqual((await exported(page)).map(({ Gross }) => Gross).sort(), ['', '-480.00', '480.00', '90.00']);
  await shows(page, /Front counter .* Cash expected €90\.00 · counted €52\.60 €37\.40 short/, 'Cash 1 €90.00');
  assert.doesNotMatch(await page.locator('main').innerText(), /may be missing/);
  const [record = assert.fail()] = await recordsOf(shop);
  await api.post('/v1/till-records', { ...record, id: 'damaged', body: '{}' });
  await press(page, 'Today');
  await shows(page, 'a till stored a record that cannot be read', '€37.40 short');
  await review(page, 'desk-sales-closes');
});

browserTest('totals and exports last month, last year and any dates in the shop’s time zone', async ({ open }) => {
  const directory = join(network.directory, 'periods');
  const node = await startDevNode(network.programs, '--port', '0', '--dir', directory);
  const keyOf = async (key: string) => sdk.readKeyFile(await readFile(join(directory, `keys/${key}.key`), 'utf8'));
  const now = async (): Promise<number> => Number((await node.api.status()).block_time);
  const advanceTo = async (time: number) =>
    node.control('clock/advance', { by: `${Math.ceil((time - (await now())) / 1000)}s` });
  try {
    const [from, to, alice] = [sdk.accountId('AB', 1001n), sdk.accountId('AB', 3003n), await keyOf('alice')];
    const pay = async (...amounts: bigint[]): Promise<void> => {
      const payment = (amount: bigint) => sdk.transfer({ from, to, asset: 'DEM', amount, endToEndId: `N${amount}` });
      // A client reads the node's clock once.
      const client = new sdk.Client({ nodes: [node.url] });
      assert.equal((await client.send(amounts.map(payment), [alice])).state, 'applied');
    };
    const year = new Date((await now()) + 32 * DAY).getUTCFullYear();
    await advanceTo(Date.UTC(year, 10, 30, 12));
    await pay(500n);
    // In Shanghai, this is already the new year.
    await advanceTo(Date.UTC(year, 11, 31, 20));
    await pay(700n);
    await advanceTo(Date.UTC(year + 1, 0, 10, 12));
    await pay(...Array.from({ length: 60 }, (_, index) => BigInt(101 + index)));

    const { seed } = await keyOf('shop');
    const { page } = await open(`${node.url}/merchant#/sales`, { identity: { account: to, seed } });
    await shows(page, 'Gross sales 78.30 DEM');
    assert.equal(await button(page, 'Refund').count(), 50);
    assert.equal((await exported(page)).length, 60);
    await fill(page, 'Find a sale number, account or message', 'n101');
    await shows(page, 'N101 1.01 DEM');
    assert.equal((await exported(page, 'Export the matching lines')).length, 1);

    await press(page, 'Last month');
    await shows(page, `1 Dec ${year} to 31 Dec ${year}`, 'Gross sales 7.00 DEM');
    const timesOf = async () => (await exported(page)).map((line) => `${line.Time?.slice(0, 13)} ${line['Time zone']}`);
    assert.deepEqual(await timesOf(), [`${year}-12-31 20 Europe/Dublin`]);
    await press(page, 'Last year');
    await shows(page, `1 Jan ${year} to 31 Dec ${year}`, 'Gross sales 12.00 DEM', 'Gross sales by month');

    await press(page, 'Change the time zone');
    await fill(page, 'Time zone', 'Atlantis');
    await press(page, 'Save');
    await shows(page, 'Enter a time zone such as');
    await review(page, 'desk-time-zone');
    await fill(page, 'Time zone', 'asia/shanghai');
    await press(page, 'Save');
    await shows(page, 'Time zone: Asia/Shanghai', 'Gross sales 5.00 DEM');

    await page.reload();
    await press(page, 'Choose dates');
    const choose = async (first: string, last: string): Promise<void> => {
      await fill(page, 'First day', first);
      await fill(page, 'Last day', last);
      await press(page, 'Show');
    };
    await choose(`${year - 1}-01-01`, `${year}-12-31`);
    await shows(page, 'A period has at most 400 days');
    await choose(`${year}-12-02`, `${year}-12-01`);
    await shows(page, 'ends before it begins');
    await choose(`${year + 1}-01-01`, `${year + 1}-01-01`);
    await shows(page, 'Gross sales 7.00 DEM', 'Gross sales by hour');
    assert.deepEqual(await timesOf(), [`${year + 1}-01-01 04 Asia/Shanghai`]);
    await review(page, 'desk-sales-dates');
    await page.close();
  } finally {
    await node.stop();
  }
});

browserTest('a refund says what goes back to the partner whose card has paid', async ({ open }) => {
  const [mall, shop, customer, code] = await Promise.all([
    newMerchant({ label: 'Central Mall', funds: 5000n }),
    newMerchant(),
    newAccount({ funds: 2500n }),
    sdk.generateSigner(),
  ]);
  const asset = await newVoucher(mall, { storedBalance: true, shops: [shop] });
  await transfer(mall, customer.account, asset, 3000n);
  const [from, until] = [customer.account, BigInt(Date.now() + 60_000)];
  await send(
    [
      { type: 'VoucherShow', from, asset, amount: 3000n, code: code.publicKey, until },
      { type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend: 5500n, sale: 'A-8' },
      sdk.transfer({ from, to: shop.account, asset: network.currency, amount: 2500n, endToEndId: 'A-8' }),
    ],
    [customer.signer, shop.signer, code],
  );
  const { page } = await open('merchant#/sales', { identity: shop });
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '40');
  await shows(page, '€40.00 leaves your account now', '€30.00 of it goes back to the partner');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunded €40.00');
  assert.equal(await balanceOf(shop.account), 1500n);
});

browserTest('a payment link accepts vouchers, and its refund goes back to each part', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 1300n })]);
  const card = await newVoucher(shop, { name: 'Birthday card', storedBalance: true });
  const voucher = await newVoucher(shop);
  await transfer(shop, customer.account, card, 3000n);
  await transfer(shop, customer.account, voucher, 1n);
  const { page } = await open('merchant#/links', { identity: shop });
  assert.ok(await page.getByLabel('Accept my vouchers and gift cards').isChecked());
  await fill(page, 'Amount', '48');
  await fill(page, 'What it is for (optional)', 'Cake for Saturday');
  await fill(page, 'Order number (optional)', 'A-7');
  await review(page, 'desk-new-link');
  await press(page, 'Create the link');
  const [, request = ''] = (await page.getByLabel('Link', { exact: true }).inputValue()).split('/checkout#pay=');

  const query = { account: customer.account, request, vouchers: `${voucher},${card}` };
  const { parts, money, sale } = await api.get('/v1/payment-plan', { query });
  const codes = await Promise.all(parts.map(() => sdk.generateSigner()));
  const until = BigInt(Date.now() + 60_000);
  const redemptions = parts.flatMap(({ asset, units }, index): sdk.Instruction[] => {
    const code = codes[index]?.publicKey ?? '';
    return [
      { type: 'VoucherShow', from: customer.account, asset, amount: BigInt(units), code, until },
      { type: 'VoucherAccept', code, by: shop.account, spend: 4800n, sale },
    ];
  });
  const rest = { type: 'RequestPay', request, by: customer.account, amount: BigInt(money) } as const;
  await send([...redemptions, rest], [customer.signer, ...codes]);

  await press(page, 'Sales');
  await shows(page, 'Online 1 €13.00', 'Discounts given €5.00', 'Gift cards spent €30.00');
  const [paid] = await exported(page);
  assert.deepEqual([paid?.Sale, paid?.Channel, paid?.Description], ['A-7', 'Online', 'Cake for Saturday']);
  const assets = [card, network.currency, voucher];
  const holdings = () => Promise.all(assets.map((asset) => balanceOf(customer.account, asset)));
  await press(page, 'Refund');
  await shows(page, 'Birthday card €30.00 of €30.00 Money €13.00 of €13.00 Coffee voucher €5.00 of €5.00');
  await fill(page, 'Amount to refund', '45');
  await shows(page, 'A voucher goes back only whole');
  await fill(page, 'Amount to refund', '35');
  await shows(page, 'Money €5.00 of €13.00 Coffee voucher €0.00 of €5.00', '€5.00 leaves your account now');
  await review(page, 'desk-refund-parts');
  await button(page, 'Confirm the refund').dblclick();
  await shows(page, 'Refunded €35.00', 'Refunds €5.00');
  assert.deepEqual(await holdings(), [3000n, 500n, 0n]);
  await press(page, 'Refund');
  await shows(page, 'Left to refund €13.00');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunded €13.00', 'Net sales €0.00');
  assert.deepEqual(await holdings(), [3000n, 1300n, 1n]);
  await shows(page, /Sale Refunded [^€]* Cake for Saturday €48\.00/);
  assert.deepEqual([await page.locator('.desk-list > li').count(), await button(page, 'Refund').count()], [1, 0]);
  await showParts(page);
  await review(page, 'desk-sale-parts');

  await page.goto(page.url().replace(/#.*/, '#/links'));
  await page.getByLabel('Accept my vouchers and gift cards').uncheck();
  await fill(page, 'Amount', '3');
  await press(page, 'Create the link');
  const [, plain = ''] = (await page.getByLabel('Link', { exact: true }).inputValue()).split('/checkout#pay=');
  const plan = await api.get('/v1/payment-plan', { query: { account: customer.account, request: plain } });
  assert.equal(plan.accepts_vouchers, false);
});
