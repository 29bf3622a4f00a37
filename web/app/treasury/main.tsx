// The treasury page, served at /treasury.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useAction, useLoad } from '../shared/hooks.ts';
import { forgetAllKeys, type Identity, loadKey, unlockKey } from '../shared/keystore.ts';
import { chainId } from '../shared/ledger.ts';
import { mount } from '../shared/mount.tsx';
import { store } from '../shared/store.ts';
import { Button, ConfirmSheet, ErrorNotice, Loading, Page } from '../shared/ui/index.ts';
import { Frame } from './frame.tsx';
import { LOGIN } from './session.ts';
import { type Login, SignIn, Unlock } from './sign-in.tsx';
import { words } from './words.ts';
import './treasury.css';

/** A key with a PIN locks after the page was hidden for this long, in milliseconds. */
const LOCK_AFTER = 5 * 60_000;

interface State {
  login?: Login;
  /** Absent while the key is locked. */
  identity?: Identity | undefined;
}

async function open(login: Login | undefined): Promise<State> {
  const key = login && (await loadKey(login.place));
  if (!login || !key) return {};
  return { login, identity: key.hasPin ? undefined : await unlockKey(login.place) };
}

function SignOut({ login, onDone }: { login: Login; onDone: () => void }): JSX.Element {
  const [isAsking, setAsking] = useState(false);
  const signOut = useAction(async () => {
    if (login.place === 'treasury') await forgetAllKeys('treasury');
    await store.remove(LOGIN);
    onDone();
  });
  return (
    <>
      <Button kind="quiet" small onClick={() => setAsking(true)}>
        {words.signOut}
      </Button>
      {isAsking && (
        <ConfirmSheet
          title={words.signOut}
          confirm={words.signOut}
          busy={signOut.busy}
          error={signOut.error}
          onConfirm={signOut.run}
          onClose={() => setAsking(false)}
        >
          <p>{login.place === 'treasury' ? words.signOutRule : words.signOutBorrowed}</p>
        </ConfirmSheet>
      )}
    </>
  );
}

function App(): JSX.Element {
  const [{ login, identity }, setState] = useState<State>({});
  const start = useLoad(async () => {
    // This also sets the ledger's clock, by which dates are judged.
    await chainId();
    setState(await open(await store.get<Login>(LOGIN)));
    return true;
  }, []);
  useEffect(() => {
    if (!identity?.hasPin) return undefined;
    let hiddenAt = Infinity;
    const watch = (): void => {
      if (!document.hidden && Date.now() - hiddenAt > LOCK_AFTER) setState((old) => ({ ...old, identity: undefined }));
      hiddenAt = document.hidden ? Date.now() : Infinity;
    };
    document.addEventListener('visibilitychange', watch);
    return () => document.removeEventListener('visibilitychange', watch);
  }, [identity]);
  const signIn = async (chosen: Login, unlocked?: Identity): Promise<void> => {
    await store.set(LOGIN, chosen);
    setState(unlocked ? { login: chosen, identity: unlocked } : await open(chosen));
  };
  const actions = login && <SignOut login={login} onDone={() => setState({})} />;
  if (login && identity) return <Frame account={login.account} identity={identity} actions={actions} />;
  return (
    <Page title={words.title} actions={actions}>
      <ErrorNotice error={start.error} />
      {start.loading && <Loading />}
      {start.data && !login && <SignIn onLogin={signIn} />}
      {login && <Unlock place={login.place} onUnlocked={(unlocked) => setState({ login, identity: unlocked })} />}
    </Page>
  );
}

mount(App, () => words.title);
