// Payment at the counter: a payment request, shown as an EMVCo merchant-presented QR code until it is paid.
import { type Api, paymentId } from '@syndic/sdk';
import { writePaymentCode } from '../shared/emv.ts';
import { isOffline } from '../shared/errors.ts';
import { dateTime, decimalText, money, time } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, ledgerNow } from '../shared/ledger.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { Button, ErrorNotice, Facts, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { QrCode } from '../shared/ui/qr.tsx';
import { requestingStep, type SaleProps } from './bill.tsx';
import { atBill, discountOf, dueOf, newSale, type Sale } from './sale.ts';

const t = defineMessages(
  {
    preparing: 'Preparing the payment code…',
    code: 'Payment QR code',
    scan: 'Scan with your wallet to pay',
    waiting: (until: string) => `Waiting for the payment. The code is valid until ${until}.`,
    cancel: 'Cancel the payment code',
    expired: 'This payment code has expired, and nothing was paid.',
    again: 'Show a new code',
    back: 'Back to the sale',
    paid: 'Paid',
    discount: 'Vouchers',
    payer: 'Paid by',
    when: 'When',
    sale: 'Sale',
    next: 'Next sale',
  },
  {
    preparing: '正在生成收款码…',
    code: '收款码',
    scan: '请用卡包扫一扫付款',
    waiting: (until) => `等待顾客付款，收款码 ${until} 前有效。`,
    cancel: '取消收款',
    expired: '收款码已过期，顾客未付款。',
    again: '重新生成收款码',
    back: '返回本单',
    paid: '收款成功',
    discount: '卡券优惠',
    payer: '付款账户',
    when: '付款时间',
    sale: '单号',
    next: '下一单',
  },
);

const VALID_FOR = 10 * 60 * 1000;
const loadRequest = (request: string) => ledger.get('/v1/requests/{request}', { path: { request } });

function paidStep(sale: Sale, request: Api['PaymentRequest']): Sale {
  return { ...sale, step: { name: 'paid', payer: request.paid_by ?? '', at: request.paid_at ?? '' } };
}

export function Requesting({ till, sale, advance, attempt }: SaleProps & { attempt: number }) {
  const work = useLoad(async () => {
    const id = `charge:${sale.number}:${attempt}`;
    const terms = { to: till.account, asset: sale.unit.asset, amount: dueOf(sale), reference: sale.number };
    const outcome = await submitOnce({
      scope: 'cashier',
      id,
      build: () => ({
        instructions: [{ type: 'RequestCreate', ...terms, times: 1, until: BigInt(ledgerNow() + VALID_FOR), note: '' }],
        signers: [till.signer],
      }),
    });
    if (outcome.state === 'applied') {
      await advance({ ...sale, step: { name: 'waiting', request: paymentId(outcome.transaction, 0) } });
    }
    await acknowledge('cashier', id);
    if (outcome.state !== 'applied') throw outcome.error;
  }, [attempt]);
  return (
    <ResultScreen tone="pending" title={t.preparing}>
      <ErrorNotice error={work.error} onRetry={work.reload} />
      {work.error !== undefined && !isOffline(work.error) && (
        <Button block onClick={() => void advance(atBill(sale))}>
          {t.back}
        </Button>
      )}
    </ResultScreen>
  );
}

export function Waiting({ till, sale, advance, request }: SaleProps & { request: string }) {
  const watched = useLoad(
    async () => {
      const state = await loadRequest(request);
      if (state.status === 'paid') await advance(paidStep(sale, state));
      return state;
    },
    [request],
    { every: 1000 },
  );
  const cancel = useAction(async () => {
    const id = `cancel:${request}`;
    const { error } = await submitOnce({
      scope: 'cashier',
      id,
      build: () => ({ instructions: [{ type: 'RequestCancel', request }], signers: [till.signer] }),
    });
    await acknowledge('cashier', id);
    // The customer may have paid just before the cancellation.
    const state = await loadRequest(request);
    if (state.status === 'open') throw error;
    await advance(state.status === 'paid' ? paidStep(sale, state) : atBill(sale));
  });

  if (watched.data?.status === 'over' && !cancel.busy) {
    return (
      <section class="card stack till-narrow">
        <Notice tone="warning">{t.expired}</Notice>
        <Button kind="primary" block onClick={() => void advance(requestingStep(sale))}>
          {t.again}
        </Button>
        <Button kind="secondary" block onClick={() => void advance(atBill(sale))}>
          {t.back}
        </Button>
      </section>
    );
  }
  const code = writePaymentCode({
    account: till.account,
    asset: sale.unit.asset,
    request,
    amount: decimalText(dueOf(sale), sale.unit.decimals),
    name: till.shop,
    reference: sale.number,
  });
  const error = cancel.error ?? watched.error;
  return (
    <section class="card stack center till-narrow">
      <h2>{t.scan}</h2>
      <p class="amount">{money(dueOf(sale), sale.unit)}</p>
      <QrCode text={code} label={t.code} />
      <p class="muted" role="status">
        {watched.data && t.waiting(time(watched.data.until))}
      </p>
      <ErrorNotice error={error} />
      <Button kind="secondary" block busy={cancel.busy} onClick={() => cancel.run()}>
        {t.cancel}
      </Button>
    </section>
  );
}

export function Paid({ sale, advance, payer, at }: SaleProps & { payer: string; at: string }) {
  return (
    <ResultScreen tone="success" solid title={t.paid} amount={money(dueOf(sale), sale.unit)}>
      <Facts
        items={[
          sale.vouchers.length > 0 && [t.discount, `−${money(discountOf(sale), sale.unit)}`],
          [t.payer, payer],
          [t.when, dateTime(at)],
          [t.sale, <Text key="sale">{sale.number}</Text>],
        ]}
      />
      <Button kind="primary" block onClick={() => void advance(newSale(sale.currency))}>
        {t.next}
      </Button>
    </ResultScreen>
  );
}
