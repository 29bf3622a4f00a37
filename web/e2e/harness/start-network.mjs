// Founds and starts the smallest network, of four validators. The first node has every kind of listener, and the
// second a brand, and a public listener under a path prefix.
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const INSTITUTIONS = ['AB', 'CD', 'EF', 'GH'];
const START_TIMEOUT = 120_000;
const { SYNDIC_PROTOCOL } = process.env;
const GENESIS = `name = "Example consortium"
${SYNDIC_PROTOCOL ? `parameters.protocol = ${SYNDIC_PROTOCOL}` : ''}
[[assets]]
asset = "EUR"
issuer = "AB"
kind = "currency"
decimals = 2
name = "Euro"
`;
/** Yellow is the hardest case for contrast: neither white text on it nor text in it can be read. */
const BRAND = `brand_name = "Sunrise <Bank>"
brand_colour = "#ffd400"
brand_logo = ${JSON.stringify(join(import.meta.dirname, 'logo.png'))}
`;

async function freePorts(count) {
  const base = Number(process.env.SYNDIC_BASE_PORT);
  if (base) return Array.from({ length: count }, (_, index) => base + index);
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

async function waitUntilSynced(url, node, log) {
  for (const deadline = Date.now() + START_TIMEOUT; Date.now() < deadline && node.exitCode === null; await sleep(200)) {
    const status = await globalThis.fetch(`${url}/v1/status`).then(
      (response) => response.json(),
      () => undefined,
    );
    if (status?.is_synced) return status;
  }
  throw new Error(`the node at ${url} did not start:\n${(await readFile(log, 'utf8')).slice(-4000)}`);
}

/** Adds each node's process to `children`. Returns what tests know as `network`. */
export async function startNetwork(programs, directory, children) {
  const run = async (program, ...parameters) =>
    (await promisify(execFile)(join(programs, program), parameters, { cwd: directory })).stdout.trim();
  const addresses = (await freePorts(11)).map((port) => `127.0.0.1:${port}`);
  const [protectedApi, publicListener, prefixedListener] = addresses.slice(8);
  const publicUrls = [`https://${publicListener}`, `https://${prefixedListener}/ledger`];
  const peers = INSTITUTIONS.map((code, index) => `${code}=${addresses[index]}`);
  const configOf = (code) => join(directory, code, 'node.toml');

  const initialising = INSTITUTIONS.map(async (code, index) => {
    await mkdir(join(directory, code));
    const keyFile = join(directory, code, 'operator.key');
    await run('syndic', 'keys', 'new', '--unprotected', '--out', keyFile);
    const [operatorKey] = /ed25519:\w+/.exec(await readFile(keyFile, 'utf8'));
    const listener = [publicListener, prefixedListener][index];
    await run(
      'syndic-node',
      'init',
      '--dir',
      code,
      '--institution',
      code,
      '--name',
      `Bank ${code}`,
      '--operator-key',
      operatorKey,
      '--reveal-links',
      '65536',
      '--listen',
      addresses[index],
      '--peers',
      peers.filter((_, other) => other !== index).join(','),
      '--api',
      index === 0 ? `${addresses[4]},https://${protectedApi}` : addresses[4 + index],
      ...(listener
        ? ['--tls-host', '127.0.0.1', '--public', `https://${listener}`, '--public-url', publicUrls[index]]
        : []),
    );
    // All browsers come from one address, and would share one visitor's limit.
    if (listener) await appendFile(configOf(code), '\npublic_rate_limit = 0\n');
    const other = `${INSTITUTIONS[1 - index]}=${publicUrls[1 - index]}`;
    if (listener) await appendFile(configOf(code), `member_urls = "${other}"\n`);
    if (index === 1) await appendFile(configOf(code), BRAND);
  });
  await Promise.all(initialising);
  await writeFile(join(directory, 'genesis.toml'), GENESIS);
  const founders = INSTITUTIONS.flatMap((code) => ['--founder', `${code}/institution.json`]);
  await run('syndic', 'genesis', 'new', 'genesis.toml', '--out', 'genesis.json', ...founders);
  const genesis = await readFile(join(directory, 'genesis.json'));
  for (const code of INSTITUTIONS) await writeFile(join(directory, code, 'genesis.json'), genesis);

  const token = (name, role, scope) =>
    run('syndic-node', 'token', 'create', name, '--role', role, '--scope', scope, '--config', configOf('AB'));
  const tokens = {
    operator: await token('operator', 'operator', 'all'),
    institution: await token('institution', 'reader', 'AB'),
    otherInstitution: await token('other-institution', 'reader', 'CD'),
  };
  const starting = INSTITUTIONS.map((code, index) => {
    const log = join(directory, code, 'node.log');
    const output = openSync(log, 'a');
    const node = spawn(join(programs, 'syndic-node'), ['run', '--config', configOf(code)], {
      stdio: ['ignore', output, output],
    });
    children.push(node);
    return waitUntilSynced(`http://${addresses[4 + index]}`, node, log);
  });
  const [{ chain }] = await Promise.all(starting);
  return {
    programs,
    directory,
    chain,
    tokens,
    publicUrl: publicUrls[0],
    prefixedUrl: publicUrls[1],
    protectedUrl: `https://${protectedApi}`,
    loopbackUrl: `http://${addresses[4]}`,
    brandedUrl: `http://${addresses[5]}`,
    caFile: join(directory, 'AB/tls/ca.pem'),
    config: configOf('AB'),
    genesisFile: join(directory, 'genesis.json'),
    institution: 'AB',
    otherInstitution: 'CD',
    currency: 'EUR',
  };
}

/** The first enrolment opens the bank's cash account. Tests that enrol staff at the same time would both try to. */
export async function openCashAccount({ programs, directory, loopbackUrl, institution }) {
  const bank = await (await globalThis.fetch(`${loopbackUrl}/v1/bank`)).json();
  if (bank.cash_account) return;
  const options = { cwd: directory, env: { ...process.env, SYNDIC_NODE: loopbackUrl } };
  const run = (...parameters) => promisify(execFile)(join(programs, 'syndic'), parameters, options);
  const keyFile = join(directory, institution, 'teller.key');
  await run('keys', 'new', '--unprotected', '--out', keyFile);
  const [key] = /ed25519:\w+/.exec(await readFile(keyFile, 'utf8'));
  await run('staff', 'add', institution, key, '--label', 'Teller', '--key', join(institution, 'operator.key'));
}
