// A checkout's terms, its outcome and the way back to the shop, for the checkout page, the wallet and the desk.
import type { ComponentChildren } from 'preact';
import { askedText, type Checkout } from '../checkout.ts';
import { dateTime, utcOffsetText } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import { translate, WORDS } from '../sentences/vocabulary.ts';
import { Facts, Icon, Text } from './index.ts';
import { partFacts } from './payment-parts.tsx';
import '../styles/checkout.css';

export const checkoutText = defineMessages(
  {
    kinds: { payment: 'Payment request', hold: 'Reservation', mandate: 'Subscription' },
    done: { payment: 'Paid', hold: 'Amount reserved', mandate: 'Subscription approved' },
    expired: 'This checkout has expired',
    cancelled: 'This checkout was cancelled',
    atMost: (period: string) => `at most, ${period}`,
    holdRule: (until: string) =>
      `The amount is reserved in your account. The shop can take up to this much until ${until}, ` +
      'and the rest is then free again. Only the shop can release it earlier.',
    mandateRule:
      'The shop can collect this without asking again, until you revoke it in your wallet. ' +
      'You can take each collection back within 8 weeks.',
    days: (offset: string) => `Periods begin with the shop’s days, at midnight ${offset}.`,
    arrears: (periods: number) =>
      `An amount that was not collected in its period can be collected up to ${periods} ` +
      `${periods === 1 ? 'period' : 'periods'} late, on top of the amount for that later period.`,
    vouchers: 'You can also pay with vouchers and gift cards that this shop accepts.',
    to: 'To',
    bank: 'Bank',
    unverifiedName: 'Name (not verified)',
    reference: 'Reference',
    note: 'Note',
    until: 'Valid until',
    acceptBy: 'Accept by',
    time: 'Time',
    payer: 'Payer',
    back: (host: string) => `Back to ${host}`,
  },
  {
    kinds: { payment: '收款单', hold: '预授权', mandate: '订阅' },
    done: { payment: '支付成功', hold: '预授权成功', mandate: '订阅已开通' },
    expired: '该收款单已过期',
    cancelled: '该收款单已取消',
    atMost: (period) => `${period}扣款上限`,
    holdRule: (until) =>
      `该金额将在你的账户中冻结。商家可在 ${until} 前在此额度内扣款，余额随后解冻。只有商家可以提前解冻。`,
    mandateRule: '商家可在限额内自动扣款，直到你在卡包中关闭。每笔扣款 8 周内可退。',
    days: (offset) => `每期按商家当地日期计算，自 ${offset} 零点开始。`,
    arrears: (periods) => `某一期未扣的金额，可在其后 ${periods} 期内补扣，不占用当期额度。`,
    vouchers: '可使用本店受理的卡券和礼品卡抵扣。',
    to: '收款方',
    bank: '收款银行',
    unverifiedName: '名称（未核实）',
    reference: '单号',
    note: '备注',
    until: '有效期至',
    acceptBy: '确认截止时间',
    time: '时间',
    payer: '付款方',
    back: (host) => `返回 ${host}`,
  },
);
const t = checkoutText;

export const periodText = ({ mandate_period: period }: Checkout): string | undefined =>
  period && t.atMost(translate(WORDS, period));

/** What a hold or a mandate lets the shop do. */
export function ruleOf({ kind, hold_expires: expires, utc_offset: offset, arrears }: Checkout): string | undefined {
  if (kind !== 'mandate') return expires && t.holdRule(dateTime(expires));
  const days = offset !== undefined && t.days(utcOffsetText(offset));
  return [t.mandateRule, days, arrears && t.arrears(arrears)].filter(Boolean).join(' ');
}

interface CardProps {
  checkout: Checkout;
  /** A change of plan keeps some terms of the old mandate, so the rule for a new one does not apply. */
  isChange?: boolean;
  children?: ComponentChildren;
}

export function CheckoutCard({ checkout, isChange = false, children }: CardProps) {
  const { status, kind, shop, to_label: label, reference, note, done_at: doneAt, payer, bank, parts = [] } = checkout;
  const deadline = kind === 'payment' ? t.until : t.acceptBy;
  const rule = status === 'open' && !isChange && ruleOf(checkout);
  return (
    <section class="card stack">
      <div class={`checkout-head checkout-${status}`} aria-live="polite">
        {status !== 'open' && <Icon name={status === 'done' ? 'check' : 'close'} />}
        {status !== 'open' && <h2>{status === 'done' ? t.done[kind] : t[status]}</h2>}
        {shop && (
          <strong>
            <Text>{shop}</Text>
          </strong>
        )}
        <p class="amount">
          <Text>{askedText(checkout)}</Text>
        </p>
        {kind === 'mandate' && <p>{periodText(checkout)}</p>}
      </div>
      {rule && <p class="muted">{rule}</p>}
      {status === 'open' && checkout.accepts_vouchers && <p class="muted small center">{t.vouchers}</p>}
      <Facts
        items={[
          ...partFacts(parts, checkout.unit),
          !shop && [t.to, checkout.to],
          !!bank && [t.bank, <Text key="bank">{bank}</Text>],
          !!label && !shop && [t.unverifiedName, <Text key="name">{label}</Text>],
          !!reference && [t.reference, <Text key="reference">{reference}</Text>],
          !!note && [t.note, <Text key="note">{note}</Text>],
          !!payer && [t.payer, payer],
          doneAt ? [t.time, dateTime(doneAt)] : status !== 'cancelled' && [deadline, dateTime(checkout.until)],
        ]}
      />
      {children}
    </section>
  );
}

/** The ledger has checked the address, but a browser may still be unable to open it. */
function hostOf(url: string): string | undefined {
  try {
    return /^https?:/.test(url) ? new URL(url).host : undefined;
  } catch {
    return undefined;
  }
}

interface BackProps {
  url: string | undefined;
  kind: 'primary' | 'quiet';
  /** Finishes before the page is left. */
  onLeave?: () => Promise<unknown>;
}

export function BackToShop({ url, kind, onLeave }: BackProps) {
  const host = url && hostOf(url);
  if (!host) return null;
  const leave = (event: MouseEvent): void => {
    event.preventDefault();
    void onLeave?.().finally(() => location.assign(url));
  };
  return (
    <a class={`button button-${kind} checkout-back`} href={url} onClick={onLeave && leave}>
      {t.back(host)}
    </a>
  );
}
