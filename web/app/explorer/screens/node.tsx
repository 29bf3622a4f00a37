import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { count, dateTime, money } from '../../shared/format.ts';
import { useAction } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Button, ErrorNotice, Notice, Stat } from '../../shared/ui/index.ts';
import { HealthNotices, SyncBadge } from '../parts/health.tsx';
import { Details, Panel, Screen } from '../parts/layout.tsx';
import { m } from '../parts/members.tsx';
import { SaveButton } from '../parts/save-button.tsx';
import { Table } from '../parts/table.tsx';
import { Age, AssetLink, Hash, InstitutionLink, NodeText } from '../parts/values.tsx';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    genesis: 'Download genesis file',
    executed: 'Executed height',
    attested: 'Attested height',
    diskUsed: 'Disk used',
    diskFree: (size: string) => `${size} free`,
    entries: 'State entries',
    limit: (limit: string) => `limit ${limit}`,
    quota: (quota: string) => `${quota} more per institution and day`,
    sync: 'Sync',
    consensus: 'Consensus',
    voting: 'Voting',
    'not-voting': 'Not voting',
    observer: 'Observer',
    version: 'Software version',
    clock: 'Clock offset',
    upgrade: 'Pending upgrade',
    lacking: 'Not ready for the upgrade',
    upgradeTo: (version: number) => `Protocol version ${version}`,
    earliest: (time: string) => `, at the earliest ${time}`,
    publicUrl: 'Public address',
    peers: 'Peers',
    noPeers: 'This node knows no peers.',
    address: 'Address',
    lastHeard: 'Last report',
    queues: 'Queues',
    queue: 'Queue',
    length: 'Length',
    capacity: 'Limit',
    views: 'Recent consensus views',
    view: 'View',
    absent: 'Votes missing',
    noViews: 'The node reports no views.',
    open: 'Open',
    notarized: 'Notarized',
    finalized: 'Finalized',
    nullified: 'Skipped',
    audit: 'Audit',
    run: 'Run audit',
    holders: 'Holders',
    holdings: 'Sum of balances',
    auditHint:
      'Reads the whole ledger state, recomputes its root, and checks that balances add up to each asset’s supply.',
    sound: (height: string, accounts: string) => `No inconsistency found in ${accounts} accounts at block ${height}.`,
    unsound: 'The audit found inconsistencies.',
    'refusals judged again': 'Refusals to check again',
    'transactions to seal': 'Transactions to batch',
    'blocks to execute': 'Blocks to execute',
    'transactions waited for': 'Outcomes awaited by clients',
  },
  {
    genesis: '下载创世文件',
    executed: '已执行高度',
    attested: '已确认高度',
    diskUsed: '磁盘占用',
    diskFree: (size) => `剩余 ${size}`,
    entries: '状态条目',
    limit: (limit) => `上限 ${limit}`,
    quota: (quota) => `每家机构每日可新增 ${quota}`,
    sync: '同步状态',
    consensus: '共识状态',
    voting: '投票中',
    'not-voting': '未投票',
    observer: '观察节点',
    version: '软件版本',
    clock: '时钟偏差',
    upgrade: '待生效的升级',
    lacking: '尚未就绪的机构',
    upgradeTo: (version) => `协议版本 ${version}`,
    earliest: (time) => `，最早于 ${time} 生效`,
    publicUrl: '公开访问地址',
    peers: '对等节点',
    noPeers: '暂无对等节点。',
    address: '地址',
    lastHeard: '最近上报',
    queues: '队列',
    queue: '队列',
    length: '当前长度',
    capacity: '上限',
    views: '最近的共识轮次',
    view: '轮次',
    absent: '未收到投票',
    noViews: '暂无共识轮次。',
    open: '进行中',
    notarized: '已公证',
    finalized: '已敲定',
    nullified: '已跳过',
    audit: '账本审计',
    run: '开始审计',
    holders: '持有人数',
    holdings: '余额合计',
    auditHint: '读取全部账本状态，重新计算状态根，并核对各资产的余额合计是否等于发行量。',
    sound: (height, accounts) => `已在区块 ${height} 核对 ${accounts} 个账户，未发现异常。`,
    unsound: '审计发现异常。',
    'refusals judged again': '待复核的被拒交易',
    'transactions to seal': '待打包交易',
    'blocks to execute': '待执行区块',
    'transactions waited for': '客户端等待中的交易',
  },
);

const VIEWS = 8;
const QUEUES = [
  'refusals judged again',
  'transactions to seal',
  'blocks to execute',
  'transactions waited for',
] as const;
const VOTING_TONES = { voting: 'success', 'not-voting': 'danger', observer: 'info' } as const;
const VIEW_TONES = { open: 'info', notarized: 'info', finalized: 'success', nullified: 'warning' } as const;

function sizeText(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return `${(bytes / 1024 ** power).toFixed(power === 0 ? 0 : 1)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power] ?? ''}`;
}

function offsetText(milliseconds: number | undefined): string | undefined {
  return milliseconds === undefined ? undefined : `${milliseconds > 0 ? '+' : ''}${milliseconds} ms`;
}

function queueName(name: string): string {
  const known = QUEUES.find((each) => each === name);
  return known === undefined ? name : t[known];
}

function Audit(): VNode {
  const { client } = useSession();
  const [audit, setAudit] = useState<Api['Audit']>();
  const action = useAction(async () => {
    setAudit(undefined);
    setAudit(await client.get('/v1/audit'));
  });
  const button = (
    <Button kind="secondary" small busy={action.busy} onClick={() => action.run()}>
      {t.run}
    </Button>
  );
  return (
    <Panel title={t.audit} action={button}>
      <p class="muted">{t.auditHint}</p>
      {action.error !== undefined && <ErrorNotice error={action.error} />}
      {audit !== undefined && (
        <>
          <Notice tone={audit.is_sound ? 'success' : 'danger'}>
            {audit.is_sound ? t.sound(count(audit.height), count(audit.accounts)) : t.unsound}
            {audit.findings.map((finding) => (
              <div key={finding}>
                <NodeText>{finding}</NodeText>
              </div>
            ))}
          </Notice>
          <Table
            label={t.audit}
            items={audit.assets}
            columns={[
              { head: w.asset, cell: ({ asset }) => <AssetLink asset={asset} /> },
              { head: t.holders, isNumber: true, cell: ({ holders }) => count(holders) },
              { head: t.holdings, isNumber: true, cell: (each) => money(each.holdings, each) },
              { head: w.supply, isNumber: true, cell: (each) => money(each.supply, each) },
            ]}
          />
        </>
      )}
    </Panel>
  );
}

function PeerBadge({ peer }: { peer: Api['Peer'] }): VNode {
  if (!peer.is_connected) return <Badge tone="danger">{m.unreachable}</Badge>;
  if (!peer.is_validator || peer.is_voting === undefined) return <Badge tone="info">{m.connected}</Badge>;
  return peer.is_voting ? <Badge tone="success">{m.voting}</Badge> : <Badge tone="warning">{m.notVoting}</Badge>;
}

function Peers({ peers }: { peers: Api['Peer'][] }): VNode {
  return (
    <Panel title={t.peers}>
      <Table
        label={t.peers}
        items={peers}
        empty={t.noPeers}
        keyOf={({ institution }) => institution}
        columns={[
          { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          { head: w.status, cell: (peer) => <PeerBadge peer={peer} /> },
          peers.some(({ address }) => address !== undefined) && { head: t.address, cell: ({ address }) => address },
          { head: t.lastHeard, cell: ({ last_heard: time }) => time !== undefined && <Age time={time} /> },
          { head: w.height, isNumber: true, cell: ({ height }) => height !== undefined && count(height) },
          { head: t.clock, isNumber: true, cell: (peer) => offsetText(peer.clock_offset_milliseconds) },
        ]}
      />
    </Panel>
  );
}

export function Node(): VNode {
  const session = useSession();
  const { client, status, credential } = session;
  const { protocol, voting, disk_free_bytes: free } = status;
  const mayAudit = seesEverything(session) && (credential?.role === 'operator' || credential?.role === 'auditor');
  const genesis = <SaveButton label={t.genesis} file="genesis.json" load={() => client.get('/v1/genesis')} />;
  return (
    <Screen
      title={w.node}
      subtitle={<InstitutionLink code={status.institution} />}
      actions={seesEverything(session) && genesis}
    >
      <HealthNotices />
      <div class="figures">
        <Stat label={t.executed} value={count(status.height)} detail={<Age time={status.block_time} />} />
        <Stat label={t.attested} value={count(status.attested_height)} />
        <Stat
          label={t.diskUsed}
          value={sizeText(status.disk.reduce((sum, { bytes }) => sum + Number(bytes), 0))}
          detail={free === undefined ? undefined : t.diskFree(sizeText(Number(free)))}
        />
        <Stat
          label={t.entries}
          value={count(status.state_entries)}
          detail={(status.protocol.in_force < 3 ? t.limit : t.quota)(count(status.state_entries_max))}
        />
      </div>
      <Panel>
        <Details
          items={[
            [t.sync, <SyncBadge status={status} />],
            [
              t.consensus,
              <>
                <Badge tone={VOTING_TONES[voting.state]}>{t[voting.state]}</Badge>{' '}
                {voting.state !== 'voting' && <NodeText>{voting.reason}</NodeText>}
              </>,
            ],
            [t.version, status.version],
            [w.protocol, protocol.in_force],
            protocol.wanted !== undefined && [
              t.upgrade,
              t.upgradeTo(protocol.wanted) +
                (protocol.wanted_time === undefined ? '' : t.earliest(dateTime(protocol.wanted_time))),
            ],
            [t.lacking, protocol.lacking?.join(', ')],
            [t.clock, offsetText(status.clock_offset_milliseconds)],
            [t.publicUrl, status.public_url],
            [w.chain, <Hash value={status.chain} />],
          ]}
        />
      </Panel>
      <Peers peers={status.peers} />
      <div class="halves">
        <Panel title={t.views}>
          <Table
            label={t.views}
            items={status.views.slice(0, VIEWS)}
            empty={t.noViews}
            columns={[
              { head: t.view, cell: ({ view }) => count(view) },
              { head: w.leader, cell: ({ leader }) => leader },
              { head: w.status, cell: ({ outcome }) => <Badge tone={VIEW_TONES[outcome]}>{t[outcome]}</Badge> },
              { head: t.absent, cell: ({ missing }) => missing.join(', ') },
            ]}
          />
        </Panel>
        <Panel title={t.queues}>
          <Table
            label={t.queues}
            items={status.queues}
            columns={[
              { head: t.queue, cell: ({ name }) => queueName(name) },
              { head: t.length, isNumber: true, cell: ({ length }) => count(length) },
              { head: t.capacity, isNumber: true, cell: ({ limit }) => count(limit) },
            ]}
          />
        </Panel>
      </div>
      {mayAudit && <Audit />}
    </Screen>
  );
}
