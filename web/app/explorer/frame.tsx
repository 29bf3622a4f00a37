// What surrounds every screen: the network's name, the search box, the credential and the menu.
import type { ComponentChildren, VNode } from 'preact';
import { useContext, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { givenName } from '../shared/format.ts';
import { useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isConnected } from '../shared/ledger.ts';
import { startWords, useTestNetwork } from '../shared/test-network.ts';
import { Button, Icon, LanguageSwitch } from '../shared/ui/index.ts';
import { SyncBadge } from './parts/health.tsx';
import { MENU, PLACES } from './places.ts';
import type { Route } from './route.ts';
import { SessionContext } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    search: 'Search',
    placeholder: 'Block, id, name or reference',
    publicPlaceholder: 'Transaction id or asset',
    menu: 'Sections',
    skip: 'Skip to content',
    signOut: 'Sign out',
    otherPages: 'Other pages',
    treasury: 'Treasury',
    console: 'Bank console',
    reader: 'Reader',
    auditor: 'Auditor',
    submitter: 'Submitter',
    operator: 'Operator',
    all: 'all accounts',
    accounts: (number: number) => `${number} accounts`,
  },
  {
    search: '搜索',
    placeholder: '高度、哈希、账号、名称或订单号',
    publicPlaceholder: '交易哈希或资产',
    menu: '栏目',
    skip: '跳到正文',
    signOut: '退出登录',
    otherPages: '其他页面',
    treasury: '企业财务',
    console: '银行工作台',
    reader: '只读',
    auditor: '审计员',
    submitter: '交易提交',
    operator: '运维',
    all: '全部账户',
    accounts: (number) => `${number} 个账户`,
  },
);

const ROLES = ['reader', 'auditor', 'submitter', 'operator'] as const;

function credentialText({ role, scope }: { role: string; scope: string }): string {
  const known = ROLES.find((each) => each === role);
  const accounts = scope.split(',').length;
  const whose = accounts > 1 ? t.accounts(accounts) : scope;
  return `${known === undefined ? role : t[known]} · ${scope === 'all' ? t.all : whose}`;
}

function SearchBox({ isPublic }: { isPublic: boolean }): VNode {
  const [text, setText] = useState('');
  const submit = (event: Event): void => {
    event.preventDefault();
    if (text.trim() !== '') location.hash = `search/${encodeURIComponent(text.trim())}`;
  };
  return (
    <form class="search-box" role="search" onSubmit={submit}>
      <input
        type="search"
        aria-label={t.search}
        placeholder={isPublic ? t.publicPlaceholder : t.placeholder}
        autocomplete="off"
        autocapitalize="off"
        spellcheck={false}
        maxLength={300}
        value={text}
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <button type="submit" aria-label={t.search}>
        <Icon name="search" />
      </button>
    </form>
  );
}

function Menu({ place }: { place: string }): VNode {
  const session = useContext(SessionContext);
  const current = PLACES.get(place)?.menu ?? place;
  const items = MENU.filter(({ id, isPublic }) => {
    if (session === undefined) return id === 'overview' || id === 'verify';
    return isPublic || session.credential !== undefined;
  });
  const menu = useRef<HTMLElement>(null);
  // On a phone, the menu is a strip that scrolls sideways.
  useLayoutEffect(() => {
    const link = menu.current?.querySelector<HTMLElement>('[aria-current]');
    if (link) menu.current?.scrollTo({ left: link.offsetLeft - (menu.current.clientWidth - link.offsetWidth) / 2 });
  }, [current, items.length]);
  return (
    <nav class="sections no-print" aria-label={t.menu} ref={menu}>
      {items.map(({ id, icon }) => (
        <a key={id} href={`#${id}`} aria-current={id === current ? 'page' : undefined}>
          <Icon name={icon} />
          {w[id]}
        </a>
      ))}
    </nav>
  );
}

interface FrameProps {
  route: Route;
  /** Given while a token is in use. */
  onSignOut: (() => void) | undefined;
  children: ComponentChildren;
}

export function Frame({ route: { place, argument }, onSignOut, children }: FrameProps): VNode {
  const session = useContext(SessionContext);
  // The status is not refreshed without a connection, or on the verifier's screen.
  const isOnline = useObservable(isConnected);
  const main = useRef<HTMLElement>(null);
  const focusHeading = (): void => main.current?.querySelector('h1')?.focus({ preventScroll: true });
  const isFirstScreen = useRef(true);
  useEffect(() => {
    if (!isFirstScreen.current) {
      window.scrollTo(0, 0);
      focusHeading();
    }
    isFirstScreen.current = false;
  }, [place, argument]);
  return (
    <div class="explorer">
      <header class="masthead no-print">
        <button type="button" class="skip" onClick={focusHeading}>
          {t.skip}
        </button>
        {/* Accessibility tools take the links to `#NAME` that precede a page's first other link for skip links. */}
        <a class="brand" href="#/overview">
          <bdi>{givenName(session?.status.name ?? 'Syndic')}</bdi>
        </a>
        {session !== undefined && <SearchBox isPublic={session.credential === undefined} />}
        <div class="masthead-tools">
          {session?.credential !== undefined && (
            <>
              <span class="credential muted small">{credentialText(session.credential)}</span>
              {isOnline && place !== 'verify' && (
                <a href="#node">
                  <SyncBadge status={session.status} />
                </a>
              )}
            </>
          )}
          {onSignOut !== undefined && (
            <Button kind="quiet" small onClick={onSignOut}>
              {t.signOut}
            </Button>
          )}
          <LanguageSwitch />
        </div>
      </header>
      <Menu place={place} />
      <main ref={main}>{children}</main>
      <footer class="no-print small">
        <OtherPages />
        {session?.credential !== undefined && (
          <span class="credential muted">{credentialText(session.credential)}</span>
        )}
      </footer>
    </div>
  );
}

function OtherPages(): VNode {
  const testNetwork = useTestNetwork();
  return (
    <nav aria-label={t.otherPages}>
      {testNetwork && <a href="/start">{startWords.title}</a>} <a href="wallet">{w.wallet}</a>{' '}
      <a href="cashier">{w.till}</a> <a href="merchant">{w.desk}</a> <a href="treasury">{t.treasury}</a>{' '}
      <a href="console">{t.console}</a>
    </nav>
  );
}
