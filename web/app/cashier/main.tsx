// The till, served at /cashier.
import { useEffect, useState } from 'preact/hooks';
import { date } from '../shared/format.ts';
import { useAction, useLoad, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { forgetAllKeys } from '../shared/keystore.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { keepForOffline } from '../shared/offline.ts';
import { unfinished } from '../shared/once.ts';
import { ConfirmSheet, IconButton, Loaded, Notice, Page, TabBar, Text } from '../shared/ui/index.ts';
import { Arrivals } from './arrivals.tsx';
import { Checkout } from './checkout.tsx';
import { CopyNotice } from './copy-notice.tsx';
import { useCatchUp } from './earning.tsx';
import { Interrupted } from './interrupted.tsx';
import { PairScreen, PairWithLink, UnsafeKey } from './pair.tsx';
import { mentionsPairing } from './pairing.ts';
import { Returns } from './returns.tsx';
import { loadSession, type Till } from './session.ts';
import { DAY } from './takings.ts';
import { Today } from './today.tsx';
import { conclude, type UndoNote } from './undo.ts';
import './till.css';

const t = defineMessages(
  {
    title: 'Till',
    sections: 'Sections',
    sale: 'Sale',
    returns: 'Returns',
    today: 'Today',
    expiresSoon: (day: string) => `This till’s key expires on ${day}. Add a new till in the merchant desk before then.`,
    about: 'About this till',
    shop: 'Shop',
    account: 'Account',
    name: 'Till',
    until: 'Valid until',
    unpair: 'Unpair this device',
  },
  {
    title: '收银台',
    sections: '功能',
    sale: '收银',
    returns: '退货',
    today: '今日',
    expiresSoon: (day) => `本收银台的授权将于 ${day} 到期，请提前在商家后台重新添加。`,
    about: '收银台信息',
    shop: '店铺',
    account: '账户',
    name: '收银台',
    until: '授权有效期至',
    unpair: '解除绑定',
  },
);

/** Completes what a reload interrupted. The sale in progress collects the outcome of its own payment or request. */
async function finishSubmissions(till: Till): Promise<void> {
  for (const { id, outcome } of await unfinished<UndoNote>('cashier')) {
    const result = await outcome;
    if (!id.startsWith('charge:')) await conclude(till, result);
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function PairedTill({ till, recheck }: { till: Till; recheck: () => void }) {
  const [route, go] = useRoute();
  const [isAboutOpen, setAboutOpen] = useState(false);
  const resumed = useLoad(() => finishSubmissions(till), []);
  useCatchUp(till);
  const [recorded, setRecorded] = useState(0);
  const unpair = useAction(async () => {
    await forgetAllKeys('cashier');
    recheck();
  });
  const [section, ...rest] = route.split('/');
  const tab = section === 'returns' || section === 'today' ? section : 'sale';
  const number = decoded(rest.join('/'));
  const openSale = (sale: string): void => go(`returns/${encodeURIComponent(sale)}`);
  const tabs = [
    { id: 'sale', label: t.sale, icon: 'scan' },
    { id: 'returns', label: t.returns, icon: 'undo' },
    { id: 'today', label: t.today, icon: 'chart' },
  ] as const;
  return (
    <Page
      title={<Text>{till.shop}</Text>}
      subtitle={<Text>{till.label}</Text>}
      wide
      actions={<IconButton icon="settings" label={t.about} onClick={() => setAboutOpen(true)} />}
      nav={<TabBar label={t.sections} items={tabs} current={tab} onSelect={(id) => go(id)} />}
    >
      {till.until - ledgerNow() < 3 * DAY && <Notice tone="warning">{t.expiresSoon(date(till.until))}</Notice>}
      <CopyNotice till={till} isSelling={tab === 'sale'} />
      {!resumed.loading && <Interrupted till={till} onRecorded={() => setRecorded((count) => count + 1)} />}
      <Arrivals till={till} isSelling={tab === 'sale'} />
      {tab === 'sale' && <Checkout key={till.account} till={till} onRefused={recheck} />}
      {tab === 'returns' && (
        <Returns key={`${number}:${resumed.loading}:${recorded}`} till={till} number={number} onFind={openSale} />
      )}
      {tab === 'today' && <Today key={recorded} till={till} onOpen={openSale} />}
      {isAboutOpen && (
        <ConfirmSheet
          title={t.about}
          facts={[
            [t.shop, <Text key="shop">{till.shop}</Text>],
            [t.account, till.account],
            [t.name, <Text key="name">{till.label}</Text>],
            [t.until, date(till.until)],
          ]}
          confirm={t.unpair}
          danger
          busy={unpair.busy}
          error={unpair.error}
          onConfirm={() => unpair.run()}
          onClose={() => setAboutOpen(false)}
        />
      )}
    </Page>
  );
}

/** `onChange` starts the page again, so that nothing of the previous key stays on the screen. */
function TillPage({
  link,
  setLink,
  onChange,
}: {
  link?: string;
  setLink: (link: string) => void;
  onChange: () => void;
}) {
  const loaded = useLoad(loadSession, [], { every: 30_000 });
  if (link === undefined && loaded.data?.state === 'ready') {
    return <PairedTill till={loaded.data.till} recheck={loaded.reload} />;
  }
  return (
    <Page title={t.title}>
      <Loaded of={loaded}>
        {(session) => {
          if (link !== undefined) return <PairWithLink link={link} session={session} onDone={onChange} />;
          if (session.state === 'unsafe') return <UnsafeKey onDone={onChange} />;
          return <PairScreen session={session} onLink={setLink} />;
        }}
      </Loaded>
    </Page>
  );
}

function App() {
  const [link, setLink] = useState<string>();
  const [generation, setGeneration] = useState(0);
  useEffect(
    () =>
      onFragment((fragment) => {
        if (mentionsPairing(fragment)) setLink(fragment);
        return mentionsPairing(fragment);
      }),
    [],
  );
  const restart = (): void => {
    setLink(undefined);
    setGeneration((count) => count + 1);
  };
  return <TillPage key={generation} link={link} setLink={setLink} onChange={restart} />;
}

mount(App, () => t.title);
keepForOffline('cashier');
