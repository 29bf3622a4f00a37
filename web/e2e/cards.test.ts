// Printed gift cards in the merchant desk, on the gift page and in the wallet.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import * as sdk from '@syndic/sdk';
import {
  api,
  balanceOf,
  browserTest,
  type Holder,
  newAccount,
  newGift,
  newMerchant,
  newVoucher,
  readQr,
  send,
} from './harness/index.ts';
import { button, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';

const DAY = 86_400_000;

/** A shop whose till has sold a card of 50.00. */
async function soldCard(number = 'S-1') {
  const [shop, till, card] = await Promise.all([
    newMerchant({ label: 'Lotus Books' }),
    sdk.generateSigner(),
    sdk.generateSigner(),
  ]);
  const asset = await newVoucher(shop, { name: 'Book card', storedBalance: true, until: Date.now() + 900 * DAY });
  const terms = { owner: shop.account, key: till.publicKey, label: 'Front counter', until: BigInt(Date.now() + DAY) };
  const dailyLimits = [{ asset, amount: 5000n }];
  await send([sdk.grantRestrictedKey({ ...terms, permissions: ['Gift'], dailyLimits })], [shop.signer]);
  const sale = { card: card.publicKey, from: shop.account, asset, amount: 5000n, sale: number, till: till.publicKey };
  await send([{ type: 'Card', value: { type: 'Issue', ...sale } }], [till]);
  return { shop, asset, card };
}

async function pay(shop: Holder, card: sdk.Signer, amount: bigint): Promise<string> {
  const code = (await sdk.generateSigner()).publicKey;
  const purchase = { card: card.publicKey, code, by: shop.account, amount, spend: amount, sale: '' };
  await send([{ type: 'Card', value: { type: 'Pay', ...purchase } }], [shop.signer, card]);
  return code;
}

browserTest('a lost card is replaced once, moves into a wallet, and gets its refund there', async ({ open }) => {
  const [{ shop, asset, card }, customer] = await Promise.all([soldCard(), newAccount()]);
  const purchase = await pay(shop, card, 2000n);
  const desk = await open('merchant#/cards', { identity: shop });
  const { page } = desk;
  const sent: string[] = [];
  page.on('request', (request) => sent.push(request.url() + (request.postData() ?? '')));
  await shows(page, 'Book card · €50.00', 'Front counter · Sale S-1', '€30.00 left');
  await page.getByRole('link', { name: /Book card/ }).click();
  await press(page, 'Replace');
  const restore = await desk.loseAnswers(SUBMISSIONS);
  await Promise.all([page.waitForRequest(SUBMISSIONS), press(page, 'Replace')]);
  await page.reload();
  await restore();
  await shows(page, 'Print the new card now', '€30.00');
  await review(page, 'desk-card-new');
  const code = await page.locator('.paper-card .mono').innerText();
  const link = await readQr(page.locator('.paper-card svg'));
  await press(page, 'Handed over');
  await page.locator('.paper-card').waitFor({ state: 'detached' });

  const { page: phone } = await open(`gift#${sdk.toHex(card.seed)}`, { identity: customer });
  await shows(phone, 'The shop has replaced this card');
  await phone.goto(link.replace(/\?.*/, ''));
  await phone.locator('textarea').fill(code.toLowerCase().replace(/0/g, 'o'));
  await press(phone, 'Open the gift');
  await shows(phone, '€30', 'Show the paper card at the till');
  assert.equal(new URL(phone.url()).hash, new URL(link).hash);
  await review(phone, 'gift-card');
  await press(phone, 'Move to my wallet');
  await shows(phone, 'It is in your wallet');
  await send([{ type: 'Card', value: { type: 'Refund', code: purchase, amount: 500n, paid: 2000n } }], [shop.signer]);
  assert.equal(await balanceOf(customer.account, asset), 3500n);
  await phone.goto(link.replace(/gift\?.*/, 'wallet#/activity'));
  await shows(phone, 'Refund to gift card');

  await press(page, 'Back');
  await shows(page, 'In a wallet', 'Replaced');
  await review(page, 'desk-cards');
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Export CSV')]);
  const rows = (await readFile(await file.path(), 'utf8')).replace(/"/g, '').trim().split('\n');
  assert.deepEqual(
    rows.slice(1).map((row) => row.split(',').slice(2, 9).join()),
    ['S-1,Front counter,,,30.00,EUR,In a wallet', 'S-1,Front counter,50.00,,30.00,EUR,Replaced'],
  );
  await fill(page, 'Sale number or card code', code);
  await press(page, 'Find');
  await page.getByText('Replaced', { exact: true }).waitFor({ state: 'detached' });
  await page.getByRole('link', { name: /Book card/ }).click();
  await shows(page, 'you can neither cancel nor replace it');
  assert.equal(await button(page, 'Replace').count(), 0);
  assert.ok(!sent.some((text) => text.includes(code) || text.includes(link.slice(-64))));
});

browserTest('a payment that only shares a number without a tag gets no refund of the card', async ({ open }) => {
  const [{ shop }, stranger] = await Promise.all([soldCard(), newAccount({ funds: 5000n })]);
  const price = { from: stranger.account, to: shop.account, asset: 'EUR', amount: 5000n, endToEndId: 'S-1' };
  await send([sdk.transfer(price)], [stranger.signer]);
  const { page } = await open('merchant#/cards', { identity: shop });
  await page.getByRole('link', { name: /Sale S-1/ }).click();
  await press(page, 'Cancel and refund');
  await shows(page, 'No payment was found', 'Cancel without a refund', /^(?!.*Refund to the wallet)/);
});

browserTest('a card is refunded only for the balance that it still has', async ({ open }) => {
  const number = 'S-1~9F3A-K7M2QX';
  const [{ shop, asset, card }, buyer] = await Promise.all([soldCard(number), newAccount({ funds: 5000n })]);
  const price = { from: buyer.account, to: shop.account, asset: 'EUR', amount: 5000n, endToEndId: number };
  await send([sdk.transfer(price)], [buyer.signer]);
  await newGift(shop, { asset, amount: 700n, note: 'OLD-7 · 2026-12-01 10:00 UTC' });
  const { page } = await open('merchant#/cards', { identity: shop });
  await page.getByRole('link', { name: /Sale S-1/ }).click();
  await press(page, 'Cancel and refund');
  await shows(page, '€50.00', 'Refund to the wallet that bought it');
  await review(page, 'desk-card-refund');
  await pay(shop, card, 1200n);
  await press(page, 'Cancel and refund');
  await shows(page, 'has changed');
  assert.equal(await balanceOf(buyer.account), 0n);
  await page.keyboard.press('Escape');
  await shows(page, 'Balance €38.00');
  await press(page, 'Cancel and refund');
  await shows(page, '€38.00', 'Refund to the wallet that bought it');
  await press(page, 'Cancel and refund');
  await shows(page, '€38.00 went back', 'Cancelled');
  assert.equal(await balanceOf(buyer.account), 3800n);

  // A till of release 0.3.0 sold this one as a link.
  await press(page, 'Back');
  await page.getByRole('link', { name: /Sale OLD-7 · Link/ }).click();
  await press(page, 'Replace');
  await shows(page, 'The old card stops working');
  await press(page, 'Replace');
  await shows(page, 'Print the new card now');
  await press(page, 'Cancel and refund');
  await shows(page, 'Pay the customer yourself');
  await press(page, 'Cancel and refund');
  await shows(page, 'Pay the customer €7.00');
  assert.equal(await balanceOf(shop.account, asset), 100_000n - 1200n);
});

test('a list of several pages has each card once, newest first, and then the links', async () => {
  const { shop, asset, card: oldest } = await soldCard();
  const link = await newGift(shop, { asset, amount: 1n });
  for (let batch = 0; batch < 9; batch++) {
    const cards = await Promise.all(Array.from({ length: 60 }, () => sdk.generateSigner()));
    const issue = ({ publicKey: card }: sdk.Signer): sdk.Instruction => ({
      type: 'Card',
      value: { type: 'Issue', card, from: shop.account, asset, amount: 1n, sale: '' },
    });
    await send(cards.map(issue), [shop.signer]);
  }
  const query = { account: shop.account };
  assert.ok((await api.get('/v1/cards', { query })).next);
  const keys: string[] = [];
  for await (const { card } of api.list('/v1/cards', 'cards', { query })) keys.push(card);
  assert.deepEqual([keys.length, new Set(keys).size, ...keys.slice(-2)], [542, 542, oldest.publicKey, link.key]);
});
