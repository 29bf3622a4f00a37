// The warning that the bank is about to replace the keys of a business's account.
import type { Api, Instruction } from '@syndic/sdk';
import { dateTime } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { Button } from './button.tsx';
import { Notice } from './feedback.tsx';

export const recoveryWords = defineMessages(
  {
    warning: (time: string) =>
      `Your bank is recovering this account. From ${time}, other keys can take it over. ` +
      'If you did not ask for that, stop it and contact your bank.',
    stop: 'Stop the recovery',
    rule: 'The current keys keep the account.',
    signersOnly: 'This key cannot stop it alone. Tell the account’s signers, who can stop it in Treasury.',
    needsSignatures:
      'The recovery continues until this request has all its signatures. Sign it, and tell the other signers.',
    effect: 'stops the recovery of the account',
  },
  {
    warning: (time) => `银行正在办理此账户的找回，${time} 起将可由其他密钥接管。如非本单位申请，请立即终止并联系银行。`,
    stop: '终止找回',
    rule: '账户仍由现有密钥控制。',
    signersOnly: '此密钥无法单独终止找回。请通知账户的签署人在财务审批页面终止。',
    needsSignatures: '该申请集齐签名之前，找回仍会继续。请签署，并通知其他签署人。',
    effect: '终止账户找回',
  },
);

export const objection = (account: string): Instruction => ({
  type: 'KeyRecovery',
  account,
  action: { type: 'Object' },
});

/** `onStop` is absent for a key that cannot object. */
export function RecoveryNotice({
  recovery,
  onStop,
}: {
  recovery: Api['KeyRecovery'];
  onStop: (() => void) | undefined;
}) {
  return (
    <Notice tone="danger">
      <p>{recoveryWords.warning(dateTime(recovery.effective))}</p>
      {onStop ? (
        <Button kind="secondary" small onClick={() => onStop()}>
          {recoveryWords.stop}
        </Button>
      ) : (
        <p>{recoveryWords.signersOnly}</p>
      )}
    </Notice>
  );
}
