// Takes what is due with the customer's payment code. The ledger lets a code pay once, and only up to its limit.
import { errorCode, RefusalError } from '../shared/errors.ts';
import { dateTime, money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId } from '../shared/ledger.ts';
import { acknowledge, type Outcome, submitOnce } from '../shared/once.ts';
import { type PaymentCode, payWithCode, readPaymentCode } from '../shared/payment-code.ts';
import { signerOf } from '../shared/secrets.ts';
import { Button, ErrorNotice, Facts, ResultScreen, Text } from '../shared/ui/index.ts';
import { Lines } from './lines.tsx';
import { atBill, atStep, chargeOf, type CollectingStep, type Decline, loadSale, type Sale } from './sale.ts';
import type { Till } from './session.ts';
import { withWalletPayment } from './standing.ts';
import { isReceived, loadBookings, saleNumberOf } from './takings.ts';
import type { SaleProps } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    collecting: 'Taking the payment…',
    wait: 'Do not take another payment. The till continues by itself after a reload or a lost connection.',
    declined: 'Not paid',
    used: 'This payment code was already used. Ask the customer for a new one.',
    expired: 'This payment code has expired or was cancelled. Ask the customer for a new one.',
    short: 'The customer’s balance is too low. Ask for another way to pay.',
    limit: 'The amount is above the limit of the payment code, and this till may not ask the customer to confirm.',
    'not-sent': 'The payment did not reach the ledger. Scan the code again.',
    'no-answer': 'The customer’s bank did not answer. Ask for another way to pay.',
    ledger: 'The payment was refused. Ask for another way to pay.',
    earlier: 'It paid this shop',
    when: 'When',
  },
  {
    collecting: '正在收款…',
    wait: '请勿重复收款。即使刷新页面或网络中断，收银台也会自动继续。',
    declined: '收款失败',
    used: '该付款码已使用，请顾客刷新后重新出示。',
    expired: '付款码已失效，请顾客刷新后重新出示。',
    short: '顾客余额不足，请改用其他支付方式。',
    limit: '金额超过付款码的免确认限额，而本收银台无权发起收款确认。',
    'not-sent': '请求未能送达，没有扣款，请重新扫码。',
    'no-answer': '顾客的银行没有响应，请改用其他支付方式。',
    ledger: '付款被拒绝，请改用其他支付方式。',
    earlier: '已向本店支付',
    when: '付款时间',
  },
);

async function findPayment(till: Till, { account, reference }: PaymentCode) {
  return (await loadBookings(till, { counterparty: account, end_to_end_id: reference })).find(isReceived);
}

async function declineOf(till: Till, code: PaymentCode, error: unknown): Promise<Decline> {
  if (!(error instanceof RefusalError)) return { reason: 'not-sent' };
  switch (error.refusal.code) {
    case 'payment_code_limit':
      return { reason: 'limit' };
    case 'short':
      return { reason: 'short' };
    // A code that has paid is eventually deleted, and a confirmation above the limit cancels it.
    case 'payment_code_used':
    case 'key_expired':
    case 'unauthorised':
    case 'no_account': {
      const paid = await findPayment(till, code);
      if (!paid) return { reason: error.refusal.code === 'payment_code_used' ? 'used' : 'expired' };
      const earlier = { amount: paid.amount, unit: paid.unit, at: paid.time, sale: saleNumberOf(paid) };
      return { reason: 'used', earlier };
    }
    default:
      // The ledger's message could describe the customer's account.
      return { reason: 'ledger', code: error.refusal.code };
  }
}

async function afterOutcome(till: Till, sale: Sale, code: PaymentCode, outcome: Outcome): Promise<Sale> {
  const { account, reference } = code;
  const amount = String(chargeOf(sale));
  const paidAt = (at: string | undefined) =>
    withWalletPayment(till, sale, { amount, at: Number(at), payer: account, reference });
  if (outcome.state === 'applied') return paidAt(outcome.status?.time);
  if (outcome.state === 'unknown') {
    const paid = await findPayment(till, code);
    if (paid?.amount === amount && saleNumberOf(paid) === sale.number) return paidAt(paid.time);
  }
  if (errorCode(outcome.error) === 'payment_code_limit' && till.canCharge) {
    return atStep(sale, { name: 'requesting', attempt: Date.now(), holder: { account, reference } });
  }
  return atStep(sale, { name: 'declined', decline: await declineOf(till, code, outcome.error) });
}

export function Collecting({ till, sale, advance, step }: SaleProps & { step: CollectingStep }) {
  const work = useLoad(async () => {
    // Another tab may have seen this code declined, and the customer may since have paid in another way.
    if ((await loadSale(till.account))?.revision !== sale.revision) return advance(sale);
    const code = readPaymentCode(step.code, await chainId());
    const id = `charge:${code.reference}:${step.attempt}`;
    const payment = { to: till.account, asset: sale.unit.asset, amount: chargeOf(sale), remittance: sale.number };
    const build = async () => ({ instructions: [payWithCode(code, payment)], signers: [await signerOf(code.seed)] });
    const outcome = await submitOnce({ scope: 'cashier', id, since: step.attempt, build });
    await advance(await afterOutcome(till, sale, code, outcome));
    await acknowledge('cashier', id);
  }, [step.attempt]);
  return (
    <ResultScreen tone="pending" title={t.collecting} amount={money(chargeOf(sale), sale.unit)}>
      <p>{t.wait}</p>
      <ErrorNotice error={work.error} onRetry={work.reload} />
    </ResultScreen>
  );
}

export function Declined({ sale, advance, decline }: SaleProps & { decline: Decline }) {
  const earlier = decline.reason === 'used' ? decline.earlier : undefined;
  return (
    <ResultScreen tone="danger" solid title={t.declined}>
      <p class="verdict-reason">{t[decline.reason]}</p>
      {earlier && (
        <Facts
          items={[
            [t.earlier, money(earlier.amount, earlier.unit)],
            [t.when, dateTime(earlier.at)],
            earlier.sale && [words.sale, <Text key="sale">{earlier.sale}</Text>],
          ]}
        />
      )}
      <Lines sale={sale} />
      <Button kind="danger" block onClick={() => void advance(atBill(sale))}>
        {words.backToSale}
      </Button>
    </ResultScreen>
  );
}
