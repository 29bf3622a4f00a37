// The start page. Each test has a `syndic-node dev` of its own.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { generateSigner, toHex } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { checkScreen, network } from './harness/index.ts';
import { button, enterCode, enterTotal, fill, press, shows } from './shop-steps.ts';
import { link, newTab, startTest } from './start-steps.ts';
import { CHINESE, ENGLISH } from './story-words.ts';

async function roleShows(start: Page, role: string, ...texts: string[]): Promise<void> {
  const tab = await newTab(link(start, new RegExp(`^${role}`)));
  await tab.waitForURL((url) => /\/start\/.*\/(?!start)/.test(url.pathname));
  await shows(tab, ...texts);
  await tab.close();
}

for (const words of [
  { ...ENGLISH, begin: 'Forward a voucher', asFriend: 'Open as the friend', till: 'Open the till' },
  { ...CHINESE, begin: '转赠代金券', asFriend: '以好友身份打开', till: '打开收银台' },
]) {
  startTest(`ten clicks lead from the printed address to a redeemed gift (${words.language})`, async (open, start) => {
    const node = await start();
    const { page, context } = await open(node.startPage, {
      language: words.language,
      desktop: true,
      initScript: () => addEventListener('pointerdown', () => console.info('click'), true),
    });
    let clicks = 0;
    context.on('console', (message) => (clicks += Number(message.text() === 'click')));
    await shows(page, words.begin);
    await checkScreen(page, `start-${words.language}`);

    const customer = await newTab(link(page, words.begin));
    await press(customer, words.review);
    await press(customer, words.makeGift);
    await shows(customer, words.asFriend);
    await checkScreen(customer, `start-gift-${words.language}`);
    const friend = await newTab(link(customer, words.asFriend));
    await press(friend, words.claim);
    await link(friend, words.toWallet).click();
    await press(friend, words.present);
    const code = await friend.getByTestId('short-code').innerText();
    // Going back to the first tab is a click that no page sees.
    clicks++;
    const till = await newTab(link(page, words.till));
    await till.locator('[name=total]:focus').pressSequentially('12.80');
    await till.getByRole('button', { name: /^(Continue|下一步)$/ }).click();
    await enterCode(till, code);
    await shows(till, words.accepted);
    assert.equal(clicks, 10);
    const { vouchers } = await node.api.get('/v1/vouchers');
    const ofCafe = vouchers.filter(({ asset }) => asset.startsWith('STARTCAF'));
    assert.deepEqual(ofCafe.map(({ paid }) => paid).sort(), ['0', '500']);
    await shows(friend, words.shop, '12.80');
  });
}

startTest('roles are made once, leave own keys alone, and outlast the clock and the network', async (open, start) => {
  const node = await start();
  const supply = async () => BigInt((await node.api.get('/v1/assets/{asset}', { path: { asset: 'DEM' } })).supply);
  assert.equal(await supply(), 400_000_000n);
  const identity = { account: 'AB11-1001', seed: (await generateSigner()).seed };
  const [{ page }, other] = await Promise.all([open(node.startPage, { identity }), open(node.startPage)]);
  for (const each of [page, other.page]) {
    await shows(each, 'Open a role');
    await each.locator('[aria-busy=false]').waitFor();
    assert.equal(await each.getByText('could not be set up').count(), 0);
  }
  await other.context.close();
  await checkScreen(page, 'start-phone');
  await roleShows(page, 'Customer', 'Mia', '500.00', 'Coffee voucher');
  await roleShows(page, 'Shop owner', 'Corner Café', 'Coffee voucher', 'Gift card');
  await roleShows(page, 'Till', 'Bill total');
  await roleShows(page, 'Bookshop owner', 'Lantern Books', 'Book voucher', 'Book points');
  const officer = await newTab(link(page, /^Bank officer 1/));
  await link(officer, 'Points').click();
  await shows(officer, 'In force', '2 “Café points”', 'Corner Café', '1 “Book points”', 'Lantern Books');
  await press(officer, 'Accounts');
  await fill(officer, 'Account number or name', 'cafe');
  await officer.keyboard.press('Enter');
  await link(officer, 'Corner Café').waitFor();
  await checkScreen(officer, 'start-console-search');
  await officer.close();
  await roleShows(page, 'Treasurer 2', 'Harbour Trading', '50,000.00');
  assert.equal(await page.evaluate(() => localStorage.getItem('syndic.key')), toHex(identity.seed));

  await node.control('clock/advance', { by: '800d' });
  await roleShows(page, 'Till', 'Bill total');
  await roleShows(page, 'Bank officer 1', 'Approvals');
  await roleShows(page, 'Bookshop owner', 'Lantern Books', 'Book voucher');
  await page.reload();
  const old = await newTab(link(page, 'Forward a voucher'));
  await button(old, 'Continue').waitFor();
  assert.equal(await supply(), 405_400_000n);
  assert.equal((await node.api.balance('AB11-1001', 'DEM')).available, 100_000_000n);
  const { offers } = await node.api.get('/v1/fee-tariffs', { query: { account: 'AB83-3003' } });
  assert.equal(offers.length, 1);

  await start('--protocol', '4');
  await old.reload({ waitUntil: 'commit' });
  await roleShows(old, 'Customer', 'Mia', '500.00', 'Coffee voucher');
  await roleShows(old, 'Bookshop owner', 'Lantern Books', 'Book voucher');
  const earlier = await newTab(link(old, /^Bank officer 1/));
  await link(earlier, 'Points').click();
  await shows(earlier, 'In force', 'this ledger has protocol 4');
  assert.equal(await earlier.getByRole('button', { name: /End the tariff|Change/ }).count(), 0);
  await checkScreen(earlier, 'start-console-protocol-4');
});

/** Runs in the browser. A dev node always has a second bank's key. */
function hidePartner(): void {
  if (location.hash !== '#alone') return;
  const original = fetch;
  window.fetch = async (input, init) => {
    const response = await original(input, init);
    if (input !== '/start/operator') return response;
    return new Response(JSON.stringify({ ...((await response.json()) as object), partner: null }));
  };
}

startTest('a network without a second bank’s key has no bookshop', async (open, start) => {
  const node = await start('--protocol', '5');
  const { page } = await open(`${node.startPage}#alone`, { initScript: hidePartner });
  await shows(page, 'Open a role', 'Then try');
  assert.equal(await page.getByText(/bookshop|could not be set up/i).count(), 0);

  // A later visit adds it.
  await page.evaluate(() => (location.hash = ''));
  await page.reload();
  await roleShows(page, 'Bookshop owner', 'Lantern Books', 'Book voucher');
  const { credit_lines: lines } = await node.api.get('/v1/settlement/points', { query: { institution: 'CD' } });
  assert.deepEqual(
    lines.map(({ counterparty, granted }) => [counterparty, granted]),
    [['AB', '100000']],
  );
});

startTest(
  'the explorer leads to the start page and the console, whose command works as printed',
  async (open, start) => {
    const { page } = await open((await start()).url, { desktop: true });
    await link(page, 'Start page').waitFor();
    await checkScreen(page, 'start-explorer');
    await link(page, 'Bank console').click();
    await fill(page, 'PIN', '123456');
    await fill(page, 'Repeat the PIN', '123456');
    await shows(page, 'two officers ready');
    await press(page, 'Create my key');
    await shows(page, '--role officer');
    await checkScreen(page, 'start-console');
    const command = await page.locator('.console-command').innerText();
    await promisify(execFile)('/bin/sh', ['-c', command], { env: { PATH: network.programs } });
    await shows(page, 'Approvals');
    await link(page, 'Points').click();
    await shows(page, 'has joined no clearing', 'syndic settlement join');
    await checkScreen(page, 'start-console-no-clearing');
    assert.equal((await fetch(`${network.loopbackUrl}/start`)).status, 404);
  },
);

startTest('an open till dates a sale by the advanced clock', async (open, start) => {
  const node = await start();
  const till = await newTab(link((await open(node.startPage)).page, 'Open the till'));
  await enterTotal(till, '9');
  const midyear = Date.UTC(new Date().getUTCFullYear() + 2, 6);
  await node.control('clock/advance', { by: `${Math.round((midyear - Date.now()) / 86_400_000)}d` });
  // The page sends the second request only after it has read the first one's answer.
  await till.waitForRequest('**/v1/status');
  await till.waitForRequest('**/v1/status');
  await press(till, 'Paid in cash');
  await shows(till, 'Next sale', ` ${new Date(midyear).getUTCFullYear()},`);
});
