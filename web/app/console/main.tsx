// The bank's console, served at /console.
import { useEffect, useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { type Identity, loadKey, unlockKey } from '../shared/keystore.ts';
import { mount } from '../shared/mount.tsx';
import { profile } from '../shared/profile.ts';
import { Loaded, Page } from '../shared/ui/index.ts';
import { Frame } from './frame.tsx';
import { openSession, StaffContext } from './session.ts';
import { CreateKey, Enrol, Unlock } from './sign-in.tsx';
import { w } from './words.ts';
import './console.css';

const LOCK_AFTER = 10 * 60_000;

/** Compares times instead of counting down, because timers stop while a computer sleeps. */
function useAutoLock(onLock: () => void): void {
  useEffect(() => {
    let activeAt = Date.now();
    const check = (): void => {
      if (Date.now() - activeAt > LOCK_AFTER) onLock();
    };
    const onActivity = (): void => {
      check();
      activeAt = Date.now();
    };
    const timer = setInterval(check, 5000);
    const events = ['pointerdown', 'keydown', 'focusin'];
    for (const event of events) addEventListener(event, onActivity);
    return () => {
      clearInterval(timer);
      for (const event of events) removeEventListener(event, onActivity);
    };
  }, []);
}

function Unlocked({ identity: { signer }, onLock }: { identity: Identity; onLock: () => void }) {
  useAutoLock(onLock);
  const [isEnrolled, setEnrolled] = useState(false);
  const session = useLoad(() => openSession(signer), [signer], { every: isEnrolled ? 5000 : 1500 });
  const staff = session.data?.staff;
  useEffect(() => setEnrolled(staff !== undefined), [staff]);
  if (staff) {
    return (
      <StaffContext.Provider value={staff}>
        <Frame error={session.error} onLock={onLock} />
      </StaffContext.Provider>
    );
  }
  return (
    <Page title={w.title}>
      <Loaded of={session}>{(loaded) => <Enrol session={loaded} publicKey={signer.publicKey} />}</Loaded>
    </Page>
  );
}

function Locked({ onUnlocked }: { onUnlocked: (identity: Identity) => void }) {
  const stored = useLoad(async () => {
    const key = await loadKey('console');
    // The officers of a test network's start page have no PIN.
    if (profile && key && !key.hasPin) onUnlocked(await unlockKey('console'));
    return key;
  }, []);
  return (
    <Page title={w.title}>
      <Loaded of={stored}>
        {(key) =>
          key?.hasPin ? (
            <Unlock onUnlocked={onUnlocked} onForgotten={stored.reload} />
          ) : (
            <CreateKey onUnlocked={onUnlocked} />
          )
        }
      </Loaded>
    </Page>
  );
}

function App() {
  const [identity, setIdentity] = useState<Identity>();
  return identity ? (
    <Unlocked identity={identity} onLock={() => setIdentity(undefined)} />
  ) : (
    <Locked onUnlocked={setIdentity} />
  );
}

mount(App, () => w.title);
