// Returns of sold gift cards, and of the sales of a till that was lost.
import assert from 'node:assert/strict';
import { revokeRestrictedKey } from '@syndic/sdk';
import { showParts } from './desk-steps.ts';
import { balanceOf, browserTest, eventually, newVoucher, present, send, transfer } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { addCard, addTill, count, findSale, recordsOf, saleNumber, sell, setUp } from './till-steps.ts';

browserTest('a refund says which cards it ends, and the desk pays out only a card that was paid', async ({ open }) => {
  const { shop, card, link } = await setUp();
  const { page } = await open(link);
  await enterTotal(page, '35');
  for (const value of ['25', '10']) await addCard(page, value);
  const number = await saleNumber(page);
  for (const name of ['Paid in cash', 'Next sale']) await press(page, name);
  await findSale(page, number);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '25');
  await shows(page, 'worth €35.00 stay valid');
  await page.getByLabel('Take back the gift card of €25.00').check();
  await shows(page, 'gift cards, worth €25.00', 'worth €10.00 stay valid');
  await review(page, 'till-return-card');
  for (const name of ['Confirm the refund', 'Done', 'Sale']) await press(page, name);
  assert.equal(await balanceOf(shop.account, card), 99_000n);

  await addCard(page, '40');
  const { page: desk } = await open('merchant#/cards', { identity: shop });
  await desk.getByRole('link', { name: /€40/ }).click();
  await shows(desk, 'No payment was found');
  await press(desk, 'Cancel and refund');
  await shows(desk, 'No payment was found');
  await review(desk, 'desk-card-unpaid');
  await press(desk, 'Cancel without a refund');
  await shows(desk, 'No refund was recorded');
  await press(desk, 'Back');
  await desk.getByRole('link', { name: /€10/ }).click();
  await press(desk, 'Cancel and refund');
  await shows(desk, 'Pay the customer yourself');
  await press(desk, 'Cancel and refund');
  await shows(desk, 'Pay the customer €10.00');
  // Sales finds this refund by the node's sentence for cancelling a printed card.
  await press(desk, 'Sales');
  await showParts(desk);
  await shows(desk, 'Gross sales €70.00 Refunds €35.00', 'Cash for a cancelled gift card');
});

browserTest('one other till refunds a lost till’s cash sale, from its own drawer', async ({ open }) => {
  const { shop, key, link } = await setUp();
  const lost = await open(link);
  const number = await sell(lost.page, '12');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 1));
  await send([revokeRestrictedKey({ owner: shop.account, key: key.publicKey })], [shop.signer]);
  const newTill = async (name: string) => (await open((await addTill(shop, undefined, name)).link)).page;
  const rival = await newTill('Terrace');
  await shows(rival, 'Bill total');
  // A till that was added a moment ago is no former one.
  const page = await newTill('New tablet');
  const live = await sell(page, '20');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 2));
  await findSale(rival, live);
  await shows(rival, '€20.00', 'The till “New tablet” has this sale');
  assert.equal(await button(rival, 'Refund').count(), 0);
  await review(rival, 'till-sale-elsewhere');
  for (const name of ['Today', 'Former tills']) await press(rival, name);
  await shows(rival, 'Front counter Cash (1) €12.00', /^(?!.*€20)/);
  await press(rival, 'Close');
  for (const each of [page, rival]) {
    await findSale(each, number);
    await press(each, 'Refund');
  }
  await fill(page, 'Amount to refund', '5');
  for (const name of ['Confirm the refund', 'Done']) await press(page, name);
  await press(rival, 'Confirm the refund');
  await shows(rival, 'Another till has taken over');
  for (const name of ['Refund', 'Confirm the refund', 'Done']) await press(page, name);
  await count(page, '8');
  for (const name of ['Close', 'Former tills']) await press(page, name);
  await shows(page, 'Front counter Cash (1) €12.00');
  const { page: desk } = await open('merchant#/sales', { identity: shop });
  await showParts(desk);
  await shows(
    desk,
    'Gross sales €32.00 Refunds €12.00',
    `Front counter · ${number}`,
    'New tablet −€5.00',
    'New tablet −€7.00',
  );
});

browserTest('a void counts no cash of an open sale, and never keeps a gift card’s payment', async ({ open }) => {
  const { shop, customer, link } = await setUp();
  const asset = await newVoucher(shop, { storedBalance: true, terms: { reversible: 1n } });
  await transfer(shop, customer.account, asset, 500n);
  const { page } = await open(link);
  await enterTotal(page, '40');
  await press(page, 'Split or give change');
  await fill(page, 'Amount given', '15');
  for (const name of ['Paid in cash', 'Void sale', 'Void the sale', 'Done']) await press(page, name);
  await eventually(async () => assert.equal(await page.locator('[name=total]').inputValue(), ''));
  await enterCode(page, (await present(customer, asset, 500n)).shortCode, '5');
  for (const name of ['Finish the sale', 'Void sale']) await press(page, name);
  await shows(page, 'time for returns has ended, so the sale cannot be voided');
  for (const name of ['Close', 'Next sale', 'Today', 'Close the day']) await press(page, name);
  await shows(page, 'Voided sales 1', /^(?!.*€15)/);
});
