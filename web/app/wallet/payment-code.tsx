// The payment code that a till scans. It opens at once, and follows what the till does with it.
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { assetText } from '../shared/format.ts';
import { currentRoute, useAction, useLoad, useNow, useObservable } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isConnected } from '../shared/ledger.ts';
import { ownNetwork } from '../shared/network.ts';
import { typedForm } from '../shared/payment-code.ts';
import { Button, Empty, ErrorNotice, Facts, Loaded, Loading, Notice, Text } from '../shared/ui/index.ts';
import { partFacts } from '../shared/ui/payment-parts.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import { type Sum, sumText } from './assets.ts';
import { presentIntent } from './code.tsx';
import { useWallet } from './context.ts';
import { ChargeCard } from './payment-code-charge.tsx';
import { CodeExtras, LimitSheet } from './payment-code-choice.tsx';
import { assetsOf, forgetCode, issueCode, openCode, saveLimit } from './payment-code-issue.ts';
import { PaidByCode, PaidEarlier, redeemedParts } from './payment-code-paid.tsx';
import { carriedBy, type CodeState, endings, isPaid, loadCodeState, sendForCode } from './payment-code-state.ts';
import { withdrawals, withStatus } from './payment-code-state.ts';
import { hrefOf, Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    otherBanks: 'At some shops of other banks, all banks of the network see the amount, but not who paid.',
    carries: (vouchers: string) => `With ${vouchers}`,
    redeemed: 'The shop has redeemed:',
    pays: (limit: string) => `Pays up to ${limit} without asking`,
    onlyPoints: (points: string) => `This code pays only with ${points}, not with money.`,
    change: 'Change the limit',
    left: (time: string) => `Valid for ${time}`,
    private: 'The code pays once. Anyone who has it can take that payment, so show it only to the cashier.',
    alone: 'Use only the voucher',
    cancel: 'Cancel the code',
    ended: 'This code is no longer valid',
    again: 'Show a new code',
    vouchers: 'To use a voucher, open its card.',
  },
  {
    otherBanks: '在部分他行商家付款时，金额对本网络的所有银行可见，但付款人不会公开。',
    carries: (vouchers) => `同时使用 ${vouchers}`,
    redeemed: '商家已核销：',
    pays: (limit) => `${limit} 以内免确认`,
    onlyPoints: (points) => `此付款码仅使用${points}，不扣余额。`,
    change: '修改限额',
    left: (time) => `剩余有效时间 ${time}`,
    private: '仅可支付一次。凭此码即可扣款，请只向收银员出示，不要截图发给他人。',
    alone: '仅使用卡券',
    cancel: '作废付款码',
    ended: '付款码已失效',
    again: '刷新付款码',
    vouchers: '如需使用卡券，请在卡包中打开该卡券。',
  },
);

const REFRESH_EVERY = 1500;

/** Once a payment is on the screen, ends what the till has left of its code. If that fails, it ends at the deadline. */
function useCleanUp(until: string | undefined, paid: CodeState | undefined): void {
  const wallet = useWallet();
  const left = paid && endings(paid);
  const finish = async () =>
    until && left && Promise.all([forgetCode(wallet.account, until), sendForCode(wallet, left)]);
  useLoad(finish, [left?.length]);
}

/** `wanted` are the vouchers and points that the code is to offer. */
export function NewPaymentCode({ wanted = [] }: { wanted?: string[] }): JSX.Element {
  const wallet = useWallet();
  const isOnline = useObservable(isConnected);
  const isActive = wallet.status === 'active';
  const opened = useLoad(async () => (isActive ? openCode(wallet, wanted) : undefined), [isActive]);
  const { until, paid } = opened.data ?? {};
  useCleanUp(until, paid);
  useEffect(() => {
    if (until && !paid) wallet.go(`payment-code/${until}`, { replace: true });
  }, [until, paid]);
  const content = () => {
    if (!isActive) return null;
    if (until && !paid) return <Loading />;
    return paid ? (
      <>
        <PaidEarlier state={paid} />
        <Button icon="qr" block onClick={opened.reload}>
          {t.again}
        </Button>
      </>
    ) : (
      <>
        <Empty icon="wallet" title={words.noMoney}>
          {wallet.holdings.some(({ voucher }) => voucher) && t.vouchers}
        </Empty>
        <a class="button button-primary" href={hrefOf('top-up')}>
          {words.topUp}
        </a>
      </>
    );
  };
  return (
    <Screen title={words.paymentCode}>
      {!isOnline && <Notice tone="warning">{words.codeNeedsConnection}</Notice>}
      <Loaded of={opened}>{content}</Loaded>
    </Screen>
  );
}

export function PaymentCodeScreen({ until }: { until: string }): JSX.Element {
  const wallet = useWallet();
  const state = useLoad(() => loadCodeState(wallet, until), [until], { every: REFRESH_EVERY });
  // The ledger forgets an expired code, and with it a payment that lacks the code's reference.
  const seen = useRef<CodeState | undefined>(undefined);
  const paid = (seen.current = state.data && isPaid(state.data) ? state.data : seen.current);
  useCleanUp(until, paid);
  return (
    <Screen title={words.paymentCode}>
      {/* A confirmed charge has its own result, which this must not cover. */}
      {paid && !wallet.isFlowShown && <PaidByCode state={paid} onDone={() => wallet.go('', { replace: true })} />}
      {!paid && <Loaded of={state}>{(data) => <Unpaid until={until} state={data} reload={state.reload} />}</Loaded>}
    </Screen>
  );
}

interface UnpaidProps {
  until: string;
  state: CodeState;
  reload: () => void;
}

/** Replaces a code. Until the new one is shown, the screen keeps the old one's state, which would read as cancelled. */
function useReplacement(until: string, current: CodeState) {
  const wallet = useWallet();
  const [pending, setPending] = useState<{ state: CodeState; wanted: string[] }>();
  const replace = useAction(async (wanted: string[], limit?: Sum) => {
    setPending({ state: current, wanted });
    if (limit) await saveLimit(wallet.account, limit);
    const next = await issueCode(wallet, { limit: limit ?? current.limit, wanted }, current);
    if (next && currentRoute() === `payment-code/${until}`) wallet.go(`payment-code/${next}`, { replace: true });
  });
  const { state = current, wanted: asked } = (replace.busy ? pending : undefined) ?? {};
  return { state, asked, replace };
}

function Unpaid({ until, state: current, reload }: UnpaidProps): JSX.Element {
  const wallet = useWallet();
  const { state, asked, replace } = useReplacement(until, current);
  const { account, status, go, perform } = wallet;
  const { limit, charges, vouchers } = state;
  const seconds = Math.ceil((Number(until) - useNow()) / 1000);
  const isValid = limit !== undefined && seconds > 0;
  // The ledger forgets expired keys, and a renewal must know the points that they offered.
  const points = useRef<Sum[]>([]);
  if (isValid) points.current = limit.of.kind === 'points' ? [limit] : carriedBy(state).filter(({ of }) => !of.voucher);
  const again = useAction(async () => {
    // The node releases expired vouchers too, and may have been first.
    await sendForCode(wallet, withdrawals(state)).catch(() => undefined);
    const unused = vouchers.flatMap(({ shown }) => (shown.status === 'redeemed' ? [] : shown.asset));
    const wanted = [...unused, ...assetsOf(points.current)];
    const route = wanted.length > 0 ? `payment-code-with/${wanted.join()}` : 'payment-code';
    await forgetCode(account, until).finally(() => go(route, { replace: true }));
  });
  const cancel = () => {
    perform({
      id: `payment-code-cancel:${until}`,
      receipt: { result: 'paymentCodeCancelled', next: '', isShownByNext: true },
      instructions: endings(state),
    });
  };
  const currency = withStatus(state, 'redeemed')[0]?.sum.of.voucher?.currency;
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
      <ErrorNotice error={replace.error} />
      {charges.length === 0 && isValid && status === 'active' && (
        <Code state={state} limit={limit} seconds={seconds} asked={asked} onReplace={replace.run} />
      )}
      {charges.length === 0 && !isValid && <Empty icon="clock" title={t.ended} />}
      {isValid ? (
        <Button kind="quiet" block disabled={replace.busy} onClick={cancel}>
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

interface CodeProps {
  state: CodeState;
  limit: Sum;
  seconds: number;
  /** What the code that is being made will offer. */
  asked: string[] | undefined;
  onReplace: (wanted: string[], limit?: Sum) => void;
}

function Code({ state, limit, seconds, asked, onReplace }: CodeProps): JSX.Element {
  const wallet = useWallet();
  const network = useLoad(ownNetwork, []).data;
  const [isEditing, setEditing] = useState(false);
  const carried = carriedBy(state);
  const [chosen, isBusy] = [asked ?? assetsOf(carried), asked !== undefined];
  const changeLimit = (sum: Sum) => {
    setEditing(false);
    onReplace(chosen, sum);
  };
  const [only, other] = carried;
  // For a customer who pays the rest in cash, and for a till that takes no payment codes.
  const presentAlone = ({ amount, of }: Sum) =>
    wallet.perform(presentIntent(wallet, { ...of, available: amount }, endings(state)));
  return (
    <>
      <section class="card stack center wallet-code">
        {isBusy ? (
          <Loading />
        ) : (
          <>
            <QrCode text={state.code.text} label={words.paymentCode} />
            <p class="wallet-payment-code mono" data-testid="payment-code">
              {typedForm(state.code)}
            </p>
            {only && (
              <p class="wallet-carried">
                <Text>{t.carries(carried.map(sumText).join(' + '))}</Text>
              </p>
            )}
            <p role="timer" class="wallet-timer muted small">
              {t.left(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}
            </p>
          </>
        )}
        <div class="wallet-code-limit">
          <Text>{t.pays(sumText(limit))}</Text>
          <Button kind="quiet" small disabled={isBusy} onClick={() => setEditing(true)}>
            {t.change}
          </Button>
        </div>
      </section>
      {limit.of.kind === 'points' && (
        <Notice>
          <Text>{t.onlyPoints(assetText(limit.of))}</Text>
        </Notice>
      )}
      <CodeExtras state={state} limit={limit} chosen={chosen} isBusy={isBusy} onChoose={onReplace} />
      {only?.of.voucher && !other && (
        <Button kind="secondary" block disabled={isBusy} onClick={() => presentAlone(only)}>
          {t.alone}
        </Button>
      )}
      <p class="muted small center">
        {t.private} {network?.sharedChain && t.otherBanks}
      </p>
      {isEditing && <LimitSheet limit={limit} onChoose={changeLimit} onClose={() => setEditing(false)} />}
    </>
  );
}
