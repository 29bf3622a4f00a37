// An open wallet: keeps its balances current, and shows the screen of the route.
import { ProblemError } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { useLatest, useLoad, useObservable, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, isConnected, ledgerAs, ownLedger } from '../shared/ledger.ts';
import { ErrorNotice, Loading, Notice, Page, toast } from '../shared/ui/index.ts';
import { loadRecoveryTerms, openRecovery } from '../shared/ui/recovery-notice.tsx';
import { availableOf, loadHoldings, type Sum } from './assets.ts';
import { sendUnsent } from './cash-requests.ts';
import { type Session, WalletContext } from './context.ts';
import { coversScreen, FlowView, useFlow } from './flow.tsx';
import { followTrades, tradesAmong } from './followed-trades.ts';
import { switchToNewKey } from './key-replacement.ts';
import { OfflineWallet, saveSnapshot } from './offline.tsx';
import { useAutoLock } from './pin.tsx';
import { loadReservations } from './reservations.ts';
import { Restore } from './restore.tsx';
import { screenOf } from './routes.tsx';
import { neededToReveal, type SealedBid } from './sealed-bids.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    lostAccess: (account: string) => `The key on this device no longer opens ${account}. Restore the current key.`,
    unlockNewKey: 'Enter your PIN again to open the new key.',
  },
  {
    lostAccess: (account) => `本机的密钥已无法打开账户 ${account}，请用现在的密钥恢复。`,
    unlockNewKey: '请再次输入密码，以启用新密钥。',
  },
);

const REFRESH_EVERY = 3000;
const OWNER_EVERY = 5000;

async function loadOwner({ client, account }: Session) {
  const [{ label, status, keys }, terms] = await Promise.all([
    client.get('/v1/accounts/{account}', { path: { account } }),
    loadRecoveryTerms(client, account),
  ]);
  return { label, status, keys, recovery: openRecovery(terms, status) };
}

async function loadAndFollow({ client, account }: Session) {
  const reservations = await loadReservations(client, account);
  // Without storage, the list of reservations still has the running trades.
  await followTrades(account, tradesAmong(reservations)).catch(() => undefined);
  return reservations;
}

export function Shell(props: Omit<Session, 'client' | 'on'> & { bids: SealedBid[] }): JSX.Element {
  const { account, identity, reopen } = props;
  const client = useMemo(() => ledgerAs(account, identity.signer), [account, identity.signer]);
  const session = { account, identity, reopen, client, on: ownLedger };
  const [route, go] = useRoute();
  const flow = useFlow(session, route, go);
  useAutoLock(session);

  const { round } = flow;
  const isOnline = useObservable(isConnected);
  const owner = useLoad(() => loadOwner(session), [round], { every: OWNER_EVERY });
  // The pay-out screen reports a request that cannot be sent.
  useLoad(() => sendUnsent(session), []);
  // The status gives the node's clock and public address, which deadlines and links need.
  const loadBalances = async () => (await Promise.all([loadHoldings(client, account), chainId()]))[0];
  const balances = useLoad(loadBalances, [round], { every: REFRESH_EVERY });
  useEffect(() => {
    if (balances.data) saveSnapshot(account, balances.data);
  }, [balances.data]);
  const reserved = balances.data?.map(({ asset, held }) => `${asset}:${held}`).join();
  const reservations = useLoad(async () => balances.data && loadAndFollow(session), [reserved]);
  const holdings = useLatest(balances.data);
  const { label = '', status = 'active', recovery } = useLatest(owner.data) ?? {};
  const listed = useLatest(reservations.data) ?? [];
  const isRejected = balances.error instanceof ProblemError && balances.error.status === 401;
  // A listener without authentication rejects no key.
  const isReplaced = isRejected || owner.data?.keys.every(({ key }) => key !== identity.publicKey);
  useLoad(async () => {
    if (!isReplaced || !(await switchToNewKey(session))) return;
    if (identity.hasPin) toast(t.unlockNewKey);
    reopen();
  }, [isReplaced]);

  if (!holdings) {
    if (isRejected) {
      return <Restore onRestored={reopen} notice={<Notice tone="warning">{t.lostAccess(account)}</Notice>} />;
    }
    if (!isOnline) return <OfflineWallet account={account} />;
    return (
      <Page title={words.wallet}>
        {balances.error ? <ErrorNotice error={balances.error} onRetry={balances.reload} /> : <Loading />}
      </Page>
    );
  }

  const bids = props.bids.filter((bid) => bid.by === account);
  const uncovers = (spends: Sum[]) =>
    spends.some(({ amount, of }) => {
      const needed = neededToReveal(bids, of.asset);
      return needed > 0n && availableOf(holdings, of.asset) - amount < needed;
    });
  const { review, perform } = flow;
  const state = { label, status, recovery, holdings, bids, isFlowShown: coversScreen(flow) };
  const reserves = { reservations: listed, reservationsError: reservations.error };
  return (
    <WalletContext.Provider value={{ ...session, ...state, ...reserves, go, review, perform }}>
      <div key={`${round} ${route}`} hidden={coversScreen(flow)}>
        {screenOf(route)}
      </div>
      <FlowView flow={flow} uncovers={uncovers} />
    </WalletContext.Provider>
  );
}
