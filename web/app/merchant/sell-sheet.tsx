// The dialog that puts a campaign's stock on the market, at a fixed price or in an English auction.
import { useState } from 'preact/hooks';
import { DAY } from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import { dateTime, money, unitName } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button, ErrorNotice, Facts, Field, Form, Notice, Select, Sheet, toast } from '../shared/ui/index.ts';
import type { VoucherInfo } from '../shared/voucher.ts';
import type { CampaignProps } from './campaign.tsx';
import { quantityText } from './campaigns.ts';
import { checkSize, FieldErrors, readAmount, readWhole } from './inputs.ts';
import { type Listing, startSale } from './listings.ts';

export const sellText = defineMessages(
  { offer: 'Sell on the market', auction: 'Auction' },
  { offer: '上架出售', auction: '拍卖' },
);

const t = defineMessages(
  {
    count: 'How many',
    value: 'Value of each card',
    lotValue: 'Value of the card',
    stock: (stock: string) => `In stock: ${stock}`,
    tooFew: (stock: string) => `Only ${stock} in stock. Top up the campaign, or take back unclaimed links.`,
    overLimit: (most: number) => `The winner gets all of them, and one customer can use only ${most}.`,
    price: 'Price for each',
    least: 'Minimum bid',
    step: 'Minimum raise',
    duration: 'Duration',
    priceIn: 'Price in',
    minutes: (minutes: number) => `${minutes} minutes`,
    hour: '1 hour',
    days: (days: number): string => (days === 1 ? '1 day' : `${days} days`),
    tooLong: 'The auction must end at least an hour before the voucher expires.',
    total: 'You receive if all are sold',
    ends: 'Ends',
    limited: (most: number) => `Each customer can use only ${most}, and is warned before buying more.`,
    parts: 'Customers can buy any number of them. You can withdraw the rest at any time.',
    cardParts: 'Customers buy whole cards, or any other amount at this rate. You can withdraw the rest at any time.',
    reward: 'Customers also see it as a reward beside their points.',
    binding: 'The highest bidder wins. You can withdraw the auction only until the first bid.',
    budget: 'The budget also limits sold vouchers. Once it is used up, tills refuse them although they were paid for.',
    startOffer: 'Put on sale',
    startAuction: 'Start the auction',
    started: 'It is on the market',
  },
  {
    count: '数量',
    value: '每张面值',
    lotValue: '礼品卡面值',
    stock: (stock) => `当前库存：${stock}`,
    tooFew: (stock) => `库存只剩 ${stock}。请追加库存，或收回未领取的链接。`,
    overLimit: (most) => `拍品全部归一位买家，而每人限用 ${most} 张。`,
    price: '单价',
    least: '起拍价',
    step: '加价幅度',
    duration: '时长',
    priceIn: '计价方式',
    minutes: (minutes) => `${minutes} 分钟`,
    hour: '1 小时',
    days: (days) => `${days} 天`,
    tooLong: '拍卖须在卡券过期前至少 1 小时结束。',
    total: '全部售出可得',
    ends: '截止时间',
    limited: (most) => `每位顾客限用 ${most} 张，多买时会收到提示。`,
    parts: '顾客可购买任意张数，未售出的部分可随时下架。',
    cardParts: '顾客可按张购买，也可按此比例购买任意金额，未售出的部分可随时下架。',
    reward: '顾客也会在积分页的“积分好礼”中看到它。',
    binding: '价高者得。有人出价后不能再下架。',
    budget: '售出的券同样占用活动预算。预算用完后，即使顾客已付款，收银台也无法核销。',
    startOffer: '确认上架',
    startAuction: '开始拍卖',
    started: '已上架',
  },
);

const HOUR = DAY / 24;
const MINUTE = HOUR / 60;
const DURATIONS = { offer: [DAY, 7 * DAY, 30 * DAY], auction: [5 * MINUTE, HOUR, DAY, 3 * DAY, 7 * DAY] };
const COUNT_MAX = 1_000_000;

interface Props extends CampaignProps {
  voucher: VoucherInfo;
  kind: Listing['kind'];
  /** The points in which the price is at first. The default is the voucher's currency. */
  priceIn?: string | undefined;
  onClose: () => void;
}

export function SellSheet(props: Props) {
  const { shop, campaign, portfolio, kind, refresh, onClose } = props;
  const { currency, terms } = props.voucher;
  const [isAuction, isCard] = [kind === 'auction', campaign.kind === 'card'];
  const [{ since, stock }] = useState(() => ({ since: Date.now(), stock: campaign.stock }));
  const [typed, setTyped] = useState({ count: '1', value: '', price: '', step: '1' });
  const [duration, setDuration] = useState(String(isAuction ? DAY : 7 * DAY));
  const [isSubmitted, setSubmitted] = useState(false);
  const [priceAsset, setPriceAsset] = useState(props.priceIn ?? currency.asset);
  const points = portfolio.campaigns.filter((each) => each.kind === 'points');
  const priceUnit = points.find(({ asset }) => asset === priceAsset) ?? currency;
  const hasCount = !(isAuction && isCard);

  const errors = new FieldErrors<keyof typeof typed | 'duration'>();
  const count = errors.read('count', () => readWhole(typed.count, 1, COUNT_MAX));
  const each = isCard ? errors.read('value', () => readAmount(typed.value, currency.decimals)) : 1n;
  const units = errors.read(hasCount ? 'count' : 'value', () => {
    if (!count || !each) return undefined;
    if (each * BigInt(count) > stock) throw new UserError(t.tooFew(quantityText(campaign, stock)));
    if (isAuction && terms.per_holder && count > terms.per_holder) throw new UserError(t.overLimit(terms.per_holder));
    return each * BigInt(count);
  });
  const price = errors.read('price', () =>
    checkSize(readAmount(typed.price, priceUnit.decimals) * BigInt(isAuction ? 1 : (count ?? 1))),
  );
  const step = isAuction ? errors.read('step', () => readAmount(typed.step, priceUnit.decimals)) : undefined;
  const endFromNow = (): number => Math.min(Math.round(ledgerNow()) + Number(duration), Number(terms.until));
  if (isAuction && endFromNow() + HOUR > Number(terms.until)) errors.of.duration = t.tooLong;

  const start = useAction(async () => {
    setSubmitted(true);
    if (!errors.isEmpty || !units || !price) return;
    const plan = { asset: campaign.asset, units, currency: priceUnit.asset, price, step, until: endFromNow() };
    await startSale(shop, { ...plan, cardValue: isCard && !isAuction ? each : undefined }, since);
    await refresh();
    onClose();
    toast(t.started);
  });

  const bind = (name: keyof typeof typed) => ({
    value: typed[name],
    error: isSubmitted || typed[name] ? errors.of[name] : undefined,
    onValue: (text: string) => setTyped((before) => ({ ...before, [name]: text })),
  });
  const amount = { inputMode: 'decimal', suffix: currency.asset } as const;
  const priced = priceUnit === currency ? amount : ({ inputMode: 'decimal' } as const);
  const inStock = t.stock(quantityText(campaign, stock));
  const durations = DURATIONS[kind].map((length) => ({
    value: String(length),
    label: length < HOUR ? t.minutes(length / MINUTE) : length === HOUR ? t.hour : t.days(length / DAY),
  }));
  return (
    <Sheet title={sellText[kind]} onClose={onClose}>
      <Form onSubmit={() => start.run()}>
        {isCard && <Field label={isAuction ? t.lotValue : t.value} hint={inStock} {...amount} {...bind('value')} />}
        {hasCount && (
          <Field label={t.count} hint={isCard ? undefined : inStock} inputMode="numeric" {...bind('count')} />
        )}
        {points.length > 0 && (
          <Select
            label={t.priceIn}
            value={priceUnit.asset}
            options={[currency, ...points].map((unit) => ({ value: unit.asset, label: unitName(unit) }))}
            onValue={setPriceAsset}
          />
        )}
        <Field label={isAuction ? t.least : t.price} {...priced} {...bind('price')} />
        {isAuction && <Field label={t.step} {...priced} {...bind('step')} />}
        <Select label={t.duration} value={duration} onValue={setDuration} options={durations} />
        {errors.of.duration && <Notice tone="danger">{errors.of.duration}</Notice>}
        <Facts
          items={[
            !isAuction && price !== undefined && [t.total, money(price, priceUnit)],
            [t.ends, dateTime(endFromNow())],
          ]}
        />
        <p class="muted small">{isAuction ? t.binding : isCard ? t.cardParts : t.parts}</p>
        {!isAuction && priceUnit !== currency && <p class="muted small">{t.reward}</p>}
        {!isAuction && !isCard && terms.per_holder && <p class="muted small">{t.limited(terms.per_holder)}</p>}
        {terms.budget !== undefined && <Notice tone="warning">{t.budget}</Notice>}
        <ErrorNotice error={start.error} />
        <Button type="submit" kind="primary" block busy={start.busy}>
          {isAuction ? t.startAuction : t.startOffer}
        </Button>
      </Form>
    </Sheet>
  );
}
