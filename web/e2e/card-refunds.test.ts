// What the desk and the tills each know of the other's gift card refunds.
import assert from 'node:assert/strict';
import { generateSigner, signerFromSeed, transfer } from '@syndic/sdk';
import { cardSeedOf, tagOf } from '../app/cashier/till-keys.ts';
import { showParts } from './desk-steps.ts';
import { balanceOf, browserTest, eventually, network, newAccount, newGift, send } from './harness/index.ts';
import { fill, press, review, shows } from './shop-steps.ts';
import { addTill, findSale, setUp } from './till-steps.ts';
import * as treasury from './treasury-steps.ts';

/** A wallet has paid 35.00 in sale A7: for goods, and for a link of 30.00 as release 0.3.0 sells it. */
async function soldLink() {
  const parties = await setUp();
  const { shop, customer, card: asset } = parties;
  const note = `A7 · ${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const { key } = await newGift(shop, { asset, amount: 3000n, note });
  const price = { from: customer.account, to: shop.account, asset: network.currency, amount: 3500n, endToEndId: 'A7' };
  await send([transfer(price)], [customer.signer]);
  return { ...parties, screen: `merchant#/cards/${key.slice(-64)}` };
}

browserTest('a link that the desk paid out in cash is reported, and not refunded again', async ({ open }) => {
  const { shop, customer, link, screen } = await soldLink();
  const { page } = await open(screen, { identity: shop });
  await press(page, 'Cancel and refund');
  await page.getByLabel('Refund to the wallet that bought it').uncheck();
  await review(page, 'desk-card-cash');
  await press(page, 'Cancel and refund');
  await shows(page, 'Pay the customer €30.00');
  await press(page, 'Sales');
  await shows(page, 'Gross sales €35.00 Refunds €30.00', 'Cash for a cancelled gift card');
  await press(page, 'Refund');
  await shows(page, 'paid out, so at most €5.00');
  await fill(page, 'Amount to refund', '2');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunds €32.00');

  // The refund of goods must not pass for the card's.
  const { page: till } = await open(link);
  await findSale(till, 'A7');
  await press(till, 'Refund');
  await shows(till, 'paid out, so at most €3.00');
  for (const name of ['Close', 'Today', 'Close the day']) await press(till, name);
  await shows(till, 'Cash for cancelled gift cards (1) −€30.00 Net takings €3.00');
  assert.equal(await balanceOf(customer.account), 6700n);
});

browserTest('the refund of a replaced link cancels its replacement', async ({ open }) => {
  const { shop, card, screen } = await soldLink();
  const { page } = await open(screen, { identity: shop });
  await press(page, 'Replace');
  await shows(page, 'The old card stops working');
  await press(page, 'Replace');
  for (const name of ['Handed over', 'Sales', 'Refund']) await press(page, name);
  await shows(page, 'cancels the sale’s unused gift cards, worth €30.00');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunds €35.00');
  assert.equal(await balanceOf(shop.account, card), 100_000n);
});

browserTest('a refund to a card belongs to its own till and day, and no sold card is missing', async ({ open }) => {
  const { shop, card: asset, key: front, link } = await setUp();
  const back = await addTill(shop, undefined, 'Back counter');
  const [paper, seller] = [await generateSigner(), await signerFromSeed(cardSeedOf(front.seed))];
  const [card, code] = [paper.publicKey, (await generateSigner()).publicKey];
  const sale = (last: string): string => `0101-${tagOf(front.publicKey)}-K7M2Q${last}`;
  const issue = { card, from: shop.account, asset, amount: 5000n, sale: sale('A'), till: seller.publicKey };
  await send([{ type: 'Card', value: { type: 'Issue', ...issue } }], [seller]);
  const purchase = { card, code, by: shop.account, amount: 2000n, spend: 2000n, sale: sale('B') };
  await send([{ type: 'Card', value: { type: 'Pay', ...purchase } }], [front, paper]);
  await send([{ type: 'Card', value: { type: 'Refund', code, amount: 600n, paid: 2000n } }], [back.key]);

  const { page } = await open(link);
  const report = /Paid by gift card \(1\) €20\.00 Back counter .*Refunds to gift cards \(1\) −€6\.00/;
  for (const name of ['Today', 'Close the day']) await press(page, name);
  await shows(page, report);
  await review(page, 'till-card-refunds');
  await fill(page, 'Cash counted', '0');
  await press(page, 'Confirm and close');
  await shows(page, 'Day closed');
  await send([{ type: 'VoucherReverse', code }], [back.key]);
  await page.reload();
  for (const name of ['Today', 'Close the day']) await press(page, name);
  await shows(page, /Back counter .*Refunds to gift cards \(1\) −€14\.00/);
  await press(page, 'Close');
  await page.locator('section', { hasText: 'Day reports' }).getByRole('button').first().click();
  await shows(page, report);

  const { page: desk } = await open('merchant#/sales', { identity: shop });
  await shows(desk, 'Gift cards sold €50.00 Gift cards spent €0.00 Gift cards still owed today €50.00');
  await showParts(desk);
  await shows(desk, 'Gift cards without a till record');
  await shows(desk, `Front counter · ${sale('A')} €50.00`, `${sale('B')} €20.00`, 'Back counter −€6.00');
  await review(desk, 'desk-sales-cards');
});

browserTest('two signers refund goods, and pay out a card', async ({ open }) => {
  const [{ shop, customer, screen }, partner] = await Promise.all([soldLink(), newAccount()]);
  await treasury.share(shop, [partner]);
  const { page, newTab } = await open('merchant#/sales', { identity: shop });
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '5');
  await shows(page, '€30.00 stay valid', 'once enough signers');
  await treasury.pressInDialog(page, /Propose/);
  assert.equal(await balanceOf(customer.account), 6500n);
  const { page: second } = await open('merchant', { identity: { account: shop.account, seed: partner.seed } });
  await treasury.sign(second);
  // An approved request executes in a transaction of its own.
  await eventually(async () => assert.equal(await balanceOf(customer.account), 7000n));

  const card = await newTab(screen);
  await press(card, 'Cancel and refund');
  await card.getByLabel('Refund to the wallet that bought it').uncheck();
  await treasury.pressInDialog(card, /Cancel and refund/);
  const { page: office } = await open('treasury');
  await treasury.signInWithKeyFile(office, shop.account, partner);
  await office.getByRole('link', { name: /gift/i }).first().click();
  assert.doesNotMatch(await treasury.sign(office), /Other instructions/);
  await card.reload();
  await shows(card, 'Pay the customer €30.00');
  await press(card, 'Sales');
  await shows(card, 'Gross sales €35.00 Refunds €35.00');
});
