// A key's request for a new account, or to take over an account whose key is lost. A key has one at a time.
import type { Api } from '@syndic/sdk';
import { loadOrResend, type SignedRequest, signRequest } from '../shared/bank.ts';
import { addAccount, ensureKey, type Identity, importKey, type Place, unlockKey } from '../shared/keystore.ts';
import { ledger } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import { randomSeed } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { isUnderWay } from '../shared/ui/recovery-notice.tsx';
import { controls } from './controls.ts';

export type ApplicationKind = 'account' | 'recovery';

export interface Application {
  kind: ApplicationKind;
  signed: SignedRequest;
  /** The page that has the key. The default is the wallet. */
  place?: Place;
  /** As the bank has named it. */
  reference?: string;
  /** The recovery has been seen on the ledger, so the request no longer matters. */
  isStarted?: boolean;
  /** The account to recover or to open. It outlasts the bank's record of the request. */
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
async function unusedKey(place: Place): Promise<Identity> {
  const { accounts, hasPin } = await ensureKey(place);
  return accounts.length > 0 || hasPin ? importKey(place, randomSeed(), []) : unlockKey(place);
}

/** Stores the key and the signed request. `followApplication` sends it. */
export async function apply(place: Place, kind: ApplicationKind, applicant: Applicant): Promise<Identity> {
  const identity = await unusedKey(place);
  const signed = await signRequest({ kind, ...applicant }, identity.signer);
  const application = { kind, signed, place, account: applicant.account };
  await store.update<Application>(nameOf(identity.publicKey), (earlier) => earlier ?? application);
  return identity;
}

export interface Progress {
  /** Absent once a recovery has started, or if the bank has lost it and no longer accepts it. */
  request?: Api['BankRequest'];
  /** `ended` if the ledger does not say how: before protocol 5, or after a later recovery to another key. */
  recovery?: Api['RecoveryProgress'] | { status: 'ended' };
  reference?: string;
  /** The key controls the account, and the key store has recorded that. */
  isDone?: boolean;
}

async function loadProgress({ kind, signed, account, isStarted }: Application): Promise<Progress> {
  if (kind !== 'recovery' || !account) return { request: await loadOrResend(signed) };
  const find = () => ledger.find('/v1/key-recoveries', { query: { account, key: signed.key } });
  const recovery = await find();
  if (isStarted || (recovery && isUnderWay(recovery))) return { recovery: recovery ?? { status: 'ended' } };
  // An ended recovery may be that of the key's earlier request.
  const request = await loadOrResend(signed);
  if (request?.status === 'approved') return { recovery: (await find()) ?? { status: 'ended' } };
  return request ? { request } : { recovery };
}

export async function followApplication({ publicKey, seed }: Identity, first: Application): Promise<Progress> {
  const application = (await storedApplication(publicKey)) ?? first;
  const { request, recovery } = await loadProgress(application);
  const { account, reference } = request ?? application;
  const isStarted = recovery !== undefined;
  if (reference !== application.reference || isStarted !== application.isStarted) {
    await store.update<Application | undefined>(nameOf(publicKey), (old) =>
      old?.signed.id === application.signed.id ? { ...old, account, reference, isStarted } : old,
    );
  }
  const mayBeOpen = !request || request.status === 'approved';
  if (!account || !mayBeOpen || !(await controls(seed, account))) return { request, recovery, reference };
  await addAccount(application.place ?? 'wallet', account, publicKey);
  await forgetApplication(publicKey);
  return { isDone: true };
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
