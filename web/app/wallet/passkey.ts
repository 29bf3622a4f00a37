// Unlocks the wallet's key with a passkey. WebAuthn's PRF extension gives a secret after the user has been verified,
// and that secret encrypts a second copy of the seed. The passkey signs nothing, and no server takes part.
import { randomBytes } from '@syndic/sdk';
import { isChatBrowser } from '../shared/chat-browser.ts';
import { UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { type Identity, type PasskeyLock, setPasskey, type StoredKey } from '../shared/keystore.ts';
import { decrypt, encrypt } from '../shared/sealed-seed.ts';
import { fromHex, signerOf, toHex } from '../shared/secrets.ts';

export const passkeyWords = defineMessages(
  {
    title: 'Passkey',
    unlock: 'Unlock with a passkey',
    notAdded: 'No passkey was added: it was cancelled, or this device cannot use one here. Your PIN still works.',
    failed: 'The passkey did not unlock the wallet. Try again, or enter your PIN.',
  },
  {
    title: '通行密钥',
    unlock: '用通行密钥解锁',
    notAdded: '未能添加通行密钥：操作已取消，或本机不支持。你仍可使用解锁密码。',
    failed: '通行密钥解锁失败，请重试或输入解锁密码。',
  },
);

/** ES256, EdDSA and RS256, as COSE numbers them. */
const ALGORITHMS = [-7, -8, -257];

/** Only a trial shows whether a passkey works; this rules out the browsers where it cannot. */
export const canUsePasskey = (): boolean => 'PublicKeyCredential' in window && !isChatBrowser();

const challenge = () => randomBytes(32).slice();

async function keyOf({ credential, salt }: Omit<PasskeyLock, 'data'>): Promise<CryptoKey> {
  const assertion = (await navigator.credentials.get({
    publicKey: {
      challenge: challenge(),
      allowCredentials: [{ type: 'public-key', id: fromHex(credential).slice() }],
      userVerification: 'required',
      extensions: { prf: { eval: { first: fromHex(salt).slice() } } },
    },
  })) as PublicKeyCredential | null;
  const secret = assertion?.getClientExtensionResults().prf?.results?.first;
  if (!secret) throw new Error('the authenticator has no PRF');
  const material = await crypto.subtle.importKey('raw', secret, 'HKDF', false, ['deriveKey']);
  const info = new TextEncoder().encode('syndic 2026 wallet passkey v1').slice();
  const derivation = { name: 'HKDF', hash: 'SHA-256', salt: new Uint8Array(0), info };
  return crypto.subtle.deriveKey(derivation, material, { name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
}

async function createLock(seed: Uint8Array, account: string): Promise<PasskeyLock> {
  const created = (await navigator.credentials.create({
    publicKey: {
      challenge: challenge(),
      rp: { name: location.hostname },
      user: { id: randomBytes(16).slice(), name: account, displayName: account },
      pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: 'public-key' as const, alg })),
      authenticatorSelection: { residentKey: 'preferred', userVerification: 'required' },
      extensions: { prf: {} },
    },
  })) as PublicKeyCredential | null;
  if (!created) throw new Error('no credential was created');
  const source = { credential: toHex(new Uint8Array(created.rawId)), salt: toHex(randomBytes(32)) };
  // The secret comes from the same request that unlocks, so a passkey that could not unlock is never stored.
  return { ...source, data: toHex(await encrypt(await keyOf(source), seed)) };
}

export async function addPasskey(identity: Identity, account: string): Promise<void> {
  const lock = await createLock(identity.seed, account).catch(() => {
    throw new UserError(passkeyWords.notAdded);
  });
  await setPasskey('wallet', identity.publicKey, lock);
}

export async function unlockWithPasskey(key: StoredKey): Promise<Identity> {
  const { passkey } = key;
  if (!passkey) throw new UserError(passkeyWords.failed);
  try {
    const seed = await decrypt(await keyOf(passkey), fromHex(passkey.data));
    return { ...key, seed, signer: await signerOf(seed) };
  } catch {
    throw new UserError(passkeyWords.failed);
  }
}
