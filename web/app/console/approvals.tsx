// Actions that wait in the ledger for a second officer.
import { approvalInstructions, approve, rejectApproval } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { refusalText, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages, language } from '../shared/i18n.ts';
import { Badge, Button, Empty, Facts, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { EffectList, SignSheet, timing, timingNow } from './confirm.tsx';
import { departsFrom } from './decisions.ts';
import { effectsOf, obstacleOf, requireNoObstacle } from './effects.ts';
import { Handover } from './handover.tsx';
import { NodeText, REFRESH, Section } from './parts.tsx';
import { signOnce } from './plans.ts';
import {
  type Approval,
  approvalRoute,
  awaits,
  findRequest,
  isOpen,
  isOrphaned,
  openApprovals,
  requestReference,
  termsOf,
} from './queues.ts';
import { RequestCard } from './requests.tsx';
import { nameOfKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    none: 'Nothing waits for a second officer',
    action: 'Action',
    yours: 'Awaits your approval',
    pending: 'Awaits another officer',
    approved: 'Approved, not yet carried out',
    executed: 'Carried out',
    rejected: 'Rejected',
    expired: 'Expired',
    void: 'Void, because the bank’s keys changed',
    by: 'Started by',
    signed: 'Approved by',
    nobody: 'Nobody yet',
    rejectedBy: 'Rejected by',
    started: 'Started',
    note: 'Note',
    reject: 'Reject',
    rejects: 'The action will not be carried out. Rejecting cannot be undone.',
    blocked:
      'The ledger refuses it for now. Nodes keep trying until it expires, so reject it if it is no longer wanted.',
    twice: 'The same action was sent for approval twice. Reject one of the two first.',
    changed: 'Somebody else has just acted on this. Close this dialog and check it again.',
    departs: 'This is not what the customer asked for. Reject it.',
    unexplained: 'The console cannot explain all of this action, so it cannot approve it. The node describes it so:',
    orphaned: 'Cannot be approved',
    frozen: 'An account in this action is frozen.',
    ownKey: 'You cannot reject the revocation of your own key.',
  },
  {
    none: '暂无待复核事项',
    action: '操作内容',
    yours: '等待你复核',
    pending: '等待其他主管复核',
    approved: '已通过，尚未执行',
    executed: '已执行',
    rejected: '已否决',
    expired: '已过期',
    void: '本行密钥已更换，该操作作废',
    by: '经办人',
    signed: '已批准人员',
    nobody: '暂无',
    rejectedBy: '否决人',
    started: '提交时间',
    note: '备注',
    reject: '否决',
    rejects: '否决后该操作不会执行，且无法撤销。',
    blocked: '账本暂时无法执行，节点会持续重试直至过期。如不再需要，请予以否决。',
    twice: '相同的操作被重复提交，请先否决其中一项。',
    changed: '其他人刚刚处理了此事项，请关闭后重新核对。',
    departs: '该操作与客户的申请不符，请予以否决。',
    unexplained: '工作台无法完整解读此操作，因此不能批准。节点给出的说明如下：',
    orphaned: '无法批准',
    frozen: '此操作涉及的账户已被冻结。',
    ownKey: '不能否决停用本人密钥的事项。',
  },
);

const TONES = {
  pending: 'info',
  approved: 'warning',
  executed: 'success',
  rejected: 'danger',
  expired: 'warning',
  void: 'warning',
} as const;

const statusText = (approval: Approval, staff: Staff): string =>
  awaits(approval, staff) ? t.yours : t[isOrphaned(approval, staff) ? 'orphaned' : approval.status];

const explain = (staff: Staff, approval: Approval) => effectsOf(staff, approvalInstructions(termsOf(approval)));

const revokesOwnKey = ({ signer }: Staff, approval: Approval): boolean =>
  approvalInstructions(termsOf(approval)).some(
    (each) => each.type === 'RestrictedKey' && each.value.type === 'Revoke' && each.value.key === signer.publicKey,
  );

/** Two officers who start the same action at the same moment both pass `requireNew`. */
async function hasTwin(staff: Staff, { terms }: Approval): Promise<boolean> {
  const isTwin = ({ terms: other }: Approval): boolean =>
    other.instructions === terms.instructions && approvalRoute(other) !== approvalRoute(terms);
  return (await openApprovals(staff)).some(isTwin);
}

function ApprovalRow({ approval }: { approval: Approval }) {
  const staff = useStaff();
  const explained = useLoad(() => explain(staff, approval), [approval.terms.instructions, language()]);
  const first = explained.data?.effects[0];
  const isStopped = approval.status === 'pending' && obstacleOf(explained.data?.effects ?? []) !== undefined;
  return (
    <Row
      href={`#/${approvalRoute(approval.terms)}`}
      title={[first?.title ?? t.action, first?.account].filter(Boolean).join(' · ')}
      value={first?.amount}
      detail={
        <>
          <Badge tone={awaits(approval, staff) ? 'warning' : undefined}>
            {isStopped ? t.orphaned : statusText(approval, staff)}
          </Badge>{' '}
          <Text>{nameOfKey(staff, approval.submitted_by)}</Text> · {dateTime(approval.submitted)}
        </>
      }
    />
  );
}

export function Approvals() {
  const staff = useStaff();
  const found = useLoad(() => openApprovals(staff), [], REFRESH);
  return (
    <Section title={w.approvals}>
      <Loaded of={found}>
        {(approvals) =>
          approvals.length === 0 ? (
            <Empty icon="check" title={t.none} />
          ) : (
            <ul class="list">
              {approvals.map((approval) => (
                <ApprovalRow key={approvalRoute(approval.terms)} approval={approval} />
              ))}
            </ul>
          )
        }
      </Loaded>
    </Section>
  );
}

interface Address {
  owner: string;
  reference: string;
}

async function loadCase(staff: Staff, query: Address) {
  // The staff's credential also reads customers' approval requests, which are not the bank's to decide.
  const isOwn = query.owner === staff.bank.institution || query.owner === staff.bank.cash_account;
  const approval = isOwn ? await staff.client.find('/v1/approval', { query }) : undefined;
  if (!approval) return undefined;
  const reference = requestReference(approval);
  const [explained, request] = await Promise.all([
    explain(staff, approval),
    reference === undefined ? undefined : findRequest(staff, reference),
  ]);
  const departs = request !== undefined && (await departsFrom(staff, approval, request));
  return { ...explained, approval, request, departs };
}

type Case = NonNullable<Awaited<ReturnType<typeof loadCase>>>;

function Signing({ of, onDone }: { of: Case; onDone: () => void }) {
  const staff = useStaff();
  // The confirmation keeps the state in which it opened, and signing checks that this still holds.
  const [open, setOpen] = useState<{ approves: boolean; seen: Case }>();
  const key = staff.signer.publicKey;
  const sign = async (approves: boolean, { approval }: Case, since: number): Promise<void> => {
    const terms = termsOf(approval);
    const route = approvalRoute(terms);
    await signOnce(staff, { id: `${approves ? 'second' : 'reject'}:${route}`, since, note: { route } }, async () => {
      if (!approves) return [rejectApproval(terms, key)];
      const now = await staff.client.get('/v1/approval', { query: { owner: terms.owner, reference: terms.reference } });
      if (!awaits(now, staff) || now.weight_missing !== approval.weight_missing) throw new UserError(t.changed);
      if (await hasTwin(staff, approval)) throw new UserError(t.twice);
      requireNoObstacle((await explain(staff, now)).effects);
      return [approve(terms, key)];
    });
    setOpen(undefined);
    onDone();
  };
  const isOwnRevocation = isOpen(of.approval) && revokesOwnKey(staff, of.approval);
  const whenOf = ({ approval, effects }: Case): string =>
    approval.weight_missing > 1 ? timing.later : timingNow(effects);
  return (
    <>
      <div class="row">
        {awaits(of.approval, staff) && of.isComplete && !of.departs && !obstacleOf(of.effects) && (
          <Button icon="check" onClick={() => setOpen({ approves: true, seen: of })}>
            {w.approve}
          </Button>
        )}
        {isOpen(of.approval) && staff.role === 'officer' && !isOwnRevocation && (
          <Button kind="secondary" onClick={() => setOpen({ approves: false, seen: of })}>
            {t.reject}
          </Button>
        )}
      </div>
      {isOwnRevocation && <p class="muted small">{t.ownKey}</p>}
      {open && (
        <SignSheet
          title={open.approves ? w.approve : t.reject}
          confirm={open.approves ? w.approve : t.reject}
          danger={!open.approves}
          effects={open.seen.effects.map((effect) => (open.approves ? effect : { ...effect, check: undefined }))}
          when={open.approves ? whenOf(open.seen) : t.rejects}
          onSign={(since) => sign(open.approves, open.seen, since)}
          onClose={() => setOpen(undefined)}
        />
      )}
    </>
  );
}

function Progress({ of: { approval, effects, isComplete, departs } }: { of: Case }) {
  const staff = useStaff();
  const { status, blocked, meaning, executed_in: debit } = approval;
  const owed = effects.flatMap(({ isCashOut, amount }) => (isCashOut && amount ? [amount] : [])).join(' + ');
  const payers = effects.flatMap(({ isCashOut, account }) => (isCashOut && account ? [account] : []));
  const obstacle = obstacleOf(effects);
  return (
    <>
      <Notice tone={TONES[status]}>
        <strong>{status === 'pending' && obstacle ? t.orphaned : statusText(approval, staff)}</strong>
        {isOrphaned(approval, staff) && !obstacle && <p>{w.orphaned}</p>}
        {status === 'approved' && blocked && (
          <>
            <p>{blocked.code === 'account_frozen' ? t.frozen : refusalText(blocked)}</p>
            <p>{t.blocked}</p>
          </>
        )}
      </Notice>
      {obstacle && isOpen(approval) && <Notice tone="danger">{obstacle}</Notice>}
      {debit !== undefined && owed !== '' && (
        <Handover approval={approval} debit={debit} amount={owed} payers={payers} obstacle={obstacle} />
      )}
      {departs && isOpen(approval) && <Notice tone="danger">{t.departs}</Notice>}
      {!isComplete && (
        <Notice tone="warning">
          <p>{t.unexplained}</p>
          {meaning.map((line, index) => (
            <p key={index}>
              <NodeText>{line}</NodeText>
            </p>
          ))}
        </Notice>
      )}
    </>
  );
}

function Signatures({ approval }: { approval: Approval }) {
  const staff = useStaff();
  const { submitted_by: by, approved_by: signers, rejected_by: rejectedBy, terms } = approval;
  const names = (...keys: string[]) => <Text>{keys.map((key) => nameOfKey(staff, key)).join(', ')}</Text>;
  return (
    <Facts
      items={[
        [t.by, names(by)],
        [t.started, dateTime(approval.submitted)],
        [t.signed, signers.length > 0 ? names(...signers) : t.nobody],
        rejectedBy && [t.rejectedBy, names(rejectedBy)],
        isOpen(approval) && [w.expires, dateTime(terms.expires)],
        terms.note && [t.note, <Text>{terms.note}</Text>],
      ]}
    />
  );
}

export function ApprovalScreen({ owner, reference }: Address) {
  const staff = useStaff();
  const found = useLoad(() => loadCase(staff, { owner, reference }), [owner, reference, language()], { every: 1500 });
  return (
    <Loaded of={found}>
      {(loaded) =>
        loaded ? (
          <>
            <Section title={t.action}>
              <Progress of={loaded} />
              <EffectList effects={loaded.effects} />
              <Signatures approval={loaded.approval} />
              <Signing of={loaded} onDone={found.reload} />
            </Section>
            {loaded.request && <RequestCard request={loaded.request} />}
          </>
        ) : (
          <Empty icon="search" title={w.missing} />
        )
      }
    </Loaded>
  );
}
