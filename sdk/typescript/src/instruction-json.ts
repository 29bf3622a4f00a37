/** The JSON form of instructions, which `POST /v1/reviews` and `POST /v1/transactions/prepare` take. */

import type { Api } from './api.js';
import { toHex } from './bytes.js';
import { decode, encode } from './codec.js';
import * as codecs from './generated/codecs.js';
import type * as wire from './generated/types.js';

type Fields = { kind: string } & Record<string, unknown>;

const lowerCase = (name: string, separator: string): string =>
  name.replace(/\B[A-Z]/g, (letter) => separator + letter).toLowerCase();

/** `HalfYear` becomes `half-year`. */
const nameOf = (variant: string): string => lowerCase(variant, '-');

/** JSON leaves out an optional text that the wire format has as an empty one. */
const given = (text: string): string | undefined => (text === '' ? undefined : text);

/** Writes names in snake case, 64-bit integers as decimals and bytes in hexadecimal, and drops the variants' tags. */
function jsonOf(value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Uint8Array) return toHex(value);
  if (Array.isArray(value)) return value.map(jsonOf);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([name, field]) => name !== 'type' && field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [lowerCase(name, '_'), jsonOf(field)]));
}

function ofTransfer({ amount, order, ...rest }: wire.Transfer): Fields {
  const fields = { ...rest, kind: 'transfer', run: order?.run, order: order?.id };
  if (amount.type === 'UpTo') return { ...fields, amountMin: amount.min, amountMax: amount.max };
  return { ...fields, [amount.type === 'Exact' ? 'amount' : 'keep']: amount.value };
}

function ofPart({ to, share }: wire.SplitPart): object {
  if (share.type === 'Rest') return { to, rest: true };
  return { to, [share.type === 'Exact' ? 'amount' : 'basisPoints']: share.value };
}

function ofVoucherTerms({ worth, group, ...rest }: wire.VoucherTerms): object {
  const terms = { ...rest, group: given(group) };
  if (worth.type === 'Share') return { ...terms, worth: worth.most, basisPoints: worth.basisPoints };
  return worth.type === 'Face' ? { ...terms, worth: worth.value } : terms;
}

function ofAuction({ from, lot, least, kind, until, note }: wire.Auction): Fields {
  const fields = { kind: 'auction-create', from, give: [lot], want: [least], timeUntil: until, note: given(note) };
  if (kind.type === 'Dutch') return { ...fields, start: kind.start, step: kind.drop, every: kind.every };
  if (kind.type === 'Sealed') return { ...fields, ...kind };
  return { ...fields, step: kind.step, extension: kind.extension > 0n ? kind.extension : undefined };
}

function ofHold({ hold, action }: wire.HoldInstruction): Fields {
  const { payer, payee, reference } = hold;
  const fields = { kind: `hold-${nameOf(action.type)}`, payer, payee, reference };
  if (action.type === 'Release') return { ...fields, by: nameOf(action.by) };
  if (action.type !== 'Reserve') return { ...fields, ...action };
  return { ...fields, ...action.terms, amount: action.amount, remittance: given(action.terms.remittance) };
}

function ofMandate(id: wire.MandateId, action: wire.MandateAction): Fields | undefined {
  const fields = { ...id, kind: `mandate-${nameOf(action.type)}` };
  if (action.type === 'Collect') return { ...fields, ...action, run: action.order.run, order: action.order.id };
  if (action.type !== 'Grant') {
    return ['Pause', 'Resume', 'Revoke', 'Surrender'].includes(action.type) ? fields : undefined;
  }
  const { terms, limits } = action;
  const scheme = terms.scheme === 'Business' ? 'b2b' : nameOf(terms.scheme);
  const periodic = limits.periodic.map((limit) => ({ ...limit, period: nameOf(limit.period) }));
  return { ...fields, terms: { ...terms, scheme, purpose: given(terms.purpose) }, limits: { ...limits, periodic } };
}

function ofReturn({ original: { id, ...original }, action, code, reason }: wire.PaymentReturnInstruction): Fields {
  const kind = `payment-return-${{ Return: 'send', ReturnPart: 'part', Recall: 'recall' }[action.type]}`;
  return { ...action, kind, original: { ...original, payment: id }, code: given(code), reason: given(reason) };
}

function ofOrderTerms(terms: wire.StandingOrderTerms): object {
  return { ...terms, period: nameOf(terms.period), remittance: given(terms.remittance) };
}

function ofCheckout(instruction: wire.CheckoutInstruction): Fields {
  if (instruction.type === 'Accept') return { ...instruction, kind: 'checkout-accept' };
  const { payee, kind, returnUrl } = instruction;
  const holdFor = kind.type === 'Hold' ? kind.lasts : undefined;
  const mandatePeriod = kind.type === 'Mandate' ? nameOf(kind.period) : undefined;
  return { kind: 'checkout-offer', payee, holdFor, mandatePeriod, returnUrl: given(returnUrl) };
}

/** The families that were added after release 0.1.0. */
function ofFamily(instruction: wire.Instruction): Fields | undefined {
  if (instruction.type === 'Idempotency') return { ...instruction.value, kind: 'idempotency-key' };
  if (instruction.type === 'Hold') return ofHold(instruction);
  if (instruction.type === 'PaymentReturn') return ofReturn(instruction);
  if (instruction.type === 'Checkout') return ofCheckout(instruction.value);
  if (instruction.type === 'Mandate' && instruction.value.type === 'Mandate') {
    return ofMandate(instruction.value.mandateId, instruction.value.action);
  }
  if (instruction.type === 'StandingOrder' && instruction.action.type === 'Create') {
    return { ...instruction.order, kind: 'standing-order-create', terms: ofOrderTerms(instruction.action) };
  }
  if (instruction.type === 'PaymentOrder') {
    const { order, terms, dates } = instruction.value;
    return { ...order, kind: 'payment-order-create-dated', terms: ofOrderTerms(terms), dates };
  }
  if (instruction.type === 'Sealed' || instruction.type === 'Direct' || instruction.type === 'Notice') {
    const { type, value } = instruction;
    const hasSameFields = ['Attach', 'Deposit', 'Message', 'Claim', 'PullCode', 'PullMandate'].includes(value.type);
    return hasSameFields ? { ...value, kind: nameOf(type + value.type) } : undefined;
  }
  return undefined;
}

function fieldsOf(instruction: wire.Instruction): Fields | undefined {
  const kind = nameOf(instruction.type);
  switch (instruction.type) {
    case 'AccountClose':
    case 'AssetMint':
    case 'RequestPay':
    case 'RequestCancel':
      return { ...instruction, kind };
    case 'AccountOpen':
      return { kind, account: instruction.account, ...instruction.keys, label: given(instruction.label) };
    case 'AssetCreate': {
      const { kind: assetKind, powers, ...rest } = instruction;
      return { ...rest, kind, assetKind: nameOf(assetKind), canFreeze: powers.freeze === 'Now' };
    }
    case 'Transfer':
      return ofTransfer(instruction);
    case 'Split':
      return { ...instruction, kind, parts: instruction.parts.map(ofPart) };
    case 'VoucherTerms':
      return { kind, asset: instruction.asset, terms: ofVoucherTerms(instruction.terms) };
    case 'VoucherShow': {
      const { until, ...rest } = instruction;
      return { ...rest, kind, timeUntil: until };
    }
    case 'VoucherAccept': {
      const { spend, sale, ...rest } = instruction;
      return { ...rest, kind, amount: spend, sale: given(sale) };
    }
    case 'OfferCreate': {
      const { until, note, ...rest } = instruction;
      return { ...rest, kind, timeUntil: until, note: given(note) };
    }
    case 'AuctionCreate':
      return ofAuction(instruction);
    case 'RequestCreate': {
      const { times, until, reference, note, ...rest } = instruction;
      const count = times === undefined ? undefined : String(times);
      return { ...rest, kind, count, timeUntil: until, reference: given(reference), note: given(note) };
    }
    default:
      return ofFamily(instruction);
  }
}

/** The JSON form of an instruction, or `undefined` for a kind that the README does not list under "Reviews". */
export function instructionJson(instruction: wire.Instruction): Api['InstructionFields'] | undefined {
  // The round trip checks the values, and drops properties that would not be signed.
  const canonical = decode(codecs.Instruction, encode(codecs.Instruction, instruction));
  return jsonOf(fieldsOf(canonical)) as Api['InstructionFields'] | undefined;
}
