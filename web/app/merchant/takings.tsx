// Today's takings, with which the desk opens.
import type { Api } from '@syndic/sdk';
import { money } from '../shared/format.ts';
import type { Load } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Facts, Stat } from '../shared/ui/index.ts';
import type { Books } from './books.ts';
import type { Desk } from './desk.ts';
import { tenderNames, unitOfTotals } from './report-words.ts';
import { Gaps } from './sales-summary.tsx';

const t = defineMessages(
  {
    title: 'Today’s takings',
    none: 'No sales yet today',
    less: (gross: string, refunds: string) => `Sales of ${gross}, less refunds of ${refunds}`,
    other: 'Other',
    sales: 'See all sales',
  },
  {
    title: '今日实收',
    none: '今天还没有交易',
    less: (gross, refunds) => `销售额 ${gross}，减去退款 ${refunds}`,
    other: '其他',
    sales: '查看交易明细',
  },
);

function CurrencyTakings({ totals }: { totals: Api['SalesTotals'] }) {
  const unit = unitOfTotals(totals);
  const taken = ({ gross, refunds }: { gross: string; refunds: string }): string =>
    money(BigInt(gross) - BigInt(refunds), unit);
  return (
    <div>
      <Stat
        label={t.title}
        value={taken(totals)}
        detail={totals.refunds !== '0' && t.less(money(totals.gross, unit), money(totals.refunds, unit))}
      />
      <Facts items={totals.by_tender.map((each) => [each.tender ? tenderNames[each.tender] : t.other, taken(each)])} />
    </div>
  );
}

export function Takings({ portfolio, go, books }: Desk & { books: Load<Books> }) {
  const { data, error, reload } = books;
  const taken = data?.totals.filter(({ is_currency, by_tender }) => is_currency && by_tender.length > 0) ?? [];
  const [currency] = portfolio.currencies;
  return (
    <section class="card stack desk-takings" aria-label={t.title}>
      {taken.map((totals) => (
        <CurrencyTakings key={totals.asset} totals={totals} />
      ))}
      {taken.length === 0 && (
        <Stat label={t.title} value={data && currency ? money(0n, currency) : '…'} detail={data && t.none} />
      )}
      <ErrorNotice error={error} onRetry={reload} />
      {data && <Gaps report={{ ...data, gaps: data.gaps.filter((gap) => gap !== 'fees') }} />}
      <div class="row">
        <Button kind="secondary" small icon="list" onClick={() => go('sales')}>
          {t.sales}
        </Button>
      </div>
    </section>
  );
}
