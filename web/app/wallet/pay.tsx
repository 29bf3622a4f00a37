// Paying an account.
import { type Client, transfer } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PaymentCode } from '../shared/emv.ts';
import { time } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { currentShopName } from '../shared/shops.ts';
import { Button, Empty, ErrorNotice, Field, Form, Notice, Text } from '../shared/ui/index.ts';
import { type Sum, sumText } from './assets.ts';
import { MINUTE, useWallet } from './context.ts';
import {
  AccountField,
  AmountField,
  bind,
  readAccount,
  readAmount,
  readText,
  useHoldingChoice,
  useInput,
} from './fields.tsx';
import { type Intent, payeeFacts } from './flow.tsx';
import { addPayee, isAtOtherBank, NameNotice } from './other-bank.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

export const payText = defineMessages(
  {
    title: 'Pay',
    payee: 'Account to pay',
    with: 'Pay with',
    self: 'This is your own account.',
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    final: 'The payment arrives at once, and you cannot take it back.',
    similar: (at: string) => `You already paid this account the same amount at ${at}. Pay only if you mean to again.`,
    holder: 'Account holder’s name',
    holderHint: 'This account is at another bank, which checks the name before you pay. Leave it empty to skip that.',
    confirmAnyway: 'Pay anyway',
    otherBank: 'The payment goes to another bank. Once that bank has accepted it, you cannot take it back.',
  },
  {
    title: '转账',
    payee: '对方账号',
    with: '付款方式',
    self: '不能转给自己。',
    confirmTitle: '确认付款',
    confirm: '立即支付',
    final: '实时到账，付款后无法撤回。',
    similar: (at) => `你在 ${at} 已向该账户支付过相同金额，请确认不是重复付款。`,
    holder: '对方户名',
    holderHint: '这是他行账户，付款前由对方银行核对户名。留空则不核对。',
    confirmAnyway: '仍要支付',
    otherBank: '这是跨行付款，对方银行接收后无法撤回。',
  },
);
const t = payText;

const SIMILAR_WITHIN = 10 * MINUTE;
export const NOTE_BYTES = 560;
/** In characters. */
const NAME_MAX = 140;

/** Warns of an equal payment in the last minutes, which may have come from another device. */
function SimilarPayment({ to, sum }: { to: string; sum: Sum }): JSX.Element | null {
  const { account, client } = useWallet();
  const similar = useLoad(async () => {
    const from = String(Math.round(ledgerNow()) - SIMILAR_WITHIN);
    const { bookings } = await client.get('/v1/bookings', { query: { account, from, newest_first: true } });
    return bookings.find(
      ({ direction, counterparty, asset, amount }) =>
        direction === 'debit' && counterparty === to && asset === sum.of.asset && BigInt(amount) === sum.amount,
    );
  }, []);
  return similar.data ? <Notice tone="warning">{t.similar(time(similar.data.time))}</Notice> : null;
}

export async function paymentIntent(
  from: string,
  to: string,
  sum: Sum,
  note: string,
  code?: Pick<PaymentCode, 'name' | 'reference'>,
): Promise<Intent> {
  const toShop = await currentShopName(to);
  const { amount, of } = sum;
  const references = { ...(note && { remittance: note }), ...(code?.reference && { endToEndId: code.reference }) };
  const toName = code?.name;
  return {
    id: `pay:${to}:${of.asset}:${amount}:${JSON.stringify([code?.reference ?? '', note])}`,
    title: t.confirmTitle,
    confirm: t.confirm,
    facts: [...payeeFacts(to, toName, toShop), note !== '' && [words.note, <Text key="note">{note}</Text>]],
    details: (
      <>
        <SimilarPayment to={to} sum={sum} />
        <p class="muted small">{t.final}</p>
      </>
    ),
    spends: [sum],
    pays: { from, to, asset: of.asset, amount, endToEndId: code?.reference },
    receipt: { result: 'paid', amount: sumText(sum), to, toName, toShop, next: '' },
    instructions: [transfer({ from, to, asset: of.asset, amount, ...references })],
  };
}

/** The same payment to a customer of another bank, with that bank's answer about the name. */
export async function toOtherBank(client: Client, intent: Intent, from: string, to: string, sum: Sum, name: string) {
  const match = await addPayee(client, from, to, name);
  const details = (
    <>
      <NameNotice name={name} match={match} />
      <SimilarPayment to={to} sum={sum} />
      <p class="muted small">{t.otherBank}</p>
    </>
  );
  const isDoubtful = match === 'close-match' || match === 'no-match';
  const warning = isDoubtful && { confirm: t.confirmAnyway, isDangerous: true };
  return { ...intent, ...warning, details, receipt: { ...intent.receipt, isOutbound: true } };
}

export function Pay({ asset, to }: { asset?: string; to?: string }): JSX.Element {
  const { account, client, review } = useWallet();
  const { holding, field: choice } = useHoldingChoice(t.with, asset);
  const [payee, amount, note, holder] = [useInput(to), useInput(), useInput(), useInput()];
  const [asksName, setAsksName] = useState(false);
  const prepare = useAction(async (recipient: string, sum: Sum, text: string) => {
    const intent = await paymentIntent(account, recipient, sum, text);
    const isOutbound = await isAtOtherBank(client, account, recipient);
    setAsksName(isOutbound);
    if (!isOutbound) review(intent);
    else if (asksName) review(await toOtherBank(client, intent, account, recipient, sum, holder.text.trim()));
  });
  if (!holding) {
    return (
      <Screen title={t.title}>
        <Empty icon="wallet" title={words.nothingToSpend} />
      </Screen>
    );
  }
  const submit = () => {
    const [recipient, units] = [readAccount(payee), readAmount(amount, holding, holding.available)];
    const text = readText(note, NOTE_BYTES);
    if (recipient === account) payee.fail(t.self);
    else if (recipient && units && text !== undefined) {
      prepare.run(recipient, { amount: units, of: holding }, text);
    }
  };
  return (
    <Screen title={t.title}>
      <Form onSubmit={submit}>
        <AccountField label={t.payee} input={payee} />
        {asksName && (
          <Field label={t.holder} hint={t.holderHint} maxLength={NAME_MAX} autocomplete="off" {...bind(holder)} />
        )}
        {choice}
        <AmountField input={amount} of={holding} available={holding.available} />
        <Field label={words.optionalNote} autocomplete="off" {...bind(note)} />
        <ErrorNotice error={prepare.error} />
        <Button type="submit" kind="primary" busy={prepare.busy} block>
          {words.review}
        </Button>
      </Form>
    </Screen>
  );
}
