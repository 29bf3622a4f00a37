export { type AccountParts, accountId, normalizeAccount, parseAccount, sortAccounts } from './account-id.js';
export { formatAmount, parseAmount } from './amount.js';
export type { Api, GetOptions, GetPath, GetResult, PostBody, PostOptions, PostPath, PostResult } from './api.js';
export * from './approvals.js';
export { fromHex, hash, randomBytes, toHex } from './bytes.js';
export { Client, type ClientOptions, type SignOptions } from './client.js';
export { type Codec, decode, encode } from './codec.js';
export {
  ConnectionError,
  CursorError,
  InputError,
  type InputErrorCode,
  KeyOutsideWindowError,
  MissingHistoryError,
  ProblemError,
} from './errors.js';
export { staleReason } from './staleness.js';
export type { EventOptions, EventStream } from './events.js';
export * as codecs from './generated/codecs.js';
export type * from './generated/types.js';
export { giftLink, parseGiftLink } from './gift-link.js';
export { agreementId, derivedAccount, sealBid, singleKey } from './identifiers.js';
export * from './instructions.js';
export { OPEN_NOTE, openNotes } from './interbank/open-notes.js';
export { formatKeyFile, readKeyFile } from './key-file.js';
export { type KeyScheme, publicKeyOf } from './keys/scheme.js';
export { externalSigner, generateKey, signerFromSecret } from './keys/signers.js';
export { ProofError, type ProofErrorCode } from './proofs/error.js';
export { type ProvenBalance, type ProvenFact, type ProvenReceipt, verifyProof } from './proofs/proof.js';
export { formatCheckpoint, readTrustAnchor } from './proofs/trust-anchor.js';
export type { TrustAnchor } from './proofs/validators.js';
export type { ExceptionsRequest, Finding, ReviewRequest } from './reviews.js';
export type { Reader } from './signed-read.js';
export { type LocalSigner, type Signer, generateSigner, signerFromSeed } from './signer.js';
export { type SubmitOptions, type SubmitOutcome, earlierPayment } from './submission.js';
export { TaskClient } from './task-client.js';
export type { AccountEvent, AccountEvents, AccountStatement, Entry } from './tasks/bookings.js';
export type { RequestOutcome, RequestResult, ShopOrderState } from './tasks/checkout.js';
export type { MandateInfo } from './tasks/mandates.js';
export type { PayeeCheck } from './tasks/other-banks.js';
export type * from './tasks/requests.js';
export { type PayoutLineResult, PayoutResult, TaskError, type TaskOutcome, TaskResult } from './tasks/result.js';
export { newVoucherCode } from './tasks/values.js';
export {
  type Signed,
  type TransactionDraft,
  decodeTransaction,
  signTransaction,
  transactionId,
} from './transaction.js';
export type { Fetch } from './transport.js';
export { paymentId } from './well-known.js';
