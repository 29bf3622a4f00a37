// The first screen: the node's alerts, and how much work waits.
import type { Api } from '@syndic/sdk';
import { alertTexts } from '../shared/alert-texts.ts';
import { count, date } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { ErrorNotice, Loaded, Notice, Row } from '../shared/ui/index.ts';
import { HeldWork } from './held.tsx';
import { loadPositions, POSITIONS_REFRESH, Shortfall } from './liquidity.tsx';
import { Current, NodeText, PAGE, PartialNotice, REFRESH, Section } from './parts.tsx';
import { awaits, openApprovals } from './queues.ts';
import { listCases, listRequests } from './records.ts';
import { DAY, roleOf, type Staff, useStaff } from './session.ts';
import { loadProposals, voteOf } from './votes.tsx';
import { w } from './words.ts';

const t = defineMessages(
  {
    alerts: 'Alerts',
    calm: 'The node reports no problems.',
    unknown: 'The node has a warning for its operator.',
    alone: 'The bank has fewer than two officers, so nobody can move cash, unfreeze, recover or vote here.',
    expiring: (day: string) => `Your key expires on ${day}. Ask the bank’s operator to enrol it again.`,
    work: 'Waiting for you',
    requests: 'Undecided requests',
    approvals: 'Approvals that need you',
    blocked: 'Approved, but not yet carried out',
    votes: 'Proposals without this bank’s vote',
    bank: 'The bank',
    cases: 'Pay-outs and other open cases',
  },
  {
    alerts: '告警',
    calm: '节点运行正常。',
    unknown: '节点有一条告警，请联系运维人员。',
    alone: '本行主管不足两人，无法在此办理存取款、解冻、找回账户或投票。',
    expiring: (day) => `你的密钥将于 ${day} 到期，请联系运维管理员重新登记。`,
    work: '待办事项',
    requests: '待审批的申请',
    approvals: '等待你复核',
    blocked: '已通过但尚未执行',
    votes: '本行尚未表决的提案',
    bank: '本行',
    cases: '待办的提现及其他工单',
  },
);

const EXPIRY_WARNING = 14 * DAY;

function Alert({ alert: { code, message, is_critical } }: { alert: Api['Alert'] }) {
  return (
    <Notice tone={is_critical ? 'danger' : 'warning'}>
      <p>{alertTexts[code] ?? t.unknown}</p>
      <p class="small">
        <NodeText>{message}</NodeText>
      </p>
    </Notice>
  );
}

function Alerts() {
  const staff = useStaff();
  const found = useLoad(() => staff.client.get('/v1/bank/alerts'), [], REFRESH);
  const positions = useLoad(() => loadPositions(staff), [], POSITIONS_REFRESH);
  const valid = staff.keys.filter(({ terms }) => Number(terms.until) > ledgerNow());
  const until = Number(valid.find(({ key }) => key === staff.signer.publicKey)?.terms.until ?? Infinity);
  return (
    <Section title={t.alerts}>
      <Loaded of={found}>
        {({ alerts }) =>
          alerts.length === 0 ? <p>{t.calm}</p> : alerts.map((alert, index) => <Alert key={index} alert={alert} />)
        }
      </Loaded>
      <ErrorNotice error={positions.error} onRetry={positions.reload} />
      {positions.data?.map((position) => (
        <Shortfall key={position.currency.asset} position={position} />
      ))}
      {valid.filter((entry) => roleOf(entry) === 'officer').length < 2 && <Notice tone="warning">{t.alone}</Notice>}
      {until < ledgerNow() + EXPIRY_WARNING && <Notice tone="warning">{t.expiring(date(until))}</Notice>}
    </Section>
  );
}

async function loadWork(staff: Staff) {
  const [approvals, proposals] = await Promise.all([openApprovals(staff), loadProposals(staff)]);
  return {
    approvals: approvals.filter((approval) => awaits(approval, staff)).length,
    blocked: approvals.filter(({ blocked }) => blocked).length,
    votes: proposals.filter((each) => each.status === 'open' && voteOf(each, staff) === undefined).length,
  };
}

/** Loaded apart, so that an outage of the bank store hides nothing else. */
function StoredWork() {
  const staff = useStaff();
  const found = useLoad(
    () => Promise.all([listRequests(staff, { open: true }), listCases(staff, { open: true }, PAGE)]),
    [],
    REFRESH,
  );
  return (
    <Current of={found}>
      {([requests, cases]) => (
        <>
          <PartialNotice reason={cases.partial ?? requests.partial} />
          <ul class="list">
            <Row
              icon="list"
              href="#/requests"
              title={t.requests}
              value={count(requests.items.filter(({ status }) => status === 'pending').length)}
            />
            <Row
              icon="clock"
              href="#/cases"
              title={t.cases}
              value={count(cases.items.length) + (cases.hasMore ? '+' : '')}
            />
          </ul>
        </>
      )}
    </Current>
  );
}

export function Overview() {
  const staff = useStaff();
  const work = useLoad(() => loadWork(staff), [], REFRESH);
  return (
    <>
      <Alerts />
      <div class="grid">
        <Section title={t.work}>
          <HeldWork />
          <StoredWork />
          <Loaded of={work}>
            {({ approvals, blocked, votes }) => (
              <ul class="list">
                <Row icon="check" href="#/approvals" title={t.approvals} value={count(approvals)} />
                {blocked > 0 && <Row icon="alert" href="#/approvals" title={t.blocked} value={count(blocked)} />}
                <Row icon="users" href="#/votes" title={t.votes} value={count(votes)} />
              </ul>
            )}
          </Loaded>
        </Section>
        <Section title={t.bank}>
          <ul class="list">
            <Row icon="chart" href="#/liquidity" title={w.liquidity} />
            <Row icon="swap" href="#/points" title={w.points} />
            <Row icon="alert" href="#/exceptions" title={w.exceptions} />
            <Row icon="key" href="#/staff" title={w.staff} />
            <Row icon="shop" href="#/shops" title={w.shops} />
            <Row icon="history" href="#/log" title={w.log} />
          </ul>
        </Section>
      </div>
    </>
  );
}
