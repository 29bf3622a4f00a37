// Two banks agree on a tariff for their shops' points, each in its own console.
import assert from 'node:assert/strict';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { addStaff, enrol, second, sign } from './console-steps.ts';
import {
  api,
  balanceOf,
  browserTest,
  checkScreen,
  eventually,
  network,
  newAccount,
  newMerchant,
  operator,
  send,
  transfer,
} from './harness/index.ts';
import { shows } from './shop-steps.ts';
import { button, fill, follow, press, visit } from './wallet-steps.ts';

const { currency, institution: own, otherInstitution: other } = network;

const settlement = (value: sdk.SettlementInstruction): sdk.Instruction => ({ type: 'Settlement', value });

/** A shop with points, at a bank that has joined the clearing. */
async function memberShop(institution: string, label: string, name: string) {
  const [shop, member, bankKey] = await Promise.all([
    newMerchant({ institution, label }),
    newAccount({ institution }),
    operator(institution),
  ]);
  const asset = `${shop.prefix}P`;
  const until = BigInt(Date.now() + 3_600_000);
  await send(
    [
      { type: 'Rights', value: { type: 'Grant', account: shop.account, assetPrefix: shop.prefix, name: label, until } },
      {
        type: 'AssetCreate',
        asset,
        issuer: institution,
        kind: 'Points',
        decimals: 0,
        name,
        powers: { freeze: 'Never' },
      },
      { type: 'AssetMint', asset, to: shop.account, amount: 1000n },
      settlement({ type: 'Join', currency, account: member.account }),
    ],
    [bankKey, member.signer],
  );
  return { ...shop, asset };
}

async function officer(bank: string, ...options: string[]): Promise<sdk.Signer> {
  const signer = await sdk.generateSigner();
  await addStaff(bank, signer.publicKey, 'officer', 'Points officer 2', ...options);
  return signer;
}

browserTest('two banks agree on a tariff, grant a credit line and end it, each with two officers', async ({ open }) => {
  // The first cut-off is far enough away for the debt to stay in the queue.
  const cycle = { anchor: BigInt(Date.now() - 60_000), interval: 86_400_000n };
  await send([settlement({ type: 'Open', currency, ...cycle })], [await operator()]);
  const [cafe, books, customer, { page }, { page: theirs }, colleague] = await Promise.all([
    memberShop(own, '<b>Bean</b> Bar', 'Beans'),
    memberShop(other, '纸鸢书店', 'Pages'),
    newAccount(),
    enrol(open, { role: 'officer', label: 'Points officer 1' }),
    enrol(open, { role: 'officer', label: '积分主管 1', language: 'zh', prefix: true }),
    officer(own),
  ]);
  const [theirColleague] = await Promise.all([officer(other), transfer(cafe, customer.account, cafe.asset, 300n)]);
  const pair = { fromAsset: cafe.asset, toAsset: books.asset };
  const title = '“Beans” → “Pages”';
  const convert = () =>
    send(
      [settlement({ type: 'Convert', account: customer.account, ...pair, amount: 100n, receive: 50n })],
      [customer.signer],
    );
  const complete = async (at: Page): Promise<void> => {
    await sign(at, at === page ? 'Send for approval' : '提交复核');
    await second(at, at === page ? colleague : theirColleague);
    await at.getByText(at === page ? 'Carried out' : '已执行', { exact: true }).waitFor();
    await visit(at, '#/points');
  };
  const terms = (price: bigint) => ({ currency, ...pair, tariff: { takes: 100n, gives: 50n, price } });
  const proposeAs = async (by: string, price: bigint) =>
    send([settlement({ type: 'ProposeTariff', by, ...terms(price) })], [await operator(by)]);
  /** A colleague starts an action, and the page shows it to the second officer. */
  const receive = async (reference: string, value: sdk.SettlementInstruction): Promise<void> => {
    const expires = BigInt(Date.now() + 3_600_000);
    const request = sdk.approvalTerms({ owner: own, reference, instructions: [settlement(value)], expires });
    const key = colleague.publicKey;
    await send([sdk.submitForApproval(request, key), sdk.approve(request, key)], [colleague]);
    await visit(page, `#/approvals/${own}/${reference}`);
  };

  await follow(page, /^Points$/);
  await follow(page, 'Propose a tariff');
  const choose = (label: string, asset: string) => page.getByLabel(label, { exact: true }).selectOption(asset);
  const refuses = (text: string) => press(page, 'Continue').then(() => shows(page, text));
  await refuses('Choose both kinds of points');
  await choose('Points that the customer gives', cafe.asset);
  await choose('Points that the customer gets', cafe.asset);
  await refuses('points of another bank on the other');
  await choose('Points that the customer gets', books.asset);
  // Another test's clearing adds a choice of currency.
  if (await page.getByLabel('Currency').isVisible()) await choose('Currency', currency);
  await fill(page, 'Number given', '100');
  await fill(page, 'Number received', '0.5');
  await refuses('Number received: enter a whole number above 0');
  await fill(page, 'Number received', '50');
  await fill(page, 'Price', '0.40');
  await checkScreen(page, 'console-tariff-form');
  await press(page, 'Continue');
  await shows(
    page,
    `100 “Beans” (${cafe.asset}) of <b>Bean</b> Bar, at Bank AB`,
    `50 “Pages” (${books.asset}) of 纸鸢书店, at Bank CD`,
    'Bank AB (AB) owes Bank CD (CD) €0.40',
    '<b>Bean</b> Bar can issue any number of these points',
  );
  await checkScreen(page, 'console-tariff-confirm');
  await complete(page);
  await shows(page, 'Proposed by this bank');
  assert.equal(await button(page, `Accept: ${title}`).count(), 0);

  await follow(theirs, /^积分$/);
  await shows(theirs, 'AB 银行（AB）提议', '本行未给AB 银行（AB）授信额度');
  await checkScreen(theirs, 'console-points-proposed');
  await press(theirs, `接受: ${title}`);
  await shows(theirs, '账本将拒绝此方案下的所有兑换');
  await checkScreen(theirs, 'console-tariff-accept');
  await complete(theirs);
  await shows(theirs, '生效中');
  await assert.rejects(convert(), /credit_line_exceeded/);

  await press(theirs, `调整: AB 银行（AB） · ${currency}`);
  await fill(theirs, '新的授信额度', '-1');
  await press(theirs, '继续');
  await shows(theirs, '请输入金额');
  await fill(theirs, '新的授信额度', '200');
  await press(theirs, '继续');
  await shows(theirs, '€200.00', '先行垫付');
  await checkScreen(theirs, 'console-credit-line');
  await complete(theirs);
  await eventually(convert);
  assert.equal(await balanceOf(customer.account, books.asset), 50n);
  await shows(theirs, '授信额度 €200.00 对方欠本行 €0.40');
  assert.equal(await theirs.getByText('账本将拒绝').count(), 0);
  await checkScreen(theirs, 'console-points');
  await shows(page, 'In force', 'This bank owes €0.40');
  await checkScreen(page, 'console-points-debtor');

  // The second officer sees the present tariff beside a new one, and cannot accept a proposal that has changed.
  await proposeAs(other, 90n);
  await receive('accept-tariff', { type: 'AcceptTariff', by: own, ...terms(90n) });
  await shows(page, 'Awaits your approval', '€0.90', 'Tariff today 100 “Beans” for 50 “Pages”, at €0.40');
  await checkScreen(page, 'console-tariff-approval');
  await proposeAs(other, 95n);
  await shows(page, 'The proposal was withdrawn, declined or changed');
  assert.equal(await button(page, 'Approve').count(), 0);
  await press(page, 'Reject');
  await sign(page, 'Reject');
  await visit(page, '#/points');
  await press(page, `Decline: ${title}`);
  await shows(page, '€0.95');
  await complete(page);
  await proposeAs(own, 30n);
  await press(page, `Withdraw: ${title}`);
  await complete(page);

  // An officer with a daily limit can only end things.
  const { page: capped } = await enrol(open, { role: 'officer', label: 'Points officer 3', limit: '500 EUR' });
  await visit(capped, '#/points');
  await shows(capped, 'Only officers without a daily limit');
  assert.equal(await capped.getByRole('button', { name: /^Change/ }).count(), 0);
  await press(page, `End the tariff: ${title}`);
  await sign(page, 'Send for approval');
  await press(capped, 'Approvals');
  await follow(capped, `End the tariff · ${title}`);
  await press(capped, 'Approve');
  await sign(capped, 'Approve');
  await eventually(async () => {
    const { tariffs } = await api.get('/v1/settlement/points', { query: { institution: own } });
    assert.deepEqual(
      tariffs.filter((each) => each.from_asset === cafe.asset),
      [],
    );
  });
});
