import { fromHex, toHex } from './bytes.js';
import { InputError } from './errors.js';
import { keyFileFields } from './keys/key-file-format.js';
import type { KeyScheme } from './keys/scheme.js';
import { signerFromSecret } from './keys/signers.js';
import type { LocalSigner } from './signer.js';

/** Reads an unprotected key file of the `syndic` command, with a key of any scheme. */
export async function readKeyFile(text: string): Promise<LocalSigner> {
  const fields = keyFileFields(text);
  if (!fields) throw new InputError('key-file', 'this is not a Syndic key file');
  const { key, protection, secret } = fields;
  if (protection === 'command') {
    throw new InputError('key-file-protected', 'the key file names a command: use loadKeyFile of @syndic/sdk/node');
  }
  if (protection !== 'none') {
    throw new InputError('key-file-protected', 'the key file is protected by a passphrase or a hardware token');
  }
  const signer = /^([0-9a-f]{64})+$/.test(secret)
    ? await signerFromSecret(key.replace(/:.*/, '') as KeyScheme, fromHex(secret)).catch(() => undefined)
    : undefined;
  if (!signer || (signer.fullKey ?? signer.publicKey) !== key) {
    throw new InputError('key-file', 'the key file is damaged: its secret does not match its public key');
  }
  return signer;
}

/** The text of an unprotected key file, which `syndic --key` accepts. */
export const formatKeyFile = (signer: LocalSigner): string =>
  `syndic key 1\npublic: ${signer.fullKey ?? signer.publicKey}\n` +
  `protection: none, whoever reads this file can sign with its key\nsecret: ${toHex(signer.seed)}\n`;
