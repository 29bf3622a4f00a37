// The rows of tests/situations/table.json that the pages offer. They run on the network of between-ledgers.test.ts.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as sdk from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { PIN, sign } from './console-steps.ts';
import type { Bank, startConsortium } from './harness/consortium.ts';
import { activate, checkScreen, eventually, type Holder, network, type Open, tick } from './harness/index.ts';
import { shows } from './shop-steps.ts';
import { askToSign, checkFile, confirmSignature, pressInDialog, signInWithKeyFile } from './treasury-steps.ts';
import { closeResult, fill, inMilliseconds, press, visit } from './wallet-steps.ts';

type Banks = Awaited<ReturnType<typeof startConsortium>>;
type Language = 'en' | 'zh';

interface Observation {
  outcome: string;
  findings: string[];
}

interface Row extends Observation {
  id: string;
  clients: string[];
  repeats?: string;
  args?: { amount?: string };
  gains?: Record<string, string>;
}

const TABLE = JSON.parse(readFileSync('../tests/situations/table.json', 'utf8')) as Row[];

const UNSIGNED = /Nothing was signed|没有签名/;
const WORDS = {
  en: { payee: 'Account to pay', amount: 'Amount', next: 'Continue', pay: 'Pay now', close: 'Close the account' },
  zh: { payee: '对方账号', amount: '金额', next: '下一步', pay: '立即支付', close: '销户' },
};

const newHolder = (at: Bank, name: string) => at.open(BigInt(randomInt(10_000_000, 100_000_000)), name);
const available = async (at: Bank, { account }: Holder) => (await at.api.balance(account, 'DEM')).available;

/** A shop on the shared ledger that a private customer has paid through the settlement account of the customer's bank. */
async function paidShop({ ab, shared }: Banks) {
  const [shop, customer] = await Promise.all([newHolder(shared, 'Lotus Tea'), newHolder(ab, 'Alice Adams')]);
  await ab.api.post('/v1/payees', { payer: customer.account, payee: shop.account });
  const payment = { from: customer.account, to: shop.account, asset: 'DEM', amount: 1000n };
  await ab.send([sdk.transfer(payment)], customer.signer);
  await eventually(async () => assert.equal(await available(shared, shop), 21_000n));
  const address = await shared.api.get('/v1/deposit-address', { query: { bank: ab.bank, currency: 'DEM' } });
  return { shop, customer, settlement: address.account };
}

async function newCast(open: Open, banks: Banks) {
  const [paid, firm] = await Promise.all([paidShop(banks), newHolder(banks.shared, 'Example Firm')]);
  return { ...paid, firm, open, ...banks };
}

type Cast = Awaited<ReturnType<typeof newCast>>;

/** The codes in the open confirmation, once the node has answered. */
async function shownFindings(page: Page): Promise<string[]> {
  const list = page.getByRole('dialog').locator('.findings[aria-busy=false]');
  await list.waitFor({ state: 'attached' });
  assert.equal(await list.getByRole('button').count(), 0, 'the review has failed');
  const shown = await list.locator('[data-finding]').all();
  return Promise.all(shown.map(async (each) => (await each.getAttribute('data-finding')) ?? ''));
}

/** Presses the confirmation's button. It is `done` if `success` appears. */
async function confirmed(page: Page, name: string, success: RegExp): Promise<string> {
  await activate(page.getByRole('dialog').getByRole('button', { name, exact: true }));
  const refusal = page.getByText(UNSIGNED);
  await refusal.or(page.getByText(success)).first().waitFor();
  return (await refusal.count()) > 0 ? 'refused' : 'done';
}

interface Payment {
  payer: Holder;
  payee: string;
  amount: string;
  /** For a payee at another bank. */
  name?: string;
  language?: Language;
}

/** Enters a payment in a new wallet. It ends at the confirmation. */
async function enterPayment({ open, shared, ab }: Cast, payment: Payment): Promise<Page> {
  const { payer, payee, amount, name, language = 'en' } = payment;
  const origins = [shared.url, ab.url];
  const { page } = await open(`${shared.url}/wallet#/pay`, { identity: payer, language, origins });
  await fill(page, WORDS[language].payee, payee);
  await fill(page, WORDS[language].amount, amount);
  await press(page, WORDS[language].next);
  if (name !== undefined) {
    await fill(page, 'Account holder’s name', name);
    await press(page, 'Continue');
  }
  return page;
}

const PAID = /^(Paid|支付成功)$/;

async function pay(cast: Cast, screen: string, payment: Payment): Promise<Observation> {
  const { language = 'en' } = payment;
  const page = await enterPayment(cast, payment);
  const findings = await shownFindings(page);
  await checkScreen(page, `wallet-${screen}-${language}`);
  return { findings, outcome: await confirmed(page, WORDS[language].pay, PAID) };
}

/** The shared ledger's public listener is that of the bank AB. */
async function officer({ open, sharedAb: shared }: Cast, language: Language): Promise<Page> {
  const { page } = await open(`${shared.url}/console`, { language, desktop: true, origins: [shared.url] });
  for (const label of language === 'zh' ? ['解锁密码', '再次输入'] : ['PIN', 'Repeat the PIN']) {
    await fill(page, label, PIN);
  }
  await page.keyboard.press('Enter');
  const key = /ed25519:\w+/.exec(await page.locator('.console-command').innerText())?.[0] ?? '';
  const operator = join(network.directory, 'consortium', 'keys', `${shared.bank}.key`);
  await shared.cli('staff', 'add', shared.bank, key, '--role=officer', `--label=${language}`, `--key=${operator}`);
  await page.getByRole('navigation').waitFor();
  return page;
}

/** Opens an empty account, which alone redeems the vouchers that the firm holds. */
async function newRedeemer({ sharedAb: shared, shop, firm }: Cast): Promise<string> {
  const [account, asset] = [sdk.accountId(shared.bank, 4400n), 'STRANDED'];
  const value = { currency: 'DEM', worth: { type: 'Face', value: 500n }, spendMin: 0n } as const;
  const period = { from: 0n, until: inMilliseconds(86_400_000), reversible: 0n };
  const kind = { kind: 'Voucher', decimals: 0, powers: { freeze: 'Never' } } as const;
  const instructions: sdk.Instruction[] = [
    { type: 'AccountOpen', account, keys: sdk.singleKey(shop.signer.publicKey), label: 'Station Kiosk' },
    { type: 'AssetCreate', asset, issuer: shared.bank, name: 'Tea voucher', ...kind },
    {
      type: 'VoucherTerms',
      asset,
      terms: { ...value, ...period, redeemers: [account], fund: shop.account, group: '' },
    },
    { type: 'AssetMint', asset, to: firm.account, amount: 2n },
  ];
  await shared.send(instructions, shared.operator, shop.signer);
  return account;
}

/** Neither the officer who starts the closure nor the one who approves it gets further without a tick. */
async function closeRedeemer(cast: Cast): Promise<Observation[]> {
  const [account, first] = await Promise.all([newRedeemer(cast), officer(cast, 'en')]);
  const second = await officer(cast, 'zh');
  await visit(first, `#/accounts/${account}`);
  await press(first, WORDS.en.close);
  const findings = await shownFindings(first);
  await shows(first, '2 “Tea voucher”');
  await checkScreen(first, 'console-closure-strands-vouchers-en');
  const started = { findings, outcome: await confirmed(first, 'Send for approval', /Awaits another officer/) };
  await sign(first, 'Send for approval');
  await shows(first, 'Awaits another officer');

  await visit(second, new URL(first.url()).hash);
  await press(second, '批准');
  const repeated = await shownFindings(second);
  await checkScreen(second, 'console-closure-strands-vouchers-zh');
  const approved = { findings: repeated, outcome: await confirmed(second, '批准', /已执行/) };
  await sign(second, '批准');
  await shows(second, '已执行');
  return [started, approved];
}

/** What each page that offers the action shows. `amount` is the row's. */
const STEPS: Record<string, (cast: Cast, amount: string) => Promise<Observation[]>> = {
  'closure-strands-vouchers': closeRedeemer,
  'refund-to-settlement-account': async (cast, amount) => {
    const payment = { payer: cast.shop, payee: cast.settlement, amount };
    return [await pay(cast, 'refund', payment), await pay(cast, 'refund', { ...payment, language: 'zh' })];
  },
  // The finding stays on the screen beside the tick, so the codes are those of the review that sends the override.
  'refund-with-to-bank': async (cast, amount) => {
    const page = await enterPayment(cast, { payer: cast.shop, payee: cast.settlement, amount });
    await tick(page.getByRole('checkbox', { name: 'meant for the bank itself' }));
    // A busy Chromium may have dropped a response's body by the time that the test asks for it.
    let review: sdk.Api['Review'] | undefined;
    await page.route(/\/v1\/reviews/, async (route) => {
      const response = await route.fetch();
      review = (await response.json()) as sdk.Api['Review'];
      await route.fulfill({ response });
    });
    const outcome = await confirmed(page, WORDS.en.pay, PAID);
    const { findings } = review ?? assert.fail('the wallet signed without a review');
    return [{ outcome, findings: findings.map(({ code }) => code) }];
  },
  'payment-to-settlement-account': async (cast, amount) => [
    await pay(cast, 'settlement-account', { payer: cast.firm, payee: cast.settlement, amount }),
  ],
  'wallet-pays-private-customer': async (cast, amount) => {
    const { account: payee, label: name } = cast.customer;
    return [await pay(cast, 'private-customer', { payer: cast.shop, payee, amount, name })];
  },
};

export async function followSituations(open: Open, banks: Banks): Promise<void> {
  const rows = TABLE.filter(({ clients }) => clients.includes('pages'));
  assert.deepEqual(rows.map(({ id }) => id).sort(), Object.keys(STEPS).sort(), 'each row of the pages needs steps');
  const cast = await newCast(open, banks);
  const holders = [
    ['shop', banks.shared, cast.shop],
    ['firm', banks.shared, cast.firm],
    ['private', banks.ab, cast.customer],
  ] as const;
  for (const { id, repeats, args, outcome, findings, gains = {} } of rows) {
    const amount = args?.amount ?? TABLE.find((row) => row.id === repeats)?.args?.amount ?? '';
    const before = await Promise.all(holders.map(([, at, holder]) => available(at, holder)));
    for (const observed of (await STEPS[id]?.(cast, amount)) ?? []) {
      assert.deepEqual({ id, ...observed }, { id, outcome, findings });
    }
    for (const [place, [name, at, holder]] of holders.entries()) {
      const expected = (before[place] ?? 0n) + BigInt(Math.round(Number(gains[name] ?? 0) * 100));
      await eventually(async () => assert.equal(await available(at, holder), expected, `${id}: ${name}`));
    }
  }
}

/** The rows of a file are reviewed for the officer who submits it, and again for each who signs. */
export async function refundInFile(open: Open, banks: Banks): Promise<void> {
  const { shared } = banks;
  const { shop, settlement } = await paidShop(banks);
  const { page } = await open(`${shared.url}/treasury`, { origins: [shared.url] });
  await signInWithKeyFile(page, shop.account, shop);
  await checkFile(page, `id,payee,amount,currency\nR1,${settlement},3,DEM\nR2,${settlement},4,DEM\n`, 'refunds');
  await press(page, 'Submit for approval');
  assert.deepEqual(await shownFindings(page), ['refund_to_settlement_account']);
  assert.equal(await confirmed(page, 'Submit for approval', /Signed by/), 'refused');
  await checkScreen(page, 'treasury-refund-in-file');
  await tick(page.getByRole('dialog').getByRole('checkbox'));
  await pressInDialog(page, /Submit for approval/);

  await askToSign(page);
  assert.deepEqual(await shownFindings(page), ['refund_to_settlement_account']);
  assert.equal(await confirmed(page, 'Sign and pay', /signature was recorded/), 'refused');
  await tick(page.getByRole('dialog').getByRole('checkbox'));
  await confirmSignature(page);
  await eventually(async () => assert.equal(await available(shared, shop), 20_300n));
}

/** The wallet signs nothing while the review fails, nor past a warning that it has not yet shown. */
export async function payWithoutReview(open: Open, { ab, shared }: Banks): Promise<void> {
  const firm = await newHolder(shared, 'Example Firm');
  const address = await shared.api.get('/v1/deposit-address', { query: { bank: ab.bank, currency: 'DEM' } });
  const { page } = await open(`${shared.url}/wallet#/pay`, { identity: firm, origins: [shared.url] });
  let answers: ('refused' | 'empty')[] = ['refused', 'refused', 'empty'];
  await page.route(/\/v1\/reviews/, (route) => {
    const [answer, ...later] = answers;
    answers = later;
    if (answer === 'empty') return route.fulfill({ json: { findings: [], is_complete: true } });
    return answer ? route.fulfill({ status: 403, json: { status: 403, code: 'not-allowed' } }) : route.fallback();
  });
  await fill(page, WORDS.en.payee, address.account);
  await fill(page, WORDS.en.amount, '5');
  await press(page, WORDS.en.next);
  await shows(page, 'You do not have access');
  await press(page, WORDS.en.pay);
  await shows(page, 'could not be checked first');
  assert.deepEqual(await shownFindings(page), []);
  await press(page, WORDS.en.pay);
  await shows(page, 'Read the notice above');
  assert.deepEqual(await shownFindings(page), ['payment_to_settlement_account']);
  assert.equal(await available(shared, firm), 20_000n);
  await press(page, WORDS.en.pay);
  await page.getByRole('dialog', { name: 'Paid' }).waitFor();
  await closeResult(page);
  assert.equal(await available(shared, firm), 19_500n);
}
