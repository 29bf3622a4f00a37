import { useLoad } from '../hooks.ts';
import { accountText } from '../internal-accounts.ts';
import { shopName } from '../shops.ts';
import { Text } from './content.tsx';

/** An account number, after the public name if the account is a shop's. */
export function Party({ account }: { account: string }) {
  const name = useLoad(() => shopName(account), [account]).data;
  if (!name) return <>{accountText(account)}</>;
  return (
    <>
      <Text>{name}</Text> ({account})
    </>
  );
}
