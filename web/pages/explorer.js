// The explorer: what this node knows of the chain, for people. The address behind # says what is shown, so that it can be sent on.
import { ask, askAll } from './syndic.js';
import { amountText, find, language, make, say, timeText } from './page.js';

const WORDS = {
  en: {
    title: 'Explorer', go: 'Find', search: 'Height, transaction, account or asset', blocks: 'Blocks', accounts: 'Accounts', assets: 'Assets', vouchers: 'Vouchers', market: 'Market', validators: 'Validators', wallet: 'Wallet',
    block: 'Block', transaction: 'Transaction', account: 'Account', asset: 'Asset', height: 'Height', time: 'Time', leader: 'Led by', transactions: 'Transactions', digest: 'Digest', parent: 'Block below', root: 'State root', epoch: 'Epoch',
    attested: 'Attested by', state: 'What became of it', what: 'What it asked for', moved: 'What moved', change: 'Change', after: 'Then there was', signers: 'Signed by', proof: 'Download the proof', why: 'Refused', applied: 'applied', refused: 'refused', expired: 'expired', unknown: 'not known yet',
    label: 'Name', status: 'Status', opened: 'Opened', keys: 'Keys', holds: 'What it has', free: 'Free', held: 'Set aside', history: 'What touched it', older: 'Older', missing: 'This node has no history up to block', issuer: 'Issuer', kind: 'Kind', supply: 'There is', most: 'At most', code: 'Code', issue: 'Issue',
    institution: 'Institution', weight: 'Weight', led: 'Turns', missed: 'Missed', redeemed: 'Redeemed', paid: 'Merchants were paid', until: 'Until', worth: 'Worth', gives: 'Gives', wants: 'For', lot: 'Lot', price: 'Price', from: 'From', none: 'There is nothing yet.',
    lost: 'Nothing here has this name. Heights are numbers, transactions have 64 letters and digits, accounts look like YZ17-87144583, assets like CZK.', behind: 'The node does not answer. Is it running?',
  },
  zh: {
    title: '浏览器', go: '查找', search: '高度、交易、账户或资产', blocks: '区块', accounts: '账户', assets: '资产', vouchers: '优惠券', market: '市场', validators: '验证人', wallet: '钱包',
    block: '区块', transaction: '交易', account: '账户', asset: '资产', height: '高度', time: '时间', leader: '出块人', transactions: '交易', digest: '摘要', parent: '上一区块', root: '状态根', epoch: '纪元',
    attested: '证明人', state: '结果', what: '请求内容', moved: '资金变动', change: '变动', after: '变动后', signers: '签名', proof: '下载证明', why: '拒绝原因', applied: '已执行', refused: '被拒绝', expired: '已过期', unknown: '尚不清楚',
    label: '名称', status: '状态', opened: '开户时间', keys: '密钥', holds: '持有资产', free: '可用', held: '预留', history: '相关交易', older: '更早', missing: '此节点没有截至以下区块的历史记录：', issuer: '发行人', kind: '类型', supply: '总量', most: '上限', code: '代码', issue: '发行',
    institution: '机构', weight: '权重', led: '轮次', missed: '缺席', redeemed: '已兑换', paid: '已付商户', until: '截止', worth: '价值', gives: '提供', wants: '换取', lot: '拍品', price: '价格', from: '来自', none: '暂无内容。',
    lost: '没有找到。高度为数字，交易为64个字符，账户如 YZ17-87144583，资产如 CZK。', behind: '节点没有响应。它在运行吗？',
  },
};
const words = WORDS[language];

const link = (place, label = place.slice(place.indexOf('/') + 1)) => make('a', { href: `#${place}` }, label);
const digest = (value) => make('code', {}, value);
/** A list of facts; what is missing is left out. */
const facts = (pairs) => make('dl', {}, pairs.filter(([, value]) => value !== undefined && value !== null && value !== '').map(([name, value]) => [make('dt', {}, name), make('dd', {}, value)]));
function table(heads, rows) {
  if (rows.length === 0) return make('p', {}, words.none);
  const head = make('tr', {}, heads.map((name) => make('th', { scope: 'col' }, name)));
  const body = rows.map((cells) => make('tr', {}, cells.map((cell) => make('td', {}, cell))));
  return make('div', { className: 'scroll' }, make('table', {}, make('thead', {}, head), make('tbody', {}, body)));
}
const section = (title, ...inside) => make('section', {}, make('h2', {}, title), inside);

const assets = new Map();
async function decimalsOf(asset) {
  if (!assets.has(asset)) assets.set(asset, (await ask(`/v1/assets/${asset}`)).decimals);
  return assets.get(asset);
}
const money = async (units, asset) => amountText(units, { asset, decimals: await decimalsOf(asset) });
const leg = ({ asset, amount }) => money(amount, asset);
const legs = async (all) => (await Promise.all(all.map(leg))).join(' + ');

/** A proof, as `syndic verify` reads it, saved as a file. */
function proof(path, name) {
  const element = make('button', { type: 'button', className: 'second' }, words.proof);
  element.addEventListener('click', async () => {
    try {
      const document = `${JSON.stringify(await ask(path), null, 2)}\n`;
      make('a', { href: URL.createObjectURL(new Blob([document], { type: 'application/json' })), download: `${name}.proof` }).click();
    } catch (error) {
      say(error.message);
    }
  });
  return element;
}

const postings = async (all) => table(
  [words.account, words.change, words.after],
  await Promise.all(all.map(async ({ account, asset, amount, direction, after }) => [
    account ? link(`account/${account}`) : words.issue,
    `${direction === 'credit' ? '+' : '−'}${await money(amount, asset)}`,
    await money(after, asset),
  ])),
);

const blockRow = (block) => [link(`block/${block.height}`), timeText(block.time), block.leader ?? '', String(block.transactions)];
const BLOCK_HEADS = [words.height, words.time, words.leader, words.transactions];

const PLACES = {
  async blocks(before) {
    const { blocks, next } = await ask(`/v1/blocks?limit=25${before ? `&before=${before}` : ''}`);
    return [words.blocks, table(BLOCK_HEADS, blocks.map(blockRow)), next && link(`blocks/${next}`, words.older)];
  },
  async block(height) {
    const { block, transactions, next } = await ask(`/v1/blocks/${height}?limit=1000`);
    const below = Number(block.height) > 0 ? link(`block/${Number(block.height) - 1}`) : undefined;
    return [
      `${words.block} ${block.height}`,
      facts([[words.time, timeText(block.time)], [words.leader, block.leader], [words.epoch, block.epoch], [words.attested, block.attested_by.join(', ')], [words.parent, below], [words.digest, digest(block.digest)], [words.root, digest(block.state_root)]]),
      section(words.transactions, table([words.transaction, words.state], transactions.map(({ id, state }) => [link(`transaction/${id}`), words[state]])), next ? '…' : ''),
    ];
  },
  async transaction(id) {
    const found = await ask(`/v1/transactions/${id}`);
    const known = found.state === 'applied' || found.state === 'refused';
    return [
      words.transaction,
      facts([[words.digest, digest(found.id)], [words.state, words[found.state]], [words.why, found.refusal?.message], [words.block, found.height && link(`block/${found.height}`)], [words.time, found.time && timeText(found.time)], [words.signers, found.content?.signers.map((key) => make('div', {}, digest(key)))]]),
      found.content && section(words.what, make('ol', {}, found.content.meaning.map((line) => make('li', {}, line)))),
      found.postings?.length > 0 && section(words.moved, await postings(found.postings)),
      known && proof(`/v1/proofs/receipt?transaction=${id}`, id.slice(0, 8)),
    ];
  },
  async accounts(after) {
    const { accounts, next } = await ask(`/v1/accounts?limit=50${after ? `&after=${after}` : ''}`);
    return [words.accounts, table([words.account, words.label, words.status], accounts.map(({ account, label, status }) => [link(`account/${account}`), label, status])), next && link(`accounts/${next}`, '…')];
  },
  async account(name) {
    const [id, before] = name.split('@');
    const account = await ask(`/v1/accounts/${id}`);
    const balances = await askAll(`/v1/accounts/${id}/balances`, 'balances');
    const { entries, next, missing_through: missing } = await ask(`/v1/accounts/${id}/history?limit=25${before ? `&before=${before}` : ''}`);
    const holds = balances.map((balance) => [link(`asset/${balance.asset}`), amountText(balance.available, balance), amountText(balance.held, balance), proof(`/v1/proofs/balance?account=${id}&asset=${balance.asset}`, `${id}-${balance.asset}`)]);
    return [
      `${words.account} ${id}`,
      facts([[words.label, account.label], [words.institution, account.institution], [words.status, [account.status, account.freeze_reason].filter(Boolean).join(': ')], [words.opened, timeText(account.opened)], [words.keys, account.keys.map(({ key }) => make('div', {}, digest(key)))]]),
      section(words.holds, table([words.asset, words.free, words.held, words.proof], holds)),
      section(words.history, table([words.time, words.what, words.state], entries.map((entry) => [timeText(entry.time), link(`transaction/${entry.transaction}`, entry.meaning.join('; ') || entry.transaction.slice(0, 8)), words[entry.state]])), next && link(`account/${id}@${next}`, words.older), missing && make('p', {}, `${words.missing} ${missing}`)),
    ];
  },
  async assets() {
    const list = await askAll('/v1/assets', 'assets');
    return [words.assets, table([words.asset, words.label, words.kind, words.issuer, words.supply], list.map((asset) => [link(`asset/${asset.asset}`), asset.name, asset.kind, asset.issuer, amountText(asset.supply, asset)]))];
  },
  async asset(code) {
    const asset = await ask(`/v1/assets/${code}`);
    const voucher = asset.kind === 'voucher' && (await ask(`/v1/vouchers/${code}`).catch(() => null));
    const terms = voucher && [[words.worth, voucher.terms.worth && (await money(voucher.terms.worth, voucher.terms.currency))], [words.until, timeText(voucher.terms.until)], [words.redeemed, voucher.redeemed], [words.paid, await money(voucher.paid, voucher.terms.currency)]];
    return [`${words.asset} ${code}`, facts([[words.label, asset.name], [words.kind, asset.kind], [words.issuer, asset.issuer], [words.supply, amountText(asset.supply, asset)], [words.most, asset.supply_max && amountText(asset.supply_max, asset)], ...(terms || [])])];
  },
  async vouchers() {
    const vouchers = await askAll('/v1/vouchers', 'vouchers');
    const rows = vouchers.map(async (voucher) => [link(`asset/${voucher.asset}`), voucher.name, amountText(voucher.supply, voucher), voucher.redeemed, await money(voucher.paid, voucher.terms.currency), timeText(voucher.terms.until)]);
    return [words.vouchers, table([words.asset, words.label, words.supply, words.redeemed, words.paid, words.until], await Promise.all(rows))];
  },
  async market() {
    const [{ offers }, { auctions }] = [await ask('/v1/offers'), await ask('/v1/auctions')];
    const offered = offers.map(async (offer) => [await legs(offer.left), await legs(offer.want), link(`account/${offer.from}`), timeText(offer.until)]);
    const sold = auctions.map(async (auction) => [await leg(auction.lot), await leg(auction.least), link(`account/${auction.from}`), timeText(auction.until)]);
    return [words.market, table([words.gives, words.wants, words.from, words.until], await Promise.all(offered)), section(words.lot, table([words.lot, words.price, words.from, words.until], await Promise.all(sold)))];
  },
  async validators() {
    const { validators, epoch } = await ask('/v1/validators');
    return [`${words.validators}, ${words.epoch} ${epoch}`, table([words.institution, words.weight, words.led, words.missed], validators.map((one) => [one.institution, one.weight, one.views_led ?? '', one.views_missed ?? '']))];
  },
};

/** Where a text that somebody looks for leads; one that could be several things leads to the first that exists. */
async function placeOf(text) {
  if (/^[0-9]+$/.test(text)) return `block/${text}`;
  if (/^[0-9a-f]{64}(:[0-9]+)?$/i.test(text)) return `transaction/${text.toLowerCase().slice(0, 64)}`;
  const name = text.toUpperCase();
  if (/^[A-Z]{2,8}[0-9]{2}-[0-9]+$/.test(name)) return `account/${name}`;
  if (/^[A-Z][A-Z0-9]{1,11}$/.test(name) && (await ask(`/v1/assets/${name}`).catch(() => null))) return `asset/${name}`;
  return null;
}

let shown = 0;
async function draw(moves) {
  const [place, ...rest] = decodeURIComponent(location.hash.slice(1)).split('/');
  const turn = ++shown;
  try {
    const [heading, ...parts] = await (PLACES[place] ?? PLACES.blocks)(rest.join('/'));
    // A later click may have been answered first.
    if (turn !== shown) return;
    find('heading').textContent = heading;
    document.title = `${heading} · ${find('name').textContent}`;
    find('content').replaceChildren(...parts.filter(Boolean));
    say('');
    if (moves) find('heading').focus();
  } catch (error) {
    if (turn === shown) say(error.problem ? error.message : words.behind);
  }
}

find('go').textContent = words.go;
find('wanted').placeholder = words.search;
find('wanted').ariaLabel = words.search;
document.documentElement.lang = language;
const places = ['blocks', 'accounts', 'assets', 'vouchers', 'market', 'validators'].map((place) => link(place, words[place]));
find('places').replaceChildren(...places, make('a', { href: '/wallet' }, words.wallet));
find('search').addEventListener('submit', async (event) => {
  event.preventDefault();
  const place = await placeOf(find('wanted').value.trim());
  if (place) location.hash = place;
  else say(words.lost);
});
window.addEventListener('hashchange', () => draw(true));
ask('/v1/status').then(({ name }) => { find('name').textContent = name; }, () => {});
await draw(false);
// New blocks show by themselves where the newest are shown.
new EventSource('/v1/events').addEventListener('block', () => {
  if (['', '#', '#blocks', '#blocks/'].includes(location.hash)) draw(false);
});
