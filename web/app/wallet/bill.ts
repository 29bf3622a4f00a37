// A purchase as the customer's receipt shows it.
import type { Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Part } from '../shared/payment-parts.ts';
import type { Bill } from '../shared/ui/payment-parts.tsx';
import type { VoucherInfo } from '../shared/voucher.ts';
import type { Sum } from './assets.ts';

const t = defineMessages({ rest: 'Rest of the bill' }, { rest: '其余金额' });

export const sumOfParts = (parts: readonly Part[]): bigint => parts.reduce((all, part) => all + BigInt(part.amount), 0n);

export const pointsPart = ({ amount, of }: Sum, worth: Sum): Part => ({
  name: of.name,
  amount: String(worth.amount),
  points: { amount: String(amount), decimals: of.decimals },
});

/** The bill that a redemption names. For a gift card, a till names only the part that the card is to pay. */
export const totalNamedBy = (voucher: VoucherInfo | undefined, spend: string | undefined): bigint[] =>
  voucher?.terms.worth === undefined || spend === undefined ? [] : [BigInt(spend)];

/**
 * `totals` are what the sale's redemptions say of the bill. Cash or a card may have paid some of that. The bill has no
 * total unless they agree, and cover the parts: gift cards that a till sells come on top.
 */
export function billOf(all: readonly Part[], unit: Unit, totals: readonly bigint[]): Bill {
  const parts = all.filter(({ amount }) => amount !== '0');
  const [paid, [total]] = [sumOfParts(parts), totals];
  if (total === undefined || total < paid || totals.some((other) => other !== total)) return { unit, parts };
  return { total, unit, parts: total > paid ? [...parts, { tender: t.rest, amount: String(total - paid) }] : parts };
}
