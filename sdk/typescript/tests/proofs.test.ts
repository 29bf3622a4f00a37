/** The files in fixtures/ are from a real network. `SYNDIC_RECORD=1 ./check integration` records them again. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tuple } from '../src/codec.js';
import { digestOf } from '../src/identifiers.js';
import * as sdk from '../src/index.js';
import { followStep, trustAnchorOf } from '../src/proofs/validators.js';
import { digest, ed25519Text } from '../src/well-known.js';
import { readText } from './support.js';

const { codecs, decode, encode, fromHex, toHex, verifyProof } = sdk;
const fixture = (name: string): string => readText(`tests/fixtures/${name}.json`);
const documentOf = (name: string): sdk.Api['ProofDocument'] => JSON.parse(fixture(name)) as sdk.Api['ProofDocument'];
const proofOf = (name: string): sdk.Proof => decode(codecs.Proof, fromHex(documentOf(name).proof));
const genesis = sdk.readTrustAnchor(fixture('genesis'));
const checkpoint = sdk.readTrustAnchor(fixture('checkpoint'));

/** Asserts that a changed proof is refused with this code. */
function refusesChange(name: string, code: sdk.ProofErrorCode, change: (proof: sdk.Proof) => void): void {
  const proof = proofOf(name);
  change(proof);
  assert.throws(() => verifyProof({ ...documentOf(name), proof: toHex(encode(codecs.Proof, proof)) }, genesis), {
    code,
  });
}

test('a balance is proven across epochs, and so is the lack of one', () => {
  const fact = verifyProof(fixture('balance'), genesis);
  assert.ok(fact.subject === 'balance' && fact.epoch > 0n && fact.attestedBy.length >= 3);
  assert.deepEqual([fact.account, fact.asset, fact.held], ['AB11-1001', 'DEM', 107n]); // A hold and a bid.
  const absent = verifyProof(fixture('no-balance'), genesis);
  assert.ok(absent.subject === 'balance' && absent.available === 0n);
});

test('receipts of both formats are proven', () => {
  const cases = {
    receipt: ['applied', []],
    'receipt-refused': ['refused', ['refusal']],
    'receipt-events': ['applied', ['events']],
  };
  for (const [name, expected] of Object.entries(cases)) {
    const fact = verifyProof(fixture(name), genesis);
    assert.ok(fact.subject === 'receipt');
    assert.deepEqual([fact.state, fact.uncheckedFields], expected);
  }
  assert.equal(documentOf('receipt-events').format, 'syndic proof 2');
});

test('a checkpoint replaces the genesis, and cannot be changed', () => {
  assert.ok(checkpoint.epoch > 0n);
  assert.equal(sdk.formatCheckpoint(checkpoint), fixture('checkpoint'));
  assert.equal(verifyProof(fixture('balance'), checkpoint).subject, 'balance');
  assert.throws(() => sdk.readTrustAnchor(fixture('checkpoint').replace('"weight": "1"', '"weight": "2"')), {
    code: 'changed',
  });
});

test('spacing, field order and the encoding of the file do not matter', () => {
  const text = `\ufeff${JSON.stringify(Object.fromEntries(Object.entries(documentOf('balance')).reverse()))}\r\n`;
  for (const file of [text, Buffer.from(text), Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16()]) {
    assert.equal(verifyProof(file, genesis).subject, 'balance');
  }
});

test('a changed, missing, added or repeated field is refused', () => {
  const changed = { code: 'changed' };
  const balance = documentOf('balance');
  for (const name of Object.keys(balance).filter((each) => each !== 'proof')) {
    assert.throws(
      () => verifyProof({ ...balance, [name]: name === 'height' ? '0' : undefined }, checkpoint),
      changed,
      name,
    );
  }
  assert.throws(() => verifyProof(JSON.stringify({ ...balance, note: 'paid' }), checkpoint), changed);
  assert.throws(() => verifyProof(fixture('balance').replace('{', '{"available": "1",'), checkpoint), changed);
  assert.throws(() => verifyProof(fixture('receipt').replace('"credit"', '"debit"'), genesis), changed);
  assert.throws(() => verifyProof(fixture('receipt-refused').replace('"refused"', '"applied"'), genesis), changed);
});

test('changed statements are refused', () => {
  refusesChange('balance', 'path', ({ statement }) => {
    assert.ok(statement.type === 'State');
    statement.value = encode(codecs.StateValue, { type: 'Holding', available: 10n ** 9n, held: 0n });
  });
  refusesChange('balance', 'path', ({ statement }) => Object.assign(statement, { value: undefined }));
  refusesChange('balance', 'path', ({ statement }) => Object.assign(statement, { value: undefined, bucket: [] }));
  refusesChange('receipt', 'path', ({ statement }) => Object.assign(statement, { transaction: '00'.repeat(32) }));
  refusesChange('receipt-refused', 'path', ({ statement }) => {
    assert.ok(statement.type === 'Receipt');
    statement.receipt.outcome = { type: 'Applied', postings: [] };
  });
  refusesChange('receipt', 'path', ({ statement }) => {
    assert.ok(statement.type === 'Receipt' && statement.path.count > 2);
    statement.path.position = (statement.path.position + 1) % statement.path.count;
  });
});

test('changed attestations and missing signatures are refused', () => {
  refusesChange('balance', 'signatures', ({ attested }) => attested.attestation.height++);
  refusesChange('balance', 'signatures', (proof) => (proof.steps = []));
  refusesChange('balance', 'signatures', ({ attested: { signatures } }) => {
    signatures.signatures = signatures.signatures.slice(0, 2);
    const [first = 0, second = 0] = documentOf('balance').attested_by;
    signatures.signers = [(1 << first) | (1 << second)];
  });
  refusesChange('balance', 'signatures', ({ attested: { signatures } }) => {
    signatures.signatures = [...signatures.signatures].reverse();
  });
});

test('validators cannot appoint themselves', async () => {
  const [step] = proofOf('balance').steps;
  assert.ok(step);
  const forgers = await Promise.all(genesis.validators.map(() => sdk.generateSigner()));
  const validators = genesis.validators.map((each, index) => ({ ...each, voteKey: forgers[index]?.publicKey ?? '' }));
  const forged = trustAnchorOf({ chain: genesis.chain, epoch: 9n, validators });
  const attestation = { ...step.proof.attestation, epoch: 9n };
  const message = digestOf('syndic 2026 attestation v1', tuple(digest, codecs.Attestation), [
    forged.fingerprint,
    attestation,
  ]);
  const signatures = await Promise.all(forgers.map(async (each) => ed25519Text(await each.sign(fromHex(message)))));
  const proof = { attestation, signatures: { signers: [0b1111], signatures } };
  assert.throws(() => followStep({ validators: forged, besides: message, proof }, genesis), { message: /have 0 of 4/ });
});

test('a step to the next epoch must name exactly its validators', () => {
  const { steps } = proofOf('balance');
  const index = steps.findIndex((each) => each.proof.attestation.epoch < each.validators.epoch);
  const step = steps[index];
  assert.ok(step, 'the fixture has only steps that skip epochs');
  const trusted = steps.slice(0, index).reduce((set, each) => followStep(each, set), genesis);
  assert.equal(followStep(step, trusted).epoch, trusted.epoch + 1n);
  const validators = { ...step.validators, validators: step.validators.validators.slice(1) };
  assert.throws(() => followStep({ ...step, validators }, trusted), { message: /named other validators/ });
});

test('another chain and files of other kinds are refused', () => {
  const other = sdk.readTrustAnchor(fixture('genesis').replace('Test network', 'Other network'));
  assert.throws(() => verifyProof(fixture('balance'), other), { code: 'chain' });
  for (const text of ['', 'null', '{"proof": "zz"}', '{"proof": "01"}', '{"format": "syndic genesis 1"}']) {
    assert.throws(() => verifyProof(text, genesis), { name: 'ProofError', code: 'format' });
    assert.throws(() => sdk.readTrustAnchor(text), { name: 'ProofError', code: 'format' });
  }
});

test('a proof that is older than the checkpoint is undecided, and a changed one is not', () => {
  assert.throws(() => verifyProof(fixture('receipt'), checkpoint), { code: 'signatures', isUndecided: true });
  assert.throws(() => verifyProof(fixture('receipt').replace('"credit"', '"debit"'), genesis), { isUndecided: false });
});
