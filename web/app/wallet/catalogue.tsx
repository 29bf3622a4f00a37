// Reads the node's catalogue: a search box, and pages that follow each other by cursor.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { errorCode, UserError } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Field, Loading } from '../shared/ui/index.ts';
import type { Asset } from './assets.ts';
import { useWallet } from './context.ts';

const t = defineMessages(
  { tooLong: 'This search is too long. Use at most 8 words and 100 letters, or 33 Chinese characters.' },
  { tooLong: '搜索内容过长。最多 8 个词，且不超过 33 个汉字或 100 个字母。' },
);

const REFRESH_EVERY = 5000;
const TYPING_PAUSE = 300;
/** More than the node accepts, so that it refuses a long search, and little enough for a URL. */
const TYPED_MAX = 200;
const EMPTY_PAGES_MAX = 5;

export interface Query {
  section: Api['CatalogueSection'];
  search?: string;
  shop?: string;
  seller?: string;
  with_auctions?: boolean;
  includes?: string;
  sort?: Api['CatalogueOrder'];
  limit?: number;
}

/** Offers and auctions in one list. */
export const ALL_SALES = { section: 'offers', with_auctions: true } as const;

type Page = Api['CataloguePage'];

/** A page can be empty and still have a successor. */
async function loadPage(client: Client, { search, shop, ...rest }: Query, after?: string): Promise<Page> {
  const query = { ...rest, search: search || undefined, shop: shop || undefined };
  let page: Page = { items: [], next: after };
  for (let reads = 0; reads < EMPTY_PAGES_MAX; reads++) {
    page = await client.get('/v1/catalogue', { query: { ...query, after: page.next } });
    if (page.items.length > 0 || page.next === undefined) break;
  }
  return page;
}

export const keyOf = ({ offer, auction, assets }: Api['CatalogueItem']): string =>
  offer?.offer ?? auction?.auction ?? assets[0]?.asset ?? '';

interface Listing {
  items: Api['CatalogueItem'][];
  isEmpty: boolean;
  /** Progress, errors and the button for the next page. */
  footer: JSX.Element;
}

/** The first page stays current. A longer list stands still, so that rows do not move while the user scrolls. */
export function useCatalogue(query: Query): Listing {
  const { client } = useWallet();
  const key = JSON.stringify(query);
  const [longer, setLonger] = useState<{ key: string; page: Page }>();
  const extended = longer?.key === key ? longer.page : undefined;
  const first = useLoad(() => loadPage(client, query), [key], { every: extended ? undefined : REFRESH_EVERY });
  const { items = [], next } = extended ?? first.data ?? {};
  const more = useAction(async () => {
    const page = await loadPage(client, query, next);
    // An auction whose price has risen can come a second time.
    const fresh = page.items.filter((item) => !items.some((known) => keyOf(known) === keyOf(item)));
    setLonger({ key, page: { ...page, items: [...items, ...fresh] } });
  });
  useEffect(() => {
    setLonger(undefined);
    more.clear();
  }, [key]);
  const isTooLong = Boolean(query.search) && errorCode(first.error) === 'malformed';
  const footer = (
    <>
      {first.loading && <Loading />}
      {isTooLong ? (
        <ErrorNotice error={new UserError(t.tooLong)} />
      ) : (
        <ErrorNotice error={first.error} onRetry={first.reload} />
      )}
      <ErrorNotice error={more.error} />
      {next !== undefined && (
        <Button kind="quiet" block busy={more.busy} onClick={() => more.run()}>
          {common.more}
        </Button>
      )}
    </>
  );
  return { items, isEmpty: first.data !== undefined && items.length === 0 && next === undefined, footer };
}

/** `search` follows the field once the user pauses. */
export function useSearchField(
  label: string,
  initial = '',
  placeholder?: string,
): { search: string; field: JSX.Element } {
  const [typed, setTyped] = useState(initial);
  const [search, setSearch] = useState(initial);
  useEffect(() => {
    const timer = setTimeout(() => setSearch(typed.trim()), TYPING_PAUSE);
    return () => clearTimeout(timer);
  }, [typed]);
  // Enter must not submit a form around the field.
  const onKeyDown = (event: KeyboardEvent) => event.key === 'Enter' && !event.isComposing && event.preventDefault();
  const attributes = { type: 'search', placeholder, maxLength: TYPED_MAX, onKeyDown };
  const field = <Field label={label} value={typed} onValue={setTyped} {...attributes} />;
  return { search, field };
}

/** An item has all that a row shows, so a page needs no further request. */
export function listedAsset({ asset, name, decimals, kind, voucher: card }: Api['CatalogueAsset']): Asset {
  if (!card) return { asset, name, decimals, kind, voucher: undefined };
  const { terms, shops, owed_by: owedBy } = card;
  const currency = { asset: terms.currency, decimals: card.currency_decimals };
  return { asset, name, decimals, kind, voucher: { asset, name, decimals, currency, terms, shops, owedBy } };
}
