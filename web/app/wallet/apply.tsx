// Asking the bank for a new wallet or for the recovery of an account, and waiting for its answer.
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { loadBank } from '../shared/bank.ts';
import { errorCode, isTransient } from '../shared/errors.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Identity } from '../shared/keystore.ts';
import { Button, ErrorNotice, Facts, Field, Form, Loaded, Loading, Notice, Sheet, Text } from '../shared/ui/index.ts';
import { type Application, type ApplicationKind, apply, completeRecovery } from './application.ts';
import { followApplication, forgetApplication } from './application.ts';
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
    private: 'Only the bank sees this. It is not put on the ledger.',
    contact: 'Phone or email',
    required: 'Please fill this in.',
    send: 'Ask the bank',
    waiting:
      'Give the bank this reference when it checks your identity. ' +
      'Come back in this browser, because only it has your new key.',
    started: 'The bank has started the recovery. You can complete it after the waiting period of at least 3 days.',
    complete: 'Complete the recovery',
    again: 'Start again',
  },
  {
    account: '开通卡包',
    recovery: '通过银行找回',
    accountRule: (bank) => `${bank}审核通过后，将为你开立账户。`,
    recoveryRule: (bank) => `适用于密钥和备份都已丢失的${bank}账户。银行核实身份后，原密钥仍有至少 3 天可提出异议。`,
    name: '姓名',
    private: '仅银行可见，不会记录在账本上。',
    contact: '手机号或邮箱',
    required: '请填写此项。',
    send: '提交申请',
    waiting: '银行核实身份时，请提供此单号。新密钥只保存在此浏览器中，请稍后仍用它查看结果。',
    started: '银行已启动找回。等待期（至少 3 天）结束后即可完成。',
    complete: '完成找回',
    again: '重新申请',
  },
);

const TEXT_BYTES = 200;
const REFRESH_EVERY = 3000;

interface ApplyProps {
  kind: ApplicationKind;
  onApplied: (identity: Identity) => void;
}

export function ApplyButton({ kind, onApplied }: ApplyProps): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button kind={kind === 'account' ? 'primary' : 'quiet'} block onClick={() => setOpen(true)}>
        {t[kind]}
      </Button>
      {isOpen && (
        <Sheet title={t[kind]} onClose={() => setOpen(false)}>
          <ApplyForm kind={kind} onApplied={onApplied} />
        </Sheet>
      )}
    </>
  );
}

function ApplyForm({ kind, onApplied }: ApplyProps): JSX.Element {
  const bank = useLoad(loadBank, []);
  const [number, nameInput, contactInput] = [useInput(), useInput(), useInput()];
  const isRecovery = kind === 'recovery';
  const submit = useAction(async () => {
    const account = isRecovery ? readAccount(number) : undefined;
    const [name, contact] = [readText(nameInput, TEXT_BYTES), readText(contactInput, TEXT_BYTES)];
    if (name === '') nameInput.fail(t.required);
    if (contact === '') contactInput.fail(t.required);
    if (!name || !contact || (isRecovery && !account)) return;
    onApplied(await apply(kind, { name, contact, ...(account && { account }) }));
  });
  return (
    <Loaded of={bank}>
      {({ name }) => (
        <Form onSubmit={submit.run}>
          <p>
            <Text>{(isRecovery ? t.recoveryRule : t.accountRule)(name)}</Text>
          </p>
          {isRecovery && <AccountField label={words.account} input={number} />}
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

interface StatusProps {
  identity: Identity;
  application: Application;
  /** Called when the account is open, or the application has been given up. */
  onEnded: (identity: Identity) => void;
}

export function ApplicationStatus({ identity, application, onEnded }: StatusProps): JSX.Element {
  const { kind, account, signed } = application;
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
  const request = progress.data?.request;
  const status = progress.data && (request?.status ?? 'expired');
  const mayComplete = status === 'approved' || (status === 'expired' && !request);
  const isRefused = !progress.data && progress.error !== undefined && !isTransient(progress.error);
  const isStopped = errorCode(complete.error) === 'no_key_recovery';
  const isWaiting = status !== undefined && (status === 'approved' || isOpenRequest({ status }));
  return (
    <section class="card stack">
      <h2>{t[kind]}</h2>
      {progress.loading && <Loading />}
      {status && (
        <Notice tone={isWaiting ? 'info' : 'warning'}>
          <p>{account && status === 'approved' ? t.started : requestStatuses[status]}</p>
          {request?.reason && <p>{declineReasons[request.reason]}</p>}
        </Notice>
      )}
      <Facts
        items={[account && [words.account, account], [words.reference, <Text key="id">{signed.reference}</Text>]]}
      />
      {isWaiting && <p class="muted small">{t.waiting}</p>}
      <ErrorNotice error={complete.error ?? giveUp.error ?? progress.error} />
      {account && mayComplete && (
        <Button block busy={complete.busy} onClick={() => complete.run(account)}>
          {t.complete}
        </Button>
      )}
      {(isRefused || isStopped || (status && !isWaiting)) && (
        <Button kind="quiet" block onClick={() => giveUp.run()}>
          {t.again}
        </Button>
      )}
    </section>
  );
}
