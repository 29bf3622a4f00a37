import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { changesOf } from '../../shared/instructions.ts';
import { changeText } from '../../shared/sentences/changes.ts';
import { Meter } from '../../shared/ui/charts.tsx';
import { Badge, Notice, Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { ChangeDetails, parameterItems } from '../parts/changes.tsx';
import { ElectionVerdict } from '../parts/election.tsx';
import { Answer, Details, Pager, Panel, Screen } from '../parts/layout.tsx';
import { StakeFindings } from '../parts/stake-findings.tsx';
import { Table } from '../parts/table.tsx';
import { InstitutionLink, Moment, NodeText, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    proposal: 'Proposal',
    title: (number: string) => `Proposal ${number}`,
    none: 'No proposals to show.',
    missing: 'There is no such proposal. The ledger removes old proposals.',
    changes: 'Changes',
    by: 'Proposed by',
    proposed: 'Proposed',
    until: 'Voting ends',
    decided: 'Decided',
    reason: 'Reason',
    support: 'Stake in favour',
    votes: 'Votes',
    vote: 'Vote',
    undo: 'To undo:',
    ifEnacted: 'Next election if the proposal passes',
    awaited: (codes: string) => `Not voted yet: ${codes}.`,
    warning: 'Warning:',
    inFavour: 'In favour',
    against: 'Against',
    notVoted: 'Not voted',
    parameters: 'Current parameters',
    tally: (inFavour: string, needed: string, against: string) =>
      `Stake in favour: ${inFavour} of ${needed} needed. Against: ${against}.`,
    open: 'Open',
    enacted: 'Enacted',
    rejected: 'Rejected',
    expired: 'Expired',
    void: 'Void',
  },
  {
    proposal: '提案',
    title: (number) => `第 ${number} 号提案`,
    none: '暂无提案。',
    missing: '该提案不存在，或因时间过久已被清理。',
    changes: '变更内容',
    by: '发起机构',
    proposed: '发起时间',
    until: '投票截止',
    decided: '结束时间',
    reason: '提案理由',
    support: '赞成权益',
    votes: '投票情况',
    vote: '表决',
    undo: '撤销方法（节点原文）：',
    ifEnacted: '提案通过后的下次选举',
    awaited: (codes) => `尚未投票：${codes}。`,
    warning: '节点提示（原文）：',
    inFavour: '赞成',
    against: '反对',
    notVoted: '未投票',
    parameters: '当前链参数',
    tally: (inFavour, needed, against) => `赞成权益 ${inFavour}，通过需要 ${needed}；反对权益 ${against}。`,
    open: '投票中',
    enacted: '已生效',
    rejected: '已否决',
    expired: '已过期',
    void: '已作废',
  },
);

const PAGE = 25;
const TONES = { open: 'info', enacted: 'success', rejected: 'danger', expired: 'warning', void: 'warning' } as const;

/** A closed proposal is counted with the stakes of its time. */
function tallyOf(proposal: Api['Proposal']): Api['Tally'] {
  return proposal.final_tally ?? proposal;
}

function StatusBadge({ proposal: { status } }: { proposal: Api['Proposal'] }): VNode {
  return <Badge tone={TONES[status]}>{t[status]}</Badge>;
}

export function Proposals({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const before = argument === '' ? undefined : argument;
  const found = useLive(
    () => Promise.all([client.get('/v1/proposals', { query: { before, limit: PAGE } }), client.get('/v1/parameters')]),
    [client, before],
    status.height,
  );
  return (
    <Screen title={w.proposals}>
      <Answer of={found}>
        {([{ proposals, next }, parameters]) => (
          <>
            <Panel>
              <Table
                label={w.proposals}
                items={proposals}
                empty={t.none}
                keyOf={({ number }) => number}
                columns={[
                  { head: t.proposal, cell: ({ number }) => <a href={`#proposal/${number}`}>{t.title(number)}</a> },
                  {
                    head: t.changes,
                    cell: (each) => changesOf(each).map((change, index) => <div key={index}>{changeText(change)}</div>),
                  },
                  { head: w.status, cell: (proposal) => <StatusBadge proposal={proposal} /> },
                  { head: t.by, cell: ({ by }) => <InstitutionLink code={by} /> },
                  { head: t.until, cell: ({ until, decided }) => dateTime(decided ?? until) },
                  {
                    head: t.support,
                    isNumber: true,
                    cell: (each) => `${count(tallyOf(each).stake_in_favour)} / ${count(tallyOf(each).stake_needed)}`,
                  },
                ]}
              />
              <Pager first={before !== undefined && 'proposals'} next={next !== undefined && `proposals/${next}`} />
            </Panel>
            <details class="panel parameters">
              <summary>{t.parameters}</summary>
              <Details items={parameterItems(parameters)} />
            </details>
          </>
        )}
      </Answer>
    </Screen>
  );
}

function Votes({ proposal, members }: { proposal: Api['Proposal']; members: Api['Institution'][] }): VNode {
  const { votes, stake_in_favour: inFavour, stake_needed: needed, stake_against: against } = tallyOf(proposal);
  const awaited = members.filter(({ code, status }) => {
    return proposal.status === 'open' && status === 'active' && !votes.some(({ institution }) => institution === code);
  });
  const rows: { institution: string; stake: string; approves?: boolean }[] = [
    ...votes,
    ...awaited.map(({ code, stake }) => ({ institution: code, stake })),
  ];
  return (
    <Panel title={t.votes}>
      <p>{t.tally(count(inFavour), count(needed), count(against))}</p>
      <Meter label={t.support} value={Number(inFavour)} max={Number(needed)} />
      {awaited.length > 0 && <p>{t.awaited(awaited.map(({ code }) => code).join(', '))}</p>}
      <Table
        label={t.votes}
        items={rows}
        keyOf={({ institution }) => institution}
        columns={[
          { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          {
            head: t.vote,
            cell: ({ approves }) =>
              approves === undefined ? (
                <Badge>{t.notVoted}</Badge>
              ) : (
                <Badge tone={approves ? 'success' : 'danger'}>{approves ? t.inFavour : t.against}</Badge>
              ),
          },
          { head: w.stake, isNumber: true, cell: ({ stake }) => count(stake) },
        ]}
      />
    </Panel>
  );
}

export function Proposal({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const found = useLive(
    () =>
      Promise.all([
        client.get('/v1/proposals/{proposal}', { path: { proposal: argument } }),
        client.get('/v1/institutions'),
        client.get('/v1/parameters'),
      ]),
    [client, argument],
    status.height,
  );
  return (
    <Screen title={found.data === undefined ? t.proposal : t.title(found.data[0].number)}>
      <Answer of={found} missing={t.missing}>
        {([proposal, { institutions }, parameters]) => (
          <>
            {proposal.status === 'open' && <StakeFindings proposal={proposal} />}
            {proposal.warnings.map((warning) => (
              <Notice key={warning} tone="warning">
                <strong>{t.warning}</strong> <NodeText>{warning}</NodeText>
              </Notice>
            ))}
            <Panel>
              <Details
                items={[
                  [w.status, <StatusBadge proposal={proposal} />],
                  [t.by, <InstitutionLink code={proposal.by} />],
                  [t.reason, proposal.reason !== undefined && <Text>{proposal.reason}</Text>],
                  [t.proposed, <Moment time={proposal.proposed} />],
                  [
                    proposal.decided === undefined ? t.until : t.decided,
                    <Moment time={proposal.decided ?? proposal.until} />,
                  ],
                  [w.transaction, <TransactionLink id={proposal.transaction} />],
                ]}
              />
            </Panel>
            <Panel title={t.changes}>
              <ol class="steps">
                {changesOf(proposal).map((change, index) => {
                  const { undo } = proposal.differences[index] ?? {};
                  const present = proposal.status === 'open' ? { members: institutions, parameters } : undefined;
                  return (
                    <li key={index}>
                      <strong>{changeText(change)}</strong>
                      <ChangeDetails change={change} present={present} />
                      {undo !== undefined && (
                        <div class="muted small">
                          {t.undo} <NodeText>{undo}</NodeText>
                        </div>
                      )}
                    </li>
                  );
                })}
              </ol>
            </Panel>
            <Votes proposal={proposal} members={institutions} />
            {proposal.election !== undefined && parameters.epoch_length !== '0' && (
              <Panel title={t.ifEnacted}>
                <ElectionVerdict election={proposal.election} tone="info" />
              </Panel>
            )}
          </>
        )}
      </Answer>
    </Screen>
  );
}
