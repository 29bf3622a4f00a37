import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { refusalText } from '../../shared/errors.ts';
import { count, dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages, language } from '../../shared/i18n.ts';
import { instructionsOf } from '../../shared/instructions.ts';
import { Badge, Notice } from '../../shared/ui/index.ts';
import { instructionName } from '../../shared/sentences/kinds.ts';
import { useLive } from '../data/live.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { kindsText, PaymentTable } from '../parts/lists.tsx';
import { SaveButton } from '../parts/save-button.tsx';
import { EventList, InstructionLine } from '../parts/sentences.tsx';
import { Table } from '../parts/table.tsx';
import {
  AccountLink,
  Amount,
  BlockLink,
  Hash,
  Moment,
  NodeText,
  StateBadge,
  TransactionLink,
} from '../parts/values.tsx';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    id: 'Transaction id',
    proof: 'Download proof',
    signers: 'Signed by',
    validUntil: 'Valid until',
    instructions: 'Instructions',
    events: 'Events',
    after: 'Balance after',
    raw: 'Show as JSON',
    refusal: 'Refusal',
    code: 'Refusal code',
    message: 'Node’s message',
    refusedAt: 'Refused instruction',
    first: 'Earlier transaction',
    unchanged: 'No funds moved.',
    unknown:
      'This node has not executed a transaction with this id. If it was just sent, it will appear here. ' +
      'Otherwise it may have expired, or be older than this node’s history.',
    public: 'Only the outcome is public. Account holders can see the details in their wallet.',
    scoped: 'Details of accounts outside your scope are not shown.',
    more: (shown: string, all: string) => `Showing ${shown} of ${all}. The JSON below has all of them.`,
  },
  {
    id: '交易哈希',
    proof: '下载凭证',
    signers: '签名公钥',
    validUntil: '有效期至',
    instructions: '指令',
    events: '事件',
    after: '变动后余额',
    raw: '查看 JSON',
    refusal: '拒绝详情',
    code: '错误码',
    message: '节点原始信息',
    refusedAt: '被拒指令序号',
    first: '此前的交易',
    unchanged: '资金未发生变动。',
    unknown: '本节点尚未执行这笔交易。如果刚刚提交，结果会自动显示；否则交易可能已过期，或早于本节点保存的历史。',
    public: '此处仅公开交易结果，账户持有人可在卡包中查看明细。',
    scoped: '授权范围以外的账户明细不予显示。',
    more: (shown, all) => `共 ${all} 条，仅显示前 ${shown} 条。完整内容见下方 JSON。`,
  },
);

const ROWS_MAX = 200;

function Shortened({ length }: { length: number }): VNode | null {
  return length > ROWS_MAX ? <p class="muted small">{t.more(count(ROWS_MAX), count(length))}</p> : null;
}

function Payments({ transaction }: { transaction: string }): VNode {
  const { client } = useSession();
  const page = useLoad(() => client.get('/v1/bookings', { query: { transaction } }), [client, transaction]);
  return (
    <Answer of={page}>
      {({ bookings }) =>
        bookings.length > 0 && (
          <Panel title={w.payments}>
            <PaymentTable items={bookings.slice(0, ROWS_MAX)} isOneTransaction />
            <Shortened length={bookings.length} />
          </Panel>
        )
      }
    </Answer>
  );
}

function Postings({ postings }: { postings: Api['Posting'][] }): VNode {
  return (
    <Panel title={w.postings}>
      <Table
        label={w.postings}
        items={postings.slice(0, ROWS_MAX)}
        columns={[
          {
            head: w.account,
            cell: ({ account }) => (account === undefined ? w.issuance : <AccountLink account={account} />),
          },
          {
            head: w.amount,
            isNumber: true,
            cell: ({ amount, asset, direction }) => <Amount units={amount} asset={asset} direction={direction} />,
          },
          {
            head: t.after,
            isNumber: true,
            cell: ({ account, after, asset }) => (
              <>
                {account === undefined && <span class="muted">{w.supply} </span>}
                <Amount units={after} asset={asset} />
              </>
            ),
          },
        ]}
      />
      <Shortened length={postings.length} />
    </Panel>
  );
}

function Instructions({
  outcome,
  content,
}: {
  outcome: Api['TransactionStatus'];
  content: Api['TransactionContent'];
}): VNode {
  return (
    <Panel title={t.instructions}>
      <ol class="steps">
        {instructionsOf(content).map((instruction, index) => (
          <li key={index}>
            <strong>{instructionName(instruction)}</strong>{' '}
            {outcome.refusal?.instruction === index && <Badge tone="danger">{w.refused}</Badge>}
            <div>
              <InstructionLine instruction={instruction} />
            </div>
          </li>
        ))}
      </ol>
    </Panel>
  );
}

function Refusal({ refusal }: { refusal: Api['Refusal'] }): VNode {
  return (
    <Panel title={t.refusal}>
      <Details
        items={[
          [t.code, <span class="mono">{refusal.code}</span>],
          language() === 'en' && [t.message, <NodeText>{refusal.message}</NodeText>],
          [t.refusedAt, count(refusal.instruction + 1)],
          [t.first, refusal.payment_transaction !== undefined && <TransactionLink id={refusal.payment_transaction} />],
        ]}
      />
    </Panel>
  );
}

function Outcome({ outcome }: { outcome: Api['TransactionStatus'] }): VNode {
  const session = useSession();
  const { id, state, height, time, refusal, content, postings = [], events = [] } = outcome;
  const allEvents = outcome.events_v5 ?? outcome.all_events ?? events;
  return (
    <>
      {state === 'unknown' && <Notice tone="warning">{t.unknown}</Notice>}
      {refusal !== undefined && (
        <Notice tone="danger">
          <strong>{refusalText(refusal)}</strong> {t.unchanged}
        </Notice>
      )}
      <Panel>
        <Details
          items={[
            [t.id, <Hash value={id} />],
            [w.status, <StateBadge state={state} />],
            [w.kind, kindsText(outcome)],
            [w.block, height !== undefined && <BlockLink height={height} />],
            [w.time, time !== undefined && <Moment time={time} />],
            [t.validUntil, content !== undefined && dateTime(content.valid_until)],
            [
              t.signers,
              content?.signers.map((key) => (
                <div key={key} class="mono">
                  {key}
                </div>
              )),
            ],
          ]}
        />
      </Panel>
      {refusal !== undefined && <Refusal refusal={refusal} />}
      {postings.length > 0 && (
        <>
          <Payments transaction={id} />
          <Postings postings={postings} />
        </>
      )}
      {content !== undefined && <Instructions outcome={outcome} content={content} />}
      {allEvents.length > 0 && (
        <Panel title={t.events}>
          <EventList events={allEvents.slice(0, ROWS_MAX)} transaction={id} />
          <Shortened length={allEvents.length} />
        </Panel>
      )}
      {height !== undefined && !seesEverything(session) && (
        <Notice>{session.credential === undefined ? t.public : t.scoped}</Notice>
      )}
      {height !== undefined && (
        <details class="panel no-print">
          <summary>{t.raw}</summary>
          <pre class="mono" dir="ltr">
            {JSON.stringify(outcome, null, 2)}
          </pre>
        </details>
      )}
    </>
  );
}

export function Transaction({ argument }: { argument: string }): VNode {
  const { client, credential, status } = useSession();
  const transaction = argument.toLowerCase().replace(/:\d+$/, '');
  const found = useLive(
    () => client.get('/v1/transactions/{transaction}', { path: { transaction } }),
    [client, transaction],
    status.height,
    ({ state }) => state !== 'unknown',
  );
  const proof = found.data?.height !== undefined && credential !== undefined && (
    <SaveButton
      label={t.proof}
      file={`${transaction.slice(0, 8)}.proof`}
      load={() => client.get('/v1/proofs/receipt', { query: { transaction } })}
    />
  );
  return (
    <Screen title={w.transaction} actions={proof}>
      <Answer of={found}>{(outcome) => <Outcome outcome={outcome} />}</Answer>
    </Screen>
  );
}
