import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import * as sdk from '../src/index.js';

// RFC 8032, section 7.1, test 1.
const SEED = sdk.fromHex('9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60');
const PUBLIC_KEY = 'ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a';
const SIGNATURE =
  'e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e06522490155' +
  '5fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b';

async function checkSigner(): Promise<void> {
  const signer = await sdk.signerFromSeed(SEED);
  assert.equal(signer.publicKey, PUBLIC_KEY);
  assert.equal(sdk.toHex(await signer.sign(new Uint8Array())), SIGNATURE);
  assert.deepEqual(signer.seed, SEED);
  assert.doesNotMatch(inspect(signer) + JSON.stringify(signer), /seed/);
}

test('a signer uses WebCrypto', async ({ mock }) => {
  const sign = mock.method(crypto.subtle, 'sign');
  await checkSigner();
  assert.equal(sign.mock.callCount(), 1);
});

test('a signer works if WebCrypto lacks Ed25519', async ({ mock }) => {
  mock.method(crypto.subtle, 'importKey', () => Promise.reject(new Error('not supported')));
  await checkSigner();
});

test('a signer works without crypto.subtle', async ({ mock }) => {
  mock.getter(Object.getPrototypeOf(crypto) as Crypto, 'subtle', () => undefined);
  assert.equal(crypto.subtle, undefined);
  await checkSigner();
});

test('a key file is read back, and damage is noticed', async () => {
  const text = sdk.formatKeyFile(await sdk.signerFromSeed(SEED));
  assert.equal((await sdk.readKeyFile(`\ufeff${text.replace(/\n/g, '\r\n')}`)).publicKey, PUBLIC_KEY);
  for (const damaged of ['', text.replace('9d61', '9d62'), text.slice(0, -3)]) {
    await assert.rejects(sdk.readKeyFile(damaged), { code: 'key-file' });
  }
  await assert.rejects(sdk.readKeyFile(text.replace('none', 'passphrase')), { code: 'key-file-protected' });
});

test('the order of the signers does not change a transaction', async () => {
  const [one, other] = [await sdk.signerFromSeed(SEED), await sdk.generateSigner()];
  const instructions: sdk.Instruction[] = [{ type: 'GiftReturn', gift: PUBLIC_KEY }];
  const draft = { chain: '00'.repeat(32), validUntil: 1, reference: new Uint8Array(16), instructions };
  const signed = await sdk.signTransaction(draft, [one, other, one]);
  assert.deepEqual(await sdk.signTransaction(draft, [other, one]), signed);
  assert.deepEqual(sdk.decodeTransaction(signed).signers, [one.publicKey, other.publicKey].sort());
  await assert.rejects(sdk.signTransaction(draft, []), { code: 'encoding' });
  await assert.rejects(sdk.signTransaction({ ...draft, instructions: [] }, [one]), { code: 'encoding' });
});
