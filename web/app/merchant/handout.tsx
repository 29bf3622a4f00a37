// The dialogs that move a campaign's stock into a link or onto paper, and that add to the stock.
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { decimalText } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Checkbox, ErrorNotice, Field, Form, Notice, Sheet, toast } from '../shared/ui/index.ts';
import type { CampaignProps } from './campaign.tsx';
import { quantityText, quantityUnit } from './campaigns.ts';
import { exposureOf, FundingNotice, fundingOf, hasPartners, isShort } from './funding.tsx';
import { FieldErrors, readAmount, readText, readWhole } from './inputs.ts';
import {
  BATCH_SIZE,
  handoutInstructions,
  serialAfter,
  serialText,
  type Series,
  SHARES_MAX,
  unusedSerial,
  withLatestSerial,
} from './links.ts';
import { apply } from './session.ts';

const t = defineMessages(
  {
    link: 'New share link',
    sheet: 'Print codes',
    linkCount: 'How many customers can claim it',
    sheetCount: 'How many codes',
    stock: (stock: string) => `In stock: ${stock}`,
    tooFew: (stock: string) => `Only ${stock} in stock. Top up the campaign, or take back unclaimed links.`,
    tooManyPoints: (most: string) => `You can give away at most ${most} points at once.`,
    card: 'Value of each card',
    points: 'Points for each customer',
    note: 'Greeting (optional)',
    givesAway: (value: string) => `This gives away gift cards worth ${value}. Those who claim them pay nothing.`,
    makeLink: 'Create the link',
    makeSheet: 'Create the codes',
    topUp: 'Top up',
    addCoupon: 'How many more to issue',
    addCard: 'Total value to add',
    anyway: 'Top up anyway: I will pay money into the account',
    add: 'Add to the stock',
    added: (quantity: string) => `Added ${quantity} to the stock`,
  },
  {
    link: '生成领取链接',
    sheet: '打印纸质券',
    linkCount: '可领取人数',
    sheetCount: '打印张数',
    stock: (stock) => `当前库存：${stock}`,
    tooFew: (stock) => `库存只剩 ${stock}。请追加库存，或收回未领取的链接。`,
    tooManyPoints: (most) => `一次最多可送出 ${most} 积分。`,
    card: '每张面值',
    points: '每人可领积分',
    note: '祝福语（选填）',
    givesAway: (value) => `将免费送出总面值 ${value} 的礼品卡，领取人无需付款。`,
    makeLink: '生成链接',
    makeSheet: '生成纸质券',
    topUp: '追加库存',
    addCoupon: '追加张数',
    addCard: '追加总面值',
    anyway: '仍然追加，我会尽快向账户充值',
    add: '确认追加',
    added: (quantity) => `库存已追加 ${quantity}`,
  },
);

const NOTE_BYTES_MAX = 140;
const CODES_MAX = 10 * BATCH_SIZE;

interface HandoutProps extends CampaignProps {
  series: Series;
  /** What each customer got from one of the campaign's open links. */
  usual?: bigint;
  onClose: () => void;
}

export function HandoutSheet({ shop, campaign, refresh, go, series, usual, onClose }: HandoutProps) {
  const { asset, kind, voucher } = campaign;
  const unit = quantityUnit(campaign);
  const [{ since, stock }] = useState(() => ({ since: Date.now(), stock: campaign.stock }));
  const suggested = kind === 'card' ? 1 : Math.max(1, Math.min(12, Number(stock / (usual ?? 1n))));
  const [count, setCount] = useState(String(suggested));
  const [typedEach, setEach] = useState<string>();
  const [note, setNote] = useState('');
  const each = typedEach ?? (usual === undefined ? '' : decimalText(usual, unit.decimals));

  const tooFew = kind === 'points' ? t.tooManyPoints : t.tooFew;
  const errors = new FieldErrors<'count' | 'each' | 'note'>();
  const units = kind === 'coupon' ? 1n : errors.read('each', () => readAmount(each, unit.decimals));
  const greeting = errors.read('note', () => readText(note, NOTE_BYTES_MAX));
  const total = errors.read('count', () => {
    const wanted = readWhole(count, 1, series === 'link' ? SHARES_MAX : CODES_MAX);
    if (BigInt(wanted) * (units ?? 0n) > stock) throw new UserError(tooFew(quantityText(campaign, stock)));
    return wanted;
  });

  const create = useAction(async () => {
    if (!units || !total || greeting === undefined) return;
    const size = series === 'link' ? total : BATCH_SIZE;
    const shown = await withLatestSerial(series, voucher?.terms.until, async (latest) => {
      const first = await unusedSerial(shop, asset, latest);
      const serials = Array.from({ length: Math.ceil(total / size) }, (_, index) => serialAfter(first, index));
      const route = `campaign/${asset}/${series}/${serials.map(serialText).join('+')}`;
      for (const [index, serial] of serials.entries()) {
        const handout = { asset, each: units, note: greeting, count: Math.min(size, total - index * size) };
        const instructions = handoutInstructions(shop, serial, handout);
        await apply(shop, { id: `${series}:${asset}:${serialText(serial)}`, since, route, instructions });
      }
      return route;
    });
    await refresh();
    go(shown);
  });

  return (
    <Sheet title={t[series]} onClose={onClose}>
      <Form onSubmit={() => create.run()}>
        <Field
          label={series === 'link' ? t.linkCount : t.sheetCount}
          inputMode="numeric"
          hint={kind === 'points' ? undefined : t.stock(quantityText(campaign, stock))}
          error={errors.of.count}
          value={count}
          onValue={setCount}
        />
        {kind !== 'coupon' && (
          <Field
            label={t[kind]}
            inputMode="decimal"
            suffix={kind === 'card' ? unit.asset : undefined}
            error={errors.of.each}
            value={each}
            onValue={setEach}
          />
        )}
        <Field label={t.note} error={errors.of.note} value={note} onValue={setNote} />
        {kind === 'card' && units !== undefined && total !== undefined && (
          <Notice tone="warning">{t.givesAway(quantityText(campaign, units * BigInt(total)))}</Notice>
        )}
        <ErrorNotice error={create.error} />
        <Button type="submit" kind="primary" block busy={create.busy}>
          {series === 'link' ? t.makeLink : t.makeSheet}
        </Button>
      </Form>
    </Sheet>
  );
}

export function TopUpSheet({ shop, campaign, portfolio, refresh, onClose }: CampaignProps & { onClose: () => void }) {
  const { asset, kind, voucher } = campaign;
  const unit = quantityUnit(campaign);
  const [since] = useState(Date.now);
  const [text, setText] = useState('100');
  const [isConfirmed, setConfirmed] = useState(false);
  const errors = new FieldErrors<'amount'>();
  const amount = errors.read('amount', () => readAmount(text, unit.decimals));

  const exposure = (units: bigint): bigint => (voucher ? exposureOf(voucher.terms, units, campaign.discounts) : 0n);
  const planned = exposure(campaign.outstanding + (amount ?? 0n)) - exposure(campaign.outstanding);
  const funding = voucher && hasPartners(voucher.terms) ? fundingOf(portfolio, voucher.currency, planned) : undefined;
  const isUnderfunded = funding !== undefined && isShort(funding);
  const isBlocked = isUnderfunded && !isConfirmed;

  const add = useAction(async () => {
    if (!amount || isBlocked) return;
    await apply(shop, {
      id: `top-up:${asset}:${amount}`,
      since,
      route: `campaign/${asset}`,
      instructions: [{ type: 'AssetMint', asset, to: shop.account, amount }],
    });
    onClose();
    toast(t.added(quantityText(campaign, amount)));
    await refresh();
  });

  return (
    <Sheet title={t.topUp} onClose={onClose}>
      <Form onSubmit={() => add.run()}>
        <Field
          label={kind === 'card' ? t.addCard : t.addCoupon}
          inputMode="decimal"
          suffix={kind === 'card' ? unit.asset : undefined}
          hint={t.stock(quantityText(campaign, campaign.stock))}
          error={errors.of.amount}
          value={text}
          onValue={setText}
        />
        {funding && <FundingNotice funding={funding} />}
        {isUnderfunded && <Checkbox label={t.anyway} checked={isConfirmed} onValue={setConfirmed} />}
        <ErrorNotice error={add.error} />
        <Button type="submit" kind="primary" block busy={add.busy} disabled={isBlocked}>
          {t.add}
        </Button>
      </Form>
    </Sheet>
  );
}
