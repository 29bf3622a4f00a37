// The till's home screen, in two steps: a keypad for the bill total, and then the bill with the ways to pay it.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { readCardSecret } from '../shared/cards.ts';
import { assetText, money, unitName } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { isPaymentCode } from '../shared/payment-code.ts';
import { publicKeyOf } from '../shared/secrets.ts';
import { Button, ConfirmSheet, ErrorNotice, Field, Form, Notice, Select, Sheet, Text } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { AmountField } from './amount-field.tsx';
import type { AmountName } from './amounts.ts';
import type { Rule } from './awards.ts';
import { useSteps } from './bill-steps.ts';
import { BalanceSheet, CardCodeSheet } from './card-balance.tsx';
import { CustomerSheet, Earning } from './earning.tsx';
import { splitScan, useKeyboardScanner } from './keyboard-scanner.ts';
import { Keypad } from './keypad.tsx';
import { Lines, type Removal, RemoveSheet, SaleNumber } from './lines.tsx';
import {
  chargeOf,
  dueOf,
  isStarted,
  isTotalFixed,
  newSale,
  type Sale,
  type SoldCard,
  type Step,
  withOwnNumber,
} from './sale.ts';
import { SellCardSheet } from './sell-card.tsx';
import type { SaleUnit } from './session.ts';
import { currentSale } from './standing.ts';
import { type SaleProps, Tenders } from './tenders.tsx';
import { VoidSale } from './void.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    question: 'Is this amount right?',
    unusual: 'It is unusually large for this till. Check the decimal point.',
    confirm: 'Yes, continue',
    code: 'Voucher, gift card or payment code',
    waiting: 'A code was scanned. Enter the bill total to go on with it.',
    next: 'Continue',
    balance: 'Card balance',
    redeem: 'Redeem',
    take: (amount: string) => `Take ${amount}`,
    scanTitle: 'Scan a voucher or payment code',
    sell: 'Sell a gift card',
    changed: 'The bill has changed, because part of it was returned or refunded. Check the amount that is still due.',
    reduced: (name: string) =>
      `${name} was reduced by a line that has left the bill. Remove it and scan it again for its full value.`,
    change: 'Edit',
    number: 'Your own number',
    numberHint:
      'Optional. The number on your own receipt begins the sale number, and also finds the sale under Returns.',
    unit: 'Currency or points',
  },
  {
    question: '金额是否正确？',
    unusual: '该金额远高于本收银台的日常金额，请核对小数点。',
    confirm: '金额无误，继续',
    code: '券码、礼品卡卡密或付款码',
    waiting: '已扫到顾客的码，请先输入消费金额。',
    next: '下一步',
    balance: '查卡余额',
    redeem: '核销',
    take: (amount) => `收款 ${amount}`,
    scanTitle: '扫描券码或付款码',
    sell: '出售礼品卡',
    changed: '本单有项目已退券或退款，账单已更新，请核对应付金额。',
    reduced: (name) => `${name} 的优惠曾因已退回的项目而减少。请移除后重新扫描，以享受全额优惠。`,
    change: '修改',
    number: '自有单号',
    numberHint: '选填。小票上的单号会作为销售单号的开头，退货时也可凭它查找。',
    unit: '币种或积分',
  },
);

/** A void takes all of a sale's cards back in one transaction. */
const CARDS_MAX = 10;
/** Keeps a sale's record within the size that the bank stores. */
const PAYMENTS_MAX = 20;

interface BillProps extends SaleProps {
  units: SaleUnit[];
  rule: Rule | undefined;
  /** Shows the sale at once, and stores it afterwards. */
  edit: (sale: Sale) => void;
  code: string;
  setCode: (code: string) => void;
}

type OpenSheet = 'camera' | 'card' | 'void' | 'customer' | 'balance' | { balanceOf: string } | Removal;

/** A till in a frame must not scroll the page around it while somebody uses that page. */
const focusOptions = (): FocusOptions => ({ preventScroll: parent !== window && !document.hasFocus() });

export function Bill(props: BillProps) {
  const { till, sale, units, rule, advance, edit, code, setCode } = props;
  const root = useRef<HTMLDivElement>(null);
  const [sheet, setSheet] = useState<OpenSheet>();
  const isFixed = isTotalFixed(sale);
  const focus = (name: string): void => {
    const input = root.current?.querySelector<HTMLInputElement>(`[name=${name}]`);
    input?.focus(focusOptions());
    // Unlike `select`, this never scrolls.
    input?.setSelectionRange(0, input.value.length);
  };
  const steps = useSteps(props, focus);
  const isKeypad = !isFixed && (!sale.isEntered || steps.fault?.name === 'total');
  const hasKeyboard = useRef(!matchMedia('(pointer: coarse)').matches);
  // Before the first paint: a later change of focus would split what a scanner is typing.
  useLayoutEffect(() => {
    if (isKeypad) focus('total');
    // A phone's keyboard would cover the tenders.
    else if (hasKeyboard.current) focus('code');
    else root.current?.querySelector('section')?.focus(focusOptions());
  }, [isKeypad, isFixed, sale.payments.length]);
  const { question } = steps;
  useLedgerChanges(props, sheet !== undefined || question !== undefined);

  const scanned = (text: string, next = sale): void => {
    const asked = next.total.trim() === '' && readCardSecret(text);
    // A card that stayed in the field could pay the next customer's bill.
    setCode(asked ? '' : text);
    if (asked) return setSheet({ balanceOf: publicKeyOf(asked) });
    setSheet(undefined);
    steps.submitCode(next, text, () => setCode(''));
  };
  useKeyboardScanner((text) => {
    if (!question && (sheet === undefined || sheet === 'camera')) scanned(text);
  });
  const enterAmount = (name: AmountName, text: string): void => {
    const scan = splitScan(text);
    const next = { ...sale, [name]: scan?.before ?? text };
    edit(next);
    // A payment code or gift card that was scanned earlier could be another customer's, so it needs its own Enter.
    if (scan || (code && !isPaymentCode(code) && !readCardSecret(code))) scanned(scan?.code ?? code, next);
    else if (!steps.isFaulty(next, next.cards.length === 0)) {
      edit({ ...next, isEntered: true });
      focus('code');
    }
  };
  const type = (change: () => void): void => {
    steps.clear();
    change();
  };
  const typeTotal = (total: string): void => type(() => edit({ ...sale, total, isEntered: false }));
  const amountField = (name: AmountName, onValue: (text: string) => void) => (
    <AmountField
      name={name}
      sale={sale}
      fault={steps.fault}
      onValue={onValue}
      onEnter={(text) => {
        hasKeyboard.current = true;
        enterAmount(name, text);
      }}
    />
  );
  const isDue = !isFixed || dueOf(sale) > 0n;
  const canSplit = isDue && sale.payments.length + 1 < PAYMENTS_MAX;
  const isSplit = canSplit && (sale.tendered !== undefined || sale.payments.length > 0);
  const split = (): void => {
    edit({ ...sale, tendered: '' });
    requestAnimationFrame(() => focus('tendered'));
  };
  const backToKeypad = (): void =>
    type(() => {
      setCode('');
      edit({ ...sale, tendered: undefined, isEntered: false });
    });
  const action = (label: string, act: () => void, icon?: 'gift' | 'card' | 'trash') => (
    <Button kind="quiet" small icon={icon} onClick={once(act)}>
      {label}
    </Button>
  );
  const canSell = till.canSellCards && sale.payments.length === 0 && sale.cards.length < CARDS_MAX;
  const sell = canSell && action(t.sell, () => setSheet('card'), 'gift');

  return (
    <div class={isKeypad ? 'till-entry till-narrow stack' : 'till-bill'} ref={root}>
      {isKeypad ? (
        <>
          <section key="total" class="card stack">
            {code && !steps.error && <Notice>{t.waiting}</Notice>}
            {amountField('total', typeTotal)}
            <Keypad value={sale.total} decimals={sale.unit.decimals} onValue={typeTotal} />
            <ErrorNotice error={steps.error} />
            <Button block busy={steps.busy} onClick={once(() => enterAmount('total', sale.total))}>
              {t.next}
            </Button>
            <SaleDetails till={till} sale={sale} units={units} edit={edit} />
          </section>
          <div class="till-pair">
            {sell}
            {action(t.balance, () => setSheet('balance'), 'card')}
          </div>
        </>
      ) : (
        <>
          <section key="bill" class="card stack" tabIndex={-1}>
            <BillNotices sale={sale} />
            <Lines sale={sale} onEdit={isFixed ? undefined : backToKeypad} onRemove={setSheet} />
            {isSplit && amountField('tendered', (tendered) => type(() => edit({ ...sale, tendered })))}
            <Earning
              sale={sale}
              rule={rule}
              onAdd={() => setSheet('customer')}
              onRemove={() => edit({ ...sale, customer: undefined })}
            />
            <SaleNumber sale={sale} />
          </section>
          <div class="stack">
            {isDue && (
              <CodeEntry
                sale={sale}
                code={code}
                busy={steps.busy}
                onValue={(text) => type(() => setCode(text))}
                onCamera={() => setSheet('camera')}
                onSubmit={() => scanned(splitScan(code)?.code ?? code)}
              />
            )}
            <ErrorNotice error={steps.error} />
            <Tenders till={till} sale={sale} busy={steps.busy} onChoose={steps.settle} />
            <div class="till-pair">
              {canSplit && !isSplit && action(words.split, split)}
              {sell}
              {isStarted(sale) && action(words.voidSale, () => setSheet('void'), 'trash')}
            </div>
          </div>
        </>
      )}
      {question && (
        <ConfirmSheet
          title={t.question}
          amount={money(question.amount, sale.unit)}
          confirm={t.confirm}
          busy={steps.busy}
          onConfirm={question.confirm}
          onClose={steps.dismiss}
        >
          <p>{t.unusual}</p>
        </ConfirmSheet>
      )}
      {sheet && (
        <BillSheet
          {...{ till, sale, advance, edit, sheet, setSheet }}
          onScan={(text) => scanned(text)}
          begin={steps.begin}
        />
      )}
    </div>
  );
}

/** A new step or line moves another button under the second tap of a double tap. */
const once = (act?: () => void) => (event: MouseEvent) => (event.detail < 2 ? act?.() : event.preventDefault());

function BillNotices({ sale }: { sale: Sale }) {
  const isGone = (earlier: string): boolean => !sale.vouchers.some((each) => each.code === earlier);
  const reduced = sale.vouchers.find(({ reducedBy }) => reducedBy?.some(isGone));
  return (
    <>
      {sale.isChanged && <Notice tone="warning">{t.changed}</Notice>}
      {reduced && (
        <Notice tone="warning">
          <Text>{t.reduced(reduced.name)}</Text>
        </Notice>
      )}
    </>
  );
}

/** Follows returns that another till, the desk or the Returns tab makes while the sale is open. */
function useLedgerChanges({ till, sale, advance }: SaleProps, isPaused: boolean): void {
  const latest = useRef({ sale, isPaused });
  latest.current = { sale, isPaused };
  const check = async (): Promise<void> => {
    const current = await currentSale(till, sale);
    if (current !== sale && latest.current.sale === sale && !latest.current.isPaused) await advance(current);
  };
  useLoad(check, [sale.revision], { every: 3000 });
}

interface CodeProps {
  sale: Sale;
  code: string;
  busy: boolean;
  onValue: (code: string) => void;
  onCamera: () => void;
  onSubmit: () => void;
}

function CodeEntry({ sale, code, busy, onValue, onCamera, onSubmit }: CodeProps) {
  return (
    <section class="card stack">
      <Button icon="scan" block onClick={once(onCamera)}>
        {words.camera}
      </Button>
      <Form onSubmit={onSubmit}>
        <div class="till-code">
          <Field
            label={t.code}
            name="code"
            autocapitalize="characters"
            spellcheck={false}
            placeholder="XXXX-XXXX-XXXX"
            value={code}
            onValue={onValue}
          />
          {code.trim() !== '' && (
            <Button type="submit" kind="secondary" busy={busy} onClick={once()}>
              {isPaymentCode(code) ? t.take(money(chargeOf(sale), sale.unit)) : t.redeem}
            </Button>
          )}
        </div>
      </Form>
    </section>
  );
}

interface BillSheetProps extends SaleProps, Pick<BillProps, 'edit'> {
  sheet: OpenSheet;
  setSheet: (sheet: OpenSheet | undefined) => void;
  onScan: (text: string) => void;
  begin: (step: Step, onEnd: () => void) => void;
}

function BillSheet({ till, sale, advance, edit, sheet, setSheet, onScan, begin }: BillSheetProps) {
  const close = (): void => setSheet(undefined);
  if (sheet === 'camera') {
    return (
      <Sheet title={t.scanTitle} onClose={close}>
        <Scanner onScan={onScan} />
      </Sheet>
    );
  }
  if (sheet === 'card') {
    // The sheet stays until the next screen is there, so that a second tap cannot hit what lies beneath it.
    const add = (card: SoldCard): void => begin({ name: 'issuing', card }, close);
    return <SellCardSheet till={till} sale={sale} onAdd={add} onClose={close} />;
  }
  if (sheet === 'customer') {
    const name = (customer: string): void => {
      edit({ ...sale, customer });
      close();
    };
    return <CustomerSheet till={till} onCustomer={name} onClose={close} />;
  }
  if (sheet === 'void') {
    const next = (): void => void advance(newSale(till, sale.currency)).then(close);
    return <VoidSale till={till} sale={sale} onClose={close} onVoided={next} />;
  }
  if (sheet === 'balance') return <CardCodeSheet onCard={(balanceOf) => setSheet({ balanceOf })} onClose={close} />;
  if ('balanceOf' in sheet) return <BalanceSheet cardKey={sheet.balanceOf} onClose={close} />;
  return <RemoveSheet till={till} sale={sale} advance={advance} removal={sheet} onClose={close} />;
}

/** The sale number and currency, which can change until the sale has a line on the ledger. */
function SaleDetails({ till, sale, units, edit }: Pick<BillProps, 'till' | 'sale' | 'units' | 'edit'>) {
  const [isOpen, setOpen] = useState(false);
  const canChange = !isStarted(sale);
  if (!isOpen || !canChange) {
    return (
      <div class="spread">
        <SaleNumber sale={sale} />
        {canChange && (
          <Button kind="quiet" small icon="edit" onClick={() => setOpen(true)}>
            {t.change}
          </Button>
        )}
      </div>
    );
  }
  return (
    <>
      <Field
        label={t.number}
        hint={t.numberHint}
        value={sale.ownNumber ?? ''}
        onValue={(typed) => edit(withOwnNumber(till, sale, typed))}
      />
      {units.length > 1 && (
        <Select
          label={t.unit}
          value={sale.unit.asset}
          options={units.map((unit) => ({
            value: unit.asset,
            label: unit.isPoints ? assetText(unit) : `${unitName(unit)} (${unit.asset})`,
          }))}
          onValue={(asset) => {
            const unit = units.find((each) => each.asset === asset);
            if (unit) edit({ ...sale, unit, currency: unit.isPoints ? sale.currency : unit });
          }}
        />
      )}
    </>
  );
}
