// A direct debit mandate: `#mandate/PAYER/CREDITOR/REFERENCE`.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { isTransient } from '../../shared/errors.ts';
import { count, dateTime } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { durationText, isLimit } from '../../shared/sentences/parts.ts';
import { translate, WORDS } from '../../shared/sentences/vocabulary.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { partiesAndReference } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { PaymentTable } from '../parts/lists.tsx';
import { Accounts, Deadline, Missing, PagedList, StatusBadge } from '../parts/objects.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Amount, Moment } from '../parts/values.tsx';
import { covers, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    purpose: 'Purpose',
    scheme: 'Scheme',
    core: 'Core: the payer can get a refund',
    b2b: 'Business: no refund',
    once: 'One collection only',
    payees: 'Paid to',
    from: 'Valid from',
    notice: 'Notice before a collection',
    interval: 'Least time between collections',
    last: 'Last collection',
    late: 'Periods for which a missed amount stays collectable',
    arrears: 'Arrears that can be collected now',
    limits: 'Limits per period',
    used: 'Collected in this period',
    limit: 'Limit',
    number: 'Collections',
    ends: 'Period ends',
    announced: 'Announced collections',
    order: 'Order',
    due: 'Due',
    collections: 'Collections and refunds',
  },
  {
    purpose: '用途',
    scheme: '代扣类型',
    core: '普通代扣（付款方可申请退款）',
    b2b: '企业代扣（不可退款）',
    once: '单次代扣',
    payees: '入账商户',
    from: '生效时间',
    notice: '提前通知时间',
    interval: '最短扣款间隔',
    last: '最近一次扣款',
    late: '可补扣的期数',
    arrears: '往期可补扣金额',
    limits: '周期限额',
    used: '本期已扣',
    limit: '限额',
    number: '扣款次数',
    ends: '本期截止',
    announced: '已通知的扣款',
    order: '订单号',
    due: '扣款时间',
    collections: '扣款与退款记录',
  },
);

function Terms({ mandate, allowance }: { mandate: Api['Mandate']; allowance: Api['Allowance'] | undefined }): VNode {
  const { arrears = '0', arrears_periods: periods = 0 } = allowance ?? {};
  const { terms, last_collected: last } = mandate;
  const duration = (value = '0'): string | false => value !== '0' && durationText(value);
  return (
    <Panel>
      <Details
        items={[
          [w.status, <StatusBadge status={mandate.status} />],
          [o.payer, <AccountLink account={mandate.payer} />],
          [o.creditor, <AccountLink account={mandate.creditor} />],
          [t.payees, terms.payees !== undefined && terms.payees.length > 0 && <Accounts items={terms.payees} />],
          [t.purpose, Boolean(terms.purpose) && <Text>{terms.purpose}</Text>],
          [t.scheme, t[terms.scheme]],
          [o.each, <Amount units={mandate.each} asset={terms.asset} />],
          [t.from, isLimit(terms.from) && dateTime(terms.from)],
          [o.expires, <Deadline time={terms.until} />],
          [t.notice, duration(terms.notice)],
          [t.interval, duration(terms.interval)],
          [t.last, last !== undefined && <Moment time={last} />],
          [t.late, periods > 0 && count(periods)],
          [t.arrears, periods > 0 && <Amount units={arrears} asset={terms.asset} />],
        ]}
      />
    </Panel>
  );
}

function Usage({ mandate: { usage, announced, terms } }: { mandate: Api['Mandate'] }): VNode {
  const amount = (units: string | undefined): ComponentChildren =>
    units !== undefined && <Amount units={units} asset={terms.asset} />;
  return (
    <>
      {usage.length > 0 && (
        <Panel title={t.limits}>
          <Table
            label={t.limits}
            items={usage}
            columns={[
              { head: o.period, cell: ({ limit }) => translate(WORDS, limit.period) },
              { head: t.ends, cell: ({ ends }) => <Deadline time={ends} /> },
              {
                head: t.number,
                cell: ({ collections, limit }) =>
                  count(collections) + (limit.count === undefined ? '' : ` / ${count(limit.count)}`),
              },
              { head: t.used, isNumber: true, cell: ({ used }) => amount(used) },
              { head: t.limit, isNumber: true, cell: ({ limit }) => amount(limit.amount) },
            ]}
          />
        </Panel>
      )}
      {announced.length > 0 && (
        <Panel title={t.announced}>
          <Table
            label={t.announced}
            items={announced}
            columns={[
              { head: t.order, cell: ({ order }) => <Text>{order}</Text> },
              { head: t.due, cell: ({ due }) => dateTime(due) },
              { head: w.status, cell: (each) => <StatusBadge status={each.is_refused ? 'refused' : 'pending'} /> },
              { head: w.amount, isNumber: true, cell: (each) => amount(each.amount) },
            ]}
          />
        </Panel>
      )}
    </>
  );
}

function Collections({ mandate: { payer, creditor, reference, terms } }: { mandate: Api['Mandate'] }): VNode {
  const session = useSession();
  const payees = terms.payees ?? [];
  // A bank sees only the bookings of its own side.
  const [account, others] = covers(session, payer) ? [payer, [creditor, ...payees]] : [creditor, [payer]];
  const counterparty = others.length === 1 ? others[0] : undefined;
  return (
    <PagedList<Api['Booking']>
      title={t.collections}
      load={async (after) => {
        const query = { account, counterparty, after, newest_first: true, limit: 50 };
        const { bookings, next } = await session.client.get('/v1/bookings', { query });
        const own = bookings.filter((each) => each.mandate === reference && others.includes(each.counterparty ?? ''));
        return [own, next];
      }}
    >
      {(items) => <PaymentTable items={items} />}
    </PagedList>
  );
}

export function Mandate({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const [[payer = '', creditor = ''], reference] = partiesAndReference(argument, 2);
  const load = async () => {
    const query = { payer, creditor, reference };
    const [mandate] = (await client.get('/v1/mandates', { query })).mandates;
    // Only an anchored limit has arrears. A node that is behind refuses to compute them, but still has the terms.
    const mayHaveArrears = mandate?.usage.some(({ limit }) => limit.is_anchored);
    const asking = mayHaveArrears ? client.find('/v1/mandates/allowance', { query }) : undefined;
    const allowance = await asking?.catch((error: unknown) => {
      if (!isTransient(error)) throw error;
      return undefined;
    });
    return { mandate, allowance };
  };
  const found = useLive(load, [client, argument], status.height);
  return (
    <Screen title={o.mandate} subtitle={<Text>{reference}</Text>}>
      <Answer of={found} missing={o.missing}>
        {({ mandate, allowance }) =>
          mandate === undefined ? (
            <Missing />
          ) : (
            <>
              <Terms mandate={mandate} allowance={allowance} />
              <Usage mandate={mandate} />
              <Collections key={mandate.last_collected} mandate={mandate} />
            </>
          )
        }
      </Answer>
    </Screen>
  );
}
