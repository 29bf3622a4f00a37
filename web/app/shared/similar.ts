// Stops a payment that repeats one of the last five days, which may have come from another device or program.
import type { Api, Client } from '@syndic/sdk';
import { fold } from './fold.ts';
import { dateTime } from './format.ts';
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    similar: (reference: string, at: string) =>
      `Nothing was sent. You paid this account the same amount with the reference ${reference} on ${at}.`,
    waiting: (reference: string) =>
      `Nothing was sent. The same payment with the reference ${reference} is waiting for approval or for its date.`,
    unchecked: 'Nothing was sent, because it could not be checked whether you already paid this. Try again.',
    incomplete:
      'Nothing was sent. This service lacks some payments of the last five days, so it cannot tell whether you ' +
      'already paid this. Ask your bank or the recipient.',
  },
  {
    similar: (reference, at) => `本次未付款。你已于 ${at} 向该账户支付过相同金额，单号同为 ${reference}。`,
    waiting: (reference) => `本次未付款。单号同为 ${reference} 的相同款项正在等待审批或执行日期。`,
    unchecked: '本次未付款：暂时无法核对是否已支付过这笔款项，请重试。',
    incomplete: '本次未付款：该服务缺少最近五天的部分记录，无法核对是否已支付过这笔款项。请向开户银行或收款方确认。',
  },
);

const PERIOD = 5 * 24 * 3_600_000;

export interface Outgoing {
  from: string;
  to: string;
  asset: string;
  amount: bigint;
  endToEndId: string | undefined;
  /** Earlier refunds that were subtracted from what is left to refund, which therefore are not duplicates. */
  counted?: string[];
}

/** Nothing was signed. The user may pay anyway by accepting the finding. */
export class SimilarPaymentError extends UserError {
  constructor(
    message: string,
    /** The id of the newest similar payment, or why the check failed. */
    readonly finding: string,
  ) {
    super(message);
  }
}

const isSameId = (left: string | undefined, right: string | undefined): boolean =>
  left !== undefined && right !== undefined && fold(left) === fold(right);

/** The id of the file, approval request or standing order that will make the same payment. */
async function findWaiting(client: Client, payment: Outgoing): Promise<string | undefined> {
  let after: string | undefined;
  do {
    const query = { account: payment.from, after };
    const page: Api['RecentPaymentPage'] = await client.get('/v1/payment-checks/recent', { query });
    const waiting = page.payments.filter(({ time }) => time === undefined);
    const same = waiting.find(
      (each) =>
        each.counterparty === payment.to &&
        each.asset === payment.asset &&
        BigInt(each.amount) === payment.amount &&
        isSameId(each.end_to_end_id ?? each.id, payment.endToEndId),
    );
    if (same) return same.payment;
    // Waiting payments come first.
    after = waiting.length === page.payments.length ? page.next : undefined;
  } while (after !== undefined);
  return undefined;
}

async function find(client: Client, payment: Outgoing, now: number): Promise<SimilarPaymentError | undefined> {
  const { from: account, to: counterparty, asset, amount, endToEndId, counted = [] } = payment;
  if (!endToEndId) return undefined;
  const waiting = await findWaiting(client, payment);
  if (waiting) return new SimilarPaymentError(t.waiting(endToEndId), waiting);
  const from = String(Math.round(now) - PERIOD);
  const filter = { account, counterparty, asset, amount: String(amount), from, newest_first: true, limit: 1000 };
  let isIncomplete = false;
  let after: string | undefined;
  do {
    const page: Api['BookingPage'] = await client.get('/v1/bookings', { query: { ...filter, after } });
    const debits = page.bookings.filter((each) => each.direction === 'debit' && !counted.includes(each.payment));
    const same = debits.find((booking) => isSameId(booking.end_to_end_id, endToEndId));
    if (same) return new SimilarPaymentError(t.similar(endToEndId, dateTime(same.time)), same.payment);
    // A booking of unknown kind has lost its references.
    isIncomplete ||= page.missing_through !== undefined || debits.some(({ kind }) => kind === 'unknown');
    after = page.next;
  } while (after !== undefined);
  return isIncomplete ? new SimilarPaymentError(t.incomplete, 'incomplete') : undefined;
}

/**
 * Throws a `SimilarPaymentError` if a payment with the same parties, amount and non-empty end-to-end id was made in the
 * five days before `now` or is waiting, or if the node cannot tell. `accepted` is the one finding that the user chose to pay despite.
 */
export async function checkSimilar(client: Client, payment: Outgoing, now: number, accepted?: string): Promise<void> {
  const stop = await find(client, payment, now).catch(() => new SimilarPaymentError(t.unchecked, 'unchecked'));
  if (stop && stop.finding !== accepted) throw stop;
}
