import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { inspect } from 'node:util';
import * as sdk from '../src/index.js';
import { sm3 } from '../src/keys/sm3.js';
import { loadKeyFile } from '../src/node.js';
import { signedReadHeader } from '../src/signed-read.js';
import { readText } from './support.js';

interface Vectors {
  keys: { scheme: sdk.KeyScheme; secret: string; spki: string; full_key: string; public_key: string }[];
  transactions: {
    content: string;
    id: string;
    signed: string;
    signatures: { key: string; message: string; der?: string; signature: string }[];
  }[];
  signed_reads: { url: string; message: string; authorization: string }[];
}

const vectors = JSON.parse(readText('../key-vectors.json')) as Vectors;
const directory = mkdtempSync(join(tmpdir(), 'syndic-keys-'));
after(() => {
  rmSync(directory, { recursive: true });
});

const bytesOf = (text: string): Uint8Array => sdk.fromHex(text.replace(/.*:/, ''));
const signerOf = ({ scheme, secret }: Vectors['keys'][number]): Promise<sdk.LocalSigner> =>
  sdk.signerFromSecret(scheme, sdk.fromHex(secret + '07'.repeat(32)));

/** Checks the message, and answers with OpenSSL's signature of it. */
const replay = (key: string, message: string, signature: string): sdk.Signer =>
  sdk.externalSigner(key, (asked) => {
    assert.equal(sdk.toHex(asked), message);
    return Promise.resolve(bytesOf(signature));
  });

function derOf(signature: Uint8Array): Buffer {
  const integers = [signature.subarray(0, 32), signature.subarray(32)].flatMap((half) => {
    const digits = [...half.subarray(half.findIndex(Boolean))];
    if ((digits[0] ?? 0) > 127) digits.unshift(0);
    return [2, digits.length, ...digits];
  });
  return Buffer.from([0x30, integers.length, ...integers]);
}

test("SM3 equals OpenSSL's at every length of the padding", () => {
  for (let length = 0; length < 200; length++) {
    const message = sdk.randomBytes(length);
    assert.equal(sdk.toHex(sm3(message)), createHash('sm3').update(message).digest('hex'));
  }
});

test('keys have the points and fingerprints of the vectors, and survive a key file', async () => {
  for (const key of vectors.keys) {
    const signer = await sdk.readKeyFile(sdk.formatKeyFile(await signerOf(key)));
    assert.deepEqual([signer.fullKey, signer.publicKey], [key.full_key, key.public_key]);
    assert.deepEqual(sdk.encode(sdk.codecs.PublicKey, key.full_key), sdk.encode(sdk.codecs.PublicKey, key.public_key));
    assert.doesNotMatch(inspect(signer) + JSON.stringify(signer), /seed/);
    await assert.rejects(sdk.readKeyFile(sdk.formatKeyFile(signer).replace('secret: 0', 'secret: 1')), {
      code: 'key-file',
    });
  }
});

test("OpenSSL's signatures verify, in DER and raw, and give the transactions of the vectors", async () => {
  for (const { content, id, signed, signatures } of vectors.transactions) {
    const draft = sdk.decode(sdk.codecs.Transaction, sdk.fromHex(content));
    for (const isDer of [true, false]) {
      const signers = signatures.map(({ key, message, der, signature }) =>
        replay(key, message, (isDer && der) || signature),
      );
      const made = await sdk.signTransaction(draft, signers.reverse());
      assert.deepEqual([made.id, made.hex], [id, signed]);
    }
  }
});

test('signed reads equal the vectors', async ({ mock }) => {
  mock.method(crypto, 'getRandomValues', (bytes: Uint8Array) => bytes.fill(7));
  for (const { url, message, authorization } of vectors.signed_reads) {
    const {
      account = '',
      time,
      key = '',
      signature = '',
    } = Object.fromEntries(new URLSearchParams(authorization.replace(/,/g, '&')));
    const header = await signedReadHeader({ account, signer: replay(key, message, signature) }, url, Number(time));
    assert.equal(header, `Syndic-Signature ${authorization}`);
  }
});

test('OpenSSL accepts the signatures of keys in memory', async () => {
  for (const key of vectors.keys) {
    const message = sdk.randomBytes(32);
    writeFileSync(join(directory, 'key'), sdk.fromHex(key.spki));
    writeFileSync(join(directory, 'signature'), derOf(await (await signerOf(key)).sign(message)));
    writeFileSync(join(directory, 'message'), message);
    const digest = key.scheme === 'sm2' ? 'sm3 -pkeyopt distid:1234567812345678' : 'sha256';
    const command = `pkeyutl -verify -rawin -in message -pubin -inkey key -sigfile signature -digest ${digest}`;
    execFileSync('openssl', command.split(' '), { cwd: directory });
  }
});

test("an external signer's wrong signature is an error", async () => {
  for (const scheme of ['ed25519', 'p256', 'sm2'] as const) {
    const [own, other] = [await sdk.generateKey(scheme), await sdk.generateKey(scheme)];
    const message = sdk.randomBytes(32);
    const sign = (output: Uint8Array): Promise<Uint8Array> =>
      sdk.externalSigner(own.fullKey ?? own.publicKey, () => Promise.resolve(output)).sign(message);
    await sign(await own.sign(message));
    const malformed = [
      new Uint8Array(),
      new Uint8Array(64),
      new Uint8Array(64).fill(255),
      sdk.fromHex('3006020100020100'),
    ];
    for (const output of [await other.sign(message), await own.sign(new Uint8Array(32)), ...malformed]) {
      await assert.rejects(sign(output), { name: 'InputError', message: /not valid for/ });
    }
  }
});

test('a key off its curve, a scalar out of range and a fingerprint without its key are errors', async () => {
  assert.throws(() => sdk.publicKeyOf(`p256:02${'00'.repeat(31)}01`), /not a point/);
  assert.throws(() => sdk.publicKeyOf(`sm2:02${'ff'.repeat(32)}`), /not a point/);
  for (const scheme of ['p256', 'sm2'] as const) {
    for (const byte of [0, 255]) {
      await assert.rejects(sdk.signerFromSecret(scheme, new Uint8Array(64).fill(byte)), { name: 'InputError' });
    }
    const signer = await sdk.generateKey(scheme);
    const draft = { chain: '00'.repeat(32), validUntil: 1, instructions: [sdk.idempotencyKey({ by: 'AB', key: 'k' })] };
    await assert.rejects(sdk.signTransaction(draft, [{ ...signer, fullKey: undefined }]), /needs a fullKey/);
    assert.throws(() => sdk.externalSigner(signer.publicKey, (message) => signer.sign(message)), /is a fingerprint/);
  }
});

function commandKey(key: string, command: string[], seconds = 600): Promise<sdk.Signer> {
  const secret = JSON.stringify({ command, timeout_seconds: seconds });
  const lines = [`public: ${key}`, 'protection: command (runs)', `secret: ${secret}`, `derivation: ${'07'.repeat(32)}`];
  writeFileSync(join(directory, 'command.key'), `syndic key 1\n${lines.join('\n')}\n`);
  return loadKeyFile(join(directory, 'command.key'));
}

test("a key file's command signs with OpenSSL, in binary, hexadecimal and Base64", async () => {
  for (const [scheme, curve, digest] of [
    ['p256', 'P-256', 'sha256'],
    ['sm2', 'SM2', 'sm3 -pkeyopt distid:1234567812345678'],
  ] as const) {
    const openssl = (command: string): Buffer => execFileSync('openssl', command.split(' '), { cwd: directory });
    openssl(`genpkey -algorithm EC -pkeyopt ec_paramgen_curve:${curve} -out bank.pem`);
    const point = openssl('pkey -in bank.pem -pubout -outform DER').subarray(-64);
    const key = `${scheme}:0${2 + (point.readUInt8(63) & 1)}${sdk.toHex(point.subarray(0, 32))}`;
    for (const filter of ['cat', 'od -An -v -tx1', 'base64']) {
      const script = `openssl pkeyutl -sign -rawin -inkey bank.pem -digest ${digest} | ${filter}`;
      const signer = await commandKey(key, ['sh', '-c', script]);
      assert.equal((await signer.sign(sdk.randomBytes(32))).length, 64);
    }
  }
});

test('a signing command that fails, hangs or floods is an error', async () => {
  const { publicKey } = await sdk.generateSigner();
  const cases: [string[], RegExp, number?][] = [
    [['./missing'], /cannot run/],
    [['false'], /status 1/],
    [['true'], /not valid for/],
    [['head', '-c', '5000', '/dev/zero'], /more than 4096 bytes/],
    [['sleep', '600'], /within 1 s/, 1],
  ];
  for (const [command, message, seconds] of cases) {
    await assert.rejects((await commandKey(publicKey, command, seconds)).sign(new Uint8Array(32)), message);
  }
  await assert.rejects(commandKey(publicKey, []), { code: 'key-file' });
});
