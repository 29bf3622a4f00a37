// What a shop's points are worth on a bill, and the transaction that says so. The node and the tills apply the value.
import { type Api, fromHex, type Instruction } from '@syndic/sdk';
import { loadPoints } from '../cashier/points.ts';
import { smaller } from '../cashier/takings.ts';
import { type DailyLimit, tillGrants } from '../cashier/till-keys.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { checkTopic, currencyOf, numberText, TILLS_MAX } from './earning-rule.ts';
import { AMOUNT_MAX, type FieldErrors, readAmount } from './inputs.ts';
import { proposalsAbout } from './proposals.tsx';
import type { Shop } from './session.ts';
import { isValid, LIMITS_MAX, limitsOf, loadMembers, type Member } from './staff-keys.ts';

const t = defineMessages(
  { value: (points: string, amount: string) => `${points} ${points === '1' ? 'point' : 'points'} = ${amount}` },
  { value: (points, amount) => `${points} 积分 = ${amount}` },
);

export type Value = Pick<Api['PointsValue'], 'asset' | 'points' | 'currency' | 'amount'>;

export const valueText = (value: Value, decimals: number, currencies: Unit[]): string =>
  t.value(numberText(value.points, decimals), money(value.amount, currencyOf(value, currencies)));

export const valueTopic = (value: Value | undefined): string =>
  value ? `worth ${value.points} ${value.asset} ${value.amount} ${value.currency}` : 'worth nothing';

export function readValue(
  typed: { spent: string; worth: string },
  unit: Unit,
  currency: Unit,
  errors: Pick<FieldErrors<'spent' | 'worth'>, 'read'>,
): Value | undefined {
  const points = errors.read('spent', () => readAmount(typed.spent, unit.decimals));
  return errors.read('worth', () => {
    const amount = readAmount(typed.worth, currency.decimals);
    if (!points) return undefined;
    const value = { asset: unit.asset, points: String(points), currency: currency.asset, amount: String(amount) };
    checkTopic(valueTopic(value));
    return value;
  });
}

/** A till's limits for refunds, with one for as many points as its limit in their currency is worth. */
export function withPointRefunds(limits: DailyLimit[], value: Value | undefined): DailyLimit[] {
  const inMoney = limits.find(({ asset }) => asset === value?.currency);
  const others = limits.filter(({ asset }) => asset !== value?.asset);
  if (!value || !inMoney || others.length >= LIMITS_MAX) return limits;
  const amount = (inMoney.amount * BigInt(value.points) - 1n) / BigInt(value.amount) + 1n;
  return [...others, { asset: value.asset, amount: smaller(amount, AMOUNT_MAX) }];
}

/** The tills that refund money, and whose limit does not cover points of the same value. */
export async function tillsWithoutRefunds(shop: Shop, value: Value): Promise<Member[]> {
  const inPoints = (limits: DailyLimit[]): bigint => limits.find(({ asset }) => asset === value.asset)?.amount ?? 0n;
  const lacks = ({ key }: Member): boolean =>
    inPoints(limitsOf(key)) < inPoints(withPointRefunds(limitsOf(key), value));
  return (await loadMembers(shop)).filter((member) => member.role === 'till' && isValid(member) && lacks(member));
}

async function refundGrant(shop: Shop, { key, seed }: Member, value: Value): Promise<Instruction[]> {
  // A grant must not undo or precede a change that awaits a signature.
  if (!seed || (await proposalsAbout(shop, key.key)).length > 0) return [];
  const till = { owner: shop.account, seed, label: key.terms.label ?? '', until: BigInt(key.terms.until) };
  return tillGrants({ ...till, canReturn: true, refundLimits: withPointRefunds(limitsOf(key), value), cardLimits: [] });
}

/** Sets the value, and lets the tills that refund money return the points too. Without a value, it ends it. */
export async function valueInstructions(shop: Shop, value: Value | undefined): Promise<Instruction[]> {
  const document = { type: 'Blake3', value: fromHex((await loadPoints(shop)).next_value_record ?? '') } as const;
  const record: Instruction = { type: 'RecordPut', by: shop.account, document, topic: valueTopic(value) };
  if (!value) return [record];
  const grants = await Promise.all(
    (await tillsWithoutRefunds(shop, value)).map((till) => refundGrant(shop, till, value)),
  );
  return [record, ...grants.flat().slice(0, TILLS_MAX)];
}
