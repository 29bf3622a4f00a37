// One agreement with its clauses and the steps that the reader can take. The wallet and the treasury page both show it.
import type {
  AgreementClause,
  AgreementCondition,
  AgreementInstruction,
  AgreementPayment,
  Instruction,
} from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Badge, Button, Facts, Notice, Text } from '../shared/ui/index.ts';
import { awaitsKey, ownSignatures, paidAtOnce, turnOf } from './agreement-signing.ts';
import { type AgreementView, reservedBy } from './agreement-terms.ts';
import { agreementWords as t } from './agreement-words.ts';
import { type Sum, sumsText, sumText } from './assets.ts';
import type { Fact } from './flow.tsx';
import type { ResultKind } from './results.ts';
import { words } from './words.ts';

/** Something to confirm and sign. */
export interface AgreementStep {
  id: string;
  title: string;
  result: ResultKind;
  facts: Fact[];
  details: ComponentChildren;
  instructions: Instruction[];
  /** Whether the account must sign it with its full threshold, and not with any one key. */
  needsThreshold: boolean;
  confirm?: string | undefined;
  /** What it may pay from the account at once. */
  amount?: string | undefined;
  spends?: Sum[];
  isDangerous?: boolean;
  /** Throws if the step would no longer do what `details` says. */
  check?: () => Promise<void>;
}

/** Writes the terms as phrases, from the reader's point of view. */
function phrasesFor({ assets, shops, own }: AgreementView) {
  const name = (party: string): string => {
    if (party === own.account) return own.keys.length > 1 ? t.yourAccount : t.you;
    return shops.has(party) ? `\u2068${shops.get(party) ?? ''}\u2069 (${party})` : party;
  };
  const names = (parties: readonly string[]) => parties.map(name).join(', ');
  const payment = ({ from, to, asset, amount }: AgreementPayment) => {
    const of = assets.get(asset);
    if (!of) throw new Error(`the asset ${asset} is not loaded`);
    return t.payment(name(from), sumText({ amount, of }), name(to));
  };
  const condition = (each: AgreementCondition): string => {
    switch (each.type) {
      case 'After':
        return t.after(dateTime(each.time));
      case 'Preimage':
        return t.preimage(each.sha256);
      case 'Approved':
        return t.approved(names(each.by), each.atLeast, each.by.length);
      case 'Attested':
        return t.attested(each.institution, each.topic, each.min, each.max);
      case 'Paid':
        return t.paid(payment(each.payment), each.endToEndId);
      case 'Performed':
        return t.performed(each.clause);
    }
  };
  const payments = (all: readonly AgreementPayment[]) => <Text>{all.map(payment).join('; ') || t.noPayment}</Text>;
  const clause = ({ when, then, deadline, otherwise, arbiter }: AgreementClause): Fact[] => {
    const alternatives = when.map((conditions) => conditions.map(condition).join(t.and) || t.always);
    return [
      alternatives.length === 0 && [t.when, t.never],
      ...alternatives.map((text, index): Fact => [index === 0 ? t.when : t.or, <Text key={index}>{text}</Text>]),
      [t.then, payments(then)],
      [t.deadline, dateTime(deadline)],
      [t.otherwise, payments(otherwise)],
      arbiter !== undefined && [t.arbiter, name(arbiter)],
    ];
  };
  return { names, clause, payment };
}

function stepOf(view: AgreementView, title: string, rule: string, result: ResultKind, value: AgreementInstruction) {
  const step: AgreementStep = {
    id: `agreement:${value.type}:${view.agreement.id}:${'clause' in value ? value.clause : ''}`,
    title,
    result,
    facts: [[t.title, <Text key="title">{view.terms.title}</Text>]],
    details: <p class="muted small">{rule}</p>,
    instructions: [{ type: 'Agreement', value }],
    needsThreshold: value.type !== 'Sign' && value.type !== 'Withdraw',
  };
  return step;
}

/** What a key's signature does now, in words. */
function effectOf(view: AgreementView, key: string) {
  const { agreement, terms, own } = view;
  const [turn, atOnce] = [turnOf(agreement, own, key), paidAtOnce(terms.clauses, ledgerNow())];
  const list = (payments: AgreementPayment[]): string => payments.map(phrasesFor(view).payment).join('; ');
  const reserved = sumsText(reservedBy(view, atOnce.clauses));
  const effects = [atOnce.payments.length > 0 && t.pays(list(atOnce.payments)), reserved && t.reservesSum(reserved)];
  const sentences = [
    own.keys.length > 1 && t.sentence(t.progress(ownSignatures(agreement, own).weight, own.threshold)),
    t.turns[turn](effects.filter(Boolean).join(t.and) || t.activates),
    atOnce.attested.length > 0 && ` ${t.ifAttested(list(atOnce.attested))}`,
  ];
  const paid = [...view.assets.values()].flatMap((of) => {
    const payments = atOnce.payments.filter(({ from, asset }) => from === own.account && asset === of.asset);
    const amount = payments.reduce((sum, each) => sum + each.amount, 0n);
    return amount > 0n && turn !== 'not-last' ? [{ amount, of }] : [];
  });
  return { turn, reserved, paid: sumsText(paid), text: sentences.filter(Boolean).join('') };
}

function signingStep(view: AgreementView, key: string): AgreementStep {
  const { turn, reserved, paid, text } = effectOf(view, key);
  const value = { type: 'Sign' as const, terms: view.terms, party: view.own.account, keys: [key] };
  const step = stepOf(view, t.signNow, t.signRule, 'agreementSigned', value);
  return {
    ...step,
    confirm: paid ? t.signAndPay : undefined,
    amount: paid || undefined,
    facts: [...step.facts, reserved !== '' && [t.reserves, <Text key="reserves">{reserved}</Text>]],
    details: (
      <>
        <Notice tone={turn === 'not-last' ? 'info' : 'warning'}>
          <Text>{text}</Text>
        </Notice>
        {step.details}
      </>
    ),
    spends: reservedBy(view),
    // Another signature may arrive while the confirmation is open, and so make this one the last.
    check: async () => {
      if (effectOf(await view.reload(), key).text !== text) throw new UserError(t.changed);
    },
  };
}

interface Props {
  view: AgreementView;
  ownKey: string;
  keyName: (key: string) => string;
  review: (step: AgreementStep) => void;
  /** Shown in place of the steps that need the account's threshold, where the page cannot collect it. */
  instead?: ComponentChildren;
}

function Clauses({ view, review, instead }: Props): JSX.Element {
  const [{ agreement, terms }, { account }, phrases] = [view, view.own, phrasesFor(view)];
  const card = (clause: AgreementClause, index: number) => {
    const { outcome = 'open', approvals = [] } = agreement.clauses[index] ?? {};
    const isApprover = clause.when.flat().some((each) => each.type === 'Approved' && each.by.includes(account));
    const canApprove =
      agreement.status === 'active' && outcome === 'open' && isApprover && !approvals.includes(account);
    const approve = () => {
      const value = { type: 'Approve' as const, agreement: agreement.id, clause: index + 1, by: account };
      review({ ...stepOf(view, t.approve, t.approveRule, 'clauseApproved', value), facts: phrases.clause(clause) });
    };
    return (
      <section key={index} class="card stack">
        <div class="spread">
          <h3>{t.clause(index + 1)}</h3>
          {agreement.status !== 'draft' && <Badge>{t.outcomes[outcome]}</Badge>}
        </div>
        <Facts items={[...phrases.clause(clause), approvals.length > 0 && [t.approvedBy, phrases.names(approvals)]]} />
        {canApprove && !instead && (
          <Button kind="primary" block onClick={approve}>
            {t.approve}
          </Button>
        )}
      </section>
    );
  };
  return <>{terms.clauses.map(card)}</>;
}

/** The other parties that have a signature, and each key of the reader's own account that has signed. */
function signedBy({ view, keyName }: Props): string {
  const { agreement, own } = view;
  const others = [...new Set(agreement.signatures.map(({ party }) => party))].filter((party) => party !== own.account);
  const names = [...ownSignatures(agreement, own).keys.map(keyName), phrasesFor(view).names(others)];
  return names.filter(Boolean).join(', ') || t.nobody;
}

export function Agreement(props: Props): JSX.Element {
  const { view, ownKey, review, instead } = props;
  const { agreement, terms, own } = view;
  const [{ id, status, cancelled_by: cancelledBy }, { account }, phrases] = [agreement, own, phrasesFor(view)];
  const isParty = terms.parties.includes(account);
  const isPayee = terms.clauses.some(({ then, otherwise }) => [...then, ...otherwise].some(({ to }) => to === account));
  const [mustSign, isDraft] = [awaitsKey(agreement, own, ownKey), status === 'draft'];
  const progress = t.progress(ownSignatures(agreement, own).weight, own.threshold);
  const withdraw = () => {
    const value = { type: 'Withdraw' as const, agreement: id, party: account };
    review({ ...stepOf(view, t.withdraw, t.withdrawRule, 'agreementWithdrawn', value), isDangerous: true });
  };
  const cancel = () =>
    review(stepOf(view, t.cancel, t.cancelRule, 'cancelConsented', { type: 'Cancel', agreement: id, by: account }));
  return (
    <>
      <section class="card stack">
        <h2>
          <Text>{terms.title || t.title}</Text>
        </h2>
        <Facts
          items={[
            [words.status, mustSign ? t.awaitsYou : t.statuses[status]],
            [words.reference, <Text key="reference">{terms.reference}</Text>],
            [t.parties, phrases.names(terms.parties)],
            isDraft && [t.signedBy, signedBy(props) + (isParty && own.keys.length > 1 ? ` · ${progress}` : '')],
            isDraft && [t.signBy, dateTime(terms.signBy)],
            cancelledBy.length > 0 && [t.cancelledBy, phrases.names(cancelledBy)],
          ]}
        />
      </section>
      <Clauses {...props} />
      {mustSign && (
        <>
          <p>
            <Text>{effectOf(view, ownKey).text}</Text>
          </p>
          <Button kind="primary" block onClick={() => review(signingStep(view, ownKey))}>
            {t.sign}
          </Button>
        </>
      )}
      {isDraft && isParty && own.keys.some(({ key }) => key === ownKey) && (
        <Button kind="quiet" block onClick={withdraw}>
          {mustSign ? t.decline : t.withdraw}
        </Button>
      )}
      {status === 'active' && instead}
      {status === 'active' && !instead && (isParty || isPayee) && !cancelledBy.includes(account) && (
        <Button kind="quiet" block onClick={cancel}>
          {t.cancel}
        </Button>
      )}
    </>
  );
}
