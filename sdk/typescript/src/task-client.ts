import type { Api } from './api.js';
import { Client } from './client.js';
import { Deadline } from './deadline.js';
import type { Signer } from './signer.js';
import { type AccountEvents, type AccountStatement, followAccount, statement } from './tasks/bookings.js';
import * as checkout from './tasks/checkout.js';
import * as mandates from './tasks/mandates.js';
import { type PayeeCheck, confirmPayee } from './tasks/other-banks.js';
import * as payments from './tasks/payments.js';
import { payOut } from './tasks/payout.js';
import { refundOrder, returnPayment } from './tasks/refunds.js';
import type * as requests from './tasks/requests.js';
import type { PayoutResult, TaskResult } from './tasks/result.js';
import type { Ledger } from './tasks/task.js';
import * as vouchers from './tasks/vouchers.js';
import { runKeyed } from './tasks/window.js';

/** A `Client` with the tasks. It is a subclass so that bundlers can omit the tasks from programs that use none. */
export class TaskClient extends Client {
  override readAs(account: string, signer: Signer): TaskClient {
    const client = new TaskClient({ ...this.options, readAs: { account, signer } });
    client.transport = this.transport;
    return client;
  }

  /** Opens an account with one key. The operator of its institution signs. */
  openAccount(request: requests.OpenAccountRequest): Promise<TaskResult> {
    return runKeyed(payments.openAccount, this.ledger(), request);
  }

  /** Pays an exact amount once. For a customer of another bank, it waits until the payment is settled or returned. */
  pay(request: requests.PayRequest): Promise<TaskResult> {
    return runKeyed(payments.pay, this.ledger(), request);
  }

  /** Pays several payees, all or none. The payer signs. */
  split(request: requests.SplitRequest): Promise<TaskResult> {
    return runKeyed(payments.split, this.ledger(), request);
  }

  /** Pays each line of a list once. Calling it again pays only the lines that are still unpaid. */
  payOut(request: requests.PayOutRequest): Promise<PayoutResult> {
    return payOut(this.ledger(), request);
  }

  /** The duplicate check of each intended payment, in order. */
  async checkPayments(request: Api['PaymentChecksRequest'], signal?: AbortSignal): Promise<Api['PaymentCheck'][]> {
    return [...(await this.ledger().client.post('/v1/payment-checks', request, signal)).checks];
  }

  /** On a private ledger: opens a payee at another bank, and asks that bank whether the name is the holder's. */
  confirmPayee(request: requests.ConfirmPayeeRequest): Promise<PayeeCheck> {
    return confirmPayee(this.ledger(), request);
  }

  /** Reserves an amount for a payee. The payer signs. */
  hold(request: requests.HoldRequest): Promise<TaskResult> {
    return runKeyed(payments.hold, this.ledger(), request);
  }

  /** Pays a part or all of a hold, and releases the rest. The payee signs. */
  capture(request: requests.CaptureRequest): Promise<TaskResult> {
    return runKeyed(payments.capture, this.ledger(), request);
  }

  /** Ends a hold without a payment. The payee signs. */
  release(request: requests.ReleaseRequest): Promise<TaskResult> {
    return runKeyed(payments.release, this.ledger(), request);
  }

  /** Allows a creditor to collect direct debits. The payer signs. */
  grantMandate(request: requests.GrantMandateRequest): Promise<TaskResult> {
    return runKeyed(mandates.grantMandate, this.ledger(), request);
  }

  /** Collects a direct debit once. The creditor signs. For a payer on another ledger, it waits for the answer. */
  collect(request: requests.CollectRequest): Promise<TaskResult> {
    return mandates.collect(this.ledger(), request);
  }

  /** Ends a mandate. The payer signs. */
  revokeMandate(request: requests.EndMandateRequest): Promise<TaskResult> {
    return runKeyed(mandates.revokeMandate, this.ledger(), request);
  }

  /** Ends a mandate. The creditor signs. */
  surrenderMandate(request: requests.EndMandateRequest): Promise<TaskResult> {
    return runKeyed(mandates.surrenderMandate, this.ledger(), request);
  }

  /** The state and limits of a mandate, if there is one. Throws `InputError` if the payer's own bank keeps it. */
  getMandate(request: requests.GetMandateRequest): Promise<mandates.MandateInfo | undefined> {
    return mandates.getMandate(this.ledger(), request);
  }

  /** Asks for a payment, and returns the link for the customer. The payee signs. */
  requestPayment(request: requests.KeyOrOrder<requests.RequestPaymentRequest>): Promise<checkout.RequestResult> {
    return runKeyed(checkout.requestPayment, this.ledger(), request);
  }

  /** Like `requestPayment`, for a hold with the same reference. */
  requestHold(request: requests.KeyOrOrder<requests.RequestHoldRequest>): Promise<checkout.RequestResult> {
    return runKeyed(checkout.requestHold, this.ledger(), request);
  }

  /** Like `requestPayment`, for a mandate with the same reference. Accepting it pays nothing. */
  requestMandate(request: requests.KeyOrOrder<requests.RequestMandateRequest>): Promise<checkout.RequestResult> {
    return runKeyed(checkout.requestMandate, this.ledger(), request);
  }

  /** What became of a request. Fulfil an order only if its status is `done`. */
  requestOutcome(request: requests.RequestOutcomeRequest): Promise<checkout.RequestOutcome> {
    return checkout.requestOutcome(this.ledger(), request);
  }

  /** The state of an order, with what was paid and refunded. One that never had a link is `unpaid`. */
  getOrder(request: requests.GetOrderRequest): Promise<Required<checkout.ShopOrderState>> {
    return checkout.getOrder(this.ledger(), request);
  }

  /** Refunds a paid order: first its gift cards, then its money, and last its vouchers, whole. The payee signs. */
  refundOrder(request: requests.RefundOrderRequest): Promise<TaskResult> {
    return runKeyed(refundOrder, this.ledger(), request);
  }

  /** Ends an open request. The payee signs. */
  cancelRequest(request: requests.CancelRequestRequest): Promise<TaskResult> {
    return runKeyed(checkout.cancelRequest, this.ledger(), request);
  }

  /** Returns a part or all of a payment. Its payee signs. */
  returnPayment(request: requests.ReturnPaymentRequest): Promise<TaskResult> {
    return runKeyed(returnPayment, this.ledger(), request);
  }

  /** Creates a voucher with its terms, and mints it. */
  issueVoucher(request: requests.IssueVoucherRequest): Promise<TaskResult> {
    return runKeyed(vouchers.issueVoucher, this.ledger(), request);
  }

  /** Makes one voucher redeemable with a code. Its holder signs. */
  presentVoucher(request: requests.PresentVoucherRequest): Promise<TaskResult> {
    return runKeyed(vouchers.presentVoucher, this.ledger(), request);
  }

  /** Redeems a presented voucher for a purchase. The merchant signs. */
  redeemVoucher(request: requests.RedeemVoucherRequest): Promise<TaskResult> {
    return runKeyed(vouchers.redeemVoucher, this.ledger(), request);
  }

  /** The bookings of a period, with the opening and closing balance. */
  statement(request: requests.StatementRequest): Promise<AccountStatement> {
    return statement(this.ledger(), request);
  }

  /** The applied transactions of an account, each once and in order, across reconnections. */
  followAccount(request: requests.FollowAccountRequest): AccountEvents {
    return followAccount(this.ledger(), request);
  }

  private ledger(): Ledger {
    const { chain, readAs, token } = this.options;
    const client = new TaskClient(this.options);
    client.transport = this.transport;
    client.requiresCurrent = true;
    const deadline = new Deadline();
    client.taskDeadline = deadline;
    return { client, transport: this.transport, chain, deadline, signsReads: readAs !== undefined && !token };
  }
}
