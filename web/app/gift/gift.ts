// Reads and claims a gift. The ledger gives an account only one share, so repeating a claim is always safe.
import { type Api, derivedAccount, parseAccount, paymentId } from '@syndic/sdk';
import { type Card, findCard } from '../shared/cards.ts';
import { findDeposit } from '../shared/deposits.ts';
import { CodedError, RefusalError, UserError } from '../shared/errors.ts';
import type { Unit } from '../shared/format.ts';
import { addAccount, ensureKey, loadKey } from '../shared/keystore.ts';
import { chainId, type Ledger, ledgerNow, ownLedger, unitOn } from '../shared/ledger.ts';
import { ledgerAt, SHARED, speaksFor } from '../shared/ledgers.ts';
import { ownNetwork } from '../shared/network.ts';
import { pointsIssuer } from '../shared/points-issuer.ts';
import { publicKeyOf, signerOf } from '../shared/secrets.ts';
import { local } from '../shared/store.ts';
import { isExpired, loadVoucher, type VoucherInfo } from '../shared/voucher.ts';
import { type Claim, type Claimant, claimFor, claimInto, claimIntoNew, claimVoucher } from './elsewhere.ts';
import { t } from './messages.ts';

export type GiftState = 'open' | 'received' | 'own' | 'paused' | 'empty' | 'over';

export interface GiftView {
  /** The gift's ledger. */
  on: Ledger;
  gift: Api['Gift'];
  state: GiftState;
  unit: Unit;
  voucher?: VoucherInfo;
  /** The public name of the shop whose points the gift holds. */
  pointsShop?: string;
  /** Present for a printed gift card, which also pays without being claimed. */
  card?: Card;
  /** The share that this browser claimed. */
  share?: Api['ClaimedShare'];
  /** The accounts of this browser's wallet. */
  accounts: string[];
  claimant?: Claimant;
  /** What the claimant's bank has done with the share. Absent while that is not known. */
  delivery?: Api['DepositStatus']['status'];
  /** Only the wallet's seed gives its key on another ledger. */
  needsPin: boolean;
  /** A share for the wallet passes between the shared ledger and a private one. */
  isPublic: boolean;
}

const institutionOf = (gift: Api['Gift']): string => parseAccount(gift.from).institution;

/** This browser's claims, by gift. localStorage has them too, unless it is blocked. */
const claimants = new Map<string, Claimant>();
const claimantName = (gift: string): string => `syndic.gift.${gift}`;

function rememberClaimant(gift: string, claimant: Claimant): void {
  claimants.set(gift, claimant);
  try {
    local.set(claimantName(gift), JSON.stringify(claimant));
  } catch {
    // After a reload, the share is then listed without being marked as the visitor's.
  }
}

/** Release 0.3.0 stored only the account. */
function storedClaimant(gift: string): Claimant | undefined {
  const text = local.get(claimantName(gift));
  if (!text) return undefined;
  return text.startsWith('{') ? (JSON.parse(text) as Claimant) : { by: text, account: text };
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

function stateOf({ on, gift, voucher, share, accounts }: Omit<GiftView, 'state'>): GiftState {
  if (share) return 'received';
  if (gift.status === 'claimed') return 'empty';
  if (gift.status === 'over' || Number(gift.until) <= ledgerNow() || (voucher && isExpired(voucher))) return 'over';
  if (on === ownLedger && accounts.includes(gift.from)) return 'own';
  return gift.is_paused ? 'paused' : 'open';
}

async function deliveryOf(on: Ledger, gift: string, { deposit, payment }: Claimant): Promise<GiftView['delivery']> {
  if (deposit) return (await findDeposit(deposit, on.client))?.status;
  if (!payment) return undefined;
  // While no gateway answers, the page still shows the claim, as unconfirmed.
  const options = { path: { gift }, query: { payment } };
  const found = await on.client.find('/v1/gifts/{gift}/delivery', options).catch(() => undefined);
  if (found?.state === 'settled') return 'accepted';
  return found?.state === 'returned' ? 'rejected' : undefined;
}

/** Returns null if the ledger with the id `at` has no such gift. */
export async function loadGift(secret: Uint8Array, at: string): Promise<GiftView | null> {
  const [key, on] = [publicKeyOf(secret), await ledgerAt(at)];
  const [gift] = await Promise.all([on.client.find('/v1/gifts/{gift}', { path: { gift: key } }), chainId()]);
  if (!gift || !speaksFor(on, gift.from)) return null;
  const [unit, voucher, wallet] = await Promise.all([
    unitOn(on, gift.asset),
    loadVoucher(gift.asset, on),
    loadKey('wallet'),
  ]);
  // Points can be claimed even if the node cannot name their shop.
  const issuer = unit.kind === 'points' ? await pointsIssuer(gift.asset, on).catch(() => undefined) : undefined;
  const accounts = on === ownLedger ? await walletAccounts(gift) : (wallet?.accounts ?? []);
  const known = claimants.get(key) ?? storedClaimant(key);
  const share = gift.claimed.find(({ by }) => by === known?.by || (on.id !== SHARED && accounts.includes(by)));
  const claimant = share && (share.by === known?.by ? known : { by: share.by, account: share.by, isSent: !!on.id });
  const delivery = claimant && (await deliveryOf(on, key, claimant));
  const found = voucher && voucher.terms.worth === undefined ? await findCard(key, on.client) : undefined;
  const needsPin = on !== ownLedger && voucher !== undefined && wallet?.hasPin === true;
  const isPublic = on !== ownLedger && !voucher && (on.id === SHARED || !(await ownNetwork()).sharedChain);
  const view = {
    on,
    gift,
    unit,
    voucher,
    pointsShop: issuer?.shop?.label,
    card: found?.is_link ? undefined : found,
    share,
    accounts,
    claimant,
    delivery,
    needsPin,
    isPublic,
  };
  return { ...view, state: stateOf(view) };
}

/** For the wallet's account, or a new one. A new key is stored before anything is sent to it. */
async function walletClaim({ on, gift, voucher }: GiftView, pin: string | undefined): Promise<Claim> {
  const { publicKey, accounts } = await ensureKey('wallet');
  const [account] = accounts;
  if (on === ownLedger) return account ? claimInto(gift, account) : claimIntoNew(gift, publicKey);
  if (!account) throw new UserError(t.noWallet);
  return voucher ? claimVoucher(on, gift, account, pin) : claimFor(on, gift, account, true);
}

/** Claims a share into the given account, or into this browser's wallet. */
export async function claim(secret: Uint8Array, view: GiftView, account?: string, pin?: string): Promise<void> {
  const { on, gift } = view;
  const { instruction, ...claimant } = await (account ? claimFor(on, gift, account, false) : walletClaim(view, pin));
  if (account || on !== ownLedger) rememberClaimant(gift.gift, claimant);
  const outcome = await on.client.send([instruction], [await signerOf(secret)], { validFor: 60_000, patience: 20_000 });
  if (outcome.state === 'applied' && claimant.isSent) {
    const id = paymentId(outcome.status.id, 0);
    rememberClaimant(gift.gift, { ...claimant, ...(instruction.type === 'Direct' ? { deposit: id } : { payment: id }) });
  }
  if (outcome.state === 'refused' && outcome.refusal.code !== 'gift_claimed') throw new RefusalError(outcome.refusal);
  if (outcome.state === 'expired') throw new CodedError('expired');
  if (outcome.state === 'unknown') throw new UserError(t.noAnswer);
}
