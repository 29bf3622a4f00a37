// The merchant desk, served at /merchant.
import { useEffect, useState } from 'preact/hooks';
import { mentionsPairing, type Pairing } from '../cashier/pairing.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { loadKey, unlockKey } from '../shared/keystore.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { Button, ErrorNotice, Loading, Page, Sheet } from '../shared/ui/index.ts';
import { Frame, frameText } from './frame.tsx';
import { AfterKeyFile, forgetShop } from './key-file.tsx';
import { Invitation } from './sign-in.tsx';
import { Welcome } from './sign-up.tsx';
import './desk.css';

async function storedCredentials(): Promise<Pairing | undefined> {
  const account = (await loadKey('merchant'))?.accounts[0];
  return account === undefined ? undefined : { account, seed: (await unlockKey('merchant')).seed };
}

function SignOutSheet({ onSignedOut, onClose }: { onSignedOut: () => void; onClose: () => void }) {
  const signOut = useAction(async () => {
    await forgetShop();
    onSignedOut();
  });
  return (
    <Sheet title={frameText.signOut} onClose={onClose}>
      <AfterKeyFile>
        <p>{frameText.signOutText}</p>
        <ErrorNotice error={signOut.error} />
        <Button kind="primary" block busy={signOut.busy} onClick={() => signOut.run()}>
          {frameText.signOut}
        </Button>
      </AfterKeyFile>
    </Sheet>
  );
}

function App() {
  const [credentials, setCredentials] = useState<Pairing>();
  const [link, setLink] = useState<string>();
  const [isLeaving, setLeaving] = useState(false);
  const [visit, setVisit] = useState(0);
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
  const signedOut = (): void => {
    setLeaving(false);
    setCredentials(undefined);
    setVisit(visit + 1);
  };
  const leave = (): void => setLeaving(true);

  return (
    <>
      {credentials && link === undefined ? (
        <Frame credentials={credentials} onSignOut={leave} />
      ) : (
        <Page title={frameText.title}>
          {stored.loading && <Loading />}
          {!stored.loading && link === undefined && <Welcome key={visit} onSignedIn={signIn} onSignOut={leave} />}
          {!stored.loading && link !== undefined && (
            <Invitation
              link={link}
              isSignedIn={!!credentials}
              onSignedIn={signIn}
              onCancel={() => setLink(undefined)}
            />
          )}
        </Page>
      )}
      {isLeaving && <SignOutSheet onSignedOut={signedOut} onClose={() => setLeaving(false)} />}
    </>
  );
}

mount(App, () => frameText.title);
