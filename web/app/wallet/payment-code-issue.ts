// Makes a payment code with the last limit, and replaces it when the customer adds a voucher or points.
import type { Instruction } from '@syndic/sdk';
import { RefusalError } from '../shared/errors.ts';
import { chainId, ledgerNow } from '../shared/ledger.ts';
import { CODE_VOUCHERS_MAX, derivePaymentCode, grantPaymentCode, grantPointsCode } from '../shared/payment-code.ts';
import { type PaymentCode, voucherSeedsOf } from '../shared/payment-code.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import { isExpired } from '../shared/voucher.ts';
import { type Holding, isCounted, loadHoldings, type Sum } from './assets.ts';
import { MINUTE, type Session } from './context.ts';
import { inSteps, loadShopTerms, type ShopTerms, valueAmong } from './customer-points.ts';
import { carriedBy, CODE_VALID_FOR, type CodeState, endings, isPaid, loadCodeState } from './payment-code-state.ts';
import { sendForCode, withdrawals, withStatus } from './payment-code-state.ts';

/** In whole units of the currency. */
const DEFAULT_LIMIT = 50n;
/** Longer than a till waits for a confirmation. */
const RESUME_WITHIN = 10 * MINUTE;
/** A code with less time left is not worth showing again. */
const LEAST_LEFT = 30_000;

const limitName = (account: string, asset: string): string => `wallet.code-limit.${account}.${asset}`;
const currencyName = (account: string): string => `wallet.code-currency.${account}`;
const lastCodeName = (account: string): string => `wallet.last-code.${account}`;

export const forgetCode = (account: string, until: string) =>
  store.update<number | undefined>(lastCodeName(account), (last) => (String(last) === until ? undefined : last));

export async function usualLimit(account: string, of: Holding): Promise<bigint> {
  const last = await store.get<string>(limitName(account, of.asset));
  if (last !== undefined) return BigInt(last);
  return of.kind === 'points' ? of.available : DEFAULT_LIMIT * 10n ** BigInt(of.decimals);
}

export async function saveLimit(account: string, { amount, of }: Sum): Promise<void> {
  await store.set(limitName(account, of.asset), String(amount));
  if (of.kind === 'currency') await store.set(currencyName(account), of.asset);
}

/**
 * How much of a holding one place of a code offers: one voucher, all of a gift card, or all whole steps of points. The
 * purchase then takes what it needs. The shop is not known yet, so anything in the code's currency may be offered.
 */
export function offeredOf(holding: Holding, currency: string, shops: ShopTerms[]): bigint {
  const { voucher, available, isFrozen } = holding;
  if (isFrozen || available === 0n) return 0n;
  if (!voucher) {
    const value = valueAmong(shops, holding.asset);
    return value?.currency === currency ? inSteps(available, value) : 0n;
  }
  const isValid = !isExpired(voucher) && Number(voucher.terms.from) <= ledgerNow();
  if (!isValid || voucher.terms.currency !== currency) return 0n;
  return isCounted(holding) ? 1n : available;
}

/** The holdings as they are once a code has given its vouchers back. */
export function withReturned(holdings: Holding[], state: CodeState | undefined): Holding[] {
  const open = state ? withStatus(state, 'open').map(({ sum }) => sum) : [];
  return holdings.map((holding) => {
    const back = open.reduce((all, { amount, of }) => (of.asset === holding.asset ? all + amount : all), 0n);
    // Balances that were read before the code was made do not show it as reserved yet.
    return { ...holding, available: holding.available + (back < holding.held ? back : holding.held) };
  });
}

/** Vouchers come first. What the wallet no longer has is left out. */
function extrasOf(wanted: string[], holdings: Holding[], currency: string, shops: ShopTerms[]): Sum[] {
  const left = holdings.map((holding) => ({ ...holding }));
  const extras = wanted.flatMap((asset): Sum[] => {
    const of = left.find((holding) => holding.asset === asset);
    const amount = of ? offeredOf(of, currency, shops) : 0n;
    if (!of || amount === 0n) return [];
    of.available -= amount;
    return [{ amount, of }];
  });
  return extras.slice(0, CODE_VOUCHERS_MAX).sort((one, other) => Number(!one.of.voucher) - Number(!other.of.voucher));
}

function grants(code: PaymentCode, limit: Sum, extras: Sum[], until: number): Instruction[] {
  const offers = voucherSeedsOf(code).flatMap((seed, place): Instruction[] => {
    const extra = extras[place];
    if (!extra) return [];
    const [{ asset, voucher }, { amount }] = [extra.of, extra];
    if (!voucher) return [grantPointsCode(code, place, { asset, limit: amount, until })];
    return [{ type: 'VoucherShow', from: code.account, code: publicKeyOf(seed), asset, amount, until: BigInt(until) }];
  });
  return [grantPaymentCode(code, { asset: limit.of.asset, limit: limit.amount, until }), ...offers];
}

export const canPayByCode = ({ kind }: Holding): boolean => kind === 'currency' || kind === 'points';

/** Money in the currency of what is wanted, or else in the usual one. Points without such money pay by themselves. */
async function usualSum({ account }: Session, wanted: string[], holdings: Holding[], shops: ShopTerms[]) {
  const usable = holdings.filter((holding) => holding.available > 0n && canPayByCode(holding));
  const first = holdings.find(({ asset }) => asset === wanted[0]);
  const preferred = first
    ? [first.voucher?.terms.currency ?? valueAmong(shops, first.asset)?.currency, first.asset]
    : [await store.get<string>(currencyName(account))];
  const of = preferred.flatMap((asset) => usable.filter((holding) => holding.asset === asset))[0] ?? usable[0];
  return of && { amount: await usualLimit(account, of), of };
}

export interface CodeChoice {
  /** The default is the usual limit. */
  limit?: Sum | undefined;
  /** The assets of vouchers and points, each once for every place that it takes. */
  wanted: string[];
}

/**
 * Returns the new code's deadline, or undefined if the wallet has nothing to pay with. The transaction also ends `old`,
 * so the ledger refuses it if that code has paid meanwhile.
 */
export async function issueCode(session: Session, choice: CodeChoice, old?: CodeState): Promise<string | undefined> {
  const { account, client, identity } = session;
  const { wanted } = choice;
  const holdings = withReturned(await loadHoldings(client, account), old);
  const hasPoints = holdings.some(({ asset, kind }) => kind === 'points' && wanted.includes(asset));
  const shops = hasPoints ? await loadShopTerms(session) : [];
  const limit = choice.limit ?? (await usualSum(session, wanted, holdings, shops));
  if (!limit) return undefined;
  const until = Math.round(ledgerNow()) + CODE_VALID_FOR;
  const code = derivePaymentCode(identity.seed, account, until, await chainId());
  const extras = extrasOf(wanted, holdings, limit.of.asset, shops);
  // Stored first, so that the code is found again if the answer is lost.
  const previous = await store.get<number>(lastCodeName(account));
  await store.set(lastCodeName(account), until);
  try {
    await sendForCode(session, [...(old ? endings(old) : []), ...grants(code, limit, extras, until)]);
  } catch (error) {
    if (error instanceof RefusalError) await store.set(lastCodeName(account), previous);
    throw error;
  }
  return String(until);
}

export const assetsOf = (sums: Sum[]): string[] => sums.map(({ of }) => of.asset);

export interface Opened {
  /** Absent if the wallet has nothing to pay with. */
  until: string | undefined;
  /** The last code has paid, and no screen has said so. No new code was made. */
  paid?: CodeState;
}

/** Returns the last code if it still serves, and otherwise makes one. */
export async function openCode(session: Session, wanted: string[]): Promise<Opened> {
  const last = await store.get<number>(lastCodeName(session.account));
  if (last === undefined || last + RESUME_WITHIN < ledgerNow()) return { until: await issueCode(session, { wanted }) };
  const until = String(last);
  const state = await loadCodeState(session, until);
  // A confirmed charge has revoked the key, and has a result of its own.
  if (isPaid(state) && (state.limit ?? state.covered)) return { until, paid: state };
  if (state.charges.length > 0) return { until };
  if (!state.limit || last <= ledgerNow()) {
    // The node releases expired vouchers too, and may have been first.
    await sendForCode(session, withdrawals(state)).catch(() => undefined);
    return { until: await issueCode(session, { wanted }) };
  }
  const carried = assetsOf(carriedBy(state));
  const isEnough = state.limit.of.kind === 'currency' && wanted.every((asset) => carried.includes(asset));
  if (isEnough && last - ledgerNow() > LEAST_LEFT) return { until };
  return { until: await issueCode(session, { wanted: isEnough ? carried : wanted }, state) };
}
