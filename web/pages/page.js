// What the pages share: words in the reader's language, amounts, this browser's keys, and the way to the ledger.
import { ask, bytesOf, hex, keyFile, keyOf, sign } from './syndic.js';

export const language = navigator.language.startsWith('zh') ? 'zh' : 'en';
export const find = (name) => document.getElementById(name);
export const say = (message) => { find('message').textContent = message; };
export const show = (name, visible) => { find(name).hidden = !visible; };

/** Puts the reader's words where the page has places for them. */
export function translate(all) {
  const words = all[language];
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll('[data-word]')) element.textContent = words[element.dataset.word];
  document.title = words.title;
  return words;
}

/** Minor units as people write them, with the asset's code. */
export function amountText(units, { asset, decimals }) {
  const digits = String(units).padStart(decimals + 1, '0');
  const whole = digits.slice(0, digits.length - decimals);
  return `${decimals ? `${whole}.${digits.slice(-decimals)}` : whole} ${asset}`;
}

/** What people write, in minor units; refuses what is no amount of the asset, and a comma that may stand for thousands. */
export function unitsOf(written, decimals) {
  const parts = /^([0-9]+)(?:(?!,[0-9]{3}$)[.,]([0-9]+))?$/.exec(written.trim());
  const fraction = parts?.[2] ?? '';
  if (!parts || fraction.length > decimals) throw new Error('amount');
  return BigInt(parts[1] + fraction.padEnd(decimals, '0'));
}

/** An element with its properties and what is in it; texts are only ever texts. */
export function make(name, properties = {}, ...inside) {
  const element = document.createElement(name);
  const { data = {}, ...others } = properties;
  Object.assign(element, others);
  Object.assign(element.dataset, data);
  element.append(...inside.flat(Infinity).filter((part) => part !== null && part !== undefined && part !== ''));
  return element;
}

/** Shows rows in a list. Those that stand there already are not touched: what somebody is about to press stays where it is. */
export function fill(name, rows) {
  const list = find(name);
  for (const row of [...list.children]) if (!rows.includes(row)) row.remove();
  rows.forEach((row, place) => { if (list.children[place] !== row) list.insertBefore(row, list.children[place] ?? null); });
}

/** Runs what a button or a form is for; until it is done, pressing it again does nothing. */
async function once(element, words, what) {
  if (element.dataset.busy) return;
  element.dataset.busy = 'true';
  await attempt(words, what);
  delete element.dataset.busy;
}

/** A button that does what it says. */
export const button = (words, label, what, properties = {}) => {
  const element = make('button', { type: 'button', className: 'second', ...properties }, label);
  element.addEventListener('click', () => once(element, words, what));
  return element;
};

/** What a button of the page does. */
export const onClick = (name, words, what) => find(name).addEventListener('click', (event) => once(event.currentTarget, words, what));

/** What happens when a form is submitted. */
export const onSubmit = (name, words, what) => find(name).addEventListener('submit', (event) => {
  event.preventDefault();
  once(event.currentTarget, words, () => what(event));
});

/** `12.50 EUR`, in minor units of that asset; refuses anything else. */
export async function legOf(written) {
  const parts = /^([0-9.,]+) *([A-Z][A-Z0-9]{1,11})$/.exec(written.trim().toUpperCase());
  if (!parts) throw new Error('amount');
  const { decimals } = await ask(`/v1/assets/${parts[2]}`);
  return { asset: parts[2], amount: unitsOf(parts[1], decimals), decimals };
}

export const timeText = (milliseconds) => new Date(Number(milliseconds)).toLocaleString(language);

// A merchant's till and desk have accounts of their own.
const PLACE = { '/merchant': '.merchant', '/cashier': '.cashier' }[location.pathname] ?? '';
const KEY = `syndic.key${PLACE}`;
const ACCOUNT = `syndic.account${PLACE}`;

/** What this browser keeps for the page; nothing where that is forbidden. */
export function kept(name) {
  try {
    return localStorage.getItem(name);
  } catch {
    return null;
  }
}

/** Keeps what only makes the next visit easier. */
export function remember(name, value) {
  try {
    localStorage.setItem(name, value);
  } catch {
    // Private windows and full disks take nothing.
  }
}

/** Keeps what must not be lost, and reads it back. */
export function keep(name, value) {
  remember(name, value);
  if (kept(name) !== value) throw new Error('storage');
}

/** This browser's key, if it has one. */
export async function keptKey() {
  const seed = kept(KEY);
  return seed ? keyOf(bytesOf(seed)) : null;
}

/** This browser's key: made if it has none, kept, and read back before anything is sent to it. */
export async function ownKey() {
  // Some browsers delete what a page keeps after a week without a visit, unless it asks.
  await navigator.storage?.persist?.().catch(() => false);
  const seed = crypto.getRandomValues(new Uint8Array(32));
  return (await keptKey()) ?? (keep(KEY, hex(seed)), keyOf(seed));
}

/** The account that this browser's key controls. */
export const keptAccount = () => kept(ACCOUNT);
export const keepAccount = (account) => remember(ACCOUNT, account);

/** Offers the key as a file, in the page's own place for it. */
export function offerFile(key) {
  const link = find('file');
  link.href = URL.createObjectURL(new Blob([keyFile(key)], { type: 'text/plain' }));
  link.download = 'syndic.key';
  show('keep', true);
}

/** Longer than any transaction is valid, in milliseconds. */
const PATIENCE = 6 * 60 * 1000;
/** A node may have forgotten what is older, in milliseconds: after that nobody waits for it. */
const FORGOTTEN = 3 * 60 * 60 * 1000;
const SENT = `syndic.sent${PLACE}`;

/** What was sent, as long as its outcome is not known; in this variable where the browser keeps nothing. */
let sent = '';
function noteSent(text) {
  remember(SENT, text);
  sent = kept(SENT) === text ? '' : text;
}

/**
 * Hands in the same bytes until somebody says what became of them: the ledger takes them once. Gives their status, or the node's refusal,
 * which is no outcome once an earlier sending may be on its way. `note` has what was sent for as long as a node may have it.
 */
async function outcomeOf(sending, mayBeQueued, note) {
  const options = { method: 'POST', headers: { 'Content-Type': 'application/octet-stream' }, body: bytesOf(sending.bytes) };
  for (;;) {
    note(JSON.stringify(sending));
    let status = await ask('/v1/transactions?wait=20000', options).catch((error) => ({ state: 'unknown', error }));
    const [code, isLate] = [status.error?.problem?.status ?? 500, Date.now() > sending.begun + PATIENCE];
    const isBusy = code === 429 || code === 503;
    mayBeQueued ||= code >= 500 && !isBusy;
    if (code === 410 || (!mayBeQueued && (!isBusy || isLate))) status = { ...status, state: 'refused' };
    if (status.state !== 'unknown' || !mayBeQueued) note('');
    if (status.state !== 'unknown' || isLate) return status;
    await new Promise((done) => setTimeout(done, 1000));
  }
}

/** Finds out what became of an earlier act, also of one before the page was loaded: whoever saw no outcome is about to repeat it. */
async function finishEarlier(chain) {
  const earlier = JSON.parse(sent || kept(SENT) || 'null');
  if (earlier?.chain !== chain) return;
  const { state } = await outcomeOf(earlier, true, noteSent);
  if (state === 'applied') throw new Error('earlier');
  if (state !== 'unknown') return;
  if (Date.now() < earlier.begun + FORGOTTEN) throw new Error('unknown');
  noteSent('');
  throw new Error('forgotten');
}

async function send(chain, wanted, keys, note) {
  const { bytes } = await sign(chain, Array.isArray(wanted[0]) ? wanted : [wanted], keys);
  const status = await outcomeOf({ chain, begun: Date.now(), bytes: hex(bytes) }, false, note);
  if (status.state === 'applied') return status;
  if (status.state === 'unknown') throw new Error('unknown');
  throw status.error ?? new Error(status.refusal?.message ?? status.state);
}

let acting = Promise.resolve();

/**
 * Signs one instruction or several and waits until they are final; an error has the ledger's own words. Nothing new is signed while the
 * outcome of an earlier act is not known.
 */
export function act(wanted, keys, beforeSending) {
  const done = acting.then(async () => {
    const { chain } = await ask('/v1/status');
    await finishEarlier(chain);
    beforeSending?.();
    return send(chain, wanted, keys, noteSent);
  });
  acting = done.catch(() => {});
  return done;
}

/** The same for what the page does by itself, and the ledger only once: it waits for no act of a person's, and settles none. */
export const actAside = async (wanted, keys) => send((await ask('/v1/status')).chain, wanted, keys, () => {});

const FAULTS = {
  en: {
    browser: 'This browser can\'t sign. Use a newer one; and unless the node runs on this machine, the address has to begin with https.',
    storage: 'This browser keeps nothing for this page, and what is needed later would be lost. Leave the private window, or free some space.',
    unknown: 'It is not known yet whether this went through. Press again later: that finds it out, and does nothing twice.',
    earlier: 'What you sent before has gone through after all, so nothing new was sent. Press again only if you want this in addition.',
    forgotten: 'Nobody says any more whether what you sent before went through, so nothing new was sent. Look at your account before you press again.',
  },
  zh: {
    browser: '此浏览器无法签名。请使用较新的浏览器；除非节点在本机运行，否则地址必须以 https 开头。',
    storage: '此浏览器不为本页面保存任何内容，以后需要的内容会丢失。请退出隐私模式，或释放一些空间。',
    unknown: '尚不清楚此操作是否已完成。请稍后再按一次：这会查明结果，不会重复执行。',
    earlier: '您之前发送的操作已经完成，因此没有发送新的操作。只有确实需要再做一次时，才请再按。',
    forgotten: '已无法查明您之前发送的操作是否完成，因此没有发送新的操作。再按之前，请先查看您的账户。',
  },
}[language];

/** What a person is told of an error. */
export const told = (error) => FAULTS[error.message] ?? error.message;

/** Runs what a person asked for, and says what stood in its way. */
export async function attempt(words, what) {
  const faults = { amount: words.wrongAmount, account: words.wrongAccount, code: words.wrongCode, file: words.wrongFile };
  say(words.wait);
  try {
    await what();
  } catch (error) {
    say(faults[error.message] ?? told(error));
  }
}

/** The key in a file, as `syndic keys new --unprotected` writes it. */
export async function keyIn(file) {
  const secret = /^secret: ([0-9a-f]{64})$/m.exec((await file?.text()) ?? '');
  if (!secret) throw new Error('file');
  return keyOf(bytesOf(secret[1]));
}

/** Opens the account of this browser's key, or asks for a key file and an account; `opened` gets both. */
export async function openAccount(words, opened) {
  const open = async (account, key) => {
    const { keys, label } = await ask(`/v1/accounts/${account}`);
    if (!keys.some((own) => own.key === key.name)) throw new Error(words.other);
    const [before, seed] = [kept(KEY), hex(key.seed)];
    // Another key may control something still.
    if (before && before !== seed) keep(`${KEY}.${Date.now()}`, before);
    // Whoever opens the account with a key file has it there.
    remember(KEY, seed);
    keepAccount(account);
    show('start', false);
    say('');
    await opened({ account, key, label });
  };
  onSubmit(find('keyfile').form.id, words, async () => open(find('account').value.trim(), await keyIn(find('keyfile').files[0])));
  const [account, key] = [keptAccount(), await keptKey()];
  // It stays if this browser's own key can't open the account any more.
  show('start', true);
  if (account && key) await attempt(words, () => open(account, key));
}
