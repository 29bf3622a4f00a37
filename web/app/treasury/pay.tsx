// Entering one payment for approval.
import { normalizeAccount, transfer } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { money, parseAmount } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { locatePayees } from '../shared/payees.ts';
import { asStop, checkSimilar, UncheckedError } from '../shared/similar.ts';
import { Button, Empty, ErrorNotice, Field, Form, Notice, Select, Text } from '../shared/ui/index.ts';
import { optionOf } from '../wallet/assets.ts';
import { fileWords } from './file-words.ts';
import { noticesFor } from './file/other-ledgers.ts';
import { openPayees } from './file/storing.ts';
import { loadLabels } from './labels.ts';
import { propose, requestRoute, type Treasury, useTreasury } from './session.ts';
import { fits } from './wire.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'New payment',
    payee: 'Payee’s account',
    referenceHint: 'Such as the invoice number. It keeps the same invoice from being paid twice.',
    message: 'Message (optional)',
    available: (sum: string) => `${sum} available`,
    next: 'Review',
    noMoney: 'This account has no money yet',
    badPayee: 'Enter another account than your own, such as AB11-1001, and check its digits.',
    badAmount: 'Enter an amount above zero, such as 1250.00, without thousands separators.',
    badReference: 'Enter a reference of at most 36 letters, or 12 Chinese characters.',
    badMessage: 'The message can have at most 140 characters.',
    additional: 'This is an additional payment',
  },
  {
    title: '发起付款',
    payee: '收款账号',
    referenceHint: '例如发票号，用于防止同一张发票重复付款。',
    message: '附言（选填）',
    available: (sum) => `可用余额 ${sum}`,
    next: '下一步',
    noMoney: '本账户暂无资金',
    badPayee: '请输入对方账号（如 AB11-1001）并核对数字，不能是本账户。',
    badAmount: '请输入大于零的金额，例如 1250.00，不要带千位分隔符。',
    badReference: '请输入单号，最多 36 个字母或 12 个汉字。',
    badMessage: '附言最多 140 个字。',
    additional: '这确属另一笔款项',
  },
);

interface Draft {
  to: string;
  asset: string;
  amount: string;
  reference: string;
  message: string;
}

function payeeOf(text: string, own: string): string {
  try {
    const account = normalizeAccount(text);
    if (account !== own) return account;
  } catch {
    // The message below covers a wrong form and wrong check digits.
  }
  throw new UserError(t.badPayee);
}

async function askToSubmit(treasury: Treasury, draft: Draft, decimals: number): Promise<void> {
  const { account: from, client } = treasury;
  const [to, amount] = [payeeOf(draft.to, from), parseAmount(draft.amount, decimals)];
  const [endToEndId, message] = [draft.reference.trim(), draft.message.trim()];
  if (!amount) throw new UserError(t.badAmount);
  if (endToEndId === '' || !fits(endToEndId, 36)) throw new UserError(t.badReference);
  if (!fits(message, 560)) throw new UserError(t.badMessage);
  const payment = { from, to, asset: draft.asset, amount, endToEndId, remittance: message || undefined };
  const found = await checkSimilar(client, [payment]).catch(asStop);
  const similar = found instanceof Error ? found : undefined;
  const payees = await locatePayees(client, [{ payee: to, payeeName: '', asset: draft.asset }]);
  const notices = await noticesFor(payees);
  const [disputed] = await openPayees(treasury, payees);
  if (disputed) throw new UserError(fileWords.disputed(to));
  const labels = await loadLabels([draft.asset], [to]);
  const instructions = [transfer(payment)];
  treasury.ask({
    title: words.submit,
    confirm: words.submit,
    amount: labels.money(amount, draft.asset),
    facts: [
      [words.payee, labels.party(to)],
      [words.reference, <Text key="reference">{endToEndId}</Text>],
      message && [words.message, <Text key="message">{message}</Text>],
    ],
    details: (
      <>
        <Notice>{words.submitRule}</Notice>
        {notices.map((notice) => (
          <Notice key={notice}>{notice}</Notice>
        ))}
        {typeof found === 'string' && <Notice tone="warning">{found}</Notice>}
        {similar && <Notice tone="danger">{similar.message}</Notice>}
      </>
    ),
    subject: { instructions },
    consent: similar && (similar instanceof UncheckedError ? words.insist : t.additional),
    run: async (since) => {
      const check = () => checkSimilar(client, [payment], similar?.finding);
      treasury.go(requestRoute(await propose(treasury, 'pay', { since, instructions, check })), { replace: true });
    },
  });
}

export function Pay(): JSX.Element {
  const treasury = useTreasury();
  const { balances } = treasury;
  const [draft, setDraft] = useState<Draft>({ to: '', asset: '', amount: '', reference: '', message: '' });
  const balance = balances.find(({ asset }) => asset === draft.asset) ?? balances[0];
  const next = useAction(() => balance && askToSubmit(treasury, { ...draft, asset: balance.asset }, balance.decimals));
  if (!balance) return <Empty icon="wallet" title={t.noMoney} />;
  const bind = (name: keyof Draft) => ({
    value: draft[name],
    onValue: (value: string) => setDraft((old) => ({ ...old, [name]: value })),
  });
  const assets = balances.map(optionOf);
  return (
    <Form onSubmit={next.run}>
      <h2>{t.title}</h2>
      <Field label={t.payee} {...bind('to')} />
      {assets.length > 1 && <Select label={words.currency} {...bind('asset')} value={balance.asset} options={assets} />}
      <Field
        label={words.amount}
        inputMode="decimal"
        suffix={balance.asset}
        hint={t.available(money(balance.available, balance))}
        {...bind('amount')}
      />
      <Field label={words.reference} hint={t.referenceHint} {...bind('reference')} />
      <Field label={t.message} {...bind('message')} />
      <ErrorNotice error={next.error} />
      <Button type="submit" block busy={next.busy}>
        {t.next}
      </Button>
    </Form>
  );
}
