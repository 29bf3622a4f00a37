// What every screen says about an account that cannot be used as usual, or whose keys are about to be replaced.
import type { JSX } from 'preact';
import { defineMessages } from '../shared/i18n.ts';
import { Notice } from '../shared/ui/index.ts';
import { objection, objectionWords, type OpenRecovery, RecoveryNotice } from '../shared/ui/recovery-notice.tsx';
import { useWallet } from './context.ts';

const t = defineMessages(
  {
    frozen: 'Your bank has frozen this account. You cannot pay or use vouchers until it lifts the freeze.',
    closed: 'This account is closed. Contact your bank.',
  },
  {
    frozen: '账户已被开户银行冻结，解冻前无法付款或使用卡券。',
    closed: '账户已注销，请联系开户银行。',
  },
);

export function AccountNotice(): JSX.Element {
  const { account, status, recovery, review } = useWallet();
  const stop = (open: OpenRecovery) => {
    const { action, rule } = objectionWords(open);
    review({
      id: `recovery-object:${open.effective}`,
      title: action,
      confirm: action,
      details: <p class="muted">{rule}</p>,
      // With a consent, the effect depends on whether the account is frozen when the objection arrives.
      receipt: { result: open.has_consent ? 'objected' : 'recoveryStopped', next: '' },
      instructions: [objection(account)],
    });
  };
  return (
    <>
      {status !== 'active' && <Notice tone="warning">{t[status]}</Notice>}
      {recovery && <RecoveryNotice recovery={recovery} onStop={() => stop(recovery)} />}
    </>
  );
}
