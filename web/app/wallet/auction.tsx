// One auction: its state, and bidding in the open. Sealed bids are in sealed-bid.tsx.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow, pageUrl } from '../shared/ledger.ts';
import { Button, Facts, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { ShareLink } from '../shared/ui/qr.tsx';
import { availableOf, loadSum, type Sum, sumsText, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { expiresBy, ExpiryNotice, expiryWords, requireUnexpired } from './expiry.tsx';
import { AmountField, readAmount, useInput } from './fields.tsx';
import { followedTrades } from './followed-trades.ts';
import { type SaleCheck, useSaleCheck } from './sale-check.tsx';
import { Screen } from './screen.tsx';
import { BidState, SealedBidding } from './sealed-bid.tsx';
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
    seller: 'Seller',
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
    bid: 'Bid',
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
    seller: '卖家',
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
    bid: '出价',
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
  lot: Sum;
  least: Sum;
}

export async function describeAuction(auction: Api['Auction']): Promise<Described> {
  return { auction, lot: await loadSum(auction.lot), least: await loadSum(auction.least) };
}

/** The earliest time at which a bid that is placed now can win the lot. */
export const deliveryOf = ({ kind, until, reveal_until: revealUntil }: Api['Auction']): number =>
  kind === 'dutch' ? ledgerNow() : Number(revealUntil ?? until);

export function AuctionScreen({ id }: { id: string }): JSX.Element {
  const load = async () => describeAuction(await ledger.get('/v1/auctions/{auction}', { path: { auction: id } }));
  const loaded = useLoad(load, [id], { every: 2000 });
  return (
    <Screen title={t.title} parent="market/auctions">
      <Loaded of={loaded}>{(data) => <Auction {...data} />}</Loaded>
    </Screen>
  );
}

function Auction(props: Described): JSX.Element {
  const { account } = useWallet();
  const { auction, lot, least } = props;
  const { status, kind, best, deposit, reveal_until: revealUntil } = auction;
  const priced = (amount: string | undefined) => sumText({ amount: BigInt(amount ?? 0), of: least.of });
  const [isOwn, isBest, isOpen] = [auction.from === account, auction.best_by === account, status === 'open'];
  const isLate = isOpen && expiresBy([lot], deliveryOf(auction));
  const check = useSaleCheck([lot], auction.auction, auction.from);
  const followed = useLoad(() => followedTrades(account), [auction.best_by]).data;
  const hasBid = !isOwn && followed?.some(({ route }) => route === `auction/${auction.auction}`);
  const isOffered = !isOwn && isOpen && !isLate;
  return (
    <>
      {status === 'sold' && (
        <Notice tone={isBest ? 'success' : 'info'}>{(isBest ? t.won : t.sold)(priced(auction.price))}</Notice>
      )}
      {status === 'unsold' && <Notice>{t.unsold}</Notice>}
      {isOpen && isBest && <Notice tone="success">{t.leading}</Notice>}
      {isOpen && hasBid && !isBest && kind === 'english' && <Notice tone="warning">{t.outbid}</Notice>}
      <BidState {...props} />
      {check.cards}
      <div class="card">
        <Facts
          items={[
            [t.lot, <Text key="lot">{sumsText([lot])}</Text>],
            [t.kind, auctionKinds[kind]],
            [t.seller, isOwn ? words.you : <Party key="seller" account={auction.from} />],
            auction.note !== undefined && [words.note, <Text key="note">{auction.note}</Text>],
            best !== undefined && [t.best, priced(best)],
            isOpen && [kind === 'dutch' ? t.price : t.least, sumText(least)],
            deposit !== undefined && [t.deposit, priced(deposit)],
            auction.sealed !== undefined && [t.sealed, String(auction.sealed)],
            [t.until, dateTime(auction.until)],
            revealUntil !== undefined && [t.revealUntil, dateTime(revealUntil)],
          ]}
        />
      </div>
      {isOwn && isOpen && <Selling {...props} />}
      {isLate && <Notice tone="danger">{expiryWords.expiresFirst}</Notice>}
      {isOffered && check.stop}
      {!isOwn && revealUntil !== undefined && (
        <SealedBidding {...props} check={check} canBid={isOffered && !check.stop} />
      )}
      {isOffered && !check.stop && revealUntil === undefined && <OpenBidding {...props} check={check} />}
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
      receipt: { result: 'takenBack', amount: sumText(lot), next: '', endsTrade: `auction/${auction.auction}` },
      instructions: [{ type: 'AuctionSettle', auction: auction.auction }],
    });
  };
  return (
    <>
      <ShareLink url={pageUrl('wallet', `auction=${auction.auction}`)} title={sumText(lot)} />
      {auction.best === undefined && !auction.sealed && (
        <Button kind="quiet" icon="undo" block onClick={takeBack}>
          {t.takeBack}
        </Button>
      )}
    </>
  );
}

function OpenBidding({ auction, lot, least, check }: Described & { check: SaleCheck }): JSX.Element {
  const { account, holdings, review } = useWallet();
  const typed = useInput();
  const { of } = least;
  const isDutch = auction.kind === 'dutch';
  // A higher bid releases the bidder's own earlier one.
  const released = auction.best_by === account ? BigInt(auction.best ?? 0) : 0n;
  const available = availableOf(holdings, of.asset) + released;
  const isShort = isDutch && least.amount > available;
  const submit = () => {
    const amount = isDutch ? least.amount : readAmount(typed, of, available);
    if (!amount) return;
    if (amount < least.amount) return typed.fail(t.tooLow(sumText(least)));
    const price = sumText({ amount, of });
    review({
      id: `bid:${auction.auction}:${amount}`,
      title: isDutch ? t.confirmBuy : t.confirmBid,
      confirm: isDutch ? t.buyNow : t.placeBid,
      facts: [
        [t.seller, <Party key="seller" account={auction.from} />],
        [t.lot, <Text key="lot">{sumsText([lot])}</Text>],
        isDutch && [words.youPay, price],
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
        amount: isDutch ? sumText(lot) : price,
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
        {isDutch ? t.buy : t.bid}
      </Button>
    </Form>
  );
}
