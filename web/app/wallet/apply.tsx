// Asking the bank for a new wallet or for the recovery of an account, and waiting for its answer.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { loadBank } from '../shared/bank.ts';
import { isTransient } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Identity, Place } from '../shared/keystore.ts';
import { Button, ErrorNotice, Facts, Field, Form, Loaded, Loading, Notice, Sheet, Text } from '../shared/ui/index.ts';
import { type Application, type ApplicationKind, apply, completeRecovery } from './application.ts';
import { followApplication, forgetApplication, type Progress } from './application.ts';
import { declineReasons, isOpenRequest, requestStatuses } from './bank-words.ts';
import { AccountField, bind, readAccount, readText, useInput } from './fields.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    account: 'Create a wallet',
    recovery: 'Recover it through your bank',
    accountRule: (bank: string) => `${bank} checks your request and opens your account.`,
    recoveryRule: (bank: string) =>
      `For an account at ${bank} whose key and backup are lost. The bank checks your identity. ` +
      'The old key then has at least 3 days to object.',
    name: 'Full name',
    private: 'Only your bank sees this.',
    contact: 'Phone or email',
    required: 'Please fill this in.',
    send: 'Ask the bank',
    waiting:
      'Give the bank this reference when it checks your identity. ' +
      'Come back in this browser, because only it has your new key.',
    noNumber: 'Don’t know the number? Contact your bank: it finds your account by your name.',
    pending: (from: string, until: string) =>
      `The bank has started the recovery. You can complete it from ${from} until ${until}.`,
    disputed: (from: string, until: string) =>
      'The recovery is disputed: somebody with the old key has objected. Contact your bank, and ask it to keep the ' +
      `account frozen. Your recovery then prevails, and you can complete it from ${from} until ${until}.`,
    stopped:
      'Somebody with the old key has stopped the recovery. If that was not you, contact your bank now and have the ' +
      'account frozen. Ask it how to go on before you start again.',
    ended:
      'The recovery was stopped by the old key or the bank, or was not completed in time. Contact your bank now, ' +
      'and have the account frozen if somebody else may have the old key.',
    withdrawn: 'The bank has cancelled the recovery. Ask it for the reason.',
    lapsed: 'The recovery was not completed in time. Please start again.',
    completed: 'The recovery was completed, but this key does not open the account. Contact your bank.',
    complete: 'Complete the recovery',
    again: 'Start again',
  },
  {
    account: '开通卡包',
    recovery: '通过银行找回',
    accountRule: (bank) => `${bank}审核通过后，将为你开立账户。`,
    recoveryRule: (bank) => `适用于密钥和备份都已丢失的${bank}账户。银行核实身份后，原密钥仍有至少 3 天可提出异议。`,
    name: '姓名',
    private: '仅你的开户银行可见。',
    contact: '手机号或邮箱',
    required: '请填写此项。',
    send: '提交申请',
    waiting: '银行核实身份时，请提供此单号。新密钥只保存在此浏览器中，请稍后仍用它查看结果。',
    noNumber: '不记得账号？请联系银行，银行可按姓名查到你的账户。',
    pending: (from, until) => `银行已启动找回。你可在 ${from} 至 ${until} 之间完成。`,
    disputed: (from, until) =>
      `找回存在争议：有人用原密钥提出了异议。请联系银行保持账户冻结，这样你仍可在 ${from} 至 ${until} 之间完成找回。`,
    stopped: '有人用原密钥终止了找回。如非本人操作，请立即联系银行冻结账户，并在重新申请前咨询如何处理。',
    ended: '找回已被原密钥或银行终止，或未按时完成。请立即联系银行；如原密钥可能在他人手中，请要求冻结账户。',
    withdrawn: '银行已撤回找回，具体原因请咨询银行。',
    lapsed: '找回未按时完成，请重新申请。',
    completed: '找回已完成，但此密钥无法打开账户，请联系银行。',
    complete: '完成找回',
    again: '重新申请',
  },
);

const TEXT_BYTES = 200;
const REFRESH_EVERY = 3000;

interface ApplyProps {
  place?: Place;
  kind: ApplicationKind;
  onApplied: (identity: Identity) => unknown;
}

export function ApplyButton({ place, kind, onApplied }: ApplyProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button kind={kind === 'account' ? 'primary' : 'quiet'} block onClick={() => setOpen(true)}>
        {t[kind]}
      </Button>
      {isOpen && (
        <Sheet title={t[kind]} onClose={() => setOpen(false)}>
          <ApplyForm place={place} kind={kind} onApplied={onApplied} />
        </Sheet>
      )}
    </>
  );
}

function ApplyForm({ place = 'wallet', kind, onApplied }: ApplyProps): JSX.Element {
  const bank = useLoad(loadBank, []);
  const [number, nameInput, contactInput] = [useInput(), useInput(), useInput()];
  const isRecovery = kind === 'recovery';
  const submit = useAction(async () => {
    const account = isRecovery ? readAccount(number) : undefined;
    const [name, contact] = [readText(nameInput, TEXT_BYTES), readText(contactInput, TEXT_BYTES)];
    if (name === '') nameInput.fail(t.required);
    if (contact === '') contactInput.fail(t.required);
    if (!name || !contact || (isRecovery && !account)) return;
    await onApplied(await apply(place, kind, { name, contact, ...(account && { account }) }));
  });
  return (
    <Loaded of={bank}>
      {({ name }) => (
        <Form onSubmit={submit.run}>
          <p>
            <Text>{(isRecovery ? t.recoveryRule : t.accountRule)(name)}</Text>
          </p>
          {isRecovery && <AccountField label={words.account} input={number} />}
          {isRecovery && <p class="muted small">{t.noNumber}</p>}
          <Field label={t.name} hint={t.private} autocomplete="name" {...bind(nameInput)} />
          <Field label={t.contact} {...bind(contactInput)} />
          <ErrorNotice error={submit.error} />
          <Button type="submit" block busy={submit.busy}>
            {t.send}
          </Button>
        </Form>
      )}
    </Loaded>
  );
}

function statusText({ request, recovery }: Progress): string | undefined {
  if (!recovery) return requestStatuses[request?.status ?? 'lost'];
  if (recovery.status !== 'pending' && recovery.status !== 'disputed') return t[recovery.status];
  return t[recovery.status](dateTime(recovery.effective), dateTime(recovery.until));
}

interface StatusProps {
  identity: Identity;
  application: Application;
  /** Called when the account is open, or the application has been given up. */
  onEnded: (identity: Identity) => void;
}

export function ApplicationStatus({ identity, application, onEnded }: StatusProps): JSX.Element {
  const { kind, signed } = application;
  const account = kind === 'recovery' ? application.account : undefined;
  const progress = useLoad(() => followApplication(identity, application), [signed.id], { every: REFRESH_EVERY });
  const isDone = progress.data?.isDone;
  useEffect(() => {
    if (isDone) onEnded(identity);
  }, [isDone]);
  const complete = useAction(async (recovered: string) => {
    await completeRecovery(identity, recovered);
    progress.reload();
  });
  const giveUp = useAction(async () => {
    await forgetApplication(identity.publicKey);
    onEnded(identity);
  });
  const { request, recovery, reference } = progress.data ?? {};
  const status = progress.data && !isDone && statusText(progress.data);
  const mayComplete = recovery?.status === 'pending' || recovery?.status === 'disputed';
  const isRefused = !progress.data && progress.error !== undefined && !isTransient(progress.error);
  const isWaiting = request ? request.status === 'approved' || isOpenRequest(request) : mayComplete;
  return (
    <section class="card stack">
      <h2>{t[kind]}</h2>
      {progress.loading && <Loading />}
      {status && (
        <Notice tone={isWaiting && recovery?.status !== 'disputed' ? 'info' : 'warning'}>
          <p>{status}</p>
          {request?.reason && <p>{declineReasons[request.reason]}</p>}
        </Notice>
      )}
      <Facts
        items={[account && [words.account, account], reference && [words.reference, <Text key="id">{reference}</Text>]]}
      />
      {isWaiting && <p class="muted small">{t.waiting}</p>}
      <ErrorNotice error={complete.error ?? giveUp.error ?? progress.error} />
      {account && mayComplete && (
        <Button block busy={complete.busy} onClick={() => complete.run(account)}>
          {t.complete}
        </Button>
      )}
      {(isRefused || (status && !isWaiting)) && (
        <Button kind="quiet" block onClick={() => giveUp.run()}>
          {t.again}
        </Button>
      )}
    </section>
  );
}
