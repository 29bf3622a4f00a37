import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { durationText } from '../../shared/sentences/parts.ts';
import { Badge, Empty, Stat } from '../../shared/ui/index.ts';
import { collect } from '../data/cache.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Age, Amount, InstitutionLink, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    none: 'No clearing is open',
    noneHint: 'The issuer of a currency opens one with “syndic settlement open”.',
    scoped: 'Only the members whose settlement accounts are in your scope.',
    clearing: (currency: string) => `${currency} clearing`,
    cycle: 'Open cycle',
    cutoff: 'Next cut-off',
    interval: 'Cycle length',
    owed: 'Queued obligations',
    positions: 'Positions if the cycle closed now',
    noMembers: 'No members to show.',
    liquidity: 'Liquidity',
    pays: 'Pays',
    receives: 'Receives',
    net: 'Net',
    queued: 'Left in queue',
    shortfall: 'Shortfall',
    excluded: 'Excluded',
    debts: 'Obligations between members',
    noDebts: 'Nothing is owed.',
    noOwnDebts: 'No member in your scope owes anything.',
    receivables: 'The debts of other members are not shown. “syndic settlement positions” lists what they owe you.',
    debtor: 'Debtor',
    creditor: 'Creditor',
    limit: 'Net debit limit',
    lastReport: 'Report of the last cycle',
    report: (currency: string, cycle: string) => `${currency} settlement report ${cycle}`,
    closed: 'Closed',
    previous: 'Previous cycle',
    next: 'Next cycle',
    paid: 'Paid',
    received: 'Received',
    settled: 'Obligations settled',
    missing: 'This cycle has not closed yet, or is older than the last 1,000 cycles, whose reports the ledger keeps.',
  },
  {
    none: '尚未开通清算',
    noneHint: '货币的发行机构可用“syndic settlement open”开通清算。',
    scoped: '仅显示清算账户在授权范围内的成员。',
    clearing: (currency) => `${currency} 清算`,
    cycle: '当前场次',
    cutoff: '本场截止',
    interval: '场次间隔',
    owed: '排队金额',
    positions: '预计头寸（按此刻轧差）',
    noMembers: '暂无成员。',
    liquidity: '可用资金',
    pays: '应付',
    receives: '应收',
    net: '净额',
    queued: '仍排队笔数',
    shortfall: '资金缺口',
    excluded: '不参与本场',
    debts: '成员间待清算款项',
    noDebts: '没有待清算款项。',
    noOwnDebts: '授权范围内的成员没有应付款项。',
    receivables: '此处不显示其他成员的应付款项。可用“syndic settlement positions”查看应收款项。',
    debtor: '付款机构',
    creditor: '收款机构',
    limit: '净借记限额',
    lastReport: '上一场清算报告',
    report: (currency, cycle) => `${currency} 第 ${cycle} 场清算报告`,
    closed: '清算时间',
    previous: '上一场',
    next: '下一场',
    paid: '实付',
    received: '实收',
    settled: '已清算笔数',
    missing: '该场次尚未清算，或报告已被清理（账本只保留最近 1,000 场）。',
  },
);

function Net({ position, currency }: { position: Api['SettlementPosition']; currency: string }): VNode {
  if (position.is_excluded) return <Badge tone="warning">{t.excluded}</Badge>;
  const net = BigInt(position.received) - BigInt(position.paid);
  if (net < 0n) return <Amount units={-net} asset={currency} direction="debit" />;
  return <Amount units={net} asset={currency} direction={net > 0n ? 'credit' : undefined} />;
}

function Clearing({ clearing }: { clearing: Api['Clearing'] }): VNode {
  const { currency, cycle, cutoff, interval, members } = clearing;
  const isFiltered = !seesEverything(useSession());
  const debts = members.flatMap(({ institution, bilaterals }) =>
    bilaterals.filter(({ owed }) => owed !== '0').map((debt) => ({ ...debt, institution })),
  );
  const owed = debts.reduce((sum, debt) => sum + BigInt(debt.owed), 0n);
  const amount = (units: string): VNode => <Amount units={units} asset={currency} />;
  const report = cycle !== '1' && <a href={`#report/${currency}@${Number(cycle) - 1}`}>{t.lastReport}</a>;
  return (
    <Panel title={t.clearing(currency)} action={report}>
      <div class="figures">
        <Stat label={t.cycle} value={count(cycle)} />
        <Stat label={t.cutoff} value={<Age time={cutoff} />} detail={dateTime(cutoff)} />
        <Stat label={t.interval} value={durationText(interval)} />
        <Stat label={t.owed} value={<Amount units={owed} asset={currency} />} />
      </div>
      <h3>{t.positions}</h3>
      <Table
        label={t.positions}
        items={members}
        empty={t.noMembers}
        keyOf={({ institution }) => institution}
        columns={[
          { head: w.institution, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          { head: t.liquidity, isNumber: true, cell: ({ liquidity }) => amount(liquidity) },
          { head: t.pays, isNumber: true, cell: ({ forecast }) => amount(forecast.paid) },
          { head: t.receives, isNumber: true, cell: ({ forecast }) => amount(forecast.received) },
          { head: t.net, isNumber: true, cell: ({ forecast }) => <Net position={forecast} currency={currency} /> },
          { head: t.queued, isNumber: true, cell: ({ forecast }) => count(forecast.queued) },
          {
            head: t.shortfall,
            isNumber: true,
            cell: ({ lacks }) =>
              lacks !== '0' && (
                <Badge tone="danger">
                  <Amount units={lacks} asset={currency} />
                </Badge>
              ),
          },
        ]}
      />
      <h3>{t.debts}</h3>
      {isFiltered && <p class="small">{t.receivables}</p>}
      <Table
        label={t.debts}
        items={debts}
        empty={isFiltered ? t.noOwnDebts : t.noDebts}
        columns={[
          { head: t.debtor, cell: ({ institution }) => <InstitutionLink code={institution} /> },
          { head: t.creditor, cell: ({ counterparty }) => <InstitutionLink code={counterparty} /> },
          debts.some((debt) => debt.net_debit !== undefined) && {
            head: t.limit,
            isNumber: true,
            cell: ({ net_debit: limit }) => limit !== undefined && amount(limit),
          },
          { head: w.amount, isNumber: true, cell: (debt) => amount(debt.owed) },
        ]}
      />
    </Panel>
  );
}

export function Settlement(): VNode {
  const session = useSession();
  const { client } = session;
  const found = useLoad(
    async () => {
      const currencies = (await collect(client.list('/v1/assets', 'assets'))).filter(({ kind }) => kind === 'currency');
      const clearings: Api['Clearing'][] = [];
      // One at a time, because each answer costs the node a trial settlement.
      for (const { asset: currency } of currencies) {
        const clearing = await client.find('/v1/settlement', { query: { currency } });
        if (clearing !== undefined) clearings.push(clearing);
      }
      return clearings;
    },
    [client],
    { every: 15_000 },
  );
  return (
    <Screen title={w.settlement} subtitle={seesEverything(session) ? undefined : t.scoped}>
      <Answer of={found}>
        {(clearings) =>
          clearings.length === 0 ? (
            <Panel>
              <Empty icon="bank" title={t.none}>
                {t.noneHint}
              </Empty>
            </Panel>
          ) : (
            clearings.map((clearing) => <Clearing key={clearing.currency} clearing={clearing} />)
          )
        }
      </Answer>
    </Screen>
  );
}

export function Report({ argument }: { argument: string }): VNode {
  const { client } = useSession();
  const [currency, cycle] = subjectAndCursor(argument);
  const found = useLoad(
    () => client.get('/v1/settlement/reports', { query: { currency, cycle } }),
    [client, currency, cycle],
  );
  const number = Number(found.data?.cycle ?? 0);
  const amount = (units: string): VNode => <Amount units={units} asset={currency} />;
  const neighbours = number > 0 && (
    <>
      {number > 1 && (
        <a class="link-button" href={`#report/${currency}@${number - 1}`}>
          {t.previous}
        </a>
      )}
      <a class="link-button" href={`#report/${currency}@${number + 1}`}>
        {t.next}
      </a>
    </>
  );
  return (
    <Screen title={number > 0 ? t.report(currency, count(number)) : w.settlement} actions={neighbours}>
      <Answer of={found} missing={t.missing}>
        {({ closed, transaction, positions }) => (
          <Panel>
            <Details
              items={[
                [t.closed, dateTime(closed)],
                [w.transaction, <TransactionLink id={transaction} />],
              ]}
            />
            <Table
              label={w.settlement}
              items={positions}
              empty={t.noMembers}
              columns={[
                { head: w.account, cell: ({ account }) => <AccountLink account={account} /> },
                { head: t.paid, isNumber: true, cell: ({ paid }) => amount(paid) },
                { head: t.received, isNumber: true, cell: ({ received }) => amount(received) },
                { head: t.net, isNumber: true, cell: (position) => <Net position={position} currency={currency} /> },
                { head: t.settled, isNumber: true, cell: ({ settled }) => count(settled) },
                { head: t.queued, isNumber: true, cell: ({ queued }) => count(queued) },
              ]}
            />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}
