import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import * as sdk from '../../src/index.js';
import { readText } from '../support.js';
import { run } from './programs.js';

const CASES = 60;

/** A genesis with 5 to 10 candidates, whose stakes and approvals depend on `index`. */
async function genesisOf(index: number): Promise<sdk.Api['GenesisFile']> {
  let draws = 0;
  const randomBytes = (): Uint8Array => sdk.hash(`case ${index}, draw ${draws++}`, new Uint8Array());
  const below = (limit: bigint): bigint => BigInt(`0x${sdk.toHex(randomBytes())}`) % limit;
  const key = async (): Promise<string> => (await sdk.signerFromSeed(randomBytes())).publicKey;

  const genesis = JSON.parse(readText('tests/fixtures/genesis.json')) as sdk.Api['GenesisFile'];
  const [template] = genesis.institutions;
  assert.ok(template?.candidate);
  const codes = 'AA BB CC DD EE FF GG HH II JJ'.split(' ').slice(0, 5 + Number(below(6n)));
  const stakeLimit = [3n, 1000n, 2n ** 60n][index % 3] ?? 0n;
  genesis.institutions = [];
  for (const code of codes) {
    const candidate = { ...template.candidate, vote_key: await key(), reveal_anchor: sdk.toHex(randomBytes()) };
    const approvals = codes.filter((other) => other === code || below(3n) === 0n);
    const stake = String(1n + below(stakeLimit) / (1n + below(2n) * 50n));
    genesis.institutions.push({ ...template, code, node_key: await key(), candidate, stake, approvals });
  }
  genesis.parameters.election = index % 2 === 0 ? 'top' : 'proportional';
  genesis.parameters.protocol = index % 4 < 2 ? 2 : 3;
  genesis.parameters.validators_max = 4 + Number(below(6n));
  genesis.assets = [
    { asset: 'EUR', issuer: 'AA', kind: 'currency', decimals: 2, name: '欧元', can_freeze: index % 2 === 0 },
  ];
  const holdings = [{ asset: 'EUR', amount: String(1n + below(2n ** 63n)) }];
  genesis.accounts = [
    { account: sdk.accountId('AA', below(10n ** 20n)), keys: template.operator, label: 'Shop', holdings },
  ];
  return genesis;
}

test('a genesis file has the chain id and the validator weights that the CLI computes', async (context) => {
  const directory = mkdtempSync(join(tmpdir(), 'syndic-sdk-'));
  context.after(() => {
    rmSync(directory, { recursive: true });
  });
  const file = join(directory, 'genesis.json');
  for (let index = 0; index < CASES; index++) {
    const text = JSON.stringify(await genesisOf(index));
    writeFileSync(file, text);
    const shown = await run('syndic', 'genesis', 'show', file);
    const expected = Array.from(shown.matchAll(/^ (\w\w) +Bank AB +\d+ +([1-9]\d*) /gm), (row) => row.slice(1));
    if (expected.length === 0) {
      assert.throws(() => sdk.readTrustAnchor(text), /too few validators/, shown);
      continue;
    }
    const { chain, validators } = sdk.readTrustAnchor(text);
    assert.ok(shown.includes(`chain ${chain}`), shown);
    assert.deepEqual(
      validators.map(({ institution, weight }) => [institution, String(weight)]),
      expected,
      shown,
    );
  }
});
