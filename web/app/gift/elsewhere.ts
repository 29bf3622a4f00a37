// Claims a gift for an account on another ledger than the gift's. Money travels there, and a voucher stays.
import { accountId, type Api, derivedAccount, hash, type Instruction, singleKey } from '@syndic/sdk';
import { LASTS } from '../shared/deposits.ts';
import { UserError } from '../shared/errors.ts';
import { loadKey, unlockKey } from '../shared/keystore.ts';
import { type Ledger, unitOn } from '../shared/ledger.ts';
import { SHARED } from '../shared/ledgers.ts';
import { bankOf, isProxyAccount } from '../shared/other-banks.ts';
import { depositAddress, routeFaults } from '../shared/routing.ts';
import { deriveSecret, randomSeed, toHex } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { currentHolder, rememberLedger } from '../shared/voucher-keys.ts';
import { t } from './messages.ts';

/** What this browser remembers of a claim. It is stored before the claim is sent. */
export interface Claimant {
  /** The id under which the gift lists the claim. */
  by: string;
  /** The account that the visitor knows. */
  account: string;
  /** The money has yet to pass from one bank to another. */
  isSent?: boolean;
  deposit?: string;
  /** The claim on a private ledger, which its gateway delivers. */
  payment?: string;
}

export interface Claim extends Claimant {
  instruction: Instruction;
}

export const claimInto = ({ gift }: Api['Gift'], account: string): Claim => ({
  by: account,
  account,
  instruction: { type: 'GiftClaim', gift, to: { type: 'Account', value: account } },
});

export function claimIntoNew({ gift, from }: Api['Gift'], key: string): Claim {
  const to = { type: 'New', institution: bankOf(from), keys: singleKey(key) } as const;
  const account = derivedAccount(to.institution, key);
  return { by: account, account, instruction: { type: 'GiftClaim', gift, to } };
}

export async function claimVoucher(on: Ledger, gift: Api['Gift'], account: string, pin?: string): Promise<Claim> {
  const { key, accounts } = await currentHolder(await unlockKey('wallet', pin), on);
  if (!accounts[0] && gift.accounts_sponsored === 0) throw new UserError(t.noPlace);
  await rememberLedger(account, on.id);
  return { ...(accounts[0] ? claimInto(gift, accounts[0]) : claimIntoNew(gift, key)), account };
}

/** The same for each attempt. Its salt keeps those who have the link from guessing the account. */
async function claimantOf({ gift }: Api['Gift'], account: string): Promise<Uint8Array> {
  const key = await loadKey('wallet');
  const salt = key?.accounts.includes(account)
    ? key.publicKey
    : await store.update<string>('gift.salt', (old) => old ?? toHex(randomSeed()));
  return deriveSecret(new TextEncoder().encode(salt), 'gift claimant', gift, account);
}

const PSEUDONYMS = 100_000_000_000_000_000n;

function pseudonym(bank: string, claimant: Uint8Array): string {
  const digest = hash('syndic 2026 name v1', Uint8Array.of(8, ...new TextEncoder().encode('claimant'), ...claimant));
  return accountId(bank, PSEUDONYMS + (BigInt(`0x${toHex(digest.subarray(0, 8))}`) % PSEUDONYMS));
}

async function claimByDeposit(on: Ledger, gift: Api['Gift'], account: string): Promise<Claim> {
  const { account: payee, readers } = await depositAddress(on, bankOf(account), gift.asset);
  const [claimant, { sealLine }] = await Promise.all([claimantOf(gift, account), import('../shared/sealed-line.ts')]);
  // The gateway takes the share's amount from the ledger.
  const content = { amount: 1n, payer: gift.from, payerName: gift.from_label, payee: account, remittance: gift.note };
  const line = sealLine(await on.chain(), { kind: 'payment', ...content }, readers, gift.gift);
  const value = { type: 'Claim', gift: gift.gift, claimant: toHex(claimant), payee, lasts: LASTS, line } as const;
  return { by: pseudonym(bankOf(account), claimant), account, isSent: true, instruction: { type: 'Direct', value } };
}

/** Whether the shared ledger must pay an account by a deposit. Its node may be too old for `locatePayee`. */
const isInBooks = async ({ client }: Ledger, account: string): Promise<boolean> =>
  (await client.find('/v1/locations/{account}', { path: { account } }))?.is_in_books ?? false;

/** `isElsewhere` says that the account is known not to be on the gift's ledger, which may have the same id. */
export async function claimFor(on: Ledger, gift: Api['Gift'], account: string, isElsewhere: boolean): Promise<Claim> {
  const isProxy = await isProxyAccount(on.client, account);
  const isDeposit = !isProxy && (isElsewhere ? on.id === SHARED : await isInBooks(on, account));
  if (!isProxy && !isDeposit) {
    if (isElsewhere) throw new UserError(t.notConnected);
    return claimInto(gift, account);
  }
  const { kind } = await unitOn(on, gift.asset);
  if (kind !== 'currency') throw new UserError(kind === 'voucher' ? t.voucherStays : routeFaults.onlyMoney);
  if (isDeposit) return claimByDeposit(on, gift, account);
  const { height } = await on.client.postTo('/v1/gifts/{gift}/claimants', { path: { gift: gift.gift } }, { account });
  on.client.requireHeight(height);
  return { ...claimInto(gift, account), isSent: true };
}
