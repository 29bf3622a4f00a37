import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { alertTexts } from '../../shared/alert-texts.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages, language } from '../../shared/i18n.ts';
import { Badge, Notice } from '../../shared/ui/index.ts';
import { useSession } from '../session.ts';
import { NodeText } from './values.tsx';

const t = defineMessages(
  {
    synced: 'In sync',
    behind: 'Catching up',
    stalled: 'Stalled',
    problem: 'The node is not making progress:',
    lacks: 'The node is missing data:',
    warning: 'Warning:',
    notVoting: 'The node is not voting:',
    invalid: (codes: string) => `These institutions’ nodes have signed invalid batches: ${codes}.`,
    warnings: (number: number) => (number === 1 ? 'The node has 1 warning.' : `The node has ${number} warnings.`),
    details: 'See the details',
  },
  {
    synced: '已同步',
    behind: '同步中',
    stalled: '同步已中断',
    problem: '节点已停止同步：',
    lacks: '节点缺少数据：',
    warning: '告警：',
    notVoting: '节点未参与投票：',
    invalid: (codes) => `以下机构的节点签署过无效批次：${codes}。`,
    warnings: (number) => `节点有 ${number} 条告警。`,
    details: '查看详情',
  },
);

export function SyncBadge({ status }: { status: Api['Status'] }): VNode {
  if (status.problem !== undefined) return <Badge tone="danger">{t.stalled}</Badge>;
  return status.is_synced ? <Badge tone="success">{t.synced}</Badge> : <Badge tone="warning">{t.behind}</Badge>;
}

/** These alerts concern the bank's accounts, not the node. */
const BANK_ALERTS = ['cash-account', 'suspense'];

/** The node's own messages are in English and have no codes. Its alerts say the same with codes. */
function TranslatedAlerts(): VNode {
  const { client } = useSession();
  const { data } = useLoad(() => client.get('/v1/bank/alerts'), [client], { every: 5000 });
  const codes = (data?.alerts ?? []).map(({ code }) => code).filter((code) => !BANK_ALERTS.includes(code));
  const texts = [...new Set(codes)].map((code) => alertTexts[code] ?? '').join('');
  return <>{texts !== '' && <Notice tone="warning">{texts}</Notice>}</>;
}

/** What needs the operator's attention. The brief form counts the warnings. */
export function HealthNotices({ isBrief = false }: { isBrief?: boolean }): VNode {
  const { problem, lacks, voting, warnings = [], invalid_batches_of: invalid = [] } = useSession().status;
  return (
    <>
      {language() === 'zh' && (problem !== undefined || warnings.length > 0) && <TranslatedAlerts />}
      {problem !== undefined && (
        <Notice tone="danger">
          <strong>{t.problem}</strong> <NodeText>{problem}</NodeText>
        </Notice>
      )}
      {lacks !== undefined && (
        <Notice tone="danger">
          <strong>{t.lacks}</strong> <NodeText>{lacks}</NodeText>
        </Notice>
      )}
      {voting.state === 'not-voting' && voting.reason !== problem && (
        <Notice tone="warning">
          <strong>{t.notVoting}</strong> <NodeText>{voting.reason}</NodeText>
        </Notice>
      )}
      {invalid.length > 0 && <Notice tone="warning">{t.invalid(invalid.join(', '))}</Notice>}
      {isBrief && warnings.length > 0 && (
        <Notice tone="warning">
          {t.warnings(warnings.length)} <a href="#node">{t.details}</a>
        </Notice>
      )}
      {!isBrief &&
        warnings.map((warning, index) => (
          <Notice key={index} tone="warning">
            <strong>{t.warning}</strong> <NodeText>{warning}</NodeText>
          </Notice>
        ))}
    </>
  );
}
