// Buying, swapping and bidding.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { type AuctionKind, randomBytes, sealBid, toHex } from '@syndic/sdk';
import { api, balanceOf, browserTest, eventually, type Holder, network, newAccount, send } from './harness/index.ts';
import { chooseFile, newMerchant, newVoucher, operator, transfer } from './harness/index.ts';
import { button, check, confirm, customerWithVouchers, fill, follow, inMilliseconds, press } from './wallet-steps.ts';
import { see, visit } from './wallet-steps.ts';

async function sell(seller: Holder, asset: string, kind: AuctionKind, until: bigint): Promise<string> {
  const sides = { lot: { asset, amount: 1n }, least: { asset: network.currency, amount: 100n } };
  const { id } = await send(
    [{ type: 'AuctionCreate', from: seller.account, ...sides, kind, until, note: '' }],
    [seller.signer],
  );
  return `${id}:0`;
}

const sealed = (until: bigint): AuctionKind => ({
  type: 'Sealed',
  deposit: 200n,
  revealUntil: until + 3_600_000n,
  isSecondPrice: false,
});

const auctionOf = (auction: string) => api.get('/v1/auctions/{auction}', { path: { auction } });

browserTest('a sealed bid states its reveal period, reminds of it and is revealed in time', async ({ open }) => {
  const [{ issuer, customer, asset }, earlier] = await Promise.all([
    customerWithVouchers(1n),
    newAccount({ funds: 5000n }),
  ]);
  const { page } = await open('wallet', { identity: customer });
  await see(page, '€50.00');

  // The screens are checked with a long auction, so that the short one below needs only three steps.
  const started = Date.now();
  const tomorrow = inMilliseconds(86_400_000);
  const long = await sell(issuer, asset, sealed(tomorrow), tomorrow);
  await visit(page, `auction=${long}`);
  await fill(page, 'Your bid', '50.01');
  await press(page, 'Place a sealed bid');
  await see(page, 'That is more than you have');
  await fill(page, 'Your bid', '30');
  await press(page, 'Place a sealed bid');
  const warning = await page.getByRole('dialog').innerText();
  assert.match(warning, /Open this wallet between .+\d\d:\d\d:\d\d and .+\d\d:\d\d:\d\d.+lose the deposit of €2\.00/s);
  await check(page, 'sealed-confirm');
  await confirm(page, 'Seal the bid', 'Your bid is sealed');
  // The short auction lasts several times as long as this machine needs for a bid.
  const biddingPeriod = 2000 + 3 * (Date.now() - started);
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Add a reminder to my calendar')]);
  const calendar = (await readFile(await download.path(), 'utf8')).replace(/\r\n /g, '');
  const start = new Date(Math.ceil(Number(tomorrow) / 1000) * 1000).toISOString().replace(/[-:]|\.000/g, '');
  for (const line of [`DTSTART:${start}`, 'BEGIN:VALARM', `wallet#auction=${long}`])
    assert.ok(calendar.includes(line), line);
  await check(page, 'sealed-placed');
  await visit(page, `/pay-to/${earlier.account}`);
  await fill(page, 'Amount', '20.01');
  await press(page, 'Continue');
  await see(page, 'After this you could not pay your sealed bid');
  await visit(page, '/');
  await see(page, 'Open this wallet between');
  await check(page, 'home-reminder');

  const until = inMilliseconds(biddingPeriod);
  const auction = await sell(issuer, asset, sealed(until), until);
  const salt = randomBytes(32);
  const seal = sealBid({ auction, by: earlier.account, amount: 300n, salt });
  await Promise.all([
    send([{ type: 'AuctionSeal', auction, by: earlier.account, seal }], [earlier.signer]),
    visit(page, `auction=${auction}`),
  ]);
  await fill(page, 'Your bid', '5');
  await press(page, 'Place a sealed bid');
  await confirm(page, 'Seal the bid', 'Your bid is sealed');
  await page.goto('about:blank');

  // A recovered wallet asks for the amount, and a bid that the earlier page stored is revealed too.
  const recovered = await open('wallet', { identity: customer });
  await see(recovered.page, 'You have a sealed bid that this device does not know');
  await visit(recovered.page, `auction=${long}`);
  await fill(recovered.page, 'The amount that you bid', '30');
  await press(recovered.page, 'Reveal this amount');
  await see(recovered.page, 'Your sealed bid is €30.00');
  await recovered.page.close();
  const stored = JSON.stringify([{ by: earlier.account, amount: '300', salt: toHex(salt) }]);
  await open('wallet', { identity: earlier, localStorage: { [`syndic.sealed.${auction}`]: stored } });
  await eventually(async () => assert.equal((await auctionOf(auction)).revealed, 1), biddingPeriod + 60_000);

  await page.goto(`${network.publicUrl}/wallet`);
  await eventually(async () => assert.equal((await auctionOf(auction)).best_by, customer.account));
  await visit(page, `auction=${auction}`);
  await see(page, 'Your bid of €5.00 is revealed');
  // Only the winning bid and the deposit of the long auction are still reserved.
  assert.deepEqual([await balanceOf(customer.account), await balanceOf(earlier.account)], [4300n, 5000n]);
});

browserTest('offers are made and taken, and bids placed, after a confirmation', async ({ open }) => {
  const [{ issuer, customer, asset }, buyer] = await Promise.all([
    customerWithVouchers(3n, { name: 'Cinema ticket' }),
    newAccount({ funds: 5000n }),
  ]);
  const { page: seller } = await open(`wallet#/new-offer/${asset}`, { identity: customer });
  await fill(seller, 'How much you give', '2');
  await fill(seller, 'How much you want', '7');
  await check(seller, 'offer-form');
  await press(seller, 'Continue');
  await confirm(seller, 'Publish the offer', 'Your offer is published');
  await button(seller, 'Take back the offer').waitFor();
  await visit(seller, `/new-auction/${asset}`);
  for (const label of ['How much you give', 'Minimum raise']) {
    assert.equal(await seller.getByLabel(label).inputValue(), '1', label);
  }
  await fill(seller, 'Lowest price', '4');
  await check(seller, 'auction-form');
  await press(seller, 'Continue');
  await confirm(seller, 'Start the auction', 'Your auction has started');
  const auctionLink = await seller.getByLabel('Link', { exact: true }).inputValue();

  const { page } = await open('wallet#/market', { identity: buyer });
  await fill(page, 'Search by shop or name', asset);
  await see(page, '€7.00 for all 2');
  await check(page, 'market');
  await press(page, 'Auctions');
  await see(page, '€4.00 minimum bid');
  await press(page, 'Fixed price');
  await follow(page, /Cinema ticket ×\s2/);
  await see(page, '€5 off');
  await check(page, 'offer');
  await press(page, 'Buy');
  await check(page, 'offer-confirm');
  await confirm(page, 'Buy now', 'Bought');
  assert.deepEqual([await balanceOf(buyer.account, asset), await balanceOf(customer.account)], [2n, 5700n]);

  await visit(page, new URL(auctionLink).hash);
  assert.equal(await page.getByLabel('Your bid').inputValue(), '4.00');
  await fill(page, 'Your bid', '3.99');
  await press(page, 'Bid');
  await see(page, 'Bid at least €4.00');
  await fill(page, 'Your bid', '4');
  await check(page, 'auction');
  await press(page, 'Bid');
  await confirm(page, 'Place the bid', 'Your bid was placed');
  assert.equal(await balanceOf(buyer.account), 3900n);
  await visit(page, '/reserved');
  await page.getByRole('link', { name: /^€4\.00 Your bid for Cinema ticket/ }).waitFor();
  await check(page, 'reserved-bid');

  // Of 10 tickets for 30.00 EUR, two cost 6.00 EUR.
  const until = inMilliseconds(3_600_000);
  const sides = { give: [{ asset, amount: 10n }], want: [{ asset: network.currency, amount: 3000n }] };
  const [offer, dutch] = await Promise.all([
    send(
      [{ type: 'OfferCreate', from: issuer.account, ...sides, isDivisible: true, until, note: '' }],
      [issuer.signer],
    ),
    sell(issuer, asset, { type: 'Dutch', start: 900n, drop: 100n, every: 3_000_000n }, until),
  ]);
  await visit(page, `offer=${offer.id}:0`);
  await fill(page, 'How many', '11');
  await press(page, 'Buy');
  await see(page, 'Only 10 left');
  await fill(page, 'How many', '1');
  await press(page, 'One more');
  await press(page, 'Buy');
  assert.match(await page.getByRole('dialog').innerText(), /You pay\s+€6\.00\s+You get\s+Cinema ticket ×\s2/);
  await confirm(page, 'Buy now', 'Bought');
  await visit(page, `auction=${dutch}`);
  await press(page, 'Buy at this price');
  await confirm(page, 'Buy now', 'Bought');
  await see(page, 'You won this auction for €9.00');
  assert.deepEqual([await balanceOf(buyer.account, asset), await balanceOf(buyer.account)], [5n, 2400n]);
});

browserTest('an offer ends with its voucher, and an expired voucher cannot be bought', async ({ open }) => {
  const until = inMilliseconds(1_800_000);
  const [{ customer, asset }, buyer] = await Promise.all([
    customerWithVouchers(1n, { name: 'Dinner for two', until }),
    newAccount({ funds: 5000n }),
  ]);
  const { page } = await open(`wallet#/new-auction/${asset}`, { identity: customer });
  for (const label of ['How much you give', 'Lowest price', 'Minimum raise']) await fill(page, label, '1');
  await press(page, 'Continue');
  await see(page, 'The voucher would expire before the winner could use it');
  await visit(page, `/new-offer/${asset}`);
  await fill(page, 'How much you want', '40');
  await fill(page, 'How much you give', '1');
  await press(page, 'Continue');
  await confirm(page, 'Publish the offer', 'Your offer is published');
  const offer = (await api.get('/v1/offers')).offers.find(({ from }) => from === customer.account);
  assert.equal(offer?.until, String(until));

  const { page: other } = await open(`wallet#offer=${offer?.offer}`, { identity: buyer });
  await press(other, 'Buy');
  await see(other, 'The voucher that you get expires in');
  // The confirmation stays open until the voucher has expired by the page's clock.
  const passTime = (now: number): void => {
    const elapsed = performance.now() + now - Date.now();
    Date.now = () => now;
    performance.now = () => elapsed;
  };
  await other.evaluate(passTime, Number(until) + 60_000);
  await press(other, 'Buy now');
  await other.getByRole('dialog').getByText('This voucher has expired').waitFor();
  assert.equal(await balanceOf(buyer.account), 5000n);
});

browserTest('a shared link shows its offer, auction or request to a friend without a wallet', async ({ open }) => {
  const { issuer, customer, asset } = await customerWithVouchers(1n, { name: 'Breakfast' });
  const until = inMilliseconds(3_600_000);
  const sides = { give: [{ asset, amount: 10n }], want: [{ asset: network.currency, amount: 3000n }] };
  const [auction, offer, { page: own }] = await Promise.all([
    sell(customer, asset, { type: 'English', step: 100n, extension: 0n }, until),
    send(
      [{ type: 'OfferCreate', from: issuer.account, ...sides, isDivisible: true, until, note: '' }],
      [issuer.signer],
    ),
    open('wallet#/new-request', { identity: customer }),
  ]);
  await fill(own, 'Amount', '12.34');
  await own.getByLabel('Amount', { exact: true }).press('Enter');
  const request = await own.getByLabel('Link', { exact: true }).inputValue();

  const { page } = await open(`wallet#auction=${auction}`);
  await see(page, 'Breakfast');
  await see(page, 'Minimum bid€1.00');
  await button(page, 'Create a wallet').waitFor();
  assert.equal(await page.getByLabel('Your 24 words').count(), 0);
  await check(page, 'visitor-auction');
  await visit(page, new URL(request).hash);
  await see(page, '€12.34');
  await check(page, 'visitor-request');
  await visit(page, `offer=${offer.id}:0`);
  await see(page, 'Price for each€3.00');
  await check(page, 'visitor-offer');

  // The friend opens a wallet, and is still at the offer.
  const friend = await newAccount({ funds: 300n });
  await press(page, 'Restore my wallet on this device');
  await press(page, 'Key file');
  await chooseFile(page.getByLabel('Backup file or key file'), friend.keyFile);
  await fill(page, 'Account', friend.account);
  await press(page, 'Open the wallet');
  await press(page, 'Buy');
  await confirm(page, 'Buy now', 'Bought');
  assert.deepEqual([await balanceOf(friend.account, asset), await balanceOf(friend.account)], [1n, 0n]);
});

browserTest('a desk’s offer for its points is a reward, and a voucher is swapped for another', async ({ open }) => {
  const [shop, customer] = await Promise.all([newMerchant({ label: 'Lotus Café' }), newAccount()]);
  const [points, until] = [`${shop.prefix}P`, inMilliseconds(3_600_000)];
  const kind = { issuer: network.institution, kind: 'Points', decimals: 0, powers: { freeze: 'Never' } } as const;
  const grant = { account: shop.account, assetPrefix: shop.prefix, name: shop.label, until };
  await send(
    [
      { type: 'Rights', value: { type: 'Grant', ...grant } },
      { type: 'AssetCreate', asset: points, name: 'Stars', ...kind },
      { type: 'AssetMint', asset: points, to: shop.account, amount: 1000n },
    ],
    [await operator()],
  );
  const [coffee, cake] = [await newVoucher(shop, { name: 'Free coffee' }), await newVoucher(shop, { name: 'Cake' })];
  const sides = { give: [{ asset: cake, amount: 1n }], want: [{ asset: coffee, amount: 1n }] };
  const [{ page: desk }] = await Promise.all([
    open(`merchant#/campaign/${coffee}`, { identity: shop }),
    transfer(shop, customer.account, points, 50n),
    send([{ type: 'OfferCreate', from: shop.account, ...sides, isDivisible: false, until, note: '' }], [shop.signer]),
  ]);
  await press(desk, 'Sell on the market');
  await desk.getByLabel('Price in').selectOption(points);
  await fill(desk, 'How many', '5');
  await fill(desk, 'Price for each', '30');
  await check(desk, 'reward-desk');
  await press(desk, 'Put on sale');
  await see(desk, '0 of 5 sold');
  await desk.close();

  const { page } = await open(`wallet#/points/${points}`, { identity: customer });
  const buy = page.getByRole('region', { name: 'Rewards' }).getByRole('button', { name: 'Buy' });
  await buy.waitFor();
  await check(page, 'rewards');
  await buy.click();
  assert.match(await page.getByRole('dialog').innerText(), /You pay\s+30 “Stars”\s+You get\s+Free coffee/);
  await check(page, 'reward-confirm');
  await confirm(page, 'Buy now', 'Bought');
  assert.deepEqual([await balanceOf(customer.account, coffee), await balanceOf(customer.account, points)], [1n, 20n]);
  await visit(page, `/points/${points}`);
  await see(page, 'You need another 10 “Stars”');
  assert.equal(await buy.count(), 0);

  await visit(page, `/market/all:${coffee}`);
  await see(page, 'In exchange for');
  assert.ok(!(await page.getByRole('main').innerText()).includes(shop.prefix));
  await check(page, 'market-swap');
  await follow(page, /Cake.+Swap$/);
  await press(page, 'Swap');
  await confirm(page, 'Swap now', 'Swapped');
  assert.deepEqual([await balanceOf(customer.account, coffee), await balanceOf(customer.account, cake)], [0n, 1n]);
});
