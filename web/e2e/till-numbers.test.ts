// The shop's own sale numbers, which can repeat, and the return of a voucher that has expired.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { balanceOf, browserTest, newAccount } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { link, newTab, startTest } from './start-steps.ts';
import { addCard, addTill, findSale, paymentCodes, saleNumber, setUp } from './till-steps.ts';

const PORT_OFFSET = 60;

async function typeNumber(page: Page, number: string): Promise<void> {
  await press(page, 'Edit');
  await fill(page, 'Your own number', number);
}

browserTest('two sales with the same own number stay apart at the tills and in the desk', async ({ open }) => {
  const [{ shop, link: pairing }, customer] = await Promise.all([setUp(), newAccount({ funds: 5000n })]);
  const [second, [code]] = await Promise.all([addTill(shop, undefined, 'Back counter'), paymentCodes(customer)]);
  const [{ page: front }, { page: back }] = await Promise.all([open(pairing), open(second.link)]);
  await typeNumber(front, '1001');
  await addCard(front, '20');
  await press(front, 'Paid in cash');
  await typeNumber(back, '1001');
  await enterCode(back, code.text, '30');
  await shows(back, 'Paid €30.00');
  const [forCard, forBook] = await Promise.all([saleNumber(front), saleNumber(back)]);
  assert.match(forBook, /^1001~[0-9A-F]{4}-\w{6}$/);

  await press(front, 'Next sale');
  await findSale(front, '1001');
  await shows(front, 'Choose one', forCard, forBook);
  await review(front, 'till-own-number');
  await front.getByText(forBook).click();
  await shows(front, `Sale ${forBook} Wallet`, /^(?!.*Birthday card)/);

  const { page: desk } = await open('merchant#/cards', { identity: shop });
  await desk.getByRole('link', { name: /€20/ }).click();
  await press(desk, 'Cancel and refund');
  await shows(desk, 'Pay the customer yourself');
  await press(desk, 'Cancel and refund');
  await shows(desk, 'Pay the customer €20.00');
  assert.equal(await balanceOf(customer.account), 2000n);
});

startTest(
  'a till does not give back a voucher that has expired',
  async (open, start) => {
    const node = await start();
    const { chain } = await node.api.status();
    const { page: desk, context } = await open(`${node.url}/start/${chain.slice(0, 8)}-shop/start`);
    await link(desk, /Amount off/).click();
    await fill(desk, 'Valid for', '2');
    await fill(desk, 'Name on the card', 'Weekend');
    await press(desk, 'Create campaign');
    const wallet = await newTab(link(desk, 'Open as the customer'));
    await button(wallet, /^(Claim|Add to my)/).first().click();
    await shows(wallet, 'It is in your wallet');
    await wallet.goto(`${node.url}/start/${chain.slice(0, 8)}-customer/start`);
    await wallet.waitForURL(({ pathname }) => pathname.endsWith('/wallet'));
    await wallet.goto(`${wallet.url().replace(/#.*/, '')}#/payment-code`);
    await wallet.getByRole('checkbox', { name: /Weekend/ }).check();
    await shows(wallet, /With Weekend/);
    const code = await wallet.getByTestId('payment-code').innerText();
    await Promise.all([desk.close(), wallet.close()]);

    const till = await context.newPage();
    await till.goto(`${node.url}/start/${chain.slice(0, 8)}-till/start`);
    await enterCode(till, code, '12');
    await shows(till, 'Paid by');
    const number = await saleNumber(till);
    await press(till, 'Next sale');
    await findSale(till, number);
    await button(till, 'Return').waitFor();
    await node.control('clock/advance', { by: '5d' });
    await till.reload();
    await shows(till, 'Weekend', 'Returns ended on');
    assert.equal(await button(till, 'Return').count(), 0);

    await press(till, 'Void sale');
    await shows(till, 'stays redeemed, because its time for returns has ended: Weekend');
    for (const name of ['Close', 'Sale']) await press(till, name);
    // This sale was opened five days ago.
    await enterTotal(till, '3');
    await press(till, 'Paid in cash');
    await shows(till, 'Paid 3.00');
    assert.notEqual((await saleNumber(till)).slice(0, 4), number.slice(0, 4));
  },
  PORT_OFFSET,
);
