// Two tabs that confirm the same payment at the same moment, with each way of coordinating them.
import assert from 'node:assert/strict';
import { balanceOf, browserTest, newAccount, type OpenOptions } from './harness/index.ts';
import { button, fill, press, shows } from './shop-steps.ts';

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
