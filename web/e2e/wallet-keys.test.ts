// The wallet's key: backup, recovery and the PIN.
import assert from 'node:assert/strict';
import { derivedAccount, formatKeyFile, fromHex, generateSigner, signerFromSeed, singleKey, toHex } from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { openRequests } from './desk-steps.ts';
import { api, browserTest, eventually, network, newAccount, newGift, operator, send } from './harness/index.ts';
import { button, check, confirm, fill, follow, press, see, twoAccounts, visit } from './wallet-steps.ts';

type File = Parameters<Page['setInputFiles']>[1];

async function chooseKeyFile(page: Page, file: File): Promise<void> {
  await press(page, 'Key file');
  await page.getByLabel('Backup file or key file').setInputFiles(file);
}

const fileOf = (text: string): File => ({ name: 'syndic.key', mimeType: 'text/plain', buffer: Buffer.from(text) });

browserTest('the phrase alone, or the key that the earlier page saved, restores a wallet', async ({ open }) => {
  const gift = await newGift(await newAccount({ funds: 900n }), { amount: 888n });
  const own = await generateSigner();
  const to = { type: 'New', institution: network.institution, keys: singleKey(own.publicKey) } as const;
  await send([{ type: 'GiftClaim', gift: gift.key, to }], [await signerFromSeed(fromHex(gift.secret))]);

  // The earlier page has stored the key, but never learnt the account.
  const { page } = await open('wallet', { localStorage: { 'syndic.key': toHex(own.seed) } });
  await see(page, derivedAccount(network.institution, own.publicKey));
  await follow(page, /Back up your wallet/);
  await press(page, 'Show the words');
  await page.getByRole('listitem').first().waitFor();
  const words = await page.getByRole('listitem').allInnerTexts();
  assert.equal(words.length, 24);
  await check(page, 'backup');
  await press(page, 'I have written them down');
  await press(page, 'Check');
  await see(page, 'That is not the word');
  for (const label of await page.getByText(/^Word \d+$/).allInnerTexts()) {
    await fill(page, label, words[Number(label.slice(5)) - 1] ?? '');
  }
  await press(page, 'Check');
  await see(page, 'Your copy is correct');

  const { page: fresh } = await open('wallet');
  await see(fresh, 'No wallet on this device yet');
  await check(fresh, 'restore');
  await fill(fresh, 'Your 24 words', ['bananna', ...words.slice(1)].join(' '));
  await press(fresh, 'Open the wallet');
  await fresh.getByRole('alert').filter({ hasText: 'bananna' }).waitFor();
  await fill(fresh, 'Your 24 words', words.join('\n').toUpperCase());
  await press(fresh, 'Open the wallet');
  await see(fresh, '€8.88');

  await press(fresh, 'Me');
  await see(fresh, 'Done');
  await follow(fresh, 'Nickname');
  await fill(fresh, 'Nickname', 'Carol');
  await check(fresh, 'name');
  await press(fresh, 'Save');
  await fresh.getByRole('heading', { name: 'Carol' }).waitFor();
  const account = derivedAccount(network.institution, own.publicKey);
  assert.equal((await api.get('/v1/accounts/{account}', { path: { account } })).label, '');
  await check(fresh, 'me');
  await press(fresh, 'Remove from this device');
  await press(fresh, 'Delete the key');
  await see(fresh, 'No wallet on this device yet');
  await chooseKeyFile(fresh, fileOf(formatKeyFile(own)));
  await see(fresh, '€8.88');
});

browserTest('a bank account opens with its key file, locks with a PIN and gets a new key', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const { page, loseAnswers } = await open('wallet');
  await chooseKeyFile(page, fileOf('not a key'));
  await see(page, 'This is not a Syndic key file');
  await chooseKeyFile(page, alice.keyFile);
  await fill(page, 'Account', bob.account);
  await press(page, 'Open the wallet');
  await see(page, `This key does not belong to account ${bob.account}`);
  await check(page, 'restore-account');
  await fill(page, 'Account', alice.account);
  await press(page, 'Open the wallet');
  await see(page, '€50.00');

  await press(page, 'Me');
  await follow(page, /PIN/);
  await fill(page, 'New PIN', '246813');
  await fill(page, 'Repeat the PIN', '246813');
  await check(page, 'pin');
  await press(page, 'Set the PIN');
  await see(page, 'Lock now');
  await page.goto(`${network.publicUrl}/wallet`);
  await fill(page, 'PIN', '111111');
  await press(page, 'Unlock');
  await see(page, 'Wrong PIN');
  await check(page, 'locked');
  await fill(page, 'PIN', '246813');
  await press(page, 'Unlock');
  await see(page, '€50.00');

  await visit(page, '/replace-key');
  await fill(page, 'PIN', '246813');
  await press(page, 'Make a new key');
  await press(page, 'Replace the key');
  await page.getByRole('alert').getByText('Back up the new key first').waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Save the file')]);
  await see(page, 'Keep the file');
  await check(page, 'replace-key');
  await press(page, 'Replace the key');
  // The page is closed after the ledger has replaced the key, and before the wallet knows.
  const restore = await loseAnswers(/\/v1\/(transactions|accounts\/.*\/balances)/);
  await page.getByRole('dialog').getByRole('button', { name: 'Replace the key' }).click();
  await eventually(async () => {
    const { keys } = await api.get('/v1/accounts/{account}', { path: { account: alice.account } });
    assert.ok(keys.every(({ key }) => key !== alice.signer.publicKey));
  });
  await page.goto('about:blank');
  await restore();
  await page.goto(`${network.publicUrl}/wallet`);
  await fill(page, 'PIN', '246813');
  await press(page, 'Unlock');
  await see(page, 'Enter your PIN again');
  await fill(page, 'PIN', '246813');
  await press(page, 'Unlock');
  await see(page, '€50.00');

  // Opening another wallet keeps the first on the device.
  const { page: other } = await open('wallet#/restore', { identity: bob });
  await chooseKeyFile(other, await download.path());
  await see(other, alice.account);
  await press(other, 'Me');
  await press(other, `Switch to ${bob.account}`);
  await other.getByRole('region', { name: 'Balances' }).getByText(bob.account).waitFor();
});

browserTest('removing a wallet deletes the key on the screen, and earlier wallets stay reachable', async ({ open }) => {
  const [[alice, bob], carol] = await Promise.all([twoAccounts(), newAccount()]);
  // Release 0.1 did not record the account of a key that it replaced.
  const localStorage = { 'syndic.key.1700000000000': toHex(bob.seed) };
  const { page, newTab } = await open('wallet#/me', { identity: alice, localStorage });
  await press(page, 'Remove from this device');

  const second = await newTab('wallet#/me');
  await press(second, 'Switch to an earlier key');
  await see(second, 'This device has a key without an account');
  await see(second, `Switch to ${alice.account}`);
  await check(second, 'stored-key');
  await fill(second, 'Account', carol.account);
  await button(second, 'Open the wallet').first().click();
  await see(second, `This key does not belong to account ${carol.account}`);
  await fill(second, 'Account', bob.account);
  await button(second, 'Open the wallet').first().click();
  await see(second, '€50.00');

  // The first tab still shows Alice's wallet, although Bob's key is now the current one.
  await press(page, 'Delete the key');
  await page.getByRole('region', { name: 'Balances' }).getByText(bob.account).waitFor();

  await visit(page, '/restore');
  await chooseKeyFile(page, carol.keyFile);
  await fill(page, 'Account', carol.account);
  await press(page, 'Open the wallet');
  await press(page, 'Me');
  await press(page, 'Remove from this device');
  await press(page, 'Delete the key');
  await see(page, 'No wallet on this device yet');
  await see(page, `Switch to ${bob.account}`);
  assert.equal(await page.getByText(/^Switch to/).count(), 1);
  await press(page, `Switch to ${bob.account}`);
  await see(page, '€50.00');
});

browserTest('with a consent, an objection delays the recovery of a frozen account', async ({ open }) => {
  const [holder, bank] = await Promise.all([newAccount(), operator()]);
  const { account } = holder;
  const { page: old } = await open('wallet#/recovery-consent', { identity: holder });
  await see(old, 'Your key decides');
  await press(old, 'Let my bank decide');
  await confirm(old, 'Confirm', 'Your consent is recorded');
  // A thief's withdrawal comes too late.
  await press(old, 'Let my key decide');
  await confirm(old, 'Confirm', 'Your consent ends in 90 days');
  await see(old, 'It still applies');

  const { page } = await open('wallet');
  await press(page, 'Recover it through your bank');
  await see(page, 'it finds your account by your name');
  await fill(page, 'Account', account);
  await fill(page, 'Full name', 'Erin Walsh');
  await fill(page, 'Phone or email', 'erin@example.org');
  await press(page, 'Ask the bank');
  await see(page, 'Waiting for the bank');
  const [request] = await openRequests((each) => each.account === account);
  assert.ok(request);
  await see(page, request.reference);
  await send(
    [
      { type: 'AccountFreeze', account, grade: 'HoldAll', reason: 'stolen' },
      { type: 'KeyRecovery', account, action: { type: 'Start', keys: singleKey(request.key), delay: 259_200_000n } },
    ],
    [bank],
  );
  await press(old, 'Object to the recovery');
  await see(old, 'An objection does not stop the recovery');
  await confirm(old, 'Object to the recovery', 'Your objection is recorded');
  await see(old, 'The recovery of this account is disputed');
  assert.equal(await button(old, 'Object to the recovery').count(), 0);
  await check(old, 'disputed-old');
  await see(page, 'Your recovery then prevails');
  await check(page, 'disputed-new');
});
