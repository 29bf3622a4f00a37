// Gives vouchers back, takes sold gift cards back and refunds wallet payments, alone or together as a void.
import type { Instruction } from '@syndic/sdk';
import { errorCode, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger } from '../shared/ledger.ts';
import { acknowledge, type Outcome, requireOwnSuccess, type Submission, submitOnce } from '../shared/once.ts';
import { checkSimilar } from '../shared/similar.ts';
import { type Amendment, keepAmendment } from './amendments.ts';
import { amend } from './bank-copy.ts';
import { canCancel, cancellation, type CardStanding, isOfCancelledCard } from './card-standing.ts';
import { COUNTER_TENDERS, counterRest, type CounterTender, noteCancelledCards, type SaleRecord } from './journal.ts';
import { loadPointsPurchases, type PointsPurchase, returnedCodes, sharesOf } from './points-purchases.ts';
import { plannedInstructions, planReturn } from './refund-plan.ts';
import type { AppliedVoucher } from './sale.ts';
import type { Till } from './session.ts';
import { claimsOf, coverOf, explainClaim } from './sold-cards.ts';
import { loadStanding, type Refundable, type VoucherStanding } from './standing.ts';
import type { Redemption } from './takings.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    short: 'Nothing was changed: the shop’s account has too little money or too few points for this.',
    refunded: 'Nothing was changed: this payment was just refunded elsewhere. Close this and open the sale again.',
    card: 'Nothing was changed: a gift card of this sale was just used or refunded. Open the sale again.',
    ended: (advice: string) => `Nothing was changed. ${advice}`,
    limit: 'Nothing was changed: this is more than the till may refund today. Refund it in the merchant desk.',
  },
  {
    short: '本店账户余额或积分不足，本次操作未执行。',
    refunded: '这笔款项刚刚已在别处退款，本次操作未执行。请关闭后重新打开订单。',
    card: '本单的礼品卡刚刚已被使用或退款，本次操作未执行。请重新打开订单。',
    ended: (advice) => `本次操作未执行。${advice}`,
    limit: '已超出本收银台今日的退款限额，本次操作未执行。请在商家后台退款。',
  },
);

const REFUNDED_ELSEWHERE = [
  'return_repeated',
  'return_sequence',
  'return_exceeds_payment',
  'already_returned',
  'not_redeemed',
];

function explained(error: unknown): unknown {
  const code = errorCode(error);
  if (code === 'short') return new UserError(t.short);
  if (code === 'card_ended') return new UserError(t.ended(words.cardEnded));
  if (code === 'gift_over' || code === 'card_changed') return new UserError(t.card);
  if (code === 'key_daily_limit') return new UserError(t.limit);
  return REFUNDED_ELSEWHERE.includes(code ?? '') ? new UserError(t.refunded) : explainClaim(error);
}

/** Reverses redemptions in one transaction. Returns those that this call reversed, and no other till or tab. */
export async function reverse(till: Till, codes: string[]): Promise<string[]> {
  const stillRedeemed = async (): Promise<string[]> => {
    const all = await Promise.all(codes.map((code) => ledger.get('/v1/shown/{code}', { path: { code } })));
    return all.filter(({ status }) => status === 'redeemed').map(({ code }) => code);
  };
  const open = await stillRedeemed();
  if (open.length === 0) return [];
  const id = `reverse:${open.join()}`;
  const { state, error, isRepeat } = await submitOnce({
    scope: 'cashier',
    id,
    build: () => ({ instructions: open.map((code) => ({ type: 'VoucherReverse', code })), signers: [till.signer] }),
  });
  await acknowledge('cashier', id);
  if (state === 'applied') return isRepeat ? [] : open;
  if ((await stillRedeemed()).length > 0) throw explained(error);
  return [];
}

export interface Undo {
  vouchers: AppliedVoucher[];
  cards: CardStanding[];
  refunds: (Refundable & { amount: bigint })[];
  /** The payments with points, whose parts go back as the node has planned. */
  planned?: PointsPurchase[];
  /** The idempotency keys that it claims. */
  keys?: string[];
  /** What the journal must record once this has applied. */
  amendment?: Amendment;
}

/**
 * Applies all of it in one transaction, or none. The ledger refuses any part that was already done elsewhere.
 * `accepted` is the similar payment despite which the cashier chose to refund.
 */
export async function undo(till: Till, work: Undo, accepted?: string): Promise<void> {
  const { vouchers, cards, refunds, planned = [], keys = [], amendment } = work;
  const shares = [...refunds, ...planned.flatMap(sharesOf)];
  const parts = [
    ...vouchers.map(({ code }) => code),
    ...cards.map(({ gift }) => gift),
    ...shares.map(({ payment, sequence, amount }) => `${payment.payment}:${sequence}:${amount}`),
    ...planned.flatMap(({ plan }) =>
      plan.parts.flatMap(({ code, left, amount }) => (code ? `${code}:${left}:${amount}` : [])),
    ),
    // Another tab's claim for a counter refund is not this one's.
    ...keys.map((key) => `${key}:${amendment?.nonce ?? ''}`),
  ];
  if (parts.length === 0) return;
  const build = async () => {
    const pays = shares.map(({ payment, amount, counted }) => {
      const { counterparty: to = '', asset, end_to_end_id: endToEndId } = payment;
      return { from: till.account, to, asset, amount, endToEndId, counted };
    });
    await checkSimilar(till.client, pays, accepted);
    const returns = await Promise.all(refunds.map((each) => planReturn(till, each, each.amount))).catch(
      (error: unknown) => {
        throw explained(error);
      },
    );
    const instructions = [
      ...vouchers.map(({ code }): Instruction => ({ type: 'VoucherReverse', code })),
      ...cards.map(cancellation),
      ...returns.flat(),
      ...planned.flatMap(({ plan }) => plannedInstructions(plan)),
      ...claimsOf(till.account, keys),
    ];
    // The card key can claim for a till that may not refund wallet payments.
    const needsOwnKey = vouchers.length + refunds.length + planned.length > 0;
    const signers = [
      ...(needsOwnKey || !till.cardSigner ? [till.signer] : []),
      ...((cards.length > 0 || !needsOwnKey) && till.cardSigner ? [till.cardSigner] : []),
    ];
    return { instructions, signers };
  };
  await apply(till, `undo:${parts.join()}`, build, { cancels: cards.map(({ gift }) => gift), amendment });
}

/** Refunds a part of a payment to its gift card. The ledger refuses it if `paid` has changed, so it happens once. */
export function refundToCard(till: Till, { code, paid }: Redemption, amount: bigint): Promise<void> {
  const refund: Instruction = { type: 'Card', value: { type: 'Refund', code, amount, paid: BigInt(paid) } };
  return apply(till, `undo:${code}:${paid}:${amount}`, () => ({ instructions: [refund], signers: [till.signer] }));
}

export type UndoNote = { cancels: string[]; amendment?: Amendment } | undefined;

async function apply(till: Till, id: string, build: Submission['build'], note?: UndoNote): Promise<void> {
  const outcome = await submitOnce<UndoNote>({ scope: 'cashier', id, note, build });
  await conclude(till, outcome);
  if (outcome.state !== 'applied') throw explained(outcome.error);
  requireOwnSuccess(outcome);
}

/** Stores the cards that a submission cancelled and the cash that is owed for it, also after a reload. */
export async function conclude(till: Till, { id, state, note }: Outcome<UndoNote>): Promise<void> {
  if (state === 'applied' && note?.amendment) await keepAmendment(till, note.amendment);
  if (state === 'applied') await noteCancelledCards(till, note?.cancels ?? []);
  await acknowledge('cashier', id);
}

export type Obstacle = 'voided' | 'no-returns' | 'no-refunds' | 'no-cards' | 'card-used' | 'card-ended' | 'too-late';

/** `vouchers` and `refunds` are all that goes back, also the parts of `planned`. */
export interface VoidPlan extends Undo {
  planned: PointsPurchase[];
  record: SaleRecord;
  /** Vouchers that stay redeemed, because this till may not give them back or their time for returns has ended. */
  keptVouchers: VoucherStanding[];
  /** What the cashier hands back. */
  counter: { tender: CounterTender; amount: bigint }[];
  obstacle?: Obstacle;
}

/** What voiding a sale would do now. */
export async function planVoid(till: Till, record: SaleRecord): Promise<VoidPlan> {
  const standing = await loadStanding(till, record.sale);
  const redeemed = standing.vouchers.filter(({ status }) => status !== 'returned');
  const vouchers = redeemed.filter(({ status }) => till.canReverse && status === 'returnable');
  const { unused: cards, kept } = coverOf(record, standing);
  const refunds = standing.payments.flatMap((each) => (each && each.left > 0n ? [{ ...each, amount: each.left }] : []));
  const counter = COUNTER_TENDERS.flatMap((tender) => {
    const amount = counterRest(record, tender);
    return amount > 0n ? [{ tender, amount }] : [];
  });
  const keptVouchers = redeemed.filter((voucher) => !vouchers.includes(voucher));
  const purchases = await loadPointsPurchases(
    till,
    standing.payments.flatMap((each) => each ?? []),
  );
  const planned = purchases.filter(({ plan }) => plan.status === 'ready');
  const ended = await Promise.all(
    vouchers.filter(({ isStoredValue }) => isStoredValue).map(({ code }) => isOfCancelledCard(till, code)),
  );
  const obstacles: [Obstacle, boolean][] = [
    ['voided', record.voidedAt !== undefined],
    ['no-returns', (record.sale.step.name === 'paid' || planned.flatMap(returnedCodes).length > 0) && !till.canReverse],
    ['too-late', record.sale.step.name === 'paid' && keptVouchers.some(({ isStoredValue }) => isStoredValue)],
    ['card-ended', ended.includes(true)],
    ['card-used', kept > 0n],
    ['no-refunds', refunds.some(({ payment }) => !till.refundAssets.includes(payment.asset))],
    ['no-cards', !cards.every((card) => canCancel(till, card))],
  ];
  const obstacle = obstacles.find(([, is]) => is)?.[0];
  return { record, vouchers, keptVouchers, cards, refunds, planned, counter, obstacle };
}

export function voidSale(till: Till, plan: VoidPlan, nonce: string, accepted?: string): Promise<void> {
  const refunds = plan.counter.map(({ tender, amount }) => ({ tender, amount: String(amount) }));
  const amendment = { nonce, seen: plan.record, refunds, isVoid: true };
  const [codes, transfers] = [plan.planned.flatMap(returnedCodes), plan.planned.flatMap((each) => each.transfers)];
  const rest = {
    vouchers: plan.vouchers.filter(({ code }) => !codes.includes(code)),
    refunds: plan.refunds.filter(({ payment }) => !transfers.some((each) => each.payment === payment)),
  };
  return amend(till, amendment, () => undo(till, { ...plan, ...rest, amendment }, accepted));
}
