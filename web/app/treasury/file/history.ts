// Reads the earlier payments that a new one may duplicate: the orders of its run, those that wait, and the last five
// days.
import type { Api, Client } from '@syndic/sdk';
import { UserError } from '../../shared/user-error.ts';
import { remittanceDigest } from '../wire.ts';
import type { Earlier } from './matching.ts';
import { fold } from './spelling.ts';
import { faults } from './words.ts';

function earlierOf(known: Api['KnownPayment']): Earlier {
  const { counterparty: payee, asset, payment, time, end_to_end_id: endToEndId, remittance_digest: text } = known;
  // The order key of a direct debit is the creditor's.
  const key = known.kind === 'direct-debit' ? {} : { run: known.run, id: known.id };
  return { ...key, payee, asset, amount: BigInt(known.amount), endToEndId, text, payment, time };
}

/** The pending payments of an account, and those of the last five days. Throws if the node may lack some. */
export async function recentPayments(client: Client, account: string): Promise<Earlier[]> {
  if ((await client.status()).problem !== undefined) throw new UserError(faults.unchecked);
  const found: Earlier[] = [];
  let after: string | undefined;
  do {
    const page: Api['RecentPaymentPage'] = await client.get('/v1/payment-checks/recent', { query: { account, after } });
    if (page.missing_through !== undefined) throw new UserError(faults.unchecked);
    for (const each of page.payments) found.push(earlierOf(each));
    after = page.next;
  } while (after !== undefined);
  return found;
}

/** Order keys older than protocol 4 have no details, so those come from the history. */
async function oldOrders(client: Client, account: string): Promise<Earlier[]> {
  const found: Earlier[] = [];
  let before: string | undefined;
  do {
    const options = { path: { account }, query: { before, limit: 1000 } };
    const page: Api['PaidOrderPage'] = await client.get('/v1/accounts/{account}/orders', options);
    if (page.missing_through !== undefined) throw new UserError(faults.unchecked);
    for (const { run, id, payee, asset, time, ...paid } of page.orders) {
      const details = { endToEndId: paid.end_to_end_id, text: remittanceDigest(paid.remittance) };
      found.push({ run, id, payee, asset, time, amount: BigInt(paid.amount), payment: paid.transaction, ...details });
    }
    before = page.next;
  } while (before !== undefined);
  return found;
}

/** The paid orders of a run in any spelling, at any age. */
export async function runOrders(client: Client, account: string, run: string): Promise<Earlier[]> {
  const found: Earlier[] = [];
  let hasOldKeys = false;
  let after: string | undefined;
  do {
    const page: Api['RunOrderPage'] = await client.get('/v1/payment-checks/run', { query: { account, run, after } });
    for (const each of page.orders) found.push(earlierOf(each));
    hasOldKeys ||= page.accounts_with_old_keys.length > 0;
    after = page.next;
  } while (after !== undefined);
  const all = hasOldKeys ? found.concat(await oldOrders(client, account)) : found;
  return all.filter((each) => fold(each.run ?? '') === fold(run));
}

/** Each payment once. A paid order takes the place of a pending line with its key. */
export async function earlierPayments(client: Client, account: string, run: string): Promise<Earlier[]> {
  // In this order, a line that is paid in between is in at least one of the lists.
  const all = (await recentPayments(client, account)).concat(await runOrders(client, account, run));
  const byKey = new Map<string | Earlier, Earlier>();
  for (const each of all) {
    const key = each.id === undefined ? each : JSON.stringify([each.run, each.id]);
    if (byKey.get(key)?.time === undefined) byKey.set(key, each);
  }
  return [...byKey.values()];
}
