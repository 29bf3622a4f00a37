// The instruction that refunds a payment. The till and the merchant desk share it.
import type { Instruction } from '@syndic/sdk';
import { byteLength, SALE_NUMBER_BYTES_MAX } from './sale.ts';
import { type Payment, saleNumberOf } from './takings.ts';

interface Refund {
  payment: Payment;
  sequence: number;
  amount: bigint;
}

export function refundInstruction(payee: string, { payment, sequence, amount }: Refund): Instruction {
  const original = {
    id: payment.payment,
    payer: payment.counterparty ?? '',
    payee,
    asset: payment.asset,
    amount: BigInt(payment.amount),
    time: BigInt(payment.time),
    endToEndId: payment.end_to_end_id,
  };
  // The end-to-end id of a payment by code does not name the sale.
  const number = saleNumberOf(payment) ?? '';
  const reason = number !== payment.end_to_end_id && byteLength(number) <= SALE_NUMBER_BYTES_MAX ? number : '';
  return { type: 'PaymentReturn', original, action: { type: 'Return', amount, sequence }, code: '', reason };
}
