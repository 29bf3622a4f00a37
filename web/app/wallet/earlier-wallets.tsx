// The retired keys on this device. Every screen without an open wallet lists them, so that none becomes unreachable.
import type { JSX } from 'preact';
import { useAction, useLoad } from '../shared/hooks.ts';
import { restoreKey, retiredKeys } from '../shared/keystore.ts';
import { ErrorNotice, Row } from '../shared/ui/index.ts';
import { words } from './words.ts';

/** Reads the list once: mount it anew when the current key changes. */
export function EarlierWallets({ onSwitched }: { onSwitched: () => void }): JSX.Element {
  const retired = useLoad(() => retiredKeys('wallet'), []);
  const switchTo = useAction(async (publicKey: string) => {
    await restoreKey('wallet', publicKey);
    onSwitched();
  });
  const rows = (retired.data ?? []).map(({ publicKey, accounts }) => (
    <Row
      key={publicKey}
      icon="users"
      title={words.switchTo(accounts[0] ?? words.earlierKey)}
      onClick={() => switchTo.run(publicKey)}
    />
  ));
  return (
    <>
      {rows.length > 0 && <ul class="list">{rows}</ul>}
      <ErrorNotice error={retired.error ?? switchTo.error} />
    </>
  );
}
