// Refunds all or part of a payment with points, and shows what goes back with each tender.
import { useState } from 'preact/hooks';
import { assetText, decimalText, money, parseAmount, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { SimilarPaymentError } from '../shared/similar.ts';
import { ConfirmSheet, ErrorNotice, Facts, Field, ResultScreen } from '../shared/ui/index.ts';
import { partFacts } from '../shared/ui/payment-parts.tsx';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { type PointsPurchase, returnedCodes, sharesOf } from './points-purchases.ts';
import { loadRefundPlan, type RefundPlan } from './refund-plan.ts';
import { refundText } from './refund.tsx';
import type { Till } from './session.ts';
import { undo } from './undo.ts';
import { tenderNames } from './words.ts';

const t = defineMessages(
  {
    order: 'Gift cards go back first, then points, then money, and vouchers last. Hand out no cash.',
    whole: 'Points go back in whole steps, and a voucher only whole. Enter another amount.',
    changed: 'This payment was just refunded elsewhere. Close this and open the sale again.',
    notAllowed: 'This till may not give back every part of this amount. Refund it in the merchant desk.',
  },
  {
    order: '依次退回礼品卡、积分、余额和优惠券，无需退还现金。',
    whole: '积分须按整份退回，优惠券只能整张退回。请修改金额。',
    changed: '这笔款项刚刚已在别处退款，请关闭后重新打开订单。',
    notAllowed: '本收银台无权退回其中的部分款项，请在商家后台退款。',
  },
);

const unitOfPlan = ({ asset, decimals }: RefundPlan): Unit => ({ asset, decimals });

function sharesIn(plan: RefundPlan) {
  const parts = plan.parts
    .filter(({ amount }) => amount !== '0')
    .map(({ name, amount, points }) => ({ name, amount, points, tender: tenderNames.wallet }));
  return partFacts(parts, unitOfPlan(plan));
}

function obstacleOf(till: Till, seen: RefundPlan, purchase: PointsPurchase): string | undefined {
  const { status, refundable } = purchase.plan;
  if (refundable !== seen.refundable) return t.changed;
  if (status !== 'ready') return status === 'splits-voucher' ? t.whole : t.changed;
  const isAllowed =
    sharesOf(purchase).every(({ payment }) => till.refundAssets.includes(payment.asset)) &&
    (till.canReverse || returnedCodes(purchase).length === 0);
  return isAllowed ? undefined : t.notAllowed;
}

interface PointsRefundProps {
  till: Till;
  purchase: PointsPurchase;
  onClose: () => void;
}

export function PointsRefundSheet({ till, purchase, onClose }: PointsRefundProps) {
  const [unit, left] = [unitOfPlan(purchase.plan), BigInt(purchase.plan.refundable)];
  const [text, setText] = useState(decimalText(left, unit.decimals));
  const [accepted, setAccepted] = useState<string>();
  const [done, setDone] = useState<RefundPlan>();
  const amount = parseAmount(text, unit.decimals) ?? 0n;
  const isValid = amount > 0n && amount <= left;
  const loaded = useLoad(async () => (isValid ? loadRefundPlan(till, purchase.payment, amount) : undefined), [amount]);
  const obstacle = loaded.data && obstacleOf(till, purchase.plan, { ...purchase, plan: loaded.data });
  const plan = obstacle ? undefined : loaded.data;
  const confirm = useAction(async () => {
    if (!plan) return;
    await undo(till, { vouchers: [], cards: [], refunds: [], planned: [{ ...purchase, plan }] }, accepted);
    setDone(plan);
  });
  const stop = confirm.error instanceof SimilarPaymentError ? confirm.error : undefined;
  if (done) {
    const title = refundText.refunded;
    return (
      <ResultScreen tone="success" title={title} amount={money(amount, unit)} facts={sharesIn(done)} onDone={onClose} />
    );
  }
  return (
    <ConfirmSheet
      title={refundText.title}
      amount={isValid ? money(amount, unit) : undefined}
      facts={[[refundText.to, purchase.transfers[0]?.payment.counterparty]]}
      confirm={refundText.confirm}
      busy={confirm.busy || loaded.loading}
      error={stop ? undefined : confirm.error}
      onConfirm={() => confirm.run()}
      onClose={onClose}
    >
      <Field
        label={refundText.amount}
        inputMode="decimal"
        suffix={assetText(unit)}
        readOnly={confirm.busy}
        error={isValid ? obstacle : refundText.range(money(left, unit))}
        value={text}
        onValue={setText}
      />
      {plan && <Facts items={sharesIn(plan)} />}
      <p class="muted small">{t.order}</p>
      <ErrorNotice error={loaded.error} onRetry={loaded.reload} />
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}
