// An agreement, with the wallet's view of it. A step that needs the account's threshold becomes an approval request.
import type { JSX } from 'preact';
import { useLoad } from '../shared/hooks.ts';
import { common } from '../shared/i18n.ts';
import { Loaded, Notice, toast } from '../shared/ui/index.ts';
import { loadAgreement } from '../wallet/agreement-terms.ts';
import { Agreement, type AgreementStep } from '../wallet/agreement-view.tsx';
import { results } from '../wallet/results.ts';
import { keyName } from './labels.ts';
import { apply, propose, requestRoute, useTreasury } from './session.ts';
import { words } from './words.ts';

export function AgreementScreen({ id }: { id: string }): JSX.Element {
  const treasury = useTreasury();
  const { client, account, signer, weight, details, ask, go, round } = treasury;
  const loaded = useLoad(() => loadAgreement(client, account, id), [id, round], { every: 3000 });
  const review = (step: AgreementStep): void => {
    const { title, facts, instructions, check } = step;
    const isProposed = step.needsThreshold && weight < details.threshold;
    ask({
      title,
      facts,
      subject: { instructions },
      amount: step.amount,
      confirm: isProposed ? words.submit : (step.confirm ?? common.confirm),
      danger: step.isDangerous ?? false,
      details: isProposed ? <Notice>{words.submitRule}</Notice> : step.details,
      run: async (since) => {
        if (isProposed) return go(requestRoute(await propose(treasury, 'agreement', { since, instructions })));
        await apply(treasury, { id: step.id, since, instructions, check });
        toast(results[step.result]);
      },
    });
  };
  return (
    <Loaded of={loaded}>
      {(view) => (
        <Agreement view={view} ownKey={signer.publicKey} keyName={(key) => keyName(treasury, key)} review={review} />
      )}
    </Loaded>
  );
}
