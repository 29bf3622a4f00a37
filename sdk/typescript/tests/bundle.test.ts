import assert from 'node:assert/strict';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { sdkPath } from './support.js';

test('a browser bundle that pays is under 35 kB compressed, and has no proof code', async () => {
  const contents = "export { Client, signerFromSeed, transfer } from './src/index.ts';";
  const stdin = { contents, resolveDir: sdkPath('') };
  const { outputFiles } = await build({ stdin, bundle: true, minify: true, format: 'esm', write: false });
  const bundle = outputFiles.map((file) => file.text).join('');
  assert.ok(gzipSync(bundle).length < 35_000, `${gzipSync(bundle).length} bytes`);
  assert.doesNotMatch(bundle, /receipts root|InvariantViolated/);
});
