// Payment at the counter: a payment request, shown as an EMVCo merchant-presented QR code until it is paid.
// Above the limit of a customer's payment code, the request goes to that customer's wallet instead.
// The code of a customer on another ledger pays the request through a pull.
import { type Api, type Instruction, paymentId } from '@syndic/sdk';
import { type CodeNetwork, writePaymentCode } from '../shared/emv.ts';
import { isOffline } from '../shared/errors.ts';
import { decimalText, money, time } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { acknowledge, submitOnce } from '../shared/once.ts';
import { Button, ErrorNotice, Icon, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { QrCode } from '../shared/ui/qr.tsx';
import { partsOf } from './code-vouchers.ts';
import { followPull } from './pull.ts';
import { atBill, atStep, chargeOf, type CodeHolder, type Sale } from './sale.ts';
import type { Till } from './session.ts';
import { ifUnchanged, withWalletPayment } from './standing.ts';
import { requestingStep, type SaleProps } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    preparing: 'Preparing the payment code…',
    code: 'Payment QR code',
    scan: 'Scan with your wallet to pay',
    waiting: (until: string) => `Waiting for the payment. The code is valid until ${until}.`,
    cancel: 'Cancel the payment code',
    expired: 'This payment code has expired, and nothing was paid.',
    again: 'Show a new code',
    confirm: 'Ask the customer to confirm on their phone',
    aboveLimit: (until: string) => `The amount is above the limit of the payment code. Waiting until ${until}.`,
    withVouchers: 'The customer’s vouchers and gift cards can pay a part of it.',
    unredeemed: (names: string) =>
      `Not redeemed, and not deducted from this amount: ${names}. ` +
      'To redeem, stop waiting and scan each by its own code.',
    noPoints: 'The customer’s points do not pay a part of it. To use them, ask for a code with a higher limit.',
    pulling: 'Waiting for the customer’s bank…',
    pullingHint: 'If you stop waiting, a payment that arrives later goes back to the customer.',
    scanInstead: 'The amount is above the limit of the payment code. Ask the customer to scan this code instead.',
    stop: 'Stop waiting',
    stopped: 'This payment was stopped in another tab or on another device, and nothing was paid.',
    unconfirmed: 'The customer did not confirm in time, and nothing was paid.',
  },
  {
    preparing: '正在生成收款码…',
    code: '收款码',
    scan: '请用卡包扫一扫付款',
    waiting: (until) => `等待顾客付款，收款码 ${until} 前有效。`,
    cancel: '取消收款',
    expired: '收款码已过期，顾客未付款。',
    again: '重新生成收款码',
    confirm: '请顾客在手机上确认付款',
    aboveLimit: (until) => `金额超过付款码的免确认限额，请顾客在 ${until} 前确认。`,
    withVouchers: '顾客可用卡券或礼品卡支付其中一部分。',
    unredeemed: (names) => `${names} 未核销，也未从该金额中扣除。如需使用，请取消收款后单独扫描券码。`,
    noPoints: '本次付款不使用顾客的积分。如需使用，请顾客调高限额后重新出示付款码。',
    pulling: '等待顾客的银行处理…',
    pullingHint: '取消收款后，迟到的款项将自动退还顾客。',
    scanInstead: '金额超过付款码的免确认限额，请顾客改扫此收款码。',
    stop: '取消收款',
    stopped: '本次收款已在其他标签页或设备上取消，没有付款。',
    unconfirmed: '顾客未及时确认，没有付款。',
  },
);

const VALID_FOR = 10 * 60 * 1000;
const CONFIRM_WITHIN = 3 * 60 * 1000;

/** The node tells only the shop who paid, so the read is signed. */
const loadOutcome = ({ client }: Till, request: string): Promise<Api['Checkout']> =>
  client.get('/v1/checkouts/{request}', { path: { request } });

function requestFor(till: Till, sale: Sale, holder: CodeHolder | undefined): Instruction[] {
  const { asset } = sale.unit;
  const terms = { type: 'RequestCreate', to: till.account, asset, amount: chargeOf(sale), times: 1 } as const;
  if (!holder) return [{ ...terms, reference: sale.number, note: '', until: BigInt(ledgerNow() + VALID_FOR) }];
  const until = BigInt(ledgerNow() + CONFIRM_WITHIN);
  const request = { ...terms, from: holder.account, reference: holder.reference, note: sale.number, until };
  const offer = { type: 'Offer', payee: till.account, kind: { type: 'WithVouchers' }, returnUrl: '' } as const;
  return holder.acceptsVouchers ? [request, { type: 'Checkout', value: offer }] : [request];
}

async function afterPayment(till: Till, sale: Sale, request: Api['Checkout']): Promise<Sale> {
  const { vouchers, money: amount } = await partsOf(till, request);
  const paid = { amount, at: Number(request.done_at), payer: request.payer, reference: request.reference };
  return withWalletPayment(till, sale, paid, vouchers);
}

type ChargeProps = SaleProps & { holder?: CodeHolder; pull?: string; isAboveLimit?: boolean };

export function Requesting({ till, sale, advance, attempt, holder, pull }: ChargeProps & { attempt: number }) {
  const work = useLoad(async () => {
    const id = `charge:${sale.number}:${attempt}`;
    const build = () => ({ instructions: requestFor(till, sale, holder), signers: [till.signer] });
    const outcome = await submitOnce({ scope: 'cashier', id, since: attempt, build });
    if (outcome.state === 'applied') {
      await advance({ ...sale, step: { name: 'waiting', request: paymentId(outcome.transaction, 0), holder, pull } });
    }
    await acknowledge('cashier', id);
    if (outcome.state !== 'applied') throw outcome.error;
  }, [attempt]);
  return (
    <ResultScreen tone="pending" title={pull ? t.pulling : t.preparing}>
      <ErrorNotice error={work.error} onRetry={work.reload} />
      {work.error !== undefined && !isOffline(work.error) && (
        <Button block onClick={() => void advance(atBill(sale))}>
          {words.backToSale}
        </Button>
      )}
    </ResultScreen>
  );
}

/** Continues with `unpaid` once the request can no longer be paid. */
async function cancelRequest({ till, sale, advance }: SaleProps, request: string, unpaid: Sale): Promise<void> {
  const id = `cancel:${request}`;
  const outcome = await submitOnce({
    scope: 'cashier',
    id,
    build: () => ({ instructions: [{ type: 'RequestCancel', request }], signers: [till.signer] }),
  });
  await acknowledge('cashier', id);
  if (outcome.state === 'applied') return advance(unpaid);
  // The customer may have paid just before the cancellation.
  const state = await loadOutcome(till, request);
  if (state.status === 'open') throw outcome.error;
  await advance(state.status === 'done' ? await afterPayment(till, sale, state) : unpaid);
}

export function Waiting(props: ChargeProps & { request: string }) {
  const { till, sale, advance, request, holder, pull, isAboveLimit } = props;
  const network = useLoad(ownNetwork, []);
  const watched = useLoad(
    async () => {
      const state = await loadOutcome(till, request);
      if (state.status === 'done') await advance(await afterPayment(till, sale, state));
      const decline = pull && state.status === 'open' && (await followPull(till, sale, request, pull));
      if (!decline) return state;
      if (decline.reason === 'limit') await advance(atStep(sale, { name: 'waiting', request, isAboveLimit: true }));
      else await cancelRequest(props, request, atStep(sale, { name: 'declined', decline }));
      return state;
    },
    [request],
    { every: 1000 },
  );
  const cancel = useAction(() => cancelRequest(props, request, atBill(sale)));

  const isStopped = watched.data?.status === 'cancelled';
  if ((isStopped || watched.data?.status === 'expired') && !cancel.busy) {
    return <Expired till={till} sale={sale} advance={advance} holder={holder} isStopped={isStopped} />;
  }
  const until = watched.data && time(watched.data.until);
  const [showsCode, heading] = [!holder && !pull, holder ? t.confirm : t.scan];
  return (
    <section class="card stack center till-narrow till-waiting">
      {isAboveLimit && <Notice tone="warning">{t.scanInstead}</Notice>}
      <h2>{pull ? t.pulling : heading}</h2>
      <p class="amount">{money(chargeOf(sale), sale.unit)}</p>
      {holder?.acceptsVouchers && <p>{t.withVouchers}</p>}
      {holder?.hasPoints && <Notice tone="warning">{t.noPoints}</Notice>}
      {holder?.unredeemed?.[0] !== undefined && (
        <Notice tone="warning">
          <Text>{t.unredeemed(holder.unredeemed.join(', '))}</Text>
        </Notice>
      )}
      {!showsCode && <Icon name="clock" />}
      {showsCode && network.data && <QrCode text={codeOf(till, sale, request, network.data)} label={t.code} />}
      <p class="muted" role="status">
        {pull ? t.pullingHint : until && (holder ? t.aboveLimit : t.waiting)(until)}
      </p>
      <ErrorNotice error={cancel.error ?? watched.error ?? network.error} />
      <Button kind="secondary" block busy={cancel.busy} onClick={() => cancel.run()}>
        {showsCode ? t.cancel : t.stop}
      </Button>
    </section>
  );
}

function codeOf({ account, shop }: Till, sale: Sale, request: string, network: CodeNetwork): string {
  const { asset, decimals } = sale.unit;
  const amount = decimalText(chargeOf(sale), decimals);
  return writePaymentCode({ account, asset, request, amount, name: shop, reference: sale.number }, network);
}

function Expired({ till, sale, advance, holder, isStopped }: ChargeProps & { isStopped: boolean }) {
  const timedOut = holder ? t.unconfirmed : t.expired;
  const again = useAction(async () => advance(await ifUnchanged(till, sale, requestingStep)));
  return (
    <section class="card stack till-narrow">
      <Notice tone="warning">{isStopped ? t.stopped : timedOut}</Notice>
      <ErrorNotice error={again.error} />
      {!holder && (
        <Button kind="primary" block busy={again.busy} onClick={() => again.run()}>
          {t.again}
        </Button>
      )}
      <Button kind="secondary" block onClick={() => void advance(atBill(sale))}>
        {words.backToSale}
      </Button>
    </section>
  );
}
