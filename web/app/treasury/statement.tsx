// The account's entries of a period, between its opening and closing balances.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import {
  downloadStatement,
  faultsOf,
  isValid,
  loadStatement,
  type Period,
  periodOf,
  startOfDay,
  type StatementSection,
} from '../explorer/data/statement.ts';
import { statementWords as t } from '../explorer/statement-words.ts';
import { dateTime, money, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { kindName } from '../shared/sentences/kinds.ts';
import { Button, Field, Form, Loaded, Notice, Stat, Text } from '../shared/ui/index.ts';
import { unsealedParty } from '../shared/unsealed.ts';
import { type Labels, loadLabels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { useTreasury } from './session.ts';
import { words } from './words.ts';

function Section({ section, labels }: { section: StatementSection; labels: Labels }): JSX.Element {
  const { unit, bookings } = section;
  const partyOf = (booking: Api['Booking']): string | undefined =>
    unsealedParty(booking) ?? (booking.counterparty && labels.party(booking.counterparty));
  return (
    <section class="card stack">
      <h3>
        <Text>{unitName(unit)}</Text>
      </h3>
      <div class="statement-figures">
        {(['opening', 'credits', 'debits', 'closing'] as const).map((figure) => (
          <Stat key={figure} label={t[figure]} value={money(section[figure], unit)} />
        ))}
      </div>
      {bookings.length === 0 ? (
        <p class="muted">{t.noBookings}</p>
      ) : (
        <PagedTable
          label={unitName(unit)}
          rows={[...bookings].reverse()}
          columns={[
            { heading: words.booked, cell: ({ time }) => <Text>{dateTime(time)}</Text> },
            {
              heading: words.amount,
              isNumber: true,
              cell: ({ direction, amount }) => (direction === 'credit' ? '+' : '−') + money(amount, unit),
            },
            {
              heading: words.entry,
              cell: (each) => <Text>{[kindName(each.kind), partyOf(each)].filter(Boolean).join(' · ')}</Text>,
            },
            { heading: words.reference, cell: (each) => <Text>{each.end_to_end_id ?? each.order}</Text> },
            { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
            { heading: words.balance, isNumber: true, cell: ({ balance }) => money(balance, unit) },
          ]}
        />
      )}
    </section>
  );
}

function Entries({ period }: { period: Period }): JSX.Element {
  const { client, account } = useTreasury();
  const loaded = useLoad(async () => {
    const statement = await loadStatement(client, account, period);
    const bookings = statement.sections.flatMap((section) => section.bookings);
    const others = bookings.flatMap((each) => (each.unsealed ? [] : (each.counterparty ?? [])));
    return { statement, labels: await loadLabels([], others) };
  }, [period]);
  return (
    <Loaded of={loaded}>
      {({ statement, labels }) => (
        <>
          <div class="row">
            <Button kind="secondary" icon="download" onClick={() => downloadStatement(statement)}>
              {t.csv}
            </Button>
            <p class="muted small">
              {t.reserved} {ledgerNow() < startOfDay(period.last, 1) && t.running}
            </p>
          </div>
          {statement.sections.length === 0 && <Notice>{t.empty}</Notice>}
          {statement.sections.map((section) => (
            <Section key={section.unit.asset} section={section} labels={labels} />
          ))}
        </>
      )}
    </Loaded>
  );
}

export function StatementScreen(): JSX.Element {
  const [period, setPeriod] = useState(() => periodOf(undefined, ledgerNow()));
  const [draft, setDraft] = useState(period);
  const show = (): void => {
    if (isValid(draft)) setPeriod({ ...draft });
  };
  return (
    <>
      <h2>{t.title}</h2>
      <Form onSubmit={show}>
        <div class="statement-figures">
          {(['first', 'last'] as const).map((end) => (
            <Field
              key={end}
              label={t[end]}
              type="date"
              value={draft[end]}
              error={faultsOf(draft)[end]}
              onValue={(day) => setDraft((old) => ({ ...old, [end]: day }))}
            />
          ))}
          <Button type="submit">{t.show}</Button>
        </div>
      </Form>
      <Entries period={period} />
    </>
  );
}
