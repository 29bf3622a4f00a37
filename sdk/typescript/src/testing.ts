/** A test network for Vitest, Jest or `node:test`. It runs `syndic-node dev`, which has the real ledger and API. */

import { type ChildProcess, spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import {
  type Api,
  type ClientOptions,
  type Duration,
  type LocalSigner,
  ProblemError,
  TaskClient,
  readKeyFile,
} from './index.js';
import { checkFields, millisecondsOf } from './tasks/values.js';

/** A busy machine can need this long to start or stop the program, in milliseconds. */
const PATIENCE = 60_000;

export interface TestNetworkOptions {
  /** The default is `SYNDIC_DEV_PROGRAM`, or `syndic-node` on the `PATH`. */
  program?: string | undefined;
  /** The default is the newest protocol version. */
  protocol?: number | undefined;
}

export interface TestAccount {
  account: string;
  signer: LocalSigner;
  keyFile: string;
}

export interface NewAccountOptions {
  institution?: string | undefined;
  label?: string | undefined;
  /** Decimal amounts by asset. The default is 1000000.00 DEM and 1000000 PTS. */
  balances?: Record<string, string> | undefined;
}

export type FaultKind = 'lose_answer' | 'lose_request' | 'unavailable' | 'overloaded' | 'delay';

export interface FaultOptions {
  times?: number | undefined;
  /** How many matching requests pass first. */
  skip?: number | undefined;
  /** A prefix of the paths to hit. The default is submissions. */
  path?: string | undefined;
  /** The length of a `delay`. */
  milliseconds?: number | undefined;
}

interface Member {
  account: string;
  key_file: string;
}

interface Ready {
  url: string;
  chain: string;
  directory: string;
  genesis_file: string;
  accounts: Record<string, Member>;
  institutions: Record<string, Omit<Member, 'account'>>;
}

function firstLine(child: ChildProcess, output: NodeJS.ReadableStream, program: string): Promise<string> {
  let timer: NodeJS.Timeout;
  return new Promise<string>((resolve, reject) => {
    const fail = (reason: string): void => {
      reject(new Error(`cannot start ${program} dev: ${reason}`));
    };
    timer = setTimeout(fail, PATIENCE, `it was not ready within ${PATIENCE / 1000} s`);
    createInterface(output).once('line', resolve);
    child.on('error', ({ message }) => {
      fail(`${message}; put syndic-node on the PATH, or set SYNDIC_DEV_PROGRAM`);
    });
    child.once('close', (status) => {
      fail(`it ended with status ${String(status)}; see its error output (it needs release 0.3.0 or later)`);
    });
  }).finally(() => {
    clearTimeout(timer);
  });
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const timer = setTimeout(() => child.kill('SIGKILL'), PATIENCE);
  await new Promise((resolve) => child.once('exit', resolve).kill());
  clearTimeout(timer);
}

function named<T>(members: Record<string, T>, name: string): T {
  const member = new Map(Object.entries(members)).get(name);
  if (!member) throw new RangeError(`the test network has no ${name}, only ${Object.keys(members).join(', ')}`);
  return member;
}

const load = async (file: string): Promise<LocalSigner> => readKeyFile(await readFile(file, 'utf8'));

async function accountOf({ account, key_file: keyFile }: Member): Promise<TestAccount> {
  return { account, signer: await load(keyFile), keyFile };
}

export class TestNetwork {
  readonly url: string;
  readonly chain: string;
  /** Holds `keys/NAME.key`. It is removed by `close`. */
  readonly directory: string;
  readonly genesisFile: string;
  private readonly child: ChildProcess;
  private readonly ready: Ready;
  private readonly clients: TaskClient[] = [];

  private constructor(child: ChildProcess, ready: Ready) {
    this.url = ready.url;
    this.chain = ready.chain;
    this.directory = ready.directory;
    this.genesisFile = ready.genesis_file;
    this.child = child;
    this.ready = ready;
  }

  /** Starts a network on a free port. It ends with `close`, or with this process. */
  static async start(options: TestNetworkOptions = {}): Promise<TestNetwork> {
    checkFields('TestNetwork.start', options, 'program? protocol?');
    const program = options.program ?? (process.env['SYNDIC_DEV_PROGRAM'] || 'syndic-node');
    const protocol = options.protocol === undefined ? [] : ['--protocol', String(options.protocol)];
    const child = spawn(program, ['dev', '--port', '0', ...protocol], { stdio: ['ignore', 'pipe', 'inherit'] });
    try {
      return new TestNetwork(child, JSON.parse(await firstLine(child, child.stdout, program)) as Ready);
    } catch (error) {
      await stop(child);
      throw error;
    }
  }

  close(): Promise<void> {
    return stop(this.child);
  }

  client(options: Omit<ClientOptions, 'nodes'> = {}): TaskClient {
    const client = new TaskClient({ chain: this.chain, ...options, nodes: [this.url] });
    this.clients.push(client);
    return client;
  }

  /** One of the funded accounts `alice`, `bob`, `carol` and `shop`. */
  async account(name: string): Promise<TestAccount> {
    return accountOf(named(this.ready.accounts, name));
  }

  /** The operator key of `AB`, `CD`, `EF` or `GH`. */
  async operator(institution: string): Promise<LocalSigner> {
    return load(named(this.ready.institutions, institution).key_file);
  }

  /** Opens a funded account, so that tests can share a network. */
  async newAccount(options: NewAccountOptions = {}): Promise<TestAccount> {
    return accountOf(await this.control('POST', 'accounts', options));
  }

  async now(): Promise<Date> {
    return new Date(Number((await this.control<{ now: string }>('GET', 'clock')).now));
  }

  /** Moves the network's clock forward, and waits for the expiries and standing orders that become due. */
  async advance(duration: Duration): Promise<void> {
    await this.control('POST', 'clock/advance', { milliseconds: millisecondsOf('advance', duration) });
    // A client remembers the node's time for a few seconds.
    await Promise.all(this.clients.map((client) => client.status()));
  }

  /** The node handles the next submissions, and breaks the connection instead of answering. */
  loseAnswers(times = 1): Promise<void> {
    return this.inject('lose_answer', { times });
  }

  async inject(kind: FaultKind, options: FaultOptions = {}): Promise<void> {
    await this.control('POST', 'faults', { ...options, kind });
  }

  /** How many requests have met a fault since `clearFaults`. */
  async triggeredFaults(): Promise<number> {
    return (await this.control<{ triggered: number }>('GET', 'faults')).triggered;
  }

  async clearFaults(): Promise<void> {
    await this.control('DELETE', 'faults');
  }

  /** Transactions are accepted, but stay pending until `resume`. */
  async pause(): Promise<void> {
    await this.control('POST', 'blocks/pause');
  }

  async resume(): Promise<void> {
    await this.control('POST', 'blocks/resume');
  }

  /** Breaks every open event stream. */
  async cutStreams(): Promise<void> {
    await this.control('POST', 'streams/cut');
  }

  private async control<T>(method: string, route: string, body?: object): Promise<T> {
    const content = body && { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(`${this.url}/dev/${route}`, { method, ...content });
    const answer: unknown = await response.json();
    if (!response.ok) throw new ProblemError(answer as Api['Problem']);
    return answer as T;
  }
}
