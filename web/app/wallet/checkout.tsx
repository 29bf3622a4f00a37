// A checkout for a hold or a mandate, and any checkout for a visitor who has no wallet here.
import { grantMandate, type Instruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { askedText, type Checkout, CHECKOUT_REFRESH, loadCheckout } from '../shared/checkout.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerAt } from '../shared/ledgers.ts';
import { BackToShop, CheckoutCard, checkoutText, periodText, ruleOf } from '../shared/ui/checkout.tsx';
import { Button, Loaded, Notice } from '../shared/ui/index.ts';
import { type Asset, availableOf, sumText } from './assets.ts';
import { useWallet } from './context.ts';
import { payeeFacts } from './flow.tsx';
import { offeredMandate } from './mandate-terms.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    hold: { start: 'Reserve', confirm: 'Reserve now' },
    mandate: { start: 'Subscribe', confirm: 'Subscribe now' },
    byAnother: 'Another account did this, not yours.',
  },
  {
    hold: { start: '预授权', confirm: '确认预授权' },
    mandate: { start: '订阅', confirm: '确认订阅' },
    byAnother: '此操作由其他账户完成，与你的账户无关。',
  },
);

/** Built from what the screen shows. The ledger refuses it unless it is exactly what the shop signed. */
function acceptance(checkout: Checkout, amount: bigint, payer: string): Instruction {
  const { to, asset, reference = '', note = '', hold_expires: expires } = checkout;
  if (expires === undefined) {
    const { terms, limits } = offeredMandate(checkout, amount);
    return grantMandate({ payer, creditor: to, reference }, terms, limits);
  }
  const flags = { multipleCaptures: false, allowIncrease: false, payerMayRelease: false };
  const terms = { asset, expires: BigInt(expires), remittance: note, ...flags };
  return { type: 'Hold', hold: { payer, payee: to, reference }, action: { type: 'Reserve', amount, terms } };
}

export function Accept({ checkout, of }: { checkout: Checkout; of: Asset }): JSX.Element | null {
  const { account, holdings, review } = useWallet();
  const { request, status, kind, to, to_label: toName, shop: toShop, return_url: returnUrl } = checkout;
  if (status === 'done' && checkout.payer !== account) return <Notice tone="warning">{t.byAnother}</Notice>;
  if (status !== 'open' || kind === 'payment') return null;

  const [amount, available] = [BigInt(checkout.amount ?? 0), availableOf(holdings, of.asset)];
  const isShort = kind === 'hold' && amount > available;
  const result = kind === 'hold' ? 'reserved' : 'subscribed';
  const period = periodText(checkout);
  const accept = () => {
    review({
      id: `checkout-accept:${request}`,
      title: checkoutText.kinds[kind],
      confirm: t[kind].confirm,
      facts: [!!period && [words.amount, `${askedText(checkout)} ${period}`], ...payeeFacts(to, toName, toShop)],
      details: <p class="muted">{ruleOf(checkout)}</p>,
      spends: kind === 'hold' ? [{ amount, of }] : [],
      receipt: { result, amount: askedText(checkout), to, toName, toShop, returnUrl, next: '' },
      instructions: [
        acceptance(checkout, amount, account),
        { type: 'Checkout', value: { type: 'Accept', request, by: account } },
      ],
    });
  };
  return (
    <>
      {isShort && <Notice tone="warning">{words.short(sumText({ amount: available, of }))}</Notice>}
      <Button block disabled={isShort} onClick={accept}>
        {t[kind].start}
      </Button>
    </>
  );
}

export function VisitorCheckout({ id, at }: { id: string; at: string }): JSX.Element {
  const load = () => ledgerAt(at).then((on) => loadCheckout(id, on.client, on));
  return (
    <Loaded of={useLoad(load, [id, at], { every: CHECKOUT_REFRESH })}>
      {(checkout) => (
        <CheckoutCard checkout={checkout}>
          <BackToShop url={checkout.return_url} kind="quiet" />
        </CheckoutCard>
      )}
    </Loaded>
  );
}
