// The chain's parameters, and the details of what a proposal changes.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { changeText } from '../../shared/sentences/changes.ts';
import { durationText, percentText, scalar, valueAt } from '../../shared/sentences/parts.ts';
import { translate, type Vocabulary } from '../../shared/sentences/vocabulary.ts';
import { Badge, Text } from '../../shared/ui/index.ts';
import { Details } from './layout.tsx';
import { Standing } from './members.tsx';
import { Table } from './table.tsx';
import { StateBadge } from './values.tsx';
import { w } from '../words.ts';

const t = defineMessages(
  {
    nodeKey: 'Node key',
    noKey: 'None',
    operatorKeys: 'Operator keys',
    voteKey: 'Vote key',
    threshold: 'Weight needed to sign',
    weight: (weight: string) => `weight ${weight}`,
    setting: 'Setting',
    old: 'Old value',
    new: 'New value',
    same: 'No parameter changes.',
    top: 'By the most stake',
    proportional: 'Proportional',
  },
  {
    nodeKey: '节点公钥',
    noKey: '无',
    operatorKeys: '管理公钥',
    voteKey: '投票公钥',
    threshold: '签名门限',
    weight: (weight) => `权重 ${weight}`,
    setting: '项目',
    old: '原值',
    new: '新值',
    same: '没有参数变动。',
    top: '按权益排名',
    proportional: '比例代表制',
  },
);

const PARAMETERS: Vocabulary = {
  approval_share: ['Share of stake that a proposal must exceed', '提案通过所需权益比例'],
  block_batches_max: ['Batches per block', '每区块批次上限'],
  block_bytes_max: ['Bytes per block', '每区块字节上限'],
  clock_drift_max: ['Block time ahead of a validator', '区块时间超前上限'],
  clock_lag_max: ['Block time behind a validator', '区块时间滞后上限'],
  election: ['Election method', '选举方式'],
  epoch_length: ['Epoch length', '纪元时长'],
  execution_lag_max: ['Blocks ahead of execution', '执行滞后区块数上限'],
  idle_interval: ['Interval of empty blocks', '空闲时出块间隔'],
  ids_per_institution_max: ['Unexpired transactions per institution', '每机构未过期交易数上限'],
  jail_share: ['Share of leader slots that may be missed', '允许漏块比例'],
  leader_timeout: ['Leader timeout', '出块超时'],
  leader_timeout_max: ['Longest leader timeout', '最长出块超时'],
  leader_timeout_short: ['Leader timeout after a miss', '漏块后的出块超时'],
  order_retention: ['Retention of idempotency keys', '幂等键保留期'],
  proposal_lifetime: ['Voting period', '提案投票期'],
  protocol: ['Protocol version', '协议版本'],
  protocol_from: ['Earliest epoch of a new protocol', '新协议最早生效纪元'],
  state_entries_max: ['State entries', '状态条目上限'],
  validators_max: ['Most validators', '验证节点数上限'],
  validators_min: ['Fewest validators', '验证节点数下限'],
};

const DURATIONS = /^(clock_|leader_timeout|epoch_length|idle_interval|order_retention|proposal_lifetime)/;

function parameterText(name: string, value: string): string {
  if (value === 'top' || value === 'proportional') return t[value];
  if (!/^\d+$/.test(value)) return value;
  if (name.endsWith('_share')) return percentText(value);
  return DURATIONS.test(name) && value !== '0' ? durationText(value) : count(value);
}

const valueText = (parameters: Partial<Api['ParametersEntry']>, name: string): string =>
  parameterText(name, scalar(valueAt(parameters, name)));

export function parameterItems(parameters: Partial<Api['ParametersEntry']>): [label: string, value: string][] {
  return Object.keys(parameters).map((name) => [translate(PARAMETERS, name), valueText(parameters, name)]);
}

function parameterReplacements(parameters: Api['ParametersEntry'], previous: Api['ParametersEntry']): Replacement[] {
  return Object.keys({ ...previous, ...parameters }).flatMap((name): Replacement[] => {
    const [old, proposed] = [valueText(previous, name), valueText(parameters, name)];
    return old === proposed ? [] : [[translate(PARAMETERS, name), old || '—', proposed || '—']];
  });
}

function OperatorKeys({ keys }: { keys: Api['WeightedKey'][] }): VNode {
  return (
    <>
      {keys.map(({ key, weight }) => (
        <div key={key}>
          <span class="mono">{key}</span> <Badge>{t.weight(count(weight))}</Badge>
        </div>
      ))}
    </>
  );
}

type Replacement = [setting: string, old: ComponentChildren, proposed: ComponentChildren];

const STATUS_AFTER = { suspend: 'suspended', reinstate: 'active', remove: 'removed' } as const;

function memberReplacements(change: Api['Change'], member: Api['Institution']): Replacement[] | undefined {
  const { kind, operator } = change;
  const key = (text: string | undefined): VNode => <span class="mono">{text ?? t.noKey}</span>;
  if (kind === 'set-stake') return [[w.stake, count(member.stake), count(change.stake ?? 0)]];
  if (kind === 'set-node-key') return [[t.nodeKey, key(member.node_key), key(change.node_key)]];
  if (kind === 'suspend' || kind === 'reinstate' || kind === 'remove')
    return [[w.status, <Standing member={member} />, <StateBadge state={STATUS_AFTER[kind]} />]];
  if (operator === undefined) return undefined;
  return [
    [t.operatorKeys, <OperatorKeys keys={member.operator_keys} />, <OperatorKeys keys={operator.keys} />],
    [t.threshold, count(member.threshold), count(operator.threshold)],
  ];
}

/** What an open proposal would replace. A closed one has old values only for its parameters. */
export interface Present {
  members: Api['Institution'][];
  parameters: Api['ParametersEntry'];
}

function replacementsOf(change: Api['Change'], present: Present | undefined): Replacement[] | undefined {
  const { parameters, previous = present?.parameters } = change;
  if (parameters !== undefined) return previous && parameterReplacements(parameters, previous);
  const member = present?.members.find(({ code }) => code === change.institution);
  return member && memberReplacements(change, member);
}

export function ChangeDetails({
  change,
  present,
}: {
  change: Api['Change'];
  present?: Present | undefined;
}): VNode | null {
  const { kind, admission, parameters } = change;
  const replacements = replacementsOf(change, present);
  if (replacements !== undefined) {
    return (
      <div class="replacements">
        <Table
          label={changeText(change)}
          items={replacements}
          empty={t.same}
          columns={[
            { head: t.setting, cell: ([setting]) => setting },
            { head: t.old, cell: ([, old]) => old },
            { head: t.new, cell: ([, , proposed]) => proposed },
          ]}
        />
      </div>
    );
  }
  if (parameters !== undefined) return <Details items={parameterItems(parameters)} />;
  if (kind !== 'admit' && kind !== 'set-node-key' && kind !== 'set-operator-keys') return null;
  const operator = change.operator ?? admission?.operator;
  const nodeKey = change.node_key ?? admission?.node_key;
  return (
    <Details
      items={[
        [w.name, admission !== undefined && <Text>{admission.name}</Text>],
        [w.stake, admission !== undefined && count(admission.stake)],
        [t.nodeKey, kind !== 'set-operator-keys' && <span class="mono">{nodeKey ?? t.noKey}</span>],
        [t.voteKey, admission?.candidate !== undefined && <span class="mono">{admission.candidate.vote_key}</span>],
        [t.operatorKeys, operator !== undefined && <OperatorKeys keys={operator.keys} />],
        [t.threshold, operator !== undefined && count(operator.threshold)],
      ]}
    />
  );
}
