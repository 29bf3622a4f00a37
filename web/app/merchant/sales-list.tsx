// A report's sales and payments, with their search and export.
import { useState } from 'preact/hooks';
import { count } from '../shared/format.ts';
import { useAction, useLatest, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, ErrorNotice, Field, Loading } from '../shared/ui/index.ts';
import { exportSales } from './export.ts';
import type { Line, Report } from './report-words.ts';
import { type ItemProps, partyOf, SaleItem } from './sale-item.tsx';
import { rowsOf } from './sale-rows.ts';

const t = defineMessages(
  {
    title: 'Sales and payments',
    search: 'Find a sale number, account or message',
    export: 'Export CSV',
    exportFound: 'Export the matching lines',
    noMatch: 'No line matches.',
    newest: (read: string, all: string) =>
      `Only the newest ${read} of ${all} lines are listed and searched. Choose a shorter period, or export them all.`,
    unrecorded:
      'A card has no till record while its sale is open or has not reached the bank. Gross sales lack the cash for it.',
  },
  {
    title: '逐笔明细',
    search: '搜索单号、账号或附言',
    export: '导出 CSV',
    exportFound: '导出匹配的记录',
    noMatch: '没有匹配的记录。',
    newest: (read, all) => `共 ${all} 条记录，仅列出和搜索最新的 ${read} 条。请缩短时间范围，或导出全部记录。`,
    unrecorded: '订单未结或尚未上传到银行时，礼品卡缺少收银记录，其现金收款未计入销售额。',
  },
);

const PAGE_SIZE = 50;
/** The lines that are read for a search, or for a second page. */
const LISTED_MAX = 2000;
const ALL_LINES = 2 ** 32 - 1;

interface Props extends Pick<ItemProps, 'shop' | 'report' | 'onRefund'> {
  /** Reads the same report with so many lines. */
  read: (lines: number) => Promise<Report>;
}

export function SalesList({ shop, report: first, read, onRefund }: Props) {
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const wanted = search.trim().toUpperCase();
  const matches = ({ sale = '', customer = '', partner = '', text = '' }: Line): boolean =>
    [sale, customer, partner, text].some((each) => each.toUpperCase().includes(wanted));
  const needsMore = (wanted !== '' || limit > PAGE_SIZE) && first.line_count > first.lines.length;
  const longer = useLoad(async () => (needsMore ? read(LISTED_MAX) : undefined), [needsMore, first.line_count]);
  const latest = useLatest(longer.data);
  const report = (needsMore && latest) || first;
  const isReading = needsMore && !latest && longer.loading;
  const isCut = report.line_count > report.lines.length;
  // The oldest row of a cut report can lack some of its parts.
  const found = rowsOf(report)
    .slice(0, isCut ? -1 : undefined)
    .filter((row) => row.some(matches));
  const shown = found.slice(0, limit);
  const hasMore = found.length > limit || (isCut && !needsMore);
  const parties = [...new Set(shown.flat().map(partyOf))].filter(Boolean);
  const names = useLatest(useLoad(() => shopNames(parties), [parties.join()]).data);
  const save = useAction(async () => {
    const all = await read(ALL_LINES);
    exportSales(shop.account, { ...all, lines: all.lines.filter(matches) });
  });
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      {shown.flat().some(({ kind }) => kind === 'card-unrecorded') && <p class="muted small">{t.unrecorded}</p>}
      <Field label={t.search} value={search} onValue={setSearch} />
      <ul class="list desk-list">
        {shown.map((row) => (
          <SaleItem
            key={`${row[0].id}:${row[0].kind}`}
            shop={shop}
            report={report}
            row={row}
            names={names}
            onRefund={onRefund}
          />
        ))}
      </ul>
      {isReading && <Loading />}
      {!isReading && found.length === 0 && <p class="muted">{t.noMatch}</p>}
      {hasMore && (
        <Button kind="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {common.more}
        </Button>
      )}
      {isCut && !hasMore && !isReading && (
        <p class="muted small">{t.newest(count(report.lines.length), count(report.line_count))}</p>
      )}
      <ErrorNotice error={longer.error} onRetry={longer.reload} />
      <ErrorNotice error={save.error} />
      <Button kind="secondary" icon="download" busy={save.busy} onClick={() => save.run()}>
        {wanted ? t.exportFound : t.export}
      </Button>
    </section>
  );
}
