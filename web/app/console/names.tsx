// The name beside an account's number: the holder on record, or else the public name.
import { parseAccount } from '@syndic/sdk';
import { useLoad } from '../shared/hooks.ts';
import { accountText, internalName } from '../shared/internal-accounts.ts';
import { Text } from '../shared/ui/index.ts';
import { namesOf } from './records.ts';
import { type Staff, useStaff } from './session.ts';

/** A colleague may correct or erase a record, so a name is kept for only so many milliseconds. */
const KEPT = 60_000;
/** The pause between two look-ups, which keeps a long list within the public listener's rate limit. */
const PAUSE = 60;

const known = new Map<string, Promise<string>>();
let queue: Promise<unknown> = Promise.resolve();

export const forgetName = (account: string): void => void known.delete(account);

/** Empty if the account has no name. A name is only an aid, so a failed read is no error. */
async function lookUp({ client }: Staff, account: string): Promise<string> {
  const path = { account };
  const record = await client.find('/v1/bank/customers/{account}', { path }).catch(() => undefined);
  const names = record ? namesOf(record.customer) : [];
  if (names.length > 0) return names.join(', ');
  return (await client.find('/v1/accounts/{account}', { path }).catch(() => undefined))?.label ?? '';
}

function nameOf(staff: Staff, account: string): Promise<string> {
  if (internalName(account) || parseAccount(account).institution !== staff.bank.institution) return Promise.resolve('');
  const earlier = known.get(account);
  if (earlier) return earlier;
  const name = queue.then(() => lookUp(staff, account));
  queue = name.then(() => new Promise((resolve) => setTimeout(resolve, PAUSE)));
  known.set(account, name);
  setTimeout(() => forgetName(account), KEPT);
  return name;
}

/** Follows an account's number. It leaves out a name that is among those `shown` nearby. */
export function NameAfter({ account, shown = [] }: { account: string; shown?: (string | undefined)[] }) {
  const staff = useStaff();
  const name = useLoad(() => nameOf(staff, account), [account]).data;
  if (!name || shown.includes(name)) return null;
  return (
    <>
      {' · '}
      <Text>{name}</Text>
    </>
  );
}

export const NamedAccount = (props: Parameters<typeof NameAfter>[0]) => (
  <>
    {accountText(props.account)}
    <NameAfter {...props} />
  </>
);
