// Finding a voucher in the market, knowing who owes it and whether it can be used, and following one's trades.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { fromHex, type Instruction, signerFromSeed } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { balanceOf, browserTest, eventually, type Holder, network, newAccount, newMerchant } from './harness/index.ts';
import { newVoucher, present, send, transfer } from './harness/index.ts';
import { agree, button, check, closeResult, confirm, fill, follow, inMilliseconds, press } from './wallet-steps.ts';
import { see, visit } from './wallet-steps.ts';

const SEARCH = 'Search by shop or name';

/** Other tests share the market, so a search needs a word of its own. */
const newWord = (): string => String(randomInt(100_000, 1_000_000));
const euros = (amount: bigint) => ({ asset: network.currency, amount });
const rows = (page: Page) => page.getByRole('main').getByRole('listitem');
const textOf = (page: Page): Promise<string> => page.locator('body').innerText();

function offering(seller: Holder, asset: string, price: bigint, amount = 1n): Instruction {
  const sides = { give: [{ asset, amount }], want: [euros(price)] };
  const until = inMilliseconds(3_600_000);
  return { type: 'OfferCreate', from: seller.account, ...sides, isDivisible: false, until, note: '' };
}

async function offer(seller: Holder, asset: string, price: bigint, amount = 1n): Promise<string> {
  return `${(await send([offering(seller, asset, price, amount)], [seller.signer])).id}:0`;
}

async function auction(seller: Holder, asset: string, lasts = 3_600_000): Promise<string> {
  const terms = { lot: { asset, amount: 1n }, least: euros(100n), until: inMilliseconds(lasts), note: '' };
  const kind = { type: 'English', step: 100n, extension: 0n } as const;
  return `${(await send([{ type: 'AuctionCreate', from: seller.account, ...terms, kind }], [seller.signer])).id}:0`;
}

const bid = (by: Holder, id: string, amount: bigint) =>
  send([{ type: 'AuctionBid', auction: id, by: by.account, amount }], [by.signer]);

async function redeem(holder: Holder, asset: string, shop: Holder, spend: bigint): Promise<void> {
  const code = await signerFromSeed(fromHex((await present(holder, asset)).hex));
  await send([{ type: 'VoucherAccept', code: code.publicKey, by: shop.account, spend, sale: '' }], [shop.signer, code]);
}

const twoCustomers = () => Promise.all([newAccount({ funds: 10_000n }), newAccount({ funds: 10_000n })]);

browserTest('a voucher whose budget is spent is not sold, and its card says why', async ({ open }) => {
  const [shop, [alice, bob]] = await Promise.all([newMerchant(), twoCustomers()]);
  const name = `Brunch ${newWord()}`;
  const asset = await newVoucher(shop, { name, worth: 3000n, spendMin: 6000n, terms: { budget: 5000n } });
  await transfer(shop, alice.account, asset, 4n);
  const [, lot] = await Promise.all([offer(alice, asset, 2500n), auction(alice, asset)]);
  const { page } = await open('wallet#/market', { identity: bob });
  await fill(page, SEARCH, name);
  await follow(page, new RegExp(`${name}.+€25\\.00`));
  await see(page, 'Can be used now.');
  await press(page, 'Buy');

  // The budget is spent while the confirmation is open.
  await redeem(alice, asset, shop, 6000n);
  await press(page, 'Buy now');
  const reason = 'Can no longer be used. Too little is left of the campaign’s budget.';
  await page.getByRole('dialog').getByText(reason).waitFor();
  await closeResult(page, 'Back');
  await see(page, 'You cannot buy a voucher that you could not use');
  assert.equal(await button(page, 'Buy').count(), 0);
  await check(page, 'offer-spent');
  await visit(page, `/auction/${lot}`);
  await see(page, 'Rising bids');
  await see(page, reason);
  assert.equal(await button(page, 'Bid').count(), 0);
  await visit(page, '/market');
  await fill(page, SEARCH, name);
  await see(page, 'Nothing matches your search');
  assert.equal(await balanceOf(bob.account), 10_000n);

  const { page: holder } = await open('wallet', { identity: alice, language: 'zh' });
  await see(holder, '已无法使用。活动剩余预算不足。');
  await check(holder, 'home-spent');
  await press(holder, name);
  await eventually(async () => assert.ok(await button(holder, '立即使用').isDisabled()));
});

browserTest('a card names who owes it, and a partner only while it agrees', async ({ open }) => {
  const [kiosk, cafe, [alice, bob]] = await Promise.all([
    newMerchant({ label: 'Kiosk Nine' }),
    newMerchant({ label: 'Corner Café' }),
    twoCustomers(),
  ]);
  const asset = await newVoucher(kiosk, { name: 'Gift card', storedBalance: true, shops: [cafe] });
  await transfer(kiosk, bob.account, asset, 10_000n);
  await offer(bob, asset, 8000n, 10_000n);
  const { page } = await open('wallet#/market', { identity: alice });
  await fill(page, SEARCH, asset);
  await eventually(async () => assert.equal(await rows(page).filter({ hasText: 'Kiosk Nine' }).count(), 1));
  await eventually(async () => assert.equal(await rows(page).count(), 1));
  const warnings = ['Owed by Kiosk Nine', 'No shop has agreed to accept it', 'The account that owes it cannot pay'];
  const isWarned = async (text: () => Promise<string>) => {
    await eventually(async () => {
      for (const warning of warnings) assert.ok((await text()).includes(warning), warning);
    });
    assert.doesNotMatch(await textOf(page), /Corner Café/);
  };
  await isWarned(() => rows(page).innerText());
  await follow(page, /Gift card/);
  await isWarned(() => page.getByRole('article').innerText());
  await check(page, 'offer-unagreed');
  await press(page, 'Buy');
  await isWarned(() => page.getByRole('dialog').innerText());
  await check(page, 'offer-unagreed-confirm');
  await closeResult(page, 'Close');

  await Promise.all([agree(cafe, asset), transfer(bob, kiosk.account, network.currency, 10_000n)]);
  await see(page, 'Use at Corner Café');
  await see(page, 'Can be used now.');
  await press(page, 'Buy');
  await confirm(page, 'Buy now', 'Bought');
  await press(page, 'Gift card');
  await see(page, 'Use at Corner Café');
  await agree(cafe, asset, '--withdraw');
  await see(page, 'No shop has agreed to accept it');
  assert.doesNotMatch(await textOf(page), /Corner Café/);
});

browserTest('without the node’s answer, a voucher is not bought', async ({ open }) => {
  const [shop, buyer] = await Promise.all([newMerchant(), newAccount({ funds: 5000n })]);
  const id = await offer(shop, await newVoucher(shop), 400n);
  const { page, context } = await open(`wallet#/offer/${id}`, { identity: buyer });
  await press(page, 'Buy');
  const route = /\/availability/;
  await context.route(route, (request) => request.fulfill({ status: 404, json: { code: 'not-found', status: 404 } }));
  await press(page, 'Buy now');
  const message = 'The wallet could not check whether this voucher can be used';
  await page.getByRole('dialog').getByText(message).waitFor();
  await closeResult(page, 'Back');
  await page.reload();
  await see(page, message);
  assert.equal(await button(page, 'Buy').count(), 0);
  assert.equal(await balanceOf(buyer.account), 5000n);
  await context.unroute(route);
  await press(page, 'Buy');
  await confirm(page, 'Buy now', 'Bought');
});

browserTest('rows name their shop, and are searched, sorted, filtered and paged', async ({ open }) => {
  const word = newWord();
  const [kiosk, books, buyer] = await Promise.all([
    newMerchant({ label: `Kiosk ${word}` }),
    newMerchant({ label: `Books ${word}` }),
    newAccount({ funds: 5000n }),
  ]);
  const [snack, novel] = await Promise.all([
    newVoucher(kiosk, { name: '5 EUR voucher' }),
    newVoucher(books, { name: '<b>Novel</b>' }),
  ]);
  const prices = Array.from({ length: 21 }, (_, index) => 500n + BigInt(index));
  await offer(kiosk, snack, 400n);
  await send(
    prices.map((price) => offering(books, novel, price)),
    [books.signer],
  );
  const { page } = await open('wallet#/market', { identity: buyer });
  await fill(page, SEARCH, word);
  await page.getByLabel('Sort by').selectOption('price');
  const row = new RegExp(`€5 off.+Kiosk ${word}.+5 EUR voucher.+Valid until.+ends in.+€4\\.00\\s+Buy`, 's');
  await eventually(async () => assert.match(await rows(page).first().innerText(), row));
  await eventually(async () => assert.equal(await rows(page).filter({ hasText: '<b>Novel</b>' }).count(), 19));
  await check(page, 'market-search');
  await press(page, 'Show more');
  await eventually(async () => assert.equal(await rows(page).count(), 22));
  assert.match(await rows(page).last().innerText(), /€5\.20/);
  assert.equal(await button(page, 'Show more').count(), 0);
  await page.getByLabel('Shop', { exact: true }).selectOption({ label: `Kiosk ${word}` });
  await eventually(async () => assert.equal(await rows(page).count(), 1));

  await fill(page, SEARCH, 'a b c d e f g h i');
  await see(page, 'This search is too long');
  await fill(page, SEARCH, word);
  await see(page, '€4.00');
  await press(page, 'Catalogue');
  await see(page, 'Valid until');
  await check(page, 'market-vouchers');
  await follow(page, /5 EUR voucher/);
  await see(page, 'Ask for it in a swap');
  await see(page, '€4.00');
  await check(page, 'listed-voucher');
  await follow(page, /€4\.00/);
  await press(page, 'Buy');
  await confirm(page, 'Buy now', 'Bought');
  assert.equal(await balanceOf(buyer.account, snack), 1n);
});

browserTest('the market shows the price of one, and three taps buy it', async ({ open }) => {
  const word = newWord();
  const [shop, [alice, bob]] = await Promise.all([newMerchant({ label: `Lantern Books ${word}` }), twoCustomers()]);
  const voucher = await newVoucher(shop, { name: 'Book voucher', worth: 1000n });
  const card = await newVoucher(shop, { name: 'Reader’s card', storedBalance: true });
  await transfer(shop, alice.account, voucher, 1n);
  const inParts = (asset: string, amount: bigint, price: bigint, note = '') =>
    ({ ...offering(shop, asset, price, amount), isDivisible: true, note }) as Instruction;
  await Promise.all([
    send([inParts(voucher, 10n, 8000n), inParts(card, 6000n, 5400n, 'unit:2000')], [shop.signer]),
    offer(alice, voucher, 950n),
    auction(shop, voucher),
  ]);
  const { page } = await open('wallet#/market', { identity: bob });
  await fill(page, SEARCH, word);
  await page.getByLabel('Sort by').selectOption({ label: 'Lowest price' });
  await eventually(async () => {
    const prices = (await rows(page).allInnerTexts()).map((text) => /(€[\d.]+)[a-z ]*\s+(Buy|Bid)$/.exec(text)?.[1]);
    assert.deepEqual(prices, ['€1.00', '€8.00', '€9.50', '€18.00']);
  });
  assert.match(await rows(page).filter({ hasText: 'Reader’s card' }).innerText(), /^€20\s.+3 left.+€18\.00 each/s);
  await check(page, 'market-window');

  await page.evaluate(() => {
    const count = () => (document.body.dataset.taps = String(Number(document.body.dataset.taps ?? 0) + 1));
    for (const event of ['pointerdown', 'keydown']) addEventListener(event, count, true);
  });
  await follow(page, /€8\.00 each/);
  assert.equal(await page.getByLabel('How many').inputValue(), '1');
  const place = await button(page, 'Buy').boundingBox();
  assert.ok(place && place.y + place.height < (page.viewportSize()?.height ?? 0), 'Buy needs no scrolling');
  await check(page, 'offer-parts');
  await press(page, 'Buy');
  await press(page, 'Buy now');
  await page.getByRole('dialog', { name: 'Bought' }).waitFor();
  assert.equal(await page.locator('body').getAttribute('data-taps'), '3');
  await closeResult(page);
  assert.deepEqual([await balanceOf(bob.account, voucher), await balanceOf(bob.account)], [1n, 9200n]);

  // Two whole cards, then a part of one, and then the rest, which is less than a card.
  const buyCard = async (choose: () => Promise<void>, pays: string, gets: string): Promise<void> => {
    await visit(page, '/market');
    await follow(page, /Reader’s card/);
    await choose();
    assert.doesNotMatch(await textOf(page), /unit:/);
    await press(page, 'Buy');
    const facts = new RegExp(`You pay\\s+${pays}\\s+You get\\s+Reader’s card ${gets}`);
    assert.match(await page.getByRole('dialog').innerText(), facts);
    await confirm(page, 'Buy now', 'Bought');
  };
  await buyCard(() => press(page, 'One more').then(() => check(page, 'offer-cards')), '€36.00', '€40.00');
  const byAmount = () => press(page, 'Choose another amount').then(() => fill(page, 'Pay up to', '4.50'));
  await buyCard(byAmount, '€4.50', '€5.00');
  await buyCard(() => see(page, 'Price of a €15.00 card'), '€13.50', '€15.00');
  assert.deepEqual([await balanceOf(bob.account, card), await balanceOf(bob.account)], [6000n, 3800n]);
  await visit(page, '/activity');
  await page.getByRole('button', { name: /Bought.*Reader’s card.*€13\.50/ }).waitFor();
  assert.doesNotMatch(await textOf(page), /unit:/);
});

browserTest('in Chinese, a voucher is found by its shop and asked for, and its sale is reported', async ({ open }) => {
  const word = newWord();
  const [shop, customer] = await Promise.all([newMerchant({ label: `莲花茶馆${word}` }), newAccount({ funds: 5000n })]);
  const asset = await newVoucher(shop, { name: '下午茶套餐' });
  const { page } = await open('wallet#/market/vouchers', { identity: customer, language: 'zh' });
  await fill(page, '搜索商家或名称', '茶'.repeat(34));
  await see(page, '搜索内容过长');
  await fill(page, '搜索商家或名称', `茶馆${word} 代金券`);
  await see(page, `莲花茶馆${word}`);
  await follow(page, /下午茶套餐/);
  await press(page, '发布求购');
  await eventually(async () => assert.equal(await page.getByLabel('我想要').inputValue(), asset));

  await visit(page, '/new-offer');
  await eventually(async () => assert.equal(await page.getByRole('article').count(), 0));
  await press(page, '查找卡券或积分');
  await fill(page, '搜索商家或名称', `下午茶 ${word}`);
  await eventually(async () => assert.equal(await rows(page).count(), 1));
  await check(page, 'asset-search');
  await page.getByRole('button', { name: /下午茶套餐/ }).click();
  await see(page, `莲花茶馆${word}`);
  await fill(page, '出让数量', '4');
  await fill(page, '想要的数量', '1');
  await press(page, '下一步');
  await press(page, '确认发布');
  await closeResult(page, '完成');
  await button(page, '下架').waitFor();
  const id = page.url().split('#/offer/')[1] ?? '';
  await visit(page, '/');
  await see(page, '在售');
  await send([{ type: 'OfferTake', offer: id, by: shop.account }], [shop.signer]);
  await see(page, '已售出');
  await check(page, 'home-sold');
  await press(page, '知道了');
  await page.getByText('已售出').waitFor({ state: 'detached' });
  assert.equal(await balanceOf(customer.account, asset), 1n);
});

browserTest('a bidder is told of being outbid and of winning, and the seller of the sale', async ({ open }) => {
  const [shop, [alice, bob]] = await Promise.all([newMerchant(), twoCustomers()]);
  const asset = await newVoucher(shop, { name: 'Cinema ticket' });
  const id = await auction(shop, asset);
  const { page } = await open(`wallet#/auction/${id}`, { identity: alice });
  const placeBid = async (amount: string) => {
    await fill(page, 'Your bid', amount);
    await press(page, 'Bid');
    await confirm(page, 'Place the bid', 'Your bid was placed');
  };
  await placeBid('2');
  await page.goto('about:blank');
  await bid(bob, id, 300n);
  await page.goto(`${network.publicUrl}/wallet`);
  const trades = page.getByRole('region', { name: 'Your offers and bids' });
  await eventually(async () => assert.match(await trades.innerText(), /You have been outbid\s+highest bid €3\.00/));
  await check(page, 'home-outbid');
  await follow(page, /You have been outbid/);
  await see(page, 'You have been outbid. Your money is available again.');
  const started = Date.now();
  await placeBid('4');
  await visit(page, '/');
  await trades.getByText('Your bid is the highest').waitFor();

  // Another device makes this auction and its bid. It lasts long enough for both wallets to refresh.
  const lasts = 12_000 + 3 * (Date.now() - started);
  const { page: seller } = await open('wallet', { identity: shop });
  await see(seller, 'At auction');
  await bid(alice, await auction(shop, asset, lasts), 500n);
  await eventually(async () => assert.match(await trades.innerText(), /You won\s+for €5\.00/), lasts + 60_000);
  await eventually(async () => assert.match(await textOf(seller), /Sold\s+for €5\.00/));
  await check(page, 'home-won');
});
