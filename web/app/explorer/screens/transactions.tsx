import type { VNode } from 'preact';
import { count } from '../../shared/format.ts';
import { useLoad, useObservable } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Observable } from '../../shared/observable.ts';
import { Button, Checkbox, Notice } from '../../shared/ui/index.ts';
import { transactionPage } from '../data/chain.ts';
import { Answer, Pager, Panel, Screen } from '../parts/layout.tsx';
import { PaymentTable, TransactionTable } from '../parts/lists.tsx';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    refresh: 'Refresh',
    scoped: 'Only those that concern the accounts in your scope.',
    none: 'No transactions to show in these blocks.',
    routine: 'Also show “Validator ready”',
  },
  {
    refresh: '刷新',
    scoped: '仅显示与授权范围内账户相关的记录。',
    none: '这些区块中没有可显示的交易。',
    routine: '同时显示“节点就绪”',
  },
);

const PAGE = 25;

/** The choice outlasts the screen, which is made anew for each page of the list. */
const showsRoutine = new Observable(false);

function Refresh({ onClick }: { onClick: () => void }): VNode {
  return (
    <Button kind="secondary" icon="refresh" small onClick={onClick}>
      {t.refresh}
    </Button>
  );
}

export function Transactions({ argument }: { argument: string }): VNode {
  const session = useSession();
  const cursor = argument === '' ? undefined : argument;
  const withRoutine = useObservable(showsRoutine);
  const page = useLoad(
    () => transactionPage(session.client, { limit: PAGE, cursor, withRoutine }),
    [session.client, cursor, withRoutine],
  );
  return (
    <Screen
      title={w.transactions}
      subtitle={seesEverything(session) ? undefined : t.scoped}
      actions={cursor === undefined && <Refresh onClick={page.reload} />}
    >
      <Checkbox label={t.routine} checked={withRoutine} onValue={(isOn) => showsRoutine.set(isOn)} />
      <Answer of={page}>
        {({ transactions, next }) => (
          <Panel>
            <TransactionTable items={transactions} empty={t.none} />
            <Pager first={cursor !== undefined && 'transactions'} next={next !== undefined && `transactions/${next}`} />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}

export function Payments({ argument }: { argument: string }): VNode {
  const session = useSession();
  const after = argument === '' ? undefined : argument;
  const page = useLoad(
    () => session.client.get('/v1/bookings', { query: { newest_first: true, after, limit: PAGE } }),
    [session.client, after],
  );
  return (
    <Screen
      title={w.payments}
      subtitle={seesEverything(session) ? undefined : t.scoped}
      actions={after === undefined && <Refresh onClick={page.reload} />}
    >
      <Answer of={page}>
        {({ bookings, next, missing_through: pruned }) => (
          <Panel>
            <PaymentTable items={bookings} />
            {next === undefined && pruned !== undefined && <Notice>{w.pruned(count(pruned))}</Notice>}
            <Pager first={after !== undefined && 'payments'} next={next !== undefined && `payments/${next}`} />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}
