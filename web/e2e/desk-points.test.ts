// The desk's settings for points, its tills' limits, the awards that it sends, and points in its books.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import { awardInstruction } from '../app/cashier/points.ts';
import { exported, showParts } from './desk-steps.ts';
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
  operator,
  send,
  transfer,
} from './harness/index.ts';
import { button, enterCode, fill, newTillKey, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { paymentCodes } from './till-steps.ts';

const DAY = 86_400_000;
const POWERS = { powers: { freeze: 'Never' } } as const;

const pointsOf = ({ account }: Holder, query: { customer?: string; from?: string } = {}) =>
  api.get('/v1/shop-points', { query: { account, ...query } });

/** The node knows whose points they are by the grant to the shop's account, which a sign-up gives. */
async function newShop() {
  const shop = await newMerchant();
  const until = BigInt(Date.now() + DAY);
  const grant = { account: shop.account, assetPrefix: shop.prefix, name: 'Corner Café', until };
  await send([{ type: 'Rights', value: { type: 'Grant', ...grant } }], [await operator()]);
  return shop;
}

/** The shop's keys that have a permission, each with its name and its daily limits. */
async function keysWith({ account }: Holder, permission: 'gift' | 'refund'): Promise<string[]> {
  const { keys } = await api.get('/v1/restricted-keys', { query: { owner: account } });
  const limitsOf = ({ daily_limits = [] }: sdk.Api['KeyTerms']) =>
    daily_limits.map((each) => `${each.amount} ${each.asset}`);
  const own = keys.filter(({ terms }) => terms.permissions.includes(permission));
  return own.map(({ terms }) => [terms.label, ...limitsOf(terms).sort()].join()).sort();
}

/** Stores a cash sale as a till does. */
async function recordCash(shop: Holder, till: sdk.LocalSigner, customer: Holder, amount: string, number: string) {
  const [at, unit] = [Date.now(), { asset: network.currency, decimals: 2 }];
  const payments = [{ tender: 'cash', amount, at }];
  const sale = { number, unit, step: { name: 'paid' }, payments, cards: [], customer: customer.account };
  const body = JSON.stringify({ sale, at, refunds: [] });
  const record = { account: shop.account, till: till.publicKey, kind: 'sale', id: number, version: 1, body };
  await api.post('/v1/till-records', { ...record, time: String(at) });
}

browserTest('every purchase earns points, and an open desk sends those that are due', async ({ open }) => {
  const [shop, customer] = await Promise.all([newShop(), newAccount({ funds: 50_000n })]);
  const { account } = shop;
  const card = await newVoucher(shop, { name: 'Birthday card', storedBalance: true });
  const { key: front } = await newTillKey(shop);
  const points = `${shop.prefix}1`;
  const held = (expected: bigint) =>
    eventually(async () => assert.equal(await balanceOf(customer.account, points), expected));
  const { page } = await open('merchant#/staff', { identity: shop });
  await press(page, 'Add a till or staff');
  await fill(page, 'Sales per day of Birthday card', '300');
  await press(page, 'Add and show the pairing code');
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  for (const name of ['Close', 'Home']) await press(page, name);

  await page.getByRole('link', { name: 'Points' }).click();
  await shows(page, '1 point for each €1.00 100 points = €5.00', 'get back 5% of what they pay');
  await review(page, 'desk-new-points');
  await press(page, 'Create campaign');
  // Another key paired the front counter, so this desk cannot give it a limit.
  await shows(
    page,
    'Earning points 1 point for each €1.00',
    'spent after 1 day',
    'cannot send awards: Front counter Change',
  );
  await shows(page, /^(?!.*(Issued|stock|Top up))/);
  assert.deepEqual(await keysWith(shop, 'gift'), [`Till 2,10000 ${points},30000 ${card}`]);
  assert.deepEqual(await keysWith(shop, 'refund'), [`Till 2,20000 EUR,4000 ${points}`]);

  // A payment to the counter code is a plain transfer. It earns, and its award waits for a day.
  await transfer(customer, account, network.currency, 6000n);
  const [waiting = assert.fail('no award')] = (await pointsOf(shop, { customer: customer.account })).awards;
  assert.deepEqual([waiting.pending, waiting.due, Number(waiting.due_at) - Number(waiting.time)], ['60', '0', DAY]);

  await press(page, 'Change the rule');
  await page.getByLabel('Waiting time').selectOption({ label: 'None' });
  await shows(page, 'keeps the points of a voided sale');
  await press(page, 'Save');
  await shows(page, 'sent without a waiting time');
  const home = page.url().replace(/#.*/, '');
  await page.goto('about:blank');
  const { page: till } = await open(link);
  await enterCode(till, (await paymentCodes(customer))[0].text, '12.50');
  await held(12n);
  await till.close();

  // With no till open, the desk sends two awards. A till makes one of them just before the desk's transaction arrives.
  for (const amount of [500n, 4000n]) await transfer(customer, account, network.currency, amount);
  const [first = assert.fail()] = (await pointsOf(shop, { from: '0' })).awards;
  let race: Promise<unknown> | undefined;
  await page.route(SUBMISSIONS, async (route) => {
    if (route.request().method() === 'POST') await (race ??= send([awardInstruction(account, first)], [shop.signer]));
    await route.continue();
  });
  await page.goto(home);
  await held(57n);
  await shows(page, 'Given out 57 Spent 0', /^(?!.*Customers are waiting)/);

  // Cash is only a till's word, so the owner decides about what exceeds the tills' limits.
  await recordCash(shop, front, customer, '300', '0101-9F3A-K7M2QA');
  await recordCash(shop, front, customer, '2000000', '0101-9F3A-K7M2QB');
  await page.reload();
  await shows(page, 'Customers are waiting for points');
  await held(60n);
  await page.getByRole('link', { name: 'Loyalty points', exact: true }).click();
  await shows(page, 'exceed your tills’ daily limits', 'K7M2QB 20,000');
  await review(page, 'desk-awards');
  await button(page, /^Award 20,000/).dblclick();
  await shows(page, 'The points were awarded', 'Given out 20,060', /^(?!.*Awards that are due)/);
  await shows(page, 'Held by customers now 20,060 Worth €1,003.00');
  await held(20_060n);

  await press(page, 'Change the rule');
  await fill(page, 'Points earned', '3');
  await fill(page, 'For each', '0');
  await shows(page, 'Enter an amount above zero');
  await fill(page, 'For each', '2');
  await press(page, 'Save');
  await shows(page, 'Earning points 3 points for each €2.00');

  for (const name of ['Tills and staff', 'Add a till or staff']) await press(page, name);
  assert.equal(await page.getByLabel('Awards per day of Loyalty points').inputValue(), '15000');
  await fill(page, 'Awards per day of Loyalty points', '500');
  await fill(page, 'Refunds per day (EUR)', '50');
  await press(page, 'Add and show the pairing code');
  await shows(page, 'Scan this with');
  await press(page, 'Close');
  await shows(page, 'awards no points', 'gift cards up to €300.00 a day · awards up to 10,000 “Loyalty points” a day');
  assert.equal((await keysWith(shop, 'gift'))[1], `Till 3,500 ${points}`);
  assert.equal((await keysWith(shop, 'refund'))[1], `Till 3,1000 ${points},5000 EUR`);

  await press(page, 'Sales');
  await shows(page, 'Gross sales €20,120.50 Refunds', 'Loyalty points Points awarded 20,060 Points spent 0');
  await review(page, 'desk-sales-points');
  await press(page, 'Home');
  await page.getByRole('link', { name: points }).click();
  await press(page, 'End the earning');
  await shows(page, 'Further purchases earn no points');
  await press(page, 'End the earning');
  await shows(page, 'Purchases do not earn these points');
  await transfer(customer, account, network.currency, 1000n);
  const { rule, awards } = await pointsOf(shop, { from: '0' });
  assert.deepEqual([rule, awards], [undefined, []]);
});

/** Gives a customer 42 points of another bank's shop, and converts them into 21 of `points`. */
async function convertInto(shop: Holder & { prefix: string }, points: string, customer: Holder): Promise<void> {
  const { institution: own, otherInstitution: other } = network;
  const [partner, ...banks] = await Promise.all([newMerchant({ institution: other }), operator(own), operator(other)]);
  const settlement = (value: sdk.SettlementInstruction): sdk.Instruction => ({ type: 'Settlement', value });
  // A clearing of its own keeps the credit line apart from those of other tests.
  const [currency, fromAsset] = [`${shop.prefix}C`, `${partner.prefix}P`];
  const signers = [...banks, shop.signer, partner.signer];
  const pair = { currency, fromAsset, toAsset: points };
  await send(
    [
      { type: 'AssetCreate', asset: fromAsset, issuer: other, kind: 'Points', decimals: 0, name: 'Miles', ...POWERS },
      { type: 'AssetMint', asset: fromAsset, to: customer.account, amount: 42n },
      { type: 'AssetCreate', asset: currency, issuer: own, kind: 'Currency', decimals: 2, name: 'Unit', ...POWERS },
      settlement({ type: 'Open', currency, anchor: BigInt(Date.now() - 60_000), interval: BigInt(DAY) }),
      ...[shop, partner].map(({ account }) => settlement({ type: 'Join', currency, account })),
    ],
    signers,
  );
  await send(
    [
      settlement({ type: 'Limit', currency, by: own, counterparty: other, creditLine: 80n }),
      settlement({ type: 'Tariff', ...pair, tariff: { takes: 2n, gives: 1n, price: 1n } }),
    ],
    signers,
  );
  await send(
    [settlement({ type: 'Convert', account: customer.account, fromAsset, toAsset: points, amount: 42n, receive: 21n })],
    [customer.signer],
  );
}

browserTest(
  'a shop renews its earlier rule, says what points buy, and refunds a bill that they paid',
  async ({ open }) => {
    const [shop, customer] = await Promise.all([newShop(), newAccount({ funds: 1000n })]);
    const { account } = shop;
    const [points, reward] = [`${shop.prefix}P`, `${shop.prefix}1`];
    const document = { type: 'Blake3', value: sdk.fromHex((await pointsOf(shop)).next_record) } as const;
    const issuer = network.institution;
    await send(
      [
        { type: 'AssetCreate', asset: points, issuer, kind: 'Points', decimals: 0, name: 'Stars', ...POWERS },
        { type: 'AssetMint', asset: points, to: account, amount: 230n },
        sdk.transfer({ from: account, to: customer.account, asset: points, amount: 200n }),
        { type: 'RecordPut', by: account, document, topic: `earn 1 ${points} per 100 EUR` },
      ],
      [shop.signer],
    );
    const { page } = await open(`merchant#/campaign/${points}`, { identity: shop });
    await shows(page, 'only purchases at a till earn', 'cannot pay a bill with these points');
    await eventually(async () => assert.equal(await balanceOf(account, points), 10_000_000n));
    assert.equal((await pointsOf(shop)).rule?.wait, undefined);
    await press(page, 'Change the rule');
    await shows(page, 'Payments by counter code, link or transfer then earn too');
    await review(page, 'desk-rule');
    await press(page, 'Save');
    await shows(page, 'spent after 1 day');
    assert.equal((await pointsOf(shop)).rule?.wait, String(DAY));

    await press(page, 'Set a value');
    await fill(page, 'Are worth', '100');
    await shows(page, 'worth its whole price');
    await fill(page, 'Are worth', '5');
    await review(page, 'desk-value');
    await press(page, 'Save');
    await shows(page, 'What points buy 100 points = €5.00');

    await press(page, 'Add a reward');
    await review(page, 'desk-reward');
    await page.getByRole('link', { name: 'A new free item' }).click();
    await press(page, 'Create it, and set its price in points');
    await fill(page, 'How many', '10');
    await fill(page, 'Price for each', '80');
    await press(page, 'Put on sale');
    await shows(page, 'Rewards Free coffee 10 left 80 “Stars”');
    await review(page, 'desk-points');
    await transfer(shop, customer.account, reward, 2n);

    // A till takes a bill of 10.00 as 60 points and 7.00.
    const paid = { from: customer.account, to: account, remittance: '0101-9F3A-K7M2QC' };
    await send(
      [
        sdk.transfer({ ...paid, asset: points, amount: 60n, endToEndId: 'P'.repeat(32) }),
        sdk.transfer({ ...paid, asset: network.currency, amount: 700n, endToEndId: 'M'.repeat(32) }),
      ],
      [customer.signer],
    );
    await convertInto(shop, points, customer);
    await press(page, 'Home');
    await page.getByText('Outstanding with customers').click();
    await shows(
      page,
      'Today’s takings €7.00',
      'Outstanding with customers €16.05',
      '2 vouchers €8.00',
      '161 points €8.05',
    );
    await review(page, 'desk-outstanding');

    await press(page, 'Sales');
    await showParts(page);
    await shows(
      page,
      'Gross sales €7.00',
      'Converted from other points 21',
      'K7M2QC €10.00 Paid with points 60 “Stars” €3.00',
    );
    await review(page, 'desk-sales-conversions');
    assert.deepEqual(
      (await exported(page)).map(({ Amount, Currency, Gross, Net }) => [Amount, Currency, Gross, Net]),
      [
        ['7.00', 'EUR', '7.00', '7.00'],
        ['60', points, '', ''],
      ],
    );
    const holdings = () => Promise.all([points, network.currency].map((asset) => balanceOf(customer.account, asset)));
    await press(page, 'Refund');
    await fill(page, 'Amount to refund', '4');
    await shows(page, 'Stars (60) €3.00 of €3.00 Money €1.00 of €7.00', '€1.00 leaves your account now');
    await review(page, 'desk-refund-points');
    await button(page, 'Confirm the refund').dblclick();
    await shows(page, 'Refunded €4.00', 'Sale Partly refunded');
    assert.deepEqual(await holdings(), [221n, 400n]);
    await press(page, 'Refund');
    await press(page, 'Confirm the refund');
    await shows(page, 'Refunded €6.00', 'Sale Refunded', 'Points returned');
    assert.deepEqual([await holdings(), await button(page, 'Refund').count()], [[221n, 1000n], 0]);
  },
);
