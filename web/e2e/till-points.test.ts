// Points that purchases at a till earn.
import assert from 'node:assert/strict';
import { fromHex, type Instruction, revokeRestrictedKey } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { cardKeyOf } from '../app/cashier/till-keys.ts';
import { api, balanceOf, browserTest, eventually, network, newAccount, newMerchant, send } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { addTill, findSale, paymentCodes, recordsOf, saleNumber } from './till-steps.ts';

/** A shop that gives 1 point for each 1.00 EUR, and a customer with 100.00 EUR. */
async function setUp(stock: bigint) {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 10_000n })]);
  const [asset, issuer] = [`${shop.prefix}P`, network.institution];
  const mint = (amount: bigint): Instruction => ({ type: 'AssetMint', asset, to: shop.account, amount });
  const { next_record } = await api.get('/v1/shop-points', { query: { account: shop.account } });
  const topic = `earn 1 ${asset} per 100 ${network.currency}`;
  await send(
    [
      { type: 'AssetCreate', asset, issuer, kind: 'Points', decimals: 0, name: 'Beans', powers: { freeze: 'Never' } },
      mint(stock),
      { type: 'RecordPut', by: shop.account, document: { type: 'Blake3', value: fromHex(next_record) }, topic },
    ],
    [shop.signer],
  );
  return { shop, customer, asset, mint, points: () => balanceOf(customer.account, asset) };
}

async function sellTo(page: Page, customer: string, total: string): Promise<void> {
  await enterTotal(page, total);
  await press(page, 'Add customer');
  await fill(page, 'Customer’s payment code or account', customer);
  for (const name of ['Add to the sale', 'Paid in cash']) await press(page, name);
}

browserTest('a purchase earns points once, and a refund is set off against later ones', async ({ open }) => {
  const { shop, customer, asset, points } = await setUp(500n);
  const [{ link }, [first, second]] = await Promise.all([
    addTill(shop, undefined, 'Front counter', asset),
    paymentCodes(customer),
  ]);
  const { page } = await open(link);
  await enterTotal(page, '12.50');
  await shows(page, 'Earns 12 points', /^(?!.*Sell a gift card)/);
  const [cash, bar] = [await button(page, 'Paid in cash').boundingBox(), await page.locator('.tab-bar').boundingBox()];
  assert.ok(cash && bar && cash.y + cash.height <= bar.y, 'the tab bar covers “Paid in cash”');
  await review(page, 'till-earns');
  await enterCode(page, first.text);
  await shows(page, 'Paid €12.50', '12 points earned');
  await review(page, 'till-earned');
  const number = await saleNumber(page);
  await page.reload();
  await press(page, 'Receipt');
  await shows(page, 'Points 12 points earned');
  for (const name of ['Close', 'Next sale']) await press(page, name);

  await findSale(page, number);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '5');
  for (const name of ['Confirm the refund', 'Done', 'Sale']) await press(page, name);
  assert.deepEqual([await points(), await balanceOf(customer.account)], [12n, 9250n]);

  await enterTotal(page, '20');
  await press(page, 'Add customer');
  for (const [text, fault] of [
    ['4006381333931', 'neither a payment code nor an account'],
    [shop.account, 'the shop’s own account'],
  ] as const) {
    await fill(page, 'Customer’s payment code or account', text);
    await press(page, 'Add to the sale');
    await shows(page, fault);
  }
  await review(page, 'till-customer');
  await press(page, 'Close');
  await sellTo(page, second.text, '20');
  await shows(page, 'Paid €20.00', '15 points earned', '5 points set off against an earlier refund');
  await review(page, 'till-set-off');
  for (const name of ['Void sale', 'Void the sale', 'Done']) await press(page, name);
  assert.deepEqual([await points(), await balanceOf(customer.account)], [27n, 9250n]);
  assert.ok((await recordsOf(shop)).every(({ body }) => !body.includes(second.text)));

  // The code that named the customer can still pay. The customer has 20 points too many.
  await enterCode(page, second.text, '8');
  await shows(page, 'Paid €8.00', '8 points set off', /^(?!.*earned)/);
  assert.equal(await points(), 27n);
});

browserTest('another till makes the awards of a lost till, and of one without the right or stock', async ({ open }) => {
  const { shop, customer, asset, mint, points } = await setUp(10n);
  const [lost, plain, spare] = await Promise.all([
    addTill(shop, undefined, 'Lost tablet', asset),
    addTill(shop, undefined, 'Kiosk'),
    addTill(shop, undefined, 'New tablet', asset),
  ]);
  const tablet = await open(lost.link);
  await sellTo(tablet.page, customer.account, '30');
  await shows(tablet.page, 'Paid €30.00', '30 points pending', 'too few points in stock');
  await review(tablet.page, 'till-points-pending');
  await press(tablet.page, 'Next sale');
  await tablet.context.route(SUBMISSIONS, (route) => route.abort());
  await sellTo(tablet.page, customer.account.toLowerCase(), '7');
  await shows(tablet.page, 'Paid €7.00', 'Points pending');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 2));
  // The key that signs awards goes first, because a request can slip past the route while its page closes.
  await send([revokeRestrictedKey({ owner: shop.account, key: cardKeyOf(lost.key.seed) })], [shop.signer]);
  await tablet.page.close();

  const { page: kiosk } = await open(plain.link);
  await sellTo(kiosk, customer.account, '2');
  await shows(kiosk, '2 points pending', 'may not award points');
  assert.equal(await points(), 0n);

  // The award that the stock cannot cover does not hold up the others.
  const { page, newTab, setOffline } = await open(spare.link);
  await eventually(async () => assert.equal(await points(), 9n));
  await send([mint(100n)], [shop.signer]);
  await Promise.all([page.reload(), newTab('cashier').then((tab) => shows(tab, 'Bill total'))]);
  await eventually(async () => assert.equal(await points(), 39n));

  await page.bringToFront();
  await enterTotal(page, '4');
  await shows(page, 'Earns 4 points');
  await setOffline(true);
  await sellTo(page, customer.account, '4');
  await shows(page, 'Paid €4.00', 'Points pending');
  await setOffline(false);
  await shows(page, '4 points earned');
  assert.deepEqual([await points(), await balanceOf(shop.account, asset)], [43n, 67n]);
});
