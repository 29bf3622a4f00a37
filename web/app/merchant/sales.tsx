// The shop's balance, and a period's redemptions and payments with their export and refunds.
import { useState } from 'preact/hooks';
import { loadBalances } from '../cashier/currencies.ts';
import { totalsText } from '../cashier/takings.ts';
import { dateTime, money, shortAccount } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages, language } from '../shared/i18n.ts';
import { internalName } from '../shared/internal-accounts.ts';
import { shopNames } from '../shared/shops.ts';
import {
  Button,
  Empty,
  ErrorNotice,
  Field,
  Loaded,
  Loading,
  Notice,
  Row,
  Segmented,
  Stat,
  Text,
} from '../shared/ui/index.ts';
import { Balance } from './balance.tsx';
import type { Desk } from './desk.ts';
import { exportSales } from './export.ts';
import { FeeNotices } from './fee-bills.tsx';
import { RefundSheet } from './refund.tsx';
import { type Line, type LineKind, loadLines, type Refundable, withCounterLines } from './sale-lines.ts';
import { SalesSummary } from './sales-summary.tsx';
import type { Shop } from './session.ts';
import { tillNames, useCounterLines } from './till-lines.ts';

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
    takenBack: 'Direct debit taken back',
    feeDebit: 'Fees collected by the bank',
    feeCredit: 'Fees credited by the bank',
    cash: 'Paid in cash',
    cashRefund: 'Cash refund',
    terminal: 'Paid by card terminal',
    terminalRefund: 'Card terminal refund',
    card: 'Gift card sales',
    cardCancelled: 'Gift cards cancelled',
    cardSpent: 'Paid by gift card',
    cardRefund: 'Refunds to gift cards',
    deskRefund: 'Cash for a cancelled gift card',
    unrecorded: 'Gift cards without a till record',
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
    takenBack: '代扣被撤回',
    feeDebit: '银行扣收手续费',
    feeCredit: '银行退还手续费',
    cash: '现金收款',
    cashRefund: '现金退款',
    terminal: '刷卡收款',
    terminalRefund: '刷卡退款',
    card: '售出礼品卡',
    cardCancelled: '作废礼品卡',
    cardSpent: '礼品卡支付',
    cardRefund: '退回礼品卡',
    deskRefund: '退卡退现金',
    unrecorded: '缺少收银记录的礼品卡',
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
    fee: (fee: string, net: string) => `Fee ${fee} · Net ${net}`,
    feeCredit: (fee: string) => `Fee credit ${fee}`,
    counting:
      'Money in and out are those of your account. A gift card counts towards sales when it is sold, not when it is spent.',
    unrecorded:
      'A card has no till record while its sale is open or has not reached the bank. Gross sales lack the cash for it.',
    partial:
      'Some cash, card terminal and gift card sales may be missing: this service cannot read all the tills’ records.',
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
    fee: (fee, net) => `手续费 ${fee} · 净额 ${net}`,
    feeCredit: (fee) => `退还手续费 ${fee}`,
    counting: '收入和支出指店铺账户的资金变动。礼品卡在售出时计入销售额，消费时不再重复计入。',
    unrecorded: '订单未结或尚未上传到银行时，礼品卡缺少收银记录，其现金收款未计入销售额。',
    partial: '该服务无法读取全部收银记录，部分现金、刷卡和礼品卡销售可能未计入。',
  },
);

const PAGE_SIZE = 50;
const TOTALLED = [
  'cash',
  'terminal',
  'card',
  'unrecorded',
  'cardSpent',
  'cardRefund',
  'own',
  'atPartner',
  'forPartner',
] as const;
const SIGNS = { credit: '+', debit: '−' } as const;

function Totals({ lines, unit }: { lines: Line[]; unit: Line['unit'] | undefined }) {
  const total = (isCounted: (line: Line) => boolean): string =>
    totalsText(lines.filter(isCounted), ({ amount }) => amount, unit);
  const kinds = TOTALLED.filter((kind) => lines.some((line) => line.kind === kind));
  return (
    <section class="card stack">
      <div class="desk-stats desk-stats-wide">
        {(['credit', 'debit'] as const).map((direction) => (
          <Stat key={direction} label={t[direction]} value={total((line) => line.direction === direction)} />
        ))}
        {kinds.map((kind) => (
          <Stat key={kind} label={kindNames[kind]} value={total((line) => line.kind === kind)} />
        ))}
      </div>
      <p class="muted small">{t.counting}</p>
      {kinds.includes('unrecorded') && <p class="muted small">{t.unrecorded}</p>}
    </section>
  );
}

const partyOf = ({ kind, shop, customer = '' }: Line): string => (kind === 'atPartner' ? shop : customer);

type OnRefund = ((refundable: Refundable) => void) | undefined;

interface RowProps {
  line: Line;
  shopName: string | undefined;
  till: string | undefined;
  onRefund: OnRefund;
}

function LineRow({ line, shopName, till, onRefund }: RowProps) {
  const { kind, name, customer, refundable, unit, gross = 0n, fee = 0n } = line;
  const direction = gross === 0n ? line.direction : gross > 0n ? 'credit' : 'debit';
  const amount = (direction ? SIGNS[direction] : '') + money(line.amount, unit);
  const party = customer && (internalName(customer) ?? shortAccount(customer));
  const known = [name ? kindNames[kind] : party, dateTime(line.time)].filter(Boolean);
  const typed = [shopName, till, line.sale, line.message].filter(Boolean);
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
          {fee !== 0n && <br />}
          {fee > 0n && t.fee(money(fee, unit), money(gross - fee, unit))}
          {fee < 0n && t.feeCredit(money(-fee, unit))}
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

function LineList({ shop, lines, onRefund }: { shop: Shop; lines: Line[]; onRefund: OnRefund }) {
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PAGE_SIZE);
  const wanted = search.trim().toUpperCase();
  const found = lines.filter(({ sale = '', customer = '', message = '' }) =>
    [sale, customer, message].some((text) => text.toUpperCase().includes(wanted)),
  );
  const shown = found.slice(0, limit);
  const parties = [...new Set(shown.map(partyOf))].filter(Boolean);
  const names = useLoad(() => shopNames(parties), [parties.join()]).data;
  const tills = useLoad(() => tillNames(shop, shown), [shown.map(({ key }) => key).join(), language()]).data;
  const save = useAction(async () => {
    const all = await tillNames(shop, found);
    exportSales(found.map((line) => ({ ...line, event: kindNames[line.kind], till: all.get(line.key) })));
  });
  return (
    <section class="card stack">
      <Field label={t.search} value={search} onValue={setSearch} />
      <ul class="list desk-list">
        {shown.map((line) => (
          <LineRow
            key={line.key}
            line={line}
            shopName={names?.get(partyOf(line))}
            till={tills?.get(line.key)}
            onRefund={onRefund}
          />
        ))}
      </ul>
      {found.length > limit && (
        <Button kind="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {common.more}
        </Button>
      )}
      <ErrorNotice error={save.error} />
      <Button kind="secondary" icon="download" busy={save.busy} onClick={() => save.run()}>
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
  const counter = useCounterLines(shop, portfolio.currencies, days);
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
        {([{ lines: booked, fees }]) => {
          if (counter.loading) return <Loading />;
          const lines = withCounterLines(booked, counter.lines);
          return (
            <>
              <FeeNotices fees={fees} />
              {!counter.isComplete && <Notice tone="warning">{t.partial}</Notice>}
              {lines.length === 0 ? (
                <Empty icon="list" title={t.none} />
              ) : (
                <>
                  <SalesSummary lines={lines} currencies={portfolio.currencies} days={days} areFeesKnown={!!fees} />
                  <Totals lines={lines} unit={portfolio.currencies[0]} />
                  <LineList shop={shop} lines={lines} onRefund={shop.isSigner ? setRefundable : undefined} />
                </>
              )}
            </>
          );
        }}
      </Loaded>
      {refundable && <RefundSheet shop={shop} refundable={refundable} onClose={closeRefund} />}
    </div>
  );
}
