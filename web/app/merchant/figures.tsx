// A campaign's status and figures, as the dashboard and the campaign's own screen show them.
import { defineMessages } from '../shared/i18n.ts';
import { Badge } from '../shared/ui/index.ts';
import { type Campaign, hasEnded, type Portfolio } from './campaigns.ts';
import { isUnderfunded } from './funding.tsx';

export const figures = defineMessages(
  {
    issued: 'Issued',
    claimed: 'Claimed',
    redeemed: 'Redeemed',
    stock: 'In stock',
    offered: 'Waiting to be claimed',
    discounts: 'Discounts given',
  },
  { issued: '已发行', claimed: '已领取', redeemed: '已核销', stock: '库存', offered: '待领取', discounts: '累计优惠' },
);

const t = defineMessages(
  { active: 'Active', paused: 'Paused', ended: 'Ended', underfunded: 'Underfunded' },
  { active: '进行中', paused: '已暂停', ended: '已结束', underfunded: '备付金不足' },
);

export const FUNNEL = ['issued', 'claimed', 'redeemed'] as const;

const statusOf = (campaign: Campaign) => (hasEnded(campaign) ? 'ended' : campaign.isPaused ? 'paused' : 'active');
export const statusText = (campaign: Campaign): string => t[statusOf(campaign)];

export function StatusBadges({ campaign, portfolio }: { campaign: Campaign; portfolio: Portfolio }) {
  const tone = ({ active: 'success', paused: 'warning', ended: undefined } as const)[statusOf(campaign)];
  return (
    <span class="row">
      <Badge tone={tone}>{statusText(campaign)}</Badge>
      {isUnderfunded(portfolio, campaign) && <Badge tone="danger">{t.underfunded}</Badge>}
    </span>
  );
}
