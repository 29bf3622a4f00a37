/** The package as applications install it. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { TestNetwork } from '../../src/testing.js';
import { sdkPath } from '../support.js';
import { programPath } from './programs.js';

const TIMEOUT = { timeout: 300_000 };
const project = mkdtempSync(join(tmpdir(), 'syndic-application-'));
const program = programPath('syndic-node');

async function run(file: string, ...parameters: string[]): Promise<string> {
  const env = { ...process.env, SYNDIC_DEV_PROGRAM: program };
  return (await promisify(execFile)(file, parameters, { cwd: project, env })).stdout;
}

before(async () => {
  await run(sdkPath('check'), 'package', project);
  const packages = [...readdirSync(project).map((name) => `./${name}`), 'jest@30.5.2'];
  writeFileSync(join(project, 'package.json'), '{ "private": true }');
  await run('npm', 'install', '--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', ...packages);
  await run('cp', '-r', 'node_modules/@syndic/sdk/examples/.', '.');
});

after(() => {
  rmSync(project, { recursive: true });
});

test('the example test passes under Jest without any configuration', TIMEOUT, async () => {
  await run('node_modules/.bin/jest', '--runInBand');
});

test('require and import give the same classes in Node.js', TIMEOUT, async () => {
  const script = "import('@syndic/sdk').then(({ Client }) => console.log(Client === require('@syndic/sdk').Client))";
  assert.equal(await run('node', '--eval', script), 'true\n');
});

test('the recipes do everything once', TIMEOUT, async (context) => {
  const network = await TestNetwork.start({ program });
  context.after(() => network.close());
  const recipes = (): Promise<string> => run('node', 'recipes.mjs', network.url, join(network.directory, 'keys'));
  const first = await recipes();
  assert.equal(first.match(/ done$/gm)?.length, 22, first);
  assert.match(first, /^getMandate revoked$[^]*\/checkout#pay=[^]*^requestOutcome cancelled$/m);
  assert.match(first, /^followAccount 12\.50$/m);
  assert.equal(await recipes(), first.replace(/ done$/gm, ' already_done'));
});
