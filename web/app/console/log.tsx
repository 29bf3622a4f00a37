// Who did what: the actions of the bank's staff and operator, newest first.
import { type Api, approvalInstructions, fromHex, type Instruction } from '@syndic/sdk';
import type { ComponentChildren } from 'preact';
import { dateTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { instructionsOf } from '../shared/instructions.ts';
import { accountText } from '../shared/internal-accounts.ts';
import { InstructionSentence } from '../shared/sentences/view.tsx';
import { Empty, Row, Text } from '../shared/ui/index.ts';
import { stepNames } from './case.tsx';
import { creditOf, returnKeyOf } from './effects.ts';
import { AccountLink, Money, PagedList, Section, usePaged } from './parts.tsx';
import { approvalRoute } from './queues.ts';
import { readPages } from './records.ts';
import { actorName, nameOfKey, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    none: 'No actions',
    approved: 'Approved a request',
    declined: 'Declined a request',
  },
  {
    none: '暂无操作记录',
    approved: '批准申请',
    declined: '驳回申请',
  },
);

const kinds = defineMessages<Record<string, string>>(
  {
    transaction: 'Signed a transaction',
    change: 'Changed the holder’s record',
    export: 'Exported the personal data',
    erasure: 'Erased the personal data',
    'approvals-submit': 'Sent for approval',
    'approvals-approve': 'Approved',
    'approvals-reject': 'Rejected an action',
    'approvals-execute': 'Carried out after approval',
  },
  {
    transaction: '签署交易',
    change: '修改客户档案',
    export: '导出个人信息',
    erasure: '删除个人信息',
    'approvals-submit': '提交复核',
    'approvals-approve': '复核通过',
    'approvals-reject': '否决操作',
    'approvals-execute': '复核后执行',
  },
);

type Signed = Api['InstructionFields'];
type OfKind<Kind> = Signed & Extract<Api['Instruction'], { kind: Kind }>;

/** A listed instruction has the fields of all kinds as optional ones, so a comparison alone does not narrow. */
const is = <Kind extends Signed['kind']>(each: Signed, ...names: Kind[]): each is OfKind<Kind> =>
  names.some((name) => name === each.kind);

/** Unlike a confirmation, this reads no state, which has changed since. */
function summary(staff: Staff, each: Instruction): string | undefined {
  switch (each.type) {
    case 'AccountFreeze':
      return `${w.freeze} ${accountText(each.account)}`;
    case 'AccountUnfreeze':
      return `${w.unfreeze} ${accountText(each.account)}`;
    case 'AccountClose':
      return `${w.closeAccount} ${each.account}`;
    case 'Hold':
      return each.action.type === 'Capture' ? `${w.cashOut} ${each.hold.payer}` : undefined;
    case 'KeyRecovery':
      return `${each.action.type === 'Start' ? w.recover : w.stopRecovery} ${each.account}`;
    case 'Rights':
      return `${each.value.type === 'Grant' ? w.grant : w.revokeGrant} ${each.value.account}`;
    case 'RestrictedKey':
      return each.value.type === 'Revoke' ? `${w.revoke} ${nameOfKey(staff, each.value.key)}` : undefined;
    case 'Vote':
      return `${each.approves ? w.voteFor : w.voteAgainst} · ${w.proposal(String(each.proposal))}`;
    default:
      return undefined;
  }
}

function approvalLine(staff: Staff, kind: string, terms: Api['ApprovalRequest']['terms']): ComponentChildren {
  const inner = approvalInstructions({ instructions: fromHex(terms.instructions) });
  const parts = inner.map((each, index) => {
    const credit = creditOf(each);
    const text = credit ? `${returnKeyOf(inner) ? w.giveBack : w.cashIn} ${credit.to}` : summary(staff, each);
    return (
      text && (
        <span key={index}>
          {' '}
          · <Text>{text}</Text> {credit && <Money units={credit.amount} asset={credit.asset} />}
        </span>
      )
    );
  });
  return (
    <>
      <a href={`#/${approvalRoute(terms)}`}>{kinds[kind]}</a>
      {parts}
    </>
  );
}

/** One line for all the idempotency keys of a request or a case. */
function keyLine(key: string, all: string[]): ComponentChildren {
  const [name = ''] = key.split(':');
  const own = all.filter((each) => each.split(':')[0] === name);
  if (own[0] !== key) return undefined;
  if (/^(request|officer)-/.test(name))
    return <a href={`#/requests/${name}`}>{own.length > 1 ? t.declined : t.approved}</a>;
  if (!/^(handover|dispute)-/.test(name)) return undefined;
  const step =
    ['returned', 'return', 'closed'].find((word) => own.some((each) => each.split(':')[1] === word)) ?? 'claimed';
  return <a href={`#/cases/${name}`}>{stepNames[step === 'closed' && name.startsWith('handover') ? 'paid' : step]}</a>;
}

function lineOf(staff: Staff, each: Signed, all: Signed[]): ComponentChildren {
  // Only a key without a date can stand for a decision.
  if (is(each, 'idempotency-dated-key')) return undefined;
  if (is(each, 'idempotency-key')) {
    const keys = all.flatMap((other) => (is(other, 'idempotency-key') ? [other.key] : []));
    return keyLine(each.key, keys);
  }
  if (is(each, 'approvals-submit', 'approvals-approve')) {
    // The first officer submits and approves in one transaction.
    const isSubmitted = all.some(
      (other) =>
        other !== each && is(other, 'approvals-submit') && approvalRoute(other.terms) === approvalRoute(each.terms),
    );
    return !isSubmitted && approvalLine(staff, each.kind, each.terms);
  }
  if (is(each, 'approvals-reject', 'approvals-execute'))
    return <a href={`#/${approvalRoute(each)}`}>{kinds[each.kind]}</a>;
  return <InstructionSentence instruction={each} client={staff.client} />;
}

function ActionRow({ action }: { action: Api['StaffAction'] }) {
  const staff = useStaff();
  const { kind, content, account, by, time } = action;
  const all = instructionsOf<Signed>(content);
  const lines = all.map((each) => lineOf(staff, each, all)).filter(Boolean);
  if (lines.length === 0)
    lines.push(
      <>
        {kinds[kind] ?? kind} {account && <AccountLink account={account} />}
      </>,
    );
  const name = <Text>{actorName(staff, action)}</Text>;
  return (
    <Row
      title={lines.map((line, index) => (
        <span key={index} class="console-line">
          {line}
        </span>
      ))}
      detail={
        <>
          {by ? <a href={`#/log/by/${encodeURIComponent(by)}`}>{name}</a> : name} · {dateTime(time)}
        </>
      }
    />
  );
}

export function Log({ account, by }: { account?: string; by?: string }) {
  const staff = useStaff();
  const found = usePaged(
    (limit) =>
      readPages(
        (after) => staff.client.get('/v1/bank/actions', { query: { account, by, after } }),
        (page) => page.actions,
        limit,
      ),
    [account, by],
  );
  return (
    <Section
      title={w.log}
      action={account ? <AccountLink account={account} /> : by && <Text>{nameOfKey(staff, by)}</Text>}
    >
      <PagedList
        of={found}
        empty={<Empty icon="history" title={t.none} />}
        row={(action, index) => <ActionRow key={index} action={action} />}
      />
    </Section>
  );
}
