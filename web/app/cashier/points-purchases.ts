// The refund of a payment with points. The node divides it among gift cards, points, money and vouchers.
import { loadLargestPlan, type RefundPlan } from './refund-plan.ts';
import type { Refundable } from './standing.ts';
import type { Reader } from './takings.ts';

/** The transfers of one transaction that paid with points, and the plan that gives back all that it can. */
export interface PointsPurchase {
  /** The last transfer, by which the node knows the purchase. */
  payment: string;
  transfers: Refundable[];
  plan: RefundPlan;
}

const transactionOf = ({ payment }: Refundable): string => payment.payment.slice(0, 64);
const placeOf = ({ payment }: Refundable): number => Number(payment.payment.slice(65));

/** Points that had no value when they paid are no part of a plan, and are refunded like any payment. */
export async function loadPointsPurchases(shop: Reader, payments: Refundable[]): Promise<PointsPurchase[]> {
  const purchases: PointsPurchase[] = [];
  for (const id of new Set(payments.filter(({ payment }) => payment.unit.kind === 'points').map(transactionOf))) {
    const transfers = payments.filter((each) => transactionOf(each) === id);
    const payment = `${id}:${Math.max(...transfers.map(placeOf))}`;
    const plan = await loadLargestPlan(shop, payment);
    if (plan.parts.some(({ points }) => points)) purchases.push({ payment, transfers, plan });
  }
  return purchases;
}

/** What a plan takes from each transfer, in the transfer's own asset. */
export const sharesOf = ({ transfers, plan }: PointsPurchase): (Refundable & { amount: bigint })[] =>
  transfers.flatMap((each) => {
    const part = plan.parts.find(
      ({ tender, points }) => tender === 'money' && (points?.asset ?? plan.asset) === each.payment.asset,
    );
    const amount = BigInt(part?.points?.amount ?? part?.amount ?? 0);
    return amount > 0n ? [{ ...each, amount }] : [];
  });

export const returnedCodes = ({ plan }: PointsPurchase): string[] =>
  plan.parts.flatMap(({ code, amount }) => (code === undefined || amount === '0' ? [] : code));
