// The bank's brand on the pages, and the colours and initials of shops.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { Page } from 'playwright-core';
import { brandVariables, contrast } from '../app/shared/brand-colours.ts';
import { shopColour, shopInitials } from '../app/shared/shop-look.ts';
import { browserTest, checkScreen, eventually, network, newAccount } from './harness/index.ts';

const NAME = 'Sunrise <Bank>';

test('every brand colour gives text that can be read on every background', () => {
  const [light = '', dark = ''] = readFileSync('app/shared/styles/base.css', 'utf8').split('@media');
  const grounds = (rules: string) => rules.match(/(?<=--(bg|surface|surface-2|on-accent|\w+-soft): )#\w+/g) ?? [];
  const levels = ['00', '33', '66', '77', '99', 'cc', 'ff'];
  assert.deepEqual([grounds(light).length, grounds(dark).length], [8, 8]);
  for (const colour of levels.flatMap((red) => levels.flatMap((green) => levels.map((blue) => `#${red}${green}${blue}`)))) {
    const shades = brandVariables(colour);
    const pairs = [
      [shades['--on-brand'], colour],
      ...grounds(light).map((ground) => [shades['--brand-on-light'], ground.replace(/^#fff$/, '#ffffff')]),
      ...grounds(dark).map((ground) => [shades['--brand-on-dark'], ground]),
    ];
    for (const [text = '', ground = ''] of pairs) assert.ok(contrast(text, ground) >= 4.5, `${text} on ${ground}`);
  }
});

test('a shop’s name gives its initials, and a colour for white text', () => {
  const names = ['Corner Café', 'élan', '街角咖啡', 'A1 便利店', '“Bob’s” Bar & Grill', 'Ｋｉｏｓｋ 9', '☕'];
  assert.deepEqual(names.map(shopInitials), ['CC', 'É', '街', 'A', 'BB', 'K9', '']);
  const colours = new Set(Array.from({ length: 200 }, (_, index) => shopColour(`Shop ${index}`)));
  assert.equal(colours.size, 12);
  for (const colour of colours) assert.ok(contrast(colour, '#ffffff') >= 5.5, colour);
  assert.notEqual(shopColour('Corner Café'), shopColour('Lantern Books'));
  assert.notEqual(shopColour('街角咖啡'), shopColour('灯笼书店'));
});

const hasBrand = (page: Page): Promise<void> =>
  eventually(async () => {
    const bar = page.getByRole('region', { name: NAME });
    assert.equal(await bar.innerText(), NAME);
    assert.equal(await bar.evaluate((each) => getComputedStyle(each).backgroundColor), 'rgb(255, 212, 0)');
    assert.equal(await bar.locator('img').evaluate((logo: HTMLImageElement) => logo.naturalWidth), 48);
    assert.ok((await page.title()).endsWith(` · ${NAME}`), await page.title());
  });

browserTest('every page carries the brand of its node, and none without one', async ({ open }) => {
  const { page } = await open('', { prefix: true });
  for (const name of ['', 'gift', 'checkout', 'wallet', 'cashier', 'merchant', 'treasury', 'console']) {
    await page.goto(`${network.prefixedUrl}/${name}`);
    await hasBrand(page);
    await checkScreen(page, `brand-${name || 'explorer'}`);
  }
  await Promise.all([page.waitForResponse('**/brand.json'), page.goto(`${network.publicUrl}/wallet`)]);
  await page.getByRole('heading', { level: 1 }).waitFor();
  assert.deepEqual([await page.title(), await page.locator('.brand-bar').count()], ['Wallet', 0]);
});

browserTest('the wallet keeps the brand offline, in the dark too', async ({ open }) => {
  const identity = await newAccount({ institution: network.otherInstitution, funds: 5000n });
  const options = { identity, serviceWorker: true, dark: true, language: 'zh' } as const;
  const { page, setOffline } = await open(`${network.brandedUrl}/wallet`, options);
  await page.getByText('€50.00').first().waitFor();
  await hasBrand(page);
  await checkScreen(page, 'brand-wallet-dark');
  await page.emulateMedia({ colorScheme: 'light' });
  await checkScreen(page, 'brand-wallet-light');
  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  await setOffline(true);
  assert.ok((await page.reload())?.fromServiceWorker());
  await hasBrand(page);
});
