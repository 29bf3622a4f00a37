// Cards: showing them, presenting them at a till, and giving them away.
import assert from 'node:assert/strict';
import { derivedAccount, fromHex, generateSigner, parseGiftLink, signerFromSeed, singleKey, toHex } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { readRedemptionCode } from '../app/shared/redemption-code.ts';
import { api, balanceOf, browserTest, type Holder, network, newAccount, newVoucher } from './harness/index.ts';
import { readQr, send, transfer } from './harness/index.ts';
import { button, check, closeResult, confirm, customerWithVouchers, fill, follow, press } from './wallet-steps.ts';
import { agree, see, visit } from './wallet-steps.ts';

async function redeem(seed: Uint8Array, shop: Holder, spend: bigint): Promise<void> {
  const code = await signerFromSeed(seed);
  await send([{ type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend, sale: '' }], [shop.signer, code]);
}

/** Claims into a new wallet, whose label a gift shows. Returns the account. */
async function claimAs(link: string, label: string): Promise<string> {
  const [gift, own] = await Promise.all([signerFromSeed(parseGiftLink(link)), generateSigner()]);
  const account = derivedAccount(network.institution, own.publicKey);
  const to = { type: 'New', institution: network.institution, keys: singleKey(own.publicKey) } as const;
  await send([{ type: 'GiftClaim', gift: gift.publicKey, to }], [gift]);
  await send([{ type: 'AccountLabel', account, label }], [own]);
  return account;
}

const linkOn = (page: Page, label = 'Link'): Promise<string> => page.getByLabel(label, { exact: true }).inputValue();

browserTest('a card shows its terms, and its code survives a reload and reports the redemption', async ({ open }) => {
  const { issuer, shop, customer, asset } = await customerWithVouchers(2n, { name: 'Winter coffee', spendMin: 2000n });
  const giftCard = await newVoucher(issuer, { name: 'Bookshop card', storedBalance: true, shops: [shop] });
  await Promise.all([transfer(issuer, customer.account, giftCard, 2500n), agree(shop, giftCard)]);
  const { page } = await open('wallet', { identity: customer });
  const card = page.getByRole('article').filter({ hasText: 'Winter coffee' });
  await card.waitFor();
  for (const text of ['€5 off', '×2', 'Spend €20 or more', 'Use at Station Kiosk', 'Owed by Corner', 'Valid until']) {
    assert.ok((await card.innerText()).includes(text), text);
  }
  await see(page, '€50.00');
  await check(page, 'home');
  await press(page, 'Winter coffee');
  await button(page, 'Use at the till').waitFor();
  await check(page, 'card');

  await button(page, 'Use at the till').dblclick();
  await see(page, /With Winter coffee ×\s1$/);
  await button(page, 'Use only the voucher').dblclick();
  const short = await page.getByTestId('short-code').innerText();
  assert.match(await page.getByRole('timer').innerText(), /^Valid for [0-5]:\d\d$/);
  await check(page, 'code');
  await page.reload();
  assert.equal(await page.getByTestId('short-code').innerText(), short);
  const scanned = await readQr(page.getByRole('img', { name: 'Redemption code' }));
  assert.equal(scanned, toHex(readRedemptionCode(short, network.chain)));
  assert.equal(await balanceOf(customer.account, asset), 1n);
  assert.deepEqual((await api.get('/v1/restricted-keys', { query: { owner: customer.account } })).keys, []);
  await redeem(fromHex(scanned), shop, 2400n);
  await see(page, 'You saved €5.00');
  await see(page, 'Bill total€24.00“Winter coffee”€5.00Rest of the bill€19.00');
  await see(page, /ShopStation Kiosk.*Transaction[0-9a-f]{64}/);
  await check(page, 'code-redeemed');
  await closeResult(page);

  // A code that has ended is replaced, and one that is put back redeems nothing.
  await press(page, 'Bookshop card');
  for (const name of ['Use at the till', 'Use only the voucher']) await press(page, name);
  const unused = await page.getByTestId('short-code').innerText();
  assert.equal(await balanceOf(customer.account, giftCard), 0n);
  const { publicKey } = await signerFromSeed(readRedemptionCode(unused, network.chain));
  await send([{ type: 'VoucherWithdraw', code: publicKey }], [customer.signer]);
  await see(page, 'This code is no longer valid');
  await check(page, 'code-ended');
  await press(page, 'Show a new code');
  const renewed = await page.getByTestId('short-code').innerText();
  assert.notEqual(renewed, unused);
  await press(page, 'Do not use it now');
  await see(page, 'Card details');
  assert.equal(await balanceOf(customer.account, giftCard), 2500n);
  await assert.rejects(redeem(readRedemptionCode(renewed, network.chain), shop, 100n), /code_over/);
});

browserTest('in Chinese and without WebCrypto, a forwarded voucher keeps its link on any device', async ({ open }) => {
  const { customer, asset } = await customerWithVouchers(1n, { name: '冬日咖啡券', spendMin: 2000n }, '');
  const options = { identity: customer, language: 'zh', legacyBrowser: true } as const;
  const { page } = await open('wallet', options);
  await press(page, '冬日咖啡券');
  await press(page, '转赠好友');
  await fill(page, '祝福语', '好'.repeat(47));
  await press(page, '下一步');
  await see(page, '内容太长');
  await fill(page, '祝福语', '请你喝咖啡');
  await fill(page, '你的昵称（选填）', '小明');
  await check(page, 'zh-give');
  await press(page, '下一步');
  await see(page, '链接先到先得');
  await check(page, 'zh-give-confirm');
  await button(page, '确认转赠').dblclick();
  const link = await linkOn(page, '链接');
  assert.equal(await readQr(page.getByRole('img', { name: '链接二维码' })), link);
  await check(page, 'zh-gift');
  await page.reload();
  assert.equal(await linkOn(page, '链接'), link);

  // This browser has only the key.
  const other = await open('wallet', options);
  await follow(other.page, /进行中/);
  await see(other.page, '请你喝咖啡');
  await check(other.page, 'zh-reserved');
  await follow(other.page, /冬日咖啡券/);
  assert.equal(await linkOn(other.page, '链接'), link.replace(/&n=.*/, ''));

  // The nickname is in the link's fragment, stays in the address bar, and is not on the ledger.
  await other.page.goto(`${link}。`);
  await see(other.page, '小明 送给你');
  assert.equal(other.page.url(), link);
  assert.equal((await api.get('/v1/accounts/{account}', { path: { account: customer.account } })).label, '');

  assert.equal(await balanceOf(await claimAs(link, '小红'), asset), 1n);
  await see(page, '小红');
  assert.equal(await page.getByLabel('链接', { exact: true }).count(), 0);
});

browserTest('a red packet shows who got what, and the rest can be taken back', async ({ open }) => {
  const alice = await newAccount({ label: 'Alice', funds: 5000n });
  const { page } = await open('wallet', { identity: alice });
  await follow(page, 'Red packet');
  await fill(page, 'Total', '0.02');
  await fill(page, 'Number of people', '3');
  await press(page, 'Continue');
  await see(page, 'It needs at least €0.03');
  await fill(page, 'Total', '8.88');
  await fill(page, 'Greeting', 'Happy New Year!');
  await check(page, 'packet-form');
  await press(page, 'Continue');
  await press(page, 'Fill the red packet');
  const link = await linkOn(page);
  await press(page, 'Copy link');
  await button(page, 'Copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), link);

  const share = await balanceOf(await claimAs(link, 'Bob'));
  const shareText = `€${share / 100n}.${String(share % 100n).padStart(2, '0')}`;
  await page.getByRole('listitem').filter({ hasText: 'Bob' }).filter({ hasText: shareText }).waitFor();
  await see(page, '1 of 3 claimed');
  await check(page, 'packet');
  await press(page, 'Take back what is unclaimed');
  await confirm(page, 'Take back', 'Back in your wallet');
  assert.equal(await balanceOf(alice.account), 5000n - share);

  // The history leads back to a red packet that has ended.
  await press(page, 'Activity');
  await see(page, `−${shareText}`);
  await check(page, 'activity');
  await page.getByRole('button', { name: /Your gift was claimed/ }).click();
  await check(page, 'activity-details');
  await press(page, 'Who got what');
  await see(page, 'went back to the giver');
});

browserTest('a refused gift shows its reason and no link, and hostile text stays text', async ({ open }) => {
  const name = '<img src=x onerror=alert(1)>\u202Eقسيمة';
  const { customer, asset } = await customerWithVouchers(1n, { name, terms: { passes: 1 } }, 'W'.repeat(70));
  const holder = await newAccount({ label: 'W'.repeat(70) });
  await transfer(customer, holder.account, asset, 1n);
  const { page } = await open('wallet', { identity: holder, language: 'zh' });
  await see(page, '<img src=x');
  assert.equal(await page.locator('img').count(), 0);
  await check(page, 'zh-hostile-text');
  await visit(page, `/give/${asset}`);
  await press(page, '下一步');
  await press(page, '确认转赠');
  await see(page, '转赠次数');
  await check(page, 'zh-refused');
  assert.doesNotMatch(await page.content(), /gift\?g=|qr-code/);
  await closeResult(page, '返回');
  assert.doesNotMatch(await page.content(), /gift\?g=|qr-code/);
  assert.equal(await balanceOf(holder.account, asset), 1n);
});

browserTest('tabs that were open together make different gifts, and report a repeated one', async ({ open }) => {
  const alice = await newAccount({ funds: 5000n });
  const { page, newTab } = await open('wallet', { identity: alice });
  const [same, different] = [await newTab('wallet'), await newTab('wallet')];
  for (const tab of [page, same, different]) {
    await follow(tab, 'Red packet');
    await fill(tab, 'Total', '5');
    await fill(tab, 'Number of people', '2');
    await fill(tab, 'Greeting', tab === different ? 'For the team' : 'For the family');
    await press(tab, 'Continue');
  }
  await press(page, 'Fill the red packet');
  const link = await linkOn(page);
  await press(same, 'Fill the red packet');
  await see(same, 'it was not sent a second time');
  await closeResult(same);
  assert.equal(await linkOn(same), link);
  await press(different, 'Fill the red packet');
  assert.notEqual(await linkOn(different), link);
  assert.equal(await balanceOf(alice.account), 4000n);
});
