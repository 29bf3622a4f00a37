// Vouchers and money with one code, and the takings that the till gets from the shop's report.
import assert from 'node:assert/strict';
import { type Api, generateSigner, type Instruction, transfer as pay } from '@syndic/sdk';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  type Holder,
  network,
  newMerchant,
  newVoucher,
  present,
  send,
  transfer,
} from './harness/index.ts';
import { enterCode, fill, press, review, shows, SUBMISSIONS } from './shop-steps.ts';
import { addTill, codeWith, count, findSale, paymentCodes, saleNumber, setUp } from './till-steps.ts';

/** The customer has two discounts of 5.00 EUR, and 20.00 EUR on a gift card. */
async function withVouchers() {
  const parties = await setUp();
  const { shop, customer, card } = parties;
  const discount = await newVoucher(shop, { terms: { group: 'coffee' } });
  await Promise.all([transfer(shop, customer.account, discount, 2n), transfer(shop, customer.account, card, 2000n)]);
  const holdings = () =>
    Promise.all([network.currency, discount, card].map((asset) => balanceOf(customer.account, asset)));
  return { ...parties, discount, holdings };
}

browserTest('one code pays with a discount, a gift card and money, once', async ({ open }) => {
  const { customer, card, discount, link, holdings } = await withVouchers();
  const { page, loseAnswers } = await open(link);
  const code = await codeWith(customer, [
    [card, 2000n],
    [discount, 1n],
  ]);
  const restore = await loseAnswers(SUBMISSIONS);
  await enterCode(page, code.text, '40');
  await eventually(async () => assert.deepEqual(await holdings(), [8500n, 1n, 0n]));
  await page.reload();
  await restore();
  await shows(page, 'Paid €40.00', 'Bill total €40.00 “Coffee voucher” €5.00 “Birthday card” €20.00 Wallet €15.00');
  await review(page, 'till-one-code');
  for (const name of ['Void sale', 'Void the sale', 'Done']) await press(page, name);
  assert.deepEqual(await holdings(), [10_000n, 2n, 2000n]);

  // The gift card pays everything, so the code's own key is not used.
  const whole = await codeWith(customer, [[card, 2000n]]);
  await enterCode(page, whole.text, '12');
  await shows(page, 'Paid €12.00', /^(?!.*Wallet)/);
  await press(page, 'Next sale');
  await enterCode(page, whole.text, '12');
  await shows(page, 'already used');
  assert.deepEqual(await holdings(), [10_000n, 2n, 800n]);
});

browserTest('a code’s unusable voucher is left out, and a declined code redeems nothing', async ({ open }) => {
  const { shop, customer, card, discount, link, holdings } = await withVouchers();
  const mall = await newMerchant();
  const [foreign, unfunded] = await Promise.all([
    newVoucher(mall, { name: 'Mall voucher' }),
    newVoucher(mall, { name: 'Mall card', storedBalance: true, shops: [mall, shop] }),
  ]);
  await Promise.all([transfer(mall, customer.account, foreign, 1n), transfer(mall, customer.account, unfunded, 500n)]);
  const { page } = await open(link);
  const first = await codeWith(customer, [
    [foreign, 1n],
    [card, 300n],
  ]);
  await enterCode(page, first.text, '10');
  await shows(page, 'Mall voucher Not valid in this shop', 'Birthday card −€3.00');
  await review(page, 'till-left-out');
  assert.equal(await balanceOf(shop.account), 0n);
  await press(page, 'Take €7.00 without it');
  await shows(page, 'Paid €10.00');
  await press(page, 'Next sale');

  // Only the ledger knows that the mall cannot pay.
  await enterCode(page, (await codeWith(customer, [[unfunded, 500n]])).text, '10');
  await shows(page, 'Mall card', 'account cannot cover this voucher');
  await press(page, 'Take €10.00 without it');
  await shows(page, 'Paid €10.00');
  await press(page, 'Next sale');

  await transfer(customer, mall.account, network.currency, 8200n);
  await enterCode(page, (await codeWith(customer, [[discount, 1n]])).text, '10');
  await shows(page, 'balance is too low', 'Still due €10.00');
  const { redemptions } = await api.get('/v1/redemptions', { query: { account: shop.account, asset: discount } });
  assert.equal(redemptions.length, 0);
  assert.equal((await holdings())[0], 100n);
});

/** Pays the shop's open request as a wallet does. Returns the payment. */
async function payRequest(shop: Holder, customer: Holder, vouchers: string[]): Promise<string> {
  const [open] = (await api.get('/v1/checkouts', { query: { account: shop.account } })).checkouts;
  assert.ok(open?.accepts_vouchers);
  const { request, amount = '0' } = open;
  const query = { account: customer.account, request, vouchers: vouchers.join() };
  const { parts, money, sale } = await api.get('/v1/payment-plan', { query });
  const keys = await Promise.all(parts.map(() => generateSigner()));
  const redemptions = parts.flatMap(({ asset, units }, index): Instruction[] => {
    const [code, until] = [keys[index]?.publicKey ?? '', BigInt(Date.now() + 60_000)];
    return [
      { type: 'VoucherShow', from: customer.account, asset, amount: BigInt(units), code, until },
      { type: 'VoucherAccept', code, by: shop.account, spend: BigInt(amount), sale },
    ];
  });
  const rest: Instruction = { type: 'RequestPay', request, by: customer.account, amount: BigInt(money) };
  await send([...redemptions, rest], [customer.signer, ...keys]);
  return (await api.get('/v1/checkouts/{request}', { path: { request } })).payment ?? '';
}

browserTest('above the code’s limit, the wallet pays with vouchers, and each part goes back', async ({ open }) => {
  const { shop, customer, card, discount, link, holdings } = await withVouchers();
  const [{ page, setOffline }, [first, second]] = await Promise.all([open(link), paymentCodes(customer)]);
  await enterCode(page, first.text, '60');
  await shows(page, 'confirm on their phone', 'vouchers and gift cards can pay a part');
  await payRequest(shop, customer, [card, discount]);
  await shows(page, 'Paid €60.00', '“Coffee voucher” €5.00 “Birthday card” €20.00 Wallet €35.00');
  const number = await saleNumber(page);
  await press(page, 'Next sale');
  const { page: other } = await open((await addTill(shop, undefined, 'Back counter')).link);
  for (const till of [other, page]) {
    await findSale(till, number);
    await shows(till, 'Coffee voucher', 'Birthday card', '€20.00', '€35.00');
  }
  for (const name of ['Void sale', 'Void the sale', 'Done', 'Sale']) await press(page, name);
  assert.deepEqual(await holdings(), [10_000n, 2n, 2000n]);

  // No money moves, and the shop refunds a part before the till has seen the payment.
  await transfer(shop, customer.account, card, 3000n);
  await enterCode(page, second.text, '45');
  await shows(page, 'confirm on their phone');
  await setOffline(true);
  const payment = await payRequest(shop, customer, [card]);
  const { parts } = await api.get('/v1/refund-plan', { query: { account: shop.account, payment } });
  const refund = { type: 'Refund', code: parts[0]?.code ?? '', amount: 500n, paid: 4500n } as const;
  await send([{ type: 'Card', value: refund }], [shop.signer]);
  await setOffline(false);
  await shows(page, 'The bill has changed', 'Birthday card −€40.00', 'Still due €5.00');

  // A bill that has a voucher cannot take more through a request.
  for (const name of ['Void sale', 'Void the sale', 'Done']) await press(page, name);
  await enterCode(page, (await present(customer, discount)).shortCode, '90');
  await press(page, 'Take a payment code');
  await enterCode(page, (await codeWith(customer, [[card, 1000n]])).text);
  await shows(page, 'confirm on their phone €85.00', 'Not redeemed, and not deducted from this amount: Birthday card');
  await review(page, 'till-unredeemed');
});

browserTest('a partner’s gift card and a counter code count, and a gap is not closed silently', async ({ open }) => {
  const [{ shop, customer, link }, mall] = await Promise.all([setUp(), newMerchant({ funds: 10_000n })]);
  const card = await newVoucher(mall, { name: 'Mall card', storedBalance: true, shops: [mall, shop] });
  await transfer(mall, customer.account, card, 6000n);
  const { page, context } = await open(link);
  await enterCode(page, (await codeWith(customer, [[card, 6000n]])).text, '67');
  await shows(page, 'Paid €67.00');
  await press(page, 'Next sale');
  const counter = { from: customer.account, to: shop.account, asset: network.currency, amount: 350n };
  await send([pay({ ...counter, remittance: '<b>Table 4</b>' })], [customer.signer]);
  await shows(page, '€3.50 received by counter code', '<b>Table 4</b>', /^(?!.*€7\.00 received)/);
  await review(page, 'till-arrival');
  await press(page, 'Dismiss');
  await shows(page, /^(?!.*received)/);

  await count(page, '0');
  await shows(page, 'Wallet payments (1) €7.00 Paid by partners (1) €60.00 Net takings €67.00');
  await shows(page, 'Not at a till Wallet payments (1) €3.50');
  await press(page, 'Close');
  await context.route(/\/v1\/shop-report\?/, async (route) => {
    const query = { account: shop.account, ...Object.fromEntries(new URL(route.request().url()).searchParams) };
    const report: Api['ShopReport'] = await api.get('/v1/shop-report', { query });
    await route.fulfill({ json: { ...report, gaps: ['history'] } });
  });
  await press(page, 'Close the day');
  await fill(page, 'Cash counted', '0');
  await press(page, 'Confirm and close');
  await shows(page, 'lacks transactions of the period', 'Tick the box');
  await review(page, 'till-incomplete');
  await page.getByLabel('Close with an incomplete report').check();
  await press(page, 'Confirm and close');
  await shows(page, 'Day closed', 'Incomplete Payments on the ledger may be missing');
  await press(page, 'Close');
  await shows(page, 'Paid by partners €60.00 1 payment');
  await review(page, 'till-today-partner');
  const { closes, gaps } = await api.get('/v1/shop-report', { query: { account: shop.account } });
  assert.deepEqual([closes.length, gaps.includes('unreadable-record')], [1, false]);
});
