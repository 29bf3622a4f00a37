// What every screen says about an account that cannot be used as usual.
import type { JSX } from 'preact';
import { defineMessages } from '../shared/i18n.ts';
import { Notice } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';

const t = defineMessages(
  {
    frozen: 'Your bank has frozen this account. You cannot pay or use vouchers until it lifts the freeze.',
    closed: 'This account is closed. Contact your bank.',
  },
  { frozen: '账户已被开户银行冻结，解冻前无法付款或使用卡券。', closed: '账户已注销，请联系开户银行。' },
);

export function AccountNotice(): JSX.Element | null {
  const { status } = useWallet();
  return status === 'active' ? null : <Notice tone="warning">{t[status]}</Notice>;
}
