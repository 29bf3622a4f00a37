// One payment with vouchers, gift cards and money: of a checkout, and with one code at the till.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { type PaymentCode, payWithCode, voucherSeedsOf } from '../app/shared/payment-code.ts';
import { api, balanceOf, browserTest, eventually, type Holder, network } from './harness/index.ts';
import { newAccount, newMerchant, newVoucher, send, transfer } from './harness/index.ts';
import { button, changeLimit, check, closeResult, follow, inMilliseconds, press, see } from './wallet-steps.ts';
import { shownCode, visit } from './wallet-steps.ts';

const { currency: asset } = network;

/** A shop, and its customer with money, two vouchers of 5.00 and a gift card. */
async function parties(funds: bigint, onCard: bigint) {
  const [shop, customer] = await Promise.all([newMerchant({ label: 'Lotus Café' }), newAccount({ funds })]);
  const [card, voucher] = await Promise.all([
    newVoucher(shop, { name: 'Birthday card', storedBalance: true }),
    newVoucher(shop, { name: 'Coffee <b>voucher' }),
  ]);
  await Promise.all([transfer(shop, customer.account, card, onCard), transfer(shop, customer.account, voucher, 2n)]);
  const holds = () => Promise.all([asset, card, voucher].map((each) => balanceOf(customer.account, each)));
  return { shop, customer, card, voucher, holds };
}

interface Order {
  amount: bigint;
  reference: string;
  from?: string;
}

/** Without a type, it is a plain request. */
async function newRequest(shop: Holder, type: 'WithVouchers' | undefined, order: Order): Promise<string> {
  const instructions: sdk.Instruction[] = [
    { type: 'RequestCreate', to: shop.account, asset, times: 1, note: '', until: inMilliseconds(600_000), ...order },
  ];
  const offer = { type: 'Offer', payee: shop.account, returnUrl: '' } as const;
  if (type) instructions.push({ type: 'Checkout', value: { ...offer, kind: { type } } });
  return sdk.paymentId((await send(instructions, [shop.signer])).id, 0);
}

const box = (page: Page, name: RegExp) => page.getByRole('checkbox', { name });
const dialog = (page: Page, name: string, hasText: RegExp) => page.getByRole('dialog', { name }).filter({ hasText });

browserTest('a gift card and vouchers pay a checkout, alone or with money', async ({ open }) => {
  const { shop, customer, holds } = await parties(1000n, 10_000n);
  const cake = await newRequest(shop, 'WithVouchers', { amount: 4800n, reference: 'CAKE-1' });
  const device = await open(`checkout#pay=${cake}`, { identity: customer });
  const { page } = device;
  await see(page, 'You can also pay with vouchers');
  const { banks } = await api.get('/v1/banks');
  await see(page, `Bank${banks.find(({ institution }) => institution === network.institution)?.name}`);
  await follow(page, 'Open my wallet');
  // The customer has too little money, and the card loses nothing.
  await see(page, /Birthday card”€48\.00Money€0\.00/);
  await box(page, /Birthday card/).uncheck();
  await see(page, 'You do not have enough');
  assert.ok(await button(page, 'Pay').isDisabled());
  await box(page, /Birthday card/).check();
  await press(page, 'Pay');
  const undo = await device.loseAnswers(/\/v1\/transactions/);
  await press(page, 'Pay now');
  await eventually(async () => assert.deepEqual(await holds(), [1000n, 5200n, 2n]));
  await undo();
  await page.reload();
  await dialog(page, 'Paid', /Bill total€48\.00“Birthday card”€48\.00(?!Money)/).waitFor();
  await closeResult(page);
  assert.deepEqual(await holds(), [1000n, 5200n, 2n]);

  const onlyMoney = await newRequest(shop, undefined, { amount: 300n, reference: 'TEA-1' });
  await visit(page, `#pay=${onlyMoney}`);
  await see(page, 'accepts only money');
  assert.equal(await page.getByRole('checkbox').count(), 0);

  const small = await newRequest(shop, 'WithVouchers', { amount: 300n, reference: 'TEA-2' });
  await visit(page, `#pay=${small}`);
  await box(page, /Coffee/).check();
  await see(page, 'cannot be used together');
  assert.ok(await button(page, 'Pay').isDisabled());
  await box(page, /Birthday card/).uncheck();
  await see(page, 'you get no change');

  const party = await newRequest(shop, 'WithVouchers', { amount: 7000n, reference: 'PARTY-1' });
  await visit(page, `#pay=${party}`);
  await see(page, /Birthday card”€52\.00Money€18\.00/);
  await box(page, /Coffee/).check();
  await box(page, /Coffee.*\(2\)/).check();
  const parts = /(“Coffee <b>voucher”€5\.00){2}“Birthday card”€52\.00Money€8\.00/;
  await see(page, parts);
  await check(page, 'request-vouchers');
  await press(page, 'Pay');
  await dialog(page, 'Confirm the payment', parts).waitFor();
  await check(page, 'request-vouchers-confirm');
  await press(page, 'Pay now');
  await dialog(page, 'Paid', parts).waitFor();
  await check(page, 'request-vouchers-paid');
  await closeResult(page);
  assert.deepEqual([await holds(), await balanceOf(shop.account)], [[200n, 0n, 0n], 800n]);
  await visit(page, `#pay=${party}`);
  await see(page, parts);

  await visit(page, '#/activity');
  const rows = page.getByRole('button', { name: /Lotus Café.*Birthday card/ });
  const sale = rows.filter({ hasText: '−€70.00' });
  await sale.waitFor();
  await check(page, 'activity-parts');
  assert.equal(await page.getByRole('button', { name: /^(Payment|Voucher redeemed)/ }).count(), 2);
  await sale.click();
  await dialog(page, 'Payment', parts).filter({ hasText: 'Bill total€70.00' }).waitFor();
  await check(page, 'activity-receipt');
});

/** What a till sends: the redemption of the code's first voucher, and the rest in money. */
async function take(shop: Holder, code: PaymentCode, spend: bigint, amount: bigint, sale = ''): Promise<void> {
  const first = await sdk.signerFromSeed(voucherSeedsOf(code)[0] ?? assert.fail());
  const accept: sdk.Instruction = { type: 'VoucherAccept', code: first.publicKey, by: shop.account, spend, sale };
  if (amount === 0n) return void (await send([accept], [shop.signer, first]));
  const pay = payWithCode(code, { to: shop.account, asset, amount });
  await send([accept, pay], [shop.signer, first, await sdk.signerFromSeed(code.seed)]);
}

async function isRevoked({ account, key }: PaymentCode): Promise<boolean> {
  const { keys } = await api.get('/v1/restricted-keys', { query: { owner: account } });
  return keys.every((each) => each.key !== key);
}

browserTest('one code carries vouchers and money, and what the till leaves comes back', async ({ open }) => {
  const { shop, customer, card, voucher, holds } = await parties(9000n, 3000n);
  const { page } = await open(`wallet#/card/${voucher}`, { identity: customer });
  await press(page, 'Use at the till');
  const replaced = await shownCode(page);
  await check(page, 'payment-code-vouchers');
  await box(page, /Birthday card/).check();
  await see(page, /With Coffee <b>voucher ×\s1 \+ Birthday card €30\.00/);
  const cancelled = await shownCode(page);
  assert.ok(await isRevoked(replaced));
  await check(page, 'payment-code-with-vouchers');
  assert.deepEqual(await holds(), [9000n, 0n, 1n]);
  await visit(page, `#/card/${card}`);
  await press(page, 'Show the code again');
  await press(page, 'Cancel the code');
  await see(page, 'Cards and vouchers');
  assert.deepEqual([await holds(), await isRevoked(cancelled)], [[9000n, 3000n, 2n], true]);

  await visit(page, `#/payment-code-with/${voucher},${card}`);
  await take(shop, await shownCode(page), 1200n, 700n);
  await dialog(page, 'Paid', /€12\.00“Coffee <b>voucher”€5\.00Money€7\.00/).waitFor();
  await eventually(async () => assert.deepEqual(await holds(), [8300n, 3000n, 1n]));
  await closeResult(page);

  // A till can redeem the voucher first, and take the rest afterwards. It is still one sale.
  const other = await parties(1000n, 100n);
  const { page: phone } = await open(`wallet#/payment-code-with/${other.voucher}`, { identity: other.customer });
  const inSteps = await shownCode(phone);
  await take(other.shop, inSteps, 1280n, 0n, 'T-7');
  await see(phone, 'The shop has redeemed');
  const rest = payWithCode(inSteps, { to: other.shop.account, asset, amount: 780n, remittance: 'T-7' });
  await send([rest], [await sdk.signerFromSeed(inSteps.seed)]);
  const receipt = /Bill total€12\.80“Coffee <b>voucher”€5\.00Money€7\.80ShopLotus Café.*SaleT-7/;
  await dialog(phone, 'Paid', receipt).waitFor();
  await closeResult(phone);
  await press(phone, 'Activity');
  await phone.getByRole('button', { name: /Lotus Café · T-7.*−€12\.80/ }).click();
  await dialog(phone, 'Payment', receipt).waitFor();

  await visit(page, `#/payment-code-with/${card},${voucher}`);
  const unused = await shownCode(page);
  await take(shop, unused, 1000n, 0n);
  await dialog(page, 'Paid', /€10\.00“Birthday card”€10\.00ShopLotus Café/).waitFor();
  await eventually(async () => assert.deepEqual([await holds(), await isRevoked(unused)], [[8300n, 2000n, 1n], true]));
  await closeResult(page);

  // A code that has ended elsewhere is renewed with its vouchers.
  await visit(page, `#/payment-code-with/${voucher},${card}`);
  const ended = await shownCode(page);
  await send([sdk.revokeRestrictedKey({ owner: customer.account, key: ended.key })], [customer.signer]);
  await press(page, 'Show a new code');
  await changeLimit(page, '10.00');
  const code = await shownCode(page);
  assert.deepEqual(await holds(), [8300n, 0n, 0n]);

  await newRequest(shop, 'WithVouchers', { amount: 6000n, reference: code.reference, from: customer.account });
  const parts = /“Coffee <b>voucher”€5\.00“Birthday card”€20\.00Money€35\.00/;
  await see(page, parts);
  await check(page, 'payment-code-charge-vouchers');
  for (const name of ['Continue', 'Pay now']) await press(page, name);
  await dialog(page, 'Paid', parts).waitFor();
  assert.deepEqual([await holds(), await isRevoked(code)], [[4800n, 0n, 0n], true]);
});

browserTest('a charge in money alone gives the code’s vouchers back', async ({ open }) => {
  const { shop, customer, card, holds } = await parties(9000n, 3000n);
  const { page } = await open(`wallet#/payment-code-with/${card}`, { identity: customer });
  const code = await shownCode(page);
  await newRequest(shop, undefined, { amount: 6000n, reference: code.reference, from: customer.account });
  await see(page, 'accepts only money');
  for (const name of ['Continue', 'Pay now']) await press(page, name);
  await dialog(page, 'Paid', /€60\.00/).waitFor();
  assert.deepEqual([await holds(), await isRevoked(code)], [[3000n, 3000n, 2n], true]);
});
