import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, dateTime, time } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { durationText } from '../../shared/sentences/parts.ts';
import { BarChart, LineChart } from '../../shared/ui/charts.tsx';
import { Stat } from '../../shared/ui/index.ts';
import { activityOf, intervalsOf } from '../data/activity.ts';
import { recentBlocks, transactionsOf } from '../data/chain.ts';
import { useLive } from '../data/live.ts';
import { useNetwork } from '../data/network.ts';
import { HealthNotices } from '../parts/health.tsx';
import { Answer, Panel, Screen } from '../parts/layout.tsx';
import { kindsText, movementOf } from '../parts/lists.tsx';
import { Age, BlockLink, InstitutionLink, StateBadge, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    latestBlock: 'Latest block',
    latestBlocks: 'Latest blocks',
    latestTransactions: 'Latest transactions',
    recent: 'Recent transactions',
    inBlocks: (blocks: string) => `in the last ${blocks} blocks`,
    connected: 'Validators online',
    seenFrom: (code: string) => `as seen from ${code}`,
    replica: 'a replica cannot tell',
    protocol: (version: number) => `protocol version ${version}`,
    perStep: (step: string) => `Transactions per ${step.replace(/^1 /, '')}`,
    interval: 'Seconds between blocks',
    seconds: 'Seconds',
    inBlock: (number: number) => (number === 1 ? '1 transaction' : `${count(number)} transactions`),
    quiet: 'No transactions to show in the most recent blocks.',
  },
  {
    latestBlock: '最新高度',
    latestBlocks: '最新区块',
    latestTransactions: '最新交易',
    recent: '近期交易数',
    inBlocks: (blocks) => `最近 ${blocks} 个区块`,
    connected: '在线验证节点',
    seenFrom: (code) => `以 ${code} 节点的连接为准`,
    replica: '只读副本无法判断',
    protocol: (version) => `协议版本 ${version}`,
    perStep: (step) => `交易笔数（每${step}）`,
    interval: '出块间隔（秒）',
    seconds: '秒',
    inBlock: (number) => `${count(number)} 笔交易`,
    quiet: '最近的区块中没有可显示的交易。',
  },
);

const LATEST = 6;
const INTERVALS = 40;
const HOUR = 3_600_000;

function Online(): VNode {
  const { status } = useSession();
  const { data: report, loading } = useNetwork();
  if (report === 'replica') return <Stat label={t.connected} value="—" detail={t.replica} />;
  const validators = report?.members.filter(({ weight }) => weight) ?? [];
  const online = validators.filter((link) => link.is_voting).length;
  const value = <span aria-busy={loading}>{report ? `${online} / ${validators.length}` : '…'}</span>;
  return <Stat label={t.connected} value={value} detail={t.seenFrom(status.institution)} />;
}

function Figures({ blocks }: { blocks: Api['Block'][] }): VNode {
  const { status } = useSession();
  const transactions = blocks.reduce((sum, block) => sum + block.transactions, 0);
  return (
    <div class="figures">
      <Stat label={t.latestBlock} value={count(status.height)} detail={<Age time={status.block_time} />} />
      <Stat label={t.recent} value={count(transactions)} detail={t.inBlocks(count(blocks.length))} />
      <Online />
      <Stat label={w.epoch} value={count(status.epoch)} detail={t.protocol(status.protocol.in_force)} />
    </div>
  );
}

function Charts({ blocks }: { blocks: Api['Block'][] }): VNode {
  const { step, buckets } = activityOf(blocks);
  const intervals = intervalsOf(blocks.slice(0, INTERVALS + 1));
  const label = (start: number): string => {
    if (step >= HOUR) return dateTime(start);
    return step < 60_000 ? new Date(start).toLocaleTimeString('en-GB') : time(start);
  };
  return (
    <div class="halves">
      <Panel>
        <BarChart
          title={t.perStep(durationText(step))}
          labels={buckets.map(({ start }) => label(start))}
          series={[
            { name: w.applied, values: buckets.map(({ applied }) => applied) },
            { name: w.refused, values: buckets.map(({ refused }) => refused) },
          ]}
        />
      </Panel>
      <Panel>
        <LineChart
          title={t.interval}
          labels={intervals.map(({ height }) => `#${height}`)}
          series={[{ name: t.seconds, values: intervals.map(({ seconds }) => seconds) }]}
          format={(seconds) => String(Math.round(seconds * 100) / 100)}
        />
      </Panel>
    </div>
  );
}

function LatestBlocks({ blocks }: { blocks: Api['Block'][] }): VNode {
  return (
    <Panel title={t.latestBlocks} action={<a href="#blocks">{w.viewAll}</a>}>
      <ul class="feed">
        {blocks.map((block) => (
          <li key={block.height}>
            <strong>
              <BlockLink height={block.height} />
            </strong>
            <span class="muted small">
              <Age time={block.time} />
            </span>
            <span class="small">{block.leader !== undefined && <InstitutionLink code={block.leader} />}</span>
            <span class="small">{t.inBlock(block.transactions)}</span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function LatestTransactions({ transactions }: { transactions: Api['TransactionStatus'][] }): VNode {
  return (
    <Panel title={t.latestTransactions} action={<a href="#transactions">{w.viewAll}</a>}>
      {transactions.length === 0 && <p class="nothing muted">{t.quiet}</p>}
      <ul class="feed">
        {transactions.map((transaction) => (
          <li key={transaction.id}>
            <span>
              <TransactionLink id={transaction.id} /> {kindsText(transaction)}
            </span>
            <span class="muted small">{transaction.time !== undefined && <Age time={transaction.time} />}</span>
            <span class="small">{movementOf(transaction)}</span>
            <span>
              <StateBadge state={transaction.state} />
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

export function Overview(): VNode {
  const { client, status } = useSession();
  const recent = useLive(
    async () => {
      const blocks = await recentBlocks(client, status.height);
      return { blocks, ...(await transactionsOf(client, blocks, { limit: LATEST })) };
    },
    [client],
    status.height,
  );
  return (
    <Screen title={w.overview}>
      <HealthNotices isBrief />
      <Answer of={recent}>
        {({ blocks, transactions }) => {
          // Block 0 has the time of the genesis file, which can be long before the first block.
          const produced = blocks.filter(({ height }) => height !== '0');
          return (
            <>
              <Figures blocks={blocks} />
              {produced.length > 1 && <Charts blocks={produced} />}
              <div class="halves">
                <LatestBlocks blocks={blocks.slice(0, LATEST)} />
                <LatestTransactions transactions={transactions} />
              </div>
            </>
          );
        }}
      </Answer>
    </Screen>
  );
}
