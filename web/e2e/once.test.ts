// Two tabs that confirm the same action: at the same moment, with each way of coordinating them, and one after the other.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { enrol, PIN, sign } from './console-steps.ts';
import {
  api,
  balanceOf,
  browserTest,
  checkScreen,
  eventually,
  newAccount,
  newMerchant,
  newVoucher,
  type OpenOptions,
} from './harness/index.ts';
import { button, fill, press, shows, SUBMISSIONS } from './shop-steps.ts';

const BROWSERS: Record<string, OpenOptions> = {
  'without Web Locks': { legacyBrowser: true },
  'without IndexedDB, at the loopback API': {
    listener: 'loopback',
    initScript: () => void Object.defineProperty(window, 'indexedDB', { value: undefined }),
  },
};

/** Makes this tab's writes to localStorage reach other tabs late, in order, as they do on a busy device. */
function delayLocalStorage(): void {
  const [read, write] = [localStorage.getItem.bind(localStorage), localStorage.setItem.bind(localStorage)];
  const own = new Map<string, { value: string }>();
  Storage.prototype.getItem = (key) => own.get(key)?.value ?? read(key);
  Storage.prototype.setItem = (key, value) => {
    const entry = { value };
    own.set(key, entry);
    setTimeout(() => {
      write(key, value);
      if (own.get(key) === entry) own.delete(key);
    }, 300);
  };
}

for (const [name, options] of Object.entries(BROWSERS)) {
  browserTest(`two tabs that race pay once ${name}`, async ({ open }) => {
    const [payer, payee] = await Promise.all([newAccount({ funds: 1000n }), newAccount()]);
    const { page, newTab } = await open('wallet#/pay', { ...options, identity: payer });
    const tabs = [page, await newTab('wallet#/pay')];
    for (const tab of tabs) {
      await fill(tab, 'Account to pay', payee.account);
      await fill(tab, 'Amount', '3');
      await press(tab, 'Continue');
      await tab.evaluate(delayLocalStorage);
      await button(tab, 'Pay now').evaluate((element: HTMLElement) => {
        new BroadcastChannel('pay').onmessage = () => element.click();
      });
    }
    await page.evaluate(() => new BroadcastChannel('pay').postMessage('now'));
    for (const tab of tabs) await shows(tab, 'Paid', '€3.00');
    const texts = await Promise.all(tabs.map((tab) => tab.getByRole('dialog').innerText()));
    assert.equal(texts.filter((text) => text.includes('not sent a second time')).length, 1);
    const titles = await Promise.all(tabs.map((tab) => tab.getByRole('dialog').getByRole('heading').innerText()));
    assert.deepEqual(titles.sort(), ['Already sent', 'Paid']);
    assert.equal(await balanceOf(payee.account), 300n);
  });
}

const NOTHING_SENT = 'Nothing new was sent';

browserTest('the desk shows no success for what a closed tab did, and acts when started again', async ({ open }) => {
  const shop = await newMerchant();
  const asset = await newVoucher(shop, { supply: 100n });
  const stock = () => balanceOf(shop.account, asset);
  const { page, newTab, loseAnswers } = await open(`merchant#/campaign/${asset}`, { identity: shop });
  const confirm = (tab: Page) => tab.getByRole('dialog').locator('[type=submit]');
  const begin = (tab: Page) => press(tab, 'Top up');
  await button(page, 'Top up').waitFor();
  const closed = await newTab(page.url());
  await begin(closed);
  const restore = await loseAnswers(SUBMISSIONS);
  await confirm(closed).click();
  await eventually(async () => assert.equal(await stock(), 200n));
  await closed.close();
  await restore();

  await begin(page);
  // The notice comes so fast that the second tap of a double tap finds it.
  for (let taps = 0; taps < 2; taps++) {
    await confirm(page).click();
    await shows(page, NOTHING_SENT);
  }
  await checkScreen(page, 'desk-repeat');
  assert.equal(await stock(), 200n);

  await press(page, 'Close');
  await begin(page);
  await confirm(page).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  assert.equal(await stock(), 300n);
});

browserTest('the console shows no success for what another tab did while it asked', async ({ open }) => {
  const [{ page, newTab }, { account }] = await Promise.all([
    enrol(open, { role: 'teller', label: 'Teller 9' }),
    newAccount(),
  ]);
  const other = await newTab('console');
  await fill(other, 'PIN', PIN);
  await press(other, 'Unlock');
  for (const tab of [page, other]) {
    await tab.getByRole('navigation').waitFor();
    await tab.evaluate((route) => (location.hash = route), `#/accounts/${account}`);
    await press(tab, 'Freeze');
    await press(tab, 'Continue');
    await tab.getByRole('dialog').getByRole('button', { name: 'Freeze', exact: true }).waitFor();
  }
  await sign(other, 'Freeze');
  assert.ok((await api.get('/v1/accounts/{account}', { path: { account } })).freeze_grade);
  await press(page, 'Freeze');
  await shows(page, NOTHING_SENT);
});
