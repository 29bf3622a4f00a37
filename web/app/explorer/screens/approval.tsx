// A request that waits for the signatures of an account's or institution's keys: `#approval/OWNER/REFERENCE`.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { instructionsOf } from '../../shared/instructions.ts';
import { refusalText } from '../../shared/refusals.ts';
import { instructionName } from '../../shared/sentences/kinds.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { partiesAndReference } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Accounts, Deadline, StatusBadge } from '../parts/objects.tsx';
import { InstructionLine } from '../parts/sentences.tsx';
import { Moment, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    instructions: 'What it does',
    submittedBy: 'Submitted by',
    submittedIn: 'Submitted in',
    approvedBy: 'Approved by',
    awaited: 'Has not approved',
    missing: 'Weight still needed',
    rejectedBy: 'Rejected by',
    executedIn: 'Executed in',
    blocked: 'Why it cannot execute',
    staff:
      'If a staff key submitted it, officers are listed only while that key, or the key of an officer who approved, is valid. Otherwise only the owner’s own keys can approve.',
  },
  {
    instructions: '申请内容',
    submittedBy: '提交人公钥',
    submittedIn: '提交交易',
    approvedBy: '已批准',
    awaited: '尚未批准',
    missing: '尚缺签名权重',
    rejectedBy: '驳回人公钥',
    executedIn: '执行交易',
    blocked: '无法执行的原因',
    staff: '由员工密钥提交的申请，仅在该密钥或已批准主管的密钥有效时才列出主管；否则只有所有者本身的密钥可以批准。',
  },
);

/** An institution, or its cash account. */
const isBanks = (owner: string): boolean => /^[A-Z]+$|-9999999999999999903$/.test(owner);

function keys(all: string[]): ComponentChildren {
  const lines = all.map((key) => (
    <div key={key} class="mono">
      {key}
    </div>
  ));
  return lines.length > 0 && lines;
}

function Request({ request }: { request: Api['ApprovalRequest'] }): VNode {
  const { terms, blocked, executed_in: executed } = request;
  return (
    <>
      <Panel>
        <Details
          items={[
            [w.status, <StatusBadge status={request.status} />],
            [t.blocked, blocked !== undefined && refusalText(blocked)],
            [o.owner, <Accounts items={[terms.owner]} />],
            [o.note, terms.note !== '' && <Text>{terms.note}</Text>],
            [o.created, <Moment time={request.submitted} />],
            [o.expires, <Deadline time={terms.expires} />],
            [t.submittedBy, keys([request.submitted_by])],
            [t.approvedBy, keys(request.approved_by)],
            [t.awaited, keys(request.awaited.map(({ key }) => key))],
            [t.missing, request.weight_missing > 0 && count(request.weight_missing)],
            [t.rejectedBy, request.rejected_by !== undefined && keys([request.rejected_by])],
            [t.submittedIn, <TransactionLink id={request.transaction} />],
            [t.executedIn, executed !== undefined && <TransactionLink id={executed} />],
          ]}
        />
        {request.status === 'pending' && isBanks(terms.owner) && <p class="muted small">{t.staff}</p>}
      </Panel>
      <Panel title={t.instructions}>
        <ol class="steps">
          {instructionsOf(request).map((instruction, index) => (
            <li key={index}>
              <strong>{instructionName(instruction)}</strong>
              <div>
                <InstructionLine instruction={instruction} />
              </div>
            </li>
          ))}
        </ol>
      </Panel>
    </>
  );
}

export function Approval({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const [[owner = ''], reference] = partiesAndReference(argument, 1);
  const found = useLive(
    () => client.get('/v1/approval', { query: { owner, reference } }),
    [client, argument],
    status.height,
  );
  return (
    <Screen title={o.approval} subtitle={<Text>{reference}</Text>}>
      <Answer of={found} missing={o.missing}>
        {(request) => <Request request={request} />}
      </Answer>
    </Screen>
  );
}
