// The node judges its health in `api/src/routes/conditions.rs`; this file only displays its conditions.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { defineMessages, language } from '../../shared/i18n.ts';
import { Badge, Loading, Notice, Text } from '../../shared/ui/index.ts';
import { useHealth } from '../data/health.ts';
import { NodeText } from './values.tsx';

const t = defineMessages(
  {
    synced: 'In sync',
    behind: 'Catching up',
    stalled: 'Stalled',
    healthy: 'The node reports no problems or warnings.',
    unavailable: 'The node’s health is unknown, because its report could not be loaded.',
    unjudged: 'The node’s health is unknown.',
    failed: 'Failed:',
    unknown: 'Unknown:',
    warning: 'Warning:',
    nextStep: 'Next step:',
    more: (number: number) => `${number} more ${number === 1 ? 'condition needs' : 'conditions need'} attention.`,
    details: 'See the details',
  },
  {
    synced: '已同步',
    behind: '同步中',
    stalled: '同步已中断',
    healthy: '节点运行正常，没有告警。',
    unavailable: '无法加载节点的健康报告，运行状况未知。',
    unjudged: '节点的运行状况未知。',
    failed: '故障：',
    unknown: '状况未知：',
    warning: '告警：',
    nextStep: '处理建议（节点原文）：',
    more: (number) => `另有 ${number} 项需要关注。`,
    details: '查看详情',
  },
);

const TITLES = new Map<string, [english: string, chinese: string]>([
  ['authority', ['Certificate authority', '证书颁发机构']],
  ['backfill', ['Backfill of older blocks', '历史区块回填']],
  ['bank-store', ['Bank store', '银行数据存储']],
  ['certificate', ['TLS certificate', 'TLS 证书']],
  ['chain-time', ['Chain time', '链上时间']],
  ['clock', ['Clock', '时钟']],
  ['clock-jump', ['Clock jump', '时钟跳变']],
  ['credential', ['Credential expiry', '凭证有效期']],
  ['credentials-file', ['Credentials file', '凭证文件']],
  ['damage', ['Damaged data', '数据损坏']],
  ['disk', ['Disk space', '磁盘空间']],
  ['duplicate', ['Duplicate node', '重复运行的节点']],
  ['evidence', ['Evidence of an invalid batch', '无效批次的证据']],
  ['failover', ['Failover', '故障切换']],
  ['gateway', ['Gateway', '网关']],
  ['history', ['Block history', '历史区块']],
  ['link', ['Link to a member', '与成员的连接']],
  ['membership', ['Membership', '成员资格']],
  ['node', ['Node readiness', '节点就绪状态']],
  ['node-key', ['Node key', '节点密钥']],
  ['oidc', ['OpenID Connect sign-in', 'OpenID Connect 登录']],
  ['partner', ['Link to the other machine', '主备节点间的连接']],
  ['quorum', ['Quorum', '共识所需票数']],
  ['relaying', ['Relayed links', '中继连接']],
  ['reload', ['Configuration reload', '配置重新加载']],
  ['replica', ['Link to a replica', '与只读副本的连接']],
  ['restart', ['Pending restart', '等待重启']],
  ['reveal-chain', ['Reveal chain', '随机数揭示链']],
  ['seat', ['Validator seat', '验证节点席位']],
  ['signature-backend', ['Signature backend', '签名后端']],
  ['standby-links', ['Links of the standby', '备用节点的连接']],
  ['upstream', ['Link to an upstream node', '与上游节点的连接']],
]);

export function SyncBadge({ status }: { status: Api['Status'] }): VNode {
  if (status.problem !== undefined) return <Badge tone="danger">{t.stalled}</Badge>;
  return status.is_synced ? <Badge tone="success">{t.synced}</Badge> : <Badge tone="warning">{t.behind}</Badge>;
}

type Condition = Api['HealthCondition'];

const WORST_FIRST = ['failed', 'unknown', 'warning'] as const;

/** A verdict that a later release adds counts as `unknown`. */
const verdictOf = ({ verdict }: Condition): (typeof WORST_FIRST)[number] =>
  WORST_FIRST.find((known) => known === verdict) ?? 'unknown';

function needingAttention({ conditions }: Api['HealthReport']): Condition[] {
  const rank = (condition: Condition): number => WORST_FIRST.indexOf(verdictOf(condition));
  return conditions.filter(({ verdict }) => verdict !== 'ok').sort((left, right) => rank(left) - rank(right));
}

function ConditionNotice({ condition, children }: { condition: Condition; children: ComponentChildren }): VNode {
  const { name, subject, cause } = condition;
  const verdict = verdictOf(condition);
  return (
    <div data-condition={name} data-verdict={condition.verdict}>
      <Notice tone={verdict === 'failed' ? 'danger' : 'warning'}>
        <strong>
          {t[verdict]} <Text>{TITLES.get(name)?.[language() === 'zh' ? 1 : 0] ?? name}</Text>
          {subject !== undefined && (
            <>
              {' · '}
              <Text>{subject}</Text>
            </>
          )}
        </strong>
        <div>
          <NodeText>{cause}</NodeText>
        </div>
        {children}
      </Notice>
    </div>
  );
}

/** Every condition that is not ok, worst first. The brief form shows only the worst, and counts the others. */
export function HealthNotices({ isBrief = false }: { isBrief?: boolean }): VNode | null {
  const report = useHealth();
  if (report === undefined) return isBrief ? null : <Loading />;
  if (report === 'unavailable') return <Notice tone="warning">{t.unavailable}</Notice>;
  if (report.verdict === 'ok') return isBrief ? null : <Notice tone="success">{t.healthy}</Notice>;
  const conditions = needingAttention(report);
  const [worst] = conditions;
  if (worst === undefined) return <Notice tone="warning">{t.unjudged}</Notice>;
  if (isBrief) {
    return (
      <ConditionNotice condition={worst}>
        <div>
          {conditions.length > 1 && t.more(conditions.length - 1)} <a href="#node">{t.details}</a>
        </div>
      </ConditionNotice>
    );
  }
  return (
    <>
      {conditions.map((condition, index) => (
        <ConditionNotice key={index} condition={condition}>
          {condition.next_step && (
            <div>
              {t.nextStep} <NodeText>{condition.next_step}</NodeText>
            </div>
          )}
        </ConditionNotice>
      ))}
    </>
  );
}
