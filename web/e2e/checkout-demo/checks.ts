// Compares the shop's shipments and the bank's fees with the ledger, and with what the customers did.
import assert from 'node:assert/strict';
import { formatAmount } from '@syndic/sdk';
import { AS_OPERATOR, FEE_ACCOUNT, type Stage, transactionOf } from './stage.ts';

export const TARIFF = '--rate 1.4 --fixed 0.10 --max 1.00';

/** The tariff in cents, written out without the product's code. */
const feeOf = (amount: number): number => Math.min(Math.floor((amount * 14) / 1000) + 10, 100, amount);

/** The plain transfer that carries an unpaid order's number. */
const DECOY = 5;
/** The day's payments to the shop in cents, in the order of the scenes, and the refund of the first. */
const PAYMENTS = [8990, 900, DECOY, 1250, 1250] as const;
const REFUND = 3000;

export async function checkFees(stage: Stage, day: string) {
  const moved = (await stage.bookings()).map(({ direction, amount }) => (direction === 'debit' ? -1 : 1) * +amount);
  assert.deepEqual(moved, [...PAYMENTS, -REFUND], "the shop's bookings are not those of the scenes");
  const credit = Math.floor((feeOf(PAYMENTS[0]) * REFUND) / PAYMENTS[0]);
  const calculated = BigInt(PAYMENTS.map(feeOf).reduce((sum, fee) => sum + fee) - credit);
  const command = `billing ${day} --bank AB --collect ${AS_OPERATOR}`;
  console.error(await stage.syndic(command));
  await stage.syndic(command);
  const { available: collected } = await stage.node.api.balance(FEE_ACCOUNT, 'DEM');
  assert.equal(collected, calculated, 'the collected fees differ from the calculated ones');
  return { collected: formatAmount(collected, 2), calculated: formatAmount(calculated, 2) };
}

/** `paid` has an order once for each of its payments. */
export async function checkShipments(stage: Stage, paid: string[], unpaid: string[]) {
  const shipments = await stage.shipments();
  assert.deepEqual(shipments.map(({ order_id }) => order_id).sort(), [...paid].sort(), 'the wrong orders were shipped');
  const sales = (await stage.bookings()).filter(({ direction, amount }) => direction === 'credit' && +amount !== DECOY);
  const shippedFor = shipments.map(transactionOf).sort();
  assert.deepEqual(shippedFor, sales.map(transactionOf).sort(), 'shipments and payments differ');
  return {
    paid: sales.length,
    unpaid: unpaid.length,
    fulfilled: shipments.length,
    fulfilled_twice: shipments.length - new Set(shippedFor).size,
    fulfilled_unpaid: shipments.filter(({ order_id }) => unpaid.includes(order_id)).length,
  };
}
