// A bundle of payments between banks: `#bundle/CURRENCY/FROM/TO/LANE/SEQUENCE`, and optionally a transaction about it.
import type { Api, Client } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { useLive } from '../data/live.ts';
import { bundleRoute, objectOf } from '../data/objects.ts';
import { firstItems } from '../data/pages.ts';
import { o } from '../object-words.ts';
import { Answer, BadAddress, Details, Panel, Screen } from '../parts/layout.tsx';
import { Deadline, Missing, ObjectLink, StatusBadge } from '../parts/objects.tsx';
import { EventList } from '../parts/sentences.tsx';
import { AccountLink, Amount, AssetLink, Hash, InstitutionLink, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    number: (sequence: string) => `Bundle ${sequence}`,
    lane: 'Lane',
    mode: 'Settlement',
    gross: 'Gross: the total is reserved until the receiver answers',
    net: 'Net: the accepted amount is queued for the next cycle',
    account: 'Settlement account',
    sent: 'Sent in',
    root: 'Merkle root of the lines',
    encrypted: 'The lines are encrypted. Only the two banks and their auditors can read them.',
    closed: 'The ledger keeps no details of a closed bundle. Its outcome is in the transaction that closed it.',
    events: 'Events of the transaction',
    channel: 'Channel',
    sentCount: 'Bundles sent',
    acceptedCount: 'Bundles accepted',
    open: 'Open bundles',
  },
  {
    number: (sequence) => `第 ${sequence} 号支付包`,
    lane: '通道号',
    mode: '结算方式',
    gross: '全额结算：收款行答复前预留全部金额',
    net: '净额结算：接受的金额排队等待下一场清算',
    account: '清算账户',
    sent: '发送交易',
    root: '明细的默克尔根',
    encrypted: '明细已加密，只有双方银行及其审计方可以查看。',
    closed: '账本不保存已关闭支付包的详情，处理结果记录在关闭它的交易中。',
    events: '相关交易的事件',
    channel: '通道概况',
    sentCount: '已发送',
    acceptedCount: '已接受',
    open: '待处理',
  },
);

interface Name {
  channel: Api['InterbankChannel'];
  sequence: string;
  transaction: string | undefined;
}

interface Found {
  state: Api['ChannelStatus'] | undefined;
  bundle: Api['OpenBundle'] | undefined;
  events: Api['ReceiptEvent'][];
}

function readName(argument: string): Name | undefined {
  const match = /^(\w+)\/(\w+)\/(\w+)\/(\d{1,2})\/([1-9]\d{0,19})(?:\/([0-9A-F]{64}))?$/.exec(argument.toUpperCase());
  if (match === null) return undefined;
  const [, currency = '', from = '', to = '', lane, sequence = '', transaction] = match;
  return { channel: { currency, from, to, lane: Number(lane) }, sequence, transaction: transaction?.toLowerCase() };
}

async function loadBundle(client: Client, { channel, sequence, transaction }: Name): Promise<Found> {
  const { channels } = await client.get('/v1/interbank/channels', { query: channel });
  const { items } = await firstItems<Api['OpenBundle']>(
    async (after) => {
      const { bundles, next } = await client.get('/v1/interbank/bundles', { query: { ...channel, after } });
      return [bundles.filter((bundle) => bundle.sequence === sequence), next];
    },
    { wanted: 1 },
  );
  const path = { transaction: transaction ?? '' };
  const outcome = transaction === undefined ? undefined : await client.get('/v1/transactions/{transaction}', { path });
  const route = bundleRoute(channel, sequence);
  const all = outcome?.all_events ?? outcome?.events ?? [];
  const events = all.filter(({ detail }) => objectOf(detail)?.route === route);
  return { state: channels[0], bundle: items[0], events };
}

function BundleDetails({ name, found: { state, bundle, events } }: { name: Name; found: Found }): VNode {
  const { channel, sequence, transaction } = name;
  if (state === undefined || BigInt(sequence) >= BigInt(state.next_sequence)) return <Missing />;
  const closing = events.find(({ detail }) => detail.closing !== undefined)?.detail.closing;
  const known = bundle ?? events[0]?.detail;
  const open = state.open.map((each) => (
    <span key={each}>
      <ObjectLink route={bundleRoute(channel, each)} name={each} />{' '}
    </span>
  ));
  return (
    <>
      <Panel>
        <Details
          items={[
            [w.status, <StatusBadge status={bundle === undefined ? (closing ?? 'closed') : 'open'} />],
            [w.from, <InstitutionLink code={channel.from} />],
            [w.to, <InstitutionLink code={channel.to} />],
            [o.total, known?.total !== undefined && <Amount units={known.total} asset={channel.currency} />],
            [t.mode, known?.mode !== undefined && t[known.mode]],
            [t.account, known?.payer !== undefined && <AccountLink account={known.payer} />],
            [o.expires, bundle !== undefined && <Deadline time={bundle.expires} />],
            [t.sent, known?.sent !== undefined && <TransactionLink id={known.sent} />],
            [t.root, known?.root !== undefined && <Hash value={known.root} />],
          ]}
        />
        <p class="muted small">{bundle === undefined && closing === undefined ? t.closed : t.encrypted}</p>
      </Panel>
      {transaction !== undefined && events.length > 0 && (
        <Panel title={t.events} action={<TransactionLink id={transaction} />}>
          <EventList events={events} transaction={transaction} />
        </Panel>
      )}
      <Panel title={t.channel}>
        <Details
          items={[
            [w.asset, <AssetLink asset={channel.currency} />],
            [t.lane, count(channel.lane)],
            [t.sentCount, count(BigInt(state.next_sequence) - 1n)],
            [t.acceptedCount, count(state.accepted)],
            [t.open, open.length > 0 && open],
          ]}
        />
      </Panel>
    </>
  );
}

function NamedBundle({ name }: { name: Name }): VNode {
  const { client, status } = useSession();
  const found = useLive(() => loadBundle(client, name), [client], status.height);
  return (
    <Answer of={found} missing={o.missing}>
      {(data) => <BundleDetails name={name} found={data} />}
    </Answer>
  );
}

export function Bundle({ argument }: { argument: string }): VNode {
  const name = readName(argument);
  return (
    <Screen title={o.bundle} subtitle={name && t.number(name.sequence)}>
      {name === undefined ? <BadAddress /> : <NamedBundle key={argument} name={name} />}
    </Screen>
  );
}
