// A key's request for a new account, or to take over an account whose key is lost. A key has one at a time.
import type { Api } from '@syndic/sdk';
import { loadRequest, sendRequest, type SignedRequest, signRequest } from '../shared/bank.ts';
import { addAccount, ensureKey, type Identity, importKey, unlockKey } from '../shared/keystore.ts';
import { submitNow } from '../shared/once.ts';
import { randomSeed } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { DAY } from './context.ts';
import { controls } from './controls.ts';

export type ApplicationKind = 'account' | 'recovery';

export interface Application {
  kind: ApplicationKind;
  signed: SignedRequest;
  signedAt: number;
  /** The account to recover. A recovery can wait for longer than the bank keeps its request. */
  account?: string | undefined;
}

export interface Applicant {
  name: string;
  contact?: string;
  /** The account to recover. */
  account?: string;
}

const nameOf = (publicKey: string): string => `wallet.application.${publicKey}`;

export const storedApplication = (publicKey: string) => store.get<Application>(nameOf(publicKey));
export const forgetApplication = (publicKey: string): Promise<void> => store.remove(nameOf(publicKey));

/** The current key if it has no account yet. Otherwise a new one, and the current key is retired. */
async function unusedKey(): Promise<Identity> {
  const { accounts, hasPin } = await ensureKey('wallet');
  return accounts.length > 0 || hasPin ? importKey('wallet', randomSeed(), []) : unlockKey('wallet');
}

/** Stores the key and the signed request. `followApplication` sends it. */
export async function apply(kind: ApplicationKind, applicant: Applicant): Promise<Identity> {
  const identity = await unusedKey();
  const signed = await signRequest({ kind, ...applicant }, identity.signer);
  const application = { kind, signed, signedAt: Date.now(), account: applicant.account };
  await store.update<Application>(nameOf(identity.publicKey), (earlier) => earlier ?? application);
  return identity;
}

export interface Progress {
  /** Absent if the bank no longer has it, and it is too old to be sent again. */
  request: Api['BankRequest'] | undefined;
  /** The key controls the account, and the key store has recorded that. */
  isDone: boolean;
}

export async function followApplication(identity: Identity, application: Application): Promise<Progress> {
  const { signed, signedAt } = application;
  const canSend = Date.now() - signedAt < DAY;
  const request = (await loadRequest(signed.id)) ?? (canSend ? await sendRequest(signed) : undefined);
  const account = request?.account ?? application.account;
  const mayBeOpen = !request || request.status === 'approved';
  if (!account || !mayBeOpen || !(await controls(identity.seed, account))) return { request, isDone: false };
  await addAccount('wallet', account, identity.publicKey);
  await forgetApplication(identity.publicKey);
  return { request, isDone: true };
}

export async function completeRecovery({ signer }: Identity, account: string): Promise<void> {
  await submitNow({
    scope: 'wallet-recovery',
    id: `complete:${account}:${signer.publicKey}`,
    build: () => ({
      instructions: [{ type: 'KeyRecovery', account, action: { type: 'Complete' } }],
      signers: [signer],
    }),
  });
}
