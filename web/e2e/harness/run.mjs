// Runs the browser tests against one network: `node run.mjs SCRATCH [FILE...]`, in the directory `web`.
import { build } from 'esbuild';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { openCashAccount, startNetwork } from './start-network.mjs';

const [scratch, ...chosen] = process.argv.slice(2);
const programs = resolve(process.env.SYNDIC_BIN ?? '../target/debug');
if (!existsSync(join(programs, 'syndic-node'))) {
  console.error(`${programs} has no syndic-node: set SYNDIC_BIN to the directory of the programs`);
  process.exit(2);
}

const children = [];
const directory = await mkdtemp(join(tmpdir(), 'syndic-pages-'));

async function cleanUp() {
  const running = children.filter((child) => child.exitCode === null && child.signalCode === null);
  const exits = running.map((child) => once(child, 'exit'));
  // The test runner closes its browsers. The nodes have nothing worth a clean stop.
  for (const child of running) child.kill(child.spawnfile === process.execPath ? 'SIGTERM' : 'SIGKILL');
  await Promise.all(exits);
  // The network of consortium.ts outlives a test that is interrupted.
  const consortium = join(directory, 'consortium');
  if (existsSync(consortium)) spawnSync(join(programs, 'syndic'), ['testnet', 'down', `--dir=${consortium}`]);
  await rm(directory, { recursive: true, force: true, maxRetries: 3 });
}

async function runNode(parameters, environment = {}) {
  const child = spawn(process.execPath, parameters, { stdio: 'inherit', env: { ...process.env, ...environment } });
  children.push(child);
  const [code] = await once(child, 'exit');
  return code ?? 1;
}

/** The network's directory is removed, so its logs cannot be read afterwards. */
async function printNodeWarnings() {
  for (const log of (await readdir(directory)).map((name) => join(directory, name, 'node.log')).filter(existsSync)) {
    const lines = (await readFile(log, 'utf8')).split('\n').filter((line) => /\b(warn|error|panicked)\b/i.test(line));
    if (lines.length > 0) console.error(`The last warnings in ${log}:\n${lines.slice(-10).join('\n')}`);
  }
}

/** Each test file is bundled first, because Node.js cannot resolve the SDK's imports to TypeScript files. */
async function bundleTests() {
  const all = (await readdir('e2e')).filter((name) => name.endsWith('.test.ts'));
  const names = chosen.length > 0 ? chosen.map((file) => basename(file)) : all;
  await build({
    entryPoints: names.map((name) => join('e2e', name)),
    outdir: scratch,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    sourcemap: 'inline',
    logLevel: 'warning',
  });
  return names.map((name) => join(scratch, name.replace(/\.ts$/, '.js')));
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
  process.once(signal, () => void cleanUp().finally(() => process.exit(130)));
}
try {
  const files = await bundleTests();
  // A page that does not build fails only the tests that open it.
  if (process.env.SYNDIC_PAGES) await runNode(['build.mjs', '--out', process.env.SYNDIC_PAGES]);
  const network = await startNetwork(programs, directory, children);
  const filter = process.env.SYNDIC_TEST ? [`--test-name-pattern=${process.env.SYNDIC_TEST}`] : [];
  // Tests import modules of the pages, which must find neither the user's language nor a `localStorage` in Node.js.
  const globals = ['--no-experimental-global-navigator', '--no-experimental-webstorage'];
  // Tests wait for blocks and for the pages' refreshes, so two files at a time leave two cores idle for a third of the run.
  const options = ['--enable-source-maps', '--test', '--test-reporter=spec', '--test-concurrency=3', ...filter];
  const runTests = async (some) => {
    const code = await runNode([...globals, ...options, ...some], { SYNDIC_NETWORK: JSON.stringify(network) });
    if (code !== 0) process.exitCode = code;
  };
  // The story starts from the empty network, so it runs first, beside a file whose tests have their own nodes.
  const first = files.filter((file) => ['story.test.js', 'market-story.test.js'].includes(basename(file)));
  const others = files.filter((file) => !first.includes(file));
  if (first.length > 0) await runTests(first);
  if (others.length > 0) {
    await openCashAccount(network);
    await runTests(others);
  }
  if (process.exitCode) await printNodeWarnings();
} finally {
  await cleanUp();
}
