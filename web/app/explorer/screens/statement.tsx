import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { count, date, dateTime, givenName, money, unitName } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { common } from '../../shared/i18n.ts';
import { Button, Field, Form, Notice, Stat, Text } from '../../shared/ui/index.ts';
import { unsealedParty } from '../../shared/unsealed.ts';
import { accountLabel } from '../data/names.ts';
import {
  downloadStatement,
  faultsOf,
  isValid,
  loadStatement,
  type Period,
  periodOf,
  startOfDay,
  type Statement,
  type StatementSection,
} from '../data/statement.ts';
import { kindName } from '../../shared/sentences/kinds.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { referencesOf } from '../parts/lists.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Money, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { useSession } from '../session.ts';
import { statementWords as t } from '../statement-words.ts';
import { w } from '../words.ts';

/** The bookings of an asset that the screen shows at first. The CSV file and the printout have all of them. */
const PREVIEW = 50;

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
            cell: (booking) =>
              booking.unsealed ? (
                <Text>{unsealedParty(booking)}</Text>
              ) : (
                booking.counterparty !== undefined && <AccountLink account={booking.counterparty} />
              ),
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
  return (
    <>
      <Panel>
        <Details
          items={[
            [w.account, <AccountLink account={account} isBare />],
            [w.name, label !== undefined && label !== '' && <Text>{label}</Text>],
            [t.period, `${date(startOfDay(period.first))} – ${date(startOfDay(period.last))}`],
            [t.zone, Intl.DateTimeFormat().resolvedOptions().timeZone],
            [t.network, <Text>{givenName(status.name)}</Text>],
            [t.created, dateTime(created)],
          ]}
        />
        <p class="muted small">
          {t.reserved} {created < startOfDay(period.last, 1) && t.running}
        </p>
        <div class="row no-print">
          <Button kind="secondary" icon="download" onClick={() => downloadStatement(statement)}>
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
