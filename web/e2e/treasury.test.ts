// The treasury page: signers, payments, payment files and agreements of an account that several officers sign for.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  accountId,
  agreementId,
  type AgreementInstruction,
  type AgreementTerms,
  approvalTerms,
  approve,
  idempotencyKey,
  type Instruction,
  singleKey,
  submitForApproval,
  transfer,
} from '@syndic/sdk';
import type { Page } from 'playwright-core';
import { termsOf } from '../app/shared/approvals.ts';
import { api, balanceOf, browserTest, checkScreen, cli, eventually, type Holder } from './harness/index.ts';
import { network, newAccount, newMerchant, operator, send } from './harness/index.ts';
import { collectDebits, correctPayroll, uploadInvoices } from './treasury-declared-steps.ts';
import * as steps from './treasury-steps.ts';
import { fill, follow, inMilliseconds, press, see, visit } from './wallet-steps.ts';

browserTest('two officers approve a payroll, which neither the page nor pay-file pays again', async ({ open }) => {
  const [firm, ann, ben] = await Promise.all([newAccount({ funds: 100_000n }), newAccount(), newAccount()]);
  const { page: first } = await open('treasury', { desktop: true });
  const { page: second } = await open('treasury', { language: 'zh' });
  await checkScreen(first, 'treasury-sign-in');
  await steps.signInWithKeyFile(first, firm.account, firm);
  const code = await steps.createSignerKey(second, firm.account);
  await checkScreen(second, 'treasury-waiting');
  await steps.proposeSigner(first, code, '<b>Wei</b>');
  assert.match(await steps.sign(first), /so that 2 of 2 must sign/);
  await first.getByText('Executed', { exact: true }).waitFor();
  await steps.openTab(first, /Signers/);
  await see(first, '2 of 2 must sign');
  await see(first, '<b>Wei</b>');
  await checkScreen(first, 'treasury-signers');

  const nobody = accountId(network.institution, 424_242_424_242n);
  const rows = [`001,${ann.account},100.00,Salary`, `002,${ben.account},200.00,Salary`, `003,${nobody},5.00,Salary`];
  const payroll = ['Order id,Account,Amount,Purpose', ...rows].join('\n');
  await steps.checkFile(first, payroll, 'pay-11');
  await checkScreen(first, 'treasury-upload');
  await steps.submitFile(first);
  assert.match(await steps.sign(first), /0 of 2 signed\. Yours is not the last, so no money moves now/);
  await steps.checkFile(first, payroll, 'pay-11');
  await steps.hasStates(first, 'Already waiting', 'Already waiting', 'Already waiting');
  assert.equal(await balanceOf(ann.account), 0n);

  await see(second, '已签署 1/2');
  await checkScreen(second, 'treasury-inbox');
  await follow(second, /pay-11/);
  await see(second, ben.account);
  await checkScreen(second, 'treasury-request');
  assert.match(await steps.askToSign(second), /你是最后一位签署人，签署后将立即支付 3 笔，共 €305\.00/);
  await checkScreen(second, 'treasury-sign');
  await steps.confirmSignature(second);
  await follow(second, '查看付款进度');
  await see(second, '账户不存在');
  await checkScreen(second, 'treasury-file');
  assert.deepEqual([await balanceOf(ann.account), await balanceOf(ben.account)], [10_000n, 20_000n]);
  await steps.openTab(second, /对账单/);
  await second.getByRole('row').filter({ hasText: ben.account }).getByText('−€200.00').waitFor();
  await see(second, /期末余额€700\.00/);
  await checkScreen(second, 'treasury-statement');
  const [saved] = await Promise.all([second.waitForEvent('download'), press(second, '下载 CSV')]);
  assert.match(await readFile(await saved.path(), 'utf8'), /EUR,700\.00,closing-balance/);

  const [file, layout] = [
    join(network.directory, `${firm.account}.csv`),
    join(network.directory, `${firm.account}.toml`),
  ];
  await writeFile(file, payroll.slice(0, payroll.lastIndexOf('\n')));
  await cli('file', 'inspect', file, '--payer', firm.account, '--asset', network.currency, '--save-layout', layout);
  const again = await cli('pay-file', file, '--layout', layout, '--run', 'pay-11', '--dry-run', '--json');
  assert.equal((JSON.parse(again) as { paid_before: number }).paid_before, 2);

  // A spreadsheet has dropped the leading zeros.
  await steps.checkFile(first, payroll.replace(/^00/gm, ''), 'pay-11');
  assert.equal(await first.getByText('May be a repeat').count(), 2);
  assert.equal(await first.getByRole('button', { name: 'Submit for approval' }).count(), 0);
  await first.getByLabel('Apply to all').selectOption('leave-out');
  await steps.submitFile(first);
  await see(first, '1 payment, €5.00');
  await press(first, 'Reject');
  await first.getByRole('dialog').getByRole('button', { name: 'Reject' }).click();
  await first.getByRole('dialog').waitFor({ state: 'detached' });
  await steps.openTab(first, /Files/);
  await see(first, 'Cancelled');
  await checkScreen(first, 'treasury-files');

  await steps.openTab(first, /Inbox/);
  await see(first, 'Files that need attention');
  await steps.checkFile(first, payroll.replace(nobody, ann.account), 'pay-11');
  await steps.submitFile(first);
  await steps.sign(first);
  await visit(second, new URL(first.url()).hash);
  await steps.sign(second);
  await eventually(async () => assert.equal(await balanceOf(ann.account), 10_500n));
  await steps.openTab(first, /Inbox/);
  await see(first, 'Nothing awaits a signature');
});

function pain(id: string, from: string, to: string): string {
  const account = (side: string, value: string) => `<${side}Acct><Id><Othr><Id>${value}</Id></Othr></Id></${side}Acct>`;
  const payment = (ids: string, amount: string) =>
    `<CdtTrfTxInf><PmtId>${ids}</PmtId><Amt><InstdAmt Ccy="${network.currency}">${amount}</InstdAmt></Amt>` +
    `${account('Cdtr', to)}<RmtInf><Ustrd>März ${amount}</Ustrd></RmtInf></CdtTrfTxInf>`;
  const none = '<EndToEndId>NOTPROVIDED</EndToEndId>';
  return (
    '<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>' +
    `<GrpHdr><MsgId>${id}</MsgId><NbOfTxs>3</NbOfTxs><CtrlSum>6.00</CtrlSum></GrpHdr>` +
    `<PmtInf><PmtInfId>B1</PmtInfId><PmtMtd>TRF</PmtMtd>${account('Dbtr', from)}` +
    payment('<EndToEndId>E-1</EndToEndId>', '1.00') +
    payment(none, '2.000') +
    payment(`<InstrId>${'I'.repeat(35)}</InstrId>${none}`, '3.00') +
    '</PmtInf></CstmrCdtTrfInitn></Document>'
  );
}

browserTest('the page recognises a pain.001 file that pay-file paid, and handles declared files', async ({ open }) => {
  const [firm, ann] = await Promise.all([newAccount({ funds: 20_000n }), newAccount()]);
  const file = join(network.directory, `${firm.account}.xml`);
  await writeFile(file, pain('M-1', firm.account, ann.account));
  await cli('pay-file', file, '--key', firm.keyFile);
  const { page } = await open('treasury', { desktop: true });
  await steps.signInWithKeyFile(page, firm.account, firm);
  await steps.checkFile(page, pain('M-1', firm.account, ann.account));
  await steps.hasStates(page, 'Paid before', 'Paid before', 'Paid before');
  await steps.checkFile(page, pain('M-2', firm.account, ann.account));
  assert.equal(await page.getByText('May be a repeat').count(), 3);
  const supplier = await signDeclaredFile(page, firm);
  const { page: other } = await open('treasury', { language: 'zh' });
  await steps.signInWithKeyFile(other, firm.account, firm);
  await uploadInvoices([page, other], firm, supplier);
  await correctPayroll([page, other], firm, [ann, supplier]);
  await collectDebits([page, other], firm, open);
});

/** Signs a declared file of which one invoice was paid meanwhile, and opens a request that pays that invoice again. */
async function signDeclaredFile(page: Page, firm: Holder): Promise<Holder> {
  const ann = await newAccount();
  const [file, layout] = [
    join(network.directory, `${ann.account}.csv`),
    join(network.directory, `${ann.account}.toml`),
  ];
  // The last line is in a second chunk.
  const rows = Array.from({ length: 64 }, (_, place) => `INV-${1001 + place},${ann.account},1.00`);
  await writeFile(file, ['Invoice,Account,Amount', ...rows].join('\n'));
  await writeFile(
    layout,
    `version = 2
    payer = { account = "${firm.account}" }
    payee = { account_column = "Account" }
    amount = { column = "Amount", asset = "${network.currency}" }
    order = { column = "Invoice" }
    [pays]
    kind = "invoices"
    invoice = { column = "Invoice" }`,
  );
  await cli('pay-file', file, '--layout', layout, '--key', firm.keyFile, '--for-approval');
  const [request] = await steps.openRequests(firm.account);
  const query = { payer: firm.account };
  const [{ payout } = assert.fail()] = (await api.get('/v1/stored-files', { query })).files;
  const [first = ''] = (await api.get('/v1/stored-files/lines', { query: { ...query, payout } })).identities ?? [];
  const paying = (key: string): Instruction[] => [
    transfer({ from: firm.account, to: ann.account, asset: network.currency, amount: 100n }),
    idempotencyKey({ by: firm.account, key }),
  ];
  await send(paying(first), [firm.signer]);

  await visit(page, `#/request/${request?.terms.reference}`);
  await see(page, 'Paid only once');
  assert.match(await steps.sign(page), /only the first is made: INV-1001\n/);
  await follow(page, 'Follow the payments');
  for (const text of ['This invoice or pay period was already paid', 'only unpaid invoices']) await see(page, text);
  await eventually(async () => assert.equal(await balanceOf(ann.account), 6400n));

  const instructions = paying(first.replace(/0$/, '1'));
  const terms = approvalTerms({
    owner: firm.account,
    reference: 'again',
    instructions,
    expires: inMilliseconds(600_000),
  });
  await send([submitForApproval(terms, firm.signer.publicKey)], [firm.signer]);
  await visit(page, '#/request/again');
  await see(page, 'Paid AGAIN');
  assert.match(await steps.askToSign(page), /period AGAIN(?!.*only the first).*Pay them as additional payments/s);
  await checkScreen(page, 'treasury-sign-again');
  await page.keyboard.press('Escape');
  await press(page, 'Reject');
  await steps.pressInDialog(page, /Reject/);
  return ann;
}

browserTest('a co-signer is told when a signature pays, and to whom', async ({ open }) => {
  const [firm, bea, cem] = await Promise.all([newAccount({ funds: 30_000_000n }), newAccount(), newAccount()]);
  const shop = await newMerchant({ label: 'Lotus Café' });
  await steps.share(firm, [bea, cem]);
  const payment = { from: firm.account, to: shop.account, asset: network.currency, amount: 25_000_000n };
  const deadline = inMilliseconds(86_400_000);
  const clauses = [{ when: [[]], then: [payment], deadline, otherwise: [] }];
  const terms: AgreementTerms = {
    title: 'Invoice 17',
    reference: 'inv-17',
    parties: [firm.account],
    signBy: deadline,
    clauses,
  };
  const signature = {
    type: 'Sign',
    terms,
    party: firm.account,
    keys: [firm.signer.publicKey],
  } satisfies AgreementInstruction;
  await send([{ type: 'Agreement', value: signature }], [firm.signer]);

  const identity = { account: firm.account, seed: bea.seed };
  const { page } = await open(`wallet#agreement=${agreementId(terms)}`, { identity });
  await see(page, /key [0-9a-f]{8} · 1 of 2 signed/);
  const told = await steps.askToSign(page);
  assert.match(
    told,
    /1 of 2 signed\. Yours is the last signature: it pays €250,000\.00 from your account to .?Lotus Café.* now/,
  );
  assert.doesNotMatch(told, /reserves/i);
  await page.keyboard.press('Escape');

  await visit(page, '/pay');
  await see(page, 'This account needs 2 signatures');
  await checkScreen(page, 'wallet-joint-account');
  await follow(page, 'Continue in Treasury');
  await page.getByRole('button', { name: /Use the wallet’s key/ }).click();
  await fill(page, 'Payee’s account', shop.account);
  await fill(page, 'Amount', '12.50');
  await fill(page, 'Reference', 'inv-18');
  await checkScreen(page, 'treasury-pay');
  await press(page, 'Review');
  await page.getByRole('dialog').getByRole('button', { name: 'Submit for approval' }).dblclick();
  assert.match(await steps.askToSign(page), /no money moves now/);

  // A colleague signs while this confirmation is open, so confirming it would pay.
  const [request, twin] = await steps.openRequests(firm.account);
  assert.ok(request && !twin);
  await send([approve(termsOf(request), cem.signer.publicKey)], [cem.signer]);
  await see(page, '1 of 2 signed');
  await page.getByRole('dialog').getByRole('button', { name: 'Sign', exact: true }).click();
  await see(page, 'Nothing was signed, because the request changed');
  await page.keyboard.press('Escape');
  assert.equal(await balanceOf(shop.account), 0n);
  assert.match(await steps.sign(page), /Yours is the last signature: it pays €12\.50 to .?Lotus Café.* now/);
  await eventually(async () => assert.equal(await balanceOf(shop.account), 1250n));

  await steps.openTab(page, /Inbox/);
  await follow(page, /Invoice 17/);
  await see(page, 'Awaits your signature');
  await checkScreen(page, 'treasury-agreement');
  await steps.sign(page);
  assert.equal(await balanceOf(shop.account), 25_001_250n);

  await steps.openTab(page, /^Pay$/);
  assert.equal(await page.locator('.toast').count(), 0);
  await fill(page, 'Payee’s account', shop.account);
  await fill(page, 'Amount', '12.50');
  await fill(page, 'Reference', 'INV-18');
  await press(page, 'Review');
  await see(page, 'This is an additional payment');
  await page.keyboard.press('Escape');

  const { account } = firm;
  const action = { type: 'Start', keys: singleKey(cem.signer.publicKey), delay: 3n * 86_400_000n } as const;
  await send([{ type: 'KeyRecovery', account, action }], [await operator()]);
  await press(page, 'Stop the recovery');
  await page.getByRole('dialog').getByRole('button', { name: 'Submit for approval' }).click();
  assert.match(await steps.sign(page), /stops the recovery of the account/);
  const [objection] = await steps.openRequests(account);
  assert.ok(objection);
  assert.match(await cli('exceptions', account), /key-recovery/);
  await send([approve(termsOf(objection), cem.signer.publicKey)], [cem.signer]);
  await page.getByText('Your bank is recovering this account').waitFor({ state: 'detached' });
});
