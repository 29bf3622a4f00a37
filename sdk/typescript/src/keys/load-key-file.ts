/** Key files on disk, including those that name a signing command. See docs/integrate/signing.md. */

import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { InputError, type Signer, externalSigner, readKeyFile } from '../index.js';
import { keyFileFields } from './key-file-format.js';

const OUTPUT_BYTES_MAX = 4096;

interface Command {
  command: [string, ...string[]];
  timeout_seconds: number;
}

function parseCommand(json: string): Command | undefined {
  try {
    const { command, timeout_seconds: seconds } = JSON.parse(json) as { command: unknown; timeout_seconds: unknown };
    const isCommand =
      Array.isArray(command) && Boolean(command[0]) && command.every((each) => typeof each === 'string');
    const isTimeout = typeof seconds === 'number' && seconds >= 1 && seconds <= 600;
    return isCommand && isTimeout ? ({ command, timeout_seconds: seconds } as Command) : undefined;
  } catch {
    return undefined;
  }
}

function run(
  { command: [program, ...parameters], timeout_seconds: seconds }: Command,
  cwd: string,
  input: Uint8Array,
): Promise<Buffer> {
  let timer: NodeJS.Timeout;
  return new Promise<Buffer>((succeed, reject) => {
    const path = program.includes('/') ? resolve(cwd, program) : program;
    const child = spawn(path, parameters, { cwd, stdio: ['pipe', 'pipe', 'inherit'] });
    const fail = (reason: string): void => {
      // A process that the command started can keep the pipe open.
      child.stdout.destroy();
      if (child.pid !== undefined) child.kill('SIGKILL');
      reject(new Error(`the signing command ${program} in ${cwd} ${reason}`));
    };
    timer = setTimeout(fail, seconds * 1000, `did not finish within ${seconds} s`);
    let output = Buffer.alloc(0);
    child.stdout.on('data', (chunk: Buffer) => {
      output = Buffer.concat([output, chunk]);
      if (output.length > OUTPUT_BYTES_MAX) fail(`wrote more than ${OUTPUT_BYTES_MAX} bytes`);
    });
    child.on('error', ({ message }) => {
      fail(`cannot run: ${message}`);
    });
    child.on('close', (status, signal) => {
      if (status === 0) succeed(output);
      else fail(`ended with ${signal ?? `status ${String(status)}`}: see its error output`);
    });
    // If the command ends without reading the message, its status or its signature shows that.
    child.stdin.on('error', () => undefined).end(input);
  }).finally(() => {
    clearTimeout(timer);
  });
}

/** A binary signature is practically never valid hexadecimal or Base64. */
function decodeOutput(output: Buffer): Uint8Array {
  const text = output.toString('latin1').replace(/[ \t\r\n]/g, '');
  if (/^([0-9a-f]{2})+$/i.test(text)) return Buffer.from(text, 'hex');
  return /^[\w+/-]+=*$/.test(text) ? Buffer.from(text, 'base64') : output;
}

/** Reads a key file that is unprotected or names a signing command. The signer runs that command for each signature. */
export async function loadKeyFile(path: string): Promise<Signer> {
  const text = await readFile(path, 'utf8');
  const fields = keyFileFields(text);
  try {
    if (fields?.protection !== 'command') return await readKeyFile(text);
    const command = parseCommand(fields.secret);
    if (!command) throw new InputError('key-file', 'the key file needs a command, and timeout_seconds from 1 to 600');
    const directory = dirname(resolve(path));
    return externalSigner(fields.key, async (message) => decodeOutput(await run(command, directory, message)));
  } catch (error) {
    throw error instanceof InputError ? new InputError(error.code, `${path}: ${error.message}`) : error;
  }
}
