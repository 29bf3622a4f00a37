// What a sale earns in points: on the bill, where the cashier can name the customer, and after the payment.
import { normalizeAccount } from '@syndic/sdk';
import { useEffect, useRef } from 'preact/hooks';
import { readPaymentCode as readAccountCode } from '../shared/emv.ts';
import { isTransient, UserError } from '../shared/errors.ts';
import { dateTime, pointsText, shortAccount, type Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { isPaymentCode, readPaymentCode } from '../shared/payment-code.ts';
import { Button, IconButton } from '../shared/ui/index.ts';
import { amountFault } from './amounts.ts';
import { awardSale, catchUp, customersOf, loadEarned, loadRule, type Rule } from './awards.ts';
import { CodeSheet } from './code-sheet.tsx';
import { dueOf, paidOf, pointsPaidOf, type Sale } from './sale.ts';
import type { Till } from './session.ts';

const t = defineMessages(
  {
    earns: (points: string) => `Up to ${points}`,
    earnsSome: 'Earns points',
    add: 'Add customer',
    remove: 'Remove the customer',
    title: 'Who earns the points?',
    field: 'Customer’s payment code or account',
    hint: 'For cash and the card terminal. The code is not charged.',
    confirm: 'Add to the sale',
    unreadable: 'This is neither a payment code nor an account number. Scan or type it again.',
    own: 'This is the shop’s own account.',
    earned: (points: string) => `${points} earned`,
    setOff: (points: string) => `${points} set off against an earlier refund`,
    pending: (points: string) => `${points} pending`,
    waiting: (points: string, when: string) => `+${points}, available from ${when}`,
    cancelled: (points: string) => `The void cancels the ${points} that this sale earned.`,
    kept: (points: string) =>
      `The customer already has the ${points} that this sale earned, and gets that many fewer from later purchases.`,
    cancelledAny: 'The void cancels any points of this sale that are still waiting.',
    unknown: 'Points pending',
    none: 'No points for this sale',
    right: 'This till may not award points. A till that may will award them.',
    stock: 'The shop has too few points in stock. They are awarded once it has more.',
    limit: 'This till has reached its daily limit for points. They are awarded later.',
    other: 'They are awarded later. You can start the next sale.',
  },
  {
    earns: (points) => `本单最多可得 ${points}`,
    earnsSome: '本单可得积分',
    add: '添加顾客',
    remove: '移除顾客',
    title: '积分记给哪位顾客？',
    field: '顾客的付款码或账号',
    hint: '用于现金和刷卡支付，不会通过付款码扣款。',
    confirm: '添加到本单',
    unreadable: '这不是付款码或账号，请重新扫描或输入。',
    own: '这是本店自己的账户。',
    earned: (points) => `已获得 ${points}`,
    setOff: (points) => `${points}已抵扣此前退款的积分`,
    pending: (points) => `${points}待发放`,
    waiting: (points, when) => `+${points}，${when} 起可用`,
    cancelled: (points) => `本单获得的 ${points}随作废一并取消。`,
    kept: (points) => `本单的 ${points}已发放给顾客，将从今后消费所得的积分中扣回。`,
    cancelledAny: '本单尚未发放的积分随作废一并取消。',
    unknown: '积分待发放',
    none: '本单没有积分',
    right: '本收银台无权发放积分，将由有权限的收银台补发。',
    stock: '本店积分库存不足，补充后自动发放。',
    limit: '已达本收银台今日的积分限额，稍后自动补发。',
    other: '稍后自动补发，可以开始下一单。',
  },
);

const CATCH_UP_EVERY = 5 * 60_000;
const RETRY_AFTER = 15_000;
const TICK = 2000;

const pointsOf = (amount: bigint, { decimals }: Unit): string => pointsText(amount, decimals);

/** Makes the awards that are due, at the start and then at intervals, also in a hidden tab. */
export function useCatchUp(till: Till): void {
  const wait = Number(useRule(till)?.wait ?? 0);
  const every = wait > 0 ? Math.min(Math.max(wait, RETRY_AFTER), CATCH_UP_EVERY) : CATCH_UP_EVERY;
  const interval = useRef(every);
  interval.current = every;
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let [isStopped, shouldRetry, last] = [false, false, -Infinity];
    // The interval is in the ledger's time, which jumps after a device's sleep, and on a test network.
    const run = async (): Promise<void> => {
      if (Math.abs(ledgerNow() - last) >= (shouldRetry ? RETRY_AFTER : interval.current)) {
        last = ledgerNow();
        shouldRetry = await catchUp(till).then(() => false, isTransient);
      }
      if (!isStopped) timer = setTimeout(() => void run(), TICK);
    };
    void run();
    return () => {
      isStopped = true;
      clearTimeout(timer);
    };
  }, [till.signer.publicKey, till.awardAssets.join()]);
}

export const useRule = (till: Till): Rule | undefined =>
  useLoad(() => loadRule(till), [till.account], { every: 60_000 }).data ?? undefined;

/**
 * Awards a paid sale's points. Returns the lines that say what it has earned, and advice for the cashier. `refunds`
 * changes with each refund, which can lower them.
 */
export function useEarned(till: Till, sale: Sale, refunds = ''): { lines: string[]; advice?: string } {
  const rule = useRule(till);
  const hasCustomer = sale.step.name === 'paid' && customersOf(sale).length > 0;
  const { data, reload } = useLoad(async () => (hasCustomer ? awardSale(till, sale) : null), [sale.id, refunds]);
  // Only a new block makes an award due, so this asks until the node agrees.
  useEffect(() => {
    const timer = setInterval(() => (data?.dueAt ?? Infinity) <= ledgerNow() && reload(), TICK);
    return () => clearInterval(timer);
  }, [data]);
  const isExpected = hasCustomer && rule?.currency === sale.unit.asset;
  if (!data) return { lines: isExpected ? [data === null ? t.none : t.unknown] : [] };
  const { unit, awarded, setOff, due, pending, dueAt = 0, hindrance = 'other' } = data;
  const line = (amount: bigint, text: (points: string) => string) =>
    amount > 0n ? [text(pointsOf(amount, unit))] : [];
  const waiting = line(pending, (points) => t.waiting(points, dateTime(dueAt)));
  const lines = [...line(awarded, t.earned), ...waiting, ...line(setOff, t.setOff), ...line(due, t.pending)];
  return { lines: lines.length > 0 ? lines : [t.none], advice: due > 0n ? t[hindrance] : undefined };
}

/** What a void does to the points that the sale earned. It is read once, so that it stays after the void. */
export function useAwardNote(till: Till, sale: Sale): string | undefined {
  const rule = useRule(till);
  const { data } = useLoad(() => loadEarned(till, sale), [sale.id]);
  if (!data) return rule?.wait !== undefined && customersOf(sale).length > 0 ? t.cancelledAny : undefined;
  const { unit, awarded, due, pending } = data;
  const notes = [
    pending + due > 0n && t.cancelled(pointsOf(pending + due, unit)),
    awarded > 0n && t.kept(pointsOf(awarded, unit)),
  ];
  return notes.filter(Boolean).join(' ');
}

interface EarningProps {
  sale: Sale;
  rule: Rule | undefined;
  onAdd: () => void;
  onRemove: () => void;
}

/**
 * An upper bound, which needs neither a connection nor the customer. The node calculates the award for each payment of
 * the sale, and sets off the customer's earlier refunds.
 */
export function Earning({ sale, rule, onAdd, onRemove }: EarningProps) {
  if (rule?.currency !== sale.unit.asset) return null;
  const amount = amountFault(sale) ? 0n : dueOf(sale) + paidOf(sale) - pointsPaidOf(sale);
  const points = (amount / BigInt(rule.per)) * BigInt(rule.points);
  return (
    <div class="spread till-earning">
      <span>{amount > 0n ? t.earns(pointsOf(points, rule.unit)) : t.earnsSome}</span>
      {sale.customer ? (
        <span class="till-customer">
          <span class="mono">{shortAccount(sale.customer)}</span>
          <IconButton icon="close" label={t.remove} onClick={onRemove} />
        </span>
      ) : (
        <Button kind="quiet" small icon="user" onClick={onAdd}>
          {t.add}
        </Button>
      )}
    </div>
  );
}

/** The account in a payment code, in a wallet's code for receiving money, or as typed. */
async function accountIn(text: string): Promise<string> {
  if (isPaymentCode(text)) return readPaymentCode(text, '').account;
  const coded = text.startsWith('0002') ? readAccountCode(text, await ownNetwork()) : undefined;
  try {
    return normalizeAccount(coded?.account ?? text.normalize('NFKC'));
  } catch {
    throw new UserError(t.unreadable);
  }
}

interface CustomerProps {
  till: Till;
  onCustomer: (account: string) => void;
  onClose: () => void;
}

export function CustomerSheet({ till, onCustomer, onClose }: CustomerProps) {
  const add = async (given: string): Promise<void> => {
    const account = await accountIn(given);
    if (account === till.account) throw new UserError(t.own);
    onCustomer(account);
  };
  return <CodeSheet title={t.title} label={t.field} hint={t.hint} confirm={t.confirm} onCode={add} onClose={onClose} />;
}
