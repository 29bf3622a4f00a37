// The work list: debited pay-outs and disputed recoveries.
import { useState } from 'preact/hooks';
import { dateTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Badge, Button, Checkbox, Empty, ErrorNotice, Facts, Row, Segmented, Text } from '../shared/ui/index.ts';
import { claimOf, closingPlan } from './case-steps.ts';
import { usePlanner } from './confirm.tsx';
import { NamedAccount } from './names.tsx';
import { Money, PagedList, REFRESH, Section, usePaged } from './parts.tsx';
import { type Case, listCases } from './records.ts';
import { actorName, useStaff } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    none: 'No cases',
    noneOpen: 'No open cases',
    select: 'This was paid',
    several: 'Tick the claimed pay-outs that the bank’s books show as paid, to record them together.',
  },
  {
    none: '暂无工单',
    noneOpen: '暂无待办工单',
    select: '这笔已付款',
    several: '勾选本行账目显示已付款的已认领提现，即可一并登记。',
  },
);

const names = defineMessages<Record<string, string>>(
  {
    'pay-out': 'Pay-out',
    'disputed-recovery': 'Disputed recovery',
    open: 'Waiting',
    claimed: 'Claimed',
    returning: 'Being given back',
    paid: 'Paid',
    returned: 'Given back',
    closed: 'Closed',
  },
  {
    'pay-out': '提现',
    'disputed-recovery': '找回异议',
    open: '待办理',
    claimed: '已认领',
    returning: '退回中',
    paid: '已付款',
    returned: '已退回',
    closed: '已结案',
  },
);

/** How many are recorded in one transaction. */
const TOGETHER_MAX = 50;

export const caseTitle = ({ kind }: Case): string => names[kind] ?? kind;

export const CaseStatus = ({ of }: { of: Case }) => (
  <Badge tone={of.is_open ? 'warning' : 'success'}>{names[of.status] ?? of.status}</Badge>
);

export const caseAmount = ({ amount, asset }: Case) =>
  amount !== undefined && asset !== undefined ? <Money units={amount} asset={asset} /> : undefined;

export const CaseSummary = ({ cases }: { cases: Case[] }) => (
  <Facts items={cases.map((each) => [<NamedAccount account={each.account} />, caseAmount(each) ?? caseTitle(each)])} />
);

export function Cases({ account }: { account?: string }) {
  const staff = useStaff();
  const [filter, setFilter] = useState<'open' | 'all'>('open');
  const none = filter === 'open' ? t.noneOpen : t.none;
  const [ticked, setTicked] = useState<string[]>([]);
  const found = usePaged(
    (limit) => listCases(staff, { account, open: filter === 'open' }, limit),
    [account, filter],
    REFRESH,
  );
  const planner = usePlanner(found.reload);
  const claimed = found.data?.items.filter(({ kind, status }) => kind === 'pay-out' && status === 'claimed') ?? [];
  const chosen = claimed.filter(({ id }) => ticked.includes(id));
  const hasSeveral = claimed.length > 1 && !found.error;
  const record = (): void =>
    planner.start({ verb: w.recordPaid, intro: <CaseSummary cases={chosen} /> }, () => closingPlan(staff, chosen));
  const row = (own: Case) => {
    const claim = own.status === 'claimed' && claimOf(own);
    return (
      <Row
        key={own.id}
        href={`#/cases/${own.id}`}
        title={
          <>
            {caseTitle(own)} · <NamedAccount account={own.account} />
          </>
        }
        value={caseAmount(own)}
        detail={
          <>
            <CaseStatus of={own} />{' '}
            {claim && (
              <>
                <Text>{actorName(staff, claim)}</Text> ·{' '}
              </>
            )}
            {dateTime(own.opened)}
          </>
        }
      >
        {hasSeveral && claimed.includes(own) && (
          <Checkbox
            label={t.select}
            checked={chosen.includes(own)}
            disabled={chosen.length >= TOGETHER_MAX && !chosen.includes(own)}
            onValue={(isOn) => setTicked((old) => (isOn ? [...old, own.id] : old.filter((id) => id !== own.id)))}
          />
        )}
      </Row>
    );
  };
  const filters = (['open', 'all'] as const).map((id) => ({ id, label: w[id] }));
  return (
    <Section
      title={w.cases}
      action={<Segmented label={w.status} items={filters} current={filter} onSelect={setFilter} />}
    >
      <PagedList
        of={found}
        row={row}
        empty={account ? <p class="muted">{none}</p> : <Empty icon="check" title={none} />}
      />
      <ErrorNotice error={planner.error} />
      {hasSeveral && (
        <>
          <p class="muted small">{t.several}</p>
          <Button kind="secondary" disabled={chosen.length === 0} busy={planner.busy} onClick={record}>
            {w.recordPaid}
          </Button>
        </>
      )}
      {planner.sheet}
    </Section>
  );
}
