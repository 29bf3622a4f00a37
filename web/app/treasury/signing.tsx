// The confirmations for signing and for rejecting a request.
import { type Api, approve, type Instruction, rejectApproval } from '@syndic/sdk';
import { findRequest, termsOf } from '../shared/approvals.ts';
import { errorCode, UserError } from '../shared/errors.ts';
import { paysAgain } from '../shared/identity.ts';
import { ProposedInstructions } from '../shared/sentences/proposed.tsx';
import { asStop, type Check, type CheckOptions, checkPayments, otherOf } from '../shared/similar.ts';
import { type Fact, Notice, Text, toast } from '../shared/ui/index.ts';
import { debitWords } from './debit-words.ts';
import { consequenceOf, type Described, hasSentence, isCollection, kindOf } from './describe.ts';
import { runsAtOnce, spentBy, titleOf } from './describe.ts';
import { intendedOf, type Payment, plannedOf, totalsOf } from './file/orders.ts';
import { cancellation, loadFile } from './file/storing.ts';
import type { Labels } from './labels.ts';
import { requestWords as t } from './request-words.ts';
import { apply, type Question, type Session } from './session.ts';
import { voidedNotice } from './voided.tsx';
import { words } from './words.ts';

export const isLastSigner = ({ weight }: Session, request: Api['ApprovalRequest']): boolean =>
  weight >= request.weight_missing;

export const isShort = ({ balances }: Session, spent: readonly { asset: string; amount: bigint }[]): boolean =>
  totalsOf(spent).some(
    ([asset, total]) => total > BigInt(balances.find((each) => each.asset === asset)?.available ?? 0),
  );

const REPEATS_NAMED = 10;

/** Whether a payment under another key may be the same one. The ledger itself refuses a used key or identity. */
function mayRepeat({ status, reason, payment }: Check, identity = ''): boolean {
  // The ledger pays a later attempt even if the earlier one was not returned. The attempt ends the key text.
  if (reason === 'identity') return paysAgain(identity) && identity > (payment?.identity ?? '');
  return status === 'resembles' ? payment !== undefined && reason !== 'returned' : reason === 'decision';
}

function namesOf(payments: readonly Api['IntendedPayment'][]): string {
  const names = payments.slice(0, REPEATS_NAMED).map((each) => each.order ?? each.end_to_end_id ?? each.payee);
  return names.join(', ') + (payments.length > REPEATS_NAMED ? '…' : '');
}

/** Names the payments that pay their invoice or period again, and those that the ledger may refuse for it. */
function identityNotices(payments: readonly Api['IntendedPayment'][], checks: readonly Check[]) {
  const found = {
    again: payments.filter(({ identity = '' }) => paysAgain(identity)),
    identity: payments.filter(({ identity }, place) => {
      const check = checks[place];
      return check?.reason === 'identity' && !mayRepeat(check, identity);
    }),
    returned: payments.filter((_, place) => checks[place]?.reason === 'returned'),
  };
  return (['again', 'identity', 'returned'] as const)
    .filter((kind) => found[kind].length > 0)
    .map((kind) => (
      <Notice key={kind} tone={kind === 'again' ? 'danger' : 'warning'}>
        <Text>{t.identities[kind](namesOf(found[kind]))}</Text>
      </Notice>
    ));
}

/** Checks stored or submitted payments, for the confirmation of their next step. `recheck` throws if it finds more. */
export async function findRepeats(session: Session, all: readonly Payment[], options: CheckOptions) {
  const named = all.filter((each) => each.id ?? each.endToEndId ?? each.identity);
  const payments = named.map((each) => intendedOf(session.account, each));
  const find = () => checkPayments(session.client, payments, options).catch(asStop);
  const isRepeat = (check: Check, place: number): boolean => mayRepeat(check, payments[place]?.identity);
  const first = await find();
  const [checks, stop] = first instanceof Error ? [[], first] : [first];
  const accepted = new Set(checks.filter(isRepeat).map(otherOf));
  const recheck = async (): Promise<void> => {
    const now = await find();
    if (now instanceof Error) {
      if (!stop) throw now;
    } else if (now.filter(isRepeat).some((check) => !accepted.has(otherOf(check)))) throw new UserError(t.changed);
  };
  const repeats = checks.flatMap((check, place) => (isRepeat(check, place) && payments[place]) || []);
  const identities = identityNotices(payments, checks);
  if (!stop && repeats.length === 0) return { notice: identities, recheck };
  const notice = (
    <>
      {identities}
      <Notice tone="danger">
        <Text>{stop?.message ?? t.repeats(repeats.length, namesOf(repeats))}</Text>
      </Notice>
    </>
  );
  return { notice, consent: stop ? words.insist : t.payAgain, recheck };
}

const summaryOf = ({ steps }: Described, labels: Labels): Fact[] =>
  steps.map((step, place) => [t.kinds[kindOf([step])], <Text key={place}>{titleOf(step, labels)}</Text>]);

/** `lines` are those of the request's files. */
export async function signingQuestion(
  session: Session,
  described: Described,
  labels: Labels,
  lines: readonly Payment[],
): Promise<Question> {
  const { request, steps } = described;
  const payments = [...steps.flatMap((step) => (step.kind === 'payment' ? step.payment : [])), ...lines];
  const { reference } = request.terms;
  const [isLast, spent] = [isLastSigner(session, request), spentBy(steps)];
  const repeats = await findRepeats(session, payments, {
    file: steps.some(({ kind }) => kind === 'file'),
    paid_since: request.submitted,
  });
  const voided = steps.some(({ kind }) => kind === 'signers') && (await voidedNotice(session, reference));
  // Another officer may sign while the confirmation is open, and so make this signature the one that pays.
  const check = async (): Promise<void> => {
    const now = await findRequest(session, reference);
    const isSame = now?.status === 'pending' && isLastSigner(session, now) === isLast;
    if (!isSame) throw new UserError(t.changed);
    await repeats.recheck();
  };
  const running = isLast ? steps.filter(runsAtOnce) : [];
  const planned = lines.filter(({ debit }) => !debit).map((line) => plannedOf(session.account, line));
  return {
    title: t.signTitle,
    confirm: running.length === 0 ? t.sign : running.every(isCollection) ? debitWords.signAndCollect : t.signAndPay,
    amount: spent.length > 0 && labels.totals(totalsOf(spent)),
    facts: summaryOf(described, labels),
    details: (
      <>
        {steps.some(hasSentence) && <ProposedInstructions request={request} client={session.client} />}
        <Notice tone={isLast ? 'warning' : 'info'}>
          {consequenceOf(described, labels, session.details.threshold, isLast)}
        </Notice>
        {isShort(session, spent) && (
          <Notice tone="warning">{kindOf(steps) === 'file' ? t.shortFile : t.shortPayment}</Notice>
        )}
        {voided}
        {repeats.notice}
      </>
    ),
    subject: { instructions: described.instructions, payments: planned },
    consent: repeats.consent,
    run: async (since) => {
      const instructions = [approve(termsOf(request), session.signer.publicKey)];
      await apply(session, { id: `approve:${reference}`, since, instructions, check }).catch((error: unknown) => {
        if (errorCode(error) !== 'approval_already_given') throw error;
      });
      toast(t.signed);
    },
  };
}

/** Rejecting a file's request also cancels the file, so that its rows can be uploaded again. */
export function rejectionQuestion(session: Session, described: Described, labels: Labels): Question {
  const { terms } = described.request;
  const run = async (since: number): Promise<void> => {
    const instructions: Instruction[] = [rejectApproval(terms, session.signer.publicKey)];
    for (const step of described.steps) {
      const file = step.kind === 'file' ? await loadFile(session, step.payout).catch(unlessMissing) : undefined;
      if (file?.status === 'awaiting-approval') instructions.push(cancellation(file));
    }
    await apply(session, { id: `reject:${terms.reference}`, since, instructions });
  };
  const details = <p class="muted">{kindOf(described.steps) === 'debits' ? debitWords.rejectRule : t.rejectRule}</p>;
  return { title: t.rejectTitle, confirm: t.reject, danger: true, facts: summaryOf(described, labels), details, run };
}

/** A request for a file that does not exist can still be rejected. */
function unlessMissing(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
  return undefined;
}
