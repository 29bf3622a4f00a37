// The node's verdict on the network: the quorum, the failures that it can still take, and the round trips.
import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages, locale } from '../../shared/i18n.ts';
import { Notice, Stat } from '../../shared/ui/index.ts';
import { w } from '../words.ts';
import { Panel } from './layout.tsx';
import { LinkBadge, m } from './members.tsx';
import { Table } from './table.tsx';
import { InstitutionLink } from './values.tsx';

const t = defineMessages(
  {
    replica:
      'This node is a replica and has no links to the other members. For their health and round trips, open the explorer of the validator or its standby.',
    simulated: 'This is a development node: one process signs for all validators, so none of them can fail alone.',
    noQuorum: 'Too few validators are online for a quorum. No block can be finalized until more return.',
    noMargin: 'The network has a quorum, but one more validator failure could halt it.',
    online: 'Voting weight online',
    isQuorum: 'a quorum',
    isNoQuorum: 'not a quorum',
    tolerated: 'Further failures tolerated',
    whichever: 'whichever validators fail',
    roundTrips: 'Round trips to the other members',
    noOthers: 'No other member runs a node.',
    unmeasured: 'Not measured',
  },
  {
    replica:
      '本节点是只读副本，不与其他成员直接连接。如需查看各成员的运行状况和往返时延，请打开验证节点或其备用节点的区块浏览器。',
    simulated: '这是开发节点：所有验证节点由同一个进程签名，不会单独发生故障。',
    noQuorum: '在线的验证节点不足，无法达成共识。在更多节点恢复之前，不会产生新区块。',
    noMargin: '网络目前可以达成共识，但再有一个验证节点故障就可能停止出块。',
    online: '在线投票权重',
    isQuorum: '足以达成共识',
    isNoQuorum: '不足以达成共识',
    tolerated: '还可容忍的故障数',
    whichever: '不论是哪些验证节点',
    roundTrips: '到其他成员的往返时延',
    noOthers: '其他成员均未运行节点。',
    unmeasured: '未测得',
  },
);

type Report = Api['NetworkReport'];

export function NetworkNotice({ report }: { report: Report | 'replica' }): VNode | null {
  if (report === 'replica') return <Notice>{t.replica}</Notice>;
  if (report.is_simulated) return <Notice>{t.simulated}</Notice>;
  if (!report.is_quorum) return <Notice tone="danger">{t.noQuorum}</Notice>;
  return report.failures_tolerated === 0 ? <Notice tone="warning">{t.noMargin}</Notice> : null;
}

export function NetworkFigures({ report }: { report: Report }): VNode {
  return (
    <>
      <Stat
        label={t.online}
        value={`${count(report.weight_reachable)} / ${count(report.weight_total)}`}
        detail={report.is_quorum ? t.isQuorum : t.isNoQuorum}
      />
      <Stat
        label={t.tolerated}
        value={count(report.failures_tolerated)}
        detail={report.failures_tolerated > 0 && t.whichever}
      />
    </>
  );
}

export function roundTripText({ round_trip_microseconds: microseconds }: Api['MemberLink']): string | undefined {
  if (!microseconds) return undefined;
  const milliseconds = Number(microseconds) / 1000;
  const digits = milliseconds < 10 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 };
  return `${milliseconds.toLocaleString(locale(), digits)} ms`;
}

export function RoundTrips({ report }: { report: Report }): VNode {
  const others = report.members.filter((link) => !link.is_own);
  const longest = Math.max(1, ...others.map((link) => Number(link.round_trip_microseconds ?? 0)));
  const roundTrip = (link: Api['MemberLink']): VNode =>
    link.round_trip_microseconds ? (
      <span class="portion round-trip">
        <span class="portion-bar">
          <span style={{ width: `${(100 * Number(link.round_trip_microseconds)) / longest}%` }} />
        </span>
        <span>{roundTripText(link)}</span>
      </span>
    ) : (
      <span class="muted">{link.is_relayed ? m.relayed : t.unmeasured}</span>
    );
  return (
    <Panel title={t.roundTrips}>
      <Table
        label={t.roundTrips}
        items={others}
        empty={t.noOthers}
        keyOf={({ institution }) => institution}
        columns={[
          { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          { head: w.status, cell: (link) => <LinkBadge link={link} /> },
          { head: m.roundTrip, isNumber: true, cell: roundTrip },
        ]}
      />
    </Panel>
  );
}
