import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { type CheckoutKind, type Instruction, paymentId } from '@syndic/sdk';
import type { Page, Response } from 'playwright-core';
import {
  api,
  balanceOf,
  browserTest,
  checkScreen,
  type Holder,
  network,
  newAccount,
  newMerchant,
  readQr,
  send,
  transfer,
} from './harness/index.ts';
import { review } from './shop-steps.ts';
import { confirm, fill, follow, inMilliseconds, press, see, visit } from './wallet-steps.ts';

/** A page of the test's own node stands for the shop's site. */
const RETURN_URL = `${network.publicUrl}/pages/licenses.txt?order=17`;
const BACK = `Back to ${new URL(RETURN_URL).host}`;
const SUBSCRIPTION = { type: 'Subscription', period: 'Month', utcOffset: -210 } as const;

const parties = () => Promise.all([newMerchant({ label: 'Lotus Tea' }), newAccount({ funds: 5000n })]);
const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true }).waitFor();

async function newCheckout(shop: Holder, kind: CheckoutKind, lasts = 600_000, amount = 1250n): Promise<string> {
  const terms = { asset: network.currency, amount, reference: `17-${kind.type}`, note: 'Tea <b>box</b>' };
  const instructions: Instruction[] = [
    { type: 'RequestCreate', to: shop.account, times: 1, until: inMilliseconds(lasts), ...terms },
    { type: 'Checkout', value: { type: 'Offer', payee: shop.account, kind, returnUrl: RETURN_URL } },
  ];
  return paymentId((await send(instructions, [shop.signer])).id, 0);
}

browserTest('a customer pays, reserves and subscribes, and returns to the shop each time', async ({ open }) => {
  const [shop, customer] = await parties();
  const { page } = await open('checkout#pay=12ab', { identity: customer });
  await see(page, 'This link is incomplete');
  const cases: [CheckoutKind, string, string, string][] = [
    [{ type: 'Payment' }, 'Tea <b>box</b>', 'Pay', 'Paid'],
    [{ type: 'Hold', lasts: 86_400_000n }, 'Only the shop can release', 'Reserve', 'Amount reserved'],
    [{ ...SUBSCRIPTION, arrears: 2 }, 'UTC−03:30. An amount that', 'Subscribe', 'Subscription approved'],
  ];
  for (const [kind, terms, action, result] of cases) {
    const request = await newCheckout(shop, kind);
    await page.goto(`${network.publicUrl}/checkout#pay=${request}&return_url=${network.publicUrl}/gift`);
    await see(page, terms);
    await follow(page, 'Open my wallet');
    await press(page, action);
    await checkScreen(page, `checkout-confirm-${action}`);
    await press(page, `${action} now`);
    const back = page.getByRole('dialog', { name: result }).getByRole('link', { name: BACK });
    await back.waitFor();
    if (kind.type === 'Payment') await checkScreen(page, 'checkout-receipt');
    await back.click();
    await page.waitForURL(RETURN_URL);
    const { status, payer } = await api.get('/v1/checkouts/{request}', { path: { request } });
    assert.deepEqual([status, payer], ['done', customer.account]);
  }
  assert.deepEqual([await balanceOf(customer.account), await balanceOf(shop.account)], [2500n, 1250n]);
  const upgrade = await newCheckout(shop, { ...SUBSCRIPTION, arrears: 1 }, undefined, 2000n);
  await page.goto(`${network.publicUrl}/wallet#pay=${upgrade}`);
  await see(page, /Current plan.*€12\.50.*2 periods late.*New plan.*€20\.00.*1 period late/);
  await checkScreen(page, 'checkout-change');
  await press(page, 'Change plan');
  await checkScreen(page, 'checkout-confirm-change');
  await confirm(page, 'Change plan now', 'Plan changed');
  await visit(page, '#/mandates');
  for (const text of ['Lotus Tea', 'Limit per month€20.00', '1 period late']) await see(page, text);
  await checkScreen(page, 'checkout-mandate');
});

browserTest('a visitor follows a checkout to its end on a page of under 100 kB', async ({ open }) => {
  const [shop, customer] = await parties();
  const abandoned = await newCheckout(shop, { type: 'Hold', lasts: 1000n }, 8000);
  const request = await newCheckout(shop, { type: 'Payment' });
  const { page } = await open(`wallet#pay=${request}`);
  for (const text of ['Lotus Tea', '€12.50', BACK, 'I have a wallet at another bank']) await see(page, text);
  await checkScreen(page, 'checkout-without-wallet');

  await page.goto('about:blank');
  const urls: string[] = [];
  const keep = (response: Response): void => void urls.push(response.url());
  page.on('response', keep);
  await page.goto(`${network.publicUrl}/checkout#pay=${request}`);
  const code = await readQr(page.getByRole('img', { name: 'QR code of this checkout' }));
  page.off('response', keep);
  // Chromium does not keep every response's body.
  const bodies = await page.evaluate((all) => Promise.all(all.map(async (url) => (await fetch(url)).text())), urls);
  const total = bodies.reduce((sum, body) => sum + gzipSync(body).length, 0);
  assert.ok(bodies.length >= 6 && total < 100_000, `${total} bytes in ${bodies.length} responses`);
  assert.equal(code, `${network.publicUrl}/wallet#pay=${request}`);
  await review(page, 'checkout-open');

  await send([{ type: 'RequestPay', request, by: customer.account, amount: 1250n }], [customer.signer]);
  await heading(page, 'Paid');
  assert.equal(await page.getByText(customer.account).count(), 0);
  await visit(page, `#pay=${abandoned}`);
  await see(page, /The time is up|has expired/);
  // Any transaction makes the block that ends it.
  await newAccount();
  await heading(page, 'This checkout has expired');
  await checkScreen(page, 'checkout-expired');
  assert.equal(await page.getByRole('link').getAttribute('href'), RETURN_URL);
});

browserTest('the desk creates a payment link, sees it paid, and cancels another', async ({ open }) => {
  const [shop, customer] = await parties();
  const { page } = await open('merchant#/links', { identity: shop, desktop: true });
  const create = async (amount: string, order: string) => {
    await visit(page, '#/links');
    await fill(page, 'Amount', amount);
    await fill(page, 'Order number (optional)', order);
    await press(page, 'Create the link');
  };
  await create('0', 'A-1');
  await see(page, 'Enter an amount above zero');
  await create('8.40', 'A-1');
  const [, request = ''] = (await page.getByLabel('Link', { exact: true }).inputValue()).split('/checkout#pay=');
  await checkScreen(page, 'desk-link');
  await send([{ type: 'RequestPay', request, by: customer.account, amount: 840n }], [customer.signer]);
  await heading(page, 'Paid');
  await see(page, customer.account);

  await create('3', 'A-1');
  await see(page, 'already has this number');
  await create('3', 'A-2');
  await press(page, 'Cancel the link');
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel the link' }).click();
  await heading(page, 'This checkout was cancelled');
  await visit(page, '#/links');
  for (const name of [/€8\.40.*A-1.*Paid/, /€3\.00.*A-2.*Cancelled/]) await page.getByRole('link', { name }).waitFor();
  await review(page, 'desk-links');
});

browserTest('an undismissed result neither passes for a new link nor drops it', async ({ open }) => {
  const [shop, customer] = await parties();
  const payment = await newCheckout(shop, { type: 'Payment' });
  const hold = await newCheckout(shop, { type: 'Hold', lasts: 86_400_000n });
  const mandate = await newCheckout(shop, { type: 'Mandate', period: 'Month' });
  const { page } = await open(`wallet#pay=${payment}`, { identity: customer });
  for (const name of ['Pay', 'Pay now']) await press(page, name);
  await page.getByRole('dialog', { name: 'Paid' }).waitFor();
  await page.goto(`${network.publicUrl}/checkout#pay=${hold}`);
  await follow(page, 'Open my wallet');
  await heading(page, 'From your earlier visit');
  await page.reload();
  await see(page, 'Paid · €12.50');
  await checkScreen(page, 'checkout-earlier');
  for (const name of ['Next', 'Reserve']) await press(page, name);
  await transfer(customer, shop.account, network.currency, 3000n);
  await press(page, 'Reserve now');
  await heading(page, 'This did not go through');
  await visit(page, `#pay=${mandate}`);
  await heading(page, 'From your earlier visit');
  for (const name of ['Next', 'Subscribe', 'Subscribe now']) await press(page, name);
  await page.getByRole('dialog', { name: 'Subscription approved' }).waitFor();
});
