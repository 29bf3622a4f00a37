// The dialog that refunds all or part of a payment that the shop received.
import { useState } from 'preact/hooks';
import { cancellation, type CardStanding } from '../cashier/card-standing.ts';
import { refundInstruction } from '../cashier/refund-instruction.ts';
import { ReturnedCards } from '../cashier/returned-cards.tsx';
import {
  type CardCover,
  checkCover,
  claimsOf,
  explainClaim,
  loadCardCover,
  planCards,
  refundKeys,
} from '../cashier/sold-cards.ts';
import { saleNumberOf } from '../cashier/takings.ts';
import { UserError } from '../shared/errors.ts';
import { dateTime, decimalText, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { useReview } from '../shared/review.ts';
import { checkSimilar, SimilarPaymentError } from '../shared/similar.ts';
import { Findings } from '../shared/ui/findings.tsx';
import { ConfirmSheet, Field, Notice, Text, toast } from '../shared/ui/index.ts';
import { Party } from '../shared/ui/party.tsx';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { FieldErrors, readAmount } from './inputs.ts';
import type { Refundable } from './sale-lines.ts';
import { applyOrPropose, type Shop } from './session.ts';
import { staffText } from './staff-form.tsx';

const t = defineMessages(
  {
    refundTitle: 'Refund this payment?',
    refundAmount: 'Amount to refund',
    confirm: 'Confirm the refund',
    atMost: (amount: string) => `At most ${amount} is left to refund.`,
    customer: 'To',
    payment: 'Payment',
    sale: 'Sale',
    earlier: 'Already refunded',
    now: (amount: string) => `${amount} leaves your account now. This cannot be undone.`,
    later: (amount: string) => `${amount} leaves your account once enough signers have signed.`,
    done: (amount: string) => `Refunded ${amount}`,
    pending: (amount: string) => `Sent ${amount} to the customer’s bank. If it refuses, the amount comes back.`,
  },
  {
    refundTitle: '退还这笔款项？',
    refundAmount: '退款金额',
    confirm: '确认退款',
    atMost: (amount) => `最多还可退 ${amount}。`,
    customer: '退至',
    payment: '原收款',
    sale: '单号',
    earlier: '此前已退',
    now: (amount) => `${amount} 将立即从店铺账户转出，无法撤销。`,
    later: (amount) => `签齐后，${amount} 将从店铺账户转出。`,
    done: (amount) => `已退款 ${amount}`,
    pending: (amount) => `${amount} 已发往顾客的银行；如被拒收，款项将退回。`,
  },
);

interface Props {
  shop: Shop;
  refundable: Refundable;
  onClose: () => void;
}

export function RefundSheet({ shop, refundable, onClose }: Props) {
  const { payment, left, sequence, counted } = refundable;
  const { unit } = payment;
  const sale = saleNumberOf(payment);
  const [since] = useState(Date.now);
  const [text, setText] = useState(decimalText(left, payment.unit.decimals));
  const [returned, setReturned] = useState<CardStanding[]>([]);
  const [accepted, setAccepted] = useState<string>();
  const errors = new FieldErrors<'amount'>();
  const amount = errors.read('amount', () => {
    const wanted = readAmount(text, payment.unit.decimals);
    if (wanted > left) throw new UserError(t.atMost(money(left, payment.unit)));
    return wanted;
  });
  const cover = useLoad(() => loadCardCover(shop, payment), []);
  const plan = (of: CardCover, wanted: bigint) => planCards(of, wanted, unit, left, returned);
  const cards = cover.data && amount ? plan(cover.data, amount) : undefined;
  const returning = (wanted: bigint) => refundInstruction(shop.account, { payment, sequence, amount: wanted });
  const review = useReview(shop.client, { instructions: [returning(left)] });
  const refund = useAction(async () => {
    if (!amount) return;
    await checkCover(cover.data, () => loadCardCover(shop, payment));
    const seen = cover.data ?? (await loadCardCover(shop, payment));
    const { cancel, obstacle, notice } = plan(seen, amount);
    // Nothing happens to a card before the dialog has said so.
    if (!cards && (obstacle || notice)) return cover.reload();
    if (obstacle) return;
    const { counterparty: to = '', asset, end_to_end_id: endToEndId } = payment;
    const pays = { from: shop.account, to, asset, amount, endToEndId, counted };
    const isOutbound = await isProxyAccount(shop.client, to);
    const state = await applyOrPropose(shop, {
      id: `refund:${payment.payment}:${sequence}:${amount}${returned.map(({ gift }) => `:${gift}`).join('')}`,
      since,
      route: 'sales',
      check: async () => {
        await review.check({ instructions: [returning(amount)] });
        await checkSimilar(shop.client, [pays], accepted);
      },
      instructions: [
        ...cancel.map(cancellation),
        returning(amount),
        ...claimsOf(shop.account, refundKeys(seen, cancel, 'wallet')),
      ],
    }).catch((error: unknown) => {
      throw explainClaim(error);
    });
    if (state === 'applied') toast((isOutbound ? t.pending : t.done)(money(amount, payment.unit)));
    onClose();
  });
  const stop = refund.error instanceof SimilarPaymentError ? refund.error : undefined;
  return (
    <ConfirmSheet
      title={t.refundTitle}
      facts={[
        [t.customer, <Party key="payer" account={payment.counterparty ?? ''} />],
        [t.payment, `${money(payment.amount, payment.unit)} · ${dateTime(payment.time)}`],
        counted.length > 0 && [t.earlier, money(BigInt(payment.amount) - left, payment.unit)],
        !!sale && [t.sale, <Text key="sale">{sale}</Text>],
      ]}
      confirm={shop.isOwner ? t.confirm : staffText.propose}
      busy={refund.busy}
      error={stop ? undefined : refund.error}
      onConfirm={() => refund.run()}
      onClose={onClose}
    >
      <ReturnedCards cover={cover.data} unit={unit} returned={returned} onReturned={setReturned} onAmount={setText} />
      <Field
        label={t.refundAmount}
        inputMode="decimal"
        suffix={payment.asset}
        readOnly={refund.busy}
        error={errors.of.amount ?? cards?.obstacle}
        value={text}
        onValue={setText}
      />
      <Findings review={review} />
      {cards?.notice && <Notice tone="warning">{cards.notice}</Notice>}
      {amount !== undefined && !cards?.obstacle && <p>{(shop.isOwner ? t.now : t.later)(money(amount, unit))}</p>}
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}
