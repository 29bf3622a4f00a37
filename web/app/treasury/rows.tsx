// The checked rows of a payment file, with a question for each one that may repeat a payment.
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { Badge, Notice, Select, Text } from '../shared/ui/index.ts';
import { Comparison } from './comparison.tsx';
import { declarationWords } from './declaration-words.ts';
import { fileWords as t } from './file-words.ts';
import {
  type Answer,
  answerAll,
  ANSWERS,
  type Answers,
  answersFor,
  isQuestion,
  type Row,
  stateOf,
} from './file/answers.ts';
import type { Labels } from './labels.ts';
import { PagedTable, usePaging } from './paged-table.tsx';
import { requestWords } from './request-words.ts';
import { changesOf, countsText, isolated, remarkOf, type RowState, StateBadge, STATES } from './verdicts.tsx';
import { words } from './words.ts';

interface Props {
  rows: Row[];
  labels: Labels;
  answers: Answers;
  onAnswers: (answers: Answers) => void;
}

const QUESTIONS_SHOWN = 20;

const REVIEW_STATES: Record<NonNullable<Row['check']>['status'], RowState> = {
  new: 'new',
  paid: 'paid',
  pending: 'waiting',
  'key-conflict': 'changed',
  cancelled: 'in-question',
  resembles: 'in-question',
};

const reviewStateOf = ({ check }: Row): RowState | undefined => check && REVIEW_STATES[check.status];

function detailOf(row: Row, { rows, labels }: Props): string {
  const { check, waived } = row;
  const { payee, asset = '', amount } = (check?.status === 'key-conflict' && check.payment) || {};
  const isKnown = payee !== undefined && amount !== undefined;
  const now = { account: row.payee, asset: row.asset, amount: row.amount };
  const changes = isKnown ? changesOf({ account: payee, asset, amount }, now, labels) : [];
  const notes: Partial<Record<string, string>> = t.notes;
  const context = { labels, showsChanges: changes.length > 0, showsPayment: isQuestion(row) };
  const remarkOn = (own: Row['check']): string => remarkOf(own, { ...context, twin: rows[own?.row ?? -1]?.line });
  const remark = waived ? `${declarationWords.wouldAsk} ${remarkOn(waived)}` : remarkOn(check);
  // The remark on a repeated or unreadable row says more.
  const note = !(check?.additional && stateOf(row) === 'resembles') && notes[stateOf(row)];
  const newId = check?.status === 'new' && check.free_order && t.newId(isolated(check.free_order));
  return [note, ...changes, remark, isQuestion(row) && row.unread, newId].filter(Boolean).join(' ');
}

function declaredOf({ declared }: Row): JSX.Element | undefined {
  if (!declared) return undefined;
  const { subject, party, part } = declared;
  return (
    <>
      <Text>{subject}</Text>
      <div class="muted">
        <Text>{[party, part > 1 && declarationWords.part(part)].filter(Boolean).join(' · ')}</Text>
      </div>
    </>
  );
}

/** A waiting payment keeps its own date, whatever the row says. */
function dateOf({ check, due }: Row): string {
  const isChanged = check?.status === 'key-conflict' && check.reason === 'identity';
  if (check?.status === 'paid' || check?.status === 'cancelled' || isChanged) return '';
  const time = check?.status === 'pending' ? Number(check.payment?.due ?? 0) : due;
  return time ? dateTime(time) : words.onApproval;
}

function optionsOf(answers: readonly Answer[], row?: Row): { value: Answer | ''; label: string }[] {
  const isOwn = row && !row.check?.additional && ['changed', 'came-back'].includes(stateOf(row));
  const names = { ...t.answers, ...(isOwn && t.identityAnswers) };
  return [{ value: '', label: t.chooseAnswer }, ...answers.map((value) => ({ value, label: names[value] }))];
}

function Question({ row, ...props }: Props & { row: Row }): JSX.Element {
  const { rows, labels, answers, onAnswers } = props;
  const { line, declared, payeeName, check } = row;
  const hint = check?.additional ? t.addedHint : check?.free_order && t.newId(isolated(check.free_order));
  const names = [t.question(line), declared?.subject, declared?.party, payeeName];
  return (
    <section class="question stack">
      <h4>
        <Text>{names.filter(Boolean).join(' · ')}</Text>
      </h4>
      <p>{detailOf(row, props)}</p>
      <Comparison row={row} twin={rows[check?.row ?? -1]} labels={labels} />
      <Select
        label={t.answerFor(line)}
        hint={answers.get(line) === 'additional' ? hint : undefined}
        value={answers.get(line) ?? ''}
        options={optionsOf(answersFor(row), row)}
        onValue={(answer) => onAnswers(new Map(answers).set(line, answer || undefined))}
      />
    </section>
  );
}

export function Rows(props: Props): JSX.Element {
  const { rows, labels, answers, onAnswers } = props;
  const questions = rows.filter(isQuestion);
  const [shown, more] = usePaging(questions, QUESTIONS_SHOWN);
  const warned = rows.filter(({ waived }) => waived);
  const badge = (state: RowState | undefined) => (state ? <StateBadge state={state} /> : <Badge>{t.unchecked}</Badge>);
  const status = (row: Row) => (
    <div class={!isQuestion(row) && (row.waived ?? row.check)?.reason ? 'verdict' : undefined}>
      {badge(reviewStateOf(row))} {!isQuestion(row) && detailOf(row, props)}
    </div>
  );
  const names = ({ id, endToEndId = id }: Row) => (
    <>
      <Text>{id}</Text>
      {endToEndId !== id && (
        <div class="muted">
          <Text>{endToEndId}</Text>
        </div>
      )}
    </>
  );
  const payee = (row: Row) => (
    <>
      {row.payee} <Text>{row.payeeName}</Text>
    </>
  );
  // Within a state, the rows with a question or a warning come first.
  const rank = (row: Row): number =>
    row.waived
      ? -1
      : 2 * STATES.indexOf(reviewStateOf(row) ?? 'new') +
        Number(!isQuestion(row) && ['key', 'identity'].includes(row.check?.reason ?? 'key'));
  const counts = countsText((state) => rows.filter((row) => reviewStateOf(row) === state).length);
  const subjects = rows.some(({ declared }) => declared) ? [{ heading: requestWords.identity, cell: declaredOf }] : [];
  const open = questions.filter(({ line }) => !answers.get(line));
  return (
    <>
      {counts && <p>{counts}</p>}
      {warned[0] && <Notice tone="warning">{declarationWords.waived(warned.length, warned[0].line)}</Notice>}
      <PagedTable
        label={t.understood}
        rows={[...rows].sort((left, right) => rank(left) - rank(right))}
        columns={[
          { heading: t.line, cell: ({ line }) => line },
          { heading: words.orderId, cell: names },
          ...subjects,
          { heading: words.payee, cell: payee },
          { heading: words.amount, isNumber: true, cell: ({ amount, asset }) => labels.money(amount, asset) },
          { heading: words.status, cell: status },
          { heading: words.payOn, cell: dateOf },
          { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
        ]}
      />
      {shown.map((row) => (
        <Question key={row.line} row={row} {...props} />
      ))}
      {more}
      {open[0] && <Notice tone="warning">{t.decide(open.length, open[0].line)}</Notice>}
      {questions.length > 1 && (
        <Select
          label={t.applyToAll}
          value={ANSWERS.find((answer) => questions.every(({ line }) => answers.get(line) === answer)) ?? ''}
          options={optionsOf(ANSWERS.filter((answer) => answerAll(questions, answer).size > 0))}
          hint={t.applyHint}
          onValue={(answer) =>
            onAnswers(answer ? answerAll(questions, answer, open.length > 0 ? answers : undefined) : new Map())
          }
        />
      )}
      {questions.some((row) => stateOf(row) === 'changed' && !row.check?.additional) && (
        <p class="muted small">{t.changedRule}</p>
      )}
      {questions.some((row) => stateOf(row) === 'key-conflict' && !answersFor(row).includes('additional')) && (
        <p class="muted small">{t.editedRule}</p>
      )}
    </>
  );
}
