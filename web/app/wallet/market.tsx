// The market tab: swap offers, auctions and shops' vouchers, as the node's catalogue finds them.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { assetText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Empty, Segmented, Select, Text } from '../shared/ui/index.ts';
import { acceptingShops, nameOfShop } from '../shared/voucher-shops.ts';
import type { Shop } from '../shared/voucher.ts';
import { loadAsset } from './assets.ts';
import { keyOf, useCatalogue, useSearchField } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { ListingRow } from './listing-row.tsx';
import { Tab } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Market',
    offers: 'Swaps',
    auctions: 'Auctions',
    vouchers: 'Shops’ vouchers',
    search: 'Search by shop or name',
    sort: 'Sort by',
    newest: 'Newest',
    ending: 'Ending soonest',
    price: 'Lowest price',
    value: 'Lowest value',
    name: 'Name',
    allShops: 'All shops',
    noMatch: 'Nothing matches your search',
    only: (name: string) => `Only with ${name}`,
    all: 'Show all',
    newOffer: 'Offer a swap',
    newAuction: 'Sell by auction',
  },
  {
    title: '集市',
    offers: '交换',
    auctions: '拍卖',
    vouchers: '商家卡券',
    search: '搜索商家或名称',
    sort: '排序',
    newest: '最新发布',
    ending: '即将结束',
    price: '价格最低',
    value: '面值最低',
    name: '名称',
    allShops: '全部商家',
    noMatch: '没有找到相关内容',
    only: (name) => `仅显示涉及${name}的内容`,
    all: '查看全部',
    newOffer: '发布交换',
    newAuction: '发起拍卖',
  },
);

const nothing = defineMessages(
  {
    offers: 'Nobody offers a swap right now',
    auctions: 'There is no auction right now',
    vouchers: 'No shop has a voucher right now',
  },
  { offers: '暂时没有人发布交换', auctions: '暂时没有进行中的拍卖', vouchers: '暂时没有商家卡券' },
);

const SECTIONS = ['offers', 'auctions', 'vouchers'] as const;
const ORDERS = ['newest', 'ending', 'price', 'name'] as const;

const UNFILTERED: { search: string; sort: (typeof ORDERS)[number]; shop?: Shop } = { search: '', sort: 'newest' };

/** The filters outlast a change of section, and a look at a row. */
let kept = UNFILTERED;

/** The shops of the rows. A search brings any other shop into view. */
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
        {t.all}
      </Button>
    </div>
  );
}

/** `name` is a section, or `SECTION:ASSET` for the offers or auctions that give or want an asset. */
export function Market({ name }: { name: string }): JSX.Element {
  const { go } = useWallet();
  const [named, includes] = name.split(':');
  const section = SECTIONS.find((each) => each === named) ?? 'offers';
  // An earlier search would hide what the link promises.
  const first = includes ? UNFILTERED : kept;
  const { search, field } = useSearchField(t.search, first.search);
  const [sort, setSort] = useState(first.sort);
  const [shop, setShop] = useState(first.shop);
  useEffect(() => void (kept = { search, sort, shop }), [search, sort, shop]);
  const { items, isEmpty, footer } = useCatalogue({ section, search, sort, shop: shop?.account, includes });
  const open = (id: string) => go(includes && id !== 'vouchers' ? `market/${id}:${includes}` : `market/${id}`);
  const shops = shopsOf(items, shop);
  const shopOptions = shops.map((each) => {
    const isClear = !each.label || shops.filter(({ label }) => label === each.label).length === 1;
    return { value: each.account, label: isClear ? nameOfShop(each) : `${each.label} (${each.account})` };
  });
  const orders = ORDERS.map((value) => ({
    value,
    label: value === 'price' && section === 'vouchers' ? t.value : t[value],
  }));
  const sections = SECTIONS.map((id) => ({ id, label: t[id] }));
  const isAuctions = section === 'auctions';
  return (
    <Tab id="market" title={t.title}>
      <Segmented label={t.title} items={sections} current={section} onSelect={open} />
      {includes && <OnlyWith asset={includes} onClear={() => go(`market/${section}`)} />}
      {field}
      <div class="wallet-filters">
        <Select label={t.sort} value={sort} onValue={setSort} options={orders} />
        <Select
          label={words.shop}
          value={shop?.account ?? ''}
          onValue={(account) => setShop(shops.find((each) => each.account === account))}
          options={[{ value: '', label: t.allShops }, ...shopOptions]}
        />
      </div>
      {isEmpty && <Empty icon="swap" title={search || shop || includes ? t.noMatch : nothing[section]} />}
      <ul class="list">
        {items.map((item) => (
          <ListingRow key={keyOf(item)} item={item} />
        ))}
      </ul>
      {footer}
      <Button kind="secondary" icon="plus" block onClick={() => go(isAuctions ? 'new-auction' : 'new-offer')}>
        {isAuctions ? t.newAuction : t.newOffer}
      </Button>
    </Tab>
  );
}
