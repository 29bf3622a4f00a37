// What a shop gives for its points: its offers of vouchers for them. One tap opens the confirmation.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button } from '../shared/ui/index.ts';
import { availableOf } from './assets.ts';
import { keyOf, useCatalogue } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { dealKind, dealWords } from './deal.ts';
import { listedOffer, ListingCard } from './listing-row.tsx';
import { firstDeal } from './offer.tsx';
import { useSaleCheck } from './sale-check.tsx';
import { takeIntent } from './take.tsx';

const t = defineMessages(
  { title: 'Rewards', needs: (points: string) => `You need another ${points}` },
  { title: '积分好礼', needs: (points) => `还差 ${points}` },
);

export function Rewards({ shop, points }: { shop: string; points: string }): JSX.Element | null {
  const { items, footer } = useCatalogue({ section: 'offers', seller: shop, includes: points, sort: 'price' });
  const rewards = items.flatMap((item) => {
    const { offer } = item;
    if (offer?.want[0]?.asset !== points) return [];
    const { give, want } = listedOffer(item, offer);
    return dealKind(give, want) === 'points' ? [<Reward key={keyOf(item)} item={item} offer={offer} />] : [];
  });
  if (rewards.length === 0) return null;
  return (
    <section class="stack" aria-label={t.title}>
      <h2>{t.title}</h2>
      <ul class="market-list">{rewards}</ul>
      {footer}
    </section>
  );
}

function Reward({ item, offer }: { item: Api['CatalogueItem']; offer: Api['Offer'] }): JSX.Element {
  const { account, holdings, review } = useWallet();
  const deal = firstDeal(listedOffer(item, offer));
  const check = useSaleCheck(deal.gets, offer.offer, offer.from);
  const [price] = deal.pays;
  const missing = price ? price.amount - availableOf(holdings, price.of.asset) : 0n;
  // Otherwise the card leads to the offer's screen, which gives the reason.
  const isReady = missing <= 0n && !check.stop && offer.from !== account && (offer.to ?? account) === account;
  const take = () => review(takeIntent({ by: account, offer, sellerName: item.seller_name, deal, check }));
  const action = isReady && (
    <Button class="market-action" small onClick={take}>
      {dealWords.points}
    </Button>
  );
  const remark = price && missing > 0n ? t.needs(money(missing, price.of)) : undefined;
  return <ListingCard item={item} action={action} remark={remark} />;
}
