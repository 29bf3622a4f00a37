// Actions that wait in the ledger for a second officer.
import { approvalInstructions, approve, rejectApproval } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import type { BankRequest } from '../shared/bank.ts';
import { refusalText, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages, language } from '../shared/i18n.ts';
import { Badge, Button, Empty, Facts, Loaded, Notice, Row, Text } from '../shared/ui/index.ts';
import { CaseScreen } from './case.tsx';
import { EffectList, SignSheet, timing, timingNow } from './confirm.tsx';
import { departsFrom } from './decisions.ts';
import { effectsOf, obstacleOf, requireNoObstacle } from './effects.ts';
import { revokes } from './grants.ts';
import { HolderCard } from './holder.tsx';
import { NamedAccount } from './names.tsx';
import { NodeText, REFRESH, Section } from './parts.tsx';
import { signOnce } from './plans.ts';
import {
  type Approval,
  approvalRoute,
  awaits,
  isOpen,
  isOrphaned,
  isOverLimit,
  onlyRevokes,
  openApprovals,
  requestReference,
  termsOf,
} from './queues.ts';
import { findRequest, keepOutage, Outage, payOutCase } from './records.ts';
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
    overLimit:
      'This exceeds the daily limit of an officer who approved it. It needs two officers with enough left, so another officer can approve it too. Otherwise it may be carried out after midnight UTC, when the limits start again.',
    submitterOnly: 'Only the officer who started a revocation can reject it.',
    noRequest:
      'This machine does not have the customer’s request, so the action cannot be checked against it. Reject it, or approve it at the machine that has the request.',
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
    overLimit:
      '该操作超出了某位已批准主管的每日限额。需有两位主管的剩余额度足够，可请其他主管再批准。否则，可能在 UTC 零点额度重置后执行。',
    submitterOnly: '停用或撤销事项只能由经办人本人否决。',
    noRequest: '本服务器没有该客户的申请，无法核对此操作。请予以否决，或在存有该申请的服务器上批准。',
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

/** Why the ledger would refuse this officer's rejection. */
function rejectionObstacle({ signer, protocol }: Staff, approval: Approval): string | undefined {
  const instructions = approvalInstructions(termsOf(approval));
  if (instructions.some((each) => revokes(each, signer.publicKey))) return t.ownKey;
  return protocol >= 5 && onlyRevokes(instructions) && approval.submitted_by !== signer.publicKey
    ? t.submitterOnly
    : undefined;
}

/** Two officers who start the same action at the same moment both pass `requireNew`. */
async function hasTwin(staff: Staff, approval: Approval): Promise<boolean> {
  if (onlyRevokes(approvalInstructions(termsOf(approval)))) return false;
  const { terms } = approval;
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
      title={
        <>
          {first?.title ?? t.action}
          {(first?.account ?? first?.subject) && ' · '}
          {first?.account ? <NamedAccount account={first.account} /> : <Text>{first?.subject}</Text>}
        </>
      }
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

/** An action that decides a customer's request is approved only after a comparison with that request. */
async function requestObstacle(staff: Staff, approval: Approval, request: BankRequest | Outage | undefined) {
  if (request instanceof Outage) return request.message;
  if (!request) return t.noRequest;
  return isOpen(approval) && (await departsFrom(staff, approval, request)) ? t.departs : undefined;
}

async function loadReview(staff: Staff, query: Address) {
  // The staff's credential also reads customers' approval requests, which are not the bank's to decide.
  const isOwn = query.owner === staff.bank.institution || query.owner === staff.bank.cash_account;
  const approval = isOwn ? await staff.client.find('/v1/approval', { query }) : undefined;
  if (!approval) return undefined;
  const reference = requestReference(approval);
  const [explained, found] = await Promise.all([
    explain(staff, approval),
    reference === undefined ? undefined : findRequest(staff, reference).catch(keepOutage),
  ]);
  const request = found instanceof Outage ? undefined : found;
  const obstacle = reference === undefined ? undefined : await requestObstacle(staff, approval, found);
  return { ...explained, approval, request, obstacle: obstacle ?? obstacleOf(explained.effects) };
}

type Review = NonNullable<Awaited<ReturnType<typeof loadReview>>>;

function Signing({ of, onDone }: { of: Review; onDone: () => void }) {
  const staff = useStaff();
  // The confirmation keeps the state in which it opened, and signing checks that this still holds.
  const [open, setOpen] = useState<{ approves: boolean; seen: Review }>();
  const key = staff.signer.publicKey;
  const sign = async (approves: boolean, { approval }: Review, since: number): Promise<void> => {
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
  const noRejection = isOpen(of.approval) && rejectionObstacle(staff, of.approval);
  const whenOf = ({ approval, effects }: Review): string =>
    approval.weight_missing > 1 ? timing.later : timingNow(effects);
  return (
    <>
      <div class="row">
        {awaits(of.approval, staff) && of.isComplete && !of.obstacle && (
          <Button icon="check" onClick={() => setOpen({ approves: true, seen: of })}>
            {w.approve}
          </Button>
        )}
        {isOpen(of.approval) && staff.role === 'officer' && !noRejection && (
          <Button kind="secondary" onClick={() => setOpen({ approves: false, seen: of })}>
            {t.reject}
          </Button>
        )}
      </div>
      {noRejection && <p class="muted small">{noRejection}</p>}
      {open && (
        <SignSheet
          title={open.approves ? w.approve : t.reject}
          confirm={open.approves ? w.approve : t.reject}
          danger={!open.approves}
          effects={open.seen.effects.map((effect) =>
            open.approves ? effect : { ...effect, check: undefined, warning: undefined },
          )}
          instructions={open.approves ? approvalInstructions(termsOf(open.seen.approval)) : []}
          when={open.approves ? whenOf(open.seen) : t.rejects}
          onSign={(since) => sign(open.approves, open.seen, since)}
          onClose={() => setOpen(undefined)}
        />
      )}
    </>
  );
}

function Progress({ of: { approval, isComplete, obstacle } }: { of: Review }) {
  const staff = useStaff();
  const { status, blocked, meaning } = approval;
  return (
    <>
      <Notice tone={TONES[status]}>
        <strong>{status === 'pending' && obstacle ? t.orphaned : statusText(approval, staff)}</strong>
        {isOrphaned(approval, staff) && !obstacle && <p>{w.orphaned}</p>}
        {(status === 'approved' || isOverLimit(approval)) && blocked && (
          <>
            <p>
              {isOverLimit(approval)
                ? t.overLimit
                : blocked.code === 'account_frozen'
                  ? t.frozen
                  : refusalText(blocked)}
            </p>
            <p>{t.blocked}</p>
          </>
        )}
      </Notice>
      {obstacle && isOpen(approval) && <Notice tone="danger">{obstacle}</Notice>}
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

/** The records that an officer checks first, and the cases that the action has opened. */
function Records({ of: { approval, effects, request } }: { of: Review }) {
  const debit = approval.executed_in;
  const opened =
    debit === undefined ? [] : effects.filter(({ isCashOut }) => isCashOut).map((_, index) => payOutCase(debit, index));
  return (
    <>
      {opened.map((id) => (
        <CaseScreen key={id} id={id} />
      ))}
      {effects.map(
        ({ isRecovery, account }, index) =>
          isRecovery && account && <HolderCard key={index} account={account} claimant={request?.name} />,
      )}
      {effects.map(({ returns }) => returns && <CaseScreen key={returns} id={returns} isReadOnly />)}
    </>
  );
}

export function ApprovalScreen({ owner, reference }: Address) {
  const staff = useStaff();
  const found = useLoad(() => loadReview(staff, { owner, reference }), [owner, reference, language()], { every: 1500 });
  return (
    <Loaded of={found}>
      {(loaded) =>
        loaded ? (
          <>
            <Records of={loaded} />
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
