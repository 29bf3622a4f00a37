// Reads and claims a gift. The ledger gives an account only one share, so repeating a claim is always safe.
import { type Api, derivedAccount, parseAccount, singleKey } from '@syndic/sdk';
import { type Card, findCard } from '../shared/cards.ts';
import { CodedError, RefusalError, UserError } from '../shared/errors.ts';
import { addAccount, ensureKey, loadKey } from '../shared/keystore.ts';
import { chainId, ledger, ledgerNow } from '../shared/ledger.ts';
import { publicKeyOf, signerOf } from '../shared/secrets.ts';
import { local } from '../shared/store.ts';
import { isExpired, loadVoucher, type VoucherInfo } from '../shared/voucher.ts';
import { t } from './messages.ts';

export type GiftState = 'open' | 'received' | 'own' | 'paused' | 'empty' | 'over';

export interface GiftView {
  gift: Api['Gift'];
  state: GiftState;
  voucher?: VoucherInfo;
  /** Present for a printed gift card, which also pays without being claimed. */
  card?: Card;
  /** The share that this browser claimed. */
  share?: Api['ClaimedShare'];
  /** The accounts of this browser's wallet. */
  accounts: string[];
}

const institutionOf = (gift: Api['Gift']): string => parseAccount(gift.from).institution;

/** The accounts that were typed in, by gift. localStorage has them too, unless it is blocked. */
const typedAccounts = new Map<string, string>();
const typedAccountName = (gift: string): string => `syndic.gift.${gift}`;

function rememberTypedAccount(gift: string, account: string): void {
  typedAccounts.set(gift, account);
  try {
    local.set(typedAccountName(gift), account);
  } catch {
    // After a reload, the share is then listed without being marked as the visitor's.
  }
}

/** Also records an account that a claim of this gift opened, even if the answer to that claim was lost. */
async function walletAccounts(gift: Api['Gift']): Promise<string[]> {
  const key = await loadKey('wallet');
  if (!key) return [];
  const opened = derivedAccount(institutionOf(gift), key.publicKey);
  if (key.accounts.includes(opened) || !gift.claimed.some(({ by }) => by === opened)) return key.accounts;
  await addAccount('wallet', opened, key.publicKey);
  return [opened, ...key.accounts];
}

function stateOf({ gift, voucher, share, accounts }: Omit<GiftView, 'state'>): GiftState {
  if (share) return 'received';
  if (gift.status === 'claimed') return 'empty';
  if (gift.status === 'over' || Number(gift.until) <= ledgerNow() || (voucher && isExpired(voucher))) return 'over';
  if (accounts.includes(gift.from)) return 'own';
  return gift.is_paused ? 'paused' : 'open';
}

/** Returns null if the ledger has no such gift. */
export async function loadGift(secret: Uint8Array): Promise<GiftView | null> {
  const key = publicKeyOf(secret);
  const [gift] = await Promise.all([ledger.find('/v1/gifts/{gift}', { path: { gift: key } }), chainId()]);
  if (!gift) return null;
  const [voucher, accounts] = await Promise.all([loadVoucher(gift.asset), walletAccounts(gift)]);
  const typed = typedAccounts.get(key) ?? local.get(typedAccountName(key));
  const share = gift.claimed.find(({ by }) => by === typed || accounts.includes(by));
  const found = voucher && voucher.terms.worth === undefined ? await findCard(key) : undefined;
  const view = { gift, voucher, card: found?.is_link ? undefined : found, share, accounts };
  return { ...view, state: stateOf(view) };
}

/** The wallet's account, or a new one. A new key is stored before anything is sent to it. */
async function walletRecipient(gift: Api['Gift']) {
  const {
    publicKey,
    accounts: [account],
  } = await ensureKey('wallet');
  return account
    ? ({ type: 'Account', value: account } as const)
    : ({ type: 'New', institution: institutionOf(gift), keys: singleKey(publicKey) } as const);
}

/** Claims a share into the given account, or into this browser's wallet. */
export async function claim(secret: Uint8Array, gift: Api['Gift'], account?: string): Promise<void> {
  const to = account ? ({ type: 'Account', value: account } as const) : await walletRecipient(gift);
  if (account) rememberTypedAccount(gift.gift, account);
  const outcome = await ledger.send([{ type: 'GiftClaim', gift: gift.gift, to }], [await signerOf(secret)], {
    validFor: 60_000,
    patience: 20_000,
  });
  if (outcome.state === 'refused' && outcome.refusal.code !== 'gift_claimed') throw new RefusalError(outcome.refusal);
  if (outcome.state === 'expired') throw new CodedError('expired');
  if (outcome.state === 'unknown') throw new UserError(t.noAnswer);
}
