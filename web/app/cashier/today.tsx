// Today's takings of all of the shop's tills, the way to close the day, and the earlier reports.
import { useState } from 'preact/hooks';
import { date, dateTime, money, time, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Badge, Button, Empty, Loaded, Notice, Row, Stat, Text } from '../shared/ui/index.ts';
import { CloseDaySheet, DayReportSheet } from './close-day.tsx';
import { kindNames, labelOf, signedMoney } from './day-report.ts';
import { type DaySale, isUndone, salesOf } from './day-sales.ts';
import { type Close, type Entry, type Item, type Kind, loadToday } from './day.ts';
import { formerText, FormerTillsSheet } from './former-tills.tsx';
import { loadCloses } from './journal.ts';
import type { Tender } from './sale.ts';
import { loadUnits, type Till } from './session.ts';
import { totalsText } from './takings.ts';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    scope: (day: string) => `${day}: all tills of this shop. Cash and card terminal are this till’s only.`,
    vouchers: (count: number) => (count === 1 ? '1 voucher' : `${count} vouchers`),
    payments: (count: number) => (count === 1 ? '1 payment' : `${count} payments`),
    refunded: 'Refunds, including points and gift cards',
    billed: 'Bills before discounts',
    sales: (count: number) => (count === 1 ? '1 sale' : `${count} sales`),
    voids: (count: number) => `${count} voided, not counted`,
    wasRefunded: 'Refunded',
    partlyRefunded: (amount: string) => `${amount} refunded`,
    none: 'No sales yet today',
    close: 'Close the day',
    reports: 'Day reports',
  },
  {
    scope: (day) => `${day}，本店全部收银台；现金和刷卡仅含本机。`,
    vouchers: (count) => `${count} 张`,
    payments: (count) => `${count} 笔`,
    refunded: '退款（含积分和礼品卡）',
    billed: '优惠前账单总额',
    sales: (count) => `${count} 单`,
    voids: (count) => `另有 ${count} 单已作废，未计入`,
    wasRefunded: '已退款',
    partlyRefunded: (amount) => `已退款 ${amount}`,
    none: '今天还没有交易',
    close: '日结',
    reports: '历史日结单',
  },
);

const PAGE_SIZE = 50;
const REPORTS_AT_FIRST = 3;

const REFUNDS: (Kind | Item)[] = [
  'walletRefund',
  'partnerRefund',
  'cashRefund',
  'terminalRefund',
  'cardRefund',
  'deskRefund',
  'pointsRefund',
];

function Totals({ sales, unit }: { sales: DaySale[]; unit: Unit | undefined }) {
  const counted = sales.filter((sale) => !isUndone(sale));
  const sold = counted.filter(({ parts }) => parts.length > 0);
  const entries = counted.flatMap(({ parts, returns }) => [...parts, ...returns]);
  const stat = (label: string, kinds: (Kind | Item)[], count: (count: number) => string) => {
    const chosen = entries.filter(({ kind, item }) => kinds.includes(item ?? kind));
    const value = totalsText(chosen, ({ amount }) => amount, unit);
    return chosen.length > 0 && <Stat label={label} value={value} detail={count(chosen.length)} />;
  };
  const voids = sales.length - counted.length;
  return (
    <div class="card till-totals">
      <div class="till-billed">
        <Stat
          label={t.billed}
          value={totalsText(sold, ({ total }) => String(total), unit)}
          detail={[t.sales(sold.length), voids > 0 && t.voids(voids)].filter(Boolean).join(' · ')}
        />
      </div>
      {stat(kindNames.wallet, ['wallet'], t.payments)}
      {stat(kindNames.cash, ['cash'], t.payments)}
      {stat(kindNames.terminal, ['terminal'], t.payments)}
      {stat(kindNames.cardSpent, ['cardSpent'], t.payments)}
      {stat(kindNames.pointsSpent, ['pointsSpent'], t.payments)}
      {stat(kindNames.partner, ['partner'], t.payments)}
      {stat(kindNames.voucher, ['voucher'], t.vouchers)}
      {stat(t.refunded, REFUNDS, t.payments)}
      {stat(kindNames.discountReturned, ['discountReturned'], t.vouchers)}
    </div>
  );
}

function partName({ kind, item, name }: Entry): string {
  if (item === 'pointsSpent') return tenderNames.points;
  return name ?? (item === undefined && kind in tenderNames ? tenderNames[kind as Tender] : labelOf({ kind, item }));
}

function statusOf({ isVoided, total, returned, unit }: DaySale): string | undefined {
  if (isVoided) return words.voided;
  if (returned < 0n) return kindNames.refundReturned;
  if (returned === 0n) return undefined;
  return returned === total || total === 0n ? t.wasRefunded : t.partlyRefunded(money(returned, unit));
}

function SaleRow({ sale, onOpen }: { sale: DaySale; onOpen: (sale: string) => void }) {
  const { at, number, parts, total, returned, unit, target } = sale;
  const status = statusOf(sale);
  // The sale of a refund can be from an earlier day.
  const value = signedMoney(parts.length > 0 ? total : -returned, unit);
  const partTexts = parts.map((each) => partName(each) + (parts.length > 1 ? ` ${money(each.amount, unit)}` : ''));
  return (
    <Row
      title={
        <>
          {time(at)} {status && <Badge>{status}</Badge>}
        </>
      }
      detail={[...partTexts, ...(number ? [number] : [])].map((text, index) => (
        <span key={index} class="till-sale-part">
          <Text>{text}</Text>
        </span>
      ))}
      value={total === 0n && returned === 0n ? undefined : isUndone(sale) ? <s>{value}</s> : value}
      onClick={() => onOpen(target)}
    />
  );
}

function Sales({ sales, onOpen }: { sales: DaySale[]; onOpen: (sale: string) => void }) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  if (sales.length === 0) return <Empty icon="list" title={t.none} />;
  return (
    <>
      <ul class="list">
        {sales.slice(0, limit).map((sale, index) => (
          <SaleRow key={sales.length - index} sale={sale} onOpen={onOpen} />
        ))}
      </ul>
      {sales.length > limit && (
        <Button kind="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>
          {common.more}
        </Button>
      )}
    </>
  );
}

function Reports({ closes, onOpen }: { closes: Close[]; onOpen: (close: Close) => void }) {
  const [isAll, setAll] = useState(false);
  if (closes.length === 0) return null;
  return (
    <section class="stack">
      <h2>{t.reports}</h2>
      <ul class="list">
        {closes.slice(0, isAll ? undefined : REPORTS_AT_FIRST).map((close) => (
          <Row key={close.until.journal} title={dateTime(close.until.journal)} onClick={() => onOpen(close)} />
        ))}
      </ul>
      {!isAll && closes.length > REPORTS_AT_FIRST && (
        <Button kind="quiet" onClick={() => setAll(true)}>
          {common.more}
        </Button>
      )}
    </section>
  );
}

export function Today({ till, onOpen }: { till: Till; onOpen: (sale: string) => void }) {
  const [sheet, setSheet] = useState<'closing' | 'former' | Close>();
  const load = async () => {
    const period = await loadToday(till);
    return { ...period, sales: salesOf(period.entries, period.voided) };
  };
  const today = useLoad(load, [till.account], { every: 15_000 });
  const units = useLoad(() => loadUnits(till), [till.account]);
  const closes = useLoad(() => loadCloses(till), [till.account, today.data === undefined]);
  const dismiss = (): void => {
    setSheet(undefined);
    closes.reload();
  };
  return (
    <div class="stack">
      <Loaded of={today}>
        {({ from, sales, isIncomplete }) => (
          <>
            <div class="stack">
              <p class="muted">{t.scope(date(from.journal))}</p>
              <Button kind="primary" icon="lock" onClick={() => setSheet('closing')}>
                {t.close}
              </Button>
            </div>
            {isIncomplete && <Notice tone="warning">{words.incomplete}</Notice>}
            <Totals sales={sales} unit={units.data?.[0] ?? sales[0]?.unit} />
            <Sales sales={sales} onOpen={onOpen} />
          </>
        )}
      </Loaded>
      <Reports closes={closes.data ?? []} onOpen={setSheet} />
      <Button kind="quiet" icon="history" onClick={() => setSheet('former')}>
        {formerText.title}
      </Button>
      {sheet === 'former' && <FormerTillsSheet till={till} onOpen={setSheet} onClose={dismiss} />}
      {sheet === 'closing' && <CloseDaySheet till={till} onClosed={setSheet} onClose={dismiss} />}
      {typeof sheet === 'object' && <DayReportSheet till={till} close={sheet} onClose={dismiss} />}
    </div>
  );
}
