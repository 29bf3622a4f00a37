// A pending key recovery of the shop's account, and stopping it.
import { useState } from 'preact/hooks';
import { useAction } from '../shared/hooks.ts';
import { ConfirmSheet } from '../shared/ui/index.ts';
import { objection, objectionWords, RecoveryNotice } from '../shared/ui/recovery-notice.tsx';
import type { Desk } from './desk.ts';
import { apply } from './session.ts';

export function Recovery({ shop, refresh }: Pick<Desk, 'shop' | 'refresh'>) {
  const { recovery } = shop;
  const [since, setSince] = useState<number>();
  const stop = useAction(async (asked: number) => {
    const id = `stop-recovery:${recovery?.effective ?? ''}`;
    await apply(shop, { id, since: asked, route: '', instructions: [objection(shop.account)] });
    await refresh();
    setSince(undefined);
  });
  if (!recovery) return null;
  const { action, rule } = objectionWords(recovery);
  return (
    <div class="no-print">
      <RecoveryNotice recovery={recovery} onStop={shop.isOwner ? () => setSince(Date.now()) : undefined} />
      {since !== undefined && (
        <ConfirmSheet
          title={action}
          confirm={action}
          busy={stop.busy}
          error={stop.error}
          onConfirm={() => stop.run(since)}
          onClose={() => setSince(undefined)}
        >
          <p class="muted">{rule}</p>
        </ConfirmSheet>
      )}
    </div>
  );
}
