// A shop's voucher in the market: its card, and the ways to get it.
import type { JSX } from 'preact';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Loaded } from '../shared/ui/index.ts';
import { loadAsset } from './assets.ts';
import { CheckedCard, useAvailability } from './availability.tsx';
import { ALL_SALES, keyOf, useCatalogue } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { ListingCard } from './listing-row.tsx';
import { Screen } from './screen.tsx';

const t = defineMessages(
  { title: 'Voucher', sales: 'On the market', none: 'None right now', ask: 'Ask for it in a swap' },
  { title: '卡券', sales: '集市在售', none: '暂无', ask: '发布求购' },
);

export function ListedVoucher({ asset }: { asset: string }): JSX.Element {
  const { go } = useWallet();
  const loaded = useLoad(() => loadAsset(asset), [asset]);
  const availability = useAvailability(asset);
  return (
    <Screen title={t.title} parent="market/vouchers">
      <Loaded of={loaded}>{({ voucher }) => voucher && <CheckedCard voucher={voucher} of={availability} />}</Loaded>
      <Sales asset={asset} />
      {availability.data && availability.data.status !== 'never' && (
        <Button kind="secondary" icon="swap" block onClick={() => go(`ask/${asset}`)}>
          {t.ask}
        </Button>
      )}
    </Screen>
  );
}

function Sales({ asset }: { asset: string }): JSX.Element {
  const { items, isEmpty, footer } = useCatalogue({ ...ALL_SALES, includes: asset, sort: 'price', limit: 10 });
  return (
    <>
      <h2>{t.sales}</h2>
      {isEmpty && <p class="muted">{t.none}</p>}
      <ul class="market-list">
        {items.map((item) => (
          <ListingCard key={keyOf(item)} item={item} />
        ))}
      </ul>
      {footer}
    </>
  );
}
