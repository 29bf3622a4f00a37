// What a gift card campaign has sold and still owes, from the node's report.
import type { Api } from '@syndic/sdk';
import { loadReport } from '../cashier/report.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Stat } from '../shared/ui/index.ts';
import { type Campaign, hasEnded, quantityText, versionOf } from './campaigns.ts';
import { daysOf, shopZone } from './periods.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  { sold: 'Sold less cancelled, last 30 days', owed: 'Still owed', unknown: 'Unknown' },
  { sold: '近 30 天净售出', owed: '待兑付', unknown: '未知' },
);

export interface CardTotals {
  cards: Api['CardTotals'][] | undefined;
  loading: boolean;
}

/** A report reads its whole period, so it is read again only when a card's figures have changed. */
export function useCardTotals(shop: Shop, campaigns: Campaign[]): CardTotals {
  const cards = campaigns.filter(({ kind }) => kind === 'card');
  const versions = cards.map((card) => `${versionOf(card)}:${hasEnded(card)}`);
  const load = async (): Promise<Api['CardTotals'][]> => {
    if (versions.length === 0) return [];
    const zone = shopZone(shop.account);
    return (await loadReport(shop, { ...daysOf('month', zone), time_zone: zone })).cards;
  };
  const { data, loading } = useLoad(load, [versions.join()]);
  const latest = useLatest(data);
  return { cards: loading ? latest : data, loading };
}

export function CardFigures({ campaign, totals: { cards, loading } }: { campaign: Campaign; totals: CardTotals }) {
  const own = cards?.find(({ asset }) => asset === campaign.asset);
  const absent = loading ? '…' : t.unknown;
  return (
    <>
      {(['sold', 'owed'] as const).map((figure) => (
        <Stat key={figure} label={t[figure]} value={own ? quantityText(campaign, own[figure]) : absent} />
      ))}
    </>
  );
}
