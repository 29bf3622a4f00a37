// A voucher's redemption code at the till, and what became of it.
import type { Api, Instruction } from '@syndic/sdk';
import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { money } from '../shared/format.ts';
import { useLoad, useNow } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledgerNow } from '../shared/ledger.ts';
import { derivePaymentCode } from '../shared/payment-code.ts';
import { publicKeyOf, toHex } from '../shared/secrets.ts';
import { Button, Empty, Loaded, Loading, ResultScreen } from '../shared/ui/index.ts';
import { PaymentReceipt } from '../shared/ui/payment-parts.tsx';
import { QrCode } from '../shared/ui/qr.tsx';
import type { VoucherInfo } from '../shared/voucher.ts';
import { type Asset, isCounted, loadAsset } from './assets.ts';
import { CheckedCard, useAvailability } from './availability.tsx';
import { billOf, totalNamedBy } from './bill.ts';
import { MINUTE, type Session, useWallet } from './context.ts';
import { redemptionCode } from './derived.ts';
import type { Intent } from './flow.tsx';
import { findDebits, findVouchers, transactionOf } from './payment-code-state.ts';
import { Screen } from './screen.tsx';

const t = defineMessages(
  {
    title: 'Show this to the cashier',
    picture: 'Redemption code',
    typed: 'If it does not scan, the cashier can type this code.',
    left: (time: string) => `Valid for ${time}`,
    private: 'Whoever has this code can redeem the voucher. Do not send it to anyone.',
    withdraw: 'Do not use it now',
    ended: 'This code is no longer valid',
    endedHint: 'The voucher was not used. It returns to your wallet.',
    again: 'Show a new code',
    unknown: 'This code was not made by this wallet',
    redeemed: 'Redeemed',
    reversed: 'The purchase was returned',
    reversedHint: 'The voucher is back in your wallet.',
    saved: (sum: string) => `You saved ${sum}`,
    used: (sum: string) => `${sum} used`,
  },
  {
    title: '请向收银员出示',
    picture: '券码',
    typed: '无法扫码时，可请收银员输入以上券码。',
    left: (time) => `剩余有效时间 ${time}`,
    private: '凭券码即可核销，请勿截图发给他人。',
    withdraw: '暂不使用',
    ended: '券码已失效',
    endedHint: '卡券未被核销，将退回卡包。',
    again: '刷新券码',
    unknown: '此券码不是由本卡包生成的',
    redeemed: '核销成功',
    reversed: '该笔消费已退货',
    reversedHint: '卡券已退回卡包。',
    saved: (sum) => `已优惠 ${sum}`,
    used: (sum) => `已抵扣 ${sum}`,
  },
);

const SHOWN_FOR = 5 * MINUTE;

/** Presents one voucher, or all of a stored balance: the purchase then takes what it needs. `first` may free it. */
export function presentIntent(
  { account, identity, on }: Session,
  holding: Asset & { available: bigint },
  first: Instruction[] = [],
): Intent {
  const until = Math.round(ledgerNow()) + SHOWN_FOR;
  const { asset } = holding;
  const amount = isCounted(holding) ? 1n : holding.available;
  return {
    id: `present:${asset}`,
    receipt: { result: 'presented', next: `code/${until}`, isShownByNext: true },
    instructions: async () => {
      const code = publicKeyOf(redemptionCode(identity.seed, account, until, await on.chain()).seed);
      return [...first, { type: 'VoucherShow', from: account, asset, amount, code, until: BigInt(until) }];
    },
  };
}

interface Presented {
  short: string;
  hex: string;
  shown: Api['ShownVoucher'];
  voucher: VoucherInfo;
}

async function loadPresented({ account, identity, on }: Session, until: string): Promise<Presented | null> {
  const { short, seed } = redemptionCode(identity.seed, account, until, await on.chain());
  const shown = await on.client.find('/v1/shown/{code}', { path: { code: publicKeyOf(seed) } });
  const voucher = shown && (await loadAsset(shown.asset, on)).voucher;
  return shown && voucher ? { short, hex: toHex(seed), shown, voucher } : null;
}

export function CodeScreen({ until }: { until: string }): JSX.Element {
  const wallet = useWallet();
  const presented = useLoad(() => loadPresented(wallet, until), [until], { every: 1000 });
  const status = presented.data?.shown.status;
  if (presented.data && (status === 'redeemed' || status === 'reversed')) return <Redeemed {...presented.data} />;
  return (
    <Screen title={t.title}>
      <Loaded of={presented}>{(data) => (data ? <Code {...data} /> : <OtherCode until={until} />)}</Loaded>
    </Screen>
  );
}

/** A reservation does not say whether its voucher was presented alone or with a payment code. */
function OtherCode({ until }: { until: string }): JSX.Element {
  const wallet = useWallet();
  const { account, identity, on, go } = wallet;
  const load = async () =>
    on.id ? [] : findVouchers(wallet, derivePaymentCode(identity.seed, account, until, await chainId()));
  const { data: vouchers = [], loading } = useLoad(load, [until]);
  const isWithPaymentCode = vouchers.length > 0;
  useEffect(() => {
    if (isWithPaymentCode) go(`payment-code/${until}`, { replace: true });
  }, [isWithPaymentCode]);
  return loading || isWithPaymentCode ? <Loading /> : <Empty icon="qr" title={t.unknown} />;
}

function Code({ short, hex, shown, voucher }: Presented): JSX.Element {
  const wallet = useWallet();
  const availability = useAvailability(voucher.asset);
  useNow();
  const seconds = Math.ceil((Number(shown.until) - ledgerNow()) / 1000);
  if (shown.status !== 'open' || seconds <= 0) {
    const holding = wallet.holdings.find(({ asset, available }) => asset === shown.asset && available > 0n);
    const again = () => {
      if (holding) wallet.perform(presentIntent(wallet, holding));
    };
    return (
      <>
        <Empty icon="clock" title={t.ended}>
          {t.endedHint}
        </Empty>
        <Button kind="primary" icon="refresh" block disabled={!holding} onClick={again}>
          {t.again}
        </Button>
      </>
    );
  }
  const withdraw = () => {
    wallet.perform({
      id: `withdraw:${shown.code}`,
      receipt: { result: 'takenBack', next: `card/${shown.asset}`, isShownByNext: true },
      instructions: [{ type: 'VoucherWithdraw', code: shown.code }],
    });
  };
  const size = voucher.terms.worth === undefined ? { balance: BigInt(shown.amount) } : {};
  return (
    <>
      <CheckedCard voucher={voucher} {...size} of={availability} compact />
      <section class="card stack center">
        <QrCode text={hex} label={t.picture} />
        <p class="wallet-short-code mono" data-testid="short-code">
          {short}
        </p>
        <p class="muted small">{t.typed}</p>
        <p role="timer" class="wallet-timer">
          {t.left(`${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`)}
        </p>
      </section>
      <p class="muted small center">{t.private}</p>
      <Button kind="quiet" block onClick={withdraw}>
        {t.withdraw}
      </Button>
    </>
  );
}

function Redeemed({ shown, voucher }: Presented): JSX.Element {
  const wallet = useWallet();
  const done = () => {
    wallet.go('', { replace: true });
  };
  const find = async () => transactionOf(shown, await findDebits(wallet, Number(shown.redeemed_at ?? shown.until)));
  const transaction = useLoad(find, [shown.code]).data;
  if (shown.status === 'reversed') {
    return (
      <ResultScreen tone="warning" title={t.reversed} onDone={done}>
        <p>{t.reversedHint}</p>
      </ResultScreen>
    );
  }
  const { redeemed_by: merchant = '', redeemed_at: time, paid = '0', spend, sale } = shown;
  const shop = voucher.shops.find(({ account }) => account === merchant)?.label ?? merchant;
  const bill = billOf([{ name: voucher.name, amount: paid }], voucher.currency, totalNamedBy(voucher, spend));
  const amount = (voucher.terms.worth === undefined ? t.used : t.saved)(money(paid, voucher.currency));
  return (
    <ResultScreen tone="success" title={t.redeemed} amount={amount} onDone={done}>
      <PaymentReceipt bill={bill} shop={shop} time={time} sale={sale} transaction={transaction} />
    </ResultScreen>
  );
}
