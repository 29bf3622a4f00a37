// A contract with its caps, parameters and deposits: `#contract/ID`.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { isLimit } from '../../shared/sentences/parts.ts';
import { Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { Accounts, Deadline, Missing, Parties, StatusBadge } from '../parts/objects.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, Amount, Hash } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    code: 'Code hash',
    isPublic: 'Open to other accounts',
    timer: 'Next run',
    retry: 'Does not run by itself before',
    failures: 'Failed runs in a row',
    records: 'Accounts with a record',
    fuel: 'Fuel per run',
    inputs: 'Reads',
    attestation: 'attestation',
    caps: 'The most that the code can pay',
    noCaps: 'The code cannot pay from any party’s account.',
    anybody: 'Any account',
    perDay: 'Per day',
    spent: 'Paid so far',
    isReserved: 'Reserved',
    parameters: 'Parameters',
    value: 'Value',
    deposits: 'Deposits',
  },
  {
    code: '代码哈希',
    isPublic: '对非签约方开放',
    timer: '下次运行',
    retry: '暂停自动运行至',
    failures: '连续运行失败次数',
    records: '已存记录的账户数',
    fuel: '单次运行燃料上限',
    inputs: '读取的数据',
    attestation: '机构证明',
    caps: '合约付款上限',
    noCaps: '合约不能从任何签约方的账户付款。',
    anybody: '任意账户',
    perDay: '每日上限',
    spent: '已支付',
    isReserved: '预留资金',
    parameters: '合约参数',
    value: '取值',
    deposits: '存入的资金',
  },
);

function inputOf({ account, asset, institution, topic }: Api['ContractInput']): VNode {
  return account === undefined ? (
    <>
      {institution} {t.attestation} <Text>{topic}</Text>
    </>
  ) : (
    <>
      <AccountLink account={account} /> {asset} {w.balance}
    </>
  );
}

function Summary({ contract }: { contract: Api['Contract'] }): VNode {
  const { terms, timer, retry, failures } = contract;
  const inputs = terms.inputs.map((input, index) => <div key={index}>{inputOf(input)}</div>);
  return (
    <Panel>
      <Details
        items={[
          [w.status, <StatusBadge status={contract.status} />],
          [o.parties, <Parties of={contract} />],
          [w.reference, terms.reference !== '' && <Text>{terms.reference}</Text>],
          [o.signBy, contract.status === 'draft' && <Deadline time={terms.sign_by} />],
          [o.expires, <Deadline time={terms.until} />],
          [t.isPublic, terms.is_public ? w.yes : w.no],
          [t.inputs, inputs.length > 0 && inputs],
          [t.timer, timer !== undefined && isLimit(timer) && dateTime(timer)],
          [t.retry, retry !== undefined && isLimit(retry) && dateTime(retry)],
          [t.failures, failures > 0 && count(failures)],
          [t.records, `${count(contract.records)} / ${count(terms.records_max)}`],
          [t.fuel, count(terms.fuel)],
          [o.id, <Hash value={contract.id} />],
          [t.code, <Hash value={terms.code} />],
        ]}
      />
    </Panel>
  );
}

function Caps({ contract }: { contract: Api['Contract'] }): VNode {
  const caps = contract.terms.caps.map((cap, index) => ({ ...cap, spent: contract.spent[index] ?? '0' }));
  return (
    <Panel title={t.caps}>
      <Table
        label={t.caps}
        items={caps}
        empty={t.noCaps}
        columns={[
          { head: o.payer, cell: ({ party }) => <AccountLink account={party} /> },
          { head: o.payee, cell: ({ payees }) => (payees.length === 0 ? t.anybody : <Accounts items={payees} />) },
          { head: t.isReserved, cell: (cap) => (cap.is_reserved ? w.yes : w.no) },
          { head: t.perDay, isNumber: true, cell: (cap) => <Amount units={cap.per_day} asset={cap.asset} /> },
          { head: o.total, isNumber: true, cell: (cap) => <Amount units={cap.total} asset={cap.asset} /> },
          { head: t.spent, isNumber: true, cell: (cap) => <Amount units={cap.spent} asset={cap.asset} /> },
        ]}
      />
    </Panel>
  );
}

function parameterValue({ account, amount, asset, time, value }: Api['ContractParameter']): ComponentChildren {
  if (account !== undefined) return <AccountLink account={account} />;
  if (amount !== undefined && asset !== undefined) return <Amount units={amount} asset={asset} />;
  return time === undefined ? count(value ?? 0) : dateTime(time);
}

function Values({ contract: { terms, deposits } }: { contract: Api['Contract'] }): VNode {
  return (
    <>
      {terms.parameters.length > 0 && (
        <Panel title={t.parameters}>
          <Table
            label={t.parameters}
            items={terms.parameters}
            columns={[
              { head: w.name, cell: ({ name }) => <Text>{name}</Text> },
              { head: t.value, cell: parameterValue },
            ]}
          />
        </Panel>
      )}
      {deposits.length > 0 && (
        <Panel title={t.deposits}>
          <Table
            label={t.deposits}
            items={deposits}
            columns={[
              { head: w.account, cell: ({ account }) => <AccountLink account={account} /> },
              { head: w.amount, isNumber: true, cell: ({ amount, asset }) => <Amount units={amount} asset={asset} /> },
            ]}
          />
        </Panel>
      )}
    </>
  );
}

export function Contract({ argument }: { argument: string }): VNode {
  const { client, status } = useSession();
  const id = argument.toLowerCase();
  const found = useLive(() => client.get('/v1/contracts', { query: { id } }), [client, id], status.height);
  const title = found.data?.contracts[0]?.terms.title;
  return (
    <Screen title={o.contract} subtitle={title === undefined ? undefined : <Text>{title}</Text>}>
      <Answer of={found} missing={o.missing}>
        {({ contracts: [contract] }) =>
          contract === undefined ? (
            <Missing />
          ) : (
            <>
              <Summary contract={contract} />
              <Caps contract={contract} />
              <Values contract={contract} />
            </>
          )
        }
      </Answer>
    </Screen>
  );
}
