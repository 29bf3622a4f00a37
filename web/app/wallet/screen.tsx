// The frames of the wallet's screens: a tab, or a screen with a back button.
import type { ComponentChildren, JSX } from 'preact';
import { defineMessages } from '../shared/i18n.ts';
import { Page, TabBar } from '../shared/ui/index.ts';
import { AccountNotice } from './account-notice.tsx';
import { BidReminders } from './bid-reminders.tsx';
import { useWallet } from './context.ts';

const t = defineMessages(
  { sections: 'Sections', cards: 'Cards', activity: 'Activity', market: 'Market', me: 'Me' },
  { sections: '导航', cards: '卡包', activity: '账单', market: '集市', me: '我的' },
);

interface Props {
  title: string;
  children: ComponentChildren;
}

export function Tab({ id, title, children }: Props & { id: string }): JSX.Element {
  const { go } = useWallet();
  const tabs = [
    { id: '', label: t.cards, icon: 'wallet' as const },
    { id: 'activity', label: t.activity, icon: 'history' as const },
    { id: 'market', label: t.market, icon: 'swap' as const },
    { id: 'me', label: t.me, icon: 'user' as const },
  ];
  return (
    <Page title={title} nav={<TabBar label={t.sections} items={tabs} current={id} onSelect={go} />}>
      <AccountNotice />
      <BidReminders />
      {children}
    </Page>
  );
}

/** `parent` is the route that the back button leads to. */
export function Screen({ title, parent = '', children }: Props & { parent?: string }): JSX.Element {
  const { go } = useWallet();
  const back = () => {
    go(parent, { replace: true });
  };
  return (
    <Page title={title} onBack={back}>
      <AccountNotice />
      {children}
    </Page>
  );
}

/** The address of a route, for links. */
export const hrefOf = (route: string): string => `#/${route}`;
