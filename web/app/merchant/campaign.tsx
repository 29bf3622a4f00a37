// One campaign: its figures, its links and printed codes, its daily chart, and the actions on it.
import { pauseCampaign, resumeCampaign } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { loadKeys } from '../cashier/session.ts';
import { startOfDay, sum } from '../cashier/takings.ts';
import { isCardKey } from '../cashier/till-keys.ts';
import { decimalText, money } from '../shared/format.ts';
import { useAction, useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages, locale } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { BarChart } from '../shared/ui/charts.tsx';
import { Button, ConfirmSheet, ErrorNotice, Loaded, Notice, Row, Stat, toast } from '../shared/ui/index.ts';
import { loadActivity } from './activity.ts';
import { ObstacleNotice, PartnerShops } from './availability.tsx';
import { DueAwards } from './awards.tsx';
import { type Campaign, canMint, hasEnded, quantityText, quantityUnit, versionOf } from './campaigns.ts';
import { readerOf } from './books.ts';
import { CardFigures, useCardTotals } from './card-totals.tsx';
import { CustomerCard } from './customer-card.tsx';
import type { Desk } from './desk.ts';
import { Earning } from './earning.tsx';
import { exportActivity } from './export.ts';
import { BudgetMeter, figures, FUNNEL, POINT_FLOWS, pointFigures, StatusBadges } from './figures.tsx';
import { FundingNotice, fundingOf, hasPartners } from './funding.tsx';
import { HandoutSheet, TopUpSheet } from './handout.tsx';
import {
  allOpenKeys,
  type Issue,
  loadIssues,
  numberOf,
  recoverableOf,
  serialText,
  type Series,
  shareOf,
  takeBack,
} from './links.ts';
import type { Listing } from './listings.ts';
import { OnSale } from './on-sale.tsx';
import { OtherCards } from './other-cards.tsx';
import { Conversions, hasConversions, HeldPoints } from './outstanding.tsx';
import { daysOf, shopZone } from './periods.ts';
import { SellSheet, sellText } from './sell-sheet.tsx';
import { apply } from './session.ts';
import { Spending } from './spending.tsx';

const t = defineMessages(
  {
    newLink: 'New link',
    cards: 'Sold cards',
    onCards: 'On paper cards and links',
    print: 'Print codes',
    topUp: 'Top up',
    pause: 'Pause',
    resume: 'Resume',
    export: 'Export CSV',
    paused: 'Paused: nobody can claim the links and printed codes. What customers already hold stays valid.',
    unusable: 'Take back the unclaimed vouchers, so that no customer gets one.',
    stacks: 'One sale can use any number of these vouchers. To limit that, take them back and create a new campaign.',
    sell: 'To sell these cards at a till, allow it under “Tills and staff”.',
    free: 'Links and printed codes give these cards away.',
    issues: 'Links and printed codes',
    noIssues: 'No open links or printed codes.',
    link: (number: number) => `Share link ${number}`,
    batch: (number: number) => `Printed batch ${number}`,
    claimedOf: (claimed: number, shares: number) => `${claimed} of ${shares} claimed`,
    unclaimed: (codes: number) => `${codes} unclaimed`,
    share: 'Share',
    reprint: 'Reprint',
    takeBack: 'Take back',
    takeBackAll: 'Take back all unclaimed',
    takeBackTitle: 'Take back what is unclaimed?',
    takeBackText:
      'The links and printed codes stop working, and what was not claimed returns to your stock. ' +
      'Customers keep what they have claimed.',
    takenBack: 'Taken back',
    chart: 'The last 14 days',
    conversions: 'Conversions in the last 30 days',
  },
  {
    newLink: '生成领取链接',
    cards: '已售礼品卡',
    onCards: '纸质卡与链接余额',
    print: '打印纸质券',
    topUp: '追加库存',
    pause: '暂停发放',
    resume: '恢复发放',
    export: '导出 CSV',
    paused: '已暂停发放：链接和纸质券暂时无法领取，顾客已领到的不受影响。',
    unusable: '建议收回未领取的部分，以免顾客领到无法使用的券。',
    stacks: '该券在一单中可叠加任意张。如需限制，请收回未领取的券并新建活动。',
    sell: '如需在收银台售卡，请在“收银台与员工”中为收银台开通售卡权限。',
    free: '通过链接和纸质券发出的礼品卡是免费赠送的。',
    issues: '领取链接与纸质券',
    noIssues: '暂无可领取的链接或纸质券。',
    link: (number) => `领取链接 ${number}`,
    batch: (number) => `纸质券第 ${number} 批`,
    claimedOf: (claimed, shares) => `已领 ${claimed}/${shares} 份`,
    unclaimed: (codes) => `${codes} 张待领取`,
    share: '分享',
    reprint: '补打',
    takeBack: '收回',
    takeBackAll: '收回全部未领取的',
    takeBackTitle: '收回未领取的部分？',
    takeBackText: '相应的链接和纸质券将失效，未领取的部分退回库存。顾客已领到的不受影响。',
    takenBack: '已收回',
    chart: '近 14 天',
    conversions: '近 30 天积分互兑',
  },
);

const CHART_DAYS = 14;

export type CampaignProps = Desk & { campaign: Campaign };

function DailyChart({ shop, campaign }: CampaignProps) {
  const activity = useLoad(() => loadActivity(shop, campaign, startOfDay(CHART_DAYS - 1)), [versionOf(campaign)]);
  const daysAgo = Array.from({ length: CHART_DAYS }, (_, index) => CHART_DAYS - 1 - index);
  const dayFormat = new Intl.DateTimeFormat(locale(), { month: 'numeric', day: 'numeric' });
  const { decimals } = quantityUnit(campaign);
  const series =
    campaign.kind === 'points'
      ? POINT_FLOWS.map((figure) => ({ figure, name: pointFigures[figure] }))
      : FUNNEL.map((figure) => ({ figure, name: figures[figure] }));
  return (
    <section class="card">
      <Loaded of={activity}>
        {(events) => {
          const onDay = (figure: string, ago: number): number => {
            const [from, until] = [startOfDay(ago), startOfDay(ago - 1)];
            const own = events.filter(({ kind, time }) => kind === figure && time >= from && time < until);
            return Number(decimalText(sum(own.map(({ units, refunded = 0n }) => units - refunded)), decimals));
          };
          return (
            <BarChart
              title={t.chart}
              labels={daysAgo.map((ago) => dayFormat.format(startOfDay(ago)))}
              series={series.map(({ figure, name }) => ({ name, values: daysAgo.map((ago) => onDay(figure, ago)) }))}
            />
          );
        }}
      </Loaded>
    </section>
  );
}

function IssueList({ shop, campaign, refresh, go, issues }: CampaignProps & { issues: Issue[] }) {
  const [target, setTarget] = useState<Issue | 'all'>();
  const confirm = useAction(async (chosen: Issue | 'all') => {
    const keys = chosen === 'all' ? await allOpenKeys(shop, campaign, issues) : chosen.open.map(({ key }) => key);
    await takeBack(shop, campaign.asset, keys).finally(refresh);
    setTarget(undefined);
    toast(t.takenBack);
  });
  const titleOf = (issue: Issue): string => (issue.series === 'link' ? t.link : t.batch)(numberOf(issue));
  const detailOf = ({ series, gift, open }: Issue): string =>
    series === 'link' ? t.claimedOf(gift.claimed.length, gift.shares) : t.unclaimed(open.length);
  return (
    <>
      {issues.length === 0 && <p class="muted">{t.noIssues}</p>}
      <ul class="list desk-list">
        {issues.map((issue) => (
          <Row
            key={issue.gift.gift}
            icon={issue.series === 'link' ? 'link' : 'print'}
            title={titleOf(issue)}
            detail={detailOf(issue)}
          >
            <Button
              kind="secondary"
              small
              onClick={() => go(`campaign/${campaign.asset}/${issue.series}/${serialText(issue)}`)}
            >
              {issue.series === 'link' ? t.share : t.reprint}
            </Button>
            <Button kind="quiet" small onClick={() => setTarget(issue)}>
              {t.takeBack}
            </Button>
          </Row>
        ))}
      </ul>
      {recoverableOf(campaign, issues) > 0n && (
        <Button kind="quiet" icon="undo" onClick={() => setTarget('all')}>
          {t.takeBackAll}
        </Button>
      )}
      {target && (
        <ConfirmSheet
          title={t.takeBackTitle}
          facts={[
            target === 'all'
              ? [figures.offered, quantityText(campaign, recoverableOf(campaign, issues))]
              : [titleOf(target), detailOf(target)],
          ]}
          confirm={t.takeBack}
          danger
          busy={confirm.busy}
          error={confirm.error}
          onConfirm={() => confirm.run(target)}
          onClose={() => {
            confirm.clear();
            setTarget(undefined);
          }}
        >
          <p>{t.takeBackText}</p>
        </ConfirmSheet>
      )}
    </>
  );
}

function CardNotice({ shop, campaign }: CampaignProps) {
  const sellers = useLoad(() => loadKeys(shop), [shop.account]).data?.filter(
    (key) =>
      isCardKey(key) &&
      Number(key.terms.until) > ledgerNow() &&
      key.terms.daily_limits?.some(({ asset }) => asset === campaign.asset),
  );
  return <Notice>{sellers?.length === 0 ? `${t.sell} ${t.free}` : t.free}</Notice>;
}

function CampaignNotices(props: CampaignProps) {
  const { campaign } = props;
  if (hasEnded(campaign)) return null;
  return (
    <>
      {campaign.isPaused && <Notice tone="warning">{t.paused}</Notice>}
      {campaign.card && <ObstacleNotice card={campaign.card} />}
      {campaign.card?.status === 'never' && campaign.offered > 0n && <Notice>{t.unusable}</Notice>}
      {campaign.kind === 'coupon' && !campaign.voucher?.terms.group && <Notice tone="warning">{t.stacks}</Notice>}
      {campaign.kind === 'card' && <CardNotice {...props} />}
    </>
  );
}

function PointFigures({ shop, campaign, portfolio: { value } }: CampaignProps) {
  const zone = shopZone(shop.account);
  const version = [versionOf(campaign), campaign.held, value?.asset, value?.points, value?.amount].join();
  const loaded = useLoad(() => readerOf(shop, daysOf('month', zone), zone)(0), [version]);
  const report = useLatest(loaded.data);
  const points = report?.points.find(({ asset }) => asset === campaign.asset);
  const text = (units: bigint): string => quantityText(campaign, units);
  return (
    <section class="card stack">
      <div class="desk-stats">
        {POINT_FLOWS.map((figure) => (
          <Stat key={figure} label={pointFigures[figure]} value={text(campaign[figure])} />
        ))}
        {report && points ? (
          <HeldPoints report={report} points={points} />
        ) : (
          <Stat label={figures.held} value={text(campaign.held)} />
        )}
        {campaign.offered > 0n && <Stat label={figures.offered} value={text(campaign.offered)} />}
      </div>
      {points && hasConversions(points) && <h3>{t.conversions}</h3>}
      {points && <Conversions points={points} />}
    </section>
  );
}

function VoucherFigures({ shop, campaign }: CampaignProps) {
  const { kind, voucher } = campaign;
  const cards = useCardTotals(shop, [campaign]);
  const stats = [
    // A gift card's stock is only a reserve, so what was issued says nothing.
    ...(kind === 'card' ? (['redeemed'] as const) : FUNNEL),
    'stock',
    'offered',
    ...(campaign.onSale > 0n ? ['onSale' as const] : []),
  ] as const;
  return (
    <div class="card desk-stats">
      {kind === 'card' && <CardFigures campaign={campaign} totals={cards} />}
      {stats.map((figure) => (
        <Stat
          key={figure}
          label={figure === 'offered' && kind === 'card' ? t.onCards : figures[figure]}
          value={quantityText(campaign, campaign[figure])}
        />
      ))}
      {voucher && kind !== 'card' && (
        <Stat label={figures.discounts} value={money(campaign.discounts, voucher.currency)} />
      )}
    </div>
  );
}

/** With `rewardFor`, it opens the sell sheet with a price in those points. */
export function CampaignScreen(props: CampaignProps & { rewardFor?: string }) {
  const { shop, campaign, portfolio, rewardFor, refresh, go } = props;
  const { asset, voucher, card, isPaused } = campaign;
  const [sheet, setSheet] = useState<Series | Listing['kind'] | 'top-up'>();
  const issues = useLoad(async () => (shop.isOwner ? loadIssues(shop, asset) : []), [versionOf(campaign)]);
  const toggle = useAction(async () => {
    const instruction = (isPaused ? resumeCampaign : pauseCampaign)({ by: shop.account, asset });
    const id = `${isPaused ? 'resume' : 'pause'}:${asset}`;
    await apply(shop, { id, since: Date.now(), route: `campaign/${asset}`, instructions: [instruction] }).finally(
      refresh,
    );
  });
  const save = useAction(async () => exportActivity(campaign, await loadActivity(shop, campaign)));

  const canChange = shop.isOwner && !hasEnded(campaign);
  // A pause would also stop the cards that were sold as links.
  const canToggle = canChange && (isPaused || campaign.kind !== 'card');
  const canTopUp = canChange && campaign.kind !== 'points' && canMint(shop, campaign);
  const canSell = canChange && card !== undefined && card.status !== 'never';
  const usual = issues.data?.[0] && shareOf(issues.data[0].gift);
  const linkKind = campaign.kind === 'coupon' ? 'primary' : 'secondary';
  const error = toggle.error ?? save.error;
  const close = (): void => setSheet(undefined);
  return (
    <div class="stack">
      <StatusBadges campaign={campaign} portfolio={portfolio} />
      <CampaignNotices {...props} />
      {campaign.kind === 'points' && (
        <>
          <DueAwards {...props} />
          <div class="desk-columns">
            <Earning {...props} />
            <Spending {...props} />
          </div>
        </>
      )}
      <div class="desk-columns">
        <div class="stack">
          {voucher && <CustomerCard name={campaign.name} shop={shop.name} voucher={voucher} each={usual} />}
          {!voucher && <PointFigures {...props} />}
          <div class="desk-actions">
            {campaign.kind === 'card' && (
              <Button icon="card" onClick={() => go('cards')}>
                {t.cards}
              </Button>
            )}
            {canChange && (
              <Button kind={linkKind} icon="link" onClick={() => setSheet('link')}>
                {t.newLink}
              </Button>
            )}
            {canChange && (
              <Button kind="secondary" icon="print" onClick={() => setSheet('sheet')}>
                {t.print}
              </Button>
            )}
            {canSell &&
              (['offer', 'auction'] as const).map((kind) => (
                <Button
                  key={kind}
                  kind="secondary"
                  icon={kind === 'offer' ? 'tag' : 'clock'}
                  onClick={() => setSheet(kind)}
                >
                  {sellText[kind]}
                </Button>
              ))}
            {canTopUp && (
              <Button kind="secondary" icon="plus" onClick={() => setSheet('top-up')}>
                {t.topUp}
              </Button>
            )}
            {canToggle && (
              <Button
                kind="secondary"
                icon={isPaused ? 'play' : 'pause'}
                busy={toggle.busy}
                onClick={() => toggle.run()}
              >
                {isPaused ? t.resume : t.pause}
              </Button>
            )}
          </div>
          {voucher && hasPartners(voucher.terms) && !hasEnded(campaign) && (
            <FundingNotice funding={fundingOf(portfolio, voucher.currency)} />
          )}
        </div>
        <div class="stack">
          {voucher && <VoucherFigures {...props} />}
          <BudgetMeter campaign={campaign} />
          <Button kind="quiet" icon="download" busy={save.busy} onClick={() => save.run()}>
            {t.export}
          </Button>
        </div>
      </div>
      <ErrorNotice error={error} />
      <OnSale {...props} />
      {card && !hasEnded(campaign) && <PartnerShops card={card} />}
      {shop.isOwner && (
        <section class="card stack">
          <h2>{t.issues}</h2>
          <Loaded of={issues}>{(all) => <IssueList {...props} issues={all} />}</Loaded>
          {issues.data && <OtherCards {...props} issues={issues.data} />}
        </section>
      )}
      <DailyChart {...props} />
      {sheet === 'top-up' && <TopUpSheet {...props} onClose={close} />}
      {(sheet === 'offer' || sheet === 'auction') && voucher && (
        <SellSheet {...props} voucher={voucher} kind={sheet} onClose={close} />
      )}
      {rewardFor && canSell && voucher && (
        <SellSheet
          {...props}
          voucher={voucher}
          kind="offer"
          priceIn={rewardFor}
          onClose={() => go(`campaign/${rewardFor}`, { replace: true })}
        />
      )}
      {(sheet === 'link' || sheet === 'sheet') && (
        <HandoutSheet {...props} series={sheet} usual={usual} onClose={close} />
      )}
    </div>
  );
}
