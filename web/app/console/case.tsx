// One case. Its status in the bank store decides what staff are told and offered.
import { approvalInstructions } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { dateTime, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages, language } from '../shared/i18n.ts';
import { unitOf } from '../shared/ledger.ts';
import { Button, Empty, ErrorNotice, Facts, Field, Notice, Row, Text } from '../shared/ui/index.ts';
import { addNote, claim, claimOf, closingPlan, repaymentPlan, stoppingPlan } from './case-steps.ts';
import { CaseStatus, CaseSummary, caseTitle } from './cases.tsx';
import { usePlanner } from './confirm.tsx';
import { returnKeyOf } from './effects.ts';
import { HolderCard } from './holder.tsx';
import { AccountLink, Current, REFRESH, Section } from './parts.tsx';
import { approvalRoute, openApprovals, termsOf } from './queues.ts';
import { type Case, findCase } from './records.ts';
import { RecoveryState } from './recovery.tsx';
import { actorName, isFrozen, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    debited: 'The account has been debited. Pay nothing until you have claimed the handover: only one person can.',
    claim: 'Claim the handover',
    pay: (amount: string) =>
      `Hand over ${amount} now, and then record it as paid. No colleague can claim this pay-out.`,
    yours: (amount: string) => `You claimed this pay-out earlier. Hand over ${amount} only if you have not done so.`,
    taken: 'Pay nothing. A colleague has claimed this pay-out.',
    returning: 'Pay nothing. This pay-out was stopped, and two officers must still credit the account.',
    settled: 'This pay-out is settled. Pay nothing more.',
    destination: 'Where to pay it',
    notGiven: 'The customer did not say',
    lost: 'The destination is missing, because the bank has no record of the request. Ask the holder through the contact on record, and add the answer as a note before paying. Or give the money back.',
    opened: 'Opened',
    note: 'Note (optional)',
    noteHint: 'For example a payment’s reference. It stays off the ledger.',
    addNote: 'Add the note',
    stop: 'Stop the pay-out',
    stops: 'First stop the pay-out, so that nobody can claim it. Two officers then credit the account.',
    close: 'Close the case',
    dispute:
      'Reach the holder through the contact on record, and find out who objected. On the account’s screen you can freeze it, stop the recovery or start another. Closing this case changes neither the recovery nor a freeze.',
  },
  {
    debited: '账户已扣款。请先认领再付款，每笔提现只能由一人认领。',
    claim: '认领付款',
    pay: (amount) => `请现在向客户支付 ${amount}，然后登记为已付款。其他同事无法再认领这笔提现。`,
    yours: (amount) => `你此前已认领这笔提现。仅在尚未付款时，才向客户支付 ${amount}。`,
    taken: '请勿付款。这笔提现已由其他同事认领。',
    returning: '请勿付款。这笔提现已终止，尚需两位主管将款项退回账户。',
    settled: '这笔提现已办结，请勿再付款。',
    destination: '收款方式',
    notGiven: '客户未填写',
    lost: '本行没有该申请的记录，因此缺少收款方式。请通过留存的联系方式询问客户，写入备注后再付款，或将款项退回。',
    opened: '创建时间',
    note: '备注（选填）',
    noteHint: '例如付款凭证号。备注不会写入账本。',
    addNote: '添加备注',
    stop: '终止提现',
    stops: '先终止提现，使其无法再被认领，再由两位主管将款项退回账户。',
    close: '结案',
    dispute:
      '请通过留存的联系方式联系客户，查明异议由谁提出。可在账户页面冻结账户、终止找回或重新发起。结案不影响找回和冻结状态。',
  },
);

export const stepNames = defineMessages<Record<string, string>>(
  {
    claimed: 'Claimed the pay-out',
    paid: 'Recorded the pay-out as paid',
    closed: 'Closed the case',
    return: 'Stopped the pay-out, to give it back',
    returned: 'Credited the account again',
    void: 'An attempt to give it back did not pay the amount',
    partial: 'Gave a part back. The amount above is the rest while the case is open',
    misdirected: 'An attempt to give it back paid another account',
    unverified: 'It may have been given back. Pay nothing until the operator has restored this node’s history',
  },
  {
    claimed: '认领提现',
    paid: '登记提现已付款',
    closed: '办结工单',
    return: '终止提现并准备退回',
    returned: '款项退回账户',
    void: '一次退回操作未支付应退金额',
    partial: '已退回部分款项。事项未结时，上方金额为剩余部分',
    misdirected: '一次退回操作付给了其他账户',
    unverified: '款项可能已退回。在运维人员补全本节点的历史记录之前，请勿付款',
  },
);

async function loadCase(staff: Staff, id: string) {
  const own = await findCase(staff, id);
  if (!own) return undefined;
  const [frozen, amount, approvals] = await Promise.all([
    own.is_open && isFrozen(staff, own.account),
    own.asset === undefined ? '' : unitOf(own.asset).then((unit) => money(own.amount ?? 0, unit)),
    own.return_key === undefined ? [] : openApprovals(staff),
  ]);
  const repayment = approvals.find((each) => returnKeyOf(approvalInstructions(termsOf(each))) === own.return_key);
  return { own, frozen, amount, repayment };
}

interface Props {
  of: NonNullable<Awaited<ReturnType<typeof loadCase>>>;
  onDone: () => void;
}

function Handover({ of: { own, frozen, amount }, onDone }: Props) {
  const staff = useStaff();
  const [isFresh, setFresh] = useState(false);
  const take = useAction(async () => setFresh(await claim(staff, own).finally(onDone)));
  if (!own.is_open) return <Notice tone="success">{t.settled}</Notice>;
  if (own.status === 'returning') return <Notice tone="warning">{t.returning}</Notice>;
  if (own.status !== 'open' && claimOf(own)?.by !== staff.signer.publicKey)
    return <Notice tone="danger">{t.taken}</Notice>;
  if (frozen) return <Notice tone="danger">{w.frozenPayOut}</Notice>;
  if (isFresh)
    return (
      <Notice tone="success">
        <strong>{t.pay(amount)}</strong>
      </Notice>
    );
  if (own.status !== 'open' && !take.busy) return <Notice tone="warning">{t.yours(amount)}</Notice>;
  return (
    <>
      <Notice tone="warning">{t.debited}</Notice>
      <ErrorNotice error={take.error} />
      <Button busy={take.busy} onClick={() => take.run()}>
        {t.claim}
      </Button>
    </>
  );
}

function Actions({ of: { own, repayment }, onDone }: Props) {
  const staff = useStaff();
  const [note, setNote] = useState('');
  const finish = (): void => {
    setNote('');
    onDone();
  };
  const planner = usePlanner(finish);
  const repay = (): void => planner.start({ verb: w.giveBack }, () => repaymentPlan(staff, own.id));
  const stopper = usePlanner(() => {
    finish();
    repay();
  });
  const save = useAction(() => addNote(staff, own.id, note).then(finish));
  const intro = <CaseSummary cases={[own]} />;
  const stop = (): void =>
    stopper.start(
      {
        verb: t.stop,
        danger: true,
        intro: (
          <>
            {intro}
            <p>{t.stops}</p>
          </>
        ),
      },
      () => stoppingPlan(staff, own, note),
    );
  const closing = (verb: string) => (
    <Button onClick={() => planner.start({ verb, intro }, () => closingPlan(staff, [own], note))}>{verb}</Button>
  );
  const isOwed = own.kind === 'pay-out' && own.is_open;
  return (
    <>
      <Field label={t.note} hint={t.noteHint} value={note} onValue={setNote} />
      <ErrorNotice error={planner.error ?? stopper.error ?? save.error} />
      <div class="row">
        {isOwed && own.status === 'claimed' && closing(w.recordPaid)}
        {own.kind === 'disputed-recovery' && own.is_open && closing(t.close)}
        {isOwed && staff.role === 'officer' && !repayment && (
          <Button
            kind="secondary"
            busy={planner.busy || stopper.busy}
            onClick={own.status === 'returning' ? repay : stop}
          >
            {w.giveBack}
          </Button>
        )}
        {repayment && (
          <a class="button button-secondary" href={`#/${approvalRoute(repayment.terms)}`}>
            {w.openApproval}
          </a>
        )}
        <Button kind="quiet" disabled={note.trim() === ''} busy={save.busy} onClick={() => save.run()}>
          {t.addNote}
        </Button>
      </div>
      {stopper.sheet}
      {planner.sheet}
    </>
  );
}

function Steps({ of: { steps, status } }: { of: Case }) {
  const staff = useStaff();
  const shown = steps.filter(({ kind }) => kind !== 'closed' || status === 'paid' || status === 'closed');
  if (shown.length === 0) return null;
  return (
    <ul class="list">
      {shown.map((step, index) => (
        <Row
          key={index}
          title={<Text>{step.text ?? stepNames[step.kind === 'closed' ? status : step.kind] ?? step.kind}</Text>}
          detail={
            <>
              <Text>{actorName(staff, step)}</Text> · {dateTime(step.time)}
            </>
          }
        />
      ))}
    </ul>
  );
}

function CaseCard({ of, onDone, isReadOnly }: Props & { isReadOnly: boolean }) {
  const { own, amount } = of;
  const { account, request, kind } = own;
  return (
    <>
      <Section title={caseTitle(own)} action={<CaseStatus of={own} />}>
        <Facts
          items={[
            amount && [w.amount, amount],
            [w.account, <AccountLink account={account} isNamed />],
            request && [t.destination, <Text>{request.note ?? t.notGiven}</Text>],
            [t.opened, dateTime(own.opened)],
          ]}
        />
        {kind === 'pay-out' && !request && ['open', 'claimed'].includes(own.status) && (
          <Notice tone="danger">{t.lost}</Notice>
        )}
        {kind === 'pay-out' && !isReadOnly && <Handover of={of} onDone={onDone} />}
        {kind === 'disputed-recovery' && own.is_open && (
          <>
            <RecoveryState account={account} />
            <p>{t.dispute}</p>
          </>
        )}
        <Steps of={own} />
        {!isReadOnly && <Actions of={of} onDone={onDone} />}
      </Section>
      {own.is_open && !isReadOnly && <HolderCard account={account} />}
    </>
  );
}

export function CaseScreen({ id, isReadOnly = false }: { id: string; isReadOnly?: boolean }) {
  const staff = useStaff();
  const found = useLoad(() => loadCase(staff, id), [id, language()], REFRESH);
  return (
    <Current of={found}>
      {(loaded) =>
        loaded ? (
          <CaseCard of={loaded} onDone={found.reload} isReadOnly={isReadOnly} />
        ) : (
          <Empty icon="search" title={w.missing} />
        )
      }
    </Current>
  );
}
