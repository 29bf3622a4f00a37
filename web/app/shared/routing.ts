// How money reaches an account from the ledger that served the page. What cannot work is refused here, before signing.
import type { Api } from '@syndic/sdk';
import { defineMessages } from './i18n.ts';
import { type Ledger, ledger, unitOf } from './ledger.ts';
import { type Directory, ledgerAt, loadDirectory, profileOf, SHARED } from './ledgers.ts';
import { bankOf, isInRanges } from './other-banks.ts';
import { locatePayee, reachableAccount } from './payees.ts';
import { currentShopName } from './shops.ts';
import { UserError } from './user-error.ts';

export const routeFaults = defineMessages(
  {
    onlyMoney: 'Only money can go to another bank’s ledger. To pass on a voucher, send it as a gift link.',
    notConnected: 'This account is on another ledger, which cannot be reached from here. Ask for another way to pay.',
    notUpgraded: (bank: string) => `Bank ${bank} does not support this between banks yet. Ask for another way to pay.`,
    currency: (bank: string, asset: string) => `Bank ${bank} does not take ${asset} from other banks.`,
  },
  {
    onlyMoney: '只有货币可以转到其他银行的账本。如需转赠卡券，请发送转赠链接。',
    notConnected: '该账户在另一账本上，无法从这里向其付款。请改用其他支付方式。',
    notUpgraded: (bank) => `${bank} 银行暂不支持此项跨行业务，请改用其他支付方式。`,
    currency: (bank, asset) => `${bank} 银行不接收他行转入的 ${asset}。`,
  },
);
const t = routeFaults;

export type Tier = 'shared' | 'private';

export type Route =
  | { kind: 'local' }
  /** From a private ledger, through the bank's gateway. The payee's tier is absent if its number does not tell. */
  | { kind: 'proxy'; tier: Tier | undefined; takesDetails: boolean }
  /** From the shared ledger, through the settlement account of the payee's bank. */
  | { kind: 'deposit'; tier: 'private'; address: Api['DepositAddress'] };

export type RemoteRoute = Exclude<Route, { kind: 'local' }>;

interface Options {
  /** Where a code or a link says that the account is. The same id on the other tier may have another holder. */
  tier?: Tier | undefined;
  /** It concerns a request, a payment code or a mandate, which a gateway of release 0.3.0 cannot carry. */
  isRetail?: boolean;
}

export const tierOfLedger = ({ id }: Ledger): Tier => (id === SHARED ? 'shared' : 'private');

export function tierByNumber(directory: Directory, account: string): Tier | undefined {
  const profile = profileOf(directory, bankOf(account));
  if (bankOf(account) === directory.own || profile?.books === 'none') return 'shared';
  return isInRanges(profile?.private_numbers ?? [], account) ? 'private' : undefined;
}

function requireUpgraded(directory: Directory, bank: string): void {
  if ((profileOf(directory, bank)?.line_version ?? 1) < 2) throw new UserError(t.notUpgraded(bank));
}

/**
 * Where the shared ledger takes deposits for a bank's customers. This is for what `locatePayee` cannot answer: a payee
 * whose id also exists on the shared ledger, and a claim at another ledger's node, which may be older.
 */
export async function depositAddress(shared: Pick<Ledger, 'client'>, bank: string, currency: string) {
  requireUpgraded(await loadDirectory(), bank);
  const address = await shared.client.find('/v1/deposit-address', { query: { bank, currency } });
  if (!address) throw new UserError(t.currency(bank, currency));
  return address;
}

export async function routeTo(account: string, asset: string, options: Options = {}): Promise<Route> {
  const [directory, location] = await Promise.all([loadDirectory(), locatePayee(ledger, account, asset)]);
  const bank = bankOf(account);
  const isShared = directory.own === SHARED;
  const isElsewhere = isShared && options.tier ? options.tier === 'private' : location.route !== 'local';
  if (!isElsewhere) {
    if (!isShared && options.tier === 'shared') throw new UserError(t.notConnected);
    return { kind: 'local' };
  }
  if ((await unitOf(asset)).kind !== 'currency') throw new UserError(t.onlyMoney);
  reachableAccount(location);
  if (isShared) {
    const address = location.deposit ?? (await depositAddress({ client: ledger }, bank, asset));
    return { kind: 'deposit', tier: 'private', address };
  }
  const byNumber = tierByNumber(directory, account);
  const tier = options.tier ?? byNumber;
  if (tier !== (byNumber ?? tier)) throw new UserError(t.notConnected);
  const takesDetails = location.takes_details;
  if (options.isRetail && !takesDetails) throw new UserError(t.notUpgraded(directory.own));
  if (options.isRetail || tier === 'shared') requireUpgraded(directory, directory.own);
  if (options.isRetail && tier !== 'shared') requireUpgraded(directory, bank);
  return { kind: 'proxy', tier, takesDetails };
}

/** A shop's public name, from the ledger that has its account. None if that is unknown or does not answer. */
export async function shopNameBy(route: Route, account: string): Promise<string | undefined> {
  if (route.kind === 'local') return currentShopName(account);
  if (!route.tier) return undefined;
  return ledgerAt(route.tier === 'shared' ? SHARED : bankOf(account))
    .then(({ client }) => currentShopName(account, client))
    .catch(() => undefined);
}
