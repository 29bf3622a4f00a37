// Payments between banks that screening holds until an officer releases or rejects them.
import { type Api, ProblemError } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { count, dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Button, ConfirmSheet, Empty, type Fact, Facts, Notice, Row, Text } from '../shared/ui/index.ts';
import { Current, Money, REFRESH, Section } from './parts.tsx';
import { nameOfKey, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    title: 'Held payments',
    none: 'No payment waits for a decision.',
    more: (total: string) => `These are the oldest of ${total}.`,
    earlier: 'Earlier reviews',
    unconnected: 'This node is not connected to a gateway, so it knows of no held payment.',
    outage: 'The bank’s gateway does not answer. Tell the operator, and check again later.',
    tooLate: 'Nothing was changed: this payment no longer waits for your decision.',
    outgoing: 'Outgoing',
    incoming: 'Incoming',
    payer: 'Payer',
    payee: 'Payee',
    onBehalf: 'On behalf of: ',
    reference: 'Reference',
    remittance: 'Message',
    note: 'Screening’s note',
    since: 'Held since',
    deadline: 'Returned unless decided by',
    decided: 'Decided by',
    outcome: 'Outcome',
    settled: 'Settled',
    returned: 'Returned to the payer',
    silence: 'The payer sees only a pending payment. Do not tell a customer about this review.',
    release: 'Release',
    reject: 'Reject',
    releases: 'The payment continues to the payee within 15 minutes, unless the sending bank has already refunded it. You cannot undo this.',
    rejects: 'The payment goes back to the payer, who is given no reason. You cannot undo this.',
    held: 'Waiting',
    released: 'Released',
    rejected: 'Rejected',
    expired: 'Not decided in time',
    ended: 'Ended without a decision',
  },
  {
    title: '待审查的付款',
    none: '没有等待审查的付款。',
    more: (total) => `共 ${total} 笔，此处显示最早的部分。`,
    earlier: '已结束的审查',
    unconnected: '此节点未连接网关，无法查看待审查的付款。',
    outage: '本行网关没有响应。请联系运维人员，稍后再查看。',
    tooLate: '未作任何更改：这笔付款已不再等待你的决定。',
    outgoing: '汇出',
    incoming: '汇入',
    payer: '付款人',
    payee: '收款人',
    onBehalf: '实际当事人：',
    reference: '参考号',
    remittance: '附言',
    note: '筛查说明',
    since: '拦截时间',
    deadline: '审查期限（逾期退回）',
    decided: '审查人',
    outcome: '结果',
    settled: '已结算',
    returned: '已退回付款人',
    silence: '付款人只会看到付款正在处理。请勿向客户透露本次审查。',
    release: '放行',
    reject: '拒绝',
    releases: '除非付款行已退款，付款将在 15 分钟内继续汇往收款人。此操作不可撤销。',
    rejects: '付款将退回付款人，且不告知原因。此操作不可撤销。',
    held: '待审查',
    released: '已放行',
    rejected: '已拒绝',
    expired: '逾期未审查',
    ended: '未经审查已结束',
  },
);

const kinds: Partial<Record<string, string>> = defineMessages(
  { payment: 'Payment', return: 'Return', pull: 'Debit request', recall: 'Recall', refusal: 'Refusal' },
  { payment: '付款', return: '退汇', pull: '扣款请求', recall: '撤回请求', refusal: '拒绝通知' },
);

type Payment = Api['HeldPayment'];

const isHeld = ({ status }: Payment): boolean => status === 'held';
const kindOf = ({ is_outgoing, kind }: Payment): string =>
  `${is_outgoing ? t.outgoing : t.incoming} · ${kinds[kind] ?? kind}`;

function reportOutage(error: unknown): never {
  throw error instanceof ProblemError && error.status === 503 ? new UserError(t.outage) : error;
}

function useHeld() {
  const { client } = useStaff();
  return useLoad(() => client.get('/v1/bank/held-payments').catch(reportOutage), [], REFRESH);
}

/** The overview's row, at a bank that has a gateway. */
export function HeldWork() {
  const { data, error } = useHeld();
  if (!error && !data?.has_gateway) return null;
  return (
    <ul class="list">
      <Row icon="alert" href="#/held" title={t.title} value={data && !error ? count(data.undecided) : '?'} />
    </ul>
  );
}

const Rows = ({ payments }: { payments: Payment[] }) => (
  <ul class="list">
    {payments.map((each) => (
      <Row
        key={each.id}
        href={`#/held/${each.id}`}
        title={
          <>
            <Text>{each.payer.name ?? each.payer.account}</Text> → <Text>{each.payee.name ?? each.payee.account}</Text>
          </>
        }
        detail={`${kindOf(each)} · ${t[each.status]} · ${dateTime(each.decided ?? each.held)}`}
        value={each.amount === '0' ? undefined : <Money units={each.amount} asset={each.asset} />}
      />
    ))}
  </ul>
);

export function HeldPayments() {
  const show = ({ has_gateway, undecided, payments }: Api['HeldPayments']) => {
    if (!has_gateway) return <Notice tone="warning">{t.unconnected}</Notice>;
    const open = payments.filter(isHeld);
    return (
      <>
        <Section title={t.title}>
          {open.length > 0 ? <Rows payments={open} /> : <Empty icon="check" title={t.none} />}
          {undecided > open.length && <p class="muted">{t.more(count(undecided))}</p>}
        </Section>
        {payments.length > open.length && (
          <Section title={t.earlier}>
            <Rows payments={payments.slice(open.length)} />
          </Section>
        )}
      </>
    );
  };
  return <Current of={useHeld()}>{show}</Current>;
}

const Party = ({ of: { name, account, address, ultimate } }: { of: Api['HeldParty'] }) => (
  <>
    {[name, account, address, ultimate && t.onBehalf + ultimate].map(
      (line, index) =>
        line && (
          <p key={index}>
            <Text>{line}</Text>
          </p>
        ),
    )}
  </>
);

const essentials = ({ amount, asset, payer, payee, note }: Payment): Fact[] => [
  amount !== '0' && [w.amount, <Money units={amount} asset={asset} />],
  [t.payer, <Party of={payer} />],
  [t.payee, <Party of={payee} />],
  note && [t.note, <Text>{note}</Text>],
];

function Decision({ payment, release, onDone }: { payment: Payment; release: boolean; onDone: () => void }) {
  const { client } = useStaff();
  const decide = useAction(() =>
    client.post('/v1/bank/held-payments/decision', { id: payment.id, release }).then(onDone, (error: unknown) => {
      if (error instanceof ProblemError && [404, 409].includes(error.status)) throw new UserError(t.tooLate);
      reportOutage(error);
    }),
  );
  const action = release ? t.release : t.reject;
  return (
    <ConfirmSheet
      title={action}
      confirm={action}
      facts={essentials(payment)}
      danger={!release}
      busy={decide.busy}
      error={decide.error}
      onConfirm={() => decide.run()}
      onClose={onDone}
    >
      <p>{release ? t.releases : t.rejects}</p>
    </ConfirmSheet>
  );
}

function Review({ payment, reload }: { payment: Payment; reload: () => void }) {
  const staff = useStaff();
  const [release, setRelease] = useState<boolean>();
  const { end_to_end_id: reference, remittance, decided, decided_by: by, is_settled: isSettled } = payment;
  const close = (): void => {
    setRelease(undefined);
    reload();
  };
  const badge = <Badge tone={isHeld(payment) ? 'warning' : undefined}>{t[payment.status]}</Badge>;
  return (
    <Section title={kindOf(payment)} action={badge}>
      <Facts
        items={[
          ...essentials(payment),
          reference && [t.reference, <Text>{reference}</Text>],
          remittance && [t.remittance, <Text>{remittance}</Text>],
          ['UETR', payment.uetr],
          [t.since, dateTime(payment.held)],
          isHeld(payment) && [t.deadline, dateTime(payment.expires)],
          decided && by && [t.decided, <Text>{`${by.startsWith('credential:') ? by : nameOfKey(staff, by)} · ${dateTime(decided)}`}</Text>],
          isSettled !== undefined && [t.outcome, isSettled ? t.settled : t.returned],
        ]}
      />
      {isHeld(payment) && (
        <>
          <Notice tone="warning">{t.silence}</Notice>
          {staff.role === 'officer' ? (
            <div class="row">
              <Button onClick={() => setRelease(true)}>{t.release}</Button>
              <Button kind="secondary" onClick={() => setRelease(false)}>
                {t.reject}
              </Button>
            </div>
          ) : (
            <p class="muted">{w.officersOnly}</p>
          )}
        </>
      )}
      {release !== undefined && <Decision payment={payment} release={release} onDone={close} />}
    </Section>
  );
}

export function HeldScreen({ id }: { id: string }) {
  const found = useHeld();
  const show = ({ payments }: Api['HeldPayments']) => {
    const payment = payments.find((each) => each.id === id);
    return payment ? <Review payment={payment} reload={found.reload} /> : <Empty title={w.missing} />;
  };
  return <Current of={found}>{show}</Current>;
}
