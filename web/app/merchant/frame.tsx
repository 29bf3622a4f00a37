// The signed-in desk: loads the shop, completes what a reload interrupted, and shows the screen of the route.
import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Pairing } from '../cashier/pairing.ts';
import { type Load, useLoad, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { acknowledge, unfinished } from '../shared/once.ts';
import { Button, ErrorNotice, Loading, Notice, Page, Row, TabBar, Text, toast } from '../shared/ui/index.ts';
import { useAwardSender } from './award-sender.ts';
import { AccountNotice } from './bank-notices.tsx';
import { CampaignScreen } from './campaign.tsx';
import { loadPortfolio } from './campaigns.ts';
import { Cash, cashNames } from './cash.tsx';
import { Dashboard } from './dashboard.tsx';
import type { Desk } from './desk.ts';
import { NewCampaign } from './new-campaign.tsx';
import { Proposals } from './proposals.tsx';
import { Recovery } from './recovery.tsx';
import { Sales } from './sales.tsx';
import { SCREENS } from './screens.ts';
import { openShop } from './session.ts';
import { LinkScreen, SheetScreen } from './share.tsx';
import { Staff } from './staff.tsx';
import { templateNames, TEMPLATES } from './templates.ts';

export const frameText = defineMessages(
  {
    title: 'Merchant desk',
    sections: 'Sections',
    home: 'Home',
    sales: 'Sales',
    getPaid: 'Get paid',
    more: 'More',
    staff: 'Tills and staff',
    signOut: 'Sign out',
    signOutText: 'The key is deleted from this device. To sign in again, you need the key file or the staff link.',
    finishing: 'Finishing your last change…',
    finished: 'Your last change was saved.',
    failed: 'Your last change was not confirmed. Check the figures below before you repeat it.',
  },
  {
    title: '商家后台',
    sections: '功能',
    home: '首页',
    sales: '交易明细',
    getPaid: '收款',
    more: '更多',
    staff: '收银台与员工',
    signOut: '退出登录',
    signOutText: '密钥将从本设备删除。再次登录需要密钥文件或员工链接。',
    finishing: '正在完成上一次操作…',
    finished: '上一次操作已完成。',
    failed: '上一次操作未能确认完成，请先核对下方数据，再决定是否重试。',
  },
);
const t = frameText;

interface Screen {
  tab?: 'sales' | 'get-paid' | 'staff' | 'more';
  title?: string;
  /** The route to which the back button leads. */
  back?: string;
  content: ComponentChildren;
}

function Menu({ tab }: { tab: Screen['tab'] }) {
  return (
    <ul class="list">
      {SCREENS.filter((each) => each.tab === tab).map(({ route, icon, title, hint }) => (
        <Row key={route} icon={icon} title={title()} detail={hint()} href={`#/${route}`} />
      ))}
    </ul>
  );
}

function screenOf(route: string, desk: Desk): Screen {
  const [section, ...path] = route.split('/');
  const [name, series, serials = ''] = path;
  if (section === 'sales') return { tab: section, content: <Sales {...desk} /> };
  if (section === 'staff') return { tab: section, content: <Staff {...desk} /> };
  if (section === 'get-paid' || section === 'more') return { tab: section, content: <Menu tab={section} /> };
  const listed = SCREENS.find((each) => each.route === section);
  if (listed) {
    const { tab, title, View } = listed;
    return { tab, title: title(), back: path.length > 0 ? section : tab, content: <View {...desk} path={path} /> };
  }
  if ((section === 'top-up' || section === 'pay-out') && desk.shop.isOwner) {
    return { title: cashNames[section], back: '', content: <Cash key={section} {...desk} kind={section} /> };
  }

  const template = TEMPLATES.find((each) => each === name);
  if (section === 'new' && template && desk.shop.isOwner && desk.shop.prefix) {
    const content = <NewCampaign key={route} {...desk} template={template} rewardFor={series} />;
    return { title: templateNames[template], back: '', content };
  }
  const campaign = desk.portfolio.campaigns.find(({ asset }) => asset === name);
  if (section !== 'campaign' || !campaign) return { content: <Dashboard {...desk} /> };
  const Handout = series === 'link' ? LinkScreen : series === 'sheet' ? SheetScreen : undefined;
  return {
    title: campaign.name,
    back: Handout ? `campaign/${campaign.asset}` : '',
    content: Handout ? (
      <Handout key={route} {...desk} campaign={campaign} serials={serials} />
    ) : (
      <CampaignScreen key={route} {...desk} campaign={campaign} rewardFor={series === 'reward' ? serials : undefined} />
    ),
  };
}

/** Waits for the changes that an earlier visit left open, so that nobody repeats one that is about to be applied. */
async function finishChanges(go: Desk['go'], onWait: () => void): Promise<{ hasFailed: boolean }> {
  let hasFailed = false;
  for (const { id, note, outcome, precedesLink } of await unfinished<{ route: string } | undefined>('merchant')) {
    onWait();
    const { state } = await outcome;
    if (state === 'applied') {
      toast(t.finished);
      if (note && !precedesLink) go(note.route, { replace: true });
    }
    hasFailed ||= state !== 'applied';
    await acknowledge('merchant', id);
  }
  return { hasFailed };
}

async function loadDesk({ account, seed }: Pairing) {
  const started = performance.now();
  const shop = await openShop(account, seed);
  return { started, shop, portfolio: await loadPortfolio(shop) };
}

interface Props {
  credentials: Pairing;
  onSignOut: () => void;
}

export function Frame(props: Props) {
  const [, go] = useRoute();
  const [isFinishing, setFinishing] = useState(false);
  const finished = useLoad(() => finishChanges(go, () => setFinishing(true)), []);
  if (finished.data) return <LoadedFrame {...props} hasFailed={finished.data.hasFailed} />;
  return (
    <Page title={t.title}>
      {isFinishing && <Notice>{t.finishing}</Notice>}
      {finished.loading ? <Loading /> : <ErrorNotice error={finished.error} onRetry={finished.reload} />}
    </Page>
  );
}

function LoadedFrame({ credentials, onSignOut, hasFailed }: Props & { hasFailed: boolean }) {
  const polled = useLoad(() => loadDesk(credentials), [credentials], { every: 15_000 });
  const [refreshed, setRefreshed] = useState<typeof polled.data>();
  const data = refreshed && refreshed.started > (polled.data?.started ?? 0) ? refreshed : polled.data;

  if (!data) {
    return (
      <Page title={t.title}>
        {polled.error === undefined ? (
          <Loading />
        ) : (
          <div class="stack">
            <ErrorNotice error={polled.error} onRetry={polled.reload} />
            <Button kind="secondary" onClick={onSignOut}>
              {t.signOut}
            </Button>
          </div>
        )}
      </Page>
    );
  }
  // A failed refresh must not look like a failed change: the poll reports it, and tries again.
  const refresh = (): Promise<void> => loadDesk(credentials).then(setRefreshed, polled.reload);
  return <OpenFrame {...data} polled={polled} refresh={refresh} onSignOut={onSignOut} hasFailed={hasFailed} />;
}

interface OpenProps extends Pick<Desk, 'shop' | 'portfolio' | 'refresh'>, Pick<Props, 'onSignOut'> {
  polled: Load<unknown>;
  hasFailed: boolean;
}

function OpenFrame({ shop, portfolio, polled, refresh, onSignOut, hasFailed }: OpenProps) {
  const [route, go] = useRoute();
  const firstRoute = useRef(route);
  const unsent = useAwardSender(shop, portfolio, refresh);
  const { tab, title, back, content } = screenOf(route, { shop, portfolio, unsent, refresh, go });
  const tabs = [
    { id: 'home', label: t.home, icon: 'home' },
    { id: 'sales', label: t.sales, icon: 'list' },
    { id: 'get-paid', label: t.getPaid, icon: 'qr' },
    { id: 'staff', label: t.staff, icon: 'users' },
    { id: 'more', label: t.more, icon: 'more' },
  ] as const;
  return (
    <Page
      title={<Text>{title ?? shop.name}</Text>}
      subtitle={title ? <Text>{shop.name}</Text> : shop.account}
      wide
      onBack={back === undefined ? undefined : () => go(back)}
      actions={
        back === undefined && (
          <Button kind="quiet" small onClick={onSignOut}>
            {t.signOut}
          </Button>
        )
      }
      nav={<TabBar label={t.sections} items={tabs} current={tab ?? 'home'} onSelect={(id) => go(id)} />}
    >
      {hasFailed && route === firstRoute.current && <Notice tone="warning">{t.failed}</Notice>}
      <ErrorNotice error={polled.error} onRetry={polled.reload} />
      <AccountNotice shop={shop} />
      <Recovery shop={shop} refresh={refresh} />
      {shop.isSigner && shop.keys.length > 1 && <Proposals shop={shop} refresh={refresh} />}
      {content}
    </Page>
  );
}
