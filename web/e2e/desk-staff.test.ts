// The desk's keys for a shop with two signers, and for a shop's server.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { readKeyFile, TaskClient } from '@syndic/sdk';
import { api, browserTest, network, newAccount, newMerchant } from './harness/index.ts';
import { fill, press, review, shows } from './shop-steps.ts';
import * as treasury from './treasury-steps.ts';
import { follow, see } from './wallet-steps.ts';

const keysOf = async (owner: string) => (await api.get('/v1/restricted-keys', { query: { owner } })).keys;

browserTest('one signer proposes a till and its revocation, and the other approves them', async ({ open }) => {
  const [shop, partner] = await Promise.all([newMerchant({ label: 'Lotus Café', funds: 1n }), newAccount()]);
  const { account } = shop;
  await treasury.share(shop, [partner]);
  const { page } = await open('merchant#/staff', { identity: shop });
  const { page: second, newTab } = await open('merchant', { identity: { account, seed: partner.seed } });
  const propose = () => treasury.pressInDialog(page, /Propose/);
  await press(page, 'Add a till or staff');
  await propose();
  await shows(page, 'awaits another signer');
  await shows(second, 'awaits your signature', 'Till 1', 'daily limit €200.00');
  await review(second, 'desk-proposal');
  assert.deepEqual(await keysOf(account), []);
  await treasury.sign(second);
  await press(page, 'Pairing code');
  const till = await newTab(await page.getByLabel('Link', { exact: true }).inputValue());
  await till.locator('[name=total]').waitFor();
  await page.keyboard.press('Escape');

  // A change that is approved after the revocation would bring the till back, so the two never wait together.
  await press(page, 'Change');
  await fill(page, 'Refunds per day (EUR)', '900');
  await propose();
  await press(page, 'Revoke');
  await propose();
  await press(page, 'Change');
  await press(page, 'Propose to the other signers');
  await shows(page, 'Another change to this key awaits');
  await page.keyboard.press('Escape');
  assert.equal((await treasury.openRequests(account)).length, 1);

  const office = await newTab('treasury');
  await treasury.signInWithKeyFile(office, account, partner);
  await follow(office, /Revoke a till/);
  await see(office, 'Till 1');
  await review(office, 'treasury-revocation');
  await treasury.sign(office);
  await shows(page, 'No tills yet');
  assert.deepEqual(await keysOf(account), []);
});

browserTest('each job of an online shop gets a key file with only its permissions', async ({ open }) => {
  const shop = await newMerchant({ funds: 1n });
  const { page } = await open('merchant#/staff', { identity: shop });
  const server = new TaskClient({ nodes: [network.loopbackUrl] });
  const add = async (role: string, limit?: [string, string]) => {
    await press(page, 'Add a till or staff');
    await page.getByLabel('Role', { exact: true }).selectOption({ label: role });
    if (limit) await fill(page, ...limit);
    await press(page, 'Add and show the key file');
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Download')]);
    if (!limit) await review(page, 'desk-key-file');
    await page.keyboard.press('Escape');
    const signer = await readKeyFile(await readFile(await file.path(), 'utf8'));
    const { publicKey } = signer;
    const order = { payee: shop.account, reference: role, asset: network.currency, amount: '5.00' };
    (await server.requestPayment({ ...order, signers: signer, idempotencyKey: role })).requireDone();
    const found = (await keysOf(shop.account)).find(({ key }) => key === publicKey) ?? assert.fail('no such key');
    return [(found.permissions_v5 ?? found.terms.permissions).join(), found.terms.daily_limits?.[0]?.amount];
  };
  assert.deepEqual(await add('Online shop', ['Refunds per day (EUR)', '0']), ['read,refund,request', undefined]);
  await press(page, 'Change');
  await page.getByLabel('Refund to vouchers and gift cards').check();
  await review(page, 'desk-online-key');
  await press(page, 'Save');
  await shows(page, 'Online shop · refunds to vouchers', 'Key file');
  assert.equal((await keysOf(shop.account))[0]?.terms.permissions.join(), 'read,refund,request,reverse');
  assert.deepEqual(await add('Online shop: holds'), ['read,hold,request', undefined]);
  const subscriptions = await add('Online shop: subscriptions', ['Collections per day (EUR)', '50']);
  assert.deepEqual(subscriptions, ['read,request,collect', '5000']);
});
