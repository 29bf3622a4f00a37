import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLoad, useRoute } from '../shared/hooks.ts';
import { addAccount, type Identity, loadKey, unlockKey } from '../shared/keystore.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { keepForOffline } from '../shared/offline.ts';
import { ErrorNotice, Loading, Page, toast } from '../shared/ui/index.ts';
import { type Application, storedApplication } from './application.ts';
import { ApplicationStatus } from './apply.tsx';
import { finishReplacement } from './key-replacement.ts';
import { routeOfFragment } from './links.ts';
import { Unlock } from './pin.tsx';
import { accountsOfKey, Restore, StoredKeyAccount } from './restore.tsx';
import { results } from './results.ts';
import { hrefOf } from './screen.tsx';
import { useSealedBids } from './sealed-bids.ts';
import { Shell } from './shell.tsx';
import { saleOfRoute, Visitor, VisitorSale } from './visitor.tsx';
import { words } from './words.ts';
import './wallet.css';

type Access =
  | { name: 'none' }
  | { name: 'locked' }
  | { name: 'withoutAccount'; identity: Identity }
  | { name: 'applied'; identity: Identity; application: Application }
  | { name: 'open'; identity: Identity; account: string };

async function loadAccess(unlocked: Identity | undefined): Promise<Access> {
  const key = await loadKey('wallet');
  if (!key) return { name: 'none' };
  const known = unlocked?.publicKey === key.publicKey ? { ...unlocked, ...key } : undefined;
  if (!known && key.hasPin) return { name: 'locked' };
  const identity = known ?? (await unlockKey('wallet'));
  if (await finishReplacement(identity)) {
    toast(results.keyReplaced);
    return loadAccess(identity);
  }
  const application = identity.accounts.length === 0 ? await storedApplication(identity.publicKey) : undefined;
  if (application) return { name: 'applied', identity, application };
  // A key has no account if the answer to its first claim was lost, or if release 0.1 retired it.
  const account = identity.accounts[0] ?? (await accountsOfKey(identity.publicKey))[0];
  if (!account) return { name: 'withoutAccount', identity };
  if (identity.accounts.length === 0) await addAccount('wallet', account, identity.publicKey);
  return { name: 'open', identity, account };
}

function App(): JSX.Element {
  const [unlocked, setUnlocked] = useState<{ identity: Identity | undefined }>({ identity: undefined });
  const access = useLoad(() => loadAccess(unlocked.identity), [unlocked]);
  const bids = useSealedBids();
  const sale = saleOfRoute(useRoute()[0]);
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

  const withSale = (notice: JSX.Element) => (sale ? <VisitorSale link={sale}>{notice}</VisitorSale> : notice);

  if (!access.data) {
    return (
      <Page title={words.wallet}>
        {access.error ? <ErrorNotice error={access.error} onRetry={access.reload} /> : <Loading />}
      </Page>
    );
  }
  if (access.data.name === 'none') {
    return sale ? <Visitor link={sale} onOpened={reopen} /> : <Restore onRestored={reopen} />;
  }
  if (access.data.name === 'locked') return <Unlock onUnlocked={reopen} />;
  if (access.data.name === 'withoutAccount') {
    const notice = <StoredKeyAccount identity={access.data.identity} onAdded={reopen} />;
    return <Restore onRestored={reopen} notice={withSale(notice)} />;
  }
  if (access.data.name === 'applied') {
    const { identity, application } = access.data;
    const notice = <ApplicationStatus identity={identity} application={application} onEnded={reopen} />;
    return <Restore onRestored={reopen} notice={withSale(notice)} hasApplied />;
  }
  const { identity, account } = access.data;
  return <Shell key={identity.publicKey + account} account={account} identity={identity} reopen={reopen} bids={bids} />;
}

mount(App, () => words.wallet);
keepForOffline('wallet');
