// A payment to another bank is a success only once it is settled. The test gives the gateway's answers, so that it can
// hold a payment in each state; the payment itself is made on the real ledger.
import assert from 'node:assert/strict';
import { balanceOf, browserTest, network, newAccount } from './harness/index.ts';
import { check, closeResult, fill, press, see, visit } from './wallet-steps.ts';

browserTest('a payment to another bank is pending until it is settled or returned', async ({ open }) => {
  const alice = await newAccount({ label: 'Alice', funds: 5000n });
  const { account: payee } = await newAccount({ institution: network.otherInstitution, funds: 100n });
  const { page } = await open('wallet#/pay', { identity: alice });
  let [result, state, code] = ['no-match', 'sent', 'AC04'];
  const gateway = { bank: network.institution, other_banks: [network.otherInstitution] };
  await page.route(/\/v1\/gateway/, (route) => route.fulfill({ json: gateway }));
  await page.route(/\/v1\/banks/, (route) => route.fulfill({ json: { banks: [] } }));
  // Without `takes_details`, the wallet attaches no note, which only a real private ledger would take.
  const location = { payee, account: payee, route: 'proxy', takes_details: false, takes_pulls: false };
  await page.route(/\/v1\/locations\/query/, (route) => route.fulfill({ json: { payees: [location] } }));
  await page.route(/\/v1\/payees/, (route) => route.fulfill({ json: { payee, height: '1', result } }));
  await page.route(/\/v1\/outbound\//, (route) => route.fulfill({ json: { payee, state, reason_code: code } }));
  const review = async (amount: string) => {
    await fill(page, 'Account to pay', payee);
    await fill(page, 'Amount', amount);
    await press(page, 'Continue');
    await fill(page, 'Account holder’s name', 'Bob');
    await press(page, 'Continue');
  };

  await review('5');
  await see(page, 'The account is not in this name');
  await check(page, 'other-bank-confirm');
  await press(page, 'Pay anyway');
  await see(page, 'The payment is being processed');
  await page.reload();
  await see(page, 'The payment is being processed');
  await check(page, 'other-bank-pending');
  state = 'returned';
  await see(page, 'The payee’s account is closed');
  await closeResult(page);
  await visit(page, '#/activity');
  await see(page, 'Returned');

  [result, state] = ['match', 'settled'];
  await visit(page, '#/pay');
  await review('7');
  await see(page, 'confirms this name');
  await press(page, 'Pay now');
  await page.getByRole('dialog', { name: 'Paid' }).waitFor();
  assert.equal(await balanceOf(payee), 1300n);
  await closeResult(page);

  [state, code] = ['returned', 'AM05'];
  await visit(page, '#/pay');
  await review('9');
  await press(page, 'Pay now');
  await see(page, 'was paid before. Do not pay again');
});
