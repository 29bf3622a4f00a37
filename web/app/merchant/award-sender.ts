// Sends the awards of points that the node lists as due. Each has an order key, so it needs no record in the browser:
// the ledger applies it once, however many tills and desks send it.
import type { Api, Instruction } from '@syndic/sdk';
import { useRef } from 'preact/hooks';
import { awardInstruction, loadPoints } from '../cashier/points.ts';
import { loadReport } from '../cashier/report.ts';
import { DAY, sum } from '../cashier/takings.ts';
import { CodedError, errorCode, RefusalError } from '../shared/errors.ts';
import { type Load, useLoad } from '../shared/hooks.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { loadPortfolio, type Portfolio } from './campaigns.ts';
import { refills } from './points-stock.ts';
import type { Shop } from './session.ts';
import { isTill, isValid, loadMembers } from './staff-keys.ts';

export type Award = Api['PointsAward'];

/** The awards that are due and were not sent. */
export interface Unsent {
  awards: Award[];
  hasMore: boolean;
  /** Why the ledger refused one. */
  refusal?: RefusalError;
}

/** A transaction has at most 64 instructions. */
const BATCH_SIZE = 50;
/** The node reads every sale of the period, so only a visit's first round asks about all of them. */
const RECENT = 7 * DAY;
const ROUND = 60_000;

function loadDue(shop: Shop, from: number): Promise<Api['ShopPoints']> {
  return loadPoints(shop, { from }).catch((error: unknown) => {
    // The node refuses a period with too many transactions.
    if (errorCode(error) === 'malformed') return loadPoints(shop, { from: ledgerNow() - RECENT });
    throw error;
  });
}

/** Gives the refusal, if there is one. */
async function send({ client, signer }: Shop, instructions: Instruction[]): Promise<RefusalError | undefined> {
  const outcome = await client.send(instructions, [signer]);
  if (outcome.state === 'refused') return new RefusalError(outcome.refusal);
  if (outcome.state !== 'applied') throw new CodedError('expired');
  return undefined;
}

/** Sends awards, and gives those that the ledger has refused. */
export async function sendAwards(shop: Shop, awards: Award[]): Promise<Omit<Unsent, 'hasMore'>> {
  const refused: Omit<Unsent, 'hasMore'> = { awards: [] };
  const award = async (batch: Award[]): Promise<void> => {
    const refusal = await send(
      shop,
      batch.map((each) => awardInstruction(shop.account, each)),
    );
    if (!refusal) return;
    // One refused award, such as one that a till has just made, must not hold back the others.
    if (batch.length > 1) for (const each of batch) await award([each]);
    else if (errorCode(refusal) !== 'order_repeated') {
      refused.awards.push(...batch);
      refused.refusal = refusal;
    }
  };
  for (let start = 0; start < awards.length; start += BATCH_SIZE) await award(awards.slice(start, start + BATCH_SIZE));
  return refused;
}

const isPaidOnLedger = ({ payment = '' }: Award): boolean => /^[0-9a-f]{64}:\d+\.\d+$/.test(payment);

/**
 * Only a till's word says that cash was paid, and its daily limit bounds what that word can give away. The desk does
 * not go beyond the limits of all tills without the owner.
 */
async function withinTillLimits(shop: Shop, awards: Award[]): Promise<Award[]> {
  if (awards.every(isPaidOnLedger)) return awards;
  const [members, today] = await Promise.all([loadMembers(shop), loadReport(shop, { time_zone: 'UTC' })]);
  const limits = members
    .filter(isTill)
    .filter(isValid)
    .flatMap(({ cardKey }) => cardKey?.terms.daily_limits ?? []);
  const room = new Map<string, bigint>();
  return awards.filter((award) => {
    if (isPaidOnLedger(award)) return true;
    const own = <T extends { asset: string }>(all: T[]): T[] => all.filter(({ asset }) => asset === award.asset);
    const left =
      room.get(award.asset) ??
      sum(own(limits).map(({ amount }) => amount)) - sum(own(today.totals).map((each) => each.points_awarded));
    const fits = BigInt(award.due) <= left;
    if (fits) room.set(award.asset, left - BigInt(award.due));
    return fits;
  });
}

/** Refills the stock, and sends what `choose` picks of the due awards. Gives the others. */
async function sendDue(
  shop: Shop,
  portfolio: Portfolio,
  from: number,
  choose: (awards: Award[]) => Award[] | Promise<Award[]>,
): Promise<Unsent & { hasSent: boolean }> {
  const tried = new Set<string>();
  let hasSent = false;
  for (let stocked = portfolio; ; stocked = await loadPortfolio(shop)) {
    const { awards, has_more: hasMore } = await loadDue(shop, from);
    if (!shop.isOwner) return { awards, hasMore, hasSent };
    const chosen = await choose(awards);
    // A stock that cannot be refilled shows in the refusal of an award.
    for (const refill of refills(shop, stocked, chosen)) hasSent = !(await send(shop, [refill])) || hasSent;
    const { awards: refused, refusal } = await sendAwards(shop, chosen);
    const unsent = awards.filter((each) => !chosen.includes(each) || refused.includes(each));
    hasSent ||= unsent.length < awards.length;
    const isStuck = chosen.every(({ order }) => tried.has(order));
    if (!hasMore || isStuck) return { awards: unsent, hasMore, refusal, hasSent };
    for (const { order } of chosen) tried.add(order);
  }
}

/** Sends those of some awards that are still due, whatever the tills' limits. */
export async function confirmAwards(shop: Shop, portfolio: Portfolio, shown: Award[]): Promise<void> {
  const isShown = ({ order, due }: Award): boolean =>
    shown.some((each) => each.order === order && BigInt(due) <= BigInt(each.due));
  const { refusal } = await sendDue(shop, portfolio, 0, (awards) => awards.filter(isShown));
  if (refusal) throw refusal;
}

/** Sends what becomes due while the desk is open, if its key signs alone. `onSent` reads the shop's figures again. */
export function useAwardSender(shop: Shop, portfolio: Portfolio, onSent: () => Promise<void>): Load<Unsent> {
  const from = useRef(0);
  const hasPoints = portfolio.campaigns.some(({ kind }) => kind === 'points');
  const round = async (): Promise<Unsent> => {
    if (!hasPoints) return { awards: [], hasMore: false };
    const began = ledgerNow();
    const unsent = await sendDue(shop, portfolio, from.current, (awards) => withinTillLimits(shop, awards));
    from.current = Math.min(began - RECENT, ...unsent.awards.map(({ time }) => Number(time)));
    if (unsent.hasSent) await onSent();
    return unsent;
  };
  return useLoad(round, [hasPoints, portfolio.rule?.points, portfolio.rule?.per], { every: ROUND });
}
