// The merchant desk, served at /merchant.
import { useEffect, useState } from 'preact/hooks';
import { mentionsPairing, type Pairing } from '../cashier/pairing.ts';
import { errorText } from '../shared/errors.ts';
import { useLoad } from '../shared/hooks.ts';
import { forgetAllKeys, loadKey, unlockKey } from '../shared/keystore.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { ErrorNotice, Loading, Page, toast } from '../shared/ui/index.ts';
import { Frame, frameText } from './frame.tsx';
import { Invitation, SignIn } from './sign-in.tsx';
import './desk.css';

async function storedCredentials(): Promise<Pairing | undefined> {
  const account = (await loadKey('merchant'))?.accounts[0];
  return account === undefined ? undefined : { account, seed: (await unlockKey('merchant')).seed };
}

function App() {
  const [credentials, setCredentials] = useState<Pairing>();
  const [link, setLink] = useState<string>();
  const stored = useLoad(async () => setCredentials(await storedCredentials()), []);
  useEffect(
    () =>
      onFragment((fragment) => {
        if (mentionsPairing(fragment)) setLink(fragment);
        return mentionsPairing(fragment);
      }),
    [],
  );
  const signIn = (signedIn: Pairing): void => {
    setLink(undefined);
    setCredentials(signedIn);
  };
  const signOut = (): void => {
    forgetAllKeys('merchant').then(
      () => setCredentials(undefined),
      (error: unknown) => toast(errorText(error)),
    );
  };

  if (credentials && link === undefined) return <Frame credentials={credentials} onSignOut={signOut} />;
  return (
    <Page title={frameText.title}>
      <ErrorNotice error={stored.error} />
      {stored.loading && <Loading />}
      {!stored.loading && link === undefined && <SignIn onSignedIn={signIn} />}
      {!stored.loading && link !== undefined && (
        <Invitation link={link} isSignedIn={!!credentials} onSignedIn={signIn} onCancel={() => setLink(undefined)} />
      )}
    </Page>
  );
}

mount(App, () => frameText.title);
