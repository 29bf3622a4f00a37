// Adding and removing the passkey.
import type { JSX } from 'preact';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { setPasskey } from '../shared/keystore.ts';
import { Button, ErrorNotice, Notice, toast } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';
import { addPasskey, passkeyWords } from './passkey.ts';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    hint: 'Unlock this wallet with your fingerprint, face or screen lock. Your device asks twice while you set it up.',
    noBackup: 'A passkey does not restore the wallet on another device. Keep your recovery phrase.',
    needsPin: 'Set a PIN first. It unlocks the wallet when the passkey is not available.',
    setPin: 'Set a PIN',
    add: 'Add a passkey',
    remove: 'Remove the passkey',
    added: 'The passkey is added',
    removed: 'The passkey is removed',
  },
  {
    hint: '用指纹、面容或锁屏密码解锁卡包。设置时需要验证两次。',
    noBackup: '通行密钥不能在其他设备上恢复卡包，请继续保管好助记词。',
    needsPin: '请先设置解锁密码，以便在通行密钥不可用时解锁。',
    setPin: '设置解锁密码',
    add: '添加通行密钥',
    remove: '移除通行密钥',
    added: '通行密钥已添加',
    removed: '通行密钥已移除',
  },
);

export function PasskeyScreen(): JSX.Element {
  const { account, identity, go, reopen } = useWallet();
  const { hasPin, passkey } = identity;
  const change = useAction(async () => {
    await (passkey ? setPasskey('wallet', identity.publicKey, undefined) : addPasskey(identity, account));
    toast(passkey ? t.removed : t.added);
    go('me', { replace: true });
    reopen(identity);
  });
  return (
    <Screen title={passkeyWords.title} parent="me">
      <p>{t.hint}</p>
      <p class="muted">{t.noBackup}</p>
      <ErrorNotice error={change.error} />
      {hasPin ? (
        <Button kind={passkey ? 'secondary' : 'primary'} block busy={change.busy} onClick={() => change.run()}>
          {passkey ? t.remove : t.add}
        </Button>
      ) : (
        <>
          <Notice>{t.needsPin}</Notice>
          <Button block onClick={() => go('pin/passkey')}>
            {t.setPin}
          </Button>
        </>
      )}
    </Screen>
  );
}
