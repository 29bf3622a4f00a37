// The points that are due, and that neither a till nor the desk has sent by itself.
import { sum } from '../cashier/takings.ts';
import { dateTime, money, shortAccount } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Notice, Row, Text, toast } from '../shared/ui/index.ts';
import { confirmAwards } from './award-sender.ts';
import type { CampaignProps } from './campaign.tsx';
import { canMint } from './campaigns.ts';
import type { Desk } from './desk.ts';

const t = defineMessages(
  {
    title: 'Awards that are due',
    overLimit:
      'These purchases were paid at the counter, and their points exceed your tills’ daily limits. Check them first.',
    noKey: 'This key cannot send them. An open till does, within its daily limit.',
    more: 'More are waiting than are listed here.',
    short: 'Your bank does not allow this key to issue more points. Ask it to renew your permission for campaigns.',
    make: (points: string) => `Award ${points}`,
    made: 'The points were awarded.',
    waiting: 'Customers are waiting for points that they have earned.',
  },
  {
    title: '待补发的积分',
    overLimit: '以下消费在柜台以现金或刷卡支付，积分超出了收银台的每日限额，请先核对。',
    noKey: '当前密钥不能发放积分。收银台打开后，会在每日限额内自动发放。',
    more: '还有更多待补发的积分未列出。',
    short: '银行未允许当前密钥追加发行积分，请向银行申请续期发券权限。',
    make: (points) => `补发 ${points}`,
    made: '积分已补发。',
    waiting: '有顾客的消费积分尚未发放。',
  },
);

const LISTED_MAX = 20;

export function DueAwards({ shop, campaign, portfolio, unsent, refresh }: CampaignProps) {
  const awards = unsent.data?.awards.filter(({ asset }) => asset === campaign.asset) ?? [];
  const total = sum(awards.map(({ due }) => due));
  const make = useAction(async () => {
    await confirmAwards(shop, portfolio, awards).finally(async () => {
      await refresh();
      unsent.reload();
    });
    toast(t.made);
  });
  if (awards.length === 0) return <ErrorNotice error={unsent.error} onRetry={unsent.reload} />;
  const isShort = shop.isOwner && total > campaign.stock && !canMint(shop, campaign);
  const refusal = make.error ?? unsent.data?.refusal;
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      {!unsent.data?.refusal && <p class="muted small">{shop.isOwner ? t.overLimit : t.noKey}</p>}
      <ul class="list">
        {awards.slice(0, LISTED_MAX).map(({ order, customer, sale, time, due }) => (
          <Row
            key={order}
            title={shortAccount(customer)}
            detail={<Text>{[dateTime(time), sale].filter(Boolean).join(' · ')}</Text>}
            value={money(due, { asset: '', decimals: campaign.decimals }).trim()}
          />
        ))}
      </ul>
      {(unsent.data?.hasMore || awards.length > LISTED_MAX) && <p class="muted small">{t.more}</p>}
      {isShort ? <Notice tone="warning">{t.short}</Notice> : <ErrorNotice error={refusal} />}
      {shop.isOwner && (
        <Button busy={make.busy} onClick={() => make.run()}>
          {t.make(money(total, campaign))}
        </Button>
      )}
    </section>
  );
}

export function AwardsNotice({ portfolio, unsent }: Desk) {
  return (
    <>
      {portfolio.campaigns
        .filter((campaign) => unsent.data?.awards.some(({ asset }) => asset === campaign.asset))
        .map(({ asset, name }) => (
          <Notice key={asset} tone="warning">
            {t.waiting}{' '}
            <a href={`#/campaign/${asset}`}>
              <Text>{name}</Text>
            </a>
          </Notice>
        ))}
    </>
  );
}
