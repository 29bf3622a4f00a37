// The merchant desk in the market: selling vouchers, their status, partners' agreements, and a large catalogue.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { tillGrants } from '../app/cashier/till-keys.ts';
import { type DevNode, startDevNode } from './harness/dev-node.ts';
import {
  api,
  balanceOf,
  browserTest,
  type Holder,
  network,
  newAccount,
  newMerchant,
  newVoucher,
  type Open,
  present,
  send,
  transfer,
} from './harness/index.ts';
import { button, enterCode, fill, openTill, press, review, shows } from './shop-steps.ts';

const DAY = 86_400_000;

const follow = (page: Page, name: string): Promise<void> => page.getByRole('link', { name }).click();
const customerCard = (page: Page): Promise<string> =>
  page.locator('.desk-columns > * > :first-child').first().innerText();

/** The id in the link that the desk shares for its only offer or auction. */
async function sharedId(page: Page, [share, close] = ['Share', 'Close']): Promise<string> {
  await press(page, share);
  const link = await page.getByRole('textbox', { name: /^(Link|链接)$/ }).inputValue();
  await press(page, close);
  return link.replace(/.*\/wallet#(offer|auction)=/, '');
}

async function redeem(shop: Holder, customer: Holder, asset: string, spend: bigint, units = 1n): Promise<void> {
  const code = await sdk.signerFromSeed(sdk.fromHex((await present(customer, asset, units)).hex));
  await send(
    [{ type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend, sale: 'S1' }],
    [shop.signer, code],
  );
}

browserTest('sells vouchers in parts, withdraws the rest, and auctions one', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount({ funds: 10_000n })]);
  const asset = await newVoucher(shop, { name: 'Brunch', worth: 3000n, supply: 50n, terms: { perHolder: 2 } });
  const { page } = await open(`merchant#/campaign/${asset}`, { identity: shop });
  await press(page, 'Sell on the market');
  await fill(page, 'How many', '51');
  await press(page, 'Put on sale');
  await shows(page, 'Only 50 in stock', 'Enter an amount above zero');
  await fill(page, 'How many', '10');
  await fill(page, 'Price for each', '25');
  await shows(page, 'You receive if all are sold €250.00');
  await review(page, 'desk-sell');
  await button(page, 'Put on sale').dblclick();
  await shows(page, 'Offer at €25.00 each 0 of 10 sold', 'In stock 40 Waiting to be claimed 0 On sale 10');
  assert.equal(await button(page, 'Take back all unclaimed').count(), 0);

  await send([{ type: 'OfferTake', offer: await sharedId(page), by: customer.account, pay: 5000n }], [customer.signer]);
  assert.deepEqual([await balanceOf(customer.account, asset), await balanceOf(shop.account)], [2n, 5000n]);
  const till = await openTill(open, shop);
  await enterCode(till.page, (await present(customer, asset)).shortCode, '40');
  await shows(till.page, 'Accepted', 'Still due €10.00');
  await page.reload();
  await shows(page, '2 of 10 sold', 'Issued 50 Claimed 2 Redeemed 1');
  await review(page, 'desk-on-sale');
  await press(page, 'Withdraw');
  await shows(page, 'Returns to your stock 8');
  await press(page, 'Withdraw');
  await shows(page, 'In stock 48');

  const auction = async (): Promise<void> => {
    await fill(page, 'How many', '1');
    await fill(page, 'Minimum bid', '10');
    await review(page, 'desk-auction');
    await press(page, 'Start the auction');
    await shows(page, 'Auction of 1 No bids yet, minimum €10.00', 'In stock 47');
  };
  await press(page, 'Auction');
  await fill(page, 'How many', '3');
  await shows(page, 'one customer can use only 2');
  await auction();
  await press(page, 'Withdraw');
  await press(page, 'Withdraw');
  await shows(page, 'In stock 48');
  await press(page, 'Auction');
  await auction();
  const id = await sharedId(page);
  await send([{ type: 'AuctionBid', auction: id, by: customer.account, amount: 1200n }], [customer.signer]);
  const { kind, least } = await api.get('/v1/auctions/{auction}', { path: { auction: id } });
  assert.deepEqual([kind, least.amount], ['english', '1300']);
  await page.reload();
  await shows(page, 'Highest bid €12.00');
  assert.equal(await button(page, 'Withdraw').count(), 0);
});

browserTest('sells a gift card in Chinese, and shows what is sold and still owed', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant({ label: '街角咖啡' }), newAccount({ funds: 10_000n })]);
  const asset = await newVoucher(shop, { name: '生日礼品卡', storedBalance: true, until: Date.now() + DAY / 2 });
  await newVoucher(shop, { name: '周末双人早午餐满一百减三十代金券' });
  await newVoucher(shop, { name: 'A voucher for coffee and cake on any weekday afternoon' });
  const { page } = await open(`merchant#/campaign/${asset}`, { identity: shop, language: 'zh' });
  await press(page, '拍卖');
  await shows(page, '拍卖须在卡券过期前');
  await press(page, '关闭');
  await press(page, '上架出售');
  await fill(page, '每张面值', '100');
  await fill(page, '数量', '3');
  await fill(page, '单价', '90');
  await press(page, '确认上架');
  await shows(page, '面值 €100.00，每张 €90.00', '近 30 天净售出 €0.00');
  const offer = await sharedId(page, ['分享', '关闭']);
  assert.equal((await api.get('/v1/offers/{offer}', { path: { offer } })).note, 'unit:10000');
  await send([{ type: 'OfferTake', offer, by: customer.account, pay: 9000n }], [customer.signer]);
  await redeem(shop, customer, asset, 2000n, 10_000n);
  await press(page, '首页');
  await page.reload();
  await shows(page, '近 30 天净售出 €100.00 待兑付 €80.00');
  assert.match(await page.locator('.chart-x').innerText(), /周末双人早午餐/);
  await review(page, 'desk-tiles');
  await press(page, '交易明细');
  await button(page, /导出/).first().waitFor();
  await page.getByRole('listitem').filter({ hasText: '€90.00' }).first().waitFor();
  assert.doesNotMatch((await page.getByRole('main').textContent()) ?? '', /unit:/);
});

browserTest('shows that a budget is spent, and then sells no more', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant(), newAccount()]);
  const asset = await newVoucher(shop, { name: 'Brunch', worth: 3000n, spendMin: 6000n, terms: { budget: 5000n } });
  const { page } = await open(`merchant#/campaign/${asset}`, { identity: shop });
  await press(page, 'Sell on the market');
  await shows(page, 'The budget also limits sold vouchers');
  await fill(page, 'Price for each', '25');
  await press(page, 'Put on sale');
  await shows(page, 'Active', '0 of 1 sold');
  await transfer(shop, customer.account, asset, 1n);
  await redeem(shop, customer, asset, 6000n);
  await page.reload();
  await shows(page, 'Budget used up', 'Tills no longer accept this voucher. The rest of its budget is too small.');
  assert.equal(await button(page, /^(Sell on the market|Auction)$/).count(), 0);
  await review(page, 'desk-budget-spent');
  await press(page, 'Withdraw');
  await press(page, 'Withdraw');
  await shows(page, 'In stock 99');
  await press(page, '中文');
  await shows(page, '预算已用完', '剩余预算不足');
});

browserTest('a partner is named on a card only while it agrees, and redeems it either way', async ({ open }) => {
  const [mall, cafe, customer] = await Promise.all([
    newMerchant({ label: 'City Mall' }),
    newMerchant({ label: 'Lotus Café' }),
    newAccount({ funds: 500n }),
  ]);
  const asset = await newVoucher(mall, { name: 'Mall voucher', shops: [cafe] });
  await newVoucher(cafe, { name: 'Own voucher' });
  const issuer = (await open(`merchant#/campaign/${asset}`, { identity: mall })).page;
  await shows(issuer, 'Not usable at present', 'The account that owes it cannot pay', /Lotus Café \S+ Not agreed/);
  assert.doesNotMatch(await customerCard(issuer), /Lotus Café/);

  const { page } = await open('merchant#/more', { identity: cafe });
  await follow(page, 'Other shops’ vouchers');
  await shows(page, `Mall voucher Not agreed Owed by City Mall (${mall.account})`, 'cannot pay');
  assert.doesNotMatch(await page.locator('main').innerText(), /Own voucher/);
  await review(page, 'desk-partner-vouchers');

  await transfer(customer, mall.account, network.currency, 500n);
  await transfer(mall, customer.account, asset, 1n);
  const till = await openTill(open, cafe);
  await enterCode(till.page, (await present(customer, asset)).shortCode, '10');
  await shows(till.page, 'Accepted', 'Still due €5.00');
  await transfer(cafe, mall.account, network.currency, 500n);

  for (const round of [1, 2]) {
    await press(page, 'Agree');
    await shows(page, 'City Mall', 'Its card will name your shop');
    if (round === 1) await review(page, 'desk-agree');
    await page.getByRole('dialog').getByRole('button', { name: 'Agree' }).dblclick();
    await shows(page, 'Mall voucher Agreed');
    await issuer.reload();
    await shows(issuer, 'Active', /Lotus Café \S+ Agreed/);
    assert.match(await customerCard(issuer), /Lotus Café/);
    if (round === 1) await review(issuer, 'desk-partner-shops');
    await press(page, 'Withdraw');
    await press(page, 'Withdraw');
    await shows(page, 'Mall voucher Not agreed');
  }
  await shows(page, 'You have changed this too often');
  await issuer.reload();
  await shows(issuer, /Lotus Café \S+ Not agreed/);
});

browserTest('shows a new campaign and its offer before the catalogue lists them', async ({ open }) => {
  const shop = await newMerchant();
  const { page, context } = await open('merchant', { identity: shop });
  // Empty pages stand for an index that is out of date.
  await context.route(/\/v1\/catalogue\?/, (route) =>
    route.request().url().includes('section=currencies') ? route.fallback() : route.fulfill({ json: { items: [] } }),
  );
  for (const template of ['Points', 'Amount off']) {
    await press(page, 'Home');
    await follow(page, template);
    await press(page, 'Create campaign');
    await shows(page, template === 'Points' ? 'Earning points 1 point for each €1.00' : 'ready to share');
  }
  await page.reload();
  await press(page, 'Go to the campaign');
  await press(page, 'Sell on the market');
  await fill(page, 'Price for each', '4');
  await press(page, 'Put on sale');
  await shows(page, 'Offer at €4.00 each');
  await press(page, 'Auction');
  await page.getByLabel('Price in').selectOption({ label: 'Loyalty points' });
  await page.getByLabel('Duration').selectOption({ label: '5 minutes' });
  await fill(page, 'Minimum bid', '30');
  await review(page, 'desk-auction-points');
  await press(page, 'Start the auction');
  await shows(page, 'No bids yet, minimum 30 “Loyalty points”');
  await press(page, 'Home');
  await shows(page, `${shop.prefix}1`, `${shop.prefix}2`);
});

const [MALL, CAFE] = [sdk.accountId('AB', 1001n), sdk.accountId('AB', 3003n)];

interface OwnNetwork {
  node: DevNode;
  cafe: { account: string; seed: Uint8Array };
  /** Creates vouchers that another account owes. */
  addVouchers: (assets: string[], shop: string) => Promise<void>;
  apply: (instructions: sdk.Instruction[], key: string) => Promise<void>;
}

/** A test with a network of its own, because it fills the catalogue or advances the clock. */
function ownNetworkTest(name: string, body: (open: Open, own: OwnNetwork) => Promise<void>): void {
  browserTest(name, async ({ open }) => {
    const directory = join(network.directory, name.replace(/\W+/g, '-').slice(0, 20));
    const node = await startDevNode(network.programs, '--port', '0', '--dir', directory);
    const keyOf = async (key: string) => sdk.readKeyFile(await readFile(join(directory, `keys/${key}.key`), 'utf8'));
    const apply = async (instructions: sdk.Instruction[], ...keys: string[]): Promise<void> => {
      const outcome = await node.api.send(instructions, await Promise.all(keys.map(keyOf)));
      assert.equal(outcome.state, 'applied', JSON.stringify(outcome));
    };
    const addVouchers = (assets: string[], shop: string): Promise<void> => {
      const terms: sdk.VoucherTerms = {
        currency: 'DEM',
        worth: { type: 'Face', value: 500n },
        spendMin: 0n,
        from: BigInt(Date.now() - DAY),
        until: BigInt(Date.now() + 1000 * DAY),
        redeemers: [shop],
        fund: MALL,
        reversible: 0n,
        group: '',
      };
      const kind = { issuer: 'AB', kind: 'Voucher', decimals: 0, powers: { freeze: 'Never' } } as const;
      const create = (asset: string): sdk.Instruction[] => [
        { type: 'AssetCreate', asset, name: `Voucher ${asset}`, ...kind },
        { type: 'VoucherTerms', asset, terms },
      ];
      return apply(assets.flatMap(create), 'AB', 'alice');
    };
    try {
      await body(open, { node, cafe: { account: CAFE, seed: (await keyOf('shop')).seed }, addVouchers, apply });
    } finally {
      await node.stop();
    }
  });
}

const codes = (first: number, count: number): string[] => Array.from({ length: count }, (_, at) => `MALL${first + at}`);

/** The bytes of JSON that a page reads from a reload until it shows a text. */
async function bytesRead(page: Page, text: string): Promise<number> {
  await shows(page, text);
  const sizes: Promise<number>[] = [];
  page.on('response', (answer) => {
    if (answer.url().includes('/v1/'))
      sizes.push(
        answer.body().then(
          ({ length }) => length,
          () => 0,
        ),
      );
  });
  await page.reload();
  await shows(page, text);
  const all = await Promise.all(sizes);
  await page.close();
  return all.reduce((sum, each) => sum + each, 0);
}

ownNetworkTest('the desk and the till read little among 2,000 campaigns of others', async (open, own) => {
  const { node, cafe, addVouchers, apply } = own;
  const { seed } = await sdk.generateSigner();
  const limits = { canReturn: true, refundLimits: [], cardLimits: [] };
  await apply(tillGrants({ owner: CAFE, seed, label: 'Till', until: BigInt(Date.now() + DAY), ...limits }), 'shop');
  const measure = async () => ({
    desk: await bytesRead((await open(`${node.url}/merchant`, { identity: cafe })).page, 'Available balance'),
    till: await bytesRead((await open(`${node.url}/cashier#pair=${CAFE}.${sdk.toHex(seed)}`)).page, 'Bill total'),
  });
  const before = await measure();
  for (let first = 0; first < 2000; first += 250) {
    await Promise.all(Array.from({ length: 10 }, (_, batch) => addVouchers(codes(first + 25 * batch, 25), MALL)));
  }
  const after = await measure();
  for (const page of ['desk', 'till'] as const) {
    const isSmall = after[page] > 0 && after[page] < Math.min(2 * before[page], 100_000);
    assert.ok(isSmall, `the ${page} read ${before[page]} bytes, and then ${after[page]}`);
  }
});

ownNetworkTest('renews an agreement that ends soon, which stays first in a long list', async (open, own) => {
  const { node, cafe, addVouchers } = own;
  await addVouchers(['MALL'], CAFE);
  const { page } = await open(`${node.url}/merchant#/partners`, { identity: cafe });
  await shows(page, `Owed by Alice (${MALL})`);
  await press(page, 'Agree');
  await press(page, 'Agree');
  await shows(page, 'Agreed until');
  assert.equal(await button(page, 'Renew').count(), 0);
  await addVouchers(codes(0, 25), CAFE);
  const agreedUntil = async (): Promise<number> => {
    const { shops } = await node.api.get('/v1/vouchers/{asset}/availability', { path: { asset: 'MALL' } });
    return Number(shops[0]?.agreed_until);
  };
  const first = await agreedUntil();

  await node.control('clock/advance', { by: '380d' });
  await press(page, 'Home');
  await page.reload();
  await follow(page, 'Review it');
  await press(page, 'Show more');
  await button(page, 'Agree').nth(24).waitFor();
  assert.equal(await page.locator('main h2').first().innerText(), 'Voucher MALL');
  await press(page, 'Renew');
  await press(page, 'Renew');
  await shows(page, 'Saved');
  await button(page, 'Renew').waitFor({ state: 'detached' });
  assert.ok((await agreedUntil()) >= first + 380 * DAY);
  await page.close();
});
