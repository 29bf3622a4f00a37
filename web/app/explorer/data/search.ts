// One search over heights, transaction ids, accounts, assets, names and references.
import { type Api, InputError, normalizeAccount } from '@syndic/sdk';
import { unitName } from '../../shared/format.ts';
import { isDenied } from '../../shared/sentences/assets.ts';
import { withoutDebris } from '../route.ts';
import { seesEverything, type Session } from '../session.ts';
import { collect } from './cache.ts';
import { type Found, firstItems, type LoadPage } from './pages.ts';

const RESULTS_MAX = 50;
/** The most pages of holds, agreements or contracts that a search reads. The node has no index of their references. */
const SCANNED_PAGES_MAX = 5;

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
  holds: Api['Hold'][];
  mandates: Api['Mandate'][];
  agreements: Api['Agreement'][];
  contracts: Api['Contract'][];
  /** There may be more matches than these. */
  isPartial: boolean;
}

type Matches = Pick<Results, 'accounts' | 'institutions' | 'bookings' | 'isPartial'>;
type Objects = Pick<Results, 'holds' | 'mandates' | 'agreements' | 'contracts' | 'isPartial'>;

const NOTHING: Matches = { accounts: [], institutions: [], bookings: [], isPartial: false };
const NO_OBJECTS: Objects = { holds: [], mandates: [], agreements: [], contracts: [], isPartial: false };

async function firstMatches<Item>(load: LoadPage<Item>, pagesMax?: number): Promise<Found<Item>> {
  const { items, next } = await firstItems(load, { wanted: RESULTS_MAX, pagesMax });
  return { items: items.slice(0, RESULTS_MAX), isPartial: next !== undefined || items.length > RESULTS_MAX };
}

/** Holds and mandates by their exact reference; agreements and contracts also by part of their title. */
async function searchObjects(session: Session, text: string): Promise<Objects> {
  const { client } = session;
  const isNamed = ({ terms }: { terms: { reference: string; title: string } }): boolean =>
    terms.reference === text || contains(terms.title, text);
  // Only a credential for all accounts can list holds and mandates without naming an account.
  const unscoped = <Item>(load: LoadPage<Item>): Promise<Found<Item>> =>
    seesEverything(session) ? firstMatches(load, SCANNED_PAGES_MAX) : Promise.resolve({ items: [], isPartial: false });
  // One at a time, because the node runs few scans at once.
  const holds = await unscoped<Api['Hold']>(async (after) => {
    const page = await client.get('/v1/holds', { query: { closed: true, after, limit: 1000 } });
    return [page.holds.filter(({ reference }) => reference === text), page.next];
  });
  const mandates = await unscoped<Api['Mandate']>(async (after) => {
    const page = await client.get('/v1/mandates', { query: { after } });
    return [page.mandates.filter(({ reference }) => reference === text), page.next];
  });
  const agreements = await firstMatches<Api['Agreement']>(async (after) => {
    const page = await client.get('/v1/agreements', { query: { after } });
    return [page.agreements.filter(isNamed), page.next];
  }, SCANNED_PAGES_MAX);
  const contracts = await firstMatches<Api['Contract']>(async (after) => {
    const page = await client.get('/v1/contracts', { query: { after } });
    return [page.contracts.filter(isNamed), page.next];
  }, SCANNED_PAGES_MAX);
  return {
    holds: holds.items,
    mandates: mandates.items,
    agreements: agreements.items,
    contracts: contracts.items,
    isPartial: holds.isPartial || mandates.isPartial || agreements.isPartial || contracts.isPartial,
  };
}

/** Agreements, contracts and transactions all have ids of 64 digits. */
async function routeOfDigest({ client, credential }: Session, id: string): Promise<string> {
  if (credential === undefined) return `transaction/${id}`;
  const hidden = (error: unknown): undefined => {
    if (isDenied(error)) return undefined;
    throw error;
  };
  const agreements = await client.get('/v1/agreements', { query: { id } }).catch(hidden);
  if (agreements?.agreements.length === 1) return `agreement/${id}`;
  const contracts = await client.get('/v1/contracts', { query: { id } }).catch(hidden);
  return contracts?.contracts.length === 1 ? `contract/${id}` : `transaction/${id}`;
}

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

/** How many things other than a block were found. */
export function matchCount(results: Results): number {
  const { accounts, assets, institutions, bookings, holds, mandates, agreements, contracts } = results;
  const lists = [accounts, assets, institutions, bookings, holds, mandates, agreements, contracts];
  return lists.reduce((sum, { length }) => sum + length, 0);
}

export async function search(session: Session, text: string): Promise<Results> {
  // Names and references are matched as typed; numbers and codes may be full-width or followed by punctuation.
  const code = withoutDebris(text.normalize('NFKC')).toUpperCase();
  const digest = /(?:^|#TRANSACTION\/)(?:0X)?([0-9A-F]{64})(?::\d+)?$/.exec(code)?.[1];
  if (digest !== undefined) {
    return { ...NOTHING, ...NO_OBJECTS, assets: [], direct: await routeOfDigest(session, digest.toLowerCase()) };
  }

  const isPublic = session.credential === undefined;
  const [allAssets, matches] = await Promise.all([
    collect(session.client.list('/v1/assets', 'assets')),
    isPublic ? NOTHING : searchLedger(session, text),
  ]);
  const assets = allAssets.filter(
    (each) => each.asset.includes(code || text) || contains(each.name, text) || contains(unitName(each), text),
  );
  const { account, hasWrongCheckDigits } = readAccount(code);
  const objects = isPublic || account !== undefined ? NO_OBJECTS : await searchObjects(session, text);
  const digits = /^#?(\d{1,20})$/.exec(code.replace(/,/g, ''))?.[1];
  const isBlock = !isPublic && digits !== undefined && BigInt(digits) <= BigInt(session.status.height);
  const results: Results = {
    ...matches,
    ...objects,
    assets: assets.slice(0, RESULTS_MAX),
    isPartial: matches.isPartial || objects.isPartial || assets.length > RESULTS_MAX,
    hasWrongCheckDigits,
    ...(isBlock && { block: String(BigInt(digits)) }),
  };
  const others = matchCount(results);
  if (account !== undefined) results.direct = `account/${account}`;
  else if (results.block !== undefined && others === 0) results.direct = `block/${results.block}`;
  else if (others === 1 && assets[0]?.asset === code) results.direct = `asset/${code}`;
  return results;
}
