// A merchant's desk: campaigns and how they go, new ones, and sheets of codes to print. Each code is a gift of one voucher.
import { ask, askAll, assetMint, giftCreate, hex, keyOf, voucherCreate, voucherTerms } from './syndic.js';
import { act, amountText, find, keyIn, legOf, make, onSubmit, openAccount, say, show, timeText, translate, unitsOf } from './page.js';
import { picture } from './qr.js';

const words = translate({
  en: {
    title: 'Campaigns', keyfile: 'Key file of the merchant', account: 'Account that hands vouchers out and pays for them', enter: 'Open the desk', fresh: 'New campaign', code: 'Code, such as SPRING', name: 'Name for people', worth: 'What one is worth, such as 5 EUR',
    percent: 'Per cent of the purchase (empty: all of it)', least: 'Least purchase (may be empty)', days: 'Days for which it is valid', merchants: 'Accounts of the merchants who redeem it, with commas', count: 'How many to issue', operator: 'Operator key file of the issuing institution', create: 'Begin the campaign',
    sheet: 'Print codes', which: 'Vouchers', cards: 'How many codes', make: 'Make the sheet', paper: 'Print', out: 'in circulation', redeemed: 'redeemed', paid: 'merchants were paid', until: 'until', none: 'No campaign pays from this account yet.', begun: 'The campaign has begun.', ready: 'Print the sheet now: the codes are nowhere else.',
    scan: 'Scan it and claim your voucher, until', wait: 'One moment…', wrongAmount: 'That is no amount.', wrongAccount: 'One of the merchants is no account. Look at it again.', wrongFile: 'That is no key file, or it is protected by a passphrase.', wrongCode: 'A code has 2 to 12 letters and digits.', other: 'The key does not belong to this account.',
  },
  zh: {
    title: '活动', keyfile: '商户密钥文件', account: '发放并支付优惠券的账户', enter: '打开', fresh: '新建活动', code: '代码，例如 SPRING', name: '名称', worth: '每张价值，例如 5 EUR',
    percent: '购买金额的百分比（留空为固定金额）', least: '最低消费（可选）', days: '有效天数', merchants: '受理商户账户，用逗号分隔', count: '发行数量', operator: '发行机构的操作密钥文件', create: '开始活动',
    sheet: '打印代码', which: '优惠券', cards: '数量', make: '生成', paper: '打印', out: '流通中', redeemed: '已兑换', paid: '已付商户', until: '截止', none: '此账户还没有活动。', begun: '活动已开始。', ready: '请立即打印：代码不会保存在其他地方。',
    scan: '扫码领取优惠券，截止', wait: '请稍候…', wrongAmount: '金额有误。', wrongAccount: '商户账户有误，请检查。', wrongFile: '这不是密钥文件，或已用密码保护。', wrongCode: '代码为2至12个字母或数字。', other: '该密钥不属于此账户。',
  },
});
const DAY = 24 * 60 * 60 * 1000;
/** So many gifts go into one transaction. */
const AT_ONCE = 50;
const own = { account: null, key: null, vouchers: [] };

/** How much of a whole is done. */
function bar(part, whole) {
  const of = (name, attributes) => {
    const element = document.createElementNS('http://www.w3.org/2000/svg', name);
    Object.entries(attributes).forEach(([key, value]) => element.setAttribute(key, value));
    return element;
  };
  const share = whole > 0 ? (100 * part) / whole : 0;
  const svg = of('svg', { viewBox: '0 0 100 4', preserveAspectRatio: 'none', class: 'bar', role: 'img', 'aria-label': `${Math.round(share)} %` });
  svg.append(of('rect', { width: 100, height: 4 }), of('rect', { width: share, height: 4, class: 'part' }));
  return svg;
}

async function draw() {
  const vouchers = await askAll('/v1/vouchers', 'vouchers');
  own.vouchers = vouchers.filter(({ terms }) => terms.fund === own.account);
  const cards = own.vouchers.map(async ({ asset, name, terms, supply, redeemed, paid, decimals }) => {
    const currency = { asset: terms.currency, decimals: (await ask(`/v1/assets/${terms.currency}`)).decimals };
    const [left, used] = [Number(supply), Number(redeemed)];
    return make(
      'section', { data: { campaign: asset } }, make('h2', {}, `${name} (${asset})`), bar(used, left + used),
      make('p', {}, `${redeemed} ${words.redeemed}, ${amountText(supply, { asset, decimals })} ${words.out}, ${words.paid} ${amountText(paid, currency)}, ${words.until} ${timeText(terms.until)}`),
      terms.budget ? bar(Number(paid), Number(terms.budget)) : null,
    );
  });
  find('campaigns').replaceChildren(...(cards.length ? await Promise.all(cards) : [make('p', {}, words.none)]));
  const chosen = find('which').value;
  find('which').replaceChildren(...own.vouchers.map(({ asset, name }) => make('option', { value: asset }, name)));
  if (chosen) find('which').value = chosen;
  show('print', own.vouchers.length > 0);
}

async function begin() {
  const value = (name) => find(name).value.trim();
  const asset = value('code').toUpperCase();
  if (!/^[A-Z][A-Z0-9]{1,11}$/.test(asset)) throw new Error('code');
  const operator = await keyIn(find('operator').files[0]);
  const worth = await legOf(value('worth'));
  const percent = value('percent') ? Number(unitsOf(value('percent').replace(/ *[%％]$/, ''), 2)) / 100 : undefined;
  if (percent === 0 || percent > 100) throw new Error('amount');
  const [from, issuer] = [Date.now() - 60_000, own.account.slice(0, own.account.indexOf('-') - 2)];
  // The ledger wants them in order: by institution, then by number.
  const parts = (account) => { const [code, number] = account.split('-'); return [code.slice(0, -2), BigInt(number ?? 0)]; };
  const before = ([code, number], [other, next]) => (code === other ? number < next : code < other);
  const redeemers = value('merchants').toUpperCase().split(/[ ,]+/).sort((left, right) => (before(parts(left), parts(right)) ? -1 : 1));
  const terms = {
    asset, currency: worth.asset, worth: worth.amount, percent, spendMin: value('least') ? unitsOf(value('least'), worth.decimals) : 0n,
    from, until: from + Number(unitsOf(value('days'), 0)) * DAY, redeemers, fund: own.account, reversible: 14 * DAY,
  };
  const made = [voucherCreate({ asset, issuer, name: value('name') || asset }), voucherTerms(terms), assetMint({ asset, to: own.account, amount: unitsOf(value('count'), 0) })];
  await act(made, [operator, own.key]);
  find('campaign').reset();
  find('more').open = false;
  say(words.begun);
  await draw();
}

async function print() {
  const voucher = own.vouchers.find(({ asset }) => asset === find('which').value);
  const until = Math.min(Number(voucher.terms.until), Date.now() + 30 * DAY);
  const keys = await Promise.all(Array.from({ length: Number(unitsOf(find('cards').value, 0)) }, () => keyOf(crypto.getRandomValues(new Uint8Array(32)))));
  const cards = [];
  // What is made is shown, also if there are too few vouchers for the rest.
  const drawSheet = () => { find('codes').replaceChildren(...cards); show('sheet', cards.length > 0); };
  for (let next = 0; next < keys.length; next += AT_ONCE) {
    const some = keys.slice(next, next + AT_ONCE);
    await act(some.map((key) => giftCreate({ from: own.account, asset: voucher.asset, amount: 1, key, until })), [own.key]);
    for (const key of some) {
      const link = `${location.origin}/gift#${hex(key.seed)}`;
      cards.push(make('li', {}, picture(link) ?? link, make('strong', {}, voucher.name), make('div', {}, `${words.scan} ${timeText(until)}`)));
    }
    drawSheet();
    say(`${cards.length} / ${keys.length}`);
  }
  say(words.ready);
  await draw();
}

onSubmit('campaign', words, begin);
onSubmit('print', words, print);
find('paper').addEventListener('click', () => window.print());

await openAccount(words, async ({ account, key, label }) => {
  Object.assign(own, { account, key });
  find('own').textContent = `${label} ${account}`.trim();
  show('desk', true);
  await draw();
});
