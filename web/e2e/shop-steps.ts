// Steps that the tests of the till and the merchant desk share.
import assert from 'node:assert/strict';
import { generateSigner, grantRestrictedKey, type LocalSigner, type Permission, toHex } from '@syndic/sdk';
import type { Frame, Page } from 'playwright-core';
import {
  checkScreen,
  type Device,
  eventually,
  type Holder,
  type Open,
  type OpenOptions,
  send,
} from './harness/index.ts';

export const SUBMISSIONS = /\/v1\/transactions(\?|$)/;

export const button = (page: Page | Frame, name: string | RegExp) => page.getByRole('button', { name, exact: true });
export const press = (page: Page | Frame, name: string | RegExp): Promise<void> => button(page, name).last().click();
export const fill = (page: Page, label: string, text: string): Promise<void> =>
  page.getByLabel(label, { exact: true }).fill(text);

/** Waits until the open dialog, or else the page, shows all the texts. White space does not count. */
export async function shows(page: Page | Frame, ...texts: (string | RegExp)[]): Promise<void> {
  await eventually(
    async () => {
      const shown = await page.evaluate(() =>
        (document.querySelector<HTMLElement>('dialog[open]') ?? document.body).innerText.replace(/\s+/g, ' '),
      );
      for (const text of texts) {
        assert.ok(
          typeof text === 'string' ? shown.includes(text) : text.test(shown),
          `no ${String(text)} in: ${shown}`,
        );
      }
    },
    Number(process.env.SYNDIC_TIMEOUT ?? 60_000),
  );
}

/** Checks a screen. When screenshots are taken, also checks it in the other language, and in the dark on a desktop. */
export async function review(page: Page, name: string): Promise<void> {
  await checkScreen(page, name);
  const size = page.viewportSize();
  if (!process.env.SYNDIC_SCREENSHOTS || !size) return;
  const switchLanguage = () => page.locator('.language-switch').dispatchEvent('click');
  await switchLanguage();
  await checkScreen(page, `${name}-translated`);
  await switchLanguage();
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 1280, height: 800 });
  await checkScreen(page, `${name}-desktop-dark`);
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize(size);
}

/** The page's key store as it lies in IndexedDB, followed by everything in localStorage. */
export async function storedKeys(page: Page): Promise<string> {
  const { origins } = await page.context().storageState({ indexedDB: true });
  const databases = origins.flatMap((origin) => (origin as { indexedDB?: Database[] }).indexedDB ?? []);
  const records = databases.flatMap(({ stores }) => stores.flatMap(({ records }) => records));
  const keyStores = records.filter(({ key }) => String(key).startsWith('keys.'));
  return JSON.stringify([keyStores, origins.map(({ localStorage }) => localStorage)]);
}

interface Database {
  stores: { records: { key?: string }[] }[];
}

interface TillKeyOptions {
  permissions?: Permission[];
  until?: number;
  /** An existing key, whose terms are replaced. */
  key?: LocalSigner;
}

/** Grants a till key as the desk would, and returns it with the path of its pairing link. */
export async function newTillKey(
  shop: Holder,
  options: TillKeyOptions = {},
): Promise<{ key: LocalSigner; link: string }> {
  const { permissions = ['Read', 'Request', 'Redeem', 'Reverse'], until = Date.now() + 30 * 86_400_000 } = options;
  const key = options.key ?? (await generateSigner());
  const terms = { owner: shop.account, key: key.publicKey, permissions, until: BigInt(until), label: 'Front counter' };
  await send([grantRestrictedKey(terms)], [shop.signer]);
  return { key, link: `cashier#pair=${shop.account}.${toHex(key.seed)}` };
}

export async function openTill(open: Open, shop: Holder, options?: OpenOptions): Promise<Device> {
  const device = await open((await newTillKey(shop)).link, options);
  await device.page.locator('[name=total]').waitFor();
  return device;
}

/** Enters a till's bill total and goes on to the ways to pay, from its keypad or from a bill that has no lines. */
export async function enterTotal(page: Page, total: string): Promise<void> {
  const field = page.locator('[name=total]');
  // The pencil beside a total that only the amount due follows.
  const edit = page.locator('.till-bill .till-lines > :first-child:nth-last-child(2) button');
  await field.or(edit).waitFor();
  if (await edit.isVisible()) await edit.click();
  await field.fill(total);
  await field.press('Enter');
}

/** Types a code, after the bill total if there is one, and presses Enter. */
export async function enterCode(page: Page, code: string, total?: string): Promise<void> {
  if (total !== undefined) await enterTotal(page, total);
  await page.locator('[name=code]').fill(code);
  await page.keyboard.press('Enter');
}
