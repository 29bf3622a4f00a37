import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as sdk from '../src/index.js';

/** The example of `approvals-submit` in the OpenAPI description. */
const ENCODED = '010a024142fbe903024344fbd2070345555200fc90d0030000000000';

test('the instructions of an approval request are read and written as the node does', () => {
  const instructions = sdk.approvalInstructions({ instructions: sdk.fromHex(ENCODED) });
  const [payment] = instructions;
  assert.ok(payment?.type === 'Transfer');
  assert.deepEqual([payment.asset, payment.amount], ['EUR', { type: 'Exact', value: 250_000n }]);
  const terms = sdk.approvalTerms({ owner: payment.from, reference: '2026-11', instructions, expires: 1n });
  assert.equal(sdk.toHex(terms.instructions), ENCODED);
});

test('damaged instructions of an approval request are an error, not a shorter list', () => {
  for (const damaged of [`02${ENCODED.slice(2)}`, `${ENCODED}00`]) {
    assert.throws(() => sdk.approvalInstructions({ instructions: sdk.fromHex(damaged) }), sdk.InputError);
  }
});
