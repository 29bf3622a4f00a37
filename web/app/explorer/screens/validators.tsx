import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, givenName } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Empty, ErrorNotice, Stat, Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { useNetwork } from '../data/network.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Codes, delegatorsOf, LinkBadge, m, Standing, Tabs } from '../parts/members.tsx';
import { NetworkFigures, NetworkNotice, RoundTrips, roundTripText } from '../parts/network.tsx';
import { hasRecord, RecordKey, useHistory, ValidatorRecord } from '../parts/record.tsx';
import { Table } from '../parts/table.tsx';
import { InstitutionLink, NodeText, Share, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { useSession } from '../session.ts';
import { w } from '../words.ts';
import { AccountList } from './accounts.tsx';
import { OutlookNotice, Result, useOutlook } from './election.tsx';

const t = defineMessages(
  {
    seenFrom: (code: string) => `Health as seen from the node of ${code}.`,
    nextLeaders: 'Next proposers',
    health: 'Health',
    share: 'Share',
    led: 'Leader slots',
    notLeading: 'Declined its leader slots, and still votes',
    inEpoch: (epoch: string) => `in epoch ${epoch}`,
    details: 'Candidates and delegations',
    delegators: 'Delegators',
    recentMissed: (number: string) => `Missed ${number} of the last 16 slots`,
    members: 'Member institutions',
    part: 'Role',
    validator: 'Validator',
    candidate: 'Candidate',
    observer: 'Runs a node',
    accountsOnly: 'Accounts only',
    title: (code: string) => `Institution ${code}`,
    missing: 'There is no such institution.',
    nodeKey: 'Node key',
    voteKey: 'Vote key',
    operatorKeys: 'Operator keys',
    threshold: 'Weight needed to sign',
  },
  {
    seenFrom: (code) => `运行状况以 ${code} 节点的观测为准。`,
    nextLeaders: '后续出块顺序',
    health: '运行状况',
    share: '占比',
    led: '本纪元应出块',
    notLeading: '已放弃出块，仍参与投票',
    inEpoch: (epoch) => `第 ${epoch} 纪元`,
    details: '候选节点与委托',
    delegators: '委托机构',
    recentMissed: (number) => `最近 16 次漏块 ${number} 次`,
    members: '成员机构',
    part: '角色',
    validator: '验证节点',
    candidate: '候选节点',
    observer: '观察节点',
    accountsOnly: '仅开立账户',
    title: (code) => `机构 ${code}`,
    missing: '该机构不存在。',
    nodeKey: '节点公钥',
    voteKey: '投票公钥',
    operatorKeys: '管理公钥',
    threshold: '签名门限',
  },
);

/** The OpenAPI description names `not_leading` only in words. */
type Seats = Api['ValidatorList'] & { not_leading?: string[] };

function Health({ link }: { link: Api['MemberLink'] }): VNode {
  return (
    <>
      <LinkBadge link={link} />
      {link.is_relayed && <div class="small muted">{m.relayed}</div>}
    </>
  );
}

function partOf(member: Api['Institution'], { validators }: Api['ValidatorList']): string {
  if (validators.some(({ institution }) => institution === member.code)) return t.validator;
  if (member.vote_key !== undefined) return t.candidate;
  return member.node_key === undefined ? t.accountsOnly : t.observer;
}

function Seated({ set, links }: { set: Seats; links: Api['MemberLink'][] | undefined }): VNode {
  const health = ({ institution }: Api['Validator']): VNode | undefined => {
    const link = links?.find((each) => each.institution === institution);
    return link && <Health link={link} />;
  };
  const led = ({ institution, views_led: slots }: Api['Validator']): VNode | string | false =>
    set.not_leading?.includes(institution) ? (
      <span class="small muted">{t.notLeading}</span>
    ) : (
      slots !== undefined && count(slots)
    );
  const missed = ({ views_missed: slots, recent_missed: recent = '0' }: Api['Validator']): VNode | false =>
    slots !== undefined && (
      <>
        {count(slots)}
        {recent !== '0' && <div class="small muted">{t.recentMissed(recent)}</div>}
      </>
    );
  return (
    <Panel>
      <Table
        label={w.validators}
        items={set.validators}
        keyOf={({ institution }) => institution}
        columns={[
          { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          links !== undefined && { head: t.health, cell: health },
          { head: m.weight, isNumber: true, cell: ({ weight }) => count(weight) },
          { head: t.share, isNumber: true, cell: ({ weight }) => <Share part={weight} whole={set.weight_total} /> },
          { head: t.led, isNumber: true, cell: led },
          { head: m.missed, isNumber: true, cell: missed },
        ]}
      />
    </Panel>
  );
}

export function Validators(): VNode {
  const { client, status } = useSession();
  const found = useLive(
    () => Promise.all([client.get('/v1/validators'), client.get('/v1/institutions')]),
    [client],
    status.view,
  );
  const [network, outlook] = [useNetwork(), useOutlook()];
  const report = network.data === 'replica' ? undefined : network.data;
  return (
    <Screen title={w.validators} subtitle={t.seenFrom(status.institution)}>
      <Tabs menu="validators" current="validators" />
      <Answer of={network}>{(data) => <NetworkNotice report={data} />}</Answer>
      <Answer of={found}>
        {([set, { institutions }]) => (
          <>
            <div class="figures">
              <Stat label={w.validators} value={count(set.validators.length)} detail={t.inEpoch(count(set.epoch))} />
              {report !== undefined && <NetworkFigures report={report} />}
              <Stat label={t.nextLeaders} value={set.next_leaders.slice(0, 3).join(', ')} />
            </div>
            <Seated set={set} links={report?.members} />
            <Panel title={m.election} action={<a href="#election">{t.details}</a>}>
              <Answer of={outlook}>{(data) => <OutlookNotice outlook={data} />}</Answer>
            </Panel>
            {report !== undefined && !report.is_simulated && <RoundTrips report={report} />}
            <Panel title={t.members}>
              <Table
                label={t.members}
                items={institutions}
                keyOf={({ code }) => code}
                columns={[
                  { head: w.institution, cell: ({ code }) => <InstitutionLink code={code} /> },
                  { head: w.status, cell: (member) => <Standing member={member} /> },
                  { head: t.part, cell: (member) => partOf(member, set) },
                  { head: m.delegates, cell: ({ approvals }) => <Codes codes={approvals} /> },
                  { head: w.stake, isNumber: true, cell: ({ stake }) => count(stake) },
                ]}
              />
            </Panel>
          </>
        )}
      </Answer>
    </Screen>
  );
}

/** How a member takes part in consensus: its link, its prospects and its record. */
function Participation({ member }: { member: Api['Institution'] }): VNode {
  const [network, outlook, history] = [useNetwork(), useOutlook(), useHistory()];
  const isOwn = ({ institution }: { institution: string }): boolean => institution === member.code;
  const link = network.data === 'replica' ? undefined : network.data?.members.find(isOwn);
  const election = outlook.data?.ends === undefined ? undefined : outlook.data.election;
  const advice = election?.left_out.find(isOwn)?.advice;
  const result = election !== undefined && (advice !== undefined || election.validators.some(isOwn)) && (
    <>
      <Result code={member.code} election={election} /> {advice !== undefined && <NodeText>{advice}</NodeText>}
    </>
  );
  return (
    <>
      {network.data === 'replica' && <NetworkNotice report="replica" />}
      <ErrorNotice error={network.error ?? outlook.error} />
      {(link !== undefined || result !== false) && (
        <Panel>
          <Details
            items={[
              [t.health, link && <Health link={link} />],
              [m.roundTrip, link && roundTripText(link)],
              [m.election, result],
            ]}
          />
        </Panel>
      )}
      <Answer of={history}>
        {(data) =>
          hasRecord(member, data) && (
            <Panel title={m.record}>
              <ValidatorRecord member={member} history={data} />
              <RecordKey history={data} />
            </Panel>
          )
        }
      </Answer>
    </>
  );
}

export function Institution({ argument }: { argument: string }): VNode {
  const { client } = useSession();
  const [code, after] = subjectAndCursor(argument);
  const found = useLoad(() => client.get('/v1/institutions'), [client], { every: 10_000 });
  const member = found.data?.institutions.find((each) => each.code === code);
  const key = (text: string | undefined): VNode | false =>
    text !== undefined && (
      <div key={text} class="mono">
        {text}
      </div>
    );
  return (
    <Screen title={t.title(code)} subtitle={member && <Text>{givenName(member.name)}</Text>}>
      <Answer of={found}>
        {({ institutions }) =>
          member === undefined ? (
            <Panel>
              <Empty icon="search" title={t.missing} />
            </Panel>
          ) : (
            <>
              <Panel>
                <Details
                  items={[
                    [w.status, <Standing member={member} />],
                    [m.evidence, member.barred_by !== undefined && <TransactionLink id={member.barred_by} />],
                    [w.stake, count(member.stake)],
                    [m.delegates, <Codes codes={member.approvals} />],
                    member.vote_key !== undefined && [
                      t.delegators,
                      <Codes codes={delegatorsOf(code, institutions).map((each) => each.code)} />,
                    ],
                    [t.operatorKeys, member.operator_keys.map((each) => key(each.key))],
                    member.operator_keys.length > 1 && [t.threshold, count(member.threshold)],
                    [t.nodeKey, key(member.node_key)],
                    [t.voteKey, key(member.vote_key)],
                  ]}
                />
              </Panel>
              <Participation member={member} />
              <AccountList institution={code} after={after} route={[`institution/${code}`, '@']} />
            </>
          )
        }
      </Answer>
    </Screen>
  );
}
