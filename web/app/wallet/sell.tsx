// The forms that put something on the market: an offer and an auction.
import type { AuctionKind } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { dateTime, decimalText } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, Empty, Form, Notice, Select, Text } from '../shared/ui/index.ts';
import { isExpired } from '../shared/voucher.ts';
import { useAssetChoice } from './asset-choice.tsx';
import { type Holding, isCounted, legOf, type Sum, sumText } from './assets.ts';
import { auctionKinds } from './auction.tsx';
import { DAY, HOUR, MINUTE, useWallet, WEEK } from './context.ts';
import { endWithin, expiresBy, expiryWords } from './expiry.tsx';
import { AmountField, readAmount, useHoldingChoice, useInput } from './fields.tsx';
import { checked, type SaleCheck, useWantedCheck } from './sale-check.tsx';
import { Screen } from './screen.tsx';
import { useSuggestion } from './suggestion.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    offer: 'Sell or swap',
    give: 'You give',
    giveAmount: 'How much you give',
    want: 'You want',
    wantAmount: 'How much you want',
    publish: 'Publish the offer',
    offerRule: 'Anyone can take the offer. What you give is reserved, and comes back if nobody does.',
    auction: 'Sell by auction',
    currency: 'Bids are in',
    least: 'Lowest price',
    kind: 'Format',
    step: 'Minimum raise',
    start: 'Starting price',
    startTooLow: 'The starting price must be above the lowest price.',
    deposit: 'Deposit of each bidder',
    duration: 'Duration',
    hour: '1 hour',
    day: '1 day',
    days: '3 days',
    ends: 'Bidding ends',
    begin: 'Start the auction',
    auctionRule: 'What you sell is reserved. You can take it back only while there is no bid.',
  },
  {
    offer: '出售或交换',
    give: '我出让',
    giveAmount: '出让数量',
    want: '我想要',
    wantAmount: '想要的数量',
    publish: '确认发布',
    offerRule: '任何人都可以接受。出让的部分将被冻结，到期无人接受会自动退回。',
    auction: '发起拍卖',
    currency: '计价币种',
    least: '底价',
    kind: '拍卖方式',
    step: '加价幅度',
    start: '起拍价',
    startTooLow: '起拍价须高于底价。',
    deposit: '竞买保证金',
    duration: '拍卖时长',
    hour: '1 小时',
    day: '1 天',
    days: '3 天',
    ends: '出价截止',
    begin: '开始拍卖',
    auctionRule: '拍品将被冻结，有人出价后不能撤回。',
  },
);

/** One voucher, or the whole of a gift card. */
function usualAmount(holding: Holding | undefined): string {
  if (!holding?.voucher) return '';
  return isCounted(holding) ? '1' : decimalText(holding.available, holding.decimals);
}

/** The fields that both forms have. `read` returns what is given and what is asked for. */
function useSides(initial: string, askLabel: string, askAmountLabel: string, wanted?: string) {
  const { holdings } = useWallet();
  const ownVoucher = holdings.find(({ voucher, available }) => voucher && available > 0n && !isExpired(voucher));
  const { holding, field: giveChoice } = useHoldingChoice(t.give, initial || (wanted ? '' : ownVoucher?.asset));
  const { asset: asked, field: askChoice } = useAssetChoice(askLabel, { except: holding?.asset, initial: wanted });
  const [given, price] = [useSuggestion(usualAmount(holding)), useSuggestion(asked && isCounted(asked) ? '1' : '')];
  const read = (from: Holding): [Sum, Sum] | undefined => {
    const [amount, units] = [readAmount(given, from, from.available), asked && readAmount(price, asked)];
    if (!amount || !asked || !units) return undefined;
    const sides: [Sum, Sum] = [
      { amount, of: from },
      { amount: units, of: asked },
    ];
    const expired = sides.findIndex((side) => expiresBy([side], ledgerNow()));
    if (expired < 0) return sides;
    (expired === 0 ? given : price).fail(expiryWords.expired);
    return undefined;
  };
  const fields = holding && (
    <>
      {giveChoice}
      <AmountField input={given} of={holding} label={t.giveAmount} available={holding.available} />
      {askChoice}
      {asked && <AmountField input={price} of={asked} label={askAmountLabel} />}
    </>
  );
  return { asked, fields, read: () => holding && read(holding) };
}

export function NewOffer({ asset, wanted }: { asset: string; wanted?: string }): JSX.Element {
  const { account, review } = useWallet();
  const { asked, fields, read } = useSides(asset, t.want, t.wantAmount, wanted);
  const check = useWantedCheck(asked);
  const submit = () => {
    const [give, want] = read() ?? [];
    if (!give || !want) return;
    const until = BigInt(endWithin([give, want], Math.round(ledgerNow()) + WEEK));
    const sides = { give: [legOf(give)], want: [legOf(want)] };
    review({
      id: `offer:${give.of.asset}:${give.amount}:${want.of.asset}:${want.amount}`,
      title: t.offer,
      confirm: t.publish,
      facts: [
        [t.want, <Text key="want">{sumText(want)}</Text>],
        [words.until, dateTime(until)],
      ],
      details: (
        <>
          {check.summary}
          <p class="muted small">{t.offerRule}</p>
        </>
      ),
      spends: [give],
      receipt: { result: 'offered', amount: sumText(give), next: 'offer/{id}', isTrade: true },
      ...checked(check, [{ type: 'OfferCreate', from: account, ...sides, isDivisible: false, until, note: '' }]),
    });
  };
  return (
    <Screen title={t.offer} parent="market">
      <SellForm fields={fields} check={check} onSubmit={submit} />
    </Screen>
  );
}

type Format = 'english' | 'dutch' | 'sealed';

const EXTENSION = 2 * MINUTE;
const REVEAL_PERIOD = DAY;
/** Leaves room for extensions, and for the winner to use a voucher. */
const TIME_TO_USE = HOUR;
const PRICE_DROPS = 20n;

/** `amount` is the minimum raise, the starting price or the deposit. */
function kindOf(format: Format, amount: bigint, least: bigint, duration: bigint, until: bigint): AuctionKind {
  if (format === 'english') return { type: 'English', step: amount, extension: BigInt(EXTENSION) };
  if (format === 'sealed') {
    return { type: 'Sealed', deposit: amount, revealUntil: until + BigInt(REVEAL_PERIOD), isSecondPrice: false };
  }
  const drop = (amount - least + PRICE_DROPS - 1n) / PRICE_DROPS;
  return { type: 'Dutch', start: amount, drop, every: duration / (PRICE_DROPS + 1n) };
}

export function NewAuction({ asset }: { asset: string }): JSX.Element {
  const { account, review } = useWallet();
  const { asked, fields, read } = useSides(asset, t.currency, t.least);
  const check = useWantedCheck(asked);
  const [format, setFormat] = useState<Format>('english');
  const [duration, setDuration] = useState(String(DAY));
  const [tooLong, setTooLong] = useState<string>();
  const parameters = { english: useInput('1'), dutch: useInput(), sealed: useInput('1') };
  const parameter = parameters[format];
  const parameterLabel = { english: t.step, dutch: t.start, sealed: t.deposit }[format];
  const submit = () => {
    const [lot, least] = read() ?? [];
    const amount = asked && readAmount(parameter, asked);
    if (!lot || !least || !amount) return;
    if (format === 'dutch' && amount <= least.amount) return parameter.fail(t.startTooLow);
    const until = BigInt(Math.round(ledgerNow())) + BigInt(duration);
    const isLate = expiresBy([lot, least], Number(until) + (format === 'sealed' ? REVEAL_PERIOD : 0) + TIME_TO_USE);
    setTooLong(isLate ? expiryWords.tooLong : undefined);
    if (isLate) return;
    const kind = kindOf(format, amount, least.amount, BigInt(duration), until);
    const auction = { from: account, lot: legOf(lot), least: legOf(least), kind, until, note: '' };
    review({
      id: `auction:${lot.of.asset}:${lot.amount}`,
      title: t.auction,
      confirm: t.begin,
      facts: [
        [t.kind, auctionKinds[format]],
        [t.least, <Text key="least">{sumText(least)}</Text>],
        [parameterLabel, <Text key="parameter">{sumText({ amount, of: least.of })}</Text>],
        [t.ends, dateTime(until)],
      ],
      details: (
        <>
          {check.summary}
          <p class="muted small">{t.auctionRule}</p>
        </>
      ),
      spends: [lot],
      receipt: { result: 'auctionStarted', amount: sumText(lot), next: 'auction/{id}', isTrade: true },
      ...checked(check, [{ type: 'AuctionCreate', ...auction }]),
    });
  };
  const formats = (['english', 'dutch', 'sealed'] as const).map((value) => ({ value, label: auctionKinds[value] }));
  const durations = [
    { value: String(HOUR), label: t.hour },
    { value: String(DAY), label: t.day },
    { value: String(3 * DAY), label: t.days },
  ];
  const all = fields && (
    <>
      {fields}
      <Select label={t.kind} value={format} onValue={setFormat} options={formats} />
      {asked && <AmountField input={parameter} of={asked} label={parameterLabel} />}
      <Select label={t.duration} value={duration} onValue={setDuration} options={durations} />
      {tooLong && <Notice tone="danger">{tooLong}</Notice>}
    </>
  );
  return (
    <Screen title={t.auction} parent="market">
      <SellForm fields={all} check={check} onSubmit={submit} />
    </Screen>
  );
}

interface SellProps {
  fields: JSX.Element | undefined;
  check: SaleCheck;
  onSubmit: () => void;
}

function SellForm({ fields, check, onSubmit }: SellProps): JSX.Element {
  if (!fields) return <Empty icon="swap" title={words.nothingToSpend} />;
  return (
    <Form onSubmit={onSubmit}>
      {fields}
      {check.cards}
      {check.stop}
      <Button type="submit" kind="primary" block disabled={check.stop !== undefined}>
        {words.review}
      </Button>
    </Form>
  );
}
