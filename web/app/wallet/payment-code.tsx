// The payment code that a till scans: choosing its limit, showing it, and confirming a charge above the limit.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { dateTime, decimalText } from '../shared/format.ts';
import { useAction, useLoad, useNow, useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, isConnected, ledgerNow } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { CODE_VOUCHERS_MAX, derivePaymentCode, grantPaymentCode, typedForm } from '../shared/payment-code.ts';
import { nameInNote } from '../shared/payment-details.ts';
import type { Part } from '../shared/payment-parts.ts';
import { store } from '../shared/store.ts';
import { Button, Empty, ErrorNotice, Facts, Form, Loaded, Loading } from '../shared/ui/index.ts';
import { Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { partFacts } from '../shared/ui/payment-parts.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import { acceptingShops, nameOfShop, shopWords } from '../shared/voucher-shops.ts';
import { isExpired, voucherValue } from '../shared/voucher.ts';
import { availableOf, type Holding, loadHoldings, type Sum, sumText } from './assets.ts';
import { MINUTE, type Session, useWallet } from './context.ts';
import { AmountField, readAmount, useHoldingChoice, useInput } from './fields.tsx';
import { type Fact, payeeFacts } from './flow.tsx';
import { OutboundResult } from './other-bank.tsx';
import { type Charge, CODE_VALID_FOR, type CodePayment, type CodeState, endForCharge } from './payment-code-state.ts';
import { endings, loadCodeState, presentWith, takeBack, withdrawals, withStatus } from './payment-code-state.ts';
import { results } from './results.ts';
import { hrefOf, Screen } from './screen.tsx';
import { payingWith, useTenders } from './tenders.tsx';
import { mostOf, VoucherChoice, type VoucherOption } from './voucher-choice.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    with: 'Pay with',
    limit: 'Pay without asking, up to',
    rule: 'The code pays once, within two minutes. For more than this limit, the wallet asks you first.',
    otherBanks: 'At a shop on the shared ledger, all banks of the network see the amount, but not who paid.',
    add: 'Add up to two vouchers or gift cards',
    addRule: 'They pay first, and the limit applies only to money. Anything that the shop does not use comes back.',
    carries: (vouchers: string) => `With ${vouchers}`,
    redeemed: 'The shop has redeemed:',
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
    add: '同时使用卡券（最多两张）',
    addRule: '优先用卡券抵扣，限额只针对余额支付的部分。未使用的卡券会退回卡包。',
    carries: (vouchers) => `同时使用 ${vouchers}`,
    redeemed: '商家已核销：',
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
  const { limit, payment, covered, charges } = await loadCodeState(session, String(until));
  const isCurrent = limit !== undefined && (payment !== undefined || until > ledgerNow());
  return isCurrent || covered || charges.length > 0 ? String(until) : undefined;
}

const forgetCode = (account: string, until: string) =>
  store.update<number | undefined>(lastCodeName(account), (last) => (String(last) === until ? undefined : last));

/** `wanted` are the vouchers to add to the code, or the points to pay with. */
export function NewPaymentCode({ wanted = [] }: { wanted?: string[] }): JSX.Element {
  const wallet = useWallet();
  // The wallet's own holdings may not yet have the vouchers that the last code has just given back.
  const load = () => Promise.all([findCodeToResume(wallet), loadHoldings(wallet.client, wallet.account)]);
  const last = useLoad(load, []);
  const [until, holdings] = last.data ?? [];
  useEffect(() => {
    if (until) wallet.go(`payment-code/${until}`, { replace: true });
  }, [until]);
  if (holdings && !until) return <CodeChoice holdings={holdings} wanted={wanted} />;
  return (
    <Screen title={words.paymentCode}>
      <Loaded of={last}>{() => <></>}</Loaded>
    </Screen>
  );
}

interface ChoiceProps {
  holdings: Holding[];
  wanted: string[];
}

function CodeChoice({ holdings, wanted }: ChoiceProps): JSX.Element {
  const { account } = useWallet();
  const first = holdings.find((each) => each.asset === wanted[0]);
  const initial = first?.voucher?.terms.currency ?? first?.asset;
  const { holding, field } = useHoldingChoice(t.with, initial, ({ kind }) => ['currency', 'points'].includes(kind));
  const asset = holding?.asset ?? '';
  const usual = useLoad(() => store.get<string>(limitName(account, asset)), [asset]);
  return (
    <Screen title={words.paymentCode}>
      {field}
      {holding ? (
        <Loaded of={usual}>
          {(limit) => <LimitForm key={asset} of={holding} usual={limit} holdings={holdings} wanted={wanted} />}
        </Loaded>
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

/** The shop is not known yet, so any voucher in the code's currency that the ledger lets its holder present. */
const canAdd = ({ voucher, available, isFrozen }: Holding, currency: string): boolean =>
  voucher?.terms.currency === currency &&
  available > 0n &&
  !isFrozen &&
  !isExpired(voucher) &&
  Number(voucher.terms.from) <= ledgerNow();

function optionOf(holding: Holding): VoucherOption[] {
  const { asset, name, voucher, available } = holding;
  if (!voucher) return [];
  const [shop, ...others] = acceptingShops(voucher);
  const where = shop && nameOfShop(shop) + (others.length > 0 ? shopWords.more(others.length) : '');
  const detail = [voucherValue(voucher, available), where].filter(Boolean).join(' · ');
  return [{ asset, name, detail, most: mostOf(holding) }];
}

function LimitForm({ of, usual, holdings, wanted }: ChoiceProps & { of: Holding; usual: string | undefined }) {
  const { account, identity, status, perform } = useWallet();
  const isOnline = useObservable(isConnected);
  const network = useLoad(ownNetwork, []).data;
  const typed = useInput(decimalText(usual ?? DEFAULT_LIMIT * 10n ** BigInt(of.decimals), of.decimals));
  const cards = holdings.filter((holding) => canAdd(holding, of.asset));
  const cardsOf = (assets: string[]) => assets.flatMap((asset) => cards.filter((card) => card.asset === asset));
  const [chosen, setChosen] = useState(() => cardsOf(wanted.slice(0, CODE_VOUCHERS_MAX)).map(({ asset }) => asset));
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
        const grant = grantPaymentCode(code, { asset: of.asset, limit, until });
        return [grant, ...presentWith(code, cardsOf(chosen), until)];
      },
    });
  };
  return (
    <Form onSubmit={submit}>
      <AmountField input={typed} of={of} label={t.limit} available={of.available} />
      <p class="muted small">{t.rule}</p>
      {cards.length > 0 && (
        <VoucherChoice
          legend={t.add}
          options={cards.flatMap(optionOf)}
          chosen={chosen}
          limit={CODE_VOUCHERS_MAX}
          onChoose={setChosen}
        />
      )}
      {chosen.length > 0 && <p class="muted small">{t.addRule}</p>}
      {network?.sharedChain && <p class="muted small">{t.otherBanks}</p>}
      {!isOnline && <Notice tone="warning">{words.codeNeedsConnection}</Notice>}
      <Button type="submit" icon="qr" block disabled={!isOnline || status !== 'active'}>
        {t.show}
      </Button>
    </Form>
  );
}

const isPaid = (state: CodeState | undefined): state is CodeState => (state?.payment ?? state?.covered) !== undefined;

const redeemedParts = (state: CodeState): Part[] =>
  withStatus(state, 'redeemed').map(({ shown, sum }) => ({ name: sum.of.name, amount: shown.paid ?? '0' }));

export function PaymentCodeScreen({ until }: { until: string }): JSX.Element {
  const wallet = useWallet();
  const state = useLoad(() => loadCodeState(wallet, until), [until], { every: REFRESH_EVERY });
  // The ledger forgets an expired code, and with it a payment that lacks the code's reference.
  const seen = useRef<CodeState | undefined>(undefined);
  const paid = (seen.current = isPaid(state.data) ? state.data : seen.current);
  const left = paid && endings(paid);
  // If this fails, the code and its vouchers still end at their deadline.
  const finish = async () => left && takeBack(wallet, left).finally(() => forgetCode(wallet.account, until));
  useLoad(finish, [left?.length]);
  return (
    <Screen title={words.paymentCode}>
      {paid ? (
        <Paid state={paid} />
      ) : (
        <Loaded of={state}>{(data) => <Unpaid until={until} state={data} reload={state.reload} />}</Loaded>
      )}
    </Screen>
  );
}

interface UnpaidProps {
  until: string;
  state: CodeState;
  reload: () => void;
}

function Unpaid({ until, state, reload }: UnpaidProps): JSX.Element {
  const wallet = useWallet();
  const { account, status, go, perform } = wallet;
  const { code, limit, charges, vouchers } = state;
  const seconds = Math.ceil((Number(until) - useNow()) / 1000);
  const isValid = limit !== undefined && seconds > 0;
  const again = useAction(async () => {
    // The node releases expired vouchers too, and may have been first.
    await takeBack(wallet, withdrawals(state)).catch(() => undefined);
    const unused = vouchers.flatMap(({ shown }) => (shown.status === 'redeemed' ? [] : shown.asset));
    const route = unused.length > 0 ? `payment-code-with/${unused.join()}` : 'payment-code';
    await forgetCode(account, until).finally(() => go(route, { replace: true }));
  });
  const cancel = () => {
    perform({
      id: `payment-code-cancel:${until}`,
      receipt: { result: 'paymentCodeCancelled', next: '', isShownByNext: true },
      instructions: endings(state),
    });
  };
  const [redeemed] = withStatus(state, 'redeemed');
  const currency = redeemed?.sum.of.voucher?.currency;
  const carried = withStatus(state, 'open').map(({ sum }) => sumText(sum));
  return (
    <>
      {currency && (
        <Notice>
          <p>{t.redeemed}</p>
          <Facts items={partFacts(redeemedParts(state), currency)} />
        </Notice>
      )}
      {charges.map((charge) => (
        <ChargeCard key={charge.request.request} until={until} state={state} reload={reload} charge={charge} />
      ))}
      {charges.length === 0 && limit && isValid && status === 'active' && (
        <Code text={code.text} limit={limit} seconds={seconds} carried={carried} />
      )}
      {charges.length === 0 && !isValid && <Empty icon="clock" title={t.ended} />}
      {isValid ? (
        <Button kind="quiet" block onClick={cancel}>
          {t.cancel}
        </Button>
      ) : (
        <Button kind="secondary" icon="refresh" block busy={again.busy} onClick={() => again.run()}>
          {t.again}
        </Button>
      )}
    </>
  );
}

function Code({ text, limit, seconds, carried }: { text: string; limit: Sum; seconds: number; carried: string[] }) {
  return (
    <>
      <section class="card stack center">
        <QrCode text={text} label={words.paymentCode} />
        <p class="wallet-payment-code mono" data-testid="payment-code">
          {typedForm({ text })}
        </p>
        {carried.length > 0 && (
          <p>
            <Text>{t.carries(carried.join(' + '))}</Text>
          </p>
        )}
        <p>
          <Text>{t.pays(sumText(limit))}</Text>
        </p>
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

type ChargeProps = UnpaidProps & { charge: Charge };

function ChargeCard(props: ChargeProps): JSX.Element {
  const wallet = useWallet();
  const { state, reload, charge } = props;
  // The node plans a payment only with available vouchers, so those of the code come back first.
  const first = charge.acceptsVouchers ? withdrawals(state) : [];
  const back = useLoad(async () => first.length > 0 && takeBack(wallet, first).finally(reload), [first.length]);
  return (
    <section class="card stack">
      <Notice tone="warning">{t.asks}</Notice>
      <p class="amount center">
        <Text>{sumText(charge.sum)}</Text>
      </p>
      <Facts items={payeeFacts(charge.request.to, charge.request.to_label, charge.shop)} />
      <ErrorNotice error={back.error} onRetry={back.reload} />
      {first.length === 0 ? <ChargeForm {...props} /> : !back.error && <Loading />}
    </section>
  );
}

function ChargeForm({ until, state, charge }: ChargeProps): JSX.Element {
  const wallet = useWallet();
  const { request, sum, shop, acceptsVouchers } = charge;
  const bill = { request: request.request, to: request.to, sum, acceptsVouchers };
  const wanted = withStatus(state, 'withdrawn').map(({ shown }) => shown.asset);
  const { field, plan } = useTenders(bill, wanted);
  const available = availableOf(wallet.holdings, sum.of.asset);
  const isShort = BigInt(plan?.money ?? 0) > available;
  const review = () => {
    if (!plan) return;
    const intent = payingWith(wallet, bill, plan, {
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: payeeFacts(request.to, request.to_label, shop),
      details: <p class="muted small">{t.final}</p>,
      receipt: { result: 'paid', amount: sumText(sum), to: request.to, toShop: shop, next: '' },
    });
    const instructions = async () => [...(await endForCharge(wallet, until, state)), ...intent.instructions];
    wallet.review({ ...intent, instructions });
  };
  return (
    <>
      {field}
      {isShort && <Notice tone="danger">{t.short(sumText({ amount: available, of: sum.of }))}</Notice>}
      <Button block disabled={!plan || isShort} onClick={review}>
        {words.review}
      </Button>
    </>
  );
}

function Paid({ state }: { state: CodeState }): JSX.Element | null {
  const { go, isFlowShown } = useWallet();
  // A confirmed charge has its own result, which this must not cover.
  if (isFlowShown) return null;
  const { payment, covered } = state;
  const parts = redeemedParts(state);
  const done = () => go('', { replace: true });
  if (payment) return <PaidByCode {...payment} parts={parts} onDone={done} />;
  if (!covered) return null;
  const { sum, to, shop, time } = covered;
  const facts: Fact[] = [
    ...partFacts([...parts, { amount: '0' }], sum.of),
    ...payeeFacts(to, undefined, shop),
    time !== undefined && [words.time, dateTime(time)],
  ];
  return <ResultScreen tone="success" title={results.paid} amount={sumText(sum)} facts={facts} onDone={done} />;
}

interface PaidProps extends CodePayment {
  /** What vouchers paid beside the code. */
  parts: Part[];
  onDone: () => void;
}

function PaidByCode({ sum, booking, shop, isOutbound, parts, onDone }: PaidProps): JSX.Element {
  const payee = booking?.counterparty;
  const facts: Fact[] = [
    ...(parts.length > 0 ? partFacts([...parts, { amount: String(sum.amount) }], sum.of) : []),
    ...(payee === undefined ? [] : payeeFacts(payee, booking && isOutbound ? nameInNote(booking) : undefined, shop)),
    booking && [words.time, dateTime(booking.time)],
  ];
  const amount = sumText({ ...sum, amount: parts.reduce((all, part) => all + BigInt(part.amount), sum.amount) });
  if (isOutbound && booking && payee) {
    return <OutboundResult payment={booking.payment} payee={payee} amount={amount} facts={facts} onDone={onDone} />;
  }
  return (
    <ResultScreen tone="success" title={results.paid} amount={amount} facts={facts} onDone={onDone}>
      {!booking && <a href={hrefOf('activity')}>{t.activity}</a>}
    </ResultScreen>
  );
}
