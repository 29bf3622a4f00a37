// What was understood of a payment file, how its rows compare with earlier payments, and submitting it.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { count, dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { language } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Badge, Button, Checkbox, ErrorNotice, type Fact, Facts, Loaded } from '../shared/ui/index.ts';
import { Notice, Select, Text } from '../shared/ui/index.ts';
import { fileWords as t } from './file-words.ts';
import { loadDirectory } from './file/accounts.ts';
import type { Entries, Fault } from './file/entries.ts';
import {
  type Choice,
  differsFromWaiting,
  type Judged,
  needsChoice,
  ordersToStore,
  type Verdict,
} from './file/judge.ts';
import { type Order, ordersOf, totalsOf } from './file/orders.ts';
import { byDate, openPayees, review, storeOrders } from './file/storing.ts';
import { faults as faultWords } from './file/words.ts';
import { type Labels, loadLabels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { requestWords } from './request-words.ts';
import { requestRoute, type Session, type Treasury, useTreasury } from './session.ts';
import { isShort } from './signing.tsx';
import { words } from './words.ts';

interface Reviewed {
  run: string;
  orders: Order[];
  verdict: Verdict;
  labels: Labels;
}

async function load(session: Session, run: string, file: Entries): Promise<Reviewed | { faults: Fault[] }> {
  const { client, account: payer, balances } = session;
  const decimals = new Map(balances.map((each) => [each.asset, each.decimals]));
  const directory = await loadDirectory(client, file.entries);
  const { orders, faults } = ordersOf(file, { payer, decimals, directory, now: ledgerNow() });
  if (faults.length > 0) return { faults };
  const verdict = await review(session, run, orders);
  const assets = verdict.rows.flatMap(({ asset, earlier }) => [asset, earlier?.asset ?? asset]);
  return { run, orders, verdict, labels: await loadLabels(assets) };
}

export function Preview(props: { run: string; file: Entries; asksBatchBooking: boolean }): JSX.Element {
  const treasury = useTreasury();
  const loaded = useLoad(() => load(treasury, props.run, props.file), [props.run, props.file, language()]);
  return (
    <section class="card stack">
      <h3>{t.understood}</h3>
      <Loaded of={loaded}>
        {(data) =>
          'faults' in data ? (
            <BadRows faults={data.faults} />
          ) : (
            <Orders reviewed={data} asksBatchBooking={props.asksBatchBooking} reload={loaded.reload} />
          )
        }
      </Loaded>
    </section>
  );
}

function BadRows({ faults }: { faults: Fault[] }): JSX.Element {
  return (
    <>
      <Notice tone="danger">{t.badRows(faults.length)}</Notice>
      <PagedTable
        label={t.problem}
        rows={faults}
        columns={[
          { heading: t.line, cell: ({ line }) => line },
          { heading: t.problem, cell: ({ reason }) => <Text>{reason}</Text> },
        ]}
      />
    </>
  );
}

function remarkOf({ state, earlier, twin }: Judged, labels: Labels): string {
  if (twin !== undefined) return t.twin(twin);
  if (!earlier || state === 'paid' || state === 'waiting') return '';
  const { id, run, amount, asset, payee, time } = earlier;
  const name = id !== undefined && run !== undefined ? t.order(`\u2068${id}\u2069`, `\u2068${run}\u2069`) : t.aPayment;
  return t.resembles(name, labels.money(amount, asset), payee, time ? t.paidOn(dateTime(time)) : t.stillWaiting);
}

function OrderTable({ rows, labels }: { rows: Judged[]; labels: Labels }): JSX.Element {
  const status = (row: Judged) => (
    <>
      <Badge tone={needsChoice(row) ? 'warning' : row.state === 'new' ? 'info' : undefined}>
        {t.states[row.state]}
      </Badge>{' '}
      {remarkOf(row, labels)}
    </>
  );
  const payee = (row: Judged) => (
    <>
      {row.payee} <Text>{row.payeeName}</Text>
    </>
  );
  const hasRemark = (row: Judged): number => Number(needsChoice(row)) + Number(remarkOf(row, labels) !== '');
  const ranked = rows.map((row) => ({ row, rank: hasRemark(row) })).sort((left, right) => right.rank - left.rank);
  return (
    <PagedTable
      label={t.understood}
      rows={ranked.map(({ row }) => row)}
      columns={[
        { heading: t.line, cell: ({ line }) => line },
        { heading: words.orderId, cell: ({ id }) => <Text>{id}</Text> },
        { heading: words.payee, cell: payee },
        { heading: words.amount, isNumber: true, cell: ({ amount, asset }) => labels.money(amount, asset) },
        { heading: words.status, cell: status },
        {
          heading: words.payOn,
          cell: ({ due, state }) => state !== 'paid' && (due ? dateTime(due) : words.onApproval),
        },
        { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
      ]}
    />
  );
}

function factsOf({ run, verdict, labels }: Reviewed, chosen: readonly Order[]): Fact[] {
  const left = verdict.rows.length - chosen.length;
  return [
    [words.run, <Text key="run">{run}</Text>],
    ...byDate(chosen).map(([due, own]): Fact => [
      due ? dateTime(due) : words.onApproval,
      `${words.payments(own.length)} · ${labels.totals(totalsOf(own))}`,
    ]),
    left > 0 && [t.leftOut, count(left)],
  ];
}

/** What a choice was made about: the orders to store, and the payments that they resemble. */
const basisOf = (rows: readonly Judged[]): string =>
  JSON.stringify(rows.map(({ id, state, earlier }) => [id, state, earlier?.run, earlier?.id]));

async function askToSubmit(treasury: Treasury, reviewed: Reviewed, choice: Choice, reload: () => void): Promise<void> {
  const { run, orders, verdict, labels } = reviewed;
  const chosen = ordersToStore(verdict, choice);
  const disputed = await openPayees(treasury, chosen);
  const names = disputed.map(({ payee, payeeName }) => `${payee} ${payeeName}`).join('; ');
  treasury.ask({
    title: words.submit,
    confirm: words.submit,
    amount: labels.totals(totalsOf(chosen)),
    facts: factsOf(reviewed, chosen),
    details: (
      <>
        <Notice>{words.submitRule}</Notice>
        {names && (
          <Notice tone="danger">
            <Text>{t.disputed(names)}</Text>
          </Notice>
        )}
      </>
    ),
    consent: names ? t.payDisputed : undefined,
    run: async (since) => {
      // A colleague, another tab or `syndic pay-file` may have submitted the same rows since the check.
      if (basisOf(ordersToStore(await review(treasury, run, orders), choice)) !== basisOf(chosen)) {
        reload();
        throw new UserError(faultWords.changed);
      }
      const [first, second] = await storeOrders(treasury, run, chosen, since);
      treasury.go(first !== undefined && second === undefined ? requestRoute(first) : '', { replace: true });
    },
  });
}

function Orders(props: { reviewed: Reviewed; asksBatchBooking: boolean; reload: () => void }): JSX.Element {
  const treasury = useTreasury();
  const { reviewed } = props;
  const { verdict, labels } = reviewed;
  // A choice holds only for the findings that were on the screen when it was made.
  const [made, setMade] = useState<{ choice: Choice; verdict: Verdict }>();
  const choice = made?.verdict === verdict ? made.choice : 'undecided';
  const [acceptsBooking, setAcceptsBooking] = useState(false);
  const [chosen, doubts] = [ordersToStore(verdict, choice), verdict.rows.filter(needsChoice)];
  const isBlocked = differsFromWaiting(verdict);
  const submit = useAction(async () => {
    if (props.asksBatchBooking && !acceptsBooking) throw new UserError(words.tickFirst);
    await askToSubmit(treasury, reviewed, choice, props.reload);
  });
  const canAdd = !verdict.isShifted && doubts.some(({ state }) => state !== 'edited');
  const choices: Choice[] = canAdd ? ['undecided', 'leave-out', 'additional'] : ['undecided', 'leave-out'];
  return (
    <>
      <OrderTable rows={verdict.rows} labels={labels} />
      {isBlocked && <Notice tone="danger">{t.differs}</Notice>}
      {!isBlocked && doubts.length > 0 && (
        <>
          <Notice tone="warning">{t.decide(doubts.length)}</Notice>
          <Select
            label={t.decision}
            hint={doubts.some(({ state }) => state === 'edited') && t.editedRule}
            value={choice}
            options={choices.map((value) => ({ value, label: t.choices[value] }))}
            onValue={(value) => setMade({ choice: value, verdict })}
          />
        </>
      )}
      {!isBlocked && chosen.length === 0 && (doubts.length === 0 || choice !== 'undecided') && (
        <Notice>{t.nothingNew}</Notice>
      )}
      {chosen.length > 0 && (
        <>
          <Facts items={[...factsOf(reviewed, chosen), [t.toPay, labels.totals(totalsOf(chosen))]]} />
          {chosen.some(({ payeeName }) => payeeName) && <Notice>{t.namesUnchecked}</Notice>}
          {isShort(treasury, chosen) && <Notice tone="warning">{requestWords.shortFile}</Notice>}
          {props.asksBatchBooking && (
            <Checkbox label={t.batchBooking} checked={acceptsBooking} onValue={setAcceptsBooking} />
          )}
          <ErrorNotice error={submit.error} />
          <Button block busy={submit.busy} onClick={() => submit.run()}>
            {words.submit}
          </Button>
        </>
      )}
    </>
  );
}
