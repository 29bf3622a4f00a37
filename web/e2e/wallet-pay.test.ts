// Payments: each is confirmed, has a result, and is made once.
import assert from 'node:assert/strict';
import { transfer } from '@syndic/sdk';
import type { Locator, Page } from 'playwright-core';
import { readPaymentCode, writePaymentCode } from '../app/shared/emv.ts';
import { api, balanceOf, browserTest, eventually, network, readQr, send } from './harness/index.ts';
import { button, check, closeResult, confirm, fill, follow, inMilliseconds, press, see } from './wallet-steps.ts';
import { twoAccounts, visit } from './wallet-steps.ts';

async function fillPayment(page: Page, to: string, amount: string): Promise<void> {
  await fill(page, 'Account to pay', to);
  await fill(page, 'Amount', amount);
  await press(page, 'Continue');
}

/** The rows that show the payee's account and name. */
function payeeOn(screen: Locator): Promise<(string | null)[]> {
  const valueOf = (label: string) => screen.locator(`dt:text-is("${label}") + dd`).textContent();
  return Promise.all([valueOf('To'), valueOf('Name (not verified)')]);
}

browserTest('a double tap, a reload and a second tab pay once', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const { page, newTab } = await open('wallet#/pay', { identity: alice });
  const mistyped = bob.account.slice(0, -1) + ((Number(bob.account.slice(-1)) + 1) % 10);
  await fillPayment(page, mistyped, '1,000');
  await see(page, 'The check digits do not match');
  await see(page, 'without separators');
  await check(page, 'pay');
  await fillPayment(page, bob.account, '50.01');
  await see(page, 'That is more than you have');
  const second = await newTab('wallet#/pay');
  await fill(second, 'Amount', '12.50');

  await fillPayment(page, ` ${bob.account.toLowerCase()} `, '12.5');
  await see(page, '€12.50');
  await check(page, 'pay-confirm');
  assert.equal(await balanceOf(bob.account), 5000n);
  await button(page, 'Pay now').evaluate((element: HTMLElement) => [1, 2, 3].forEach(() => element.click()));
  const paid = page.getByRole('heading', { name: 'Paid' });
  const box = await paid.boundingBox();
  assert.ok(box && box.y >= 0 && box.y + box.height <= 844);
  await check(page, 'pay-result');
  await page.reload();
  await paid.waitFor();
  const { page: explorer } = await open('', { listener: 'loopback' });
  await explorer.getByRole('searchbox').first().fill(await page.locator('dt:text-is("Transaction") + dd').innerText());
  await explorer.keyboard.press('Enter');
  await see(explorer, '€12.50');
  await closeResult(page);
  await see(page, '€37.50');

  await fillPayment(second, bob.account, '12.50');
  await press(second, 'Pay now');
  await second.getByRole('dialog', { name: 'Already sent' }).waitFor();
  await see(second, 'it was not sent a second time');
  await check(second, 'pay-repeated');
  assert.equal(await balanceOf(bob.account), 6250n);
  await closeResult(second);

  // A new form is empty. It warns of the equal payment, and makes it on request.
  await follow(page, 'Send');
  assert.equal(await page.getByLabel('Amount').inputValue(), '');
  await fillPayment(page, bob.account, '12.50');
  await see(page, 'You already sent this account the same amount');
  await confirm(page, 'Pay now', 'Paid');
  assert.equal(await balanceOf(bob.account), 7500n);
});

browserTest('a result that a closed tab displayed answers no later payment', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const { page, newTab } = await open('wallet', { identity: alice });
  await see(page, '€50.00');
  const closed = await newTab('wallet#/pay');
  await fillPayment(closed, bob.account, '4.50');
  await press(closed, 'Pay now');
  await closed.getByRole('dialog', { name: 'Paid' }).waitFor();
  await check(closed, 'pay-result-left-open');
  await closed.close();

  for (const amount of ['2', '4.50']) {
    await follow(page, 'Send');
    await fillPayment(page, bob.account, amount);
    await confirm(page, 'Pay now', 'Paid');
  }
  assert.equal(await balanceOf(bob.account), 6100n);
});

browserTest('a lost connection is shown, and a payment whose answer is lost is made once', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const { page, loseAnswers, setOffline } = await open('wallet#/pay', { identity: alice });
  await fillPayment(page, bob.account, '7');
  const restore = await loseAnswers(/\/v1\/transactions/);
  await press(page, 'Pay now');
  await eventually(async () => assert.equal(await balanceOf(bob.account), 5700n));
  await page.reload();
  await see(page, 'Waiting for confirmation');
  await setOffline(true);
  await see(page, 'Connection lost');
  await check(page, 'pay-pending');
  await restore();
  await setOffline(false);
  await page.getByRole('dialog', { name: 'Paid' }).waitFor();
  assert.equal(await balanceOf(bob.account), 5700n);
});

browserTest('a payment that the earlier page left pending is finished, not repeated', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const payment = transfer({ from: alice.account, to: bob.account, asset: network.currency, amount: 700n });
  const { hex } = await api.sign([payment], [alice.signer]);
  const localStorage = { 'syndic.sent': JSON.stringify({ chain: network.chain, begun: Date.now(), bytes: hex }) };
  const { page } = await open('wallet', { identity: alice, localStorage, prefix: true });
  await see(page, 'Your last action went through');
  await closeResult(page);
  await see(page, '€43.00');
});

browserTest('a request is paid once by its link, even after a chat has damaged it', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const { page: payee } = await open('wallet#/receive', { identity: bob });
  const own = readPaymentCode(await readQr(payee.getByRole('img', { name: 'Your payment code' })), network);
  assert.deepEqual([own?.account, own?.asset], [bob.account, network.currency]);
  await check(payee, 'receive');
  await press(payee, 'Request an amount');
  await fill(payee, 'Amount', '12.50');
  await fill(payee, 'Note (optional)', 'Two cups');
  await check(payee, 'request-form');
  await press(payee, 'Create the request link');
  const link = await payee.getByLabel('Link', { exact: true }).inputValue();
  await check(payee, 'request-own');
  const [address = '', fragment = ''] = link.split('#');
  assert.match(fragment, /^pay=[0-9a-f]{64}:0$/);

  const { page } = await open(`${address}#${fragment.toUpperCase()}?from=chat。`, { identity: alice });
  await see(page, 'Two cups');
  assert.deepEqual(await payeeOn(page.getByRole('main')), [bob.account, 'Bob']);
  await check(page, 'request');
  await press(page, 'Pay');
  await confirm(page, 'Pay now', 'Paid');
  await see(payee, `Paid by ${alice.account}`);
  assert.equal(await balanceOf(bob.account), 6250n);
  await visit(page, fragment);
  await see(page, 'You paid this request');
  assert.equal(await button(page, 'Pay').count(), 0);
  await visit(page, fragment.slice(0, 44));
  await see(page, 'has 40 characters instead of 64');
  await check(page, 'damaged-link');

  await visit(page, '/new-request');
  await fill(page, 'Amount', '1');
  await press(page, 'Create the request link');
  const cancelled = await page.getByLabel('Link', { exact: true }).inputValue();
  await press(page, 'Cancel the request');
  await confirm(page, 'Cancel the request', 'Request cancelled');
  await visit(payee, new URL(cancelled).hash);
  await see(payee, 'This checkout was cancelled');
});

browserTest('scanning pays the request of a till, or the account in a printed code', async ({ open }) => {
  const [alice, shop] = await twoAccounts();
  const asset = network.currency;
  const terms = { to: shop.account, asset, amount: 420n, times: 1, until: inMilliseconds(600_000) };
  const { id } = await send([{ type: 'RequestCreate', ...terms, reference: 'S-17', note: '' }], [shop.signer]);
  const { page, showToCamera } = await open('wallet#/scan', { identity: alice, legacyBrowser: true });
  const printed = writePaymentCode({ account: shop.account, asset, name: 'Fruit stall' }, network);
  await fill(page, 'Or paste a link, code or account number', printed.replace('Fruit', 'Fraud'));
  await press(page, 'Open');
  await see(page, 'This payment code is damaged');
  await check(page, 'scan');

  // The ledger's request counts, not the name and amount that the code claims.
  await showToCamera(
    writePaymentCode({ account: shop.account, asset, request: `${id}:0`, amount: '0.01', name: 'X' }, network),
  );
  await see(page, '€4.20');
  await press(page, 'Pay');
  await confirm(page, 'Pay now', 'Paid');
  assert.equal(await balanceOf(shop.account), 5420n);

  await showToCamera(printed);
  await follow(page, 'Scan');
  await see(page, 'Fruit stall');
  await fill(page, 'Amount', '3');
  await check(page, 'pay-code');
  await press(page, 'Continue');
  await confirm(page, 'Pay now', 'Paid');
  assert.equal(await balanceOf(shop.account), 5720n);
});

browserTest('two equal invoices are both paid, and a name cannot pose as the account', async ({ open }) => {
  const [alice, shop] = await twoAccounts();
  const name = 'Cafe (AB11-1001)';
  const { page, newTab } = await open('wallet#/scan', { identity: alice });
  const tabs = Object.entries({ 'INV-1': page, 'INV-2': await newTab('wallet#/scan') });
  for (const [reference, tab] of tabs) {
    const code = writePaymentCode(
      { account: shop.account, asset: network.currency, amount: '3.00', name, reference },
      network,
    );
    await fill(tab, 'Or paste a link, code or account number', code);
    await press(tab, 'Open');
    await press(tab, 'Continue');
    assert.deepEqual(await payeeOn(tab.getByRole('dialog')), [shop.account, name]);
  }
  for (const [, tab] of tabs) {
    await press(tab, 'Pay now');
    assert.deepEqual(await payeeOn(tab.getByRole('dialog', { name: 'Paid' })), [shop.account, name]);
    await closeResult(tab);
  }
  assert.equal(await balanceOf(shop.account), 5600n);
});

browserTest('an invoice that was paid elsewhere, or cannot be checked, is paid only on request', async ({ open }) => {
  const [alice, shop] = await twoAccounts();
  const [asset, reference] = [network.currency, 'INV-7'];
  const earlier = transfer({ from: alice.account, to: shop.account, asset, amount: 300n, endToEndId: reference });
  await send([earlier], [alice.signer]);
  const { page } = await open('wallet#/scan', { identity: alice });
  const code = writePaymentCode({ account: shop.account, asset, amount: '3.00', name: 'Shop', reference }, network);
  await fill(page, 'Or paste a link, code or account number', code);
  await press(page, 'Open');
  await press(page, 'Continue');
  const search = '**/v1/payment-checks';
  await page.route(search, (route) => route.fulfill({ status: 409, json: { status: 409, code: 'failed' } }));
  await press(page, 'Pay now');
  await see(page, 'lacks some earlier payments');
  await page.unroute(search);
  await page.route(search, (route) => route.fulfill({ body: 'no answer' }));
  await press(page, 'Pay now');
  await see(page, 'could not be checked');
  await page.unroute(search);

  // Accepting a failed check does not accept a payment that the next check finds.
  await page.getByLabel('Pay anyway').check();
  await press(page, 'Pay now');
  await see(page, `with the reference ${reference}`);
  await check(page, 'pay-similar');
  assert.equal(await balanceOf(shop.account), 5300n);
  await page.getByLabel('Pay anyway').check();
  await confirm(page, 'Pay now', 'Paid');
  assert.equal(await balanceOf(shop.account), 5600n);
});
