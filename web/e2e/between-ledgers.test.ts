// One wallet with shops and friends on a private ledger and on the shared one, through real gateways.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { after, before } from 'node:test';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { tillGrants } from '../app/cashier/till-keys.ts';
import { audit, type Bank, startConsortium, stopConsortium } from './harness/consortium.ts';
import { browserTest, eventually, type Holder, type Open, readQr } from './harness/index.ts';
import { reviewHeldPayments } from './held-steps.ts';
import { enterCode, shows } from './shop-steps.ts';
import { followSituations, payWithoutReview, refundInFile } from './situation-steps.ts';
import { findSale, saleNumber } from './till-steps.ts';
import { checkFile, pressInDialog, sign, signInWithKeyFile } from './treasury-steps.ts';
import { check, closeResult, confirm, fill, follow, inMilliseconds, press, see, visit } from './wallet-steps.ts';

const PUBLIC = 'visible to all banks';
const PIN = '246813';
const until = inMilliseconds(86_400_000);

let banks: Awaited<ReturnType<typeof startConsortium>>;
before(async () => void (banks = await startConsortium()));
after(() => Promise.all([banks.ab, banks.cd].map((bank) => audit(banks.shared, bank))).finally(stopConsortium));

type Party = Holder & { at: Bank; page: Page };

const origins = (): string[] => Object.values(banks).map(({ url }) => url);
const newHolder = (at: Bank, name: string) => at.open(BigInt(randomInt(10_000_000, 100_000_000)), name);

async function wallet(open: Open, at: Bank, name: string): Promise<Party> {
  const identity = await newHolder(at, name);
  return { ...identity, at, page: (await open(`${at.url}/wallet`, { identity, origins: origins() })).page };
}

async function till(open: Open, at: Bank): Promise<Party> {
  const [shop, { seed }] = [await newHolder(at, 'Lotus Tea'), await sdk.generateSigner()];
  const limits = { refundLimits: [{ asset: 'DEM', amount: 5000n }], cardLimits: [] };
  await at.send(
    tillGrants({ owner: shop.account, seed, label: 'Front', until, canReturn: true, ...limits }),
    shop.signer,
  );
  const { page } = await open(`${at.url}/cashier#pair=${shop.account}.${sdk.toHex(seed)}`, { origins: origins() });
  return { ...shop, at, page };
}

const has = ({ at, account }: Pick<Party, 'at' | 'account'>, amount: bigint): Promise<void> =>
  eventually(async () => assert.equal((await at.api.balance(account, 'DEM')).available, amount, account));

async function paste({ page, at }: Party, text: string): Promise<void> {
  await page.goto(`${at.url}/wallet#/scan`);
  await fill(page, 'Or paste a link, code or account number', text);
  await press(page, 'Open');
}

/** Pays the request that a till shows. */
async function payQr(customer: Party, shop: Party, screen: string): Promise<void> {
  await paste(customer, await readQr(shop.page.getByRole('img', { name: 'Payment QR code' })));
  await press(customer.page, 'Pay');
  await shows(customer.page, 'goes to another bank', shop.account);
  const isPublic = [customer.at, shop.at].includes(banks.shared);
  assert.equal(await customer.page.getByText(PUBLIC).count(), Number(isPublic));
  await check(customer.page, screen);
  await confirm(customer.page, 'Pay now', 'Paid');
}

async function showCode({ page }: Party): Promise<string> {
  await visit(page, '#/payment-code');
  return readQr(page.getByRole('img', { name: 'Payment code' }));
}

async function finishSale({ page }: Party, amount: string): Promise<string> {
  await shows(page, new RegExp(`Paid \\D*${amount}\\.00`));
  const number = await saleNumber(page);
  await press(page, 'Next sale');
  return number;
}

async function refund({ page }: Party, sale: string, amount: string): Promise<void> {
  await findSale(page, sale);
  await press(page, 'Refund');
  await fill(page, 'Amount to refund', amount);
  for (const name of ['Confirm the refund', 'Done', 'Sale']) await press(page, name);
}

async function giftOf({ at, account: from, signer }: Party, asset: string, amount: bigint): Promise<string> {
  const { seed, publicKey: key } = await sdk.generateSigner();
  await at.send(
    [{ type: 'GiftCreate', from, asset, amount, shares: 2, division: 'Equal', key, until, note: '' }],
    signer,
  );
  return sdk.giftLink(at.url, seed);
}

async function createVoucher({ at, account, signer }: Party, asset: string): Promise<void> {
  const value = { currency: 'DEM', worth: { type: 'Face', value: 500n }, spendMin: 0n } as const;
  const terms = { ...value, from: 0n, until, redeemers: [account], fund: account, reversible: 0n, group: '' };
  const kind = { kind: 'Voucher', decimals: 0, powers: { freeze: 'Never' } } as const;
  const instructions: sdk.Instruction[] = [
    { type: 'AssetCreate', asset, issuer: at.bank, name: 'Tea voucher', ...kind },
    { type: 'VoucherTerms', asset, terms },
    { type: 'AssetMint', asset, to: account, amount: 2n },
    { type: 'Sponsor', by: at.bank, accounts: 10 },
  ];
  await at.send(instructions, at.operator, signer);
}

async function replaceKey(page: Page): Promise<void> {
  await visit(page, '#/replace-key');
  for (const name of ['Make a new key', 'Save the file']) await press(page, name);
  await see(page, 'Keep the file');
  await press(page, 'Replace the key');
  await shows(page, 'Vouchers at other banks stay');
  await page.getByRole('dialog').getByRole('button', { name: 'Replace the key' }).click();
  await see(page, 'Your key is replaced');
}

const mandateLink = ({ account }: Party) => `#mandate?creditor=${account}&reference=CLUB&asset=DEM&each=20`;

for (const [tier, name] of [
  ['cd', 'another private ledger'],
  ['shared', 'the shared ledger'],
] as const) {
  browserTest(`a private customer pays a shop on ${name}, and is refunded`, async ({ open }) => {
    const [alice, shop] = await Promise.all([wallet(open, banks.ab, 'Alice Adams'), till(open, banks[tier])]);
    const code = await showCode(alice);
    await enterCode(shop.page, code, '12');
    const sale = await finishSale(shop, '12');
    await alice.page.getByRole('dialog', { name: 'Paid' }).waitFor();
    await closeResult(alice.page);
    await enterCode(shop.page, code, '13');
    await shows(shop.page, 'Not paid', 'already used');
    await press(shop.page, 'Back to the sale');

    await enterCode(shop.page, await showCode(alice), '60');
    await shows(shop.page, 'above the limit');
    await check(shop.page, `${tier}-till-above-limit`);
    await payQr(alice, shop, `${tier}-confirm`);
    await finishSale(shop, '60');
    await refund(shop, sale, '5');
    await Promise.all([has(alice, 13_300n), has(shop, 26_700n)]);

    await visit(alice.page, mandateLink(shop));
    await press(alice.page, 'Approve');
    await confirm(alice.page, 'Allow these collections', 'Direct debit approved');
    const parties = [`--payer=${alice.account}`, `--creditor=${shop.account}`, `--key=${shop.keyFile}`];
    await shop.at.cli('mandate', 'collect', 'CLUB', '20', '--asset=DEM', '--run=january', ...parties);
    await Promise.all([has(alice, 11_300n), has(shop, 28_700n)]);
    await visit(alice.page, '#/activity');
    await shows(alice.page, 'Direct debit', 'Refund', 'Lotus Tea');
    await check(alice.page, `${tier}-activity`);
  });

  browserTest(`a private customer claims a red packet and redeems a voucher of ${name}`, async ({ open }) => {
    const [alice, shop] = await Promise.all([wallet(open, banks.ab, 'Alice Adams'), till(open, banks[tier])]);
    const { page } = alice;
    await page.goto(await giftOf(shop, 'DEM', 600n));
    await press(page, 'I have a wallet at another bank');
    await follow(page, new URL(banks.ab.url).host);
    await see(page, `It goes into your wallet, ${alice.account}`);
    await check(page, `${tier}-packet`);
    await press(page, 'Open');
    await has(alice, 20_300n);
    await page.reload();
    await see(page, 'Open wallet');
    await check(page, `${tier}-packet-claimed`);

    await createVoucher(shop, 'LOTUS');
    const link = await giftOf(shop, 'LOTUS', 2n);
    const sent: string[] = [];
    page.on('request', (request) => {
      if (request.url().startsWith(shop.at.url)) sent.push(JSON.stringify([request.url(), request.headers()]));
    });
    await page.goto(`${banks.ab.url}/wallet#/pin`);
    for (const label of ['New PIN', 'Repeat the PIN']) await fill(page, label, PIN);
    await press(page, 'Set the PIN');
    await see(page, 'Lock now');
    await paste(alice, link);
    await fill(page, 'Your wallet’s PIN', PIN);
    await check(page, `${tier}-voucher`);
    await press(page, 'Claim');
    await follow(page, 'Use it');
    await fill(page, 'PIN', PIN);
    await press(page, 'Unlock');
    await see(page, 'The shop’s bank keeps this card');
    await check(page, `${tier}-card`);
    assert.ok(sent.some((each) => each.includes('Syndic-Signature')));
    assert.ok(sent.every((each) => !each.includes(alice.account) && !each.includes(alice.signer.publicKey.slice(8))));

    // Another device has only the key.
    const { page: other } = await open(`${banks.ab.url}/wallet`, { identity: alice, origins: origins() });
    await press(other, 'Look for my vouchers at other banks');
    await see(other, 'Tea voucher');
    await check(other, `${tier}-home`);
    await replaceKey(other);
    await other.getByRole('button', { name: 'Tea voucher' }).click();
    await press(other, 'Use at the till');
    await enterCode(shop.page, await other.getByTestId('short-code').innerText(), '8');
    await shows(other, 'Redeemed', /You saved \D*5\.00/);
  });
}

browserTest('a shared customer pays private ones, and learns what is impossible', async ({ open }) => {
  const { ab, cd, shared } = banks;
  const [erin, alice, shop] = await Promise.all([
    wallet(open, shared, 'Erin Evans'),
    wallet(open, ab, 'Alice Adams'),
    till(open, cd),
  ]);
  const { page } = erin;
  const review = async (payee: string, name: string) => {
    await visit(page, '#/pay');
    await fill(page, 'Account to pay', payee);
    await fill(page, 'Amount', '7');
    await fill(page, 'Note (optional)', 'Cinema');
    await press(page, 'Continue');
    await fill(page, 'Account holder’s name', name);
    await press(page, 'Continue');
  };
  const domestic = `10000001${String(sdk.parseAccount(alice.account).number).padStart(10, '0')}`;
  await review(`DE${String(98n - (BigInt(`${domestic}131400`) % 97n)).padStart(2, '0')} ${domestic}`, 'Alice Adams');
  await shows(page, 'confirms this name', alice.account, PUBLIC);
  await check(page, 'deposit-confirm');
  await confirm(page, 'Pay now', 'Paid');
  await has(alice, 20_700n);
  await visit(alice.page, '#/activity');
  await shows(alice.page, 'Erin Evans · Cinema');
  await review(sdk.accountId('AB', 77n), '');
  await press(page, 'Pay now');
  await shows(page, 'was returned', 'has no such account');
  await closeResult(page);

  await enterCode(shop.page, await showCode(erin), '9');
  await shows(shop.page, 'Charge by QR code instead');
  await shop.page.getByRole('button', { name: 'by QR code' }).click();
  await payQr(erin, shop, 'deposit-request');
  await refund(shop, await finishSale(shop, '9'), '4');
  await has(erin, 18_800n);
  await visit(page, mandateLink(shop));
  await see(page, 'cannot collect from your account');
  await paste(erin, `${cd.url}/wallet#offer=${'ab'.repeat(32)}:0`);
  await see(page, 'You cannot take part in its offers');

  await paste(erin, await giftOf(alice, 'DEM', 200n));
  await see(page, PUBLIC);
  await press(page, 'Open');
  await has(erin, 18_900n);
  await page.goto(`${shared.url}/wallet#/activity`);
  await shows(page, 'Alice Adams · Cinema', 'Returned', 'Received A customer of bank AB');
  await check(page, 'deposit-activity');
  const seen = JSON.stringify(await shared.api.get('/v1/bookings', { query: { account: erin.account } }));
  for (const secret of [alice.account, shop.account, 'Alice', 'Cinema']) assert.ok(!seen.includes(secret), secret);
});

browserTest('a checkout continues in a Chinese wallet on another ledger', async ({ open }) => {
  const [alice, shop] = await Promise.all([newHolder(banks.ab, '王芳'), newHolder(banks.cd, '莲花茶馆')]);
  const terms = { to: shop.account, asset: 'DEM', amount: 1800n, times: 1, reference: 'order-1', note: '', until };
  const request = await banks.cd.send([{ type: 'RequestCreate', ...terms }], shop.signer);
  const { page } = await open(`${banks.ab.url}/wallet`, { identity: alice, language: 'zh', origins: origins() });
  await page.goto(`${banks.cd.url}/checkout#pay=${request}`);
  await press(page, '我在其他银行已有卡包');
  await follow(page, new URL(banks.ab.url).host);
  await press(page, '付款');
  await check(page, 'other-ledger-checkout');
  await press(page, '立即支付');
  await page.getByRole('dialog', { name: '支付成功' }).waitFor();
  await eventually(async () => {
    const { status, payer } = await banks.cd.api.get('/v1/checkouts/{request}', { path: { request } });
    assert.deepEqual([status, payer], ['done', alice.account]);
  });
});

browserTest('a private firm’s file carries its payees’ names, also to its bank’s shared accounts', async ({ open }) => {
  const [firm, bob] = await Promise.all([newHolder(banks.ab, 'Example Firm'), newHolder(banks.cd, 'Bob Brown')]);
  const own = await banks.sharedAb.open(4321n, 'Sam Smith');
  const { page } = await open(`${banks.ab.url}/treasury`);
  await signInWithKeyFile(page, firm.account, firm);
  await checkFile(
    page,
    `id,payee,name,amount,currency\n1,${own.account},,3,DEM\n2,${bob.account},Bob Brown,4,DEM\n`,
    'may',
  );
  await press(page, 'Submit for approval');
  await shows(page, PUBLIC);
  await pressInDialog(page, /Submit for approval/);
  await sign(page);
  await Promise.all([has({ ...own, at: banks.shared }, 20_300n), has({ ...bob, at: banks.cd }, 20_400n)]);
  const { bookings } = await banks.cd.api.get('/v1/bookings', { query: { account: bob.account, newest_first: true } });
  assert.match(
    Buffer.from(bookings[0]?.sealed?.envelopes[0]?.ciphertext ?? '', 'hex').toString(),
    /"payee_name":"Bob Brown"/,
  );
  const { page: sam } = await open(`${banks.shared.url}/wallet#/activity`, { identity: own, origins: origins() });
  await shows(sam, 'Example Firm');
});

browserTest('the pages give the findings of the table of situations', ({ open }) => followSituations(open, banks));

browserTest('a file that refunds a settlement account needs each signer’s override', ({ open }) =>
  refundInFile(open, banks),
);

browserTest('nothing is signed without a review, or past an unseen finding', ({ open }) =>
  payWithoutReview(open, banks),
);

browserTest('officers release and reject the payments that screening holds', ({ open }) =>
  reviewHeldPayments(open, banks.ab, banks.cd),
);
