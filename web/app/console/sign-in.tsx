// A staff key is made in the browser, stays there under a PIN, and works once the bank's operator has enrolled it.
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ensureKey, forgetAllKeys, type Identity, setPin, unlockKey } from '../shared/keystore.ts';
import { nodeUrl } from '../shared/ledger.ts';
import { shellWord } from '../shared/shell-word.ts';
import { startWords, useTestNetwork } from '../shared/test-network.ts';
import {
  Button,
  ConfirmSheet,
  CopyButton,
  ErrorNotice,
  Facts,
  Field,
  Form,
  Notice,
  Select,
} from '../shared/ui/index.ts';
import { linesOf, Section } from './parts.tsx';
import { type Role, type Session, shortKey } from './session.ts';
import { w } from './words.ts';

const t = defineMessages(
  {
    create: 'Create my key',
    intro: 'This page is for the bank’s staff. Your key stays in this browser, and a PIN protects it.',
    ready: 'This test network has two officers ready for you:',
    keyPath: 'The operator replaces operator.key with the path of the bank’s operator key file.',
    pin: 'PIN',
    rule: 'Use 6 to 12 digits.',
    repeat: 'Repeat the PIN',
    differs: 'The two PINs differ.',
    locked: 'The console is locked',
    unlock: 'Unlock',
    forget: 'Delete my key',
    forgetText:
      'The key is deleted from this browser. Ask the bank’s operator to remove it, and to enrol your new key.',
    forgot: 'If you forgot your PIN, delete the key and create a new one.',
    enrol: 'Have your key enrolled',
    enrolText:
      'This key is not enrolled, has expired or was revoked. Send this command to the bank’s operator, ' +
      'who checks the key with you and runs it.',
    role: 'Role',
    roleHint: 'A teller opens and freezes accounts. Two officers also move cash, unfreeze, recover and vote.',
    label: 'Desk name',
    labelHint: 'It goes on the shared ledger, so use a title such as “Teller 2”, not your name.',
    copy: 'Copy the command',
    waiting: 'This page continues as soon as the key is enrolled.',
    limit: 'Daily limit',
    limitHint:
      'The most that you approve in a day, such as 50000 EUR. Use one line for each currency; you can move no others.',
    badLimit: 'Enter an amount and a currency on each line, such as 50000 EUR, without thousands separators.',
    unlimited: 'Without a limit, you and a second such officer can issue or pay any amount.',
  },
  {
    create: '创建我的密钥',
    intro: '本页面仅供银行员工使用。密钥只保存在本浏览器中，并由解锁密码保护。',
    ready: '这个测试网络已备好两位主管：',
    keyPath: '运维管理员需把 operator.key 换成本行操作员密钥文件的路径。',
    pin: '解锁密码',
    rule: '请使用 6 到 12 位数字。',
    repeat: '再次输入',
    differs: '两次输入的密码不一致。',
    locked: '工作台已锁定',
    unlock: '解锁',
    forget: '删除我的密钥',
    forgetText: '密钥将从本浏览器删除。请联系运维管理员停用该密钥，并登记你的新密钥。',
    forgot: '如果忘记了密码，请删除密钥后重新创建。',
    enrol: '登记你的密钥',
    enrolText: '该密钥尚未登记、已过期或已停用。请把下面的命令发给本行运维管理员，由其与你核对公钥后执行。',
    role: '角色',
    roleHint: '柜员可以开户和冻结账户。存取款、解冻、找回账户和投票需要两位主管办理。',
    label: '岗位名称',
    labelHint: '该名称会写入共享账本，请填写“柜员 2”之类的岗位，不要填写姓名。',
    copy: '复制命令',
    waiting: '登记完成后，本页面会自动进入工作台。',
    limit: '每日限额',
    limitHint: '每天最多可批准的金额，如 50000 CNY。每种货币一行，未列出的货币不能办理。',
    badLimit: '请每行填写金额和币种，如 50000 CNY，不要带千位分隔符。',
    unlimited: '不设限额时，两位无限额的主管可以发行或支付任意金额。',
  },
);

const PIN_FIELD = { type: 'password', inputMode: 'numeric' } as const;

interface Props {
  onUnlocked: (identity: Identity) => void;
}

export function CreateKey({ onUnlocked }: Props) {
  const [pin, setText] = useState('');
  const [repeated, setRepeated] = useState('');
  const testNetwork = useTestNetwork();
  const create = useAction(async () => {
    const digits = pin.normalize('NFKC');
    if (!/^\d{6,12}$/.test(digits)) throw new UserError(t.rule);
    if (repeated !== pin) throw new UserError(t.differs);
    // Another tab may have made the key in the meantime. Its PIN is then needed, and is not replaced.
    const { hasPin } = await ensureKey('console');
    const identity = await unlockKey('console', hasPin ? digits : undefined);
    if (!hasPin) await setPin('console', identity, digits);
    onUnlocked(identity);
  });
  return (
    <section class="card stack">
      <p>{t.intro}</p>
      {testNetwork && (
        <Notice>
          {t.ready} <a href="/start">{startWords.title}</a>
        </Notice>
      )}
      <Form onSubmit={() => create.run()}>
        <Field label={t.pin} hint={t.rule} {...PIN_FIELD} value={pin} onValue={setText} />
        <Field label={t.repeat} {...PIN_FIELD} value={repeated} onValue={setRepeated} />
        <ErrorNotice error={create.error} />
        <Button type="submit" block busy={create.busy}>
          {t.create}
        </Button>
      </Form>
    </section>
  );
}

export function Unlock({ onUnlocked, onForgotten }: Props & { onForgotten: () => void }) {
  const [pin, setText] = useState('');
  const [isAsked, setAsked] = useState(false);
  const unlock = useAction(async () => onUnlocked(await unlockKey('console', pin.normalize('NFKC'))));
  const forget = useAction(() => forgetAllKeys('console').then(onForgotten));
  return (
    <Section title={t.locked}>
      <Form onSubmit={() => unlock.run()}>
        <Field label={t.pin} {...PIN_FIELD} value={pin} onValue={setText} />
        <ErrorNotice error={unlock.error} />
        <Button type="submit" block busy={unlock.busy}>
          {t.unlock}
        </Button>
      </Form>
      <p class="muted small">{t.forgot}</p>
      <Button kind="quiet" onClick={() => setAsked(true)}>
        {t.forget}
      </Button>
      {isAsked && (
        <ConfirmSheet
          title={t.forget}
          confirm={t.forget}
          danger
          busy={forget.busy}
          error={forget.error}
          onConfirm={() => forget.run()}
          onClose={() => setAsked(false)}
        >
          <p>{t.forgetText}</p>
        </ConfirmSheet>
      )}
    </Section>
  );
}

export function Enrol({ session, publicKey }: { session: Session; publicKey: string }) {
  const { bank, protocol, earlier } = session;
  const testNetwork = useTestNetwork();
  const [chosenRole, setRole] = useState(earlier?.role);
  const role: Role = chosenRole ?? (testNetwork ? 'officer' : 'teller');
  const [typed, setTyped] = useState(earlier?.label ?? '');
  const [limitText, setLimitText] = useState(earlier?.limits.join('\n') ?? '');
  const hasLimits = role === 'officer' && protocol >= 5;
  const limits = hasLimits ? linesOf(limitText.normalize('NFKC').toUpperCase()) : [];
  const isValid = limits.every((line) => /^\d+(\.\d+)? [A-Z][A-Z0-9]+$/.test(line));
  const label = typed.trim() || w[role];
  const words = ['syndic', 'staff', 'add', bank.institution, publicKey, '--role', role, '--label', label];
  words.push(...limits.flatMap((limit) => ['--daily-limit', limit]));
  words.push('--key', ...(testNetwork ? [testNetwork.operator_key_path, '--node', nodeUrl] : ['operator.key']));
  const command = words.map(shellWord).join(' ');
  const roles = (['teller', 'officer'] as const).map((value) => ({ value, label: w[value] }));
  return (
    <Section title={t.enrol}>
      <p>{t.enrolText}</p>
      <Select label={t.role} hint={t.roleHint} value={role} onValue={setRole} options={roles} />
      <Field label={t.label} hint={t.labelHint} maxLength={20} value={typed} onValue={setTyped} />
      {hasLimits && (
        <Field
          label={t.limit}
          hint={t.limitHint}
          error={!isValid && t.badLimit}
          multiline
          value={limitText}
          onValue={setLimitText}
        />
      )}
      {hasLimits && limits.length === 0 && <Notice tone="warning">{t.unlimited}</Notice>}
      <Facts items={[[w.key, <span class="mono">{shortKey(publicKey)}</span>]]} />
      {isValid && <code class="console-command">{command}</code>}
      {isValid && !testNetwork && <p class="muted small">{t.keyPath}</p>}
      {isValid && <CopyButton text={command} label={t.copy} />}
      <Notice>{t.waiting}</Notice>
    </Section>
  );
}
