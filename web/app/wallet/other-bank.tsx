// Payments from a private ledger to customers of other banks: the name check before, and the outcome afterwards.
import type { Api, Client } from '@syndic/sdk';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isAt, otherBanks } from '../shared/other-banks.ts';
import { Badge, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { useWallet } from './context.ts';
import { reasons } from './reasons.ts';
import { results } from './results.ts';

const t = defineMessages(
  {
    match: 'The payee’s bank confirms this name:',
    closeMatch: 'The account holder’s name is similar to this one, but not the same. Check it with the payee:',
    noMatch: 'The account is not in this name. It may be a mistake or a scam, so check with the payee first:',
    unchecked: 'The account holder’s name has not been checked.',
    waiting: 'Waiting for the payee’s bank…',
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
    waiting: '等待对方银行处理…',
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

/** How long the gateway may wait with an answer, in milliseconds. */
const WAIT = 10_000;

export const isAtOtherBank = async (client: Client, payer: string, payee: string): Promise<boolean> =>
  isAt(await otherBanks(client, payer, [payee]), payee);

/**
 * Opens the payee's proxy account, and has its bank check the name if there is one. Any failure counts as no check: the
 * confirmation says so, and the ledger refuses a payment to an account that is not open.
 */
export async function addPayee(client: Client, payer: string, payee: string, name: string): Promise<Api['NameMatch']> {
  const query = { payer, payee, name: name === '' ? undefined : name, wait: WAIT };
  const answer = await client.get('/v1/payees', { query }).catch(() => undefined);
  if (answer?.payee !== payee) return 'not-available';
  client.requireHeight(answer.height);
  return answer.result ?? 'not-available';
}

export function NameNotice({ name, match }: { name: string; match: Api['NameMatch'] }): JSX.Element {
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
}

/** Asks the gateway again and again, until the payment is settled or returned. */
function useOutbound({ payment, payee }: Outbound, wait: number, every: number) {
  const { client } = useWallet();
  const [ended, setEnded] = useState<Api['OutboundPayment']>();
  const load = async () => {
    if (ended) return ended;
    const found = await client.find('/v1/outbound/{payment}', { path: { payment }, query: { wait } });
    if (found?.payee !== payee) return undefined;
    if (found.state === 'settled' || found.state === 'returned') setEnded(found);
    return found;
  };
  const { data, error } = useLoad(load, [payment], { every: ended ? undefined : every });
  return { answer: ended ?? data, error };
}

interface ResultProps extends Outbound {
  amount: ComponentChildren;
  facts: ([string, ComponentChildren] | false | undefined)[];
  onDone: () => void;
  children: ComponentChildren;
}

/** The result of a payment that the private ledger has applied. Only its settlement is a success. */
export function OutboundResult({ payment, payee, children, ...shown }: ResultProps): JSX.Element {
  const { answer } = useOutbound({ payment, payee }, WAIT, 1000);
  if (answer?.state === 'settled') {
    return (
      <ResultScreen tone="success" title={results.paid} {...shown}>
        {children}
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
