// A choice of what the user wants to receive: a currency, something in the wallet, or what a search of the catalogue finds.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isCurrency } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Loading, Select } from '../shared/ui/index.ts';
import { isExpired } from '../shared/voucher.ts';
import { type Asset, listCurrencies, loadAsset, optionOf } from './assets.ts';
import { useCatalogue, useSearchField } from './catalogue.tsx';
import { useWallet } from './context.ts';
import { AssetRow } from './listing-row.tsx';

const t = defineMessages(
  {
    find: 'Find a voucher or points',
    search: 'Search by shop or name',
    none: 'Nothing matches your search',
  },
  { find: '查找卡券或积分', search: '搜索商家或名称', none: '没有找到相关内容' },
);

const FOUND_PER_PAGE = 5;
const CURRENCIES_EVERY = 15_000;

interface Options {
  except?: string | undefined;
  initial?: string | undefined;
  isMoneyOnly?: boolean;
}

/** The default is a currency, if possible one that the wallet holds. `asset` is undefined while it loads. */
export function useAssetChoice(
  label: string,
  { except, initial, isMoneyOnly }: Options = {},
): { asset?: Asset; field: JSX.Element } {
  const { holdings } = useWallet();
  const [held] = useState(() => holdings.filter(({ voucher }) => !(voucher && isExpired(voucher))));
  const [chosen, setChosen] = useState(initial);
  const [isSearching, setSearching] = useState(false);
  const currencies = useLoad(listCurrencies, [], { every: CURRENCIES_EVERY });
  const picked = useLoad(async () => (chosen ? loadAsset(chosen) : undefined), [chosen]);
  const latest = useLatest(picked.data);
  const all = [...(currencies.data ?? []), ...held, ...(latest ? [latest] : [])];
  const choices = [...new Map(all.map((each) => [each.asset, each])).values()].filter(
    ({ asset, kind }) => asset !== except && (!isMoneyOnly || kind === 'currency'),
  );
  if (!currencies.data) {
    return {
      field: currencies.error ? <ErrorNotice error={currencies.error} onRetry={currencies.reload} /> : <Loading />,
    };
  }
  const wanted = choices.find(({ asset }) => asset === chosen);
  const current =
    wanted ?? choices.find(({ asset }) => isCurrency(asset) && held.some((own) => own.asset === asset)) ?? choices[0];
  const isPending = !wanted && Boolean(chosen) && picked.loading;
  const choose = (asset: string) => {
    setChosen(asset);
    setSearching(false);
  };
  const field = (
    <>
      {isPending && <Loading />}
      {!current && !isPending && <strong>{label}</strong>}
      {current && !isPending && (
        <Select label={label} value={current.asset} onValue={choose} options={choices.map(optionOf)} />
      )}
      <ErrorNotice error={picked.error} onRetry={picked.reload} />
      {isSearching && <AssetSearch except={except} onChoose={choose} />}
      {!isSearching && !isMoneyOnly && (
        <Button kind="quiet" small icon="search" onClick={() => setSearching(true)}>
          {t.find}
        </Button>
      )}
    </>
  );
  return current && !isPending ? { asset: current, field } : { field };
}

function AssetSearch({ except, onChoose }: { except?: string; onChoose: (asset: string) => void }): JSX.Element {
  const { search, field } = useSearchField(t.search);
  const vouchers = useCatalogue({ section: 'vouchers', search, limit: FOUND_PER_PAGE });
  const points = useCatalogue({ section: 'points', search, limit: FOUND_PER_PAGE });
  const rowsOf = ({ items }: typeof points) => (
    <ul class="list">
      {items
        .flatMap(({ assets }) => assets)
        .filter(({ asset }) => asset !== except)
        .map((listed) => (
          <AssetRow key={listed.asset} listed={listed} onClick={() => onChoose(listed.asset)} />
        ))}
    </ul>
  );
  return (
    <>
      {field}
      {vouchers.isEmpty && points.isEmpty && <p class="muted">{t.none}</p>}
      {rowsOf(vouchers)}
      {vouchers.footer}
      {rowsOf(points)}
      {(points.items.length > 0 || vouchers.isEmpty) && points.footer}
    </>
  );
}
