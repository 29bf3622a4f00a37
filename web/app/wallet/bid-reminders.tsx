// Banners on every tab, for as long as a sealed bid is not revealed.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useLoad } from '../shared/hooks.ts';
import { Notice } from '../shared/ui/index.ts';
import { availableOf, loadAsset, sumText } from './assets.ts';
import { revealWindowText, bidWords as t } from './bid-words.ts';
import { useWallet } from './context.ts';
import { neededToReveal } from './sealed-bids.ts';

export function BidReminders(): JSX.Element {
  const { bids, reservations } = useWallet();
  const isKnown = (id: string) => bids.some(({ auction, state }) => auction === id && state !== 'unmatched');
  const elsewhere = reservations.filter(({ id, isOwn, auction }) => auction?.deposit && !isOwn && !isKnown(id));
  return (
    <>
      {bids.map(({ auction, current }) => current && <Reminder key={auction} auction={current} />)}
      {elsewhere.map(({ id }) => (
        <Notice key={id} tone="danger">
          {t.elsewhere} <a href={`#/auction/${id}`}>{t.open}</a>
        </Notice>
      ))}
    </>
  );
}

function Reminder({ auction }: { auction: Api['Auction'] }): JSX.Element {
  const { bids, holdings } = useWallet();
  const { asset } = auction.least;
  const of = useLoad(() => loadAsset(asset), [asset]).data;
  const missing = neededToReveal(bids, asset) - availableOf(holdings, asset);
  return (
    <Notice tone={missing > 0n ? 'danger' : 'warning'}>
      {missing > 0n && of ? t.topUp(sumText({ amount: missing, of })) : t.reminder}
      {t.space}
      {auction.status === 'open' ? revealWindowText(auction) : t.revealing}{' '}
      <a href={`#/auction/${auction.auction}`}>{t.open}</a>
    </Notice>
  );
}
