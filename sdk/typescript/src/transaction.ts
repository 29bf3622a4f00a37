import { compare } from './account-id.js';
import { fromHex, hash, randomBytes, toHex } from './bytes.js';
import { decode, encode, invalid } from './codec.js';
import * as codecs from './generated/codecs.js';
import type { Instruction, Transaction } from './generated/types.js';
import { digestOf } from './identifiers.js';
import { keyEntry, messageFor } from './keys/scheme.js';
import { checkInstruction } from './misplaced.js';
import { type Signer, fullKeyOf } from './signer.js';
import { ed25519Text } from './well-known.js';

const ID_CONTEXT = 'syndic 2026 transaction id v1';
const TRANSACTION_BYTES_MAX = 64 * 1024;

/** A signed transaction, as plain JSON that can be stored and submitted again. */
export interface Signed {
  readonly id: string;
  /** Milliseconds since 1970. */
  readonly validUntil: number;
  /** The encoded transaction with its signatures. */
  readonly hex: string;
}

export interface TransactionDraft {
  chain: string;
  validUntil: bigint | number;
  instructions: readonly Instruction[];
  /** 16 bytes that distinguish otherwise equal transactions. The default is random. */
  reference?: Uint8Array | undefined;
}

export const transactionId = (content: Transaction): string => digestOf(ID_CONTEXT, codecs.Transaction, content);

/** Signs without a node. The signers can be in any order, and can repeat. */
export async function signTransaction(draft: TransactionDraft, signers: readonly Signer[]): Promise<Signed> {
  if (draft.instructions.length === 0) invalid('a transaction needs at least one instruction');
  if (signers.length === 0) invalid('a transaction needs at least one signer');
  draft.instructions.forEach(checkInstruction);
  const distinct = new Map(signers.map((signer) => [signer.publicKey, signer]));
  const sorted = [...distinct.values()].sort((left, right) => compare(left.publicKey, right.publicKey));
  const fullKeys = sorted.map(fullKeyOf);
  const content: Transaction = {
    chain: draft.chain,
    validUntil: BigInt(draft.validUntil),
    reference: draft.reference ?? randomBytes(16),
    signers: sorted.map((signer) => signer.publicKey),
    instructions: [...draft.instructions],
  };
  const payload = encode(codecs.Transaction, content);
  const id = toHex(hash(ID_CONTEXT, payload));
  const made = sorted.map((signer, index) => signer.sign(messageFor(fullKeys[index], ID_CONTEXT, payload)));
  const entries = fullKeys.flatMap((key) => (key ? [keyEntry(key)] : []));
  const signatures = [...(await Promise.all(made)), ...entries].map(ed25519Text);
  const bytes = encode(codecs.SignedTransaction, { content, signatures });
  if (bytes.length > TRANSACTION_BYTES_MAX) invalid(`a transaction has at most ${TRANSACTION_BYTES_MAX} bytes`);
  return { id, validUntil: Number(content.validUntil), hex: toHex(bytes) };
}

export const decodeTransaction = (signed: Pick<Signed, 'hex'>): Transaction =>
  decode(codecs.SignedTransaction, fromHex(signed.hex)).content;
