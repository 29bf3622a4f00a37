// How far an account's recovery has come, and what staff can do about an objection.
import type { Api } from '@syndic/sdk';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Loaded, Notice } from '../shared/ui/index.ts';
import { REFRESH } from './parts.tsx';
import { isFrozen, shortKey, useStaff } from './session.ts';

const t = defineMessages(
  {
    pending: (key: string, time: string) => `A recovery is under way. The key ${key} can take over from ${time}.`,
    disputed: (from: string, until: string) =>
      `The old key has objected. The recovery prevails from ${from} if the account is frozen then, and must be completed by ${until}. If the holder made the objection, stop the recovery.`,
    stopped: 'The old key stopped the last recovery.',
    withdrawn: 'The bank stopped the last recovery.',
    completed: 'The last recovery is complete.',
    lapsed: 'The last recovery was not completed in time.',
    none: 'No recovery is under way.',
    consent: 'The holder has agreed that a recovery of the frozen account prevails 30 days after an objection.',
    noConsent:
      'The holder has not agreed that a recovery prevails, so the old key can stop every attempt. A freeze keeps the money in place.',
    notFrozen:
      'The account is not frozen, so the old key can spend, and can stop a recovery. Freeze it if the key is lost or stolen.',
  },
  {
    pending: (key, time) => `账户正在找回中。公钥 ${key} 可从 ${time} 起接管该账户。`,
    disputed: (from, until) =>
      `旧密钥已提出异议。若账户届时处于冻结状态，可从 ${from} 起完成找回，最迟至 ${until}。若异议由客户本人提出，请终止找回。`,
    stopped: '上一次找回已被旧密钥终止。',
    withdrawn: '上一次找回已由本行终止。',
    completed: '上一次找回已完成。',
    lapsed: '上一次找回未按时完成，已失效。',
    none: '当前没有进行中的找回。',
    consent: '客户已事先同意：账户冻结期间，找回在异议提出 30 天后仍可完成。',
    noConsent: '客户未事先同意找回优先，旧密钥可以终止每一次找回。冻结账户可防止资金转出。',
    notFrozen: '账户未冻结，旧密钥仍可付款并终止找回。如密钥丢失或被盗，请冻结账户。',
  },
);

function progressText({ status, keys, effective, until }: Api['RecoveryProgress']): string {
  if (status === 'pending') return t.pending(keys.map(({ key }) => shortKey(key)).join(', '), dateTime(effective));
  return status === 'disputed' ? t.disputed(dateTime(effective), dateTime(until)) : t[status];
}

export function RecoveryState({ account }: { account: string }) {
  const staff = useStaff();
  const found = useLoad(
    () =>
      Promise.all([
        staff.client.get('/v1/accounts/{account}/recovery-terms', { path: { account } }),
        isFrozen(staff, account),
      ]),
    [account],
    REFRESH,
  );
  return (
    <Loaded of={found}>
      {([terms, frozen]) => {
        const { recovery } = terms;
        const isRunning = recovery?.status === 'pending' || recovery?.status === 'disputed';
        return (
          <Notice tone={isRunning || recovery?.status === 'stopped' ? 'warning' : 'info'}>
            <strong>{recovery ? progressText(recovery) : t.none}</strong>
            <p>{(isRunning ? recovery : terms).has_consent ? t.consent : t.noConsent}</p>
            {!frozen && recovery?.status !== 'completed' && <p>{t.notFrozen}</p>}
          </Notice>
        );
      }}
    </Loaded>
  );
}
