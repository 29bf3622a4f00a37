import type { Api } from '@syndic/sdk';
import { date, dateTime, money, percentOff, type Unit, type Whole } from './format.ts';
import { defineMessages } from './i18n.ts';
import { cached, ledgerNow, ownLedger, unitOn } from './ledger.ts';

const t = defineMessages(
  {
    off: (amount: string) => `${amount} off`,
    storedValue: 'Gift card',
    minimum: (amount: string) => `Spend ${amount} or more`,
    noMinimum: 'No minimum spend',
    cap: (amount: string) => `Up to ${amount} off`,
    balance: 'Use it over several purchases',
    perHolder: (times: number) => (times === 1 ? 'One use per customer' : `Up to ${times} uses per customer`),
    noPasses: 'Cannot be passed on',
    passes: (times: number) => `Can be passed on ${times === 1 ? 'once' : `${times} times`}`,
    group: 'Cannot be combined with similar vouchers',
    until: (day: string) => `Valid until ${day}`,
    between: (from: string, until: string) => `Valid from ${from} to ${until}`,
    ended: (day: string) => `Expired on ${day}`,
    kind: (isShare: boolean, hasMinimum: boolean): string => (isShare || hasMinimum ? 'Discount' : 'Voucher'),
  },
  {
    off: (amount) => `减${amount}`,
    storedValue: '礼品卡',
    minimum: (amount) => `满${amount}可用`,
    noMinimum: '无门槛',
    cap: (amount) => `最多优惠${amount}`,
    balance: '余额可分次使用',
    perHolder: (times) => `每人限用${times}次`,
    noPasses: '不可转赠',
    passes: (times) => `最多转赠${times}次`,
    group: '不可与同类券叠加',
    until: (day) => `有效期至 ${day}`,
    between: (from, until) => `有效期 ${from} 至 ${until}`,
    ended: (day) => `已于 ${day} 过期`,
    kind: (isShare, hasMinimum) => (isShare ? '折扣券' : hasMinimum ? '满减券' : '代金券'),
  },
);

export interface Shop {
  account: string;
  label?: string;
  /** Only the node's card of a voucher has this and `obstacle`. */
  has_agreed?: boolean;
  obstacle?: Api['VoucherObstacle'];
}

export interface VoucherInfo {
  asset: string;
  name: string;
  decimals: number;
  currency: Unit;
  terms: Api['VoucherTerms'];
  /** All that the terms name. Show customers only `acceptingShops`. */
  shops: Shop[];
  /** The funding account, with its public name. */
  owedBy?: Shop;
}

/** Adds what only the node's card knows. */
export const withCard = (voucher: VoucherInfo, card: Api['VoucherCard'] | undefined): VoucherInfo =>
  card ? { ...voucher, shops: card.shops, owedBy: card.owed_by } : voucher;

/** Completes a voucher, or a presented one, as the API gives it. */
export async function voucherInfo(
  voucher: Omit<VoucherInfo, 'currency' | 'shops'> & { shops?: Shop[] },
  on = ownLedger,
): Promise<VoucherInfo> {
  const { asset, name, decimals, terms, shops = terms.redeemers.map((account) => ({ account })) } = voucher;
  return { asset, name, decimals, terms, shops, currency: await unitOn(on, terms.currency) };
}

const vouchers = new Map<string, Promise<VoucherInfo | undefined>>();

/** Returns undefined for an asset that is not a voucher. The result is cached, with the agreements of that moment. */
export function loadVoucher(asset: string, on = ownLedger): Promise<VoucherInfo | undefined> {
  const load = async () => {
    const voucher = await on.client.find('/v1/vouchers/{asset}', { path: { asset } });
    if (!voucher) return undefined;
    // Another ledger's node may be too old for cards. No partner's shop is shown then.
    const card = on.client.get('/v1/vouchers/{asset}/availability', { path: { asset } }).catch(() => undefined);
    return withCard(await voucherInfo(voucher, on), await card);
  };
  return cached(vouchers, `${on.id} ${asset}`, load, (voucher) => voucher?.owedBy !== undefined);
}

const price = (units: Whole, { currency }: VoucherInfo): string => money(units, currency, { trim: true });

/** For example "€5 off", "20% off", or the balance of a gift card. */
export function voucherValue(voucher: VoucherInfo, balance?: Whole): string {
  const { worth, basis_points: basisPoints } = voucher.terms;
  if (basisPoints !== undefined) return percentOff(basisPoints);
  if (worth !== undefined) return t.off(price(worth, voucher));
  return balance === undefined ? t.storedValue : price(balance, voucher);
}

export function voucherKind({ terms }: VoucherInfo): string {
  if (terms.worth === undefined) return t.storedValue;
  return t.kind(terms.basis_points !== undefined, BigInt(terms.spend_min) > 0n);
}

/** The conditions of use, the most important first. */
export function voucherConditions(voucher: VoucherInfo): string[] {
  const { terms } = voucher;
  return [
    BigInt(terms.spend_min) > 0n ? t.minimum(price(terms.spend_min, voucher)) : t.noMinimum,
    terms.worth === undefined && t.balance,
    terms.worth !== undefined && terms.basis_points !== undefined && t.cap(price(terms.worth, voucher)),
    terms.per_holder !== undefined && t.perHolder(terms.per_holder),
    terms.passes !== undefined && (terms.passes === 0 ? t.noPasses : t.passes(terms.passes)),
    Boolean(terms.group) && t.group,
  ].filter((condition) => condition !== false);
}

export const isExpired = ({ terms }: VoucherInfo): boolean => Number(terms.until) <= ledgerNow();

export function voucherValidity(voucher: VoucherInfo): string {
  const { from, until } = voucher.terms;
  // `until` is exclusive, so a voucher that ends at midnight is valid until the day before.
  const last = BigInt(until) - 1n;
  if (isExpired(voucher)) return t.ended(date(last));
  return Number(from) > ledgerNow() + 60_000 ? t.between(dateTime(from), dateTime(last)) : t.until(dateTime(last));
}
