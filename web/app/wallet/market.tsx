// The market tab: one list of what is for sale, as the node's catalogue finds it.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { assetText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Empty, Select, Text } from '../shared/ui/index.ts';
import { acceptingShops, nameOfShop } from '../shared/voucher-shops.ts';
import type { Shop } from '../shared/voucher.ts';
import { loadAsset } from './assets.ts';
import { ALL_SALES, keyOf, useCatalogue, useSearchField } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { ListingCard } from './listing-row.tsx';
import { Tab } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Market',
    show: 'Show',
    all: 'All',
    offers: 'Fixed price',
    auctions: 'Auctions',
    vouchers: 'Catalogue',
    search: 'Search by shop or name',
    sort: 'Sort by',
    newest: 'Newest',
    ending: 'Ending soonest',
    price: 'Lowest price',
    value: 'Lowest value',
    name: 'Name',
    shop: 'Shop',
    allShops: 'All shops',
    noMatch: 'Nothing matches your search',
    only: (name: string) => `Only with ${name}`,
    clear: 'Show all',
    newOffer: 'Sell or swap',
    newAuction: 'Sell by auction',
  },
  {
    title: '集市',
    show: '筛选',
    all: '全部',
    offers: '一口价',
    auctions: '拍卖',
    vouchers: '商家卡券',
    search: '搜索商家或名称',
    sort: '排序',
    newest: '最新发布',
    ending: '即将结束',
    price: '价格最低',
    value: '面值最低',
    name: '名称',
    shop: '商家',
    allShops: '全部商家',
    noMatch: '没有找到相关内容',
    only: (name) => `仅显示涉及${name}的内容`,
    clear: '查看全部',
    newOffer: '出售或交换',
    newAuction: '发起拍卖',
  },
);

const nothing = defineMessages(
  {
    all: 'Nothing is for sale right now',
    offers: 'Nothing is for sale at a fixed price right now',
    auctions: 'There is no auction right now',
    vouchers: 'No shop has a voucher right now',
  },
  {
    all: '暂时没有在售商品',
    offers: '暂时没有一口价商品',
    auctions: '暂时没有进行中的拍卖',
    vouchers: '暂时没有商家卡券',
  },
);

const FILTERS = ['all', 'offers', 'auctions', 'vouchers'] as const;
const ORDERS = ['newest', 'ending', 'price', 'name'] as const;

const UNFILTERED: { search: string; sort: (typeof ORDERS)[number]; shop?: Shop } = { search: '', sort: 'newest' };

/** The filters outlast a change of route, and a look at a card. */
let kept = UNFILTERED;

/** The shops of the cards. A search brings any other shop into view. */
function shopsOf(items: Api['CatalogueItem'][], chosen: Shop | undefined): Shop[] {
  const named = items
    .flatMap(({ assets }) => assets)
    .flatMap(({ shop, voucher }) => [...(shop ? [shop] : []), ...(voucher ? acceptingShops(voucher) : [])]);
  const byAccount = new Map([...named, ...(chosen ? [chosen] : [])].map((shop) => [shop.account, shop]));
  return [...byAccount.values()].sort((left, right) => nameOfShop(left).localeCompare(nameOfShop(right)));
}

function OnlyWith({ asset, onClear }: { asset: string; onClear: () => void }): JSX.Element {
  const of = useLoad(() => loadAsset(asset), [asset]).data;
  return (
    <div class="spread">
      <Text>{t.only(assetText(of ?? { asset }))}</Text>
      <Button kind="quiet" small onClick={onClear}>
        {t.clear}
      </Button>
    </div>
  );
}

/** `name` is a filter, or `FILTER:ASSET` for the offers or auctions that give or want an asset. */
export function Market({ name }: { name: string }): JSX.Element {
  const { go } = useWallet();
  const [named, includes] = name.split(':');
  const filter = FILTERS.find((each) => each === named) ?? 'all';
  // An earlier search would hide what the link promises.
  const first = includes ? UNFILTERED : kept;
  const { search, field } = useSearchField(t.search, first.search, t.search);
  const [sort, setSort] = useState(first.sort);
  const [shop, setShop] = useState(first.shop);
  useEffect(() => void (kept = { search, sort, shop }), [search, sort, shop]);
  const listed = filter === 'all' ? ALL_SALES : { section: filter };
  const { items, isEmpty, footer } = useCatalogue({ ...listed, search, sort, shop: shop?.account, includes });
  const open = (id: string) => go(includes && id !== 'vouchers' ? `market/${id}:${includes}` : `market/${id}`);
  const shops = shopsOf(items, shop);
  const shopOptions = shops.map((each) => {
    const isClear = !each.label || shops.filter(({ label }) => label === each.label).length === 1;
    return { value: each.account, label: isClear ? nameOfShop(each) : `${each.label} (${each.account})` };
  });
  const orders = ORDERS.map((value) => ({
    value,
    label: value === 'price' && filter === 'vouchers' ? t.value : t[value],
  }));
  return (
    <Tab id="market" title={t.title}>
      <div class="market-tools">
        {field}
        <div class="market-chips" role="group" aria-label={t.show}>
          {FILTERS.map((id) => (
            <button key={id} type="button" aria-pressed={id === filter} onClick={() => open(id)}>
              {t[id]}
            </button>
          ))}
        </div>
        <Select label={t.sort} value={sort} onValue={setSort} options={orders} />
        <Select
          label={t.shop}
          value={shop?.account ?? ''}
          onValue={(account) => setShop(shops.find((each) => each.account === account))}
          options={[{ value: '', label: t.allShops }, ...shopOptions]}
        />
      </div>
      {includes && <OnlyWith asset={includes} onClear={() => go(`market/${filter}`)} />}
      {isEmpty && <Empty icon="shop" title={search || shop || includes ? t.noMatch : nothing[filter]} />}
      <ul class="market-list">
        {items.map((item) => (
          <ListingCard key={keyOf(item)} item={item} />
        ))}
      </ul>
      {footer}
      <div class="market-sell">
        <Button kind="secondary" onClick={() => go('new-offer')}>
          {t.newOffer}
        </Button>
        <Button kind="secondary" onClick={() => go('new-auction')}>
          {t.newAuction}
        </Button>
      </div>
    </Tab>
  );
}
