// An item of the catalogue as a card: its value, its shop, the price of one, and the way to get it.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { count, relativeTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { shopColour } from '../shared/shop-look.ts';
import { availabilityText, hasObstacle } from '../shared/ui/availability.tsx';
import { Icon, Row, ShopMark, Text } from '../shared/ui/index.ts';
import { AcceptingShops } from '../shared/ui/voucher-card.tsx';
import { acceptingShops, nameOfShop, shopWords } from '../shared/voucher-shops.ts';
import { voucherConditions, voucherValidity, voucherValue } from '../shared/voucher.ts';
import { isCounted, shortSumText } from './assets.ts';
import { auctionKinds, deliveryOf } from './auction.tsx';
import { listedAsset } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { type Deal, dealKind, dealWords, type Goods, goodsText } from './deal.ts';
import { endWithin, expiresBy, expiryWords } from './expiry.tsx';
import { type Described, firstDeal, rateOf } from './offer.tsx';
import { hrefOf } from './screen.tsx';
import './market.css';

const t = defineMessages(
  {
    yours: 'Yours',
    each: 'each',
    forAll: (number: string) => `for all ${number}`,
    wants: 'In exchange for',
    least: 'minimum bid',
    left: (amount: string) => `${amount} left`,
    pieces: (number: string) => number,
    soldBy: (shop: string) => `Sold by ${shop}`,
    member: 'Private seller',
    ends: (when: string) => `ends ${when}`,
    revealing: 'bids are being revealed',
  },
  {
    yours: '我发布的',
    each: '/张',
    forAll: (number) => `共 ${number} 张`,
    wants: '换取',
    least: '起',
    left: (amount) => `剩 ${amount}`,
    pieces: (number) => `${number} 张`,
    soldBy: (shop) => `${shop}出售`,
    member: '个人卖家',
    ends: (when) => `${when}结束`,
    revealing: '揭标中',
  },
);

type Item = Api['CatalogueItem'];
type Listed = Api['CatalogueAsset'];

const Line = ({ children }: { children: ComponentChildren }) => <span class="wallet-line">{children}</span>;
const Warning = ({ children }: { children: ComponentChildren }) => <span class="market-warning">{children}</span>;
const joined = (parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

const goodsOf = ({ assets }: Item, legs: Api['Leg'][]): Goods[] =>
  legs.flatMap(({ asset, amount }) => {
    const listed = assets.find((each) => each.asset === asset);
    return listed ? [{ amount: BigInt(amount), of: listedAsset(listed), shop: listed.shop }] : [];
  });

export const listedOffer = (item: Item, offer: Api['Offer']): Described => ({
  offer,
  give: goodsOf(item, offer.give),
  left: goodsOf(item, offer.left),
  want: goodsOf(item, offer.want),
  unit: item.unit === undefined ? undefined : BigInt(item.unit),
});

/** Whether the shop that owes a voucher is not one at which it can be used. */
function isOnlyDebtor({ shop, voucher }: Listed): boolean {
  return voucher !== undefined && acceptingShops(voucher).every(({ account }) => account !== shop?.account);
}

function ShopName({ listed }: { listed: Listed }): JSX.Element | null {
  if (!listed.shop) return null;
  return (
    <span>
      {isOnlyDebtor(listed) && shopWords.owedBy}
      <Text>{nameOfShop(listed.shop)}</Text>
    </span>
  );
}

/** A voucher's main conditions. Its shops are left out if `ShopName` has said all. */
function Conditions({ listed }: { listed: Listed }): JSX.Element | null {
  const [{ voucher }, card] = [listedAsset(listed), listed.voucher];
  if (!voucher || !card) return null;
  return (
    <>
      <Line>{voucherConditions(voucher)[0]}</Line>
      {(isOnlyDebtor(listed) || acceptingShops(voucher).length > 1) && (
        <Line>
          <AcceptingShops voucher={voucher} most={2} />
        </Line>
      )}
      <Line>{voucherValidity(voucher)}</Line>
      {hasObstacle(card) && <Warning>{availabilityText(card)}</Warning>}
    </>
  );
}

function About({ listed, amount }: { listed: Listed; amount?: bigint }): JSX.Element {
  const { voucher } = listedAsset(listed);
  return (
    <>
      <Line>
        {voucher && `${voucherValue(voucher, amount)} · `}
        {listed.shop ? <ShopName listed={listed} /> : listed.asset}
      </Line>
      <Conditions listed={listed} />
    </>
  );
}

/** A row in a choice of vouchers and points. */
export function AssetRow({ listed, onClick }: { listed: Listed; onClick: () => void }): JSX.Element {
  return <Row title={<Text>{listed.name}</Text>} detail={<About listed={listed} />} onClick={onClick} />;
}

interface CardProps {
  listed: Listed;
  /** The balance of a gift card. */
  amount?: bigint | undefined;
  title: string;
  route: string;
  /** A button that takes the place of the card's own word. */
  action?: ComponentChildren;
  children?: ComponentChildren;
}

function Card({ listed, amount, title, route, action, children }: CardProps): JSX.Element {
  const { voucher } = listedAsset(listed);
  const shop = listed.shop && nameOfShop(listed.shop);
  return (
    <li class="market-card">
      <a href={hrefOf(route)}>
        <span class="market-value" style={shop ? { background: shopColour(shop) } : undefined}>
          {voucher ? voucherValue(voucher, amount) : <Icon name={listed.kind === 'points' ? 'tag' : 'swap'} />}
        </span>
        <span class="market-body">
          {shop && (
            <span class="market-shop">
              <ShopMark name={shop} size="small" />
              <ShopName listed={listed} />
            </span>
          )}
          <strong class="market-name">
            <Text>{title}</Text>
          </strong>
          <Conditions listed={listed} />
          {children}
        </span>
      </a>
      {action}
    </li>
  );
}

interface Terms extends Deal {
  route: string;
  word: string;
  /** What follows the price. */
  per?: string | undefined;
  remarks: (string | false | undefined)[];
}

/** Gift cards are counted while only whole ones are left. */
function leftText({ amount: unit, of }: Goods, left: bigint): string {
  const isInCards = of.voucher && !isCounted(of) && unit > 0n && left % unit === 0n;
  return isInCards ? t.pieces(count(left / unit)) : shortSumText({ amount: left, of });
}

function offerTerms(item: Item, offer: Api['Offer']): Terms {
  const described = listedOffer(item, offer);
  const [deal, rate] = [firstDeal(described), rateOf(described)];
  const [first, second] = deal.gets;
  const kind = dealKind(deal.gets, deal.pays);
  const isSeveral = first && !second && isCounted(first.of) && first.amount > 1n;
  const hasMore = rate && first && rate.left > first.amount;
  const end = endWithin([...deal.gets, ...deal.pays], Number(offer.until));
  return {
    ...deal,
    route: `offer/${offer.offer}`,
    word: dealWords[kind],
    per: isSeveral ? t.forAll(count(first.amount)) : hasMore && first.of.voucher ? t.each : undefined,
    remarks: [hasMore && t.left(leftText(first, rate.left)), t.ends(relativeTime(end, ledgerNow()))],
  };
}

function auctionTerms(item: Item, auction: Api['Auction']): Terms {
  const isDutch = auction.kind === 'dutch';
  const end = auction.status === 'revealing' ? t.revealing : t.ends(relativeTime(auction.until, ledgerNow()));
  return {
    gets: goodsOf(item, [auction.lot]),
    pays: goodsOf(item, [auction.least]),
    route: `auction/${auction.auction}`,
    word: isDutch ? dealWords.money : dealWords.bid,
    per: isDutch ? undefined : t.least,
    remarks: [auctionKinds[auction.kind], end],
  };
}

interface ListingProps {
  item: Item;
  action?: ComponentChildren;
  /** A last line, which stands for the seller and the end of the sale. */
  remark?: string | undefined;
}

export function ListingCard({ item, action, remark }: ListingProps): JSX.Element | null {
  const { account } = useWallet();
  const { offer, auction, assets, seller_name: sellerName } = item;
  const [listed] = assets;
  if (!listed) return null;
  const terms = offer ? offerTerms(item, offer) : auction && auctionTerms(item, auction);
  if (!terms) return <Card listed={listed} title={listed.name} route={`voucher/${listed.asset}`} />;
  const { gets, pays, route, word, per, remarks } = terms;
  const [from, shop] = [(offer ?? auction)?.from, listed.shop?.account];
  const seller = from === account ? t.yours : from !== shop && (sellerName ? t.soldBy(sellerName) : t.member);
  const [first, ...others] = gets;
  // The stub shows the balance of a gift card.
  const title = first?.of.voucher && !isCounted(first.of) && others.length === 0 ? listed.name : goodsText(gets, shop);
  return (
    <Card listed={listed} amount={first?.amount} title={title} route={route} action={action}>
      {others.map(({ amount, of }) => {
        const other = assets.find(({ asset }) => asset === of.asset);
        return other?.voucher && <About key={of.asset} listed={other} amount={amount} />;
      })}
      {auction && expiresBy(gets, deliveryOf(auction)) && <Warning>{expiryWords.expiresFirst}</Warning>}
      <Line>
        <Text>{remark ?? joined([seller, ...remarks])}</Text>
      </Line>
      <span class="market-foot">
        <span>
          {offer && dealKind(gets, pays) === 'swap' && <Line>{t.wants}</Line>}
          <strong class="market-price">
            <Text>{goodsText(pays, shop)}</Text>
          </strong>{' '}
          {per}
        </span>
        {from !== account && <span class={action ? 'market-word market-covered' : 'market-word'}>{word}</span>}
      </span>
    </Card>
  );
}
