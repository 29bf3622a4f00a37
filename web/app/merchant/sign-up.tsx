// The desk before a shop is signed in: signing up, signing in or recovering the account, and the wait for the bank.
import { useEffect, useState } from 'preact/hooks';
import type { Pairing } from '../cashier/pairing.ts';
import { loadBank } from '../shared/bank.ts';
import { isTransient, UserError } from '../shared/errors.ts';
import { dateTime, givenName } from '../shared/format.ts';
import { useAction, useLoad, useRoute } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { addAccount, ensureKey, type Identity, loadKey, unlockKey } from '../shared/keystore.ts';
import { Button, ErrorNotice, Facts, Field, Form, Loaded, Notice, Text, toast } from '../shared/ui/index.ts';
import { type Application, storedApplication } from '../wallet/application.ts';
import { ApplicationStatus, ApplyButton } from '../wallet/apply.tsx';
import { FieldErrors, readContact, readName } from './inputs.ts';
import { KeyFileReminder, markUnsaved } from './key-file.tsx';
import { endText, type Followed, followRequest, forgetRequest, isOpen, startRequest } from './requests.ts';
import { openShop } from './session.ts';
import { SignIn } from './sign-in.tsx';

export const signUpText = defineMessages(
  {
    newHere: 'New here?',
    intro: 'Make vouchers, share them in a chat or on paper, and take payments at your till.',
    signUp: 'Sign up your shop',
    bank: (bank: string) => `${bank} checks your details and opens the shop’s account.`,
    shopName: 'Shop name',
    shopNameHint: 'This is public: customers see it on vouchers and payments.',
    contact: 'Phone or email',
    contactHint: 'Only your bank sees this.',
    send: 'Send to the bank',
    waiting: 'Waiting for your bank',
    comeBack: 'This page opens your desk as soon as the bank approves. You can close it, and return in this browser.',
    reference: 'Reference',
    expires: 'Valid until',
    ended: 'Your shop was not signed up',
    again: 'Change and send again',
    approved: 'Your bank has approved the shop.',
    lostKey: 'Lost the shop’s key?',
    signOut: 'Sign out',
  },
  {
    newHere: '还没有店铺账号？',
    intro: '创建卡券，发到群里或打印出来，还能在收银台收款。',
    signUp: '申请入驻',
    bank: (bank) => `${bank}审核通过后，将为店铺开立账户。`,
    shopName: '店铺名称',
    shopNameHint: '店铺名称是公开的，顾客会在卡券和付款页面上看到。',
    contact: '手机号或邮箱',
    contactHint: '仅开户银行可见。',
    send: '提交申请',
    waiting: '等待银行审核',
    comeBack: '审核通过后，本页会自动进入商家后台。您也可以先关闭，稍后用同一浏览器再打开。',
    reference: '申请编号',
    expires: '有效期至',
    ended: '入驻未成功',
    again: '修改后重新提交',
    approved: '银行已审核通过。',
    lostKey: '店铺密钥丢失？',
    signOut: '退出登录',
  },
);
const t = signUpText;

const requestName = (publicKey: string): string => `sign-up.${publicKey}`;

interface Progress {
  credentials?: Pairing;
  followed?: Followed;
  recovery?: { identity: Identity; application: Application };
}

/** The account that the bank has opened. The node forgets a request in time, so then the ledger is asked. */
async function openedAccount({ request, account }: Followed, seed: Uint8Array): Promise<string | undefined> {
  if (request) return request.status === 'approved' ? request.account : undefined;
  if (account === undefined) return undefined;
  try {
    return (await openShop(account, seed)).account;
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

async function loadProgress(): Promise<Progress> {
  if (!(await loadKey('merchant'))) return {};
  const identity = await unlockKey('merchant');
  const { seed, publicKey, accounts } = identity;
  // Another tab may have finished first.
  if (accounts[0] !== undefined) return { credentials: { account: accounts[0], seed } };
  const application = await storedApplication(publicKey);
  if (application) return { recovery: { identity, application } };
  const followed = await followRequest(requestName(publicKey));
  const account = followed && (await openedAccount(followed, seed));
  if (!followed || account === undefined) return { followed };
  await addAccount('merchant', account, publicKey);
  await forgetRequest(requestName(publicKey), followed);
  toast(t.approved);
  return { credentials: { account, seed } };
}

type Fields = Followed['fields'];

function SignUpForm({ earlier, onSent, onBack }: { earlier?: Fields; onSent: () => void; onBack: () => void }) {
  const bank = useLoad(loadBank, []).data;
  const [name, setName] = useState(earlier?.shop_name ?? '');
  const [typedContact, setContact] = useState(earlier?.contact ?? '');
  const [wasTried, setTried] = useState(false);
  const errors = new FieldErrors<'name' | 'contact'>();
  const shop_name = errors.read('name', () => readName(name));
  const contact = errors.read('contact', () => readContact(typedContact));
  const send = useAction(async () => {
    setTried(true);
    if (!shop_name || !contact) return;
    await ensureKey('merchant');
    const { publicKey, signer, accounts } = await unlockKey('merchant');
    if (accounts.length === 0) {
      await markUnsaved(publicKey);
      await startRequest(requestName(publicKey), { kind: 'shop', shop_name, contact }, signer);
    }
    onSent();
  });
  return (
    <section class="card stack">
      <h2>{t.signUp}</h2>
      {bank && (
        <p class="muted">
          <Text>{t.bank(givenName(bank.name || bank.institution))}</Text>
        </p>
      )}
      <Form onSubmit={() => send.run()}>
        <Field
          label={t.shopName}
          hint={t.shopNameHint}
          error={wasTried && errors.of.name}
          autocomplete="organization"
          value={name}
          onValue={setName}
        />
        <Field
          label={t.contact}
          hint={t.contactHint}
          error={wasTried && errors.of.contact}
          value={typedContact}
          onValue={setContact}
        />
        <ErrorNotice error={send.error} />
        <Button type="submit" kind="primary" block busy={send.busy}>
          {t.send}
        </Button>
        <Button kind="quiet" block onClick={onBack}>
          {common.back}
        </Button>
      </Form>
    </section>
  );
}

function Status({ followed, onAgain }: { followed: Followed; onAgain: () => void }) {
  const { request, fields, signed } = followed;
  const again = useAction(async () => {
    await forgetRequest(requestName(signed.key), followed);
    onAgain();
  });
  const isWaiting = isOpen(request);
  return (
    <section class="card stack">
      <h2>{isWaiting ? t.waiting : t.ended}</h2>
      <Notice tone={isWaiting ? 'info' : 'warning'}>{isWaiting ? t.comeBack : endText(request)}</Notice>
      <Facts
        items={[
          [t.shopName, <Text key="name">{fields.shop_name}</Text>],
          [t.contact, <Text key="contact">{fields.contact}</Text>],
          [t.reference, <Text key="reference">{signed.reference}</Text>],
          isWaiting && request && [t.expires, dateTime(request.expires)],
        ]}
      />
      <ErrorNotice error={again.error} />
      {isWaiting ? (
        <KeyFileReminder />
      ) : (
        <Button kind="primary" block busy={again.busy} onClick={() => again.run()}>
          {t.again}
        </Button>
      )}
    </section>
  );
}

interface Props {
  onSignedIn: (credentials: Pairing) => void;
  onSignOut: () => void;
}

export function Welcome({ onSignedIn, onSignOut }: Props) {
  const [route, go] = useRoute();
  const [earlier, setEarlier] = useState<Fields>();
  const progress = useLoad(loadProgress, [], { every: 2000 });
  const credentials = progress.data?.credentials;
  useEffect(() => {
    if (!credentials) return;
    if (route === 'sign-up') go('', { replace: true });
    onSignedIn(credentials);
  }, [credentials]);

  const awaitRecovery = async ({ publicKey }: Identity) => {
    await markUnsaved(publicKey);
    progress.reload();
  };
  const screen = ({ followed, recovery }: Progress) => {
    if (credentials) return null;
    if (recovery) return <ApplicationStatus {...recovery} onEnded={progress.reload} />;
    if (followed) {
      const again = (): void => {
        setEarlier(followed.fields);
        go('sign-up', { replace: true });
        progress.reload();
      };
      return <Status followed={followed} onAgain={again} />;
    }
    if (route === 'sign-up') return <SignUpForm earlier={earlier} onSent={progress.reload} onBack={() => go('')} />;
    return (
      <>
        <section class="card stack">
          <h2>{t.newHere}</h2>
          <p class="muted">{t.intro}</p>
          <Button kind="secondary" icon="shop" block onClick={() => go('sign-up')}>
            {t.signUp}
          </Button>
        </section>
        <SignIn onSignedIn={onSignedIn} />
        <section class="card stack">
          <h2>{t.lostKey}</h2>
          <ApplyButton place="merchant" kind="recovery" onApplied={awaitRecovery} />
        </section>
      </>
    );
  };
  return (
    <>
      <Loaded of={progress}>{screen}</Loaded>
      {/* A stored key that cannot be opened must not keep the owner from signing in with the file. */}
      {!progress.data && progress.error !== undefined && !isTransient(progress.error) && (
        <SignIn onSignedIn={onSignedIn} />
      )}
      {(progress.data?.followed ?? progress.data?.recovery ?? progress.error) !== undefined && (
        <Button kind="quiet" block onClick={onSignOut}>
          {t.signOut}
        </Button>
      )}
    </>
  );
}
