import type { Api, Client } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { type Load, useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Notice } from '../../shared/ui/index.ts';
import { parameterItems } from '../parts/changes.tsx';
import { ElectionVerdict, LeftOutBadge } from '../parts/election.tsx';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Codes, delegatorsOf, m, Standing, Tabs } from '../parts/members.tsx';
import { Table } from '../parts/table.tsx';
import { InstitutionLink, Moment, NodeText, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    hint: 'Each institution delegates its stake to the candidates that it approves. The validators are elected at the end of each epoch.',
    endless: 'This chain has a single epoch and holds no elections, so its validators never change.',
    replica:
      'This node is a replica and cannot tell which candidates are online. For the result of the next election, open the explorer of the validator or its standby.',
    held: 'Epoch ends',
    candidates: 'Candidates',
    result: 'Result if held now',
    elected: 'Elected',
    stays: 'Stays in place',
    backing: 'Backing stake',
    delegators: 'Delegators',
    weightNow: 'Current weight',
    weightNext: 'Next weight',
    leftOut: 'Why candidates are left out',
    delegations: 'Who delegates to whom',
    split: 'Stake behind current validators',
    splitHint: 'An institution’s stake is divided equally among the validators that it approves.',
    changed:
      'The current weights differ from these stakes: stakes or delegations have changed since the last election, or that election failed.',
    notCounted: 'Its stake does not count',
  },
  {
    hint: '各机构将权益委托给自己认可的候选节点。每个纪元结束时选出验证节点。',
    endless: '本链只有一个纪元，不举行选举，验证节点不会变动。',
    replica:
      '本节点是只读副本，无法判断哪些候选节点在线。如需查看下次选举的结果，请打开验证节点或其备用节点的区块浏览器。',
    held: '本纪元结束时间',
    candidates: '候选节点',
    result: '若现在选举',
    elected: '当选',
    stays: '留任',
    backing: '所获权益',
    delegators: '委托机构',
    weightNow: '当前权重',
    weightNext: '下届权重',
    leftOut: '落选原因',
    delegations: '委托关系',
    split: '分给现任验证节点的权益',
    splitHint: '每家机构的权益在其认可的验证节点之间平均分配。',
    changed: '当前权重与这些权益不一致：上次选举之后权益或委托有变动，或上次选举失败。',
    notCounted: '其权益不计入',
  },
);

const INTERVAL = 4000;

async function loadOutlook(client: Client) {
  const [election, { epochs }] = await Promise.all([
    client.find('/v1/election'),
    client.get('/v1/epochs', { query: { limit: 1 } }),
  ]);
  return { election, ends: epochs[0]?.ends ?? undefined };
}

/** `election` is absent on a replica, and `ends` on a chain without elections. */
type Outlook = Awaited<ReturnType<typeof loadOutlook>>;

export function useOutlook(): Load<Outlook> {
  const { client } = useSession();
  return useLoad(() => loadOutlook(client), [client], { every: INTERVAL });
}

export function OutlookNotice({ outlook: { election, ends } }: { outlook: Outlook }): VNode {
  if (ends === undefined) return <Notice>{t.endless}</Notice>;
  return election === undefined ? <Notice>{t.replica}</Notice> : <ElectionVerdict election={election} />;
}

interface ElectorateProps {
  members: Api['Institution'][];
  set: Api['ValidatorList'];
}

export function Result({ code, election }: { code: string; election: Api['TrialElection'] }): VNode | null {
  const leftOut = election.left_out.find(({ institution }) => institution === code);
  if (leftOut !== undefined) return <LeftOutBadge reason={leftOut.reason} />;
  const seat = election.validators.find(({ institution }) => institution === code);
  if (seat === undefined) return null;
  return (
    <span class="codes">
      {election.sitting_go_on ? <Badge tone="info">{t.stays}</Badge> : <Badge tone="success">{t.elected}</Badge>}{' '}
      {!seat.is_heard && <Badge tone="danger">{m.unreachable}</Badge>}
    </span>
  );
}

function Candidates({ members, set, election }: ElectorateProps & { election: Outlook['election'] }): VNode {
  const weightIn = (seats: { institution: string; weight: string }[], code: string): string | undefined => {
    const seat = seats.find(({ institution }) => institution === code);
    return seat && count(seat.weight);
  };
  // A validator that has withdrawn keeps its seat until the election, and beyond it if the election fails.
  const candidates = members
    .filter(({ code, vote_key: key }) => key !== undefined || weightIn(set.validators, code) !== undefined)
    .map(({ code }) => {
      const by = delegatorsOf(code, members);
      return { code, by: by.map((each) => each.code), stake: by.reduce((sum, each) => sum + BigInt(each.stake), 0n) };
    })
    .sort((one, other) => Number(other.stake - one.stake) || one.code.localeCompare(other.code));
  return (
    <Panel title={t.candidates}>
      <Table
        label={t.candidates}
        items={candidates}
        keyOf={({ code }) => code}
        columns={[
          { head: w.institution, cell: ({ code }) => <InstitutionLink code={code} /> },
          election !== undefined && { head: t.result, cell: ({ code }) => <Result code={code} election={election} /> },
          { head: t.delegators, cell: ({ by }) => <Codes codes={by} /> },
          { head: t.backing, isNumber: true, cell: ({ stake }) => count(stake) },
          { head: t.weightNow, isNumber: true, cell: ({ code }) => weightIn(set.validators, code) },
          election !== undefined && {
            head: t.weightNext,
            isNumber: true,
            cell: ({ code }) => weightIn(election.validators, code),
          },
        ]}
      />
    </Panel>
  );
}

function LeftOut({ members, leftOut }: { members: Api['Institution'][]; leftOut: Api['LeftOut'][] }): VNode {
  return (
    <Panel title={t.leftOut}>
      <ul class="reasons">
        {leftOut.map(({ institution, reason, advice }) => {
          const evidence = members.find(({ code }) => code === institution)?.barred_by;
          return (
            <li key={institution}>
              <InstitutionLink code={institution} /> <LeftOutBadge reason={reason} />
              <p class="muted">
                <NodeText>{advice}</NodeText>
              </p>
              {evidence !== undefined && (
                <p>
                  {m.evidence}: <TransactionLink id={evidence} />
                </p>
              )}
            </li>
          );
        })}
      </ul>
    </Panel>
  );
}

function Delegations({ members, set }: ElectorateProps): VNode {
  const split = ({ code, status }: Api['Institution']): VNode => {
    if (status !== 'active') return <span class="muted">{t.notCounted}</span>;
    const shares = new Map<string, string>();
    for (const { institution, stake_behind: behind } of set.validators) {
      const share = behind.find(({ by }) => by === code);
      const fraction = share?.hundredths ? `.${String(share.hundredths).padStart(2, '0')}` : '';
      if (share !== undefined) shares.set(institution, count(share.stake) + fraction);
    }
    return <Codes codes={[...shares.keys()]} figure={(validator) => shares.get(validator)} />;
  };
  return (
    <Panel title={t.delegations}>
      <p class="muted">
        {t.splitHint} {!set.is_explained && t.changed}
      </p>
      <Table
        label={t.delegations}
        items={members.filter(({ status }) => status !== 'removed')}
        keyOf={({ code }) => code}
        columns={[
          { head: w.institution, cell: ({ code }) => <InstitutionLink code={code} /> },
          { head: w.status, cell: (member) => <Standing member={member} /> },
          { head: m.delegates, cell: ({ approvals }) => <Codes codes={approvals} /> },
          { head: t.split, cell: split },
          { head: w.stake, isNumber: true, cell: ({ stake }) => count(stake) },
        ]}
      />
    </Panel>
  );
}

export function Election(): VNode {
  const { client } = useSession();
  const found = useLoad(
    () =>
      Promise.all([
        loadOutlook(client),
        client.get('/v1/institutions'),
        client.get('/v1/validators'),
        client.get('/v1/parameters'),
      ]),
    [client],
    { every: INTERVAL },
  );
  return (
    <Screen title={m.election} subtitle={t.hint}>
      <Tabs menu="election" current="election" />
      <Answer of={found}>
        {([outlook, { institutions: members }, set, parameters]) => {
          const { ends } = outlook;
          const election = ends === undefined ? undefined : outlook.election;
          const { election: method, validators_min, validators_max } = parameters;
          return (
            <>
              <OutlookNotice outlook={outlook} />
              {ends !== undefined && (
                <Panel>
                  <Details
                    items={[
                      [w.epoch, count(set.epoch)],
                      [t.held, <Moment time={ends} />],
                      ...parameterItems({ election: method, validators_min, validators_max }),
                    ]}
                  />
                </Panel>
              )}
              <Candidates members={members} set={set} election={election} />
              {election !== undefined && election.left_out.length > 0 && (
                <LeftOut members={members} leftOut={election.left_out} />
              )}
              <Delegations members={members} set={set} />
            </>
          );
        }}
      </Answer>
    </Screen>
  );
}
