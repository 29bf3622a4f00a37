// Payment codes, corrections, gift cards and the day's close at the till.
import assert from 'node:assert/strict';
import { generateSigner, type Instruction, revokeRestrictedKey } from '@syndic/sdk';
import { cardSeedOf } from '../app/cashier/till-keys.ts';
import { readGiftLink } from '../app/shared/links.ts';
import { revokePaymentCode } from '../app/shared/payment-code.ts';
import { signerOf } from '../app/shared/secrets.ts';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  type Holder,
  network,
  newMerchant,
  newVoucher,
  present,
  readQr,
  send,
  transfer,
} from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { addCard, addTill, count, findSale, paymentCodes, recordsOf, saleNumber, sell, setUp } from './till-steps.ts';

browserTest('a payment code pays once, needs a confirmation above its limit, and is refunded', async ({ open }) => {
  const { shop, customer, card, link } = await setUp();
  const [[small, large], till] = await Promise.all([paymentCodes(customer), open(link)]);
  const { page } = till;

  // The answer is lost and the page reloaded, and the code still pays once.
  const restore = await till.loseAnswers(SUBMISSIONS);
  await page.locator('[name=total]').focus();
  await page.keyboard.insertText(`12.50${small.text}`);
  await page.keyboard.press('Enter');
  await eventually(async () => assert.equal(await balanceOf(shop.account), 1250n));
  await page.reload();
  await restore();
  await shows(page, 'Paid €12.50', customer.account);
  const first = await saleNumber(page);
  await press(page, 'Next sale');

  await enterCode(page, small.text, '60');
  await shows(page, 'Not paid', 'already used', first, 'Still due €60.00');
  await review(page, 'till-code-declined');
  await press(page, 'Back to the sale');

  await enterCode(page, large.text);
  await shows(page, 'confirm on their phone', '€60.00', 'above the limit');
  await review(page, 'till-code-confirmation');
  assert.equal(await balanceOf(shop.account), 1250n);
  const { requests } = await api.get('/v1/requests', { query: { account: shop.account } });
  const { request, from } = requests.find((each) => each.reference === large.reference) ?? assert.fail('no request');
  assert.equal(from, customer.account);
  const pay: Instruction = { type: 'RequestPay', request, by: customer.account, amount: 6000n };
  await send([revokePaymentCode(large), pay], [customer.signer]);
  await shows(page, 'Paid €60.00');

  // The ledger refuses a void above the till's daily limit.
  await press(page, 'Void sale');
  await press(page, 'Void the sale');
  await shows(page, 'more than the till may refund today');
  await press(page, 'Close');
  await press(page, 'Next sale');

  // Another till has no journal of the sale, and finds its payment by the number alone.
  const { page: other } = await open((await addTill(shop, card, 'Back counter')).link);
  await findSale(other, first);
  await press(other, 'Refund');
  await fill(other, 'Amount to refund', '13');
  await shows(other, 'at most €12.50');
  await fill(other, 'Amount to refund', '6.25');
  await review(other, 'till-refund');
  await findSale(page, first);
  await press(page, 'Refund');
  await button(other, 'Confirm the refund').dblclick();
  await shows(other, 'Refunded €6.25', customer.account);
  await press(page, 'Confirm the refund');
  await shows(page, 'just refunded elsewhere');
  await press(page, 'Close');

  // The second half is not taken for a repeat of the first.
  await press(page, 'Void sale');
  await shows(page, `Refund to ${customer.account} €6.25`);
  await review(page, 'till-void');
  await press(page, 'Void the sale');
  await shows(page, 'Sale voided');
  await review(page, 'till-voided');
  assert.deepEqual([await balanceOf(shop.account), await balanceOf(customer.account)], [6000n, 4000n]);

  // Each refund is reported under the till that made it.
  for (const name of ['Done', 'Today', 'Close the day']) await press(page, name);
  await shows(
    page,
    'Front counter (this till) Wallet payments (2) €72.50 Wallet refunds (1) −€6.25',
    'Back counter (without cash and card terminal) Wallet refunds (1) −€6.25',
  );
});

browserTest('a voucher that is returned or removed during its sale leaves the bill', async ({ open }) => {
  const { shop, customer, card, link } = await setUp();
  await transfer(shop, customer.account, card, 5000n);
  const [{ page }, ...codes] = await Promise.all([
    open(link),
    present(customer, card, 3000n),
    present(customer, card, 1500n),
    present(customer, card, 500n),
  ]);
  await enterCode(page, codes[0].shortCode, '80');
  await shows(page, 'Accepted', 'Still due €50.00');

  // The return is made elsewhere, while the till still shows the discount.
  await send([{ type: 'VoucherReverse', code: codes[0].key }], [shop.signer]);
  await press(page, 'Paid in cash');
  await shows(page, 'The bill has changed', 'Charge €80.00');
  await review(page, 'till-bill-changed');

  await enterCode(page, codes[1].shortCode);
  await press(page, 'Add another voucher');
  await press(page, 'Remove Birthday card');
  await review(page, 'till-remove');
  await press(page, 'Remove');
  await shows(page, 'Charge €80.00');

  // The same return is made under this till's own Returns, in two parts.
  await enterCode(page, (await present(customer, card, 2000n)).shortCode);
  await shows(page, 'Accepted', 'Still due €60.00');
  const number = await saleNumber(page);
  await press(page, 'Add another voucher');
  await findSale(page, number);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '7.50');
  for (const name of ['Confirm the refund', 'Done', 'Sale']) await press(page, name);
  await shows(page, 'The bill has changed', 'Charge €67.50');
  assert.equal(await balanceOf(customer.account, card), 3250n);
  await findSale(page, number);
  for (const name of ['Refund', 'Confirm the refund', 'Done', 'Sale']) await press(page, name);
  await shows(page, 'The bill has changed', 'Charge €80.00');

  await enterCode(page, (await present(customer, card, 1000n)).shortCode);
  for (const name of ['Add another voucher', 'Edit the total', 'Give back and edit']) await press(page, name);
  await press(page, 'Continue');
  await shows(page, 'Charge €80.00');

  await enterCode(page, codes[2].shortCode, '70');
  await press(page, 'Add another voucher');
  await shows(page, 'Still due €65.00');
  await press(page, 'Today');
  await press(page, 'Close the day');
  await shows(page, 'A sale is still open');
  await press(page, 'Close');
  await press(page, 'Sale');
  await press(page, 'Void sale');
  await shows(page, 'Back to the customer Birthday card', 'No money moves');
  await press(page, 'Void the sale');
  await press(page, 'Done');
  await eventually(async () => assert.equal(await page.locator('[name=total]').inputValue(), ''));
  assert.equal(await balanceOf(customer.account, card), 5000n);

  // A discount after stored value is reduced only on request, and goes back with the line that reduced it.
  const discount = await newVoucher(shop, {});
  await transfer(shop, customer.account, discount, 1n);
  await enterCode(page, (await present(customer, card, 5000n)).shortCode, '52');
  await press(page, 'Add another voucher');
  await enterCode(page, (await present(customer, discount)).shortCode);
  await shows(page, 'only €2.00 instead of €5.00', 'Discounts come before gift cards');
  assert.equal((await api.get('/v1/vouchers/{asset}', { path: { asset: discount } })).redeemed, '0');
  for (const name of ['Use it up for €2.00', 'Edit the sale', 'Remove Birthday card', 'Remove'])
    await press(page, name);
  await shows(page, 'Charge €52.00');
  assert.equal(await balanceOf(customer.account, discount), 1n);
});

browserTest('sells a gift card, prints its receipt, and closes the day by till and tender', async ({ open }) => {
  const { shop, customer, card, key, link } = await setUp();
  const [{ page }] = await Promise.all([open(link), transfer(customer, shop.account, network.currency, 1250n)]);
  await enterTotal(page, '4');
  await press(page, 'Sell a gift card');
  await fill(page, 'Value', '100.01');
  await press(page, 'Add to the bill');
  await shows(page, 'at most €100.00');
  await review(page, 'till-sell-card');
  await fill(page, 'Value', '25');
  await button(page, 'Add to the bill').dblclick();
  await shows(page, 'Gift card: Birthday card €25.00', 'Still due €29.00');
  await press(page, 'Paid in cash');
  await shows(page, 'Paid €29.00', 'Show it at the till');
  const cashSale = await saleNumber(page);
  await review(page, 'till-card-sold');
  assert.equal(await balanceOf(shop.account, card), 97_500n);

  await press(page, 'Receipt');
  await shows(page, 'Corner Café', 'Bill total €29.00 Cash €29.00', 'Birthday card (in the total) €25.00');
  await review(page, 'till-receipt');
  const gift = readGiftLink(await readQr(page.getByRole('img', { name: 'Gift card QR code' })));
  await page.emulateMedia({ media: 'print' });
  const printed = await page.locator('body').innerText();
  await page.emulateMedia({ media: 'screen' });
  assert.ok(printed.includes('€29.00') && !printed.includes('Copy as text'), printed);
  await press(page, 'Close');

  const giftKey = await signerOf('secret' in gift ? gift.secret : assert.fail('the receipt has no gift link'));
  const to = { type: 'Account', value: customer.account } as const;
  await send([{ type: 'GiftClaim', gift: giftKey.publicKey, to }], [giftKey]);
  assert.equal(await balanceOf(customer.account, card), 2500n);
  await press(page, 'Void sale');
  await shows(page, 'cannot be voided');
  await press(page, 'Close');
  await press(page, 'Next sale');

  await enterTotal(page, '7');
  await press(page, 'Paid by card terminal');
  await press(page, 'Void sale');
  await shows(page, 'Refund on the card terminal €7.00');
  await press(page, 'Void the sale');
  await press(page, 'Done');

  await press(page, 'Today');
  await shows(page, 'Bills before discounts €41.50 2 sales · 1 voided, not counted', 'Wallet payments €12.50 1 payment');
  await shows(page, 'Voided Card terminal', /^(?!.*Refunds, including)/);
  await review(page, 'till-today-voided');
  await press(page, 'Close the day');
  await fill(page, 'Opening float', '50');
  await fill(page, 'Cash counted', '78');
  await review(page, 'till-close-day');
  await page.keyboard.press('Enter');
  await shows(
    page,
    'Day closed',
    'Front counter (this till) Cash (1) €29.00 Card terminal (1) €7.00 Card terminal refunds (1) −€7.00',
    'Net takings €29.00 Gift cards sold (1) €25.00 Voided sales 1',
    'Not at a till Wallet payments (1) €12.50',
    'Cash expected €79.00 Cash counted €78.00 Difference −€1.00',
  );
  await review(page, 'till-day-closed');
  await press(page, 'Close');

  // Nothing is reported twice, and the float is remembered.
  await press(page, 'Close the day');
  await shows(page, 'Cash expected €50.00', /^(?!.*Wallet payments)/);

  await press(page, 'Close');
  await findSale(page, cashSale);
  await press(page, 'Refund');
  await shows(page, 'was used or paid out, so at most €4.00');
  await fill(page, 'Amount to refund', '4');
  await button(page, 'Confirm the refund').dblclick();
  await shows(page, 'Refund recorded €4.00');
  await press(page, 'Done');
  await shows(page, '€4.00 refunded');

  // The desk finds a sale's cards on the ledger: it cancels an open one, and does not refund a claimed one.
  const codes = await paymentCodes(customer);
  const sellCard = async (code: string): Promise<void> => {
    await addCard(page, '10');
    await enterCode(page, code);
    await shows(page, 'Paid €10.00');
  };
  await press(page, 'Sale');
  await sellCard(codes[0].text);
  const { page: desk } = await open('merchant#/sales', { identity: shop });
  await button(desk, 'Refund').first().click();
  await shows(desk, 'cancels the sale’s unused gift cards, worth €10.00');
  await press(desk, 'Confirm the refund');
  await shows(desk, 'Refunded €10.00');
  assert.equal(await balanceOf(shop.account, card), 97_500n);
  await press(page, 'Next sale');
  await sellCard(codes[1].text);
  const sold = readGiftLink(await readQr(page.getByRole('img', { name: 'Gift card QR code' })));
  const soldKey = await signerOf('secret' in sold ? sold.secret : assert.fail('the till shows no gift link'));
  await send([{ type: 'GiftClaim', gift: soldKey.publicKey, to }], [soldKey]);
  await desk.reload();
  await button(desk, 'Refund').first().click();
  await shows(desk, 'was used or paid out, so at most €0.00');

  const stored = (await recordsOf(shop)).map(({ body }) => body).join();
  assert.ok(stored.includes(giftKey.publicKey));
  assert.doesNotMatch(stored, /"(nonce|secret|code)":"[^"]/);

  // Neither of the till's keys can give the shop's money away.
  const money: Instruction = {
    type: 'GiftCreate',
    from: shop.account,
    asset: network.currency,
    amount: 1n,
    shares: 1,
    division: 'Equal',
    key: (await generateSigner()).publicKey,
    until: BigInt(Date.now() + 600_000),
    note: '',
  };
  await assert.rejects(send([money], [key, await signerOf(cardSeedOf(key.seed))]), /daily limit/);
});

/** A cash sale and the close of its day, as release 0.3.0 stored them. */
function earlierJournal({ account }: Holder): Record<string, unknown> {
  const [at, unit] = [Date.now() - 86_400_000, { asset: network.currency, decimals: 2, name: 'Euro' }];
  const bill = { id: 'old', revision: 1, number: 'A1', isNumberTyped: true, unit, currency: unit, total: '3' };
  const payments = [{ tender: 'cash', amount: '300', at }];
  const sale = { ...bill, cards: [], vouchers: [], payments, step: { name: 'paid' } };
  const [from, until] = [at, at + 1].map((time) => ({ journal: time, ledger: time }));
  return {
    [`cashier:journal:${account}:old`]: { sale, at, refunds: [] },
    [`cashier:closes:${account}`]: [{ from, until, names: {}, tag: '', totals: [], cash: [] }],
  };
}

browserTest('two browsers of one till report and refund each sale once, also after an outage', async ({ open }) => {
  const { shop, link } = await setUp();
  const { page } = await open('cashier');
  await page.evaluate((values) => {
    for (const [key, value] of Object.entries(values))
      localStorage.setItem(`syndic.store.${key}`, JSON.stringify(value));
  }, earlierJournal(shop));
  await page.reload();
  await page.goto(new URL(link, page.url()).href);
  const number = await sell(page, '20');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 3));

  const problem = { status: 503, code: 'not-ready', detail: 'the bank store is down' };
  await page.route(/till-records/, (route) => route.fulfill({ status: 503, json: problem }));
  await sell(page, '9');
  await shows(page, '1 record is not yet saved at the bank');
  await review(page, 'till-unsent');
  await findSale(page, number);
  for (const name of ['Refund', 'Confirm the refund']) await press(page, name);
  await shows(page, 'cannot be reached now');

  const { page: fresh } = await open(link);
  await findSale(fresh, number);
  await press(fresh, 'Refund');
  await fill(fresh, 'Amount to refund', '5');
  // The bank stores the refund, but its answer is lost.
  await fresh.route(/till-records\?sha256/, async (route) => {
    const response = await route.fetch();
    await route.fulfill((await response.text()).includes('\\"500\\"') ? { status: 503, json: problem } : { response });
  });
  await press(fresh, 'Confirm the refund');
  await shows(fresh, 'has not confirmed this refund');
  await fresh.unroute(/till-records\?sha256/);
  for (const name of ['Confirm the refund', 'Done']) await press(fresh, name);
  await count(fresh, '15');
  await press(fresh, 'Confirm and close');
  await shows(fresh, 'Day closed');
  await press(fresh, 'Close');

  await page.unroute(/till-records/);
  await press(page, 'Confirm the refund');
  await shows(page, 'just refunded or voided');
  await press(page, 'Close');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 5));

  // The sale that missed the first report is in the second, which only one browser can make.
  for (const device of [page, fresh]) await count(device, '9');
  await press(page, 'Confirm and close');
  await shows(page, 'Day closed');
  await press(fresh, 'Confirm and close');
  await shows(fresh, 'just closed');
});

browserTest('a sale that reaches the bank during a close is reported once, and outlives its till', async ({ open }) => {
  const { shop, key, link } = await setUp();
  const [{ page: selling }, { page: closing }] = await Promise.all([open(link), open(link)]);
  const stored = (length: number) => eventually(async () => assert.equal((await recordsOf(shop)).length, length));
  await selling.route(/till-records\?sha256/, (route) => route.abort());
  await sell(selling, '7');
  await count(closing, '0');
  await selling.unroute(/till-records\?sha256/);
  await sell(selling, '2');
  await stored(2);
  for (const next of ['9', '0']) {
    await press(closing, 'Confirm and close');
    await shows(closing, 'Day closed');
    await press(closing, 'Close');
    await count(closing, next);
  }

  const number = await sell(selling, '4');
  await stored(5);
  await send([revokeRestrictedKey({ owner: shop.account, key: key.publicKey })], [shop.signer]);
  const { page } = await open((await addTill(shop, undefined, 'New tablet')).link);
  await count(page, '0');
  for (const name of ['Close', 'Former tills']) await press(page, name);
  await shows(page, 'Cash (1) €4.00', number);
  await review(page, 'till-former');
  await button(page, /Day report of till/)
    .first()
    .click();
  await shows(page, 'Cash (2) €9.00');
});

browserTest('at another bank’s node, a till refunds and closes from its own journal, once', async ({ open }) => {
  const shop = await newMerchant({ institution: network.otherInstitution });
  const { link } = await addTill(shop, undefined, 'Stall');
  const { page, newTab } = await open(link, { listener: 'loopback' });
  await findSale(page, await sell(page, '8'));
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '3');
  for (const name of ['Confirm the refund', 'Done']) await press(page, name);
  await shows(page, 'only this browser has the till’s records');
  const tab = await newTab('cashier');
  for (const each of [page, tab]) await count(each, '5');
  await press(page, 'Confirm and close');
  await shows(page, 'Day closed');
  await press(tab, 'Confirm and close');
  await shows(tab, 'just closed');

  await page.route(/\/v1\//, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, headers: { ...response.headers(), 'syndic-stale': 'behind' } });
  });
  await page.reload();
  await shows(page, 'This page may be out of date');
  await review(page, 'till-stale');
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.getByText('This page may be out of date').waitFor({ state: 'detached' });
});
