// Opens and funds the roles' accounts, in one transaction.
import { accountId, type Instruction, type KeySet, parseAmount, singleKey } from '@syndic/sdk';
import { loadAssets } from '../cashier/currencies.ts';
import { ledger } from '../shared/ledger.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import type { Cast, Holder } from './cast.ts';
import { ensure, send } from './step.ts';
import { names } from './words.ts';

const CASH_NUMBER = 9_999_999_999_999_999_903n;
/** ISO 4217 reserves this code for tests. A later `syndic testnet up` can still create its own currency. */
const TEST_CURRENCY = { asset: 'XTS', decimals: 2, name: 'Test money' };

export const cashAccountOf = ({ bank }: Cast): string => accountId(bank, CASH_NUMBER);

export const currencyOf = async ({ bank }: Cast) =>
  (await loadAssets()).find(({ kind, issuer }) => kind === 'currency' && issuer === bank) ?? TEST_CURRENCY;

export const findAccount = (account: string) => ledger.find('/v1/accounts/{account}', { path: { account } });

async function open(cast: Cast): Promise<void> {
  const { bank, operator, seedOf, accountOf } = cast;
  const instructions: Instruction[] = [];
  const currency = await currencyOf(cast);
  const { asset, decimals } = currency;
  if (currency === TEST_CURRENCY) {
    const powers = { freeze: 'Never' } as const;
    instructions.push({ type: 'AssetCreate', ...TEST_CURRENCY, issuer: bank, kind: 'Currency', powers });
  }
  const add = (holder: Holder, keys: KeySet, funds?: string): void => {
    const account = accountOf(holder);
    instructions.push({ type: 'AccountOpen', account, keys, label: names[holder] });
    if (funds) instructions.push({ type: 'AssetMint', asset, to: account, amount: parseAmount(funds, decimals) });
  };
  for (const role of ['customer', 'friend', 'shop'] as const) add(role, singleKey(publicKeyOf(seedOf(role))), '500');
  const treasurers = [seedOf('treasurer1'), seedOf('treasurer2')].map(publicKeyOf).sort();
  add('firm', { threshold: 2, keys: treasurers.map((key) => ({ key, weight: 1 })) }, '50000');
  const [account, keys] = [cashAccountOf(cast), singleKey(operator.publicKey)];
  add('fees', keys);
  if (!(await findAccount(account))) instructions.push({ type: 'AccountOpen', account, keys, label: 'Cash' });
  await send(instructions, operator);
}

export const ensureAccounts = (cast: Cast): Promise<void> =>
  ensure(
    () => findAccount(cast.accountOf('shop')),
    () => open(cast),
  );
