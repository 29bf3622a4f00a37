// A pending key recovery of the account, and stopping it. That needs the same signatures as a payment.
import type { JSX } from 'preact';
import { Notice } from '../shared/ui/index.ts';
import { objection, objectionWords, RecoveryNotice, recoveryWords as t } from '../shared/ui/recovery-notice.tsx';
import { apply, propose, requestRoute, useTreasury } from './session.ts';
import { words } from './words.ts';

export function Recovery(): JSX.Element | null {
  const treasury = useTreasury();
  const { account, recovery, weight, details } = treasury;
  if (!recovery) return null;
  const isAlone = weight >= details.threshold;
  const instructions = [objection(account)];
  const { action, rule } = objectionWords(recovery);
  const stop = (): void =>
    treasury.ask({
      title: action,
      confirm: isAlone ? action : words.submit,
      details: isAlone ? <p class="muted">{rule}</p> : <Notice tone="warning">{t.needsSignatures}</Notice>,
      run: async (since) => {
        if (isAlone) await apply(treasury, { id: `stop-recovery:${recovery.effective}`, since, instructions });
        else treasury.go(requestRoute(await propose(treasury, 'stop-recovery', { since, instructions })));
      },
    });
  return <RecoveryNotice recovery={recovery} onStop={weight > 0 ? stop : undefined} />;
}
