import type { Api } from '@syndic/sdk';
import type { VNode } from 'preact';
import { count, date, dateTime, money, unitName } from '../../shared/format.ts';
import { useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { unitOf } from '../../shared/ledger.ts';
import { Badge, Text } from '../../shared/ui/index.ts';
import { voucherConditions, type VoucherInfo, voucherValue } from '../../shared/voucher.ts';
import { collect } from '../data/cache.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { assetKind, AssetTable } from '../parts/lists.tsx';
import { Table } from '../parts/table.tsx';
import { AccountLink, AssetLink, InstitutionLink, Share } from '../parts/values.tsx';
import { type Session, seesEverything, useSession } from '../session.ts';
import { w } from '../words.ts';
import { DistributionPanel } from './distribution.tsx';

const t = defineMessages(
  {
    title: (asset: string) => `Asset ${asset}`,
    missing: 'There is no asset with this code.',
    decimals: 'Decimal places',
    supplyMax: 'Maximum supply',
    canFreeze: 'Issuer can freeze',
    paused: 'Transfers paused',
    canPause: 'Issuer can pause',
    canClawBack: 'Issuer can claw back',
    allowList: 'Approved holders only',
    kyc: 'Customer check level',
    holders: 'Holders',
    share: 'Share of supply',
    noHolders: 'No holders to show.',
    holderCount: (number: string) => `${number} in total`,
    scopedCount: (number: string) => `${number} in your scope`,
    largest: (number: number) => `The ${number} largest are shown.`,
    terms: 'Voucher terms',
    value: 'Value',
    conditions: 'Conditions',
    validFrom: 'Valid from',
    validUntil: 'Valid until',
    shops: 'Shops named in its terms',
    fund: 'Paid from',
    budget: 'Budget',
    redeemed: 'Redemptions',
    paid: 'Value redeemed',
    noVouchers: 'No vouchers have been issued yet.',
  },
  {
    title: (asset) => `资产 ${asset}`,
    missing: '该资产代码不存在。',
    decimals: '小数位数',
    supplyMax: '发行上限',
    canFreeze: '发行机构可冻结',
    paused: '已暂停转账',
    canPause: '发行机构可暂停',
    canClawBack: '发行机构可强制收回',
    allowList: '仅限白名单持有',
    kyc: '身份核验等级',
    holders: '持有人',
    share: '占发行量',
    noHolders: '暂无持有人。',
    holderCount: (number) => `共 ${number} 个`,
    scopedCount: (number) => `授权范围内共 ${number} 个`,
    largest: (number) => `仅显示持有量最大的 ${number} 个。`,
    terms: '用券规则',
    value: '优惠内容',
    conditions: '使用条件',
    validFrom: '生效时间',
    validUntil: '有效期至',
    shops: '条款所列门店',
    fund: '出资账户',
    budget: '活动预算',
    redeemed: '核销次数',
    paid: '核销金额',
    noVouchers: '尚未发行卡券。',
  },
);

const HOLDERS = 100;

type Voucher = Api['Voucher'] & VoucherInfo;

async function withCurrency({ client }: Session, voucher: Api['Voucher']): Promise<Voucher> {
  return { ...voucher, shops: voucher.shops ?? [], currency: await unitOf(voucher.terms.currency, client) };
}

/** The node sends zeros in place of a campaign's totals to a visitor who may not see them. */
const showsTotals = (voucher: Voucher): boolean => voucher.are_totals_hidden !== true;

export function Assets(): VNode {
  const { client } = useSession();
  const assets = useLoad(() => collect(client.list('/v1/assets', 'assets')), [client]);
  return (
    <Screen title={w.assets}>
      <Answer of={assets}>
        {(items) => (
          <Panel>
            <AssetTable items={items} />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}

export function Vouchers(): VNode {
  const session = useSession();
  const vouchers = useLoad(async () => {
    const all = await collect(session.client.list('/v1/vouchers', 'vouchers'));
    return Promise.all(all.map((voucher) => withCurrency(session, voucher)));
  }, [session.client]);
  const hasTotals = vouchers.data?.some(showsTotals) === true;
  return (
    <Screen title={w.vouchers}>
      <Answer of={vouchers}>
        {(items) => (
          <Panel>
            <Table
              label={w.vouchers}
              items={items}
              empty={t.noVouchers}
              columns={[
                { head: w.asset, cell: ({ asset }) => <AssetLink asset={asset} isBare /> },
                { head: w.name, cell: ({ name }) => <Text>{name}</Text> },
                { head: t.value, cell: (voucher) => voucherValue(voucher) },
                { head: t.validUntil, cell: ({ terms }) => date(terms.until) },
                {
                  head: w.supply,
                  isNumber: true,
                  cell: (voucher) => money(voucher.supply, { ...voucher, kind: 'voucher' }),
                },
                hasTotals && {
                  head: t.redeemed,
                  isNumber: true,
                  cell: (voucher) => showsTotals(voucher) && count(voucher.redeemed),
                },
                hasTotals && {
                  head: t.paid,
                  isNumber: true,
                  cell: (voucher) => showsTotals(voucher) && money(voucher.paid, voucher.currency),
                },
              ]}
            />
          </Panel>
        )}
      </Answer>
    </Screen>
  );
}

function VoucherTerms({ voucher }: { voucher: Voucher }): VNode {
  const { terms, currency, shops } = voucher;
  const conditions = voucherConditions(voucher);
  return (
    <Panel title={t.terms}>
      <Details
        items={[
          [t.value, <strong>{voucherValue(voucher)}</strong>],
          conditions.length > 0 && [t.conditions, conditions.map((line) => <div key={line}>{line}</div>)],
          [t.validFrom, terms.from !== '0' && dateTime(terms.from)],
          [t.validUntil, dateTime(terms.until)],
          [
            t.shops,
            shops.map(({ account, label }) => (
              <div key={account}>
                <AccountLink account={account} isBare /> <Text>{label}</Text>
              </div>
            )),
          ],
          [t.fund, <AccountLink account={terms.fund} />],
          [t.budget, terms.budget !== undefined && money(terms.budget, currency)],
          showsTotals(voucher) && [t.redeemed, count(voucher.redeemed)],
          showsTotals(voucher) && [t.paid, money(voucher.paid, currency)],
        ]}
      />
    </Panel>
  );
}

function Holders({ asset }: { asset: Api['Asset'] }): VNode {
  const session = useSession();
  const found = useLoad(
    () => session.client.get('/v1/assets/{asset}/holders', { path: { asset: asset.asset }, query: { limit: HOLDERS } }),
    [session.client, asset.asset],
  );
  const total = seesEverything(session) ? t.holderCount : t.scopedCount;
  return (
    <Answer of={found}>
      {({ holders, count: number }) => (
        <Panel title={t.holders} action={<span class="muted">{total(count(number))}</span>}>
          <Table
            label={t.holders}
            items={holders}
            empty={t.noHolders}
            columns={[
              { head: w.account, cell: ({ account }) => <AccountLink account={account} isBare /> },
              { head: w.name, cell: ({ label }) => label !== undefined && <Text>{label}</Text> },
              {
                head: w.balance,
                isNumber: true,
                cell: ({ balance }) => <span class="money">{money(balance, asset)}</span>,
              },
              { head: t.share, isNumber: true, cell: ({ balance }) => <Share part={balance} whole={asset.supply} /> },
            ]}
          />
          {Number(number) > holders.length && <p class="muted small">{t.largest(holders.length)}</p>}
        </Panel>
      )}
    </Answer>
  );
}

export function Asset({ argument }: { argument: string }): VNode {
  const session = useSession();
  const code = argument.toUpperCase();
  const found = useLoad(async () => {
    const path = { asset: code };
    const asset = await session.client.get('/v1/assets/{asset}', { path });
    const voucher = asset.kind === 'voucher' ? await session.client.find('/v1/vouchers/{asset}', { path }) : undefined;
    return { asset, voucher: voucher && (await withCurrency(session, voucher)) };
  }, [session.client, code]);
  return (
    <Screen title={t.title(code)} subtitle={found.data && <Text>{unitName(found.data.asset)}</Text>}>
      <Answer of={found} missing={t.missing}>
        {({ asset, voucher }) => (
          <>
            <Panel>
              <Details
                items={[
                  [w.kind, assetKind(asset)],
                  [w.status, asset.policy?.is_paused === true && <Badge tone="warning">{t.paused}</Badge>],
                  [w.issuer, <InstitutionLink code={asset.issuer} />],
                  [w.supply, <span class="money">{money(asset.supply, asset)}</span>],
                  [t.supplyMax, asset.supply_max !== undefined && money(asset.supply_max, asset)],
                  [t.decimals, count(asset.decimals)],
                  [t.canFreeze, asset.can_freeze ? w.yes : w.no],
                  [t.canPause, asset.policy?.terms.can_pause === true && w.yes],
                  [t.canClawBack, asset.policy?.terms.can_claw_back === true && w.yes],
                  [t.allowList, asset.policy?.terms.has_allow_list === true && w.yes],
                  [
                    t.kyc,
                    asset.policy !== undefined && asset.policy.terms.kyc_level > 0 && asset.policy.terms.kyc_level,
                  ],
                ]}
              />
            </Panel>
            {voucher !== undefined && <VoucherTerms voucher={voucher} />}
            {session.credential !== undefined && asset.policy?.terms.is_security === true && (
              <DistributionPanel asset={asset.asset} />
            )}
            {session.credential !== undefined && <Holders asset={asset} />}
          </>
        )}
      </Answer>
    </Screen>
  );
}
