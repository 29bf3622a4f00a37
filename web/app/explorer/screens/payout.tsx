// A payout or stored payment file (`#payout/PAYER/ID`), and all orders of a run (`#run/PAYER/RUN`).
import type { Api, Client } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { refusalText } from '../../shared/refusals.ts';
import { isLimit } from '../../shared/sentences/parts.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { filesOf, mandateRoute, partiesAndReference, runRoute, type StoredFile } from '../data/objects.ts';
import { withOutboundStatus } from '../data/outbound.ts';
import { firstItems } from '../data/pages.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { PaymentTable, referencesOf } from '../parts/lists.tsx';
import { FileTable, PayoutTable } from '../parts/object-tables.tsx';
import { Deadline, Legs, Missing, ObjectLink, PagedList, StatusBadge } from '../parts/objects.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Amount, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    allOrNothing: 'All or nothing',
    from: 'Paid from',
    collectedFrom: 'Collected from',
    refusedLines: 'Refused lines',
    opened: 'Opened in',
    blocked: 'Why it cannot continue',
    lines: 'Lines',
    paid: 'Paid orders of the run',
    refused: 'Refused attempts in the run',
    unsettled: 'Payments to other banks that are pending or returned',
  },
  {
    allOrNothing: '全部成功才付款',
    from: '最早支付时间',
    collectedFrom: '最早扣款时间',
    refusedLines: '被拒笔数',
    opened: '发起交易',
    blocked: '受阻原因',
    lines: '付款明细',
    paid: '本批次已支付的款项',
    refused: '本批次被拒的付款',
    unsettled: '已扣款，但跨行未结算或已退回',
  },
);

interface RunProps {
  payer: string;
  run: string;
}

/** An item, with its status if it is a payment to another bank. */
type Tracked<Item> = [Item, string | undefined];

function Debits({ items }: { items: Tracked<Api['Booking']>[] }): VNode {
  const paid = items.filter(([, status = 'paid']) => status === 'paid');
  const others = items.filter(([, status = 'paid']) => status !== 'paid');
  return (
    <>
      <PaymentTable items={paid.map(([booking]) => booking)} />
      {others.length > 0 && <h3>{t.unsettled}</h3>}
      {others.length > 0 && (
        <Table
          label={t.unsettled}
          items={others}
          empty={o.none}
          columns={[
            { head: w.transaction, cell: ([{ payment }]) => <TransactionLink id={payment} /> },
            { head: o.payee, cell: ([{ counterparty: to }]) => to !== undefined && <AccountLink account={to} /> },
            { head: w.reference, cell: ([booking]) => referencesOf(booking) },
            { head: w.status, cell: ([, status = '']) => <StatusBadge status={status} /> },
            { head: w.amount, isNumber: true, cell: ([{ amount, asset }]) => <Amount units={amount} asset={asset} /> },
          ]}
        />
      )}
    </>
  );
}

function RunOrders({ payer, run }: RunProps): VNode {
  const { client } = useSession();
  const query = { account: payer, run, limit: 50 };
  return (
    <>
      <PagedList<Tracked<Api['Booking']>>
        title={t.paid}
        load={async (after) => {
          const { bookings, next } = await client.get('/v1/bookings', { query: { ...query, after } });
          // Another account's run can have the same name.
          const debits = bookings.filter(({ direction, kind }) => direction === 'debit' && kind !== 'direct-debit');
          return [await withOutboundStatus(client, payer, debits, (each) => [each.payment, each.counterparty]), next];
        }}
      >
        {(items) => <Debits items={items} />}
      </PagedList>
      <PagedList<Api['TrackedPayment']>
        title={t.refused}
        load={async (after) => {
          const { payments, next } = await client.get('/v1/refused-payments', { query: { ...query, after } });
          return [payments.filter(({ originator }) => originator === payer), next];
        }}
      >
        {(items) => (
          <Table
            label={t.refused}
            items={items}
            empty={o.none}
            columns={[
              { head: w.time, cell: ({ time }) => dateTime(time) },
              { head: o.payee, cell: ({ beneficiary: to }) => to !== undefined && <AccountLink account={to} /> },
              { head: w.reference, cell: (payment) => referencesOf(payment) },
              { head: w.amount, isNumber: true, cell: ({ amount, asset }) => <Amount units={amount} asset={asset} /> },
            ]}
          />
        )}
      </PagedList>
    </>
  );
}

type Line = Api['StoredLine'] & { outbound: string | undefined; mandate: string | undefined };

function lineStatus({ status, outbound, failure, payment }: Line): VNode {
  return (
    <>
      <StatusBadge status={outbound ?? status} /> {payment !== undefined && <TransactionLink id={payment} />}
      {failure !== undefined && <div class="small">{refusalText({ code: failure.code, message: '' })}</div>}
    </>
  );
}

function StoredLines({ payer, file: { payout, collects } }: { payer: string; file: StoredFile }): VNode {
  const { client } = useSession();
  const debtors = [
    { head: o.payer, cell: ({ line }: Line) => <AccountLink account={line.payer} isBare /> },
    {
      head: o.mandate,
      cell: ({ line, mandate = '' }: Line) => (
        <ObjectLink route={mandateRoute(line.payer, payer, mandate)} name={mandate} />
      ),
    },
  ];
  return (
    <PagedList<Line>
      title={t.lines}
      load={async (after) => {
        const query = { payer, payout, after };
        const { lines, mandates, next } = await client.get('/v1/stored-files/lines', { query });
        const tracked = await withOutboundStatus(client, payer, lines, ({ status, payment, line }) => [
          status === 'paid' ? payment : undefined,
          line.payee,
        ]);
        return [tracked.map(([line, outbound], place) => ({ ...line, outbound, mandate: mandates?.[place] })), next];
      }}
    >
      {(items) => (
        <Table
          label={t.lines}
          items={items}
          empty={o.none}
          columns={[
            ...(collects ? debtors : []),
            { head: o.payee, cell: ({ line }) => <AccountLink account={line.payee} isBare /> },
            { head: w.reference, cell: ({ line }) => referencesOf({ ...line, run: undefined }) },
            { head: w.status, cell: lineStatus },
            { head: w.amount, isNumber: true, cell: ({ line }) => <Amount units={line.amount} asset={line.asset} /> },
          ]}
        />
      )}
    </PagedList>
  );
}

interface Found {
  file: StoredFile | undefined;
  payout: Api['Payout'] | undefined;
}

async function loadPayout(client: Client, payer: string, id: string): Promise<Found> {
  const [file] = filesOf((await client.find('/v1/stored-files', { query: { payer, payout: id } })) ?? { files: [] });
  if (file !== undefined) return { file, payout: undefined };
  const { items } = await firstItems<Api['Payout']>(
    async (after) => {
      const { payouts, next } = await client.get('/v1/payouts', { query: { payer, after } });
      return [payouts.filter(({ payout }) => payout === id), next];
    },
    { wanted: 1 },
  );
  return { file, payout: items[0] };
}

function PayoutDetails({ payer, found: { file, payout } }: { payer: string; found: Found }): VNode {
  const [terms, state] = [file?.header ?? payout, file ?? payout];
  if (terms === undefined || state === undefined) return <Missing />;
  const from = file?.header.from ?? '0';
  const progress = `${state.status} ${state.paid} ${file?.refused ?? 0} ${file?.chunks_stored ?? 0}`;
  return (
    <>
      <Panel>
        <Details
          items={[
            [w.status, <StatusBadge status={state.status} />],
            [t.blocked, file?.blocked !== undefined && refusalText(file.blocked)],
            [file?.collects ? o.creditor : o.payer, <AccountLink account={payer} />],
            [o.run, <ObjectLink route={runRoute(payer, terms.run)} name={terms.run} />],
            [o.total, <Legs items={terms.totals} />],
            [o.lines, o.paidLines(count(state.paid), count(terms.count))],
            [t.refusedLines, file !== undefined && file.refused > 0 && count(file.refused)],
            [t.allOrNothing, terms.all_or_nothing ? w.yes : w.no],
            [file?.collects ? t.collectedFrom : t.from, isLimit(from) && dateTime(from)],
            [o.expires, <Deadline time={terms.until} />],
            [t.opened, <TransactionLink id={state.payout} />],
          ]}
        />
      </Panel>
      {file === undefined ? (
        <RunOrders key={progress} payer={payer} run={terms.run} />
      ) : (
        <StoredLines key={progress} payer={payer} file={file} />
      )}
    </>
  );
}

export function Payout({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const [[payer = ''], id] = partiesAndReference(argument, 1);
  const found = useLive(() => loadPayout(client, payer, id.toLowerCase()), [client, argument], status.height);
  return (
    <Screen title={found.data?.file?.collects ? o.debitFile : o.payout}>
      <Answer of={found} missing={o.missing}>
        {(data) => <PayoutDetails payer={payer} found={data} />}
      </Answer>
    </Screen>
  );
}

export function Run({ argument }: { argument: string }): VNode {
  const { client } = useSession();
  const [[payer = ''], run] = partiesAndReference(argument, 1);
  const query = { payer, run };
  const found = useLoad(async () => {
    const { payouts } = await client.get('/v1/payouts', { query });
    const files = filesOf(await client.get('/v1/stored-files', { query }));
    // A stored file is also a payout.
    return { files, payouts: payouts.filter(({ payout }) => !files.some((file) => file.payout === payout)) };
  }, [client, argument]);
  const subtitle = (
    <>
      <Text>{run}</Text> · <AccountLink account={payer} />
    </>
  );
  return (
    <Screen title={o.run} subtitle={subtitle}>
      <Answer of={found}>
        {({ payouts, files }) => (
          <>
            {files.length > 0 && (
              <Panel title={o.files}>
                <FileTable items={files} />
              </Panel>
            )}
            {payouts.length > 0 && (
              <Panel title={o.payouts}>
                <PayoutTable payer={payer} items={payouts} />
              </Panel>
            )}
            <RunOrders payer={payer} run={run} />
          </>
        )}
      </Answer>
    </Screen>
  );
}
