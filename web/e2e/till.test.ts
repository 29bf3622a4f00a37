import assert from 'node:assert/strict';
import { generateSigner, revokeRestrictedKey, toHex } from '@syndic/sdk';
import { decode } from 'emvqr';
import crc from 'emvqr/emvqr/crc.js';
import type { Page } from 'playwright-core';
import { readPaymentCode } from '../app/shared/emv.ts';
import { newShortCode } from '../app/shared/redemption-code.ts';
import {
  api,
  balanceOf,
  browserTest,
  eventually,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  operator,
  present,
  readQr,
  send,
  transfer,
} from './harness/index.ts';
import {
  button,
  enterCode,
  enterTotal,
  fill,
  newTillKey,
  openTill,
  press,
  review,
  shows,
  storedKeys,
  SUBMISSIONS,
} from './shop-steps.ts';

// EMVCo writes the CRC with four digits. `emvqr` compares it with two if it is below 0x0100, as one in 256 is.
const { computeCRC } = crc;
crc.computeCRC = (text) => computeCRC(text).padStart(4, '0');

/** A shop with one campaign, and a customer who holds some of its vouchers. */
async function shopWithCustomer(voucher: Parameters<typeof newVoucher>[1] = {}, label?: string) {
  const [shop, customer] = await Promise.all([newMerchant({ label }), newAccount({ funds: 10_000n })]);
  const asset = await newVoucher(shop, voucher);
  await transfer(shop, customer.account, asset, 5n);
  return { shop, customer, asset };
}

const redeemedOf = async (asset: string): Promise<string> =>
  (await api.get('/v1/vouchers/{asset}', { path: { asset } })).redeemed;

async function dialogColour(page: Page): Promise<'red' | 'green'> {
  const colour = await page.locator('dialog[open]').evaluate((dialog) => getComputedStyle(dialog).backgroundColor);
  const [red = 0, green = 0] = colour.match(/\d+/g)?.map(Number) ?? [];
  assert.ok(Math.abs(red - green) > 80, `${colour} is neither red nor green`);
  return red > green ? 'red' : 'green';
}

browserTest(
  "redeems the shop's own vouchers, takes the rest by QR code, and returns at another till",
  async ({ open }) => {
    const { shop, customer, asset } = await shopWithCustomer({ spendMin: 1000n });
    const card = await newVoucher(shop, { name: 'Birthday card', storedBalance: true });
    await transfer(shop, customer.account, card, 300n);
    const [coffee, balance, till, other] = await Promise.all([
      present(customer, asset),
      present(customer, card, 300n),
      openTill(open, shop, { legacyBrowser: true }),
      openTill(open, shop),
    ]);
    const { page } = till;
    assert.ok(!page.url().includes('pair='));
    await review(page, 'till-bill');

    // The camera works without BarcodeDetector.
    for (const key of ['Decimal point', 'Delete the last digit', '2', '0', 'Decimal point', '0', '0', '7'])
      await press(page, key);
    assert.equal(await page.locator('[name=total]').inputValue(), '20.00');
    await press(page, 'Continue');
    await till.showToCamera(coffee.hex);
    await press(page, 'Scan with camera');
    await shows(page, 'Accepted', '−€5.00', 'Still due €15.00');
    assert.equal(await dialogColour(page), 'green');
    await press(page, 'Add another voucher');
    await enterCode(page, coffee.shortCode);
    await shows(page, 'Refused', 'already on this bill');
    await press(page, 'Back to the sale');
    await review(page, 'till-bill-started');
    await enterCode(page, balance.shortCode.toLowerCase().replaceAll('-', ' '));
    await shows(page, 'Accepted', 'Coffee voucher −€5.00', 'Birthday card −€3.00', 'Still due €12.00');
    await review(page, 'till-accepted');
    const sale = await page.locator('.sale-number').innerText();

    await press(page, 'Charge €12.00 by QR code');
    await shows(page, 'Waiting for the payment');
    await review(page, 'till-payment-code');
    await page.reload();
    const payload = await readQr(page.getByRole('img', { name: 'Payment QR code' }));
    assert.equal(decode(payload)['54']?.data, '12.00');
    const request = readPaymentCode(payload, { chain: network.chain })?.request ?? assert.fail('no request');
    await send([{ type: 'RequestPay', request, by: customer.account, amount: 1200n }], [customer.signer]);
    await shows(page, 'Paid €20.00', 'Bill total €20.00', 'Wallet €12.00', customer.account);
    await review(page, 'till-paid');
    assert.equal(await balanceOf(shop.account), 1200n);
    await press(page, 'Next sale');

    // A keyboard scanner types into whichever field has the focus.
    await other.page.locator('[name=total]').focus();
    await other.page.keyboard.insertText(`15${coffee.hex}`);
    await other.page.keyboard.press('Enter');
    await shows(
      other.page,
      'Refused',
      'Already used',
      'Redeemed at Corner Café',
      /When .*\d\d:\d\d/,
      sale,
      'Still due €15.00',
    );
    assert.equal(await dialogColour(other.page), 'red');
    await review(other.page, 'till-reused');
    await press(other.page, 'Start a new sale');

    await press(other.page, 'Returns');
    await fill(other.page, 'Sale number', 'x'.repeat(50));
    await press(other.page, 'Find the sale');
    await shows(other.page, 'No sale has this number');
    await fill(other.page, 'Sale number', ` ${sale.toLowerCase()} `);
    await press(other.page, 'Find the sale');
    await shows(other.page, 'Birthday card', 'Wallet', 'may not refund wallet payments');
    await review(other.page, 'till-return');
    await other.page.getByRole('listitem').filter({ hasText: 'Coffee voucher' }).getByRole('button').click();
    await review(other.page, 'till-return-confirmation');
    await press(page, 'Today');
    await press(page, /Coffee voucher €5.00 Birthday card €3.00 Wallet €12.00/);
    await page
      .getByRole('listitem')
      .filter({ hasText: 'Coffee voucher' })
      .getByRole('button', { name: 'Return', exact: true })
      .click();
    await button(other.page, 'Confirm the return').dblclick();
    await shows(other.page, 'Return complete', '€5.00');
    await review(other.page, 'till-returned');
    await press(page, 'Confirm the return');
    await shows(page, 'Already returned', 'Do not refund');
    await review(page, 'till-already-returned');
    assert.equal(await dialogColour(page), 'red');
    await press(page, 'Done');
    assert.equal(await balanceOf(customer.account, asset), 5n);

    await press(page, 'Today');
    await shows(page, 'Paid by gift card €3.00 1 payment', 'Wallet payments €12.00 1 payment');
    await shows(page, 'Voucher discounts €5.00 1 voucher', 'Vouchers returned €5.00 1 voucher');
    await shows(page, 'Bills before discounts €20.00 1 sale', '€5.00 refunded');
    assert.equal(await page.getByRole('listitem').count(), 1);
    await review(page, 'till-today');
  },
);

browserTest('a lost answer and a reload lose nothing and redeem nothing twice', async ({ open }) => {
  const [mall, shop, customer] = await Promise.all([
    newMerchant({ label: 'Central Mall', funds: 5000n }),
    newAccount(),
    newAccount(),
  ]);
  const asset = await newVoucher(mall, { shops: [mall, shop] });
  await transfer(mall, customer.account, asset, 2n);
  const [code, till] = await Promise.all([present(customer, asset), openTill(open, shop)]);
  const { page } = till;
  const restore = await till.loseAnswers(SUBMISSIONS);
  await page.route(/\/v1\/transactions\//, (route) => route.abort());
  await enterCode(page, code.shortCode, '8');
  await eventually(async () => assert.equal(await redeemedOf(asset), '1'));
  await shows(page, 'Checking the voucher', 'Do not give the discount yet');
  await review(page, 'till-checking');
  await page.reload();
  await restore();
  await shows(page, 'Accepted', 'Still due €3.00');
  await page.reload();
  await shows(page, 'Accepted', 'Still due €3.00', 'Central Mall reimburses');
  assert.equal(await balanceOf(shop.account), 500n);

  // The Enter of a scan does not press a button of the result, and the scan is not added to this sale unasked.
  await button(page, 'Paid in cash').focus();
  await page.keyboard.type(code.hex);
  await page.keyboard.press('Enter');
  await eventually(async () => assert.equal(await page.locator('[name=code]').inputValue(), code.hex));
  await press(page, 'Charge €3.00 by QR code');
  await press(page, 'Cancel the payment code');
  await shows(page, 'Paid in cash');
  assert.deepEqual((await api.get('/v1/requests', { query: { account: shop.account } })).requests, []);
});

browserTest('explains each refusal in Chinese, and keeps marked-up names as text', async ({ open }) => {
  const name = '<b>满减券</b> قسيمة WWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWWW';
  const [{ shop, customer, asset }, mall] = await Promise.all([
    shopWithCustomer({ name, spendMin: 3000n }, '街角咖啡'),
    newMerchant({ label: '中央商场' }),
  ]);
  const codeOf = async (shops: string[]) => {
    const voucher = await newVoucher(mall, { shops });
    await transfer(mall, customer.account, voucher, 1n);
    return present(customer, voucher);
  };
  const [own, elsewhere, unfunded, { page }] = await Promise.all([
    present(customer, asset),
    codeOf([mall.account]),
    codeOf([shop.account]),
    openTill(open, shop, { language: 'zh' }),
  ]);
  await enterTotal(page, '1,000');
  await shows(page, '请输入优惠前的消费金额');
  await enterCode(
    page,
    own.shortCode.replace(/^./, (first) => (first === 'A' ? 'B' : 'A')),
    '２０',
  );
  await shows(page, '券码输入有误');
  const refusals: [string, string][] = [
    [newShortCode(), '券码不存在'],
    [elsewhere.shortCode, '适用门店 中央商场'],
    [unfunded.shortCode, '发券商家余额不足'],
    [own.shortCode, '还差 €10.00'],
  ];
  for (const [code, reason] of refusals) {
    await enterCode(page, code);
    await shows(page, '核销失败', reason);
    if (code === own.shortCode) await review(page, 'till-refused');
    await press(page, '返回本单');
  }
  for (const name of ['修改金额', '修改']) await press(page, name);
  await fill(page, '自有单号', '小票/17');
  await review(page, 'till-sale-number');
  await enterCode(page, own.shortCode, '30');
  await shows(page, '核销成功', name, '还需支付 €25.00');
  await press(page, '现金收款');
  await shows(page, '收款成功 €30.00', '现金 €25.00');
  await press(page, '小票');
  await shows(page, name.slice(0, 20), '现金 €25.00');
  await review(page, 'till-receipt-long-name');
  await press(page, '关闭');
  await press(page, '下一单');
  await press(page, '修改');
  await fill(page, '自有单号', '小票/17');
  await enterCode(page, unfunded.shortCode, '30');
  // The number can be used again, so only the voucher is refused.
  await shows(page, '核销失败', '发券商家余额不足');
  await press(page, '返回本单');
  await press(page, '收银台信息');
  await review(page, 'till-about');
  await press(page, '关闭');
  await press(page, '今日');
  await press(page, /小票\/17/);
  await shows(page, /单号 小票\/17~[0-9A-F]{4}-/, name);
});

browserTest("takes a payment in the shop's points, and starts the next sale in its currency", async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 100n })]);
  const asset = `${shop.prefix}P`;
  // The shop holds no money yet, and this unused currency comes first in the catalogue.
  const unit = { asset: `AA${shop.prefix}`, issuer: network.institution, decimals: 2, name: 'Unit' };
  await send([{ type: 'AssetCreate', ...unit, kind: 'Currency', powers: { freeze: 'Never' } }], [await operator()]);
  await send(
    [
      {
        type: 'AssetCreate',
        asset,
        issuer: network.institution,
        kind: 'Points',
        decimals: 0,
        name: 'Beans',
        powers: { freeze: 'Never' },
      },
      { type: 'AssetMint', asset, to: customer.account, amount: 100n },
    ],
    [shop.signer],
  );
  const { page } = await openTill(open, shop, { desktop: true });
  await press(page, 'Edit');
  await page.getByLabel('Currency or points').selectOption(asset);
  await enterTotal(page, '60');
  await press(page, 'Charge 60 “Beans” by QR code');
  await shows(page, 'Waiting for the payment');
  const { requests } = await api.get('/v1/requests', { query: { account: shop.account } });
  await send(
    [{ type: 'RequestPay', request: requests[0]?.request ?? '', by: customer.account, amount: 60n }],
    [customer.signer],
  );
  await shows(page, 'Paid 60 “Beans”');
  await press(page, 'Next sale');
  await shows(page, `Bill total ${network.currency}`);
});

browserTest('says when a pairing link is damaged, and when its key was revoked or has expired', async ({ open }) => {
  const { shop, customer, asset } = await shopWithCustomer();
  const [first, second, code, till] = await Promise.all([
    newTillKey(shop),
    newTillKey(shop, { permissions: ['Read', 'Redeem'] }),
    present(customer, asset),
    open('cashier'),
  ]);
  const { page } = till;
  await shows(page, 'Pair this till');
  await review(page, 'till-unpaired');
  const faulty: [string, string][] = [
    [first.link.slice(0, -3), 'incomplete or was changed'],
    [`cashier#pair=${shop.account}.${toHex(shop.seed)}`, 'not a till key'],
  ];
  for (const [link, fault] of faulty) {
    await fill(page, 'Pairing link', link);
    await press(page, 'Pair');
    await shows(page, fault);
    await press(page, 'Back');
  }
  await till.showToCamera(`${first.link.toUpperCase()}?from=chat。`);
  await press(page, 'Scan the pairing code');
  await shows(page, 'Corner Café', 'Front counter');

  await page.evaluate((link) => void (location.hash = link.slice(link.indexOf('#'))), second.link);
  await shows(page, 'Change this till’s pairing?');
  await review(page, 'till-change-pairing');
  await press(page, 'Change the pairing');
  await shows(page, 'Bill total');
  assert.equal(await button(page, 'Charge by QR code').count(), 0);

  await send([revokeRestrictedKey({ owner: shop.account, key: second.key.publicKey })], [shop.signer]);
  await enterCode(page, code.shortCode, '10');
  await shows(page, 'This till was revoked');
  await review(page, 'till-revoked');
  assert.equal(await redeemedOf(asset), '0');

  // The till must see the key's expiry while the key still works, which takes longer on a busy machine.
  await fill(page, 'Pairing link', first.link);
  await press(page, 'Pair');
  await press(page, 'Change the pairing');
  await press(page, 'Start a new sale');
  for (let lifetime = 1500; ; lifetime *= 2) {
    const until = Date.now() + lifetime;
    await newTillKey(shop, { until, key: first.key }).catch(() => undefined);
    await page.reload();
    await shows(page, /expires on|expired on|was revoked|Bill total/);
    if ((await page.getByText('expires on').count()) > 0) break;
  }
  await eventually(async () => {
    await page.reload();
    await shows(page, /expire[sd] on/);
    assert.equal(await page.getByText('key expired on').count(), 1);
  });
});

browserTest("replaces the shop's spending key that an earlier till stored", async ({ open }) => {
  const [shop, earlier] = await Promise.all([newAccount({ label: 'Corner Café' }), generateSigner()]);
  const { page } = await open('cashier', {
    identity: shop,
    prefix: true,
    localStorage: { 'syndic.key.cashier.1700000000000': toHex(earlier.seed) },
  });
  await shows(page, 'holds a key that can spend');
  await review(page, 'till-spending-key');
  await press(page, 'Replace it with a till key');
  await shows(page, 'Bill total');
  const { keys } = await api.get('/v1/restricted-keys', { query: { owner: shop.account } });
  assert.deepEqual(
    keys.map(({ terms }) => terms.permissions),
    [['read', 'request', 'redeem', 'reverse']],
  );
  const stored = await storedKeys(page);
  assert.ok(stored.includes(keys[0]?.key ?? 'no key'));
  for (const { publicKey, seed } of [shop.signer, earlier])
    assert.ok(!stored.includes(publicKey) && !stored.includes(toHex(seed)));
});
