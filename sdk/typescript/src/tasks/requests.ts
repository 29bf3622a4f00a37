/** The arguments of the tasks. docs/integrate/tasks.md describes them. Amounts are decimals such as `'12.50'`. */

import type { Api } from '../api.js';
import type { Signer } from '../signer.js';

/** The sum of its parts, and at least one millisecond. A day has 24 hours. */
export interface Duration {
  days?: number | undefined;
  hours?: number | undefined;
  minutes?: number | undefined;
  seconds?: number | undefined;
  milliseconds?: number | undefined;
}

export interface TaskOptions {
  signers: Signer | readonly Signer[];
  /** Names this request for ever, in 1 to 64 bytes. Take it from your own records, such as an invoice number. */
  idempotencyKey: string;
  /**
   * Makes it a dated key, such as `'2027-01-05'`, which the ledger remembers only for a few days. It needs protocol 7.
   * The date is part of the key: store it with the request, and never read the clock for a retry. `payOut` and
   * `collect` refuse it.
   */
  keyDate?: string | undefined;
  /** Limits the whole task but for its signers; in `payOut`, each step. The default is 30 seconds. */
  timeout?: Duration | undefined;
  /** Aborting rejects with the signal's reason. Treat that like the outcome `unknown`. */
  signal?: AbortSignal | undefined;
}

export interface PaymentReferences {
  remittance?: string | undefined;
  endToEndId?: string | undefined;
}

export interface SettlementOverride {
  /** Confirms that a payment to a settlement account is meant for the bank itself, and is no refund to its customer. */
  toBank?: boolean | undefined;
}

export interface OpenAccountRequest extends TaskOptions {
  account: string;
  publicKey: string;
  label?: string | undefined;
}

export interface PayRequest extends TaskOptions, PaymentReferences, SettlementOverride {
  payer: string;
  payee: string;
  asset: string;
  amount: string;
  /** Up to 140 characters. The names are sent only to a payee on another ledger. */
  payeeName?: string | undefined;
  payerName?: string | undefined;
  /** The invoice number. From protocol 6 the ledger pays it once, under any key. It is the default `remittance`. */
  invoice?: string | undefined;
  /** With `invoice`: the supplier's number, if the payer's files declare one. */
  supplier?: string | undefined;
  /** With `invoice`: the number of the instalment. The default is 1. */
  part?: number | undefined;
  /** With `invoice`: a person's decision to pay it after the refusal `similar_order` or `invoice_returned`. */
  allowSimilar?: boolean | undefined;
}

export interface SplitShare {
  payee: string;
  amount: string;
}

export interface SplitRequest extends TaskOptions, PaymentReferences, SettlementOverride {
  payer: string;
  asset: string;
  /** 1 to 32 parts, each to another payee. */
  parts: readonly SplitShare[];
}

export interface ConfirmPayeeRequest extends Pick<TaskOptions, 'timeout' | 'signal'> {
  payer: string;
  payee: string;
  /** Without a name, the payee's bank is not asked. */
  name?: string | undefined;
}

export interface ReleaseRequest extends TaskOptions {
  payer: string;
  payee: string;
  reference: string;
}

export interface CaptureRequest extends ReleaseRequest {
  amount: string;
}

export interface HoldRequest extends CaptureRequest {
  asset: string;
  /** The default is 7 days. */
  validFor?: Duration | undefined;
  remittance?: string | undefined;
}

export interface GrantMandateRequest extends TaskOptions {
  payer: string;
  creditor: string;
  reference: string;
  asset: string;
  /** The limit of each collection. */
  maxAmount: string;
  maxPerMonth?: string | undefined;
  /** The default is no end. */
  validFor?: Duration | undefined;
  purpose?: string | undefined;
  /** The sub-merchants for which the creditor collects. */
  payees?: readonly string[] | undefined;
}

export interface CollectRequest extends TaskOptions, PaymentReferences {
  payer: string;
  creditor: string;
  reference: string;
  asset: string;
  amount: string;
  /** One of the mandate's `payees`. The default is the creditor. */
  payee?: string | undefined;
}

export interface GetMandateRequest extends Pick<TaskOptions, 'signal'> {
  payer: string;
  creditor: string;
  reference: string;
}

export interface EndMandateRequest extends GetMandateRequest, TaskOptions {}

export interface RequestPaymentRequest extends TaskOptions {
  payee: string;
  /** The order number, in 1 to 36 bytes. */
  reference: string;
  asset: string;
  amount: string;
  note?: string | undefined;
  /** Where the customer goes afterwards. It is on the ledger, so it must hold no secret. */
  returnUrl?: string | undefined;
  /** The default is 30 minutes. */
  validFor?: Duration | undefined;
  /** The shop's order, in 1 to 128 bytes. It has at most one payable link, and needs no `idempotencyKey`. */
  order?: string | undefined;
  /** Lets the customer's vouchers and gift cards pay any part of the amount. It needs protocol 6. */
  acceptVouchers?: boolean | undefined;
}

export interface RequestHoldRequest extends Omit<RequestPaymentRequest, 'acceptVouchers'> {
  /** How long the hold lasts after the request's deadline. The default is 7 days. */
  holdFor?: Duration | undefined;
}

export interface RequestMandateRequest extends Omit<RequestPaymentRequest, 'acceptVouchers'> {
  /** `amount` is the limit of each such period. The default is `month`. */
  period?: Api['PeriodText'] | undefined;
  /** The IANA time zone whose days begin the periods, such as `Europe/Berlin`. It needs protocol 6. */
  timeZone?: string | undefined;
  /** With `timeZone`: for how many later periods an amount that was not collected can still be; at most 12. */
  arrears?: number | undefined;
}

/** A checkout's request, whose `idempotencyKey` is optional if it names an order. */
export type KeyOrOrder<Request extends RequestPaymentRequest> =
  Request | (Omit<Request, 'idempotencyKey'> & { order: string; idempotencyKey?: string | undefined });

export interface GetOrderRequest extends Pick<TaskOptions, 'signal'> {
  payee: string;
  order: string;
}

export interface RefundOrderRequest extends TaskOptions {
  payee: string;
  order: string;
  /** The default is all that is left. */
  amount?: string | undefined;
  reasonCode?: string | undefined;
  reason?: string | undefined;
}

export interface RequestOutcomeRequest extends Pick<TaskOptions, 'signal'> {
  /** The `request` of a `RequestResult`. */
  request: string;
}

export interface CancelRequestRequest extends RequestOutcomeRequest, TaskOptions {
  payee: string;
}

export interface ReturnPaymentRequest extends TaskOptions {
  payee: string;
  /** `TRANSACTION`, `TRANSACTION:INSTRUCTION` or `TRANSACTION:INSTRUCTION.PART`. */
  payment: string;
  /** The default is all that has not been returned yet. */
  amount?: string | undefined;
  reasonCode?: string | undefined;
  reason?: string | undefined;
}

export interface IssueVoucherRequest extends TaskOptions {
  /** An institution. Its operator and the fund sign. */
  issuer: string;
  /** The code of the new asset. */
  voucher: string;
  name: string;
  currency: string;
  value: string;
  fund: string;
  merchants: readonly string[];
  count: number;
  /** The default is the fund. */
  holder?: string | undefined;
  /** The default is 365 days. */
  validFor?: Duration | undefined;
  minPurchase?: string | undefined;
}

export interface PresentVoucherRequest extends TaskOptions {
  holder: string;
  voucher: string;
  /** From `newVoucherCode`. Store it before this call. */
  code: string;
  /** The default is 10 minutes. */
  validFor?: Duration | undefined;
}

export interface RedeemVoucherRequest extends TaskOptions {
  merchant: string;
  code: string;
  purchase: string;
  sale?: string | undefined;
}

export interface PayOutLine extends PaymentReferences {
  /** Unique in the list, in 1 to 36 bytes. */
  id: string;
  payee: string;
  amount: string;
}

export interface PayOutRequest extends TaskOptions, SettlementOverride {
  payer: string;
  asset: string;
  /** 1 to 10,000 lines. */
  lines: readonly PayOutLine[];
}

export interface StatementRequest {
  account: string;
  asset: string;
  since?: Date | undefined;
  /** Exclusive. */
  until?: Date | undefined;
  signal?: AbortSignal | undefined;
}

export interface FollowAccountRequest {
  account: string;
  /** The cursor of the last event that was processed. The default is the start of the chain. */
  after?: string | undefined;
  /** Ends the iteration. */
  signal?: AbortSignal | undefined;
}
