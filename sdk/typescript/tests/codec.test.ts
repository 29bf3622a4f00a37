import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ed25519 } from '@noble/curves/ed25519.js';
import * as rules from '../src/codec.js';
import * as sdk from '../src/index.js';
import { ed25519Bytes } from '../src/well-known.js';
import { readText } from './support.js';

type Vectors = { type: keyof typeof sdk.codecs; bytes: string }[];

const { codecs, decode, encode, fromHex, toHex } = sdk;
const { vectors, invalid } = JSON.parse(readText('../vectors.json')) as { vectors: Vectors; invalid: Vectors };
const INVALID = { name: 'InputError', code: 'encoding' };

function documented(name: string): string {
  const bytes = new RegExp(`^\\| ${name} \\| \`(\\w+)\``, 'm').exec(
    readText('../../docs/reference/wire-format.md'),
  )?.[1];
  assert.ok(bytes, `the wire format has no vector for ${name}`);
  return bytes;
}

const roundTrip = (codec: sdk.Codec<unknown>, hex: string): string => toHex(encode(codec, decode(codec, fromHex(hex))));

test('every vector decodes, and encodes to the same bytes', () => {
  assert.ok(vectors.length > 100);
  for (const { type, bytes } of vectors) assert.equal(roundTrip(codecs[type], bytes), bytes, type);
});

test('every invalid vector is refused', () => {
  assert.ok(invalid.length > 10);
  for (const { type, bytes } of invalid)
    assert.throws(() => decode<unknown>(codecs[type], fromHex(bytes)), INVALID, bytes);
});

test('a changed byte is refused, or gives a value with exactly that encoding', () => {
  const bytes = fromHex(documented('transaction'));
  for (const index of bytes.keys()) {
    for (const replacement of [0, 1, 0x7f, 251, 255]) {
      const changed = toHex(bytes.map((byte, place) => (place === index ? replacement : byte)));
      let value;
      try {
        value = decode(codecs.SignedTransaction, fromHex(changed));
      } catch (error) {
        assert.ok(error instanceof sdk.InputError);
        continue;
      }
      assert.equal(toHex(encode(codecs.SignedTransaction, value)), changed);
    }
    assert.throws(() => decode(codecs.SignedTransaction, bytes.subarray(0, index)), INVALID);
  }
});

test('the documented transaction has its fields, id and signatures', () => {
  const { content, signatures } = decode(codecs.SignedTransaction, fromHex(documented('transaction')));
  const payment = sdk.transfer({
    from: sdk.accountId('YZ', 1n),
    to: sdk.accountId('YZ', 2n),
    asset: 'CZK',
    amount: 245_200n,
    order: { run: '2026-11', id: '29401' },
    endToEndId: 'E2E-29401',
    remittance: 'SIPO',
  });
  assert.deepEqual(content.instructions, [payment]);
  assert.equal(content.chain, documented('chain id'));
  const id = sdk.transactionId(content);
  assert.equal(id, documented('transaction id'));
  assert.equal(signatures.length, 2);
  signatures.forEach((signature, index) => {
    assert.ok(ed25519.verify(ed25519Bytes(signature), fromHex(id), ed25519Bytes(content.signers[index] ?? '')));
  });
});

test('the other documented values decode', () => {
  const types = {
    'attestation certificate': codecs.AttestationCertificate,
    block: codecs.Block,
    'receipt applied': codecs.Receipt,
    'receipt refused': codecs.Receipt,
    'state key of a holding': codecs.StateKey,
    'transaction of two instructions': codecs.SignedTransaction,
  };
  for (const [name, codec] of Object.entries(types)) assert.equal(roundTrip(codec, documented(name)), documented(name));
  const holding = decode(codecs.StateValue, fromHex(documented('state value of a holding')));
  assert.deepEqual(holding, { type: 'Holding', available: 1_000_000n, held: 0n });
});

test('integers have only their shortest form', () => {
  const forms = { fa: 250n, fbfb00: 251n, fbffff: 65_535n, fc00000100: 65_536n, fdffffffffffffffff: 2n ** 64n - 1n };
  for (const [hex, value] of Object.entries(forms)) {
    assert.equal(toHex(encode(rules.u64, value)), hex);
    assert.equal(decode(rules.u64, fromHex(hex)), value);
  }
  for (const hex of ['fbfa00', 'fcffff0000', `fe${'00'.repeat(8)}01${'00'.repeat(7)}`, `ff${'01'.repeat(32)}`]) {
    assert.throws(() => decode(rules.u64, fromHex(hex)), INVALID, hex);
  }
  assert.deepEqual(
    [0, -1, 1, -60].map((value) => toHex(encode(rules.i16, value))),
    ['00', '01', '02', '77'],
  );
});

test('a text keeps a leading byte order mark, and counts characters rather than UTF-16 units', () => {
  for (const text of ['\ufeffa', '🧧'.repeat(140)]) {
    assert.equal(decode(rules.text(560), encode(rules.text(560), text)), text);
  }
});

test('a value outside the wire format is refused with the name of its field', () => {
  const faults = [
    { amount: -1n },
    { amount: 2n ** 64n },
    { amount: 12.5 },
    { asset: 'dem' },
    { remittance: 'a\nb' },
    { remittance: '\ud800' },
    { remittance: 'a'.repeat(141) },
    { endToEndId: '券'.repeat(13) },
  ];
  for (const fault of faults) {
    const payment = { from: 'AB11-1001', to: 'CD23-2002', asset: 'DEM', amount: 1n, ...(fault as object) };
    const message = new RegExp(`^${Object.keys(fault).join()}: `);
    assert.throws(() => encode(codecs.Instruction, sdk.transfer(payment)), { ...INVALID, message });
  }
  assert.throws(() => encode(codecs.Instruction, { type: 'constructor' } as unknown as sdk.Instruction), INVALID);
});
