// What vouchers, gift cards and money each paid of one purchase, as its transaction records it.
import type { Api, Client } from '@syndic/sdk';
import { instructionsOf } from './instructions.ts';

/** A part of a payment, in minor units of the purchase's currency. */
export interface Part {
  /** The name of the voucher, the gift card or the points; absent for money. */
  name?: string | undefined;
  amount: string;
  /** How many points paid the amount, in their minor units. */
  points?: { amount: string; decimals: number } | undefined;
  /** The page's own word for money that was not paid from a wallet, such as "Cash". */
  tender?: string | undefined;
}

/**
 * What went back before a sale's last part was paid. That was taken off the open bill, and is no refund.
 * `events` are the sale's, in the order of time.
 */
export function removalsIn<T>(events: readonly T[], pays: (event: T) => boolean, isBack: (event: T) => boolean): T[] {
  const last = events.map(pays).lastIndexOf(true);
  return events.filter((event, place) => place < last && isBack(event));
}

/** The fields that the instructions of such a purchase have. */
export interface Step {
  kind?: string;
  amount?: string;
  by?: string;
  to?: string;
  code?: string;
  sale?: string;
}

interface Purchase {
  redemptions: { place: number; code: string }[];
  /** Absent if no money followed the redemptions. */
  money: string | undefined;
}

const isRedeeming = (step: Step | undefined): boolean =>
  step?.kind === 'voucher-show' || step?.kind === 'voucher-accept';

/** The purchase to which an instruction belongs: some redemptions, and the payment that directly follows them. */
function purchaseAt(steps: readonly Step[], place: number): Purchase | undefined {
  let [start, end] = [place, place];
  while (isRedeeming(steps[start - 1])) start--;
  while (isRedeeming(steps[end])) end++;
  const shop = steps[end - 1]?.by;
  if (start === end || shop === undefined) return undefined;
  const last = steps[end];
  const isPaying = last?.kind === 'request-pay' || (last?.kind === 'transfer' && last.to === shop);
  if (place === end && !isPaying) return undefined;
  const redemptions = steps
    .slice(start, end)
    .flatMap(({ kind, code }, index) => (kind === 'voucher-accept' && code ? [{ place: start + index, code }] : []));
  return { redemptions, money: isPaying && last.amount !== '0' ? last.amount : undefined };
}

/** A refund lowers what the ledger says that a gift card has paid. The posting stays. */
function paidBy(shown: Api['ShownVoucher'], place: number, postings: Api['Posting'][] = []): string | undefined {
  if (shown.terms.worth !== undefined) return shown.paid;
  const burned = postings.find(({ instruction, asset }) => instruction === place && asset === shown.asset);
  return burned?.amount ?? shown.paid;
}

/** Undefined if no voucher took part in the payment, or the node no longer knows every part. */
export async function loadParts(
  client: Client,
  payment: string,
): Promise<{ parts: Part[]; currency: string } | undefined> {
  const [transaction = '', index] = payment.split(':');
  const status = await client.find('/v1/transactions/{transaction}', { path: { transaction } });
  const purchase = purchaseAt(instructionsOf(status?.content), Number(index));
  const parts: Part[] = [];
  let currency: string | undefined;
  for (const { place, code } of purchase?.redemptions ?? []) {
    const shown = await client.find('/v1/shown/{code}', { path: { code } });
    const amount = shown && paidBy(shown, place, status?.postings);
    if (!shown || amount === undefined) return undefined;
    parts.push({ name: shown.name ?? shown.asset, amount });
    currency = shown.terms.currency;
  }
  if (purchase?.money) parts.push({ amount: purchase.money });
  return currency === undefined ? undefined : { parts, currency };
}
