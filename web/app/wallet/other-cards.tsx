// The vouchers that the wallet holds on other ledgers. The usual screens show them, in a session on that ledger.
import type { JSX } from 'preact';
import { useAction, useLatest, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerAt, loadDirectory, otherLedgerIds } from '../shared/ledgers.ts';
import { signerOf } from '../shared/secrets.ts';
import { Button, Empty, ErrorNotice, Loaded, Notice, toast } from '../shared/ui/index.ts';
import { accountsOn, rememberLedger, routeOn, usedLedgers } from '../shared/voucher-keys.ts';
import { isExpired } from '../shared/voucher.ts';
import { loadHoldings } from './assets.ts';
import { HeldCard } from './card.tsx';
import { type Session, useWallet, type Wallet, WalletContext } from './context.ts';
import { coversScreen, FlowView, useFlow } from './flow.tsx';
import { loadReservations } from './reservations.ts';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Card details',
    gone: 'This card is not in your wallet',
    search: 'Look for my vouchers at other banks',
    none: 'No other vouchers were found.',
    incomplete: 'Another bank cannot be reached, so some of your vouchers may be missing here.',
  },
  {
    title: '卡券详情',
    gone: '卡包里没有这张卡券',
    search: '查找我在其他银行的卡券',
    none: '没有找到其他卡券。',
    incomplete: '暂时无法连接其他银行，部分卡券可能未显示。',
  },
);

const LIST_EVERY = 15_000;
const CARD_EVERY = 3000;

async function sessionsOn({ identity, reopen }: Session, id: string): Promise<Session[]> {
  const on = await ledgerAt(id);
  const opening = (await accountsOn(identity, on)).map(async ({ account, seed }) => {
    const signer = await signerOf(seed);
    const derived = { ...identity, seed, signer, publicKey: signer.publicKey, accounts: [account] };
    return { on, account, identity: derived, client: on.client.readAs(account, signer), reopen };
  });
  return Promise.all(opening);
}

async function loadCards({ client, account, on }: Session) {
  const holdings = (await loadHoldings(client, account, on)).filter(({ voucher }) => voucher);
  const reservations = holdings.some(({ held }) => held > 0n) ? await loadReservations(client, account, on) : [];
  return { holdings, reservations };
}

/** The cards for the first tab. One bank's outage hides only its own. */
export function useOtherCards(): { cards: JSX.Element[]; footer: JSX.Element } {
  const wallet = useWallet();
  const ids = useLoad(async () => otherLedgerIds(await loadDirectory()), []).data ?? [];
  const loadLedger = async (id: string) =>
    Promise.all((await sessionsOn(wallet, id)).map(async (each) => ({ ...each, ...(await loadCards(each)) })));
  const loadAll = async () => Promise.allSettled((await usedLedgers(wallet.account)).map(loadLedger));
  const { data: ledgers = [], reload } = useLoad(loadAll, [], { every: LIST_EVERY });
  const search = useAction(async () => {
    const known = await usedLedgers(wallet.account);
    const look = async (id: string) => (await sessionsOn(wallet, id)).length > 0 && rememberLedger(wallet.account, id);
    const results = await Promise.allSettled(ids.filter((id) => !known.includes(id)).map(look));
    if (results.some(({ status }) => status === 'rejected')) toast(t.incomplete);
    else if (results.every((each) => each.status === 'fulfilled' && !each.value)) toast(t.none);
    reload();
  });
  const cards = ledgers
    .flatMap((each) => (each.status === 'fulfilled' ? each.value : []))
    .flatMap((held) =>
      held.holdings
        .filter(({ voucher }) => voucher && !isExpired(voucher))
        .map((holding) => {
          const route = routeOn(held.on, held.account, `card/${holding.asset}`);
          return (
            <WalletContext.Provider key={route} value={{ ...wallet, ...held }}>
              <HeldCard holding={holding} compact onClick={() => wallet.go(route)} />
            </WalletContext.Provider>
          );
        }),
    );
  const footer = (
    <>
      {ledgers.some(({ status }) => status === 'rejected') && <Notice tone="warning">{t.incomplete}</Notice>}
      <ErrorNotice error={search.error} />
      {ids.length > 0 && (
        <Button kind="quiet" small icon="search" busy={search.busy} onClick={() => search.run()}>
          {t.search}
        </Button>
      )}
    </>
  );
  return { cards, footer };
}

interface Props {
  route: string;
  children: JSX.Element;
}

export function OnOtherLedger({ id, account, ...shown }: Props & { id: string; account: string }): JSX.Element {
  const wallet = useWallet();
  const find = async () => (await sessionsOn(wallet, id)).find((each) => each.account === account) ?? null;
  const session = useLoad(find, [id, account]);
  if (session.data) return <Opened session={session.data} {...shown} />;
  return (
    <Screen title={t.title}>
      <Loaded of={session}>{() => <Empty icon="card" title={t.gone} />}</Loaded>
    </Screen>
  );
}

function Opened({ session, route, children }: Props & { session: Session }): JSX.Element {
  const wallet = useWallet();
  const go: Wallet['go'] = (next, options) => wallet.go(routeOn(session.on, session.account, next), options);
  const flow = useFlow(session, route, go);
  const loaded = useLoad(() => loadCards(session), [flow.round], { every: CARD_EVERY });
  const cards = useLatest(loaded.data);
  if (!cards) {
    return (
      <Screen title={t.title}>
        <Loaded of={loaded}>{() => <></>}</Loaded>
      </Screen>
    );
  }
  // Nothing of the wallet's own account may reach the other ledger.
  const state = { label: '', status: 'active' as const, recovery: undefined, bids: [], reservationsError: undefined };
  const actions = { go, review: flow.review, perform: flow.perform, isFlowShown: coversScreen(flow) };
  return (
    <WalletContext.Provider value={{ ...session, ...cards, ...state, ...actions }}>
      <div key={flow.round} hidden={coversScreen(flow)}>
        {children}
      </div>
      <FlowView flow={flow} uncovers={() => false} />
    </WalletContext.Provider>
  );
}
