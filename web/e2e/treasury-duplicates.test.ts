// The treasury page's questions about rows that may be repeats, and correcting a file that waits.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountId, approve, grantRestrictedKey, transfer } from '@syndic/sdk';
import { checkPayments, checkSimilar } from '../app/shared/similar.ts';
import { answerAll, planOf } from '../app/treasury/file/answers.ts';
import { intendedOf } from '../app/treasury/file/orders.ts';
import { signerCode } from '../app/treasury/signer-code.ts';
import { termsOf } from '../app/shared/approvals.ts';
import { api, balanceOf, browserTest, checkScreen, eventually, type Holder } from './harness/index.ts';
import { network, newAccount, type Open, send } from './harness/index.ts';
import * as steps from './treasury-steps.ts';
import { button, fill, inMilliseconds, press, see } from './wallet-steps.ts';

const { hasStates } = steps;
const asset = network.currency;
const SUBMIT = 'Submit for approval';
const inDays = (days: number): string => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10);
const accounts = () => Promise.all([newAccount({ funds: 1_000_000n }), newAccount(), newAccount()]);

/** A firm with two officers, of whom the first is signed in, or else its clerk. */
async function office(open: Open, { asClerk = false } = {}) {
  const [firm, ann, ben] = await accounts();
  await steps.share(firm, [ben]);
  const grant = { owner: firm.account, key: ann.signer.publicKey, until: inMilliseconds(86_400_000) };
  if (asClerk)
    await send(
      [grantRestrictedKey({ ...grant, permissions: ['Read', 'Transfer'], dailyLimits: [{ asset, amount: 1n }] })],
      [firm.signer, ben.signer],
    );
  const { page } = await open('treasury', { desktop: true });
  await steps.signInWithKeyFile(page, firm.account, asClerk ? ann : firm);
  const payByHand = (to: Holder, amount: bigint, endToEndId: string) =>
    send([transfer({ from: firm.account, to: to.account, asset, amount, endToEndId })], [firm.signer, ben.signer]);
  /** Gives the only open request its second signature, and waits until a node has executed it. */
  const cosign = async () => {
    const [request, another] = await steps.openRequests(firm.account);
    assert.ok(request && !another);
    await send([approve(termsOf(request), ben.signer.publicKey)], [ben.signer]);
    await eventually(async () => assert.deepEqual(await steps.openRequests(firm.account), []));
    return request;
  };
  const files = async () => {
    const found = await api.get('/v1/stored-files', { query: { payer: firm.account } });
    return found.files.map(({ header, status }) => `${header.run} ${status}`).sort();
  };
  return { firm, ann, ben, page, payByHand, cosign, files };
}

browserTest('each resemblance is a question, and another device knows the answers', async ({ open }) => {
  const { firm, ann, ben, page, payByHand, cosign } = await office(open);
  await payByHand(ann, 5000n, 'INV-1');
  await payByHand(ben, 3000n, 'INV-2');
  const rows = [`A1,${ann.account},50.00,inv-001`, `A2,${ben.account},30.00,INV-2`, `A3,${ann.account},50.00,INV-3`];
  const file = ['Order id,Account,Amount,End to end id', ...rows].join('\n');
  await steps.checkFile(page, file, 'suppliers', '');
  await hasStates(page, 'In question', 'In question', 'New');
  await page.getByLabel('Answer for line 2').selectOption('same');
  await see(page, 'Line 3 needs your answer');
  assert.equal(await button(page, SUBMIT).count(), 0);
  await page.getByLabel('Apply to all').selectOption('additional');
  await checkScreen(page, 'treasury-questions');
  await steps.submitFile(page);
  assert.doesNotMatch(await steps.sign(page), /in another way/);
  await cosign();
  await eventually(async () =>
    assert.deepEqual([await balanceOf(ann.account), await balanceOf(ben.account)], [10_000n, 6000n]),
  );

  await payByHand(ann, 100n, 'INV-4');
  const { page: other } = await open('treasury', { language: 'zh' });
  await steps.signInWithKeyFile(other, firm.account, ben);
  await steps.checkFile(other, `${file}\nA4,${ann.account},1.00,INV-4`, 'suppliers', '');
  await hasStates(other, '待确认', '此前已付', '此前已付', '此前已付');
  await other.getByLabel('第 5 行如何处理').selectOption('same');
  await checkScreen(other, 'treasury-questions-phone');
  await press(other, '记录确认结果');
  await steps.pressInDialog(other, /记录确认结果/);
  await hasStates(other, '此前已付', '此前已付', '此前已付', '此前已付');
});

browserTest('the rest of an invoice and a refund for a cancelled order are paid with a warning', async ({ open }) => {
  const { ann, ben, page, payByHand, cosign } = await office(open);
  await payByHand(ann, 7000n, 'INV-1');
  const rows = [`A1,${ann.account},30.00,INV-1,`, `A2,${ben.account},5.00,REF-2,Cancelled`];
  await steps.checkFile(page, ['Order id,Account,Amount,End to end id,Reason', ...rows].join('\n'), 'mixed');
  await hasStates(page, 'New', 'New');
  await see(page, 'Line 3: Column “Reason” has “Cancelled”');
  await checkScreen(page, 'treasury-warnings');
  assert.match(await page.getByRole('table').innerText(), /€70\.00/);
  await steps.submitFile(page);
  await steps.sign(page);
  await cosign();
  await eventually(async () =>
    assert.deepEqual([await balanceOf(ann.account), await balanceOf(ben.account)], [10_000n, 500n]),
  );
});

browserTest('a correction replaces a waiting file, and a change of signers names what it voids', async ({ open }) => {
  const { firm, ann, ben, page, cosign, files } = await office(open);
  const [day, later] = [inDays(3), inDays(4)];
  const payroll = (amount: string, second = day) =>
    `Order id,Account,Amount,Pay on\n1,${ann.account},${amount},${day}\n2,${ben.account},200.00,${second}`;
  const replaceWith = async (file: string, run: string) => {
    await steps.checkFile(page, file, run);
    assert.equal(await button(page, SUBMIT).count(), 0);
    await page.getByLabel('Waiting file').selectOption('replace');
    await hasStates(page, 'New', 'New');
    await checkScreen(page, 'treasury-replace');
    await steps.submitFile(page);
  };
  await steps.checkFile(page, payroll('100.00'), 'wages');
  await steps.submitFile(page);
  await steps.checkFile(page, payroll('100.00').replace(/\n.*$/, ''), 'wages');
  await see(page, 'may be a correction');
  await replaceWith(payroll('101.00'), 'wages');
  assert.deepEqual(await files(), ['wages awaiting-approval', 'wages cancelled']);
  await steps.sign(page);
  await cosign();

  await replaceWith(payroll('102.00', later), 'corrected');
  assert.match(await steps.sign(page), /cancels the payments of the file.*€102\.00.*€200\.00/);
  assert.ok((await files()).includes('wages scheduled'));
  assert.ok(Number((await cosign()).terms.expires) < Date.parse(day));
  assert.deepEqual(await files(), ['corrected scheduled', 'corrected scheduled', 'wages cancelled', 'wages cancelled']);
  await steps.checkFile(page, payroll('101.00'), 'wages');
  await hasStates(page, 'In question', 'In question');
  await see(page, 'replaced by a correction');

  await steps.openTab(page, /Signers/);
  await fill(page, 'Code of a new signer', signerCode(firm.account, ann.signer.publicKey));
  await press(page, 'Review');
  const voided = /become void.*corrected.?: 1 payment, €102\.00/s;
  assert.match(await page.getByRole('dialog').innerText(), voided);
  await checkScreen(page, 'treasury-voided');
  await steps.pressInDialog(page, /Submit/);
  assert.match(await steps.sign(page), voided);
  await cosign();
  await steps.openTab(page, /Inbox/);
  await press(page, 'Ended');
  await see(page, /Payment file · .* · Void: the signers changed · signed by/);
  await checkScreen(page, 'treasury-ended');
});

browserTest('a contradicting column, a failed check and a cancelled file each need a choice', async ({ open }) => {
  const { ann, page, payByHand } = await office(open);
  const file = `Order id,Account,Amount,Team,Status\nINV-1,${ann.account},5.00,Sales,\nINV-2,${ann.account},6.00,Sales,`;
  await page.route('**/v1/payment-checks', (route) => route.fulfill({ body: 'no answer' }));
  await steps.checkFile(page, `${file}Cancelled`, 'bills');
  await see(page, 'Not used: Team, Status');
  await see(page, 'Column “Status” has “Cancelled”');
  await checkScreen(page, 'treasury-contradiction');
  await page.getByLabel('Ignore the column “Status”').click();
  await hasStates(page, 'Not checked', 'Not checked');
  assert.equal(await button(page, SUBMIT).count(), 0);
  await page.getByLabel('Continue without the check').check();
  await steps.submitFile(page);
  assert.match(await steps.askToSign(page), /Continue without the check/);
  await page.keyboard.press('Escape');
  await page.unrouteAll();
  await press(page, 'Reject');
  await steps.pressInDialog(page, /Reject/);

  await steps.checkFile(page, file.replace('6.00', '7.00'), 'bills');
  await hasStates(page, 'New', 'New');
  await steps.checkFile(page, file, 'bills');
  await hasStates(page, 'In question', 'In question');
  await see(page, 'Cancelled.');
  assert.equal(await button(page, SUBMIT).count(), 0);
  await page.getByLabel('Pay the cancelled rows').click();
  await steps.submitFile(page);

  await payByHand(ann, 600n, 'INV-2');
  assert.match(await steps.askToSign(page), /1 of these payments may have been made .*: INV-2/);
  await page.getByRole('dialog').getByRole('button', { name: 'Sign', exact: true }).click();
  await see(page, 'Tick the box first');
});

browserTest('a clerk records an answer and replaces a file with a restricted key', async ({ open }) => {
  const { ann, page, payByHand, files } = await office(open, { asClerk: true });
  await payByHand(ann, 500n, 'INV-1');
  const file = `Order id,Account,Amount\nINV-1,${ann.account},5.00\nINV-2,${ann.account},6`;
  await steps.checkFile(page, file, 'bills');
  await page.getByLabel('Answer for line 2').selectOption('same');
  await steps.submitFile(page);
  await steps.checkFile(page, `${file}.50`, 'bills');
  await page.getByLabel('Waiting file').selectOption('replace');
  await hasStates(page, 'New', 'Paid before');
  await steps.submitFile(page);
  assert.deepEqual(await files(), ['bills awaiting-approval', 'bills cancelled']);
});

browserTest('the largest file is checked through the public listener', async ({ open }) => {
  const { ann, page, payByHand } = await office(open);
  await payByHand(ann, 100n, 'INV-7777');
  const row = (number: number) =>
    `INV-${number},${number === 7777 ? ann.account : accountId('CD', BigInt(20_000 - number))},1.00,${'Goods '.repeat(23)}`;
  const rows = Array.from({ length: 10_000 }, (_, number) => row(number));
  await steps.checkFile(page, ['Order id,Account,Amount,Purpose', ...rows].join('\n'), 'large');
  await see(page, 'Line 7779 needs your answer');
});

test('a payment settles only one row, even if the rows are in different requests', async () => {
  const [firm, ann] = await accounts();
  const paid = { asset, amount: 5n, endToEndId: 'INV-1' };
  await send(
    [transfer({ from: firm.account, to: ann.account, ...paid, order: { run: 'paid', id: '5000' } })],
    [firm.signer],
  );
  const firstAndLast = async (run: string) => {
    const payments = Array.from({ length: 5001 }, (_, row) =>
      intendedOf(firm.account, {
        ...paid,
        payee: ann.account,
        run,
        id: String(row),
        endToEndId: `INV-${(row % 5000) + 1}`,
      }),
    );
    const checks = await checkPayments(api, payments, { file: true });
    return [checks[0], checks[5000]].map((check) => `${check?.status} ${check?.decision_keys?.length ?? 0}`);
  };
  assert.deepEqual(await firstAndLast('other'), ['resembles 2', 'resembles 0']);
  assert.deepEqual(await firstAndLast('paid'), ['resembles 0', 'paid 0']);
});

test('a row that is inserted above paid rows gets a free id, and the moved rows are not paid again', async () => {
  const [firm, ann, ben] = await accounts();
  const ordersOf = (...rows: [Holder, bigint][]) =>
    rows.map(([{ account: payee }, amount], line) => ({
      line,
      run: 'May',
      id: String(line + 1),
      payee,
      payeeName: '',
      asset,
      amount,
      due: 0,
    }));
  const paid = ordersOf([ann, 5n], [ann, 6n]);
  await send(
    paid.map(({ payee: to, amount, run, id }) =>
      transfer({ from: firm.account, to, asset, amount, order: { run, id } }),
    ),
    [firm.signer],
  );
  const orders = ordersOf([ben, 7n], [ann, 5n], [ann, 6n]);
  const checks = await checkPayments(
    api,
    orders.map((order) => intendedOf(firm.account, order)),
    { file: true },
  );
  const rows = orders.map((order, place) => ({ ...order, check: checks[place] }));
  assert.deepEqual([...answerAll(rows, 'additional').keys()], [0]);
  assert.equal(planOf(rows, answerAll(rows, 'additional')), undefined);
  const plan = planOf(rows, new Map(answerAll(rows, 'same')).set(0, 'additional'));
  assert.equal(plan?.decisions.length, 2);
  assert.match(plan.orders.map(({ id, amount }) => `${id} ${amount}`).join(), /^1\+\w+ 7$/);
});

test('an earlier refund does not stop the next one, and does not hide a refund by transfer', async () => {
  const [customer, shop] = await accounts();
  const sale = { asset, amount: 900n, endToEndId: 'SALE-1' };
  const paid = await send([transfer({ ...sale, from: customer.account, to: shop.account })], [customer.signer]);
  const original = {
    ...sale,
    id: `${paid.id}:0`,
    payer: customer.account,
    payee: shop.account,
    time: BigInt(paid.time ?? 0),
  };
  const counted: string[] = [];
  const next = { ...sale, from: shop.account, to: customer.account, amount: 100n };
  const refund = async () => {
    const action = { type: 'Return', amount: next.amount, sequence: counted.length + 1 } as const;
    const { id } = await send([{ type: 'PaymentReturn', original, action, code: '', reason: '' }], [shop.signer]);
    counted.push(`${id}:0`);
  };
  await refund();
  assert.equal(await checkSimilar(api, [{ ...next, counted }]), undefined);
  const byHand = await send([transfer(next)], [shop.signer]);
  await refund();
  await assert.rejects(checkSimilar(api, [{ ...next, counted }]), { finding: new RegExp(byHand.id) });
});
