// Points that purchases at a till earn, and that pay there.
import assert from 'node:assert/strict';
import { fromHex, type Instruction, revokeRestrictedKey } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { cardKeyOf } from '../app/cashier/till-keys.ts';
import { derivePaymentCode, grantPaymentCode } from '../app/shared/payment-code.ts';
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
import { button, enterCode, enterTotal, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { addTill, codeWith, findSale, paymentCodes, recordsOf, saleNumber } from './till-steps.ts';

/** A shop that gives 1 point for each 1.00 EUR, and a customer with 100.00 EUR. Awards wait `seconds`, if given. */
async function setUp(stock: bigint, seconds?: number) {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 10_000n })]);
  const [asset, issuer] = [`${shop.prefix}P`, network.institution];
  const mint = (amount: bigint): Instruction => ({ type: 'AssetMint', asset, to: shop.account, amount });
  const { next_record } = await api.get('/v1/shop-points', { query: { account: shop.account } });
  const topic = `earn 1 ${asset} per 100 ${network.currency}${seconds === undefined ? '' : ` after ${seconds}`}`;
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
  await shows(page, 'Up to 12 points', /^(?!.*Sell a gift card)/);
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
  await press(page, 'Void sale');
  await shows(page, 'already has the 15 points that this sale earned');
  for (const name of ['Void the sale', 'Done']) await press(page, name);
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
  await shows(page, 'Up to 4 points');
  await setOffline(true);
  await sellTo(page, customer.account, '4');
  await shows(page, 'Paid €4.00', 'Points pending');
  await setOffline(false);
  await shows(page, '4 points earned');
  assert.deepEqual([await points(), await balanceOf(shop.account, asset)], [43n, 67n]);
});

/** Stores the shop's next rule for earning points, or their next value. */
async function record(shop: Holder, next: 'next_record' | 'next_value_record', topic: string): Promise<void> {
  const value = fromHex((await api.get('/v1/shop-points', { query: { account: shop.account } }))[next] ?? '');
  await send([{ type: 'RecordPut', by: shop.account, document: { type: 'Blake3', value }, topic }], [shop.signer]);
}

browserTest('a void cancels an award that waits, and an open till sends one that has become due', async ({ open }) => {
  const { shop, customer, asset, points } = await setUp(1000n, 3600);
  const discount = await newVoucher(shop, {});
  await transfer(shop, customer.account, discount, 1n);
  const { page, newTab } = await open((await addTill(shop, undefined, 'Front counter', asset)).link);
  await sellTo(page, customer.account, '500');
  await shows(page, 'Paid €500.00', '+500 points, available from');
  await review(page, 'till-points-waiting');
  const returns = await newTab(`cashier#/returns/${await saleNumber(page)}`);
  await press(returns, 'Refund');
  await fill(returns, 'Amount to refund', '20');
  for (const name of ['Confirm the refund', 'Done']) await press(returns, name);
  await returns.close();
  await shows(page, 'Paid, and since changed', '+480 points');
  await press(page, 'Void sale');
  await shows(page, 'The void cancels the 480 points');
  await review(page, 'till-void-points');
  for (const name of ['Void the sale', 'Done']) await press(page, name);
  const query = { account: shop.account, customer: customer.account, from: '0' };
  const { awards } = await api.get('/v1/shop-points', { query });
  assert.deepEqual(
    awards.filter(({ pending = '0', due }) => pending !== '0' || due !== '0'),
    [],
  );

  await record(shop, 'next_record', `earn 1 ${asset} per 100 ${network.currency} after 2`);
  await shows(page, 'Continue');
  await page.reload();
  await enterCode(page, (await present(customer, discount)).shortCode, '12');
  await shows(page, 'Accepted', 'Up to 7 points');
  await review(page, 'till-accepted-earns');
  await press(page, 'Add customer');
  await fill(page, 'Customer’s payment code or account', customer.account);
  for (const name of ['Add to the sale', 'Paid in cash', 'Next sale']) await press(page, name);
  await eventually(async () => assert.equal(await points(), 7n), 40_000);

  // The customer who pays a part with points earns for the rest in cash.
  await record(shop, 'next_value_record', `worth 1 ${asset} 100 ${network.currency}`);
  await enterTotal(page, '30');
  await press(page, 'Split or give change');
  await fill(page, 'Amount given', '2');
  await enterCode(page, (await codeWith(customer, [], [asset, 7n])).text);
  await shows(page, 'Still due €28.00', 'Up to 28 points');
  await press(page, 'Paid in cash');
  await shows(page, 'Paid €30.00', '28 points');
  await eventually(async () => assert.equal(await points(), 33n), 40_000);
});

browserTest('points pay beside a voucher and money, once, and each part goes back', async ({ open }) => {
  const { shop, customer, asset, points } = await setUp(1000n, 3600);
  const discount = await newVoucher(shop, {});
  await Promise.all([transfer(shop, customer.account, discount, 1n), transfer(shop, customer.account, asset, 100n)]);
  const holdings = () =>
    Promise.all([discount, asset, network.currency].map((each) => balanceOf(customer.account, each)));
  const { page, loseAnswers } = await open((await addTill(shop, undefined, 'Front counter', asset)).link);
  const onlyPoints = async () => {
    const until = Date.now() + 600_000;
    const code = derivePaymentCode(customer.seed, customer.account, until, network.chain);
    await send([grantPaymentCode(code, { asset, limit: 50n, until })], [customer.signer]);
    return code.text;
  };

  // The points have no value yet.
  await enterCode(page, await onlyPoints(), '4.50');
  await shows(page, 'Not paid', 'holds only points', /^(?!.*limit)/);
  await review(page, 'till-only-points');
  await press(page, 'Back to the sale');
  await record(shop, 'next_value_record', `worth 100 ${asset} 500 ${network.currency}`);
  await enterCode(page, await onlyPoints());
  await shows(page, '50 “Beans” −€2.50', 'Still due €2.00');
  for (const name of ['Void sale', 'Void the sale', 'Done']) await press(page, name);
  assert.equal(await points(), 100n);

  const code = await codeWith(customer, [[discount, 1n]], [asset, 100n]);
  const restore = await loseAnswers(SUBMISSIONS);
  await enterCode(page, code.text, '22');
  await eventually(async () => assert.deepEqual(await holdings(), [0n, 0n, 8800n]));
  await page.reload();
  await restore();
  await shows(page, 'Bill total €22.00 “Coffee voucher” €5.00 100 “Beans” €5.00 Wallet €12.00', '+12 points');
  await review(page, 'till-paid-with-points');
  const number = await saleNumber(page);
  for (const name of ['Next sale', 'Today']) await press(page, name);
  await shows(page, 'Bills before discounts €22.00 1 sale', 'Paid with points €5.00');
  await review(page, 'till-today-points');
  await press(page, /Coffee voucher/);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '2');
  await shows(page, '40 “Beans” €2.00');
  await review(page, 'till-refund-points');
  await button(page, 'Confirm the refund').dblclick();
  await press(page, 'Done');
  assert.deepEqual(await holdings(), [0n, 40n, 8800n]);
  await press(page, 'Void sale');
  await shows(page, 'Back to the customer 60 “Beans”', 'cancels the 12 points');
  await review(page, 'till-void-parts');
  for (const name of ['Void the sale', 'Done']) await press(page, name);
  assert.deepEqual(await holdings(), [1n, 100n, 10_000n]);
  await shows(page, '100 “Beans” refunded', '€12.00 refunded');
  assert.equal(await button(page, 'Refund').count(), 0);

  // Points pay whole steps of 0.05. If they pay everything, the code's own key stays unused, and still pays no more.
  await press(page, 'Sale');
  await enterCode(page, (await codeWith(customer, [], [asset, 100n])).text, '1.02');
  await shows(page, '20 “Beans” €1.00 Wallet €0.02');
  await press(page, 'Next sale');
  const whole = await codeWith(customer, [], [asset, 80n]);
  await enterCode(page, whole.text, '3');
  await shows(page, 'Paid €3.00', '60 “Beans” €3.00', /^(?!.*Wallet)/);
  await press(page, 'Next sale');
  await enterCode(page, whole.text, '3');
  await shows(page, 'already used');
  await press(page, 'Back to the sale');

  // The customer has spent the points since the wallet offered them.
  await enterCode(page, (await codeWith(customer, [], [asset, 80n])).text);
  await shows(page, 'no longer has these points');
  await press(page, 'Take €3.00 without it');
  await shows(page, 'Paid €3.00');
  await press(page, 'Next sale');
  await enterCode(page, (await codeWith(customer, [], [asset, 20n])).text, '60');
  await shows(page, 'confirm on their phone €60.00', 'points do not pay a part');
  assert.deepEqual(await holdings(), [1n, 20n, 9698n]);

  // The 150 points that went back were neither spent nor given out again.
  const { page: desk } = await open('merchant', { identity: shop });
  await shows(desk, 'Given out 100 Spent 80');

  // The void gave back a voucher of 5.00, points worth 3.00 and 12.00 in money.
  const { page: phone } = await open('wallet#/activity', { identity: customer });
  const refund = phone.getByRole('button', { name: new RegExp(`^Refund.*${number}.*\\+€20\\.00`) });
  await refund.waitFor();
  await review(phone, 'activity-refund');
  await refund.click();
  await shows(phone, '60 “Beans” €3.00', `Sale ${number}`);
});
