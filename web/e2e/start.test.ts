// The start page. Each test has a `syndic-node dev` of its own.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { generateSigner, toHex } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import type { DevNode } from './harness/dev-node.ts';
import { checkScreen, eventually, network } from './harness/index.ts';
import { button, enterTotal, fill, press, shows } from './shop-steps.ts';
import { device, link, newTab, roleAddress, startTest } from './start-steps.ts';
import { CHINESE, ENGLISH } from './story-words.ts';

/** Waits until the market is filled, and unfolds the other roles. */
async function unfold(start: Page): Promise<void> {
  await start.locator('[aria-busy=false]').waitFor();
  await start.locator('.start-more summary').click();
}

async function roleShows(start: Page, role: string, ...texts: string[]): Promise<void> {
  const tab = await newTab(link(start, new RegExp(`^${role}`)));
  await tab.waitForURL((url) => /\/start\/.*\/(?!start)/.test(url.pathname));
  await shows(tab, ...texts);
  await tab.close();
}

const IN_ENGLISH = {
  ...ENGLISH,
  steps: ['Earn points', 'Buy a voucher', 'Pay with all three', 'See the books'],
  toTill: 'Till',
  toPhone: 'Phone',
  scan: 'Scan the code',
  noCode: 'The phone shows no code yet',
  pending: '+48 points, available from',
  toSpend: 'start the next sale',
  toCode: 'Pay',
  market: 'Market',
  goods: ['Lunch voucher', 'Gift card', 'Coffee voucher', 'Book voucher', 'Lantern Books', 'Bid'],
  lunch: 'Lunch voucher',
  cafePoints: 'Café points',
  buy: 'Buy',
  buyNow: 'Buy now',
  bought: 'Bought',
  nextSale: 'Next sale',
  carries: 'With',
  currency: 'Demonstration money',
  toDesk: 'Open the books',
  begin: 'Forward a voucher',
  asFriend: 'Open as the friend',
};

const IN_CHINESE: typeof IN_ENGLISH = {
  ...CHINESE,
  steps: ['消费得积分', '购买代金券', '组合支付', '查看账目'],
  toTill: '收银台',
  toPhone: '手机',
  scan: '扫码收款',
  noCode: '手机上还没有出示码',
  pending: '起可用',
  toSpend: '开始下一单',
  toCode: '付款',
  market: '集市',
  goods: ['午餐券', '礼品卡', '咖啡代金券', '购书券', '灯笼书店', '出价'],
  lunch: '午餐券',
  cafePoints: '咖啡积分',
  buy: '购买',
  buyNow: '立即购买',
  bought: '购买成功',
  nextSale: '下一单',
  carries: '同时使用',
  currency: '演示货币',
  toDesk: '打开商家后台',
  begin: '转赠代金券',
  asFriend: '以好友身份打开',
};

type Words = typeof IN_ENGLISH;

/** Follows the guide with taps alone, and counts those that buy the voucher and spend the points. */
async function playStory(page: Page, node: DevNode, words: Words, taps: () => number): Promise<void> {
  const [till, phone] = [await device(page, 'till'), await device(page, 'customer')];
  const atStep = async (index: number): Promise<void> => {
    await page.locator('[aria-current=step]', { hasText: words.steps[index] }).waitFor();
    await checkScreen(page, `start-${words.language}-step-${index + 1}`);
  };
  const enterBill = async (digits: string): Promise<void> => {
    for (const key of digits) await press(till, key);
    await press(till, words.review);
    await press(page, words.toPhone);
  };
  const toCode = () => phone.getByRole('link', { name: words.toCode, exact: true }).click();
  await shows(phone, '500.00', words.currency);
  await atStep(0);
  await press(page, words.toTill);
  await enterBill('48');
  await press(page, words.scan);
  await shows(page, words.noCode);
  await toCode();
  await phone.getByTestId('payment-code').waitFor();
  await press(page, words.scan);
  await shows(till, words.received, '48.00', words.pending);
  await shows(phone, words.paid, '48.00', '+48');
  await atStep(1);

  await press(page, words.toPhone);
  await press(phone, words.done);
  await page.locator('[aria-busy=false]').waitFor();
  await press(phone, words.market);
  await shows(phone, ...words.goods);
  await checkScreen(page, `start-${words.language}-market`);
  const atMarket = taps();
  await link(phone, words.lunch).click();
  await press(phone, new RegExp(`^${words.buy}`));
  await press(phone, words.buyNow);
  await shows(phone, words.bought);
  assert.equal(taps() - atMarket, 3);
  await node.control('clock/advance', { by: '30s' });
  await atStep(2);

  await press(phone, words.done);
  await shows(page, words.toSpend);
  await press(page, words.toTill);
  await press(till, words.nextSale);
  await enterBill('20');
  // The voucher's price has earned 8 more.
  await shows(phone, `56 ${words.cafePoints}`);
  const atHome = taps();
  await toCode();
  for (const name of [words.lunch, words.cafePoints]) {
    await phone.getByRole('checkbox', { name }).check();
    await phone.getByText(new RegExp(`^${words.carries} .*${name}`)).waitFor();
  }
  assert.equal(taps() - atHome, 3);
  await checkScreen(page, `start-${words.language}-code`);
  await press(page, words.scan);
  const receipt = ['20.00', words.lunch, '10.00', words.cafePoints, '2.80', '7.20'];
  await shows(till, words.received, ...receipt);
  await shows(phone, words.paid, ...receipt);
  await atStep(3);

  await press(page, words.toPhone);
  await press(phone, words.done);
  await shows(phone, '436.80');
  const [account = ''] = /AB\d\d-\d+/.exec(await phone.locator('main').innerText()) ?? [];
  await eventually(async () => {
    const held = (asset: string) => node.api.balance(account, asset).then(({ available }) => available);
    const { shops } = await node.api.get('/v1/customer-points', { query: { account } });
    const awards = shops.flatMap((shop) => shop.awards);
    const due = awards.reduce((sum, award) => sum + BigInt(award.due) + BigInt(award.pending ?? 0), 0n);
    // The 56 points are spent, and the rest of the bill has earned 7.
    assert.deepEqual([await held('DEM'), await held('STARTCAFL0'), (await held('STARTCAFP')) + due], [43_680n, 0n, 7n]);
  });
  const desk = await newTab(link(page, words.toDesk));
  await shows(desk, words.shop, /\b63\.20 DEM/);
  await checkScreen(desk, `start-${words.language}-books`);
  await desk.close();
  await press(page, words.toTill);
  await press(till, words.nextSale);
}

async function forwardGift(page: Page, words: Words, taps: () => number): Promise<void> {
  const before = taps();
  await unfold(page);
  const customer = await newTab(link(page, words.begin));
  await press(customer, words.review);
  await press(customer, words.makeGift);
  await shows(customer, words.asFriend);
  await checkScreen(customer, `start-gift-${words.language}`);
  const friend = await newTab(link(customer, words.asFriend));
  await press(friend, words.claim);
  await link(friend, words.toWallet).click();
  await press(friend, words.present);
  const code = await friend.getByTestId('payment-code').innerText();
  const till = await device(page, 'till');
  await till.locator('[name=total]').pressSequentially('12.80');
  await press(till, words.review);
  await till.locator('[name=code]').fill(code);
  await till.locator('[name=code]').press('Enter');
  await shows(till, words.received);
  // Going back to the first tab is a click that no page sees.
  assert.equal(taps() - before + 1, 10);
  await shows(friend, words.shop, '12.80');
}

for (const words of [IN_ENGLISH, IN_CHINESE]) {
  const name = 'the story pays a bill with points, a bought voucher and money, and ten clicks redeem a gift';
  startTest(`${name} (${words.language})`, async (open, start) => {
    const node = await start();
    const { page, context } = await open(node.startPage, {
      language: words.language,
      initScript: () => addEventListener('pointerdown', () => console.info('click'), true),
    });
    let clicks = 0;
    context.on('console', (message) => (clicks += Number(message.text() === 'click')));
    await playStory(page, node, words, () => clicks);
    await page.setViewportSize({ width: 1280, height: 800 });
    await checkScreen(page, `start-${words.language}-desktop`);
    await forwardGift(page, words, () => clicks);
    const { vouchers } = await node.api.get('/v1/vouchers');
    const ofCafe = vouchers.filter(({ asset }) => asset.startsWith('STARTCAF'));
    assert.deepEqual(ofCafe.map(({ paid }) => paid).sort(), ['0', '1000', '500']);
  });
}

startTest('roles are made once, leave own keys alone, and outlast the clock and the network', async (open, start) => {
  const node = await start();
  const supply = async () => BigInt((await node.api.get('/v1/assets/{asset}', { path: { asset: 'DEM' } })).supply);
  assert.equal(await supply(), 400_000_000n);
  const identity = { account: 'AB11-1001', seed: (await generateSigner()).seed };
  const [{ page }, other] = await Promise.all([open(node.startPage, { identity }), open(node.startPage)]);
  for (const each of [page, other.page]) {
    await unfold(each);
    assert.equal(await each.getByText('could not be set up').count(), 0);
  }
  await other.context.close();
  const listed = async () => (await node.api.get('/v1/catalogue', { query: { section: 'offers' } })).items.length;
  await eventually(async () => assert.equal(await listed(), 4));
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
  await unfold(page);
  await eventually(async () => assert.equal(await listed(), 4));
  const old = await newTab(link(page, 'Forward a voucher'));
  await button(old, 'Continue').waitFor();
  assert.equal(await supply(), 405_400_000n);
  assert.equal((await node.api.balance('AB11-1001', 'DEM')).available, 100_000_000n);
  const { offers } = await node.api.get('/v1/fee-tariffs', { query: { account: 'AB83-3003' } });
  assert.equal(offers.length, 1);

  await page.close();
  await start('--protocol', '4');
  await old.reload({ waitUntil: 'commit' });
  await unfold(old);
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

startTest('a till that loads late does not scroll the page away from the roles', async (open, start) => {
  const { page } = await open((await start()).startPage);
  await unfold(page);
  const till = await device(page, 'till');
  const role = link(page, /^Bookshop owner/);
  await role.scrollIntoViewIfNeeded();
  await role.focus();
  const position = await page.evaluate(() => scrollY);
  await till.goto(till.url());
  await till.locator('[name=total]:focus').waitFor();
  assert.equal(await page.evaluate(() => scrollY), position);
});

startTest('a network without a second bank’s key has no bookshop', async (open, start) => {
  const node = await start('--protocol', '5');
  const { page } = await open(`${node.startPage}#alone`, { initScript: hidePartner });
  await unfold(page);
  await shows(page, 'Bank officer 1', 'Then try');
  assert.equal(await page.getByText(/bookshop|could not be set up/i).count(), 0);

  // A later visit adds it.
  await page.evaluate(() => (location.hash = ''));
  await page.reload();
  await unfold(page);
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
  const { page: till } = await open(await roleAddress(node, 'till'));
  await enterTotal(till, '9');
  const midyear = Date.UTC(new Date().getUTCFullYear() + 2, 6);
  await node.control('clock/advance', { by: `${Math.round((midyear - Date.now()) / 86_400_000)}d` });
  // The page sends the second request only after it has read the first one's answer.
  await till.waitForRequest('**/v1/status');
  await till.waitForRequest('**/v1/status');
  await press(till, 'Paid in cash');
  await shows(till, 'Next sale', ` ${new Date(midyear).getUTCFullYear()},`);
});
