// What became of each line of a stored file, including returns and deliveries to other banks.
import type { Api } from '@syndic/sdk';
import { proxiesAmong } from '../../shared/other-banks.ts';
import type { Session } from '../session.ts';
import type { StoredFile } from '../wire.ts';

/** How many requests about deliveries one round makes, to stay within the public listener's rate limit. */
const REQUESTS_AT_ONCE = 100;

export interface Outcome {
  line: Api['PayoutLine'];
  payment?: string | undefined;
  state:
    | 'pending'
    | 'paid'
    | 'paid-before'
    | 'paid-later'
    | 'in-transit'
    | 'in-suspense'
    | 'returned'
    | 'partly-returned'
    | 'refused'
    | 'not-run';
  /** The code of a refusal. */
  failure?: string | undefined;
  /** The payee's or its bank's reason for a return. */
  reason?: string | undefined;
}

interface Delivery {
  isReturned: boolean;
  reason?: string | undefined;
}

/** The deliveries to other banks that have ended, by order id. */
export type Deliveries = Map<string, Delivery>;

export const isException = ({ state }: Outcome): boolean =>
  ['refused', 'not-run', 'returned', 'partly-returned', 'in-suspense'].includes(state);

/** Whether an earlier payment has used the line's order key. That payment can be pending or returned too. */
const isRepeat = ({ failure }: Api['StoredLine']): boolean => failure?.code === 'order_repeated';

function stateOf({ status, returned, amount }: Api['TrackedPayment']): Outcome['state'] {
  if (status !== 'returned') return 'in-suspense';
  return BigInt(returned ?? 0) < BigInt(amount) ? 'partly-returned' : 'returned';
}

/** How the payment of a line to another bank ended, or undefined while it is pending. */
async function deliveryOf(session: Session, run: string, each: Api['StoredLine']): Promise<Delivery | undefined> {
  const { client, account: payer } = session;
  let { payment } = each;
  if (isRepeat(each)) {
    const order = await client.get('/v1/orders', { query: { payer, run, id: each.line.order } });
    payment = order.transaction === undefined ? undefined : `${order.transaction}:${order.instruction ?? 0}`;
  }
  const found = payment ? await client.find('/v1/outbound/{payment}', { path: { payment } }) : undefined;
  // The earlier payment of a repeat may have stayed within the bank, or be older than the gateway's records.
  if (!found) return isRepeat(each) ? { isReturned: false } : undefined;
  if (found.state !== 'settled' && found.state !== 'returned') return undefined;
  return { isReturned: found.state === 'returned', reason: found.reason_code };
}

async function returnsOf({ client, account }: Session, { header: { run }, collects }: StoredFile) {
  // Another account's run can have the same name.
  const isOwn = ({ kind, originator, creditor, beneficiary }: Api['TrackedPayment']): boolean =>
    kind === 'direct-debit' ? collects && (creditor ?? beneficiary) === account : !collects && originator === account;
  const returns = new Map<string | undefined, Api['TrackedPayment']>();
  let isComplete = true;
  let after: string | undefined;
  do {
    const page: Api['TrackedPaymentPage'] = await client.get('/v1/returned-payments', {
      query: { account, run, after },
    });
    for (const each of page.payments) {
      if (isOwn(each) && ['returned', 'in-suspense'].includes(each.status)) {
        returns.set(each.order, each);
      }
    }
    isComplete &&= page.missing_through === undefined;
    after = page.next;
  } while (after !== undefined);
  return { returns, isComplete };
}

export async function follow(
  session: Session,
  file: StoredFile,
  lines: readonly Api['StoredLine'][],
  deliveries: Deliveries,
): Promise<{ outcomes: Outcome[]; isComplete: boolean }> {
  const debited = lines.filter((each) => each.status === 'paid' || isRepeat(each));
  const payees = debited.map(({ line }) => line.payee);
  const proxies = await proxiesAmong(session.client, payees);
  let requests = 0;
  for (const each of debited.filter(({ line }) => proxies.has(line.payee) && !deliveries.has(line.order))) {
    requests += isRepeat(each) ? 2 : 1;
    if (requests > REQUESTS_AT_ONCE) break;
    const delivery = await deliveryOf(session, file.header.run, each);
    if (delivery) deliveries.set(each.line.order, delivery);
  }
  const tracked = debited.length > 0 ? await returnsOf(session, file) : undefined;
  const outcomes = lines.map((each): Outcome => {
    const { line, status, failure } = each;
    if (status !== 'paid' && !isRepeat(each)) return { line, state: status, failure: failure?.code };
    const payment = isRepeat(each) ? undefined : each.payment;
    const [returned, delivery] = [tracked?.returns.get(line.order), deliveries.get(line.order)];
    if (returned) return { line, payment, state: stateOf(returned), reason: returned.reason || returned.reason_code };
    if (delivery?.isReturned) return { line, payment, state: 'returned', reason: delivery.reason };
    if (proxies.has(line.payee) && !delivery) return { line, payment, state: 'in-transit' };
    return { line, payment, state: isRepeat(each) ? 'paid-before' : 'paid' };
  });
  return { outcomes, isComplete: tracked?.isComplete ?? true };
}
