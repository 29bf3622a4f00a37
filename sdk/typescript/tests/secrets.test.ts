import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import * as sdk from '../src/index.js';
import { ALICE } from './scripted-node.js';

const token = 'hunter2';
const nodes = ['http://node.test'];

/** All that a logger could print. */
const logged = (value: unknown): string =>
  inspect(value, { showHidden: true, depth: null }) +
  JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? String(each) : each)) +
  String(value);

test('logging a client or its stream does not print the token', async () => {
  const client = new sdk.TaskClient({ nodes, token });
  const reader = client.readAs(ALICE, await sdk.generateSigner());
  for (const value of [client, reader, client.currentOnly(), client.events()]) {
    assert.match(logged(value), /node\.test/);
    assert.doesNotMatch(logged(value), /hunter2/);
  }
});

test('logging a signer does not print its secret', async () => {
  for (const scheme of ['ed25519', 'p256', 'sm2'] as const) {
    const signer = await sdk.signerFromSecret(scheme, new Uint8Array(scheme === 'ed25519' ? 32 : 64).fill(171));
    assert.doesNotMatch(logged(signer), /\b171\b|abababab/);
  }
});

test('errors repeat neither a malformed token nor the password of a malformed URL', async () => {
  const fetch: sdk.Fetch = (_, { headers }) => Promise.resolve().then(() => Response.json([...new Headers(headers)]));
  const isDiscreet = (error: unknown): boolean => !logged(error).includes(token);
  await assert.rejects(new sdk.Client({ nodes, fetch, timeout: 1, token: `${token}\nmore` }).status(), isDiscreet);
  assert.throws(() => new sdk.Client({ nodes: [`https://user:${token}@node.test:port`] }), isDiscreet);
});
