// A program written for the TypeScript SDK of release 0.2.0. Its arguments are NODE_URL and NETWORK_DIR.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import {
  Client,
  type Instruction,
  ProblemError,
  type Signer,
  accountId,
  formatAmount,
  generateSigner,
  idempotencyKey,
  parseAmount,
  readKeyFile,
  readTrustAnchor,
  singleKey,
  transfer,
  verifyProof,
} from '@syndic/sdk';
import { tlsFetch } from '@syndic/sdk/node';

const asset = 'GATE';
const read = (path: string): string => readFileSync(`${process.argv[3]}/${path}`, 'utf8');
const client = new Client({ nodes: [process.argv[2]] });
const [operator, customer] = [await readKeyFile(read('keys/AB.key')), await generateSigner()];
const [payer, payee] = [accountId('AB', 201n), accountId('AB', 202n)];

async function apply(signer: Signer, ...instructions: Instruction[]) {
  const outcome = await client.send(instructions, [signer]);
  assert(outcome.state === 'applied', outcome.state);
  return outcome;
}

const keys = singleKey(customer.publicKey);
const opened = await apply(
  operator,
  { type: 'AccountOpen', account: payer, keys, label: 'Payer' },
  { type: 'AccountOpen', account: payee, keys, label: 'Payee' },
  { type: 'AssetMint', asset, to: payer, amount: 10_000n },
);

// A payment is made once, however often it is signed.
const once = [
  idempotencyKey({ by: payer, key: 'invoice-1' }),
  transfer({ from: payer, to: payee, asset, amount: parseAmount('12.50', 2), remittance: 'rent' }),
];
const paid = await apply(customer, ...once);
const repeated = await apply(customer, ...once);
assert.deepEqual([repeated.isRepeat, repeated.id], [true, paid.id]);
const tooMuch = await client.send([transfer({ from: payer, to: payee, asset, amount: 1_000_000n })], [customer]);
assert(tooMuch.state === 'refused' && tooMuch.refusal.code === 'short');

const hold = { payer, payee, reference: 'hotel' };
const expires = BigInt(Date.now() + 3_600_000);
const terms = { asset, expires, multipleCaptures: true, allowIncrease: false, payerMayRelease: false, remittance: '' };
await apply(customer, { type: 'Hold', hold, action: { type: 'Reserve', amount: 3000n, terms } });
await apply(customer, { type: 'Hold', hold, action: { type: 'Capture', sequence: 1, amount: 1000n, isFinal: false } });
const balance = await client.balance(payer, asset);
assert.deepEqual([formatAmount(balance.available, 2), balance.held], ['57.50', 2000n]);

const balances: string[] = [];
for await (const booking of client.list('/v1/bookings', 'bookings', { query: { account: payee, limit: 1 } })) {
  balances.push(String(booking.balance));
}
assert.deepEqual(balances, ['1250', '2250']);
for await (const event of client.events({ account: payee, after: `${opened.status.height}:0` })) {
  if (event.kind !== 'transaction') continue;
  assert.equal(event.transaction, paid.id);
  break;
}

const proof = await client.get('/v1/proofs/balance', { query: { account: payee, asset } });
const proven = verifyProof(proof, readTrustAnchor(read('genesis.json')));
assert(proven.subject === 'balance' && [1250n, 2250n].includes(proven.available));
await assert.rejects(client.get('/v1/assets/{asset}', { path: { asset: 'UNKNOWN' } }), ProblemError);
assert.equal(typeof tlsFetch, 'function');
console.log('ok');
