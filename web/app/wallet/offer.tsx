// One offer: others buy or swap, and its maker shares it or takes it back.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { count, dateTime, parseAmount } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ownLedger, pageUrl } from '../shared/ledger.ts';
import { noteOf } from '../shared/offer-note.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, Facts, Field, Form, IconButton, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { availableOf, isCounted, shortSumText } from './assets.ts';
import { useWallet } from './context.ts';
import {
  type Deal,
  dealForAmount,
  dealForBudget,
  dealKind,
  dealWords,
  type Goods,
  goodsText,
  loadGoods,
  type Rate,
  unitsLeft,
} from './deal.ts';
import { endWithin } from './expiry.tsx';
import { AmountField, bind, type Input, readAmount, useInput } from './fields.tsx';
import { type SaleCheck, useSaleCheck } from './sale-check.tsx';
import { Screen } from './screen.tsx';
import { Seller, takeIntent } from './take.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Offer',
    offered: 'On offer',
    each: 'Price for each',
    price: 'Price',
    priceOf: (goods: string) => `Price for ${goods}`,
    priceOfCard: (value: string) => `Price of a ${value} card`,
    exchange: 'In exchange for',
    left: 'Left',
    ends: 'Offer ends',
    taken: 'This offer has been taken.',
    over: 'This offer has ended.',
    forAnother: 'This offer is for another account.',
    howMany: 'How many',
    fewer: 'One fewer',
    more: 'One more',
    whole: 'Enter a whole number above zero.',
    onlyLeft: (left: string) => `Only ${left} left.`,
    total: 'Total',
    byAmount: 'Choose another amount',
    budget: 'Pay up to',
    tooLittle: 'That is too little to buy anything.',
    takeBack: 'Take back the offer',
  },
  {
    title: '商品详情',
    offered: '商品',
    each: '单价',
    price: '价格',
    priceOf: (goods) => `${goods} 的价格`,
    priceOfCard: (value) => `单价（面值 ${value}）`,
    exchange: '换取',
    left: '剩余',
    ends: '截止时间',
    taken: '该商品已成交。',
    over: '该商品已下架。',
    forAnother: '该商品仅限指定账户购买。',
    howMany: '数量',
    fewer: '减少',
    more: '增加',
    whole: '请输入大于 0 的整数。',
    onlyLeft: (left) => `仅剩 ${left}。`,
    total: '合计',
    byAmount: '自定义金额',
    budget: '最多支付',
    tooLittle: '金额过低，无法成交。',
    takeBack: '下架',
  },
);

export interface Described {
  offer: Api['Offer'];
  give: Goods[];
  left: Goods[];
  want: Goods[];
  /** The minor units that count as one. Absent while the catalogue does not list the offer. */
  unit?: bigint | undefined;
}

export async function describeOffer(offer: Api['Offer'], on = ownLedger): Promise<Described> {
  const sums = (legs: Api['Leg'][]) => Promise.all(legs.map((leg) => loadGoods(leg, on)));
  return { offer, give: await sums(offer.give), left: await sums(offer.left), want: await sums(offer.want) };
}

export type Shown = Described & { sellerName: string | undefined };

async function loadUnit(client: Client, sale: string): Promise<bigint | undefined> {
  const { items } = await client.get('/v1/catalogue', { query: { section: 'offers', sale, ended: true } });
  return items[0]?.unit === undefined ? undefined : BigInt(items[0].unit);
}

export async function loadOffer(client: Client, id: string, on = ownLedger): Promise<Shown> {
  const offer = await (on === ownLedger ? ledger : client).get('/v1/offers/{offer}', { path: { offer: id } });
  const [described, names, unit] = await Promise.all([
    describeOffer(offer, on),
    shopNames([offer.from], client),
    offer.is_divisible ? loadUnit(client, offer.offer) : undefined,
  ]);
  return { ...described, unit, sellerName: names.get(offer.from) };
}

/** Undefined unless a part of the offer can be taken now. */
export function rateOf({ offer, give: [give], left: [left], want: [want] }: Described): Rate | undefined {
  const isInParts = offer.is_divisible && offer.status === 'open';
  return isInParts && give && left && want ? { give, want, left: left.amount } : undefined;
}

/** The deal for one unit, or for the whole of an offer that is not sold in parts. */
export function firstDeal(described: Described): Deal {
  const rate = rateOf(described);
  if (!rate) return { gets: described.give, pays: described.want };
  return dealForAmount(rate, described.unit ?? rate.left);
}

function priceLabel({ gets, pays, pay }: Deal): string {
  const [first] = gets;
  if (pay === undefined || !first) return dealKind(gets, pays) === 'swap' ? t.exchange : t.price;
  if (first.of.voucher && !isCounted(first.of)) return t.priceOfCard(shortSumText(first));
  return first.amount === 1n && isCounted(first.of) ? t.each : t.priceOf(shortSumText(first));
}

/** The price in large type, after the goods unless a voucher's card shows them. */
export function OfferPrice(shown: Shown): JSX.Element {
  const { offer, sellerName } = shown;
  const deal = firstDeal(shown);
  const isOnCard = deal.gets.every(({ of }) => of.voucher);
  return (
    <>
      {offer.status !== 'open' && <Notice>{offer.status === 'taken' ? t.taken : t.over}</Notice>}
      {!isOnCard && <Facts items={[[t.offered, <Text key="goods">{goodsText(deal.gets)}</Text>]]} />}
      <p>
        <span class="wallet-line muted small">
          <Text>{priceLabel(deal)}</Text>
        </span>
        <strong class="market-headline">
          <Text>{goodsText(deal.pays, sellerName && offer.from)}</Text>
        </strong>
      </p>
    </>
  );
}

export function OfferFacts({ isOwn, ...shown }: Shown & { isOwn: boolean }): JSX.Element {
  const { offer, give, want, sellerName } = shown;
  const [rate, note] = [rateOf(shown), noteOf(offer)];
  return (
    <div class="card">
      <Facts
        items={[
          [dealWords.seller, isOwn ? words.you : <Seller key="seller" account={offer.from} name={sellerName} />],
          rate && [t.left, <Text key="left">{shortSumText({ amount: rate.left, of: rate.give.of })}</Text>],
          note && [words.note, <Text key="note">{note}</Text>],
          [t.ends, dateTime(endWithin([...give, ...want], Number(offer.until)))],
        ]}
      />
    </div>
  );
}

export function OfferScreen({ id }: { id: string }): JSX.Element {
  const { client } = useWallet();
  const loaded = useLoad(() => loadOffer(client, id), [id], { every: 3000 });
  return (
    <Screen title={t.title} parent="market">
      <Loaded of={loaded}>{(data) => <Offer {...data} />}</Loaded>
    </Screen>
  );
}

function Offer(shown: Shown): JSX.Element {
  const { account, review } = useWallet();
  const { offer, left } = shown;
  const [isOpen, isOwn] = [offer.status === 'open', offer.from === account];
  const check = useSaleCheck(firstDeal(shown).gets, offer.offer, offer.from);
  const takeBack = () => {
    review({
      id: `offer-return:${offer.offer}`,
      title: t.takeBack,
      confirm: words.takeBack,
      receipt: { result: 'takenBack', amount: goodsText(left), next: '', endsTrade: `offer/${offer.offer}` },
      instructions: [{ type: 'OfferReturn', offer: offer.offer }],
    });
  };
  return (
    <>
      {check.cards}
      <div class="card stack">
        <OfferPrice {...shown} />
        {isOpen && !isOwn && <Take {...shown} check={check} />}
      </div>
      <OfferFacts {...shown} isOwn={isOwn} />
      {isOpen && isOwn && (
        <>
          <ShareLink url={pageUrl('wallet', `offer=${offer.offer}`)} title={goodsText(left)} />
          <Button kind="quiet" icon="undo" block onClick={takeBack}>
            {t.takeBack}
          </Button>
        </>
      )}
    </>
  );
}

function HowMany({ input, most }: { input: Input; most: bigint }): JSX.Element {
  const number = parseAmount(input.text, 0) ?? 0n;
  const set = (to: bigint) => input.set(String(to > most ? most : to));
  return (
    <div class="market-quantity">
      <IconButton icon="minus" label={t.fewer} disabled={number <= 1n} onClick={() => set(number - 1n)} />
      <Field label={t.howMany} inputMode="numeric" {...bind(input)} />
      <IconButton icon="plus" label={t.more} disabled={number >= most} onClick={() => set(number + 1n)} />
    </div>
  );
}

/** The fields that choose a part of an offer. `read` returns the deal, or shows what is wrong. */
function usePart(described: Described) {
  const { holdings } = useWallet();
  const [number, budget] = [useInput('1'), useInput()];
  const [prefersBudget, setPrefersBudget] = useState(false);
  const rate = rateOf(described);
  if (!rate) return undefined;
  const { give, want, left } = rate;
  const available = availableOf(holdings, want.of.asset);
  const { unit = left } = described;
  const most = unitsLeft(rate, unit);
  // Money is not counted in pieces.
  const isByBudget = prefersBudget || described.unit === undefined || give.of.kind === 'currency';
  const input = isByBudget ? budget : number;
  const typed = parseAmount(input.text, isByBudget ? want.of.decimals : 0);
  const deal = typed ? (isByBudget ? dealForBudget(rate, typed) : dealForAmount(rate, typed * unit)) : undefined;
  const bought = deal?.gets[0]?.amount ?? 0n;
  const isTooMuch = isByBudget ? bought > left : (typed ?? 0n) > most;
  const read = (): Deal | undefined => {
    if (isByBudget && !readAmount(budget, want.of)) return undefined;
    if (!typed) input.fail(t.whole);
    else if (isTooMuch) input.fail(t.onlyLeft(isByBudget ? shortSumText({ amount: left, of: give.of }) : count(most)));
    else if (bought === 0n) input.fail(t.tooLittle);
    else return deal;
    return undefined;
  };
  const field = isByBudget ? (
    <AmountField input={budget} of={want.of} label={t.budget} available={available} />
  ) : (
    <HowMany input={number} most={most} />
  );
  const alternative = !isByBudget && unit > 1n && (
    <Button kind="quiet" small onClick={() => setPrefersBudget(true)}>
      {t.byAmount}
    </Button>
  );
  const isPlain = !isByBudget && isCounted(give.of) && bought === typed;
  return { field, alternative, deal: isTooMuch || bought === 0n ? undefined : deal, isPlain, read };
}

function Take({ check, ...shown }: Shown & { check: SaleCheck }): JSX.Element {
  const { account, holdings, review } = useWallet();
  const { offer, give, left, want, sellerName } = shown;
  const part = usePart(shown);
  if ((offer.to ?? account) !== account) return <Notice tone="warning">{t.forAnother}</Notice>;
  if (check.stop) return check.stop;
  const deal = part ? part.deal : { gets: left, pays: want };
  const lacking = deal?.pays.find(({ amount, of }) => amount > availableOf(holdings, of.asset));
  const known = sellerName && offer.from;
  const submit = () => {
    const chosen = part ? part.read() : deal;
    if (chosen && !lacking) review(takeIntent({ by: account, offer, sellerName, deal: chosen, check }));
  };
  return (
    <Form onSubmit={submit}>
      {part?.field}
      {part && deal && (
        <Facts
          items={[
            !part.isPlain && [words.youGet, <Text key="get">{goodsText(deal.gets, known)}</Text>],
            [t.total, <Text key="pay">{goodsText(deal.pays, known)}</Text>],
          ]}
        />
      )}
      {lacking && (
        <Notice tone="warning">
          <Text>{words.short(shortSumText({ amount: availableOf(holdings, lacking.of.asset), of: lacking.of }))}</Text>
        </Notice>
      )}
      <Button type="submit" kind="primary" block disabled={lacking !== undefined}>
        {dealWords[dealKind(give, want)]}
      </Button>
      {part?.alternative}
    </Form>
  );
}
