// An agreement or escrow with its clauses: `#agreement/ID`.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import type { Part } from '../../shared/sentences/parts.ts';
import { type Described, sentence } from '../../shared/sentences/template.ts';
import { Sentence } from '../../shared/sentences/view.tsx';
import type { Templates } from '../../shared/sentences/vocabulary.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Accounts, Deadline, Missing, Parties, StatusBadge } from '../parts/objects.tsx';
import { linkedAccount } from '../parts/sentences.tsx';
import { AccountLink, Hash, Moment } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    clause: (number: string) => `Clause ${number}`,
    when: 'If',
    or: 'or',
    and: ' and ',
    always: 'No condition',
    never: 'Never',
    then: 'Then',
    deadline: 'Deadline',
    otherwise: 'Otherwise',
    noPayment: 'No payment',
    arbiter: 'Arbiter',
    approvedBy: 'Approved by',
  },
  {
    clause: (number) => `第 ${number} 条`,
    when: '条件',
    or: '或者',
    and: '，且',
    always: '无条件',
    never: '永不达成',
    then: '达成后',
    deadline: '截止时间',
    otherwise: '到期未达成',
    noPayment: '不付款',
    arbiter: '仲裁方',
    approvedBy: '已确认',
  },
);

const CLAUSE_PARTS: Templates = {
  payment: ['{money amount} from {@from} to {@to}', '{@from} 向 {@to} 支付 {money amount}'],
  after: ['it is after {time time}', '时间晚于 {time time}'],
  preimage: ['the secret with the SHA-256 hash {id sha256} is revealed', 'SHA-256 为 {id sha256} 的口令被公开'],
  approved: ['approved by at least {count at_least} of {accounts by}', '经 {accounts by} 中至少 {count at_least} 方确认'],
  attested: [
    '{institution} attests {text topic} with a value from {count min} to {count max}',
    '{institution} 证明{text topic}的值在 {count min} 到 {count max} 之间',
  ],
  paid: [
    '{@payment.from} pays {money payment.amount payment.asset} to {@payment.to} with the id {text end_to_end_id}',
    '{@payment.from} 向 {@payment.to} 支付 {money payment.amount payment.asset}（单号{text end_to_end_id}）',
  ],
  performed: ['clause {count clause} was performed', '第 {count clause} 条已履行'],
};

const clauseParts = (json: Described): Part[] => sentence(CLAUSE_PARTS, json);

function Phrase({ json }: { json: Described }): VNode {
  return <Sentence json={json} partsOf={clauseParts} client={useSession().client} account={linkedAccount} />;
}

function payments(items: Api['AgreementPayment'][]): ComponentChildren {
  if (items.length === 0) return t.noPayment;
  return items.map((payment, index) => {
    const json = { ...payment, kind: 'payment' };
    return (
      <div key={index}>
        <Phrase json={json} />
      </div>
    );
  });
}

/** A clause is performed when all conditions of any one alternative hold. */
function alternatives(when: Api['AgreementCondition'][][]): ComponentChildren {
  if (when.length === 0) return t.never;
  return when.map((conditions, index) => (
    <div key={index}>
      {index > 0 && <strong>{t.or} </strong>}
      {conditions.length === 0 && t.always}
      {conditions.map((condition, place) => (
        <span key={place}>
          {place > 0 && t.and}
          <Phrase json={condition} />
        </span>
      ))}
    </div>
  ));
}

function Clauses({ agreement }: { agreement: Api['Agreement'] }): VNode {
  return (
    <>
      {agreement.terms.clauses.map((clause, index) => {
        const progress = agreement.clauses[index];
        const approvals = progress?.approvals ?? [];
        const hasStarted = agreement.status !== 'draft' && agreement.status !== 'expired';
        const outcome = hasStarted && progress !== undefined && <StatusBadge status={progress.outcome} />;
        return (
          <Panel key={index} title={t.clause(count(index + 1))} action={outcome}>
            <Details
              items={[
                [t.when, alternatives(clause.when)],
                [t.then, payments(clause.then)],
                [t.deadline, <Deadline time={clause.deadline} />],
                [t.otherwise, payments(clause.otherwise)],
                [t.arbiter, clause.arbiter !== undefined && <AccountLink account={clause.arbiter} />],
                [t.approvedBy, approvals.length > 0 && <Accounts items={approvals} />],
              ]}
            />
          </Panel>
        );
      })}
    </>
  );
}

export function Agreement({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const id = argument.toLowerCase();
  const found = useLive(() => client.get('/v1/agreements', { query: { id } }), [client, id], status.height);
  const title = found.data?.agreements[0]?.terms.title;
  return (
    <Screen title={o.agreement} subtitle={title === undefined ? undefined : <Text>{title}</Text>}>
      <Answer of={found} missing={o.missing}>
        {({ agreements: [agreement] }) =>
          agreement === undefined ? (
            <Missing />
          ) : (
            <>
              <Panel>
                <Details
                  items={[
                    [w.status, <StatusBadge status={agreement.status} />],
                    [o.parties, <Parties of={agreement} />],
                    [w.reference, agreement.terms.reference !== '' && <Text>{agreement.terms.reference}</Text>],
                    [o.created, <Moment time={agreement.created} />],
                    [o.signBy, <Deadline time={agreement.terms.sign_by} />],
                    [o.id, <Hash value={agreement.id} />],
                  ]}
                />
              </Panel>
              <Clauses agreement={agreement} />
            </>
          )
        }
      </Answer>
    </Screen>
  );
}
