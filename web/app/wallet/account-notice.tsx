// What every screen says about an account that cannot be used as usual, or whose keys are about to be replaced.
import type { JSX } from 'preact';
import { dateTime } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Notice } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';

const t = defineMessages(
  {
    frozen: 'Your bank has frozen this account. You cannot pay or use vouchers until it lifts the freeze.',
    closed: 'This account is closed. Contact your bank.',
    recovery: (time: string) =>
      `Your bank is recovering this account. From ${time}, another key can take it over. ` +
      'If you did not ask for that, stop it and contact your bank.',
    stop: 'Stop the recovery',
    stopRule: 'Your current key keeps the account.',
  },
  {
    frozen: '账户已被开户银行冻结，解冻前无法付款或使用卡券。',
    closed: '账户已注销，请联系开户银行。',
    recovery: (time) => `银行正在办理此账户的找回，${time} 起将可由另一个密钥接管。如非本人申请，请立即终止并联系银行。`,
    stop: '终止找回',
    stopRule: '账户仍由你现在的密钥控制。',
  },
);

export function AccountNotice(): JSX.Element {
  const { account, status, recovery, review } = useWallet();
  const stop = () => {
    review({
      id: `recovery-object:${recovery?.effective ?? ''}`,
      title: t.stop,
      confirm: t.stop,
      details: <p class="muted">{t.stopRule}</p>,
      receipt: { result: 'recoveryStopped', next: '' },
      instructions: [{ type: 'KeyRecovery', account, action: { type: 'Object' } }],
    });
  };
  return (
    <>
      {status !== 'active' && <Notice tone="warning">{t[status]}</Notice>}
      {recovery && (
        <Notice tone="warning">
          <p>{t.recovery(dateTime(recovery.effective))}</p>
          <Button kind="secondary" small onClick={stop}>
            {t.stop}
          </Button>
        </Notice>
      )}
    </>
  );
}
