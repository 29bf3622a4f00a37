// Money in and out through the shop's bank. The requests are the same as a wallet's.
import type { Api, Instruction } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { loadBank } from '../shared/bank.ts';
import { UserError } from '../shared/errors.ts';
import { givenName, money, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import {
  Button,
  ConfirmSheet,
  ErrorNotice,
  Field,
  Form,
  Loaded,
  Notice,
  Select,
  Text,
  toast,
} from '../shared/ui/index.ts';
import { loadSum } from '../wallet/assets.ts';
import { CashList } from '../wallet/cash-list.tsx';
import {
  type CashKind,
  type CashRequests,
  loadCashRequests,
  preparePayOut,
  requestTopUp,
} from '../wallet/cash-requests.ts';
import { Balance } from './balance.tsx';
import { availableOf } from './campaigns.ts';
import type { Desk } from './desk.ts';
import { fundingOf } from './funding.tsx';
import { FieldErrors, readAmount, readText, readVisible } from './inputs.ts';
import { apply, type Shop } from './session.ts';

export const cashNames = defineMessages<Record<CashKind, string>>(
  { 'top-up': 'Pay in', 'pay-out': 'Pay out' },
  { 'top-up': '充值', 'pay-out': '提现' },
);

const t = defineMessages(
  {
    notOffered: 'This is not offered here. Contact the bank that has the shop’s account.',
    currency: 'Currency',
    amount: 'Amount',
    atMost: (amount: string) => `Only ${amount} is available.`,
    note: 'Note for the bank (optional)',
    destination: 'Where to pay it',
    destinationHint: 'An account number, or the branch where you collect the cash. Only your bank sees this.',
    noDestination: 'Say where the bank should pay the money.',
    topUpRule: 'No money moves yet. The bank credits the shop’s account once you have paid it this amount.',
    ask: 'Ask the bank',
    sent: 'The bank has your request',
    bank: 'Bank',
    confirmTitle: 'Confirm the pay-out',
    payOutRule:
      'The amount is reserved now, and leaves the account when the bank approves. ' +
      'It comes back if the bank declines, or has not answered in 7 days.',
    underfunded: 'The rest of your balance does not cover what partner shops can claim for your vouchers.',
    confirm: 'Reserve and ask the bank',
    release: 'Release',
  },
  {
    notOffered: '此处暂不支持该业务，请联系店铺的开户银行。',
    currency: '币种',
    amount: '金额',
    atMost: (amount) => `可用余额只有 ${amount}。`,
    note: '给银行的备注（选填）',
    destination: '提现到',
    destinationHint: '填写收款账号，或领取现金的网点。仅开户银行可见。',
    noDestination: '请填写收款账号或取现网点。',
    topUpRule: '提交申请不会扣款。银行收到您的款项后，会为店铺账户入账。',
    ask: '提交申请',
    sent: '银行已收到申请',
    bank: '银行',
    confirmTitle: '确认提现',
    payOutRule: '该金额现在即被冻结，银行审核通过后扣除。若未通过或 7 天内未处理，将自动退回。',
    underfunded: '提现后，余额将不足以补贴合作门店核销的券。',
    confirm: '冻结并提交申请',
    release: '解除冻结',
  },
);

const NOTE_BYTES_MAX = 500;

const requesterOf = ({ account, client, signer }: Shop) => ({ account, client, identity: { signer } });

interface Order {
  currency: Unit;
  amount: bigint;
  note: string;
}

interface CounterProps extends Desk {
  kind: CashKind;
  bank: string;
  cashAccount: string;
}

function PayOutSheet(props: CounterProps & { order: Order; onDone: () => void; onClose: () => void }) {
  const { shop, portfolio, bank, cashAccount, order, onDone, onClose } = props;
  const { currency, amount, note } = order;
  const [since] = useState(Date.now);
  const [funding] = useState(() => fundingOf(portfolio, currency));
  const reserve = useAction(async () => {
    const sum = await loadSum({ asset: currency.asset, amount });
    const instructions = () => preparePayOut(requesterOf(shop), cashAccount, sum, note);
    await apply(shop, { id: `pay-out:${currency.asset}:${amount}`, since, route: 'pay-out', instructions });
    onDone();
  });
  return (
    <ConfirmSheet
      title={t.confirmTitle}
      amount={money(amount, currency)}
      facts={[
        [t.bank, <Text key="bank">{bank}</Text>],
        [t.destination, <Text key="destination">{note}</Text>],
      ]}
      confirm={t.confirm}
      busy={reserve.busy}
      error={reserve.error}
      onConfirm={() => reserve.run()}
      onClose={onClose}
    >
      <p>{t.payOutRule}</p>
      {funding.needed > funding.available - amount && <Notice tone="warning">{t.underfunded}</Notice>}
    </ConfirmSheet>
  );
}

function CashForm(props: CounterProps & { onChange: () => void }) {
  const { shop, portfolio, kind, onChange } = props;
  const isPayOut = kind === 'pay-out';
  const blank = { amount: '', note: '', wasTried: false };
  const [typed, setTyped] = useState(blank);
  const [asset, setAsset] = useState(portfolio.currencies[0]?.asset ?? '');
  const [order, setOrder] = useState<Order>();
  const currency = portfolio.currencies.find((each) => each.asset === asset) ?? { asset, decimals: 0 };

  const errors = new FieldErrors<'amount' | 'note'>();
  const amount = errors.read('amount', () => {
    const [wanted, available] = [readAmount(typed.amount, currency.decimals), availableOf(portfolio.balances, asset)];
    if (isPayOut && wanted > available) throw new UserError(t.atMost(money(available, currency)));
    return wanted;
  });
  const note = errors.read('note', () => {
    if (isPayOut && !typed.note.trim()) throw new UserError(t.noDestination);
    return readText(readVisible(typed.note), NOTE_BYTES_MAX);
  });
  const finish = (): void => {
    setOrder(undefined);
    setTyped(blank);
    onChange();
  };
  const submit = useAction(async () => {
    setTyped({ ...typed, wasTried: true });
    if (!amount || note === undefined) return;
    if (isPayOut) return setOrder({ currency, amount, note });
    await requestTopUp(requesterOf(shop), await loadSum({ asset, amount }), note);
    toast(t.sent);
    finish();
  });
  const bind = (name: 'amount' | 'note') => ({
    value: typed[name],
    error: typed.wasTried && errors.of[name],
    onValue: (text: string) => setTyped((before) => ({ ...before, [name]: text })),
  });
  const options = portfolio.currencies.map((each) => ({ value: each.asset, label: each.asset }));
  return (
    <section class="card">
      <Form onSubmit={() => submit.run()}>
        {options.length > 1 && <Select label={t.currency} value={asset} options={options} onValue={setAsset} />}
        <Field label={t.amount} inputMode="decimal" suffix={asset} {...bind('amount')} />
        <Field label={isPayOut ? t.destination : t.note} hint={isPayOut && t.destinationHint} {...bind('note')} />
        {!isPayOut && <p class="muted small">{t.topUpRule}</p>}
        <ErrorNotice error={submit.error} />
        <Button type="submit" kind="primary" block busy={submit.busy}>
          {isPayOut ? common.next : t.ask}
        </Button>
      </Form>
      {order && <PayOutSheet {...props} order={order} onDone={finish} onClose={() => setOrder(undefined)} />}
    </section>
  );
}

function RequestList({ shop, loaded, onChange }: { shop: Shop; loaded: CashRequests; onChange: () => void }) {
  const release = useAction(async ({ payer, payee, reference }: Api['Hold']) => {
    const hold = { payer, payee, reference };
    const instructions: Instruction[] = [{ type: 'Hold', hold, action: { type: 'Release', by: 'Payer' } }];
    await apply(shop, { id: `release:${reference}`, since: Date.now(), route: 'pay-out', instructions });
    onChange();
  });
  return (
    <>
      <ErrorNotice error={release.error} />
      <CashList {...loaded} class="desk-list" release={t.release} onRelease={release.run} onChange={onChange} />
    </>
  );
}

function Counter(props: CounterProps) {
  const { shop, portfolio, refresh, kind, cashAccount } = props;
  const loaded = useLoad(() => loadCashRequests(requesterOf(shop), kind, cashAccount), [kind], { every: 3000 });
  // The balance changes when the bank decides.
  useLoad(refresh, [loaded.data?.lines.map(({ status }) => status).join()]);
  const changed = (): void => {
    loaded.reload();
    void refresh();
  };
  return (
    <>
      <Balance currencies={portfolio.currencies} balances={portfolio.balances} />
      <CashForm {...props} onChange={changed} />
      <Loaded of={loaded}>{(data) => <RequestList shop={shop} loaded={data} onChange={changed} />}</Loaded>
    </>
  );
}

export function Cash(props: Desk & { kind: CashKind }) {
  const bank = useLoad(loadBank, []);
  return (
    <Loaded of={bank}>
      {({ institution, name, cash_account }) =>
        cash_account && institution === props.shop.institution ? (
          <Counter {...props} bank={givenName(name || institution)} cashAccount={cash_account} />
        ) : (
          <Notice>{t.notOffered}</Notice>
        )
      }
    </Loaded>
  );
}
