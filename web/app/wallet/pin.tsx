// The optional PIN: setting it, unlocking with it, and locking again.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { errorText } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { type Identity, loadKey, setPin, unlockKey } from '../shared/keystore.ts';
import { Button, Empty, ErrorNotice, Field, Form, Page, toast } from '../shared/ui/index.ts';
import { ApplyButton } from './apply.tsx';
import { MINUTE, type Session, useWallet } from './context.ts';
import { EarlierWallets } from './earlier-wallets.tsx';
import { bind, useInput } from './fields.tsx';
import { canUsePasskey, passkeyWords, unlockWithPasskey } from './passkey.ts';
import { RestoreForm } from './restore.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    locked: 'Your wallet is locked',
    pin: 'PIN',
    unlock: 'Unlock',
    forgot: 'I forgot my PIN',
    hint: 'The wallet asks for the PIN each time it opens. If you forget it, only your backup restores the wallet.',
    newPin: 'New PIN',
    repeat: 'Repeat the PIN',
    rule: 'Use 6 to 12 digits.',
    differs: 'The two PINs differ.',
    set: 'Set the PIN',
    remove: 'Remove the PIN',
    isSet: 'The PIN is set',
    isRemoved: 'The PIN is removed',
  },
  {
    locked: '卡包已锁定',
    pin: '解锁密码',
    unlock: '解锁',
    forgot: '忘记密码',
    hint: '设置后，每次打开卡包都需要输入。忘记密码时，只能通过备份恢复。',
    newPin: '新密码',
    repeat: '再次输入',
    rule: '请使用 6 到 12 位数字。',
    differs: '两次输入的密码不一致。',
    set: '设置密码',
    remove: '关闭解锁密码',
    isSet: '解锁密码已设置',
    isRemoved: '解锁密码已关闭',
  },
);

export const PIN_FIELD = { type: 'password', inputMode: 'numeric', autocomplete: 'off' } as const;
const LOCK_AFTER = 5 * MINUTE;

/** Locks a wallet with a PIN when the user comes back after a while. */
export function useAutoLock({ identity, reopen }: Session): void {
  useEffect(() => {
    let hiddenAt = Date.now();
    const onChange = () => {
      if (document.hidden) hiddenAt = Date.now();
      else if (identity.hasPin && Date.now() - hiddenAt > LOCK_AFTER) reopen();
    };
    document.addEventListener('visibilitychange', onChange);
    return () => document.removeEventListener('visibilitychange', onChange);
  }, [identity.hasPin]);
}

export function Unlock({ onUnlocked }: { onUnlocked: (identity?: Identity) => void }): JSX.Element {
  const [pin, setText] = useState('');
  const unlock = useAction(async () => onUnlocked(await unlockKey('wallet', pin.normalize('NFKC'))));
  const key = useLoad(() => loadKey('wallet'), []).data;
  const passkey = useAction(async () => {
    if (key) onUnlocked(await unlockWithPasskey(key));
  });
  const hasPasskey = key?.passkey !== undefined && canUsePasskey();
  const error = unlock.error === undefined ? undefined : errorText(unlock.error);
  return (
    <Page title={words.wallet}>
      <div class="stack">
        <Empty icon="lock" title={t.locked} />
        {hasPasskey && (
          <Button icon="user" block busy={passkey.busy} onClick={() => passkey.run()}>
            {passkeyWords.unlock}
          </Button>
        )}
        <ErrorNotice error={passkey.error} />
        <Form onSubmit={unlock.run}>
          <Field label={t.pin} {...PIN_FIELD} value={pin} onValue={setText} error={error} />
          <Button type="submit" kind={hasPasskey ? 'secondary' : 'primary'} block busy={unlock.busy}>
            {t.unlock}
          </Button>
        </Form>
        <EarlierWallets onSwitched={onUnlocked} />
        <details>
          <summary>{t.forgot}</summary>
          <div class="stack">
            <RestoreForm onRestored={onUnlocked} />
            <ApplyButton kind="recovery" onApplied={onUnlocked} />
          </div>
        </details>
      </div>
    </Page>
  );
}

/** `next` is the route to continue at. */
export function PinScreen({ next }: { next: string }): JSX.Element {
  const { identity, reopen, go } = useWallet();
  const [pin, repeated] = [useInput(), useInput()];
  const change = useAction(async (chosen: string | undefined) => {
    await setPin('wallet', identity, chosen);
    toast(chosen ? t.isSet : t.isRemoved);
    go(next, { replace: true });
    reopen(identity);
  });
  const submit = () => {
    const digits = pin.text.normalize('NFKC');
    if (!/^\d{6,12}$/.test(digits)) pin.fail(t.rule);
    else if (repeated.text !== pin.text) repeated.fail(t.differs);
    else change.run(digits);
  };
  return (
    <Screen title={t.pin} parent="me">
      <p class="muted">{t.hint}</p>
      <Form onSubmit={submit}>
        <Field label={t.newPin} hint={t.rule} {...PIN_FIELD} {...bind(pin)} />
        <Field label={t.repeat} {...PIN_FIELD} {...bind(repeated)} />
        <ErrorNotice error={change.error} />
        <Button type="submit" kind="primary" block busy={change.busy}>
          {t.set}
        </Button>
      </Form>
      {identity.hasPin && (
        <Button kind="quiet" block onClick={() => change.run(undefined)}>
          {t.remove}
        </Button>
      )}
    </Screen>
  );
}
