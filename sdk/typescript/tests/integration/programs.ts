import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';

/** The path of `syndic` or `syndic-node` in the directory `SYNDIC_BIN`. */
export function programPath(program: string): string {
  const directory = process.env['SYNDIC_BIN'];
  assert.ok(directory, 'set SYNDIC_BIN to the directory of syndic and syndic-node');
  return resolve(directory, program);
}

/** Runs one of these programs, and returns its output. */
export async function run(program: string, ...parameters: string[]): Promise<string> {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('SYNDIC_')));
  return (await promisify(execFile)(programPath(program), parameters, { env })).stdout;
}
