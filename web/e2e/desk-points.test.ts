// The desk's rule for points, its tills' limits, and the awards that no till has made.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import { awardInstruction } from '../app/cashier/points.ts';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  send,
} from './harness/index.ts';
import { button, enterCode, fill, newTillKey, press, review, shows } from './shop-steps.ts';
import { paymentCodes } from './till-steps.ts';

browserTest('a campaign lets the tills award points, and the desk makes the awards that wait', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 50_000n })]);
  const { account } = shop;
  const card = await newVoucher(shop, { name: 'Birthday card', storedBalance: true });
  await newTillKey(shop);
  const points = `${shop.prefix}1`;
  const secondKeys = async (): Promise<string[]> => {
    const { keys } = await api.get('/v1/restricted-keys', { query: { owner: account } });
    const second = keys.filter(({ terms }) => terms.permissions.includes('gift'));
    const limitsOf = ({ daily_limits = [] }: sdk.Api['KeyTerms']) =>
      daily_limits.map((each) => `${each.amount} ${each.asset}`);
    return second.map(({ terms }) => [terms.label, ...terms.permissions, ...limitsOf(terms)].join()).sort();
  };
  const { page } = await open('merchant#/staff', { identity: shop });
  await press(page, 'Add a till or staff');
  await fill(page, 'Sales per day of Birthday card', '300');
  await press(page, 'Add and show the pairing code');
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  for (const name of ['Close', 'Home']) await press(page, name);

  await page.getByRole('link', { name: 'Points' }).click();
  await fill(page, 'Points in stock', '30');
  await shows(page, '1 point for each €1.00');
  await review(page, 'desk-new-points');
  await press(page, 'Create campaign');
  // Another key paired the front counter, so this desk cannot give it a limit.
  await shows(page, 'Earning points 1 point for each €1.00', 'wait on this screen: Front counter Change', 'In stock 30');
  assert.deepEqual(await secondKeys(), [`Till 2,transfer,gift,10000 ${points},30000 ${card}`]);

  const { page: till } = await open(link);
  await enterCode(till, (await paymentCodes(customer))[0].text, '12.50');
  await eventually(async () => assert.equal(await balanceOf(customer.account, points), 12n));
  await till.close();

  // A till that was lost has left two purchases without their awards.
  const buy = (amount: bigint, last: string) => {
    const payment = { from: customer.account, to: account, asset: network.currency, amount };
    return send([sdk.transfer({ ...payment, endToEndId: `0101-9F3A-K7M2Q${last}` })], [customer.signer]);
  };
  await buy(500n, 'A');
  await buy(4000n, 'B');
  await press(page, 'Back');
  await shows(page, 'Customers are waiting for points');
  await page.reload();
  await page.getByRole('link', { name: 'Loyalty points', exact: true }).click();
  await shows(page, 'K7M2QA 5', 'K7M2QB 40', 'another 100,000 “Loyalty points” will be issued');
  await review(page, 'desk-awards');
  // That till makes one of them just before the desk's transaction arrives.
  const [first = assert.fail()] = (await api.get('/v1/shop-points', { query: { account, from: '0' } })).awards;
  let race: Promise<unknown> | undefined;
  await page.route(/\/v1\/transactions/, async (route) => {
    if (route.request().method() === 'POST') await (race ??= send([awardInstruction(account, first)], [shop.signer]));
    await route.continue();
  });
  await button(page, /^Award 45/).dblclick();
  await shows(page, 'The points were awarded', 'Issued 100,030 Claimed 57', /^(?!.*Awards that are due)/);
  await shows(page, 'Held by customers 57');
  assert.equal(await balanceOf(customer.account, points), 57n);

  await press(page, 'Change the rule');
  await fill(page, 'Points earned', '3');
  await fill(page, 'For each', '0');
  await shows(page, 'Enter an amount above zero');
  await fill(page, 'For each', '2');
  await review(page, 'desk-rule');
  await press(page, 'Save');
  await shows(page, 'Earning points 3 points for each €2.00');

  for (const name of ['Tills and staff', 'Add a till or staff']) await press(page, name);
  assert.equal(await page.getByLabel('Awards per day of Loyalty points').inputValue(), '15000');
  await fill(page, 'Awards per day of Loyalty points', '500');
  await press(page, 'Add and show the pairing code');
  await shows(page, 'Scan this with');
  await press(page, 'Close');
  await shows(page, 'awards no points', 'gift cards up to €300.00 a day · awards up to 10,000 “Loyalty points” a day');
  assert.equal((await secondKeys())[1], `Till 3,transfer,gift,500 ${points}`);

  await press(page, 'Sales');
  await shows(page, 'Gross sales €57.50 Refunds', 'Loyalty points Points awarded 57 Points spent 0');
  await review(page, 'desk-sales-points');
  await press(page, 'Home');
  await page.getByRole('link', { name: points }).click();
  await press(page, 'End the earning');
  await shows(page, 'Further purchases earn no points');
  await press(page, 'End the earning');
  await shows(page, 'Purchases do not earn these points');
  await buy(1000n, 'C');
  const { rule, awards } = await api.get('/v1/shop-points', { query: { account, from: '0' } });
  assert.deepEqual([rule, awards], [undefined, []]);
});
