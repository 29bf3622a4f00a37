// The node's dry run of the next election.
import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Notice } from '../../shared/ui/index.ts';
import { NodeText } from './values.tsx';

const t = defineMessages(
  {
    elects: (number: number, epoch: string, codes: string) =>
      `An election held now would elect ${number} validators for epoch ${epoch}: ${codes}.`,
    fails: 'An election held now would fail, and the current validators would stay in place.',
    reason: 'Reason:',
    tooFew: (ready: string, needed: string) =>
      `only ${ready} candidates are ready and have stake delegated to them, and ${needed} are needed`,
    halted: 'the chain was halted near the end of the epoch, so candidates had no time to declare that they are ready',
    away: (codes: string) => `Not connected to this node: ${codes}.`,
    noQuorum: (heard: string, total: string) =>
      `The next validators would have no quorum: their voting weight online is ${heard} of ${total}.`,
  },
  {
    elects: (number, epoch, codes) => `若现在选举，将为第 ${epoch} 纪元选出 ${number} 个验证节点：${codes}。`,
    fails: '若现在选举，选举将失败，现任验证节点继续留任。',
    reason: '原因：',
    tooFew: (ready, needed) => `已就绪且获得权益委托的候选节点只有 ${ready} 个，至少需要 ${needed} 个`,
    halted: '本链在纪元临近结束时曾停止出块，候选节点来不及声明就绪',
    away: (codes) => `未与本节点连接：${codes}。`,
    noQuorum: (heard, total) => `下届验证节点将无法达成共识：在线投票权重为 ${heard}，总权重为 ${total}。`,
  },
);

const reasons = defineMessages<Record<Api['LeftOutReason'], string>>(
  {
    'no-elections': 'No elections',
    suspended: 'Suspended',
    barred: 'Banned',
    jailed: 'Jailed',
    'not-ready': 'Node not ready',
    'old-protocol': 'Software too old',
    'sitting-go-on': 'Election would fail',
    'no-stake': 'No delegated stake',
    'less-stake': 'Too little stake',
  },
  {
    'no-elections': '本链不举行选举',
    suspended: '成员资格已暂停',
    barred: '因冲突签名被封禁',
    jailed: '因漏块暂停参选',
    'not-ready': '节点未就绪',
    'old-protocol': '软件版本过旧',
    'sitting-go-on': '选举将失败',
    'no-stake': '未获权益委托',
    'less-stake': '所获权益不足',
  },
);

export function LeftOutBadge({ reason }: { reason: Api['LeftOutReason'] }): VNode {
  return <Badge tone={reason === 'barred' ? 'danger' : 'warning'}>{reasons[reason]}</Badge>;
}

/** The node gives the reason only in English. One that is not known here is shown as it is. */
export function ElectionFailure({ reason }: { reason: string }): VNode {
  const [, ready, needed] = /^only (\d+) candidates are ready .* (\d+) are needed$/.exec(reason) ?? [];
  if (ready && needed) return <>{t.tooFew(ready, needed)}</>;
  return reason.startsWith('the chain was halted') ? <>{t.halted}</> : <NodeText>{reason}</NodeText>;
}

interface VerdictProps {
  election: Api['TrialElection'];
  /** The tone of an election that succeeds. Beside a proposal, a green tick would look like a recommendation. */
  tone?: 'success' | 'info';
}

export function ElectionVerdict({ election, tone = 'success' }: VerdictProps): VNode {
  const { validators, failure, epoch } = election;
  const codes = (some: Api['Elected'][]): string => some.map(({ institution }) => institution).join(', ');
  const away = codes(validators.filter(({ is_heard: isHeard }) => !isHeard));
  return (
    <>
      <Notice tone={election.sitting_go_on || away !== '' ? 'warning' : tone}>
        <div>{election.sitting_go_on ? t.fails : t.elects(validators.length, count(epoch), codes(validators))}</div>
        {failure !== undefined && (
          <div>
            {t.reason} <ElectionFailure reason={failure} />
          </div>
        )}
        {away !== '' && <div>{t.away(away)}</div>}
      </Notice>
      {!election.is_quorum && (
        <Notice tone="danger">{t.noQuorum(count(election.weight_heard), count(election.weight_total))}</Notice>
      )}
    </>
  );
}
