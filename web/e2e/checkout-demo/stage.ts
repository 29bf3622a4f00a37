// The processes of the demonstration: the example shop, its bridge, and commands on the test network.
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { openSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { accountId, type Api, readKeyFile } from '@syndic/sdk';
import { type DevNode, endProcess } from '../harness/dev-node.ts';
import { eventually } from '../harness/screen.ts';

export const PROGRAMS = process.env.SYNDIC_BIN ?? '';
export const SHOP = accountId('AB', 3003n);
export const FEE_ACCOUNT = accountId('AB', 8000n);
export const AS_OPERATOR = '--key network/keys/AB.key';
const AS_OWNER = '--key network/keys/shop.key';
const PYTHON = join(process.env.SYNDIC_PYTHON_BIN ?? '', 'python');
const BRIDGE = join(PROGRAMS, 'syndic-bridge');

export const transactionOf = ({ payment }: { payment: string }): string => payment.slice(0, 64);

/** Its files are in the working directory. */
export class Stage {
  readonly shopUrl: string;
  kills = 0;
  private readonly env: NodeJS.ProcessEnv;
  private shop?: ChildProcess;
  private bridge?: ChildProcess;

  constructor(
    readonly node: DevNode,
    private readonly shopFile: string,
    private readonly shopPort: number,
  ) {
    this.shopUrl = `http://127.0.0.1:${shopPort}`;
    this.env = {
      // The user's settings for another network or shop must not apply.
      ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(SYNDIC|SHOP)_/.test(name))),
      SYNDIC_NODE: node.url,
      SHOP_ACCOUNT: SHOP,
      SHOP_URL: this.shopUrl,
      SHOP_KEY: 'refund.key',
      SHOP_SUBSCRIPTION_KEY: 'collect.key',
      SHOP_COOKIE_SECRET: randomUUID(),
      SHOP_WEBHOOK_SECRET_FILE: 'webhook.secret',
    };
  }

  async setUp(tariff: string): Promise<void> {
    await this.syndic(`shop grant ${SHOP} --asset-prefix TEA ${AS_OPERATOR} --name`, 'Leaf & Kettle');
    for (const permission of ['refund', 'collect']) {
      await this.syndic(`keys new --unprotected --out ${permission}.key`);
      const grant = `restricted-key grant ${SHOP} ${permission}.key --allow read,request,${permission}`;
      await this.syndic(`${grant} ${AS_OWNER} --daily-limit`, '500 DEM');
    }
    const { publicKey } = await readKeyFile(await readFile('network/keys/AB.key', 'utf8'));
    await this.syndic(`account open ${FEE_ACCOUNT} --holder ${publicKey} --label Fees ${AS_OPERATOR}`);
    await this.syndic(`billing offer DEM --account ${FEE_ACCOUNT} ${tariff} --limit 100 --timezone UTC ${AS_OPERATOR}`);
    await this.syndic(`billing accept DEM --shop ${SHOP} ${AS_OWNER}`);
    await writeFile('webhook.secret', await this.run(BRIDGE, ['secret']), { mode: 0o600 });
    const sink = `name = "shop"\nurl = "${this.shopUrl}/webhook"\nsecret_file = "webhook.secret"\naccounts = ["${SHOP}"]`;
    await writeFile('bridge.toml', `nodes = ["${this.node.url}"]\n\n[[webhook]]\n${sink}\n`);
    await this.startShop();
    this.startBridge();
  }

  async syndic(words: string, ...more: string[]): Promise<string> {
    this.env.SYNDIC_CHAIN_TIME = (await this.node.control<{ chain_time: string }>('clock')).chain_time;
    return this.run(join(PROGRAMS, 'syndic'), [...words.split(' '), ...more]);
  }

  async now(): Promise<number> {
    return Number((await this.node.control<{ now: string }>('clock')).now);
  }

  async advanceTo(time: number): Promise<void> {
    await this.node.control('clock/advance', { milliseconds: Math.max(0, time - (await this.now())) });
  }

  async checkouts(order: string): Promise<Api['Checkout'][]> {
    const { checkouts } = await this.node.api.get('/v1/checkouts', { query: { account: SHOP } });
    return checkouts.filter(({ reference }) => reference === order);
  }

  async bookings(): Promise<Api['Booking'][]> {
    const all = [];
    const query = { account: SHOP, asset: 'DEM' };
    for await (const booking of this.node.api.list('/v1/bookings', 'bookings', { query })) all.push(booking);
    return all;
  }

  /** It sweeps only at its start, so that a webhook that does not work is noticed. */
  async startShop(): Promise<void> {
    const options = ['--port', String(this.shopPort), '--sweep-seconds', '3600'];
    const shop = (this.shop = this.spawn('shop.log', PYTHON, ['-B', this.shopFile, 'serve', ...options]));
    await eventually(async () => assert.ok(shop.exitCode !== null || (await fetch(this.shopUrl)).ok));
    assert.equal(shop.exitCode, null, 'the shop did not start: see shop.log');
  }

  async killShop(): Promise<void> {
    await endProcess(this.shop, 'SIGKILL');
    this.kills++;
  }

  shopCommand(words: string): Promise<string> {
    return this.run(PYTHON, ['-B', this.shopFile, ...words.split(' ')]);
  }

  async shipments() {
    return JSON.parse(await this.shopCommand('shipments')) as { id: number; order_id: string; payment: string }[];
  }

  /** The id of each webhook that the shop has accepted, as often as it did. */
  async deliveries(): Promise<string[]> {
    const lines = (await this.bridgeCommand('deliveries')).split('\n').filter(Boolean);
    const attempts = lines.map((line) => JSON.parse(line) as { event: string; delivered: boolean });
    return attempts.filter(({ delivered }) => delivered).map(({ event }) => event);
  }

  async repeatWebhooks(): Promise<void> {
    await endProcess(this.bridge, 'SIGKILL');
    await this.bridgeCommand('replay', '--after', '0:0');
    this.startBridge();
  }

  async stop(): Promise<void> {
    await Promise.all([endProcess(this.shop, 'SIGKILL'), endProcess(this.bridge, 'SIGKILL'), this.node.stop()]);
  }

  private startBridge(): void {
    this.bridge = this.spawn('bridge.log', BRIDGE, ['run', '--config', 'bridge.toml']);
  }

  private bridgeCommand(...words: string[]): Promise<string> {
    return this.run(BRIDGE, [...words, '--config', 'bridge.toml', '--sink', 'shop']);
  }

  private async run(program: string, words: string[]): Promise<string> {
    return (await promisify(execFile)(program, words, { env: this.env })).stdout;
  }

  private spawn(log: string, program: string, words: string[]): ChildProcess {
    const output = openSync(log, 'a');
    return spawn(program, words, { env: this.env, stdio: ['ignore', output, output] });
  }
}
