// A shop's payment codes: their network, every field that changes what is owed, and the code on the counter.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { combinedCode } from '../app/merchant/combined-code.ts';
import { checkedFields, field, withChecksum } from '../app/shared/emv-fields.ts';
import { ACCOUNT_IDS, chargesOf, type CodeNetwork, readPaymentCode, writePaymentCode } from '../app/shared/emv.ts';
import { setLanguage } from '../app/shared/i18n.ts';
import { api, browserTest, network, newAccount, newMerchant, readQr } from './harness/index.ts';
import { review, shows } from './shop-steps.ts';
import { button, confirm, fill, follow, press, see, visit } from './wallet-steps.ts';

setLanguage('en');

type Changes = Record<string, string>;

const here = { chain: 'a1'.repeat(32) };
const payee = { account: 'AB28-501', asset: 'EUR' };
const own = writePaymentCode(payee, here);
const OTHER = field('00', 'com.example.pay') + field('01', '4711');
const foreign = withChecksum(`000201${field('26', OTHER)}5204581253039785802DE5909Lotus Bar6004Bonn`);
const unnamed = (account: string): string => `0010org.syndic${field('01', account)}0203EUR`;

function changed(code: string, changes: Changes): string {
  const fields = new Map([...(checkedFields(code) ?? []), ...Object.entries(changes)]);
  return withChecksum([...fields].map(([id, value]) => field(id, value)).join(''));
}

const read = (code: string, at: CodeNetwork = here) => readPaymentCode(code, at) ?? assert.fail('no code');

test('a code is paid on its own network, which the private ledgers of a consortium share', () => {
  const [first, second] = [
    { chain: 'b2'.repeat(32), sharedChain: here.chain },
    { chain: 'c3'.repeat(32), sharedChain: here.chain },
  ];
  const privateCode = writePaymentCode(payee, first);
  assert.equal(read(privateCode, second).account, payee.account);
  assert.equal(read(writePaymentCode(payee, { chain: first.chain }), first).account, payee.account);
  assert.throws(() => read(own, { chain: first.chain }), /another payment network/);
  assert.throws(() => read(privateCode, { ...second, sharedChain: 'd4'.repeat(32) }), /another payment network/);
  assert.equal(read(privateCode).tier, 'private');
  assert.equal(read(own, first).tier, 'shared');

  const template = checkedFields(own)?.get('26') ?? '';
  assert.deepEqual(read(changed(own, { 26: OTHER, 51: template.toUpperCase() })), read(own));
  assert.deepEqual(read(changed(own, { 26: unnamed('AB60-701'), 27: template })), read(own));
  assert.equal(read(changed(own, { 26: unnamed(payee.account) })).lacksNetwork, true);
  assert.throws(() => read(changed(own, { 27: template })), /two payees/);
});

test('every field that changes what is owed is honoured or refused', () => {
  const owed = (changes: Changes): bigint => {
    const { amount = 1999n, feeOn } = chargesOf(read(changed(own, changes)), 2);
    return amount + feeOn(amount);
  };
  const amounts = ['100', '100.', '1.5', '.05', '10.000', '0012.30'];
  assert.deepEqual(
    amounts.map((amount) => owed({ 54: amount })),
    [10_000n, 10_000n, 150n, 5n, 1000n, 1230n],
  );
  for (const amount of ['', '0', '0.00', '.', '1.005', '1,500', '1,5', '-1', '1e3', ' 1']) {
    assert.throws(() => owed({ 54: amount }), /amount/, amount);
  }
  assert.equal(owed({ 53: '999' }), 1999n);
  assert.throws(() => owed({ 53: '392', 54: '1500' }), /two different currencies/);
  assert.equal(owed({ 54: '10', 55: '02', 56: '0.30' }), 1030n);
  assert.equal(owed({ 55: '03', 57: '2.5' }), 2048n);
  const request = checkedFields(writePaymentCode({ ...payee, request: `${here.chain}:0` }, here))?.get('80') ?? '';
  const fees: Changes[] = [{ 55: '02' }, { 55: '04' }, { 56: '1' }, { 55: '01', 57: '1' }, { 55: '03', 57: '100' }];
  fees.push({ 55: '02', 56: '1', 57: '1' }, { 55: '02', 56: '0.001' }, { 55: '01', 80: request });
  for (const fee of fees) assert.throws(() => owed(fee), /tip or fee/, JSON.stringify(fee));
  assert.throws(() => owed({ 80: request, 81: request }), /two payees/);
  assert.throws(() => read(withChecksum(`${own.slice(0, -8)}5401154019`)), /damaged/);
  assert.equal(read(changed(own, { 62: '0501B0101A' })).reference, 'A');
});

test('combining keeps the other network’s code as it is', () => {
  const combine = (other: string): string => combinedCode(other, payee, here);
  const combined = combine(foreign);
  assert.equal(combined.slice(0, -4).replace(field('27', checkedFields(own)?.get('26')), ''), foreign.slice(0, -4));
  assert.equal(combine(`\ufeff"${foreign.slice(0, 30)}\r\n${foreign.slice(30).replace(' ', '\u00a0')}"\n`), combined);
  const address = 'HTTPS://QR.EXAMPLE/a?b=%20';
  assert.equal(combine(address).split('#')[0], address);
  assert.deepEqual(read(combine(address)), read(own));
  for (const [other, fault] of [
    [changed(foreign, { '01': '12' }), /single payment/],
    [changed(foreign, { 53: '986' }), /not in EUR/],
    [changed(foreign, Object.fromEntries(ACCOUNT_IDS.map((id) => [id, 'x']))), /no room/],
    [changed(foreign, { 27: unnamed(payee.account) }), /already has an account/],
    [combined, /already has an account/],
    [foreign.replace('Bonn', 'Born'), /damaged/],
    [address + 'x'.repeat(400), /no room/],
    [`${address}#x`, /after “#”/],
    ['http://qr.example/', /neither/],
    [`${address} ${address}`, /neither/],
  ] as const) {
    assert.throws(() => combine(other), fault, other);
  }
});

browserTest('a wallet pays the counter code with its fee, tip and reference', async ({ open }) => {
  const [shop, alice] = await Promise.all([
    newMerchant({ label: 'Lotus Café', funds: 1n }),
    newAccount({ funds: 9000n }),
  ]);
  const { page: desk } = await open('merchant#/get-paid', { identity: shop });
  await see(desk, 'One printed code');
  await review(desk, 'desk-get-paid');
  await follow(desk, /Counter code/);
  const printed = async (other: string): Promise<string> => {
    await fill(desk, 'Your code of another network (optional)', other);
    return readQr(desk.getByRole('img', { name: 'Counter code' }));
  };
  const alone = await printed('');
  const address = await printed('https://qr.example/lotus');
  await desk.getByLabel('A test payment from each app has arrived').check();
  assert.ok(await button(desk, 'Print').isEnabled());
  const combined = await printed(changed(foreign, { 55: '03', 57: '2', 62: '0505T-104' }));
  await see(desk, 'not been tried with other networks’ apps');
  assert.ok(await button(desk, 'Print').isDisabled());
  await review(desk, 'desk-counter-code');
  await desk.setViewportSize({ width: 794, height: 1123 });
  await desk.emulateMedia({ media: 'print' });
  assert.equal((await desk.innerText('body')).replace(/\s+/g, ' ').trim(), `Lotus Café Scan to pay ${shop.account}`);

  const { page } = await open('wallet', { identity: alice });
  const scan = async (code: string): Promise<void> => {
    await visit(page, '/scan');
    await fill(page, 'Or paste a link, code or account number', code);
    await press(page, 'Open');
  };
  const pay = async (amount: string, ...shown: string[]) => {
    await fill(page, 'Amount', amount);
    await press(page, 'Continue');
    await shows(page, 'Confirm the payment', 'Lotus Café', ...shown);
    await confirm(page, 'Pay now', 'Paid');
    const { bookings } = await api.get('/v1/bookings', { query: { account: shop.account, newest_first: true } });
    return [bookings[0]?.amount, bookings[0]?.end_to_end_id];
  };
  await scan(writePaymentCode({ account: shop.account, asset: network.currency }, here));
  await see(page, 'another payment network');
  await scan(address);
  assert.deepEqual(await pay('3'), ['300', undefined]);
  await scan(combined);
  assert.deepEqual(await pay('10', '€10.20', 'fee included €0.20'), ['1020', 'T-104']);
  await scan(changed(alone, { 26: unnamed(shop.account), 55: '01', 62: '0503***' }));
  await see(page, 'does not name its network');
  await fill(page, 'Tip (optional)', '1.50');
  await fill(page, 'Bill or order number (optional)', 'Table 4');
  await review(page, 'wallet-code-with-tip');
  assert.deepEqual(await pay('20', 'Tip included €1.50'), ['2150', 'Table 4']);
});
