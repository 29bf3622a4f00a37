// The rule by which purchases earn points, and the transaction that sets it. The node applies the rule.
import { type Api, fromHex, type Instruction } from '@syndic/sdk';
import { loadPoints } from '../cashier/points.ts';
import { DAY } from '../cashier/takings.ts';
import { tillGrants } from '../cashier/till-keys.ts';
import { UserError } from '../shared/errors.ts';
import { money, type Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { AMOUNT_MAX, type FieldErrors, readAmount } from './inputs.ts';
import { proposalsAbout } from './proposals.tsx';
import type { Shop } from './session.ts';
import { canAward, isTill, isValid, LIMITS_MAX, limitsOf, loadMembers, type Member } from './staff-keys.ts';

const t = defineMessages(
  {
    rule: (points: string, amount: string) => `${points} ${points === '1' ? 'point' : 'points'} for each ${amount}`,
    long: 'These numbers have too many digits. Use smaller ones.',
  },
  { rule: (points, amount) => `每消费 ${amount} 得 ${points} 积分`, long: '数字位数过多，请使用较小的数字。' },
);

export type Rule = Api['EarningRule'];

/** The least that a full stock of points has. */
export const POINTS_STOCK = 10_000_000n;
/** For how long an award waits, unless the shop chooses otherwise. */
export const DEFAULT_WAIT = DAY;
/** A till's suggested limit covers daily sales of this amount, and at least so many times the rule's points. */
const DAILY_SALES = 10_000n;
const DAILY_AWARDS_MIN = 1000n;
/** A transaction has at most 64 instructions, and a new campaign has two grants for each till. */
export const TILLS_MAX = 28;
const TOPIC_BYTES_MAX = 70;

export const currencyOf = ({ currency: asset }: { currency: string }, currencies: Unit[]): Unit =>
  currencies.find((each) => each.asset === asset) ?? { asset, decimals: 0 };

/** A number of points, without their name. */
export const numberText = (points: bigint | string, decimals: number): string =>
  money(points, { asset: '', decimals }).trim();

export const ruleText = (rule: Rule, decimals: number, currencies: Unit[]): string =>
  t.rule(numberText(rule.points, decimals), money(rule.per, currencyOf(rule, currencies)));

export function ruleTopic(rule: Rule | undefined): string {
  if (!rule) return 'earn nothing';
  const { points, asset, per, currency, wait = DEFAULT_WAIT } = rule;
  return `earn ${points} ${asset} per ${per} ${currency} after ${BigInt(wait) / 1000n}`;
}

export function checkTopic(topic: string): void {
  if (topic.length > TOPIC_BYTES_MAX) throw new UserError(t.long);
}

export function readRule(
  typed: { points: string; per: string; wait: string },
  unit: Unit,
  currency: Unit,
  errors: Pick<FieldErrors<'points' | 'per'>, 'read'>,
): Rule | undefined {
  const points = errors.read('points', () => readAmount(typed.points, unit.decimals));
  return errors.read('per', () => {
    const per = String(readAmount(typed.per, currency.decimals));
    if (!points) return undefined;
    const rule = { asset: unit.asset, points: String(points), currency: currency.asset, per, wait: typed.wait };
    checkTopic(ruleTopic(rule));
    return rule;
  });
}

export function suggestedLimit(rule: Rule, currencies: Unit[]): bigint {
  const times = (DAILY_SALES * 10n ** BigInt(currencyOf(rule, currencies).decimals)) / BigInt(rule.per);
  const limit = BigInt(rule.points) * (times > DAILY_AWARDS_MIN ? times : DAILY_AWARDS_MIN);
  return limit < AMOUNT_MAX ? limit : AMOUNT_MAX;
}

export async function tillsWithoutLimit(shop: Shop, points: string): Promise<Member[]> {
  return (await loadMembers(shop)).filter((member) => isTill(member) && isValid(member) && !canAward(member, points));
}

/** Adds a limit to a till's second key. Its first key stays as it is, and so does today's count of its refunds. */
async function limitGrant(shop: Shop, { key, cardKey, seed }: Member, asset: string, amount: bigint) {
  const cardLimits = limitsOf(cardKey).filter((limit) => limit.asset !== asset);
  // A revocation that awaits a signature would not cover a second key that is granted now.
  if (!seed || cardLimits.length >= LIMITS_MAX || (await proposalsAbout(shop, key.key)).length > 0) return [];
  const till = { owner: shop.account, seed, label: key.terms.label ?? '', until: BigInt(key.terms.until) };
  const pointLimits = [{ asset, amount }];
  return tillGrants({ ...till, canReturn: false, refundLimits: [], cardLimits, pointLimits }).slice(1);
}

/** Sets a rule, and gives the tills that lack one a daily limit for its points. Without a rule, it ends the earning. */
export async function ruleInstructions(shop: Shop, rule: Rule | undefined, currencies: Unit[]): Promise<Instruction[]> {
  const document = { type: 'Blake3', value: fromHex((await loadPoints(shop)).next_record) } as const;
  const record: Instruction = { type: 'RecordPut', by: shop.account, document, topic: ruleTopic(rule) };
  if (!rule) return [record];
  const [tills, limit] = [await tillsWithoutLimit(shop, rule.asset), suggestedLimit(rule, currencies)];
  const grants = await Promise.all(tills.map((till) => limitGrant(shop, till, rule.asset, limit)));
  return [record, ...grants.flat().slice(0, TILLS_MAX)];
}
