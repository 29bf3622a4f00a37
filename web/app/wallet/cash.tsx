// Money in and out through the bank: the two forms, and what became of each request.
import { type Api, parseAccount } from '@syndic/sdk';
import type { JSX } from 'preact';
import { loadBank } from '../shared/bank.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Empty, ErrorNotice, Field, Form, Loaded, Notice, Text, toast } from '../shared/ui/index.ts';
import { useAssetChoice } from './asset-choice.tsx';
import { type Sum, sumText } from './assets.ts';
import { CashList } from './cash-list.tsx';
import { type CashKind, type CashRequests, loadCashRequests, preparePayOut, requestTopUp } from './cash-requests.ts';
import { useWallet } from './context.ts';
import { AmountField, bind, readAmount, readText, useHoldingChoice, useInput } from './fields.tsx';
import { Screen } from './screen.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    notOffered: 'This bank does not offer top-ups and pay-outs in the wallet. Ask at a branch.',
    otherBank: 'Your account is at another bank. Open the wallet at that bank’s address to top up or pay out.',
    currency: 'Currency',
    topUpRule: (bank: string) => `No money moves yet. ${bank} credits your wallet once you have paid it this amount.`,
    ask: 'Ask the bank',
    sent: 'The bank has your request',
    destination: 'Where to pay it',
    destinationHint: 'An account number, or the branch where you collect the cash. Only your bank sees this.',
    noDestination: 'Say where the bank should pay the money.',
    bank: 'Bank',
    confirmTitle: 'Confirm the pay-out',
    confirm: 'Reserve and ask the bank',
    payOutRule:
      'The amount is reserved now, and leaves your wallet when the bank approves. ' +
      'It comes back if the bank declines, or has not answered in 7 days.',
  },
  {
    notOffered: '该银行暂不支持在卡包中充值和提现，请到网点办理。',
    otherBank: '你的账户属于其他银行，请在开户银行的网址打开卡包后再充值或提现。',
    currency: '币种',
    topUpRule: (bank) => `提交申请不会扣款。${bank}收到你的款项后，会为卡包入账。`,
    ask: '提交申请',
    sent: '银行已收到申请',
    destination: '提现到',
    destinationHint: '填写收款账号，或领取现金的网点。仅开户银行可见。',
    noDestination: '请填写收款账号或取现网点。',
    bank: '银行',
    confirmTitle: '确认提现',
    confirm: '冻结并提交申请',
    payOutRule: '该金额现在即被冻结，银行审核通过后扣除。若未通过或 7 天内未处理，将自动退回。',
  },
);

const NOTE_BYTES = 500;
const REFRESH_EVERY = 3000;

const isMoney = ({ kind }: { kind: Api['AssetKind'] }): boolean => kind === 'currency';

export function Cash({ kind }: { kind: CashKind }): JSX.Element {
  const { account } = useWallet();
  const bank = useLoad(loadBank, []);
  return (
    <Screen title={kind === 'top-up' ? words.topUp : words.payOut}>
      <Loaded of={bank}>
        {({ institution, name, cash_account: cashAccount }) => {
          if (parseAccount(account).institution !== institution) return <Notice>{t.otherBank}</Notice>;
          if (!cashAccount) return <Notice>{t.notOffered}</Notice>;
          return <Counter kind={kind} bank={name} cashAccount={cashAccount} />;
        }}
      </Loaded>
    </Screen>
  );
}

function Counter({ kind, bank, cashAccount }: { kind: CashKind; bank: string; cashAccount: string }): JSX.Element {
  const wallet = useWallet();
  const loaded = useLoad(() => loadCashRequests(wallet, kind, cashAccount), [kind], { every: REFRESH_EVERY });
  return (
    <>
      {kind === 'top-up' ? (
        <TopUpForm bank={bank} onSent={loaded.reload} />
      ) : (
        <PayOutForm bank={bank} cashAccount={cashAccount} />
      )}
      <Loaded of={loaded}>{(data) => <Requests {...data} onChange={loaded.reload} />}</Loaded>
    </>
  );
}

function TopUpForm({ bank, onSent }: { bank: string; onSent: () => void }): JSX.Element {
  const wallet = useWallet();
  const { asset: of, field } = useAssetChoice(t.currency, { isMoneyOnly: true });
  const [typed, note] = [useInput(), useInput()];
  const submit = useAction(async () => {
    const [amount, text] = [of && readAmount(typed, of), readText(note, NOTE_BYTES)];
    if (!of || !amount || text === undefined) return;
    await requestTopUp(wallet, { amount, of }, text).finally(onSent);
    typed.set('');
    toast(t.sent);
  });
  return (
    <Form onSubmit={submit.run}>
      {field}
      {of && <AmountField input={typed} of={of} />}
      <Field label={words.optionalNote} {...bind(note)} />
      <p class="muted small">
        <Text>{t.topUpRule(bank)}</Text>
      </p>
      <ErrorNotice error={submit.error} />
      <Button type="submit" block busy={submit.busy}>
        {t.ask}
      </Button>
    </Form>
  );
}

function PayOutForm({ bank, cashAccount }: { bank: string; cashAccount: string }): JSX.Element {
  const wallet = useWallet();
  const { holding: of, field } = useHoldingChoice(t.currency, undefined, isMoney);
  const [typed, destination] = [useInput(), useInput()];
  if (!of) return <Empty icon="wallet" title={words.noMoney} />;
  const submit = () => {
    const [amount, note] = [readAmount(typed, of, of.available), readText(destination, NOTE_BYTES)];
    if (note === '') destination.fail(t.noDestination);
    if (!amount || !note) return;
    const sum = { amount, of };
    wallet.review({
      id: `pay-out:${of.asset}:${amount}`,
      title: t.confirmTitle,
      confirm: t.confirm,
      facts: [
        [t.bank, <Text key="bank">{bank}</Text>],
        [t.destination, <Text key="destination">{note}</Text>],
      ],
      details: <p class="muted small">{t.payOutRule}</p>,
      spends: [sum],
      receipt: { result: 'payOutReserved', amount: sumText(sum), next: 'pay-out', isShownByNext: true },
      instructions: () => preparePayOut(wallet, cashAccount, sum, note),
    });
  };
  return (
    <Form onSubmit={submit}>
      {field}
      <AmountField input={typed} of={of} available={of.available} />
      <Field label={t.destination} hint={t.destinationHint} {...bind(destination)} />
      <Button type="submit" block>
        {words.review}
      </Button>
    </Form>
  );
}

function Requests(props: CashRequests & { onChange: () => void }): JSX.Element {
  const { review } = useWallet();
  const takeBack = ({ payer, payee, reference }: Api['Hold'], sum: Sum) => {
    review({
      id: `hold-release:${payee}:${reference}`,
      title: words.takeBack,
      confirm: words.takeBack,
      receipt: { result: 'takenBack', amount: sumText(sum), next: 'pay-out' },
      instructions: [{ type: 'Hold', hold: { payer, payee, reference }, action: { type: 'Release', by: 'Payer' } }],
    });
  };
  return <CashList {...props} release={words.takeBack} onRelease={takeBack} />;
}
