// Requests that customers and shops send to their bank, and the instructions with which its staff decide them.
import { type Api, type Instruction, type Signer, hash, idempotencyKey, randomBytes, toHex } from '@syndic/sdk';
import { isRefused } from './errors.ts';
import { chainId, ledger, ledgerNow } from './ledger.ts';

export type BankRequest = Api['BankRequest'];
export type DeclineReason = Api['DeclineReason'];

export interface RequestFields {
  kind: BankRequest['kind'];
  account?: string;
  shop_name?: string;
  asset?: string;
  /** In minor units. */
  amount?: string;
  name?: string;
  contact?: string;
  note?: string;
}

/** Plain JSON. Store it before sending it, and send the same one again after a lost answer. */
export interface SignedRequest {
  /** Shows the request's status to anyone who knows it, so it stays off the chain. */
  id: string;
  /** Names the request on the ledger. For a top-up or a recovery, only the reference in the bank's answer does. */
  reference: string;
  content: string;
  key: string;
  signature: string;
}

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

export const loadBank = (): Promise<Api['Bank']> => ledger.get('/v1/bank');

/** What a customer quotes to the bank: the last 12 digits of a request's reference. */
export const shortReference = (reference: string): string =>
  /^[a-z-]+-[0-9a-f]{16,}(\w{4})(\w{4})(\w{4})$/.exec(reference)?.slice(1).join('-').toUpperCase() ?? reference;

/** The pages' keys are Ed25519 keys. Blank fields are left out. */
export async function signRequest(fields: RequestFields, signer: Signer): Promise<SignedRequest> {
  const [chain, { institution }] = await Promise.all([chainId(), loadBank()]);
  // A pasted line break would make the node refuse the request.
  const tidy = (_: string, value: unknown): unknown =>
    typeof value === 'string' ? value.replace(/\p{Cc}+/gu, ' ').trim() || undefined : value;
  const created = String(Math.round(ledgerNow()));
  const content = JSON.stringify({ ...fields, bank: institution, created, nonce: toHex(randomBytes(16)) }, tidy);
  const key = signer.publicKey;
  const text = utf8(['POST', '/v1/bank-requests', chain, key, content].join('\n'));
  const digest = hash('syndic 2026 signed read v1', text);
  const reference = `request-${toHex(hash('syndic 2026 name v1', digest)).slice(0, 32)}`;
  return { id: toHex(digest), reference, content, key, signature: `ed25519:${toHex(await signer.sign(digest))}` };
}

export const sendRequest = ({ content, key, signature }: SignedRequest): Promise<BankRequest> =>
  ledger.post('/v1/bank-requests', { content, key, signature });

/** The request without its personal fields, or `undefined` if the node does not have it. */
export const loadRequest = (id: string): Promise<BankRequest | undefined> =>
  ledger.find('/v1/bank-requests/{request}', { path: { request: id } });

/**
 * The request, which is sent again if the bank does not have it. Its decision is on the ledger, so that repeats nothing.
 * Returns `undefined` if the bank no longer accepts it.
 */
export async function loadOrResend(signed: SignedRequest): Promise<BankRequest | undefined> {
  const known = await loadRequest(signed.id);
  try {
    return known ?? (await sendRequest(signed));
  } catch (error) {
    if (isRefused(error)) return undefined;
    throw error;
  }
}

/** The first instruction of every decision, so that the ledger applies only one. */
export const decisionKey = (request: BankRequest): Instruction =>
  idempotencyKey({ by: request.decided_by, key: request.reference });

export const declineInstructions = (request: BankRequest, reason: DeclineReason): Instruction[] => [
  decisionKey(request),
  idempotencyKey({ by: request.decided_by, key: `${request.reference}:${reason}` }),
];
