/** The tasks that read an account's bookings: statements and events. */

import { parseAccount } from '../account-id.js';
import { formatAmount } from '../amount.js';
import type { Api } from '../api.js';
import { invalid } from '../codec.js';
import { MissingHistoryError } from '../errors.js';
import { Watchdog } from '../timing.js';
import { pages } from './pages.js';
import type { FollowAccountRequest, StatementRequest } from './requests.js';
import { type Ledger, decimalsOf } from './task.js';
import { checkFields } from './values.js';

const CLAIM_KINDS = ['idempotency-key', 'idempotency-dated-key'];

/** A booking of one account. Amounts are decimals with all of the asset's decimal places. */
export interface Entry {
  /** `TRANSACTION:INSTRUCTION`. */
  payment: string;
  transaction: string;
  time: Date;
  asset: string;
  /** Negative for a debit. */
  amount: string;
  /** After this booking. */
  balance: string;
  kind: string;
  counterparty: string | undefined;
  endToEndId: string | undefined;
  remittance: string | undefined;
  /** The `payment` that it returns or refunds. */
  returns?: string | undefined;
  /** The customer behind the settlement account in `counterparty`, if the node opens the payment's sealed line. */
  unsealed?: Api['UnsealedLine'];
}

export interface AccountStatement {
  account: string;
  asset: string;
  opening: string;
  closing: string;
  entries: Entry[];
}

/** An applied transaction that concerns the account. It has no entries if it moved no money, as with a hold. */
export interface AccountEvent {
  cursor: string;
  transaction: string;
  height: string;
  time: Date;
  entries: Entry[];
  /** What happened, such as `mandate-grant`. The client always sets it; a node of 0.3.0 gives only each `kind`. */
  actions?: readonly Api['AccountAction'][];
  /** The sealed lines that the node has opened, also those of recalls and refusals, which have no entry. */
  unsealed?: readonly Api['UnsealedLine'][];
}

export interface AccountEvents extends AsyncIterable<AccountEvent> {
  /** Ends the iteration, even while it waits for an event. */
  close(): void;
}

const signedAmount = ({ amount, direction }: Api['Booking']): bigint =>
  direction === 'debit' ? -BigInt(amount) : BigInt(amount);

function entryOf(booking: Api['Booking'], decimals: number, unsealed = booking.unsealed): Entry {
  const { payment, asset, kind, counterparty, end_to_end_id: endToEndId, remittance, returns } = booking;
  const [amount, balance] = [formatAmount(signedAmount(booking), decimals), formatAmount(booking.balance, decimals)];
  const [transaction, time] = [payment.replace(/:.*/, ''), new Date(Number(booking.time))];
  const references = { counterparty, endToEndId, remittance, returns };
  return { payment, transaction, time, asset, amount, balance, kind, ...references, ...(unsealed && { unsealed }) };
}

function timeOf(place: string, time: Date | undefined): string | undefined {
  if (time === undefined) return undefined;
  // `instanceof` fails for a date of another realm, as under Jest.
  const milliseconds = (time as Partial<Date> | null)?.getTime?.() ?? NaN;
  return milliseconds >= 0 ? String(milliseconds) : invalid(`${place}: expected a Date in or after 1970`);
}

/** The balance from the genesis, which has no booking. */
async function initialBalance(ledger: Ledger, { account, asset, signal }: StatementRequest): Promise<bigint> {
  // Read first: if no booking is found afterwards, it has never changed.
  let current = 0n;
  const balances = ledger.client.list('/v1/accounts/{account}/balances', 'balances', { path: { account }, signal });
  for await (const each of balances) {
    if (each.asset === asset) current = BigInt(each.available) + BigInt(each.held);
  }
  for await (const page of pages(ledger, '/v1/bookings', { account, asset, limit: 1 }, signal)) {
    if (page.missing_through !== undefined) throw new MissingHistoryError(page.missing_through);
    if (page.bookings[0]) return BigInt(page.bookings[0].balance) - signedAmount(page.bookings[0]);
  }
  return current;
}

async function balanceBefore(ledger: Ledger, request: StatementRequest, until: string): Promise<bigint> {
  const { account, asset, signal } = request;
  let missing;
  for await (const page of pages(
    ledger,
    '/v1/bookings',
    { account, asset, until, newest_first: true, limit: 1 },
    signal,
  )) {
    if (page.bookings[0]) return BigInt(page.bookings[0].balance);
    missing ??= page.missing_through;
  }
  if (missing !== undefined) throw new MissingHistoryError(missing);
  return initialBalance(ledger, request);
}

export async function statement(ledger: Ledger, request: StatementRequest): Promise<AccountStatement> {
  checkFields('statement', request, 'account asset since? until? signal?');
  const { account, asset, signal } = request;
  parseAccount(account);
  const [from, until] = [timeOf('since', request.since), timeOf('until', request.until)];
  if (Number(from) >= Number(until)) invalid('since must be before until');
  const decimals = await decimalsOf(ledger, asset, signal);
  const entries: Entry[] = [];
  let balance: bigint | undefined;
  for await (const page of pages(ledger, '/v1/bookings', { account, asset, from, until, limit: 1000 }, signal)) {
    if (page.missing_through !== undefined) throw new MissingHistoryError(page.missing_through);
    for (const booking of page.bookings) {
      balance ??= BigInt(booking.balance) - signedAmount(booking);
      entries.push(entryOf(booking, decimals));
    }
  }
  const opening = formatAmount(
    balance ??
      (from === undefined ? await initialBalance(ledger, request) : await balanceBefore(ledger, request, from)),
    decimals,
  );
  return { account, asset, opening, closing: entries[entries.length - 1]?.balance ?? opening, entries };
}

export function followAccount(ledger: Ledger, request: FollowAccountRequest): AccountEvents {
  checkFields('followAccount', request, 'account after? signal?');
  const { account } = request;
  parseAccount(account);
  const { signal, close } = new Watchdog(request.signal);
  async function* follow(): AsyncGenerator<AccountEvent> {
    try {
      for await (const event of ledger.client.events({
        account,
        after: request.after || '0:0',
        details: true,
        signal,
      })) {
        const { cursor, transaction, height, bookings = [], kinds = [], unsealed } = event;
        if (event.kind !== 'transaction' || event.state !== 'applied' || !transaction) continue;
        const entries = [];
        for (const booking of bookings) {
          if (booking.account !== account) continue;
          const line = unsealed?.find(({ payment }) => payment === booking.payment);
          entries.push(entryOf(booking, await decimalsOf(ledger, booking.asset, signal), line));
        }
        const actions = event.actions ?? kinds.filter((kind) => !CLAIM_KINDS.includes(kind)).map((kind) => ({ kind }));
        const time = new Date(Number(event.time));
        yield { cursor, transaction, height, time, entries, actions, ...(unsealed && { unsealed }) };
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      close();
    }
  }
  const events = follow();
  return { close, [Symbol.asyncIterator]: () => events };
}
