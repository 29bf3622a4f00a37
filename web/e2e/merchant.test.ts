import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import { Encrypter } from 'age-encryption';
import type { Page } from 'playwright-core';
import {
  api,
  balanceOf,
  browserTest,
  cli,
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

    await press(page, 'Campaigns');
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

  await fill(page, '合作门店（选填）', `${partner.account}9`);
  await shows(page, '不是有效的账号');
  await fill(page, '合作门店（选填）', `${partner.account}，`);
  await press(page, '创建活动');
  await shows(page, '备付金不足，还差 €4,800.00', '请勾选上方的确认项');
  await review(page, 'desk-new-campaign');
  await fill(page, '发行数量', '4');
  await shows(page, '备付金充足');
  await press(page, '创建活动');
  await shows(page, '可以分享了', '隔壁书店');
  const { terms, supply } = await voucherOf(`${shop.prefix}1`);
  assert.deepEqual([terms.basis_points, terms.worth, supply], [2000, '5000', '4']);
  assert.deepEqual(terms.redeemers, sdk.sortAccounts([shop.account, partner.account]));

  await transfer(shop, partner.account, network.currency, 5000n);
  await press(page, '营销活动');
  await page.reload();
  await shows(page, '备付金不足，还差 €50.00');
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
  "refuses the operator's key, and gives a shop without a grant the command for its bank",
  async ({ open }) => {
    const [shop, customer, { page }] = await Promise.all([
      newAccount({ label: 'Bakery' }),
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
    const [program, ...parameters] = (await page.locator('code').innerText()).split(' ');
    assert.equal(program, 'syndic');
    await cli(...parameters.slice(0, -1), operatorKeyFile());
    await page.reload();

    const made: [string, string, bigint][] = [
      ['Minimum spend', 'Spend €100 or more', 1n],
      ['Gift card', '€50', 5000n],
      ['Points', '100 points', 100n],
    ];
    for (const [index, [name, value, units]] of made.entries()) {
      await template(page, name);
      await press(page, 'Create campaign');
      await shows(page, 'ready to share', value);
      assert.equal(await claim(await linkOf(page), customer), 'applied');
      assert.equal(await balanceOf(customer.account, `BAKERY${index + 1}`), units);
      await press(page, 'Campaigns');
    }
    await page.reload();
    await shows(page, 'Issued €5,000.00 Claimed €50.00', 'Issued 10,000 Claimed 100 Redeemed 0');
    await review(page, 'desk-dashboard-full');
    assert.ok((await storedKeys(page)).includes(shop.signer.publicKey));
    await press(page, 'Sign out');
    await press(page, 'Sign out');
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
  await send(
    [
      { type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend: 1200n, sale },
      sdk.transfer({
        from: customer.account,
        to: shop.account,
        asset: network.currency,
        amount: 700n,
        endToEndId: sale,
      }),
    ],
    [shop.signer, code, customer.signer],
  );
  const { page } = await open('merchant#/sales', { identity: shop });
  await shows(page, 'Own vouchers €5.00', 'Paid by QR code €7.00', '=1+1,"咖啡券"<i>');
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
  await press(page, 'Confirm the refund');
  await shows(page, `the same amount with the reference ${sale}`);
  assert.equal(await balanceOf(customer.account), 500n);
  await page.getByLabel('Pay anyway').check();
  await press(page, 'Confirm the refund');
  await shows(page, 'Refunded €2.00');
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
  await shows(books, '本店核销自家券');
  assert.match(await downloaded(books, '导出 CSV'), /,退款,.*,2\.00,EUR\r\n/);
});
