import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import { Encrypter } from 'age-encryption';
import type { Page } from 'playwright-core';
import { approveShop, openRequests, showParts } from './desk-steps.ts';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  type Holder,
  network,
  newAccount,
  newGift,
  newMerchant,
  newVoucher,
  operatorKeyFile,
  present,
  readQr,
  send,
  transfer,
} from './harness/index.ts';
import { button, enterCode, fill, press, review, shows, storedKeys, SUBMISSIONS } from './shop-steps.ts';

const template = (page: Page, name: string): Promise<void> => page.getByRole('link', { name }).click();
const linkOf = (page: Page): Promise<string> => page.getByRole('textbox', { name: /^(Link|链接)$/ }).inputValue();
const voucherOf = (asset: string) => api.get('/v1/vouchers/{asset}', { path: { asset } });

/** Claims a gift link, and returns `applied` or the code of the refusal. */
async function claim(link: string, { account }: Holder): Promise<string> {
  const gift = await sdk.signerFromSeed(sdk.parseGiftLink(link));
  const outcome = await api.send(
    [{ type: 'GiftClaim', gift: gift.publicKey, to: { type: 'Account', value: account } }],
    [gift],
  );
  return outcome.state === 'refused' ? outcome.refusal.code : outcome.state;
}

/** Gives a customer a voucher and redeems it on a bill of 100. Returns `applied` or the code of the refusal. */
async function redeem(shop: Holder, customer: Holder, asset: string, sale: string): Promise<string> {
  await transfer(shop, customer.account, asset, 1n);
  const code = await sdk.signerFromSeed(sdk.fromHex((await present(customer, asset)).hex));
  const outcome = await api.send(
    [{ type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend: 10_000n, sale }],
    [shop.signer, code],
  );
  return outcome.state === 'refused' ? outcome.refusal.code : outcome.state;
}

async function restrictedKeys(owner: string): Promise<[string, string][]> {
  const { keys } = await api.get('/v1/restricted-keys', { query: { owner } });
  const limitsOf = ({ daily_limits = [] }: sdk.Api['KeyTerms']): string =>
    daily_limits.map(({ amount, asset }) => `${amount} ${asset}`).join();
  return keys.map(({ terms }): [string, string] => [terms.permissions.join(), limitsOf(terms)]).sort();
}

const PASSPHRASE = 'correct horse 电池';

/** The shop's key under a passphrase, with a low scrypt cost that keeps the test short. */
async function protectedKeyFile({ seed, signer }: Holder): Promise<string> {
  const encrypter = new Encrypter();
  encrypter.setPassphrase(PASSPHRASE);
  encrypter.setScryptWorkFactor(10);
  const secret = sdk.toHex(await encrypter.encrypt(seed));
  return `syndic key 1\npublic: ${signer.publicKey}\nprotection: passphrase (age, scrypt)\nsecret: ${secret}\n`;
}

async function downloaded(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, name)]);
  return readFile(await download.path(), 'utf8');
}

browserTest(
  'goes from sign-in to a shareable voucher in six steps, and pairs a till that cannot spend',
  async ({ open }) => {
    const [shop, customer, { page }] = await Promise.all([
      newMerchant({ funds: 5000n }),
      newAccount(),
      open('merchant'),
    ]);
    await shows(page, 'Sign in to your shop');
    await review(page, 'desk-sign-in');
    const steps = [
      () => page.getByLabel('The shop’s key file').setInputFiles(shop.keyFile),
      () => fill(page, 'The shop’s account number', shop.account.toLowerCase()),
      () => press(page, 'Sign in'),
      () => template(page, 'Amount off'),
      () => fill(page, 'Amount off', '3.50'),
      () => button(page, 'Create campaign').dblclick(),
    ];
    assert.ok(steps.length <= 6);
    for (const step of steps) await step();
    await shows(page, 'ready to share', '€3.50 off', 'Corner Café', '0 of 20 claimed');
    await review(page, 'desk-share');
    const link = await readQr(page.getByRole('img', { name: 'QR code of the link' }));
    assert.equal(await claim(link, customer), 'applied');
    await page.reload();
    assert.equal(await linkOf(page), link);
    const asset = `${shop.prefix}1`;
    assert.equal(await api.find('/v1/assets/{asset}', { path: { asset: `${shop.prefix}2` } }), undefined);

    await press(page, 'Tills and staff');
    await press(page, 'Add a till or staff');
    await review(page, 'desk-add-till');
    await press(page, 'Add and show the pairing code');
    const pairing = await linkOf(page);
    await review(page, 'desk-pairing-code');
    const seed = pairing.slice(-64);
    const payment = sdk.transfer({ from: shop.account, to: customer.account, asset: network.currency, amount: 1n });
    const spent = await api.send([payment], [await sdk.signerFromSeed(sdk.fromHex(seed))]);
    assert.equal(spent.state === 'refused' && spent.refusal.code, 'key_not_permitted');

    const [till, code] = await Promise.all([open(pairing), present(customer, asset)]);
    await enterCode(till.page, code.shortCode, '10');
    await shows(till.page, 'Accepted', 'Still due €6.50');
    assert.equal(await balanceOf(shop.account), 5000n);
    const stored = await storedKeys(till.page);
    assert.ok(stored.includes(shop.account) && !stored.includes(seed));

    await page.reload();
    await press(page, 'Pairing code');
    assert.equal(await linkOf(page), pairing);
    await press(page, 'Close');
    await review(page, 'desk-staff');
    await press(page, 'Revoke');
    await review(page, 'desk-revoke');
    await press(page, 'Revoke');
    await shows(page, 'No tills yet');
    await till.page.reload();
    await shows(till.page, 'This till was revoked');

    await press(page, 'Home');
    await shows(page, 'Issued 100 Claimed 1 Redeemed 1');
    await review(page, 'desk-dashboard');
  },
);

browserTest('reads a Chinese discount as 折, previews it, and checks the funding', async ({ open }) => {
  const [shop, partner] = await Promise.all([
    newMerchant({ label: '街角咖啡', funds: 20_000n }),
    newMerchant({ label: '隔壁书店' }),
  ]);
  const { page } = await open('merchant', { identity: shop, language: 'zh', legacyBrowser: true });
  await template(page, '折扣券');
  await fill(page, '折扣', '80');
  await press(page, '创建活动');
  await shows(page, '如果想打 8 折，请填 8');
  await fill(page, '折扣', '0.8');
  await press(page, '创建活动');
  await shows(page, '就是要减免 92%', '请勾选上方的确认项');
  await fill(page, '折扣', '8');
  await shows(page, '8折', '顾客实付 €80.00', '无需备付金');
  await press(page, 'English');
  assert.equal(await page.getByLabel('Discount', { exact: true }).inputValue(), '20');
  await press(page, '中文');

  await fill(page, '合作门店（选填）', partner.account.slice(0, -1) + ((Number(partner.account.slice(-1)) + 1) % 10));
  await shows(page, '不是有效的账号');
  await fill(page, '合作门店（选填）', `${partner.account}，`);
  await press(page, '创建活动');
  await shows(page, '备付金不足，还差 €4,800.00', '请勾选上方的确认项');
  await review(page, 'desk-new-campaign');
  assert.equal(await page.getByLabel('活动预算（选填）').isVisible(), false);
  await page.getByText('更多设置').click();
  await fill(page, '活动预算（选填）', '49');
  await shows(page, '预算不能低于');
  await fill(page, '活动预算（选填）', '200');
  await shows(page, '备付金充足', '本活动最多优惠 €200.00');
  await page.getByLabel('叠加规则').selectOption('unlimited');
  await shows(page, '整单都会免单');
  await page.getByLabel('叠加规则').selectOption('campaign');
  await fill(page, '开始日期（选填）', '2020-01-01');
  await shows(page, '请选择从今天起一年内的日期');
  const start = new Date(Date.now() + 3 * 86_400_000).toISOString().slice(0, 10);
  await fill(page, '开始日期（选填）', start);
  await press(page, '创建活动');
  await shows(page, '可以分享了', '街角咖啡');
  assert.doesNotMatch(await page.locator('main').innerText(), /隔壁书店/);
  await press(page, '返回');
  await shows(page, `合作门店 隔壁书店 ${partner.account} 未同意`, '尚未到使用日期');
  const { terms, supply } = await voucherOf(`${shop.prefix}1`);
  assert.deepEqual([terms.basis_points, terms.worth, supply], [2000, '5000', '100']);
  assert.deepEqual([terms.budget, terms.group], ['20000', `${shop.prefix}1`]);
  assert.equal(Number(terms.from), await page.evaluate((day) => new Date(`${day}T00:00`).getTime(), start));
  assert.deepEqual(terms.redeemers, sdk.sortAccounts([shop.account, partner.account]));

  await transfer(shop, partner.account, network.currency, 5000n);
  await press(page, '首页');
  await page.reload();
  await shows(page, '备付金不足，还差 €50.00', '未开始', '预算 €200.00，已用 €0.00', '可用余额 €150.00');
});

browserTest('prints codes again on another device, and pauses, tops up and takes back', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount()]);
  const asset = await newVoucher(shop, { spendMin: 2000n });
  const [desk, elsewhere] = await Promise.all([
    open(`merchant#/campaign/${asset}`, { identity: shop }),
    newGift(shop, { asset, amount: 1n }),
  ]);
  const { page } = desk;
  await press(page, 'Print codes');
  await fill(page, 'How many codes', '100');
  await shows(page, 'Only 99 in stock');
  await fill(page, 'How many codes', '3');
  await review(page, 'desk-print-dialog');
  await press(page, 'Create the codes');
  await shows(page, '3 unclaimed codes');
  await review(page, 'desk-sheet');
  await page.emulateMedia({ media: 'print' });
  const ticket = (await page.getByRole('listitem').first().innerText()).replace(/\s+/g, ' ');
  assert.match(ticket, /€5 off Coffee voucher Spend €20 or more Valid at Corner Café Valid until \d+ \w+ 20\d\d/);
  assert.equal(await button(page, 'Print').isVisible(), false);
  const codeAt = (tab: Page, index: number) => readQr(tab.getByRole('img', { name: 'Scan to claim' }).nth(index));
  const [first, second] = [await codeAt(page, 0), await codeAt(page, 1)];
  await page.emulateMedia({ media: 'screen' });
  assert.equal(await claim(first, customer), 'applied');

  const other = await open(`merchant#/campaign/${asset}`, { identity: shop, desktop: true });
  await press(other.page, 'Reprint');
  await shows(other.page, '2 unclaimed codes');
  assert.equal(await codeAt(other.page, 0), second);
  await other.context.close();

  await press(page, 'Back');
  await press(page, 'Pause');
  await shows(page, 'Paused: nobody can claim');
  assert.equal(await claim(second, customer), 'campaign_paused');
  await press(page, 'Resume');
  await button(page, 'Pause').waitFor();
  assert.equal(await claim(second, customer), 'applied');

  // The answer to the top-up is lost, and the page is reloaded.
  const restore = await desk.loseAnswers(SUBMISSIONS);
  await press(page, 'Top up');
  await fill(page, 'How many more to issue', '50');
  await review(page, 'desk-top-up');
  await button(page, 'Add to the stock').dblclick();
  await eventually(async () => assert.equal((await voucherOf(asset)).supply, '150'));
  await page.reload();
  await restore();
  await shows(page, 'Issued 150 Claimed 2', 'Printed batch 1 1 unclaimed', 'The last 14 days');
  await review(page, 'desk-campaign');

  for (const number of [1, 2]) {
    await press(page, 'New link');
    await press(page, 'Create the link');
    await shows(page, 'ready to share');
    await press(page, 'Go to the campaign');
    await shows(page, `Share link ${number} 0 of 12 claimed`);
  }
  await press(page, 'Take back all unclaimed');
  await review(page, 'desk-take-back');
  await press(page, 'Take back');
  await shows(page, 'In stock 148 Waiting to be claimed 0');
  assert.equal(await claim(elsewhere.url, customer), 'gift_over');
  assert.equal((await voucherOf(asset)).supply, '150');
});

browserTest(
  "refuses the operator's key, asks the bank for a grant, and has safe defaults in every template",
  async ({ open }) => {
    const [shop, customer, friend, { page }] = await Promise.all([
      newAccount({ label: 'Bakery' }),
      newAccount(),
      newAccount(),
      open('merchant'),
    ]);
    await page.getByLabel('The shop’s key file').setInputFiles(operatorKeyFile());
    await fill(page, 'The shop’s account number', shop.account);
    await press(page, 'Sign in');
    await shows(page, 'not the bank’s operator key');

    const buffer = Buffer.from(await protectedKeyFile(shop));
    await page.getByLabel('The shop’s key file').setInputFiles({ name: 'shop.key', mimeType: 'text/plain', buffer });
    await fill(page, 'Passphrase', PASSPHRASE);
    await press(page, 'Unlock');
    await button(page, 'Unlock').waitFor({ state: 'detached' });
    await press(page, 'Sign in');
    await shows(page, 'has not enabled campaigns');
    await review(page, 'desk-no-grant');
    await fill(page, 'Phone or email', '+49 30 5550100');
    await press(page, 'Ask the bank');
    await shows(page, 'Your bank has the request');
    const [request] = await openRequests(({ account }) => account === shop.account);
    assert.ok(request);
    await approveShop(request, 'BAKERY');

    const made: [string, string, bigint][] = [
      ['Minimum spend', 'Spend €100 or more', 1n],
      ['Points', '100 points', 100n],
    ];
    for (const [index, [name, value, units]] of made.entries()) {
      await template(page, name);
      if (name === 'Points') await page.getByLabel('Purchases earn points').uncheck();
      await press(page, 'Create campaign');
      await shows(page, 'ready to share', value);
      assert.equal(await claim(await linkOf(page), customer), 'applied');
      assert.equal(await balanceOf(customer.account, `BAKERY${index + 1}`), units);
      await press(page, 'Home');
    }
    // A sale takes one voucher, even from different customers, and each customer can use only one.
    assert.equal(await redeem(shop, customer, 'BAKERY1', 'S1'), 'applied');
    const refusals = [redeem(shop, friend, 'BAKERY1', 'S1'), redeem(shop, customer, 'BAKERY1', 'S2')];
    assert.deepEqual(await Promise.all(refusals), ['one_per_sale', 'redeemed_enough']);

    // Gift cards are not given away, have no limits, and stay with their buyers when the shop takes its links back.
    await template(page, 'Gift card');
    await press(page, 'Create campaign');
    await shows(page, 'In stock €5,000.00 On paper cards and links €0.00');
    const card = (await voucherOf('BAKERY3')).terms;
    assert.deepEqual([card.per_holder, card.group || undefined], [undefined, undefined]);
    const sold = await newGift(shop, { asset: 'BAKERY3', amount: 3000n });
    await press(page, 'New link');
    await fill(page, 'Value of each card', '50');
    await shows(page, 'gives away gift cards worth €50.00');
    await press(page, 'Create the link');
    await press(page, 'Go to the campaign');
    await press(page, 'Take back all unclaimed');
    await shows(page, 'Waiting to be claimed €50.00');
    await press(page, 'Take back');
    await shows(page, 'In stock €4,970.00 On paper cards and links €30.00');
    assert.equal(await claim(sold.url, customer), 'applied');

    await press(page, 'Home');
    await template(page, 'Free item');
    await fill(page, 'The item', '');
    await shows(page, 'Enter a name');
    await fill(page, 'The item', 'croissant');
    await fill(page, 'Its price, at most', '2.80');
    await review(page, 'desk-new-item');
    await press(page, 'Create campaign');
    await shows(page, 'ready to share', 'Free croissant');
    assert.equal((await voucherOf('BAKERY4')).terms.worth, '280');

    await press(page, 'Tills and staff');
    await press(page, 'Add a till or staff');
    await press(page, 'Add and show the pairing code');
    await shows(page, 'Scan this with');
    await press(page, 'Close');
    const tillKey = ['read,refund,request,redeem,reverse', '4000 BAKERY2,20000 EUR'];
    assert.deepEqual(await restrictedKeys(shop.account), [tillKey]);
    await press(page, 'Change');
    await fill(page, 'Sales per day of Gift card', '300');
    await review(page, 'desk-change-till');
    await press(page, 'Save');
    await shows(page, 'refunds up to 4,000 “Loyalty points” + €200.00 a day · gift cards up to €300.00 a day');
    assert.deepEqual(await restrictedKeys(shop.account), [['gift', '30000 BAKERY3'], tillKey]);
    await press(page, 'Revoke');
    await press(page, 'Revoke');
    await shows(page, 'No tills yet');

    await press(page, 'Home');
    await page.reload();
    await shows(page, 'Sold less cancelled, last 30 days €0.00 Still owed €30.00');
    await shows(page, 'Given out 100 Spent 0', 'Outstanding with customers €95.00');
    await review(page, 'desk-dashboard-full');
    assert.ok((await storedKeys(page)).includes(shop.signer.publicKey));
    await press(page, 'Sign out');
    await page.getByRole('dialog').getByRole('button', { name: 'Sign out' }).click();
    await shows(page, 'Sign in to your shop');
    assert.ok(!(await storedKeys(page)).includes(shop.signer.publicKey));
  },
);

browserTest('refunds a payment, and lets a bookkeeper export CSV without formulas', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 1000n })]);
  const asset = await newVoucher(shop, { name: '=1+1,"咖啡券"<i>' });
  await transfer(shop, customer.account, asset, 1n);
  const code = await sdk.signerFromSeed(sdk.fromHex((await present(customer, asset)).hex));
  const sale = '@SUM(A1)';
  const redemption = { type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend: 1200n, sale } as const;
  await send([redemption], [shop.signer, code]);
  const rest = { from: customer.account, to: shop.account, asset: network.currency, amount: 700n, endToEndId: sale };
  await send([sdk.transfer(rest)], [customer.signer]);
  const { page } = await open('merchant#/sales', { identity: shop });
  await showParts(page);
  await shows(page, '@SUM(A1) €12.00', 'Discounts given €5.00', 'Gross sales €7.00', 'Available balance €7.00', '=1+1,"咖啡券"<i>');
  await review(page, 'desk-sales');
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '7.01');
  await shows(page, 'At most €7.00');
  await fill(page, 'Amount to refund', '2');
  await review(page, 'desk-refund');
  await button(page, 'Confirm the refund').dblclick();
  await shows(page, 'Refunded €2.00');
  assert.equal(await balanceOf(customer.account), 500n);
  await page.reload();
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', '2');
  await shows(page, 'Already refunded €2.00');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunded €2.00');
  assert.equal(await balanceOf(customer.account), 700n);

  // A plain transfer has no sale number. It counts, and can be refunded like any other payment.
  await transfer(customer, shop.account, network.currency, 125n);
  await page.reload();
  await shows(page, 'Available balance €4.25', 'Gross sales €8.25 Refunds €4.00', /Payment received [^€]* €1\.25/);
  await button(page, 'Refund').first().click();
  await shows(page, customer.account, '€1.25 leaves your account now');
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunded €1.25', 'Available balance €3.00');
  assert.equal(await balanceOf(customer.account), 700n);

  await press(page, 'Tills and staff');
  await press(page, 'Add a till or staff');
  await page.getByLabel('Role').selectOption('bookkeeper');
  await press(page, 'Add and show the pairing code');
  const { page: books } = await open(await linkOf(page), { language: 'zh' });
  await shows(books, '进入这家店铺的后台');
  await review(books, 'desk-invitation');
  await press(books, '进入后台');
  await shows(books, '只能查看和导出');
  const name = `"'=1+1,""咖啡券""<i>"`;
  assert.ok((await downloaded(books, '导出 CSV')).includes(`${asset},${name},进行中,`));
  await books.getByRole('link', { name: asset }).click();
  await shows(books, '近 14 天');
  assert.equal(await button(books, '生成领取链接').count(), 0);
  const activity = await downloaded(books, '导出 CSV');
  assert.ok(activity.startsWith('\ufeff时间,类型,'));
  assert.ok(activity.includes(`,已核销,${name},1,${customer.account},${shop.account},'${sale},12.00,5.00,EUR\r\n`));
  await press(books, '交易明细');
  await showParts(books);
  await shows(books, '本店核销自家券');
  assert.match(await downloaded(books, '导出 CSV'), /,退款,.*,2\.00,EUR,-2\.00,0\.00,-2\.00,,卡包,转账,,Asia\/Shanghai\r\n/);
});
