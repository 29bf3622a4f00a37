// Printed gift cards at the till.
import assert from 'node:assert/strict';
import { fromHex, generateSigner, signerFromSeed, transfer } from '@syndic/sdk';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  type Holder,
  network,
  newGift,
  newMerchant,
  newVoucher,
  readQr,
  send,
} from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { addCard, addTill, findSale, recordsOf, saleNumber, setUp } from './till-steps.ts';

async function newestCard({ account }: Holder) {
  return (await api.get('/v1/cards', { query: { account } })).cards[0] ?? assert.fail('no card');
}

browserTest('a printed card outlives its browser, pays without a phone, and is partly refunded', async ({ open }) => {
  const { shop, link } = await setUp();
  const lost = await open(link);
  await addCard(lost.page, '100');
  await press(lost.page, 'Paid in cash');
  const scanned = await readQr(lost.page.getByRole('img', { name: 'Gift card QR code' }));
  const [typed, sold] = [await lost.page.locator('.till-card-code .mono').innerText(), await saleNumber(lost.page)];
  await press(lost.page, 'Next sale');
  await shows(lost.page, 'Bill total');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 1));

  const till = await open(link);
  const { page } = till;
  await press(page, 'Card balance');
  await fill(page, 'Code of the printed gift card', typed);
  await press(page, 'Show the balance');
  await shows(page, 'Left on the card €100.00', 'Nothing was charged');
  await review(page, 'till-card-balance');
  await press(page, 'Close');

  const restore = await till.loseAnswers(SUBMISSIONS);
  await fill(page, 'Bill total', `80${scanned}`);
  await page.keyboard.press('Enter');
  await eventually(async () => assert.equal((await newestCard(shop)).left, '2000'));
  await page.reload();
  await restore();
  await shows(page, 'Accepted −€80.00', 'Left on the card €20.00');
  await review(page, 'till-card-accepted');
  const purchase = await saleNumber(page);
  for (const name of ['Finish the sale', 'Next sale']) await press(page, name);

  await findSale(page, purchase);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '15');
  await review(page, 'till-card-refund');
  await button(page, 'Confirm the refund').dblclick();
  await press(page, 'Done');
  await shows(page, '€80.00', '€15.00 refunded');

  await press(page, 'Sale');
  await enterCode(page, typed.toLowerCase().replaceAll('-', ' '), '50');
  await shows(page, 'Accepted −€35.00', 'Still due €15.00', 'Left on the card €0.00');
  await press(page, 'Add another voucher');
  await enterCode(page, scanned);
  await shows(page, 'Nothing is left on this gift card');
  for (const name of ['Back to the sale', 'Void sale', 'Void the sale', 'Done']) await press(page, name);
  assert.equal((await newestCard(shop)).left, '3500');

  await findSale(page, sold);
  await press(page, 'Void sale');
  await shows(page, 'cannot be voided');
  for (const name of ['Close', 'Today', 'Close the day']) await press(page, name);
  await shows(page, 'Cash (1) €100.00', 'Gift cards sold (1) €100.00');
  await shows(page, 'Paid by gift card (2) €115.00 Refunds to gift cards (2) −€50.00');

  // Once the owner has paid out the card's rest, nothing can go back to it.
  const { card } = await newestCard(shop);
  await send([{ type: 'Card', value: { type: 'Cancel', card, left: 3500n } }], [shop.signer]);
  await press(page, 'Close');
  await findSale(page, purchase);
  await shows(page, '€15.00 refunded Card cancelled', 'the owner gives a new card');
  assert.equal(await button(page, 'Refund').count(), 0);
  await review(page, 'till-card-cancelled');
  await press(page, 'Void sale');
  await shows(page, 'A gift card that paid for this sale was cancelled');

  const browsers = await Promise.all([lost, till].map(({ context }) => context.storageState({ indexedDB: true })));
  for (const stored of [await recordsOf(shop), ...browsers].map((each) => JSON.stringify(each))) {
    assert.ok(stored.includes(sold));
    for (const secret of [typed, scanned.slice(-64)]) assert.ok(!stored.includes(secret));
  }
});

browserTest('a sold card’s price goes back once and only with the card, also for a link of 0.3.0', async ({ open }) => {
  const { shop, customer, card: asset, link } = await setUp();
  const { page } = await open(link);
  const sellAndFind = async (): Promise<void> => {
    await press(page, 'Sale');
    await enterTotal(page, '4');
    await addCard(page, '30');
    const number = await saleNumber(page);
    for (const name of ['Paid in cash', 'Next sale']) await press(page, name);
    await findSale(page, number);
  };

  // A refund follows the card to its replacement.
  await sellAndFind();
  const [first, replacement] = [await newestCard(shop), (await generateSigner()).publicKey];
  await send([{ type: 'Card', value: { type: 'Reissue', card: first.card, left: 3000n, replacement } }], [shop.signer]);
  await press(page, 'Refund');
  await shows(page, 'cancels the sale’s unused gift cards, worth €30.00');
  for (const name of ['Confirm the refund', 'Done', 'Void sale']) await press(page, name);
  await shows(page, 'No money moves');
  await press(page, 'Close');
  assert.equal(await balanceOf(shop.account, asset), 100_000n);

  // The owner has paid this one out.
  await sellAndFind();
  const { card } = await newestCard(shop);
  await send([{ type: 'Card', value: { type: 'Cancel', card, left: 3000n } }], [shop.signer]);
  await press(page, 'Refund');
  await shows(page, 'paid out, so at most €4.00');
  await press(page, 'Close');

  const note = `A7 · ${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const soldLink = (amount: bigint) => newGift(shop, { asset, amount, note });
  const [spent, claimed] = await Promise.all([soldLink(1000n), soldLink(2000n)]);
  const price = { from: customer.account, to: shop.account, asset: network.currency, amount: 3500n, endToEndId: 'A7' };
  await send([transfer(price)], [customer.signer]);
  const to = { type: 'Account', value: customer.account } as const;
  await send([{ type: 'GiftClaim', gift: claimed.key, to }], [await signerFromSeed(fromHex(claimed.secret))]);
  await press(page, 'Sale');
  await enterCode(page, spent.url, '3');
  await shows(page, 'Left on the card €7.00');
  for (const name of ['Finish the sale', 'Next sale']) await press(page, name);
  await findSale(page, 'A7');
  await press(page, 'Refund');
  await shows(page, 'paid out, so at most €5.00');
});

browserTest('a voucher that cannot be a printed card is sold as a link, which a void cancels', async ({ open }) => {
  const shop = await newMerchant();
  const asset = await newVoucher(shop, { name: 'Birthday card', storedBalance: true, terms: { perHolder: 3 } });
  const { page } = await open((await addTill(shop, asset, 'Stall')).link);
  await addCard(page, '10');
  await press(page, 'Paid in cash');
  await shows(page, 'Add it to a wallet');
  assert.equal(await balanceOf(shop.account, asset), 99_000n);
  for (const name of ['Void sale', 'Void the sale']) await press(page, name);
  await shows(page, 'Sale voided', 'Hand back in cash €10.00');
  assert.equal(await balanceOf(shop.account, asset), 100_000n);
});
