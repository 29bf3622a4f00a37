// The points that a wallet offers with its payment code: a key that pays once, in one of the code's places.
import type { Api } from '@syndic/sdk';
import { ledger, unitOf } from '../shared/ledger.ts';
import { type PayingKey, pointsCodesOf } from '../shared/payment-code.ts';
import { loadPoints } from './points.ts';
import type { CodePlan, PlannedPoints, Refusal, Sale } from './sale.ts';
import type { Till } from './session.ts';
import { smaller } from './takings.ts';

export const findKey = ({ account, key }: PayingKey): Promise<Api['PaymentCodeTerms'] | undefined> =>
  ledger.currentOnly().find('/v1/payment-codes/{key}', { path: { key }, query: { account } });

/** Every key with which a code can transfer. A code that holds only points has them under its own. */
export const keysOf = (code: PayingKey): PayingKey[] => [code, ...pointsCodesOf(code)];

export const keyNamed = (code: PayingKey, key: string): PayingKey =>
  keysOf(code).find((each) => each.key === key) ?? code;

type Rate = Pick<Api['PointsValue'], 'asset' | 'step_points' | 'step_amount'>;

export interface PointsOffer extends Pick<PlannedPoints, 'key' | 'unit'> {
  limit: bigint;
  rate: Rate;
  /** The code has no limit in money beside it. */
  isAlone: boolean;
}

async function loadRate(till: Till, { unit, currency }: Sale): Promise<Rate | undefined> {
  if (unit.asset !== currency.asset) return { asset: unit.asset, step_points: '1', step_amount: '1' };
  const { value } = await loadPoints({ ...till, client: till.client.currentOnly() });
  return value?.currency === unit.asset ? value : undefined;
}

/** The code's points that can pay this bill. A code is `used` once any of its keys has paid. */
export async function offeredWith(till: Till, sale: Sale, code: PayingKey): Promise<PointsOffer | 'used' | undefined> {
  const rate = await loadRate(till, sale);
  if (!rate) return undefined;
  const keys = keysOf(code);
  const found = await Promise.all(keys.map(findKey));
  if (found.some((each) => each?.is_used)) return 'used';
  const place = found.findIndex((each) => each?.asset === rate.asset);
  const [own, offered, key] = [found[0], found[place], keys[place]?.key];
  // A code's own points pay a bill in points as money pays one in money.
  if (!own || !offered || !key || (place === 0 && rate.asset === sale.unit.asset)) return undefined;
  const { asset, decimals, name, kind } = await unitOf(rate.asset);
  return { key, unit: { asset, decimals, name, kind }, limit: BigInt(offered.limit), rate, isAlone: place === 0 };
}

/** Lets points pay whole steps of what the plan leaves to money. */
export function withPoints(plan: CodePlan, sale: Sale, offer: PointsOffer, refused?: Refusal): CodePlan {
  const { key, unit, limit, rate, isAlone } = offer;
  const [stepPoints, stepAmount, rest] = [BigInt(rate.step_points), BigInt(rate.step_amount), BigInt(plan.money)];
  const steps = smaller(limit / stepPoints, rest / stepAmount);
  const money = (amount: bigint): string => (isAlone ? '0' : String(amount));
  // A refund returns points before money, and could otherwise not take a sold card back with its price.
  const refusal: Refusal | undefined = sale.cards.length > 0 ? { reason: 'points-with-cards' } : refused;
  if (steps === 0n) return { ...plan, money: money(rest) };
  if (refusal) return { ...plan, money: money(rest), leftOut: [...plan.leftOut, { name: unit.name ?? '', refusal }] };
  const points = { key, unit, amount: String(steps * stepPoints), worth: String(steps * stepAmount) };
  return { ...plan, points, money: money(rest - steps * stepAmount) };
}
