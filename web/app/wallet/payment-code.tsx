// The payment code that a till scans: choosing its limit, showing it, and confirming a charge above the limit.
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { dateTime, decimalText } from '../shared/format.ts';
import { useLoad, useNow, useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, isConnected, ledgerNow } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { derivePaymentCode, grantPaymentCode, revokePaymentCode, typedForm } from '../shared/payment-code.ts';
import { nameInNote } from '../shared/payment-details.ts';
import { store } from '../shared/store.ts';
import { Button, Empty, Facts, Form, Loaded, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { QrCode } from '../shared/ui/qr.tsx';
import { availableOf, type Holding, type Sum, sumText } from './assets.ts';
import { MINUTE, type Session, useWallet } from './context.ts';
import { AmountField, readAmount, useHoldingChoice, useInput } from './fields.tsx';
import { type Fact, payeeFacts } from './flow.tsx';
import { OutboundResult } from './other-bank.tsx';
import { type Charge, CODE_VALID_FOR, type CodePayment, type CodeState } from './payment-code-state.ts';
import { confirmCharge, loadCodeState } from './payment-code-state.ts';
import { results } from './results.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    with: 'Pay with',
    limit: 'Pay without asking, up to',
    rule: 'The code pays once, within two minutes. For more than this limit, the wallet asks you first.',
    otherBanks: 'At a shop on the shared ledger, all banks of the network see the amount, but not who paid.',
    show: 'Show the code',
    pays: (limit: string) => `Pays once, up to ${limit}. Above that, you confirm here.`,
    left: (time: string) => `Valid for ${time}`,
    long: 'Long form, for older tills',
    private: 'Anyone who has this code can take that payment. Show it only to the cashier.',
    cancel: 'Cancel the code',
    ended: 'This code is no longer valid',
    again: 'Show a new code',
    asks: 'This is above your limit. Nothing has been paid yet.',
    short: (sum: string) => `You do not have enough for this. Available: ${sum}`,
    confirmTitle: 'Confirm the payment',
    confirm: 'Pay now',
    final: 'The payment arrives at once, and you cannot take it back.',
    activity: 'See the payee in your activity',
  },
  {
    with: '付款方式',
    limit: '免确认限额',
    rule: '付款码两分钟内有效，仅可支付一次。超过限额时，需要你在卡包中确认。',
    otherBanks: '如果商家在共享账本上，金额对本网络的所有银行可见，但付款人不会公开。',
    show: '出示付款码',
    pays: (limit) => `仅可支付一次，${limit} 以内免确认，超出时需在此确认。`,
    left: (time) => `剩余有效时间 ${time}`,
    long: '完整付款码（旧版收银台使用）',
    private: '凭此码即可扣款，请只向收银员出示，不要截图发给他人。',
    cancel: '作废付款码',
    ended: '付款码已失效',
    again: '刷新付款码',
    asks: '金额超过免确认限额，目前尚未扣款。',
    short: (sum) => `余额不足，可用 ${sum}`,
    confirmTitle: '确认付款',
    confirm: '立即支付',
    final: '实时到账，付款后无法撤回。',
    activity: '在账单中查看收款方',
  },
);

/** In whole units of the currency. */
const DEFAULT_LIMIT = 50n;
const REFRESH_EVERY = 1500;

const limitName = (account: string, asset: string): string => `wallet.code-limit.${account}.${asset}`;

const lastCodeName = (account: string): string => `wallet.last-code.${account}`;
/** Longer than a till waits for a confirmation. */
const RESUME_WITHIN = 10 * MINUTE;

/** The expiry of the last code, if it can still pay, awaits a confirmation, or has paid without being shown as paid. */
async function findCodeToResume(session: Session): Promise<string | undefined> {
  const until = await store.get<number>(lastCodeName(session.account));
  if (until === undefined || until + RESUME_WITHIN < ledgerNow()) return undefined;
  const { limit, payment, charges } = await loadCodeState(session, String(until));
  const isCurrent = limit !== undefined && (payment !== undefined || until > ledgerNow());
  return isCurrent || charges.length > 0 ? String(until) : undefined;
}

const forgetCode = (account: string, until: string) =>
  store.update<number | undefined>(lastCodeName(account), (last) => (String(last) === until ? undefined : last));

export function NewPaymentCode(): JSX.Element {
  const wallet = useWallet();
  const last = useLoad(async () => ({ until: await findCodeToResume(wallet) }), []);
  const until = last.data?.until;
  useEffect(() => {
    if (until) wallet.go(`payment-code/${until}`, { replace: true });
  }, [until]);
  if (last.data && !until) return <CodeChoice />;
  return (
    <Screen title={words.paymentCode}>
      <Loaded of={last}>{() => <></>}</Loaded>
    </Screen>
  );
}

function CodeChoice(): JSX.Element {
  const { account } = useWallet();
  const { holding, field } = useHoldingChoice(t.with, undefined, ({ kind }) => kind === 'currency');
  const asset = holding?.asset ?? '';
  const usual = useLoad(() => store.get<string>(limitName(account, asset)), [asset]);
  return (
    <Screen title={words.paymentCode}>
      {field}
      {holding ? (
        <Loaded of={usual}>{(limit) => <LimitForm key={asset} of={holding} usual={limit} />}</Loaded>
      ) : (
        <>
          <Empty icon="wallet" title={words.noMoney} />
          <a class="button button-primary" href={hrefOf('top-up')}>
            {words.topUp}
          </a>
        </>
      )}
    </Screen>
  );
}

function LimitForm({ of, usual }: { of: Holding; usual: string | undefined }): JSX.Element {
  const { account, identity, status, perform } = useWallet();
  const isOnline = useObservable(isConnected);
  const network = useLoad(ownNetwork, []).data;
  const typed = useInput(decimalText(usual ?? DEFAULT_LIMIT * 10n ** BigInt(of.decimals), of.decimals));
  const submit = () => {
    const limit = readAmount(typed, of);
    if (!limit) return;
    const until = Math.round(ledgerNow()) + CODE_VALID_FOR;
    perform({
      // Each code is its own intent. Otherwise a second tab would show the first tab's payment as its own.
      id: `payment-code:${until}`,
      receipt: { result: 'paymentCodeReady', next: `payment-code/${until}`, isShownByNext: true },
      instructions: async () => {
        await store.set(limitName(account, of.asset), String(limit));
        await store.set(lastCodeName(account), until);
        const code = derivePaymentCode(identity.seed, account, until, await chainId());
        return [grantPaymentCode(code, { asset: of.asset, limit, until })];
      },
    });
  };
  return (
    <Form onSubmit={submit}>
      <AmountField input={typed} of={of} label={t.limit} available={of.available} />
      <p class="muted small">{t.rule}</p>
      {network?.sharedChain && <p class="muted small">{t.otherBanks}</p>}
      {!isOnline && <Notice tone="warning">{words.codeNeedsConnection}</Notice>}
      <Button type="submit" icon="qr" block disabled={!isOnline || status !== 'active'}>
        {t.show}
      </Button>
    </Form>
  );
}

export function PaymentCodeScreen({ until }: { until: string }): JSX.Element {
  const wallet = useWallet();
  const state = useLoad(() => loadCodeState(wallet, until), [until], { every: REFRESH_EVERY });
  // The ledger forgets an expired code, and with it a payment that lacks the code's reference.
  const seen = useRef<CodePayment | undefined>(undefined);
  const payment = (seen.current = state.data?.payment ?? seen.current);
  const isPaid = payment !== undefined;
  useLoad(async () => isPaid && forgetCode(wallet.account, until), [isPaid]);
  return (
    <Screen title={words.paymentCode}>
      {payment ? <Paid {...payment} /> : <Loaded of={state}>{(data) => <Unpaid until={until} state={data} />}</Loaded>}
    </Screen>
  );
}

function Unpaid({ until, state }: { until: string; state: CodeState }): JSX.Element {
  const { account, status, go, perform } = useWallet();
  const { code, limit, charges } = state;
  const seconds = Math.ceil((Number(until) - useNow()) / 1000);
  const isValid = limit !== undefined && seconds > 0;
  const again = () => void forgetCode(account, until).finally(() => go('payment-code', { replace: true }));
  const cancel = () => {
    perform({
      id: `payment-code-cancel:${until}`,
      receipt: { result: 'paymentCodeCancelled', next: '', isShownByNext: true },
      instructions: [revokePaymentCode(code)],
    });
  };
  return (
    <>
      {charges.map((charge) => (
        <ChargeCard key={charge.request.request} until={until} charge={charge} />
      ))}
      {charges.length === 0 && limit && isValid && status === 'active' && (
        <Code text={code.text} limit={limit} seconds={seconds} />
      )}
      {charges.length === 0 && !isValid && <Empty icon="clock" title={t.ended} />}
      {isValid ? (
        <Button kind="quiet" block onClick={cancel}>
          {t.cancel}
        </Button>
      ) : (
        <Button kind="secondary" icon="refresh" block onClick={again}>
          {t.again}
        </Button>
      )}
    </>
  );
}

function Code({ text, limit, seconds }: { text: string; limit: Sum; seconds: number }): JSX.Element {
  return (
    <>
      <section class="card stack center">
        <QrCode text={text} label={words.paymentCode} />
        <p class="wallet-payment-code mono" data-testid="payment-code">
          {typedForm({ text })}
        </p>
        <p>{t.pays(sumText(limit))}</p>
        <p role="timer" class="wallet-timer">
          {t.left(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}
        </p>
      </section>
      <p class="muted small center">{t.private}</p>
      <details class="muted small center">
        <summary>{t.long}</summary>
        <p class="wallet-payment-code mono">{text}</p>
      </details>
    </>
  );
}

function ChargeCard({ until, charge }: { until: string; charge: Charge }): JSX.Element {
  const wallet = useWallet();
  const { request, sum, shop } = charge;
  const facts = payeeFacts(request.to, request.to_label, shop);
  const available = availableOf(wallet.holdings, sum.of.asset);
  const review = () => {
    wallet.review({
      id: `request-pay:${request.request}:${sum.amount}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts,
      details: <p class="muted small">{t.final}</p>,
      spends: [sum],
      receipt: { result: 'paid', amount: sumText(sum), to: request.to, toShop: shop, next: '' },
      instructions: () => confirmCharge(wallet, until, charge),
    });
  };
  return (
    <section class="card stack">
      <Notice tone="warning">{t.asks}</Notice>
      <p class="amount center">
        <Text>{sumText(sum)}</Text>
      </p>
      <Facts items={facts} />
      {available < sum.amount && <Notice tone="danger">{t.short(sumText({ amount: available, of: sum.of }))}</Notice>}
      <Button block disabled={available < sum.amount} onClick={review}>
        {words.review}
      </Button>
    </section>
  );
}

function Paid({ sum, booking, shop, isOutbound }: CodePayment): JSX.Element | null {
  const { go, isFlowShown } = useWallet();
  // A confirmed charge has its own result, which this must not cover.
  if (isFlowShown) return null;
  const payee = booking?.counterparty;
  const facts: Fact[] = [
    ...(payee === undefined ? [] : payeeFacts(payee, booking && isOutbound ? nameInNote(booking) : undefined, shop)),
    booking && [words.time, dateTime(booking.time)],
  ];
  const done = () => go('', { replace: true });
  if (isOutbound && booking && payee) {
    return <OutboundResult payment={booking.payment} payee={payee} amount={sumText(sum)} facts={facts} onDone={done} />;
  }
  return (
    <ResultScreen tone="success" title={results.paid} amount={sumText(sum)} facts={facts} onDone={done}>
      {!booking && <a href={hrefOf('activity')}>{t.activity}</a>}
    </ResultScreen>
  );
}
