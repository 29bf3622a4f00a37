// The account's signers, and proposing a change of them.
import type { Instruction, KeySet } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useAction } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, Checkbox, ErrorNotice, Field, Form, Notice, Row, Select, Sheet } from '../shared/ui/index.ts';
import { shortKey } from '../wallet/agreement-signing.ts';
import { keyName } from './labels.ts';
import { requestWords } from './request-words.ts';
import { nameKey, propose, requestRoute, type Treasury, useTreasury } from './session.ts';
import { Waiting } from './sign-in.tsx';
import { keyOfSignerCode } from './signer-code.ts';
import { voidedNotice } from './voided.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    rule: (needed: number, of: number) => `${needed} of ${of} must sign each payment and each change of the signers.`,
    name: 'Name',
    giveName: (key: string) => `Name ${key}`,
    nameHint: 'Only this browser knows the name.',
    change: 'Change the signers',
    code: 'Code of a new signer',
    codeHint:
      'Your colleague opens this page on their own device, creates a key for this account, and sends you its code.',
    newName: 'Name of the new signer',
    remove: (name: string) => `Remove: ${name}`,
    next: 'Review',
    badCode: 'The code is damaged or is for another account. Ask your colleague to copy it again.',
    known: 'This key is a signer already.',
    unchanged: 'Nothing would change.',
    tooFew: 'The account needs at least one signer, and can have at most 16.',
    allNeeded: 'Every signer is needed. If one key is lost, only your bank can restore access.',
  },
  {
    rule: (needed, of) => `每笔付款和每次变更签署人，都须 ${of} 人中的 ${needed} 人签署。`,
    name: '姓名',
    giveName: (key) => `备注${key}`,
    nameHint: '姓名只保存在本浏览器中。',
    change: '变更签署人',
    code: '新签署人的加入码',
    codeHint: '请同事在自己的设备上打开本页面，为本账户创建密钥，再把加入码发给你。',
    newName: '新签署人姓名',
    remove: (name) => `移除：${name}`,
    next: '下一步',
    badCode: '加入码不完整，或不属于本账户。请同事重新复制。',
    known: '该密钥已是签署人。',
    unchanged: '没有任何变更。',
    tooFew: '签署人至少 1 位，最多 16 位。',
    allNeeded: '每位签署人都必须签署。任何一把密钥丢失，都只能通过银行找回账户。',
  },
);

const KEYS_MAX = 16;
const weightOf = (keys: KeySet['keys']): number => keys.reduce((sum, { weight }) => sum + weight, 0);

async function askToChange(treasury: Treasury, keys: KeySet): Promise<void> {
  const voided = await voidedNotice(treasury);
  const total = weightOf(keys.keys);
  treasury.ask({
    title: t.change,
    confirm: words.submit,
    facts: [
      [words.signers, keys.keys.map(({ key }) => keyName(treasury, key)).join(', ')],
      [requestWords.needed, `${keys.threshold} / ${total}`],
    ],
    details: (
      <>
        {voided}
        {keys.threshold === total && total > 1 && <Notice tone="warning">{t.allNeeded}</Notice>}
        <p class="muted">{words.submitRule}</p>
      </>
    ),
    run: async (since) => {
      const instructions: Instruction[] = [{ type: 'AccountSetKeys', account: treasury.account, keys }];
      treasury.go(requestRoute(await propose(treasury, 'signers', { since, instructions })));
    },
  });
}

function ChangeForm(): JSX.Element {
  const treasury = useTreasury();
  const { account, details } = treasury;
  const [code, setCode] = useState('');
  const [name, setName] = useState('');
  const [removed, setRemoved] = useState<string[]>([]);
  const [chosen, setChosen] = useState<number>();
  const kept = details.keys.filter(({ key }) => !removed.includes(key));
  const isAdding = code.trim() !== '';
  const total = weightOf(kept) + Number(isAdding);
  // By default, a second signer does not get to pay alone.
  const threshold = Math.min(chosen ?? Math.max(details.threshold, isAdding ? 2 : 1), total);
  const next = useAction(async () => {
    const key = keyOfSignerCode(account, code);
    if (isAdding && !key) throw new UserError(t.badCode);
    if (details.keys.some((each) => each.key === key)) throw new UserError(t.known);
    const keys = key ? [...kept, { key, weight: 1 }] : kept;
    if (keys.length === 0 || keys.length > KEYS_MAX) throw new UserError(t.tooFew);
    if (!key && removed.length === 0 && threshold === details.threshold) throw new UserError(t.unchanged);
    const given = key && name.trim() ? { [key]: name.trim() } : {};
    if (key && name.trim()) await nameKey(key, name.trim());
    await askToChange({ ...treasury, names: { ...treasury.names, ...given } }, { threshold, keys });
  });
  const counts = Array.from({ length: Math.min(total, 100) }, (_, index) => index + 1);
  const options = [...new Set([...counts, threshold])].map((each) => ({ value: String(each), label: String(each) }));
  const toggle = (key: string, isRemoved: boolean) =>
    setRemoved(isRemoved ? [...removed, key] : removed.filter((each) => each !== key));
  return (
    <Form class="card" onSubmit={next.run}>
      <h3>{t.change}</h3>
      <Field label={t.code} hint={t.codeHint} value={code} onValue={setCode} spellcheck={false} />
      {isAdding && <Field label={t.newName} hint={t.nameHint} value={name} onValue={setName} maxLength={40} />}
      {details.keys.length > 1 &&
        details.keys.map(({ key }) => (
          <Checkbox
            key={key}
            label={t.remove(keyName(treasury, key))}
            checked={removed.includes(key)}
            onValue={(isRemoved) => toggle(key, isRemoved)}
          />
        ))}
      <Select
        label={requestWords.needed}
        value={String(threshold)}
        options={options}
        onValue={(value) => setChosen(Number(value))}
      />
      <ErrorNotice error={next.error} />
      <Button type="submit" block busy={next.busy}>
        {t.next}
      </Button>
    </Form>
  );
}

function NameSheet({ signerKey, onClose }: { signerKey: string; onClose: () => void }): JSX.Element {
  const { names, refresh } = useTreasury();
  const [name, setName] = useState(names[signerKey] ?? '');
  const save = useAction(async () => {
    await nameKey(signerKey, name.trim());
    refresh();
    onClose();
  });
  return (
    <Sheet title={words.key(shortKey(signerKey))} onClose={onClose}>
      <Form onSubmit={save.run}>
        <Field label={t.name} hint={t.nameHint} value={name} onValue={setName} maxLength={40} />
        <ErrorNotice error={save.error} />
        <Button type="submit" block busy={save.busy}>
          {common.save}
        </Button>
      </Form>
    </Sheet>
  );
}

export function Signers(): JSX.Element {
  const treasury = useTreasury();
  const { details, signer, weight } = treasury;
  const [naming, setNaming] = useState<string>();
  return (
    <>
      <h2>{words.signers}</h2>
      <p>{t.rule(details.threshold, weightOf(details.keys))}</p>
      <ul class="list">
        {details.keys.map((each) => (
          <Row
            key={each.key}
            icon="key"
            title={requestWords.weighs(keyName(treasury, each.key), each.weight)}
            detail={<span class="whole-key mono small">{each.key}</span>}
          >
            {each.key !== signer.publicKey && (
              <Button kind="quiet" small onClick={() => setNaming(each.key)}>
                {t.giveName(words.key(shortKey(each.key)))}
              </Button>
            )}
          </Row>
        ))}
      </ul>
      {weight > 0 ? <ChangeForm /> : <Waiting account={details.account} publicKey={signer.publicKey} />}
      {naming && <NameSheet signerKey={naming} onClose={() => setNaming(undefined)} />}
    </>
  );
}
