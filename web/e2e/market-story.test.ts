// In the start page's roles and on a phone: points earned at one bank's café pay for a voucher of another bank's bookshop.
// Only the pages change the ledger. The test advances the clock, to end the auction.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { checkScreen } from './harness/index.ts';
import { enterCode, enterTotal, fill, press, shows } from './shop-steps.ts';
import { link, newTab, roleAddress, startTest } from './start-steps.ts';
import { CHINESE, ENGLISH } from './story-words.ts';
import { closeResult } from './wallet-steps.ts';

const IN_ENGLISH = {
  ...ENGLISH,
  cafePoints: 'Café points',
  bookshop: 'Lantern Books',
  bookPoints: 'Book points',
  voucher: 'Book voucher',
  earned: '48 points earned',
  convertTo: 'Convert to Book points',
  convert: 'Convert now',
  converted: 'Converted',
  auction: 'Auction',
  priceIn: 'Price in',
  least: 'Minimum bid',
  duration: 'Duration',
  minutes: '5 minutes',
  startAuction: 'Start the auction',
  started: 'It is on the market',
  search: 'Search by shop or name',
  noMatch: 'Nothing matches your search',
  yourBid: 'Your bid',
  bid: 'Bid',
  placeBid: 'Place the bid',
  leads: 'Your bid was placed',
  won: 'You won this auction for 20 “Book points”',
  linkAmount: 'Amount',
  linkNote: 'What it is for (optional)',
  book: 'An atlas',
  createLink: 'Create the link',
  asCustomer: 'Open as the customer',
  openWallet: 'Open my wallet',
  pay: 'Pay',
  payNow: 'Pay now',
  money: 'Money',
  sales: 'Sales',
  gross: 'Gross sales',
  discounts: 'Discounts given',
};

const IN_CHINESE: typeof IN_ENGLISH = {
  ...CHINESE,
  cafePoints: '咖啡积分',
  bookshop: '灯笼书店',
  bookPoints: '书香积分',
  voucher: '购书券',
  earned: '已获得 48 积分',
  convertTo: '兑换为书香积分',
  convert: '立即兑换',
  converted: '兑换成功',
  auction: '拍卖',
  priceIn: '计价方式',
  least: '起拍价',
  duration: '时长',
  minutes: '5 分钟',
  startAuction: '开始拍卖',
  started: '已上架',
  search: '搜索商家或名称',
  noMatch: '没有找到相关内容',
  yourBid: '你的出价',
  bid: '出价',
  placeBid: '提交出价',
  leads: '出价成功',
  won: '你以 20 “书香积分” 拍得',
  linkAmount: '金额',
  linkNote: '收款事由（选填）',
  book: '一本地图册',
  createLink: '生成链接',
  asCustomer: '以顾客身份打开',
  openWallet: '打开我的卡包',
  pay: '付款',
  payNow: '立即支付',
  money: '余额支付',
  sales: '交易明细',
  gross: '销售额',
  discounts: '优惠金额',
};

const PORT_OFFSET = 50;

for (const words of [IN_ENGLISH, IN_CHINESE]) {
  const { language, bookshop, bookPoints, voucher } = words;
  const story: Parameters<typeof startTest>[1] = async (open, start) => {
    const node = await start();
    const { page: seller, newTab: openTab } = await open(
      await roleAddress(node, 'bookshop', 'merchant#/campaign/STARTBOKV0'),
      { language },
    );
    const as = async (role: string, target?: string) => openTab(await roleAddress(node, role, target));
    let screens = 0;
    const check = async (page: Page, name: string, ...texts: (string | RegExp)[]): Promise<void> => {
      await shows(page, ...texts);
      await checkScreen(page, `market-${language}-${String(++screens).padStart(2, '0')}-${name}`);
    };
    await shows(seller, voucher);

    // The customer pays 48.00 at the café, and earns 48 points.
    const till = await as('till');
    await enterTotal(till, '48');
    await check(till, 'till-bill', '48.00');
    const payer = await as('customer', 'wallet#/payment-code');
    const code = await payer.getByTestId('payment-code').innerText();
    await check(payer, 'code');
    await enterCode(till, code);
    await shows(till, words.received);
    await node.control('clock/advance', { by: '30s' });
    await check(payer, 'paid-cafe', words.paid, '48.00', words.shop);
    await check(till, 'till-paid', words.received, words.earned);
    await closeResult(payer, words.done);
    await Promise.all([till.close(), payer.close()]);

    // They become 24 of the bookshop's points.
    const holder = await as('customer', 'wallet#/points/STARTCAFP');
    await check(holder, 'points', `48 ${words.cafePoints}`, words.convertTo, bookshop);
    await link(holder, words.convertTo).click();
    await check(holder, 'convert', `24 “${bookPoints}”`);
    await press(holder, words.review);
    await check(holder, 'convert-confirm', words.convert, `24 “${bookPoints}”`);
    await press(holder, words.convert);
    await check(holder, 'converted', words.converted);
    await closeResult(holder, words.done);
    await holder.close();

    await check(seller, 'campaign', voucher, words.auction);
    await press(seller, words.auction);
    await seller.getByLabel(words.priceIn).selectOption({ label: bookPoints });
    await fill(seller, words.least, '20');
    await seller.getByLabel(words.duration).selectOption({ label: words.minutes });
    await check(seller, 'new-auction');
    await press(seller, words.startAuction);
    await check(seller, 'on-sale', words.started, `20 “${bookPoints}”`);
    await seller.close();

    // The search finds the auction by the shop's name, and not by another's.
    const bidder = await as('customer', 'wallet#/market/auctions');
    await fill(bidder, words.search, words.shop);
    await shows(bidder, words.noMatch);
    await fill(bidder, words.search, bookshop);
    await check(bidder, 'market', voucher, bookshop, `20 “${bookPoints}”`);
    await link(bidder, voucher).click();
    await check(bidder, 'auction', words.yourBid, bookshop);
    await fill(bidder, words.yourBid, '20');
    await press(bidder, words.bid);
    await check(bidder, 'bid-confirm', words.placeBid);
    await press(bidder, words.placeBid);
    await check(bidder, 'bid-leads', words.leads, words.done);
    await closeResult(bidder, words.done);
    await node.control('clock/advance', { by: '10m' });
    await check(bidder, 'won', words.won);
    await bidder.close();

    // A book of 25.00 costs the voucher and 15.00.
    const desk = await as('bookshop', 'merchant#/links');
    await fill(desk, words.linkAmount, '25');
    await fill(desk, words.linkNote, words.book);
    await check(desk, 'new-link');
    await press(desk, words.createLink);
    await check(desk, 'link', words.asCustomer);
    const buyer = await newTab(link(desk, words.asCustomer));
    await check(buyer, 'checkout', bookshop, words.book, '25.00', words.openWallet);
    await link(buyer, words.openWallet).click();
    const parts = new RegExp(`“${voucher}” 10\\.00 DEM ${words.money} 15\\.00 DEM`);
    await buyer.getByRole('checkbox', { name: voucher }).check();
    await check(buyer, 'request', bookshop, words.book, parts);
    await press(buyer, words.pay);
    await check(buyer, 'pay-confirm', words.payNow, parts);
    await press(buyer, words.payNow);
    await check(buyer, 'paid-books', words.paid, parts);
    await closeResult(buyer, words.done);
    await buyer.evaluate(() => (location.hash = '#/'));
    await check(buyer, 'wallet', '437.00', `4 ${bookPoints}`);
    const [customer = ''] = /AB\d\d-\d+/.exec(await buyer.locator('main').innerText()) ?? [];
    const { balances } = await node.api.get('/v1/accounts/{account}/balances', { path: { account: customer } });
    assert.ok(balances.every(({ asset, available }) => !asset.startsWith('STARTBOKV') || available === '0'));

    await press(desk, words.sales);
    await check(desk, 'sales', `${words.gross} 15.00 DEM`, `${words.discounts} 10.00 DEM`, words.book);
  };
  startTest(`a café’s points win a voucher of another bank’s bookshop (${language})`, story, PORT_OFFSET);
}
