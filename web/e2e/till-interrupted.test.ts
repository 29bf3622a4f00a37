// Refunds and voids of a sale that was paid partly in cash and partly by wallet.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { balanceOf, browserTest, eventually } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, review, shows } from './shop-steps.ts';
import { addCard, count, findSale, paymentCodes, recordsOf, saleNumber, setUp } from './till-steps.ts';

/** Goods of 20.00 and a card of 25.00, for 25.00 in cash and 20.00 by wallet. Ends under Returns. */
async function sellSplit(page: Page, { shop, customer }: Awaited<ReturnType<typeof setUp>>): Promise<void> {
  const [code] = await paymentCodes(customer);
  await enterTotal(page, '20');
  await addCard(page, '25');
  await press(page, 'Split or give change');
  await fill(page, 'Amount given', '25');
  await press(page, 'Paid in cash');
  await shows(page, 'Still due €20.00');
  await enterCode(page, code.text);
  await shows(page, 'Next sale');
  const number = await saleNumber(page);
  await press(page, 'Next sale');
  await eventually(async () => assert.equal((await recordsOf(shop)).length, 1));
  await findSale(page, number);
}

/** Reloads once the node has the transaction, and before the page has its answer. */
async function interrupt(page: Page, confirm: string): Promise<void> {
  let isSent = false;
  await page.route(/\/v1\/transactions/, async (route) => {
    if (isSent || route.request().method() !== 'POST') return route.continue();
    await route.fetch();
    isSent = true;
  });
  await press(page, confirm);
  await eventually(() => Promise.resolve(assert.ok(isSent)));
  await page.reload();
}

browserTest('a card’s cash refund survives reloads, once, and leaves the goods refundable', async ({ open }) => {
  const parties = await setUp();
  const { page } = await open(parties.link);
  await sellSplit(page, parties);
  await button(page, 'Refund').last().click();
  await page.getByLabel('Take back the gift card').check();
  await interrupt(page, 'Confirm the refund');
  await shows(page, 'Cash €25.00 It is now recorded');
  await page.reload();
  await shows(page, 'Cash €25.00 It is now recorded', '€25.00 refunded', 'Cancelled');
  await review(page, 'till-interrupted');
  await press(page, 'Mark as settled');
  await shows(page, /^(?!.*(Interrupted|tick the card))/);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '15');
  for (const name of ['Confirm the refund', 'Done']) await press(page, name);
  assert.equal(await balanceOf(parties.customer.account), 9500n);
  await count(page, '0');
});

browserTest('goods are refunded with one tender only, and a void survives a reload', async ({ open }) => {
  const parties = await setUp();
  const { page } = await open(parties.link);
  await sellSplit(page, parties);
  const { page: desk } = await open('merchant#/sales', { identity: parties.shop });
  await press(desk, 'Refund');
  await shows(desk, '€25.00 stay valid');
  await button(page, 'Refund').last().click();
  await fill(page, 'Amount to refund', '12');
  await shows(page, '€25.00 stay valid');
  for (const name of ['Confirm the refund', 'Done']) await press(page, name);
  await press(desk, 'Confirm the refund');
  await shows(desk, 'just refunded elsewhere');

  await press(page, 'Void sale');
  await interrupt(page, 'Void the sale');
  await shows(page, 'Interrupted void', 'Cash €13.00 It is now recorded', 'Voided', /^(?!.*Interrupted refund)/);
  assert.equal(await balanceOf(parties.customer.account), 10_000n);
  await count(page, '0');
});

/** Confirms a refund, and holds its transaction back until the returned function is called. */
async function confirmSlowly(page: Page): Promise<() => void> {
  let release: (() => void) | undefined;
  await page.route(/\/v1\/transactions/, async (route) => {
    if (!release && route.request().method() === 'POST') await new Promise<void>((resolve) => (release = resolve));
    await route.continue();
  });
  await press(page, 'Confirm the refund');
  await eventually(() => Promise.resolve(assert.ok(release)));
  return () => release?.();
}

for (const first of ['cash', 'wallet']) {
  browserTest(`of two simultaneous refunds of the goods, only the first applies: ${first}`, async ({ open }) => {
    const parties = await setUp();
    const { page } = await open(parties.link);
    await sellSplit(page, parties);
    const { page: desk } = await open('merchant#/sales', { identity: parties.shop });
    await press(desk, 'Refund');
    await button(page, 'Refund').last().click();
    await fill(page, 'Amount to refund', '12');
    for (const each of [desk, page]) await shows(each, '€25.00 stay valid');
    const second = first === 'cash' ? desk : page;
    const release = await confirmSlowly(second);
    if (first === 'cash') {
      await interrupt(page, 'Confirm the refund');
      await shows(page, 'Cash €12.00 It is now recorded');
    } else {
      await press(desk, 'Confirm the refund');
      await shows(desk, 'Refunded €20.00');
    }
    release();
    await shows(second, 'Nothing was changed: this sale was just refunded elsewhere');
    assert.equal(await balanceOf(parties.customer.account), first === 'cash' ? 8000n : 10_000n);
    await second.reload();
    if (first === 'wallet') return count(page, '25');
    await press(desk, 'Refund');
    await fill(desk, 'Amount to refund', '8');
    await shows(desk, '€25.00 stay valid');
    await press(desk, 'Confirm the refund');
    await shows(desk, 'Refunded €8.00');
  });
}
