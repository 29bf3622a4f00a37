// The first screen: the node's alerts, and how much work waits.
import type { Api } from '@syndic/sdk';
import { count, date } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { ErrorNotice, Loaded, Notice, Row } from '../shared/ui/index.ts';
import { loadPositions, POSITIONS_REFRESH, Shortfall } from './liquidity.tsx';
import { NodeText, REFRESH, Section } from './parts.tsx';
import { awaits, openApprovals, openRequests } from './queues.ts';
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
  },
);

const alertTexts = defineMessages<Record<string, string>>(
  {
    stalled: 'The node has stopped following the ledger. Figures may be out of date.',
    'no-upstream': 'The node cannot reach its upstream node. Figures may be out of date.',
    'no-peers': 'The node cannot reach any other member. Figures may be out of date.',
    'chain-time': 'The ledger’s time has fallen behind. Payments may be delayed.',
    halted: 'The ledger has halted. No payment can be made.',
    'no-quorum': 'Too few validators are online. No payment can be made.',
    clock: 'The node’s clock is wrong.',
    'clock-jump': 'The node’s clock has jumped.',
    'chain-time-ahead': 'The ledger’s time is ahead of the node’s clock.',
    links: 'Some connections to other members are down.',
    'standby-links': 'The standby node has a connection problem.',
    failover: 'The failover to the standby node needs attention.',
    'node-key': 'The node’s key needs attention.',
    duplicate: 'Another node seems to run with this node’s key.',
    'reveal-chain': 'The validator’s election secret needs attention.',
    reload: 'The node could not reload its configuration.',
    restart: 'The node needs a restart.',
    credentials: 'The node’s API credentials need attention.',
    certificate: 'A TLS certificate needs attention.',
    gateway: 'The gateway to other banks has a problem.',
    oidc: 'The identity provider has a problem.',
    'cash-account': 'The cash account is missing, or does not have the operator’s keys.',
    suspense: 'The suspense account holds money. See Exceptions.',
  },
  {
    stalled: '节点已停止同步账本，数据可能不是最新的。',
    'no-upstream': '节点无法连接上游节点，数据可能不是最新的。',
    'no-peers': '节点无法连接其他成员，数据可能不是最新的。',
    'chain-time': '账本时间滞后，付款可能延迟。',
    halted: '账本已停止运行，无法办理付款。',
    'no-quorum': '在线的验证节点不足，无法办理付款。',
    clock: '节点时钟不准。',
    'clock-jump': '节点时钟发生跳变。',
    'chain-time-ahead': '账本时间超前于节点时钟。',
    links: '与部分成员的连接已中断。',
    'standby-links': '备用节点连接异常。',
    failover: '主备切换需要处理。',
    'node-key': '节点密钥需要处理。',
    duplicate: '疑似有另一个节点在使用本节点的密钥。',
    'reveal-chain': '验证节点的选举密钥需要处理。',
    reload: '节点未能重新加载配置。',
    restart: '节点需要重启。',
    credentials: '节点的 API 凭证需要处理。',
    certificate: 'TLS 证书需要处理。',
    gateway: '跨行网关异常。',
    oidc: '身份认证服务异常。',
    'cash-account': '现金账户不存在，或其密钥与本行管理密钥不一致。',
    suspense: '挂账账户有余额，请查看“异常交易”。',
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
  const [requests, approvals, proposals] = await Promise.all([
    openRequests(staff),
    openApprovals(staff),
    loadProposals(staff),
  ]);
  return {
    requests: requests.filter(({ status }) => status === 'pending').length,
    approvals: approvals.filter((approval) => awaits(approval, staff)).length,
    blocked: approvals.filter(({ blocked }) => blocked).length,
    votes: proposals.filter((each) => each.status === 'open' && voteOf(each, staff) === undefined).length,
  };
}

export function Overview() {
  const staff = useStaff();
  const work = useLoad(() => loadWork(staff), [], REFRESH);
  return (
    <>
      <Alerts />
      <div class="grid">
        <Section title={t.work}>
          <Loaded of={work}>
            {({ requests, approvals, blocked, votes }) => (
              <ul class="list">
                <Row icon="list" href="#/requests" title={t.requests} value={count(requests)} />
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
            <Row icon="alert" href="#/exceptions" title={w.exceptions} />
            <Row icon="key" href="#/staff" title={w.staff} />
          </ul>
        </Section>
      </div>
    </>
  );
}
