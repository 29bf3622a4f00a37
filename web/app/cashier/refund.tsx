// Refunds all or part of one payment, always with the tender and to the payer that made it.
import { useState } from 'preact/hooks';
import { decimalText, money, parseAmount, type Unit } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isAt, otherBanks } from '../shared/other-banks.ts';
import { SimilarPaymentError } from '../shared/similar.ts';
import { ConfirmSheet, type Fact, Field, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { amend, counterRest, type CounterTender, type SaleRecord } from './journal.ts';
import type { Till } from './session.ts';
import type { Refundable } from './standing.ts';
import { saleNumberOf } from './takings.ts';
import { undo } from './undo.ts';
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
    refunded: '退款成功',
    sent: '退款已发出',
    recorded: '退款已登记',
  },
);

export type RefundTarget = ({ tender: 'wallet' } & Refundable) | { tender: CounterTender; record: SaleRecord };

function describe(target: RefundTarget): { left: bigint; unit: Unit; number?: string; payer?: string } {
  if (target.tender !== 'wallet') {
    const { unit, number } = target.record.sale;
    return { left: counterRest(target.record, target.tender), unit, number };
  }
  const { left, payment } = target;
  return { left, unit: payment.unit, number: saleNumberOf(payment), payer: payment.counterparty };
}

type Outcome = 'recorded' | 'sent' | 'refunded';

async function refund(till: Till, target: RefundTarget, amount: bigint, accepted?: string): Promise<Outcome> {
  if (target.tender !== 'wallet') {
    await amend(till.account, target.record, [{ tender: target.tender, amount }]);
    return 'recorded';
  }
  const payer = target.payment.counterparty ?? till.account;
  const isOutbound = isAt(await otherBanks(till.client, till.account, [payer]), payer);
  await undo(till, { vouchers: [], cards: [], refunds: [{ ...target, amount }] }, accepted);
  return isOutbound ? 'sent' : 'refunded';
}

export function RefundSheet({ till, target, onClose }: { till: Till; target: RefundTarget; onClose: () => void }) {
  const { left, unit, number, payer } = describe(target);
  const [text, setText] = useState(decimalText(left, unit.decimals));
  const [accepted, setAccepted] = useState<string>();
  const [result, setResult] = useState<{ outcome: Outcome; amount: bigint }>();
  const amount = parseAmount(text, unit.decimals) ?? 0n;
  const isValid = amount > 0n && amount <= left;
  const confirm = useAction(async () => {
    if (isValid) setResult({ outcome: await refund(till, target, amount, accepted), amount });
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
      <ResultScreen tone="success" title={title} amount={money(result.amount, unit)} facts={facts} onDone={onClose}>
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
      <Field
        label={t.amount}
        inputMode="decimal"
        suffix={unit.asset}
        readOnly={confirm.busy}
        error={!isValid && t.range(money(left, unit))}
        value={text}
        onValue={setText}
      />
      <p>{t[target.tender]}</p>
      {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
    </ConfirmSheet>
  );
}
