// What an open proposal does to the shares of the stake: the findings that the console shows before an approving vote.
import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { FindingNotice } from '../../shared/ui/findings.tsx';
import { Loading, Notice } from '../../shared/ui/index.ts';
import { useSession } from '../session.ts';

const t = defineMessages(
  { unavailable: 'The node could not check how this proposal changes the shares of the stake.' },
  { unavailable: '节点未能核实该提案对各机构权益占比的影响。' },
);

const INTERVAL = 10_000;
/** In the order of display. The review's other findings concern the vote, not the proposal. */
const CODES = ['passes_proposals_alone', 'blocks_proposals_alone', 'stake_shares', 'not_checked'];

export function StakeFindings({ proposal: { by, number } }: { proposal: Api['Proposal'] }): VNode {
  const { client } = useSession();
  const vote = { type: 'Vote', by, proposal: BigInt(number), approves: true } as const;
  const { data, error, loading } = useLoad(() => client.review({ instructions: [vote] }), [client, number], {
    every: INTERVAL,
  });
  if (loading) return <Loading />;
  if (!data || error !== undefined) return <Notice tone="warning">{t.unavailable}</Notice>;
  const findings = CODES.flatMap((code) => data.findings.filter((finding) => finding.code === code));
  return (
    <>
      {findings.map((finding, index) => (
        <FindingNotice key={index} finding={finding} />
      ))}
    </>
  );
}
