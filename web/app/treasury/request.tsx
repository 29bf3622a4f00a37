// One approval request: what it does, who has signed, and the buttons to sign or reject it.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { findRequest, isOpen } from '../shared/approvals.ts';
import { refusalText, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { paysAgain } from '../shared/identity.ts';
import { ProposedInstructions } from '../shared/sentences/proposed.tsx';
import { Badge, Button, ErrorNotice, type Fact, Facts, Loaded, Loading, Notice, Text } from '../shared/ui/index.ts';
import { debitWords } from './debit-words.ts';
import { awaits, consequenceOf, describe, type Described, hasSentence, kindOf, labelsFor } from './describe.ts';
import { isCollection, progressOf, releasedBy, type Step, titleOf, withFiles } from './describe.ts';
import { FileReviews, loadReviews } from './file-review.tsx';
import { type Payment, paymentOfLine } from './file/orders.ts';
import { checkedLines, listFiles, loadFile } from './file/storing.ts';
import { fileStatusOf } from './files.tsx';
import { keyName, type Labels } from './labels.ts';
import { PagedTable } from './paged-table.tsx';
import { requestWords as t } from './request-words.ts';
import { type Session, useTreasury } from './session.ts';
import { isLastSigner, rejectionQuestion, signingQuestion } from './signing.tsx';
import type { StoredFile } from './wire.ts';
import { words } from './words.ts';

export function RequestScreen({ reference }: { reference: string }): JSX.Element {
  const treasury = useTreasury();
  const load = async () => {
    const request = await findRequest(treasury, reference);
    if (!request) throw new UserError(t.notFound);
    const described = describe(request);
    const { steps } = described;
    const isReleased = request.status === 'executed' && releasedBy(steps).length > 0;
    const files = isReleased || steps.some(({ kind }) => kind === 'cancel-file') ? await listFiles(treasury) : [];
    return { described: withFiles(described, files), files, labels: await labelsFor(steps) };
  };
  const loaded = useLoad(load, [reference, treasury.round], { every: 1500 });
  return <Loaded of={loaded}>{(data) => <Request {...data} />}</Loaded>;
}

/** Executing a file's request only releases the file, which can still become void, so its own status counts. */
export function statusOf({ request, steps }: Described, threshold: number, files: StoredFile[]): string {
  if (request.status === 'pending') return progressOf(request, threshold);
  const released = releasedBy(steps).map((id) => files.find(({ payout }) => payout === id));
  if (request.status === 'executed' && released.length > 0) {
    return [...new Set(released.map((file) => (file ? fileStatusOf(file) : t.released)))].join('; ');
  }
  return request.status === 'executed' && kindOf(steps) === 'payment' ? t.paid : t.statuses[request.status];
}

/** The lines of the files that a pending request releases. */
async function loadLines(session: Session, { request, steps }: Described): Promise<Payment[]> {
  const payments: Payment[] = [];
  for (const step of request.status === 'pending' ? steps : []) {
    if (step.kind !== 'file') continue;
    if ((await loadFile(session, step.payout)).status !== 'awaiting-approval') throw new UserError(t.fileEnded);
    for (const line of await checkedLines(session, step.payout, step.header)) {
      payments.push(paymentOfLine(line, step.header.from));
    }
  }
  return payments;
}

function identityText({ identity, debit }: Payment): JSX.Element | string | undefined {
  if (identity === undefined) return undefined;
  if (paysAgain(identity)) return <Badge tone="danger">{t.paidAgain}</Badge>;
  return debit ? debitWords.collectedOnce : t.paidOnce;
}

function factsOf(session: Session, step: Step, labels: Labels, isPending: boolean): Fact[] {
  if (step.kind === 'payment') {
    const { payee, amount, asset, endToEndId, id, remittance, identity } = step.payment;
    return [
      [words.payee, labels.party(payee)],
      [words.amount, labels.money(amount, asset)],
      (endToEndId ?? id) && [words.reference, <Text key="reference">{endToEndId ?? id}</Text>],
      remittance && [words.message, <Text key="message">{remittance}</Text>],
      identity && [t.identity, identityText(step.payment)],
    ];
  }
  if (step.kind === 'file') {
    const { from } = step.header;
    return [[isCollection(step) ? debitWords.collectOn : words.payOn, from > 0n ? dateTime(from) : words.onApproval]];
  }
  if (step.kind !== 'signers') return [];
  const has = (keys: readonly { key: string }[], wanted: string): boolean => keys.some(({ key }) => key === wanted);
  const removed = isPending ? session.details.keys.filter(({ key }) => !has(step.keys.keys, key)) : [];
  return [
    [t.needed, step.keys.threshold],
    ...step.keys.keys.map(({ key, weight }): Fact => [
      isPending && !has(session.details.keys, key) ? t.added : words.signers,
      <>
        {t.weighs(keyName(session, key), weight)}
        <span class="whole-key mono small">{key}</span>
      </>,
    ]),
    ...removed.map(({ key }): Fact => [t.removed, keyName(session, key)]),
  ];
}

function StepCard({ step, labels, isPending }: { step: Step; labels: Labels; isPending: boolean }): JSX.Element {
  const treasury = useTreasury();
  const facts = factsOf(treasury, step, labels, isPending);
  return (
    <section class="card stack">
      <h3>
        <Text>{titleOf(step, labels)}</Text>
      </h3>
      {facts.length > 0 && <Facts items={facts} />}
      {'payout' in step && (
        <a href={`#/file/${step.payout}`}>{isCollection(step) ? debitWords.openFile : t.openFile}</a>
      )}
      {step.kind === 'agreement' && <a href={`#/agreement/${step.agreement}`}>{t.openAgreement}</a>}
    </section>
  );
}

function Signatures({ request }: { request: Api['ApprovalRequest'] }): JSX.Element {
  const treasury = useTreasury();
  const names = (keys: readonly string[]): string => keys.map((key) => keyName(treasury, key)).join(', ');
  const { terms, rejected_by: rejectedBy } = request;
  return (
    <section class="card">
      <Facts
        items={[
          [t.signedBy, names(request.approved_by) || t.nobody],
          request.awaited.length > 0 && [t.awaited, names(request.awaited.map(({ key }) => key))],
          rejectedBy && [t.rejectedBy, names([rejectedBy])],
          [t.submittedBy, names([request.submitted_by])],
          [t.submitted, dateTime(request.submitted)],
          isOpen(request) && [t.expires, dateTime(terms.expires)],
          terms.note && [t.note, <Text key="note">{terms.note}</Text>],
        ]}
      />
    </section>
  );
}

/** The lines are all payments or all direct debits. */
function Lines({ lines, labels }: { lines: readonly Payment[]; labels: Labels }): JSX.Element | null {
  const { account } = useTreasury();
  if (lines.length === 0) return null;
  const collects = lines.some(({ debit }) => debit);
  // A platform collects for its sub-merchants.
  const hasPayees = !collects || lines.some(({ payee }) => payee !== account);
  const identities = { heading: t.identity, cell: identityText };
  const debtors = [
    { heading: debitWords.debtor, cell: ({ debit }: Payment) => debit?.debtor },
    { heading: debitWords.mandate, cell: ({ debit }: Payment) => <Text>{debit?.mandate}</Text> },
  ];
  return (
    <section class="card stack">
      <PagedTable
        label={(collects ? debitWords.debits : words.payments)(lines.length)}
        rows={lines}
        columns={[
          { heading: words.orderId, cell: ({ id }) => <Text>{id}</Text> },
          ...(collects ? debtors : []),
          ...(hasPayees ? [{ heading: words.payee, cell: ({ payee }: Payment) => payee }] : []),
          { heading: words.amount, isNumber: true, cell: ({ amount, asset }) => labels.money(amount, asset) },
          ...(lines.some(({ identity }) => identity) ? [identities] : []),
          { heading: words.message, cell: ({ remittance }) => <Text>{remittance}</Text> },
        ]}
      />
    </section>
  );
}

interface RequestProps {
  described: Described;
  labels: Labels;
  files: StoredFile[];
}

function Request({ described, labels, files }: RequestProps): JSX.Element {
  const treasury = useTreasury();
  const { request, steps } = described;
  const { ask, signer, weight, details } = treasury;
  const isPending = request.status === 'pending';
  const lines = useLoad(() => loadLines(treasury, described), [request.transaction, isPending]);
  const reviewed = isPending ? releasedBy(steps) : [];
  const { reference } = request.terms;
  const reviews = useLoad(() => loadReviews(treasury, reviewed, reference), [request.transaction, isPending]);
  const subjectOf = (payout: string): string | undefined =>
    steps.flatMap((step) => (step.kind === 'file' && step.payout === payout ? titleOf(step, labels) : []))[0];
  const sign = useAction(async (fileLines: Payment[]) => {
    ask(await signingQuestion(treasury, described, labels, fileLines));
  });
  const { data: fileLines } = lines;
  const isDone = request.status === 'executed' && releasedBy(steps).length === 0;
  const mustSign = awaits(request, signer.publicKey);
  return (
    <>
      <div class="spread">
        <h2>{t.kinds[kindOf(steps)]}</h2>
        <span role="status">
          <Badge tone={isDone ? 'success' : isOpen(request) ? 'info' : undefined}>
            {statusOf(described, details.threshold, files)}
          </Badge>
        </span>
      </div>
      {steps.map((step, place) => (
        <StepCard key={place} step={step} labels={labels} isPending={isPending} />
      ))}
      {steps.some(hasSentence) && (
        <section class="card stack">
          <ProposedInstructions request={request} client={treasury.client} />
        </section>
      )}
      {steps.some((step) => step.kind === 'other' && !step.name) && (
        <Notice tone="warning">
          <p>{t.untranslated}</p>
          {request.meaning.map((sentence, place) => (
            <p key={place} lang="en">
              <Text>{sentence}</Text>
            </p>
          ))}
        </Notice>
      )}
      {!lines.error && <FileReviews of={reviews} subjectOf={subjectOf} />}
      {lines.loading && !reviews.loading && <Loading />}
      <Lines lines={fileLines?.filter(({ debit }) => !debit) ?? []} labels={labels} />
      <Lines lines={fileLines?.filter(({ debit }) => debit) ?? []} labels={labels} />
      <Signatures request={request} />
      {request.blocked && (
        <Notice tone="warning">
          {t.blocked} {refusalText(request.blocked)}
        </Notice>
      )}
      {isPending && weight === 0 && <Notice>{t.readOnly}</Notice>}
      <ErrorNotice error={lines.error ?? sign.error} />
      {mustSign && fileLines && !reviews.loading && (
        <>
          <p>{consequenceOf(described, labels, details.threshold, isLastSigner(treasury, request))}</p>
          <Button block busy={sign.busy} onClick={() => sign.run(fileLines)}>
            {t.sign}
          </Button>
        </>
      )}
      {isOpen(request) && (weight > 0 || request.submitted_by === signer.publicKey) && (
        <Button kind="quiet" block onClick={() => ask(rejectionQuestion(treasury, described, labels))}>
          {t.reject}
        </Button>
      )}
    </>
  );
}
