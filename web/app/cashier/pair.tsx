// What a till shows while it has no usable key, and the confirmation before it changes to another one.
import { useState } from 'preact/hooks';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { forgetAllKeys } from '../shared/keystore.ts';
import { Button, ErrorNotice, Facts, Field, Form, Loading, Notice, Sheet, Text } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { readPairing } from './pairing.ts';
import { inspectPairing, pair, replaceShopKey, type Session, type Till } from './session.ts';

const t = defineMessages(
  {
    title: 'Pair this till',
    how: 'In the merchant desk, open “Tills and staff” and add a till. Then scan its QR code, or open its link here.',
    safe: 'A till cannot spend the shop’s money. It refunds and sells gift cards only within daily limits.',
    scan: 'Scan the pairing code',
    link: 'Pairing link',
    pair: 'Pair',
    revoked: 'This till was revoked, or the shop’s signers changed, which ends all tills. Add it in the desk again.',
    expired: (when: string) => `This till’s key expired on ${when}. Pair it again to continue.`,
    unsafeTitle: 'This device holds a key that can spend the shop’s money',
    unsafe:
      'Replace it with a till key, which can only redeem vouchers, take returns and receive payments. ' +
      'The shop’s key is then deleted from this device, so check that you still have its key file.',
    replace: 'Replace it with a till key',
    remove: 'Delete the key and pair instead',
    changeTitle: 'Change this till’s pairing?',
    change: 'Vouchers and payments will go to the shop below. Continue only if this link came from your own shop.',
    deletesShopKey: 'This deletes the shop’s own key from this device. Check that you still have its key file.',
    now: 'Paired now',
    next: 'New pairing',
    confirm: 'Change the pairing',
  },
  {
    title: '绑定收银台',
    how: '在商家后台打开“收银台与员工”，添加收银台，然后用本设备扫描绑定码或打开绑定链接。',
    safe: '收银台不能动用店铺资金；退款和出售礼品卡均以店主设定的每日限额为限。',
    scan: '扫描绑定码',
    link: '绑定链接',
    pair: '绑定',
    revoked: '本收银台已被停用，或因店铺变更签署人而失效。请在商家后台重新添加并绑定。',
    expired: (when) => `本收银台的授权已于 ${when} 到期，请重新绑定。`,
    unsafeTitle: '本设备上的密钥可以动用店铺资金',
    unsafe: '请换成收银专用密钥，它只能核销、退券和收款。更换后，店铺密钥将从本设备删除，请先确认密钥文件已妥善保存。',
    replace: '换成收银专用密钥',
    remove: '删除密钥，改用绑定码',
    changeTitle: '更换绑定？',
    change: '更换后，核销和收款都将计入下面的店铺。请确认链接来自本店。',
    deletesShopKey: '店铺密钥将从本设备删除，请先确认密钥文件已妥善保存。',
    now: '当前绑定',
    next: '新的绑定',
    confirm: '确认更换',
  },
);

export function PairScreen({ session, onLink }: { session: Session; onLink: (link: string) => void }) {
  const [link, setLink] = useState('');
  const [isScanning, setScanning] = useState(false);
  return (
    <div class="stack till-narrow">
      {session.state === 'revoked' && <Notice tone="danger">{t.revoked}</Notice>}
      {session.state === 'expired' && <Notice tone="danger">{t.expired(dateTime(session.until))}</Notice>}
      <section class="card stack">
        <h2>{t.title}</h2>
        <p>{t.how}</p>
        <Button kind="primary" icon="scan" block onClick={() => setScanning(true)}>
          {t.scan}
        </Button>
        <Form onSubmit={() => onLink(link)}>
          <Field label={t.link} spellcheck={false} value={link} onValue={setLink} />
          <Button type="submit" kind="secondary" block>
            {t.pair}
          </Button>
        </Form>
        <p class="muted small">{t.safe}</p>
      </section>
      {isScanning && (
        <Sheet title={t.scan} onClose={() => setScanning(false)}>
          <Scanner onScan={onLink} />
        </Sheet>
      )}
    </div>
  );
}

interface PairingProps {
  link: string;
  session: Session;
  onDone: () => void;
}

const describe = (till: Till) => <Text>{`${till.shop} (${till.account}) · ${till.label}`}</Text>;

/** A till asks before it changes its key: a stranger's link would send its takings to the stranger. */
export function PairWithLink({ link, session, onDone }: PairingProps) {
  const current = session.state === 'ready' ? describe(session.till) : session.state !== 'unpaired' && session.account;
  const accept = useAction(async () => {
    await pair(readPairing(link));
    onDone();
  });
  const offered = useLoad(async () => {
    const till = await inspectPairing(readPairing(link));
    const isSameKey = session.state === 'ready' && session.till.signer.publicKey === till.signer.publicKey;
    if (current && !isSameKey) return till;
    accept.run();
    return undefined;
  }, [link]);

  const error = offered.error ?? accept.error;
  if (error === undefined && !offered.data) return <Loading />;
  return (
    <section class="card stack till-narrow">
      <ErrorNotice error={error} />
      {current && offered.data && (
        <>
          <h2>{t.changeTitle}</h2>
          <Notice tone="warning">{t.change}</Notice>
          {session.state === 'unsafe' && <Notice tone="danger">{t.deletesShopKey}</Notice>}
          <Facts
            items={[
              [t.now, current],
              [t.next, describe(offered.data)],
            ]}
          />
          <Button kind="primary" block busy={accept.busy} onClick={() => accept.run()}>
            {t.confirm}
          </Button>
        </>
      )}
      <Button kind="secondary" block onClick={onDone}>
        {offered.data ? common.cancel : common.back}
      </Button>
    </section>
  );
}

export function UnsafeKey({ onDone }: { onDone: () => void }) {
  const change = useAction(async (how: () => Promise<void>) => {
    await how();
    onDone();
  });
  return (
    <section class="card stack till-narrow">
      <h2>{t.unsafeTitle}</h2>
      <Notice tone="warning">{t.unsafe}</Notice>
      <ErrorNotice error={change.error} />
      <Button kind="primary" block busy={change.busy} onClick={() => change.run(replaceShopKey)}>
        {t.replace}
      </Button>
      <Button kind="quiet" block onClick={() => change.run(() => forgetAllKeys('cashier'))}>
        {t.remove}
      </Button>
    </section>
  );
}
