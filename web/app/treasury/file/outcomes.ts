// What became of each line of a stored file, including returns and deliveries to other banks.
import type { Api } from '@syndic/sdk';
import { isAt, otherBanks } from '../../shared/other-banks.ts';
import type { Session } from '../session.ts';

/** How many deliveries one round asks about, to stay within the public listener's rate limit. */
const DELIVERIES_AT_ONCE = 100;

export interface Outcome {
  line: Api['PayoutLine'];
  payment?: string | undefined;
  state: 'pending' | 'paid' | 'paid-before' | 'in-transit' | 'returned' | 'partly-returned' | 'refused' | 'not-run';
  /** The code of a refusal. */
  failure?: string | undefined;
  /** The payee's or its bank's reason for a return. */
  reason?: string | undefined;
}

/** The deliveries that have ended, by payment. */
export type Deliveries = Map<string, Api['OutboundPayment']>;

export const isException = ({ state }: Outcome): boolean =>
  state === 'refused' || state === 'not-run' || state === 'returned' || state === 'partly-returned';

async function returnsOf({ client, account }: Session, run: string) {
  const returns = new Map<string | undefined, Api['TrackedPayment']>();
  let isComplete = true;
  let after: string | undefined;
  do {
    const page: Api['TrackedPaymentPage'] = await client.get('/v1/returned-payments', {
      query: { account, run, after },
    });
    for (const each of page.payments) {
      if (each.originator === account && each.status === 'returned') returns.set(each.order, each);
    }
    isComplete &&= page.missing_through === undefined;
    after = page.next;
  } while (after !== undefined);
  return { returns, isComplete };
}

export async function follow(
  session: Session,
  file: Api['StoredFile'],
  lines: readonly Api['StoredLine'][],
  deliveries: Deliveries,
): Promise<{ outcomes: Outcome[]; isComplete: boolean }> {
  const { client, account } = session;
  const paid = lines.filter(({ status }) => status === 'paid');
  const payees = paid.map(({ line }) => line.payee);
  const banks = await otherBanks(client, account, payees);
  const open = paid.flatMap(({ line, payment }) =>
    payment && isAt(banks, line.payee) && !deliveries.has(payment) ? payment : [],
  );
  for (const payment of open.slice(0, DELIVERIES_AT_ONCE)) {
    const found = await client.find('/v1/outbound/{payment}', { path: { payment } });
    if (found?.state === 'settled' || found?.state === 'returned') deliveries.set(payment, found);
  }
  const tracked = paid.length > 0 ? await returnsOf(session, file.header.run) : undefined;
  const outcomes = lines.map(({ line, status, payment, failure }): Outcome => {
    if (failure?.code === 'order_repeated') return { line, state: 'paid-before' };
    if (status !== 'paid') return { line, state: status, failure: failure?.code };
    const [returned, delivery] = [tracked?.returns.get(line.order), deliveries.get(payment ?? '')];
    if (delivery?.state === 'returned') return { line, payment, state: 'returned', reason: delivery.reason_code };
    if (returned) {
      const state = BigInt(returned.returned ?? 0) < BigInt(line.amount) ? 'partly-returned' : 'returned';
      return { line, payment, state, reason: returned.reason || returned.reason_code };
    }
    return { line, payment, state: isAt(banks, line.payee) && !delivery ? 'in-transit' : 'paid' };
  });
  return { outcomes, isComplete: tracked?.isComplete ?? true };
}
