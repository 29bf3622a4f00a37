// A customer with a browser and a wallet.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { readKeyFile, toHex } from '@syndic/sdk';
import type { Browser } from 'playwright-core';
import { STEP_TIMEOUT } from '../harness/settings.ts';
import type { Stage } from './stage.ts';

export async function newCustomer({ node, shopUrl }: Stage, browser: Browser) {
  const { account, key_file: keyFile } = await node.control<{ account: string; key_file: string }>('accounts', {});
  const { seed } = await readKeyFile(await readFile(keyFile, 'utf8'));
  const localStorage = [
    { name: 'syndic.key', value: toHex(seed) },
    { name: 'syndic.account', value: account },
  ];
  const storageState = { cookies: [], origins: [{ origin: node.url, localStorage }] };
  const page = await browser.newPage({
    storageState,
    locale: 'en-GB',
    reducedMotion: 'reduce',
    serviceWorkers: 'block',
  });
  page.setDefaultTimeout(STEP_TIMEOUT);
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const follow = (name: string) => page.getByRole('link', { name }).last().click();
  const sees = (text: string) => page.getByText(text).first().waitFor();

  /** Returns the order number in a product's form, and the form's button. */
  async function choose(product: string) {
    await page.goto(shopUrl);
    const form = page.getByRole('form', { name: product });
    const order = (await form.getAttribute('action'))?.split('/').pop() ?? assert.fail('the form has no order');
    return { order, button: form.getByRole('button') };
  }

  return {
    account,
    keyFile,
    page,
    press,
    follow,
    sees,
    choose,
    /** Ends at the checkout page, and returns the order number. */
    async order(product: string): Promise<string> {
      const { order, button } = await choose(product);
      await button.click();
      await sees('Open my wallet');
      await sees('Leaf & Kettle');
      return order;
    },
    /** Ends at the wallet's question. */
    async review(verb: 'Pay' | 'Subscribe'): Promise<void> {
      await follow('Open my wallet');
      await press(verb);
      await sees(`${verb} now`);
    },
    async visit(order: string, text: string): Promise<void> {
      await page.goto(`${shopUrl}/orders/${order}`);
      await sees(text);
    },
  };
}

export type Customer = Awaited<ReturnType<typeof newCustomer>>;
