// A test network whose banks AB and CD have private ledgers with gateways. EF keeps its customers on the shared ledger.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { appendFile, readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as sdk from '@syndic/sdk';
import type { Holder } from './fixtures.ts';
import { network } from './network.ts';

const PORTS = 300;
const directory = join(network.directory, 'consortium');

const syndic = async (...parameters: string[]): Promise<string> =>
  (await promisify(execFile)(join(network.programs, 'syndic'), parameters)).stdout;

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  return once(server, 'listening').then(
    () => once(server.close(), 'close').then(() => true),
    () => false,
  );
}

/** Below the ports that the kernel hands out. */
async function basePort(): Promise<number> {
  if (process.env.SYNDIC_BASE_PORT) return Number(process.env.SYNDIC_BASE_PORT) + 100;
  for (;;) {
    const base = randomInt(10_000, 32_000);
    if ((await Promise.all(Array.from({ length: PORTS }, (_, index) => isFree(base + index)))).every(Boolean))
      return base;
  }
}

/** One ledger, as the operator of one bank uses it. `home` has its keys. */
async function bankAt(bank: string, home: string, port: number, url: string) {
  const node = `http://127.0.0.1:${port}`;
  const api = new sdk.Client({ nodes: [node], timeout: 60_000 });
  const operatorOf = async (code: string) => sdk.readKeyFile(await readFile(join(home, 'keys', `${code}.key`), 'utf8'));
  const [operator, issuer] = await Promise.all([operatorOf(bank), operatorOf(home === directory ? 'AB' : bank)]);
  async function send(instructions: sdk.Instruction[], ...signers: sdk.Signer[]): Promise<string> {
    const outcome = await api.send(instructions, signers);
    assert.ok(outcome.state === 'applied', JSON.stringify(outcome));
    return sdk.paymentId(outcome.status.id, 0);
  }
  /** It has 200.00 DEM. */
  async function open(number: bigint, label: string): Promise<Holder> {
    const [account, signer] = [sdk.accountId(bank, number), await sdk.generateSigner()];
    const keyFile = join(directory, `${account}.key`);
    await writeFile(keyFile, sdk.formatKeyFile(signer), { mode: 0o600 });
    if (home !== directory)
      await appendFile(join(home, 'customers.csv'), `${account},${label},Main Street,1,10115,Berlin,DE\n`);
    const opening = { type: 'AccountOpen', account, keys: sdk.singleKey(signer.publicKey), label } as const;
    await send([opening, { type: 'AssetMint', asset: 'DEM', to: account, amount: 20_000n }], operator, issuer);
    return { account, label, seed: signer.seed, signer, keyFile };
  }
  return {
    bank,
    url,
    node,
    api,
    operator,
    send,
    open,
    cli: (...parameters: string[]) => syndic('--node', node, ...parameters),
  };
}

export type Bank = Awaited<ReturnType<typeof bankAt>>;

export async function startConsortium() {
  const base = await basePort();
  await syndic('testnet', 'up', `--dir=${directory}`, '--private=AB,CD', `--base-port=${base}`, '--no-payment');
  // The first node is AB's. With that bank's key, it opens the lines of AB's own accounts, and still none of EF's.
  await appendFile(join(directory, 'node-1', 'node.toml'), '\nsealing_keys = "../keys/AB-sealing.key"\n');
  for (const command of ['stop', 'start']) await syndic('testnet', command, '1', `--dir=${directory}`);
  const local = (offset: number): string => `http://127.0.0.1:${base + offset}`;
  const [ab, cd, shared, sharedAb] = await Promise.all([
    bankAt('AB', join(directory, 'private-AB'), base + 120, local(124)),
    bankAt('CD', join(directory, 'private-CD'), base + 130, local(134)),
    bankAt('EF', directory, base + 100, local(24)),
    bankAt('AB', directory, base + 100, local(24)),
  ]);
  return { ab, cd, shared, sharedAb };
}

/** Fails unless a bank's private ledger agrees with the shared ledger. */
export function audit(shared: Bank, { bank, node }: Bank): Promise<string> {
  const key = join(directory, 'keys', `${bank}-sealing.key`);
  return shared.cli('interbank', 'audit', bank, '--sealing-key', key, '--private-node', node);
}

export const stopConsortium = (): Promise<string> => syndic('testnet', 'down', `--dir=${directory}`);
