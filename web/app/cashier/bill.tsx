// The till's home screen: the bill total, the vouchers applied so far, and the ways to finish the sale.
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { decimalText, money } from '../shared/format.ts';
import { useAction } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { chainId, ledgerNow } from '../shared/ledger.ts';
import { readRedemptionCode } from '../shared/redemption-code.ts';
import { toHex } from '../shared/secrets.ts';
import { Button, ErrorNotice, Field, Form, Select, Sheet, Text } from '../shared/ui/index.ts';
import { Scanner } from '../shared/ui/scanner.tsx';
import { splitScan, useKeyboardScanner } from './keyboard-scanner.ts';
import { dueOf, newSale, type Sale, SALE_NUMBER_BYTES_MAX, totalOf } from './sale.ts';
import type { SaleUnit, Till } from './session.ts';
import { DAY, loadRedemptions } from './takings.ts';

const t = defineMessages(
  {
    total: 'Bill total',
    totalMissing: (example: string) => `Enter the bill total before discounts, such as ${example}.`,
    code: 'Voucher code',
    codeHint: 'Use a scanner, or type the 12 characters under the customer’s QR code.',
    codeMissing: 'Scan or type the customer’s voucher code.',
    redeem: 'Redeem',
    camera: 'Scan with camera',
    scanTitle: 'Scan the voucher',
    due: 'Still due',
    charge: (amount: string) => `Charge ${amount} by QR code`,
    chargePlain: 'Charge by QR code',
    finish: 'Finish: paid by cash or card',
    next: 'Next sale',
    sale: 'Sale',
    change: 'Change',
    number: 'Sale number',
    numberHint: 'Returns are found by this number. You can use the number on your own receipt.',
    numberInvalid: 'Enter a sale number of at most 35 letters and digits.',
    numberUsed: 'Another sale had this number in the last 24 hours. Use a different one.',
    unit: 'Currency or points',
  },
  {
    total: '消费金额',
    totalMissing: (example) => `请输入优惠前的消费金额，例如 ${example}。`,
    code: '券码',
    codeHint: '用扫码枪扫描，或输入顾客二维码下方的 12 位券码。',
    codeMissing: '请扫描或输入顾客的券码。',
    redeem: '核销',
    camera: '扫码核销',
    scanTitle: '扫描顾客的券码',
    due: '还需支付',
    charge: (amount) => `二维码收款 ${amount}`,
    chargePlain: '二维码收款',
    finish: '已收现金或刷卡，结单',
    next: '下一单',
    sale: '单号',
    change: '修改',
    number: '销售单号',
    numberHint: '退货时凭此单号查找，也可以填写小票上的单号。',
    numberInvalid: '请输入销售单号，最多 35 个字母或数字。',
    numberUsed: '24 小时内已有订单使用该单号，请换一个。',
    unit: '币种或积分',
  },
);

export interface SaleProps {
  till: Till;
  sale: Sale;
  /** Stores the sale, and then shows it. */
  advance: (sale: Sale) => Promise<void>;
}

/** The bill with its discounts, ending in the amount still due. */
export function Receipt({ sale }: { sale: Sale }) {
  return (
    <dl class="receipt">
      <div>
        <dt>{t.total}</dt>
        <dd>{money(totalOf(sale), sale.unit)}</dd>
      </div>
      {sale.vouchers.map(({ code, name, paid }) => (
        <div key={code}>
          <dt>
            <Text>{name}</Text>
          </dt>
          <dd>−{money(paid, sale.unit)}</dd>
        </div>
      ))}
      <div class="receipt-due">
        <dt>{t.due}</dt>
        <dd>{money(dueOf(sale), sale.unit)}</dd>
      </div>
    </dl>
  );
}

export const requestingStep = (sale: Sale): Sale => ({ ...sale, step: { name: 'requesting', attempt: Date.now() } });

/** The ways to settle what is still due on a sale that has vouchers. */
export function FinishButtons({ till, sale, advance }: SaleProps) {
  const due = dueOf(sale);
  const finish = () => void advance(newSale(sale.currency));
  if (due === 0n) {
    return (
      <Button kind="primary" block onClick={finish}>
        {t.next}
      </Button>
    );
  }
  return (
    <>
      {till.canCharge && (
        <Button kind="primary" icon="qr" block onClick={() => void advance(requestingStep(sale))}>
          {t.charge(money(due, sale.unit))}
        </Button>
      )}
      <Button kind="secondary" block onClick={finish}>
        {t.finish}
      </Button>
    </>
  );
}

/** The ledger would add this sale's vouchers to an earlier sale with the same number. */
async function checkNumber(till: Till, sale: Sale): Promise<void> {
  const bytes = new TextEncoder().encode(sale.number).length;
  if (bytes === 0 || bytes > SALE_NUMBER_BYTES_MAX) throw new UserError(t.numberInvalid);
  if (!sale.isNumberTyped || sale.vouchers.length > 0) return;
  const earlier = await loadRedemptions(till, { sale: sale.number, from: ledgerNow() - DAY });
  if (earlier.some(({ merchant, status }) => merchant === till.account && status === 'redeemed')) {
    throw new UserError(t.numberUsed);
  }
}

interface BillProps extends SaleProps {
  units: SaleUnit[];
  /** Shows the sale at once, and stores it afterwards. */
  edit: (sale: Sale) => void;
  code: string;
  setCode: (code: string) => void;
}

export function Bill({ till, sale, units, advance, edit, code, setCode }: BillProps) {
  const root = useRef<HTMLDivElement>(null);
  const [isScanning, setScanning] = useState(false);
  const [isTotalMissing, setTotalMissing] = useState(false);
  const isStarted = sale.vouchers.length > 0;
  const focus = (name: string): void => root.current?.querySelector<HTMLElement>(`[name=${name}]`)?.focus();
  // Before the first paint: a later change of focus would split what a scanner is typing.
  useLayoutEffect(() => focus(isStarted ? 'code' : 'total'), [isStarted]);

  const submit = useAction(async (typed: Sale, text: string | undefined) => {
    const next = { ...typed, number: typed.number.trim() };
    if (totalOf(next) === 0n) {
      setTotalMissing(true);
      focus('total');
      return;
    }
    if (text?.trim() === '') throw new UserError(t.codeMissing);
    const secret = text === undefined ? undefined : toHex(readRedemptionCode(text, await chainId()));
    await checkNumber(till, next);
    await advance(secret ? { ...next, step: { name: 'redeeming', secret } } : requestingStep(next));
    setCode('');
  });
  const scanned = (text: string, next = sale): void => {
    setScanning(false);
    setCode(text);
    submit.run(next, text);
  };
  useKeyboardScanner(scanned);

  const enterTotal = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    const total = (event.currentTarget as HTMLInputElement).value;
    const scan = splitScan(total);
    const next = { ...sale, total: scan?.before ?? total };
    edit(next);
    if (scan ?? code) scanned(scan?.code ?? code, next);
    else focus('code');
  };

  const due = dueOf(sale);
  const example = decimalText(125n * 10n ** BigInt(sale.unit.decimals), sale.unit.decimals);
  return (
    <div class="till-bill" ref={root}>
      <section class="card stack">
        {isStarted ? (
          <Receipt sale={sale} />
        ) : (
          <div class="till-total">
            <Field
              label={t.total}
              name="total"
              inputMode="decimal"
              placeholder={decimalText(0n, sale.unit.decimals)}
              suffix={sale.unit.asset}
              value={sale.total}
              error={isTotalMissing ? t.totalMissing(example) : undefined}
              onKeyDown={enterTotal}
              onValue={(total) => {
                setTotalMissing(false);
                edit({ ...sale, total });
              }}
            />
          </div>
        )}
        <SaleDetails sale={sale} units={units} edit={edit} />
      </section>
      <div class="stack">
        {(!isStarted || due > 0n) && (
          <section class="card stack">
            <Button kind={isStarted ? 'secondary' : 'primary'} icon="scan" block onClick={() => setScanning(true)}>
              {t.camera}
            </Button>
            <Form onSubmit={() => scanned(splitScan(code)?.code ?? code)}>
              <Field
                label={t.code}
                name="code"
                hint={t.codeHint}
                autocapitalize="characters"
                spellcheck={false}
                placeholder="XXXX-XXXX-XXXX"
                value={code}
                onValue={(text) => {
                  submit.clear();
                  setCode(text);
                }}
              />
              <Button type="submit" kind="secondary" block busy={submit.busy}>
                {t.redeem}
              </Button>
            </Form>
          </section>
        )}
        <ErrorNotice error={submit.error} />
        {isStarted && <FinishButtons till={till} sale={sale} advance={advance} />}
        {!isStarted && till.canCharge && (
          <Button kind="secondary" icon="qr" block onClick={() => submit.run(sale, undefined)}>
            {due > 0n ? t.charge(money(due, sale.unit)) : t.chargePlain}
          </Button>
        )}
      </div>
      {isScanning && (
        <Sheet title={t.scanTitle} onClose={() => setScanning(false)}>
          <Scanner onScan={(text) => scanned(text)} />
        </Sheet>
      )}
    </div>
  );
}

/** The sale number and currency, which can change until the first voucher is redeemed. */
function SaleDetails({ sale, units, edit }: Pick<BillProps, 'sale' | 'units' | 'edit'>) {
  const [isOpen, setOpen] = useState(false);
  const canChange = sale.vouchers.length === 0;
  if (!isOpen || !canChange) {
    return (
      <div class="spread">
        <span class="muted">
          {t.sale}{' '}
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
