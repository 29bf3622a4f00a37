import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { download } from '../../shared/files.ts';
import { count, date, dateTime, money, unitName } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { common, defineMessages } from '../../shared/i18n.ts';
import { Button, Field, Form, Notice, Stat, Text } from '../../shared/ui/index.ts';
import { accountLabel } from '../data/names.ts';
import {
  dayText,
  loadStatement,
  type Period,
  startOfDay,
  type Statement,
  statementCsv,
  type StatementSection,
} from '../data/statement.ts';
import { kindName } from '../../shared/sentences/kinds.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { referencesOf } from '../parts/lists.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Money, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    title: 'Account statement',
    first: 'First day',
    last: 'Last day',
    show: 'Show statement',
    csv: 'Download CSV',
    period: 'Period',
    zone: 'Time zone',
    created: 'Created',
    network: 'Network',
    opening: 'Opening balance',
    credits: 'Credits',
    debits: 'Debits',
    closing: 'Closing balance',
    noDay: 'Enter a date.',
    reversed: 'The last day must not be before the first day.',
    noBookings: 'No bookings in this period.',
    empty: 'The account had no balance and no bookings in this period.',
    running: 'The period is not over, so more bookings may follow.',
    reserved: 'Balances include reserved funds.',
    shortened: (shown: string, all: string) => `Showing ${shown} of ${all} bookings.`,
    showAll: 'Show all',
  },
  {
    title: '账户对账单',
    first: '开始日期',
    last: '结束日期',
    show: '查询',
    csv: '下载 CSV',
    period: '账单周期',
    zone: '时区',
    created: '生成时间',
    network: '网络',
    opening: '期初余额',
    credits: '收入合计',
    debits: '支出合计',
    closing: '期末余额',
    noDay: '请选择日期。',
    reversed: '结束日期不能早于开始日期。',
    noBookings: '本期无交易。',
    empty: '该账户本期无余额，也无交易。',
    running: '本期尚未结束，之后可能还有新的交易。',
    reserved: '余额含预留金额。',
    shortened: (shown, all) => `共 ${all} 笔，当前显示前 ${shown} 笔。`,
    showAll: '显示全部',
  },
);

/** The bookings of an asset that the screen shows at first. The CSV file and the printout have all of them. */
const PREVIEW = 50;

function isDay(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && dayText(new Date(startOfDay(text))) === text;
}

function faultsOf({ first, last }: Period): Record<keyof Period, string | undefined> {
  const order = isDay(first) && last < first ? t.reversed : undefined;
  return { first: isDay(first) ? undefined : t.noDay, last: isDay(last) ? order : t.noDay };
}

function isValid(period: Period): boolean {
  return Object.values(faultsOf(period)).every((fault) => fault === undefined);
}

/** Reads `FIRST..LAST`. The default is the current month. */
function periodOf(text: string | undefined, now: number): Period {
  const today = dayText(new Date(now));
  const [first = '', last = ''] = text?.split('..') ?? [`${today.slice(0, 8)}01`, today];
  return { first, last };
}

function PeriodForm({ account, period }: { account: string; period: Period }): VNode {
  const [draft, setDraft] = useState(period);
  const faults = faultsOf(draft);
  const show = (): void => {
    if (isValid(draft)) location.hash = `statement/${account}@${draft.first}..${draft.last}`;
  };
  return (
    <div class="panel period no-print">
      <Form onSubmit={show}>
        <Field
          label={t.first}
          type="date"
          value={draft.first}
          error={faults.first}
          onValue={(first) => setDraft((old) => ({ ...old, first }))}
        />
        <Field
          label={t.last}
          type="date"
          value={draft.last}
          error={faults.last}
          onValue={(last) => setDraft((old) => ({ ...old, last }))}
        />
        <Button type="submit" kind="primary">
          {t.show}
        </Button>
      </Form>
    </div>
  );
}

interface SectionProps {
  section: StatementSection;
  isComplete: boolean;
  onComplete: () => void;
}

function Section({ section, isComplete, onComplete }: SectionProps): VNode {
  const { unit, bookings } = section;
  const shown = isComplete ? bookings : bookings.slice(0, PREVIEW);
  return (
    <Panel
      title={
        <>
          {unit.asset}{' '}
          <span class="muted">
            <Text>{unitName(unit)}</Text>
          </span>
        </>
      }
    >
      <div class="figures">
        {(['opening', 'credits', 'debits', 'closing'] as const).map((figure) => (
          <Stat key={figure} label={t[figure]} value={money(section[figure], unit)} />
        ))}
      </div>
      <Table
        label={unit.asset}
        items={shown}
        empty={t.noBookings}
        columns={[
          {
            head: w.time,
            cell: ({ time, payment }) => (
              <>
                <div class="unbroken">{dateTime(time)}</div>
                <span class="small">
                  <TransactionLink id={payment} />
                </span>
              </>
            ),
          },
          { head: w.kind, cell: ({ kind }) => kindName(kind) },
          {
            head: w.counterparty,
            cell: ({ counterparty: other }) => other !== undefined && <AccountLink account={other} />,
          },
          { head: w.reference, cell: referencesOf },
          {
            head: w.amount,
            isNumber: true,
            cell: ({ amount, direction }) => (
              <Money units={amount} direction={direction} asset={unit.asset} unit={unit} />
            ),
          },
          {
            head: w.balance,
            isNumber: true,
            cell: ({ balance }) => <span class="unbroken">{money(balance, unit)}</span>,
          },
        ]}
      />
      {shown.length < bookings.length && (
        <div class="spread">
          <span>{t.shortened(count(shown.length), count(bookings.length))}</span>
          <span class="no-print">
            <Button kind="secondary" small onClick={onComplete}>
              {t.showAll}
            </Button>
          </span>
        </div>
      )}
    </Panel>
  );
}

function Sheets({ statement, label, created }: { statement: Statement; label?: string; created: number }): VNode {
  const { status } = useSession();
  const { account, period, sections } = statement;
  const [isComplete, setIsComplete] = useState(false);
  const [prints, setPrints] = useState(0);
  // The dialog opens after the render that shows all bookings.
  useEffect(() => {
    if (prints > 0) window.print();
  }, [prints]);
  const print = (): void => {
    setIsComplete(true);
    setPrints(prints + 1);
  };
  const save = (): void =>
    download(`${account}-${period.first}-${period.last}.csv`, statementCsv(statement), 'text/csv');
  return (
    <>
      <Panel>
        <Details
          items={[
            [w.account, <AccountLink account={account} isBare />],
            [w.name, label !== undefined && label !== '' && <Text>{label}</Text>],
            [t.period, `${date(startOfDay(period.first))} – ${date(startOfDay(period.last))}`],
            [t.zone, Intl.DateTimeFormat().resolvedOptions().timeZone],
            [t.network, <Text>{status.name}</Text>],
            [t.created, dateTime(created)],
          ]}
        />
        <p class="muted small">
          {t.reserved} {created < startOfDay(period.last, 1) && t.running}
        </p>
        <div class="row no-print">
          <Button kind="secondary" icon="download" onClick={save}>
            {t.csv}
          </Button>
          <Button kind="secondary" icon="print" onClick={print}>
            {common.print}
          </Button>
        </div>
      </Panel>
      {sections.length === 0 && <Notice>{t.empty}</Notice>}
      {sections.map((section) => (
        <Section
          key={section.unit.asset}
          section={section}
          isComplete={isComplete}
          onComplete={() => setIsComplete(true)}
        />
      ))}
    </>
  );
}

function Result({ account, period: { first, last } }: { account: string; period: Period }): VNode {
  const { client, now } = useSession();
  const found = useLoad(async () => {
    const created = now();
    const statement = await loadStatement(client, account, { first, last });
    return { statement, created, label: await accountLabel(client, account) };
  }, [client, account, first, last]);
  return <Answer of={found}>{(data) => <Sheets {...data} />}</Answer>;
}

export function StatementScreen({ argument }: { argument: string }): VNode {
  const [account, range] = subjectAndCursor(argument);
  const period = periodOf(range, useSession().now());
  return (
    <Screen title={t.title}>
      <PeriodForm account={account} period={period} />
      {isValid(period) && <Result account={account} period={period} />}
    </Screen>
  );
}
