// Refunds all or part of one payment, always with the tender and to the payer that made it.
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { assetText, decimalText, money, parseAmount, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isProxyAccount } from '../shared/other-banks.ts';
import { SimilarPaymentError } from '../shared/similar.ts';
import { ConfirmSheet, type Fact, Field, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { amend } from './bank-copy.ts';
import { canCancel, type CardStanding } from './card-standing.ts';
import { useAmendment } from './interrupted.tsx';
import { counterRest, type CounterTender, type SaleRecord } from './journal.ts';
import { ReturnedCards } from './returned-cards.tsx';
import type { Till } from './session.ts';
import { type CardCover, checkCover, coverOf, loadCardCover, NO_CARDS, planCards, refundKeys } from './sold-cards.ts';
import { loadStanding, type Refundable } from './standing.ts';
import { type Redemption, saleNumberOf } from './takings.ts';
import { refundToCard, undo } from './undo.ts';
import { tenderNames, words } from './words.ts';

const t = defineMessages(
  {
    title: 'Refund this payment?',
    amount: 'Amount to refund',
    range: (most: string) => `Enter an amount of at most ${most}.`,
    to: 'To',
    tender: 'Paid with',
    confirm: 'Confirm the refund',
    wallet: 'The money leaves the shop’s account at once. Hand out no cash.',
    cash: 'Hand this amount back in cash.',
    terminal: 'Make this refund on the card terminal. The till only records it.',
    card: 'The amount goes back to the customer’s gift card. Hand out no cash.',
    noCards: 'This refund must cancel a gift card, which this till may not do. Use its own till, or the desk.',
    noClaim: 'This sale paid for a gift card. To refund it here, let this till refund or sell gift cards in the desk.',
    refunded: 'Refunded',
    sent: 'Refund sent',
    recorded: 'Refund recorded',
  },
  {
    title: '退还这笔款项？',
    amount: '退款金额',
    range: (most) => `请输入退款金额，最多 ${most}。`,
    to: '退至',
    tender: '支付方式',
    confirm: '确认退款',
    wallet: '款项立即从本店账户原路退回，无需退还现金。',
    cash: '请以现金退还这笔款项。',
    terminal: '请在刷卡机上完成退款，收银台仅作记录。',
    card: '款项退回顾客的礼品卡，无需退还现金。',
    noCards: '本次退款需同时作废礼品卡，而本收银台无权作废。请在售卡的收银台或商家后台办理。',
    noClaim: '本单含礼品卡。如需在本台退款，请先在商家后台为本收银台开通退款或售卡权限。',
    refunded: '退款成功',
    sent: '退款已发出',
    recorded: '退款已登记',
  },
);

export { t as refundText };

export type RefundTarget =
  | ({ tender: 'wallet' } & Refundable)
  | { tender: 'card'; redemption: Redemption }
  | { tender: CounterTender; record: SaleRecord };

function describe(target: RefundTarget): { left: bigint; unit: Unit; number?: string; payer?: string } {
  if (target.tender === 'card') {
    const { paid, unit, sale } = target.redemption;
    return { left: BigInt(paid), unit, number: sale };
  }
  if (target.tender !== 'wallet') {
    const { unit, number } = target.record.sale;
    return { left: counterRest(target.record, target.tender), unit, number };
  }
  const { left, payment } = target;
  return { left, unit: payment.unit, number: saleNumberOf(payment), payer: payment.counterparty };
}

async function loadCover(till: Till, target: RefundTarget): Promise<CardCover> {
  if (target.tender === 'wallet') return loadCardCover(till, target.payment);
  // A gift card never pays for another one.
  if (target.tender === 'card' || target.record.sale.cards.length === 0) return NO_CARDS;
  return coverOf(target.record, await loadStanding(till, target.record.sale));
}

type Outcome = 'recorded' | 'sent' | 'refunded';

async function refund(
  till: Till,
  target: RefundTarget,
  amount: bigint,
  cards: CardStanding[],
  { nonce, keys, accepted }: { nonce: string; keys: string[]; accepted?: string },
): Promise<Outcome> {
  if (target.tender === 'card') {
    await refundToCard(till, target.redemption, amount);
    return 'refunded';
  }
  if (target.tender !== 'wallet') {
    if (keys.length > 0 && !till.cardSigner && till.refundAssets.length === 0) throw new UserError(t.noClaim);
    const refunds = [{ tender: target.tender, amount: String(amount) }];
    const amendment = { nonce, seen: target.record, refunds, isVoid: false };
    await amend(till, amendment, () => undo(till, { vouchers: [], cards, refunds: [], keys, amendment }));
    return 'recorded';
  }
  const payer = target.payment.counterparty ?? till.account;
  const isOutbound = await isProxyAccount(till.client, payer);
  await undo(till, { vouchers: [], cards, refunds: [{ ...target, amount }], keys }, accepted);
  return isOutbound ? 'sent' : 'refunded';
}

export function RefundSheet({ till, target, onClose }: { till: Till; target: RefundTarget; onClose: () => void }) {
  const { left, unit, number, payer } = describe(target);
  const { nonce, finish } = useAmendment(till, onClose);
  const [text, setText] = useState(decimalText(left, unit.decimals));
  const [returned, setReturned] = useState<CardStanding[]>([]);
  const [accepted, setAccepted] = useState<string>();
  const [result, setResult] = useState<{ outcome: Outcome; amount: bigint }>();
  const amount = parseAmount(text, unit.decimals) ?? 0n;
  const isValid = amount > 0n && amount <= left;
  const cover = useLoad(() => loadCover(till, target), []);
  const cards = cover.data && isValid ? planCards(cover.data, amount, unit, left, returned) : undefined;
  const obstacle = cards?.cancel.some((card) => !canCancel(till, card)) ? t.noCards : cards?.obstacle;
  const confirm = useAction(async () => {
    if (!isValid || obstacle) return;
    const seen = cover.data ?? (await loadCover(till, target));
    const plan = planCards(seen, amount, unit, left, returned);
    // Nothing happens to a card before the sheet has said so.
    if (!cards && (plan.obstacle || plan.notice)) return cover.reload();
    await checkCover(cover.data, () => loadCover(till, target));
    const keys = refundKeys(seen, plan.cancel, target.tender);
    setResult({ outcome: await refund(till, target, amount, plan.cancel, { nonce, keys, accepted }), amount });
  });
  const stop = confirm.error instanceof SimilarPaymentError ? confirm.error : undefined;
  const facts: Fact[] = [
    [t.tender, tenderNames[target.tender]],
    payer && [t.to, payer],
    number && [words.sale, <Text key="sale">{number}</Text>],
  ];
  if (result) {
    const title = t[result.outcome];
    return (
      <ResultScreen tone="success" title={title} amount={money(result.amount, unit)} facts={facts} onDone={finish}>
        {target.tender !== 'wallet' && <p>{t[target.tender]}</p>}
        {result.outcome === 'sent' && <Notice>{words.otherBank}</Notice>}
      </ResultScreen>
    );
  }
  return (
    <ConfirmSheet
      title={t.title}
      amount={isValid ? money(amount, unit) : undefined}
      facts={facts}
      confirm={t.confirm}
      busy={confirm.busy}
      error={stop ? undefined : confirm.error}
      onConfirm={() => confirm.run()}
      onClose={onClose}
    >
      <ReturnedCards cover={cover.data} unit={unit} returned={returned} onReturned={setReturned} onAmount={setText} />
      <Field
        label={t.amount}
        inputMode="decimal"
        suffix={assetText(unit)}
        readOnly={confirm.busy}
        error={isValid ? obstacle : t.range(money(left, unit))}
        value={text}
        onValue={setText}
      />
      {!obstacle && cards?.notice && <Notice tone="warning">{cards.notice}</Notice>}
      {!obstacle && <p>{t[target.tender]}</p>}
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}
