/**
 * Deposits that are safe to repeat. All of their randomness follows from a key of the payer, so the same request gives
 * the same instructions in every SDK and in the CLI.
 *
 * The shared ledger sees a deposit as a transfer to a bank's settlement account. So that order keys and the duplicate
 * check can still tell payees apart, the transfer's text is a keyed hash of the sealed payee and text.
 */

import { ed25519 } from '@noble/curves/ed25519.js';
import { blake3 } from '@noble/hashes/blake3.js';
import { compare } from '../account-id.js';
import type { Api } from '../api.js';
import { fromHex, hash, toHex } from '../bytes.js';
import { type Codec, bytes, encode, invalid, option, text, tuple } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import type { DirectSealedLine, Instruction, Transfer } from '../generated/types.js';
import { digestOf } from '../identifiers.js';
import { transfer } from '../instructions.js';
import { type LocalSigner, type Signer, fullKeyOf } from '../signer.js';
import { account, digest } from '../well-known.js';
import { type InterbankLine, encodeLine } from './line.js';
import { sealLine } from './sealing.js';

/** How long a deposit stays open, in milliseconds: longer than a review by the payee's bank. */
const DEPOSIT_LASTS = 518_400_000n;

export type Payment = Omit<Transfer, 'amount' | 'refundableUntil'> & { amount: bigint };
export type Names = Pick<InterbankLine, 'payerName' | 'payeeName'>;

/** The same signature in every call. */
async function repeatableSignature(signer: Signer & Partial<LocalSigner>, message: Uint8Array): Promise<Uint8Array> {
  // As in the CLI, a P-256 or SM2 key signs with its derivation secret. Safari's WebCrypto randomizes even Ed25519.
  if (signer.seed) return ed25519.sign(message, signer.seed.subarray(-32));
  const signature = await signer.sign(message);
  if (fullKeyOf(signer) && toHex(await signer.sign(message)) !== toHex(signature)) {
    invalid('signers: a sealed payment needs a key with deterministic signatures, such as an Ed25519 key');
  }
  return signature;
}

/** The secret with which some signers seal, whatever their order. */
export async function payerSecret(signers: readonly Signer[]): Promise<Uint8Array> {
  const rank = (signer: Signer): string => `${fullKeyOf(signer) ? 1 : 0}${signer.publicKey}`;
  const [first] = [...signers].sort((left, right) => compare(rank(left), rank(right)));
  if (!first) invalid('signers: expected a signer or a list of signers');
  // No transaction has this hash.
  const challenge = fromHex(digestOf('syndic 2026 name v1', text(16), 'payer secret'));
  return hash('syndic 2026 payer secret v1', await repeatableSignature(first, challenge));
}

/** What one payer sends to the customers of one bank. */
export class Depositor {
  /** The bank's settlement account. */
  readonly account: string;
  /** A closure, so that logging does not reveal the secret. */
  private readonly hash: <T>(codec: Codec<T>, value: NoInfer<T>) => Uint8Array;
  private readonly chain: string;
  private readonly readers: readonly string[];

  constructor(chain: string, address: Api['DepositAddress'], secret: Uint8Array) {
    this.account = address.account;
    this.hash = (codec, value) => blake3(encode(codec, value), { key: secret });
    this.chain = chain;
    this.readers = address.readers;
  }

  /** The public text of a deposit. */
  tag(payer: string, payee: string, remittance: string | undefined): string {
    const mark = toHex(this.hash(text(4), 'mark'));
    const codec = tuple(text(3), account, account, option(text(560)), text(0));
    // The last member would name the payment request that the deposit pays.
    const tag = toHex(this.hash(codec, ['tag', payer, payee, remittance, '']));
    return `sealed ${mark.slice(0, 8)} ${tag.slice(0, 32)}`;
  }

  /** The transfer to the settlement account, and the deposit that names the payee. */
  deposit(payment: Payment, names: Names = {}): Instruction[] {
    const { from: payer, to: payee, amount, remittance } = payment;
    const endToEndId = payment.endToEndId ?? payment.order?.id;
    const content: InterbankLine = { kind: 'payment', amount, payer, payee, endToEndId, remittance, ...names };
    const wire: Transfer = { ...payment, amount: { type: 'Exact', value: amount } };
    const codec = tuple(text(4), digest, codecs.Transfer, bytes(0xffff));
    const secret = this.hash(codec, ['line', this.chain, wire, encodeLine(content)]);
    const line = sealLine(this.chain, content, this.readers, { secret });
    return [
      transfer({ ...payment, to: this.account, remittance: this.tag(payer, payee, remittance) }),
      { type: 'Direct', value: { type: 'Deposit', payer, payee: this.account, lasts: DEPOSIT_LASTS, line } },
    ];
  }

  /** The line of a message that carries a pull. The ledger gives it its amount. */
  sealPull(creditor: string, payer: string, object: Uint8Array): DirectSealedLine {
    const content: InterbankLine = { kind: 'pull', amount: 0n, payer: creditor, payee: payer, object };
    const secret = this.hash(tuple(text(4), bytes(0xffff)), ['pull', encodeLine(content)]);
    return sealLine(this.chain, content, this.readers, { secret });
  }
}
