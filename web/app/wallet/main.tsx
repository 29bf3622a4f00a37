import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { addAccount, type Identity, loadKey, unlockKey } from '../shared/keystore.ts';
import { chainId } from '../shared/ledger.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { ErrorNotice, Loading, Page } from '../shared/ui/index.ts';
import { routeOfFragment } from './links.ts';
import { Unlock } from './pin.tsx';
import { accountsOfKey, Restore } from './restore.tsx';
import { hrefOf } from './screen.tsx';
import { useSealedBids } from './sealed-bids.ts';
import { Shell } from './shell.tsx';
import { words } from './words.ts';
import './wallet.css';

type Access = { name: 'none' } | { name: 'locked' } | { name: 'open'; identity: Identity; account: string };

async function loadAccess(unlocked: Identity | undefined): Promise<Access> {
  // The status also gives the node's clock and public address, which deadlines and links need.
  const [key] = await Promise.all([loadKey('wallet'), chainId()]);
  if (!key) return { name: 'none' };
  // A key has no account yet if the answer to its first claim was lost.
  const account = key.accounts[0] ?? (await accountsOfKey(key.publicKey))[0];
  if (!account) return { name: 'none' };
  if (key.accounts.length === 0) await addAccount('wallet', account);
  if (unlocked?.publicKey === key.publicKey) return { name: 'open', identity: { ...unlocked, ...key }, account };
  return key.hasPin ? { name: 'locked' } : { name: 'open', identity: await unlockKey('wallet'), account };
}

function App(): JSX.Element {
  const [unlocked, setUnlocked] = useState<{ identity: Identity | undefined }>({ identity: undefined });
  const access = useLoad(() => loadAccess(unlocked.identity), [unlocked]);
  const bids = useSealedBids();
  const reopen = (identity?: Identity) => {
    setUnlocked({ identity });
  };
  useEffect(
    () =>
      onFragment((fragment) => {
        const route = routeOfFragment(fragment);
        if (route) location.replace(hrefOf(route));
        return false;
      }),
    [],
  );

  if (!access.data) {
    return (
      <Page title={words.wallet}>
        {access.error ? <ErrorNotice error={access.error} onRetry={access.reload} /> : <Loading />}
      </Page>
    );
  }
  if (access.data.name === 'none') return <Restore onRestored={reopen} />;
  if (access.data.name === 'locked') return <Unlock onUnlocked={reopen} />;
  const { identity, account } = access.data;
  return <Shell key={identity.publicKey + account} account={account} identity={identity} reopen={reopen} bids={bids} />;
}

mount(App, () => words.wallet);
