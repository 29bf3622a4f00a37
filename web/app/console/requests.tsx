// Customers' and shops' requests: the queue, and the decision on one.
import { useState } from 'preact/hooks';
import { type BankRequest, type DeclineReason, shortReference } from '../shared/bank.ts';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import {
  Badge,
  Button,
  Empty,
  ErrorNotice,
  Facts,
  Loaded,
  Notice,
  Row,
  Segmented,
  Select,
  Text,
} from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { approvalPlan, declinePlan, isSensitive } from './decisions.ts';
import { HolderCard } from './holder.tsx';
import { NamedAccount } from './names.tsx';
import { AccountLink, Money, PagedList, REFRESH, Section, usePaged } from './parts.tsx';
import { approvalRoute, attemptsOf, isOrphaned } from './queues.ts';
import { findRequest, listRequests, payOutCase } from './records.ts';
import { RecoveryState } from './recovery.tsx';
import { isFrozen, shortKey, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    none: 'No requests',
    noneHint: 'Shops send them from the merchant desk, and customers from their wallets.',
    shopName: 'Shop’s name',
    name: 'Customer’s name',
    note: 'Note',
    received: 'Received',
    reference: 'Reference',
    unverified: 'The sender typed these details, and nobody has checked them. They stay at the bank.',
    anybody:
      'Anybody can ask to recover any account. Check the holder’s identity against the bank’s own records, ' +
      'and that the holder’s wallet shows this reference.',
    notYet: 'Pay nothing out until two officers have approved.',
    handover: 'Go to the handover',
    decline: 'Decline',
    declineReason: 'Reason for declining',
  },
  {
    none: '暂无申请',
    noneHint: '商家在商家后台提交申请，客户在卡包中提交申请。',
    shopName: '店铺名称',
    name: '客户姓名',
    note: '备注',
    received: '提交时间',
    reference: '申请编号',
    unverified: '以上信息由申请人填写，尚未核实，仅保存在本行。',
    anybody: '任何人都可以申请找回任意账户。请对照本行留存的资料核实客户身份，并确认客户卡包中的申请编号与此一致。',
    notYet: '两位主管批准之前，请勿付款。',
    handover: '前往付款',
    decline: '驳回',
    declineReason: '驳回原因',
  },
);

const kinds = defineMessages<Record<BankRequest['kind'], string>>(
  {
    shop: 'Shop sign-up',
    account: 'New account',
    'top-up': 'Top-up',
    'pay-out': 'Pay-out',
    recovery: 'Account recovery',
  },
  { shop: '商家入驻', account: '个人开户', 'top-up': '充值', 'pay-out': '提现', recovery: '找回账户' },
);

const statuses = defineMessages<Record<BankRequest['status'], string>>(
  {
    pending: 'Undecided',
    'awaiting-approval': 'Sent for approval',
    approved: 'Approved',
    declined: 'Declined',
    expired: 'Expired',
  },
  { pending: '待审批', 'awaiting-approval': '已提交复核', approved: '已批准', declined: '已驳回', expired: '已过期' },
);

const reasons = defineMessages<Record<DeclineReason, string>>(
  {
    details: 'Details are missing or wrong',
    identity: 'Identity not confirmed',
    duplicate: 'Duplicate request',
    funds: 'Money not received or not available',
    other: 'Another reason',
  },
  {
    details: '资料不全或有误',
    identity: '身份未通过核实',
    duplicate: '重复申请',
    funds: '款项未到账或余额不足',
    other: '其他原因',
  },
);

const TONES = {
  pending: 'info',
  'awaiting-approval': 'warning',
  approved: 'success',
  declined: 'danger',
  expired: undefined,
} as const;

const Status = ({ request: { status } }: { request: BankRequest }) => (
  <Badge tone={TONES[status]}>{statuses[status]}</Badge>
);

const amountOf = ({ amount, asset }: BankRequest) =>
  amount !== undefined && asset !== undefined && <Money units={amount} asset={asset} />;

/** An existing account goes by the name that the bank knows, and a new one by the name in the request. */
function Sender({ request: { kind, account, shop_name: shop, name } }: { request: BankRequest }) {
  const typed = shop ?? (kind === 'account' ? name : undefined);
  return typed === undefined ? <NamedAccount account={account} /> : <Text>{typed}</Text>;
}

function RequestRow({ request }: { request: BankRequest }) {
  return (
    <Row
      href={`#/requests/${request.reference}`}
      title={
        <>
          {kinds[request.kind]} · <Sender request={request} />
        </>
      }
      detail={
        <>
          <Status request={request} /> {dateTime(request.received)}
          {request.amount !== undefined && ` · ${shortReference(request.reference)}`}
        </>
      }
      value={amountOf(request) || undefined}
    />
  );
}

export function Requests() {
  const staff = useStaff();
  const [filter, setFilter] = useState<'open' | 'all'>('open');
  const found = usePaged((limit) => listRequests(staff, { open: filter === 'open' }, limit), [filter], REFRESH);
  const filters = (['open', 'all'] as const).map((id) => ({ id, label: w[id] }));
  return (
    <Section
      title={w.requests}
      action={<Segmented label={w.status} items={filters} current={filter} onSelect={setFilter} />}
    >
      <PagedList
        of={found}
        empty={
          <Empty icon="check" title={t.none}>
            {t.noneHint}
          </Empty>
        }
        row={(request) => <RequestRow key={request.reference} request={request} />}
      />
    </Section>
  );
}

/** What the sender asks for. The second officer sees the same. */
export function RequestCard({ request }: { request: BankRequest }) {
  const { kind, status, account, shop_name: shop, name, contact, note, reason } = request;
  const isOpen = status === 'pending' || status === 'awaiting-approval';
  const exists = !request.is_new_account || status === 'approved';
  const amount = amountOf(request);
  return (
    <Section title={kinds[kind]} action={<Status request={request} />}>
      <Facts
        items={[
          amount && [w.amount, amount],
          exists && [w.account, <AccountLink account={account} isNamed />],
          shop && [t.shopName, <Text>{shop}</Text>],
          name && [t.name, <Text>{name}</Text>],
          contact && [w.contact, <Text>{contact}</Text>],
          note && [t.note, <Text>{note}</Text>],
          [w.key, <span class="mono">{shortKey(request.key)}</span>],
          [
            t.reference,
            <span class="mono">
              <Text>{amount ? shortReference(request.reference) : request.reference}</Text>
            </span>,
          ],
          [t.received, dateTime(request.received)],
          isOpen && [w.expires, dateTime(request.expires)],
          reason && [w.reason, reasons[reason]],
        ]}
      />
      {isOpen && <p class="muted small">{t.unverified}</p>}
      {isOpen && kind === 'recovery' && <Notice tone="warning">{t.anybody}</Notice>}
      {isOpen && kind === 'pay-out' && <Notice tone="warning">{t.notYet}</Notice>}
    </Section>
  );
}

function Decision({ request, onDone }: { request: BankRequest; onDone: () => void }) {
  const staff = useStaff();
  const planner = usePlanner(onDone);
  const [reason, setReason] = useState<DeclineReason>('details');
  const { reference } = request;
  const isOfficer = staff.role === 'officer';
  const mayApprove = isOfficer || !isSensitive(request);
  const summary = [kinds[request.kind], <Sender request={request} />];
  const approve = (): void =>
    planner.start({ verb: w.approve, intro: <Facts items={[summary]} /> }, () => approvalPlan(staff, reference));
  const decline = (): void =>
    planner.start(
      { verb: t.decline, danger: true, intro: <Facts items={[summary, [w.reason, reasons[reason]]]} /> },
      () => declinePlan(staff, reference, reason),
    );
  const options = (Object.keys(reasons) as DeclineReason[]).map((value) => ({ value, label: reasons[value] }));
  // The confirmation stays open if a colleague decides first, so that its outcome is seen.
  return (
    <>
      {request.status === 'pending' && (
        <div class="card stack">
          <ErrorNotice error={planner.error} />
          {mayApprove ? (
            <>
              <Button icon="check" busy={planner.busy} onClick={approve}>
                {w.approve}
              </Button>
              <Select label={t.declineReason} value={reason} onValue={setReason} options={options} />
              <Button kind="secondary" onClick={decline}>
                {t.decline}
              </Button>
            </>
          ) : (
            <Notice>{w.officersOnly}</Notice>
          )}
        </div>
      )}
      {planner.sheet}
    </>
  );
}

export function RequestScreen({ reference }: { reference: string }) {
  const staff = useStaff();
  const found = useLoad(
    async () => {
      const request = await findRequest(staff, reference);
      const hasApproval = request?.status === 'awaiting-approval';
      const attempts = request && hasApproval ? await attemptsOf(staff, request) : undefined;
      const isUnsettled = request?.kind === 'pay-out' && (request.status === 'pending' || hasApproval);
      const isStopped = isUnsettled && (await isFrozen(staff, request.account));
      return { request, approval: attempts?.latest, isStopped };
    },
    [reference],
    REFRESH,
  );
  return (
    <Loaded of={found}>
      {({ request, approval, isStopped }) =>
        request ? (
          <>
            <RequestCard request={request} />
            {request.kind === 'recovery' && (
              <>
                <HolderCard account={request.account} claimant={request.name} />
                <RecoveryState account={request.account} />
              </>
            )}
            {request.kind === 'pay-out' && request.status === 'approved' && request.transaction && (
              <a class="button button-secondary" href={`#/cases/${payOutCase(request.transaction)}`}>
                {t.handover}
              </a>
            )}
            {isStopped && <Notice tone="danger">{w.frozenPayOut}</Notice>}
            {approval && isOrphaned(approval, staff) && <Notice tone="warning">{w.orphaned}</Notice>}
            {approval && (
              <a class="button button-secondary" href={`#/${approvalRoute(approval.terms)}`}>
                {w.openApproval}
              </a>
            )}
            <Decision key="decision" request={request} onDone={found.reload} />
          </>
        ) : (
          <Empty icon="search" title={w.missing} />
        )
      }
    </Loaded>
  );
}
