import type { VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { type Epoch, loadEpochs, type Period, periodsOf, tallyOf } from '../data/epochs.ts';
import { useLive } from '../data/live.ts';
import { ElectionFailure } from '../parts/election.tsx';
import { Answer, Pager, Panel, Screen } from '../parts/layout.tsx';
import { Codes, m, Tabs } from '../parts/members.tsx';
import { Table } from '../parts/table.tsx';
import { BlockLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';

const t = defineMessages(
  {
    hint: 'Consecutive epochs share a row if nothing changed between them.',
    none: 'This node has no earlier epochs.',
    epochs: 'Epochs',
    current: 'current',
    firstBlock: 'First block',
    ends: 'Scheduled end',
    endless: 'No end',
    seats: 'Validators (weight)',
    change: 'Change',
    missed: 'Missed / leader slots',
    joined: (codes: string) => `Joined: ${codes}`,
    left: (codes: string) => `Left: ${codes}`,
    released: (codes: string) => `Released: ${codes}`,
    jailed: (codes: string) => `Jailed: ${codes}`,
    failed: 'Election failed, so the validators stayed in place: ',
    weights: 'New weights',
    protocol: (version: number) => `Protocol version ${version}`,
    partly: 'Some epochs are not counted: this node lacks the blocks',
  },
  {
    hint: '连续多个纪元没有变化时，合并为一行。',
    none: '本节点没有更早的纪元。',
    epochs: '纪元',
    current: '当前',
    firstBlock: '起始区块',
    ends: '预定结束时间',
    endless: '不结束',
    seats: '验证节点（权重）',
    change: '变动',
    missed: '漏块 / 应出块',
    joined: (codes) => `加入：${codes}`,
    left: (codes) => `退出：${codes}`,
    released: (codes) => `恢复参选：${codes}`,
    jailed: (codes) => `暂停参选：${codes}`,
    failed: '选举失败，验证节点留任：',
    weights: '权重调整',
    protocol: (version) => `协议版本 ${version}`,
    partly: '部分纪元未统计：本节点缺少相应区块',
  },
);

const EPOCHS = 250;
const ROWS = 25;

const codesOf = (members: { institution: string }[]): string[] => members.map(({ institution }) => institution);
const weightOf = ({ validators }: Epoch, code: string): string | undefined =>
  validators.find(({ institution }) => institution === code)?.weight;

function changesOf(epoch: Epoch, previous: Epoch): string[] {
  const only = (list: 'validators' | 'jailed', one: Epoch, other: Epoch, text: (codes: string) => string): string[] => {
    const codes = codesOf(one[list]).filter((code) => !codesOf(other[list]).includes(code));
    return codes.length === 0 ? [] : [text(codes.join(', '))];
  };
  const isReweighted = epoch.validators.some(({ institution, weight }) => {
    return (weightOf(previous, institution) ?? weight) !== weight;
  });
  return [
    ...only('validators', epoch, previous, t.joined),
    ...only('validators', previous, epoch, t.left),
    ...only('jailed', epoch, previous, t.jailed),
    ...only('jailed', previous, epoch, t.released),
    ...(isReweighted ? [t.weights] : []),
    ...(epoch.protocol === previous.protocol ? [] : [t.protocol(epoch.protocol)]),
  ];
}

function changesIn({ oldest, previous }: Period): VNode[] | undefined {
  const lines = (previous ? changesOf(oldest, previous) : []).map((text) => <div key={text}>{text}</div>);
  if (oldest.election_failure !== undefined) {
    lines.unshift(
      <div key="failure">
        {t.failed}
        <ElectionFailure reason={oldest.election_failure} />
      </div>,
    );
  }
  return lines.length > 0 ? lines : undefined;
}

function Missed({ period: { newest, epochs } }: { period: Period }): VNode {
  const tallies = new Map(codesOf(newest.validators).map((code) => [code, tallyOf(code, epochs)]));
  const uncounted = Math.max(0, ...[...tallies.values()].map((tally) => tally.uncounted));
  if (uncounted === epochs.length) return <span class="muted">{m.notCounted}</span>;
  const figure = (code: string): string => {
    const { missed, led } = tallyOf(code, epochs);
    return `${count(missed)} / ${count(led)}`;
  };
  return (
    <>
      <Codes codes={[...tallies].filter(([, { missed }]) => missed > 0).map(([code]) => code)} figure={figure} />
      {uncounted > 0 && <div class="small muted">{t.partly}</div>}
    </>
  );
}

function Span({ period: { newest, oldest } }: { period: Period }): VNode {
  return (
    <>
      <strong class="unbroken">
        {newest === oldest ? count(newest.epoch) : `${count(oldest.epoch)}–${count(newest.epoch)}`}
      </strong>
      {!newest.last_height && <span class="muted"> ({t.current})</span>}
    </>
  );
}

export function Epochs({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const before = argument === '' ? undefined : argument;
  const found = useLive(
    () => loadEpochs(client, { before, wanted: EPOCHS }),
    [client, before],
    status.epoch,
    () => before !== undefined,
  );
  return (
    <Screen title={m.epochs} subtitle={t.hint}>
      <Tabs menu="election" current="epochs" />
      <Answer of={found}>
        {({ epochs, isCut }) => {
          const periods = periodsOf(epochs);
          const shown = periods.slice(0, ROWS);
          const next = isCut || periods.length > ROWS ? shown[shown.length - 1]?.oldest.epoch : undefined;
          return (
            <Panel>
              <Table
                label={m.epochs}
                items={shown}
                empty={t.none}
                keyOf={({ oldest }) => oldest.epoch}
                columns={[
                  { head: t.epochs, cell: (period) => <Span period={period} /> },
                  { head: t.firstBlock, cell: ({ oldest }) => <BlockLink height={oldest.first_height} /> },
                  { head: t.ends, cell: ({ newest: { ends } }) => (ends ? dateTime(ends) : t.endless) },
                  {
                    head: t.seats,
                    cell: ({ newest }) => (
                      <Codes codes={codesOf(newest.validators)} figure={(code) => count(weightOf(newest, code) ?? 0)} />
                    ),
                  },
                  { head: t.change, cell: changesIn },
                  { head: t.missed, cell: (period) => <Missed period={period} /> },
                  {
                    head: m.jailed,
                    cell: ({ newest: { jailed } }) => jailed.length > 0 && <Codes codes={codesOf(jailed)} />,
                  },
                ]}
              />
              <Pager first={before !== undefined && 'epochs'} next={next !== undefined && `epochs/${next}`} />
            </Panel>
          );
        }}
      </Answer>
    </Screen>
  );
}
