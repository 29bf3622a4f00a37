// An approval request in words. They come from the instructions that are signed, not from the node's description.
import { type Api, approvalInstructions, type Instruction, type KeySet, type PayoutHeader } from '@syndic/sdk';
import { termsOf } from '../shared/approvals.ts';
import { dateTime } from '../shared/format.ts';
import { isIdentity } from '../shared/identity.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { kindName } from '../shared/sentences/kinds.ts';
import { recoveryWords } from '../shared/ui/recovery-notice.tsx';
import { debitWords } from './debit-words.ts';
import type { Payment } from './file/orders.ts';
import { type Labels, loadLabels } from './labels.ts';
import { requestWords as t } from './request-words.ts';
import type { StoredFile } from './wire.ts';
import { words } from './words.ts';

export type Step =
  | { kind: 'payment'; payment: Payment }
  | { kind: 'file'; payout: string; header: PayoutHeader }
  /** The instruction does not say whether the file collects: see `withFiles`. */
  | { kind: 'cancel-file'; payout: string; collects?: boolean }
  | { kind: 'signers'; keys: KeySet }
  | { kind: 'agreement'; agreement: string; clause?: number }
  | { kind: 'stop-recovery' }
  /** A restricted key. Without a label, it is revoked. */
  | { kind: 'key'; key: string; label?: string }
  /** `name` is the API's kind of an instruction that the desk proposes. */
  | { kind: 'other'; name?: string };

const DESK_KINDS: Record<string, string> = {
  RequestCreate: 'request-create',
  RequestCancel: 'request-cancel',
  Checkout: 'checkout',
  CardIssue: 'card-issue',
  CardCancel: 'card-cancel',
  CardReissue: 'card-reissue',
  GiftReturn: 'gift-return',
  PaymentReturn: 'return',
};

/** The identity that the last instruction claims for the owner's only payment. */
function identityOf(instructions: readonly Instruction[], owner: string): string | undefined {
  const last = instructions[instructions.length - 1];
  if (last?.type !== 'Idempotency' || last.value.type !== 'Claim') return undefined;
  const { by, key } = last.value;
  return by === owner && isIdentity(key) ? key : undefined;
}

function stepOf(each: Instruction, owner: string, identity: string | undefined): Step {
  if (each.type === 'Transfer' && each.from === owner && each.amount.type === 'Exact') {
    const { to: payee, asset, endToEndId, remittance, order } = each;
    const payment = { payee, asset, amount: each.amount.value, endToEndId, remittance, ...order, identity };
    return { kind: 'payment', payment };
  }
  if (each.type === 'AccountSetKeys' && each.account === owner) return { kind: 'signers', keys: each.keys };
  if (each.type === 'KeyRecovery' && each.account === owner && each.action.type === 'Object') {
    return { kind: 'stop-recovery' };
  }
  if (each.type === 'RestrictedKey') {
    const { value } = each;
    if (value.type === 'Grant') return { kind: 'key', key: value.key.key, label: value.terms.label };
    return { kind: 'key', key: value.key };
  }
  if (each.type === 'Payout') {
    const { value } = each;
    if (value.type === 'Release') return { kind: 'file', payout: value.payout.opened, header: value.header };
    if (value.type === 'Cancel') return { kind: 'cancel-file', payout: value.opened };
  }
  if (each.type === 'Agreement') {
    const { value } = each;
    if (value.type === 'Approve') return { kind: 'agreement', agreement: value.agreement, clause: value.clause };
    if (value.type === 'Cancel') return { kind: 'agreement', agreement: value.agreement };
  }
  return { kind: 'other', name: DESK_KINDS[each.type === 'Card' ? `Card${each.value.type}` : each.type] };
}

export interface Described {
  request: Api['ApprovalRequest'];
  steps: Step[];
  /** Empty if the page cannot decode them. */
  instructions: Instruction[];
}

export function describe(request: Api['ApprovalRequest']): Described {
  try {
    const { owner } = request.terms;
    const all = approvalInstructions(termsOf(request));
    const instructions = all.filter(({ type }) => type !== 'Idempotency');
    if (instructions.length > 0)
      return { request, instructions, steps: instructions.map((each) => stepOf(each, owner, identityOf(all, owner))) };
  } catch {
    // An instruction of a newer protocol must not hide the other requests.
  }
  return { request, instructions: [], steps: [{ kind: 'other' }] };
}

/** Marks the steps that cancel one of the account's files of direct debits. */
export function withFiles(described: Described, files: readonly StoredFile[]): Described {
  const collects = (id: string): boolean => files.some((file) => file.payout === id && file.collects);
  const marked = (step: Step): Step => (step.kind === 'cancel-file' ? { ...step, collects: collects(step.payout) } : step);
  return { ...described, steps: described.steps.map(marked) };
}

/** Whether a step releases or cancels a file of direct debits. */
export const isCollection = (step: Step): boolean =>
  step.kind === 'file' ? step.header.mode === 'Collect' : step.kind === 'cancel-file' && step.collects === true;

/** The ids of the files that the steps release. */
export const releasedBy = (steps: readonly Step[]): string[] =>
  steps.flatMap((step) => (step.kind === 'file' ? step.payout : []));

const amountsOf = (steps: readonly Step[]): { asset: string; amount: bigint }[] =>
  steps.flatMap((step) => {
    if (step.kind === 'file') return step.header.totals.map(([asset, amount]) => ({ asset, amount }));
    return step.kind === 'payment' ? [step.payment] : [];
  });

/** What the steps take from the account, for each payment and each total of a file of payments. */
export const spentBy = (steps: readonly Step[]) => amountsOf(steps.filter((step) => !isCollection(step)));

export const labelsFor = (steps: readonly Step[], moreAssets: readonly string[] = []): Promise<Labels> =>
  loadLabels(
    [...amountsOf(steps).map(({ asset }) => asset), ...moreAssets],
    steps.flatMap((step) => (step.kind === 'payment' ? step.payment.payee : [])),
  );

export function kindOf(steps: readonly Step[]): 'payment' | 'file' | 'debits' | 'proposal' {
  if (steps.every(({ kind }) => kind === 'payment')) return 'payment';
  const paying = steps.filter(({ kind }) => kind !== 'cancel-file');
  if (paying.length === 0 || paying.some(({ kind }) => kind !== 'file')) return 'proposal';
  return paying.every(isCollection) ? 'debits' : 'file';
}

export function titleOf(step: Step, labels: Labels): string {
  switch (step.kind) {
    case 'payment':
      return t.paymentTitle(labels.money(step.payment.amount, step.payment.asset), labels.party(step.payment.payee));
    case 'file': {
      const { run, count, totals } = step.header;
      const [name, sum] = [`\u2068${run}\u2069`, labels.totals(totals)];
      if (isCollection(step)) return debitWords.title(name, debitWords.debits(count), sum);
      return t.fileTitle(name, words.payments(count), sum);
    }
    case 'cancel-file':
      return step.collects ? debitWords.cancelTitle : t.cancelFileTitle;
    case 'signers':
      return t.signersTitle;
    case 'agreement':
      return step.clause === undefined ? t.endTitle : t.clauseTitle(step.clause);
    case 'stop-recovery':
      return recoveryWords.stop;
    case 'key':
      return step.label === undefined ? t.revokeTitle : t.grantTitle(`\u2068${step.label}\u2069`);
    case 'other':
      return step.name ? kindName(step.name) : t.otherTitle;
  }
}

/** Whether the last signature moves money at once, in either direction. */
export const runsAtOnce = (step: Step): boolean =>
  step.kind === 'payment' || (step.kind === 'file' && Number(step.header.from) <= ledgerNow());

function effectOf(step: Step, labels: Labels, isLast: boolean): string {
  const now = isLast ? t.now : '';
  switch (step.kind) {
    case 'payment':
      return t.pays(labels.money(step.payment.amount, step.payment.asset), labels.party(step.payment.payee), now);
    case 'file': {
      const { count, totals, from, mode } = step.header;
      const sum = labels.totals(totals);
      if (isCollection(step)) {
        return debitWords.collects(sum, debitWords.debits(count), runsAtOnce(step) ? now : t.on(dateTime(from)));
      }
      if (runsAtOnce(step)) return t.paysFile(sum, words.payments(count), now);
      const later = t.paysFile(sum, words.payments(count), t.on(dateTime(from)));
      return mode === 'AllOrNothing' ? t.reservesFile(sum) + t.and + later : later;
    }
    case 'cancel-file':
      return step.collects ? debitWords.cancels : t.cancelsFile;
    case 'signers':
      return t.setsSigners(
        step.keys.threshold,
        step.keys.keys.reduce((sum, { weight }) => sum + weight, 0),
      );
    case 'agreement':
      return step.clause === undefined ? t.endsAgreement : t.approvesClause;
    case 'stop-recovery':
      return recoveryWords.effect;
    case 'key':
      return step.label === undefined ? t.revokesKey : t.grantsKey;
    case 'other':
      return t.executes;
  }
}

export const progressOf = (request: Api['ApprovalRequest'], threshold: number): string =>
  t.progress(threshold - request.weight_missing, threshold);

export const awaits = (request: Api['ApprovalRequest'], key: string): boolean =>
  request.status === 'pending' && request.awaited.some((each) => each.key === key);

/** Who has signed, and what this officer's signature does. */
export function consequenceOf(
  { request, steps }: Described,
  labels: Labels,
  threshold: number,
  isLast: boolean,
): string {
  const effects = steps.map((step) => effectOf(step, labels, isLast));
  // Two equal payments are both named.
  const general = [t.executes, t.grantsKey, t.revokesKey];
  const effect = effects.filter((text, at) => !general.includes(text) || effects.indexOf(text) === at).join(t.and);
  return (isLast ? t.last : t.notLast)(progressOf(request, threshold), effect);
}

/** Whether the step's details are shown as the instruction's sentence. */
export const hasSentence = (step: Step): boolean => step.kind === 'key' || (step.kind === 'other' && !!step.name);
