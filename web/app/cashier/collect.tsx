// Takes what is due with the customer's payment code. The ledger lets a code pay once, and only up to its limit.
// The vouchers and points that the wallet presented with the code pay in the same transaction.
import type { Api } from '@syndic/sdk';
import { errorCode, RefusalError } from '../shared/errors.ts';
import { dateTime, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledger, unitOf } from '../shared/ledger.ts';
import { acknowledge, type Outcome, submitOnce } from '../shared/once.ts';
import { type PayingKey, type PaymentCode, readPaymentCode } from '../shared/payment-code.ts';
import { Button, ErrorNotice, Facts, ResultScreen, Text } from '../shared/ui/index.ts';
import { findKey, keyNamed, keysOf, offeredWith, withPoints } from './code-points.ts';
import { draftOf, planPayment, presentedWith } from './code-vouchers.ts';
import { Lines } from './lines.tsx';
import { refusalFrom } from './redeem.ts';
import {
  atBill,
  atStep,
  chargeOf,
  type CodeHolder,
  type CodePlan,
  type CollectingStep,
  type Decline,
  dueOf,
  isStarted,
  loadSale,
  type Refusal,
  type Sale,
  type SalePayment,
  totalOf,
} from './sale.ts';
import type { Till } from './session.ts';
import { ifUnchanged, withWalletPayment } from './standing.ts';
import { isReceived, loadBookings, saleNumberOf } from './takings.ts';
import type { SaleProps } from './tenders.tsx';
import { reasonText } from './verdict.tsx';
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
    'only-points': 'This code holds only points, which cannot pay this bill. Ask for a code that pays with money.',
    ledger: 'The payment was refused. Ask for another way to pay.',
    leftOut: 'Part of the code cannot be used',
    ask: 'Nothing has been charged or redeemed yet. Ask the customer whether to pay without it.',
    without: (amount: string) => `Take ${amount} without it`,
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
    'only-points': '该付款码只能用积分支付，无法用于本单。请顾客出示余额付款码。',
    ledger: '付款被拒绝，请改用其他支付方式。',
    leftOut: '有卡券或积分无法使用',
    ask: '尚未扣款或核销。请询问顾客是否不用该项直接付款。',
    without: (amount) => `不用该项，收款 ${amount}`,
    earlier: '已向本店支付',
    when: '付款时间',
  },
);

async function findPayment(till: Till, { account, reference }: PayingKey) {
  return (await loadBookings(till, { counterparty: account, end_to_end_id: reference })).find(isReceived);
}

async function earlierPayment(till: Till, code: PaymentCode) {
  const paid = (await Promise.all(keysOf(code).map((key) => findPayment(till, key)))).find(Boolean);
  return paid && { amount: paid.amount, unit: paid.unit, at: paid.time, sale: saleNumberOf(paid) };
}

async function declineOf(till: Till, code: PaymentCode, error: unknown): Promise<Decline> {
  if (!(error instanceof RefusalError)) return { reason: 'not-sent' };
  switch (error.refusal.code) {
    case 'short':
      return { reason: 'short' };
    // A code that has paid is eventually deleted, and a confirmation above the limit cancels it.
    case 'payment_code_used':
    case 'key_expired':
    case 'unauthorised':
    case 'no_account': {
      const earlier = await earlierPayment(till, code);
      const isUsed = earlier !== undefined || error.refusal.code === 'payment_code_used';
      return isUsed ? { reason: 'used', earlier } : { reason: 'expired' };
    }
    default:
      // The ledger's message could describe the customer's account.
      return { reason: 'ledger', code: error.refusal.code };
  }
}

async function withPlan(till: Till, sale: Sale, code: PaymentCode, step: CollectingStep): Promise<Sale> {
  const [presented, offer] = await Promise.all([presentedWith(code), offeredWith(till, sale, code)]);
  // If vouchers or points have paid a whole bill, the ledger would let the code's unused key pay another.
  if (offer === 'used' || presented.some(({ status }) => status !== 'open')) {
    return atStep(sale, { name: 'declined', decline: { reason: 'used', earlier: await earlierPayment(till, code) } });
  }
  const refused = step.refused ?? {};
  const first = planPayment(till, sale, presented, refused);
  const plan = offer ? withPoints(first, sale, offer, refused[offer.key]) : first;
  const isEmpty = plan.vouchers.length === 0 && !plan.points && plan.money === '0';
  return atStep(sale, offer && isEmpty ? { name: 'declined', decline: { reason: 'only-points' } } : { ...step, plan });
}

/** When a transaction that the node has forgotten was applied, if it was. */
async function timeOfPayment(till: Till, sale: Sale, code: PaymentCode, { points, money }: CodePlan) {
  if (money === '0' && !points) {
    const isOwn = (shown: Api['ShownVoucher']) => shown.redeemed_by === till.account && shown.sale === sale.number;
    return (await presentedWith(code)).find(isOwn)?.redeemed_at;
  }
  const paid = await findPayment(till, points ? keyNamed(code, points.key) : code);
  return paid?.amount === (points?.amount ?? money) && saleNumberOf(paid) === sale.number ? paid.time : undefined;
}

/**
 * Which of a code's limits a refusal is about, if any. The ledger gives the same refusal for an amount above the limit
 * and for another asset. If two keys sign, it can give the reason of either, so only the code's own terms tell.
 */
async function limitBehind(error: unknown, sale: Sale, code: PaymentCode, { points, money }: CodePlan) {
  const reasons = points ? ['payment_code_limit', 'payment_code_used'] : ['payment_code_limit'];
  if (!reasons.includes(errorCode(error) ?? '')) return undefined;
  const own = await findKey(code);
  if (points && (!own || own.is_used || money === '0')) return 'points';
  if (!own) return 'money';
  if (own.asset !== sale.unit.asset) return (await unitOf(own.asset)).kind === 'points' ? 'only-points' : 'money';
  return points && BigInt(money) <= BigInt(own.limit) ? 'points' : 'money';
}

/** The ledger applies a request's vouchers to its whole amount, so that must be the whole bill, without sold cards. */
async function holderOf(sale: Sale, { account, reference }: PaymentCode, plan: CodePlan): Promise<CodeHolder> {
  const isWholeBill = !isStarted(sale) && chargeOf(sale) === dueOf(sale);
  const acceptsVouchers = isWholeBill && (await ledger.status()).protocol.in_force >= 6;
  const holder = { account, reference, hasPoints: plan.points !== undefined };
  if (acceptsVouchers) return { ...holder, acceptsVouchers };
  return { ...holder, unredeemed: plan.vouchers.map(({ voucher }) => voucher.name) };
}

async function afterOutcome(props: CollectingProps, code: PaymentCode, plan: CodePlan, outcome: Outcome) {
  const { till, sale, step } = props;
  const { state, status, error } = outcome;
  const at = state === 'unknown' ? await timeOfPayment(till, sale, code, plan) : status?.time;
  if (state === 'applied' || at !== undefined) {
    // After a reload, another node may answer, to which the vouchers would still look unused.
    if (status?.height) ledger.requireHeight(status.height);
    const paid = { amount: plan.money, at: Number(at), payer: code.account, reference: code.reference };
    const vouchers = plan.vouchers.map(({ voucher }) => voucher);
    const points = (plan.points ? [plan.points] : []).map(({ key, unit, amount, worth }): SalePayment => {
      return {
        ...paid,
        tender: 'wallet',
        amount: worth,
        reference: keyNamed(code, key).reference,
        points: { unit, amount },
      };
    });
    return withWalletPayment(till, sale, paid, vouchers, points);
  }
  const limit = await limitBehind(error, sale, code, plan);
  if (limit === 'only-points') return atStep(sale, { name: 'declined', decline: { reason: limit } });
  if (limit === 'money') {
    if (!till.canCharge) return atStep(sale, { name: 'declined', decline: { reason: 'limit' } });
    return atStep(sale, { name: 'requesting', attempt: Date.now(), holder: await holderOf(sale, code, plan) });
  }
  const refusal = error instanceof RefusalError ? (error.refusal as Partial<Api['Refusal']>) : undefined;
  const unusable = plan.vouchers[refusal?.instruction ?? -1]?.voucher;
  const without = (key: string, reason: Refusal): Sale => {
    const refused = { ...step.refused, [key]: reason };
    return atStep(sale, { name: 'collecting', code: step.code, attempt: Date.now(), refused });
  };
  if (unusable) return without(unusable.code, refusalFrom(error));
  if (limit === 'points' && plan.points) return without(plan.points.key, { reason: 'points-refused' });
  const decline = await declineOf(till, code, error);
  const pointsKey = refusal?.instruction === plan.vouchers.length ? plan.points?.key : undefined;
  if (pointsKey && pointsKey !== code.key && (decline.reason === 'short' || decline.reason === 'ledger')) {
    return without(pointsKey, { reason: decline.reason === 'short' ? 'points-short' : 'points-refused' });
  }
  return atStep(sale, { name: 'declined', decline });
}

type CollectingProps = SaleProps & { step: CollectingStep };

export function Collecting(props: CollectingProps) {
  const { plan, isConfirmed } = props.step;
  return plan && plan.leftOut.length > 0 && !isConfirmed ? <LeftOut {...props} plan={plan} /> : <Taking {...props} />;
}

function Taking(props: CollectingProps) {
  const { till, sale, advance, step } = props;
  const { plan, attempt } = step;
  const work = useLoad(async () => {
    // Another tab may have seen this code declined, and the customer may since have paid in another way.
    if ((await loadSale(till.account))?.revision !== sale.revision) return advance(sale);
    const code = readPaymentCode(step.code, await chainId());
    if (!plan) return advance(await withPlan(till, sale, code, step));
    const id = `charge:${code.reference}:${attempt}`;
    const build = () => draftOf(till, sale, code, plan);
    const outcome = await submitOnce({ scope: 'cashier', id, since: attempt, build });
    await advance(await afterOutcome(props, code, plan, outcome));
    await acknowledge('cashier', id);
  }, [attempt, plan === undefined]);
  return (
    <ResultScreen tone="pending" title={t.collecting} amount={money(chargeOf(sale), sale.unit)}>
      <p>{t.wait}</p>
      <ErrorNotice error={work.error} onRetry={work.reload} />
    </ResultScreen>
  );
}

function LeftOut({ till, sale, advance, step, plan }: CollectingProps & { plan: CodePlan }) {
  const agree = useAction(async () =>
    advance(await ifUnchanged(till, sale, (each) => atStep(each, { ...step, isConfirmed: true }))),
  );
  return (
    <ResultScreen tone="warning" title={t.leftOut}>
      {plan.leftOut.map(({ name, refusal }, index) => (
        <p key={index}>
          <strong>
            <Text>{name}</Text>
          </strong>
          <br />
          {reasonText(refusal, sale)}
        </p>
      ))}
      <p>{t.ask}</p>
      <Facts
        items={[
          [words.total, money(totalOf(sale), sale.unit)],
          ...plan.vouchers.map(({ voucher: { code, name, paid } }) => [
            <Text key={code}>{name}</Text>,
            `−${money(paid, sale.unit)}`,
          ]),
          plan.points && [
            <Text key="points">{money(plan.points.amount, plan.points.unit)}</Text>,
            `−${money(plan.points.worth, sale.unit)}`,
          ],
        ]}
      />
      <ErrorNotice error={agree.error} />
      <Button block busy={agree.busy} onClick={() => agree.run()}>
        {t.without(money(plan.money, sale.unit))}
      </Button>
      <Button kind="secondary" block busy={agree.busy} onClick={() => void advance(atBill(sale))}>
        {words.backToSale}
      </Button>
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
