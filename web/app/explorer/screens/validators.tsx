import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Empty, Notice, Stat, Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Table } from '../parts/table.tsx';
import { InstitutionLink, Share, StateBadge, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { useSession } from '../session.ts';
import { w } from '../words.ts';
import { AccountList } from './accounts.tsx';

const t = defineMessages(
  {
    seenFrom: (code: string) => `Health as seen from the node of ${code}.`,
    heard: 'Voting weight online',
    quorum: (weight: string) => `a quorum needs ${weight}`,
    nextLeaders: 'Next proposers',
    noQuorum: 'Too few validators are online for a quorum. No block can be finalized until more return.',
    health: 'Health',
    weight: 'Weight',
    share: 'Share',
    led: 'Turns this epoch',
    missed: 'Missed',
    voting: 'Voting',
    notVoting: 'Not voting',
    connected: 'Connected',
    unreachable: 'Unreachable',
    recentMissed: (number: string) => `Missed ${number} of the last 16 turns`,
    members: 'Member institutions',
    part: 'Role',
    validator: 'Validator',
    candidate: 'Candidate',
    observer: 'Runs a node',
    accountsOnly: 'Accounts only',
    jailed: 'Jailed',
    banned: 'Banned',
    delegates: 'Delegates to',
    title: (code: string) => `Institution ${code}`,
    missing: 'There is no such institution.',
    jailedSince: 'Jailed since epoch',
    evidence: 'Evidence for the ban',
    nodeKey: 'Node key',
    voteKey: 'Vote key',
    operatorKeys: 'Operator keys',
    threshold: 'Weight needed to sign',
  },
  {
    seenFrom: (code) => `运行状况以 ${code} 节点的观测为准。`,
    heard: '在线投票权重',
    quorum: (weight) => `达成共识至少需要 ${weight}`,
    nextLeaders: '后续出块顺序',
    noQuorum: '在线的验证节点不足，无法达成共识。在更多节点恢复之前，不会产生新区块。',
    health: '运行状况',
    weight: '权重',
    share: '占比',
    led: '本纪元应出块',
    missed: '漏块',
    voting: '投票中',
    notVoting: '未投票',
    connected: '已连接',
    unreachable: '失联',
    recentMissed: (number) => `最近 16 次漏块 ${number} 次`,
    members: '成员机构',
    part: '角色',
    validator: '验证节点',
    candidate: '候选节点',
    observer: '观察节点',
    accountsOnly: '仅开立账户',
    jailed: '暂停参选',
    banned: '已封禁',
    delegates: '权益委托给',
    title: (code) => `机构 ${code}`,
    missing: '该机构不存在。',
    jailedSince: '暂停参选起始纪元',
    evidence: '封禁依据',
    nodeKey: '节点公钥',
    voteKey: '投票公钥',
    operatorKeys: '管理公钥',
    threshold: '签名门限',
  },
);

export function PeerBadge({ peer }: { peer: Api['Peer'] | undefined }): VNode {
  if (peer?.is_connected !== true) return <Badge tone="danger">{t.unreachable}</Badge>;
  if (!peer.is_validator || peer.is_voting === undefined) return <Badge tone="info">{t.connected}</Badge>;
  return peer.is_voting ? <Badge tone="success">{t.voting}</Badge> : <Badge tone="warning">{t.notVoting}</Badge>;
}

function Health({ validator }: { validator: Api['Validator'] }): VNode {
  const { status } = useSession();
  const { institution, recent_missed: missed = '0' } = validator;
  const own = { institution, is_connected: true, is_validator: true, is_voting: status.voting.state === 'voting' };
  const peer = institution === status.institution ? own : status.peers.find((each) => each.institution === institution);
  return (
    <>
      <PeerBadge peer={peer} />
      {missed !== '0' && <div class="small muted">{t.recentMissed(missed)}</div>}
    </>
  );
}

function Standing({ member }: { member: Api['Institution'] }): VNode {
  if (member.barred_by !== undefined) return <Badge tone="danger">{t.banned}</Badge>;
  if (member.status === 'active' && member.jailed_since !== undefined) return <Badge tone="warning">{t.jailed}</Badge>;
  return <StateBadge state={member.status} />;
}

function partOf(member: Api['Institution'], { validators }: Api['ValidatorList']): string {
  if (validators.some(({ institution }) => institution === member.code)) return t.validator;
  if (member.vote_key !== undefined) return t.candidate;
  return member.node_key === undefined ? t.accountsOnly : t.observer;
}

export function Validators(): VNode {
  const { client, status } = useSession();
  const found = useLive(
    () => Promise.all([client.get('/v1/validators'), client.get('/v1/institutions')]),
    [client],
    status.view,
  );
  const { weight_heard: heard, weight_total: total } = status.voting;
  const quorum = (BigInt(total) * 2n) / 3n + 1n;
  return (
    <Screen title={w.validators} subtitle={t.seenFrom(status.institution)}>
      {BigInt(heard) < quorum && <Notice tone="danger">{t.noQuorum}</Notice>}
      <Answer of={found}>
        {([set, { institutions }]) => (
          <>
            <div class="figures">
              <Stat label={w.validators} value={count(set.validators.length)} />
              <Stat label={t.heard} value={`${count(heard)} / ${count(total)}`} detail={t.quorum(count(quorum))} />
              <Stat label={w.epoch} value={count(set.epoch)} />
              <Stat label={t.nextLeaders} value={set.next_leaders.slice(0, 3).join(', ')} />
            </div>
            <Panel>
              <Table
                label={w.validators}
                items={set.validators}
                keyOf={({ institution }) => institution}
                columns={[
                  { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
                  { head: t.health, cell: (validator) => <Health validator={validator} /> },
                  { head: t.weight, isNumber: true, cell: ({ weight }) => count(weight) },
                  {
                    head: t.share,
                    isNumber: true,
                    cell: ({ weight }) => <Share part={weight} whole={set.weight_total} />,
                  },
                  { head: t.led, isNumber: true, cell: ({ views_led: led }) => led !== undefined && count(led) },
                  {
                    head: t.missed,
                    isNumber: true,
                    cell: ({ views_missed: missed }) => missed !== undefined && count(missed),
                  },
                ]}
              />
            </Panel>
            <Panel title={t.members}>
              <Table
                label={t.members}
                items={institutions}
                keyOf={({ code }) => code}
                columns={[
                  { head: w.institution, cell: ({ code }) => <InstitutionLink code={code} /> },
                  { head: w.status, cell: (member) => <Standing member={member} /> },
                  { head: t.part, cell: (member) => partOf(member, set) },
                  { head: t.delegates, cell: ({ approvals }) => approvals.join(', ') },
                  { head: w.stake, isNumber: true, cell: ({ stake }) => count(stake) },
                ]}
              />
            </Panel>
          </>
        )}
      </Answer>
    </Screen>
  );
}

export function Institution({ argument }: { argument: string }): VNode {
  const { client } = useSession();
  const [code, after] = subjectAndCursor(argument);
  const found = useLoad(() => client.get('/v1/institutions'), [client]);
  const member = found.data?.institutions.find((each) => each.code === code);
  const key = (text: string | undefined): VNode | false =>
    text !== undefined && (
      <div key={text} class="mono">
        {text}
      </div>
    );
  return (
    <Screen title={t.title(code)} subtitle={member && <Text>{member.name}</Text>}>
      <Answer of={found}>
        {() =>
          member === undefined ? (
            <Panel>
              <Empty icon="search" title={t.missing} />
            </Panel>
          ) : (
            <>
              <Panel>
                <Details
                  items={[
                    [w.status, <Standing member={member} />],
                    [t.jailedSince, member.jailed_since],
                    [t.evidence, member.barred_by !== undefined && <TransactionLink id={member.barred_by} />],
                    [w.stake, count(member.stake)],
                    [t.delegates, member.approvals.join(', ')],
                    [t.operatorKeys, member.operator_keys.map((each) => key(each.key))],
                    member.operator_keys.length > 1 && [t.threshold, count(member.threshold)],
                    [t.nodeKey, key(member.node_key)],
                    [t.voteKey, key(member.vote_key)],
                  ]}
                />
              </Panel>
              <AccountList institution={code} after={after} route={[`institution/${code}`, '@']} />
            </>
          )
        }
      </Answer>
    </Screen>
  );
}
