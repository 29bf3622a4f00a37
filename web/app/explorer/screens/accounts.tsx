import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Badge, Notice, Text } from '../../shared/ui/index.ts';
import { collect } from '../data/cache.ts';
import { executedTransaction } from '../data/chain.ts';
import { useLive } from '../data/live.ts';
import { Answer, Details, Pager, Panel, Screen } from '../parts/layout.tsx';
import { AccountTable, kindsText, mainInstructions, referencesOf } from '../parts/lists.tsx';
import { ObjectTabs } from '../parts/objects.tsx';
import { Reserved } from '../parts/reserved.tsx';
import { SaveButton } from '../parts/save-button.tsx';
import { EventLine, InstructionLine } from '../parts/sentences.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Amount, AssetLink, InstitutionLink, StateBadge, TransactionLink } from '../parts/values.tsx';
import { subjectAndCursor } from '../route.ts';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    scoped: 'Only the accounts in your scope.',
    title: (account: string) => `Account ${account}`,
    statement: 'Statement',
    opened: 'Opened',
    keys: 'Keys',
    freezeReason: 'Reason for the freeze',
    threshold: 'Weight needed to sign',
    weight: (weight: number) => `weight ${weight}`,
    balances: 'Balances',
    noBalances: 'This account holds nothing.',
    proof: 'Download proof',
    history: 'History',
    noHistory: 'No transactions yet.',
    description: 'Description',
    more: (number: number) => `and ${number} more`,
    missing: 'There is no account with this number.',
    recovery: (time: string) =>
      `A key recovery is pending. From ${time}, other keys can take over this account, unless its holder objects.`,
  },
  {
    scoped: '仅显示授权范围内的账户。',
    title: (account) => `账户 ${account}`,
    statement: '对账单',
    opened: '开户时间',
    keys: '公钥',
    freezeReason: '冻结原因',
    threshold: '签名门限',
    weight: (weight) => `权重 ${weight}`,
    balances: '资产余额',
    noBalances: '该账户暂无资产。',
    proof: '下载凭证',
    history: '交易记录',
    noHistory: '暂无交易。',
    description: '摘要',
    more: (number) => `另有 ${number} 笔`,
    missing: '该账号不存在。',
    recovery: (time) => `账户正在找回中。除非持有人提出异议，${time} 起将可由其他密钥接管。`,
  },
);

const ACCOUNTS_PAGE = 50;
const HISTORY_PAGE = 25;
/** The most payments that one history entry lists. */
const LINES_MAX = 3;

interface AccountListProps {
  institution?: string;
  after: string | undefined;
  /** The route of the first page, and the separator before a cursor. */
  route: [string, '/' | '@'];
}

export function AccountList({ institution, after, route }: AccountListProps): VNode {
  const { client } = useSession();
  const page = useLoad(
    () => client.get('/v1/accounts', { query: { institution, after, limit: ACCOUNTS_PAGE } }),
    [client, institution, after],
  );
  return (
    <Answer of={page}>
      {({ accounts, next }) => (
        <Panel title={institution === undefined ? undefined : w.accounts}>
          <AccountTable items={accounts} />
          <Pager
            isAscending
            first={after !== undefined && route[0]}
            next={next !== undefined && route.join('') + next}
          />
        </Panel>
      )}
    </Answer>
  );
}

export function Accounts({ argument }: { argument: string }): VNode {
  return (
    <Screen title={w.accounts} subtitle={seesEverything(useSession()) ? undefined : t.scoped}>
      <AccountList after={argument === '' ? undefined : argument} route={['accounts', '/']} />
    </Screen>
  );
}

function Balances({ account, balances }: { account: string; balances: Api['Balance'][] }): VNode {
  const { client } = useSession();
  return (
    <Panel title={t.balances}>
      <Table
        label={t.balances}
        items={balances}
        empty={t.noBalances}
        keyOf={({ asset }) => asset}
        columns={[
          {
            head: w.asset,
            cell: ({ asset, frozen }) => (
              <>
                <AssetLink asset={asset} /> {frozen !== undefined && <Badge tone="warning">{w.frozen}</Badge>}
              </>
            ),
          },
          {
            head: w.available,
            isNumber: true,
            cell: (each) => <Amount units={each.available} asset={each.asset} />,
          },
          { head: w.reserved, isNumber: true, cell: (each) => <Amount units={each.held} asset={each.asset} /> },
          {
            head: w.proof,
            isNumber: true,
            cell: ({ asset }) => (
              <SaveButton
                label={t.proof}
                file={`${account}-${asset}.proof`}
                load={() => client.get('/v1/proofs/balance', { query: { account, asset } })}
              />
            ),
          },
        ]}
      />
    </Panel>
  );
}

function firstLines<Item>(items: Item[], line: (item: Item) => ComponentChildren): ComponentChildren {
  if (items.length === 0) return undefined;
  return (
    <>
      {items.slice(0, LINES_MAX).map((item, index) => (
        <div key={index}>{line(item)}</div>
      ))}
      {items.length > LINES_MAX && <div class="muted small">{t.more(items.length - LINES_MAX)}</div>}
    </>
  );
}

/** What an entry without a payment did. A transaction can have instructions for many accounts. */
function sentencesOf(entry: Api['HistoryEntry'], outcome: Api['TransactionStatus'], account: string): VNode[] {
  const all = mainInstructions(outcome.content);
  const own = all.filter((instruction) => JSON.stringify(instruction).includes(`"${account}"`));
  const events = entry.events_v5 ?? entry.all_events ?? entry.events ?? [];
  if (own.length === 0 && events.length > 0) {
    return events.map(({ detail }) => <EventLine event={detail} transaction={entry.transaction} />);
  }
  return (own.length > 0 ? own : all).map((instruction) => <InstructionLine instruction={instruction} />);
}

function Description({ entry, account }: { entry: Api['HistoryEntry']; account: string }): VNode {
  const { client } = useSession();
  const outcome = useLoad(() => executedTransaction(client, entry.transaction), [client, entry.transaction]).data;
  const { payments = [], state } = entry;
  return (
    <>
      {outcome !== undefined && kindsText(outcome)} {state !== 'applied' && <StateBadge state={state} />}
      {firstLines(payments, (payment) => (
        <>
          {payment.counterparty !== undefined && (
            <div class="small">
              <span class="muted">{payment.direction === 'debit' ? w.to : w.from}</span>{' '}
              <AccountLink account={payment.counterparty} />
            </div>
          )}
          {referencesOf(payment)}
        </>
      ))}
      {payments.length === 0 && outcome !== undefined && (
        <div class="small">{firstLines(sentencesOf(entry, outcome, account), (line) => line)}</div>
      )}
    </>
  );
}

/** The balance of each asset after an entry. */
function closingPostings({ postings }: Api['HistoryEntry']): Api['Posting'][] {
  return [...new Map(postings.map((posting) => [posting.asset, posting])).values()];
}

function History({ page, before }: { page: Api['HistoryPage']; before: string | undefined }): VNode {
  const { account, entries, next, missing_through: pruned } = page;
  return (
    <Panel title={t.history}>
      <Table
        label={t.history}
        items={entries}
        empty={t.noHistory}
        columns={[
          {
            head: w.transaction,
            cell: ({ transaction, time }) => (
              <>
                <TransactionLink id={transaction} />
                <div class="small muted unbroken">{dateTime(time)}</div>
              </>
            ),
          },
          {
            head: t.description,
            cell: (entry) => <Description key={entry.transaction} entry={entry} account={account} />,
          },
          {
            head: w.amount,
            isNumber: true,
            cell: ({ postings }) =>
              firstLines(postings, ({ amount, asset, direction }) => (
                <Amount units={amount} asset={asset} direction={direction} />
              )),
          },
          {
            head: w.balance,
            isNumber: true,
            cell: (entry) =>
              firstLines(closingPostings(entry), ({ after, asset }) => <Amount units={after} asset={asset} />),
          },
        ]}
      />
      {pruned !== undefined && <Notice>{w.pruned(count(pruned))}</Notice>}
      <Pager
        first={before !== undefined && `account/${account}`}
        next={next !== undefined && `account/${account}@${next}`}
      />
    </Panel>
  );
}

export function Account({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const [account, before] = subjectAndCursor(argument);
  const found = useLive(
    () => {
      const path = { account };
      return Promise.all([
        client.get('/v1/accounts/{account}', { path }),
        collect(client.list('/v1/accounts/{account}/balances', 'balances', { path })),
        client.get('/v1/accounts/{account}/history', { path, query: { before, limit: HISTORY_PAGE } }),
        client.find('/v1/accounts/{account}/key-recovery', { path }),
      ]);
    },
    [client, account, before],
    status.height,
  );
  const label = found.data?.[0].label;
  return (
    <Screen
      title={t.title(account)}
      subtitle={label === undefined || label === '' ? undefined : <Text>{label}</Text>}
      actions={
        found.data !== undefined && (
          <a class="link-button" href={`#statement/${account}`}>
            {t.statement}
          </a>
        )
      }
    >
      <Answer of={found} missing={t.missing}>
        {([details, balances, history, recovery]) => (
          <>
            {recovery !== undefined && <Notice tone="warning">{t.recovery(dateTime(recovery.effective))}</Notice>}
            <Panel>
              <Details
                items={[
                  [w.institution, <InstitutionLink code={details.institution} />],
                  [w.status, <StateBadge state={details.status} />],
                  [t.freezeReason, details.freeze_reason !== undefined && <Text>{details.freeze_reason}</Text>],
                  [t.opened, dateTime(details.opened)],
                  [
                    t.keys,
                    details.keys.map(({ key, weight }) => (
                      <div key={key}>
                        <span class="mono">{key}</span> {details.keys.length > 1 && <Badge>{t.weight(weight)}</Badge>}
                      </div>
                    )),
                  ],
                  details.keys.length > 1 && [t.threshold, count(details.threshold)],
                ]}
              />
            </Panel>
            <Balances account={account} balances={balances} />
            <Reserved account={account} balances={balances} />
            <ObjectTabs account={account} />
            <History page={history} before={before} />
          </>
        )}
      </Answer>
    </Screen>
  );
}
