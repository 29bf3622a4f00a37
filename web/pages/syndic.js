// Keys, codec and hash of the ledger for pages, as docs/reference/wire-format.md says. What is signed is made here, byte by byte, and
// never taken from the node.

const hex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
const bytesOf = (text) => Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));
const utf8 = (text) => new TextEncoder().encode(text);

// BLAKE3 (specification, sections 2.1 to 2.5).
const IV = [0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19];
const PERMUTATION = [2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8];
const CHUNK_START = 1, CHUNK_END = 2, PARENT = 4, ROOT = 8, CONTEXT = 32, MATERIAL = 64;
const CHUNK_BYTES = 1024;

function compress(chaining, block, number, length, flags) {
  const state = [...chaining, ...IV.slice(0, 4), number, 0, length, flags];
  const turn = (word, bits) => (word >>> bits) | (word << (32 - bits));
  const mix = (a, b, c, d, x, y) => {
    state[a] = (state[a] + state[b] + x) | 0;
    state[d] = turn(state[d] ^ state[a], 16);
    state[c] = (state[c] + state[d]) | 0;
    state[b] = turn(state[b] ^ state[c], 12);
    state[a] = (state[a] + state[b] + y) | 0;
    state[d] = turn(state[d] ^ state[a], 8);
    state[c] = (state[c] + state[d]) | 0;
    state[b] = turn(state[b] ^ state[c], 7);
  };
  let words = block;
  for (let round = 0; round < 7; round++) {
    for (let column = 0; column < 4; column++) {
      mix(column, column + 4, column + 8, column + 12, words[2 * column], words[2 * column + 1]);
    }
    for (let row = 0; row < 4; row++) {
      const [b, c, d] = [4 + ((row + 1) % 4), 8 + ((row + 2) % 4), 12 + ((row + 3) % 4)];
      mix(row, b, c, d, words[8 + 2 * row], words[9 + 2 * row]);
    }
    words = PERMUTATION.map((place) => words[place]);
  }
  return state.slice(0, 8).map((word, place) => word ^ state[place + 8]);
}

function hashChunk(key, bytes, chunk, flags, root) {
  let chaining = key;
  const blocks = Math.max(1, Math.ceil(bytes.length / 64));
  for (let number = 0; number < blocks; number++) {
    const part = bytes.slice(64 * number, 64 * number + 64);
    const padded = new Uint8Array(64);
    padded.set(part);
    const view = new DataView(padded.buffer);
    const words = Array.from({ length: 16 }, (_, place) => view.getUint32(4 * place, true));
    const first = number === 0 ? CHUNK_START : 0;
    const last = number === blocks - 1 ? CHUNK_END | root : 0;
    chaining = compress(chaining, words, chunk, part.length, flags | first | last);
  }
  return chaining;
}

/** The tree over chunks: on the left as many of them as the largest power of two that leaves some. */
function hashTree(key, bytes, chunk, flags, root) {
  if (bytes.length <= CHUNK_BYTES) return hashChunk(key, bytes, chunk, flags, root);
  const left = 2 ** Math.floor(Math.log2((bytes.length - 1) / CHUNK_BYTES));
  const children = [
    ...hashTree(key, bytes.slice(0, left * CHUNK_BYTES), chunk, flags, 0),
    ...hashTree(key, bytes.slice(left * CHUNK_BYTES), chunk + left, flags, 0),
  ];
  return compress(key, children, 0, 64, flags | PARENT | root);
}

/** The hash of bytes for one purpose: BLAKE3 in its key-derivation mode. */
export function hash(context, bytes) {
  const words = hashTree(hashTree(IV, utf8(context), 0, CONTEXT, ROOT), bytes, 0, MATERIAL, ROOT);
  const digest = new DataView(new ArrayBuffer(32));
  words.forEach((word, place) => digest.setUint32(4 * place, word, true));
  return new Uint8Array(digest.buffer);
}

/** An integer in its shortest form. */
export function integer(value) {
  const number = BigInt(value);
  if (number <= 250n) return [Number(number)];
  const [tag, length] = number < 1n << 16n ? [251, 2] : number < 1n << 32n ? [252, 4] : number < 1n << 64n ? [253, 8] : [254, 16];
  return [tag, ...Array.from({ length }, (_, place) => Number((number >> BigInt(8 * place)) & 255n))];
}

const list = (elements) => [...integer(elements.length), ...elements.flat()];
const text = (value) => { const bytes = utf8(value); return [...integer(bytes.length), ...bytes]; };
const ED25519 = 0;
const publicKey = (key) => [ED25519, ...key];

/** An account such as YZ17-87144583; refuses a wrong check digit. */
export function account(written) {
  const parts = /^([A-Z]{2,8})([0-9]{2})-(0|[1-9][0-9]{0,19})$/.exec(written.trim());
  if (!parts) throw new Error('account');
  const [, institution, check, number] = parts;
  const digits = (value) => value.replace(/[A-Z]/g, (letter) => letter.charCodeAt(0) - 55);
  if (BigInt(digits(number + institution) + check) % 97n !== 1n) throw new Error('account');
  return [...text(institution), ...integer(number)];
}

const PKCS8 = bytesOf('302e020100300506032b657004220420');

/** A key from its 32 secret bytes. Old browsers know no such keys, and none does on a page that came without TLS from elsewhere. */
export async function keyOf(seed) {
  const secret = await crypto.subtle?.importKey('pkcs8', Uint8Array.of(...PKCS8, ...seed), 'Ed25519', true, ['sign']).catch(() => null);
  if (!secret) throw new Error('browser');
  const { x } = await crypto.subtle.exportKey('jwk', secret);
  const decoded = atob(x.replace(/-/g, '+').replace(/_/g, '/'));
  const open = Uint8Array.from(decoded, (letter) => letter.charCodeAt(0));
  return { seed, public: open, name: `ed25519:${hex(open)}`, sign: async (bytes) => new Uint8Array(await crypto.subtle.sign('Ed25519', secret, bytes)) };
}

/** The text of a key file, which `syndic --key` reads too. */
export const keyFile = (key) =>
  `syndic key 1\npublic: ${key.name}\nprotection: none, whoever reads this file can sign with its key\nsecret: ${hex(key.seed)}\n`;

const ACCOUNT = 0, NEW_ACCOUNT = 1, EXACT = 0, EQUAL = 0, NONE = 0;
// The instructions' places in docs/reference/wire-format.md.
const ASSET_CREATE = 6, ASSET_MINT = 7, TRANSFER = 10, GIFT_CREATE = 23, GIFT_CLAIM = 24, OFFER_CREATE = 27, OFFER_TAKE = 28;
const VOUCHER_TERMS = 30, VOUCHER_SHOW = 31, VOUCHER_ACCEPT = 32, VOUCHER_REVERSE = 33;
const AUCTION_BID = 36, AUCTION_SEAL = 38, AUCTION_REVEAL = 39, REQUEST_CREATE = 40, REQUEST_PAY = 41;

/** Where a share of a gift goes: an account, or a new one of an institution for a key. */
export const intoAccount = (written) => [ACCOUNT, ...account(written)];
export const intoNew = (institution, key) => [NEW_ACCOUNT, ...text(institution), ...integer(1), ...list([[...publicKey(key.public), ...integer(1)]])];

/** The claim of a gift: only its key signs, and the signature covers who receives. */
export const giftClaim = (gift, to) => [GIFT_CLAIM, ...publicKey(gift.public), ...to];

/** One share for whoever has the key. */
export const giftCreate = ({ from, asset, amount, key, until, note = '' }) => [
  GIFT_CREATE, ...account(from), ...text(asset), ...integer(amount), ...integer(1), EQUAL, ...publicKey(key.public), ...integer(until), ...text(note),
];

export const transfer = ({ from, to, asset, amount }) => [
  TRANSFER, ...account(from), ...account(to), ...text(asset), EXACT, ...integer(amount), NONE, NONE, NONE, NONE,
];

const maybe = (value, written) => (value === undefined || value === null ? [NONE] : [1, ...written(value)]);
const legs = (all) => list(all.map(({ asset, amount }) => [...text(asset), ...integer(amount)]));
/** What an instruction made: its transaction, a colon, and its place there. */
const made = (id) => { const [transaction, place] = id.split(':'); return [...bytesOf(transaction), Number(place)]; };

/** One thing for another, whole; and taking such an offer, or for `pay` a part of it. */
export const offerCreate = ({ from, give, want, until }) => [
  OFFER_CREATE, ...account(from), ...legs(give), ...legs(want), NONE, 0, ...integer(until), ...text(''),
];
export const offerTake = ({ offer, by, pay }) => [OFFER_TAKE, ...made(offer), ...account(by), ...maybe(pay, integer)];

/** An open bid; one that nobody can read, and the same made known. */
export const auctionBid = ({ auction, by, amount }) => [AUCTION_BID, ...made(auction), ...account(by), ...integer(amount)];
export const auctionSeal = ({ auction, by, amount, salt }) => [
  AUCTION_SEAL, ...made(auction), ...account(by),
  ...hash('syndic 2026 sealed bid v1', Uint8Array.of(...made(auction), ...account(by), ...integer(amount), ...salt)),
];
export const auctionReveal = ({ auction, by, amount, salt }) => [AUCTION_REVEAL, ...made(auction), ...account(by), ...integer(amount), ...salt];

/** Asking whoever has the link for a payment, once; and paying it. */
export const requestCreate = ({ to, asset, amount, until }) => [
  REQUEST_CREATE, ...account(to), ...text(asset), ...maybe(amount, integer), NONE, 1, ...integer(1), ...integer(until), ...text(''), ...text(''),
];
export const requestPay = ({ request, by, amount }) => [REQUEST_PAY, ...made(request), ...account(by), ...integer(amount)];

/** A voucher is shown by its holder, accepted with the code's key and the merchant's, and given back by the merchant. */
export const voucherShow = ({ from, asset, amount, code, until }) => [
  VOUCHER_SHOW, ...account(from), ...text(asset), ...integer(amount), ...publicKey(code.public), ...integer(until),
];
export const voucherAccept = ({ code, by, spend, sale }) => [VOUCHER_ACCEPT, ...publicKey(code.public), ...account(by), ...integer(spend), ...text(sale)];
export const voucherReverse = (code) => [VOUCHER_REVERSE, ...publicKey(code.public)];

const VOUCHER = 2, FACE = 0, SHARE = 1;
/** A kind of voucher without decimals, its terms, and units of it. */
export const voucherCreate = ({ asset, issuer, name }) => [ASSET_CREATE, ...text(asset), ...text(issuer), VOUCHER, 0, ...text(name), NONE, NONE];
export const voucherTerms = ({ asset, currency, worth, percent, spendMin, from, until, redeemers, fund, reversible, passes, perHolder, budget }) => [
  VOUCHER_TERMS, ...text(asset), ...text(currency), ...(percent ? [SHARE, ...integer(Math.round(percent * 100))] : [FACE]), ...integer(worth),
  ...integer(spendMin), ...integer(from), ...integer(until), ...list(redeemers.map(account)), ...account(fund), ...integer(reversible),
  ...maybe(passes, (count) => [count]), ...maybe(perHolder, integer), ...text(''), ...maybe(budget, integer),
];
export const assetMint = ({ asset, to, amount }) => [ASSET_MINT, ...text(asset), ...account(to), ...integer(amount)];

const VALID_FOR = 5 * 60 * 1000;

/** A signed transaction of some instructions, and its id. */
export async function sign(chain, instructions, keys) {
  const signers = [...keys].sort((left, right) => (left.name < right.name ? -1 : 1));
  const reference = crypto.getRandomValues(new Uint8Array(16));
  const content = Uint8Array.of(
    1, ...bytesOf(chain), ...integer(Date.now() + VALID_FOR), ...reference, ...list(signers.map((key) => publicKey(key.public))), ...list(instructions),
  );
  const id = hash('syndic 2026 transaction id v1', content);
  const signatures = await Promise.all(signers.map(async (key) => [ED25519, ...(await key.sign(id))]));
  return { id: hex(id), bytes: Uint8Array.of(...content, ...list(signatures)) };
}

/** Asks the node; an error has the node's own words. */
export async function ask(path, options) {
  const answer = await fetch(new URL(`..${path}`, import.meta.url), { ...options, referrerPolicy: 'no-referrer', cache: 'no-store' });
  const body = await answer.json();
  // As a rule a page sends one instruction at a time.
  const detail = (body.detail ?? body.title)?.replace(/^instruction 0: /, '');
  if (!answer.ok) throw Object.assign(new Error(detail), { problem: body });
  return body;
}

/** Asks for a list that comes in pages; gives the entries of all. */
export async function askAll(path, name) {
  const entries = [];
  for (let query = ''; ;) {
    const page = await ask(path + query);
    entries.push(...page[name]);
    if (!page.next) return entries;
    query = `?after=${page.next}`;
  }
}

export { bytesOf, hex };
