// A period's gross sales, refunds, fees and net sales, and their chart.
import { startOfDay, sum, totalsText } from '../cashier/takings.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages, locale } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { BarChart } from '../shared/ui/charts.tsx';
import { Stat } from '../shared/ui/index.ts';
import type { Line } from './sale-lines.ts';

const t = defineMessages(
  {
    gross: 'Gross sales',
    refunds: 'Refunds',
    fees: 'Fees',
    net: 'Net sales',
    unknown: 'Unknown',
    hour: 'Gross sales by hour',
    day: 'Gross sales by day',
    month: 'Gross sales by month',
  },
  {
    gross: '销售额',
    refunds: '退款额',
    fees: '手续费',
    net: '净销售额',
    unknown: '未知',
    hour: '每小时销售额',
    day: '每日销售额',
    month: '每月销售额',
  },
);

const HOUR = 3_600_000;
const LABELS = {
  hour: { timeStyle: 'short' },
  day: { month: 'short', day: 'numeric' },
  month: { year: 'numeric', month: 'short' },
} as const;

/** When each bar of a period begins. */
function barStarts(step: keyof typeof LABELS, days: number): number[] {
  const each = (length: number, start: (index: number) => number): number[] =>
    Array.from({ length }, (_, index) => start(index));
  if (step === 'hour') return each((startOfDay(-1) - startOfDay()) / HOUR, (hour) => startOfDay() + hour * HOUR);
  if (step === 'day') return each(days, (day) => startOfDay(days - 1 - day));
  const first = new Date(startOfDay(days - 1));
  const months = each(13, (month) => new Date(first.getFullYear(), first.getMonth() + month).getTime());
  return months.filter((start) => start <= ledgerNow());
}

function SalesChart({ sales, unit, days }: { sales: Line[]; unit: Unit; days: number }) {
  const step = days === 1 ? 'hour' : days <= 31 ? 'day' : 'month';
  const [starts, label] = [barStarts(step, days), new Intl.DateTimeFormat(locale(), LABELS[step])];
  const values = starts.map((start, index) => {
    const end = starts[index + 1] ?? Infinity;
    const own = sales.filter((line) => line.unit.asset === unit.asset && start <= line.time && line.time < end);
    return Number(sum(own.map(({ amount }) => amount)));
  });
  return (
    <BarChart
      title={t[step]}
      labels={starts.map((start) => label.format(start))}
      series={[{ name: t.gross, values }]}
      format={(units) => money(Math.round(units), unit, { trim: true })}
    />
  );
}

interface Props {
  lines: Line[];
  currencies: Unit[];
  days: number;
  areFeesKnown: boolean;
}

export function SalesSummary({ lines, currencies, days, areFeesKnown }: Props) {
  const sales = lines.filter(({ gross = 0n }) => gross > 0n);
  const total = (amountOf: (line: Line) => bigint): string =>
    totalsText(lines.filter(amountOf), (line) => String(amountOf(line)), sales[0]?.unit ?? currencies[0]);
  return (
    <section class="card stack">
      <div class="desk-stats desk-stats-wide">
        <Stat label={t.gross} value={total(({ gross = 0n }) => (gross > 0n ? gross : 0n))} />
        <Stat label={t.refunds} value={total(({ gross = 0n }) => (gross < 0n ? -gross : 0n))} />
        <Stat label={t.fees} value={areFeesKnown ? total(({ fee = 0n }) => fee) : t.unknown} />
        <Stat label={t.net} value={areFeesKnown ? total(({ gross = 0n, fee = 0n }) => gross - fee) : t.unknown} />
      </div>
      {currencies
        .filter(({ asset }) => sales.some(({ unit }) => unit.asset === asset))
        .map((unit) => (
          <SalesChart key={unit.asset} sales={sales} unit={unit} days={days} />
        ))}
    </section>
  );
}
