/** What the shared conformance scenario does not cover, such as the public listener and client certificates. */

import assert from 'node:assert/strict';
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import * as sdk from '../../src/index.js';
import { tlsFetch } from '../../src/node.js';
import { sdkPath } from '../support.js';
import { run } from './programs.js';

const [ALICE, BOB] = ['AB11-1001', 'CD23-2002'];
const TIMEOUT = { timeout: 120_000 };
const basePort = Number(process.env['SYNDIC_TESTNET_BASE_PORT'] ?? 21_000);
const apiUrl = `http://127.0.0.1:${basePort + 100}`;
const tlsUrl = `https://127.0.0.1:${basePort + 150}`;
const publicUrl = `https://127.0.0.1:${basePort + 160}/ledger`;
const directory = mkdtempSync(join(tmpdir(), 'syndic-sdk-'));
const path = (name: string): string => join(directory, 'network', name);
const read = (name: string): string => readFileSync(path(name), 'utf8');
const key = (name: string): Promise<sdk.LocalSigner> => sdk.readKeyFile(read(`keys/${name}.key`));
const cli = (...parameters: string[]): Promise<string> => run('syndic', `--node=${apiUrl}`, ...parameters);
const testnet = (...parameters: string[]): Promise<string> => cli('testnet', ...parameters, `--dir=${path('')}`);
const administer = (...parameters: string[]): Promise<string> =>
  run('syndic-node', ...parameters, `--config=${path('node-1/node.toml')}`);

const client = new sdk.Client({ nodes: [apiUrl] });
const visitor = (): sdk.Client =>
  new sdk.Client({ nodes: [publicUrl], fetch: tlsFetch({ ca: read('node-1/tls/ca.pem') }) });
const pay = (amount: bigint): sdk.Instruction => sdk.transfer({ from: ALICE, to: BOB, asset: 'DEM', amount });
const inAnHour = async (): Promise<bigint> => BigInt((await client.now()) + 3_600_000);

async function apply(instructions: sdk.Instruction[], signers: sdk.Signer[], through = client): Promise<string> {
  const outcome = await through.send(instructions, signers);
  assert.equal(outcome.state, 'applied', JSON.stringify(outcome));
  return outcome.id;
}

before(async () => {
  await testnet('up', `--base-port=${basePort}`, '--epoch=4');
  await administer('certificate', 'new', '--host=127.0.0.1');
  await administer('certificate', 'client', 'reports', '--role=auditor', `--out=${path('reports.pem')}`);
  const config = path('node-1/node.toml');
  writeFileSync(config, read('node-1/node.toml').replace(/^(api = ".*)"$/m, `$1,${tlsUrl}"`));
  appendFileSync(config, `tls_client_ca = "tls/ca.pem"\npublic = "https://127.0.0.1:${basePort + 160}"\n`);
  appendFileSync(config, `public_url = "${publicUrl}"\n`);
  await testnet('stop', '1');
  await testnet('start', '1');
});

after(async () => {
  await testnet('down');
  rmSync(directory, { recursive: true });
});

test(
  'signed reads and payments work just after a start, with a clock that is wrong and then jumps',
  TIMEOUT,
  async ({ mock }) => {
    const realNow = Date.now.bind(Date);
    let error = 86_400_000;
    mock.method(Date, 'now', () => realNow() + error);
    const signer = await key('alice');
    const reader = visitor().readAs(ALICE, signer);
    const { available } = await reader.balance(ALICE, 'DEM');
    await apply([pay(1n)], [signer], reader);
    error += 40_000;
    assert.equal((await reader.balance(ALICE, 'DEM')).available, available - 1n);
    const query = { account: ALICE, end_to_end_id: "it's 红包 & more" };
    assert.deepEqual((await reader.get('/v1/bookings', { query })).bookings, []);
    await assert.rejects(reader.balance(BOB, 'DEM'), { name: 'ProblemError', status: 403 });
    await assert.rejects(visitor().balance(ALICE, 'DEM'), { name: 'ProblemError', status: 401 });
    assert.equal(await reader.find('/v1/gifts/{gift}', { path: { gift: signer.publicKey } }), undefined);
    assert.equal((await client.readAs(ALICE, signer).balance(ALICE, 'DEM')).held, 0n);
  },
);

test('a client certificate is a credential', TIMEOUT, async () => {
  const connect = (identity: object): sdk.Client =>
    new sdk.Client({ nodes: [tlsUrl], fetch: tlsFetch({ ca: read('node-1/tls/ca.pem'), ...identity }) });
  const identity = { cert: read('reports.pem'), key: read('reports.pem') };
  assert.ok((await connect(identity).balance(BOB, 'DEM')).available > 0n);
  await assert.rejects(connect({}).balance(BOB, 'DEM'), { status: 401 });
});

test('a client that is tied to a chain signs for no other', TIMEOUT, async () => {
  const other = new sdk.Client({ nodes: [apiUrl], chain: '00'.repeat(32) });
  await assert.rejects(other.sign([pay(1n)], [await key('alice')]), /another chain/);
  await assert.rejects(other.events()[Symbol.asyncIterator]().next(), { name: 'CursorError' });
});

test('a gift claim opens the derived account, whose key file the CLI accepts', TIMEOUT, async () => {
  const [gift, own] = [await sdk.generateSigner(), await sdk.generateSigner()];
  const terms = { from: ALICE, asset: 'DEM', amount: 500n, shares: 1, key: gift.publicKey, until: await inAnHour() };
  await apply([{ type: 'Sponsor', by: 'AB', accounts: 1 }], [await key('AB')]);
  await apply([{ type: 'GiftCreate', ...terms, division: 'Equal', note: '恭喜发财' }], [await key('alice')]);
  const to: sdk.Receiver = { type: 'New', institution: 'AB', keys: sdk.singleKey(own.publicKey) };
  const claim: sdk.Instruction = { type: 'GiftClaim', gift: gift.publicKey, to };
  const phone = visitor();
  await apply([sdk.pauseCampaign({ by: ALICE, asset: 'DEM' })], [await key('alice')]);
  const paused = await phone.send([claim], [gift]);
  assert.equal(paused.state === 'refused' && paused.refusal.code, 'campaign_paused');
  await apply([sdk.resumeCampaign({ by: ALICE, asset: 'DEM' })], [await key('alice')]);
  await apply([claim], [gift], phone);
  const account = sdk.derivedAccount('AB', own.publicKey);
  assert.equal((await phone.readAs(account, own).balance(account, 'DEM')).available, 500n);
  writeFileSync(path('own.key'), sdk.formatKeyFile(own), { mode: 0o600 });
  await cli('transfer', '1', 'DEM', `--from=${account}`, `--to=${BOB}`, `--key=${path('own.key')}`);
});

test('a restricted key reads events until it is revoked', TIMEOUT, async () => {
  const [till, bob, alice] = [await sdk.generateSigner(), await key('bob'), await key('alice')];
  const name = { owner: BOB, key: till.publicKey };
  await apply([sdk.grantRestrictedKey({ ...name, permissions: ['Redeem', 'Read'], until: await inAnHour() })], [bob]);
  const after = `${(await client.status()).height}:0`;
  const id = await apply([pay(2n)], [alice]);
  const connections: boolean[] = [];
  const onConnection = (isConnected: boolean): number => connections.push(isConnected);
  const follow = async (): Promise<void> => {
    for await (const event of visitor().readAs(BOB, till).events({ account: BOB, after, onConnection })) {
      if (event.transaction === id) await apply([sdk.revokeRestrictedKey(name)], [bob]);
    }
  };
  await assert.rejects(follow(), { name: 'ProblemError', status: 401 });
  assert.deepEqual(connections, [true, false]);
});

test('aborting ends an event stream, and leaves a submission unknown', TIMEOUT, async () => {
  const controller = new AbortController();
  const { signal } = controller;
  const events = client.events({ signal });
  for await (const event of events) {
    assert.equal(events.cursor, event.cursor);
    controller.abort();
  }
  assert.equal((await client.send([pay(3n)], [await key('alice')], { signal })).state, 'unknown');
  await assert.rejects(client.get('/v1/assets', { signal }), { name: 'AbortError' });
});

test('a list that is newest first is read in pages', TIMEOUT, async () => {
  const path = { account: ALICE };
  const entries = [];
  for await (const entry of client.list('/v1/accounts/{account}/history', 'entries', { path, query: { limit: 1 } })) {
    entries.push(entry);
  }
  assert.ok(entries.length > 1);
  assert.deepEqual(entries, (await client.get('/v1/accounts/{account}/history', { path })).entries);
});

test('the ledger accepts the reveal of a sealed bid', TIMEOUT, async () => {
  const [alice, bob, bank] = [await key('alice'), await key('bob'), await key('AB')];
  const asset = { asset: 'ART', issuer: 'AB', kind: 'Points', decimals: 0, name: 'Art' } as const;
  const mint = { type: 'AssetMint', asset: 'ART', to: BOB, amount: 1n } as const;
  await apply([{ type: 'AssetCreate', ...asset, powers: { freeze: 'Never' } }, mint], [bank]);
  const until = BigInt((await client.now()) + 10_000);
  const kind = { type: 'Sealed', deposit: 10n, revealUntil: await inAnHour(), isSecondPrice: false } as const;
  const legs = { lot: { asset: 'ART', amount: 1n }, least: { asset: 'DEM', amount: 1n } };
  const created = await apply([{ type: 'AuctionCreate', from: BOB, ...legs, kind, until, note: '' }], [bob]);
  const bid = { auction: sdk.paymentId(created, 0), by: ALICE, amount: 7n, salt: sdk.randomBytes(32) };
  await apply([{ type: 'AuctionSeal', ...bid, seal: sdk.sealBid(bid) }], [alice]);
  while (BigInt((await client.status()).block_time) <= until) await sleep(200);
  await apply([{ type: 'AuctionReveal', ...bid }], [alice]);
});

test('an agreement has the id that the SDK computes', TIMEOUT, async () => {
  const [alice, deadline] = [await key('alice'), await inAnHour()];
  const then = [{ from: ALICE, to: BOB, asset: 'DEM', amount: 1n }];
  const clause = { when: [[{ type: 'After', time: deadline - 1n } as const]], then, deadline, otherwise: [] };
  const terms = { title: 'Rent', reference: '', parties: [ALICE, BOB], signBy: deadline - 2n, clauses: [clause] };
  const id = sdk.agreementId(terms);
  await apply([{ type: 'Agreement', value: { type: 'Sign', terms, party: ALICE, keys: [alice.publicKey] } }], [alice]);
  await apply([{ type: 'Agreement', value: { type: 'Withdraw', agreement: id, party: ALICE } }], [alice]);
});

/** Puts three payments, of which the payer can afford two, into one batch. Returns their statuses. */
async function overspend(): Promise<sdk.Api['TransactionStatus'][]> {
  const amount = (await client.balance(ALICE, 'DEM')).available / 3n + 1n;
  const signers = [await key('alice')];
  const all = await Promise.all([1, 2, 3].map(() => client.sign([pay(amount)], signers)));
  const frames = all.flatMap(({ hex }) => [Buffer.from(Uint32Array.of(hex.length / 2).buffer), sdk.fromHex(hex)]);
  const headers = { 'Content-Type': 'application/octet-stream' };
  assert.ok(
    (await fetch(`${apiUrl}/v1/transactions/batch`, { method: 'POST', headers, body: Buffer.concat(frames) })).ok,
  );
  return (await client.post('/v1/transactions/query', { ids: all.map(({ id }) => id), wait: 60_000 })).transactions;
}

/** Replaces half of the vote keys, so that a proof from the genesis cannot skip all epochs in one step. */
async function rotateVoteKeys(): Promise<void> {
  const rotate = async (node: string, code: string): Promise<void> => {
    await run('syndic-node', 'new-vote-key', '--while-running', `--config=${path(`${node}/node.toml`)}`);
    const files = [`--file=${path(`${node}/institution.json`)}`, `--key=${path(`keys/${code}.key`)}`];
    await cli('institution', 'stand', code, '--force', ...files);
  };
  await Promise.all([rotate('node-3', 'EF'), rotate('node-4', 'GH')]);
  const epoch = async (): Promise<number> => Number((await client.status()).block_epoch);
  const rotated = await epoch();
  while ((await epoch()) < rotated + 3) await sleep(200);
}

test("the node's proofs verify against the genesis file", TIMEOUT, async () => {
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: false };
  const terms = { asset: 'DEM', expires: await inAnHour(), remittance: '', ...flags };
  const hold = { payer: ALICE, payee: BOB, reference: 'order-1' };
  const action = { type: 'Reserve', amount: 100n, terms } as const;
  const reserved = await apply([{ type: 'Hold', hold, action }], [await key('alice')]);
  const statuses = await overspend();
  const idOf = (state: string): string => statuses.find((status) => status.state === state)?.id ?? 'none';
  await rotateVoteKeys();
  await cli('checkpoint', path('checkpoint.json'), `--genesis=${path('genesis.json')}`);
  const proofs = {
    balance: await cli('proof', 'balance', ALICE, 'DEM'),
    'no-balance': await cli('proof', 'balance', ALICE, 'ART'),
    receipt: await cli('proof', 'receipt', idOf('applied')),
    'receipt-refused': await cli('proof', 'receipt', idOf('refused')),
    'receipt-events': await cli('proof', 'receipt', reserved),
  };
  const genesis = sdk.readTrustAnchor(read('genesis.json'));
  for (const text of Object.values(proofs)) assert.equal(sdk.verifyProof(text, genesis).chain, genesis.chain);

  if (!process.env['SYNDIC_RECORD']) return;
  const files = { ...proofs, genesis: read('genesis.json'), checkpoint: read('checkpoint.json') };
  for (const [name, text] of Object.entries(files)) writeFileSync(sdkPath(`tests/fixtures/${name}.json`), text);
});
