/** The vector of docs/reference/ledger/direct-payments.md. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { toHex } from '../src/bytes.js';
import { encode } from '../src/codec.js';
import * as codecs from '../src/generated/codecs.js';
import { sealWords } from '../src/interbank/sealing.js';

const sealed = (words: string) =>
  sealWords('07'.repeat(32), 'AB11-1001', words, ['09'.padEnd(64, '0')], new Uint8Array(32).fill(3));

test('sealed words have the bytes that a gateway opens', () => {
  assert.equal(
    toHex(encode(codecs.Instruction, sealed('rent for März'))).slice(-32),
    'cdcdb5bf4c6884a2cdc1bf50970dc56e',
  );
  assert.throws(() => sealed('ä'.repeat(71)));
});
