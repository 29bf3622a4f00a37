// The account's offers, auctions and bids on the first tab, with what has become of each.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { relativeTime } from '../shared/format.ts';
import { useAction, useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import type { Tone } from '../shared/ui/content.tsx';
import { Badge, Button, ErrorNotice, Row, Text } from '../shared/ui/index.ts';
import { describeAuction } from './auction.tsx';
import { DAY, useWallet } from './context.ts';
import { type Goods, goodsText } from './deal.ts';
import { followedTrades, forgetTrade, tradesAmong } from './followed-trades.ts';
import { describeOffer } from './offer.tsx';
import { hrefOf } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Your offers and bids',
    price: (sum: string) => `for ${sum}`,
    best: (sum: string) => `highest bid ${sum}`,
    ends: (when: string) => `ends ${when}`,
    dismiss: 'Dismiss',
  },
  {
    title: '我的出售和竞拍',
    price: (sum) => `价格 ${sum}`,
    best: (sum) => `当前最高价 ${sum}`,
    ends: (when) => `${when}结束`,
    dismiss: '知道了',
  },
);

const states = defineMessages(
  {
    offered: 'On offer',
    partlySold: 'Partly sold',
    auctioned: 'At auction',
    leading: 'Your bid is the highest',
    outbid: 'You have been outbid',
    sealed: 'Your bid is sealed',
    revealing: 'Bids are being revealed',
    won: 'You won',
    lost: 'Another bidder won',
    sold: 'Sold',
    someSold: 'Sold in whole or in part',
    unsold: 'Ended without a sale',
  },
  {
    offered: '在售',
    partlySold: '部分成交',
    auctioned: '拍卖中',
    leading: '你的出价领先',
    outbid: '你的出价已被超过',
    sealed: '已密封出价',
    revealing: '揭标中',
    won: '你已拍得',
    lost: '已被他人拍得',
    sold: '已售出',
    someSold: '已全部或部分售出',
    unsold: '已结束，未成交',
  },
);

type State = keyof typeof states;

const TONES: Partial<Record<State, Tone>> = { outbid: 'warning', won: 'success', sold: 'success', someSold: 'success' };
const REFRESH_EVERY = 5000;
/** Each takes a request. Older ones appear as newer ones are dismissed. */
const TRADES_MAX = 30;

interface Trade {
  route: string;
  state: State;
  goods: Goods[];
  price?: Goods[];
  best?: Goods;
  /** Absent once it has ended. */
  until?: string;
}

function offerState({ status, is_divisible: isDivisible, taken_by: taker }: Api['Offer']): State {
  if (status === 'open') return taker ? 'partlySold' : 'offered';
  if (!taker) return 'unsold';
  return isDivisible ? 'someSold' : 'sold';
}

function auctionState({ status, from, best_by: bestBy, deposit }: Api['Auction'], account: string): State {
  if (status === 'unsold' || status === 'revealing') return status;
  if (from === account) return status === 'sold' ? 'sold' : 'auctioned';
  if (status === 'sold') return bestBy === account ? 'won' : 'lost';
  if (deposit !== undefined) return 'sealed';
  return bestBy === account ? 'leading' : 'outbid';
}

async function loadTrade(client: Client, account: string, route: string): Promise<Trade | undefined> {
  const [kind, id = ''] = route.split('/');
  if (kind === 'offer') {
    const offer = await ledger.find('/v1/offers/{offer}', { path: { offer: id } });
    if (!offer) return undefined;
    const { give, want } = await describeOffer(offer);
    const until = offer.status === 'open' ? offer.until : undefined;
    return { route, state: offerState(offer), goods: give, price: want, until };
  }
  const auction = await ledger.find('/v1/auctions/{auction}', { path: { auction: id } });
  if (!auction) return undefined;
  const { lot, least } = await describeAuction(client, auction);
  const priced = (amount: string | undefined) => (amount ? { ...least, amount: BigInt(amount) } : undefined);
  const [trade, price] = [{ route, state: auctionState(auction, account), goods: [lot] }, priced(auction.price)];
  if (auction.status === 'sold' || auction.status === 'unsold') return { ...trade, price: price && [price] };
  const until = auction.status === 'open' ? auction.until : auction.reveal_until;
  return { ...trade, best: priced(auction.best), until };
}

async function loadTrades(client: Client, account: string): Promise<Trade[]> {
  const loading = (await followedTrades(account)).slice(0, TRADES_MAX).map(async ({ route, since }) => {
    const trade = await loadTrade(client, account, route);
    // The ledger forgets ended trades, but a node that is catching up may not know a new one yet.
    if (!trade && ledgerNow() - since > DAY) await forgetTrade(account, route);
    return trade ?? [];
  });
  const trades = (await Promise.all(loading)).flat();
  return trades.sort((left, right) => Number(right.state in TONES) - Number(left.state in TONES));
}

export function Trades(): JSX.Element | null {
  const { account, client, reservations } = useWallet();
  const running = tradesAmong(reservations).join();
  const loaded = useLoad(() => loadTrades(client, account), [running], { every: REFRESH_EVERY });
  const trades = useLatest(loaded.data) ?? [];
  const dismiss = useAction((route: string) => forgetTrade(account, route).then(loaded.reload));
  if (trades.length === 0) return null;
  return (
    <section class="stack" aria-label={t.title}>
      <h2>{t.title}</h2>
      <ErrorNotice error={dismiss.error ?? loaded.error} />
      <ul class="list">
        {trades.map((trade) => (
          <TradeRow key={trade.route} {...trade} onDismiss={() => dismiss.run(trade.route)} />
        ))}
      </ul>
    </section>
  );
}

function TradeRow({ route, state, goods, price, best, until, onDismiss }: Trade & { onDismiss: () => void }) {
  const facts = [
    price && t.price(goodsText(price)),
    best && t.best(goodsText([best])),
    until && t.ends(relativeTime(until, ledgerNow())),
  ];
  const detail = (
    <>
      <span class="wallet-line" aria-live="polite">
        <Badge tone={TONES[state]}>{states[state]}</Badge>
      </span>
      <Text>{facts.filter(Boolean).join(' · ')}</Text>
    </>
  );
  return (
    <Row title={<Text>{goodsText(goods)}</Text>} detail={detail} href={hrefOf(route)}>
      {!until && (
        <Button kind="quiet" small onClick={onDismiss}>
          {t.dismiss}
        </Button>
      )}
    </Row>
  );
}
