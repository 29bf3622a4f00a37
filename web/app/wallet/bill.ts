// A purchase as the customer's receipt shows it.
import type { Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import type { Part } from '../shared/payment-parts.ts';
import type { Bill } from '../shared/ui/payment-parts.tsx';
import type { Sum } from './assets.ts';

const t = defineMessages({ rest: 'Rest of the bill' }, { rest: '其余金额' });

export const sumOfParts = (parts: readonly Part[]): bigint => parts.reduce((all, part) => all + BigInt(part.amount), 0n);

export const pointsPart = ({ amount, of }: Sum, worth: Sum): Part => ({
  name: of.name,
  amount: String(worth.amount),
  points: { amount: String(amount), decimals: of.decimals },
});

/**
 * `spends` are the amounts that the till named when it redeemed vouchers. Cash or a card may have paid some of that.
 * Without one, the wallet does not know the bill's total.
 */
export function billOf(all: readonly Part[], unit: Unit, spends: readonly (string | undefined)[]): Bill {
  const parts = all.filter(({ amount }) => amount !== '0');
  if (spends.every((spend) => spend === undefined)) return { unit, parts };
  const paid = sumOfParts(parts);
  const total = spends.reduce((most, spend = '0') => (BigInt(spend) > most ? BigInt(spend) : most), paid);
  return { total, unit, parts: total > paid ? [...parts, { tender: t.rest, amount: String(total - paid) }] : parts };
}
