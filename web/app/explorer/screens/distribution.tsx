// The announced coupons, dividend or redemption of a security: `#distribution/ASSET`, and a part of the asset's screen.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count, dateTime } from '../../shared/format.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { isDenied } from '../../shared/sentences/assets.ts';
import { durationText, isLimit } from '../../shared/sentences/parts.ts';
import { translate, WORDS } from '../../shared/sentences/vocabulary.ts';
import { Notice, Text } from '../../shared/ui/index.ts';
import { useLive } from '../data/live.ts';
import { o } from '../object-words.ts';
import { Answer, Details, Panel, Screen } from '../parts/layout.tsx';
import { AccountLink, Amount, AssetLink } from '../parts/values.tsx';
import { useSession } from '../session.ts';
import { w } from '../words.ts';

const t = defineMessages(
  {
    title: 'Announced distribution',
    none: 'No distribution is announced.',
    perUnit: 'Paid per unit on each date',
    total: 'Total paid on each date',
    principal: 'Principal per unit on the last date',
    progress: 'Next date',
    number: (next: string, all: string) => `${next} of ${all}`,
    due: 'Due',
    first: 'First record date',
    unfunded: 'The payer lacks the funds for a date that has passed.',
    funding: 'Funding of the next date',
    needed: 'Needed with the present supply',
    limit: 'The most that the payer pays',
    delay: 'Paid after the record date',
    details: 'Details',
  },
  {
    title: '已公告的派付',
    none: '暂无已公告的派付。',
    perUnit: '每期每单位派付',
    total: '每期派付总额',
    principal: '末期每单位兑付本金',
    progress: '下一期',
    number: (next, all) => `第 ${next} 期，共 ${all} 期`,
    due: '派付时间',
    first: '首个登记日',
    unfunded: '付款方资金不足，有一期已到期但尚未派付。',
    funding: '下一期资金安排',
    needed: '按当前发行量所需资金',
    limit: '付款方的派付上限',
    delay: '登记日后多久派付',
    details: '查看详情',
  },
);

function Terms({ distribution }: { distribution: Api['Distribution'] }): VNode {
  const { terms } = distribution;
  const amount = (units: string | undefined): ComponentChildren =>
    units !== undefined && <Amount units={units} asset={terms.currency} />;
  return (
    <>
      {distribution.is_unfunded && <Notice tone="warning">{t.unfunded}</Notice>}
      <Details
        items={[
          [terms.is_total ? t.total : t.perUnit, amount(terms.amount)],
          [t.principal, amount(terms.principal)],
          [o.period, terms.count > 1 && translate(WORDS, terms.period)],
          [t.progress, t.number(count(distribution.number), count(terms.count))],
          [t.due, dateTime(distribution.due)],
          [t.first, isLimit(terms.first) && dateTime(terms.first)],
          [o.payer, <AccountLink account={terms.payer} />],
          [w.reserved, distribution.reserved !== '0' && amount(distribution.reserved)],
          [w.reference, terms.reference !== '' && <Text>{terms.reference}</Text>],
        ]}
      />
    </>
  );
}

/** `isAlone`: the panel is on the distribution's own screen, which also shows its funding. */
export function DistributionPanel({ asset, isAlone = false }: { asset: string; isAlone?: boolean }): VNode {
  const { client, status } = useSession();
  const found = useLive<{ distribution?: Api['Distribution']; funding?: Api['Funding'] }>(
    async () => {
      const query = { asset };
      const distribution = await client.find('/v1/distributions', { query });
      if (distribution === undefined || !isAlone) return { distribution };
      const funding = await client.get('/v1/distributions/funding', { query }).catch((error: unknown) => {
        if (isDenied(error)) return undefined;
        throw error;
      });
      return { distribution, funding };
    },
    [client, asset],
    status.height,
  );
  const hasLink = !isAlone && found.data?.distribution !== undefined;
  return (
    <Answer of={found}>
      {({ distribution, funding }) => (
        <>
          <Panel title={t.title} action={hasLink && <a href={`#distribution/${asset}`}>{t.details}</a>}>
            {distribution === undefined ? <p class="muted">{t.none}</p> : <Terms distribution={distribution} />}
          </Panel>
          {distribution !== undefined && funding !== undefined && (
            <Funding funding={funding} currency={distribution.terms.currency} />
          )}
        </>
      )}
    </Answer>
  );
}

function Funding({ funding, currency }: { funding: Api['Funding']; currency: string }): VNode {
  return (
    <Panel title={t.funding}>
      <Details
        items={[
          [t.needed, <Amount units={funding.needed} asset={currency} />],
          [t.limit, funding.limit !== undefined && <Amount units={funding.limit} asset={currency} />],
          [t.delay, funding.payment_delay !== '0' && durationText(funding.payment_delay)],
        ]}
      />
    </Panel>
  );
}

export function Distribution({ argument }: { argument: string }): VNode {
  const asset = argument.toUpperCase();
  return (
    <Screen title={o.distribution} subtitle={<AssetLink asset={asset} />}>
      <DistributionPanel asset={asset} isAlone />
    </Screen>
  );
}
