// From an empty network to a shop's payroll, through the public listeners with TLS. Once the bank's staff are enrolled,
// only the pages change the ledger, and devices exchange nothing but links and codes. The API is only read, for checks.
// The English half uses only the keyboard, and checks every screen that it reads or operates.
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import type { Locator, Page } from 'playwright-core';
import { approveSignUp, enrol, sign } from './console-steps.ts';
import {
  activate,
  activateTwice,
  api,
  balanceOf,
  browserTest,
  checkIfNew,
  checkScreen,
  type Device,
  enterText,
  eventually,
  network,
  type Open,
  type OpenOptions,
  readQr,
  SCREENSHOTS,
} from './harness/index.ts';
import { button, shows as waitForTexts } from './shop-steps.ts';
import { CHINESE, ENGLISH, type Words } from './story-words.ts';
import * as treasury from './treasury-steps.ts';

interface Story {
  words: Words;
  open: (pathOrUrl: string) => Promise<Device>;
  /** The public listener that the till and the first customer use. */
  listener: string;
  /** The consoles of the bank's two officers. */
  officers: [Page, Page];
}

interface Customer {
  account: string;
  /** Shows the voucher. */
  card: Page;
  /** Another tab, at the wallet's home screen. */
  wallet: Page;
}

const check = ({ words }: Story, page: Page, name: string): Promise<void> =>
  checkScreen(page, `story-${name}-${words.language}`);

const press = (page: Page, name: string): Promise<void> => activate(button(page, name).last());
const follow = (page: Page, name: string): Promise<void> => activate(page.getByRole('link', { name }).first());
const fill = (page: Page, label: string, text: string): Promise<void> =>
  enterText(page.getByLabel(label, { exact: true }), text);

async function shows(page: Page, ...texts: string[]): Promise<void> {
  await waitForTexts(page, ...texts);
  await checkIfNew(page);
}

async function linkOn({ words }: Story, page: Page): Promise<string> {
  const field = page.getByRole('textbox', { name: words.link, exact: true });
  await checkIfNew(page, field);
  return field.inputValue();
}

/** The same link at another member's public listener. */
function moveLink(link: string, from: string, to: string): string {
  assert.ok(link.startsWith(`${from}/`), link);
  return to + link.slice(from.length);
}

async function enrolStaff(open: Open, words: Words, listener: string, options: OpenOptions): Promise<Story> {
  const isToured = options.keyboardOnly === true || SCREENSHOTS !== undefined;
  const tour = isToured ? { name: `story-${words.language}`, checked: new Set<string>() } : undefined;
  const device = { ...options, tour, language: words.language };
  const officer = async (number: number): Promise<Page> =>
    (await enrol(open, { ...device, desktop: true, role: 'officer', label: `${words.officer} ${number}` })).page;
  return { words, listener, open: (address) => open(address, device), officers: [await officer(1), await officer(2)] };
}

async function signUp(story: Story): Promise<Device> {
  const { words } = story;
  const desk = await story.open('merchant');
  await press(desk.page, words.signUp);
  await fill(desk.page, words.shopName, words.shop);
  await fill(desk.page, words.contact, `${words.language}@example.com`);
  await press(desk.page, words.sendSignUp);
  await shows(desk.page, words.waiting);
  await approveSignUp(story.officers[0], words.shop, words.language);
  await shows(desk.page, words.shop, words.newCampaign);
  await check(story, desk.page, 'new-shop');
  return desk;
}

/** Returns the campaign's link. */
async function issueVoucher(story: Story, desk: Page): Promise<string> {
  const { words } = story;
  await follow(desk, words.template);
  await fill(desk, words.amount, '5');
  await press(desk, words.create);
  const link = await linkOn(story, desk);
  await check(story, desk, 'desk');
  return moveLink(link, network.publicUrl, story.listener);
}

/** Returns the till, and the shop's account, which the pairing link names. */
async function pairTill(story: Story, desk: Page): Promise<[Device, string]> {
  const { words } = story;
  await press(desk, words.staff);
  await press(desk, words.addTill);
  await press(desk, words.pair);
  const link = await linkOn(story, desk);
  const [, shop = ''] = /#pair=([^.]+)\./.exec(link) ?? assert.fail(link);
  return [await story.open(moveLink(link, network.publicUrl, story.listener)), shop];
}

async function claim({ words }: Story, { page, newTab }: Device): Promise<Customer> {
  await press(page, words.claim);
  await follow(page, words.toWallet);
  await shows(page, words.present, words.value, words.shop, words.validity);
  const wallet = await newTab(new URL('wallet', page.url()).href);
  const account = await wallet.locator('.wallet-owner > span').last().innerText();
  return { account, card: page, wallet };
}

/** A customer claims the voucher and forwards it. Returns that customer's account, and the friend who claims it. */
async function forward(story: Story, campaignLink: string): Promise<[string, Customer]> {
  const { words } = story;
  const phone = await story.open(campaignLink);
  await shows(phone.page, words.value, words.shop, words.validity);
  const { account, card, wallet } = await claim(story, phone);
  await wallet.close();
  await press(card, words.forward);
  await fill(card, words.greetingField, words.greeting);
  await fill(card, words.nameField, words.name);
  await press(card, words.review);
  await activateTwice(button(card, words.makeGift));
  const link = await linkOn(story, card);
  await card.reload();
  assert.equal(await linkOn(story, card), link);

  // The chat adds a full stop to the link.
  const friendsPhone = await story.open(`${moveLink(link, story.listener, network.publicUrl)}.`);
  await shows(friendsPhone.page, words.name, words.greeting, words.value, words.shop);
  await check(story, friendsPhone.page, 'gift');
  const friend = await claim(story, friendsPhone);
  await card.goto(link);
  await shows(card, words.taken);
  await card.close();
  return [account, friend];
}

/** The customer asks for 40.00, which arrives only after the second officer's approval. */
async function topUp({ words, officers: [first, second] }: Story, { account, wallet }: Customer): Promise<void> {
  await follow(wallet, words.topUp);
  await fill(wallet, words.topUpAmount, '40');
  await press(wallet, words.askBank);

  await press(first, words.requests);
  await follow(first, account);
  await press(first, words.approve);
  await sign(first, words.sendForApproval);
  await press(second, words.approvals);
  await follow(second, account);
  assert.equal(await balanceOf(account), 0n);
  await press(second, words.approve);
  await sign(second, words.approve);
  await shows(second, words.carriedOut);
  await press(wallet, words.back);
  await wallet.locator('.wallet-balance').filter({ hasText: '€40.00' }).waitFor();
}

async function enterTotal({ words }: Story, { page }: Device, total: string): Promise<void> {
  await fill(page, words.total, total);
  await press(page, words.toTenders);
}

/** The till's camera sees the code only after the scanner's screen has been checked. */
async function scan({ words }: Story, till: Device, code: Locator): Promise<void> {
  const text = await readQr(code);
  await checkIfNew(code.page());
  await till.showToCamera('');
  await press(till.page, words.scan);
  await checkIfNew(till.page, till.page.locator('.scanner'));
  await till.showToCamera(text);
}

/** The customer shows a payment code, and the till scans it for what is still due of a bill. */
async function payByCode(story: Story, till: Device, { wallet }: Customer, total: string, due = total): Promise<void> {
  const { words } = story;
  await follow(wallet, words.toPaymentCode);
  await scan(story, till, wallet.getByRole('img', { name: words.paymentCode }));
  await shows(till.page, `${words.received} ${total}`, due);
  await shows(wallet, words.paid, due, words.shop);
  await check(story, wallet, 'paid');
  await press(wallet, words.done);
  await press(till.page, words.nextSale);
}

/** A bill of 12.80 is paid with the voucher and a payment code. The voucher's code is then refused for another sale. */
async function redeem(story: Story, till: Device, shop: string, customer: Customer) {
  const { words } = story;
  const { account, card } = customer;
  // The button depends on the top-up, which this tab would see only at its next refresh.
  await card.reload();
  await press(card, words.present);
  await press(card, words.onlyVoucher);
  const shortCode = await card.getByTestId('short-code').innerText();
  await check(story, card, 'code');
  await enterTotal(story, till, '12.80');
  await scan(story, till, card.getByRole('img', { name: words.code }));
  await shows(till.page, words.accepted, '−€5.00', '€7.80');
  await check(story, till.page, 'accepted');
  await shows(card, words.saved, words.shop);
  const sale = await till.page.locator('.sale-number').innerText();
  await press(till.page, words.takeCode);
  await payByCode(story, till, customer, '€12.80', '€7.80');

  const { redemptions } = await api.get('/v1/redemptions', { query: { account: shop } });
  const { asset, paid, spend } = redemptions[0] ?? assert.fail('the ledger has no redemption');
  assert.deepEqual([paid, spend, await balanceOf(account, asset)], ['500', '1280', 0n]);
  assert.deepEqual([await balanceOf(shop), await balanceOf(account)], [780n, 3220n]);

  await enterTotal(story, till, '9');
  await enterText(till.page.locator('[name=code]'), shortCode);
  await till.page.keyboard.press('Enter');
  await shows(till.page, words.refused, words.reused, sale);
  await check(story, till.page, 'reused');
  await press(till.page, words.newSale);
  return { asset, sale };
}

async function voidSale(story: Story, till: Page, sale: string, { account, card }: Customer): Promise<void> {
  const { words } = story;
  await press(till, words.returns);
  await fill(till, words.saleNumber, sale);
  await press(till, words.find);
  await press(till, words.voidSale);
  await shows(till, `${words.refundTo} ${account} €7.80`);
  await check(story, till, 'void');
  await press(till, words.confirmVoid);
  await shows(till, words.voided);
  await press(till, words.done);
  await shows(card, words.voucherBack);
}

async function closeDay(story: Story, till: Page): Promise<void> {
  const { words } = story;
  await press(till, words.today);
  await press(till, words.closeDay);
  await fill(till, words.counted, '0');
  await press(till, words.confirmClose);
  await shows(till, words.dayClosed, '€27.80', '−€7.80', `${words.net} €20.00`, `${words.voidedSales} 1`);
  await check(story, till, 'day-closed');
}

/** The owner adds a second officer to the shop's account, and both approve a file that pays 12.00 and 6.50. */
async function payStaff(story: Story, desk: Device, shop: string, [first, second]: [string, string]): Promise<void> {
  const { words } = story;
  const [owner, { page: colleague }] = await Promise.all([desk.newTab('treasury'), story.open('treasury')]);
  await activate(owner.getByRole('button', { name: words.borrowKey }));
  const signerCode = await treasury.createSignerKey(colleague, shop);
  await checkIfNew(colleague);
  await treasury.proposeSigner(owner, signerCode, words.name);
  await treasury.sign(owner);
  await shows(owner, words.executed);
  await treasury.openTab(owner, new RegExp(words.signers));
  await shows(owner, words.twoMustSign);

  const balances = (): Promise<bigint[]> => Promise.all([shop, first, second].map((account) => balanceOf(account)));
  const rows = ['Order id,Account,Amount,Purpose', `001,${first},12.00,Salary`, `002,${second},6.50,Salary`];
  await treasury.checkFile(owner, rows.join('\n'), 'payroll-1');
  await check(story, owner, 'payroll-preview');
  await treasury.submitFile(owner);
  await treasury.sign(owner);
  await shows(colleague, words.oneSigned);
  assert.deepEqual(await balances(), [2000n, 0n, 2000n]);

  await follow(colleague, 'payroll-1');
  await treasury.askToSign(colleague);
  await shows(colleague, words.paysNow);
  await check(story, colleague, 'payroll');
  await treasury.confirmSignature(colleague);
  await follow(colleague, words.followFile);
  await shows(colleague, words.completed);
  await eventually(async () => assert.deepEqual(await balances(), [150n, 1200n, 2650n]));
}

async function play(story: Story): Promise<void> {
  const desk = await signUp(story);
  const campaignLink = await issueVoucher(story, desk.page);
  const [till, shop] = await pairTill(story, desk.page);
  await desk.page.close();

  const [giver, friend] = await forward(story, campaignLink);
  await topUp(story, friend);
  await Promise.all(story.officers.map((page) => page.close()));

  const { asset, sale } = await redeem(story, till, shop, friend);
  await enterTotal(story, till, '20');
  await payByCode(story, till, friend, '€20.00');
  await voidSale(story, till.page, sale, friend);
  // The till's node can be a block ahead of the node that the test reads.
  await eventually(async () => {
    assert.deepEqual([await balanceOf(friend.account, asset), await balanceOf(friend.account)], [1n, 2000n]);
  });
  assert.equal((await api.get('/v1/vouchers/{asset}', { path: { asset } })).redeemed, '0');
  await closeDay(story, till.page);
  await Promise.all([till.page, friend.card, friend.wallet].map((page) => page.close()));

  // The payroll comes last, because a change of the account's signers ends its till keys.
  await payStaff(story, desk, shop, [giver, friend.account]);
}

browserTest('a shop goes from sign-up to its payroll without a command line, in both languages', async ({ open }) => {
  assert.deepEqual((await api.get('/v1/vouchers')).vouchers, [], 'the story must run first');
  assert.ok(!(await api.get('/v1/bank')).cash_account, 'the story must run first');

  // The Chinese shop's browsers lack WebCrypto Ed25519 and BarcodeDetector, and some use a listener with a path prefix.
  const stories = [
    await enrolStaff(open, ENGLISH, network.publicUrl, { keyboardOnly: true }),
    await enrolStaff(open, CHINESE, network.prefixedUrl, { legacyBrowser: true }),
  ];
  // Both must end before the browsers close, also if one fails.
  const outcomes = await Promise.allSettled(stories.map(play));
  const errors = outcomes.flatMap((outcome): unknown[] => (outcome.status === 'rejected' ? [outcome.reason] : []));
  if (errors.length > 0)
    throw errors.length === 1 ? errors[0] : new AggregateError(errors, errors.map((each) => inspect(each)).join('\n'));
});
