// Paying an account.
import { transfer } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { time } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { carriedIban, ibanIn } from '../shared/ibans.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { locatePayee, reachableAccount } from '../shared/payees.ts';
import { type Route, routeTo, shopNameBy } from '../shared/routing.ts';
import { Button, Empty, ErrorNotice, Field, Form, Notice, Text } from '../shared/ui/index.ts';
import { type Sum, sumText } from './assets.ts';
import { MINUTE, useWallet, type Wallet } from './context.ts';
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
import { NameNotice, toOtherBank } from './other-bank.tsx';
import { reasons } from './reasons.ts';
import { checkName, type Payment, sealedPartOf } from './remote-payment.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

export const payText = defineMessages(
  {
    title: 'Pay',
    send: 'Send',
    packet: 'Send a red packet instead',
    payee: 'Account to pay',
    with: 'Pay with',
    self: 'This is your own account.',
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    final: 'The payment arrives at once, and you cannot take it back.',
    similar: (at: string) => `You already sent this account the same amount at ${at}. Pay only if you mean to again.`,
    holder: 'Account holder’s name',
    holderHint: 'This account is at another bank, which checks the name before you pay. Leave it empty to skip that.',
    confirmAnyway: 'Pay anyway',
    payeeHint: 'An account number or an IBAN.',
  },
  {
    title: '付款',
    send: '转账',
    packet: '改为发红包',
    payee: '对方账号',
    with: '付款方式',
    self: '不能转给自己。',
    confirmTitle: '确认付款',
    confirm: '立即支付',
    final: '实时到账，付款后无法撤回。',
    similar: (at) => `你在 ${at} 已向该账户汇出过相同金额，请确认不是重复付款。`,
    holder: '对方户名',
    holderHint: '这是他行账户，付款前由对方银行核对户名。留空则不核对。',
    confirmAnyway: '仍要支付',
    payeeHint: '可填写账号或 IBAN。',
  },
);
const t = payText;

const SIMILAR_WITHIN = 10 * MINUTE;
export const NOTE_BYTES = 560;
/** In characters. */
const NAME_MAX = 140;
/** The answers to a name check after which a payment would only come back. */
const UNPAYABLE = ['AC01', 'AC04'];

/** Warns of an equal payment in the last minutes, which may have come from another device. */
function SimilarPayment({ to, sum }: { to: string; sum: Sum }): JSX.Element | null {
  const { account, client } = useWallet();
  const similar = useLoad(async () => {
    const from = String(Math.round(ledgerNow()) - SIMILAR_WITHIN);
    const { bookings } = await client.get('/v1/bookings', { query: { account, from, newest_first: true } });
    for (const booking of bookings) {
      const { direction, counterparty, asset, amount } = booking;
      const isEqual = direction === 'debit' && asset === sum.of.asset && BigInt(amount) === sum.amount;
      if (isEqual && ((await sealedPartOf(booking))?.to ?? counterparty) === to) return booking;
    }
    return undefined;
  }, []);
  return similar.data ? <Notice tone="warning">{t.similar(time(similar.data.time))}</Notice> : null;
}

/** `toName` is the name in the payee's code. */
export async function paymentIntent(wallet: Wallet, route: Route, payment: Payment, toName?: string): Promise<Intent> {
  const { to, iban, sum, name = '', note, reference } = payment;
  const [toShop, check] = await Promise.all([
    shopNameBy(route, to),
    route.kind === 'local' ? undefined : checkName(wallet, route, payment),
  ]);
  if (check?.reason && UNPAYABLE.includes(check.reason)) throw new UserError(reasons[check.reason]);
  const isDangerous = check?.match === 'close-match' || check?.match === 'no-match';
  const pays = { from: wallet.account, to, asset: sum.of.asset, amount: sum.amount, endToEndId: reference };
  const intent: Intent = {
    id: `pay:${to}:${pays.asset}:${sum.amount}:${JSON.stringify([reference ?? '', note ?? ''])}`,
    title: t.confirmTitle,
    confirm: isDangerous ? t.confirmAnyway : t.confirm,
    isDangerous,
    facts: [
      ...payeeFacts(iban ?? to, toName, toShop),
      note !== undefined && [words.note, <Text key="note">{note}</Text>],
    ],
    details: (
      <>
        {check && <NameNotice name={name} match={check.match} />}
        <SimilarPayment to={to} sum={sum} />
        {!check && <p class="muted small">{t.final}</p>}
      </>
    ),
    spends: [sum],
    pays,
    receipt: { result: 'paid', amount: sumText(sum), to, toName, toShop, next: '' },
    instructions: [transfer({ ...pays, remittance: note })],
  };
  return route.kind === 'local' ? intent : toOtherBank(wallet, route, { ...payment, name: name || toShop }, intent);
}

export function Pay({ asset, to }: { asset?: string; to?: string }): JSX.Element {
  const wallet = useWallet();
  const { account, client, review } = wallet;
  const { holding, field: choice } = useHoldingChoice(t.with, asset);
  const [payee, amount, note, holder] = [useInput(to), useInput(), useInput(), useInput()];
  const [asksName, setAsksName] = useState(false);
  const prepare = useAction(async (typed: string, sum: Sum, text: string) => {
    const recipient = ibanIn(typed) ? reachableAccount(await locatePayee(client, typed, sum.of.asset)) : typed;
    const route = await routeTo(recipient, sum.of.asset);
    const iban = carriedIban(recipient, typed);
    const payment = { to: recipient, iban, sum, name: holder.text.trim() || undefined, note: text || undefined };
    setAsksName(route.kind !== 'local');
    if (route.kind === 'local' || asksName) review(await paymentIntent(wallet, route, payment));
  });
  if (!holding) {
    return (
      <Screen title={t.send}>
        <Empty icon="wallet" title={words.nothingToSpend} />
      </Screen>
    );
  }
  const submit = () => {
    const recipient = ibanIn(payee.text) ?? readAccount(payee);
    const units = readAmount(amount, holding, holding.available);
    const text = readText(note, NOTE_BYTES);
    if (recipient === account) payee.fail(t.self);
    else if (recipient && units && text !== undefined) {
      prepare.run(recipient, { amount: units, of: holding }, text);
    }
  };
  return (
    <Screen title={t.send}>
      <Form onSubmit={submit}>
        <AccountField label={t.payee} hint={t.payeeHint} input={payee} />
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
      {!to && (
        <a class="button button-quiet" href={hrefOf('packet')}>
          {t.packet}
        </a>
      )}
    </Screen>
  );
}
