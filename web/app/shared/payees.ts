// Asks the page's own node where payees' accounts are kept, and how to pay them.
import type { Api, Client } from '@syndic/sdk';
import { findingText } from './finding-texts.ts';
import { defineMessages } from './i18n.ts';
import { FindingError, UserError } from './user-error.ts';

const t = defineMessages(
  { unanswered: 'The bank’s service does not say how to pay this account. Reload the page, and try again.' },
  { unanswered: '银行的服务未能提供该账户的付款方式。请刷新页面后重试。' },
);

export type Location = Api['PayeeLocation'];

interface Wanted {
  /** An account id. A client that signs its reads can also give an IBAN. */
  payee: string;
  asset: string;
}

export type Located<T> = T & { location: Location };

export async function locatePayees<T extends Wanted>(client: Client, wanted: readonly T[]): Promise<Located<T>[]> {
  const found = new Map<string, Location>();
  for (const asset of new Set(wanted.map((each) => each.asset))) {
    const all = [...new Set(wanted.flatMap((each) => (each.asset === asset ? each.payee : [])))];
    for (const location of (await client.locatePayees(asset, all)) ?? [])
      found.set(`${asset} ${location.payee}`, location);
  }
  return wanted.map((each) => {
    const location = found.get(`${each.asset} ${each.payee}`);
    if (!location) throw new UserError(t.unanswered);
    return { ...each, location };
  });
}

export async function locatePayee(client: Client, payee: string, asset: string): Promise<Location> {
  const [location] = (await client.locatePayees(asset, [payee])) ?? [];
  if (!location) throw new UserError(t.unanswered);
  return location;
}

/** The payee's account id. Throws the node's finding if it cannot be paid from this ledger. */
export function reachableAccount({ account, route, finding }: Location): string {
  if (route !== 'unreachable' && account !== undefined) return account;
  if (!finding) throw new UserError(t.unanswered);
  const { translated, original } = findingText(finding);
  throw new FindingError(finding.code, [...translated, ...original].join(' '));
}
