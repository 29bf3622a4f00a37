// One account: its state, its money, and what staff can do with it.
import { type Api, type FreezeGrade, type Instruction } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { assetText, dateTime, money, parseAmount, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { accountText, internalName } from '../shared/internal-accounts.ts';
import { withUnits } from '../shared/ledger.ts';
import { Button, Empty, ErrorNotice, Facts, Field, Form, Loaded, Row, Select, Stat, Text } from '../shared/ui/index.ts';
import { unsealedParty } from '../shared/unsealed.ts';
import { AccountStatus, useKeyFields } from './accounts.tsx';
import { Cases } from './cases.tsx';
import { type Planner, usePlanner } from './confirm.tsx';
import { HolderCard } from './holder.tsx';
import { loadCurrencies, loadPositions } from './liquidity.tsx';
import { Money, REFRESH, Section } from './parts.tsx';
import {
  bankByTwo,
  byTwo,
  cashIn,
  endKeyGrants,
  newApproval,
  type Plan,
  repeatWarning,
  requireCash,
  startRecovery,
} from './plans.ts';
import { listRequests } from './records.ts';
import { RecoveryState } from './recovery.tsx';
import { collect, shortKey, type Staff, useStaff } from './session.ts';
import { Shops } from './shops.tsx';
import { FREEZE_REASONS, freezeReasonText, w } from './words.ts';

const t = defineMessages(
  {
    opened: 'Opened',
    signatures: 'Signatures needed',
    balances: 'Balances',
    empty: 'The account holds nothing.',
    held: (amount: string) => `and ${amount} reserved`,
    recent: 'Recent entries',
    noEntries: 'No entries yet.',
    bank: 'The bank or the ledger',
    otherEntry: 'Voucher, gift or other entry',
    actions: 'Actions',
    currency: 'Currency',
    badAmount: 'Enter an amount above zero, such as 12.50, without thousands separators.',
    requested:
      'The customer has asked for a top-up of this amount. Decide that under Requests, or it could be paid twice.',
    newKey: 'The holder’s new public keys',
    next: 'Continue',
    cashOut: 'To cash out, the customer first asks for a pay-out in the wallet, which reserves the money.',
    officers: 'Cash, unfreezing, recovery and closing need two officers.',
    notEmpty: 'Only an empty account can be closed.',
    reserved:
      'Money that is already reserved can still be collected unless incoming payments are stopped too. The console approves and hands over no pay-out of a frozen account.',
    cashAccount: 'This is the bank’s cash account. Freezing it can stop cash in and cash out for every customer.',
    unsure:
      'The customer’s requests may be incomplete here. Check that no top-up of this amount waits at another of the bank’s machines.',
  },
  {
    opened: '开户时间',
    signatures: '所需签名数',
    balances: '余额',
    empty: '该账户没有资产。',
    held: (amount) => `另有 ${amount} 已预留`,
    recent: '最近明细',
    noEntries: '暂无明细。',
    bank: '银行或账本',
    otherEntry: '卡券、礼物或其他记录',
    actions: '办理业务',
    currency: '币种',
    badAmount: '请输入大于零的金额，如 12.50，不要带千位分隔符。',
    requested: '该客户已提交同等金额的充值申请。请到“申请”中处理，以免重复入账。',
    newKey: '客户的新公钥',
    next: '继续',
    cashOut: '办理提现前，客户需先在卡包中申请提现，以预留资金。',
    officers: '存取款、解冻、找回账户和销户需要两位主管办理。',
    notEmpty: '账户清空后才能销户。',
    reserved: '除非选择不收不付，已预留的资金仍可被收款方扣取。账户冻结期间，工作台不会批准或支付其提现。',
    cashAccount: '这是本行的现金账户。冻结后，所有客户的充值和提现都可能无法办理。',
    unsure: '此处的客户申请可能不完整。请核实本行其他节点上没有同等金额的充值申请。',
  },
);

async function loadAccount({ client }: Staff, account: string) {
  const path = { account };
  const details = await client.find('/v1/accounts/{account}', { path });
  if (!details) return undefined;
  const [balances, recovery, { bookings }] = await Promise.all([
    collect(client.list('/v1/accounts/{account}/balances', 'balances', { path })).then(withUnits),
    client.find('/v1/accounts/{account}/key-recovery', { path }),
    client.get('/v1/bookings', { query: { account, newest_first: true, limit: 10 } }),
  ]);
  return { details, balances, recovery, bookings };
}

type AccountState = NonNullable<Awaited<ReturnType<typeof loadAccount>>>;

interface FormProps {
  details: Api['Account'];
  planner: Planner;
}

/** One person acts on a customer's account, and two officers on one of the bank's own. */
async function protectivePlan(staff: Staff, account: string, id: string, instruction: Instruction): Promise<Plan> {
  const isOwn =
    internalName(account) !== undefined ||
    (await loadPositions(staff)).some(({ member }) => member?.forecast.account === account);
  return isOwn ? bankByTwo(staff, id, instruction) : { id, instructions: [instruction] };
}

function FreezeForm({ details: { account, freeze_grade: current }, planner }: FormProps) {
  const staff = useStaff();
  const grades: FreezeGrade[] = current ? ['HoldAll'] : ['HoldNew', 'HoldAll'];
  const [chosen, setGrade] = useState<FreezeGrade>('HoldNew');
  const [reason, setReason] = useState<string>(FREEZE_REASONS[0]);
  const grade = current ? 'HoldAll' : chosen;
  const submit = (): void =>
    planner.start({ verb: w.freeze, danger: true }, () => {
      const id = `freeze:${account}:${grade}`;
      const freeze: Instruction = { type: 'AccountFreeze', account, grade, reason };
      if (account !== staff.bank.cash_account) return protectivePlan(staff, account, id, freeze);
      return { ...bankByTwo(staff, id, freeze), warning: t.cashAccount };
    });
  return (
    <Form onSubmit={submit}>
      <Select
        label={w.stops}
        value={grade}
        onValue={setGrade}
        options={grades.map((value) => ({ value, label: value === 'HoldAll' ? w.holdAll : w.holdNew }))}
      />
      <Select
        label={w.reason}
        value={reason}
        onValue={setReason}
        options={FREEZE_REASONS.map((value) => ({ value, label: freezeReasonText(value) }))}
      />
      <p class="muted small">{account === staff.bank.cash_account ? t.cashAccount : t.reserved}</p>
      <Button type="submit" busy={planner.busy}>
        {t.next}
      </Button>
    </Form>
  );
}

async function cashInPlan(staff: Staff, account: string, currency: Api['Asset'], text: string): Promise<Plan> {
  const { asset, decimals } = currency;
  const amount = parseAmount(text, decimals);
  if (!amount) throw new UserError(t.badAmount);
  const requests = await listRequests(staff, { open: true, account });
  const isRequested = requests.items.some(
    (each) =>
      each.kind === 'top-up' && each.account === account && each.asset === asset && each.amount === String(amount),
  );
  if (isRequested) throw new UserError(t.requested);
  await requireCash(staff, { account, asset, amount });
  const { owner, instruction } = await cashIn(staff, { account, asset, amount });
  const warning = (await repeatWarning(staff, { account, asset, amount })) ?? (requests.partial && t.unsure);
  return { ...byTwo(`cash-in:${account}:${asset}:${amount}`, [newApproval(staff, owner, [instruction])]), warning };
}

function CashInForm({ details: { account }, planner }: FormProps) {
  const staff = useStaff();
  const currencies = useLoad(() => loadCurrencies(staff), []);
  const [chosen, setChosen] = useState('');
  const [text, setText] = useState('');
  const currency = currencies.data?.find(({ asset }) => asset === chosen) ?? currencies.data?.[0];
  return (
    <Loaded of={currencies}>
      {(all) =>
        currency && (
          <Form onSubmit={() => planner.start({ verb: w.cashIn }, () => cashInPlan(staff, account, currency, text))}>
            {all.length > 1 && (
              <Select
                label={t.currency}
                value={currency.asset}
                onValue={setChosen}
                options={all.map((each) => ({ value: each.asset, label: `${each.asset} · ${unitName(each)}` }))}
              />
            )}
            <Field label={w.amount} inputMode="decimal" suffix={currency.asset} value={text} onValue={setText} />
            <Button type="submit" busy={planner.busy}>
              {t.next}
            </Button>
          </Form>
        )
      }
    </Loaded>
  );
}

function RecoveryForm({ details: { account }, planner }: FormProps) {
  const staff = useStaff();
  const { fields, read } = useKeyFields(t.newKey);
  const submit = (): void =>
    planner.start({ verb: w.recover }, async () => {
      const keys = read();
      const id = `recover:${account}:${keys.keys.map(({ key }) => key).join()}:${keys.threshold}`;
      const { revocations, warning } = await endKeyGrants(staff, account);
      return { ...bankByTwo(staff, id, startRecovery(account, keys), ...revocations), warning };
    });
  return (
    <Form onSubmit={submit}>
      <RecoveryState account={account} />
      {fields}
      <Button type="submit" busy={planner.busy}>
        {t.next}
      </Button>
    </Form>
  );
}

const FORMS = { freeze: FreezeForm, cashIn: CashInForm, recover: RecoveryForm };

function Actions({ of: { details, recovery }, onDone }: { of: AccountState; onDone: () => void }) {
  const staff = useStaff();
  const [form, setForm] = useState<keyof typeof FORMS>();
  const planner = usePlanner(() => {
    setForm(undefined);
    onDone();
  });
  const { account, status, freeze_grade: grade, holdings } = details;
  const isOfficer = staff.role === 'officer';
  const isCustomer = account !== staff.bank.cash_account;
  const toggle = (name: keyof typeof FORMS) => (
    <Button
      kind="secondary"
      aria-expanded={form === name}
      onClick={() => {
        planner.clear();
        setForm(form === name ? undefined : name);
      }}
    >
      {w[name]}
    </Button>
  );
  const button = (verb: string, make: () => Plan | Promise<Plan>, danger = false) => (
    <Button kind="secondary" onClick={() => planner.start({ verb, danger }, make)}>
      {verb}
    </Button>
  );
  const withdraw: Instruction = { type: 'KeyRecovery', account, action: { type: 'Withdraw' } };
  const close = (): Plan => {
    if (holdings > 0) throw new UserError(t.notEmpty);
    return bankByTwo(staff, `close:${account}`, { type: 'AccountClose', account });
  };
  const Chosen = form && FORMS[form];
  return (
    <Section title={t.actions}>
      <div class="row">
        {isOfficer && isCustomer && grade !== 'hold-all' && toggle('cashIn')}
        {(isOfficer || isCustomer) && grade !== 'hold-all' && toggle('freeze')}
        {isOfficer &&
          status === 'frozen' &&
          button(w.unfreeze, () => bankByTwo(staff, `unfreeze:${account}`, { type: 'AccountUnfreeze', account }))}
        {isOfficer && isCustomer && !recovery && toggle('recover')}
        {recovery && button(w.stopRecovery, () => protectivePlan(staff, account, `withdraw:${account}`, withdraw))}
        {isOfficer && isCustomer && button(w.closeAccount, close, true)}
      </div>
      {Chosen && <Chosen details={details} planner={planner} />}
      <ErrorNotice error={planner.error} />
      <p class="muted small">{isOfficer ? t.cashOut : t.officers}</p>
      {planner.sheet}
    </Section>
  );
}

function Summary({ of: { details, recovery } }: { of: AccountState }) {
  const { account, label, status, keys, threshold, freeze_grade: grade, freeze_reason: reason } = details;
  const shortKeys = (list: { key: string }[]): string => list.map(({ key }) => shortKey(key)).join(', ');
  return (
    <Section title={account} action={<AccountStatus status={status} />}>
      {recovery && <RecoveryState account={account} />}
      <Facts
        items={[
          label && [w.publicName, <Text>{label}</Text>],
          grade && [w.stops, grade === 'hold-all' ? w.holdAll : w.holdNew],
          reason && [w.reason, <Text>{freezeReasonText(reason)}</Text>],
          [t.opened, dateTime(details.opened)],
          [w.key, <span class="mono">{shortKeys(keys)}</span>],
          keys.length > 1 && [t.signatures, threshold],
        ]}
      />
    </Section>
  );
}

function Holdings({ of: { balances, bookings } }: { of: AccountState }) {
  const { bank } = useStaff();
  const nameOf = ({ counterparty: other, direction, kind }: Api['Booking']): string => {
    if (!other) return kind === 'issuance' ? t.bank : t.otherEntry;
    return other === bank.cash_account ? (direction === 'debit' ? w.cashOut : w.cashIn) : accountText(other);
  };
  return (
    <>
      <Section title={t.balances}>
        {balances.length === 0 && <p class="muted">{t.empty}</p>}
        <div class="grid console-figures">
          {balances.map((each) => (
            <Stat
              key={each.asset}
              label={assetText(each)}
              value={money(each.available, each)}
              detail={each.held !== '0' && t.held(money(each.held, each))}
            />
          ))}
        </div>
      </Section>
      <Section title={t.recent}>
        {bookings.length === 0 && <p class="muted">{t.noEntries}</p>}
        <ul class="list">
          {bookings.map((booking, index) => {
            const { direction, amount, asset, time, unsealed } = booking;
            return (
              <Row
                key={index}
                title={unsealed ? <Text>{unsealedParty(booking)}</Text> : nameOf(booking)}
                detail={
                  <>
                    {dateTime(time)} {unsealed?.remittance && <Text>{unsealed.remittance}</Text>}
                  </>
                }
                value={<Money units={direction === 'debit' ? -BigInt(amount) : amount} asset={asset} />}
              />
            );
          })}
        </ul>
      </Section>
    </>
  );
}

export function AccountScreen({ account }: { account: string }) {
  const staff = useStaff();
  const found = useLoad(() => loadAccount(staff, account), [account], REFRESH);
  return (
    <Loaded of={found}>
      {(loaded) =>
        loaded ? (
          <>
            <Summary of={loaded} />
            {account !== staff.bank.cash_account && <HolderCard account={account} opened={loaded.details.opened} />}
            {loaded.details.status !== 'closed' && <Actions of={loaded} onDone={found.reload} />}
            <Shops account={account} />
            <Holdings of={loaded} />
            <Cases account={account} />
            <a class="button button-secondary" href={`#/log/account/${account}`}>
              {w.log}
            </a>
          </>
        ) : (
          <Empty icon="search" title={w.missing} />
        )
      }
    </Loaded>
  );
}
