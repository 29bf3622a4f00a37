// Backing up the key as a recovery phrase or a file. Either alone restores the wallet.
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { download } from '../shared/files.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages, language } from '../shared/i18n.ts';
import { writeKeyFile } from '../shared/keyfile.ts';
import type { Identity } from '../shared/keystore.ts';
import { store } from '../shared/store.ts';
import { Button, ErrorNotice, Field, Form, Notice } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';
import { bind, useInput } from './fields.tsx';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Back up your wallet',
    warning: 'Whoever has your phrase or file can spend everything. Never send them to anyone, not even to support.',
    phrase: 'Recovery phrase',
    phraseHint: 'Write 24 words on paper. They restore this wallet on any device.',
    show: 'Show the words',
    alsoAccount: (account: string) => `Write down your account number too: ${account}`,
    written: 'I have written them down',
    word: (number: number) => `Word ${number}`,
    checkHint: 'Check your copy: enter these two words.',
    wrongWord: 'That is not the word. Look at the phrase again.',
    check: 'Check',
    again: 'Show the words again',
    checked: 'Your copy is correct. Keep it in a safe place.',
    file: 'Backup file',
    fileHint: 'The file holds your key and account number.',
    passphrase: 'Passphrase (optional)',
    passphraseHint: 'Encrypts the file. Nobody can reset it.',
    repeat: 'Repeat the passphrase',
    differs: 'The two passphrases differ.',
    save: 'Save the file',
    saved: 'Keep the file somewhere other than this device.',
  },
  {
    title: '备份卡包',
    warning: '任何人拿到助记词或备份文件，都能动用你的全部资产。请勿发给任何人，包括客服。',
    phrase: '助记词',
    phraseHint: '把 24 个助记词抄在纸上，可在任何设备上恢复卡包。',
    show: '查看助记词',
    alsoAccount: (account) => `请一并记下账号：${account}`,
    written: '我已抄好',
    word: (number) => `第 ${number} 个助记词`,
    checkHint: '请按抄写的内容填写，以确认无误。',
    wrongWord: '填写有误，请重新核对助记词。',
    check: '验证',
    again: '再看一遍',
    checked: '验证通过，请妥善保管。',
    file: '备份文件',
    fileHint: '文件包含你的密钥和账号。',
    passphrase: '文件密码（选填）',
    passphraseHint: '用于加密文件，忘记后无法找回。',
    repeat: '再次输入密码',
    differs: '两次输入的密码不一致。',
    save: '保存文件',
    saved: '请把文件另存到本机以外的地方。',
  },
);

const markOf = (publicKey: string) => `wallet.backed-up.${publicKey}`;
export const isBackedUp = async (publicKey: string): Promise<boolean> => (await store.get(markOf(publicKey))) === true;
export const markBackedUp = (publicKey: string): Promise<void> => store.set(markOf(publicKey), true);

export function Backup(): JSX.Element {
  const { account, identity } = useWallet();
  return (
    <Screen title={t.title} parent="me">
      <BackupChoices account={account} identity={identity} />
    </Screen>
  );
}

interface Props {
  account: string;
  identity: Identity;
}

export function BackupChoices(props: Props): JSX.Element {
  return (
    <>
      <Notice tone="warning">{t.warning}</Notice>
      <section class="card stack">
        <h2>{t.phrase}</h2>
        <Phrase {...props} />
      </section>
      <section class="card stack">
        <h2>{t.file}</h2>
        <BackupFile {...props} />
      </section>
    </>
  );
}

function Phrase({ account, identity }: Props): JSX.Element {
  const [step, setStep] = useState<'hidden' | 'shown' | 'check' | 'checked'>('hidden');
  const [phrase, setPhrase] = useState<string[]>([]);
  // One word from each half.
  const [places] = useState(() => [0, 12].map((start) => start + Math.floor(Math.random() * 12)));
  const inputs = [useInput(), useInput()];
  const show = useAction(async () => {
    setPhrase((await import('../shared/phrase.ts')).phraseOf(identity.seed, language()).split(' '));
    setStep('shown');
  });
  const check = useAction(async () => {
    const wrong = inputs.filter((input, index) => input.text.trim().toLowerCase() !== phrase[places[index] ?? 0]);
    for (const input of wrong) input.fail(t.wrongWord);
    if (wrong.length > 0) return;
    await markBackedUp(identity.publicKey);
    setStep('checked');
  });

  switch (step) {
    case 'hidden':
      return (
        <>
          <p class="muted">{t.phraseHint}</p>
          <ErrorNotice error={show.error} />
          <Button kind="primary" block busy={show.busy} onClick={show.run}>
            {t.show}
          </Button>
        </>
      );
    case 'shown':
      return (
        <>
          <ol class="wallet-phrase" lang={/^[a-z]/.test(phrase[0] ?? '') ? 'en' : 'zh'} translate={false}>
            {phrase.map((word, index) => (
              <li key={index}>{word}</li>
            ))}
          </ol>
          <p>{t.alsoAccount(account)}</p>
          <Button kind="primary" block onClick={() => setStep('check')}>
            {t.written}
          </Button>
        </>
      );
    case 'check':
      return (
        <Form onSubmit={check.run}>
          <p class="muted">{t.checkHint}</p>
          {inputs.map((input, index) => (
            <Field key={index} label={t.word((places[index] ?? 0) + 1)} autocomplete="off" {...bind(input)} />
          ))}
          <ErrorNotice error={check.error} />
          <Button type="submit" kind="primary" block>
            {t.check}
          </Button>
          <Button kind="quiet" block onClick={() => setStep('shown')}>
            {t.again}
          </Button>
        </Form>
      );
    case 'checked':
      return <Notice tone="success">{t.checked}</Notice>;
  }
}

function BackupFile({ account, identity }: Props): JSX.Element {
  const [passphrase, repeated] = [useInput(), useInput()];
  const [isSaved, setSaved] = useState(false);
  const save = useAction(async () => {
    if (passphrase.text && passphrase.text !== repeated.text) return repeated.fail(t.differs);
    const text = await writeKeyFile(identity.seed, { accounts: identity.accounts, passphrase: passphrase.text });
    download(`${account}.key`, text, 'application/octet-stream');
    await markBackedUp(identity.publicKey);
    setSaved(true);
  });
  const secret = { type: 'password', autocomplete: 'new-password' } as const;
  return (
    <Form onSubmit={save.run}>
      <p class="muted">{t.fileHint}</p>
      <Field label={t.passphrase} hint={t.passphraseHint} {...secret} {...bind(passphrase)} />
      {passphrase.text && <Field label={t.repeat} {...secret} {...bind(repeated)} />}
      <ErrorNotice error={save.error} />
      <Button type="submit" kind="secondary" icon="download" block busy={save.busy}>
        {t.save}
      </Button>
      {isSaved && <Notice tone="success">{t.saved}</Notice>}
    </Form>
  );
}
