import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { utf8 } from '../src/bytes.js';
import * as sdk from '../src/index.js';
import { messageFor } from '../src/keys/scheme.js';
import { ALICE, NODE_TIME } from './scripted-node.js';

const NODE = 'http://node.test';

test('the signature of a POST covers its path and its body', async () => {
  const sent: { url: string; body: string; header: string }[] = [];
  const fetch: sdk.Fetch = (url, { body, headers }) => {
    if (typeof body === 'string') sent.push({ url, body, header: new Headers(headers).get('Authorization') ?? '' });
    return Promise.resolve(Response.json({ node_time: String(NODE_TIME), public_url: NODE }));
  };
  const signer = await sdk.generateSigner();
  const client = new sdk.Client({ nodes: [NODE], fetch }).readAs(ALICE, signer);
  const record = { account: ALICE, till: signer.publicKey, kind: 'sale', id: '1', version: 1, time: '1', body: '' };
  await client.post('/v1/till-records', record);
  await client.postTo('/v1/bank/cases/{case}', { path: { case: 'a:1' } }, { text: '已付款' });
  await client.post('/v1/reviews', { instructions: [{ kind: 'account-close', account: ALICE }] });
  await client.post('/v1/locations/query', { asset: 'DEM', payees: [] });

  const paths = sent.map(({ url }) => new URL(url).pathname);
  assert.deepEqual(paths, ['/v1/till-records', '/v1/bank/cases/a%3A1', '/v1/reviews', '/v1/locations/query']);
  for (const { url, body, header } of sent) {
    assert.equal(new URL(url).search, `?sha256=${createHash('sha256').update(body).digest('hex')}`);
    const [, time, nonce, signature] = /time=(\d+),nonce=(\w+),.*signature=ed25519:(\w+)/.exec(header) ?? [];
    const text = utf8(['GET', url, ALICE, time, nonce].join('\n'));
    assert.equal(signature, sdk.toHex(await signer.sign(messageFor(undefined, 'syndic 2026 signed read v1', text))));
  }
});
