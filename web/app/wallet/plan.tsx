// A change of plan: a checkout for a mandate that the payer has already. Accepting it replaces the mandate's limits.
import { type Api, type Client, mandateInstruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { askedText, type Checkout } from '../shared/checkout.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Facts, Notice } from '../shared/ui/index.ts';
import type { Asset } from './assets.ts';
import { useWallet } from './context.ts';
import { payeeFacts } from './flow.tsx';
import { describeMandate, hasEnded, type MandateView, offeredMandate } from './mandate-terms.ts';
import { mandateWords } from './mandate-words.ts';
import { limitFacts } from './mandates.tsx';

const t = defineMessages(
  {
    title: 'Change of plan',
    exists: 'You already have this subscription. Accepting changes its plan, and adds no second one.',
    ended: 'Your subscription with this reference has ended, and cannot be renewed. Ask the shop for a new reference.',
    current: 'Current plan',
    offered: 'New plan',
    rule: 'The new limits apply at once. Your other terms stay, including the date from which periods are counted.',
    samePeriod: 'What was collected in this period counts against the new limit.',
    otherPeriod: 'What was collected so far does not count against the new limit.',
    keepsArrears: 'Amounts missed under the current plan can still be collected, as late as the new plan allows.',
    paused: 'It stays paused until you resume it.',
    start: 'Change plan',
    confirm: 'Change plan now',
  },
  {
    title: '变更订阅方案',
    exists: '你已开通该订阅。确认后将变更其方案，不会重复开通。',
    ended: '该单号的订阅已结束，无法续订。请向商家索取使用新单号的链接。',
    current: '当前方案',
    offered: '新方案',
    rule: '新限额立即生效。其他条款不变，各期的起算日期也不变。',
    samePeriod: '本期已扣的金额计入新限额。',
    otherPeriod: '此前已扣的金额不计入新限额。',
    keepsArrears: '当前方案下未扣的金额，仍可在新方案允许的期数内补扣。',
    paused: '恢复之前，订阅仍保持暂停。',
    start: '变更方案',
    confirm: '确认变更',
  },
);

const PROTOCOL = 6;

interface Plan {
  mandate: Api['Mandate'];
  view: MandateView;
}

/** The payer's mandate that an open checkout would change. */
export async function loadPlan(client: Client, payer: string, checkout: Checkout): Promise<Plan | undefined> {
  const { kind, status, to: creditor, reference } = checkout;
  if (kind !== 'mandate' || status !== 'open' || reference === undefined || creditor === payer) return undefined;
  const [mandate] = (await client.get('/v1/mandates', { query: { payer, creditor, reference } })).mandates;
  if (!mandate || (await client.status()).protocol.in_force < PROTOCOL) return undefined;
  return { mandate, view: await describeMandate(client, mandate) };
}

function Comparison({ plan: { mandate, view: current }, offered }: { plan: Plan; offered: MandateView }): JSX.Element {
  const period = offered.limits.periodic[0]?.period;
  const isSamePeriod = current.limits.periodic.some((limit) => limit.isAnchored && limit.period === period);
  const rules = [
    t.rule,
    isSamePeriod ? t.samePeriod : t.otherPeriod,
    isSamePeriod && offered.arrears && current.arrears?.amount && t.keepsArrears,
    mandate.status === 'paused' && t.paused,
  ];
  return (
    <>
      <h3>{t.current}</h3>
      <Facts items={limitFacts(current)} />
      <h3>{t.offered}</h3>
      <Facts items={[...limitFacts(offered), [mandateWords.refunds, mandateWords.schemes[current.terms.scheme]]]} />
      <p class="muted">{rules.filter(Boolean).join(' ')}</p>
    </>
  );
}

export function ChangePlan({ checkout, plan, of }: { checkout: Checkout; plan: Plan; of: Asset }): JSX.Element {
  const { account, review } = useWallet();
  if (hasEnded(plan.mandate)) return <Notice tone="warning">{t.ended}</Notice>;

  const { request, to, to_label: toName, shop: toShop, return_url: returnUrl, arrears: periods } = checkout;
  const { limits } = offeredMandate(checkout, BigInt(checkout.amount ?? 0));
  const offered = { ...plan.view, limits, of, arrears: periods ? { periods, amount: 0n } : undefined };
  const comparison = <Comparison plan={plan} offered={offered} />;
  const accept = () => {
    const id = { payer: account, creditor: to, reference: plan.view.reference };
    review({
      id: `checkout-accept:${request}`,
      title: t.title,
      confirm: t.confirm,
      facts: payeeFacts(to, toName, toShop),
      details: comparison,
      receipt: { result: 'planChanged', amount: askedText(checkout), to, toName, toShop, returnUrl, next: '' },
      instructions: [
        mandateInstruction(id, { type: 'Amend', ...limits }),
        { type: 'Checkout', value: { type: 'Accept', request, by: account } },
      ],
    });
  };
  return (
    <>
      <section class="card stack">
        <h2>{t.title}</h2>
        <p>{t.exists}</p>
        {comparison}
      </section>
      <Button block onClick={accept}>
        {t.start}
      </Button>
    </>
  );
}
