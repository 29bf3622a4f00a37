// Signing in: with the key of the desk or the wallet in this browser, with a key file, or with a new key.
import { normalizeAccount } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { download } from '../shared/files.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { writeKeyFile } from '../shared/keyfile.ts';
import { type Identity, importKey, loadKey, type Place, setPin, unlockKey } from '../shared/keystore.ts';
import { randomSeed } from '../shared/secrets.ts';
import { Button, CopyButton, ErrorNotice, Field, Form, Notice } from '../shared/ui/index.ts';
import { KeyFileField } from '../shared/ui/key-file-field.tsx';
import { signerCode } from './signer-code.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    intro: 'Approve payments, payment files and agreements together with the other signers of an account.',
    borrow: {
      merchant: (account: string) => `Use the merchant desk’s key (${account})`,
      wallet: (account: string) => `Use the wallet’s key (${account})`,
    },
    ownKey: 'Sign in with your own key',
    badAccount: 'Enter the company’s account first, such as AB11-1001, and check its digits.',
    newPin: 'PIN for this browser (optional)',
    badPin: 'A PIN has 6 to 12 digits.',
    noKey: 'No key yet?',
    passphrase: 'Passphrase for the key file',
    passphraseHint: 'The key file is your backup. Without a passphrase, anyone who has the file can sign as you.',
    create: 'Create a key and download its file',
    pin: 'PIN',
    unlock: 'Unlock',
    waiting: (account: string) => `This key is not a signer of ${account} yet`,
    waitingHint: 'Send this code to a signer, who adds it under Signers. This page continues by itself.',
    code: 'Your signer code',
  },
  {
    intro: '与账户的其他签署人一起审批付款、批量付款和协议。',
    borrow: {
      merchant: (account) => `使用商户后台的密钥（${account}）`,
      wallet: (account) => `使用卡包的密钥（${account}）`,
    },
    ownKey: '使用自己的密钥登录',
    badAccount: '请先输入企业账号（如 AB11-1001）并核对数字。',
    newPin: '本浏览器的 PIN 码（选填）',
    badPin: 'PIN 码须为 6 至 12 位数字。',
    noKey: '还没有密钥？',
    passphrase: '密钥文件的密码',
    passphraseHint: '密钥文件是你的备份。不设密码时，任何拿到文件的人都能以你的名义签署。',
    create: '创建密钥并下载文件',
    pin: 'PIN 码',
    unlock: '解锁',
    waiting: (account) => `该密钥还不是 ${account} 的签署人`,
    waitingHint: '请把加入码发给现有签署人，由对方在“签署人”中添加。添加后本页面会自动继续。',
    code: '你的加入码',
  },
);

/** Where the key is. A key of another page is not copied, so it keeps its PIN and leaves with that page's sign-out. */
export interface Login {
  place: Place;
  account: string;
}

async function borrowable() {
  const places = ['merchant', 'wallet'] as const;
  const keys = await Promise.all(places.map((place) => loadKey(place)));
  return places.flatMap(
    (place, index) => keys[index]?.accounts.slice(0, 1).map((account) => ({ place, account })) ?? [],
  );
}

export function SignIn({ onLogin }: { onLogin: (login: Login, identity?: Identity) => Promise<void> }): JSX.Element {
  const others = useLoad(borrowable, []).data ?? [];
  const [typed, setTyped] = useState('');
  const [pin, setPinText] = useState('');
  const [passphrase, setPassphrase] = useState('');
  const checkedAccount = (fallback = ''): string => {
    if (pin !== '' && !/^\d{6,12}$/.test(pin)) throw new UserError(t.badPin);
    try {
      return normalizeAccount(typed.trim() || fallback);
    } catch {
      throw new UserError(t.badAccount);
    }
  };
  const enter = async (seed: Uint8Array, account: string): Promise<void> => {
    const identity = await importKey('treasury', seed, [account]);
    if (pin !== '') await setPin('treasury', identity, pin);
    await onLogin({ place: 'treasury', account }, { ...identity, hasPin: pin !== '' });
  };
  const borrow = useAction((login: Login) => onLogin(login));
  const create = useAction(async () => {
    const [account, seed] = [checkedAccount(), randomSeed()];
    download(`${account}-signer.key`, await writeKeyFile(seed, { accounts: [account], passphrase }));
    await enter(seed, account);
  });
  return (
    <>
      <p>{t.intro}</p>
      {others.map((login) => (
        <Button key={login.place} block icon="key" onClick={() => borrow.run(login)}>
          {t.borrow[login.place](login.account)}
        </Button>
      ))}
      <ErrorNotice error={borrow.error} />
      <section class="card stack">
        <h2>{t.ownKey}</h2>
        <Field label={words.account} value={typed} onValue={setTyped} />
        <Field label={t.newPin} type="password" inputMode="numeric" value={pin} onValue={setPinText} />
        <KeyFileField onKey={({ seed, accounts }) => enter(seed, checkedAccount(accounts[0]))} />
        <Form onSubmit={create.run}>
          <h3>{t.noKey}</h3>
          <Field
            label={t.passphrase}
            hint={t.passphraseHint}
            type="password"
            value={passphrase}
            onValue={setPassphrase}
          />
          <ErrorNotice error={create.error} />
          <Button type="submit" kind="secondary" icon="download" block busy={create.busy}>
            {t.create}
          </Button>
        </Form>
      </section>
    </>
  );
}

export function Unlock({ place, onUnlocked }: { place: Place; onUnlocked: (identity: Identity) => void }): JSX.Element {
  const [pin, setPinText] = useState('');
  const unlock = useAction(async () => onUnlocked(await unlockKey(place, pin.normalize('NFKC'))));
  return (
    <Form onSubmit={unlock.run}>
      <Field label={t.pin} type="password" inputMode="numeric" value={pin} onValue={setPinText} />
      <ErrorNotice error={unlock.error} />
      <Button type="submit" icon="lock" block busy={unlock.busy}>
        {t.unlock}
      </Button>
    </Form>
  );
}

export function Waiting({ account, publicKey }: { account: string; publicKey: string }): JSX.Element {
  const code = signerCode(account, publicKey);
  return (
    <section class="card stack">
      <h2>{t.waiting(account)}</h2>
      <Notice>{t.waitingHint}</Notice>
      <Field label={t.code} multiline readOnly value={code} onValue={() => undefined} />
      <CopyButton text={code} />
    </section>
  );
}
