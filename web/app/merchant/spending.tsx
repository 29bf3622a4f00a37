// Shows and changes what a campaign's points buy: a part of a bill, and rewards.
import { useState } from 'preact/hooks';
import { decimalText, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import {
  Button,
  ConfirmSheet,
  ErrorNotice,
  Field,
  Form,
  Notice,
  Row,
  Select,
  Sheet,
  Text,
} from '../shared/ui/index.ts';
import type { CampaignProps } from './campaign.tsx';
import { type Campaign, hasEnded, type Portfolio, quantityText } from './campaigns.ts';
import { currencyOf, type Rule } from './earning-rule.ts';
import { LackingTills } from './earning.tsx';
import { FieldErrors, FULL_PRICE, rateText } from './inputs.ts';
import type { Binding } from './limits.tsx';
import {
  readValue,
  tillsWithoutRefunds,
  type Value,
  valueInstructions,
  valueText,
  valueTopic,
} from './points-value.ts';
import { apply } from './session.ts';

const t = defineMessages(
  {
    title: 'What points buy',
    none: 'Customers cannot pay a bill with these points.',
    pays: 'Customers can pay any part of a bill at your tills with them.',
    spent: 'Points',
    worth: 'Are worth',
    currency: 'Currency',
    back: (rate: string) => `Customers get back ${rate}% of what they pay.`,
    excessive: 'A purchase would earn points that are worth its whole price, or more.',
    atOnce: 'The value applies at once, also to the points that customers already hold.',
    tills:
      'Tills that refund money can then return points of the same value. Their count of today’s refunds may restart.',
    replaces: 'A shop sets a value for one kind of points. Bills can no longer be paid with ',
    set: 'Set a value',
    change: 'Change the value',
    end: 'End the value',
    endText: 'Customers keep their points, but can no longer pay bills with them. Rewards stay on offer.',
    lacking: 'These tills cannot return as many points as they refund money: ',
    rewards: 'Rewards',
    noRewards: 'A reward is a voucher that customers buy with points, such as a free coffee.',
    left: (left: string) => `${left} left`,
    add: 'Add a reward',
    newItem: 'A new free item',
    existing: 'Or one of your vouchers',
  },
  {
    title: '积分用途',
    none: '该积分暂不能抵扣账单。',
    pays: '顾客在收银台付款时，可用积分抵扣部分或全部金额。',
    spent: '积分数',
    worth: '可抵扣',
    currency: '币种',
    back: (rate) => `相当于返还消费金额的 ${rate}%。`,
    excessive: '一笔消费所得积分的价值，将达到或超过消费金额。',
    atOnce: '抵扣比例立即生效，也适用于顾客已有的积分。',
    tills: '可退款的收银台将可退回等值的积分，其今日已用退款额度可能重新计算。',
    replaces: '每个商家只能为一种积分设置抵扣比例，以下积分将不能再抵扣：',
    set: '设置抵扣比例',
    change: '修改抵扣比例',
    end: '停止抵扣',
    endText: '顾客的积分不受影响，但不能再抵扣账单。积分好礼仍可兑换。',
    lacking: '以下收银台可退回的积分少于其退款限额：',
    rewards: '积分好礼',
    noRewards: '积分好礼是顾客用积分兑换的卡券，例如一杯咖啡。',
    left: (left) => `剩余 ${left}`,
    add: '添加积分好礼',
    newItem: '新建兑换券',
    existing: '或选择已有的卡券',
  },
);

interface FieldsProps {
  currency: string;
  bind: (name: 'spent' | 'worth') => Binding;
}

export function ValueFields({ currency, bind }: FieldsProps) {
  return (
    <div class="desk-pair">
      <Field label={t.spent} inputMode="numeric" {...bind('spent')} />
      <Field label={t.worth} inputMode="decimal" suffix={currency} {...bind('worth')} />
    </div>
  );
}

/** What a rule and a value cost the shop together, which shows a slip in either. */
export function Rebate({ rule, value }: { rule: Rule | undefined; value: Value | undefined }) {
  if (!rule || rule.asset !== value?.asset || rule.currency !== value.currency) return null;
  const rate =
    (BigInt(FULL_PRICE) * BigInt(rule.points) * BigInt(value.amount)) / (BigInt(rule.per) * BigInt(value.points));
  if (rate >= FULL_PRICE) return <Notice tone="danger">{t.excessive}</Notice>;
  return rate > 0n ? <p class="muted small">{t.back(rateText(Number(rate), 'percent'))}</p> : null;
}

/** Warns if the shop's value is for other points than `asset`. */
export function ReplacedValue({ portfolio: { value, campaigns }, asset }: { portfolio: Portfolio; asset?: string }) {
  if (!value || value.asset === asset) return null;
  return (
    <Notice tone="warning">
      {t.replaces}
      <Text>{campaigns.find((each) => each.asset === value.asset)?.name ?? value.asset}</Text>
    </Notice>
  );
}

type SheetProps = CampaignProps & { value: Value | undefined; onClose: () => void };

function useSetValue({ shop, campaign, refresh, onClose }: SheetProps) {
  const [since] = useState(Date.now);
  return useAction(async (value: Value | undefined) => {
    const instructions = () => valueInstructions(shop, value);
    await apply(shop, { id: valueTopic(value), since, route: `campaign/${campaign.asset}`, instructions });
    await refresh();
    onClose();
  });
}

function ValueSheet(props: SheetProps) {
  const { campaign, portfolio, value, onClose } = props;
  const { currencies, rule } = portfolio;
  const [typed, setTyped] = useState({
    spent: value ? decimalText(value.points, campaign.decimals) : '100',
    worth: value ? decimalText(value.amount, currencyOf(value, currencies).decimals) : '5',
    currency: (value ?? rule)?.currency ?? currencies[0]?.asset ?? '',
  });
  const currency = currencyOf(typed, currencies);
  const errors = new FieldErrors<keyof typeof typed>();
  const wanted = readValue(typed, campaign, currency, errors);
  const save = useSetValue(props);
  const bind = (name: keyof typeof typed): Binding => ({
    value: typed[name],
    error: errors.of[name],
    onValue: (text) => setTyped((before) => ({ ...before, [name]: text })),
  });
  const options = currencies.map(({ asset }) => ({ value: asset, label: asset }));
  return (
    <Sheet title={value ? t.change : t.set} onClose={onClose}>
      <Form onSubmit={() => wanted && save.run(wanted)}>
        <ValueFields currency={currency.asset} bind={bind} />
        {options.length > 1 && <Select label={t.currency} options={options} {...bind('currency')} />}
        {wanted && <strong>{valueText(wanted, campaign.decimals, currencies)}</strong>}
        <Rebate rule={rule} value={wanted} />
        <p class="muted small">
          {t.atOnce} {t.tills}
        </p>
        <ReplacedValue portfolio={portfolio} asset={campaign.asset} />
        <ErrorNotice error={save.error} />
        <Button type="submit" kind="primary" block busy={save.busy}>
          {common.save}
        </Button>
      </Form>
    </Sheet>
  );
}

function EndSheet(props: SheetProps) {
  const end = useSetValue(props);
  return (
    <ConfirmSheet
      title={t.end}
      confirm={t.end}
      danger
      busy={end.busy}
      error={end.error}
      onConfirm={() => end.run(undefined)}
      onClose={props.onClose}
    >
      <p>{t.endText}</p>
    </ConfirmSheet>
  );
}

/** Each choice leads to the sell sheet of a voucher, with these points as its price. */
function RewardSheet({ shop, campaign, portfolio, onClose }: SheetProps) {
  const canSell = (each: Campaign): boolean =>
    each.kind === 'coupon' && each.stock > 0n && !hasEnded(each) && each.card?.status !== 'never';
  const vouchers = portfolio.campaigns.filter(canSell);
  return (
    <Sheet title={t.add} onClose={onClose}>
      <p class="muted">{t.noRewards}</p>
      {shop.prefix && (
        <ul class="list">
          <Row icon="gift" title={t.newItem} href={`#/new/item/${campaign.asset}`} />
        </ul>
      )}
      {vouchers.length > 0 && <h3>{t.existing}</h3>}
      <ul class="list">
        {vouchers.map(({ asset, name }) => (
          <Row
            key={asset}
            icon="tag"
            title={<Text>{name}</Text>}
            href={`#/campaign/${asset}/reward/${campaign.asset}`}
          />
        ))}
      </ul>
    </Sheet>
  );
}

function Rewards({ campaign: points, portfolio }: CampaignProps) {
  const rewards = portfolio.campaigns.flatMap((campaign) =>
    campaign.listings
      .filter(({ kind, price }) => kind === 'offer' && price.asset === points.asset && campaign.kind === 'coupon')
      .map((listing) => ({ campaign, ...listing })),
  );
  if (rewards.length === 0) return null;
  return (
    <>
      <h3>{t.rewards}</h3>
      <ul class="list">
        {rewards.map(({ id, campaign, left, units, price }) => (
          <Row
            key={id}
            title={<Text>{campaign.name}</Text>}
            detail={t.left(quantityText(campaign, left))}
            value={money((BigInt(price.amount) - 1n) / units + 1n, { ...points, kind: 'points' })}
            href={`#/campaign/${campaign.asset}`}
          />
        ))}
      </ul>
    </>
  );
}

export function Spending(props: CampaignProps) {
  const { shop, campaign, portfolio } = props;
  const value = portfolio.value?.asset === campaign.asset ? portfolio.value : undefined;
  const [sheet, setSheet] = useState<'value' | 'end' | 'reward'>();
  const lacking = useLoad(async () => (value ? tillsWithoutRefunds(shop, value) : []), [valueTopic(value)]);
  const close = (): void => {
    setSheet(undefined);
    lacking.reload();
  };
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      {value && <strong>{valueText(value, campaign.decimals, portfolio.currencies)}</strong>}
      <p class={value && 'muted small'}>{value ? t.pays : t.none}</p>
      <Rebate rule={portfolio.rule} value={value} />
      <LackingTills shop={shop} tills={lacking.data} text={t.lacking} />
      <Rewards {...props} />
      {shop.isOwner && portfolio.currencies.length > 0 && (
        <div class="row">
          <Button kind="secondary" small onClick={() => setSheet('value')}>
            {value ? t.change : t.set}
          </Button>
          <Button kind="secondary" small onClick={() => setSheet('reward')}>
            {t.add}
          </Button>
          {value && (
            <Button kind="quiet" small onClick={() => setSheet('end')}>
              {t.end}
            </Button>
          )}
        </div>
      )}
      {sheet === 'value' && <ValueSheet {...props} value={value} onClose={close} />}
      {sheet === 'end' && <EndSheet {...props} value={value} onClose={close} />}
      {sheet === 'reward' && <RewardSheet {...props} value={value} onClose={close} />}
    </section>
  );
}
