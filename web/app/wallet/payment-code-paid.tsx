// The receipt of a purchase that a payment code has paid, with its vouchers and points.
import type { JSX } from 'preact';
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { nameInNote } from '../shared/payment-details.ts';
import type { Part } from '../shared/payment-parts.ts';
import { Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { type Bill, PaymentReceipt } from '../shared/ui/payment-parts.tsx';
import { sumText } from './assets.ts';
import { billOf, pointsPart, sumOfParts, totalNamedBy } from './bill.ts';
import { Earned } from './earned.tsx';
import { payeeFacts } from './flow.tsx';
import { OutboundResult } from './other-bank.tsx';
import { type CodeState, paymentsOf, withStatus } from './payment-code-state.ts';
import { results } from './results.ts';
import { hrefOf } from './screen.tsx';

const t = defineMessages(
  {
    activity: 'See the payee in your activity',
    earlier: (amount: string) => `Your last code paid ${amount}. Nothing new has been paid.`,
  },
  { activity: '在账单中查看收款方', earlier: (amount) => `上一个付款码已支付 ${amount}，本次尚未付款。` },
);

export const redeemedParts = (state: CodeState): Part[] =>
  withStatus(state, 'redeemed').map(({ shown, sum }) => ({ name: sum.of.name, amount: shown.paid ?? '0' }));

/** A single transfer has no parts, and may have paid only the rest of a bill. */
function summaryOf(state: CodeState): { amount: string; bill?: Bill } {
  const [redeemed, payments] = [withStatus(state, 'redeemed'), paymentsOf(state)];
  const unit = redeemed[0]?.sum.of.voucher?.currency ?? state.points.find(({ payment }) => payment)?.payment?.worth?.of;
  const isUnvalued = payments.some(({ sum, worth }) => sum.of.asset !== unit?.asset && !worth);
  if (!unit || isUnvalued) return { amount: [...redeemed, ...payments].map(({ sum }) => sumText(sum)).join(' + ') };
  const parts = [
    ...redeemedParts(state),
    ...payments.map(({ sum, worth }) => (worth ? pointsPart(sum, worth) : { amount: String(sum.amount) })),
  ];
  const totals = redeemed.flatMap(({ shown, sum }) => totalNamedBy(sum.of.voucher, shown.spend));
  return { amount: money(sumOfParts(parts), unit), bill: billOf(parts, unit, totals) };
}

function Receipt({ state, bill }: { state: CodeState; bill: Bill | undefined }): JSX.Element {
  const { booking, shop = state.covered?.shop, isOutbound } = paymentsOf(state).pop() ?? {};
  const payee = booking?.counterparty ?? state.covered?.to;
  const name = booking && isOutbound ? nameInNote(booking) : undefined;
  return (
    <>
      <PaymentReceipt
        bill={bill}
        facts={payee === undefined ? [] : payeeFacts(payee, name, shop)}
        time={booking?.time ?? state.covered?.time}
        sale={(isOutbound ? undefined : booking?.remittance) ?? withStatus(state, 'redeemed')[0]?.shown.sale}
        transaction={booking?.payment.split(':')[0] ?? state.covered?.transaction}
      />
      {payee === undefined && <a href={hrefOf('activity')}>{t.activity}</a>}
    </>
  );
}

export function PaidByCode({ state, onDone }: { state: CodeState; onDone: () => void }): JSX.Element {
  const { amount, bill } = summaryOf(state);
  const { booking, isOutbound, shop } = state.payment ?? {};
  const payee = booking?.counterparty;
  const receipt = <Receipt state={state} bill={bill} />;
  if (isOutbound && booking && payee) {
    return (
      <OutboundResult payment={booking.payment} payee={payee} amount={amount} onDone={onDone}>
        {receipt}
      </OutboundResult>
    );
  }
  return (
    <ResultScreen tone="success" title={results.paid} amount={<Text>{amount}</Text>} onDone={onDone}>
      {booking && payee && shop && <Earned shop={payee} transaction={booking.payment.split(':')[0] ?? ''} />}
      {receipt}
    </ResultScreen>
  );
}

/** It has no tick and no headline amount, so that nobody takes it for the payment of the next purchase. */
export function PaidEarlier({ state }: { state: CodeState }): JSX.Element {
  const { amount, bill } = summaryOf(state);
  return (
    <section class="card stack">
      <Notice tone="warning">
        <Text>{t.earlier(amount)}</Text>
      </Notice>
      <Receipt state={state} bill={bill} />
    </section>
  );
}
