// The screen that replaces the wallet's key. The new key is backed up first, because the old backup stops working.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Identity } from '../shared/keystore.ts';
import { Button, ErrorNotice, Field, Form, Loaded, Notice } from '../shared/ui/index.ts';
import { KeyGrants, loadGrants } from '../shared/ui/key-grants.tsx';
import { usedLedgers } from '../shared/voucher-keys.ts';
import { BackupChoices, isBackedUp } from './backup.tsx';
import { useWallet } from './context.ts';
import { prepareNewKey } from './key-replacement.ts';
import { PIN_FIELD } from './pin.tsx';
import { Screen } from './screen.tsx';

export const replaceKeyWords = defineMessages(
  {
    title: 'Replace the key',
    why:
      'Do this if you have lost another device with this wallet, or somebody may have seen your backup. ' +
      'Your account number, money and vouchers stay.',
    pin: 'PIN',
    create: 'Make a new key',
    backUp: 'Back up the new key first. Keep the old backup until the key is replaced.',
    ends:
      'Your old backup, your passkey and your other devices stop opening this account. Its payment codes, tills, ' +
      'open approval requests and scheduled payment files end. Direct debits and standing orders continue.',
    reserved: 'The old key can still use your open gift links and voucher codes. Take them back under Reserved.',
    elsewhere:
      'Vouchers at other banks stay on this device and in the old backup, but not in the new one. Use them soon.',
    notOwn: 'This is not one of the account’s own keys, so it cannot replace them.',
  },
  {
    title: '更换密钥',
    why: '如果装有此卡包的其他设备丢失，或备份可能已泄露，请更换密钥。账号、余额和卡券保持不变。',
    pin: '解锁密码',
    create: '生成新密钥',
    backUp: '请先备份新密钥。更换完成前，请保留原备份。',
    ends: '原备份、通行密钥和其他设备将无法再打开此账户。付款码、收银台、待审批申请和已预约的付款文件将失效。自动扣款和定期转账不受影响。',
    reserved: '原密钥仍可使用未领完的红包、转赠链接和券码，请在“进行中”里收回。',
    elsewhere: '其他银行的卡券仍保留在本机和原备份中，新备份不包含这些卡券，请尽快使用。',
    notOwn: '此密钥不是账户本身的密钥，无法更换。',
  },
);
const t = replaceKeyWords;

export function ReplaceKey(): JSX.Element {
  const wallet = useWallet();
  const { account, client, identity, reservations, review } = wallet;
  const [pin, setPin] = useState('');
  const [fresh, setFresh] = useState<Identity>();
  const grants = useLoad(() => loadGrants(client, account), []);
  const create = useAction(async () => setFresh(await prepareNewKey(wallet, identity.hasPin ? pin : undefined)));
  const replace = useAction(async ({ publicKey }: Identity) => {
    if (!(await isBackedUp(publicKey))) throw new UserError(t.backUp);
    const ledgers = await usedLedgers(account);
    review({
      id: `replace-key:${publicKey}`,
      title: t.title,
      confirm: t.title,
      details: (
        <>
          <p>{t.ends}</p>
          {reservations.length > 0 && <Notice tone="warning">{t.reserved}</Notice>}
          {ledgers.length > 0 && <Notice tone="warning">{t.elsewhere}</Notice>}
        </>
      ),
      receipt: { result: 'keyReplaced', next: '', isShownByNext: true },
      instructions: async () => {
        const own = await client.get('/v1/accounts/{account}', { path: { account } });
        if (!own.keys.some(({ key }) => key === identity.publicKey)) throw new UserError(t.notOwn);
        const keys = own.keys.map(({ key, weight }) => ({ key: key === identity.publicKey ? publicKey : key, weight }));
        return [{ type: 'AccountSetKeys', account, keys: { threshold: own.threshold, keys } }];
      },
    });
  });
  const step = fresh ? (
    <>
      <p>{t.backUp}</p>
      <BackupChoices account={account} identity={{ ...fresh, accounts: [account] }} />
      <ErrorNotice error={replace.error} />
      <Button block onClick={() => replace.run(fresh)}>
        {t.title}
      </Button>
    </>
  ) : (
    <Form onSubmit={create.run}>
      <p>{t.why}</p>
      {identity.hasPin && <Field label={t.pin} {...PIN_FIELD} value={pin} onValue={setPin} />}
      <ErrorNotice error={create.error} />
      <Button type="submit" block busy={create.busy}>
        {t.create}
      </Button>
    </Form>
  );
  return (
    <Screen title={t.title} parent="me">
      <Loaded of={grants}>
        {(all) => (
          <>
            <KeyGrants grants={all} />
            {step}
          </>
        )}
      </Loaded>
    </Screen>
  );
}
