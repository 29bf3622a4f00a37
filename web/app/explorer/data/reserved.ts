// What makes up an account's reserved balance.
import type { Api, Client } from '@syndic/sdk';
import type { Described } from '../../shared/sentences/template.ts';
import { firstItems } from './pages.ts';

const ENTRIES_MAX = 200;

export interface ReservedEntry {
  asset: string;
  amount: string;
  /** The instruction that ends the reservation, which identifies it. */
  release: Described;
  until: string | undefined;
}

export interface Breakdown {
  entries: ReservedEntry[];
  /** What the entries do not account for, because the list is cut short. */
  rest: Api['Leg'][];
}

/** `/v1/reservations` lacks some entries that reserve funds, such as a committed payout. Their names identify them. */
const NAMES: [pattern: RegExp, kind: string][] = [
  [/^payout (?<payout>[0-9a-f]{64}:\d+)$/, 'payout-cancel'],
  [/^agreement (?<agreement>[0-9a-f]{64})$/, 'agreement-run'],
  [/^contract (?<contract>[0-9a-f]{64})$/, 'contract-run'],
  [/^(?:the )?distribution of (?<asset>\w+)$/, 'distribution-pay'],
  [/^(?:claim |(?:the )?unpaid principal )/, 'entitlement-claim'],
  [/^auction /, 'auction-settle'],
];

function releaseOfName(name: string, payer: string): Described & { payer?: string } {
  const found = NAMES.find(([pattern]) => pattern.test(name));
  return found === undefined ? { kind: 'other' } : { ...found[0].exec(name)?.groups, payer, kind: found[1] };
}

export async function loadBreakdown(client: Client, account: string, balances: Api['Balance'][]): Promise<Breakdown> {
  const open = await firstItems<Api['Reservation']>(
    async (after) => {
      const page = await client.get('/v1/reservations', { query: { account, all: true, after } });
      return [page.reservations, page.next];
    },
    { wanted: 5 * ENTRIES_MAX },
  );
  const byName = new Map(open.items.map((reservation) => [reservation.name, reservation]));
  const breakdown: Breakdown = { entries: [], rest: [] };
  for (const { asset, held } of balances) {
    const { items } = await firstItems<Api['ReservedUnits']>(
      async (after) => {
        const page = await client.get('/v1/reserved-units', { query: { account, asset, after } });
        return [page.reservations, page.next];
      },
      { wanted: ENTRIES_MAX },
    );
    let rest = BigInt(held);
    for (const { name, amount } of items.slice(0, ENTRIES_MAX)) {
      const listed = byName.get(name);
      const release = listed?.release ?? releaseOfName(name, account);
      breakdown.entries.push({ asset, amount, release, until: listed?.until });
      rest -= BigInt(amount);
    }
    if (rest > 0n) breakdown.rest.push({ asset, amount: String(rest) });
  }
  return breakdown;
}
