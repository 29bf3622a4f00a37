// A customer's points: earning, converting and spending them. Also the name on a shop's counter code.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import { writePaymentCode } from '../app/shared/emv.ts';
import { payWithCode, pointsCodesOf, voucherSeedsOf } from '../app/shared/payment-code.ts';
import { api, balanceOf, browserTest, eventually, network, newAccount, newMerchant } from './harness/index.ts';
import { newVoucher, operator, send, transfer } from './harness/index.ts';
import { check, closeResult, confirm, fill, follow, inMilliseconds, press, see, shownCode } from './wallet-steps.ts';
import { visit } from './wallet-steps.ts';

const { institution: own, otherInstitution: other } = network;

const settlement = (value: sdk.SettlementInstruction): sdk.Instruction => ({ type: 'Settlement', value });
const POWERS = { powers: { freeze: 'Never' } } as const;

async function shopWithPoints(issuer: string, label: string, name: string) {
  const shop = await newMerchant({ institution: issuer, label });
  const asset = `${shop.prefix}P`;
  const grant = { account: shop.account, assetPrefix: shop.prefix, name: label, until: inMilliseconds(3_600_000) };
  await send(
    [
      { type: 'Rights', value: { type: 'Grant', ...grant } },
      { type: 'AssetCreate', asset, issuer, kind: 'Points', decimals: 0, name, ...POWERS },
      { type: 'AssetMint', asset, to: shop.account, amount: 1000n },
    ],
    [await operator(issuer)],
  );
  return { ...shop, asset };
}

browserTest('points are earned, converted at the shown rate, and spent', async ({ open }) => {
  const [cafe, books, customer, ...banks] = await Promise.all([
    shopWithPoints(own, 'Lotus Café', 'Stars'),
    shopWithPoints(other, 'Paper Kite', 'Miles'),
    newAccount({ funds: 1000n }),
    operator(own),
    operator(other),
  ]);
  // A clearing of its own keeps the credit line apart from those of other tests.
  const currency = `${cafe.prefix}C`;
  const pair = { currency, fromAsset: cafe.asset, toAsset: books.asset };
  const tariff = (gives: bigint) => settlement({ type: 'Tariff', ...pair, tariff: { takes: 100n, gives, price: 40n } });
  const award = { from: cafe.account, to: customer.account, asset: cafe.asset, amount: 350n, remittance: 'T-17' };
  await send(
    [
      { type: 'AssetCreate', asset: currency, issuer: own, kind: 'Currency', decimals: 2, name: 'Unit', ...POWERS },
      settlement({ type: 'Open', currency, anchor: inMilliseconds(-60_000), interval: 86_400_000n }),
      ...[cafe, books].map(({ account }) => settlement({ type: 'Join', currency, account })),
    ],
    [...banks, cafe.signer, books.signer],
  );
  await send(
    [
      settlement({ type: 'Limit', currency, by: other, counterparty: own, creditLine: 80n }),
      tariff(50n),
      sdk.transfer({ ...award, order: { run: 'points', id: 'T-17' } }),
    ],
    [...banks, cafe.signer, books.signer],
  );
  const voucher = await newVoucher(books, { name: 'Book token' });
  const offerFor = (asset: string): sdk.Instruction => ({
    type: 'OfferCreate',
    from: books.account,
    give: [{ asset: voucher, amount: 1n }],
    want: [{ asset, amount: 30n }],
    isDivisible: false,
    until: inMilliseconds(600_000),
    note: '',
  });
  await send([offerFor(books.asset), offerFor(network.currency)], [books.signer]);
  const points = () => Promise.all([cafe, books].map(({ asset }) => balanceOf(customer.account, asset)));

  const { page } = await open('wallet#/activity', { identity: customer });
  // A large catalogue lists new points late.
  await page.route(/\/v1\/catalogue\?/, (route) => route.fulfill({ json: { items: [] } }), { times: 1 });
  await page.getByRole('button', { name: /Points earned.*Lotus Café · T-17.*\+350/ }).waitFor();
  await press(page, 'Cards');
  await see(page, '350');
  await check(page, 'home-points');
  await follow(page, /350 Stars Lotus Café/);
  await page.getByRole('heading', { name: 'Lotus Café' }).waitFor();
  await see(page, '100 “Stars” for 50 “Miles” · Paper Kite');
  await check(page, 'points');
  await follow(page, /Convert to Miles/);
  await see(page, /You pay300 “Stars”.*You get150 “Miles”/);
  await check(page, 'convert');
  for (const name of ['Continue', 'Convert now']) await press(page, name);
  await see(page, 'Convert fewer points, or try again later.');
  await closeResult(page, 'Back');
  await fill(page, 'Points to convert', '99');
  await press(page, 'Continue');
  await see(page, 'You need at least 100 “Stars”');
  await fill(page, 'Points to convert', '250');
  await press(page, 'Continue');
  await send([tariff(40n)], banks);
  await press(page, 'Convert now');
  await see(page, 'changed the rate');
  await closeResult(page, 'Back');
  assert.deepEqual(await points(), [350n, 0n]);
  await see(page, /You pay200 “Stars”.*You get80 “Miles”/);
  await press(page, 'Continue');
  await check(page, 'convert-confirm');
  await confirm(page, 'Convert now', 'Converted');
  assert.deepEqual(await points(), [150n, 80n]);

  await see(page, 'No bank converts these points');
  await follow(page, 'Find them in the market');
  const rows = page.getByRole('link', { name: /Book token/ });
  await rows.waitFor();
  assert.match(await rows.innerText(), /30 “Miles”/);
  await check(page, 'market-points');

  await visit(page, `#/points/${cafe.asset}`);
  await press(page, 'Pay at the till');
  const code = await shownCode(page);
  await see(page, 'This code pays only with “Stars”');
  await check(page, 'payment-code-in-points');
  // A till that cannot take these points asks for money, and the limit is not the reason.
  const charge = { to: cafe.account, from: customer.account, asset: network.currency, amount: 450n, times: 1 };
  const terms = { reference: code.reference, note: '', until: inMilliseconds(600_000) };
  const { id } = await send([{ type: 'RequestCreate', ...charge, ...terms }], [cafe.signer]);
  await see(page, 'Your code is for “Stars”, but this bill is not.');
  assert.equal(await page.getByText('above your limit').count(), 0);
  await send([{ type: 'RequestCancel', request: sdk.paymentId(id, 0) }], [cafe.signer]);
  const payment = payWithCode(code, { to: cafe.account, asset: cafe.asset, amount: 20n });
  await send([payment], [await sdk.signerFromSeed(code.seed)]);
  await page.getByRole('dialog', { name: 'Paid' }).getByText('20 “Stars”').waitFor();
  await closeResult(page);
  await press(page, 'Activity');
  await page.getByRole('button', { name: /Points converted.*(\+80 “Miles”.*−200|−200 “Stars”.*\+80)/ }).waitFor();
});

browserTest('points pay part of a bill in two taps, are earned, and name their shop in a gift', async ({ open }) => {
  const [shop, customer] = await Promise.all([
    shopWithPoints(own, 'Lotus Café', 'Stars'),
    newAccount({ funds: 9000n }),
  ]);
  const { currency } = network;
  const voucher = await newVoucher(shop, { name: 'Coffee voucher' });
  const records = await api.get('/v1/shop-points', { query: { account: shop.account } });
  const record = (document: string | undefined, topic: string): sdk.Instruction => ({
    type: 'RecordPut',
    by: shop.account,
    document: { type: 'Blake3', value: sdk.fromHex(document ?? '') },
    topic,
  });
  const rule = record(records.next_record, `earn 1 ${shop.asset} per 100 ${currency} after 3600`);
  await send([rule, record(records.next_value_record, `worth 3 ${shop.asset} 10 ${currency}`)], [shop.signer]);
  await Promise.all([transfer(shop, customer.account, shop.asset, 152n), transfer(shop, customer.account, voucher, 1n)]);
  const holds = () => Promise.all([currency, shop.asset, voucher].map((asset) => balanceOf(customer.account, asset)));
  const keysLeft = async () => {
    const { keys } = await api.get('/v1/restricted-keys', { query: { owner: customer.account } });
    return keys.filter(({ spent_today: spent }) => spent.every(({ amount }) => amount === '0')).length;
  };

  const { page } = await open('wallet', { identity: customer });
  await page.getByRole('link', { name: '152 Stars Lotus Café' }).waitFor();
  assert.deepEqual(await page.locator('.wallet-actions a').allInnerTexts(), ['Scan', 'Pay', 'Send']);
  const card = await page.getByRole('button', { name: 'Coffee voucher' }).boundingBox();
  assert.ok(card && card.y + card.height < 700, 'the first voucher is below the fold');
  await check(page, 'home-full');
  await page.evaluate(() =>
    addEventListener('pointerup', () => (document.body.dataset.taps = `${document.body.dataset.taps ?? ''}x`)),
  );
  await follow(page, /^Pay$/);
  await page.getByRole('checkbox', { name: /Stars 150 points = €5\.00 · Lotus Café/ }).check();
  await see(page, /^With 150 “Stars”/);
  assert.equal(await page.locator('body').getAttribute('data-taps'), 'xx');
  await page.getByRole('checkbox', { name: /Coffee voucher/ }).check();
  await see(page, /^With Coffee voucher ×\s1 \+ 150 “Stars”/);
  await check(page, 'payment-code-points');
  assert.equal(await keysLeft(), 2);

  // What a till sends for a bill of 52.00.
  const code = await shownCode(page);
  const [place = assert.fail(), points = assert.fail()] = [voucherSeedsOf(code)[0], pointsCodesOf(code)[1]];
  const signers = await Promise.all([place, points.seed, code.seed].map((seed) => sdk.signerFromSeed(seed)));
  const sale = { to: shop.account, remittance: 'T-18' };
  await send(
    [
      { type: 'VoucherAccept', code: signers[0]?.publicKey ?? '', by: shop.account, spend: 5200n, sale: 'T-18' },
      payWithCode(points, { ...sale, asset: shop.asset, amount: 120n }),
      payWithCode(code, { ...sale, asset: currency, amount: 4300n }),
    ],
    [shop.signer, ...signers],
  );
  const receipt = /Bill total€52\.00“Coffee voucher”€5\.00120 “Stars”€4\.00Money€43\.00ShopLotus Café.*SaleT-18/;
  await page.getByRole('dialog', { name: 'Paid' }).filter({ hasText: receipt }).getByText('+43 points').waitFor();
  await check(page, 'paid-with-points');
  await closeResult(page);
  assert.deepEqual(await holds(), [4700n, 32n, 0n]);

  await follow(page, /32 Stars Lotus Café \+43 pending/);
  for (const text of ['Worth €1.00', '1 point for every €1.00', '3 points = €0.10', /Yours from.*\+43/]) {
    await see(page, text);
  }
  assert.ok(!(await page.getByRole('main').innerText()).includes(shop.asset));
  await check(page, 'points-pending');

  // Points can pay all of a bill. The key for money must then end.
  await press(page, 'Pay at the till');
  await see(page, /^With 30 “Stars”/);
  const [only = assert.fail()] = pointsCodesOf(await shownCode(page));
  const all = payWithCode(only, { ...sale, remittance: 'T-19', asset: shop.asset, amount: 12n });
  await send([all], [await sdk.signerFromSeed(only.seed)]);
  // They can as well be the first part of a larger one, which the wallet cannot tell.
  const paid = page.getByRole('dialog', { name: 'Paid' });
  await paid.getByText('12 “Stars”€0.40').waitFor();
  assert.doesNotMatch(await paid.innerText(), /Bill total|Money/);
  await check(page, 'paid-only-points');
  await eventually(async () => assert.equal(await keysLeft(), 0));
  await closeResult(page);

  // A receipt keeps the value that the points had.
  const next = await api.get('/v1/shop-points', { query: { account: shop.account } });
  await send([record(next.next_value_record, `worth 1 ${shop.asset} 50 ${currency}`)], [shop.signer]);
  await press(page, 'Activity');
  await page.reload();
  const rows = page.getByRole('button', { name: /T-18/ });
  await rows.filter({ hasText: '−€52.00' }).waitFor();
  await check(page, 'activity-points');
  await rows.click();
  await page.getByRole('dialog').filter({ hasText: receipt }).waitFor();
  await press(page, 'Close');

  await visit(page, `#/points/${shop.asset}`);
  await press(page, 'Forward');
  await fill(page, 'Amount', '15');
  await check(page, 'forward-points');
  for (const name of ['Continue', 'Create the gift link']) await press(page, name);
  const { page: friend } = await open(await page.getByLabel('Link', { exact: true }).inputValue());
  await see(friend, /15 pointsLotus CaféStars/);
  assert.ok(!(await friend.getByRole('main').innerText()).includes(shop.asset));
  await check(friend, 'gift-points');
  assert.deepEqual(await holds(), [4700n, 5n, 0n]);
});

browserTest('a counter code’s name is doubted only if the payee is no shop', async ({ open }) => {
  const [shop, person, customer] = await Promise.all([
    newMerchant({ label: 'Lotus Café' }),
    newAccount(),
    newAccount({ funds: 1000n }),
  ]);
  const { page } = await open('wallet', { identity: customer });
  const scan = async (account: string) => {
    const code = writePaymentCode({ account, asset: network.currency, name: 'City Tax Office' }, network);
    await visit(page, '#/scan');
    await fill(page, 'Or paste a link, code or account number', code);
    await press(page, 'Open');
  };
  await scan(person.account);
  await see(page, 'Anyone can put a name into a code');
  await scan(shop.account);
  await see(page, 'ShopLotus Café');
  assert.equal(await page.getByText(/Anyone can put a name|City Tax Office/).count(), 0);
});
