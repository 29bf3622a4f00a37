// The lists of the ledger's objects: `#objects/holds`, or `#objects/holds/ACCOUNT` for one account.
import type { Api, Client } from '@syndic/sdk';
import type { VNode } from 'preact';
import { defineMessages } from '../../shared/i18n.ts';
import { Empty } from '../../shared/ui/index.ts';
import { filesOf, type StoredFile } from '../data/objects.ts';
import { o } from '../object-words.ts';
import { BadAddress, Panel, Screen } from '../parts/layout.tsx';
import {
  ApprovalTable,
  BundleTable,
  FileTable,
  HoldTable,
  MandateTable,
  PayoutTable,
  SignedTable,
  StandingOrderTable,
} from '../parts/object-tables.tsx';
import { ObjectTabs, PagedList, type Tab, TABS } from '../parts/objects.tsx';
import { AccountLink } from '../parts/values.tsx';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    asPayer: 'As payer',
    asPayee: 'As payee',
    openBundles: 'Open bundles',
    choose: 'Choose an account',
    chooseHint:
      'This list is shown for one account at a time. Open an account, and follow the link under its balances.',
  },
  {
    asPayer: '作为付款方',
    asPayee: '作为收款方',
    openBundles: '待处理的支付包',
    choose: '请先选择账户',
    chooseHint: '该列表按账户显示。请打开某个账户，再点击余额下方的链接。',
  },
);

interface ListProps {
  client: Client;
  account: string | undefined;
}

interface SideProps {
  client: Client;
  title: string;
  payer?: string;
  payee?: string;
}

interface AccountProps {
  client: Client;
  payer: string;
}

function Holds({ client, title, payer, payee }: SideProps): VNode {
  return (
    <PagedList<Api['Hold']>
      title={title}
      load={async (after) => {
        const page = await client.get('/v1/holds', { query: { payer, payee, closed: true, after, limit: 50 } });
        return [page.holds, page.next];
      }}
    >
      {(items) => <HoldTable items={items} />}
    </PagedList>
  );
}

function Mandates({ client, title, payer, payee }: SideProps): VNode {
  return (
    <PagedList<Api['Mandate']>
      title={title}
      load={async (after) => {
        const page = await client.get('/v1/mandates', { query: { payer, creditor: payee, after } });
        return [page.mandates, page.next];
      }}
    >
      {(items) => <MandateTable items={items} />}
    </PagedList>
  );
}

function Agreements({ client, account }: ListProps): VNode {
  return (
    <PagedList<Api['Agreement']>
      title={o.agreements}
      load={async (after) => {
        const page = await client.get('/v1/agreements', { query: { account, after } });
        return [page.agreements, page.next];
      }}
    >
      {(items) => <SignedTable place="agreement" items={items} />}
    </PagedList>
  );
}

function Contracts({ client, account }: ListProps): VNode {
  return (
    <PagedList<Api['Contract']>
      title={o.contracts}
      load={async (after) => {
        const page = await client.get('/v1/contracts', { query: { account, after } });
        return [page.contracts, page.next];
      }}
    >
      {(items) => <SignedTable place="contract" items={items} />}
    </PagedList>
  );
}

function Approvals({ client, account }: ListProps): VNode {
  return (
    <PagedList<Api['ApprovalRequest']>
      title={o.approvals}
      load={async (after) => {
        const page = await client.get('/v1/approvals', { query: { owner: account, after } });
        return [page.requests, page.next];
      }}
    >
      {(items) => <ApprovalTable items={items} />}
    </PagedList>
  );
}

function Bundles({ client }: { client: Client }): VNode {
  return (
    <PagedList<Api['OpenBundle']>
      title={t.openBundles}
      load={async (after) => {
        const page = await client.get('/v1/interbank/bundles', { query: { after } });
        return [page.bundles, page.next];
      }}
    >
      {(items) => <BundleTable items={items} />}
    </PagedList>
  );
}

function Payouts({ client, payer }: AccountProps): VNode {
  return (
    <>
      <PagedList<Api['Payout']>
        title={o.payouts}
        load={async (after) => {
          const page = await client.get('/v1/payouts', { query: { payer, after } });
          return [page.payouts, page.next];
        }}
      >
        {(items) => <PayoutTable payer={payer} items={items} />}
      </PagedList>
      <PagedList<StoredFile>
        title={o.files}
        load={async (after) => {
          const page = await client.get('/v1/stored-files', { query: { payer, after } });
          return [filesOf(page), page.next];
        }}
      >
        {(items) => <FileTable items={items} />}
      </PagedList>
    </>
  );
}

function StandingOrders({ client, payer }: AccountProps): VNode {
  return (
    <PagedList<Api['StandingOrder']>
      title={o['standing-orders']}
      load={async (after) => {
        const page = await client.get('/v1/standing-orders', { query: { payer, after } });
        return [page.standing_orders, page.next];
      }}
    >
      {(items) => <StandingOrderTable items={items} />}
    </PagedList>
  );
}

function List({ tab, account }: { tab: Tab; account: string | undefined }): VNode {
  const session = useSession();
  const { client } = session;
  if (tab === 'agreements') return <Agreements client={client} account={account} />;
  if (tab === 'contracts') return <Contracts client={client} account={account} />;
  if (tab === 'approvals') return <Approvals client={client} account={account} />;
  if (tab === 'bundles') return <Bundles client={client} />;
  const Side = tab === 'holds' ? Holds : Mandates;
  if (account === undefined) {
    if ((tab === 'holds' || tab === 'mandates') && seesEverything(session)) {
      return <Side client={client} title={o[tab]} />;
    }
    return (
      <Panel>
        <Empty icon="users" title={t.choose}>
          {t.chooseHint} <a href="#accounts">{w.accounts}</a>
        </Empty>
      </Panel>
    );
  }
  if (tab === 'payouts') return <Payouts client={client} payer={account} />;
  if (tab === 'standing-orders') return <StandingOrders client={client} payer={account} />;
  return (
    <>
      <Side client={client} title={t.asPayer} payer={account} />
      <Side client={client} title={t.asPayee} payee={account} />
    </>
  );
}

export function Objects({ argument }: { argument: string }): VNode {
  const [name = '', subject = ''] = argument.split('/');
  const tab = name === 'bundles' ? name : TABS.find((each) => each === (name || 'holds'));
  const account = subject === '' ? undefined : subject.toUpperCase();
  return (
    <Screen
      title={tab === undefined ? w.objects : o[tab]}
      subtitle={account === undefined ? undefined : <AccountLink account={account} />}
    >
      <ObjectTabs account={account} current={tab} />
      {tab === undefined ? <BadAddress /> : <List tab={tab} account={account} />}
    </Screen>
  );
}
