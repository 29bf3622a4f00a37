// What the refund of a report's line needs: its payment in money, and the node's plan if vouchers or points paid a part.
import type { Instruction } from '@syndic/sdk';
import { loadLargestPlan, plannedInstructions, planReturn, type RefundPlan } from '../cashier/refund-plan.ts';
import { type Refundable, refundableOf } from '../cashier/standing.ts';
import { loadBookings } from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import type { Unit } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import type { Line } from './report-words.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    missing: 'This service no longer has the payment.',
    nothing: 'Nothing is left to refund of this payment, or its time for refunds has ended.',
  },
  { missing: '该服务已没有这笔收款的记录。', nothing: '这笔收款已全部退还，或已超过退款期限。' },
);

export interface RefundSubject {
  line: Line;
  unit: Unit;
  zone: string;
  /** What can be refunded of all parts. */
  left: bigint;
  /** Absent if vouchers and points paid everything. */
  inMoney?: Refundable;
  /** For a payment with vouchers or points: the plan that refunds all that is left. */
  whole?: RefundPlan;
  /** The instructions that refund `left`. */
  all: Instruction[];
  /** The codes of the parts that another shop has paid for, and gets its money back for. */
  partnerCodes: string[];
}

/** The payment's booking, with its earlier returns. */
async function loadMoney(shop: Shop, line: Line, { asset }: Unit): Promise<Refundable | undefined> {
  const { id, amount, combined_payment } = line;
  const instruction = combined_payment ?? id.replace(/\.\d+$/, '');
  const booked = await loadBookings(shop, { asset, transaction: instruction.slice(0, 64) });
  const payment = booked
    .filter((each) => each.payment === instruction && each.direction === 'credit')
    .find((each) => combined_payment !== undefined || each.amount === amount);
  if (!payment) return undefined;
  const { counterparty, time } = payment;
  return refundableOf(payment, await loadBookings(shop, { asset, counterparty, from: Number(time) }));
}

export async function loadRefundSubject(shop: Shop, line: Line, unit: Unit, zone: string): Promise<RefundSubject> {
  const [inMoney, whole] = await Promise.all([
    loadMoney(shop, line, unit),
    line.combined_payment === undefined ? undefined : loadLargestPlan(shop, line.combined_payment),
  ]);
  const left = whole ? BigInt(whole.refundable) : inMoney?.left;
  if (left === undefined) throw new UserError(t.missing);
  if (left === 0n) throw new UserError(t.nothing);
  const codes = whole?.parts.flatMap(({ code }) => code ?? []) ?? [];
  const shown = await Promise.all(codes.map((code) => ledger.get('/v1/shown/{code}', { path: { code } })));
  const partnerCodes = shown.filter(({ terms }) => terms.fund !== shop.account).map(({ code }) => code);
  const alone = inMoney && !whole ? await planReturn(shop, inMoney, left, line.id) : [];
  return { line, unit, zone, left, inMoney, whole, all: whole ? plannedInstructions(whole) : alone, partnerCodes };
}
