import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import {
  derivedAccount,
  fromHex,
  generateSigner,
  pauseCampaign,
  resumeCampaign,
  signerFromSeed,
  singleKey,
  toHex,
} from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { api, balanceOf, browserTest, checkScreen, eventually, network, send } from './harness/index.ts';
import { newAccount, newGift, newMerchant, newVoucher } from './harness/index.ts';
import { agree } from './wallet-steps.ts';

const see = (page: Page, text: string | RegExp): Promise<void> => page.getByText(text).first().waitFor();
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const claimsOf = async (gift: string) => (await api.get('/v1/gifts/{gift}', { path: { gift } })).claimed;

/** Claims into a new wallet, which labels its account as the wallet of release 0.2.0 did. */
async function claimAs(label: string, gift: { key: string; secret: string }): Promise<void> {
  const [link, wallet] = await Promise.all([signerFromSeed(fromHex(gift.secret)), generateSigner()]);
  const { institution } = network;
  const to = { type: 'New', institution, keys: singleKey(wallet.publicKey) } as const;
  await send([{ type: 'GiftClaim', gift: gift.key, to }], [link]);
  await send([{ type: 'AccountLabel', account: derivedAccount(institution, wallet.publicKey), label }], [wallet]);
}

browserTest('a voucher shows its terms, is claimed with one tap, and survives a reload', async ({ open }) => {
  const [shop, branch] = await Promise.all([newMerchant(), newMerchant({ label: 'Station Kiosk' })]);
  const until = Date.UTC(new Date().getUTCFullYear() + 1, 0, 15, 12, 0, 1);
  const terms = { perHolder: 1, passes: 2 };
  const shops = [shop, branch, await newMerchant({ label: 'Harbour Books' })];
  const asset = await newVoucher(shop, { name: 'Winter coffee', spendMin: 2000n, shops, until, terms });
  await agree(branch, asset);
  const gift = await newGift(shop, { asset, amount: 1n, note: 'Thanks for a great year. Have one on us!' });
  const { page, context } = await open(gift.url);
  const card = page.getByRole('article');
  await card.waitFor();
  const expected = [
    'Winter coffee',
    '€5 off',
    'Spend €20 or more',
    'Corner Café',
    'Station Kiosk',
    'One use per customer',
  ];
  for (const text of expected) assert.ok((await card.innerText()).includes(text), text);
  assert.doesNotMatch(await card.innerText(), /Harbour Books|Owed by/);
  assert.match(await card.innerText(), /Valid until 15 Jan \d{4}, 12:00/);
  // A chat's menu forwards the address and the title.
  const address = `${network.publicUrl}/gift?g=${gift.key.replace('ed25519:', '')}&l=en#${gift.secret}`;
  assert.equal(page.url(), address);
  await eventually(async () => assert.equal(await page.title(), 'A gift for you: Winter coffee'));
  await checkScreen(page, 'gift-voucher');

  const sent: string[] = [];
  context.on('request', (request) => sent.push(request.url() + (request.postDataBuffer()?.toString('hex') ?? '')));
  await page.reload();
  await button(page, 'Copy link').click();
  await button(page, 'Copied').waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), address);
  assert.deepEqual(await claimsOf(gift.key), []);
  await button(page, 'Claim').dblclick();
  await see(page, 'It is in your wallet');
  await checkScreen(page, 'gift-voucher-claimed');
  const [share] = await claimsOf(gift.key);
  assert.equal(await balanceOf(share?.by ?? '', asset), 1n);
  assert.equal(sent.filter((request) => request.includes('/v1/transactions?')).length, 1);
  assert.ok(sent.every((request) => !request.includes(gift.secret)));
  await page.reload();
  await see(page, 'It is in your wallet');

  const late = await open(page.url(), { dark: true });
  await see(late.page, 'This gift was already claimed.');
  assert.equal(await button(late.page, 'Claim').count(), 0);
  await checkScreen(late.page, 'gift-voucher-taken-dark');
});

browserTest('a voucher that cannot be used now says why, and can still be claimed', async ({ open }) => {
  const [shop, branch] = await Promise.all([newMerchant(), newMerchant({ label: 'Station Kiosk' })]);
  const asset = await newVoucher(shop, { shops: [branch] });
  await agree(branch, asset);
  const { page } = await open((await newGift(shop, { asset, amount: 1n })).url);
  await see(page, 'Cannot be used at present. The account that owes it cannot pay.');
  await checkScreen(page, 'gift-obstacle');
  await page.locator('.gift-claim').click();
  await page.locator('.gift-received').waitFor();
});

browserTest('the page and all that it loads are under 100 kB compressed', async ({ open }) => {
  const gift = await newGift(await newAccount({ funds: 100n }), { amount: 100n });
  const { page, context } = await open('gift');
  const bodies: Promise<Buffer>[] = [];
  context.on('response', (response) => response.url().includes('/v1/') || bodies.push(response.body()));
  await page.goto('about:blank');
  await context.route('**/pages/*', (route) => route.fallback()); // Routing turns the cache off.
  await page.goto(gift.url);
  await button(page, 'Open').click();
  await see(page, 'It is in your wallet');
  const sizes = (await Promise.all(bodies)).map((body) => gzipSync(body).length);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  assert.ok(sizes.length >= 3 && total < 100_000, `${total} bytes in ${sizes.length} files`);
});

browserTest('a red packet in Chinese, in a browser without Ed25519, shows who got what', async ({ open }) => {
  const giver = await newAccount({ label: '王小明', funds: 8888n });
  const gift = await newGift(giver, { amount: 8888n, shares: 2, random: true, note: '新年快乐，万事如意' });
  const { page } = await open(gift.url, { language: 'zh', legacyBrowser: true });
  await see(page, '王小明 的红包');
  await see(page, '共2份，还剩2份');
  await checkScreen(page, 'gift-packet-zh');
  await button(page, '复制链接').click();
  await button(page, '已复制').waitFor();
  await button(page, '开').click();
  await see(page, '已存入卡包');
  await claimAs('李娜', gift);
  await see(page, '李娜');
  await see(page, '已领取 2/2 份，共 €88.88');
  const claims = await claimsOf(gift.key);
  const rows = await page.getByRole('listitem').allInnerTexts();
  const most = Math.max(...claims.map(({ amount }) => Number(amount)));
  for (const [index, { amount }] of claims.entries())
    assert.ok(rows[index]?.includes(`€${(Number(amount) / 100).toFixed(2)}`));
  assert.ok(rows[claims.findIndex(({ amount }) => Number(amount) === most)]?.includes('手气最佳'));
  assert.match(rows.join(), /^我[^]*李娜/);
  await checkScreen(page, 'gift-packet-opened-zh');
  await button(page, 'English').click();
  await see(page, 'Luckiest draw');
  await page.reload();
  await see(page, 'It is in your wallet');
});

browserTest('a second link in the same tab shows and claims the second gift', async ({ open }) => {
  const giver = await newAccount({ funds: 300n });
  const [first, second] = await Promise.all([newGift(giver, { amount: 100n }), newGift(giver, { amount: 200n })]);
  const { page } = await open(first.url);
  await see(page, '€1.00');
  await page.goto(second.url);
  await see(page, '€2.00');
  await button(page, 'Open').click();
  await see(page, 'It is in your wallet');
  assert.deepEqual(await claimsOf(first.key), []);
  await page.goBack();
  await see(page, '€1.00');
  await button(page, 'Open').click();
  await see(page, 'It is in your wallet');
  assert.equal(await balanceOf((await claimsOf(second.key))[0]?.by ?? ''), 300n);
});

browserTest('a link of another bank continues in the wallet that the phone already has', async ({ open }) => {
  const [giver, holder] = await Promise.all([
    newAccount({ funds: 800n, institution: network.otherInstitution }),
    newAccount(),
  ]);
  const gift = await newGift(giver, { amount: 800n });
  const initScript = (): void => void Object.defineProperty(navigator, 'userAgent', { value: 'MicroMessenger/8.0' });
  const { page } = await open('gift', { identity: holder, initScript });
  await page.goto(`${network.prefixedUrl}/gift#${gift.secret}`);
  await see(page, 'choose “Open in browser”');
  await button(page, 'I have a wallet at another bank').click();
  const bank = page.getByRole('link', { name: /Bank AB/ });
  await bank.waitFor();
  await checkScreen(page, 'gift-hand-off');
  await bank.click();
  await see(page, `It goes into your wallet, ${holder.account}`);
  await button(page, 'Open').click();
  await see(page, 'It is in your wallet');
  assert.equal(await balanceOf(holder.account), 800n);

  // The other bank's pages remember the choice.
  await page.goto(`${network.prefixedUrl}/wallet#/activity`);
  await page.getByRole('link', { name: 'Continue in my wallet at Bank AB' }).click();
  await see(page, 'Gift received');
});

browserTest('links that a chat damaged work, or say what is wrong', async ({ open }) => {
  const { secret, url } = await newGift(await newAccount({ funds: 700n }), { amount: 700n });
  const { page } = await open('gift');
  await see(page, 'The part after the # is missing');
  const visit = async (path: string, expected: string): Promise<void> => {
    await page.goto('about:blank');
    await page.goto(`${network.publicUrl}/${path}`);
    await see(page, expected);
    if (expected === '€7.00') assert.equal(new URL(page.url()).hash, `#${secret}`, path);
  };
  const working = [`gift#${secret}).`, `gift#${secret}。快来领`, `gift?from=chat#${secret}?utm_source=chat`];
  for (const path of [...working, `gift/#${secret}`, `GIFT#${secret.toUpperCase()}`, `gift%23${secret}`]) {
    await visit(path, '€7.00');
  }
  await visit(`gift#${secret.slice(0, 20)}z${secret.slice(21)}`, 'only digits and the letters a to f');
  await visit(`gift#${secret.startsWith('0') ? '1' : '0'}${secret.slice(1)}`, 'There is no such gift');
  await visit(`gift#${secret.slice(0, 40)}…`, 'has 40 of its 64 characters');
  await checkScreen(page, 'gift-cut-off');
  await page.getByLabel('Paste the link').fill(`For you #1! ${url.slice(0, -10)}\n${url.slice(-10)} enjoy`);
  await button(page, 'Open the gift').click();
  await see(page, '€7.00');
});

browserTest('a paused, withdrawn or expired gift cannot be claimed', async ({ open }) => {
  const shop = await newMerchant({ label: '街角咖啡' });
  const asset = await newVoucher(shop, { name: '全场饮品八折券', basisPoints: 2000, worth: 1000n });
  const gift = await newGift(shop, { asset, amount: 5n, shares: 5 });
  const { page } = await open(gift.url, { language: 'zh' });
  await see(page, /^8折$/);
  await see(page, '最多优惠€10');
  await checkScreen(page, 'gift-voucher-zh');
  await send([pauseCampaign({ by: shop.account, asset })], [shop.signer]);
  await page.reload();
  await see(page, '活动已暂停，请保留链接');
  assert.equal(await button(page, '立即领取').count(), 0);
  await checkScreen(page, 'gift-paused-zh');
  await send([resumeCampaign({ by: shop.account, asset })], [shop.signer]);
  await button(page, '立即领取').waitFor();
  await send([{ type: 'GiftReturn', gift: gift.key }], [shop.signer]);
  await page.reload();
  await see(page, '已过期或已被收回');
  const brief = await eventually(() => newGift(shop, { asset, amount: 1n, note: '限时', until: Date.now() + 2500 }));
  await page.goto(brief.url);
  await see(page, '限时');
  await see(page, '已过期或已被收回');
  assert.equal(await button(page, '立即领取').count(), 0);
});

browserTest('a typed account is checked, and refusals are translated', async ({ open }) => {
  const institution = network.otherInstitution;
  const [giver, friend] = await Promise.all([newAccount({ funds: 500n, institution }), newAccount()]);
  const gift = await newGift(giver, { amount: 500n });
  const { page } = await open(gift.url, { language: 'zh' });
  await see(page, '暂时无法开通新卡包');
  await button(page, '领取到其他账户').click();
  const claimInto = async (account: string, expected: string): Promise<void> => {
    await page.getByLabel('账号').fill(account);
    await button(page, '领取到该账户').click();
    await see(page, expected);
  };
  await claimInto(`${friend.account.slice(0, -1)}${friend.account.endsWith('1') ? 2 : 1}`, '账号输入有误');
  await claimInto(giver.account, '不能领取自己发出的礼物');
  const nobody = derivedAccount(institution, gift.key);
  await claimInto(nobody, `账户 ${nobody} 不存在`);
  await checkScreen(page, 'gift-typed-account-zh');
  await claimInto(` ${friend.account.toLowerCase()} `, `已存入账户 ${friend.account}`);
  assert.equal(await balanceOf(friend.account), 500n);
});

browserTest(
  'a lost connection is shown, and a claim whose answer is lost still reaches the wallet',
  async ({ open }) => {
    const giver = await newAccount({ funds: 900n });
    const [gift, next] = await Promise.all([
      newGift(giver, { amount: 600n, shares: 2 }),
      newGift(giver, { amount: 300n }),
    ]);
    const phone = await open(gift.url);
    const { page } = phone;
    await button(page, 'Open').waitFor();
    await phone.setOffline(true);
    await see(page, 'Connection lost');
    await checkScreen(page, 'gift-offline');
    await phone.setOffline(false);
    await page.getByText('Connection lost').waitFor({ state: 'hidden' });

    const restore = await phone.loseAnswers(/\/v1\//);
    await button(page, 'Open').click();
    await eventually(async () => assert.equal((await claimsOf(gift.key)).length, 1));
    await page.reload();
    await see(page, 'No connection');
    await restore();
    await see(page, 'It is in your wallet');
    const claims = await claimsOf(gift.key);
    assert.equal(claims.length, 1);
    await page.goto(next.url);
    await see(page, `It goes into your wallet, ${claims[0]?.by}`);
  },
);

browserTest('long, right-to-left and marked-up text stays text and keeps the layout', async ({ open }) => {
  const [label, name, note] = [
    '\u202eمقهى الزاوية <b>x</b>',
    `<img src=x>${'W'.repeat(50)}`,
    `<script>1</script>${'字'.repeat(36)}`,
  ];
  const shop = await newMerchant({ label });
  const asset = await newVoucher(shop, { name, worth: 9_007_199_254_740_993n });
  const { page } = await open((await newGift(shop, { asset, amount: 1n, note })).url);
  for (const text of [name, note, '<b>x</b>', '€90,071,992,547,409.93 off']) await see(page, text);
  assert.equal(await page.locator('main img, main script, main b').count(), 0);
  await checkScreen(page, 'gift-hostile-text');
});

browserTest(
  'the key of an earlier wallet is encrypted, and still receives gifts under a path prefix',
  async ({ open }) => {
    const [giver, holder, replaced] = await Promise.all([newAccount({ funds: 250n }), newAccount(), generateSigner()]);
    const gift = await newGift(giver, { amount: 250n });
    const localStorage = { 'syndic.key.1790000000000': toHex(replaced.seed) };
    const { page } = await open(`gift#${gift.secret}`, { identity: holder, localStorage, prefix: true });
    await button(page, 'Open').click();
    await see(page, 'It is in your wallet');
    assert.ok(page.url().startsWith(`${network.prefixedUrl}/gift?g=`), page.url());
    await eventually(async () => assert.equal(await balanceOf(holder.account), 250n));
    const stored = await page.evaluate(async () => {
      const result = <T>(request: IDBRequest<T>) =>
        new Promise<T>((done) => (request.onsuccess = () => done(request.result)));
      const values = await result(
        (await result(indexedDB.open('syndic'))).transaction('values').objectStore('values').getAll(),
      );
      return JSON.stringify([values, { ...window.localStorage }], (_, value: unknown) =>
        value instanceof CryptoKey ? `extractable: ${value.extractable}` : value,
      );
    });
    for (const key of [holder.signer, replaced]) {
      assert.ok(stored.includes(key.publicKey) && !stored.includes(toHex(key.seed)), stored);
    }
    assert.deepEqual(stored.match(/extractable: \w+/g), ['extractable: false', 'extractable: false']);
  },
);

browserTest(
  'a wallet made without IndexedDB is kept, and nothing is claimed if no key can be stored',
  async ({ open }) => {
    const giver = await newAccount({ funds: 200n });
    const gift = await newGift(giver, { amount: 200n, shares: 2 });
    const initScript = (): void => {
      if (location.protocol === 'about:' || sessionStorage.getItem('has IndexedDB')) return;
      Object.defineProperty(window, 'indexedDB', { value: undefined });
      if (sessionStorage.getItem('has localStorage')) return;
      Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
    };
    const { page } = await open(gift.url, { initScript });
    const enable = async (storage: string): Promise<void> => {
      await page.evaluate((name) => void (sessionStorage[`has ${name}`] = 'yes'), storage);
      await page.reload();
    };
    await button(page, 'Open').click();
    await see(page, 'This browser cannot save data');
    assert.deepEqual(await claimsOf(gift.key), []);
    await enable('localStorage');
    await button(page, 'Open').click();
    await see(page, 'It is in your wallet');
    await enable('IndexedDB');
    await see(page, 'It is in your wallet');
    assert.deepEqual(await page.evaluate(() => Object.keys(localStorage)), ['syndic.has-database']);
  },
);
