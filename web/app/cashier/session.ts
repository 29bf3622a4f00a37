// Which shop this till belongs to, and what its key may do.
import { type Api, grantRestrictedKey, parseAccount, type Signer } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import type { Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { forgetAllKeys, importKey, loadKey, unlockKey } from '../shared/keystore.ts';
import { ledgerAs, ledgerNow } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import { publicKeyOf, randomSeed, signerOf } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { currenciesOf, loadAssets, loadBalances, loadVouchers, pointsOf } from './currencies.ts';
import type { Pairing } from './pairing.ts';
import { collect, DAY, isKeyRejected, type Reader } from './takings.ts';

const t = defineMessages(
  {
    ended: 'This pairing link was revoked or has expired. Get a new one from the merchant desk.',
    canSpend: 'This key is not a till key, so the till will not keep it. Add a till in the merchant desk.',
    label: 'Till',
  },
  {
    ended: '该绑定链接已停用或已过期，请在商家后台重新获取。',
    canSpend: '这不是收银专用密钥，收银台不会保存。请在商家后台添加收银台。',
    label: '收银台',
  },
);

const TILL_PERMISSIONS: string[] = ['read', 'request', 'redeem', 'reverse'];
const expiryKey = (publicKey: string): string => `cashier:until:${publicKey}`;

export interface Till extends Reader {
  signer: Signer;
  shop: string;
  label: string;
  until: number;
  canReverse: boolean;
  canCharge: boolean;
}

export type Session =
  | { state: 'unpaired' }
  | { state: 'revoked' | 'unsafe'; account: string }
  | { state: 'expired'; account: string; until: number }
  | { state: 'ready'; till: Till };

const isTillKey = ({ permissions }: Api['KeyTerms']): boolean =>
  permissions.includes('redeem') && permissions.every((permission) => TILL_PERMISSIONS.includes(permission));

/** Returns undefined for a key that can read the account but is not a till key, such as the shop's own. */
async function openTill(account: string, signer: Signer): Promise<Till | undefined> {
  const client = ledgerAs(account, signer);
  const [{ label }, keys] = await Promise.all([
    client.get('/v1/accounts/{account}', { path: { account } }),
    collect(client.list('/v1/restricted-keys', 'keys', { query: { owner: account } })),
  ]);
  const { terms, all_permissions } = keys.find(({ key }) => key === signer.publicKey) ?? {};
  if (!terms || all_permissions || !isTillKey(terms)) return undefined;
  // The node rejects a revoked and an expired key alike, so the till remembers the expiry to tell them apart.
  await store.set(expiryKey(signer.publicKey), Number(terms.until));
  return {
    account,
    client,
    signer,
    shop: label || account,
    label: terms.label ?? '',
    until: Number(terms.until),
    canReverse: terms.permissions.includes('reverse'),
    canCharge: terms.permissions.includes('request'),
  };
}

export async function loadSession(): Promise<Session> {
  const account = (await loadKey('cashier'))?.accounts[0];
  if (!account) return { state: 'unpaired' };
  const { signer } = await unlockKey('cashier');
  try {
    const till = await openTill(account, signer);
    return till ? { state: 'ready', till } : { state: 'unsafe', account };
  } catch (error) {
    if (!isKeyRejected(error)) throw error;
    const until = await store.get<number>(expiryKey(signer.publicKey));
    return until !== undefined && until <= ledgerNow()
      ? { state: 'expired', account, until }
      : { state: 'revoked', account };
  }
}

/** The till that a pairing link stands for. Nothing is stored yet. */
export async function inspectPairing({ account, seed }: Pairing): Promise<Till> {
  const till = await openTill(account, await signerOf(seed)).catch((error: unknown) => {
    throw isKeyRejected(error) ? new UserError(t.ended) : error;
  });
  if (!till) throw new UserError(t.canSpend);
  return till;
}

export async function pair({ account, seed }: Pairing): Promise<void> {
  // Forgetting first deletes the previous keys, which importing would only retire.
  await forgetAllKeys('cashier');
  await importKey('cashier', seed, [account]);
}

/** Replaces the shop's own key, which earlier versions of the till stored, with a till key that it grants. */
export async function replaceShopKey(): Promise<void> {
  const { accounts, signer } = await unlockKey('cashier');
  const [account = ''] = accounts;
  const seed = randomSeed();
  const grant = grantRestrictedKey({
    owner: account,
    key: publicKeyOf(seed),
    permissions: ['Read', 'Request', 'Redeem', 'Reverse'],
    until: BigInt(ledgerNow() + 365 * DAY),
    label: t.label,
  });
  const build = () => ({ instructions: [grant], signers: [signer] });
  await submitNow({ scope: 'cashier', id: `grant:${publicKeyOf(seed)}`, build });
  await pair({ account, seed });
}

export type SaleUnit = Unit & { isPoints: boolean };

/** What a sale can be priced in: the currencies, the most likely one first, and then the shop's own points. */
export async function loadUnits(till: Reader): Promise<SaleUnit[]> {
  const { account, client } = till;
  const [assets, vouchers, balances, { grant }] = await Promise.all([
    loadAssets(),
    loadVouchers(),
    loadBalances(till),
    client.get('/v1/campaigns', { query: { account } }),
  ]);
  const points = pointsOf(assets, parseAccount(account).institution, grant?.asset_prefix);
  const all = [...currenciesOf(account, assets, vouchers, balances), ...points];
  return all.map(({ asset, decimals, name, kind }) => ({ asset, decimals, name, isPoints: kind === 'points' }));
}
