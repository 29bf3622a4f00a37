// The rule by which purchases earn points, and the transaction that sets it. The node applies the rule.
import { type Api, fromHex, type Instruction } from '@syndic/sdk';
import { loadPoints } from '../cashier/points.ts';
import { tillGrants } from '../cashier/till-keys.ts';
import { decimalText, money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { AMOUNT_MAX, type FieldErrors, readAmount } from './inputs.ts';
import { proposalsAbout } from './proposals.tsx';
import type { Shop } from './session.ts';
import { canAward, isTill, LIMITS_MAX, loadMembers, type Member } from './staff-keys.ts';

const t = defineMessages(
  { rule: (points: string, amount: string) => `${points} ${points === '1' ? 'point' : 'points'} for each ${amount}` },
  { rule: (points, amount) => `每消费 ${amount} 得 ${points} 积分` },
);

export type Rule = Api['EarningRule'];

/** The points that a new campaign issues, and the step in which a short stock is topped up. */
export const POINTS_STOCK = 100_000n;
/** A till's suggested limit covers daily sales of this amount, and at least so many times the rule's points. */
const DAILY_SALES = 10_000n;
const DAILY_AWARDS_MIN = 1000n;
/** A transaction has at most 64 instructions, and a new campaign needs some. */
const TILLS_MAX = 50;

export const currencyOf = ({ currency: asset }: Rule, currencies: Unit[]): Unit =>
  currencies.find((each) => each.asset === asset) ?? { asset, decimals: 0 };

export const ruleText = (rule: Rule, decimals: number, currencies: Unit[]): string =>
  t.rule(decimalText(rule.points, decimals), money(rule.per, currencyOf(rule, currencies)));

export function readRule(
  typed: { points: string; per: string },
  unit: Unit,
  currency: Unit,
  errors: Pick<FieldErrors<'points' | 'per'>, 'read'>,
): Rule | undefined {
  const points = errors.read('points', () => readAmount(typed.points, unit.decimals));
  const per = errors.read('per', () => readAmount(typed.per, currency.decimals));
  if (!points || !per) return undefined;
  return { asset: unit.asset, points: String(points), currency: currency.asset, per: String(per) };
}

export function suggestedLimit(rule: Rule, currencies: Unit[]): bigint {
  const times = (DAILY_SALES * 10n ** BigInt(currencyOf(rule, currencies).decimals)) / BigInt(rule.per);
  const limit = BigInt(rule.points) * (times > DAILY_AWARDS_MIN ? times : DAILY_AWARDS_MIN);
  return limit < AMOUNT_MAX ? limit : AMOUNT_MAX;
}

export async function tillsWithoutLimit(shop: Shop, points: string): Promise<Member[]> {
  const isValid = ({ key }: Member): boolean => Number(key.terms.until) > ledgerNow();
  return (await loadMembers(shop)).filter((member) => isTill(member) && isValid(member) && !canAward(member, points));
}

/** Adds a limit to a till's second key. Its first key stays as it is, and so does today's count of its refunds. */
async function limitGrant(shop: Shop, { key, cardKey, seed }: Member, asset: string, amount: bigint) {
  const cardLimits = (cardKey?.terms.daily_limits ?? [])
    .filter((limit) => limit.asset !== asset)
    .map((limit) => ({ asset: limit.asset, amount: BigInt(limit.amount) }));
  // A revocation that awaits a signature would not cover a second key that is granted now.
  if (!seed || cardLimits.length >= LIMITS_MAX || (await proposalsAbout(shop, key.key)).length > 0) return [];
  const till = { owner: shop.account, seed, label: key.terms.label ?? '', until: BigInt(key.terms.until) };
  const pointLimits = [{ asset, amount }];
  return tillGrants({ ...till, canReturn: false, refundLimits: [], cardLimits, pointLimits }).slice(1);
}

/** Sets a rule, and gives the tills that lack one a daily limit for its points. Without a rule, it ends the earning. */
export async function ruleInstructions(shop: Shop, rule: Rule | undefined, currencies: Unit[]): Promise<Instruction[]> {
  const document = { type: 'Blake3', value: fromHex((await loadPoints(shop)).next_record) } as const;
  const topic = rule ? `earn ${rule.points} ${rule.asset} per ${rule.per} ${rule.currency}` : 'earn nothing';
  const record: Instruction = { type: 'RecordPut', by: shop.account, document, topic };
  if (!rule) return [record];
  const [tills, limit] = [await tillsWithoutLimit(shop, rule.asset), suggestedLimit(rule, currencies)];
  const grants = await Promise.all(tills.map((till) => limitGrant(shop, till, rule.asset, limit)));
  return [record, ...grants.flat().slice(0, TILLS_MAX)];
}
