// A choice among all assets of the ledger, for what the user wants to receive.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { isCurrency } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { ErrorNotice, Loading, Select } from '../shared/ui/index.ts';
import { type Asset, listAssets, loadAsset, optionOf } from './assets.ts';
import { useWallet } from './context.ts';

/** The default is a currency, if possible one that the wallet holds. `asset` is undefined while it loads. */
export function useAssetChoice(
  label: string,
  except?: string,
  initial?: string,
  isOffered: (asset: Api['Asset']) => boolean = () => true,
): { asset?: Asset; field: JSX.Element } {
  const { holdings } = useWallet();
  const [money] = useState(() => holdings.filter(({ asset }) => isCurrency(asset)).map(({ asset }) => asset));
  const [chosen, setChosen] = useState(initial);
  const all = useLoad(listAssets, []);
  const choices = all.data?.filter((each) => each.asset !== except && isOffered(each)) ?? [];
  const current =
    choices.find(({ asset }) => asset === chosen) ?? choices.find(({ asset }) => money.includes(asset)) ?? choices[0];
  const code = current?.asset;
  const loaded = useLoad(async () => (code ? loadAsset(code) : undefined), [code]);
  if (!code) return { field: all.error ? <ErrorNotice error={all.error} onRetry={all.reload} /> : <Loading /> };
  const options = choices.map(optionOf);
  const field = <Select label={label} value={code} onValue={setChosen} options={options} />;
  return loaded.data?.asset === code ? { asset: loaded.data, field } : { field };
}
