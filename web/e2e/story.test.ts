// The life of a voucher, through the pages alone: four devices that exchange nothing but links and QR codes.
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { api, balanceOf, browserTest, checkScreen, network, newMerchant, readQr } from './harness/index.ts';
import type { Open, OpenOptions } from './harness/index.ts';
import { button, enterCode, fill, press, shows } from './shop-steps.ts';

const ENGLISH = {
  shop: 'Corner Café',
  keyFile: 'The shop’s key file',
  account: 'The shop’s account number',
  signIn: 'Sign in',
  template: 'Amount off',
  amount: 'Amount off',
  create: 'Create campaign',
  link: 'Link',
  staff: 'Tills and staff',
  addTill: 'Add a till or staff',
  pair: 'Add and show the pairing code',
  value: '€5 off',
  validity: 'Valid until',
  claim: 'Claim',
  toWallet: 'Use it',
  forward: 'Forward as a gift',
  greetingField: 'Greeting',
  greeting: 'Coffee is on me this week!',
  nameField: 'Nickname (optional)',
  name: 'Alice',
  review: 'Continue',
  makeGift: 'Create the gift link',
  taken: 'This gift was already claimed.',
  present: 'Use at the till',
  code: 'Redemption code',
  total: 'Bill total',
  scan: 'Scan with camera',
  accepted: 'Accepted',
  saved: 'You saved €5.00',
  closeSale: 'Paid in cash',
  nextSale: 'Next sale',
  refused: 'Refused',
  reused: 'Already used',
  newSale: 'Start a new sale',
  returns: 'Returns',
  saleNumber: 'Sale number',
  find: 'Find the sale',
  returnOne: 'Return',
  confirmReturn: 'Confirm the return',
  returned: 'Return complete',
  voucherBack: 'The voucher is back in your wallet.',
};

const CHINESE: typeof ENGLISH = {
  shop: '街角咖啡',
  keyFile: '店铺密钥文件',
  account: '店铺账号',
  signIn: '登录',
  template: '代金券',
  amount: '面额',
  create: '创建活动',
  link: '链接',
  staff: '收银台与员工',
  addTill: '添加收银台或员工',
  pair: '添加并显示绑定码',
  value: '减€5',
  validity: '有效期至',
  claim: '立即领取',
  toWallet: '去使用',
  forward: '转赠好友',
  greetingField: '祝福语',
  greeting: '请你喝杯咖啡',
  nameField: '你的昵称（选填）',
  name: '小明',
  review: '下一步',
  makeGift: '确认转赠',
  taken: '已被领取。',
  present: '立即使用',
  code: '券码',
  total: '消费金额',
  scan: '扫一扫',
  accepted: '核销成功',
  saved: '已优惠 €5.00',
  closeSale: '现金收款',
  nextSale: '下一单',
  refused: '核销失败',
  reused: '该券已核销',
  newSale: '开始下一单',
  returns: '退货',
  saleNumber: '销售单号',
  find: '查找订单',
  returnOne: '退券',
  confirmReturn: '确认退券',
  returned: '退券成功',
  voucherBack: '卡券已退回卡包。',
};

async function playStory(open: Open, words: typeof ENGLISH, options: OpenOptions): Promise<void> {
  const check = (page: Page, name: string): Promise<void> => checkScreen(page, `story-${name}-${options.language}`);
  const linkOn = (page: Page): Promise<string> =>
    page.getByRole('textbox', { name: words.link, exact: true }).inputValue();
  const claim = async (page: Page): Promise<void> => {
    await press(page, words.claim);
    await page.getByRole('link', { name: words.toWallet }).click();
    await shows(page, words.present, words.value, words.shop, words.validity);
  };

  // The shop goes from sign-in to a shareable voucher in six steps, and pairs a till.
  const [shop, { page: desk }] = await Promise.all([newMerchant({ label: words.shop }), open('merchant', options)]);
  await desk.getByLabel(words.keyFile).setInputFiles(shop.keyFile);
  await fill(desk, words.account, shop.account);
  await press(desk, words.signIn);
  await desk.getByRole('link', { name: words.template }).first().click();
  await fill(desk, words.amount, '5');
  await press(desk, words.create);
  const campaignLink = await linkOn(desk);
  assert.ok(campaignLink.startsWith(`${options.prefix ? network.prefixedUrl : network.publicUrl}/gift?g=`), campaignLink);
  await check(desk, 'desk');
  await press(desk, words.staff);
  await press(desk, words.addTill);
  await press(desk, words.pair);
  const till = await open(await linkOn(desk), options);
  await desk.close();

  // A customer claims a voucher, and forwards it to a friend.
  const { page: customer } = await open(campaignLink, options);
  await shows(customer, words.value, words.shop, words.validity);
  await claim(customer);
  await press(customer, words.forward);
  await fill(customer, words.greetingField, words.greeting);
  await fill(customer, words.nameField, words.name);
  await press(customer, words.review);
  await button(customer, words.makeGift).dblclick();
  const giftLink = await linkOn(customer);
  await customer.reload();
  assert.equal(await linkOn(customer), giftLink);

  // The chat adds a full stop to the link. The friend claims the voucher and presents it.
  const { page: friend } = await open(`${giftLink}.`, options);
  await shows(friend, words.name, words.greeting, words.value, words.shop);
  await check(friend, 'gift');
  await claim(friend);
  await customer.goto(giftLink);
  await shows(customer, words.taken);
  await customer.close();
  await press(friend, words.present);
  const code = await readQr(friend.getByRole('img', { name: words.code }));
  const shortCode = await friend.getByTestId('short-code').innerText();
  await check(friend, 'code');

  // The till scans it. The same code, typed for another sale, is refused.
  await fill(till.page, words.total, '12.80');
  await till.showToCamera(code);
  await press(till.page, words.scan);
  await shows(till.page, words.accepted, '−€5.00', '€7.80');
  await check(till.page, 'accepted');
  await shows(friend, words.saved, words.shop);
  const sale = await till.page.locator('.sale-number').innerText();
  const { redemptions } = await api.get('/v1/redemptions', { query: { account: shop.account } });
  const { holder, asset, paid, spend } = redemptions[0] ?? assert.fail('the ledger has no redemption');
  assert.deepEqual([paid, spend, await balanceOf(holder, asset)], ['500', '1280', 0n]);
  await press(till.page, words.closeSale);
  await press(till.page, words.nextSale);
  await enterCode(till.page, shortCode, '9');
  await shows(till.page, words.refused, words.reused, sale);
  await check(till.page, 'reused');
  await press(till.page, words.newSale);

  // The friend returns the goods, and has the voucher again.
  await press(till.page, words.returns);
  await fill(till.page, words.saleNumber, sale);
  await press(till.page, words.find);
  await press(till.page, words.returnOne);
  await press(till.page, words.confirmReturn);
  await shows(till.page, words.returned);
  await shows(friend, words.voucherBack);
  assert.equal(await balanceOf(holder, asset), 1n);
  assert.equal((await api.get('/v1/vouchers/{asset}', { path: { asset } })).redeemed, '0');
}

browserTest('a voucher is made, claimed, forwarded, redeemed once and returned', ({ open }) =>
  playStory(open, ENGLISH, { language: 'en' }),
);

browserTest('the same in Chinese, without WebCrypto Ed25519 or BarcodeDetector, under a path prefix', ({ open }) =>
  playStory(open, CHINESE, { language: 'zh', legacyBrowser: true, prefix: true }),
);
