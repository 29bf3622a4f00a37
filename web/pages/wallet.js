// What the key in this browser controls: what is there, giving it by a link, paying, swapping and asking for it, and showing a
// voucher to a cashier. What others sell is in market.js.
import { ask, askAll, giftCreate, hex, keyOf, offerCreate, requestCreate, requestPay, transfer, voucherShow } from './syndic.js';
import { act, amountText, attempt, fill, find, legOf, make, offerFile, onClick, onSubmit, openAccount, say, show, timeText, translate, unitsOf } from './page.js';
import { drawMarket } from './market.js';
import { picture } from './qr.js';

const words = translate({
  en: {
    title: 'Wallet', start: 'This browser has no key yet. Open a gift that somebody sent you, or use a key that you have.', keyfile: 'Key file', account: 'Account', enter: 'Open',
    empty: 'There is nothing in the account yet.', present: 'Show to a cashier', amount: 'How much', give: 'Give by a link', to: 'To which account', pay: 'Pay',
    keep: 'Whoever has this key can spend what is in the account. Keep the file: this browser may forget the key.', file: 'Save the key',
    link: 'Whoever opens this link first can claim it. Unclaimed, it comes back in seven days.', shown: 'Let the cashier scan this. It can be used until',
    asked: 'Somebody asks for a payment', want: 'In exchange for, such as 5 EUR', swap: 'Offer the exchange', ask: 'Ask for so much by a link', market: 'What others offer',
    asking: 'Whoever opens this link can pay it, once, in the next seven days.', offered: 'Offered. If nobody takes it in seven days, it comes back.', over: 'It was paid already, or its time is over.', yours: 'You ask for this. Send the link to who pays.',
    wait: 'One moment…', paid: 'Paid.', ready: 'Send the link to whom it is for.', redeemed: 'Redeemed:', free: 'Nobody accepted it: it is yours again.',
    wrongAmount: 'That is no amount of it.', wrongAccount: 'That is no account. Look at it again.', wrongFile: 'That is no key file, or it is protected by a passphrase.', other: 'The key does not belong to this account.',
  },
  zh: {
    title: '钱包', start: '此浏览器还没有密钥。请打开别人送给你的礼物，或使用你已有的密钥。', keyfile: '密钥文件', account: '账户', enter: '打开',
    empty: '账户中还没有资产。', present: '向收银员出示', amount: '数量', give: '通过链接赠送', to: '收款账户', pay: '付款',
    keep: '任何持有此密钥的人都可以使用该账户中的资产。请保存文件：浏览器可能会丢失密钥。', file: '保存密钥',
    link: '第一个打开此链接的人可以领取。七天内无人领取将自动退回。', shown: '请让收银员扫描。有效期至',
    asked: '有人向你收款', want: '换取，例如 5 EUR', swap: '发布交换', ask: '通过链接收款', market: '他人的出价',
    asking: '七天内，任何打开此链接的人都可以付款一次。', offered: '已发布。七天内无人接受将自动退回。', over: '已付款或已过期。', yours: '这是你发起的收款。请把链接发给付款人。',
    wait: '请稍候…', paid: '已付款。', ready: '请把链接发送给对方。', redeemed: '已兑换：', free: '无人受理，已退回给你。',
    wrongAmount: '数量有误。', wrongAccount: '账户号码有误，请检查。', wrongFile: '这不是密钥文件，或已用密码保护。', other: '该密钥不属于此账户。',
  },
});
const SHOWN_FOR = 5 * 60 * 1000;
const GIVEN_FOR = 7 * 24 * 60 * 60 * 1000;

const own = { account: null, key: null, chosen: null, terms: null, held: '', asked: null };

function hand(explained, secret) {
  find('explained').textContent = explained;
  find('secret').textContent = secret;
  find('picture').replaceChildren(...[picture(secret)].filter(Boolean));
  show('code', true);
  find('code').scrollIntoView({ block: 'nearest' });
}

const nothing = make('li', {}, words.empty);
/** The button of each asset that is there, and how much of it there is now. */
const holdings = new Map();

function holdingRow(balance) {
  const { asset } = balance;
  if (!holdings.has(asset)) {
    const button = make('button', { type: 'button', data: { asset } });
    button.addEventListener('click', () => attempt(words, () => choose(holdings.get(asset).balance)));
    holdings.set(asset, { row: make('li', {}, button), button });
  }
  const holding = holdings.get(asset);
  holding.balance = balance;
  holding.button.textContent = amountText(balance.available, balance);
  return holding.row;
}

async function refresh() {
  const balances = await askAll(`/v1/accounts/${own.account}/balances`, 'balances');
  const held = JSON.stringify(balances);
  if (held === own.held) return;
  own.held = held;
  const rows = balances.filter((balance) => balance.available !== '0').map(holdingRow);
  fill('holdings', rows.length > 0 ? rows : [nothing]);
}

async function choose(balance) {
  const { name } = await ask(`/v1/assets/${balance.asset}`);
  // What has no terms is no voucher.
  const terms = await ask(`/v1/vouchers/${balance.asset}`).then((voucher) => voucher.terms, () => null);
  Object.assign(own, { chosen: balance, terms });
  find('what').textContent = name;
  show('present', terms !== null);
  show('chosen', true);
  say('');
}

async function present() {
  const code = await keyOf(crypto.getRandomValues(new Uint8Array(32)));
  const until = Date.now() + SHOWN_FOR;
  // Of a voucher with a balance, which is worth nothing by itself, all of it; the purchase takes what it needs.
  const amount = own.terms.worth ? 1 : own.chosen.available;
  await act(voucherShow({ from: own.account, asset: own.chosen.asset, amount, code, until }), [own.key]);
  hand(`${words.shown} ${timeText(until)}.`, hex(code.seed));
  say('');
  watch(code).catch((error) => say(error.message));
}

/** Says what became of a voucher that is shown. */
async function watch(code) {
  for (let shown = { status: 'open' }; ; await new Promise((done) => setTimeout(done, 1000))) {
    // The answer may be lost; the next one says the same.
    shown = await ask(`/v1/shown/${code.name}`).catch(() => shown);
    if (shown.status === 'open') continue;
    // By now another code or link may stand there.
    if (find('secret').textContent === hex(code.seed)) show('code', false);
    if (shown.status !== 'redeemed') return say(words.free);
    const { decimals } = await ask(`/v1/assets/${shown.terms.currency}`);
    return say(`${words.redeemed} ${amountText(shown.paid, { asset: shown.terms.currency, decimals })}, ${shown.redeemed_by}`);
  }
}

async function give(amount) {
  const key = await keyOf(crypto.getRandomValues(new Uint8Array(32)));
  // Shown before it is sent: should the answer be lost, the link is not.
  const showLink = () => hand(words.link, `${location.origin}/gift#${hex(key.seed)}`);
  await act(giftCreate({ from: own.account, asset: own.chosen.asset, amount, key, until: Date.now() + GIVEN_FOR }), [own.key], showLink);
  say(words.ready);
}

const until = () => Date.now() + GIVEN_FOR;

async function swap(amount) {
  const want = await legOf(find('want').value);
  const give = [{ asset: own.chosen.asset, amount }];
  await act(offerCreate({ from: own.account, give, want: [want], until: until() }), [own.key]);
  say(words.offered);
}

async function askFor(amount) {
  const { id } = await act(requestCreate({ to: own.account, asset: own.chosen.asset, amount, until: until() }), [own.key]);
  hand(words.asking, `${location.origin}/wallet#pay=${id}:0`);
  say('');
}

async function pay(amount) {
  await act(transfer({ from: own.account, to: find('to').value, asset: own.chosen.asset, amount }), [own.key]);
  say(words.paid);
}

/** Somebody's request, if a link with one was opened. */
async function drawRequest() {
  const id = /^#pay=([0-9a-f]{64}:[0-9]+)$/.exec(location.hash)?.[1];
  show('asked', false);
  if (!id) return say('');
  const request = await ask(`/v1/requests/${id}`);
  own.asked = { id, ...request };
  say('');
  find('price').textContent = request.amount ? amountText(request.amount, request) : request.asset;
  find('payee').textContent = `${request.to_label ?? ''} ${request.to}`.trim();
  find('reason').textContent = [request.reference, request.note].filter(Boolean).join(' · ');
  show('free', !request.amount);
  show('answer', request.status === 'open' && request.to !== own.account);
  if (request.status !== 'open') say(words.over);
  else if (request.to === own.account) say(words.yours);
  show('asked', true);
}

async function answer() {
  const { id, amount, decimals } = own.asked;
  await act(requestPay({ request: id, by: own.account, amount: amount ?? unitsOf(find('paid').value, decimals) }), [own.key]);
  show('answer', false);
  say(words.paid);
}

const MOVES = { give, pay, swap, ask: askFor };
onClick('present', words, present);
onSubmit('answer', words, answer);
onSubmit('move', words, (event) => MOVES[event.submitter.id](unitsOf(find('amount').value, own.chosen.decimals)));
// Enter does what its field is for; the amount is for everything.
for (const [field, move] of [['amount', null], ['to', 'pay'], ['want', 'swap']]) {
  find(field).addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (move) find(move).click();
  });
}
window.addEventListener('hashchange', () => attempt(words, drawRequest));

await openAccount(words, async ({ account, key }) => {
  Object.assign(own, { account, key });
  find('own').textContent = account;
  offerFile(key);
  show('wallet', true);
  const look = async () => { await refresh(); await drawMarket(own); };
  // One after the other, however slow the answers are.
  const lookAgain = () => setTimeout(() => look().catch(() => {}).then(lookAgain), 2000);
  try {
    await refresh();
    await drawRequest();
    await drawMarket(own);
  } finally {
    lookAgain();
  }
});
