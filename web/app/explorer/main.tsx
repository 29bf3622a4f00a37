// The explorer. It shows what the visitor's credential allows.
import type { VNode } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { mount } from '../shared/mount.tsx';
import { Empty, ErrorNotice, Loading } from '../shared/ui/index.ts';
import './frame.css';
import './parts.css';
import './validators.css';
import { Frame } from './frame.tsx';
import { BadAddress, Panel, Screen } from './parts/layout.tsx';
import { PLACES } from './places.ts';
import { type Route, useFragmentRoute } from './route.ts';
import { Landing } from './screens/landing.tsx';
import { Overview } from './screens/overview.tsx';
import { SignIn } from './screens/sign-in.tsx';
import { Verify } from './screens/verify.tsx';
import { clientFor, hasStatus, readSession, SessionContext, storedToken, storeToken, useSession } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    private: 'This part of the ledger is not public',
    privateHint: 'Member institutions can see it on their own nodes. Your own balance and history are in your wallet.',
    openWallet: 'Open the wallet',
  },
  {
    private: '该内容不对外公开',
    privateHint: '成员机构可在自己的节点上查看。您本人的余额和交易记录请在卡包中查看。',
    openWallet: '打开卡包',
  },
);

const STATUS_INTERVAL = 2000;

function Routed({ route: { place, argument } }: { route: Route }): VNode {
  const isPublic = useSession().credential === undefined;
  if (place === 'overview') return isPublic ? <Landing /> : <Overview />;
  const found = PLACES.get(place);
  if (found === undefined)
    return (
      <Screen title={w.explorer}>
        <BadAddress />
      </Screen>
    );
  if (isPublic && found.isPublic !== true) {
    return (
      <Screen title={w[found.menu ?? 'explorer']}>
        <Panel>
          <Empty icon="lock" title={t.private}>
            {t.privateHint} <a href="wallet">{t.openWallet}</a>
          </Empty>
        </Panel>
      </Screen>
    );
  }
  return <found.Screen key={argument} argument={argument} />;
}

interface Access {
  token?: string;
  /** Set once the node has answered 401: `ended` if it had accepted a token before. */
  signIn?: 'needed' | 'ended';
}

function App(): VNode {
  const route = useFragmentRoute();
  const [{ token, signIn }, setAccess] = useState<Access>(() => ({ token: storedToken() }));
  const change = (access: Access): void => {
    storeToken(access.token);
    setAccess(access);
  };
  const client = useMemo(() => clientFor(token), [token]);
  const isVerifier = route.place === 'verify';
  const { data, error, reload } = useLoad(
    async () => (signIn === undefined ? readSession(client) : undefined),
    [client, signIn],
    { every: isVerifier ? undefined : STATUS_INTERVAL },
  );
  const isRejected = hasStatus(error, 401);
  useEffect(() => {
    if (isRejected) change({ signIn: token === undefined ? 'needed' : 'ended' });
  }, [isRejected, token]);
  const session = isRejected ? undefined : data;

  const content = (): VNode => {
    if (isVerifier) return <Verify />;
    if (signIn !== undefined)
      return <SignIn hasEnded={signIn === 'ended'} onToken={(given) => change({ token: given })} />;
    if (session !== undefined) return <Routed route={route} />;
    const isWaiting = error === undefined || isRejected;
    return (
      <Screen title={w.explorer}>{isWaiting ? <Loading /> : <ErrorNotice error={error} onRetry={reload} />}</Screen>
    );
  };
  return (
    <SessionContext.Provider value={session}>
      <Frame route={route} onSignOut={token === undefined ? undefined : () => change({ signIn: 'needed' })}>
        {content()}
      </Frame>
    </SessionContext.Provider>
  );
}

mount(App, () => w.explorer);
