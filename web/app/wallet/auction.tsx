// One auction: its state, and bidding in the open. Sealed bids are in sealed-bid.tsx.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime, decimalText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow, ownLedger, pageUrl } from '../shared/ledger.ts';
import { noteOf } from '../shared/offer-note.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, Facts, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { availableOf, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { dealWords, type Goods, goodsText, loadGoods } from './deal.ts';
import { expiresBy, ExpiryNotice, expiryWords, requireUnexpired } from './expiry.tsx';
import { AmountField, readAmount } from './fields.tsx';
import { followedTrades } from './followed-trades.ts';
import { type SaleCheck, useSaleCheck } from './sale-check.tsx';
import { Screen } from './screen.tsx';
import { BidState, SealedBidding } from './sealed-bid.tsx';
import { useSuggestion } from './suggestion.ts';
import { Seller } from './take.tsx';
import { words } from './words.ts';

export const auctionKinds = defineMessages<Record<Api['AuctionKind'], string>>(
  {
    english: 'Rising bids',
    dutch: 'Falling price',
    sealed: 'Sealed bids',
    'sealed-second-price': 'Sealed bids, second price',
  },
  { english: '增价拍卖', dutch: '降价拍卖', sealed: '密封竞价', 'sealed-second-price': '密封竞价（次高价成交）' },
);

const t = defineMessages(
  {
    title: 'Auction',
    lot: 'For sale',
    kind: 'Format',
    best: 'Highest bid',
    least: 'Minimum bid',
    price: 'Current price',
    deposit: 'Deposit',
    sealed: 'Sealed bids so far',
    until: 'Bidding ends',
    revealUntil: 'Reveal period ends',
    won: (price: string) => `You won this auction for ${price}.`,
    sold: (price: string) => `Sold for ${price}.`,
    unsold: 'This auction ended without a sale.',
    leading: 'Your bid is the highest.',
    outbid: 'You have been outbid. Your money is available again.',
    yourBid: 'Your bid',
    tooLow: (least: string) => `Bid at least ${least}.`,
    short: 'You do not have enough for this price.',
    confirmBid: 'Confirm your bid',
    placeBid: 'Place the bid',
    bidRule: 'You cannot withdraw a bid. The amount is reserved until somebody outbids you or the auction ends.',
    buy: 'Buy at this price',
    confirmBuy: 'Confirm the purchase',
    buyNow: 'Buy now',
    buyRule: 'If the price has fallen meanwhile, you pay the lower price.',
    takeBack: 'End the auction and take it back',
  },
  {
    title: '拍卖详情',
    lot: '拍品',
    kind: '拍卖方式',
    best: '当前最高价',
    least: '最低出价',
    price: '当前价',
    deposit: '保证金',
    sealed: '已出价人数',
    until: '出价截止',
    revealUntil: '揭标截止',
    won: (price) => `恭喜，你以 ${price} 拍得。`,
    sold: (price) => `已成交，成交价 ${price}。`,
    unsold: '本场拍卖已流拍。',
    leading: '你的出价暂时领先。',
    outbid: '你的出价已被超过，冻结的金额已退回。',
    yourBid: '你的出价',
    tooLow: (least) => `出价不能低于 ${least}。`,
    short: '余额不足，无法按此价格购买。',
    confirmBid: '确认出价',
    placeBid: '提交出价',
    bidRule: '出价后不可撤回。该金额将被冻结，直到有人出价更高或拍卖结束。',
    buy: '按当前价购买',
    confirmBuy: '确认购买',
    buyNow: '立即购买',
    buyRule: '如果期间价格再次下降，将按更低的价格成交。',
    takeBack: '结束拍卖并撤回拍品',
  },
);

export interface Described {
  auction: Api['Auction'];
  lot: Goods;
  least: Goods;
}

export async function describeAuction(client: Client, auction: Api['Auction'], on = ownLedger): Promise<Described> {
  return { auction, lot: await loadGoods(auction.lot, on), least: await loadGoods(auction.least, on) };
}

type Shown = Described & { sellerName: string | undefined };

export async function loadAuction(client: Client, id: string, on = ownLedger): Promise<Shown> {
  const auction = await (on === ownLedger ? ledger : client).get('/v1/auctions/{auction}', { path: { auction: id } });
  const [described, names] = await Promise.all([
    describeAuction(client, auction, on),
    shopNames([auction.from], client),
  ]);
  return { ...described, sellerName: names.get(auction.from) };
}

const priceText = ({ auction, least, sellerName }: Shown, amount: string | bigint = 0n): string =>
  goodsText([{ ...least, amount: BigInt(amount) }], sellerName && auction.from);

/** The earliest time at which a bid that is placed now can win the lot. */
export const deliveryOf = ({ kind, until, reveal_until: revealUntil }: Api['Auction']): number =>
  kind === 'dutch' ? ledgerNow() : Number(revealUntil ?? until);

/** The price in large type or the outcome, after the lot unless a voucher's card shows it. */
export function AuctionPrice({ isBest, ...shown }: Shown & { isBest?: boolean }): JSX.Element {
  const { auction, lot, least } = shown;
  const { status, kind, best } = auction;
  return (
    <>
      {!lot.of.voucher && <Facts items={[[t.lot, <Text key="lot">{goodsText([lot])}</Text>]]} />}
      {status === 'sold' && (
        <Notice tone={isBest ? 'success' : 'info'}>
          <Text>{(isBest ? t.won : t.sold)(priceText(shown, auction.price))}</Text>
        </Notice>
      )}
      {status === 'unsold' && <Notice>{t.unsold}</Notice>}
      {(status === 'open' || status === 'revealing') && (
        <p>
          <span class="wallet-line muted small">{best ? t.best : kind === 'dutch' ? t.price : t.least}</span>
          <strong class="market-headline">
            <Text>{priceText(shown, best ?? least.amount)}</Text>
          </strong>
        </p>
      )}
    </>
  );
}

export function AuctionFacts({ isOwn, ...shown }: Shown & { isOwn: boolean }): JSX.Element {
  const { auction, least, sellerName } = shown;
  const { status, kind, best, deposit, reveal_until: revealUntil } = auction;
  const note = noteOf(auction);
  return (
    <div class="card">
      <Facts
        items={[
          [t.kind, auctionKinds[kind]],
          [dealWords.seller, isOwn ? words.you : <Seller key="seller" account={auction.from} name={sellerName} />],
          note && [words.note, <Text key="note">{note}</Text>],
          status === 'open' && best && [t.least, <Text key="least">{priceText(shown, least.amount)}</Text>],
          deposit !== undefined && [t.deposit, <Text key="deposit">{priceText(shown, deposit)}</Text>],
          auction.sealed !== undefined && [t.sealed, String(auction.sealed)],
          [t.until, dateTime(auction.until)],
          revealUntil !== undefined && [t.revealUntil, dateTime(revealUntil)],
        ]}
      />
    </div>
  );
}

export function AuctionScreen({ id }: { id: string }): JSX.Element {
  const { client } = useWallet();
  const loaded = useLoad(() => loadAuction(client, id), [id], { every: 2000 });
  return (
    <Screen title={t.title} parent="market">
      <Loaded of={loaded}>{(data) => <Auction {...data} />}</Loaded>
    </Screen>
  );
}

function Auction(props: Shown): JSX.Element {
  const { account } = useWallet();
  const { auction, lot } = props;
  const { status, kind, reveal_until: revealUntil } = auction;
  const [isOwn, isBest, isOpen] = [auction.from === account, auction.best_by === account, status === 'open'];
  const isLate = isOpen && expiresBy([lot], deliveryOf(auction));
  const check = useSaleCheck([lot], auction.auction, auction.from);
  const followed = useLoad(() => followedTrades(account), [auction.best_by]).data;
  const hasBid = !isOwn && followed?.some(({ route }) => route === `auction/${auction.auction}`);
  const isOffered = !isOwn && isOpen && !isLate;
  return (
    <>
      {isOpen && isBest && <Notice tone="success">{t.leading}</Notice>}
      {isOpen && hasBid && !isBest && kind === 'english' && <Notice tone="warning">{t.outbid}</Notice>}
      <BidState {...props} />
      {check.cards}
      <div class="card stack">
        <AuctionPrice {...props} isBest={isBest} />
        {isLate && <Notice tone="danger">{expiryWords.expiresFirst}</Notice>}
        {isOffered && check.stop}
        {!isOwn && revealUntil !== undefined && (
          <SealedBidding {...props} check={check} canBid={isOffered && !check.stop} />
        )}
        {isOffered && !check.stop && revealUntil === undefined && <OpenBidding {...props} check={check} />}
      </div>
      <AuctionFacts {...props} isOwn={isOwn} />
      {isOwn && isOpen && <Selling {...props} />}
    </>
  );
}

function Selling({ auction, lot }: Described): JSX.Element {
  const { review } = useWallet();
  const takeBack = () => {
    review({
      id: `auction-settle:${auction.auction}`,
      title: t.takeBack,
      confirm: words.takeBack,
      receipt: { result: 'takenBack', amount: goodsText([lot]), next: '', endsTrade: `auction/${auction.auction}` },
      instructions: [{ type: 'AuctionSettle', auction: auction.auction }],
    });
  };
  return (
    <>
      <ShareLink url={pageUrl('wallet', `auction=${auction.auction}`)} title={goodsText([lot])} />
      {auction.best === undefined && !auction.sealed && (
        <Button kind="quiet" icon="undo" block onClick={takeBack}>
          {t.takeBack}
        </Button>
      )}
    </>
  );
}

function OpenBidding({ check, ...shown }: Shown & { check: SaleCheck }): JSX.Element {
  const { auction, lot, least, sellerName } = shown;
  const { account, holdings, review } = useWallet();
  const { of } = least;
  const typed = useSuggestion(decimalText(least.amount, of.decimals));
  const isDutch = auction.kind === 'dutch';
  // A higher bid releases the bidder's own earlier one.
  const released = auction.best_by === account ? BigInt(auction.best ?? 0) : 0n;
  const available = availableOf(holdings, of.asset) + released;
  const isShort = isDutch && least.amount > available;
  const submit = () => {
    const amount = isDutch ? least.amount : readAmount(typed, of, available);
    if (!amount) return;
    if (amount < least.amount) return typed.fail(t.tooLow(sumText(least)));
    const price = priceText(shown, amount);
    review({
      id: `bid:${auction.auction}:${amount}`,
      title: isDutch ? t.confirmBuy : t.confirmBid,
      confirm: isDutch ? t.buyNow : t.placeBid,
      facts: [
        [dealWords.seller, <Seller key="seller" account={auction.from} name={sellerName} />],
        [t.lot, <Text key="lot">{goodsText([lot])}</Text>],
        isDutch && [words.youPay, <Text key="pay">{price}</Text>],
      ],
      details: (
        <>
          {check.summary}
          <ExpiryNotice sums={[lot]} />
          <p class="muted small">{isDutch ? t.buyRule : t.bidRule}</p>
        </>
      ),
      spends: [{ amount: amount - released, of }],
      receipt: {
        result: isDutch ? 'bought' : 'bidLeads',
        amount: isDutch ? goodsText([lot]) : price,
        next: `auction/${auction.auction}`,
        isTrade: !isDutch,
      },
      instructions: async () => {
        requireUnexpired([lot], deliveryOf(auction));
        await check.verify();
        return [{ type: 'AuctionBid', auction: auction.auction, by: account, amount }];
      },
    });
  };
  return (
    <Form onSubmit={submit}>
      {isShort && <Notice tone="warning">{t.short}</Notice>}
      {!isDutch && <AmountField input={typed} of={of} label={t.yourBid} available={available} />}
      <Button type="submit" kind="primary" block disabled={isShort}>
        {isDutch ? t.buy : dealWords.bid}
      </Button>
    </Form>
  );
}
