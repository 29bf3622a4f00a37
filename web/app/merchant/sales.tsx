// The shop's balance, and the node's report of its books for a period.
import { useState } from 'preact/hooks';
import { loadBalances } from '../cashier/currencies.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Empty, Loaded, Notice } from '../shared/ui/index.ts';
import { Balance } from './balance.tsx';
import { loadBooks, readerOf } from './books.ts';
import type { Desk } from './desk.ts';
import { FeeNotices } from './fee-bills.tsx';
import { loadFees } from './fee-reads.ts';
import { daysIn, explainRefusal, type Period, PeriodPicker } from './period-picker.tsx';
import { type Preset, rememberZone, shopZone, timeIn } from './periods.ts';
import type { RefundSubject } from './refund-reads.ts';
import { RefundSheet } from './refund.tsx';
import type { Report } from './report-words.ts';
import { SalesList } from './sales-list.tsx';
import { Closes, Gaps, Totals } from './sales-summary.tsx';

const t = defineMessages(
  {
    none: 'No sales or payments in this period',
    voids: 'In a period with so many sales, gross sales and refunds both include voided sales.',
    days: (first: string, last: string) => `${first} to ${last}`,
  },
  {
    none: '这段时间没有交易',
    voids: '这段时间交易较多，销售额和退款额均包含已作废的订单。',
    days: (first, last) => `${first} 至 ${last}`,
  },
);

/** A report reads its whole period, so the longer and the past ones are not read again. */
const REFRESH: Partial<Record<Preset, number>> = { today: 10_000, week: 10_000, month: 60_000 };

function daysText({ from, until, time_zone }: Report): string {
  const [first, last] = [timeIn(time_zone, from, 'date'), timeIn(time_zone, Number(until) - 1, 'date')];
  return first === last ? first : t.days(first, last);
}

export function Sales({ shop, portfolio, refresh }: Desk) {
  const [period, setPeriod] = useState<Period>('week');
  const [zone, setZone] = useState(() => shopZone(shop.account));
  const [subject, setSubject] = useState<RefundSubject>();
  const read = (lines: number): Promise<Report> =>
    readerOf(shop, daysIn(period, zone), zone)(lines).catch(explainRefusal);
  const every = typeof period === 'string' ? REFRESH[period] : undefined;
  const loaded = useLoad(() => Promise.all([loadBooks(shop, read), loadBalances(shop)]), [period, zone], { every });
  const fees = useLoad(() => loadFees(shop, Math.round(ledgerNow())), [period], { every: 60_000 }).data;
  const changeZone = (chosen: string): void => {
    rememberZone(shop.account, chosen);
    setZone(chosen);
  };
  const closeRefund = (): void => {
    setSubject(undefined);
    loaded.reload();
    void refresh();
  };
  return (
    <div class="stack">
      <Balance currencies={portfolio.currencies} balances={(every && loaded.data?.[1]) || portfolio.balances} />
      <PeriodPicker period={period} zone={zone} onPeriod={setPeriod} onZone={changeZone} />
      {fees && <FeeNotices fees={fees} />}
      <Loaded of={loaded}>
        {([report]) => (
          <>
            <h2>{daysText(report)}</h2>
            <Gaps report={report} />
            {report.hasVoids && <Notice>{t.voids}</Notice>}
            {report.line_count === 0 && <Empty icon="list" title={t.none} />}
            <Totals report={report} />
            <Closes report={report} />
            {report.line_count > 0 && <SalesList shop={shop} report={report} read={read} onRefund={setSubject} />}
          </>
        )}
      </Loaded>
      {subject && <RefundSheet shop={shop} subject={subject} onClose={closeRefund} />}
    </div>
  );
}
