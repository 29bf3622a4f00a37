// The last tab: the account, what it has agreed to, and the key on this device.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { addAccount, forgetKey, type Identity, restoreKey, retiredKeys } from '../shared/keystore.ts';
import { SENDER_BYTES_MAX } from '../shared/links.ts';
import { Button, ConfirmSheet, CopyButton, ErrorNotice, Field, Form, Notice, Row, Text } from '../shared/ui/index.ts';
import { agreementWords } from './agreement-words.ts';
import { isBackedUp } from './backup.tsx';
import { forgetSentRequests } from './cash-requests.ts';
import { useWallet } from './context.ts';
import { bind, readText, useInput } from './fields.tsx';
import { mandateWords } from './mandate-words.ts';
import { nicknameOf, saveNickname } from './nickname.ts';
import { forgetAllTrades } from './followed-trades.ts';
import { forgetSnapshots } from './offline.tsx';
import { canUsePasskey, passkeyWords } from './passkey.ts';
import { consentWords } from './recovery-consent.tsx';
import { forgetDeposits } from './remote-payment.ts';
import { replaceKeyWords } from './replace-key.tsx';
import { RestoreForm } from './restore.tsx';
import { hrefOf, Screen, Tab } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Me',
    copy: 'Copy account number',
    name: 'Nickname',
    nameHint: 'Shown in your gift links and your code for receiving. The bank does not keep it.',
    hasLabel: 'This account has a registered name, which is shown instead:',
    removeLabel: 'Remove that name',
    removeLabelRule: 'The bank’s past records keep it. A shop loses its public name, and you cannot set it again here.',
    backup: 'Backup',
    backedUp: 'Done',
    notBackedUp: 'Not yet',
    pin: 'PIN',
    on: 'On',
    off: 'Off',
    lock: 'Lock now',
    plain: 'This browser cannot encrypt the key by itself. Set a PIN to protect it.',
    other: 'Open another wallet',
    otherHint: 'Your current wallet stays on this device, and you can switch back to it.',
    remove: 'Remove from this device',
    removeNow: 'Delete the key',
    removeRule: 'This deletes the key from this browser. You need your recovery phrase or backup file to get back in.',
    removeUnsaved: 'You have not backed up this wallet. Everything in it would be lost for good.',
  },
  {
    title: '我的',
    copy: '复制账号',
    name: '昵称',
    nameHint: '会显示在你的红包、转赠链接和收款码中，银行不会保存。',
    hasLabel: '此账户已登记户名，将优先显示：',
    removeLabel: '清除该户名',
    removeLabelRule: '银行的历史记录中仍会保留。商家将失去公开名称，且无法在卡包中重新设置。',
    backup: '备份卡包',
    backedUp: '已备份',
    notBackedUp: '未备份',
    pin: '解锁密码',
    on: '已开启',
    off: '未开启',
    lock: '立即锁定',
    plain: '此浏览器无法自动加密密钥，建议设置解锁密码。',
    other: '打开其他卡包',
    otherHint: '当前卡包仍保留在本机，可随时切换回来。',
    remove: '从本机移除',
    removeNow: '删除密钥',
    removeRule: '密钥将从此浏览器中删除，之后只能用助记词或备份文件恢复。',
    removeUnsaved: '此卡包尚未备份，移除后其中的资产将永久丢失。',
  },
);

export function Me(): JSX.Element {
  const { account, identity, label, go, reopen } = useWallet();
  const backedUp = useLoad(() => isBackedUp(identity.publicKey), []).data;
  const retired = useLoad(() => retiredKeys('wallet'), []).data ?? [];
  const name = label || nicknameOf(account);
  const [isRemoving, setRemoving] = useState(false);
  const change = useAction(async (act: () => Promise<void>) => {
    await act();
    go('', { replace: true });
    reopen(identity);
  });
  // Another tab may have made a different key the current one.
  const switchAccount = async (other: string) => {
    await addAccount('wallet', other, identity.publicKey);
    await restoreKey('wallet', identity.publicKey);
  };
  const remove = async () => {
    await forgetKey('wallet', identity.publicKey);
    const accounts = [account, ...identity.accounts];
    for (const each of accounts) saveNickname(each, '');
    await forgetSnapshots(accounts);
    await forgetAllTrades(accounts);
    await forgetSentRequests(accounts);
    await forgetDeposits(accounts);
  };
  const switchRow = (key: string, name: string, act: () => Promise<void>) => (
    <Row key={key} icon="users" title={words.switchTo(name)} onClick={() => change.run(act)} />
  );
  return (
    <Tab id="me" title={t.title}>
      <section class="card stack center">
        {name && (
          <h2>
            <Text>{name}</Text>
          </h2>
        )}
        <p class="mono">{account}</p>
        <CopyButton text={account} label={t.copy} />
      </section>
      <ul class="list">
        <Row icon="edit" title={t.name} href={hrefOf('name')} />
        <Row icon="bank" title={mandateWords.title} href={hrefOf('mandates')} />
        <Row icon="list" title={agreementWords.list} href={hrefOf('agreements')} />
      </ul>
      {identity.protection === 'plain' && !identity.hasPin && <Notice tone="warning">{t.plain}</Notice>}
      <ul class="list">
        <Row icon="key" title={t.backup} value={backedUp ? t.backedUp : t.notBackedUp} href={hrefOf('backup')} />
        <Row icon="lock" title={t.pin} value={identity.hasPin ? t.on : t.off} href={hrefOf('pin')} />
        {canUsePasskey() && (
          <Row
            icon="user"
            title={passkeyWords.title}
            value={identity.passkey ? t.on : t.off}
            href={hrefOf('passkey')}
          />
        )}
        <Row icon="bank" title={consentWords.title} href={hrefOf('recovery-consent')} />
        <Row icon="swap" title={replaceKeyWords.title} href={hrefOf('replace-key')} />
        {identity.hasPin && <Row icon="lock" title={t.lock} onClick={() => reopen()} />}
      </ul>
      <ul class="list">
        {identity.accounts.slice(1).map((other) => switchRow(other, other, () => switchAccount(other)))}
        {retired.map(({ publicKey, accounts }) =>
          switchRow(publicKey, accounts[0] ?? words.earlierKey, () => restoreKey('wallet', publicKey)),
        )}
        <Row icon="plus" title={t.other} href={hrefOf('restore')} />
        <Row icon="trash" title={t.remove} onClick={() => setRemoving(true)} />
      </ul>
      <ErrorNotice error={change.error} />
      {isRemoving && (
        <ConfirmSheet
          title={t.remove}
          confirm={t.removeNow}
          danger
          busy={change.busy}
          onConfirm={() => change.run(remove)}
          onClose={() => setRemoving(false)}
        >
          <p>{t.removeRule}</p>
          {!backedUp && <Notice tone="danger">{t.removeUnsaved}</Notice>}
        </ConfirmSheet>
      )}
    </Tab>
  );
}

export function NameScreen(): JSX.Element {
  const { account, label, go, review } = useWallet();
  const name = useInput(nicknameOf(account));
  const submit = () => {
    const nickname = readText(name, SENDER_BYTES_MAX);
    if (nickname === undefined) return;
    saveNickname(account, nickname);
    go('me', { replace: true });
  };
  const removeLabel = () => {
    review({
      id: 'name:',
      title: t.removeLabel,
      confirm: common.confirm,
      details: <p class="muted">{t.removeLabelRule}</p>,
      receipt: { result: 'named', next: 'name', isShownByNext: true },
      instructions: [{ type: 'AccountLabel', account, label: '' }],
    });
  };
  return (
    <Screen title={t.name} parent="me">
      <Form onSubmit={submit}>
        <Field label={t.name} hint={t.nameHint} {...bind(name)} />
        <Button type="submit" kind="primary" block>
          {common.save}
        </Button>
      </Form>
      {label && (
        <Notice>
          <p>
            {t.hasLabel} <Text>{label}</Text>
          </p>
          <Button kind="secondary" small onClick={removeLabel}>
            {t.removeLabel}
          </Button>
        </Notice>
      )}
    </Screen>
  );
}

export function OtherWallet(): JSX.Element {
  const { go, reopen } = useWallet();
  const open = (identity: Identity) => {
    go('', { replace: true });
    reopen(identity);
  };
  return (
    <Screen title={t.other} parent="me">
      <p class="muted">{t.otherHint}</p>
      <RestoreForm onRestored={open} />
    </Screen>
  );
}
