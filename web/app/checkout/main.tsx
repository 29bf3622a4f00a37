// The page to which a shop sends its customer. It needs no wallet and signs nothing.
import { useEffect, useState } from 'preact/hooks';
import { type Checkout, CHECKOUT_REFRESH, loadCheckout } from '../shared/checkout.ts';
import { useLoad, useNow } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, pageUrl } from '../shared/ledger.ts';
import { onFragment } from '../shared/links.ts';
import { mount } from '../shared/mount.tsx';
import { useTestNetwork } from '../shared/test-network.ts';
import { BackToShop, CheckoutCard, checkoutText } from '../shared/ui/checkout.tsx';
import { HandOff } from '../shared/ui/hand-off.tsx';
import { Empty, Loaded, Notice, Page } from '../shared/ui/index.ts';
import { OpenAs } from '../shared/ui/open-as.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import { routeOfFragment } from '../wallet/links.ts';

const t = defineMessages(
  {
    title: 'Checkout',
    openWallet: 'Open my wallet',
    scan: 'Or scan this code with the wallet on your phone. This page then shows the result.',
    code: 'QR code of this checkout',
    closing: 'The time is up. Checking whether it was completed at the last moment…',
    damaged: 'This link is incomplete',
    damagedHint: 'Go back to the shop and open the link again.',
  },
  {
    title: '在线付款',
    openWallet: '打开我的卡包',
    scan: '也可以用手机卡包扫码，结果会显示在本页。',
    code: '付款二维码',
    closing: '已到截止时间，正在确认最终结果…',
    damaged: '链接不完整',
    damagedHint: '请返回商家页面，重新打开链接。',
  },
);

function WaysToPay({ checkout }: { checkout: Checkout }) {
  const fragment = `pay=${checkout.request}`;
  const [testNetwork, chain] = [useTestNetwork(), useLoad(chainId, []).data];
  // Only a block ends a checkout.
  if (useNow() >= Number(checkout.until)) return <Notice>{t.closing}</Notice>;
  return (
    <>
      <a class="button button-primary" href={`wallet#${fragment}`}>
        {t.openWallet}
      </a>
      {testNetwork && <OpenAs url={pageUrl('wallet', fragment)} chain={chain} />}
      <HandOff path={`wallet#${fragment}`} />
      <p class="muted small center">{t.scan}</p>
      <QrCode text={pageUrl('wallet', fragment)} label={t.code} />
    </>
  );
}

function CheckoutPage({ id }: { id: string }) {
  const [hasEnded, setEnded] = useState(false);
  const loaded = useLoad(() => loadCheckout(id), [], { every: hasEnded ? undefined : CHECKOUT_REFRESH });
  const status = loaded.data?.status ?? 'open';
  useEffect(() => setEnded(status !== 'open'), [status]);
  return (
    <Page title={loaded.data ? checkoutText.kinds[loaded.data.kind] : t.title}>
      <Loaded of={loaded}>
        {(checkout) => (
          <>
            <CheckoutCard checkout={checkout} />
            {status === 'open' && <WaysToPay checkout={checkout} />}
            <BackToShop url={checkout.return_url} kind={status === 'open' ? 'quiet' : 'primary'} />
          </>
        )}
      </Loaded>
    </Page>
  );
}

function App() {
  const [fragment, setFragment] = useState(location.hash.slice(1));
  useEffect(
    () =>
      onFragment((changed) => {
        setFragment(changed);
        return false;
      }),
    [],
  );
  const [name, id] = routeOfFragment(fragment)?.split('/') ?? [];
  if (name === 'request' && id) return <CheckoutPage key={id} id={id} />;
  return (
    <Page title={t.title}>
      <Empty icon="link" title={t.damaged}>
        {t.damagedHint}
      </Empty>
    </Page>
  );
}

mount(App, () => t.title);
