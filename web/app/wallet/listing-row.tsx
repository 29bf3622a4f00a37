// A row of the catalogue: what it is, its shop, its value, its price and its end.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { relativeTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { availabilityText, hasObstacle } from '../shared/ui/availability.tsx';
import { Row, Text } from '../shared/ui/index.ts';
import { AcceptingShops } from '../shared/ui/voucher-card.tsx';
import { acceptingShops, nameOfShop, shopWords } from '../shared/voucher-shops.ts';
import { voucherConditions, voucherValidity, voucherValue } from '../shared/voucher.ts';
import { type Sum, sumsText } from './assets.ts';
import { auctionKinds, deliveryOf } from './auction.tsx';
import { listedAsset } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { endWithin, expiresBy, expiryWords } from './expiry.tsx';
import { hrefOf } from './screen.tsx';

const t = defineMessages(
  {
    yours: 'Yours',
    price: (sum: string) => `for ${sum}`,
    from: (sum: string) => `from ${sum}`,
    ends: (when: string) => `ends ${when}`,
    revealing: 'bids are being revealed',
    issuedBy: 'Issued by ',
  },
  {
    yours: '我发布的',
    price: (sum) => `换 ${sum}`,
    from: (sum) => `${sum} 起`,
    ends: (when) => `${when}结束`,
    revealing: '揭标中',
    issuedBy: '发行方 ',
  },
);

type Listed = Api['CatalogueAsset'];

const Line = ({ children }: { children: ComponentChildren }) => <span class="wallet-line">{children}</span>;
const Warning = ({ children }: { children: string }) => <span class="wallet-line wallet-warning">{children}</span>;
const joined = (parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(' · ');

/** The value and the shops of a voucher, or the shop of some points. */
function About({ listed, amount }: { listed: Listed; amount?: bigint }): JSX.Element {
  const { voucher } = listedAsset(listed);
  const { shop, voucher: card } = listed;
  const accepting = voucher ? acceptingShops(voucher) : [];
  // A shop that accepts only its own voucher is named once.
  const isNamed = accepting[0]?.account === shop?.account;
  return (
    <>
      {voucher && (
        <>
          <Line>{joined([voucherValue(voucher, amount), voucherConditions(voucher)[0]])}</Line>
          <Line>
            <AcceptingShops voucher={voucher} most={1} />
          </Line>
        </>
      )}
      {shop && !isNamed && (
        <Line>
          {voucher ? shopWords.owedBy : t.issuedBy}
          <Text>{nameOfShop(shop)}</Text>
        </Line>
      )}
      {voucher && <Line>{voucherValidity(voucher)}</Line>}
      {card && hasObstacle(card) && <Warning>{availabilityText(card)}</Warning>}
    </>
  );
}

export function AssetRow({ listed, onClick }: { listed: Listed; onClick?: () => void }): JSX.Element {
  const { voucher } = listedAsset(listed);
  const detail = (
    <>
      <About listed={listed} />
      {!voucher && <Line>{listed.asset}</Line>}
    </>
  );
  const action = onClick ? { onClick } : { href: hrefOf(`voucher/${listed.asset}`) };
  return <Row title={<Text>{listed.name}</Text>} detail={detail} {...action} />;
}

export function ListingRow({ item: { offer, auction, assets } }: { item: Api['CatalogueItem'] }): JSX.Element | null {
  const { account } = useWallet();
  const sale = offer ?? auction;
  if (!sale) return assets[0] ? <AssetRow listed={assets[0]} /> : null;
  const sumsOf = (legs: Api['Leg'][]): (Sum & { listed: Listed })[] =>
    legs.flatMap(({ asset, amount }) => {
      const listed = assets.find((each) => each.asset === asset);
      return listed ? [{ amount: BigInt(amount), of: listedAsset(listed), listed }] : [];
    });
  const given = sumsOf(auction ? [auction.lot] : (offer?.left ?? []));
  const wanted = sumsOf(auction ? [auction.least] : (offer?.want ?? []));
  const priceText = wanted
    .map((sum) => sumsText([sum]) + (sum.listed.shop ? ` (${nameOfShop(sum.listed.shop)})` : ''))
    .join(' + ');
  // The price of an offer that is partly taken is still that of all its units.
  const rate = offer?.is_divisible ? `${priceText} / ${sumsText(sumsOf(offer.give))}` : priceText;
  const end = auction ? Number(sale.until) : endWithin([...given, ...wanted], Number(sale.until));
  const terms = joined([
    sale.from === account && t.yours,
    auction && auctionKinds[auction.kind],
    auction ? t.from(priceText) : t.price(rate),
    auction?.status === 'revealing' ? t.revealing : t.ends(relativeTime(end, ledgerNow())),
  ]);
  const detail = (
    <>
      {given.map(({ listed, amount }) => (
        <About key={listed.asset} listed={listed} amount={amount} />
      ))}
      {auction && expiresBy(given, deliveryOf(auction)) && <Warning>{expiryWords.expiresFirst}</Warning>}
      <span class="wallet-line wallet-price">
        <Text>{terms}</Text>
      </span>
    </>
  );
  const route = auction ? `auction/${auction.auction}` : `offer/${offer?.offer}`;
  return <Row title={<Text>{sumsText(given)}</Text>} detail={detail} href={hrefOf(route)} />;
}
