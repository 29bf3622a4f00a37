// Accepts vouchers into a merchant's account. The code comes from the camera, or from a scanner that types like a keyboard.
import { ask, bytesOf, keyOf, voucherAccept, voucherReverse } from './syndic.js';
import { canScan, scan } from './camera.js';
import { act, amountText, attempt, find, keep, kept, onSubmit, openAccount, say, show, timeText, translate, unitsOf } from './page.js';

const words = translate({
  en: {
    title: 'Cashier', keyfile: 'Key file of the merchant', account: 'Account of the merchant', enter: 'Open the till', code: 'Code that the customer shows', scan: 'Scan by the camera', camera: 'This page may not use the camera. Allow it, or type the code.', spend: 'Price of the purchase',
    sale: 'Number of the sale (if there is one)', accept: 'Accept', day: 'Accepted here today', reverse: 'Goods returned', reversed: 'returned', total: 'Together', wait: 'One moment…',
    wrongCode: 'That is no whole code. Scan it again.', wrongAmount: 'That is no price.', wrongFile: 'That is no key file, or it is protected by a passphrase.', other: 'The key does not belong to this account.',
  },
  zh: {
    title: '收银', keyfile: '商户密钥文件', account: '商户账户', enter: '打开收银台', code: '顾客出示的代码', scan: '用摄像头扫描', camera: '本页面无法使用摄像头。请允许使用，或手动输入代码。', spend: '购买金额',
    sale: '销售单号（可选）', accept: '受理', day: '今日受理', reverse: '退货', reversed: '已退货', total: '合计', wait: '请稍候…',
    wrongCode: '代码不完整，请重新扫描。', wrongAmount: '金额有误。', wrongFile: '这不是密钥文件，或已用密码保护。', other: '该密钥不属于此账户。',
  },
});
const SALES = 'syndic.sales';

const own = { account: null, key: null };

const today = () => new Date().toDateString();
const sales = () => {
  const noted = JSON.parse(kept(SALES) ?? 'null');
  return noted?.day === today() ? noted.codes : [];
};

/** The day's codes are kept here; what became of each is asked of the ledger. */
async function draw() {
  const codes = sales();
  const totals = new Map();
  const rows = [];
  for (const code of codes) {
    const shown = await ask(`/v1/shown/${code}`);
    // Noted, and not accepted, or elsewhere.
    if (shown.redeemed_by !== own.account) continue;
    const asset = shown.terms.currency;
    const { decimals } = await ask(`/v1/assets/${asset}`);
    const row = document.createElement('li');
    const paid = amountText(shown.paid, { asset, decimals });
    row.textContent = `${paid} · ${shown.asset} · ${shown.sale ?? ''} · ${timeText(shown.redeemed_at)} `;
    if (shown.status === 'redeemed') {
      const before = totals.get(asset) ?? { units: 0n, decimals };
      totals.set(asset, { units: before.units + BigInt(shown.paid), decimals });
      const button = document.createElement('button');
      [button.type, button.className, button.textContent] = ['button', 'second', words.reverse];
      button.addEventListener('click', () => attempt(words, async () => {
        await act(voucherReverse(await publicKeyOf(code)), [own.key]);
        say(`${words.reversed}: ${paid}`);
        await draw();
      }));
      row.append(button);
    } else row.append(`(${words.reversed})`);
    rows.push(row);
  }
  find('sales').replaceChildren(...rows);
  const sums = [...totals].map(([asset, { units, decimals }]) => amountText(units, { asset, decimals }));
  find('total').textContent = sums.length ? `${words.total}: ${sums.join(', ')}` : '';
  show('day', rows.length > 0);
}

const publicKeyOf = async (name) => ({ public: bytesOf(name.slice('ed25519:'.length)), name });

const isCode = (text) => /^[0-9a-f]{64}$/i.test(text.trim());

/** What runs while the camera looks. */
let looking = null;

async function look() {
  if (looking) return looking.abort();
  looking = new AbortController();
  show('camera', true);
  find('scan').ariaPressed = 'true';
  try {
    const seen = await scan(find('camera'), isCode, looking.signal);
    if (seen) {
      find('code').value = seen;
      find('spend').focus();
    }
    say('');
  } catch {
    say(words.camera);
  } finally {
    looking = null;
    show('camera', false);
    find('scan').ariaPressed = 'false';
  }
}

async function accept() {
  const written = find('code').value.trim().toLowerCase();
  if (!isCode(written)) throw new Error('code');
  const code = await keyOf(bytesOf(written));
  const { terms } = await ask(`/v1/shown/${code.name}`);
  const { decimals } = await ask(`/v1/assets/${terms.currency}`);
  const spend = unitsOf(find('spend').value, decimals);
  // Noted first: should the answer be lost, the sale can still be reversed.
  keep(SALES, JSON.stringify({ day: today(), codes: [...new Set([code.name, ...sales()])] }));
  await act(voucherAccept({ code, by: own.account, spend, sale: find('sale').value.trim() }), [own.key, code]);
  const { paid, asset } = await ask(`/v1/shown/${code.name}`);
  find('amount').textContent = amountText(paid, { asset: terms.currency, decimals });
  say(asset);
  find('accept').reset();
  find('code').focus();
  await draw();
}

onSubmit('accept', words, () => {
  find('amount').textContent = '';
  return accept();
});
// A scanner ends the code with Enter: the price comes next, and another code takes the place of the last one.
find('code').addEventListener('focus', (event) => event.target.select());
find('code').addEventListener('keydown', (event) => {
  if (event.key !== 'Enter') return;
  event.preventDefault();
  find('spend').focus();
  find('spend').select();
});

find('scan').addEventListener('click', look);

await openAccount(words, async ({ account, key, label }) => {
  Object.assign(own, { account, key });
  find('own').textContent = `${label} ${account}`.trim();
  show('till', true);
  show('scan', await canScan());
  find('code').focus();
  await draw();
});
