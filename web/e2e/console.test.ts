// The bank's console, with real staff keys at the public listener.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import * as sdk from '@syndic/sdk';
import { addStaff, approveSignUp, ask, enrol, PIN, second, sign } from './console-steps.ts';
import {
  api,
  balanceOf,
  browserTest,
  checkScreen,
  cli,
  eventually,
  network,
  newAccount,
  operator,
  operatorKeyFile,
  send,
  tick,
} from './harness/index.ts';
import { button, fill, follow, press, see, visit } from './wallet-steps.ts';

const asset = network.currency;

const statusOf = async ({ id }: { id: string }): Promise<string> =>
  (await api.get('/v1/bank-requests/{request}', { path: { request: id } })).status;

const accountOf = (account: string) => api.get('/v1/accounts/{account}', { path: { account } });

const cashAccountOf = (bank: string): string => sdk.accountId(bank, 9_999_999_999_999_999_903n);

const grantsOf = async (owner: string) => (await api.get('/v1/shop-grants', { query: { owner } })).grants;

const casesOf = async (account: string) => (await api.get('/v1/bank/cases', { query: { account } })).cases;

function reservation(payer: string, reference: string, amount: bigint): Extract<sdk.Instruction, { type: 'Hold' }> {
  const hold = { payer, payee: cashAccountOf(network.institution), reference };
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: true };
  const terms = { asset, expires: BigInt(Date.now() + 3_600_000), remittance: '', ...flags };
  return { type: 'Hold', hold, action: { type: 'Reserve', amount, terms } };
}

/** A shop's right to issue, as the console grants it before protocol 5. */
const keyGrant = (key: string, assetPrefix: string): sdk.Instruction =>
  sdk.grantRestrictedKey({
    owner: network.institution,
    key,
    permissions: ['Campaign'],
    assetPrefix,
    label: assetPrefix,
    until: BigInt(Date.now() + 3_600_000),
  });

browserTest('a teller approves a shop, declines a request and freezes, but moves no money', async ({ open }) => {
  const [shopKey, personKey] = await Promise.all([sdk.generateSigner(), sdk.generateSigner()]);
  const name = '<b>Tulip</b> مقهى';
  const [{ page, key }, alice, shop, person] = await Promise.all([
    enrol(open, { role: 'teller', label: 'Teller 1', isChecked: true }),
    newAccount({ funds: 100n }),
    ask(shopKey, { kind: 'shop', shop_name: name, contact: 'x'.repeat(190) }),
    ask(personKey, { kind: 'account', name: 'Nobody Known' }),
  ]);

  await approveSignUp(page, name);
  await eventually(async () => assert.equal(await statusOf(shop), 'approved'));
  await checkScreen(page, 'console-request');
  assert.equal((await accountOf(shop.account)).label, name);
  const { grant, accounts_sponsored } = await api.get('/v1/campaigns', { query: { account: shop.account } });
  assert.equal(grant?.key, shopKey.publicKey);
  assert.deepEqual(
    (await grantsOf(shop.account)).map((each) => [each.name, each.key]),
    [[name, undefined]],
  );
  assert.ok(accounts_sponsored > 0);

  await visit(page, `#/requests/${person.reference}`);
  await press(page, 'Decline');
  await sign(page, 'Decline');
  await eventually(async () => assert.equal(await statusOf(person), 'declined'));

  await press(page, 'Accounts');
  await fill(page, 'Account number or name', alice.account.toLowerCase());
  await page.keyboard.press('Enter');
  await page.getByRole('link', { name: alice.account }).waitFor();
  await checkScreen(page, 'console-accounts');
  await page.getByRole('link', { name: alice.account }).press('Enter');
  await press(page, 'Freeze');
  await press(page, 'Continue');
  await sign(page, 'Freeze');
  await see(page, 'Frozen');
  assert.equal((await accountOf(alice.account)).freeze_grade, 'hold-new');
  for (const action of ['Unfreeze', 'Cash in']) assert.equal(await button(page, action).count(), 0);
  await checkScreen(page, 'console-account');

  await visit(page, '#/accounts/new');
  await fill(page, 'The holders’ public keys', 'ed25519:12');
  await press(page, 'Continue');
  await see(page, 'This is not a public key');
  await checkScreen(page, 'console-open-account');
  await fill(page, 'The holders’ public keys', key);
  await press(page, 'Continue');
  await see(page, 'This is the staff key of Teller 1');
  await fill(page, 'The holders’ public keys', personKey.publicKey);
  await fill(page, 'Holder’s name', 'Zoë <i>Counter</i>');
  await fill(page, 'Public name (optional)', name);
  await press(page, 'Continue');
  await see(page, `${shop.account} already has this name`);
  await sign(page, 'Open an account');
  await see(page, 'Changed by staff');
  assert.equal(await button(page, 'Correct the record').count(), 0);
  await press(page, 'Accounts');
  await fill(page, 'Account number or name', 'zoe');
  await page.keyboard.press('Enter');
  await see(page, 'Zoë <i>Counter</i>');
  await checkScreen(page, 'console-search');
  // A text may be a person's name, so it gets into a URL only on request.
  const urls: string[] = [];
  page.on('request', (request) => urls.push(request.url()));
  await fill(page, 'Account number or name', 'tulip');
  await page.keyboard.press('Enter');
  // The holders on record load separately, and have the shop too.
  await page.getByRole('link', { name: `${name} ${shop.account}`, exact: true }).waitFor();
  assert.deepEqual(
    urls.filter((url) => url.includes('tulip')),
    [],
  );
  await press(page, 'Search all public names');
  await page.getByRole('link', { name: sdk.derivedAccount(network.institution, personKey.publicKey) }).waitFor();
  await checkScreen(page, 'console-search-public');

  await visit(page, `#/accounts/${cashAccountOf(network.institution)}`);
  await see(page, 'need two officers');
  assert.equal(await button(page, 'Freeze').count(), 0);

  await press(page, 'Lock');
  await fill(page, 'PIN', '000000');
  await press(page, 'Unlock');
  await see(page, 'Wrong PIN');
  await checkScreen(page, 'console-locked');
});

browserTest('cash, recovery and votes happen once, and only with a second officer', async ({ open }) => {
  const [first, alice, newKey, third] = await Promise.all([
    enrol(open, { role: 'officer', label: 'Officer 1', desktop: true }),
    newAccount({ label: 'Alice’s <Stall>', funds: 1000n }),
    sdk.generateSigner(),
    sdk.generateSigner(),
  ]);
  const { account } = alice;
  const [other, topUp, payOut, recovery] = await Promise.all([
    enrol(open, { role: 'officer', label: '主管 2', language: 'zh', dark: true }),
    ask(alice.signer, { kind: 'top-up', account, asset, amount: '2500' }),
    ask(alice.signer, { kind: 'pay-out', account, asset, amount: '700', note: 'Savings book 12' }),
    ask(newKey, { kind: 'recovery', account, name: 'Alice', contact: '555 0100' }),
    addStaff(network.institution, third.publicKey, 'officer', 'Officer 3'),
    cli('proposal', 'new', '--by', 'EF', '--stake', 'GH=3', '--reason', 'Console', '--key', operatorKeyFile('EF')),
  ]);
  const { page } = first;

  await press(page, 'Requests');
  await follow(page, `Top-up · ${account} · ${alice.label}`);
  await press(page, 'Approve');
  await press(page, 'Send for approval');
  await see(page, 'Confirm the check above first');
  await page.getByRole('checkbox', { name: 'received €25.00' }).check();
  const restore = await first.loseAnswers(/\/v1\/transactions/);
  await button(page, 'Send for approval').dblclick();
  await eventually(async () => assert.equal(await statusOf(topUp), 'awaiting-approval'));
  await page.reload();
  await restore();
  await fill(page, 'PIN', PIN);
  await press(page, 'Unlock');
  await see(page, 'Awaits another officer');
  assert.equal(await button(page, 'Approve').count(), 0);
  assert.equal(await balanceOf(account), 1000n);

  await press(other.page, '复核');
  await other.page.getByRole('link', { name: `${account} · ${alice.label}` }).waitFor();
  await checkScreen(other.page, 'console-approvals');
  await other.page.getByRole('link', { name: account }).click();
  await press(other.page, '批准');
  await see(other.page, '确认后资金立即划转');
  await checkScreen(other.page, 'console-confirm');
  await sign(other.page, '批准');
  await see(other.page, '已执行');
  await checkScreen(other.page, 'console-approval');
  await eventually(async () => assert.equal(await balanceOf(account), 3500n));

  await visit(page, `#/requests/${payOut.reference}`);
  await press(page, 'Approve');
  await see(page, 'money is not reserved');
  await send([reservation(account, payOut.reference, 700n)], [alice.signer]);
  await press(page, 'Approve');
  await sign(page, 'Send for approval');
  // A freeze stops the pay-out both before and after the debit.
  const bankKey = await operator();
  const freeze = () => send([{ type: 'AccountFreeze', account, grade: 'HoldNew', reason: 'Under review' }], [bankKey]);
  await freeze();
  await page.waitForURL(/#\/approvals\/.+/);
  await visit(other.page, new URL(page.url()).hash);
  await see(other.page, '账户已被冻结，请勿付款');
  assert.equal(await button(other.page, '批准').count(), 0);
  await assert.rejects(second(page, third), /account_frozen/);
  await send([{ type: 'AccountUnfreeze', account }], [bankKey]);
  await second(page, third);
  await page.getByText('Carried out', { exact: true }).waitFor();
  await freeze();
  await see(page, 'The account is frozen, so pay nothing out');
  assert.equal(await button(page, 'Claim the handover').count(), 0);
  await send([{ type: 'AccountUnfreeze', account }], [bankKey]);
  await button(page, 'Claim the handover').waitFor();
  assert.equal(await page.getByText('Hand over').count(), 0);
  await button(page, 'Claim the handover').dblclick();
  await see(page, 'Hand over €7.00 now');
  await visit(other.page, `#/requests/${payOut.reference}`);
  await follow(other.page, '前往付款');
  await see(other.page, '请勿付款。这笔提现已由其他同事认领');
  assert.equal(await button(other.page, '认领付款').count(), 0);
  await press(page, 'Overview');
  await follow(page, /open cases [1-9]/);
  await follow(page, account);
  await see(page, 'You claimed this pay-out earlier');
  await see(page, 'Savings book 12');
  await fill(page, 'Note (optional)', 'Slip 88');
  await checkScreen(page, 'console-case');
  await press(page, 'Record as paid');
  await sign(page, 'Record as paid');
  await see(page, 'This pay-out is settled');
  await see(page, 'Slip 88');
  assert.deepEqual(await api.balance(account, asset), { available: 2800n, held: 0n });

  await send([keyGrant(alice.signer.publicKey, 'CONSOLD')], [bankKey]);
  await visit(page, `#/accounts/${account}`);
  await press(page, 'Record the holder');
  await fill(page, 'Holder’s name', 'Alicia Holder');
  await press(page, 'Save');
  await see(page, 'Changed by staff');
  await press(page, 'Erase the data');
  await see(page, 'The account is not closed');
  await see(page, 'Belongs to the key');
  await checkScreen(page, 'console-holder');
  const time = String(Date.now());
  const sale = { account, till: alice.signer.publicKey, kind: 'sale', id: '1', version: 1, time, body: '{}' };
  await api.post('/v1/till-records', sale);
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, 'Export the data')]);
  const data = JSON.parse(await readFile(await file.path(), 'utf8')) as sdk.Api['CustomerExport'] & {
    till_records: unknown;
  };
  assert.deepEqual(
    [data.customer.names, data.cases[0]?.status, data.till_records],
    [['Alicia Holder'], 'paid', [sale]],
  );

  // A rejected attempt leaves the request open for another one.
  for (const isRejected of [true, false]) {
    await visit(page, `#/requests/${recovery.reference}`);
    await see(page, 'not the name on record');
    await press(page, 'Approve');
    await see(page, 'Signers after the recovery');
    await sign(page, 'Send for approval');
    if (isRejected) await press(page, 'Reject').then(() => sign(page, 'Reject'));
  }
  await see(page, 'Awaits another officer');
  await see(page, 'Staff changed this record');
  await checkScreen(page, 'console-recovery');
  await visit(other.page, new URL(page.url()).hash);
  await press(other.page, '批准');
  await sign(other.page, '批准');
  const pending = await eventually(() => api.get('/v1/accounts/{account}/key-recovery', { path: { account } }));
  assert.equal(pending.keys[0]?.key, newKey.publicKey);
  assert.deepEqual(await grantsOf(account), []);

  await send([{ type: 'KeyRecovery', account, action: { type: 'Object' } }], [alice.signer]);
  await press(page, 'Cases');
  await follow(page, `Disputed recovery · ${account} · Alicia Holder`);
  await see(page, 'The old key stopped the last recovery');
  await checkScreen(page, 'console-dispute');
  await press(page, 'Close the case');
  await sign(page, 'Close the case');
  assert.equal((await casesOf(account))[0]?.status, 'closed');
  await visit(page, `#/log/account/${account}`);
  await page.locator('li', { hasText: /Recorded the pay-out as paid.*Officer 1/ }).waitFor();
  await page.locator('li', { hasText: /Approved · Cash in.*€25.00.*主管 2/ }).waitFor();
  await checkScreen(page, 'console-log');

  await press(page, 'Votes');
  const proposal = page.locator('section', { hasText: 'Set the stake of GH to 3' });
  await proposal.waitFor();
  assert.equal((await proposal.innerText()).match(/stake of GH/gi)?.length, 1);
  await checkScreen(page, 'console-votes');
  await proposal.getByRole('button', { name: 'Vote in favour' }).click();
  const confirmation = page.getByRole('dialog');
  await confirmation.locator('[data-finding=stake_shares]', { hasText: 'GH 25.0% → 50.0%' }).waitFor();
  await confirmation.locator('[data-finding=blocks_proposals_alone]', { hasText: 'GH could block' }).waitFor();
  await confirmation.getByRole('button', { name: 'Close', exact: true }).click();
  await confirmation.waitFor({ state: 'detached' });
  await proposal.getByRole('button', { name: 'Vote against' }).click();
  await sign(page, 'Send for approval');
  await second(page, third);
  await eventually(async () => {
    const { votes } = (await api.get('/v1/proposals')).proposals.find(({ reason }) => reason === 'Console') ?? {};
    assert.equal(votes?.find(({ institution }) => institution === network.institution)?.approves, false);
  });

  const [own, { account: on, signer }] = await Promise.all([
    newAccount(),
    newAccount({ institution: network.otherInstitution }),
  ]);
  const [expires, documents] = [BigInt(Date.now() + 90 * 86_400_000), 'a1'.repeat(32)];
  const changes: sdk.KycInstruction[] = [
    { type: 'Attest', account: on, level: 2, expires, documents },
    { type: 'Consent', account: on, to: own.account, expires },
    { type: 'Rely', account: own.account, on, documents },
    { type: 'Revoke', account: on },
  ];
  await send(
    changes.map((value) => ({ type: 'Kyc', value })),
    [bankKey, signer, await operator(network.otherInstitution)],
  );
  await visit(page, '#/exceptions');
  await see(page, `Adopted from ${on}. The other bank has revoked it.`);

  const screens = {
    overview: '待审批的申请',
    requests: '待处理',
    liquidity: '本行发行量',
    exceptions: '挂账账户',
    staff: '本人',
  };
  for (const [name, text] of Object.entries(screens)) {
    await visit(other.page, `#/${name}`);
    await see(other.page, text);
    await eventually(async () => assert.equal(await other.page.locator('.loading').count(), 0));
    assert.equal(await other.page.getByText(/出错了|没有访问权限/).count(), 0, name);
    await checkScreen(other.page, `console-${name}`);
  }
});

browserTest('a bank that does not issue the currency pays a deposit from its cash account, once', async ({ open }) => {
  const bank = network.otherInstitution;
  const [{ page }, { account }, colleague] = await Promise.all([
    enrol(open, { role: 'officer', label: 'Officer 1', prefix: true }),
    newAccount({ institution: bank }),
    sdk.generateSigner(),
  ]);
  const cash = cashAccountOf(bank);
  const deposit = async (): Promise<void> => {
    await visit(page, `#/accounts/${account}`);
    await press(page, 'Cash in');
    await fill(page, 'Amount', '40');
    await press(page, 'Continue');
  };

  await deposit();
  await see(page, 'The cash account has only €0.00');
  await Promise.all([
    addStaff(bank, colleague.publicKey, 'officer', 'Officer 2'),
    send([{ type: 'AssetMint', asset, to: cash, amount: 10_000n }], [await operator()]),
  ]);
  // The second bank's node may execute the block a moment later.
  await eventually(async () => {
    if (!(await page.getByRole('dialog').isVisible())) await button(page, 'Continue').click({ timeout: 1000 });
    await page.getByRole('dialog').waitFor({ timeout: 1000 });
  });
  await sign(page, 'Send for approval');
  await see(page, 'Awaits another officer');
  const waiting = new URL(page.url()).hash;

  await deposit();
  await see(page, 'The same action already waits');

  // A colleague entered the same deposit at the same moment, so neither page saw the other's request.
  const instructions = [sdk.transfer({ from: cash, to: account, asset, amount: 4000n })];
  const expires = BigInt(Date.now() + 3_600_000);
  const twin = sdk.approvalTerms({ owner: cash, reference: 'twin', instructions, expires });
  await send([sdk.submitForApproval(twin, colleague.publicKey), sdk.approve(twin, colleague.publicKey)], [colleague]);
  await visit(page, `#/approvals/${cash}/twin`);
  await press(page, 'Approve');
  await page.getByRole('dialog').getByRole('checkbox').check();
  await page.getByRole('dialog').getByRole('button', { name: 'Approve', exact: true }).click();
  await see(page, 'sent for approval twice');
  await page.keyboard.press('Escape');
  await press(page, 'Reject');
  await sign(page, 'Reject');

  await visit(page, waiting);
  await second(page, colleague);
  await eventually(async () => assert.equal(await balanceOf(account), 4000n));
  assert.equal(await balanceOf(cash), 6000n);
  await page.getByText('Carried out', { exact: true }).waitFor();
  await deposit();
  await see(page, 'received the same amount');
  await page.keyboard.press('Escape');

  const left = sdk.approvalTerms({ owner: cash, reference: 'left', instructions, expires });
  await send([sdk.submitForApproval(left, colleague.publicKey), sdk.approve(left, colleague.publicKey)], [colleague]);
  await cli('staff', 'remove', bank, colleague.publicKey, '--key', operatorKeyFile(bank));
  await visit(page, `#/approvals/${cash}/left`);
  await see(page, 'No officer can approve this');
});

browserTest(
  'officers give a pay-out back within their limits, convert a grant, and revoke during an outage',
  async ({ open }) => {
    const bank = network.institution;
    const [{ page }, { account, signer }, capped, free, bankKey] = await Promise.all([
      enrol(open, { role: 'officer', label: 'Officer 4', limit: '500 eur' }),
      newAccount({ funds: 900n }),
      sdk.generateSigner(),
      sdk.generateSigner(),
      operator(),
    ]);
    const holds = ['a', 'b', 'c'].map((reference) => reservation(account, reference, 300n));
    const action = { type: 'Capture', sequence: 1, amount: 300n, isFinal: true } as const;
    await Promise.all([
      addStaff(bank, capped.publicKey, 'officer', 'Officer 5', '--daily-limit', '1 EUR'),
      addStaff(bank, free.publicKey, 'officer', 'Officer 6'),
      send(
        [...holds, ...holds.map((hold) => ({ ...hold, action })), keyGrant(signer.publicKey, 'CONSNEW')],
        [signer, bankKey],
      ),
    ]);
    const ids = (await casesOf(account)).map(({ id }) => id);
    await send(
      ids.map((key) => sdk.idempotencyKey({ by: bank, key })),
      [capped],
    );

    await visit(page, `#/cases/${ids[0]}`);
    await see(page, 'The destination is missing');
    await press(page, 'Give the money back');
    await see(page, 'Officer 5 has claimed this pay-out and may have paid it');
    await tick(page.getByRole('dialog').getByRole('checkbox'));
    await checkScreen(page, 'console-give-back');
    await press(page, 'Stop the pay-out');
    await button(page, 'Send for approval').waitFor();
    await page.keyboard.press('Escape');

    // Money could never go back into a closed account.
    await visit(page, `#/accounts/${account}`);
    await press(page, 'Close the account');
    await see(page, 'A pay-out is being given back to this account');
    assert.equal(await page.getByRole('dialog').getByRole('checkbox').count(), 0);
    await press(page, 'Send for approval');
    await see(page, 'Nothing was signed, for the reason above');
    await page.keyboard.press('Escape');
    const leaver = await newAccount({ funds: 300n });
    const last = reservation(leaver.account, 'last', 300n);
    await send(
      [last, { ...last, action }, { type: 'AccountClose', account: leaver.account }],
      [leaver.signer, bankKey],
    );
    await visit(page, `#/cases/${(await casesOf(leaver.account))[0]?.id}`);
    await press(page, 'Give the money back');
    await see(page, 'The account is closed, so the money cannot go back');
    await press(page, 'Claim the handover');
    await see(page, 'Hand over €3.00 now');

    const unasked = sdk.approvalTerms({
      owner: bank,
      reference: `officer-${'0'.repeat(32)}`,
      instructions: [{ type: 'AssetMint', asset, to: account, amount: 1n }],
      expires: BigInt(Date.now() + 3_600_000),
    });
    await send([sdk.submitForApproval(unasked, free.publicKey), sdk.approve(unasked, free.publicKey)], [free]);
    await visit(page, `#/approvals/${bank}/${unasked.reference}`);
    await see(page, 'does not have the customer’s request');
    assert.deepEqual([await button(page, 'Approve').count(), await button(page, 'Reject').count()], [0, 1]);

    // Colleagues continue: first with too much, and then beyond one's daily limit.
    for (const amount of [301n, 300n]) {
      const instructions: sdk.Instruction[] = [
        sdk.idempotencyKey({ by: bank, key: `${ids[0]}:returned` }),
        { type: 'AssetMint', asset, to: account, amount },
      ];
      const terms = sdk.approvalTerms({
        owner: bank,
        reference: `back-${amount}`,
        instructions,
        expires: BigInt(Date.now() + 3_600_000),
      });
      await send([sdk.submitForApproval(terms, capped.publicKey), sdk.approve(terms, capped.publicKey)], [capped]);
    }
    await visit(page, `#/approvals/${bank}/back-301`);
    await see(page, 'The bank does not owe this');
    assert.equal(await button(page, 'Approve').count(), 0);
    await visit(page, `#/approvals/${bank}/back-300`);
    await second(page, free);
    await see(page, 'exceeds the daily limit');
    await checkScreen(page, 'console-over-limit');
    await press(page, 'Approve');
    await sign(page, 'Approve');
    await eventually(async () => assert.equal(await balanceOf(account), 300n));

    await visit(page, `#/accounts/${account}`);
    for (const index of [0, 1]) await tick(page.getByLabel('This was paid').nth(index));
    await checkScreen(page, 'console-cases');
    await press(page, 'Record as paid');
    await sign(page, 'Record as paid');
    assert.deepEqual(
      (await casesOf(account)).map(({ status }) => status),
      ['returned', 'paid', 'paid'],
    );

    await press(page, 'Move to the account: CONSNEW');
    await sign(page, 'Send for approval');
    await second(page, free);
    await eventually(async () =>
      assert.deepEqual(
        (await grantsOf(account)).map((each) => [each.asset_prefix, each.key]),
        [['CONSNEW', undefined]],
      ),
    );

    // Other tests share the node, so only this browser loses the store.
    await page.route(/\/v1\/bank(-requests|\/(cases|customers|requests|actions))/, (route) =>
      route.fulfill({
        status: 503,
        contentType: 'application/problem+json',
        json: {
          type: 'about:blank',
          title: 'Not ready',
          status: 503,
          code: 'not-ready',
          detail: 'the bank store is not available',
        },
      }),
    );
    await press(page, 'Overview');
    await see(page, 'records cannot be read');
    await follow(page, 'Staff');
    await see(page, 'Daily limit: €500.00');
    await press(page, 'Revoke the key: Officer 4');
    await sign(page, 'Send for approval');
    await second(page, free);
    await see(page, "--role officer --label 'Officer 4' --daily-limit '500.00 EUR'");
    await checkScreen(page, 'console-renewal');
  },
);
