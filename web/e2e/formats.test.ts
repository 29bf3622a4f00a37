// The formats that the pages share, checked against the node, the command line and independent implementations.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import {
  accountId,
  fromHex,
  type Instruction,
  randomBytes,
  type Signer,
  signerFromSeed,
  toHex,
  transfer,
} from '@syndic/sdk';
import emvqr from 'emvqr';
import { readPaymentCode, writePaymentCode } from '../app/shared/emv.ts';
import { csv } from '../app/shared/files.ts';
import { money, parseAmount, percentOff } from '../app/shared/format.ts';
import { setLanguage } from '../app/shared/i18n.ts';
import { readKeyFile, writeKeyFile } from '../app/shared/keyfile.ts';
import { readGiftLink, readGiftSender, senderPart } from '../app/shared/links.ts';
import * as paymentCode from '../app/shared/payment-code.ts';
import { phraseOf, seedOfPhrase } from '../app/shared/phrase.ts';
import { newShortCode, readRedemptionCode } from '../app/shared/redemption-code.ts';
import { REFUSAL_DETAILS, REFUSAL_TEXTS } from '../app/shared/refusal-texts.ts';
import { type Refusal, refusalText } from '../app/shared/refusals.ts';
import { deriveSecret } from '../app/shared/secrets.ts';
import { shellWord } from '../app/shared/shell-word.ts';
import { api, balanceOf, cli, network, newAccount, newMerchant, newVoucher, present, send } from './harness/index.ts';

const EUR = { asset: 'EUR', decimals: 2 };

test('amounts are exact, and typed ones are never guessed', () => {
  setLanguage('en');
  assert.equal(money(2n ** 64n - 1n, EUR), '€184,467,440,737,095,516.15');
  assert.equal(money(-5, EUR), '-€0.05');
  assert.equal(money(1200, { asset: 'BEANS', decimals: 0 }), '1,200 BEANS');
  assert.deepEqual([money(500, EUR, { trim: true }), money(550, EUR, { trim: true })], ['€5', '€5.50']);
  const typed = ['12.5', '12,50', ' １２。５ ', '.5', '12.'].map((text) => parseAmount(text, 2));
  assert.deepEqual(typed, [1250n, 1250n, 1250n, 50n, 1200n]);
  for (const text of ['', '.', '1,000', '1.0001', '-1', '1e3', '1 000', '9'.repeat(20)]) {
    assert.equal(parseAmount(text, 3), undefined, text);
  }
});

test('Chinese names the part of the price that is paid', () => {
  setLanguage('en');
  assert.deepEqual([2000, 1250, 10_000].map(percentOff), ['20% off', '12.5% off', '100% off']);
  setLanguage('zh');
  assert.deepEqual([2000, 1200, 9000, 10_000].map(percentOff), ['8折', '8.8折', '1折', '免单']);
});

test('translated refusals are documented ones', async () => {
  const rows = (await readFile('../docs/reference/refusal-codes.md', 'utf8')).matchAll(
    /^\| `(\w+)` \| \w+ \| (.*) \|$/gm,
  );
  const documented = new Map([...rows].map(([, code, message]) => [code, message]));
  assert.deepEqual(
    Object.keys(REFUSAL_TEXTS).filter((code) => !documented.has(code)),
    [],
  );
  for (const [code, [message]] of Object.entries(REFUSAL_DETAILS)) assert.equal(message, documented.get(code));
});

test("the node's refusals are translated with their amounts and times", async () => {
  const [shop, branch] = await Promise.all([newMerchant({ funds: 123_456n }), newAccount()]);
  const refusalOf = async (instruction: Instruction, ...signers: Signer[]): Promise<Refusal> => {
    const outcome = await api.send([instruction], signers);
    return outcome.state === 'refused' ? outcome.refusal : assert.fail(outcome.state);
  };
  const short = await refusalOf(
    transfer({ from: shop.account, to: branch.account, asset: 'EUR', amount: 200_000n }),
    shop.signer,
  );
  const code = await present(shop, await newVoucher(shop, { spendMin: 2000n, shops: [branch] }));
  const signers = [branch.signer, await signerFromSeed(fromHex(code.hex))];
  const accept = (spend: bigint): Instruction => ({
    type: 'VoucherAccept',
    code: code.key,
    by: branch.account,
    spend,
    sale: '',
  });
  const tooLittle = await refusalOf(accept(100n), ...signers);
  await send([accept(2000n)], signers);
  const reused = await refusalOf(accept(2000n), ...signers);
  setLanguage('zh');
  assert.equal(refusalText(short), `余额不足：账户 ${shop.account} 可用 €1,234.56，需要 €2,000.00。`);
  assert.equal(refusalText(tooLittle), '未达到使用门槛：满 €20.00 可用。');
  assert.match(refusalText(reused), /^该券已于 \d{4}年\d+月\d+日 \d+:\d+ 在 AB\d+-\d+ 核销/);
  assert.equal(refusalText({ code: 'short', message: 'reworded' }), '余额不足。');
  assert.equal(refusalText({ code: 'newer_code', message: 'text' }), '操作未成功（错误码 newer_code）。');
});

test('a short code survives sloppy typing, and any one wrong or swapped character is noticed', () => {
  const [code, chain] = [newShortCode(), network.chain];
  assert.match(code, /^\w{4}-\w{4}-\w{4}$/);
  const seed = readRedemptionCode(code, chain);
  assert.deepEqual(
    readRedemptionCode(code.toLowerCase().replace(/-/g, ' ').replace(/0/g, 'o').replace(/1/g, 'l'), chain),
    seed,
  );
  assert.deepEqual(readRedemptionCode(`${toHex(seed).toUpperCase()}\n`, chain), seed);
  assert.notDeepEqual(readRedemptionCode(code, '0'.repeat(64)), seed);
  const characters = [...code.replace(/-/g, '')];
  const refuses = (changes: Record<number, string | undefined>): void => {
    const changed = Object.assign([...characters], changes).join('');
    if (changed !== characters.join('')) assert.throws(() => readRedemptionCode(changed, chain), changed);
  };
  for (const place of characters.keys()) {
    for (const wrong of '0123456789ABCDEFGHJKMNPQRSTUVWXYZ') refuses({ [place]: wrong });
    for (const other of characters.keys()) refuses({ [place]: characters[other], [other]: characters[place] });
  }
});

test('payment codes are EMVCo codes to another parser', () => {
  setLanguage('en');
  // A fixed id: `emvqr` does not pad a CRC below 0x0100, and would reject such a code although it is valid.
  const request = `${'ab'.repeat(32)}:12`;
  const account = accountId('ABCDEFGH', 12345678901234567890n);
  const here = { chain: '1'.repeat(64), sharedChain: '2'.repeat(64) };
  const code = { account, asset: 'EUR', request, amount: '12.50', name: '街角咖啡', reference: 'S-17' };
  const payload = writePaymentCode(code, here);
  assert.deepEqual(readPaymentCode(payload, here), { ...code, tier: 'private' });
  const fields = emvqr.decode(payload);
  assert.deepEqual(
    ['00', '01', '53', '54'].map((id) => fields[id]?.data),
    ['01', '12', '978 (EUR)', '12.50'],
  );
  assert.equal((fields['26']?.data as typeof fields)['01']?.data, account);
  assert.throws(() => emvqr.decode(payload.replace('12.50', '92.50')));
  assert.throws(() => readPaymentCode(payload.replace('12.50', '92.50'), here), /damaged/);
  assert.equal(readPaymentCode('https://pay.example/gift', here), undefined);
  // The example in the documentation of `emvqr`. Its CRC is right, or it would be called damaged.
  const foreign = [
    '00020101021229300012D156000000000510A93FO3230Q31280012D15600000001030812345678520441115802CN5914BEST TRANSPORT',
    '6007BEIJING64200002ZH0104最佳运输0202北京540523.7253031565502016233030412340603***0708A60086670902ME',
    '91320016A0112233449988770708123456786304A13A',
  ];
  assert.throws(() => readPaymentCode(foreign.join(''), here), /another payment network/);
});

test('protected key files pass between the pages and the command line', async () => {
  setLanguage('en');
  const [payer, payee] = await Promise.all([newAccount({ funds: 100n }), newAccount()]);
  const path = (name: string): string => join(network.directory, `${payer.account}.${name}`);
  await writeFile(path('passphrase'), 'ｃafé au lait 很好喝');
  process.env.SYNDIC_PASSPHRASE_FILE = path('passphrase');
  await cli('keys', 'new', '--out', path('new'));
  const made = await readFile(path('new'), 'utf8');
  const { seed } = await readKeyFile(made, 'ｃafé au lait 很好喝');
  assert.ok(made.includes((await signerFromSeed(seed)).publicKey) && !made.includes(toHex(seed)));
  await assert.rejects(readKeyFile(made, 'tea'), /Wrong passphrase/);
  await writeFile(
    path('backup'),
    await writeKeyFile(payer.seed, { accounts: [payer.account], passphrase: 'cafe\u0301 au lait 很好喝' }),
  );
  await cli('transfer', '1', 'EUR', '--from', payer.account, '--to', payee.account, '--key', path('backup'));
  assert.equal(await balanceOf(payee.account), 100n);
  const plain = await writeKeyFile(payer.seed, { accounts: [payer.account] });
  assert.deepEqual(await readKeyFile(plain.replace(/\n/g, '\r\n')), { seed: payer.seed, accounts: [payer.account] });
  await assert.rejects(readKeyFile(plain.replace(toHex(payer.seed), toHex(seed))), /damaged/);
});

test('a recovery phrase is BIP-39, and its faults are named', () => {
  setLanguage('en');
  const phrase = `${'abandon '.repeat(23)}art`;
  assert.equal(phraseOf(new Uint8Array(32)), phrase);
  const numbered = phrase.split(' ').map((word, index) => `${index + 1}. ${word.toUpperCase()}`);
  assert.deepEqual(seedOfPhrase(numbered.join('\n')), new Uint8Array(32));
  assert.throws(() => seedOfPhrase(phrase.replace('art', 'arts')), /Word 24/);
  assert.throws(() => seedOfPhrase(phrase.replace('art', '')), /has 23/);
  assert.throws(() => seedOfPhrase(phrase.replace('art', 'zoo')), /wrong or out of order/);
  // BIP-39 gives the same indexes in every language: 0, and 102 for the last word.
  const chinese = phraseOf(new Uint8Array(32), 'zh');
  assert.equal(chinese, `${'的 '.repeat(23)}性`);
  assert.deepEqual(seedOfPhrase(chinese.replace(/ /g, '')), new Uint8Array(32));
  assert.throws(() => seedOfPhrase(chinese.replace('性', 'art')), /Word 24/);
});

test('derived secrets never change, because links in circulation depend on them', () => {
  const seed = new Uint8Array(32);
  assert.equal(
    toHex(deriveSecret(seed, 'gift', 'AB11-1001', 7)),
    'a02e16d7a35829bb43161ab8bbcbaaebcc80859b8fa036d888bf98171f5451f5',
  );
  assert.equal(
    toHex(readRedemptionCode('0000-0000-0000', toHex(seed))),
    '538a0a0c4917c9db6b9f6d05a2a8be6f02241d8cd0879ca20f91517faf5df613',
  );
  assert.notDeepEqual(deriveSecret(seed, 'gift', 'a', 'bc'), deriveSecret(seed, 'gift', 'ab', 'c'));
});

test('a gift link is found in a message', () => {
  const secret = toHex(randomBytes(32));
  const link = `https://pay.example/ledger/gift#${secret}`;
  const texts = [
    `See #1: (${link}), and be quick`,
    `${link} faced`,
    `#%20${secret}%E3%80%82`,
    link.replace(/.{9}$/, '\u200b$&'),
  ];
  for (const text of texts) assert.deepEqual(readGiftLink(text), { secret: fromHex(secret) }, text);
  assert.deepEqual(readGiftLink(`${link}00`), { fault: 'long', length: 66 });
  assert.deepEqual(readGiftLink('https://pay.example/gift'), { fault: 'missing', length: 0 });
});

test("a sender's nickname follows the secret, and survives a chat", () => {
  const secret = toHex(randomBytes(32));
  const link = `https://pay.example/gift?g=${secret}&n=41#${secret}`;
  const named = link + senderPart('小明 & Bo');
  for (const text of [named, `(${named}).`, named.toUpperCase(), encodeURIComponent(named), new URL(named).hash]) {
    assert.deepEqual([readGiftLink(text), readGiftSender(text)], [{ secret: fromHex(secret) }, '小明 & Bo'], text);
  }
  assert.equal(readGiftSender(link), '');
  assert.equal(readGiftSender(link + senderPart('小明').slice(0, -3)), '小');
  assert.equal(readGiftSender(link + senderPart('W'.repeat(500))).length, 70);
});

test('exported cells are quoted, and are no formulas', () => {
  assert.equal(csv([['=1+1', '-12.50', 'a "b", c']]), '\ufeff\'=1+1,-12.50,"a ""b"", c"\r\n');
});

test('no formula begins after any delimiter that a spreadsheet may split at', () => {
  for (const delimiter of [',', ';', '|', '\t', '\r', '\n']) {
    for (const formula of ['=1+1', ' @A1', '"+1', '-1+1']) {
      const cells = csv([[`x${delimiter}${formula}${delimiter}y`, `${delimiter}${formula}`]]).split(delimiter);
      assert.ok(!cells.some((cell) => /^[\s"]*[=+\-@]/.test(cell)), JSON.stringify(cells));
    }
  }
  assert.equal(csv([['x;=1+1;y', 'a=b;c-d']]), "\ufeffx;'=1+1;y,a=b;c-d\r\n");
});

test('a shell reads each word of a command back as it was', () => {
  const words = ['A;id #', "it's", '$(id)', '`id`', '', '*', '~', 'a\nb', '咖啡'];
  const printed = execFileSync('sh', ['-c', `printf '%s|' ${words.map(shellWord).join(' ')}`], { encoding: 'utf8' });
  assert.equal(printed, `${words.join('|')}|`);
  assert.equal(shellWord('AB11-1001'), 'AB11-1001');
});

test("a customer's payment code survives typing, and its key is bound to the account and the chain", () => {
  setLanguage('en');
  const code = paymentCode.derivePaymentCode(new Uint8Array(32), 'AB28-501', 5, 'c');
  assert.equal(code.text, 'PAY:AB28-501:ZB0W-S598-Z6FS');
  assert.deepEqual(paymentCode.readPaymentCode(` ${code.text.toLowerCase()}\n`, 'c'), code);
  assert.notEqual(paymentCode.readPaymentCode(code.text, 'd').key, code.key);
  assert.notEqual(paymentCode.readPaymentCode(code.text.replace('AB28-501', 'AB60-701'), 'c').key, code.key);
  assert.equal(paymentCode.isPaymentCode(newShortCode()), false);
  for (const damaged of [code.text.slice(0, -1), code.text.replace('501', '502'), `${code.text}:1`, 'PAY:']) {
    assert.throws(() => paymentCode.readPaymentCode(damaged, 'c'), /incomplete or mistyped/);
  }
});

test('the typed form of a payment code is shorter, has the same key, and catches a wrong character', () => {
  const code = paymentCode.derivePaymentCode(new Uint8Array(32), accountId('AB', 987654321098765432n), 5, 'c');
  const typed = paymentCode.typedForm(code).replace(/ /g, '');
  assert.deepEqual([code.text.length, typed.length], [42, 29]);
  assert.ok(paymentCode.isPaymentCode(typed));
  assert.deepEqual(paymentCode.readPaymentCode(paymentCode.typedForm(code).toLowerCase(), 'c'), code);
  for (let place = 0; place < typed.length; place++) {
    const wrong = typed.slice(0, place) + (typed[place] === 'X' ? 'Y' : 'X') + typed.slice(place + 1);
    assert.throws(() => paymentCode.readPaymentCode(wrong, 'c'), wrong);
  }
});

test('vouchers and points are shown by name, which cannot pass for a currency', () => {
  setLanguage('en');
  const card = { asset: 'AB94556772', decimals: 2, kind: 'voucher', name: 'Gift card', worthIn: 'EUR' };
  assert.equal(money(2000, card), '€20.00 on card “Gift card”');
  assert.equal(money(5, { asset: 'AB1', decimals: 0, kind: 'points', name: '”\u202eEUR' }), '5 “EUR”');
});
