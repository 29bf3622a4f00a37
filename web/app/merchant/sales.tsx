// The shop's balance, and a period's redemptions and payments with their export and refunds.
import { useState } from 'preact/hooks';
import { loadBalances } from '../cashier/currencies.ts';
import { totalsText } from '../cashier/takings.ts';
import { dateTime, money, shortAccount } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { shopNames } from '../shared/shops.ts';
import { Button, Empty, Field, Loaded, Row, Segmented, Stat, Text } from '../shared/ui/index.ts';
import { Balance } from './balance.tsx';
import type { Desk } from './desk.ts';
import { exportSales } from './export.ts';
import { RefundSheet } from './refund.tsx';
import { type Line, type LineKind, loadLines, type Refundable } from './sale-lines.ts';

const kindNames = defineMessages<Record<LineKind, string>>(
  {
    own: 'Own vouchers',
    atPartner: 'Paid to partners',
    forPartner: 'Paid by partners',
    returned: 'Redeemed, then returned',
    payment: 'Payment for a sale',
    received: 'Payment received',
    deposit: 'Top-up by the bank',
    refunded: 'Refund',
    paid: 'Payment made',
  },
  {
    own: '本店核销自家券',
    atPartner: '补贴给合作门店',
    forPartner: '收到合作方补贴',
    returned: '核销后退券',
    payment: '订单收款',
    received: '转账收款',
    deposit: '银行充值',
    refunded: '退款',
    paid: '付款',
  },
);

const t = defineMessages(
  {
    period: 'Period',
    days: (days: number) => (days === 1 ? 'Today' : days === 365 ? 'Year' : `${days} days`),
    credit: 'Money in',
    debit: 'Money out',
    search: 'Find a sale number, account or message',
    export: 'Export CSV',
    none: 'No sales or payments in this period',
    refund: 'Refund',
  },
  {
    period: '时间范围',
    days: (days) => (days === 1 ? '今日' : days === 365 ? '近一年' : `近 ${days} 天`),
    credit: '收入',
    debit: '支出',
    search: '搜索单号、账号或附言',
    export: '导出 CSV',
    none: '这段时间没有交易',
    refund: '退款',
  },
);

const PAGE_SIZE = 50;
const VOUCHER_KINDS = ['own', 'atPartner', 'forPartner'] as const;
const SIGNS = { credit: '+', debit: '−' } as const;

function Totals({ lines, unit }: { lines: Line[]; unit: Line['unit'] | undefined }) {
  const total = (isCounted: (line: Line) => boolean): string =>
    totalsText(lines.filter(isCounted), ({ amount }) => amount, unit);
  const kinds = VOUCHER_KINDS.filter((kind) => lines.some((line) => line.kind === kind));
  return (
    <div class="card desk-stats desk-stats-wide">
      {(['credit', 'debit'] as const).map((direction) => (
        <Stat key={direction} label={t[direction]} value={total((line) => line.direction === direction)} />
      ))}
      {kinds.map((kind) => (
        <Stat key={kind} label={kindNames[kind]} value={total((line) => line.kind === kind)} />
      ))}
    </div>
  );
}

const partyOf = ({ kind, shop, customer = '' }: Line): string => (kind === 'atPartner' ? shop : customer);

type OnRefund = ((refundable: Refundable) => void) | undefined;

function LineRow({ line, shopName, onRefund }: { line: Line; shopName: string | undefined; onRefund: OnRefund }) {
  const { kind, name, direction, customer, refundable } = line;
  const amount = (direction ? SIGNS[direction] : '') + money(line.amount, line.unit);
  const known = [name ? kindNames[kind] : customer && shortAccount(customer), dateTime(line.time)].filter(Boolean);
  const typed = [shopName, line.sale, line.message].filter(Boolean);
  return (
    <Row
      title={<Text>{name ?? kindNames[kind]}</Text>}
      detail={
        <>
          {known.join(' · ')}
          {typed.map((text, index) => (
            <span key={index}>
              {' · '}
              <Text>{text}</Text>
            </span>
          ))}
        </>
      }
      value={kind === 'returned' ? <s>{amount}</s> : amount}
    >
      {onRefund && refundable && (
        <Button kind="secondary" small onClick={() => onRefund(refundable)}>
          {t.refund}
        </Button>
      )}
    </Row>
  );
}

function LineList({ lines, onRefund }: { lines: Line[]; onRefund: OnRefund }) {
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const wanted = search.trim().toUpperCase();
  const found = lines.filter(({ sale = '', customer = '', message = '' }) =>
    [sale, customer, message].some((text) => text.toUpperCase().includes(wanted)),
  );
  const shown = found.slice(0, limit);
  const parties = [...new Set(shown.map(partyOf))].filter(Boolean);
  const names = useLoad(() => shopNames(parties), [parties.join()]).data;
  const save = (): void => exportSales(found.map((line) => ({ ...line, event: kindNames[line.kind] })));
  return (
    <section class="card stack">
      <Field label={t.search} value={search} onValue={setSearch} />
      <ul class="list desk-list">
        {shown.map((line) => (
          <LineRow key={line.key} line={line} shopName={names?.get(partyOf(line))} onRefund={onRefund} />
        ))}
      </ul>
      {found.length > limit && (
        <Button kind="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {common.more}
        </Button>
      )}
      <Button kind="secondary" icon="download" onClick={save}>
        {t.export}
      </Button>
    </section>
  );
}

export function Sales({ shop, portfolio, refresh }: Desk) {
  const [days, setDays] = useState(7);
  const [refundable, setRefundable] = useState<Refundable>();
  const loaded = useLoad(() => Promise.all([loadLines(shop, portfolio, days), loadBalances(shop)]), [days], {
    every: days <= 7 ? 10_000 : 60_000,
  });
  const closeRefund = (): void => {
    setRefundable(undefined);
    loaded.reload();
    void refresh();
  };
  return (
    <div class="stack">
      <Balance currencies={portfolio.currencies} balances={loaded.data?.[1] ?? portfolio.balances} />
      <Segmented
        label={t.period}
        items={[1, 7, 30, 365].map((each) => ({ id: String(each), label: t.days(each) }))}
        current={String(days)}
        onSelect={(id) => setDays(Number(id))}
      />
      <Loaded of={loaded}>
        {([lines]) =>
          lines.length === 0 ? (
            <Empty icon="list" title={t.none} />
          ) : (
            <>
              <Totals lines={lines} unit={portfolio.currencies[0]} />
              <LineList lines={lines} onRefund={shop.isOwner ? setRefundable : undefined} />
            </>
          )
        }
      </Loaded>
      {refundable && <RefundSheet shop={shop} refundable={refundable} onClose={closeRefund} />}
    </div>
  );
}
