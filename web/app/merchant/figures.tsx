// A campaign's status and figures, as the dashboard and the campaign's own screen show them.
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Meter } from '../shared/ui/charts.tsx';
import { Badge } from '../shared/ui/index.ts';
import { type Campaign, hasEnded, isScheduled, type Portfolio } from './campaigns.ts';
import { isUnderfunded } from './funding.tsx';

export const figures = defineMessages(
  {
    issued: 'Issued',
    claimed: 'Claimed',
    redeemed: 'Redeemed',
    held: 'Held by customers',
    stock: 'In stock',
    offered: 'Waiting to be claimed',
    onSale: 'On sale',
    discounts: 'Discounts given',
  },
  {
    issued: '已发行',
    claimed: '已领取',
    redeemed: '已核销',
    held: '顾客持有',
    stock: '库存',
    offered: '待领取',
    onSale: '在售',
    discounts: '累计优惠',
  },
);

const t = defineMessages(
  {
    active: 'Active',
    scheduled: 'Scheduled',
    paused: 'Paused',
    spent: 'Budget used up',
    later: 'Not usable at present',
    never: 'No longer usable',
    ended: 'Ended',
    underfunded: 'Underfunded',
    budget: (used: string, budget: string) => `Budget: ${used} of ${budget} used`,
  },
  {
    active: '进行中',
    scheduled: '未开始',
    paused: '已暂停',
    spent: '预算已用完',
    later: '暂不可用',
    never: '已无法使用',
    ended: '已结束',
    underfunded: '备付金不足',
    budget: (used, budget) => `预算 ${budget}，已用 ${used}`,
  },
);

export const FUNNEL = ['issued', 'claimed', 'redeemed'] as const;

/** Points have no number that was issued: the desk adds to their stock as needed. */
export const POINT_FLOWS = ['claimed', 'redeemed'] as const;

export const pointFigures = defineMessages(
  { claimed: 'Given out', redeemed: 'Spent' },
  { claimed: '累计发放', redeemed: '累计使用' },
);

const TONES = {
  active: 'success',
  scheduled: 'info',
  paused: 'warning',
  spent: 'warning',
  later: 'warning',
  never: 'danger',
  ended: undefined,
} as const;

function statusOf(campaign: Campaign): keyof typeof TONES {
  const { status = 'now', obstacle } = campaign.card ?? {};
  if (hasEnded(campaign)) return 'ended';
  if (status === 'never') return obstacle === 'budget-spent' ? 'spent' : 'never';
  if (campaign.isPaused) return 'paused';
  if (status === 'now') return 'active';
  return isScheduled(campaign) ? 'scheduled' : 'later';
}

export const statusText = (campaign: Campaign): string => t[statusOf(campaign)];

export function StatusBadges({ campaign, portfolio }: { campaign: Campaign; portfolio: Portfolio }) {
  return (
    <span class="row">
      <Badge tone={TONES[statusOf(campaign)]}>{statusText(campaign)}</Badge>
      {isUnderfunded(portfolio, campaign) && <Badge tone="danger">{t.underfunded}</Badge>}
    </span>
  );
}

/** Shows nothing for a campaign without a budget. */
export function BudgetMeter({ campaign: { voucher, discounts } }: { campaign: Campaign }) {
  const budget = voucher?.terms.budget;
  if (!voucher || budget === undefined) return null;
  const text = t.budget(money(discounts, voucher.currency), money(budget, voucher.currency));
  return (
    <div class="stack">
      <span class="muted small">{text}</span>
      <Meter label={text} value={Number(discounts)} max={Number(budget)} />
    </div>
  );
}
