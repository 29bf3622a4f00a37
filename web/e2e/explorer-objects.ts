// One object of each kind for the explorer's tests. Their texts are Chinese or digits, so that English stands out.
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import * as sdk from '@syndic/sdk';
import { holdRoute } from '../app/explorer/data/objects.ts';
import { payment, scene, unique } from './explorer-steps.ts';
import { api, cli, type Holder, network, newAccount, operator, operatorKeyFile, send } from './harness/index.ts';

const tomorrow = (): bigint => BigInt(Date.now() + 86_400_000);

/** Reserves 30.00, and captures 5.00 of it. Returns the transaction of the capture. */
async function newHold(payer: Holder, payee: Holder, reference: string): Promise<string> {
  const hold = { payer: payer.account, payee: payee.account, reference };
  const options = { multipleCaptures: true, allowIncrease: false, payerMayRelease: false };
  const terms = { asset: network.currency, expires: tomorrow(), remittance: '', ...options };
  await send([{ type: 'Hold', hold, action: { type: 'Reserve', amount: 3000n, terms } }], [payer.signer]);
  const action = { type: 'Capture', sequence: 1, amount: 500n, isFinal: false } as const;
  return (await send([{ type: 'Hold', hold, action }], [payee.signer])).id;
}

async function newMandate(payer: Holder, creditor: Holder): Promise<void> {
  const id = { payer: payer.account, creditor: creditor.account, reference: '1001' };
  const asset = network.currency;
  const times = { from: 0n, until: tomorrow(), utcOffset: 0, notice: 0n, interval: 0n, dormantAfter: 86_400_000n };
  const terms: sdk.MandateTerms = { asset, payees: [], purpose: '健身会籍', scheme: 'Core', kycLevel: 0, ...times };
  const periodic = [{ period: 'Month', isAnchored: false, amount: 3000n } as const];
  await send([sdk.grantMandate(id, terms, { each: 2000n, periodic })], [payer.signer]);
  const action = { type: 'Collect', payee: id.creditor, asset, amount: 700n, order: { run: '1', id: '1' } } as const;
  await send([sdk.mandateInstruction(id, action)], [creditor.signer]);
}

/** An active agreement that reserves 18.00. */
async function newAgreement(payer: Holder, payee: Holder): Promise<string> {
  const deadline = tomorrow();
  const then = [{ from: payer.account, to: payee.account, asset: network.currency, amount: 1800n }];
  const terms: sdk.AgreementTerms = {
    title: '二手自行车',
    reference: unique(''),
    parties: [payer.account, payee.account],
    signBy: deadline - 1n,
    clauses: [{ when: [[{ type: 'Approved', by: [payer.account], atLeast: 1 }]], then, deadline, otherwise: [] }],
  };
  for (const { account: party, signer } of [payer, payee]) {
    await send([{ type: 'Agreement', value: { type: 'Sign', terms, party, keys: [signer.publicKey] } }], [signer]);
  }
  return sdk.agreementId(terms);
}

/** A draft that only the payer has signed. */
async function newContract(payer: Holder, payee: Holder): Promise<string> {
  const file = join(network.directory, `${unique('contract-')}.toml`);
  const terms = `title = "集点卡"
reference = "${unique('')}"
module = ${JSON.stringify(resolve('../sdk/contracts/compiled/stamp-card.wasm'))}
parties = ["cafe", "bakery"]
until = "365d"

[accounts]
cafe = "${payer.account}"
bakery = "${payee.account}"

[parameters]
stamps = 4
reward = "6.00 EUR"

[[cap]]
party = "cafe"
total = "500.00 EUR"
per_day = "50.00 EUR"
`;
  await writeFile(file, terms);
  await cli('contract', 'deploy', file, '--by', 'AB', '--key', operatorKeyFile('AB'));
  const signed = await cli('contract', 'sign', file, '--as', 'cafe', '--key', payer.keyFile, '--yes', '--json');
  return (JSON.parse(signed) as { contract: string }).contract;
}

async function newPayout(payer: Holder, payee: Holder): Promise<string> {
  await new sdk.TaskClient({ nodes: [network.loopbackUrl] }).payOut({
    payer: payer.account,
    asset: network.currency,
    lines: ['1.00', '2.00'].map((amount, index) => ({ id: `${index}`, payee: payee.account, amount })),
    idempotencyKey: unique(''),
    signers: payer.signer,
  });
  const { payouts } = await api.get('/v1/payouts', { query: { payer: payer.account } });
  return payouts[0]?.payout ?? assert.fail('no payout');
}

/** A security of 10 units with six coupons of 2.50. */
async function newBond(payer: Holder, holder: Holder): Promise<string> {
  const asset = unique('BOND');
  const issuer = ['--key', operatorKeyFile('AB')];
  const kind = ['--kind', 'security', '--decimals', '0'];
  await cli('asset', 'create', asset, '--issuer', 'AB', '--name', '五年期债券', ...kind, ...issuer);
  await send([{ type: 'AssetMint', asset, to: holder.account, amount: 10n }], [await operator()]);
  const coupons = ['--per-unit', '2.50', '--record-date', '180d', '--every', 'half-year', '--count', '6'];
  const from = ['--from', payer.account, '--key', payer.keyFile];
  await cli('distribution', 'announce', asset, 'EUR', ...coupons, ...from, ...issuer);
  return asset;
}

/** An empty bundle, which closes at once and needs no sealing keys. Returns its route. */
async function newBundle(): Promise<string> {
  const { alice, clearing: currency } = await scene();
  const channel = { currency, from: 'AB', to: 'CD', lane: 0 };
  const empty = { total: 0n, root: '00'.repeat(32), expires: 0n, bookmark: new Uint8Array(), body: new Uint8Array() };
  const value = { type: 'Send', channel, sequence: 1n, mode: 'Gross', ...empty } as const;
  const { id } = await send([{ type: 'Interbank', value }], [alice.signer]);
  return `bundle/${currency}/AB/CD/0/1/${id}`;
}

async function buildObjects() {
  const [payer, payee] = await Promise.all([newAccount({ label: '莲花咖啡', funds: 100_000n }), newAccount()]);
  const reference = `${unique('订单/')}?1.`;
  const instructions = [payment(payer, payee, 900n)];
  const request = sdk.approvalTerms({ owner: payer.account, reference: '1002', instructions, expires: tomorrow() });
  const order = payment(payer, payee, 400n, { order: { run: '1003', id: '1' } });
  const [captured, agreement, contract, payout, bond, bundle] = await Promise.all([
    newHold(payer, payee, reference),
    newAgreement(payer, payee),
    newContract(payer, payee),
    newPayout(payer, payee),
    newBond(payer, payee),
    newBundle(),
    newMandate(payer, payee),
    send([sdk.submitForApproval(request, payer.signer.publicKey)], [payer.signer]),
    send([order], [payer.signer]),
  ]);
  const hold = holdRoute(payer.account, payee.account, reference);
  return { payer, payee, reference, hold, captured, agreement, contract, payout, bond, bundle };
}

let building: ReturnType<typeof buildObjects> | undefined;

export const objects = (): ReturnType<typeof buildObjects> => (building ??= buildObjects());
