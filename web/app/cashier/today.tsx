// Today's takings of all of the shop's tills, the way to close the day, and the earlier reports.
import { useState } from 'preact/hooks';
import { date, dateTime, money, time, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, Empty, Loaded, Notice, Row, Stat, Text } from '../shared/ui/index.ts';
import { CloseDaySheet, DayReportSheet } from './close-day.tsx';
import { kindNames, labelOf, signedMoney } from './day-report.ts';
import { type Close, type Entry, isReturn, type Item, type Kind, loadToday, signOf } from './day.ts';
import { formerText, FormerTillsSheet } from './former-tills.tsx';
import { loadCloses } from './journal.ts';
import { byteLength, SALE_NUMBER_BYTES_MAX } from './sale.ts';
import { loadUnits, type Till } from './session.ts';
import { totalsText } from './takings.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    scope: (day: string) => `${day}: all tills of this shop. Cash and card terminal are this till’s only.`,
    vouchers: (count: number) => (count === 1 ? '1 voucher' : `${count} vouchers`),
    payments: (count: number) => (count === 1 ? '1 payment' : `${count} payments`),
    refunded: 'Refunds paid',
    wasReturned: 'returned',
    none: 'No sales yet today',
    close: 'Close the day',
    reports: 'Day reports',
  },
  {
    scope: (day) => `${day}，本店全部收银台；现金和刷卡仅含本机。`,
    vouchers: (count) => `${count} 张`,
    payments: (count) => `${count} 笔`,
    refunded: '退款',
    wasReturned: '已退券',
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
];

function Totals({ entries, unit }: { entries: Entry[]; unit: Unit | undefined }) {
  const stat = (label: string, kinds: (Kind | Item)[], count: (count: number) => string) => {
    const chosen = entries.filter(({ kind, item }) => kinds.includes(item ?? kind));
    return (
      <Stat label={label} value={totalsText(chosen, ({ amount }) => amount, unit)} detail={count(chosen.length)} />
    );
  };
  return (
    <div class="card till-totals">
      {stat(kindNames.wallet, ['wallet'], t.payments)}
      {stat(kindNames.cash, ['cash'], t.payments)}
      {stat(kindNames.terminal, ['terminal'], t.payments)}
      {stat(kindNames.cardSpent, ['cardSpent'], t.payments)}
      {stat(kindNames.partner, ['partner'], t.payments)}
      {stat(t.refunded, REFUNDS, t.payments)}
      {stat(kindNames.voucher, ['voucher'], t.vouchers)}
      {stat(kindNames.discountReturned, ['discountReturned'], t.vouchers)}
    </div>
  );
}

function EntryRow({ entry, onOpen }: { entry: Entry; onOpen: (sale: string) => void }) {
  const { kind, name, at, number, id = '', amount, unit } = entry;
  const isReturned = name !== undefined && isReturn(kind);
  const value = signOf(kind) > 0n || kind === 'cardSpent' ? money(amount, unit) : signedMoney(-BigInt(amount), unit);
  // A payer's own remittance text can be longer than any sale number.
  const target = number && byteLength(number) <= SALE_NUMBER_BYTES_MAX ? number : id;
  return (
    <Row
      title={<Text>{kind === 'void' ? words.voided : (name ?? labelOf(entry))}</Text>}
      detail={<Text>{[time(at), number, isReturned && t.wasReturned].filter(Boolean).join(' · ')}</Text>}
      value={kind === 'void' ? undefined : kind === 'voucherReturned' ? <s>{value}</s> : value}
      onClick={() => onOpen(target)}
    />
  );
}

function Entries({ entries, onOpen }: { entries: Entry[]; onOpen: (sale: string) => void }) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const listed = entries.filter(({ kind }) => kind !== 'card');
  if (listed.length === 0) return <Empty icon="list" title={t.none} />;
  return (
    <>
      <ul class="list">
        {listed.slice(0, limit).map((entry, index) => (
          <EntryRow key={listed.length - index} entry={entry} onOpen={onOpen} />
        ))}
      </ul>
      {listed.length > limit && (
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
  const today = useLoad(() => loadToday(till), [till.account], { every: 15_000 });
  const units = useLoad(() => loadUnits(till), [till.account]);
  const closes = useLoad(() => loadCloses(till), [till.account, today.data === undefined]);
  const dismiss = (): void => {
    setSheet(undefined);
    closes.reload();
  };
  return (
    <div class="stack">
      <Loaded of={today}>
        {({ from, entries, isIncomplete }) => (
          <>
            <div class="stack">
              <p class="muted">{t.scope(date(from.journal))}</p>
              <Button kind="primary" icon="lock" onClick={() => setSheet('closing')}>
                {t.close}
              </Button>
            </div>
            {isIncomplete && <Notice tone="warning">{words.incomplete}</Notice>}
            <Totals entries={entries} unit={units.data?.[0] ?? entries[0]?.unit} />
            <Entries entries={entries} onOpen={onOpen} />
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
