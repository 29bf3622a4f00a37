// Encrypts a seed for storage: under a PIN if there is one, and then under a key that scripts cannot export.
import { randomBytes } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { fromHex, toHex } from './secrets.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  { wrongPin: 'Wrong PIN.', noPin: 'A PIN needs a page that was opened with https.' },
  { wrongPin: '密码错误。', noPin: '请通过 https 打开页面后再使用密码。' },
);

export interface SealedSeed {
  /** In hexadecimal. Each layer of encryption puts its nonce first. */
  data: string;
  deviceKey?: CryptoKey;
  pinSalt?: string;
}

const AES = { name: 'AES-GCM', length: 256 };
const NONCE_BYTES = 12;
const PIN_ITERATIONS = 600_000;

/** Pages that were loaded without TLS from another machine have no WebCrypto. */
export const canEncrypt = (): boolean => crypto.subtle !== undefined;

export async function encrypt(key: CryptoKey, plain: Uint8Array): Promise<Uint8Array> {
  const iv = randomBytes(NONCE_BYTES).slice();
  return Uint8Array.of(...iv, ...new Uint8Array(await crypto.subtle.encrypt({ ...AES, iv }, key, plain.slice())));
}

export async function decrypt(key: CryptoKey, sealed: Uint8Array): Promise<Uint8Array> {
  const iv = sealed.slice(0, NONCE_BYTES);
  return new Uint8Array(await crypto.subtle.decrypt({ ...AES, iv }, key, sealed.slice(NONCE_BYTES)));
}

async function pinKey(pin: string, salt: string): Promise<CryptoKey> {
  if (!canEncrypt()) throw new UserError(t.noPin);
  const typed = new TextEncoder().encode(pin.normalize('NFKC'));
  const material = await crypto.subtle.importKey('raw', typed, 'PBKDF2', false, ['deriveKey']);
  const stretching = { name: 'PBKDF2', hash: 'SHA-256', salt: fromHex(salt).slice(), iterations: PIN_ITERATIONS };
  return crypto.subtle.deriveKey(stretching, material, AES, false, ['encrypt', 'decrypt']);
}

export async function sealUnderPin(seed: Uint8Array, pin: string | undefined): Promise<SealedSeed> {
  if (pin === undefined) return { data: toHex(seed) };
  const pinSalt = toHex(randomBytes(16));
  return { data: toHex(await encrypt(await pinKey(pin, pinSalt), seed)), pinSalt };
}

export async function addDeviceKey(sealed: SealedSeed): Promise<SealedSeed> {
  const deviceKey = await crypto.subtle.generateKey(AES, false, ['encrypt', 'decrypt']);
  return { ...sealed, deviceKey, data: toHex(await encrypt(deviceKey, fromHex(sealed.data))) };
}

export async function removeDeviceKey({ data, deviceKey }: SealedSeed): Promise<Uint8Array> {
  return deviceKey ? decrypt(deviceKey, fromHex(data)) : fromHex(data);
}

export async function openSeed(sealed: SealedSeed, pin: string | undefined): Promise<Uint8Array> {
  const inner = await removeDeviceKey(sealed);
  if (sealed.pinSalt === undefined) return inner;
  return decrypt(await pinKey(pin ?? '', sealed.pinSalt), inner).catch(() => {
    throw new UserError(t.wrongPin);
  });
}
