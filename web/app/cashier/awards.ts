// Makes the awards of points that the node lists as due. Each has an order key, so any till can send it any number of
// times, and nothing about it is stored. No sale waits for an award.
import type { Api } from '@syndic/sdk';
import type { Unit } from '../shared/format.ts';
import { ledgerNow, unitOf } from '../shared/ledger.ts';
import { sendRecord } from './bank-copy.ts';
import { recordIfPaid } from './journal.ts';
import { awardInstruction, loadPoints } from './points.ts';
import type { Sale } from './sale.ts';
import { remembered, type Till } from './session.ts';
import { DAY, sum } from './takings.ts';

const CATCH_UP_PERIOD = 7 * DAY;
/** Allows for a clock that was corrected during the sale. */
const CLOCK_MARGIN = 10 * 60_000;

export type Rule = Api['EarningRule'] & { unit: Unit };

/** The shop's rule, or the last known one while the node cannot be reached. */
export const loadRule = (till: Till): Promise<Rule | null> =>
  remembered(`points:${till.account}`, async () => {
    const { rule } = await loadPoints(till);
    return rule ? { ...rule, unit: await unitOf(rule.asset) } : null;
  });

/** Why an award stays due. */
export type Hindrance = 'right' | 'stock' | 'limit' | 'other';

const HINDRANCES: Record<string, Hindrance> = { short: 'stock', key_daily_limit: 'limit' };

async function award(till: Till, due: Api['PointsAward']): Promise<Hindrance | undefined> {
  if (!till.cardSigner || !till.awardAssets.includes(due.asset)) return 'right';
  const outcome = await till.client.send([awardInstruction(till.account, due)], [till.cardSigner]);
  if (outcome.state === 'applied') return undefined;
  const code = outcome.state === 'refused' ? outcome.refusal.code : '';
  return code === 'order_repeated' ? undefined : (HINDRANCES[code] ?? 'other');
}

/** Makes the awards that any of the shop's tills left undone. */
export async function catchUp(till: Till): Promise<void> {
  // A refused award must neither hold up smaller ones nor be followed by many more refusals.
  const refused = new Map<string, bigint>();
  const tried = new Set<string>();
  for (let hasMore = till.awardAssets.length > 0; hasMore;) {
    const { awards, has_more } = await loadPoints(till, { from: ledgerNow() - CATCH_UP_PERIOD });
    const fresh = awards.filter(({ order, due }) => due !== '0' && !tried.has(order));
    for (const each of fresh) {
      tried.add(each.order);
      const least = refused.get(each.asset);
      if (least !== undefined && BigInt(each.due) >= least) continue;
      const hindrance = await award(till, each);
      if (hindrance === 'stock' || hindrance === 'limit') refused.set(each.asset, BigInt(each.due));
    }
    hasMore = has_more && fresh.length > 0;
  }
}

export interface Earned {
  unit: Unit;
  awarded: bigint;
  setOff: bigint;
  due: bigint;
  /** Earned, and still waiting. A void or refund cancels them. */
  pending: bigint;
  dueAt?: number;
  hindrance?: Hindrance;
}

/** The accounts that paid money by wallet, and the one that was named for cash or the card terminal. */
export const customersOf = ({ payments, customer }: Sale): string[] => [
  ...new Set(
    payments.flatMap(({ tender, payer, points }) => (points ? [] : ((tender === 'wallet' ? payer : customer) ?? []))),
  ),
];

async function loadAwards(till: Till, sale: Sale): Promise<Api['PointsAward'][]> {
  const from = Math.min(...sale.payments.map(({ at }) => at)) - CLOCK_MARGIN;
  const answers = await Promise.all(customersOf(sale).map((customer) => loadPoints(till, { customer, from })));
  return answers.flatMap(({ awards }) =>
    awards.filter((each) => each.sale === sale.number && Number(each.time) >= from),
  );
}

async function earnedBy(awards: Api['PointsAward'][]): Promise<Earned | null> {
  const [first] = awards;
  if (!first) return null;
  const own = awards.filter(({ asset }) => asset === first.asset);
  const total = (part: 'awarded' | 'set_off' | 'due' | 'pending'): bigint => sum(own.map((each) => each[part] ?? '0'));
  const times = own.flatMap(({ pending = '0', due_at }) => (pending === '0' ? [] : Number(due_at)));
  return {
    unit: await unitOf(first.asset),
    awarded: total('awarded'),
    setOff: total('set_off'),
    due: total('due'),
    pending: total('pending'),
    dueAt: times.length > 0 ? Math.max(...times) : undefined,
  };
}

/** What a sale has earned. It is null if the node lists no such purchase. */
export const loadEarned = async (till: Till, sale: Sale): Promise<Earned | null> =>
  earnedBy(await loadAwards(till, sale));

/** Awards what is due for a paid sale, and returns what it has earned. */
export async function awardSale(till: Till, sale: Sale): Promise<Earned | null> {
  if (sale.customer && sale.payments.some(({ tender }) => tender !== 'wallet')) {
    await recordIfPaid(till.account, sale);
    await sendRecord(till, sale);
  }
  const awards = await loadAwards(till, sale);
  const due = awards.filter((each) => each.due !== '0');
  let hindrance: Hindrance | undefined;
  for (const each of due) hindrance = (await award(till, each)) ?? hindrance;
  const earned = await (due.length > 0 ? loadEarned(till, sale) : earnedBy(awards));
  return earned && { ...earned, hindrance };
}
