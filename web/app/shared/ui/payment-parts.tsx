// The receipt of a purchase, which the till and the wallet show alike: the bill, what paid it, and its numbers.
import type { ComponentChildren } from 'preact';
import { assetText, dateTime, money, quantity, type Unit, type Whole } from '../format.ts';
import { defineMessages } from '../i18n.ts';
import type { Part } from '../payment-parts.ts';
import { type Fact, Facts, Text } from './content.tsx';

const t = defineMessages(
  { total: 'Bill total', money: 'Money', shop: 'Shop', time: 'Time', sale: 'Sale', transaction: 'Transaction' },
  { total: '账单金额', money: '余额支付', shop: '商家', time: '时间', sale: '单号', transaction: '交易单号' },
);

export interface Bill {
  /** Before any voucher. Absent if the page knows only the parts. */
  total?: Whole;
  unit: Unit;
  parts: readonly Part[];
}

/** A shop chooses the name of a voucher or of points, so it is quoted and cannot pass for another row. */
function labelOf({ name, points, tender }: Part): string {
  if (name === undefined) return tender ?? t.money;
  const quoted = assetText({ asset: '', name, kind: 'voucher' });
  return points ? `${quantity(points.amount, points.decimals)} ${quoted}` : quoted;
}

const partRows = (parts: readonly Part[], unit: Unit): [string, string][] =>
  parts.map((part) => [labelOf(part), money(part.amount, unit)]);

const totalRows = ({ total, unit }: Bill): [string, string][] =>
  total === undefined ? [] : [[t.total, money(total, unit)]];

/** The total and then each part, as plain text for paper. */
export const billRows = (bill: Bill): [string, string][] => [...totalRows(bill), ...partRows(bill.parts, bill.unit)];

export const partFacts = (parts: readonly Part[], unit: Unit): [ComponentChildren, string][] =>
  partRows(parts, unit).map(([label, value], place) => [<Text key={place}>{label}</Text>, value]);

/** The explorer finds only a whole id, so all of it is shown. One tap selects it. */
export const transactionFact = (id: string): [string, ComponentChildren] => [
  t.transaction,
  <span key="id" class="receipt-id mono">
    {id}
  </span>,
];

interface ReceiptProps {
  bill?: Bill | undefined;
  shop?: string | undefined;
  /** Rows that only one side has, such as the payer or a note. */
  facts?: readonly Fact[];
  time?: Whole | undefined;
  /** The till's number of the sale. */
  sale?: string | undefined;
  /** The id of the transaction, or of a payment in it. */
  transaction?: string | undefined;
}

export function PaymentReceipt({ bill, shop, facts = [], time, sale, transaction }: ReceiptProps) {
  return (
    <div class="receipt">
      {bill && (
        <div class={bill.total === undefined ? 'receipt-bill' : 'receipt-bill receipt-totalled'}>
          <Facts items={[...totalRows(bill), ...partFacts(bill.parts, bill.unit)]} />
        </div>
      )}
      <Facts
        items={[
          shop && [t.shop, <Text key="shop">{shop}</Text>],
          ...facts,
          time !== undefined && [t.time, dateTime(time)],
          sale && [
            t.sale,
            <span key="sale" class="sale-number">
              <Text>{sale}</Text>
            </span>,
          ],
          transaction && transactionFact(transaction),
        ]}
      />
    </div>
  );
}
