// A `syndic-node dev` process, for what needs a network of its own or an advanced clock.
import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Client } from '@syndic/sdk';

export async function endProcess(child: ChildProcess | undefined, signal: NodeJS.Signals): Promise<void> {
  if (child?.kill(signal)) await once(child, 'exit');
}

export async function startDevNode(programs: string, ...options: string[]) {
  const child = spawn(join(programs, 'syndic-node'), ['dev', ...options], { stdio: ['ignore', 'ignore', 'pipe'] });
  const startPage = await new Promise<string>((resolve, reject) => {
    child.once('error', reject).once('close', () => reject(new Error('syndic-node dev did not start')));
    createInterface(child.stderr).on('line', (line) => {
      const address = /http:\S+\/start$/.exec(line);
      if (address) resolve(address[0]);
      else console.error(line);
    });
  });
  const url = new URL(startPage).origin;
  /** A POST if there is a body. */
  async function control<T>(route: string, body?: object): Promise<T> {
    const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await fetch(`${url}/dev/${route}`, body && post);
    const text = await response.text();
    assert.ok(response.ok, text);
    return JSON.parse(text) as T;
  }
  return { url, startPage, control, api: new Client({ nodes: [url] }), stop: () => endProcess(child, 'SIGTERM') };
}

export type DevNode = Awaited<ReturnType<typeof startDevNode>>;
