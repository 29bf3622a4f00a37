// The warning that the bank is about to replace the keys of an account, and what an objection does.
import type { Api, Client, Instruction } from '@syndic/sdk';
import { dateTime } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { Button } from './button.tsx';
import { Notice } from './feedback.tsx';

export const recoveryWords = defineMessages(
  {
    warning: (time: string) =>
      `Your bank is recovering this account. From ${time}, other keys can take it over. ` +
      'If you did not ask for that, object now and contact your bank.',
    stop: 'Stop the recovery',
    rule: 'The current keys keep the account. The bank is told, and can start another recovery.',
    object: 'Object to the recovery',
    objectRule:
      'The account is frozen, and its holder has agreed that the bank then decides. An objection does not stop the ' +
      'recovery: it gives you at least 30 days to prove to the bank that the account is yours.',
    disputed: (time: string) =>
      `The recovery of this account is disputed. From ${time}, other keys can take it over if it is frozen. ` +
      'If the account is yours, take proof of your identity to the bank before then.',
    signersOnly: 'This key cannot object alone. Tell the account’s signers, who can object in Treasury.',
    needsSignatures:
      'The recovery continues until this request has all its signatures. Sign it, and tell the other signers.',
    effect: 'stops the recovery of the account',
  },
  {
    warning: (time) => `银行正在办理此账户的找回，${time} 起将可由其他密钥接管。如未申请过，请立即提出异议并联系银行。`,
    stop: '终止找回',
    rule: '账户仍由现有密钥控制。银行会收到通知，并可再次发起找回。',
    object: '对找回提出异议',
    objectRule: '账户已冻结，且持有人已同意此时由银行裁定。异议不会终止找回，但你将有至少 30 天向银行证明账户属于你。',
    disputed: (time) =>
      `此账户的找回存在争议。${time} 起，若账户处于冻结状态，将可由其他密钥接管。如账户属于你，请在此之前携带身份证明联系银行。`,
    signersOnly: '此密钥无法单独提出异议。请通知账户的签署人在财务审批页面办理。',
    needsSignatures: '该申请集齐签名之前，找回仍会继续。请签署，并通知其他签署人。',
    effect: '终止账户找回',
  },
);

export const objection = (account: string): Instruction => ({
  type: 'KeyRecovery',
  account,
  action: { type: 'Object' },
});

export const isUnderWay = ({ status }: Api['RecoveryProgress']): boolean =>
  status === 'pending' || status === 'disputed';

export interface OpenRecovery extends Pick<Api['RecoveryProgress'], 'status' | 'effective' | 'has_consent'> {
  /** Whether an objection only delays it. */
  prevails: boolean;
}

export const loadRecoveryTerms = (client: Client, account: string): Promise<Api['RecoveryTerms']> =>
  client.get('/v1/accounts/{account}/recovery-terms', { path: { account } });

export function openRecovery(
  { recovery }: Api['RecoveryTerms'],
  status: Api['AccountStatus'],
): OpenRecovery | undefined {
  if (!recovery || !isUnderWay(recovery)) return undefined;
  return { ...recovery, prevails: recovery.has_consent && status === 'frozen' };
}

/** The name of the objection's button, and what it does. */
export function objectionWords({ prevails }: OpenRecovery): { action: string; rule: string } {
  const t = recoveryWords;
  return prevails ? { action: t.object, rule: t.objectRule } : { action: t.stop, rule: t.rule };
}

/** `onStop` is absent for a key that cannot object. */
export function RecoveryNotice({ recovery, onStop }: { recovery: OpenRecovery; onStop: (() => void) | undefined }) {
  const isDisputed = recovery.status === 'disputed';
  const takesObjection = !(isDisputed && recovery.prevails);
  return (
    <Notice tone="danger">
      <p>{recoveryWords[isDisputed ? 'disputed' : 'warning'](dateTime(recovery.effective))}</p>
      {takesObjection && !onStop && <p>{recoveryWords.signersOnly}</p>}
      {takesObjection && onStop && (
        <Button kind="secondary" small onClick={() => onStop()}>
          {objectionWords(recovery).action}
        </Button>
      )}
    </Notice>
  );
}
