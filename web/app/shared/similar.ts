// The duplicate check of every page. The node has the rules: docs/reference/duplicate-check.md.
import { type Api, type Client, ProblemError } from '@syndic/sdk';
import { dateTime } from './format.ts';
import { defineMessages } from './i18n.ts';
import { UserError } from './user-error.ts';

const t = defineMessages(
  {
    unsent: (reason: string) => `Nothing was sent. ${reason}`,
    same: 'the same amount',
    other: 'another amount',
    paid: (amount: string, reference: string, at: string) =>
      `You sent this account ${amount} with the reference ${reference} on ${at}.`,
    waiting: (amount: string, reference: string) =>
      `A payment of ${amount} to this account with the reference ${reference} is already waiting.`,
    repeat: 'This may repeat an earlier payment.',
    unchecked: 'It could not be checked whether you already paid this. Try again.',
    incomplete:
      'This service lacks some earlier payments, so it cannot tell whether you already paid this. Ask your bank or ' +
      'the recipient.',
  },
  {
    unsent: (reason) => `本次未付款。${reason}`,
    same: '金额相同',
    other: '金额不同',
    paid: (amount, reference, at) => `你已于 ${at} 向该账户汇出过单号同为 ${reference} 的款项，${amount}。`,
    waiting: (amount, reference) => `已有一笔单号同为 ${reference} 的款项等待付给该账户，${amount}。`,
    repeat: '这笔款项可能与此前的付款重复。',
    unchecked: '暂时无法核对是否已支付过，请重试。',
    incomplete: '该服务缺少部分历史记录，无法核对是否已支付过。请向开户银行或收款方确认。',
  },
);

const PAYMENTS_MAX = 5000;
/** The usual proxy in front of a public listener takes bodies of up to 512 KiB. */
const BYTES_MAX = 500_000;

export type Check = Api['PaymentCheck'];
export type CheckOptions = Partial<Omit<Api['PaymentChecksRequest'], 'payments'>>;
type Intended = Api['IntendedPayment'];

/** Nothing was signed. The user may pay anyway by accepting the finding. */
export class SimilarPaymentError extends UserError {
  constructor(
    reason: string,
    /** Names the similar payments, or why the check failed. */
    readonly finding: string,
  ) {
    super(t.unsent(reason));
  }
}

/** The node refused the check, or did not answer. */
export class UncheckedError extends SimilarPaymentError {}

/** For `catch`: returns what stopped a payment, so that the user can be asked about it. */
export function asStop(error: unknown): SimilarPaymentError {
  if (error instanceof SimilarPaymentError) return error;
  throw error;
}

export const wasPaid = ({ payment }: Check): boolean => payment?.state === 'paid' || payment?.state === 'returned';

/** Names the other payment of a check. */
export const otherOf = ({ payment: other }: Check): string | undefined =>
  other && JSON.stringify([other.payment ?? other.source, other.payee, other.run, other.order, other.end_to_end_id]);

/** Splits payments into requests. Those to one payee stay together, unless they fill a request. */
function requestsOf(payments: readonly Intended[]): [number, Intended][][] {
  const encoder = new TextEncoder();
  const longest = payments.reduce((bytes, each) => Math.max(bytes, encoder.encode(JSON.stringify(each)).length + 1), 1);
  const most = Math.min(PAYMENTS_MAX, Math.ceil(BYTES_MAX / longest));
  if (payments.length <= most) return payments.length > 0 ? [[...payments.entries()]] : [];
  const rest = [...payments.entries()].sort(([, left], [, right]) =>
    (left.payee ?? '').localeCompare(right.payee ?? ''),
  );
  const requests = [];
  while (rest.length > 0) {
    const next = rest[most];
    requests.push(rest.splice(0, (next && rest.findIndex(([, { payee }]) => payee === next[1].payee)) || most));
  }
  return requests;
}

/** The node's answer for each payment, in the same order. Throws an `UncheckedError` if there is none. */
export async function checkPayments(
  client: Client,
  payments: readonly Intended[],
  options: CheckOptions = {},
): Promise<Check[]> {
  const found: { place: number; request: number; check: Check }[] = [];
  for (const [request, rows] of requestsOf(payments).entries()) {
    const body = { ...options, payments: rows.map(([, payment]) => payment) };
    const { checks } = await client.post('/v1/payment-checks', body).catch((error: unknown) => {
      const finding = error instanceof ProblemError && [409, 412].includes(error.status) ? 'incomplete' : 'unchecked';
      throw new UncheckedError(t[finding], finding);
    });
    for (const [index, [place]] of rows.entries()) {
      const check = checks[index];
      if (!check) throw new UncheckedError(t.unchecked, 'unchecked');
      found.push({ place, request, check: { ...check, row: rows[check.row ?? -1]?.[0] } });
    }
  }
  // A payment settles one row, which the node can ensure only within a request.
  const settled = found.filter(({ check }) => check.status === 'paid' || check.status === 'pending');
  const owners = new Map(settled.map(({ check, request }) => [otherOf(check), request]));
  for (const { check, request } of found.filter((each) => each.check.decision_keys?.length)) {
    if ((owners.get(otherOf(check)) ?? request) === request) owners.set(otherOf(check), request);
    else check.decision_keys = [];
  }
  return found.sort((left, right) => left.place - right.place).map(({ check }) => check);
}

export interface Outgoing {
  from: string;
  to: string;
  asset: string;
  amount: bigint;
  endToEndId: string | undefined;
  remittance?: string | undefined;
  /** For a deposit, the reference for which `endToEndId` stands. */
  sealedReference?: string | undefined;
  /** Earlier refunds that were subtracted from what is left to refund, which therefore are not duplicates. */
  counted?: string[];
}

function describe(check: Check, outgoing: readonly Outgoing[]): string {
  const { payment: other, differs = [] } = check;
  if (!other) return t.repeat;
  const amount = differs.includes('amount') || differs.includes('asset') ? t.other : t.same;
  const sealed = outgoing.find(({ endToEndId }) => endToEndId === other.end_to_end_id)?.sealedReference;
  const reference = sealed ?? other.end_to_end_id ?? other.order ?? '';
  return wasPaid(check) && other.time ? t.paid(amount, reference, dateTime(other.time)) : t.waiting(amount, reference);
}

/**
 * Checks the payments of one transaction that have a reference. Throws a `SimilarPaymentError` if one may be a repeat or
 * the node cannot tell, unless the user has `accepted` that finding. Returns any warning about an older payment,
 * or one of another amount.
 */
export async function checkSimilar(
  client: Client,
  outgoing: readonly Outgoing[],
  accepted?: string,
): Promise<string | undefined> {
  const counted = outgoing.flatMap((each) => each.counted ?? []);
  // An answer names one payment, so each counted refund gets a row of its own and cannot hide an equal payment.
  const payments = outgoing.flatMap(({ from: payer, to: payee, asset, amount, endToEndId, remittance }) => {
    const payment = { payer, payee, asset, amount: String(amount), end_to_end_id: endToEndId, remittance };
    return endToEndId ? [payment, ...counted.map(() => payment)] : [];
  });
  try {
    const checks = (await checkPayments(client, payments)).filter(
      ({ reason, payment }) => reason !== 'repeated-row' && !counted.includes(payment?.payment ?? ''),
    );
    // The dialog of a refund shows no warning, so a payment under the sale's number is a question at any amount.
    const isRefund = outgoing.some((each) => each.counted !== undefined);
    const isOpen = ({ reason, payment }: Check) => reason === 'reference' && payment?.state !== 'returned';
    const stops = checks.filter((check) => check.status !== 'new' || (isRefund && isOpen(check)));
    if (stops[0]) throw new SimilarPaymentError(describe(stops[0], outgoing), JSON.stringify(stops.map(otherOf)));
    const older = checks.find(({ reason }) => reason === 'reference');
    return older && describe(older, outgoing);
  } catch (error) {
    if (asStop(error).finding !== accepted) throw error;
    return undefined;
  }
}
