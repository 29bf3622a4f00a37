// A campaign's open offers and auctions.
import { useState } from 'preact/hooks';
import { dateTime, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { pageUrl, unitOf } from '../shared/ledger.ts';
import { Button, ConfirmSheet, Row, Sheet, toast } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import type { CampaignProps } from './campaign.tsx';
import { type Campaign, quantityText } from './campaigns.ts';
import { type Listing, withdrawSale } from './listings.ts';

const t = defineMessages(
  {
    title: 'On the market',
    paused: 'A pause does not stop these sales.',
    each: (price: string) => `Offer at ${price} each`,
    cards: (value: string, price: string) => `Cards of ${value} at ${price} each`,
    offer: (units: string, price: string) => `Offer of ${units} for ${price}`,
    auction: (units: string) => `Auction of ${units}`,
    sold: (sold: string, units: string) => `${sold} of ${units} sold`,
    least: (price: string) => `No bids yet, minimum ${price}`,
    best: (price: string) => `Highest bid ${price}`,
    ends: (time: string) => `ends ${time}`,
    share: 'Share',
    withdraw: 'Withdraw',
    withdrawTitle: 'Withdraw it from the market?',
    unsold: 'Returns to your stock',
    kept: 'Customers keep what they have bought.',
    withdrawn: 'Withdrawn',
  },
  {
    title: '在售',
    paused: '暂停发放不会停止以下出售。',
    each: (price) => `一口价，每张 ${price}`,
    cards: (value, price) => `一口价，面值 ${value}，每张 ${price}`,
    offer: (units, price) => `一口价，${units} 售 ${price}`,
    auction: (units) => `拍卖，数量 ${units}`,
    sold: (sold, units) => `已售 ${sold}/${units}`,
    least: (price) => `暂无出价，起拍价 ${price}`,
    best: (price) => `最高出价 ${price}`,
    ends: (time) => `${time} 截止`,
    share: '分享',
    withdraw: '下架',
    withdrawTitle: '确认下架？',
    unsold: '退回库存',
    kept: '顾客已买到的不受影响。',
    withdrawn: '已下架',
  },
);

interface RowProps {
  campaign: Campaign;
  listing: Listing;
  onShare: () => void;
  onWithdraw?: () => void;
}

function ListingRow({ campaign, listing, onShare, onWithdraw }: RowProps) {
  const { kind, units, left, price, cardValue, hasBid, until } = listing;
  const unit = useLoad(() => unitOf(price.asset), [price.asset]).data;
  const priceText = (amount: bigint): string => (unit ? money(amount, unit) : '…');
  const [total, all] = [BigInt(price.amount), quantityText(campaign, units)];
  const hasUnitPrice = campaign.kind !== 'card' && total % units === 0n;
  let offer = hasUnitPrice ? t.each(priceText(total / units)) : t.offer(all, priceText(total));
  if (campaign.kind === 'card' && cardValue && (total * cardValue) % units === 0n) {
    offer = t.cards(quantityText(campaign, cardValue), priceText((total * cardValue) / units));
  }
  const progress =
    kind === 'offer'
      ? t.sold(quantityText(campaign, units - left), all)
      : (hasBid ? t.best : t.least)(priceText(total));
  return (
    <Row
      icon={kind === 'offer' ? 'tag' : 'clock'}
      title={kind === 'offer' ? offer : t.auction(all)}
      detail={`${progress} · ${t.ends(dateTime(until))}`}
    >
      <Button kind="secondary" small onClick={onShare}>
        {t.share}
      </Button>
      {onWithdraw && !hasBid && (
        <Button kind="quiet" small onClick={onWithdraw}>
          {t.withdraw}
        </Button>
      )}
    </Row>
  );
}

export function OnSale({ shop, campaign, refresh }: CampaignProps) {
  const [shared, setShared] = useState<Listing>();
  const [target, setTarget] = useState<Listing>();
  const withdraw = useAction(async (listing: Listing) => {
    await withdrawSale(shop, listing).finally(refresh);
    setTarget(undefined);
    toast(t.withdrawn);
  });
  if (campaign.listings.length === 0 && !target) return null;
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      {campaign.isPaused && <p class="muted">{t.paused}</p>}
      <ul class="list desk-list">
        {campaign.listings.map((listing) => (
          <ListingRow
            key={listing.id}
            campaign={campaign}
            listing={listing}
            onShare={() => setShared(listing)}
            onWithdraw={shop.isOwner ? () => setTarget(listing) : undefined}
          />
        ))}
      </ul>
      {shared && (
        <Sheet title={t.share} onClose={() => setShared(undefined)}>
          <ShareLink url={pageUrl('wallet', `${shared.kind}=${shared.id}`)} title={campaign.name} />
        </Sheet>
      )}
      {target && (
        <ConfirmSheet
          title={t.withdrawTitle}
          facts={[[t.unsold, quantityText(campaign, target.left)]]}
          confirm={t.withdraw}
          danger
          busy={withdraw.busy}
          error={withdraw.error}
          onConfirm={() => withdraw.run(target)}
          onClose={() => {
            withdraw.clear();
            setTarget(undefined);
          }}
        >
          <p>{t.kept}</p>
        </ConfirmSheet>
      )}
    </section>
  );
}
