// Which shop this till belongs to, and what its key may do.
import { type Api, type Signer } from '@syndic/sdk';
import { isTransient, UserError } from '../shared/errors.ts';
import type { Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { forgetAllKeys, importKey, loadKey, unlockKey } from '../shared/keystore.ts';
import { ledgerAs, ledgerNow, unitOf } from '../shared/ledger.ts';
import { submitNow } from '../shared/once.ts';
import { deriveSecret, publicKeyOf, randomSeed, signerOf } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { loadOwnPoints } from './catalogue.ts';
import { loadBalances, loadCurrencies } from './currencies.ts';
import type { Pairing } from './pairing.ts';
import { collect, DAY, isKeyRejected, type Reader } from './takings.ts';
import { cardSeedOf, isCardKey, isTillKey, tagOf, tillGrants } from './till-keys.ts';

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

const expiryKey = (publicKey: string): string => `cashier:until:${publicKey}`;

export interface Till extends Reader {
  signer: Signer;
  shop: string;
  label: string;
  until: number;
  canReverse: boolean;
  canCharge: boolean;
  /** The assets in which the till may refund a wallet payment. */
  refundAssets: string[];
  /** The second key, which issues and cancels gift cards, and awards points. Absent if the till may do neither. */
  cardSigner?: Signer;
  canSellCards: boolean;
  /** The points that the till may award. */
  awardAssets: string[];
  /** Marks this till's sale numbers. */
  tag: string;
  /** The keys of the shop's other tills that are still valid. */
  otherTills: string[];
  /** The secret of a link that release 0.3.0 sold from this browser. */
  cardSecret: (nonce: string) => Uint8Array;
}

export type Session =
  | { state: 'unpaired' }
  | { state: 'revoked' | 'unsafe'; account: string }
  | { state: 'expired'; account: string; until: number }
  | { state: 'ready'; till: Till };

export const loadKeys = ({ account, client }: Reader): Promise<Api['RestrictedKey'][]> =>
  collect(client.list('/v1/restricted-keys', 'keys', { query: { owner: account } }));

const otherTillsAmong = (keys: Api['RestrictedKey'][], { publicKey }: Signer): Api['RestrictedKey'][] =>
  keys.filter((each) => each.key !== publicKey && isTillKey(each) && Number(each.terms.until) > ledgerNow());

/** Unlike `Till.otherTills`, this includes a till that was added a moment ago. */
export const loadOtherTills = async (till: Till): Promise<Api['RestrictedKey'][]> =>
  otherTillsAmong(await loadKeys(till), till.signer);

/** Falls back on the last answer while the node cannot be reached, so that the till opens and takes cash. */
export async function remembered<T>(name: string, load: () => Promise<T>): Promise<T> {
  const key = `cashier:offline:${name}`;
  try {
    const answer = await load();
    await store.set(key, answer);
    return answer;
  } catch (error) {
    if (isKeyRejected(error)) await store.remove(key);
    const last = isTransient(error) ? await store.get<T>(key) : undefined;
    if (last === undefined) throw error;
    return last;
  }
}

/** The limits of a second key that can transfer are in points, and perhaps in gift cards too. */
async function awardAssetsOf({ key, terms }: Api['RestrictedKey']): Promise<string[]> {
  if (!terms.permissions.includes('transfer')) return [];
  const load = () => Promise.all((terms.daily_limits ?? []).map(({ asset }) => unitOf(asset)));
  return (await remembered(`limits:${key}`, load)).filter(({ kind }) => kind === 'points').map(({ asset }) => asset);
}

/** `unsafe` is a valid key that is not a till key, such as the shop's own. */
async function openTill(account: string, seed: Uint8Array): Promise<Till | 'unsafe' | 'ended'> {
  const [signer, cardSigner] = await Promise.all([signerOf(seed), signerOf(cardSeedOf(seed))]);
  const client = ledgerAs(account, signer);
  const found = await remembered(`keys:${account}:${signer.publicKey}`, () =>
    Promise.all([client.get('/v1/accounts/{account}', { path: { account } }), loadKeys({ account, client })]),
  ).catch((error: unknown) => {
    if (!isKeyRejected(error)) throw error;
  });
  if (!found) return 'ended';
  const [{ label, keys: owners }, keys] = found;
  if (owners.some(({ key }) => key === signer.publicKey)) return 'unsafe';
  // A listener without authentication also answers a key that has ended.
  const own = keys.find(({ key }) => key === signer.publicKey);
  if (!own) return 'ended';
  if (!isTillKey(own)) return 'unsafe';
  const { terms } = own;
  // The node rejects a revoked and an expired key alike, so the till remembers the expiry to tell them apart.
  await store.set(expiryKey(signer.publicKey), Number(terms.until));
  if (Number(terms.until) <= ledgerNow()) return 'ended';
  const second = keys.find((each) => each.key === cardSigner.publicKey && isCardKey(each));
  const awardAssets = second ? await awardAssetsOf(second) : [];
  return {
    account,
    client,
    signer,
    shop: label || account,
    label: terms.label ?? '',
    until: Number(terms.until),
    canReverse: terms.permissions.includes('reverse'),
    canCharge: terms.permissions.includes('request'),
    refundAssets: terms.permissions.includes('refund') ? (terms.daily_limits ?? []).map(({ asset }) => asset) : [],
    cardSigner: second && cardSigner,
    canSellCards: second?.terms.daily_limits?.some(({ asset }) => !awardAssets.includes(asset)) ?? false,
    awardAssets,
    tag: tagOf(signer.publicKey),
    otherTills: otherTillsAmong(keys, signer).map(({ key }) => key),
    cardSecret: (nonce) => deriveSecret(seed, 'sold gift card', nonce),
  };
}

export async function loadSession(): Promise<Session> {
  const account = (await loadKey('cashier'))?.accounts[0];
  if (!account) return { state: 'unpaired' };
  const { seed, signer } = await unlockKey('cashier');
  const till = await openTill(account, seed);
  if (till === 'unsafe') return { state: 'unsafe', account };
  if (till !== 'ended') return { state: 'ready', till };
  const until = (await store.get<number>(expiryKey(signer.publicKey))) ?? Infinity;
  return until <= ledgerNow() ? { state: 'expired', account, until } : { state: 'revoked', account };
}

/** The till that a pairing link stands for. Nothing is stored yet. */
export async function inspectPairing({ account, seed }: Pairing): Promise<Till> {
  const till = await openTill(account, seed);
  if (typeof till === 'string') throw new UserError(till === 'ended' ? t.ended : t.canSpend);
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
  const instructions = tillGrants({
    owner: account,
    seed,
    canReturn: true,
    refundLimits: [],
    cardLimits: [],
    until: BigInt(ledgerNow() + 365 * DAY),
    label: t.label,
  });
  const build = () => ({ instructions, signers: [signer] });
  await submitNow({ scope: 'cashier', id: `grant:${publicKeyOf(seed)}`, build });
  await pair({ account, seed });
}

export type SaleUnit = Unit & { isPoints: boolean };

/** What a sale can be priced in: the currencies, the most likely one first, and then the shop's own points. */
export const loadUnits = (till: Reader): Promise<SaleUnit[]> =>
  remembered(`units:${till.account}`, () => readUnits(till));

async function readUnits(till: Reader): Promise<SaleUnit[]> {
  const { account, client } = till;
  const [balances, { grant }] = await Promise.all([
    loadBalances(till),
    client.get('/v1/campaigns', { query: { account } }),
  ]);
  const [currencies, points] = await Promise.all([
    loadCurrencies(till, balances),
    loadOwnPoints(till, balances, grant?.asset_prefix),
  ]);
  const all = [...currencies, ...points];
  return all.map(({ asset, decimals, name, kind }) => ({ asset, decimals, name, kind, isPoints: kind === 'points' }));
}
