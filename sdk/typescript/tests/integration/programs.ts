import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Runs `syndic` or `syndic-node` from the directory `SYNDIC_BIN`, and returns its output. */
export async function run(program: string, ...parameters: string[]): Promise<string> {
  const directory = process.env['SYNDIC_BIN'];
  assert.ok(directory, 'set SYNDIC_BIN to the directory of syndic and syndic-node');
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('SYNDIC_')));
  return (await promisify(execFile)(join(directory, program), parameters, { env })).stdout;
}
