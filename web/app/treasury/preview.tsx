// How the orders of a payment file compare with earlier payments, and submitting them.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { count, dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { locatePayees } from '../shared/payees.ts';
import { Button, Checkbox, ErrorNotice, type Fact, Facts, Loaded } from '../shared/ui/index.ts';
import { Notice, Select, Text, toast } from '../shared/ui/index.ts';
import { declarationWords } from './declaration-words.ts';
import { fileWords as t } from './file-words.ts';
import { type Answers, checkKeys, type Plan, planOf, stateOf } from './file/answers.ts';
import { plannedOf, type StoredLine, totalsOf } from './file/orders.ts';
import { detailsOf, noticesFor } from './file/other-ledgers.ts';
import { basisOf, droppedLines, type Review, review, type Subject } from './file/review.ts';
import { byDate, checkReplaceable, openPayees, recordDecisions, storeOrders } from './file/storing.ts';
import { faults } from './file/words.ts';
import { fileAssets, fileTitle } from './files.tsx';
import { type Labels, loadLabels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { requestWords } from './request-words.ts';
import { Rows } from './rows.tsx';
import { requestRoute, type Session, type Treasury, useTreasury } from './session.ts';
import { isShort } from './signing.tsx';
import { words } from './words.ts';

interface Reviewed extends Review {
  subject: Subject;
  labels: Labels;
  /** The lines of each of its `versions` that the file lacks. */
  dropped: StoredLine[][];
}

type Fate = '' | 'replace' | 'keep';

async function load(session: Session, subject: Subject): Promise<Reviewed> {
  const found = await review(session, subject);
  const assets = found.rows.flatMap(({ asset, check }) => [asset, check?.payment?.asset ?? asset]);
  const dropped = await Promise.all(found.versions.map((file) => droppedLines(session, file, found.rows)));
  return { ...found, subject, dropped, labels: await loadLabels([...assets, ...fileAssets(found.versions)]) };
}

function Dropped({ lines, labels }: { lines: readonly StoredLine[]; labels: Labels }): JSX.Element | null {
  if (lines.length === 0) return null;
  return (
    <>
      <p>{t.dropped(lines.length)}</p>
      <PagedTable
        label={t.dropped(lines.length)}
        rows={lines.map(({ line }) => line)}
        columns={[
          {
            heading: words.orderId,
            cell: ({ order, payee }) => (
              <>
                <Text>{order}</Text>
                <div class="muted">{payee}</div>
              </>
            ),
          },
          { heading: words.amount, isNumber: true, cell: ({ amount, asset }) => labels.money(amount, asset) },
          { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
        ]}
      />
    </>
  );
}

export function Preview({
  asksBatchBooking,
  ...file
}: Omit<Subject, 'replace' | 'revive'> & { asksBatchBooking: boolean }): JSX.Element {
  const treasury = useTreasury();
  const [fates, setFates] = useState<Record<string, Fate>>({});
  const [revive, setRevive] = useState(false);
  const replace = Object.keys(fates).filter((payout) => fates[payout] === 'replace');
  const loaded = useLoad(() => load(treasury, { ...file, replace, revive }), [file.orders, replace.join(), revive]);
  const options = [
    { value: '', label: t.chooseAnswer },
    { value: 'replace', label: t.replace },
    { value: 'keep', label: t.keep },
  ] as const;
  const content = (reviewed: Reviewed) => {
    const { rows, versions, replaced, dropped, lacksWarnings, labels } = reviewed;
    const open = versions.filter((each) => !replaced.includes(each) && !fates[each.payout]);
    return (
      <>
        {lacksWarnings && <Notice tone="warning">{declarationWords.lacksWarnings}</Notice>}
        {open.length > 0 && <Notice tone="warning">{t.differs}</Notice>}
        {versions.map((each, place) => (
          <div key={each.payout} class="stack">
            <Select
              label={t.waitingFile(fileTitle(each, labels))}
              hint={`${words.fileStatuses[each.status]} · ${each.header.from === '0' ? words.onApproval : dateTime(each.header.from)}`}
              value={replaced.includes(each) ? 'replace' : (fates[each.payout] ?? '')}
              options={options}
              onValue={(fate) => setFates({ ...fates, [each.payout]: fate })}
            />
            <Dropped lines={dropped[place] ?? []} labels={labels} />
          </div>
        ))}
        {(revive || rows.some((row) => stateOf(row) === 'cancelled')) && (
          <Checkbox label={t.revive} checked={revive} onValue={setRevive} />
        )}
        <Orders
          reviewed={reviewed}
          isBlocked={open.length > 0}
          asksBatchBooking={asksBatchBooking}
          reload={loaded.reload}
        />
      </>
    );
  };
  return <Loaded of={loaded}>{content}</Loaded>;
}

function factsOf({ subject, rows, replaced, labels }: Reviewed, { orders, decisions }: Plan): Fact[] {
  const left = rows.length - orders.length - decisions.length;
  return [
    [words.run, <Text key="run">{subject.run}</Text>],
    ...byDate(orders).map(([due, own]): Fact => [
      due ? dateTime(due) : words.onApproval,
      `${words.payments(own.length)} · ${labels.totals(totalsOf(own))}`,
    ]),
    ...replaced.map((file): Fact => [t.replaces, <Text key={file.payout}>{fileTitle(file, labels)}</Text>]),
    decisions.length > 0 && [t.toRecord, count(decisions.length)],
    left > 0 && [t.leftOut, count(left)],
  ];
}

async function askToSubmit(treasury: Treasury, reviewed: Reviewed, plan: Plan, reload: () => void): Promise<void> {
  const { subject, replaced, labels } = reviewed;
  const { orders, decisions, added } = plan;
  const { run, isEnforced } = subject;
  checkKeys(orders);
  if (!isEnforced) await checkReplaceable(treasury, replaced);
  const located = await locatePayees(treasury.client, orders);
  const notices = [...(await noticesFor(located)), ...(await detailsOf(treasury, located)).notices];
  const disputed = await openPayees(treasury, located);
  const names = disputed.map(({ payee, payeeName }) => `${payee} ${payeeName}`).join('; ');
  const pays = orders.length > 0;
  treasury.ask({
    title: pays ? words.submit : t.record,
    confirm: pays ? words.submit : t.record,
    amount: labels.totals(totalsOf(orders)),
    facts: factsOf(reviewed, plan),
    details: (
      <>
        {pays && <Notice>{words.submitRule}</Notice>}
        {notices.map((notice) => (
          <Notice key={notice}>{notice}</Notice>
        ))}
        {added[0] !== undefined && <Notice tone="warning">{t.added(added.length, added[0])}</Notice>}
        {decisions.length > 0 && <Notice>{t.recordRule}</Notice>}
        {replaced.some(({ status }) => status === 'scheduled') && <Notice tone="warning">{t.replaceLaterRule}</Notice>}
        {replaced.some(({ status }) => status !== 'scheduled') && <Notice tone="warning">{t.replaceNowRule}</Notice>}
        {names && (
          <Notice tone="danger">
            <Text>{t.disputed(names)}</Text>
          </Notice>
        )}
      </>
    ),
    subject: { payments: orders.map((order) => plannedOf(treasury.account, { ...order, run })) },
    consent: names ? t.payDisputed : undefined,
    run: async (since) => {
      // A colleague, another tab or `syndic pay-file` may have submitted the same rows since the check.
      const now = await review(treasury, subject);
      if (now.stop && !reviewed.stop) throw now.stop;
      if (basisOf(now) !== basisOf(reviewed)) {
        reload();
        throw new UserError(faults.changed);
      }
      await recordDecisions(treasury, decisions, since);
      if (!pays) {
        toast(t.recorded);
        return reload();
      }
      const [first, second] = await storeOrders(treasury, { run, orders, isEnforced, replaced, since });
      treasury.go(first !== undefined && second === undefined ? requestRoute(first) : '', { replace: true });
    },
  });
}

interface OrdersProps {
  reviewed: Reviewed;
  /** Whether the user has yet to say what becomes of a waiting file. */
  isBlocked: boolean;
  asksBatchBooking: boolean;
  reload: () => void;
}

function Orders({ reviewed, isBlocked, asksBatchBooking, reload }: OrdersProps): JSX.Element {
  const treasury = useTreasury();
  const { rows, stop, replaced, labels } = reviewed;
  // Answers hold only for the findings that were on the screen when they were given.
  const [given, setGiven] = useState<{ answers: Answers; rows: Review['rows'] }>();
  const answers: Answers = given?.rows === rows ? given.answers : new Map();
  const [insists, setInsists] = useState(false);
  const [acceptsBooking, setAcceptsBooking] = useState(false);
  // Only the check finds the payments that were made without an identity, and the ids that are taken.
  const mayInsist = !reviewed.subject.isEnforced;
  const plan = isBlocked || (stop && !(mayInsist && insists)) ? undefined : planOf(rows, answers);
  const orders = plan?.orders ?? [];
  const pays = orders.length > 0;
  const submit = useAction(async (chosen: Plan) => {
    if (pays && asksBatchBooking && !acceptsBooking) throw new UserError(words.tickFirst);
    await askToSubmit(treasury, reviewed, chosen, reload);
  });
  return (
    <>
      <Rows rows={rows} labels={labels} answers={answers} onAnswers={(next) => setGiven({ answers: next, rows })} />
      <ErrorNotice error={stop} onRetry={reload} />
      {stop && mayInsist && <Checkbox label={words.insist} checked={insists} onValue={setInsists} />}
      {plan && !pays && <Notice>{replaced.length > 0 ? t.nothingReplaces : t.nothingNew}</Notice>}
      {plan && (pays || (plan.decisions.length > 0 && replaced.length === 0)) && (
        <>
          <Facts items={[...factsOf(reviewed, plan), pays && [t.toPay, labels.totals(totalsOf(orders))]]} />
          {orders.some(({ payeeName }) => payeeName) && <Notice>{t.namesUnchecked}</Notice>}
          {isShort(treasury, orders) && <Notice tone="warning">{requestWords.shortFile}</Notice>}
          {pays && asksBatchBooking && (
            <Checkbox label={t.batchBooking} checked={acceptsBooking} onValue={setAcceptsBooking} />
          )}
          <ErrorNotice error={submit.error} />
          <Button block busy={submit.busy} onClick={() => submit.run(plan)}>
            {pays ? words.submit : t.record}
          </Button>
        </>
      )}
    </>
  );
}
