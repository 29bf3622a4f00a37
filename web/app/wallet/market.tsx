// The market tab: open swap offers and auctions.
import type { Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { relativeTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, Empty, Loaded, Row, Segmented, Text } from '../shared/ui/index.ts';
import { sumsText, sumText } from './assets.ts';
import { auctionKinds, deliveryOf, describeAuction } from './auction.tsx';
import { useWallet } from './context.ts';
import { endWithin, expiresBy } from './expiry.tsx';
import { describeOffer } from './offer.tsx';
import { hrefOf, Tab } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Market',
    offers: 'Swaps',
    auctions: 'Auctions',
    noOffers: 'Nobody offers a swap right now',
    noAuctions: 'There is no auction right now',
    newOffer: 'Offer a swap',
    newAuction: 'Sell by auction',
    yours: 'Yours',
    price: (sum: string) => `for ${sum}`,
    from: (sum: string) => `from ${sum}`,
    ends: (when: string) => `ends ${when}`,
    revealing: 'bids are being revealed',
  },
  {
    title: '集市',
    offers: '交换',
    auctions: '拍卖',
    noOffers: '暂时没有人发布交换',
    noAuctions: '暂时没有进行中的拍卖',
    newOffer: '发布交换',
    newAuction: '发起拍卖',
    yours: '我发布的',
    price: (sum) => `换 ${sum}`,
    from: (sum) => `${sum} 起`,
    ends: (when) => `${when}结束`,
    revealing: '揭标中',
  },
);

const PAGE_SIZE = 20;

/** Returns functions that write the rows, so that they follow a change of language. */
async function loadListings(client: Client, account: string, section: 'offers' | 'auctions', limit: number) {
  const ends = (until: string | number) => t.ends(relativeTime(until, ledgerNow()));
  if (section === 'offers') {
    const { offers } = await client.get('/v1/offers');
    const described = await Promise.all(offers.slice(0, limit).map(describeOffer));
    const valid = described.filter(({ left, want }) => !expiresBy([...left, ...want], ledgerNow()));
    const rows = valid.map(({ offer, left, want }) => () => ({
      route: `offer/${offer.offer}`,
      title: sumsText(left),
      details: [
        offer.from === account && t.yours,
        t.price(sumsText(want)),
        ends(endWithin([...left, ...want], Number(offer.until))),
      ],
    }));
    return { rows, total: offers.length };
  }
  const { auctions } = await client.get('/v1/auctions');
  const described = await Promise.all(auctions.slice(0, limit).map(describeAuction));
  const valid = described.filter(({ auction, lot }) => !expiresBy([lot], deliveryOf(auction)));
  const rows = valid.map(({ auction, lot, least }) => () => ({
    route: `auction/${auction.auction}`,
    title: sumText(lot),
    details: [
      auction.from === account && t.yours,
      auctionKinds[auction.kind],
      t.from(sumText(least)),
      auction.status === 'open' ? ends(auction.until) : t.revealing,
    ],
  }));
  return { rows, total: auctions.length };
}

export function Market({ section }: { section: 'offers' | 'auctions' }): JSX.Element {
  const { account, client, go } = useWallet();
  const [limit, setLimit] = useState(PAGE_SIZE);
  const listings = useLoad(() => loadListings(client, account, section, limit), [section, limit], { every: 5000 });
  const isOffers = section === 'offers';
  const sections = [
    { id: 'offers', label: t.offers },
    { id: 'auctions', label: t.auctions },
  ];
  return (
    <Tab id="market" title={t.title}>
      <Segmented label={t.title} items={sections} current={section} onSelect={(id) => go(`market/${id}`)} />
      <Loaded of={listings}>
        {({ rows, total }) => (
          <>
            {rows.length === 0 && total <= limit && <Empty icon="swap" title={isOffers ? t.noOffers : t.noAuctions} />}
            <ul class="list">
              {rows.map((row) => {
                const { route, title, details } = row();
                const detail = <Text>{details.filter(Boolean).join(' · ')}</Text>;
                return <Row key={route} title={<Text>{title}</Text>} detail={detail} href={hrefOf(route)} />;
              })}
            </ul>
            {total > limit && (
              <Button kind="quiet" block onClick={() => setLimit(limit + PAGE_SIZE)}>
                {common.more}
              </Button>
            )}
          </>
        )}
      </Loaded>
      <Button kind="secondary" icon="plus" block onClick={() => go(isOffers ? 'new-offer' : 'new-auction')}>
        {isOffers ? t.newOffer : t.newAuction}
      </Button>
    </Tab>
  );
}
