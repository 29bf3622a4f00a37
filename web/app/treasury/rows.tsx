// The checked rows of a payment file, with a question for each one that may repeat a payment.
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { wasPaid } from '../shared/similar.ts';
import { Badge, Notice, Select, Text } from '../shared/ui/index.ts';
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
import { PagedTable } from './paged-table.tsx';
import { words } from './words.ts';

interface Props {
  rows: Row[];
  labels: Labels;
  answers: Answers;
  onAnswers: (answers: Answers) => void;
}

const isolated = (text: string): string => `\u2068${text}\u2069`;

function remarkOf({ check }: Row, { rows, labels }: Props): string {
  if (!check?.reason) return '';
  const { status, reason, payment: other } = check;
  const twin = rows[check.row ?? -1];
  if (twin) return t.twin(twin.line);
  if (reason === 'mangled-id') return t.mangled;
  if (!other) return status === 'resembles' && reason === 'decision' ? t.undecided : '';
  if (other.replaced_by) return t.wasReplaced;
  if (reason === 'key' && status !== 'key-conflict' && status !== 'resembles') return '';
  const { order, run, amount, asset, payee = '', time, end_to_end_id: reference } = other;
  const name =
    order && run ? t.order(isolated(order), isolated(run)) : t.aPayment(reference ? isolated(reference) : '');
  const state = !wasPaid(check)
    ? t.stillWaiting
    : other.state === 'returned'
      ? t.cameBack
      : t.paidOn(dateTime(time ?? 0));
  const comparison = t.resembles(name, amount === undefined ? asset : labels.money(amount, asset), payee, state);
  return reason === 'key' && status === 'resembles' ? `${t.reusedKey} ${comparison}` : comparison;
}

/** A waiting payment keeps its own date, whatever the row says. */
function dateOf({ check, due }: Row): string {
  if (check?.status === 'paid' || check?.status === 'cancelled') return '';
  const time = check?.status === 'pending' ? Number(check.payment?.due ?? 0) : due;
  return time ? dateTime(time) : words.onApproval;
}

const optionsOf = (answers: readonly Answer[]): { value: Answer | ''; label: string }[] => [
  { value: '', label: t.chooseAnswer },
  ...answers.map((value) => ({ value, label: t.answers[value] })),
];

export function Rows(props: Props): JSX.Element {
  const { rows, labels, answers, onAnswers } = props;
  const questions = rows.filter(isQuestion);
  const status = (row: Row) => (
    <div class={row.check?.reason && 'verdict'}>
      <Badge tone={isQuestion(row) ? 'warning' : stateOf(row) === 'new' ? 'info' : undefined}>
        {t.states[stateOf(row)]}
      </Badge>{' '}
      {remarkOf(row, props)}
      {isQuestion(row) && (
        <Select
          label={t.answerFor(row.line)}
          hint={
            answers.get(row.line) === 'additional' && row.check?.free_order
              ? t.newId(isolated(row.check.free_order))
              : undefined
          }
          value={answers.get(row.line) ?? ''}
          options={optionsOf(answersFor(row))}
          onValue={(answer) => onAnswers(new Map(answers).set(row.line, answer || undefined))}
        />
      )}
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
  const rank = (row: Row): number => (isQuestion(row) ? 2 : Number((row.check?.reason ?? 'key') !== 'key'));
  const open = questions.filter(({ line }) => !answers.get(line));
  return (
    <>
      <PagedTable
        label={t.understood}
        rows={[...rows].sort((left, right) => rank(right) - rank(left))}
        columns={[
          { heading: t.line, cell: ({ line }) => line },
          { heading: words.orderId, cell: names },
          { heading: words.payee, cell: payee },
          { heading: words.amount, isNumber: true, cell: ({ amount, asset }) => labels.money(amount, asset) },
          { heading: words.status, cell: status },
          { heading: words.payOn, cell: dateOf },
          { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
        ]}
      />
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
      {questions.some((row) => !answersFor(row).includes('additional')) && <p class="muted small">{t.editedRule}</p>}
    </>
  );
}
