// The shop's requests to its bank. Each is stored under a name before it is sent, so a double tap, a second tab or a
// lost answer sends the same request again, and the bank sees it once.
import type { Signer } from '@syndic/sdk';
import {
  type BankRequest,
  loadOrResend,
  type RequestFields,
  sendRequest,
  type SignedRequest,
  signRequest,
} from '../shared/bank.ts';
import { isRefused } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { declineReasons, isOpenRequest, requestStatuses } from '../wallet/bank-words.ts';

const t = defineMessages(
  { declined: 'The bank declined the request.', expired: 'The request expired before the bank decided.' },
  { declined: '银行未通过该申请。', expired: '银行未及时处理，申请已过期。' },
);

const PREFIX = 'merchant.request.';

interface Stored {
  signed: SignedRequest;
  fields: RequestFields;
  /** The account that the node last named. It outlasts the node's own record of the request. */
  account?: string;
}

export interface Followed extends Stored {
  /** Absent if the node no longer has the request. */
  request?: BankRequest;
}

const keyOf = async (name: string): Promise<string> => `${PREFIX}${await chainId()}.${name}`;

/** Leaves the stored request alone if another tab has replaced it. */
async function edit(name: string, { signed }: Stored, changed: Stored | undefined): Promise<void> {
  await store.update<Stored | undefined>(await keyOf(name), (old) => (old?.signed.id === signed.id ? changed : old));
}

export const forgetRequest = (name: string, stored: Stored): Promise<void> => edit(name, stored, undefined);

export async function forgetAllRequests(): Promise<void> {
  for (const [key] of await store.entries<Stored>(PREFIX)) await store.remove(key);
}

/** Throws only if the node refuses the request. After any other failure, `followRequest` sends it again. */
export async function startRequest(name: string, fields: RequestFields, signer: Signer): Promise<void> {
  const signed = await signRequest(fields, signer);
  const stored = await store.update<Stored>(await keyOf(name), (old) => old ?? { signed, fields });
  try {
    await edit(name, stored, { ...stored, account: (await sendRequest(stored.signed)).account });
  } catch (error) {
    if (!isRefused(error)) return;
    await forgetRequest(name, stored);
    throw error;
  }
}

export async function followRequest(name: string): Promise<Followed | undefined> {
  const stored = await store.get<Stored>(await keyOf(name));
  if (!stored) return undefined;
  const request = await loadOrResend(stored.signed);
  if (request && request.account !== stored.account) await edit(name, stored, { ...stored, account: request.account });
  return { ...stored, request };
}

export const isOpen = (request: BankRequest | undefined): boolean => request !== undefined && isOpenRequest(request);

/** Why a request ended without approval. */
export function endText(request: BankRequest | undefined): string {
  if (!request) return requestStatuses.lost ?? '';
  if (request.status !== 'declined') return t.expired;
  return `${t.declined} ${declineReasons[request.reason ?? 'other'] ?? ''}`;
}
