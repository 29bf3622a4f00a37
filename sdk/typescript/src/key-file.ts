import { fromHex, toHex } from './bytes.js';
import { InputError } from './errors.js';
import { type LocalSigner, signerFromSeed } from './signer.js';

/** Reads an unprotected key file of the `syndic` command. */
export async function readKeyFile(text: string): Promise<LocalSigner> {
  const pattern = /^syndic key 1\s+public: (\S+)\s+protection: (\w+).*\s+secret: (.*)$/;
  const [, publicKey, protection, secret = ''] = pattern.exec(text.trim()) ?? [];
  if (protection === undefined) throw new InputError('key-file', 'this is not a Syndic key file');
  if (protection !== 'none') {
    throw new InputError('key-file-protected', 'the key file is protected by a passphrase or a hardware token');
  }
  const signer = /^[0-9a-f]{64}$/.test(secret) ? await signerFromSeed(fromHex(secret)) : undefined;
  if (!signer || signer.publicKey !== publicKey) {
    throw new InputError('key-file', 'the key file is damaged: its secret does not match its public key');
  }
  return signer;
}

/** The text of an unprotected key file, which `syndic --key` accepts. */
export const formatKeyFile = (signer: LocalSigner): string =>
  `syndic key 1\npublic: ${signer.publicKey}\n` +
  `protection: none, whoever reads this file can sign with its key\nsecret: ${toHex(signer.seed)}\n`;
