// The account's bookings, each with what its transaction and the other party's bank say about it.
import type { Api, Client } from '@syndic/sdk';
import { instructionsOf } from '../shared/instructions.ts';
import { isCashAccount } from '../shared/internal-accounts.ts';
import { cached, ledger } from '../shared/ledger.ts';
import { noteOf } from '../shared/offer-note.ts';
import { bankOf, proxiesAmong } from '../shared/other-banks.ts';
import { ibanInNote, nameInNote } from '../shared/payment-details.ts';
import type { Step } from '../shared/payment-parts.ts';
import { shopNames } from '../shared/shops.ts';
import { withUnsealed } from '../shared/unsealed.ts';
import { loadSum, type Sum } from './assets.ts';
import { reasons } from './reasons.ts';
import { sealedPartOf } from './remote-payment.ts';

const PAGE_SIZE = 25;
/** The run of the order keys under which shops award points. */
const AWARD_RUN = 'points';

export interface Entry {
  booking: Api['Booking'];
  sum: Sum;
  kind: string;
  gift?: string | undefined;
  /** The redemption that made this debit. */
  accept?: Step | undefined;
  /** The code of the redemption that this credit gives back, wholly or in part. */
  givesBack?: string | undefined;
  /** The counterparty, or the shop of a redemption, whose booking has none. */
  party?: string | undefined;
  /** The counterparty's public name, if it is a shop. */
  shop?: string | undefined;
  /** The name of a counterparty on another ledger. */
  name?: string | undefined;
  /** The IBAN of such a counterparty, if its account id is derived from it. */
  iban?: string | undefined;
  /** The bank of a counterparty whose account is sealed. */
  bank?: string | undefined;
  /** How a debit went to another ledger. */
  leaves?: 'proxy' | 'deposit' | undefined;
}

type Instructions = (Step & { gift?: string })[];
const instructions = new Map<string, Promise<Instructions>>();

function instructionsIn(client: Client, transaction: string): Promise<Instructions> {
  const load = async () => {
    const status = await client.find('/v1/transactions/{transaction}', { path: { transaction } });
    return instructionsOf(status?.content) as Instructions;
  };
  return cached(instructions, transaction, load, (found) => found.length > 0);
}

/** The ledger has only the bank's settlement account and hashes. The browser that paid knows the rest. */
async function describeDeposit(booking: Api['Booking'], settlement: string): Promise<Partial<Entry>> {
  const known = await sealedPartOf(booking);
  const texts = { counterparty: known?.to ?? settlement, remittance: known?.note, end_to_end_id: known?.reference };
  const bank = known ? undefined : bankOf(settlement);
  return { booking: { ...booking, ...texts }, name: known?.name, bank, leaves: 'deposit' };
}

const settlementAccounts = new Map<string, Promise<string | undefined>>();

async function isSettlement(account: string, { of }: Sum): Promise<boolean> {
  const query = { bank: bankOf(account), currency: of.asset };
  const load = async () => (await ledger.find('/v1/deposit-address', { query }))?.account;
  return of.kind === 'currency' && (await cached(settlementAccounts, JSON.stringify(query), load)) === account;
}

/** The bookings of a trade carry the offer's note. */
const withoutUnit = (booking: Api['Booking']): Api['Booking'] => ({
  ...booking,
  remittance: noteOf({ note: booking.remittance }) || undefined,
});

async function describe(client: Client, booking: Api['Booking'], proxies: Set<string>): Promise<Entry> {
  const isGeneral = booking.kind === 'other' || booking.kind === 'transfer';
  const mayBeDirect = isGeneral || booking.kind === 'return';
  const [transaction = '', index] = booking.payment.split(':');
  const all = mayBeDirect ? await instructionsIn(client, transaction) : [];
  const [instruction, next] = all.slice(Number(index));
  const accept = booking.direction === 'debit' && instruction?.kind === 'voucher-accept' ? instruction : undefined;
  const isPayOut = isGeneral && instruction?.kind !== 'transfer' && payeeOf(booking).some(isCashAccount);
  const named = instruction?.kind === 'direct-claim' ? 'gift-claim' : instruction?.kind;
  const sum = await loadSum(booking);
  const isAward = sum.of.kind === 'points' && booking.run === AWARD_RUN;
  const kind = isAward ? 'award' : isPayOut ? 'issuance' : (isGeneral && named) || booking.kind;
  const { counterparty, direction } = booking;
  const isBack = direction === 'credit' && (named === 'voucher-reverse' || named === 'card-refund');
  const entry = {
    booking: kind.startsWith('offer') ? withoutUnit(booking) : booking,
    sum,
    kind,
    gift: instruction?.gift,
    accept,
    givesBack: isBack ? instruction?.code : undefined,
    party: accept?.by ?? counterparty,
  };
  if (counterparty === undefined) return entry;
  if (booking.unsealed) {
    const { kind: line, counterparty: customer, name, iban } = booking.unsealed;
    const leaves = direction === 'debit' && line === 'payment' ? 'deposit' : undefined;
    return { ...entry, booking: { ...withUnsealed(booking), counterparty: customer }, name, iban, leaves };
  }
  if (next?.kind === 'direct-deposit') return { ...entry, ...(await describeDeposit(booking, counterparty)) };
  if (!proxies.has(counterparty)) {
    // A payee cannot read the transaction of a direct credit.
    const isSealed = instruction
      ? instruction.kind?.startsWith('direct-')
      : mayBeDirect && (await isSettlement(counterparty, entry.sum));
    return isSealed ? { ...entry, bank: bankOf(counterparty) } : entry;
  }
  // The gateway words a return's reason in English. An ordinary refund has the code MS02.
  const code = booking.reason_code ?? '';
  const remittance = code === 'MS02' ? undefined : (reasons[code] ?? booking.remittance);
  return {
    ...entry,
    booking: { ...booking, remittance },
    name: nameInNote(booking),
    iban: ibanInNote(booking),
    leaves: direction === 'debit' ? 'proxy' : undefined,
  };
}

/** The account that a debit paid, or none. */
const payeeOf = ({ direction, counterparty }: Api['Booking']): string[] =>
  direction === 'debit' && counterparty !== undefined ? [counterparty] : [];

export const transactionOf = ({ booking }: Entry): string => booking.payment.split(':')[0] ?? '';

export interface History {
  entries: Entry[];
  /** Read, but held back: the next page may have more of their transaction. */
  unfinished: Entry[];
  next: string | undefined;
  /** The node no longer has the oldest bookings. */
  isIncomplete: boolean;
}

async function withNextPage(client: Client, account: string, earlier: History | undefined): Promise<History> {
  const query = { account, newest_first: true, limit: PAGE_SIZE, after: earlier?.next };
  const { bookings, next, missing_through: missing } = await client.get('/v1/bookings', { query });
  const proxies = await proxiesAmong(client, bookings.flatMap(({ counterparty }) => counterparty ?? []));
  const described = await Promise.all(bookings.map((booking) => describe(client, booking, proxies)));
  const shops = await shopNames(described.flatMap(({ party }) => party ?? []));
  // A sealed line puts a customer in the place of its bank's settlement account.
  const shopOf = ({ accept, booking }: Entry) => shops.get(accept?.by ?? booking.counterparty ?? '');
  const named = described.map((entry) => ({ ...entry, shop: shopOf(entry) }));
  const read = [...(earlier?.unfinished ?? []), ...named];
  const last = read[read.length - 1];
  // A payroll can fill many pages with one transaction, and is no sale.
  const tail = next && last ? read.filter((entry) => transactionOf(entry) === transactionOf(last)) : [];
  const unfinished = tail.length < PAGE_SIZE ? tail : [];
  const entries = [...(earlier?.entries ?? []), ...read.filter((entry) => !unfinished.includes(entry))];
  return { entries, unfinished, next, isIncomplete: !next && Boolean(missing) };
}

/** The newest entries, or `earlier` with more. A page of the node can be empty even if others follow. */
export async function loadHistory(client: Client, account: string, earlier?: History): Promise<History> {
  let history = await withNextPage(client, account, earlier);
  while (history.next && history.entries.length === (earlier?.entries.length ?? 0)) {
    history = await withNextPage(client, account, history);
  }
  return history;
}
