// The desk's home screen: today's takings, what needs attention, all campaigns with their figures, and the templates.
import { date } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { BarChart } from '../shared/ui/charts.tsx';
import { Button, Empty, Icon, Notice, Stat, Text } from '../shared/ui/index.ts';
import { LostRequests } from '../wallet/cash-list.tsx';
import { AwardsNotice } from './awards.tsx';
import { Balance } from './balance.tsx';
import { GrantNeeded, needsGrant, SponsorNeeded, StrayGrants } from './bank-notices.tsx';
import { loadBooks, readerOf } from './books.ts';
import { type Campaign, hasEnded, isScheduled, type Portfolio, quantityText } from './campaigns.ts';
import { CardFigures, type CardTotals, useCardTotals } from './card-totals.tsx';
import { cashNames } from './cash.tsx';
import type { Desk } from './desk.ts';
import { exportCampaigns } from './export.ts';
import { BudgetMeter, figures, FUNNEL, POINT_FLOWS, pointFigures, StatusBadges } from './figures.tsx';
import { FundingNotice, fundingOf } from './funding.tsx';
import { KeyFileReminder } from './key-file.tsx';
import { Outstanding } from './outstanding.tsx';
import { RenewalNotice } from './partner-vouchers.tsx';
import { daysOf, shopZone } from './periods.ts';
import { Takings } from './takings.tsx';
import { TEMPLATE_ICONS, templateExamples, templateNames, TEMPLATES } from './templates.ts';

const t = defineMessages(
  {
    joint: 'This shop needs several signatures. You can propose tills, links and refunds, but no campaign or pay-out.',
    readOnly: 'This key can view and export, but cannot change anything.',
    create: 'New campaign',
    campaigns: 'Your campaigns',
    none: 'No campaigns yet',
    until: (day: string) => `until ${day}`,
    period: (first: string, last: string) => `from ${first} to ${last}`,
    chart: 'Vouchers of running campaigns',
    export: 'Export CSV',
  },
  {
    joint: '本店须多人签署。您可以在此提议收银台、收款链接和退款，但不能修改营销活动或提现。',
    readOnly: '当前密钥只能查看和导出，不能修改。',
    create: '新建活动',
    campaigns: '我的活动',
    none: '还没有活动',
    until: (day) => `有效期至 ${day}`,
    period: (first, last) => `${first} 至 ${last}`,
    chart: '进行中活动的发券情况',
    export: '导出 CSV',
  },
);

function periodText(campaign: Campaign): string | undefined {
  if (!campaign.voucher) return undefined;
  const { from, until } = campaign.voucher.terms;
  return isScheduled(campaign) ? t.period(date(from), date(until)) : t.until(date(until));
}

function Funnel({ campaign }: { campaign: Campaign }) {
  const whole = campaign.issued;
  const percent = (units: bigint): number => (whole === 0n ? 0 : Math.min(100, Number((units * 100n) / whole)));
  return (
    <div class="funnel">
      {FUNNEL.map((figure) => (
        <div key={figure}>
          <span class="muted small">{figures[figure]}</span>
          <span class="funnel-bar">
            <span style={{ width: `${percent(campaign[figure])}%` }} />
          </span>
          <strong class="number">{quantityText(campaign, campaign[figure])}</strong>
        </div>
      ))}
    </div>
  );
}

function CampaignTile({ campaign, portfolio, cards }: { campaign: Campaign; portfolio: Portfolio; cards: CardTotals }) {
  const { asset, name } = campaign;
  return (
    <a class="card stack campaign-tile" href={`#/campaign/${asset}`}>
      <div class="spread">
        <h3>
          <Text>{name}</Text>
        </h3>
        <StatusBadges campaign={campaign} portfolio={portfolio} />
      </div>
      <p class="muted small">{[asset, periodText(campaign)].filter(Boolean).join(' · ')}</p>
      {campaign.kind === 'card' && (
        <div class="desk-pair">
          <CardFigures campaign={campaign} totals={cards} />
        </div>
      )}
      {campaign.kind === 'points' && (
        <div class="desk-pair">
          {POINT_FLOWS.map((figure) => (
            <Stat key={figure} label={pointFigures[figure]} value={quantityText(campaign, campaign[figure])} />
          ))}
        </div>
      )}
      {campaign.kind === 'coupon' && <Funnel campaign={campaign} />}
      <BudgetMeter campaign={campaign} />
    </a>
  );
}

function Templates({ isCompact }: { isCompact: boolean }) {
  return (
    <>
      <h2>{t.create}</h2>
      <div class={isCompact ? 'templates templates-compact' : 'templates'}>
        {TEMPLATES.map((template) => (
          <a key={template} class="card template" href={`#/new/${template}`}>
            <Icon name={TEMPLATE_ICONS[template]} />
            <strong>{templateNames[template]}</strong>
            <span class="muted small">{templateExamples[template]}</span>
          </a>
        ))}
      </div>
    </>
  );
}

export function Dashboard(desk: Desk) {
  const { shop, portfolio, refresh, go } = desk;
  const zone = shopZone(shop.account);
  const books = useLoad(() => loadBooks(shop, readerOf(shop, daysOf('today', zone), zone)), [zone], { every: 15_000 });
  const canCreate = shop.isOwner && shop.prefix !== undefined;
  const { campaigns, currencies } = portfolio;
  const fundings = currencies.map((currency) => fundingOf(portfolio, currency)).filter(({ needed }) => needed > 0n);
  const charted = campaigns.filter((campaign) => campaign.kind === 'coupon' && !hasEnded(campaign)).slice(0, 8);
  const cards = useCardTotals(shop, campaigns);
  return (
    <div class="stack">
      {!shop.isOwner && <Notice>{shop.isSigner ? t.joint : t.readOnly}</Notice>}
      <KeyFileReminder />
      <div class="desk-columns">
        <Takings {...desk} books={books} />
        <div class="stack">
          <Balance currencies={currencies} balances={portfolio.balances}>
            {shop.isOwner &&
              (['top-up', 'pay-out'] as const).map((kind) => (
                <Button key={kind} kind="quiet" small onClick={() => go(kind)}>
                  {cashNames[kind]}
                </Button>
              ))}
          </Balance>
          {books.data && <Outstanding report={books.data} />}
        </div>
      </div>
      <StrayGrants shop={shop} />
      {shop.isOwner && <RenewalNotice shop={shop} />}
      <AwardsNotice {...desk} />
      <LostRequests account={shop.account} client={shop.client} />
      {needsGrant(shop) && <GrantNeeded shop={shop} refresh={refresh} />}
      {fundings.map((funding) => (
        <FundingNotice key={funding.currency.asset} funding={funding} />
      ))}
      {campaigns.length > 0 && (
        <div class="spread">
          <h2>{t.campaigns}</h2>
          <Button kind="quiet" small icon="download" onClick={() => exportCampaigns(campaigns)}>
            {t.export}
          </Button>
        </div>
      )}
      {campaigns.length === 0 && !canCreate && <Empty icon="tag" title={t.none} />}
      <div class="campaign-tiles">
        {campaigns.map((campaign) => (
          <CampaignTile key={campaign.asset} campaign={campaign} portfolio={portfolio} cards={cards} />
        ))}
      </div>
      {canCreate && <Templates isCompact={campaigns.length > 0} />}
      {charted.length > 1 && (
        <section class="card campaign-chart">
          <BarChart
            title={t.chart}
            labels={charted.map(({ name }) => name)}
            series={FUNNEL.map((figure) => ({
              name: figures[figure],
              values: charted.map((each) => Number(each[figure])),
            }))}
          />
        </section>
      )}
      {shop.isOwner && campaigns.length > 0 && <SponsorNeeded shop={shop} />}
    </div>
  );
}
