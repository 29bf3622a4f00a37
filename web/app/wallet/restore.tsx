// Opening a wallet on this device, from its recovery phrase or a key file.
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { errorText, UserError } from '../shared/errors.ts';
import { useAction, useRoute } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { addAccount, type Identity, importKey } from '../shared/keystore.ts';
import { ledger } from '../shared/ledger.ts';
import { markedLedger, withoutMark } from '../shared/ledgers.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, Empty, ErrorNotice, Field, Form, Notice, Page, Segmented } from '../shared/ui/index.ts';
import { HandOff } from '../shared/ui/hand-off.tsx';
import { KeyFileField } from '../shared/ui/key-file-field.tsx';
import { ApplyButton } from './apply.tsx';
import { markBackedUp } from './backup.tsx';
import { VisitorCheckout } from './checkout.tsx';
import { controls } from './controls.ts';
import { EarlierWallets } from './earlier-wallets.tsx';
import { AccountField, readAccount, useInput } from './fields.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    none: 'No wallet on this device yet',
    noneHint: 'Ask the bank for one, or claim a gift that somebody sent you.',
    restore: 'Already have one?',
    phrase: 'Recovery phrase',
    file: 'Key file',
    phraseLabel: 'Your 24 words',
    phraseHint: 'In their order, separated by spaces.',
    fileLabel: 'Backup file or key file',
    open: 'Open the wallet',
    needsAccount: 'No account was found for this key alone. If an institution opened your account, enter its number.',
    storedKey: 'This device has a key without an account. If an institution opened your account, enter its number.',
    otherKey: (account: string) => `This key does not belong to account ${account}.`,
  },
  {
    none: '本机还没有卡包',
    noneHint: '可以向银行申请开通，也可以领取好友或商家发来的红包、卡券，自动开通。',
    restore: '已有卡包？',
    phrase: '助记词',
    file: '密钥文件',
    phraseLabel: '24 个助记词',
    phraseHint: '按顺序输入。英文单词之间用空格分隔。',
    fileLabel: '备份文件或密钥文件',
    open: '打开卡包',
    needsAccount: '仅凭此密钥未找到账户。如果账户是机构为你开立的，请输入账号。',
    storedKey: '本机有一个密钥，但没有对应的账号。如果账户是机构为你开立的，请输入账号。',
    otherKey: (account) => `此密钥不属于账户 ${account}。`,
  },
);

/** The accounts that gift claims have opened for a key. */
export async function accountsOfKey(key: string): Promise<string[]> {
  return (await ledger.get('/v1/wallets/{key}', { path: { key } })).accounts;
}

interface AccountFormProps {
  seed: Uint8Array;
  prompt: string;
  onAccount: (account: string) => Promise<void>;
}

/** Asks for the account of a key, and checks that the key belongs to it. */
function AccountForm({ seed, prompt, onAccount }: AccountFormProps): JSX.Element {
  const typed = useInput();
  const submit = useAction(async () => {
    const account = readAccount(typed);
    if (!account) return;
    if (await controls(seed, account)) await onAccount(account);
    else typed.fail(t.otherKey(account));
  });
  return (
    <Form onSubmit={submit.run}>
      <Notice>{prompt}</Notice>
      <AccountField label={words.account} input={typed} />
      <ErrorNotice error={submit.error} />
      <Button type="submit" kind="primary" block busy={submit.busy}>
        {t.open}
      </Button>
    </Form>
  );
}

export function StoredKeyAccount(props: { identity: Identity; onAdded: (identity: Identity) => void }): JSX.Element {
  const { identity, onAdded } = props;
  const add = async (account: string) => {
    await addAccount('wallet', account, identity.publicKey);
    onAdded(identity);
  };
  return <AccountForm seed={identity.seed} prompt={t.storedKey} onAccount={add} />;
}

export function RestoreForm({ onRestored }: { onRestored: (identity: Identity) => void }): JSX.Element {
  const [method, setMethod] = useState<'phrase' | 'file'>('phrase');
  const [phrase, setPhrase] = useState('');
  const [seed, setSeed] = useState<Uint8Array>();

  const keep = async (found: Uint8Array, accounts: string[]) => {
    const identity = await importKey('wallet', found, accounts);
    await markBackedUp(identity.publicKey);
    onRestored(identity);
  };
  const open = useAction(async (read: () => Promise<{ seed: Uint8Array; accounts: string[] }>) => {
    setSeed(undefined);
    const key = await read();
    const accounts: string[] = [];
    for (const account of new Set([...key.accounts, ...(await accountsOfKey(publicKeyOf(key.seed)))])) {
      if (await controls(key.seed, account)) accounts.push(account);
    }
    if (accounts.length > 0) await keep(key.seed, accounts);
    else setSeed(key.seed);
  });
  const readPhrase = async () => ({ seed: (await import('../shared/phrase.ts')).seedOfPhrase(phrase), accounts: [] });
  const choose = (chosen: 'phrase' | 'file') => {
    setMethod(chosen);
    setSeed(undefined);
    open.clear();
  };
  const methods = [
    { id: 'phrase' as const, label: t.phrase },
    { id: 'file' as const, label: t.file },
  ];
  const isPhraseWrong = method === 'phrase' && open.error instanceof UserError;

  return (
    <>
      <Segmented label={t.restore} items={methods} current={method} onSelect={choose} />
      {method === 'file' && <KeyFileField label={t.fileLabel} onKey={(key) => open.run(() => Promise.resolve(key))} />}
      {method === 'phrase' && !seed && (
        <Form onSubmit={() => open.run(readPhrase)}>
          <Field
            label={t.phraseLabel}
            hint={t.phraseHint}
            multiline
            autocomplete="off"
            autocapitalize="off"
            spellcheck={false}
            value={phrase}
            onValue={setPhrase}
            error={isPhraseWrong ? errorText(open.error) : undefined}
          />
          <Button type="submit" kind="primary" block busy={open.busy}>
            {t.open}
          </Button>
        </Form>
      )}
      {open.error !== undefined && !isPhraseWrong && <ErrorNotice error={open.error} />}
      {seed && <AccountForm seed={seed} prompt={t.needsAccount} onAccount={(account) => keep(seed, [account])} />}
    </>
  );
}

interface Props {
  /** Has no identity after a switch to an earlier wallet, which may be locked. */
  onRestored: (identity?: Identity) => void;
  notice?: ComponentChildren;
  /** A request to the bank is open already. */
  hasApplied?: boolean;
}

export function Restore({ onRestored, notice, hasApplied }: Props): JSX.Element {
  // The hand-off follows the address.
  const [route] = useRoute();
  const [screen, id] = withoutMark(route).split('/');
  return (
    <Page title={words.wallet}>
      <div class="stack">
        {screen === 'request' && id && <VisitorCheckout id={id} at={markedLedger(route)} />}
        {notice ?? (
          <Empty icon="wallet" title={t.none}>
            {t.noneHint}
          </Empty>
        )}
        {!hasApplied && <ApplyButton kind="account" onApplied={onRestored} />}
        <HandOff path={`wallet${location.hash}`} />
        <EarlierWallets onSwitched={onRestored} />
        <h2>{t.restore}</h2>
        <RestoreForm onRestored={onRestored} />
        {!hasApplied && <ApplyButton kind="recovery" onApplied={onRestored} />}
      </div>
    </Page>
  );
}
