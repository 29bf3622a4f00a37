// A payment request: the payer pays it, and the payee shares its link and sees the payment arrive.
import type { Api } from '@syndic/sdk';
import type { JSX } from 'preact';
import { dateTime, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledger, pageUrl } from '../shared/ledger.ts';
import { currentShopName } from '../shared/shops.ts';
import { Button, Facts, Form, Loaded, Notice, Text } from '../shared/ui/index.ts';
import { ShareLink } from '../shared/ui/qr.tsx';
import { type Asset, availableOf, loadAsset, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { AmountField, readAmount, useInput } from './fields.tsx';
import { type Fact, payeeFacts } from './flow.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Payment request',
    anyAmount: 'Any amount',
    pay: 'Pay',
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    short: (sum: string) => `You do not have enough for this. Available: ${sum}`,
    paidBefore: (time: string) => `You paid this request on ${time}.`,
    paid: 'This request has already been paid.',
    over: 'This request has expired or was cancelled.',
    forAnother: 'This request is addressed to another account.',
    waiting: 'Waiting for the payment. Send the link, or let the payer scan it.',
    received: (payer: string, time: string) => `Paid by ${payer} on ${time}.`,
    cancel: 'Cancel the request',
    linkEnds: 'The link can then no longer be paid.',
  },
  {
    title: '收款单',
    anyAmount: '金额不限',
    pay: '付款',
    confirmTitle: '确认付款',
    confirm: '立即支付',
    short: (sum) => `余额不足，可用 ${sum}`,
    paidBefore: (time) => `你已于 ${time} 支付过这笔款项。`,
    paid: '这笔款项已付清，无需再付。',
    over: '该收款单已过期或已取消。',
    forAnother: '该收款单指定由其他账户支付。',
    waiting: '等待对方付款。可发送链接，或请对方扫码。',
    received: (payer, time) => `${payer} 已于 ${time} 付款。`,
    cancel: '取消收款',
    linkEnds: '取消后，对方将无法再通过此链接付款。',
  },
);

interface Props {
  request: Api['PaymentRequest'];
  of: Asset;
  /** The payee's public name, if it is a shop. */
  shop?: string | undefined;
}

async function loadRequest(id: string): Promise<Props> {
  const request = await ledger.get('/v1/requests/{request}', { path: { request: id } });
  return { request, of: await loadAsset(request.asset), shop: await currentShopName(request.to) };
}

export function requestedText({ request, of }: Props): string {
  return request.amount ? sumText({ amount: BigInt(request.amount), of }) : `${t.anyAmount} (${unitName(of)})`;
}

function factsOf({ request, shop }: Props): Fact[] {
  return [
    ...payeeFacts(request.to, request.to_label, shop),
    request.reference !== undefined && [words.reference, <Text key="reference">{request.reference}</Text>],
    request.note !== undefined && [words.note, <Text key="note">{request.note}</Text>],
  ];
}

export function RequestScreen({ id }: { id: string }): JSX.Element {
  const { account } = useWallet();
  const loaded = useLoad(() => loadRequest(id), [id], { every: 2000 });
  return (
    <Screen title={t.title}>
      <Loaded of={loaded}>
        {(data) => (
          <>
            <section class="card stack">
              <p class="amount center">
                <Text>{requestedText(data)}</Text>
              </p>
              <Facts items={[...factsOf(data), [words.until, dateTime(data.request.until)]]} />
            </section>
            {data.request.to === account ? <Collect {...data} /> : <Answer {...data} />}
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
      {status === 'over' && <Notice>{t.over}</Notice>}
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

function Answer({ request, of, shop }: Props): JSX.Element {
  const { account, holdings, review } = useWallet();
  const typed = useInput();
  const available = availableOf(holdings, of.asset);
  const { request: id, paid_at: paidAt } = request;
  const paidBefore = request.paid_by === account && paidAt ? t.paidBefore(dateTime(paidAt)) : undefined;
  if (request.status === 'paid') return <Notice tone="success">{paidBefore ?? t.paid}</Notice>;
  if (request.status === 'over') return <Notice tone="warning">{t.over}</Notice>;
  if ((request.from ?? account) !== account) return <Notice tone="warning">{t.forAnother}</Notice>;

  const isShort = BigInt(request.amount ?? 0) > available;
  const warning = paidBefore && <Notice tone="warning">{paidBefore}</Notice>;
  const payee = { to: request.to, toName: request.to_label, toShop: shop };
  const submit = () => {
    const amount = request.amount ? BigInt(request.amount) : readAmount(typed, of, available);
    if (!amount) return;
    review({
      id: `request-pay:${id}:${amount}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: factsOf({ request, of, shop }),
      details: warning,
      spends: [{ amount, of }],
      pays: { from: account, to: request.to, asset: of.asset, amount, endToEndId: request.reference },
      receipt: { result: 'paid', amount: sumText({ amount, of }), ...payee, next: '' },
      instructions: [{ type: 'RequestPay', request: id, by: account, amount }],
    });
  };
  return (
    <Form onSubmit={submit}>
      {warning}
      {isShort && <Notice tone="warning">{t.short(sumText({ amount: available, of }))}</Notice>}
      {!request.amount && <AmountField input={typed} of={of} available={available} />}
      <Button type="submit" kind="primary" block disabled={isShort}>
        {t.pay}
      </Button>
    </Form>
  );
}
