// A report's gaps, its totals in each asset, and the closes of its tills. The node calculates every figure.
import type { Api } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { count, money, type Unit, unitName } from '../shared/format.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { BarChart } from '../shared/ui/charts.tsx';
import { Badge, Button, Facts, Notice, Row, Stat, Text } from '../shared/ui/index.ts';
import { numberText } from './earning-rule.ts';
import { Conversions, hasConversions, HeldPoints } from './outstanding.tsx';
import { timeIn } from './periods.ts';
import { channelNames, kindNames, type Report, tenderNames, tillName, unitOfTotals } from './report-words.ts';

const gapTexts = defineMessages<Record<Api['ReportGap'], string>>(
  {
    history: 'Some payments and redemptions may be missing: this service lacks part of the period’s history.',
    'till-records':
      'Cash and card terminal sales and the tills’ closes may be missing: this service cannot read all the tills’ records.',
    'unreadable-record': 'A sale or a close may be missing: a till stored a record that cannot be read.',
    fees: 'Fees and net sales are unknown: this service may be behind, or lack older payments.',
  },
  {
    history: '该服务缺少这段时间的部分历史记录，部分收款和核销可能未计入。',
    'till-records': '该服务无法读取全部收银记录，现金、刷卡销售和日结可能未计入。',
    'unreadable-record': '有一条收银记录无法读取，可能有一笔销售或一次日结未计入。',
    fees: '暂时无法计算手续费和净销售额：该服务可能尚未同步，或缺少较早的交易。',
  },
);

const t = defineMessages(
  {
    gross: 'Gross sales',
    refunds: 'Refunds',
    fees: 'Fees',
    net: 'Net sales',
    unknown: 'Unknown',
    pointsSpent: 'Points spent',
    hour: 'Gross sales by hour',
    day: 'Gross sales by day',
    month: 'Gross sales by month',
    tender: 'By tender',
    channel: 'By channel',
    other: 'Other',
    count: 'Count',
    sales: 'Sales',
    discounts: 'Discounts given',
    cardsSold: 'Gift cards sold',
    cardsSpent: 'Gift cards spent',
    cardsOwed: 'Gift cards still owed today',
    counting: 'A gift card counts towards sales when it is sold, not when it is spent.',
    closes: 'Closes of the tills',
    drawer: (expected: string, counted: string) => `Cash expected ${expected} · counted ${counted}`,
    short: (amount: string) => `${amount} short`,
    over: (amount: string) => `${amount} over`,
    exact: 'No difference',
    uncounted: 'No cash was counted',
  },
  {
    gross: '销售额',
    refunds: '退款额',
    fees: '手续费',
    net: '净销售额',
    unknown: '未知',
    pointsSpent: '顾客使用积分',
    hour: '每小时销售额',
    day: '每日销售额',
    month: '每月销售额',
    tender: '按支付方式',
    channel: '按渠道',
    other: '其他',
    count: '笔数',
    sales: '销售额',
    discounts: '优惠金额',
    cardsSold: '售出礼品卡',
    cardsSpent: '礼品卡消费',
    cardsOwed: '礼品卡当前待兑付',
    counting: '礼品卡在售出时计入销售额，消费时不再重复计入。',
    closes: '收银台日结',
    drawer: (expected, counted) => `应有现金 ${expected} · 实点 ${counted}`,
    short: (amount) => `短款 ${amount}`,
    over: (amount) => `长款 ${amount}`,
    exact: '账实相符',
    uncounted: '未清点现金',
  },
);

const CLOSES_SHOWN = 5;

export function Gaps({ report }: { report: Report }) {
  return (
    <>
      {report.gaps.map((gap) => (
        <Notice key={gap} tone="warning">
          {gapTexts[gap]}
        </Notice>
      ))}
    </>
  );
}

function Shares({ title, shares, unit }: { title: string; shares: Api['SalesShare'][]; unit: Unit }) {
  if (shares.length === 0) return null;
  const nameOf = ({ tender, channel }: Api['SalesShare']): string =>
    tender ? tenderNames[tender] : channel ? channelNames[channel] : t.other;
  return (
    <div class="scroll" tabIndex={0}>
      <table class="table desk-shares">
        <thead>
          <tr>
            <th scope="col">{title}</th>
            {[t.count, t.sales, t.refunds].map((heading) => (
              <th key={heading} scope="col" class="number">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shares.map((share) => (
            <tr key={nameOf(share)}>
              <th scope="row">{nameOf(share)}</th>
              <td class="number">{count(share.count)}</td>
              <td class="number">{money(share.gross, unit)}</td>
              <td class="number">{money(share.refunds, unit)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface TotalsProps {
  report: Report;
  totals: Api['SalesTotals'];
}

function CurrencyTotals({ report: { step, time_zone }, totals }: TotalsProps) {
  const unit = unitOfTotals(totals);
  const text = (amount: string | undefined): string => (amount === undefined ? t.unknown : money(amount, unit));
  const cards = [
    [t.cardsSold, totals.cards_sold],
    [t.cardsSpent, totals.cards_spent],
    [t.cardsOwed, totals.cards_owed],
  ] as const;
  const hasCards = cards.some(([, amount]) => amount !== '0');
  const others = [
    [t.discounts, totals.discounts],
    [kindNames['paid-to-partner'], totals.paid_to_partners],
  ].filter(([, amount]) => amount !== '0');
  const facts = [...others, ...(hasCards ? cards : [])].map(([label, amount]) => [label, text(amount)]);
  return (
    <>
      <div class="desk-stats desk-stats-wide">
        {(['gross', 'refunds', 'fees', 'net'] as const).map((figure) => (
          <Stat key={figure} label={t[figure]} value={text(totals[figure])} />
        ))}
      </div>
      {totals.gross !== '0' && (
        <BarChart
          title={t[step]}
          labels={totals.by_time.map(({ from = 0 }) => timeIn(time_zone, from, step))}
          series={[{ name: t.gross, values: totals.by_time.map(({ gross }) => Number(gross)) }]}
          format={(units) => money(Math.round(units), unit, { trim: true })}
        />
      )}
      {totals.by_tender.length > 0 && (
        <div class="desk-columns">
          <Shares title={t.tender} shares={totals.by_tender} unit={unit} />
          <Shares title={t.channel} shares={totals.by_channel} unit={unit} />
        </div>
      )}
      {facts.length > 0 && <Facts items={facts} />}
      {hasCards && <p class="muted small">{t.counting}</p>}
    </>
  );
}

/** The heading names the points, so the figures are bare numbers. A period with only conversions has no `totals`. */
function PointTotals({ report, asset, decimals }: { report: Report; asset: string; decimals: number }) {
  const totals = report.totals.find((each) => each.asset === asset);
  const own = report.points.find((each) => each.asset === asset);
  const { points_awarded = '0', gross = '0', refunds = '0', fees = '0' } = totals ?? {};
  const text = (amount: string): string => numberText(amount, decimals);
  return (
    <>
      <div class="desk-stats desk-stats-wide">
        <Stat label={kindNames['points-awarded']} value={text(points_awarded)} />
        <Stat label={t.pointsSpent} value={text(gross)} />
        {refunds !== '0' && <Stat label={t.refunds} value={text(refunds)} />}
        {fees !== '0' && <Stat label={t.fees} value={text(fees)} />}
        {own && <HeldPoints report={report} points={own} />}
      </div>
      {own && <Conversions points={own} />}
    </>
  );
}

export function Totals({ report }: { report: Report }) {
  const hasTotals = (asset: string): boolean => report.totals.some((each) => each.asset === asset);
  const onlyConverted = report.points.filter((each) => hasConversions(each) && !hasTotals(each.asset));
  return (
    <>
      {[...report.totals, ...onlyConverted].map((each) => (
        <section key={each.asset} class="card stack">
          <h2>
            <Text>{unitName(each)}</Text>
          </h2>
          {'is_currency' in each && each.is_currency ? (
            <CurrencyTotals report={report} totals={each} />
          ) : (
            <PointTotals report={report} asset={each.asset} decimals={each.decimals} />
          )}
        </section>
      ))}
    </>
  );
}

function Difference({ drawer }: { drawer: Api['DrawerCount'] }) {
  const difference = BigInt(drawer.difference);
  if (difference === 0n) return <Badge tone="success">{t.exact}</Badge>;
  if (difference > 0n) return <Badge tone="warning">{t.over(money(difference, drawer))}</Badge>;
  return <Badge tone="danger">{t.short(money(-difference, drawer))}</Badge>;
}

export function Closes({ report }: { report: Report }) {
  const [limit, setLimit] = useState(CLOSES_SHOWN);
  if (report.closes.length === 0) return null;
  const rowsOf = ({ till, from, until, drawers }: Api['TillClose']) =>
    (drawers.length > 0 ? drawers : [undefined]).map((drawer) => (
      <Row
        key={[from, until, drawer?.asset].join()}
        title={<Text>{tillName(report, till)}</Text>}
        detail={
          <>
            {timeIn(report.time_zone, until)}
            <br />
            {drawer ? t.drawer(money(drawer.expected, drawer), money(drawer.counted, drawer)) : t.uncounted}
          </>
        }
        value={drawer && <Difference drawer={drawer} />}
      />
    ));
  return (
    <section class="card stack">
      <h2>{t.closes}</h2>
      <ul class="list">{report.closes.slice(0, limit).flatMap(rowsOf)}</ul>
      {report.closes.length > limit && (
        <Button kind="quiet" onClick={() => setLimit(limit * 4)}>
          {common.more}
        </Button>
      )}
    </section>
  );
}
