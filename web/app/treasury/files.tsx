// The account's payment files, and what became of each of their payments.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { findRequest, isOpen } from '../shared/approvals.ts';
import { refusalText } from '../shared/errors.ts';
import { csv, download } from '../shared/files.ts';
import { dateTime, decimalText } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { asStop } from '../shared/similar.ts';
import { Badge, Button, Empty, ErrorNotice, Facts, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { debitWords } from './debit-words.ts';
import { titleOf } from './describe.ts';
import { FileReviews, loadReviews } from './file-review.tsx';
import { fileWords as t } from './file-words.ts';
import { correctionsOf, versionOfRun } from './file/corrections.ts';
import { paymentOfLine, type StoredLine } from './file/orders.ts';
import { type Deliveries, follow, isException, type Outcome } from './file/outcomes.ts';
import {
  cancellation,
  checkedLines,
  listFiles,
  loadFile,
  openReleases,
  referenceOfFile,
  submitFiles,
} from './file/storing.ts';
import { type Labels, loadLabels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { requestWords } from './request-words.ts';
import { apply, propose, requestRoute, useTreasury } from './session.ts';
import { findRepeats } from './signing.tsx';
import { CHUNK_LINES, headerOf, type StoredFile as File } from './wire.ts';
import { words } from './words.ts';

/** The words that depend on whether a file pays or collects. */
const wordsFor = ({ collects }: File) => (collects ? debitWords : t);

export const fileAssets = (files: readonly File[]): string[] =>
  files.flatMap(({ header }) => header.totals.map(({ asset }) => asset));

export const hasExceptions = ({ refused, blocked, status }: File): boolean =>
  refused > 0 || blocked !== undefined || status === 'expired' || status === 'void';

export const fileTitle = (file: File, labels: Labels): string =>
  titleOf({ kind: 'file', payout: file.payout, header: headerOf(file) }, labels);

function statusText({ status, collects, blocked }: File): string {
  if (status === 'awaiting-approval' && blocked) return words.notApproved;
  return collects && status === 'running' ? debitWords.running : words.fileStatuses[status];
}

export const fileStatusOf = (file: File): string =>
  statusText(file) + (file.refused > 0 ? ` · ${t.refused(file.refused)}` : '');

export function FileRow({ file, labels }: { file: File; labels: Labels }): JSX.Element {
  return (
    <Row
      icon={hasExceptions(file) ? 'alert' : file.collects ? 'receive' : 'list'}
      title={<Text>{fileTitle(file, labels)}</Text>}
      detail={`${dateTime(file.prepared)} · ${fileStatusOf(file)}`}
      href={`#/file/${file.payout}`}
    />
  );
}

export function Files(): JSX.Element {
  const treasury = useTreasury();
  const load = async () => {
    const files = (await listFiles(treasury)).sort((left, right) => Number(right.prepared) - Number(left.prepared));
    return { files, labels: await loadLabels(fileAssets(files)) };
  };
  const loaded = useLoad(load, [], { every: 5000 });
  return (
    <>
      <div class="spread">
        <h2>{words.files}</h2>
        <Button icon="plus" onClick={() => treasury.go('upload')}>
          {t.upload}
        </Button>
      </div>
      <Loaded of={loaded}>
        {({ files, labels }) =>
          files.length === 0 ? (
            <Empty icon="list" title={t.none}>
              {t.formats}
            </Empty>
          ) : (
            <ul class="list">
              {files.map((file) => (
                <FileRow key={file.payout} file={file} labels={labels} />
              ))}
            </ul>
          )
        }
      </Loaded>
    </>
  );
}

export function FileScreen({ id }: { id: string }): JSX.Element {
  const treasury = useTreasury();
  const load = async () => {
    const file = await loadFile(treasury, id);
    const request =
      (await findRequest(treasury, referenceOfFile(file))) ??
      (await openReleases(treasury)).find(({ payouts }) => payouts.includes(id))?.request;
    return { file, request, labels: await loadLabels(fileAssets([file])) };
  };
  const loaded = useLoad(load, [id, treasury.round], { every: 2000 });
  return <Loaded of={loaded}>{(data) => <FileDetails {...data} />}</Loaded>;
}

interface DetailsProps {
  file: File;
  request: Api['ApprovalRequest'] | undefined;
  labels: Labels;
}

function FileDetails({ file, request, labels }: DetailsProps): JSX.Element {
  const treasury = useTreasury();
  const { ask, go } = treasury;
  const { header, status, collects } = file;
  const own = wordsFor(file);
  const facts = [[requestWords.kinds[collects ? 'debits' : 'file'], <Text key="title">{fileTitle(file, labels)}</Text>]];
  const isReleased = status === 'scheduled' || status === 'running';
  const isUnsubmitted = status === 'awaiting-approval' && !request;
  // While its request is open, a file is cancelled by rejecting that.
  const isAbandoned = status === 'preparing' || (status === 'awaiting-approval' && !(request && isOpen(request)));
  const reviewed = status === 'awaiting-approval' ? [file.payout] : [];
  const reference = request && isOpen(request) ? request.terms.reference : undefined;
  const reviews = useLoad(() => loadReviews(treasury, reviewed, reference), [reviewed.join(), reference]);
  const submit = useAction(async () => {
    const lines = await checkedLines(treasury, file.payout, headerOf(file));
    const payments = lines.map((line) => paymentOfLine(line, header.from));
    const { notice, consent, recheck } = await findRepeats(treasury, payments, { file: true, ignore: [file.payout] });
    const run = async (since: number): Promise<void> => {
      await recheck();
      go(requestRoute(await submitFiles(treasury, [file], since)));
    };
    const details = (
      <>
        <p class="muted">{words.submitRule}</p>
        {notice}
      </>
    );
    ask({ title: words.submit, confirm: words.submit, facts, details, consent, run });
  });
  const cancel = () => {
    const instructions = [cancellation(file)];
    const run = async (since: number): Promise<void> => {
      if (isReleased) go(requestRoute(await propose(treasury, 'cancel', { since, instructions })));
      else await apply(treasury, { id: `cancel:${file.payout}`, since, instructions });
    };
    const details = <p class="muted">{isReleased ? own.cancelReleasedRule : own.cancelRule}</p>;
    ask({ title: t.cancel, confirm: isReleased ? words.submit : t.cancel, danger: true, facts, details, run });
  };
  return (
    <>
      <h2>
        <Text>{fileTitle(file, labels)}</Text>
      </h2>
      <section class="card stack">
        <Facts
          items={[
            [words.status, statusText(file)],
            [collects ? debitWords.collectOn : words.payOn, header.from === '0' ? words.onApproval : dateTime(header.from)],
            [t.progress, own.counts(file.paid, file.refused, header.count)],
          ]}
        />
        {request && <a href={`#/${requestRoute(request.terms.reference)}`}>{t.openRequest}</a>}
      </section>
      {file.blocked && <Notice tone="warning">{refusalText(file.blocked)}</Notice>}
      {status === 'preparing' && <Notice tone="warning">{own.interrupted}</Notice>}
      <FileReviews of={reviews} />
      {file.chunks_stored * CHUNK_LINES >= header.count && <Outcomes file={file} labels={labels} />}
      <ErrorNotice error={submit.error} />
      {isUnsubmitted && (
        <Button block busy={submit.busy} onClick={() => submit.run()}>
          {words.submit}
        </Button>
      )}
      {(isReleased || isAbandoned) && (
        <Button kind="quiet" block onClick={cancel}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}

function reasonOf({ failure, reason = '' }: Outcome, { collects }: File): string {
  if (!failure) return reason;
  if (collects && failure === 'short') return debitWords.short;
  return (
    (t.failures as Record<string, string | undefined>)[failure] ?? refusalText({ code: failure, message: failure })
  );
}

function resultFile(file: File, outcomes: readonly Outcome[], labels: Labels): string {
  const rows = outcomes.map((each) => {
    const { order, payer, payee, amount, asset } = each.line;
    const sum = decimalText(amount, labels.decimals(asset));
    return [order, payer, payee, sum, asset, each.state, each.payment ?? '', reasonOf(each, file)];
  });
  return csv([['order', 'payer', 'payee', 'amount', 'asset', 'outcome', 'payment', 'detail'], ...rows]);
}

interface TableProps {
  file: File;
  title: string;
  rows: Outcome[];
  labels: Labels;
}

function OutcomeTable({ file, title, rows, labels }: TableProps): JSX.Element {
  const names = { ...t.outcomes, ...wordsFor(file).outcomes };
  const status = (each: Outcome) => (
    <>
      <Badge tone={isException(each) ? 'danger' : each.state === 'paid' ? 'success' : undefined}>
        {names[each.state]}
      </Badge>{' '}
      <Text>{reasonOf(each, file)}</Text>
    </>
  );
  return (
    <section class="card stack">
      <h3>{title}</h3>
      <PagedTable
        label={title}
        rows={rows}
        columns={[
          { heading: words.orderId, cell: ({ line }) => <Text>{line.order}</Text> },
          file.collects
            ? { heading: debitWords.debtor, cell: ({ line }) => line.payer }
            : { heading: words.payee, cell: ({ line }) => line.payee },
          { heading: words.amount, isNumber: true, cell: ({ line }) => labels.money(line.amount, line.asset) },
          { heading: words.status, cell: status },
        ]}
      />
    </section>
  );
}

function Outcomes({ file, labels }: { file: File; labels: Labels }): JSX.Element {
  const treasury = useTreasury();
  const version = `${file.status} ${file.paid} ${file.refused}`;
  const known = useRef<{ version: string; lines: StoredLine[] } | undefined>(undefined);
  const deliveries = useRef<Deliveries>(new Map());
  const load = async () => {
    const isCurrent = known.current?.version === version;
    const lines =
      (isCurrent && known.current?.lines) || (await checkedLines(treasury, file.payout, headerOf(file)));
    known.current = { version, lines };
    const isDeclared = lines.some(({ identity }) => identity !== undefined);
    const followed = { ...(await follow(treasury, file, lines, deliveries.current)), isDeclared };
    // A line whose identity was paid keeps that reason: the other payment came first, and may have other details.
    const isUnpaid = ({ state, failure }: Outcome): boolean =>
      (state === 'refused' && failure !== 'identity_paid') || state === 'not-run';
    // In a declared file, a used order id may belong to another invoice or period.
    const isUnsure = ({ state }: Outcome): boolean => isDeclared && state === 'paid-before';
    if (!followed.outcomes.some((each) => isUnpaid(each) || isUnsure(each))) return followed;
    const { run } = file.header;
    const later = await correctionsOf(treasury, file, versionOfRun(await listFiles(treasury, run), run)).catch(asStop);
    if (later instanceof Error) return { ...followed, isComplete: false };
    const outcomes = followed.outcomes.map((each): Outcome => {
      const { line } = each;
      if (later.paid.has(line.order)) return isUnpaid(each) ? { line, state: 'paid-later' } : each;
      return isUnsure(each) ? { line, state: 'refused', failure: 'order_repeated' } : each;
    });
    return { ...followed, outcomes };
  };
  const loaded = useLoad(load, [version], { every: 5000 });
  const content = ({ outcomes, isComplete, isDeclared }: Awaited<ReturnType<typeof load>>) => {
    const exceptions = outcomes.filter(isException);
    const save = () => download(`${file.header.run}.result.csv`, resultFile(file, outcomes, labels), 'text/csv');
    return (
      <>
        {!isComplete && <Notice tone="warning">{t.returnsUnknown}</Notice>}
        {exceptions.length > 0 && (
          <>
            <OutcomeTable file={file} title={t.exceptions} rows={exceptions} labels={labels} />
            <Notice>{isDeclared && !file.collects ? t.declaredExceptionsHint : wordsFor(file).exceptionsHint}</Notice>
          </>
        )}
        <OutcomeTable file={file} title={wordsFor(file).all} rows={outcomes} labels={labels} />
        <Button kind="secondary" icon="download" onClick={save}>
          {t.results}
        </Button>
      </>
    );
  };
  return <Loaded of={loaded}>{content}</Loaded>;
}
