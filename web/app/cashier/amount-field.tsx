// The bill's two amounts: its total, and what the customer gives with the next tender.
import { assetText, decimalText, money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Field } from '../shared/ui/index.ts';
import { type AmountFault, amountFault, type AmountName } from './amounts.ts';
import { changeOf, chargeOf, dueOf, type Sale, tenderedOf } from './sale.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    total: (example: string) => `Enter the bill total before discounts, such as ${example}.`,
    tendered: (example: string) => `Enter an amount such as ${example}, or leave this empty.`,
    barcode:
      'This looks like a product’s barcode. Enter the amount; if it has eight digits or more, add a decimal point.',
    given: 'Amount given',
    hint: 'Enter more to give change, or less to split the bill.',
    change: (amount: string) => `Change for cash: ${amount}`,
    rest: (amount: string) => `Due after this payment: ${amount}`,
  },
  {
    total: (example) => `请输入优惠前的消费金额，例如 ${example}。`,
    tendered: (example) => `请输入金额，例如 ${example}；也可以留空。`,
    barcode: '这像是商品条码。请输入金额；八位及以上的金额请加上小数点。',
    given: '本次支付',
    hint: '多于应付金额则找零，少于则组合支付。',
    change: (amount) => `现金找零 ${amount}`,
    rest: (amount) => `本次支付后还需 ${amount}`,
  },
);

function tenderedHint(sale: Sale): string {
  if (tenderedOf(sale) === undefined || amountFault(sale)) return t.hint;
  const change = changeOf(sale);
  return change > 0n ? t.change(money(change, sale.unit)) : t.rest(money(dueOf(sale) - chargeOf(sale), sale.unit));
}

interface AmountProps {
  name: AmountName;
  sale: Sale;
  fault: AmountFault | undefined;
  onValue: (text: string) => void;
  onEnter: (text: string) => void;
}

export function AmountField({ name, sale, fault, onValue, onEnter }: AmountProps) {
  const { decimals } = sale.unit;
  const isTotal = name === 'total';
  const enter = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    onEnter((event.currentTarget as HTMLInputElement).value);
  };
  const example = decimalText(125n * 10n ** BigInt(decimals), decimals);
  return (
    <div class={isTotal ? 'till-total' : undefined}>
      <Field
        label={isTotal ? words.total : t.given}
        hint={isTotal ? undefined : tenderedHint(sale)}
        name={name}
        // The keypad takes the place of the phone's own keyboard.
        inputMode={isTotal ? 'none' : 'decimal'}
        placeholder={decimalText(isTotal || amountFault(sale) ? 0n : dueOf(sale), decimals)}
        suffix={assetText(sale.unit)}
        value={sale[name] ?? ''}
        error={fault?.name === name && (fault.reason === 'barcode' ? t.barcode : t[name](example))}
        onKeyDown={enter}
        onValue={onValue}
      />
    </div>
  );
}
