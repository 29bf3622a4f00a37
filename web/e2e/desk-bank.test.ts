import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { type Api, generateSigner, readKeyFile, singleKey } from '@syndic/sdk';
import { approveShop, decline, openRequests } from './desk-steps.ts';
import { api, balanceOf, browserTest, eventually, newGift, newMerchant, operator, send } from './harness/index.ts';
import { button, fill, press, review, shows, storedKeys } from './shop-steps.ts';

const NAME = '<b>莲花</b> مقهى';
const DELAY = 3n * 86_400_000n;
const CONTACT = 'lotus@example.com';

browserTest('signs up despite a lost answer and a decline, and keeps the only copy of the key', async ({ open }) => {
  const desk = await open('merchant');
  const { page } = desk;
  const isOurs = ({ contact }: Api['BankRequest']): boolean => contact === CONTACT;
  await press(page, 'Sign up your shop');
  await fill(page, 'Shop name', 'Lotus\u202eCafé');
  await press(page, 'Send to the bank');
  await shows(page, 'invisible characters', 'Enter a phone number or email');
  await review(page, 'desk-sign-up');

  await fill(page, 'Shop name', 'Lotus');
  await fill(page, 'Phone or email', CONTACT);
  const restore = await desk.loseAnswers(/\/v1\/bank-requests$/);
  await button(page, 'Send to the bank').dblclick();
  await eventually(async () => assert.equal((await openRequests(isOurs)).length, 1));
  await page.reload();
  await restore();
  await shows(page, 'Waiting for your bank', CONTACT);
  await review(page, 'desk-sign-up-waiting');
  const [first, ...repeats] = await openRequests(isOurs);
  assert.ok(first);
  assert.deepEqual(repeats, []);

  await decline(first, 'details');
  await shows(page, 'The bank declined the request.', 'incomplete or wrong');
  await review(page, 'desk-sign-up-declined');
  await press(page, 'Change and send again');
  await fill(page, 'Shop name', NAME);
  await page.keyboard.press('Enter');
  await shows(page, 'Waiting for your bank', NAME);
  const [second] = await openRequests(isOurs);
  assert.ok(second);
  await approveShop(second);
  await shows(page, NAME, second.account, 'Available balance', 'New campaign', 'only in this browser');
  await review(page, 'desk-new-shop');
  const account = await api.get('/v1/accounts/{account}', { path: { account: second.account } });
  assert.equal(account.label, NAME);

  await press(page, 'Sign out');
  await shows(page, 'Save the key file first');
  const dialog = page.getByRole('dialog');
  assert.equal(await dialog.getByRole('button', { name: 'Sign out' }).count(), 0);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download the key file')]);
  const keyFile = await download.path();
  assert.ok((await readFile(keyFile, 'utf8')).includes(`public: ${second.key}`));
  await review(page, 'desk-key-file');
  await press(page, 'I have the file');
  await dialog.getByRole('button', { name: 'Sign out' }).click();
  await shows(page, 'Sign in to your shop');
  assert.ok(!(await storedKeys(page)).includes(second.key));

  await page.getByLabel('The shop’s key file').setInputFiles(keyFile);
  await eventually(async () =>
    assert.equal(await page.getByLabel('The shop’s account number').inputValue(), second.account),
  );
  await press(page, 'Sign in');
  await shows(page, NAME, 'New campaign');

  // The right to issue serves each of the account's new keys, not only the one that the node names.
  const [heavier, lighter] = await Promise.all([generateSigner(), generateSigner()]);
  const keys = [heavier, lighter].map(({ publicKey }, place) => ({ key: publicKey, weight: 2 - place }));
  const owner = await readKeyFile(await readFile(keyFile, 'utf8'));
  await send([{ type: 'AccountSetKeys', account: second.account, keys: { threshold: 1, keys } }], [owner]);
  const { page: next } = await open('merchant#/new/card', {
    identity: { account: second.account, seed: lighter.seed },
  });
  await press(next, 'Create campaign');
  await next.waitForURL(/campaign\/LOTUS/);

  // Another key takes back a link whose secret it cannot derive, and leaves a sold card to its buyer.
  const asset = /LOTUS\w*/.exec(next.url())?.[0] ?? '';
  const holder = { account: second.account, seed: heavier.seed, signer: heavier, label: '', keyFile };
  const [link, sold] = await Promise.all(
    ['', '7 · 2026-05-01 10:00 UTC'].map((note) => newGift(holder, { asset, amount: 100n, note })),
  );
  await next.evaluate((hash) => void (location.hash = hash), `#/campaign/${asset}`);
  await next.reload();
  await press(next, 'Show other keys’ links');
  await shows(next, 'Marked as sold · €1.00', '7 · 2026-05-01');
  await review(next, 'desk-other-cards');
  await press(next, 'End links of other keys');
  await next.getByRole('dialog').getByRole('button', { name: 'Take back' }).click();
  const isOpen = async (gift = '') => (await api.get('/v1/gifts/{gift}', { path: { gift } })).status === 'open';
  await eventually(async () => assert.deepEqual([await isOpen(link?.key), await isOpen(sold?.key)], [false, true]));

  // No till sold that card: the other key only gave it such a note.
  await next.getByRole('dialog').waitFor({ state: 'detached' });
  await next.reload();
  await press(next, 'Show other keys’ links');
  await next.locator('li', { hasText: 'Marked as sold' }).getByRole('button').click();
  await next.getByRole('dialog').getByRole('button', { name: 'Take back' }).click();
  await eventually(async () => assert.equal(await isOpen(sold?.key), false));
});

browserTest('asks the bank to pay in, and reserves a pay-out once', async ({ open }) => {
  const shop = await newMerchant({ funds: 5000n });
  const { page } = await open('merchant', { identity: shop, language: 'zh' });
  const asked = async (): Promise<string[]> => {
    const requests = await openRequests(({ account }) => account === shop.account);
    return requests.map(({ kind, amount = '', note = '' }) => `${kind} ${amount} ${note}`.trim()).sort();
  };
  await press(page, '充值');
  await fill(page, '金额', '80');
  await press(page, '提交申请');
  await shows(page, '等待银行处理', '€80.00', '可用余额 €50.00');
  await review(page, 'desk-pay-in');

  await press(page, '返回');
  await press(page, '提现');
  await fill(page, '金额', '50.01');
  await press(page, '下一步');
  await shows(page, '可用余额只有 €50.00', '请填写收款账号');
  await fill(page, '金额', '20');
  await fill(page, '提现到', '中山路支行');
  await press(page, '下一步');
  await shows(page, '€20.00', '中山路支行', '现在即被冻结');
  await review(page, 'desk-pay-out');
  await button(page, '冻结并提交申请').dblclick();
  await shows(page, '等待银行处理', '可用余额 €30.00', '另有 €20.00 已预留');
  assert.deepEqual(await asked(), ['pay-out 2000 中山路支行', 'top-up 8000']);
  assert.equal(await balanceOf(shop.account), 3000n);

  const { account } = shop;
  const { page: other } = await open('merchant');
  await press(other, 'Recover it through your bank');
  await other.getByLabel('Account', { exact: true }).fill(account);
  await fill(other, 'Full name', 'Mei Lin');
  await fill(other, 'Phone or email', 'mei@example.com');
  await press(other, 'Ask the bank');
  await shows(other, 'Waiting for the bank');
  const [request] = await openRequests((each) => each.account === account && each.kind === 'recovery');
  const keys = singleKey(request?.key ?? assert.fail('no request'));
  await send([{ type: 'KeyRecovery', account, action: { type: 'Start', keys, delay: DELAY } }], [await operator()]);
  await page.reload();
  await press(page, '首页');
  await shows(page, '发券权限属于密钥');
  await shows(other, 'The bank has started the recovery');
  await review(page, 'desk-recovery-warning');
  await press(page, '终止找回');
  await page.getByRole('dialog').getByRole('button', { name: '终止找回' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  assert.equal(await api.find('/v1/accounts/{account}/key-recovery', { path: { account } }), undefined);
  await shows(other, 'Somebody with the old key has stopped the recovery', 'Start again');
  await review(other, 'desk-recovery-stopped');
});
