// The key that sign-up makes exists only in this browser, so the desk does not delete it before its file is saved.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { download } from '../shared/files.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { writeKeyFile } from '../shared/keyfile.ts';
import { forgetAllKeys, loadKey, unlockKey } from '../shared/keystore.ts';
import { store } from '../shared/store.ts';
import { Button, ErrorNotice, Field, Form, Loaded, Notice, Sheet } from '../shared/ui/index.ts';
import { forgetApplication } from '../wallet/application.ts';
import { forgetSentRequests } from '../wallet/cash-requests.ts';
import { forgetAllRequests } from './requests.ts';

const t = defineMessages(
  {
    title: 'Save the shop’s key file',
    onlyHere: 'The shop’s key is only in this browser. If the browser’s data is cleared, you lose access to the shop.',
    why: 'With the file you can sign in on any device. Anyone who has it can spend the shop’s money.',
    first: 'Save the key file first: this browser has the only copy of the shop’s key.',
    passphrase: 'Passphrase (optional)',
    passphraseHint: 'It encrypts the file. Nobody can reset it.',
    repeat: 'Repeat the passphrase',
    differs: 'The two passphrases differ.',
    download: 'Download the key file',
    check: 'Check that the file was downloaded, and keep a copy somewhere other than this device.',
    kept: 'I have the file',
  },
  {
    title: '保存店铺密钥文件',
    onlyHere: '店铺密钥目前只存在于本浏览器中，清除浏览器数据后将无法登录。',
    why: '有了密钥文件，可在任何设备上登录。任何人拿到它，都能动用店铺资金。',
    first: '请先保存密钥文件：店铺密钥只存在于本浏览器中。',
    passphrase: '文件密码（选填）',
    passphraseHint: '用于加密文件，忘记后无法找回。',
    repeat: '再次输入密码',
    differs: '两次输入的密码不一致。',
    download: '下载密钥文件',
    check: '请确认文件已下载，并在本机以外另存一份。',
    kept: '我已保存好',
  },
);

const markOf = (publicKey: string): string => `merchant.unsaved.${publicKey}`;

export const markUnsaved = (publicKey: string): Promise<void> => store.set(markOf(publicKey), true);

async function isUnsaved(): Promise<boolean> {
  const key = await loadKey('merchant');
  return key !== undefined && (await store.get<boolean>(markOf(key.publicKey))) === true;
}

/** Deletes the desk's keys and requests from this browser, unless it has the only copy of the key. */
export async function forgetShop(): Promise<void> {
  if (await isUnsaved()) throw new UserError(t.first);
  const key = await loadKey('merchant');
  await forgetAllKeys('merchant');
  await forgetAllRequests();
  if (key) await Promise.all([forgetApplication(key.publicKey), forgetSentRequests(key.accounts)]);
}

function KeyFileForm({ onSaved }: { onSaved: () => void }) {
  const [passphrase, setPassphrase] = useState('');
  const [repeated, setRepeated] = useState('');
  const [downloadedKey, setDownloadedKey] = useState<string>();
  const save = useAction(async () => {
    if (passphrase && passphrase !== repeated) throw new UserError(t.differs);
    const { seed, accounts, publicKey } = await unlockKey('merchant');
    const text = await writeKeyFile(seed, { accounts, passphrase });
    download(`${accounts[0] ?? 'shop'}.key`, text, 'application/octet-stream');
    setDownloadedKey(publicKey);
  });
  // The browsers inside chat apps can drop a download without an error, so the user confirms it.
  const confirm = useAction(async (publicKey: string) => {
    await store.remove(markOf(publicKey));
    onSaved();
  });
  const secret = { type: 'password', autocomplete: 'new-password' } as const;
  return (
    <Form onSubmit={() => save.run()}>
      <p class="muted">{t.why}</p>
      <Field label={t.passphrase} hint={t.passphraseHint} {...secret} value={passphrase} onValue={setPassphrase} />
      {passphrase !== '' && <Field label={t.repeat} {...secret} value={repeated} onValue={setRepeated} />}
      <ErrorNotice error={save.error ?? confirm.error} />
      <Button type="submit" kind={downloadedKey ? 'secondary' : 'primary'} icon="download" block busy={save.busy}>
        {t.download}
      </Button>
      {downloadedKey !== undefined && (
        <>
          <Notice>{t.check}</Notice>
          <Button kind="primary" block busy={confirm.busy} onClick={() => confirm.run(downloadedKey)}>
            {t.kept}
          </Button>
        </>
      )}
    </Form>
  );
}

/** Shows nothing once the key file is saved. */
export function KeyFileReminder() {
  const unsaved = useLoad(isUnsaved, []);
  const [isOpen, setOpen] = useState(false);
  if (!unsaved.data) return null;
  return (
    <>
      <Notice tone="warning">
        <p>{t.onlyHere}</p>
        <Button kind="secondary" small icon="key" onClick={() => setOpen(true)}>
          {t.title}
        </Button>
      </Notice>
      {isOpen && (
        <Sheet title={t.title} onClose={() => setOpen(false)}>
          <KeyFileForm onSaved={unsaved.reload} />
        </Sheet>
      )}
    </>
  );
}

/** Shows a step that deletes the key only after its file is saved. */
export function AfterKeyFile({ children }: { children: ComponentChildren }) {
  const unsaved = useLoad(isUnsaved, []);
  return (
    <Loaded of={unsaved}>
      {(isNeeded) =>
        isNeeded ? (
          <>
            <Notice tone="warning">{t.first}</Notice>
            <KeyFileForm onSaved={unsaved.reload} />
          </>
        ) : (
          children
        )
      }
    </Loaded>
  );
}
