// The till's home screen: the bill total, its lines so far, and the ways to finish the sale.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { decimalText, money } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledgerNow } from '../shared/ledger.ts';
import { isPaymentCode, readPaymentCode } from '../shared/payment-code.ts';
import { readRedemptionCode } from '../shared/redemption-code.ts';
import { toHex } from '../shared/secrets.ts';
import { Button, ErrorNotice, Field, Form, Notice, Select, Sheet, Text } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { splitScan, useKeyboardScanner } from './keyboard-scanner.ts';
import { Lines, type Removal, RemoveSheet } from './lines.tsx';
import {
  atStep,
  byteLength,
  dueOf,
  isStarted,
  isTotalFixed,
  isTotalMalformed,
  newSale,
  type Sale,
  SALE_NUMBER_BYTES_MAX,
  type SoldCard,
  type Step,
  totalOf,
} from './sale.ts';
import { SellCardSheet } from './sell-card.tsx';
import type { SaleUnit, Till } from './session.ts';
import { currentSale, ifUnchanged } from './standing.ts';
import { DAY, loadRedemptions } from './takings.ts';
import { type SaleProps, Tenders } from './tenders.tsx';
import { VoidSale } from './void.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    totalMissing: (example: string) => `Enter the bill total before discounts, such as ${example}.`,
    code: 'Voucher code or payment code',
    codeHint: 'Use a scanner, or type the code under the customer’s QR code. A payment code is charged at once.',
    codeMissing: 'Scan or type the customer’s code.',
    redeem: 'Redeem',
    take: (amount: string) => `Take ${amount} with this code`,
    nothingDue: 'Nothing is due, so the code was not used.',
    partlyPaid: 'Part of this sale is paid, so it cannot take another voucher.',
    camera: 'Scan with camera',
    scanTitle: 'Scan a voucher or payment code',
    sell: 'Sell a gift card',
    changed: 'The bill has changed, because part of it was returned or refunded. Check the amount that is still due.',
    reduced: (name: string) =>
      `${name} was reduced by a line that has left the bill. Remove it and scan it again for its full value.`,
    change: 'Change',
    number: 'Sale number',
    numberHint: 'Returns are found by this number. You can use the number on your own receipt.',
    numberInvalid: 'Enter a sale number of at most 35 letters and digits.',
    numberUsed: 'Another sale had this number in the last 24 hours. Use a different one.',
    unit: 'Currency or points',
  },
  {
    totalMissing: (example) => `请输入优惠前的消费金额，例如 ${example}。`,
    code: '券码或付款码',
    codeHint: '用扫码枪扫描，或输入顾客二维码下方的编码。扫描付款码将立即扣款。',
    codeMissing: '请扫描或输入顾客的券码或付款码。',
    redeem: '核销',
    take: (amount) => `付款码收款 ${amount}`,
    nothingDue: '本单无需再付款，该码未使用。',
    partlyPaid: '本单已部分付款，不能再核销卡券。',
    camera: '扫一扫',
    scanTitle: '扫描券码或付款码',
    sell: '出售礼品卡',
    changed: '本单有项目已退券或退款，账单已更新，请核对应付金额。',
    reduced: (name) => `${name} 的优惠曾因已退回的项目而减少。请移除后重新扫描，以享受全额优惠。`,
    change: '修改',
    number: '销售单号',
    numberHint: '退货时凭此单号查找，也可以填写小票上的单号。',
    numberInvalid: '请输入销售单号，最多 35 个字母或数字。',
    numberUsed: '24 小时内已有订单使用该单号，请换一个。',
    unit: '币种或积分',
  },
);

/** A void takes all of a sale's cards back in one transaction. */
const CARDS_MAX = 10;

/** The ledger would add this sale's vouchers to an earlier sale with the same number. */
async function checkNumber(till: Till, sale: Sale): Promise<void> {
  const bytes = byteLength(sale.number);
  if (bytes === 0 || bytes > SALE_NUMBER_BYTES_MAX) throw new UserError(t.numberInvalid);
  if (!sale.isNumberTyped || sale.vouchers.length > 0) return;
  const earlier = await loadRedemptions(till, { sale: sale.number, from: ledgerNow() - DAY });
  if (earlier.some(({ merchant, status }) => merchant === till.account && status === 'redeemed')) {
    throw new UserError(t.numberUsed);
  }
}

/** The step that a scanned or typed code begins. */
async function stepOfCode(sale: Sale, text: string): Promise<Step> {
  if (text.trim() === '') throw new UserError(t.codeMissing);
  if (dueOf(sale) <= 0n) throw new UserError(t.nothingDue);
  const chain = await chainId();
  if (isPaymentCode(text)) return { name: 'collecting', code: readPaymentCode(text, chain).text, attempt: Date.now() };
  if (sale.payments.length > 0) throw new UserError(t.partlyPaid);
  return { name: 'redeeming', secret: toHex(readRedemptionCode(text, chain)) };
}

interface BillProps extends SaleProps {
  units: SaleUnit[];
  /** Shows the sale at once, and stores it afterwards. */
  edit: (sale: Sale) => void;
  code: string;
  setCode: (code: string) => void;
}

/** Takes the cashier's next step, after checking the total, the sale number and the lines on the ledger. */
function useSteps({ till, sale, advance, setCode }: BillProps, focusTotal: () => void) {
  const [isTotalMissing, setTotalMissing] = useState(false);
  const lacksTotal = (each: Sale, isNeeded: boolean): boolean => {
    const isMissing = isTotalMalformed(each) || (isNeeded && totalOf(each) === 0n);
    setTotalMissing(isMissing);
    if (isMissing) focusTotal();
    return isMissing;
  };
  const action = useAction((work: () => Promise<void>) => work());
  const take = async (typed: Sale, step: (sale: Sale) => Sale): Promise<void> => {
    const next = { ...typed, number: typed.number.trim() };
    await checkNumber(till, next);
    await advance(await ifUnchanged(till, next, step));
  };
  return {
    busy: action.busy,
    error: action.error,
    isTotalMissing,
    clear: (): void => {
      action.clear();
      setTotalMissing(false);
    },
    begin: (step: Step, onEnd: () => void): void =>
      action.run(() => take(sale, (each) => atStep(each, step)).finally(onEnd)),
    settle: (step: (sale: Sale) => Sale): void => {
      if (!lacksTotal(sale, sale.cards.length === 0)) action.run(() => take(sale, step));
    },
    submitCode: (typed: Sale, text: string): void => {
      if (lacksTotal(typed, !isPaymentCode(text) || typed.cards.length === 0)) return;
      action.run(async () => {
        const step = await stepOfCode(typed, text);
        await take(typed, (each) => atStep(each, step));
        setCode('');
      });
    },
  };
}

type OpenSheet = 'camera' | 'card' | 'void' | Removal;

export function Bill(props: BillProps) {
  const { till, sale, units, advance, edit, code, setCode } = props;
  const root = useRef<HTMLDivElement>(null);
  const [sheet, setSheet] = useState<OpenSheet>();
  const isFixed = isTotalFixed(sale);
  const isGone = (earlier: string): boolean => !sale.vouchers.some((each) => each.code === earlier);
  const reduced = sale.vouchers.find(({ reducedBy }) => reducedBy?.some(isGone));
  const focus = (name: string): void => root.current?.querySelector<HTMLElement>(`[name=${name}]`)?.focus();
  // Before the first paint: a later change of focus would split what a scanner is typing.
  useLayoutEffect(() => focus(isFixed ? 'code' : 'total'), [isFixed]);
  const steps = useSteps(props, () => focus('total'));
  useLedgerChanges(props, sheet !== undefined);

  const scanned = (text: string, next = sale): void => {
    setSheet(undefined);
    setCode(text);
    steps.submitCode(next, text);
  };
  useKeyboardScanner((text) => {
    if (sheet === undefined || sheet === 'camera') scanned(text);
  });
  const enterTotal = (total: string): void => {
    const scan = splitScan(total);
    const next = { ...sale, total: scan?.before ?? total };
    edit(next);
    // A payment code that was scanned earlier could be another customer's, so it needs its own Enter.
    if (scan || (code && !isPaymentCode(code))) scanned(scan?.code ?? code, next);
    else focus('code');
  };
  const type = (change: () => void): void => {
    steps.clear();
    change();
  };

  return (
    <div class="till-bill" ref={root}>
      <section class="card stack">
        {sale.isChanged && <Notice tone="warning">{t.changed}</Notice>}
        {reduced && (
          <Notice tone="warning">
            <Text>{t.reduced(reduced.name)}</Text>
          </Notice>
        )}
        {!isFixed && (
          <TotalField
            sale={sale}
            isMissing={steps.isTotalMissing}
            onValue={(total) => type(() => edit({ ...sale, total }))}
            onEnter={enterTotal}
          />
        )}
        {isStarted(sale) && <Lines sale={sale} isTotalEditable={!isFixed} onRemove={setSheet} />}
        <SaleDetails sale={sale} units={units} edit={edit} />
      </section>
      <div class="stack">
        {(!isFixed || dueOf(sale) > 0n) && (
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
        <SaleActions till={till} sale={sale} onOpen={setSheet} />
      </div>
      {sheet && (
        <BillSheet {...{ till, sale, advance, sheet, setSheet }} onScan={(text) => scanned(text)} begin={steps.begin} />
      )}
    </div>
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

interface TotalProps {
  sale: Sale;
  isMissing: boolean;
  onValue: (total: string) => void;
  onEnter: (total: string) => void;
}

function TotalField({ sale: { unit, total }, isMissing, onValue, onEnter }: TotalProps) {
  const enter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    onEnter((event.currentTarget as HTMLInputElement).value);
  };
  const example = decimalText(125n * 10n ** BigInt(unit.decimals), unit.decimals);
  return (
    <div class="till-total">
      <Field
        label={words.total}
        name="total"
        inputMode="decimal"
        placeholder={decimalText(0n, unit.decimals)}
        suffix={unit.asset}
        value={total}
        error={isMissing && t.totalMissing(example)}
        onKeyDown={enter}
        onValue={onValue}
      />
    </div>
  );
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
      <Button kind={isStarted(sale) ? 'secondary' : 'primary'} icon="scan" block onClick={onCamera}>
        {t.camera}
      </Button>
      <Form onSubmit={onSubmit}>
        <Field
          label={t.code}
          name="code"
          hint={t.codeHint}
          autocapitalize="characters"
          spellcheck={false}
          placeholder="XXXX-XXXX-XXXX"
          value={code}
          onValue={onValue}
        />
        <Button type="submit" kind="secondary" block busy={busy}>
          {isPaymentCode(code) ? t.take(money(dueOf(sale), sale.unit)) : t.redeem}
        </Button>
      </Form>
    </section>
  );
}

function SaleActions({ till, sale, onOpen }: { till: Till; sale: Sale; onOpen: (sheet: OpenSheet) => void }) {
  const canSell = till.cardSigner !== undefined && sale.payments.length === 0 && sale.cards.length < CARDS_MAX;
  return (
    <div class="till-pair">
      {canSell && (
        <Button kind="quiet" icon="gift" onClick={() => onOpen('card')}>
          {t.sell}
        </Button>
      )}
      {isStarted(sale) && (
        <Button kind="quiet" icon="trash" onClick={() => onOpen('void')}>
          {words.voidSale}
        </Button>
      )}
    </div>
  );
}

interface BillSheetProps extends SaleProps {
  sheet: OpenSheet;
  setSheet: (sheet: undefined) => void;
  onScan: (text: string) => void;
  begin: (step: Step, onEnd: () => void) => void;
}

function BillSheet({ till, sale, advance, sheet, setSheet, onScan, begin }: BillSheetProps) {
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
  if (sheet === 'void') {
    const next = (): void => void advance(newSale(till, sale.currency)).then(close);
    return <VoidSale till={till} sale={sale} onClose={close} onVoided={next} />;
  }
  return <RemoveSheet till={till} sale={sale} advance={advance} removal={sheet} onClose={close} />;
}

/** The sale number and currency, which can change until the sale has a line on the ledger. */
function SaleDetails({ sale, units, edit }: Pick<BillProps, 'sale' | 'units' | 'edit'>) {
  const [isOpen, setOpen] = useState(false);
  const canChange = !isStarted(sale);
  if (!isOpen || !canChange) {
    return (
      <div class="spread">
        <span class="muted">
          {words.sale}{' '}
          <span class="mono sale-number">
            <Text>{sale.number}</Text>
          </span>
        </span>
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
        value={sale.number}
        onValue={(number) => edit({ ...sale, number, isNumberTyped: true })}
      />
      {units.length > 1 && (
        <Select
          label={t.unit}
          value={sale.unit.asset}
          options={units.map(({ asset, name }) => ({ value: asset, label: `${name ?? ''} (${asset})` }))}
          onValue={(asset) => {
            const unit = units.find((each) => each.asset === asset);
            if (unit) edit({ ...sale, unit, currency: unit.isPoints ? sale.currency : unit });
          }}
        />
      )}
    </>
  );
}
