// The link of an offer or an auction, for a visitor who has no wallet here.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Identity } from '../shared/keystore.ts';
import { type Ledger, ownLedger } from '../shared/ledger.ts';
import { ledgerAt, markedLedger, withoutMark } from '../shared/ledgers.ts';
import { HandOff } from '../shared/ui/hand-off.tsx';
import { Button, Loaded, Notice, Page } from '../shared/ui/index.ts';
import { ApplyButton } from './apply.tsx';
import { cardSize } from './assets.ts';
import { AuctionFacts, AuctionPrice, loadAuction } from './auction.tsx';
import { CheckedCard } from './availability.tsx';
import type { Goods } from './deal.ts';
import { EarlierWallets } from './earlier-wallets.tsx';
import { firstDeal, loadOffer, OfferFacts, OfferPrice } from './offer.tsx';
import { RestoreForm } from './restore.tsx';

const t = defineMessages(
  {
    offer: 'Offer',
    auction: 'Auction',
    needs: { offer: 'You need a wallet to take this offer.', auction: 'You need a wallet to bid.' },
    restore: 'Restore my wallet on this device',
    otherLedger: 'This is at another bank. A wallet that you create here cannot take part.',
  },
  {
    offer: '商品详情',
    auction: '拍卖详情',
    needs: { offer: '开通卡包后即可购买或交换。', auction: '开通卡包后即可出价。' },
    restore: '在本机恢复我的卡包',
    otherLedger: '该内容属于其他银行，在这里开通的卡包无法参与。',
  },
);

const REFRESH_EVERY = 5000;

export interface SaleLink {
  kind: 'offer' | 'auction';
  id: string;
  at: string;
}

export function saleOfRoute(route: string): SaleLink | undefined {
  const [kind, id] = withoutMark(route).split('/');
  return (kind === 'offer' || kind === 'auction') && id ? { kind, id, at: markedLedger(route) } : undefined;
}

async function loadSale({ kind, id, at }: SaleLink) {
  const on = await ledgerAt(at);
  if (kind === 'offer') return { on, offer: await loadOffer(on.client, id, on) };
  return { on, auction: await loadAuction(on.client, id, on) };
}

function GoodsCard({ goods, sale, on }: { goods: Goods; sale: string; on: Ledger }): JSX.Element | null {
  const { asset, voucher } = goods.of;
  const options = { path: { asset }, query: { sale } };
  const ask = async () => voucher && on.client.get('/v1/vouchers/{asset}/availability', options);
  const answer = useLoad(ask, [asset, sale]);
  return voucher ? <CheckedCard voucher={voucher} {...cardSize(goods)} of={answer} /> : null;
}

/** `children` are the ways to go on, which are shown below the price. */
export function VisitorSale({ link, children }: { link: SaleLink; children?: ComponentChildren }): JSX.Element {
  const loaded = useLoad(() => loadSale(link), [link.kind, link.id, link.at], { every: REFRESH_EVERY });
  const { offer, auction } = loaded.data ?? {};
  const isOpen = (offer?.offer ?? auction?.auction)?.status === 'open';
  return (
    <>
      <Loaded of={loaded}>
        {({ on }) => (
          <>
            {(offer ? firstDeal(offer).gets : [auction?.lot]).map(
              (goods) => goods && <GoodsCard key={goods.of.asset} goods={goods} sale={link.id} on={on} />,
            )}
            <div class="card stack">
              {offer && <OfferPrice {...offer} />}
              {auction && <AuctionPrice {...auction} />}
              {isOpen && on === ownLedger && <p class="muted">{t.needs[link.kind]}</p>}
              {on !== ownLedger && <Notice tone="warning">{t.otherLedger}</Notice>}
            </div>
          </>
        )}
      </Loaded>
      {children}
      {offer && <OfferFacts {...offer} isOwn={false} />}
      {auction && <AuctionFacts {...auction} isOwn={false} />}
    </>
  );
}

export function Visitor({ link, onOpened }: { link: SaleLink; onOpened: (identity?: Identity) => void }): JSX.Element {
  const [isRestoring, setRestoring] = useState(false);
  return (
    <Page title={t[link.kind]}>
      <VisitorSale link={link}>
        <ApplyButton kind="account" onApplied={onOpened} />
        <HandOff path={`wallet${location.hash}`} />
        <EarlierWallets onSwitched={onOpened} />
        {isRestoring ? (
          <>
            <RestoreForm onRestored={onOpened} />
            <ApplyButton kind="recovery" onApplied={onOpened} />
          </>
        ) : (
          <Button kind="quiet" block onClick={() => setRestoring(true)}>
            {t.restore}
          </Button>
        )}
      </VisitorSale>
    </Page>
  );
}
