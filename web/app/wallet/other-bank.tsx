// Payments to accounts on other ledgers: what the confirmation says, and the outcome afterwards.
import type { Client } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { findDeposit } from '../shared/deposits.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { GATEWAY_WAIT } from '../shared/other-banks.ts';
import type { RemoteRoute, Route } from '../shared/routing.ts';
import { Badge, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { useWallet, type Wallet } from './context.ts';
import type { Fact, Intent } from './flow.tsx';
import { reasons } from './reasons.ts';
import { type NameCheck, type Payment, remotePayment } from './remote-payment.ts';
import { results } from './results.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    match: 'The payee’s bank confirms this name:',
    closeMatch: 'The account holder’s name is similar to this one, but not the same. Check it with the payee:',
    noMatch: 'The account is not in this name. It may be a mistake or a scam, so check with the payee first:',
    unchecked: 'The account holder’s name has not been checked.',
    toShared: 'The payee and the amount are visible to all banks of the network. Your name and account are not.',
    perhapsShared: 'Depending on the payee’s account, the amount may be visible to all banks of the network.',
    fromShared:
      'Your account and the amount are visible to all banks of the network. ' +
      'The payee, the note and the reference are not.',
    final: 'The payment goes to another bank. Once that bank has accepted it, you cannot take it back.',
    waiting: 'The payment is being processed…',
    waitingHint: 'The amount has left your account. Do not pay again: your activity will show the result.',
    pending: 'Pending',
    returned: 'Returned',
    returnedTitle: 'The payment was returned',
    returnedHint: 'The payee was not paid, and the amount comes back to your account.',
    paidBefore: 'A payment with the same details was paid before. Do not pay again. This one comes back to you.',
    unknown: 'Status not available',
    reason: (code: string) => `The reason code is ${code}.`,
  },
  {
    match: '对方银行已确认户名：',
    closeMatch: '户名与以下名称相近但不一致，请向对方核实：',
    noMatch: '户名与以下名称不符，可能是填写错误或诈骗，请先向对方核实：',
    unchecked: '户名未经核实。',
    toShared: '收款方和金额对本网络的所有银行可见，你的姓名和账号不会公开。',
    perhapsShared: '视收款方的账户而定，金额可能对本网络的所有银行可见。',
    fromShared: '你的账号和金额对本网络的所有银行可见，收款方、备注和参考号不会公开。',
    final: '这是跨行付款，对方银行接收后无法撤回。',
    waiting: '付款处理中…',
    waitingHint: '款项已扣除，请勿重复付款。结果可在账单中查看。',
    pending: '处理中',
    returned: '已退回',
    returnedTitle: '付款已退回',
    returnedHint: '对方未收到款项，款项将退回你的账户。',
    paidBefore: '相同的款项此前已支付，请勿重复付款。本笔款项将退回你的账户。',
    unknown: '暂时无法查询状态',
    reason: (code) => `原因代码：${code}。`,
  },
);

/** Says if the amount will be public. */
export function PublicNotice({ route }: { route: Route }): JSX.Element | null {
  if (route.kind === 'deposit') return <Notice>{t.fromShared}</Notice>;
  if (route.kind === 'local' || route.tier === 'private') return null;
  return <Notice>{route.tier ? t.toShared : t.perhapsShared}</Notice>;
}

/** The same intent for a payee on another ledger. */
export function toOtherBank(wallet: Wallet, route: RemoteRoute, payment: Payment, intent: Intent): Intent {
  const details = (
    <>
      {intent.details}
      <PublicNotice route={route} />
      <p class="muted small">{t.final}</p>
    </>
  );
  const receipt = { ...intent.receipt, isOutbound: true, isDeposit: route.kind === 'deposit' };
  // Building the instructions opens a proxy account or stores a deposit's texts, so the review takes the payment instead.
  const subject = { payments: [{ payer: wallet.account, payee: payment.to, asset: payment.sum.of.asset }] };
  // Another bank has approved the shop's name, so the account is shown too.
  const account: Fact = receipt.toShop !== undefined && [words.to, payment.iban ?? payment.to];
  const facts = [...(intent.facts ?? []), account];
  return { ...intent, ...remotePayment(wallet, route, payment), facts, details, receipt, subject };
}

export function NameNotice({ name, match }: { name: string; match: NameCheck['match'] }): JSX.Element {
  if (match === 'not-available') return <Notice tone="warning">{t.unchecked}</Notice>;
  const notices = {
    match: ['success', t.match],
    'close-match': ['warning', t.closeMatch],
    'no-match': ['danger', t.noMatch],
  } as const;
  const [tone, text] = notices[match];
  return (
    <Notice tone={tone}>
      {text} <Text>{name}</Text>
    </Notice>
  );
}

interface Outbound {
  /** `TRANSACTION:INSTRUCTION`, whose first payment it is. */
  payment: string;
  payee: string;
  isDeposit?: boolean | undefined;
}

const DEPOSIT_STATES = { open: 'sent', accepted: 'settled', rejected: 'returned' };

interface Progress {
  state: string;
  reason_code?: string | undefined;
}

async function progressOf(
  client: Client,
  { payment, payee, isDeposit }: Outbound,
  wait: number,
): Promise<Progress | undefined> {
  if (isDeposit) {
    const deposit = await findDeposit(payment);
    return deposit && { state: DEPOSIT_STATES[deposit.status], reason_code: deposit.code };
  }
  const found = await client.find('/v1/outbound/{payment}', { path: { payment }, query: { wait } });
  return found?.payee === payee ? found : undefined;
}

/** Asks again and again, until the payment is settled or returned. */
function useOutbound(outbound: Outbound, wait: number, every: number) {
  const { client } = useWallet();
  const [ended, setEnded] = useState<Progress>();
  const load = async () => {
    const found = ended ?? (await progressOf(client, outbound, wait));
    if (found?.state === 'settled' || found?.state === 'returned') setEnded(found);
    return found;
  };
  const { data, error } = useLoad(load, [outbound.payment], { every: ended ? undefined : every });
  return { answer: ended ?? data, error };
}

interface ResultProps extends Outbound {
  amount: ComponentChildren;
  onDone: () => void;
  whenPaid?: ComponentChildren;
  children?: ComponentChildren;
}

/** The result of a payment that the payer's ledger has applied. Only its settlement is a success. */
export function OutboundResult({ payment, payee, isDeposit, whenPaid, children, ...shown }: ResultProps): JSX.Element {
  const { answer } = useOutbound({ payment, payee, isDeposit }, GATEWAY_WAIT, 1000);
  if (answer?.state === 'settled') {
    return (
      <ResultScreen tone="success" title={results.paid} {...shown}>
        {children}
        {whenPaid}
      </ResultScreen>
    );
  }
  if (answer?.state === 'returned') {
    const code = answer.reason_code ?? 'MS03';
    return (
      <ResultScreen tone="danger" title={t.returnedTitle} {...shown}>
        <p>{reasons[code] ?? t.reason(code)}</p>
        <p class="muted">{code === 'AM05' ? t.paidBefore : t.returnedHint}</p>
        {children}
      </ResultScreen>
    );
  }
  return (
    <ResultScreen tone="pending" title={t.waiting} {...shown}>
      <p class="muted">{t.waitingHint}</p>
      {children}
    </ResultScreen>
  );
}

/** Marks a debit that is not settled. */
export function OutboundBadge(outbound: Outbound): JSX.Element | null {
  const { answer, error } = useOutbound(outbound, 0, 5000);
  if (!answer) return error ? <Badge tone="warning">{t.unknown}</Badge> : null;
  if (answer.state === 'settled') return null;
  return answer.state === 'returned' ? <Badge tone="danger">{t.returned}</Badge> : <Badge>{t.pending}</Badge>;
}
