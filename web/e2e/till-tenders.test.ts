// Change, split tenders, wrong amounts and selling without a connection.
import assert from 'node:assert/strict';
import { revokeRestrictedKey } from '@syndic/sdk';
import { balanceOf, browserTest, eventually, newVoucher, present, send, transfer } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { codeWith, count, findSale, paymentCodes, recordsOf, saleNumber, sell, setUp } from './till-steps.ts';

browserTest('splits a bill among four tenders after one discount, and gives change', async ({ open }) => {
  const { shop, customer, card, link } = await setUp();
  const discount = await newVoucher(shop, { terms: { group: 'coffee' } });
  await Promise.all([transfer(shop, customer.account, discount, 2n), transfer(shop, customer.account, card, 9000n)]);
  const [{ page }, [wallet], first, second, balance] = await Promise.all([
    open(link),
    paymentCodes(customer),
    present(customer, discount),
    present(customer, discount),
    present(customer, card, 9000n),
  ]);
  await enterCode(page, first.shortCode, '65');
  await press(page, 'Add another voucher');
  await enterCode(page, second.shortCode);
  await shows(page, 'cannot be combined with one that is already on this bill');
  await press(page, 'Back to the sale');

  const give = (amount: string) => fill(page, 'Amount given', amount);
  await press(page, 'Split or give change');
  await give('61');
  await press(page, 'Paid by card terminal');
  await shows(page, 'Only cash gives change');
  await give('1');
  for (const name of ['Paid by card terminal', 'Remove Card terminal', 'Remove']) await press(page, name);
  await shows(page, 'Still due €60.00');
  await press(page, 'Split or give change');
  await give('10');
  await press(page, 'Paid by card terminal');
  await shows(page, 'Still due €50.00');
  await give('5');
  await button(page, 'Paid in cash').dblclick();
  await shows(page, 'Still due €45.00');
  await enterCode(page, second.shortCode);
  await shows(page, 'Discounts come before payments');
  await press(page, 'Back to the sale');
  await give('20');
  await enterCode(page, wallet.text);
  await shows(page, 'Still due €25.00');
  await give('12.50');
  await enterCode(page, balance.shortCode);
  await shows(page, 'Accepted −€12.50', 'Still due €12.50');
  await press(page, 'Split or give change');
  await give('20');
  await shows(page, 'Change for cash: €7.50');
  await review(page, 'till-split');
  await press(page, 'Paid in cash');
  await shows(page, 'Paid €65.00', 'Change €7.50');
  await review(page, 'till-change');
  assert.deepEqual([await balanceOf(shop.account), await balanceOf(customer.account, card)], [2000n, 7750n]);

  const number = await saleNumber(page);
  await press(page, 'Receipt');
  await shows(page, 'Cash €12.50 Cash given €20.00 Change €7.50');
  for (const name of ['Close', 'Next sale', 'Today', 'Close the day']) await press(page, name);
  await shows(page, 'Paid by gift card (1) €12.50 Voucher discounts (1) €5.00', 'Cash expected €17.50');
  await press(page, 'Close');
  await findSale(page, number);
  for (const name of ['Void sale', 'Void the sale']) await press(page, name);
  await shows(page, 'Sale voided', 'Hand back in cash €17.50', 'Refund on the card terminal €10.00');
  assert.deepEqual([await balanceOf(shop.account), await balanceOf(customer.account, card)], [0n, 9000n]);

  // What is taken off an open bill, with the pencil or the bin, is neither a part of the sale nor a refund.
  for (const name of ['Done', 'Sale']) await press(page, name);
  await enterCode(page, (await present(customer, discount)).shortCode, '120');
  for (const name of ['Add another voucher', 'Edit the total', 'Give back and edit']) await press(page, name);
  await enterCode(page, (await present(customer, card, 300n)).shortCode, '12');
  for (const name of ['Add another voucher', 'Remove Birthday card', 'Remove']) await press(page, name);
  await shows(page, 'Charge €12.00');
  await enterCode(page, (await codeWith(customer, [[discount, 1n]])).text);
  await shows(page, 'Paid €12.00');
  const edited = await saleNumber(page);
  for (const name of ['Next sale', 'Today']) await press(page, name);
  await shows(page, 'Bills before discounts €12.00 1 sale', 'Voucher discounts €5.00 1 voucher');
  assert.doesNotMatch(await page.getByRole('main').innerText(), /refund|returned|Paid by gift card/i);

  // The wallet sees neither the cash that follows a removed voucher, nor the rest of a bill that a gift card pays in part.
  await Promise.all([press(page, 'Sale'), transfer(shop, customer.account, discount, 1n)]);
  await enterCode(page, (await present(customer, discount)).shortCode, '130');
  for (const name of ['Add another voucher', 'Edit the total', 'Give back and edit']) await press(page, name);
  await enterTotal(page, '13');
  await press(page, 'Paid in cash');
  await shows(page, 'Paid €13.00');
  await press(page, 'Next sale');
  await enterTotal(page, '30');
  await press(page, 'Split or give change');
  await give('9');
  await enterCode(page, (await present(customer, card, 2000n)).shortCode);
  await shows(page, 'Accepted −€9.00', 'Still due €21.00');

  const { page: phone } = await open('wallet#/activity', { identity: customer });
  const rows = phone.getByRole('main').getByRole('listitem');
  for (const [place, part] of [[0, '“Birthday card” €9.00'], [2, '“Coffee voucher” €5.00']] as const) {
    await rows.nth(place).getByRole('button').click();
    await shows(phone, `${part} Shop`);
    assert.doesNotMatch(await phone.getByRole('dialog').innerText(), /Bill total|Rest of the bill/);
    await review(phone, `wallet-part-${place}`);
    await press(phone, 'Close');
  }
  const row = phone.getByRole('button', { name: edited });
  await row.waitFor();
  assert.match(await row.innerText(), /€7\.00 \+ Coffee voucher ×\s1\n.*−€12\.00/s);
  // The row before it is the void of the first sale.
  assert.match(await rows.nth(5).innerText(), /^Refund.*€20\.00 \+ .*\+€37\.50/s);
  await row.click();
  await shows(phone, 'Bill total €12.00 “Coffee voucher” €5.00 Money €7.00 Shop');
});

browserTest('refuses a barcode, questions a large amount, and sells after an offline reload', async ({ open }) => {
  const { shop, key, link } = await setUp();
  const { page, setOffline } = await open(link, { listener: 'loopback', serviceWorker: true });
  for (const scanned of ['4006381333931', '00000017', '2.5096385074']) {
    await fill(page, 'Bill total', scanned);
    await press(page, 'Continue');
    await shows(page, 'looks like a product’s barcode');
  }
  await enterTotal(page, '1250');
  await press(page, 'Paid in cash');
  await shows(page, 'Is this amount right? €1,250.00');
  await review(page, 'till-large-amount');
  await press(page, 'Close');
  for (const name of ['Paid by card terminal', 'Yes, continue', 'Next sale']) await press(page, name);
  await enterTotal(page, '2000');
  for (const name of ['Paid by card terminal', 'Next sale']) await press(page, name);
  // The bill appears once the new sale is stored. A reload before that shows the paid sale again.
  await page.getByLabel('Bill total', { exact: true }).waitFor();

  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  assert.ok(await page.evaluate(async () => (await caches.match('cashier', { ignoreVary: true }))?.ok));
  await setOffline(true);
  assert.ok((await page.reload())?.fromServiceWorker());
  await sell(page, '6');
  await shows(page, 'not yet saved at the bank');
  await setOffline(false);
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 3));
  await count(page, '6');

  // Like `syndic-node dev`, this listener answers any key.
  await send([revokeRestrictedKey({ owner: shop.account, key: key.publicKey })], [shop.signer]);
  await page.reload();
  await shows(page, 'This till was revoked');
});
