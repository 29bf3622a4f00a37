// Signing in with the shop's key file, or with the link that the owner made for a bookkeeper.
import { useState } from 'preact/hooks';
import { type Pairing, readPairing } from '../cashier/pairing.ts';
import { UserError } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { importKey } from '../shared/keystore.ts';
import { Button, Checkbox, ErrorNotice, Facts, Field, Form, Loading, Notice, Text } from '../shared/ui/index.ts';
import { KeyFileField } from '../shared/ui/key-file-field.tsx';
import { readAccount } from './inputs.ts';
import { AfterKeyFile, forgetShop } from './key-file.tsx';
import { openShop } from './session.ts';

const t = defineMessages(
  {
    title: 'Sign in to your shop',
    file: 'The shop’s key file',
    noFile: 'Choose the shop’s key file, and enter its passphrase if it has one.',
    account: 'The shop’s account number',
    noAccount: 'Enter the shop’s account number, such as AB11-1001.',
    stay: 'Stay signed in on this device',
    signIn: 'Sign in',
    privacy: 'The key never leaves this device. You never need your bank’s operator key here.',
    invited: 'Open this shop’s desk?',
    shop: 'Shop',
    replaces: 'This replaces the key with which this browser is signed in now.',
    open: 'Open the desk',
  },
  {
    title: '登录商家后台',
    file: '店铺密钥文件',
    noFile: '请选择店铺密钥文件；如果设有文件密码，请一并输入。',
    account: '店铺账号',
    noAccount: '请输入店铺账号，例如 AB11-1001。',
    stay: '在本设备上保持登录',
    signIn: '登录',
    privacy: '密钥不会离开本设备。这里不需要银行的操作员密钥。',
    invited: '进入这家店铺的后台？',
    shop: '店铺',
    replaces: '继续后，本浏览器当前登录的密钥将被替换。',
    open: '进入后台',
  },
);

interface Props {
  onSignedIn: (credentials: Pairing) => void;
}

export function SignIn({ onSignedIn }: Props) {
  const [seed, setSeed] = useState<Uint8Array>();
  const [typed, setTyped] = useState('');
  const [isKept, setKept] = useState(true);
  const signIn = useAction(async () => {
    if (!seed) throw new UserError(t.noFile);
    if (!typed.trim()) throw new UserError(t.noAccount);
    const account = readAccount(typed);
    await openShop(account, seed);
    if (isKept) await importKey('merchant', seed, [account]);
    onSignedIn({ account, seed });
  });
  return (
    <section class="card stack">
      <h2>{t.title}</h2>
      <KeyFileField
        label={t.file}
        onKey={(key) => {
          signIn.clear();
          setSeed(key.seed);
          setTyped((before) => before || (key.accounts[0] ?? ''));
        }}
      />
      <Form onSubmit={() => signIn.run()}>
        <Field
          label={t.account}
          placeholder="AB11-1001"
          autocapitalize="characters"
          spellcheck={false}
          value={typed}
          onValue={setTyped}
        />
        <Checkbox label={t.stay} checked={isKept} onValue={setKept} />
        <ErrorNotice error={signIn.error} />
        <Button type="submit" kind="primary" block busy={signIn.busy}>
          {t.signIn}
        </Button>
      </Form>
      <p class="muted small">{t.privacy}</p>
    </section>
  );
}

export function Invitation({
  link,
  isSignedIn,
  onSignedIn,
  onCancel,
}: Props & {
  link: string;
  isSignedIn: boolean;
  onCancel: () => void;
}) {
  const offered = useLoad(async () => {
    const credentials = readPairing(link);
    return { credentials, shop: await openShop(credentials.account, credentials.seed) };
  }, [link]);
  const accept = useAction(async (credentials: Pairing) => {
    await forgetShop();
    await importKey('merchant', credentials.seed, [credentials.account]);
    onSignedIn(credentials);
  });
  const { data } = offered;
  const error = offered.error ?? accept.error;
  if (!data && error === undefined) return <Loading />;
  return (
    <section class="card stack">
      <ErrorNotice error={error} />
      {data && (
        <>
          <h2>{t.invited}</h2>
          <Facts
            items={[
              [t.shop, <Text key="shop">{data.shop.name}</Text>],
              [t.account, data.shop.account],
            ]}
          />
          {isSignedIn && <Notice tone="warning">{t.replaces}</Notice>}
          <AfterKeyFile>
            <Button kind="primary" block busy={accept.busy} onClick={() => accept.run(data.credentials)}>
              {t.open}
            </Button>
          </AfterKeyFile>
        </>
      )}
      <Button kind="secondary" block onClick={onCancel}>
        {common.cancel}
      </Button>
    </section>
  );
}
