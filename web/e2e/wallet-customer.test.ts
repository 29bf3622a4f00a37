// A customer without a command line: the payment code, requests to the bank, the passkey and the offline wallet.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import { payWithCode } from '../app/shared/payment-code.ts';
import { operatorKeyFile } from './harness/fixtures.ts';
import { api, balanceOf, browserTest, cli, eventually, network, operator, send } from './harness/index.ts';
import { newAccount, newMerchant } from './harness/index.ts';
import { button, check, closeResult, confirm, customerWithVouchers, fill, follow } from './wallet-steps.ts';
import { changeLimit, inMilliseconds, press, see, shownCode, visit } from './wallet-steps.ts';

const { currency: asset } = network;

browserTest('a payment code pays once within its limit, and asks above it', async ({ open }) => {
  const [customer, shop] = await Promise.all([newAccount({ funds: 9000n }), newMerchant({ label: 'Lotus Café' })]);
  const { page } = await open('wallet', { identity: customer });
  const showCode = async () => {
    const code = await shownCode(page);
    const signer = await sdk.signerFromSeed(code.seed);
    const take = async (amount: bigint) =>
      (await api.send([payWithCode(code, { to: shop.account, asset, amount })], [signer])).state;
    return { reference: code.reference, take };
  };
  await follow(page, /^Pay$/);
  const replaced = await showCode();
  await see(page, 'Pays up to €50.00 without asking');
  await changeLimit(page, '20.00');
  assert.equal(await replaced.take(100n), 'refused');
  const first = await showCode();
  await check(page, 'payment-code');
  assert.equal(await first.take(2001n), 'refused');
  assert.equal(await first.take(1250n), 'applied');
  assert.equal(await first.take(100n), 'refused');
  await page.getByRole('dialog', { name: 'Paid' }).filter({ hasText: 'Lotus Café' }).getByText('€12.50').waitFor();
  await closeResult(page);

  // A code that paid while nobody looked is not the success of the next purchase.
  await follow(page, /^Pay$/);
  const unseen = await showCode();
  await press(page, 'Back');
  await see(page, 'Cards and vouchers');
  assert.equal(await unseen.take(250n), 'applied');
  await follow(page, /^Pay$/);
  await see(page, 'Your last code paid €2.50. Nothing new has been paid.');
  assert.equal(await page.getByRole('dialog').count(), 0);
  await check(page, 'payment-code-paid-earlier');
  await press(page, 'Show a new code');
  await see(page, 'Pays up to €20.00 without asking');
  const second = await showCode();
  // A code that can still pay is shown again, with its confirmation.
  await page.evaluate(() => void (location.hash = '#/'));
  await follow(page, /^Pay$/);
  assert.equal((await showCode()).reference, second.reference);
  const charge = { to: shop.account, from: customer.account, asset, amount: 3000n, times: 1, note: '' };
  const until = inMilliseconds(600_000);
  await send([{ type: 'RequestCreate', ...charge, reference: second.reference, until }], [shop.signer]);
  await see(page, 'Nothing has been paid yet');
  await check(page, 'payment-code-charge');
  await press(page, 'Continue');
  assert.match(await page.getByRole('dialog').innerText(), /€30\.00\s+Shop\s+Lotus Café/);
  await confirm(page, 'Pay now', 'Paid');
  assert.equal(await second.take(100n), 'refused');
  assert.equal(await balanceOf(shop.account), 4500n);
  await press(page, 'Activity');
  await see(page, 'Lotus Café');
});

browserTest('currencies come first, and a hold and a freeze are shown', async ({ open }) => {
  const [customer, shop, bank] = await Promise.all([
    newAccount({ funds: 5000n }),
    newMerchant({ label: 'Lotus Café' }),
    operator(),
  ]);
  const { account } = customer;
  const bond = { asset: `BOND${shop.prefix}`, issuer: network.institution, decimals: 0, name: 'Bond 2030' };
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: false };
  const terms = { asset, expires: inMilliseconds(3_600_000), remittance: '', ...flags };
  const hold = { payer: account, payee: shop.account, reference: 'order-1' };
  await send(
    [
      { type: 'AssetCreate', ...bond, kind: 'Currency', powers: { freeze: 'Never' } },
      { type: 'AssetMint', asset: bond.asset, to: account, amount: 10n },
      { type: 'Hold', hold, action: { type: 'Reserve', amount: 2000n, terms } },
      { type: 'AccountFreeze', account, grade: 'HoldNew', reason: 'review' },
    ],
    [bank, customer.signer],
  );
  const { page } = await open('wallet', { identity: customer, language: 'zh' });
  await see(page, '账户已被开户银行冻结');
  assert.match(await page.locator('.wallet-balance').first().innerText(), /€30\.00\s+欧元/);
  await check(page, 'frozen');
  await visit(page, '/pay');
  assert.equal(await page.getByLabel('付款方式').inputValue(), asset);
  await visit(page, '/reserved');
  await page.getByRole('listitem').filter({ hasText: 'Lotus Café · order-1' }).getByText('€20.00').waitFor();
});

browserTest('a wallet is opened, topped up and paid out through the bank', async ({ open }) => {
  const [bank, officer] = await Promise.all([operator(), sdk.generateSigner()]);
  const enrolment = ['--role', 'officer', '--label', 'Officer 9', '--key', operatorKeyFile()];
  await cli('staff', 'add', network.institution, officer.publicKey, ...enrolment);
  const openRequests = async (matches: (request: sdk.Api['BankRequest']) => boolean) =>
    (await api.get('/v1/bank-requests', { query: { open: true } })).requests.filter(matches);
  const approve = async (
    matches: (request: sdk.Api['BankRequest']) => boolean,
    carryOut: (request: sdk.Api['BankRequest']) => sdk.Instruction,
  ) => {
    const request = await eventually(async () => (await openRequests(matches))[0] ?? assert.fail('no request'));
    await send([sdk.idempotencyKey({ by: request.decided_by, key: request.reference }), carryOut(request)], [bank]);
    return request;
  };

  const { page, loseAnswers } = await open('wallet');
  await press(page, 'Create a wallet');
  await fill(page, 'Full name', 'Dana Murphy');
  await fill(page, 'Phone or email', 'dana@example.org');
  await check(page, 'apply');
  await press(page, 'Ask the bank');
  await see(page, 'Waiting for the bank');
  await check(page, 'applied');
  const { account } = await approve(
    ({ name }) => name === 'Dana Murphy',
    ({ account, key }) => ({ type: 'AccountOpen', account, keys: sdk.singleKey(key), label: '' }),
  );
  const isOwn = (request: sdk.Api['BankRequest']) => request.account === account;
  await page.reload();

  await see(page, 'If your phone is stolen');
  await check(page, 'consent-offer');
  await press(page, 'Let my key decide');
  await page.getByText('If your phone is stolen').waitFor({ state: 'detached' });
  assert.equal((await api.get('/v1/accounts/{account}/recovery-terms', { path: { account } })).has_consent, false);

  await follow(page, 'Top up');
  // Other tests add currencies, and an empty wallet has no preference among them.
  await page.getByLabel('Currency', { exact: true }).selectOption(asset);
  await fill(page, 'Amount', '40');
  // The bank confirms the request and then does not have it, as after a restore.
  const isSending = ({ pathname, search }: URL) => pathname === '/v1/bank-requests' && !search;
  await page.route(isSending, (route) => route.fulfill({ json: { reference: 'forgotten' } }), { times: 1 });
  await button(page, 'Ask the bank').dblclick();
  await see(page, 'Waiting for the bank');
  const quoted = (await openRequests(isOwn))[0]?.reference.slice(-12).toUpperCase().match(/.{4}/g)?.join('-');
  await see(page, new RegExp(`A branch of .*Reference to quote${quoted}`));
  await check(page, 'top-up');
  assert.equal((await openRequests(isOwn)).length, 1);
  await approve(isOwn, () => ({ type: 'AssetMint', asset, to: account, amount: 4000n }));

  await visit(page, '/pay-out');
  await fill(page, 'Where to pay it', 'Cash at Station Road');
  await fill(page, 'Amount', '15');
  await press(page, 'Continue');
  await check(page, 'pay-out-confirm');
  // The page is closed after the money is reserved and before the bank has the request.
  const restore = await loseAnswers(/\/v1\/transactions/);
  await press(page, 'Reserve and ask the bank');
  await eventually(async () => assert.equal(await balanceOf(account), 2500n));
  await page.goto('about:blank');
  await restore();
  await page.goto(`${network.publicUrl}/wallet`);
  await see(page, 'Waiting for the bank');
  await check(page, 'pay-out');
  const paid = await approve(isOwn, ({ decided_by: payee, reference }) => ({
    type: 'Hold',
    hold: { payer: account, payee, reference },
    action: { type: 'Capture', sequence: 1, amount: 1500n, isFinal: true },
  }));
  assert.equal(paid.note, 'Cash at Station Road');
  assert.deepEqual(await api.balance(account, asset), { available: 2500n, held: 0n });
  await see(page, 'Debited, waiting for the bank to pay');

  // A second debit has no request at the bank.
  const hold = { payer: account, payee: paid.decided_by, reference: 'without-request' };
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: true };
  const terms = { asset, expires: inMilliseconds(3_600_000), remittance: '', ...flags };
  await visit(page, '/backup');
  const [backup] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the file')]);
  const own = await sdk.readKeyFile(await readFile(await backup.path(), 'utf8'));
  await send([{ type: 'Hold', hold, action: { type: 'Reserve', amount: 700n, terms } }], [own]);
  await send([{ type: 'Hold', hold, action: { type: 'Capture', sequence: 1, amount: 700n, isFinal: true } }], [bank]);
  await visit(page, '/pay-out');
  await see(page, 'cannot find your request');
  await check(page, 'pay-out-owed');
  const [second, first] = (await api.get('/v1/bank/cases', { query: { account } })).cases.map(({ id }) => id);
  const step = (key = '') => sdk.idempotencyKey({ by: network.institution, key });
  await send([first, `${first}:closed`, `${second}:closed`, `${second}:return`].map(step), [bank]);
  const { return_key } = await api.get('/v1/bank/cases/{case}', { path: { case: second ?? '' } });
  await send([step(return_key), sdk.transfer({ from: hold.payee, to: account, asset, amount: 700n })], [bank]);
  await page.getByRole('listitem').filter({ hasText: 'Paid by the bank' }).getByText('€15.00').waitFor();
  await page.getByRole('listitem').filter({ hasText: 'Given back' }).getByText('€7.00').waitFor();
  await visit(page, '/activity');
  await page
    .getByRole('listitem')
    .filter({ hasText: /Pay-out.*Cash account of/ })
    .getByText('−€15.00')
    .waitFor();
  await check(page, 'activity-pay-out');
});

browserTest('a passkey unlocks the wallet, also offline, and the PIN is its fallback', async ({ open }) => {
  const { customer } = await customerWithVouchers(1n, { name: 'Free coffee' });
  // A passkey needs a domain name, and a service worker a secure origin.
  const url = `${network.loopbackUrl.replace('127.0.0.1', 'localhost')}/wallet`;
  const { page, context, setOffline } = await open(`${url}#/passkey`, { identity: customer, serviceWorker: true });
  const browser = await context.newCDPSession(page);
  await browser.send('WebAuthn.enable');
  const device = { hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  const addAuthenticator = (hasPrf: boolean) =>
    browser.send('WebAuthn.addVirtualAuthenticator', {
      options: { protocol: 'ctap2', ctap2Version: 'ctap2_1', transport: 'internal', hasPrf, ...device },
    });
  await press(page, 'Set a PIN');
  await fill(page, 'New PIN', '246813');
  await fill(page, 'Repeat the PIN', '246813');
  await press(page, 'Set the PIN');

  const withoutPrf = await addAuthenticator(false);
  await press(page, 'Add a passkey');
  await see(page, 'No passkey was added');
  await check(page, 'passkey');
  await browser.send('WebAuthn.removeVirtualAuthenticator', withoutPrf);
  const authenticator = await addAuthenticator(true);
  await press(page, 'Add a passkey');
  await see(page, 'The passkey is added');

  await page.evaluate(async () => void (await navigator.serviceWorker.ready));
  assert.ok(await page.evaluate(async () => (await caches.match('wallet', { ignoreVary: true }))?.ok));
  await setOffline(true);
  assert.ok((await page.reload())?.fromServiceWorker());
  await button(page, 'Unlock with a passkey').waitFor();
  await check(page, 'locked-passkey');
  await press(page, 'Unlock with a passkey');
  for (const text of ['You are offline', '€50.00', 'Free coffee']) await see(page, text);
  await check(page, 'offline');
  await setOffline(false);

  await press(page, 'Lock now');
  await browser.send('WebAuthn.clearCredentials', authenticator);
  await press(page, 'Unlock with a passkey');
  await see(page, 'The passkey did not unlock the wallet');
  await fill(page, 'PIN', '246813');
  await press(page, 'Unlock');
  await see(page, 'Lock now');
});
