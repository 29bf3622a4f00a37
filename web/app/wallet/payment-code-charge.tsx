// A shop's request for what a payment code may not pay by itself.
import type { JSX } from 'preact';
import { assetText } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Facts, Loading, Notice, Text } from '../shared/ui/index.ts';
import { availableOf, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { payeeFacts } from './flow.tsx';
import { type Charge, type CodeState, endForCharge, sendForCode } from './payment-code-state.ts';
import { withdrawals, withStatus } from './payment-code-state.ts';
import { payingWith, useTenders } from './tenders.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    asks: 'This is above your limit. Nothing has been paid yet.',
    otherAsset: (asset: string) => `Your code is for ${asset}, but this bill is not. Nothing has been paid yet.`,
    withoutPoints: 'Your points are not used here. To use them, raise the limit and ask the cashier to scan again.',
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    final: 'The payment arrives at once, and you cannot take it back.',
  },
  {
    asks: '金额超过免确认限额，目前尚未扣款。',
    otherAsset: (asset) => `此付款码仅用于支付 ${asset}，与本单不符，目前尚未扣款。`,
    withoutPoints: '本次确认不使用积分。如需使用，请提高限额后让收银员重新扫码。',
    confirmTitle: '确认付款',
    confirm: '立即支付',
    final: '实时到账，付款后无法撤回。',
  },
);

interface ChargeProps {
  until: string;
  state: CodeState;
  reload: () => void;
  charge: Charge;
}

export function ChargeCard(props: ChargeProps): JSX.Element {
  const wallet = useWallet();
  const { state, reload, charge } = props;
  const { limit, points } = state;
  // The node plans a payment only with available vouchers, so those of the code come back first.
  const first = charge.acceptsVouchers ? withdrawals(state) : [];
  const back = useLoad(async () => first.length > 0 && sendForCode(wallet, first).finally(reload), [first.length]);
  return (
    <section class="card stack">
      <Notice tone="warning">
        <Text>{limit && limit.of.asset !== charge.sum.of.asset ? t.otherAsset(assetText(limit.of)) : t.asks}</Text>
      </Notice>
      <p class="amount center">
        <Text>{sumText(charge.sum)}</Text>
      </p>
      <Facts items={payeeFacts(charge.request.to, charge.request.to_label, charge.shop)} />
      {points.length > 0 && <p class="muted small">{t.withoutPoints}</p>}
      <ErrorNotice error={back.error} onRetry={back.reload} />
      {first.length === 0 ? <ChargeForm {...props} /> : !back.error && <Loading />}
    </section>
  );
}

function ChargeForm({ until, state, charge }: ChargeProps): JSX.Element {
  const wallet = useWallet();
  const { request, sum, shop, acceptsVouchers } = charge;
  const bill = { request: request.request, to: request.to, sum, acceptsVouchers };
  const wanted = withStatus(state, 'withdrawn').map(({ shown }) => shown.asset);
  const { field, plan } = useTenders(bill, wanted);
  const available = availableOf(wallet.holdings, sum.of.asset);
  const isShort = BigInt(plan?.money ?? 0) > available;
  const review = () => {
    if (!plan) return;
    const intent = payingWith(wallet, bill, plan, {
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: payeeFacts(request.to, request.to_label, shop),
      details: <p class="muted small">{t.final}</p>,
      receipt: { result: 'paid', amount: sumText(sum), to: request.to, toShop: shop, next: '' },
    });
    const instructions = async () => [...(await endForCharge(wallet, until, state)), ...intent.instructions];
    wallet.review({ ...intent, instructions });
  };
  return (
    <>
      {field}
      {isShort && <Notice tone="danger">{words.short(sumText({ amount: available, of: sum.of }))}</Notice>}
      <Button block disabled={!plan || isShort} onClick={review}>
        {words.review}
      </Button>
    </>
  );
}
