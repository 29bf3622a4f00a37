// A payment request: the payer pays it, and the payee shares its link and sees the payment arrive.
import type { Api, Client } from '@syndic/sdk';
import type { JSX } from 'preact';
import { askedText, type Checkout, CHECKOUT_REFRESH, loadCheckout } from '../shared/checkout.ts';
import { isNotFound, UserError } from '../shared/errors.ts';
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { cached, type Ledger, ownLedger, pageUrl } from '../shared/ledger.ts';
import { ledgerAt } from '../shared/ledgers.ts';
import { type Route, routeFaults, routeTo, tierOfLedger } from '../shared/routing.ts';
import { BackToShop, CheckoutCard, checkoutText } from '../shared/ui/checkout.tsx';
import { Button, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { type Asset, availableOf, loadAsset, sumText } from './assets.ts';
import { Accept } from './checkout.tsx';
import { useWallet } from './context.ts';
import { AmountField, readAmount, useInput } from './fields.tsx';
import { type Fact, payeeFacts } from './flow.tsx';
import { toOtherBank } from './other-bank.tsx';
import { ChangePlan, loadPlan } from './plan.tsx';
import { Screen } from './screen.tsx';
import { payingWith, useTenders } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    pay: 'Pay',
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    paidBefore: (time: string) => `You paid this request on ${time}.`,
    paid: 'This request has already been paid.',
    forAnother: 'This request is addressed to another account.',
    onlyPayments:
      'This shop is at another bank, where your wallet cannot reserve an amount or ' +
      'subscribe through a checkout. Ask the shop for a payment link or a direct debit link.',
    waiting: 'Waiting for the payment. Send the link, or let the payer scan it.',
    received: (payer: string, time: string) => `Paid by ${payer} on ${time}.`,
    cancel: 'Cancel the request',
    linkEnds: 'The link can then no longer be paid.',
  },
  {
    pay: '付款',
    confirmTitle: '确认付款',
    confirm: '立即支付',
    paidBefore: (time) => `你已于 ${time} 支付过这笔款项。`,
    paid: '这笔款项已付清，无需再付。',
    forAnother: '该收款单指定由其他账户支付。',
    onlyPayments: '该商家在其他银行开户，无法通过此页面预授权或订阅。请向商家索取付款链接或自动扣款授权链接。',
    waiting: '等待对方付款。可发送链接，或请对方扫码。',
    received: (payer, time) => `${payer} 已于 ${time} 付款。`,
    cancel: '取消收款',
    linkEnds: '取消后，对方将无法再通过此链接付款。',
  },
);

interface Props {
  request: Api['PaymentRequest'];
  checkout: Checkout;
  of: Asset;
  route: Route;
}

/** The asset and the way in which this wallet pays a request of another ledger. */
async function wayTo(on: Ledger, { to, asset, unit }: Checkout): Promise<Pick<Props, 'of' | 'route'>> {
  const of = await loadAsset(asset).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
  });
  if (!of || unit.kind !== 'currency' || unit.decimals !== of.decimals) throw new UserError(words.notAtOwnBank(asset));
  const route = await routeTo(to, asset, { tier: tierOfLedger(on), isRetail: true });
  if (route.kind === 'local') throw new UserError(routeFaults.notConnected);
  return { of, route };
}

const ways = new Map<string, ReturnType<typeof wayTo>>();

async function loadRequest(id: string, own: Client, account: string, at: string | undefined) {
  const on = await ledgerAt(at);
  const client = on === ownLedger ? own : on.client;
  const checkout = await loadCheckout(id, client, on);
  const path = { request: checkout.request };
  // It says who may pay, and who last paid a request that can be paid again.
  const request = checkout.kind === 'payment' ? await client.get('/v1/requests/{request}', { path }) : undefined;
  if (on !== ownLedger)
    return {
      checkout,
      request,
      plan: undefined,
      ...(await cached(ways, `${on.id} ${id} ${checkout.to} ${checkout.asset}`, () => wayTo(on, checkout))),
    };
  const plan = await loadPlan(client, account, checkout);
  return { checkout, request, plan, of: await loadAsset(checkout.asset), route: { kind: 'local' } as const };
}

export function requestedText({ request, of }: Pick<Props, 'request' | 'of'>): string {
  return request.amount ? sumText({ amount: BigInt(request.amount), of }) : askedText({ unit: of });
}

function factsOf({ to, to_label: label, shop, reference, note }: Checkout): Fact[] {
  return [
    ...payeeFacts(to, label, shop),
    reference !== undefined && [words.reference, <Text key="reference">{reference}</Text>],
    note !== undefined && [words.note, <Text key="note">{note}</Text>],
  ];
}

/** `at` is the id of the request's ledger, if that may be another. */
export function RequestScreen({ id, at }: { id: string; at?: string | undefined }): JSX.Element {
  const { account, client } = useWallet();
  const loaded = useLoad(() => loadRequest(id, client, account, at), [id, at], { every: CHECKOUT_REFRESH });
  const isOwn = loaded.data?.route.kind === 'local' && loaded.data.checkout.to === account;
  const Payment = isOwn ? Collect : Answer;
  return (
    <Screen title={checkoutText.kinds[loaded.data?.checkout.kind ?? 'payment']}>
      <Loaded of={loaded}>
        {({ request, checkout, plan, of, route }) => (
          <>
            <CheckoutCard checkout={checkout} isChange={plan !== undefined} />
            {request && <Payment request={request} checkout={checkout} of={of} route={route} />}
            {!request && route.kind !== 'local' && <Notice tone="warning">{t.onlyPayments}</Notice>}
            {plan && <ChangePlan checkout={checkout} plan={plan} of={of} />}
            {!request && !plan && route.kind === 'local' && !isOwn && <Accept checkout={checkout} of={of} />}
            <BackToShop url={checkout.return_url} kind={checkout.status === 'open' ? 'quiet' : 'primary'} />
          </>
        )}
      </Loaded>
    </Screen>
  );
}

function Collect({ request, of }: Props): JSX.Element {
  const { review } = useWallet();
  const { request: id, status, paid_by: payer, paid_at: paidAt } = request;
  const cancel = () => {
    review({
      id: `request-cancel:${id}`,
      title: t.cancel,
      confirm: t.cancel,
      details: <p class="muted">{t.linkEnds}</p>,
      receipt: { result: 'requestCancelled', next: 'receive' },
      instructions: [{ type: 'RequestCancel', request: id }],
    });
  };
  return (
    <>
      {payer && paidAt && <Notice tone="success">{t.received(payer, dateTime(paidAt))}</Notice>}
      {status === 'open' && (
        <>
          <p class="muted center">{t.waiting}</p>
          <ShareLink url={pageUrl('wallet', `pay=${id}`)} title={requestedText({ request, of })} text={request.note} />
          <Button kind="quiet" block onClick={cancel}>
            {t.cancel}
          </Button>
        </>
      )}
    </>
  );
}

function Answer({ request, checkout, of, route }: Props): JSX.Element | null {
  const { account } = useWallet();
  const { paid_at: paidAt } = request;
  const paidBefore = request.paid_by === account && paidAt ? t.paidBefore(dateTime(paidAt)) : undefined;
  if (request.status === 'paid') return <Notice tone="success">{paidBefore ?? t.paid}</Notice>;
  if (request.status === 'over') return null;
  const isForAnother = request.from !== undefined && (request.from !== account || route.kind !== 'local');
  if (isForAnother) return <Notice tone="warning">{t.forAnother}</Notice>;
  return <PayForm request={request} checkout={checkout} of={of} route={route} paidBefore={paidBefore} />;
}

function PayForm({ request, checkout, of, route, paidBefore }: Props & { paidBefore: string | undefined }) {
  const wallet = useWallet();
  const { account, holdings, review } = wallet;
  const typed = useInput();
  const available = availableOf(holdings, of.asset);
  const { request: id, to, note, reference } = checkout;
  // A wallet on another ledger holds no vouchers under this account.
  const acceptsVouchers = checkout.accepts_vouchers === true && route.kind === 'local';
  const bill = { request: id, to, sum: { amount: BigInt(request.amount ?? 0), of }, acceptsVouchers };
  const { field, plan } = useTenders(bill);
  const isShort = BigInt(plan?.money ?? 0) > available;
  const warning = paidBefore && <Notice tone="warning">{paidBefore}</Notice>;
  const payee = { to, toName: request.to_label, toShop: checkout.shop, returnUrl: checkout.return_url };
  const submit = () => {
    const amount = request.amount ? BigInt(request.amount) : readAmount(typed, of, available);
    if (!amount || !plan || isShort) return;
    const sum = { amount, of };
    const intent = payingWith(wallet, { ...bill, sum }, request.amount ? plan : { ...plan, money: String(amount) }, {
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: factsOf(checkout),
      details: warning,
      pays: { from: account, to, asset: of.asset, amount, endToEndId: request.reference },
      receipt: { result: 'paid', amount: sumText(sum), ...payee, next: '' },
    });
    const payment = { to, sum, name: checkout.shop ?? request.to_label, note, reference, request: id };
    review(route.kind === 'local' ? intent : toOtherBank(wallet, route, payment, intent));
  };
  return (
    <Form onSubmit={submit}>
      {warning}
      {field}
      {isShort && <Notice tone="warning">{words.short(sumText({ amount: available, of }))}</Notice>}
      {!request.amount && <AmountField input={typed} of={of} available={available} />}
      <Button type="submit" kind="primary" block disabled={!plan || isShort}>
        {t.pay}
      </Button>
    </Form>
  );
}
