/** Finds idempotency fields where they have no effect. If they were dropped, a retry would pay twice. */

import { invalid } from './codec.js';

const KEYS = ['idempotencyKey', 'idempotency_key'];
const ORDER_PARTS = ['run', 'orderId', 'order_id'];
const ABSENT: unknown[] = [undefined, null, false];
const KEY_ADVICE = 'pass { idempotencyKey: { by, key } } to client.send or client.sign, or use client.pay';
const DATE_ADVICE = 'pass { idempotencyKey: { by, key, keyDate } } to client.send or client.sign';
const ORDER_ADVICE = 'pass order: { run, id } to transfer()';

function reject(fields: object, names: readonly string[], place: string, advice: string): void {
  const name = names.find((each) => !ABSENT.includes((fields as Record<string, unknown>)[each]));
  if (name) invalid(`${name} has no effect in ${place}: ${advice}`);
}

export function checkInstruction(instruction: { type: string; order?: unknown }): void {
  reject(instruction, KEYS, 'an instruction', KEY_ADVICE);
  if (instruction.type === 'Transfer' && !instruction.order)
    reject(instruction, ORDER_PARTS, 'a transfer', ORDER_ADVICE);
}

/** `hasKey` says whether the transaction claims an idempotency key. */
export function checkOptions(options: object, hasKey: () => boolean): void {
  if (KEYS.some((name) => name in options) && !hasKey()) reject(options, KEYS, 'this form or place', KEY_ADVICE);
  reject(options, ['keyDate', 'key_date'], 'the options', DATE_ADVICE);
  reject(options, ['order', ...ORDER_PARTS], 'the options', ORDER_ADVICE);
}
