// A hold: `#hold/PAYER/PAYEE/REFERENCE`.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { scalar, valueAt } from '../../shared/sentences/parts.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { partiesAndReference } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Deadline, StatusBadge } from '../parts/objects.tsx';
import { AccountLink, Amount, Moment, TransactionLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    total: 'Amount held',
    captured: 'Captured',
    remaining: 'Still reserved',
    deferred: 'Captured when the asset’s pause ends',
    captures: 'Captures',
    last: 'Last capture',
    multiple: 'Several captures allowed',
    increase: 'Payer can raise it',
    release: 'Payer can release it',
    reservedIn: 'Reserved in',
  },
  {
    total: '预授权金额',
    captured: '已扣款',
    remaining: '仍预留',
    deferred: '资产恢复转账后扣款',
    captures: '扣款次数',
    last: '最近一次扣款',
    multiple: '可分次扣款',
    increase: '付款方可追加',
    release: '付款方可撤销',
    reservedIn: '发起交易',
  },
);

function HoldDetails({ hold }: { hold: Api['Hold'] }): VNode {
  const { asset, last_capture_transaction: last } = hold;
  const amount = (units: string | undefined): ComponentChildren =>
    asset !== undefined && units !== undefined && units !== '' && <Amount units={units} asset={asset} />;
  const option = (isSet: boolean): string | false => asset !== undefined && (isSet ? w.yes : w.no);
  return (
    <Panel>
      <Details
        items={[
          [w.status, <StatusBadge status={hold.status} />],
          [o.payer, <AccountLink account={hold.payer} />],
          [o.payee, <AccountLink account={hold.payee} />],
          [t.total, amount(hold.total)],
          [t.captured, amount(hold.captured)],
          [t.remaining, amount(hold.remaining)],
          [t.deferred, amount(scalar(valueAt(hold, 'deferred_capture')))],
          [o.note, Boolean(hold.remittance) && <Text>{hold.remittance}</Text>],
          [o.created, <Moment time={hold.created} />],
          [o.expires, hold.expires !== undefined && <Deadline time={hold.expires} />],
          [t.reservedIn, hold.transaction !== undefined && <TransactionLink id={hold.transaction} />],
          [t.captures, hold.captures > 0 && count(hold.captures)],
          last !== undefined && [
            t.last,
            <>
              {amount(hold.last_capture_amount)} <TransactionLink id={last} />
            </>,
          ],
          [t.multiple, option(hold.multiple_captures)],
          [t.increase, option(hold.allow_increase)],
          [t.release, option(hold.payer_may_release)],
        ]}
      />
    </Panel>
  );
}

export function Hold({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const [[payer = '', payee = ''], reference] = partiesAndReference(argument, 2);
  const found = useLive(
    () => client.get('/v1/holds/lookup', { query: { payer, payee, reference } }),
    [client, argument],
    status.height,
  );
  return (
    <Screen title={o.hold} subtitle={<Text>{reference}</Text>}>
      <Answer of={found} missing={o.missing}>
        {(hold) => <HoldDetails hold={hold} />}
      </Answer>
    </Screen>
  );
}
