/** Verifies proof files offline. Every result comes from the encoded bytes, and not from the JSON around them. */

import type { Api } from '../api.js';
import { fromHex, toHex } from '../bytes.js';
import { type Codec, decode, encode } from '../codec.js';
import * as codecs from '../generated/codecs.js';
import type * as wire from '../generated/types.js';
import { type FileContent, type JsonObject, isObject, parseDocument, reading, requireSame } from './document.js';
import { fail } from './error.js';
import { receiptsRoot, stateRoot } from './merkle.js';
import { type TrustAnchor, followStep, signerIndices, verifyCertificate } from './validators.js';

interface Attested {
  chain: string;
  epoch: bigint;
  height: bigint;
  block: string;
  /** The institutions that signed. */
  attestedBy: string[];
  /** The validators of `epoch`. Later proofs can be verified against them. */
  trusted: TrustAnchor;
  /** Fields of the file that the node wrote in words, and that this SDK cannot check. Do not show them as proven. */
  uncheckedFields: string[];
}

interface BalanceFacts {
  subject: 'balance';
  account: string;
  asset: string;
  available: bigint;
  held: bigint;
  frozen: Api['FreezeGrade'] | undefined;
}

interface ReceiptFacts {
  subject: 'receipt';
  transaction: string;
  position: number;
  state: 'applied' | 'refused';
  postings: Api['Posting'][];
  /** Also has the events, or the reason for the refusal. */
  receipt: wire.Receipt;
}

export type ProvenBalance = Attested & BalanceFacts;
export type ProvenReceipt = Attested & ReceiptFacts;
export type ProvenFact = ProvenBalance | ProvenReceipt;

const PROOF_BYTES_MAX = 1024 * 1024;
const PROOF_FILE_BYTES_MAX = 4 * PROOF_BYTES_MAX;
const FREEZE_GRADES = { HoldNew: 'hold-new', HoldAll: 'hold-all' } as const;

const unsupported = (): never => fail('format', 'this proof is not of a balance or a receipt: use `syndic verify`');

function verifyBalance(proof: wire.StateProof, attestation: wire.Attestation): BalanceFacts {
  if (proof.key.type !== 'Holding') return unsupported();
  if (stateRoot(proof) !== attestation.stateRoot) fail('path', 'the Merkle path does not lead to the attested state');
  const value = proof.value && decode(codecs.StateValue, proof.value);
  if (value && value.type !== 'Holding') fail('path', 'the value is not a balance');
  return {
    subject: 'balance',
    account: proof.key.account,
    asset: proof.key.asset,
    available: value?.available ?? 0n,
    held: value?.held ?? 0n,
    frozen: value?.frozen && FREEZE_GRADES[value.frozen],
  };
}

const postingOf = ({ instruction, place, asset, change, after }: wire.Posting): Api['Posting'] => ({
  instruction,
  ...(place.type === 'Account' && { account: place.value }),
  asset,
  amount: String(change.value),
  direction: change.type === 'Credit' ? 'credit' : 'debit',
  after: String(after),
});

function verifyStatement({ statement, attested: { attestation } }: wire.Proof): BalanceFacts | ReceiptFacts {
  if (statement.type === 'State') return verifyBalance(statement, attestation);
  if (statement.type !== 'Receipt') return unsupported();
  const { transaction, receipt, path } = statement;
  if (receipt.transaction !== transaction) fail('path', 'the receipt is of another transaction');
  if (receiptsRoot(receipt, path) !== attestation.receiptsRoot) {
    fail('path', 'the Merkle path does not lead to the attested receipts');
  }
  const { outcome } = receipt;
  const state = outcome.type === 'Applied' ? 'applied' : 'refused';
  const postings = outcome.type === 'Applied' ? outcome.postings.map(postingOf) : [];
  return { subject: 'receipt', transaction, position: path.position, state, postings, receipt };
}

/** Format 1 is for the receipts that release 0.1.0 can read. */
function formatOf({ type, outcome }: wire.Receipt): 1 | 2 {
  if (outcome.type === 'Applied') return type === 'Version1' ? 1 : 2;
  const { reason } = outcome;
  const isBefore = <T>(codec: Codec<T>, left: T, right: NoInfer<T>): boolean =>
    (encode(codec, left)[0] ?? 0) < (encode(codec, right)[0] ?? 0);
  const isOld =
    reason.type === 'InvariantViolated'
      ? isBefore(codecs.Invariant, reason.value, 'FamilyRulesHold')
      : isBefore(codecs.RefusalReason, reason, { type: 'NotActive', value: 0 });
  return isOld ? 1 : 2;
}

/** The fields that the file must have for its facts. Those in `unchecked` are copied from the file. */
function expectedFields(facts: BalanceFacts | ReceiptFacts, file: JsonObject): [JsonObject, unchecked: string[]] {
  if (facts.subject === 'balance') {
    return [{ ...facts, format: 'syndic proof 1', available: String(facts.available), held: String(facts.held) }, []];
  }
  const { receipt, postings, ...rest } = facts;
  const fields = { ...rest, format: `syndic proof ${formatOf(receipt)}` };
  const copy = (value: unknown): JsonObject => (isObject(value) ? value : {});
  if (receipt.outcome.type === 'Refused') {
    const { code, message, payment_transaction } = copy(file['refusal']);
    const refusal = { code, message, payment_transaction, instruction: receipt.outcome.instruction };
    return [{ ...fields, refusal }, ['refusal']];
  }
  if (receipt.type === 'Version1') return [{ ...fields, postings }, []];
  const events = receipt.events.map(({ instruction }, index) => ({
    ...copy(copy(file['events'])[index]),
    instruction,
  }));
  return [{ ...fields, postings, events }, ['events']];
}

/** Verifies the proof of a balance or a receipt. `file` can also be a response of `/v1/proofs/`. */
export function verifyProof(file: FileContent | Api['ProofDocument'], anchor: TrustAnchor): ProvenFact {
  return reading('proof file', () => {
    const content = typeof file === 'string' || file instanceof Uint8Array ? file : JSON.stringify(file);
    if (content.length > PROOF_FILE_BYTES_MAX) fail('format', 'the file is too large to be a proof');
    const document = parseDocument(content);
    if (typeof document['proof'] !== 'string') fail('format', 'this is not a proof file');
    const bytes = fromHex(document['proof']);
    if (bytes.length > PROOF_BYTES_MAX) fail('format', 'the file is too large to be a proof');
    const proof = decode(codecs.Proof, bytes);

    const { chain, epoch, height, block, ...roots } = proof.attested.attestation;
    if (chain !== anchor.chain) fail('chain', `the proof is from chain ${chain}, but chain ${anchor.chain} is trusted`);
    const steps = proof.steps.filter((step) => step.validators.epoch > anchor.epoch);
    const trusted = steps.reduce((set, step) => followStep(step, set), anchor);
    const attestedBy = verifyCertificate(proof.attested, trusted).map(({ institution }) => institution);
    const facts = verifyStatement(proof);

    const [fields, uncheckedFields] = expectedFields(facts, document);
    requireSame(document, {
      ...fields,
      chain,
      epoch: String(epoch),
      height: String(height),
      block,
      state_root: roots.stateRoot,
      receipts_root: roots.receiptsRoot,
      attested_by: signerIndices(proof.attested),
      proof: toHex(bytes),
    });
    return { ...facts, chain, epoch, height, block, attestedBy, trusted, uncheckedFields };
  });
}
