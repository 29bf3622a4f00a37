import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge } from '../../shared/ui/index.ts';
import { executedTransaction } from '../data/chain.ts';
import { useLive } from '../data/live.ts';
import { Answer, Details, Pager, Panel, Screen } from '../parts/layout.tsx';
import { TransactionTable } from '../parts/lists.tsx';
import { Table } from '../parts/table.tsx';
import { Age, BlockLink, Hash, InstitutionLink, Moment, preciseTime } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    age: 'Age',
    previous: 'Previous block',
    next: 'Next block',
    view: 'Consensus view',
    attestedBy: 'Attested by',
    notAttested: 'Waiting for attestations',
    digest: 'Block hash',
    parent: 'Parent hash',
    stateRoot: 'State root',
    receiptsRoot: 'Receipts root',
    outcome: (applied: string, refused: string) => `${applied} applied, ${refused} refused`,
    noBlocks: 'No blocks to show.',
    noTransactions: 'This block has no transactions.',
    noneInScope: 'No transaction on this page concerns the accounts in your scope.',
    missing: (height: string) => `This node does not have this block. Its latest block is ${height}.`,
  },
  {
    age: '距今',
    previous: '上一区块',
    next: '下一区块',
    view: '共识轮次',
    attestedBy: '签名确认机构',
    notAttested: '等待签名确认',
    digest: '区块哈希',
    parent: '父区块哈希',
    stateRoot: '状态根',
    receiptsRoot: '回执根',
    outcome: (applied, refused) => `成功 ${applied} 笔，拒绝 ${refused} 笔`,
    noBlocks: '暂无区块。',
    noTransactions: '该区块没有交易。',
    noneInScope: '本页没有与授权范围内账户相关的交易。',
    missing: (height) => `本节点没有该区块，当前最新高度为 ${height}。`,
  },
);

const PAGE = 25;

export function Blocks({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const before = argument === '' ? undefined : argument;
  const newest = before === undefined ? status.height : '';
  const page = useLive(() => client.get('/v1/blocks', { query: { before, limit: PAGE } }), [client, before], newest);
  return (
    <Screen title={w.blocks}>
      <Answer of={page}>
        {({ blocks, next }) => (
          <Panel>
            <Table
              label={w.blocks}
              items={blocks}
              empty={t.noBlocks}
              keyOf={({ height }) => height}
              columns={[
                { head: w.height, cell: ({ height }) => <BlockLink height={height} /> },
                { head: w.time, cell: ({ time }) => preciseTime(time) },
                { head: t.age, cell: ({ time }) => <Age time={time} /> },
                { head: w.leader, cell: ({ leader }) => leader !== undefined && <InstitutionLink code={leader} /> },
                { head: w.transactions, isNumber: true, cell: ({ transactions }) => count(transactions) },
              ]}
            />
            <Pager first={before !== undefined && 'blocks'} next={next !== undefined && `blocks/${next}`} />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}

export function Block({ argument }: { argument: string }): VNode {
  const session = useSession();
  const { client, status } = session;
  const [subject, from] = subjectAndCursor(argument);
  const wanted = subject.toLowerCase();
  const found = useLive(
    async () => {
      const query = { from: Number(from ?? 0), limit: PAGE };
      const page = await client.get('/v1/blocks/{height}', { path: { height: wanted }, query });
      return {
        ...page,
        outcomes: await Promise.all(page.transactions.map(({ id }) => executedTransaction(client, id))),
      };
    },
    [client, wanted, from],
    `${status.height}/${status.attested_height}`,
    ({ block }) => block.is_attested,
  );
  const height = found.data === undefined ? undefined : Number(found.data.block.height);
  const neighbours = height !== undefined && (
    <>
      {height > 0 && (
        <a class="link-button" href={`#block/${height - 1}`}>
          {t.previous}
        </a>
      )}
      {height < Number(status.height) && (
        <a class="link-button" href={`#block/${height + 1}`}>
          {t.next}
        </a>
      )}
    </>
  );
  return (
    <Screen title={height === undefined ? w.block : w.blockNumber(count(height))} actions={neighbours}>
      <Answer of={found} missing={t.missing(count(status.height))}>
        {({ block, outcomes, next }) => (
          <>
            <Panel>
              <Details
                items={[
                  [w.time, <Moment time={block.time} />],
                  [w.leader, block.leader !== undefined && <InstitutionLink code={block.leader} />],
                  [w.transactions, t.outcome(count(block.applied), count(block.transactions - block.applied))],
                  [w.epoch, count(block.epoch)],
                  [t.view, count(block.view)],
                  block.height !== '0' && [
                    t.attestedBy,
                    block.is_attested ? block.attested_by.join(', ') : <Badge tone="warning">{t.notAttested}</Badge>,
                  ],
                  [t.digest, <Hash value={block.digest} />],
                  block.height !== '0' && [t.parent, <Hash value={block.parent} />],
                  block.state_root !== '' && [t.stateRoot, <Hash value={block.state_root} />],
                  [t.receiptsRoot, <Hash value={block.receipts_root} />],
                ]}
              />
            </Panel>
            <Panel title={w.transactions}>
              <TransactionTable
                items={outcomes}
                empty={block.transactions === 0 || seesEverything(session) ? t.noTransactions : t.noneInScope}
              />
              <Pager
                isAscending
                first={from !== undefined && `block/${block.height}`}
                next={next !== undefined && `block/${block.height}@${next}`}
              />
            </Panel>
          </>
        )}
      </Answer>
    </Screen>
  );
}
