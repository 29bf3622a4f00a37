// An account whose payments need several signatures. The wallet signs with one key, so it hands over to the treasury
// page.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Notice } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Several signatures needed',
    rule: (needed: number) => `This account needs ${needed} signatures, so the wallet cannot do this alone.`,
    open: 'Continue in Treasury',
  },
  {
    title: '需要多人签署',
    rule: (needed) => `本账户需要 ${needed} 人签署，卡包无法单独完成此操作。`,
    open: '前往财务中心',
  },
);

/** A key that is not among the account's own is a restricted key, whose limits the ledger applies. */
export const signsAlone = ({ keys, threshold }: Api['Account'], ownKey: string): boolean =>
  keys.every(({ key, weight }) => key !== ownKey || weight >= threshold);

export function TreasuryLink({ own, route }: { own: Api['Account']; route: string }): JSX.Element {
  return (
    <Notice>
      <p>{t.rule(own.threshold)}</p>
      <a href={`treasury#/${route}`}>{t.open}</a>
    </Notice>
  );
}

/** Replaces a screen that spends, if the wallet's key cannot sign for the account alone. */
export function JointAccount({ children }: { children: ComponentChildren }): JSX.Element {
  const { account, client, identity } = useWallet();
  const own = useLoad(() => client.get('/v1/accounts/{account}', { path: { account } }), [account]).data;
  if (!own || signsAlone(own, identity.publicKey)) return <>{children}</>;
  return (
    <Screen title={t.title} parent="">
      <TreasuryLink own={own} route="pay" />
    </Screen>
  );
}
