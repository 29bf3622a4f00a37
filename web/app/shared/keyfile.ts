// Key files as `syndic keys new` writes them. A backup adds `account:` lines, which the command line ignores.
import { defineMessages } from './i18n.ts';
import { fromHex, publicKeyOf, toHex } from './secrets.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    notKeyFile: 'This is not a Syndic key file.',
    damaged: 'The key file is damaged.',
    inToken: 'This key is in a hardware token, which a browser cannot use.',
    needsPassphrase: 'This key file needs its passphrase.',
    wrongPassphrase: 'Wrong passphrase, or the file is damaged.',
  },
  {
    notKeyFile: '这不是 Syndic 密钥文件。',
    damaged: '密钥文件已损坏。',
    inToken: '该密钥保存在硬件设备中，无法在浏览器里使用。',
    needsPassphrase: '请输入密钥文件的密码。',
    wrongPassphrase: '密码错误，或文件已损坏。',
  },
);

export interface KeyFile {
  seed: Uint8Array;
  accounts: string[];
}

/** scrypt with 2^18 steps, as on the command line. */
const WORK_FACTOR = 18;

const fields = (text: string, name: string): string[] =>
  [...text.matchAll(new RegExp(`^${name}: (.*)$`, 'gm'))].map(([, value = '']) => value.trim());

export const needsPassphrase = (text: string): boolean => /^protection: passphrase/m.test(text);

async function decrypt(sealed: Uint8Array, passphrase: string): Promise<Uint8Array> {
  const { Decrypter } = await import('age-encryption');
  const decrypter = new Decrypter();
  // Release 0.1 encrypted with the Unicode form that was typed.
  const forms = [
    passphrase.normalize('NFKC'),
    passphrase,
    ...['NFC', 'NFD', 'NFKD'].map((form) => passphrase.normalize(form)),
  ];
  for (const form of new Set(forms)) decrypter.addPassphrase(form);
  return decrypter.decrypt(sealed).catch(() => {
    throw new UserError(t.wrongPassphrase);
  });
}

export async function readKeyFile(text: string, passphrase?: string): Promise<KeyFile> {
  if (!text.trimStart().startsWith('syndic key 1')) throw new UserError(t.notKeyFile);
  if (/^protection: pkcs11/m.test(text)) throw new UserError(t.inToken);
  const [secret = ''] = fields(text, 'secret');
  if (!/^([0-9a-f]{2})+$/.test(secret)) throw new UserError(t.damaged);
  let seed: Uint8Array = fromHex(secret);
  if (needsPassphrase(text)) {
    if (!passphrase) throw new UserError(t.needsPassphrase);
    seed = await decrypt(seed, passphrase);
  }
  if (seed.length !== 32 || publicKeyOf(seed) !== fields(text, 'public')[0]) throw new UserError(t.damaged);
  return { seed, accounts: fields(text, 'account') };
}

async function encrypt(seed: Uint8Array, passphrase: string): Promise<Uint8Array> {
  const { Encrypter } = await import('age-encryption');
  const encrypter = new Encrypter();
  encrypter.setScryptWorkFactor(WORK_FACTOR);
  encrypter.setPassphrase(passphrase.normalize('NFKC'));
  return encrypter.encrypt(seed);
}

export async function writeKeyFile(
  seed: Uint8Array,
  { accounts = [], passphrase }: { accounts?: string[]; passphrase?: string } = {},
): Promise<string> {
  return [
    'syndic key 1',
    `public: ${publicKeyOf(seed)}`,
    `protection: ${passphrase ? 'passphrase (age, scrypt)' : 'none, whoever reads this file can sign with its key'}`,
    `secret: ${toHex(passphrase ? await encrypt(seed, passphrase) : seed)}`,
    ...accounts.map((account) => `account: ${account}`),
    '',
  ].join('\n');
}
