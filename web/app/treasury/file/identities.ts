// From the rows of a file to its orders. If the source is declared, the node derives their identities and missing ids.
import { type Client, ProblemError } from '@syndic/sdk';
import { isNotFound, UserError } from '../../shared/errors.ts';
import { locatePayees } from '../../shared/payees.ts';
import { DOUBTING_VERSION, FIRST_VERSION, hasIdentities, type Saved } from './declaration.ts';
import { type Known, type Order, type Orders, ordersOf } from './orders.ts';
import type { Reading } from './reader.ts';
import { faults } from './words.ts';

/** The first protocol under which the ledger enforces identities. */
const IDENTITIES_SINCE = 6;

export interface Identified extends Orders {
  /** Whether the node's release has identities, and the parts of the duplicate check that came with them. */
  isSupported: boolean;
  /** Whether the orders claim their identities. Otherwise they are at most checked. */
  isEnforced: boolean;
}

/** The identity of a payment to a sealed payee needs a secret, and the node must not learn its invoice. */
async function sealedAmong(client: Client, orders: readonly Order[]): Promise<Orders['faults']> {
  const sealed = (await locatePayees(client, orders)).filter(({ location }) => location.route === 'deposit');
  return sealed.map(({ line, payee }) => ({ line, reason: faults.needsSecret(payee) }));
}

/** Gives nothing if the node lacks the route. */
async function identify(
  client: Client,
  { pays, version }: Saved,
  { wholeCells }: Reading,
  orders: readonly Order[],
): Promise<Orders | undefined> {
  const rows = orders.map(({ payee, id, declared }) => ({
    account: payee,
    subject: declared?.subject ?? '',
    party: declared?.party,
    part: declared?.part === 1 ? undefined : declared?.part,
    order: id || undefined,
  }));
  const source = { source: pays.source ?? undefined, split_by_account: pays.split_by_account ?? false };
  const request = { ...source, layout_version: version, whole_cells: wholeCells, rows };
  const answer = await client.post('/v1/payment-identities', request).catch((error: unknown) => {
    if (isNotFound(error)) return undefined;
    throw error instanceof ProblemError && error.status === 413 ? new UserError(faults.tooManyRows) : error;
  });
  if (!answer) return undefined;
  const found: Orders = { orders: [], faults: [] };
  for (const [place, order] of orders.entries()) {
    const { identity, order: id = order.id, invalid, repeats } = answer.rows[place] ?? {};
    const { line, declared: { subject = '', party = '' } = {} } = order;
    const first = orders[repeats ?? -1];
    if (identity === undefined || invalid !== undefined) {
      const reason =
        order.unread ?? (invalid === 'party' ? faults.party(party.slice(0, 70)) : faults.invoice(subject.slice(0, 70)));
      if (identity === undefined) found.faults.push({ line, reason });
      else found.orders.push({ ...order, id, identity, unread: reason });
    } else if (first && version < DOUBTING_VERSION) found.faults.push({ line, reason: faults.repeatedIdentity(first.line) });
    else found.orders.push({ ...order, id, identity, [pays.kind === 'invoices' ? 'invoice' : 'period']: subject });
  }
  return found;
}

export async function identifiedOrders(client: Client, reading: Reading, known: Known): Promise<Identified> {
  const { protocol } = await client.status();
  const { pays, version = FIRST_VERSION } = known;
  const plain = (isSupported: boolean) => ({ ...ordersOf(reading, known), isSupported, isEnforced: false });
  if (protocol.known < IDENTITIES_SINCE) return plain(false);
  if (!hasIdentities(pays)) return plain(true);
  const own = ordersOf(reading, { ...known, derivesIds: true });
  const sealed = await sealedAmong(client, own.orders);
  const isStopped = sealed.length > 0 || own.orders.length === 0;
  const found = isStopped ? { orders: [], faults: sealed } : await identify(client, { pays, version }, reading, own.orders);
  if (!found) return plain(false);
  return {
    orders: found.orders,
    faults: [...own.faults, ...found.faults].sort((left, right) => left.line - right.line),
    isSupported: true,
    isEnforced: protocol.in_force >= IDENTITIES_SINCE,
  };
}
