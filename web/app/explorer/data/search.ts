// One search over heights, transaction ids, accounts, assets, names and payment references.
import { type Api, InputError, normalizeAccount } from '@syndic/sdk';
import { withoutDebris } from '../route.ts';
import type { Session } from '../session.ts';
import { collect } from './cache.ts';

const RESULTS_MAX = 50;
/** The node answers a search in pages, which can be empty. */
const PAGES_MAX = 20;

export interface Results {
  /** The route of the only thing that the text can mean. */
  direct?: string;
  block?: string;
  /** The text has the form of an account number, but its check digits are wrong. */
  hasWrongCheckDigits?: boolean;
  accounts: Api['Account'][];
  assets: Api['Asset'][];
  institutions: Api['Institution'][];
  bookings: Api['Booking'][];
  /** There may be more matches than these. */
  isPartial: boolean;
}

interface Found<Item> {
  items: Item[];
  isPartial: boolean;
}

async function firstMatches<Item>(
  load: (after: string | undefined) => Promise<[items: Item[], next: string | undefined]>,
): Promise<Found<Item>> {
  const items: Item[] = [];
  let after: string | undefined;
  for (let pages = 0; pages < PAGES_MAX && items.length < RESULTS_MAX; pages += 1) {
    const [found, next] = await load(after);
    items.push(...found);
    after = next;
    if (after === undefined) break;
  }
  return { items: items.slice(0, RESULTS_MAX), isPartial: after !== undefined || items.length > RESULTS_MAX };
}

type Matches = Omit<Results, 'assets'>;

const NOTHING: Matches = { accounts: [], institutions: [], bookings: [], isPartial: false };

/** What only a credential can find. */
async function searchLedger({ client }: Session, text: string): Promise<Matches> {
  const payments = (filter: { order: string } | { end_to_end_id: string }): Promise<Found<Api['Booking']>> =>
    firstMatches(async (after) => {
      const query = { ...filter, after, newest_first: true, limit: RESULTS_MAX };
      const page = await client.get('/v1/bookings', { query });
      return [page.bookings, page.next];
    });
  const [accounts, byOrder, byEndToEndId, { institutions }] = await Promise.all([
    firstMatches(async (after) => {
      const page = await client.get('/v1/accounts', { query: { label: text, after, limit: RESULTS_MAX } });
      return [page.accounts, page.next];
    }),
    payments({ order: text }),
    payments({ end_to_end_id: text }),
    client.get('/v1/institutions'),
  ]);
  const bookings = [...byEndToEndId.items, ...byOrder.items.filter((booking) => booking.end_to_end_id !== text)];
  return {
    accounts: accounts.items,
    institutions: institutions.filter(({ code, name }) => code === text.toUpperCase() || contains(name, text)),
    bookings: bookings.sort((one, other) => Number(other.height) - Number(one.height)),
    isPartial: accounts.isPartial || byOrder.isPartial || byEndToEndId.isPartial,
  };
}

function contains(name: string, part: string): boolean {
  return name.toLowerCase().includes(part.toLowerCase());
}

function readAccount(text: string): { account?: string; hasWrongCheckDigits: boolean } {
  try {
    return { account: normalizeAccount(text), hasWrongCheckDigits: false };
  } catch (error) {
    return { hasWrongCheckDigits: error instanceof InputError && error.code === 'account-check-digits' };
  }
}

export async function search(session: Session, text: string): Promise<Results> {
  // Names and references are matched as typed; numbers and codes may be full-width or followed by punctuation.
  const code = withoutDebris(text.normalize('NFKC')).toUpperCase();
  const transaction = /(?:^|#TRANSACTION\/)(?:0X)?([0-9A-F]{64})(?::\d+)?$/.exec(code)?.[1];
  if (transaction !== undefined) return { ...NOTHING, assets: [], direct: `transaction/${transaction.toLowerCase()}` };

  const isPublic = session.credential === undefined;
  const [allAssets, matches] = await Promise.all([
    collect(session.client.list('/v1/assets', 'assets')),
    isPublic ? NOTHING : searchLedger(session, text),
  ]);
  const assets = allAssets.filter(({ asset, name }) => asset.includes(code || text) || contains(name, text));
  const { account, hasWrongCheckDigits } = readAccount(code);
  const digits = /^#?(\d{1,20})$/.exec(code.replace(/,/g, ''))?.[1];
  const isBlock = !isPublic && digits !== undefined && BigInt(digits) <= BigInt(session.status.height);
  const results: Results = {
    ...matches,
    assets: assets.slice(0, RESULTS_MAX),
    isPartial: matches.isPartial || assets.length > RESULTS_MAX,
    hasWrongCheckDigits,
    ...(isBlock && { block: String(BigInt(digits)) }),
  };
  const others = matches.accounts.length + matches.institutions.length + matches.bookings.length + assets.length;
  if (account !== undefined) results.direct = `account/${account}`;
  else if (results.block !== undefined && others === 0) results.direct = `block/${results.block}`;
  else if (others === 1 && assets[0]?.asset === code) results.direct = `asset/${code}`;
  return results;
}
