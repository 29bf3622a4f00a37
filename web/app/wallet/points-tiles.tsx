// The customer's points on the first tab, including those that a shop has yet to send.
import type { JSX } from 'preact';
import { quantity } from '../shared/format.ts';
import { useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { pointsIssuer } from '../shared/points-issuer.ts';
import { ShopMark, Text } from '../shared/ui/index.ts';
import { type Asset, availableOf, loadAsset } from './assets.ts';
import { type Session, useWallet } from './context.ts';
import { loadShopTerms, outstandingOf } from './customer-points.ts';
import { hrefOf } from './screen.tsx';

const t = defineMessages(
  { pending: (points: string) => `+${points} pending`, frozen: 'frozen' },
  { pending: (points) => `+${points} 待到账`, frozen: '已冻结' },
);

const PENDING_EVERY = 30_000;

async function loadPending(session: Session): Promise<Map<Asset, bigint>> {
  const pending = new Map<Asset, bigint>();
  for (const award of (await loadShopTerms(session)).flatMap(({ awards }) => awards)) {
    if (outstandingOf(award) === 0n) continue;
    const of = await loadAsset(award.asset);
    pending.set(of, (pending.get(of) ?? 0n) + outstandingOf(award));
  }
  return pending;
}

export function PointsTiles(): JSX.Element | null {
  const wallet = useWallet();
  const held = wallet.holdings.filter(({ kind }) => kind === 'points');
  const totals = wallet.holdings.map(({ asset, available, held }) => `${asset}:${available + held}`).join();
  const pending = [...(useLatest(useLoad(() => loadPending(wallet), [totals], { every: PENDING_EVERY }).data) ?? [])];
  const all = new Map([...held, ...pending.map(([of]) => of)].map((of) => [of.asset, of]));
  if (all.size === 0) return null;
  return (
    <div class="wallet-tiles">
      {[...all].map(([asset, of]) => (
        <Tile key={asset} of={of} pending={pending.find(([each]) => each.asset === asset)?.[1]} />
      ))}
    </div>
  );
}

function Tile({ of, pending }: { of: Asset; pending: bigint | undefined }): JSX.Element {
  const { holdings } = useWallet();
  const shop = useLoad(() => pointsIssuer(of.asset), [of.asset], { every: 3000, until: Boolean }).data?.shop?.label;
  const isFrozen = holdings.some(({ asset, isFrozen }) => asset === of.asset && isFrozen);
  const notes = [pending !== undefined && t.pending(quantity(pending, of.decimals)), isFrozen && t.frozen];
  return (
    <a class="wallet-tile" href={hrefOf(`points/${of.asset}`)}>
      <ShopMark name={shop ?? of.name} size="small" />
      <span>
        <strong>{quantity(availableOf(holdings, of.asset), of.decimals)}</strong>{' '}
        <span class="wallet-one-line">
          <Text>{of.name}</Text>
        </span>{' '}
        <span class="wallet-one-line muted">
          <Text>{shop}</Text>
        </span>{' '}
        <span class="wallet-line wallet-credit">{notes.filter(Boolean).join(' · ')}</span>
      </span>
    </a>
  );
}
