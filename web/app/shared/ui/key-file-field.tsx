import { useState } from 'preact/hooks';
import { useAction } from '../hooks.ts';
import { defineMessages } from '../i18n.ts';
import { type KeyFile, needsPassphrase, readKeyFile } from '../keyfile.ts';
import { Button } from './button.tsx';
import { ErrorNotice } from './feedback.tsx';
import { Field, FileField } from './form.tsx';

const t = defineMessages(
  { keyFile: 'Key file', passphrase: 'Passphrase', unlock: 'Unlock' },
  { keyFile: '密钥文件', passphrase: '文件密码', unlock: '解锁' },
);

export function KeyFileField({
  label,
  hint,
  onKey,
}: {
  label?: string;
  hint?: string;
  onKey: (key: KeyFile) => unknown;
}) {
  const [locked, setLocked] = useState<string>();
  const [passphrase, setPassphrase] = useState('');
  const open = useAction(async (text: string) => {
    const key = await readKeyFile(text, passphrase);
    setLocked(undefined);
    setPassphrase('');
    await onKey(key);
  });
  const choose = (text: string): void => {
    open.clear();
    setLocked(needsPassphrase(text) ? text : undefined);
    if (!needsPassphrase(text)) open.run(text);
  };
  // This is often inside a form, which Enter must not submit.
  const unlockOnEnter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' || !locked) return;
    event.preventDefault();
    open.run(locked);
  };
  return (
    <div class="stack">
      <FileField label={label ?? t.keyFile} hint={hint} onText={choose} />
      {locked && (
        <>
          <Field
            label={t.passphrase}
            type="password"
            value={passphrase}
            onValue={setPassphrase}
            onKeyDown={unlockOnEnter}
          />
          <Button icon="lock" busy={open.busy} onClick={() => open.run(locked)}>
            {t.unlock}
          </Button>
        </>
      )}
      <ErrorNotice error={open.error} />
    </div>
  );
}
