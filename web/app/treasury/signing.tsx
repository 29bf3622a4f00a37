// The confirmations for signing and for rejecting a request.
import { type Api, approve, type Instruction, rejectApproval } from '@syndic/sdk';
import { errorCode, UserError } from '../shared/errors.ts';
import { type Fact, Notice, Text, toast } from '../shared/ui/index.ts';
import { consequenceOf, type Described, kindOf, type Payment, paysAtOnce, spentBy, titleOf } from './describe.ts';
import { recentPayments } from './file/history.ts';
import { moneyOf } from './file/matching.ts';
import { totalsOf } from './file/orders.ts';
import { referenceOf } from './file/spelling.ts';
import { loadFile } from './file/storing.ts';
import type { Labels } from './labels.ts';
import { requestWords as t } from './request-words.ts';
import { apply, findRequest, type Question, type Session } from './session.ts';
import { termsOf } from './wire.ts';

export const isLastSigner = ({ weight }: Session, request: Api['ApprovalRequest']): boolean =>
  weight >= request.weight_missing;

export const isShort = ({ balances }: Session, spent: readonly { asset: string; amount: bigint }[]): boolean =>
  totalsOf(spent).some(
    ([asset, total]) => total > BigInt(balances.find((each) => each.asset === asset)?.available ?? 0),
  );

/** How many of a request's payments were made under another key since it was submitted. */
async function countRepeats(
  session: Session,
  request: Api['ApprovalRequest'],
  own: readonly Payment[],
): Promise<number> {
  if (own.length === 0) return 0;
  const names = (each: Payment): string[] =>
    [each.endToEndId, each.id].flatMap((id) => referenceOf(id) ?? []).map((id) => `${moneyOf(each)} ${id}`);
  const keyOf = ({ run, id }: Payment): string => JSON.stringify([run, id]);
  const keys = new Set(own.filter(({ id }) => id !== undefined).map(keyOf));
  const recent = await recentPayments(session.client, session.account);
  const since = recent.filter((each) => Number(each.time ?? 0) >= Number(request.submitted) && !keys.has(keyOf(each)));
  const paid = new Set(since.flatMap(names));
  return own.filter((each) => names(each).some((name) => paid.has(name))).length;
}

const summaryOf = ({ steps }: Described, labels: Labels): Fact[] =>
  steps.map((step, place) => [t.kinds[kindOf([step])], <Text key={place}>{titleOf(step, labels)}</Text>]);

/** `payments` are those of the request, including the lines of its files. */
export async function signingQuestion(
  session: Session,
  described: Described,
  labels: Labels,
  payments: readonly Payment[],
): Promise<Question> {
  const { request, steps } = described;
  const { reference } = request.terms;
  const [isLast, spent] = [isLastSigner(session, request), spentBy(steps)];
  const repeats = await countRepeats(session, request, payments);
  // Another officer may sign while the confirmation is open, and so make this signature the one that pays.
  const check = async (): Promise<void> => {
    const now = await findRequest(session, reference);
    const isSame = now?.status === 'pending' && isLastSigner(session, now) === isLast;
    if (!isSame || (await countRepeats(session, request, payments)) > repeats) throw new UserError(t.changed);
  };
  return {
    title: t.signTitle,
    confirm: isLast && steps.some(paysAtOnce) ? t.signAndPay : t.sign,
    amount: spent.length > 0 && labels.totals(totalsOf(spent)),
    facts: summaryOf(described, labels),
    details: (
      <>
        <Notice tone={isLast ? 'warning' : 'info'}>
          {consequenceOf(described, labels, session.details.threshold, isLast)}
        </Notice>
        {isShort(session, spent) && (
          <Notice tone="warning">{kindOf(steps) === 'file' ? t.shortFile : t.shortPayment}</Notice>
        )}
        {steps.some(({ kind }) => kind === 'signers') && <Notice tone="warning">{t.keysRule}</Notice>}
        {repeats > 0 && <Notice tone="danger">{t.repeats(repeats)}</Notice>}
      </>
    ),
    consent: repeats > 0 ? t.payAgain : undefined,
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
      if (file?.status !== 'awaiting-approval') continue;
      instructions.push({ type: 'Payout', value: { type: 'Cancel', payer: session.account, opened: file.payout } });
    }
    await apply(session, { id: `reject:${terms.reference}`, since, instructions });
  };
  const details = <p class="muted">{t.rejectRule}</p>;
  return { title: t.rejectTitle, confirm: t.reject, danger: true, facts: summaryOf(described, labels), details, run };
}

/** A request for a file that does not exist can still be rejected. */
function unlessMissing(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
  return undefined;
}
