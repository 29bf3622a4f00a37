// What the screens about validators and elections share.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge } from '../../shared/ui/index.ts';
import { w } from '../words.ts';
import { StateBadge } from './values.tsx';

export const m = defineMessages(
  {
    now: 'Current epoch',
    record: 'Last 30 days',
    election: 'Next election',
    epochs: 'Past validator sets',
    weight: 'Weight',
    delegates: 'Delegates to',
    slots: 'Leader slots',
    missed: 'Missed',
    jailed: 'Jailed',
    banned: 'Banned',
    evidence: 'Evidence for the ban',
    voting: 'Voting',
    notVoting: 'Not voting',
    connected: 'Connected',
    relayed: 'Through other members',
    unreachable: 'Unreachable',
    roundTrip: 'Round trip',
    none: 'None',
    notCounted: 'Not counted: this node lacks the blocks',
  },
  {
    now: '当前纪元',
    record: '近 30 天',
    election: '下次选举',
    epochs: '历届验证节点',
    weight: '权重',
    delegates: '权益委托给',
    slots: '应出块',
    missed: '漏块',
    jailed: '暂停参选',
    banned: '已封禁',
    evidence: '封禁依据',
    voting: '投票中',
    notVoting: '未投票',
    connected: '已连接',
    relayed: '经其他成员中转',
    unreachable: '失联',
    roundTrip: '往返时延',
    none: '无',
    notCounted: '未统计：本节点缺少相应区块',
  },
);

const TABS = { validators: ['validators', 'record'], election: ['election', 'epochs'] } as const;

export function Tabs<Menu extends keyof typeof TABS>({
  menu,
  current,
}: {
  menu: Menu;
  current: (typeof TABS)[Menu][number];
}): VNode {
  return (
    <nav class="object-tabs no-print" aria-label={w[menu]}>
      {TABS[menu].map((place) => (
        <a key={place} class="link-button" href={`#${place}`} aria-current={place === current ? 'page' : undefined}>
          {m[place === 'validators' ? 'now' : place]}
        </a>
      ))}
    </nav>
  );
}

/** The members whose stake backs a candidate. Elections count only active members. */
export const delegatorsOf = (code: string, members: Api['Institution'][]): Api['Institution'][] =>
  members.filter(({ status, approvals }) => status === 'active' && approvals.includes(code));

export function Standing({ member }: { member: Api['Institution'] }): VNode {
  if (member.barred_by !== undefined) return <Badge tone="danger">{m.banned}</Badge>;
  if (member.status === 'active' && member.jailed_since !== undefined) return <Badge tone="warning">{m.jailed}</Badge>;
  return <StateBadge state={member.status} />;
}

export function LinkBadge({ link }: { link: Api['MemberLink'] }): VNode {
  if (link.is_voting) return <Badge tone="success">{m.voting}</Badge>;
  if (!link.is_reachable) return <Badge tone="danger">{m.unreachable}</Badge>;
  return link.weight ? <Badge tone="warning">{m.notVoting}</Badge> : <Badge tone="info">{m.connected}</Badge>;
}

/** Institutions by their codes, each with an optional figure, such as its weight. */
export function Codes({ codes, figure }: { codes: string[]; figure?: (code: string) => ComponentChildren }): VNode {
  if (codes.length === 0) return <span class="muted">{m.none}</span>;
  return (
    <span class="codes">
      {codes.map((code) => (
        <span key={code}>
          <a href={`#institution/${code}`}>{code}</a>
          {figure !== undefined && <> ({figure(code)})</>}{' '}
        </span>
      ))}
    </span>
  );
}
