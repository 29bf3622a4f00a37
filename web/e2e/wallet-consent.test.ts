// Mandates and agreements.
import assert from 'node:assert/strict';
import { agreementId, type AgreementTerms, type Api, mandateInstruction } from '@syndic/sdk';
import { balanceOf, browserTest, network, send } from './harness/index.ts';
import { button, check, confirm, follow, inMilliseconds, press, see, twoAccounts, visit } from './wallet-steps.ts';

browserTest('a mandate is approved from its link, refunded, paused and revoked', async ({ open }) => {
  const [alice, gym] = await twoAccounts();
  const asset = network.currency;
  const id = { payer: alice.account, creditor: gym.account, reference: 'GYM-17' };
  const collect = (order: string, amount: bigint) => {
    const action = { type: 'Collect', payee: gym.account, asset, amount, order: { run: 'fees', id: order } } as const;
    return send([mandateInstruction(id, action)], [gym.signer]);
  };
  const link = `mandate?creditor=${gym.account}&reference=GYM-17&asset=${asset}&purpose=Gym+membership`;
  const { page } = await open(`wallet#${link}`, { identity: alice });
  await see(page, '"each" is missing or damaged');
  await visit(page, `${link}&each=20.00&amount=30.00/month&count=2/month).`);
  await see(page, '€30.00, 2 times');
  await check(page, 'mandate-link');
  await press(page, 'Approve');
  await confirm(page, 'Allow these collections', 'Direct debit approved');
  await assert.rejects(collect('1', 2001n), /mandate_collection_limit/);
  await collect('2', 2000n);
  await assert.rejects(collect('3', 1001n), /mandate_period_limit/);

  await visit(page, '/activity');
  await page.getByRole('button', { name: /Direct debit/ }).click();
  await press(page, 'Get this debit refunded');
  await confirm(page, 'Confirm', 'Refunded');
  assert.equal(await balanceOf(alice.account), 5000n);

  await press(page, 'Me');
  await follow(page, 'Direct debits');
  await see(page, 'Gym membership');
  await check(page, 'mandates');
  await press(page, 'Pause');
  await confirm(page, 'Confirm', 'Direct debit paused');
  await assert.rejects(collect('4', 100n), /mandate_paused/);
  await press(page, 'Revoke');
  await confirm(page, 'Confirm', 'Direct debit revoked');
  await assert.rejects(collect('5', 100n), /mandate_revoked/);
});

browserTest('an agreement is signed and approved, but only with terms that match its id', async ({ open }) => {
  const [alice, bob] = await twoAccounts();
  const payment = { from: alice.account, to: bob.account, asset: network.currency, amount: 1800n };
  const deadline = inMilliseconds(86_400_000);
  const terms: AgreementTerms = {
    title: 'Second-hand bicycle',
    reference: 'bike-12',
    parties: [alice.account, bob.account],
    signBy: deadline - 1n,
    clauses: [
      { when: [[{ type: 'Approved', by: [alice.account], atLeast: 1 }]], then: [payment], deadline, otherwise: [] },
      {
        when: [
          [
            { type: 'Performed', clause: 1 },
            { type: 'After', time: deadline - 1000n },
          ],
          [{ type: 'Preimage', sha256: 'ab'.repeat(32) }],
          [
            {
              type: 'Attested',
              institution: network.institution,
              topic: `delivery ${alice.account}`,
              min: 1n,
              max: 2n,
            },
          ],
          [{ type: 'Paid', payment: { ...payment, amount: 1n }, endToEndId: 'rest' }],
        ],
        then: [{ ...payment, amount: 100n }],
        deadline,
        otherwise: [{ ...payment, amount: 200n }],
      },
    ],
  };
  const signature = { type: 'Sign', terms, party: bob.account, keys: [bob.signer.publicKey] } as const;
  await send([{ type: 'Agreement', value: signature }], [bob.signer]);

  const { page } = await open('wallet#/agreements', { identity: alice });
  await see(page, 'Awaits your signature');
  await check(page, 'agreements');
  await page.route(/\/v1\/agreements\?/, async (route) => {
    const json = (await (await route.fetch()).json()) as Api['AgreementPage'];
    await route.fulfill({ contentType: 'application/json', body: JSON.stringify(json).replace('"1800"', '"18"') });
  });
  await follow(page, /Second-hand bicycle/);
  await see(page, 'These terms do not match the id');
  assert.equal(await button(page, 'Sign').count(), 0);
  await page.unrouteAll({ behavior: 'wait' });

  await page.goto('about:blank');
  await page.goto(`${network.publicUrl}/wallet#agreement=${agreementId(terms)}`);
  await see(page, `€18.00 from you to ${bob.account}`);
  await check(page, 'agreement');
  await press(page, 'Sign');
  assert.match(await page.getByRole('dialog').innerText(), /Reserves from you\s+€20\.00/);
  await confirm(page, 'Confirm', 'Agreement signed');
  assert.equal(await balanceOf(alice.account), 3000n);
  await press(page, 'Approve this clause');
  await confirm(page, 'Confirm', 'Clause approved');
  assert.equal(await balanceOf(bob.account), 6800n);

  await send(
    [{ type: 'Agreement', value: { type: 'Cancel', agreement: agreementId(terms), by: bob.account } }],
    [bob.signer],
  );
  await press(page, 'Agree to end it early');
  await confirm(page, 'Confirm', 'You agreed to end it');
  assert.equal(await balanceOf(alice.account), 3200n);
});
