import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Client } from '@syndic/sdk';

export interface Network {
  programs: string;
  directory: string;
  chain: string;
  publicUrl: string;
  /** A second node's public listener, under a path prefix. */
  prefixedUrl: string;
  protectedUrl: string;
  loopbackUrl: string;
  /** The second node's loopback API. Only that node has a brand. */
  brandedUrl: string;
  caFile: string;
  /** The first node's `node.toml`. */
  config: string;
  genesisFile: string;
  /** An operator's token, and readers' tokens with the scope of one institution. */
  tokens: { operator: string; institution: string; otherInstitution: string };
  institution: string;
  /** Gift claims cannot open accounts here. */
  otherInstitution: string;
  currency: string;
}

if (!process.env.SYNDIC_NETWORK) throw new Error('run the tests with `web/check test`');

export const network = JSON.parse(process.env.SYNDIC_NETWORK) as Network;

export const api = new Client({ nodes: [network.loopbackUrl], timeout: 60_000 });

async function run(program: string, parameters: string[]): Promise<string> {
  const env = { ...process.env, SYNDIC_NODE: network.loopbackUrl, SYNDIC_CONFIG: network.config };
  const { stdout } = await promisify(execFile)(join(network.programs, program), parameters, {
    cwd: network.directory,
    env,
  });
  return stdout;
}

/** Runs `syndic` in the network's directory, and returns its output. */
export const cli = (...parameters: string[]): Promise<string> => run('syndic', parameters);

/** Runs `syndic-node` for the first node, for example to create a token. */
export const nodeCli = (...parameters: string[]): Promise<string> => run('syndic-node', parameters);
