/** Merkle paths through split buckets. The root is the one in the tests of types/src/proof.rs. */

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stateRoot } from '../src/proofs/merkle.js';

const root = (depth: number): string =>
  stateRoot({ key: { type: 'Chain' }, bucket: [], siblings: Array<string>(depth).fill('00'.repeat(32)) });

test('a path may be longer by whole splits', () => {
  assert.equal(root(63), '8b565d2643445795ad78992c9887a2cb9de078d64917f1c1a4d126b99885c159');
  assert.throws(() => root(19), /siblings/);
});

test('no proof shows a dated key as absent', () => {
  const key = { type: 'PaymentOrder', value: { type: 'ClaimedOn', keyDate: 1, digest: '00'.repeat(32) } } as const;
  assert.throws(() => stateRoot({ key, bucket: [], siblings: [] }), /not in the state tree/);
});
