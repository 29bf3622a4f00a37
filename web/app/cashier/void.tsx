// Voids a sale, open or finished: shows what goes back to whom, does exactly that, and says what to hand back.
import { useState } from 'preact/hooks';
import { money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { proxiesAmong } from '../shared/other-banks.ts';
import { SimilarPaymentError } from '../shared/similar.ts';
import { Button, ErrorNotice, Facts, Loaded, Notice, ResultScreen, Sheet, Text } from '../shared/ui/index.ts';
import { SimilarQuestion } from '../shared/ui/similar-question.tsx';
import { useAwardNote } from './earning.tsx';
import { useAmendment } from './interrupted.tsx';
import { loadRecord, newRecord } from './journal.ts';
import { newNonce, type Sale, saveSale } from './sale.ts';
import type { Till } from './session.ts';
import { planVoid, type VoidPlan, voidSale } from './undo.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Void this sale?',
    confirm: 'Void the sale',
    done: 'Sale voided',
    voucher: 'Back to the customer',
    card: 'Cancelled gift card',
    refund: (account: string) => `Refund to ${account}`,
    cash: 'Hand back in cash',
    terminal: 'Refund on the card terminal',
    now: 'The refund leaves the shop’s account at once.',
    nothing: 'No money moves.',
    returnable: (names: string) =>
      `This stays redeemed: ${names}. A till with returns can give it back under this sale number.`,
    final: (names: string) => `This stays redeemed, because its time for returns has ended: ${names}.`,
    voided: 'This sale is already voided. Hand nothing back again.',
    'no-returns': 'This till may not void a finished sale. It needs the role “Till with returns”.',
    'no-refunds':
      'This till may not refund this sale’s wallet payment or points. Refund that in the desk, then void the sale.',
    'no-cards': 'This till may not cancel this sale’s gift card. Refund the card in the merchant desk.',
    'too-late': 'A gift card paid for this sale, and its time for returns has ended, so the sale cannot be voided.',
    'card-ended': 'A gift card that paid for this sale was cancelled. Refund each part under “Returns” instead.',
    'card-used': 'A gift card of this sale was used, moved to a wallet or paid out, so the sale cannot be voided.',
  },
  {
    title: '作废这笔订单？',
    confirm: '确认作废',
    done: '订单已作废',
    voucher: '退回顾客',
    card: '作废礼品卡',
    refund: (account) => `退款至 ${account}`,
    cash: '应退现金',
    terminal: '请在刷卡机上退款',
    now: '退款将立即从本店账户转出。',
    nothing: '不涉及退款。',
    returnable: (names) => `${names} 不会退回。退货期内，可凭本单单号在有退货权限的收银台退券。`,
    final: (names) => `${names} 已过退货期，不会退回。`,
    voided: '该订单已作废，请勿重复退款。',
    'no-returns': '本收银台没有退货权限，不能作废已完成的订单。',
    'no-refunds': '本收银台无权退还本单的款项或积分。请先在商家后台退款，再作废订单。',
    'no-cards': '本收银台无权作废本单的礼品卡，请在商家后台办理退卡。',
    'too-late': '本单使用了礼品卡支付，且已过退货期，订单无法作废。',
    'card-ended': '支付本单的礼品卡已作废，订单无法作废。请在“退货”中逐项退款。',
    'card-used': '本单的礼品卡已使用、已存入卡包或已退款，订单无法作废。',
  },
);

function Effects({ plan }: { plan: VoidPlan }) {
  const { number, unit } = plan.record.sale;
  const items = [
    [words.sale, <Text key="sale">{number}</Text>],
    ...plan.vouchers.map(({ code, name }) => [t.voucher, <Text key={code}>{name}</Text>]),
    ...plan.cards.map(({ gift, amount }) => [t.card, <Text key={gift}>{money(amount, unit)}</Text>]),
    ...plan.refunds.map(({ payment: { payment, counterparty = '', unit: own }, amount }) => [
      own.kind === 'points' ? t.voucher : t.refund(counterparty),
      <Text key={payment}>{money(amount, own)}</Text>,
    ]),
    ...plan.counter.map(({ tender, amount }) => [t[tender], <strong key={tender}>{money(amount, unit)}</strong>]),
  ];
  return (
    <>
      <Facts items={items} />
      {plan.refunds.length + plan.counter.length === 0 && <p>{t.nothing}</p>}
      {(['returnable', 'final'] as const).map((status) => {
        const names = plan.keptVouchers.filter((each) => each.status === status).map(({ name }) => name);
        return (
          names.length > 0 && (
            <Notice key={status} tone="warning">
              <Text>{t[status](names.join(', '))}</Text>
            </Notice>
          )
        );
      })}
    </>
  );
}

async function loadPlan(till: Till, sale: Sale): Promise<VoidPlan & { isOutbound: boolean }> {
  // An open sale goes on if the page closes before it is cleared, so its void must not take the place of its record.
  const own = sale.step.name === 'paid' ? sale : { ...sale, id: `${sale.id}:void:${newNonce()}` };
  const plan = await planVoid(till, (await loadRecord(till.account, own)) ?? newRecord(own));
  const payers = plan.refunds.map(({ payment }) => payment.counterparty ?? till.account);
  return { ...plan, isOutbound: (await proxiesAmong(till.client, payers)).size > 0 };
}

interface VoidProps {
  till: Till;
  sale: Sale;
  onClose: () => void;
  /** Called when the cashier has seen that the sale is voided. */
  onVoided: () => void;
}

export function VoidSale({ till, sale, onClose, onVoided }: VoidProps) {
  const planned = useLoad(() => loadPlan(till, sale), []);
  const award = useAwardNote(till, sale);
  const { nonce, finish } = useAmendment(till, onVoided);
  const [isDone, setDone] = useState(false);
  const [accepted, setAccepted] = useState<string>();
  const confirm = useAction(async (plan: VoidPlan) => {
    await voidSale(till, plan, nonce, accepted);
    if (sale.step.name !== 'paid') {
      // After a reload, what was handed back must be due again.
      const payments = sale.payments.filter(({ tender }) => tender === 'wallet');
      await saveSale(till.account, sale.revision, { ...sale, payments });
    }
    setDone(true);
  });
  const stop = confirm.error instanceof SimilarPaymentError ? confirm.error : undefined;
  if (isDone && planned.data) {
    return (
      <ResultScreen tone="success" title={t.done} onDone={finish}>
        <Effects plan={planned.data} />
        {award && <p>{award}</p>}
        {planned.data.isOutbound && <Notice>{words.otherBank}</Notice>}
      </ResultScreen>
    );
  }
  return (
    <Sheet title={t.title} onClose={confirm.busy ? undefined : onClose}>
      <Loaded of={planned}>
        {(plan) =>
          plan.obstacle ? (
            <Notice tone="warning">{t[plan.obstacle]}</Notice>
          ) : (
            <>
              <Effects plan={plan} />
              {award && <Notice>{award}</Notice>}
              {plan.refunds.length > 0 && <p>{t.now}</p>}
              {stop && <SimilarQuestion stop={stop} accepted={accepted} onAccept={setAccepted} />}
              <ErrorNotice error={stop ? undefined : confirm.error} />
              <Button kind="danger" block busy={confirm.busy} onClick={() => confirm.run(plan)}>
                {t.confirm}
              </Button>
            </>
          )
        }
      </Loaded>
    </Sheet>
  );
}
