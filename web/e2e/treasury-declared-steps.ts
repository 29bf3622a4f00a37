// Files that declare what they pay, between two browsers and the command line. The firm's one key signs alone.
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { shows } from './explorer-steps.ts';
import { api, balanceOf, checkScreen, cli, eventually, type Holder, network } from './harness/index.ts';
import { newAccount, type Open } from './harness/index.ts';
import * as steps from './treasury-steps.ts';
import { button, confirm, fill, follow, press, see, visit } from './wallet-steps.ts';

/** An English and a Chinese browser. */
type Pages = [Page, Page];

const asset = network.currency;
const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);

/** Saves a file, and the layout that `file inspect` proposes for it. Returns the arguments that name both. */
async function declare(name: string, content: string, ...options: string[]): Promise<string[]> {
  const [file, layout] = [join(network.directory, `${name}.csv`), join(network.directory, `${name}.toml`)];
  await writeFile(file, content);
  await cli('file', 'inspect', file, '--asset', asset, '--save-layout', layout, ...options);
  return [file, '--layout', layout];
}

/** Stores the browser's declarations as a release did, without a version. */
const forgetVersions = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    const opening = indexedDB.open('syndic');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const transaction = opening.result.transaction('values', 'readwrite');
    const request = transaction.objectStore('values').openCursor(IDBKeyRange.bound('treasury.pays.', 'treasury.pays/'));
    request.onsuccess = () => {
      const pays = (request.result?.value ?? {}) as { version?: number };
      delete pays.version;
      request.result?.update(pays);
      request.result?.continue();
    };
    await new Promise((resolve) => (transaction.oncomplete = resolve));
    opening.result.close();
  });

const answersOf = (page: Page, label: string) => page.getByLabel(label).locator('option').allInnerTexts();

/** The invoices 1002 and 1005 are dated after their payments. */
function invoicesOf({ account }: Holder, ...rows: string[]): string {
  const lines = rows.map((row) => `Invoice ${row},${account},${inDays(/100[25],/.test(row) ? 2 : -9)}`);
  return ['Purpose,Amount,Account,Invoice date', ...lines].join('\n');
}

/** The command line has paid the supplier 1.00 for each of INV-1002 to INV-1006, in the firm's only stored file. */
export async function uploadInvoices([page, other]: Pages, firm: Holder, supplier: Holder): Promise<void> {
  const query = { payer: firm.account };
  const [{ payout } = assert.fail()] = (await api.get('/v1/stored-files', { query })).files;
  const { lines } = await api.get('/v1/stored-files/lines', { query: { ...query, payout } });
  await cli('return', lines[3]?.payment ?? '', '--code', 'FOCR', '--key', supplier.keyFile);
  const before = await balanceOf(supplier.account);
  const fileOf = (...rows: string[]) => invoicesOf(supplier, ...rows);

  const faulty = fileOf('INV-7,1.00', 'inv007,1.00', 'CN-1,-1.00', '2.1E+11,1.00');
  await steps.checkFile(page, faulty, 'bills');
  await see(page, '1 row cannot be paid');
  await forgetVersions(page);
  await steps.checkFile(page, faulty, 'bills');
  for (const text of ['Line 2 pays the same invoice', 'credit note', 'not one invoice number']) await see(page, text);

  await steps.checkFile(page, fileOf('inv1002,1.00', 'INV-1003,1.50', 'INV-1004,1.00', 'INV-2000,1.00'), 'bills');
  await see(page, 'Purpose, as “Invoice {}”');
  await steps.hasStates(page, 'Paid before', 'In question', 'Changed', 'New');
  await see(page, 'The newer checks would ask about line 2.');
  await see(page, 'Warning: Its invoice or period was already paid, but the row is dated later.');
  await see(page, /Amount: €1\.00 → €1\.50\. Paid on/);
  assert.deepEqual(await answersOf(page, 'Answer for line 3'), ['Choose…', 'Leave its payment as it is']);
  assert.deepEqual(await answersOf(page, 'Apply to all'), ['Choose…', 'Leave out for now']);
  await page.getByLabel('Answer for line 3').selectOption('leave-out');
  assert.equal(await button(page, 'Submit for approval').count(), 0);
  await page.getByLabel('Answer for line 4').selectOption('additional');
  await checkScreen(page, 'treasury-invoices');
  await steps.submitFile(page);
  await see(page, '2 new');
  await see(page, 'Paid AGAIN');
  await steps.sign(page);
  await eventually(async () => assert.equal(await balanceOf(supplier.account), before + 200n));
  await answerDoubts([page, other], firm, supplier);
}

/** After the upgrade, a used, repeated or unreadable identity is a question, and its additional payment is made once. */
async function answerDoubts([page, other]: Pages, firm: Holder, supplier: Holder): Promise<void> {
  const before = await balanceOf(supplier.account);
  const rows = ['INV-1005,1.00', 'INV-1006,1.50', 'INV-3000,2.00', 'inv3000,4.00', '2.1E+11,8.00', 'INV-1002,1.00'];
  const content = invoicesOf(supplier, ...rows);
  await steps.uploadFile(page, content, 'more');
  await press(page, 'Use the newer checks');
  await button(page, 'Use the newer checks').waitFor({ state: 'detached' });
  await steps.checkFile(page, content, 'more');
  await steps.hasStates(page, 'In question', 'In question', 'In question', 'In question', 'Changed', 'New');
  for (const text of ['the row is dated later', 'Line 4 pays the same invoice', 'no readable invoice']) await see(page, text);
  assert.deepEqual(await answersOf(page, 'Apply to all'), ['Choose…', 'Same payment: do not pay', 'Leave out for now']);
  const compared = page.locator('.question').filter({ hasText: 'Line 3' }).getByRole('row', { name: 'Amount' });
  assert.deepEqual(await compared.getByRole('cell').allInnerTexts(), ['€1.50', '€1.00']);
  const answers = { 2: 'additional', 3: 'same', 5: 'additional', 6: 'additional', 7: 'leave-out' };
  for (const [line, answer] of Object.entries(answers)) await page.getByLabel(`Answer for line ${line}`).selectOption(answer);
  await checkScreen(page, 'treasury-doubts');
  await press(page, 'Submit for approval');
  await see(page, '3 rows, starting with line 2, are paid in full');
  await steps.pressInDialog(page, /Submit/);
  await see(page, '4 new');
  await page.getByRole('group', { name: 'Review' }).getByText('INV-3000', { exact: true }).first().waitFor();
  await checkScreen(page, 'treasury-doubts-review');
  assert.doesNotMatch(await steps.askToSign(page), /may have been made/);
  await steps.confirmSignature(page);
  await eventually(async () => assert.equal(await balanceOf(supplier.account), before + 1500n));

  await steps.checkFile(other, content, 'again');
  await steps.hasStates(other, '待确认', '有变更', '此前已付', '此前已付', '此前已付', '此前已付');
  await checkScreen(other, 'treasury-doubts-phone');
  const paid = invoicesOf(supplier, ...rows.filter((row) => !/100[26]/.test(row)));
  const file = await declare(`${firm.account}-bills`, paid, '--payer', firm.account, '--pays', 'invoices');
  assert.match(await cli('pay-file', ...file, '--dry-run', '--json'), /"paid_before": ?4\b/);
}

/** One clerk schedules a payroll, and another corrects it under another run. */
export async function correctPayroll([page, other]: Pages, firm: Holder, [ann, ben]: [Holder, Holder]): Promise<void> {
  const payroll = (...rows: [number, Holder, string][]) =>
    ['Staff no,Account,Amount', ...rows.map(([number, { account }, sum]) => `${number},${account},${sum}`)].join('\n');
  await steps.uploadFile(page, payroll([101, ann, '30.00'], [102, ben, '20.00'], [103, ben, '7.00']), 'january');
  await press(page, 'Check the file');
  await see(page, 'Enter the period of this file');
  await fill(page, 'Period of this file', 'January 2027');
  await fill(page, 'Pay on', inDays(3));
  await steps.checkUpload(page);
  await checkScreen(page, 'treasury-declaring');
  await steps.submitFile(page);
  await steps.sign(page);
  await see(page, 'Scheduled');

  const corrected = payroll([104, ann, '1.75'], [102, ben, '20.00'], [101, ann, '32.00']);
  await steps.uploadFile(other, corrected, 'corrected');
  await fill(other, '本文件所属期间', '2027年1月');
  await fill(other, '付款日期', inDays(3));
  await steps.checkUpload(other);
  await steps.hasStates(other, '有变更', '新款项', '已在等待付款');
  const dropped = other.getByRole('group', { name: '原批次中有 1 笔款项不在本文件中' });
  assert.match(await dropped.innerText(), /103\n.*7\.00/s);
  await checkScreen(other, 'treasury-declaring-phone');
  await other.getByLabel('待付批次').selectOption('replace');
  await steps.submitFile(other);
  await see(other, '有变更 1 笔，已删除 1 笔，新款项 1 笔，无变更 1 笔');
  await checkScreen(other, 'treasury-review-phone');

  await page.route('**/v1/stored-files/review?*', (route) => route.fulfill({ body: 'no answer' }));
  await visit(page, new URL(other.url()).hash);
  await see(page, 'could not be compared');
  await page.unroute('**/v1/stored-files/review?*');
  await press(page, 'Try again');
  await see(page, 'Amount: €30.00 → €32.00.');
  await steps.hasStates(page, 'Changed', 'Removed', 'New');
  const numbers = page.getByRole('group', { name: 'Review' }).locator('.user-text');
  assert.deepEqual(await numbers.allInnerTexts(), ['101', '103', '104']);
  await checkScreen(page, 'treasury-review');
  await steps.sign(page);
  await see(page, 'Scheduled');

  const file = await declare(`${firm.account}-wages`, corrected, '--payer', firm.account, '--pays', 'periods');
  const again = await cli('pay-file', ...file, '--period', '2027-01', '--dry-run', '--json');
  assert.equal((JSON.parse(again) as { pending: number }).pending, 3);

  // The node asks about another period for the same payday, the same period for another payday, and an overlapping one.
  for (const [period, day, remark] of [
    ['2027-02', inDays(3), 'still waiting'],
    ['2027-01', inDays(9), 'already waits for another date'],
    ['2027-Q1', inDays(60), 'an overlapping period'],
  ] as const) {
    await steps.uploadFile(page, payroll([102, ben, '20.00']), 'again');
    await fill(page, 'Period of this file', period);
    await fill(page, 'Pay on', day);
    await steps.checkUpload(page);
    await steps.hasStates(page, 'In question');
    await see(page, remark);
  }
}

/** The firm collects more than its balance, one mandate refuses, and the debtor takes the other debit back. */
export async function collectDebits([page, other]: Pages, firm: Holder, open: Open): Promise<void> {
  const debtor = await newAccount({ funds: 100_000n });
  const terms = ['--payer', debtor.account, '--creditor', firm.account, '--asset', asset, '--max-each', '500.00'];
  await cli('mandate', 'grant', 'M-1', ...terms, '--key', debtor.keyFile);
  await cli('mandate', 'grant', 'M-2', ...terms, '--key', debtor.keyFile);
  const rows = ['Payer account,Invoice no,Mandate,Amount', `${debtor.account},F-1,M-1,400`, `${debtor.account},F-2,M-2,5`];
  const file = await declare(debtor.account, rows.join('\n'), '--payee', firm.account, '--pays', 'invoices');
  await cli('mandate', 'collect-file', ...file, '--run', 'fees', '--key', firm.keyFile, '--for-approval');
  await cli('mandate', 'revoke', 'M-2', ...terms.slice(0, 4), '--key', debtor.keyFile);

  await steps.openTab(other, /待办/);
  await follow(other, /2 笔代扣，应收 €405\.00/);
  await see(other, 'M-2');
  await checkScreen(other, 'treasury-debits-phone');
  await visit(page, new URL(other.url()).hash);
  const question = await steps.askToSign(page);
  assert.match(question, /it collects €405\.00 in 2 direct debits now.*Sign and collect/s);
  assert.doesNotMatch(question, /balance|pays/);
  await checkScreen(page, 'treasury-debits-sign');
  await steps.confirmSignature(page);
  await follow(page, 'Follow the direct debits');
  await see(page, 'The mandate was revoked');
  await steps.hasStates(page, 'Refused', 'Collected', 'Refused');
  await checkScreen(page, 'treasury-debits');

  const { page: wallet } = await open('wallet', { identity: debtor });
  await press(wallet, 'Activity');
  await wallet.getByRole('button', { name: /Direct debit/ }).click();
  await press(wallet, 'Get this debit refunded');
  await confirm(wallet, 'Confirm', 'Refunded');
  assert.equal(await balanceOf(debtor.account), 100_000n);

  const { page: explorer } = await open('', { listener: 'loopback', desktop: true });
  await visit(explorer, `payout/${firm.account}/${page.url().replace(/.*\//, '')}`);
  await shows(explorer, 'Direct debit file', 'M-1', 'The mandate was revoked');
  await checkScreen(explorer, 'explorer-debit-file');
  await explorer.getByRole('row').filter({ hasText: 'M-1' }).locator('a[href^="#transaction"]').click();
  await shows(explorer, /collects €400\.00 from .* under mandate/);
  await checkScreen(explorer, 'explorer-debit');
  await steps.hasStates(page, 'Refunded', 'Refused', 'Refunded', 'Refused');
}
