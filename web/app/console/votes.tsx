// The consortium's proposals, and the bank's vote on each.
import type { Api } from '@syndic/sdk';
import { count, dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { changesOf } from '../shared/instructions.ts';
import { changeText } from '../shared/sentences/changes.ts';
import { Badge, Button, Empty, ErrorNotice, Facts, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { usePlanner } from './confirm.tsx';
import { NodeText, REFRESH, Section } from './parts.tsx';
import { bankByTwo } from './plans.ts';
import { collect, type Staff, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    none: 'No proposals',
    by: 'Proposed by',
    until: 'Voting ends',
    tally: 'Stake in favour',
    of: (stake: string, needed: string) => `${stake} of ${needed} needed`,
    ours: 'This bank’s vote',
    inFavour: 'In favour',
    against: 'Against',
    notVoted: 'Not voted',
    open: 'Open',
    enacted: 'Enacted',
    rejected: 'Rejected',
    expired: 'Expired',
    void: 'Void',
  },
  {
    none: '暂无提案',
    by: '发起机构',
    until: '投票截止',
    tally: '赞成权益',
    of: (stake, needed) => `${stake}，通过需要 ${needed}`,
    ours: '本行表决',
    inFavour: '赞成',
    against: '反对',
    notVoted: '未投票',
    open: '投票中',
    enacted: '已生效',
    rejected: '已否决',
    expired: '已过期',
    void: '已作废',
  },
);

const CLOSED_MAX = 10;
const TONES = { open: 'info', enacted: 'success', rejected: 'danger', expired: 'warning', void: 'warning' } as const;

/** Every open proposal, then the newest closed ones. */
export async function loadProposals({ client }: Staff): Promise<Api['Proposal'][]> {
  const all = await collect(client.list('/v1/proposals', 'proposals'));
  const closed = all.filter(({ status }) => status !== 'open');
  return [...all.filter(({ status }) => status === 'open'), ...closed.slice(0, CLOSED_MAX)];
}

export const voteOf = (proposal: Api['Proposal'], { bank }: Staff): boolean | undefined =>
  (proposal.final_tally ?? proposal).votes.find(({ institution }) => institution === bank.institution)?.approves;

const wordsOf = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '');

/** The node's sentence appears only if it says more than the page's. */
function Change({ text, meaning }: { text: string; meaning: string }) {
  const [own, nodes] = [wordsOf(text), wordsOf(meaning)];
  if (own.includes(nodes)) return <strong>{text}</strong>;
  const sentence = <NodeText>{meaning}</NodeText>;
  if (nodes.includes(own)) return <strong>{sentence}</strong>;
  return (
    <>
      <strong>{text}</strong>
      <p class="muted small">{sentence}</p>
    </>
  );
}

function Changes({ proposal }: { proposal: Api['Proposal'] }) {
  return (
    <>
      {changesOf(proposal).map((change, index) => (
        <div key={index}>
          <Change text={changeText(change)} meaning={proposal.differences[index]?.meaning ?? ''} />
        </div>
      ))}
      {proposal.warnings.map((warning) => (
        <Notice key={warning} tone="warning">
          <NodeText>{warning}</NodeText>
        </Notice>
      ))}
    </>
  );
}

function Proposal({ proposal, onDone }: { proposal: Api['Proposal']; onDone: () => void }) {
  const staff = useStaff();
  const planner = usePlanner(onDone);
  const { number, status, reason } = proposal;
  const tally = proposal.final_tally ?? proposal;
  const ours = voteOf(proposal, staff);
  const button = (approves: boolean) => {
    const verb = approves ? w.voteFor : w.voteAgainst;
    const vote = { type: 'Vote', by: staff.bank.institution, proposal: BigInt(number), approves } as const;
    return (
      <Button
        kind="secondary"
        onClick={() => planner.start({ verb }, () => bankByTwo(staff, `vote:${number}:${approves}`, vote))}
      >
        {verb}
      </Button>
    );
  };
  return (
    <Section title={w.proposal(number)} action={<Badge tone={TONES[status]}>{t[status]}</Badge>}>
      <Changes proposal={proposal} />
      <Facts
        items={[
          [t.by, proposal.by],
          reason && [w.reason, <Text>{reason}</Text>],
          status === 'open' && [t.until, dateTime(proposal.until)],
          [t.tally, t.of(count(tally.stake_in_favour), count(tally.stake_needed))],
          [t.ours, ours === undefined ? t.notVoted : ours ? t.inFavour : t.against],
        ]}
      />
      {status === 'open' && staff.role === 'officer' && (
        <div class="row">
          {ours !== true && button(true)}
          {ours !== false && button(false)}
        </div>
      )}
      <ErrorNotice error={planner.error} />
      {planner.sheet}
    </Section>
  );
}

export function Votes() {
  const staff = useStaff();
  const found = useLoad(() => loadProposals(staff), [], REFRESH);
  return (
    <Loaded of={found}>
      {(proposals) =>
        proposals.length === 0 ? (
          <Empty icon="users" title={t.none} />
        ) : (
          proposals.map((proposal) => <Proposal key={proposal.number} proposal={proposal} onDone={found.reload} />)
        )
      }
    </Loaded>
  );
}
