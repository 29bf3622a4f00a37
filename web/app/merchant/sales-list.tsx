// A report's lines, with their search, export and refunds.
import { useState } from 'preact/hooks';
import { count, money, shortAccount } from '../shared/format.ts';
import { useAction, useLatest, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { internalName } from '../shared/internal-accounts.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, ErrorNotice, Field, Loading, Row, Text } from '../shared/ui/index.ts';
import { exportSales } from './export.ts';
import { timeIn } from './periods.ts';
import { canRefund, loadRefundSubject, type RefundSubject } from './refund-reads.ts';
import { eventText, type Line, type Report, tillName, unitIn } from './report-words.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    title: 'Sales and payments',
    search: 'Find a sale number, account or message',
    export: 'Export CSV',
    exportFound: 'Export the matching lines',
    noMatch: 'No line matches.',
    newest: (read: string, all: string) =>
      `Only the newest ${read} of ${all} lines are listed and searched. Choose a shorter period, or export them all.`,
    refund: 'Refund',
    fee: (fee: string, net: string) => `Fee ${fee} · Net ${net}`,
    feeCredit: (fee: string) => `Fee credit ${fee}`,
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
    refund: '退款',
    fee: (fee, net) => `手续费 ${fee} · 净额 ${net}`,
    feeCredit: (fee) => `退还手续费 ${fee}`,
    unrecorded: '订单未结或尚未上传到银行时，礼品卡缺少收银记录，其现金收款未计入销售额。',
  },
);

/** The lines that each refresh reads. */
export const PAGE_SIZE = 50;
/** The lines that are read for a search, or for a second page. */
const LISTED_MAX = 2000;
const ALL_LINES = 2 ** 32 - 1;

const SIGNS: Partial<Record<Line['kind'], string>> = {
  sale: '+',
  'refund-returned': '+',
  'returned-by-partner': '+',
  'fees-credited': '+',
  deposit: '+',
  received: '+',
  refund: '−',
  'paid-to-partner': '−',
  'points-awarded': '−',
  'fees-paid': '−',
  paid: '−',
};

const partyOf = ({ partner, customer = '' }: Line): string => partner ?? customer;

interface RowProps {
  shop: Shop;
  report: Report;
  line: Line;
  shopName: string | undefined;
  onRefund: (subject: RefundSubject) => void;
}

function LineRow({ shop, report, line, shopName, onRefund }: RowProps) {
  const { kind, name, customer, till, net = '0' } = line;
  const [unit, fee] = [unitIn(report, line.asset), BigInt(line.fee ?? 0)];
  const open = useAction(async () => onRefund(await loadRefundSubject(shop, line, unit, report.time_zone)));
  const party = customer && (internalName(customer) ?? shortAccount(customer));
  const known = [name ? eventText(line) : party, timeIn(report.time_zone, line.time)].filter(Boolean);
  const typed = [shopName, till && tillName(report, till), line.sale, line.text].filter(Boolean);
  return (
    <Row
      title={<Text>{name ?? eventText(line)}</Text>}
      detail={
        <>
          {known.join(' · ')}
          {typed.map((text, index) => (
            <span key={index}>
              {' · '}
              <Text>{text}</Text>
            </span>
          ))}
          {fee !== 0n && <br />}
          {fee > 0n && t.fee(money(fee, unit), money(net, unit))}
          {fee < 0n && t.feeCredit(money(-fee, unit))}
        </>
      }
      value={kind === 'void' ? undefined : (SIGNS[kind] ?? '') + money(line.amount, unit)}
    >
      <ErrorNotice error={open.error} />
      {shop.isSigner && canRefund(line) && (
        <Button kind="secondary" small busy={open.busy} onClick={() => open.run()}>
          {t.refund}
        </Button>
      )}
    </Row>
  );
}

interface Props extends Pick<RowProps, 'shop' | 'report' | 'onRefund'> {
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
  const found = report.lines.filter(matches);
  const shown = found.slice(0, limit);
  const isCut = report.line_count > report.lines.length;
  const hasMore = found.length > limit || (isCut && !needsMore);
  const parties = [...new Set(shown.map(partyOf))].filter(Boolean);
  const names = useLatest(useLoad(() => shopNames(parties), [parties.join()]).data);
  const save = useAction(async () => {
    const all = await read(ALL_LINES);
    exportSales(shop.account, { ...all, lines: all.lines.filter(matches) });
  });
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      {shown.some(({ kind }) => kind === 'card-unrecorded') && <p class="muted small">{t.unrecorded}</p>}
      <Field label={t.search} value={search} onValue={setSearch} />
      <ul class="list desk-list">
        {shown.map((line) => (
          <LineRow
            key={`${line.id}:${line.kind}`}
            shop={shop}
            report={report}
            line={line}
            shopName={names?.get(partyOf(line))}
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
