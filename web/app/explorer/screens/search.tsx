import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { count } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Empty, Loading, Notice, Text } from '../../shared/ui/index.ts';
import { matchCount, type Results, search } from '../data/search.ts';
import { Answer, Panel, Screen } from '../parts/layout.tsx';
import { AccountTable, AssetTable, PaymentTable } from '../parts/lists.tsx';
import { o } from '../object-words.ts';
import { HoldTable, MandateTable, SignedTable } from '../parts/object-tables.tsx';
import { InstitutionLink } from '../parts/values.tsx';
import { seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    title: 'Search results',
    nothing: 'Nothing found',
    institutions: 'Institutions',
    hint:
      'Search for a block height, a transaction id, an account number such as AB11-1001, an asset, part of a name, ' +
      'a payment’s exact end-to-end id or order id, or the reference of a hold, mandate, agreement or contract.',
    publicHint: 'Here you can search for a transaction id, or an asset’s code or name.',
    scoped: 'Only accounts and payments in your scope were searched. An account’s page lists its holds and mandates.',
    checkDigits: 'This looks like an account number, but its check digits do not match. Check it for a typing error.',
    partial: 'There may be more matches than these. Try a more specific search.',
  },
  {
    title: '搜索结果',
    nothing: '没有找到相关结果',
    institutions: '机构',
    hint:
      '可搜索区块高度、交易哈希、账号（如 AB11-1001）、资产、名称关键字，' +
      '完整的端到端标识号、订单号，或预授权、代扣、协议、合约的参考号。',
    publicHint: '此处可搜索交易哈希、资产代码或资产名称。',
    scoped: '仅搜索了授权范围内的账户和支付记录。预授权和代扣协议请在账户页面查看。',
    checkDigits: '这像是一个账号，但校验位不正确，请检查是否输错。',
    partial: '可能还有更多结果，请输入更精确的关键字。',
  },
);

function Matches({ results }: { results: Results }): VNode {
  const session = useSession();
  const { block, accounts, assets, institutions, bookings, holds, mandates, agreements, contracts } = results;
  const isPublic = session.credential === undefined;
  const isEmpty = block === undefined && matchCount(results) === 0;
  const hint = isPublic ? t.publicHint : t.hint;
  return (
    <>
      {isEmpty && (
        <Panel>
          <Empty icon="search" title={t.nothing}>
            {results.hasWrongCheckDigits ? t.checkDigits : hint}
          </Empty>
        </Panel>
      )}
      {block !== undefined && (
        <Panel title={w.blocks}>
          <a href={`#block/${block}`}>{w.blockNumber(count(block))}</a>
        </Panel>
      )}
      {bookings.length > 0 && (
        <Panel title={w.payments}>
          <PaymentTable items={bookings} />
        </Panel>
      )}
      {holds.length > 0 && (
        <Panel title={o.holds}>
          <HoldTable items={holds} />
        </Panel>
      )}
      {mandates.length > 0 && (
        <Panel title={o.mandates}>
          <MandateTable items={mandates} />
        </Panel>
      )}
      {agreements.length > 0 && (
        <Panel title={o.agreements}>
          <SignedTable place="agreement" items={agreements} />
        </Panel>
      )}
      {contracts.length > 0 && (
        <Panel title={o.contracts}>
          <SignedTable place="contract" items={contracts} />
        </Panel>
      )}
      {assets.length > 0 && (
        <Panel title={w.assets}>
          <AssetTable items={assets} />
        </Panel>
      )}
      {institutions.length > 0 && (
        <Panel title={t.institutions}>
          {institutions.map(({ code }) => (
            <div key={code}>
              <InstitutionLink code={code} />
            </div>
          ))}
        </Panel>
      )}
      {accounts.length > 0 && (
        <Panel title={w.accounts}>
          <AccountTable items={accounts} />
        </Panel>
      )}
      {results.isPartial && <Notice>{t.partial}</Notice>}
      {!isPublic && !seesEverything(session) && <Notice>{t.scoped}</Notice>}
    </>
  );
}

export function Search({ argument }: { argument: string }): VNode {
  const session = useSession();
  const found = useLoad(() => search(session, argument), [session.client, argument]);
  const direct = found.data?.direct;
  useEffect(() => {
    if (direct !== undefined) location.replace(`#${direct}`);
  }, [direct]);
  return (
    <Screen title={t.title} subtitle={<Text>{argument}</Text>}>
      <Answer of={found}>{(results) => (direct === undefined ? <Matches results={results} /> : <Loading />)}</Answer>
    </Screen>
  );
}
