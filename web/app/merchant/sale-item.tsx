// One row of Sales: a sale with its parts inside, or another payment.
import { loadRefundPlan } from '../cashier/refund-plan.ts';
import { Fragment } from 'preact';
import { sum } from '../cashier/takings.ts';
import { money, shortAccount } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { internalName } from '../shared/internal-accounts.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { noteOf } from '../shared/offer-note.ts';
import { Badge, Button, ErrorNotice, Icon, Row, Text } from '../shared/ui/index.ts';
import { timeIn } from './periods.ts';
import { loadRefundSubject, type RefundSubject } from './refund-reads.ts';
import { eventText, kindNames, type Line, type Report, tillName, unitIn } from './report-words.ts';
import { billOf, givenBack, givesBack, inCurrency, refundableIn, type SaleRow } from './sale-rows.ts';
import type { Shop } from './session.ts';

const t = defineMessages(
  {
    sale: 'Sale',
    refund: 'Refund',
    inPoints: 'Paid with points',
    pointsBack: 'Points returned',
    refundOf: (amount: string) => `Refund ${amount}`,
    fee: (fee: string, net: string) => `Fee ${fee} · Net ${net}`,
    feeCredit: (fee: string) => `Fee credit ${fee}`,
    'partly-refunded': 'Partly refunded',
    refunded: 'Refunded',
    voided: 'Voided',
  },
  {
    sale: '订单',
    refund: '退款',
    inPoints: '积分抵扣',
    pointsBack: '退回积分',
    refundOf: (amount) => `退款 ${amount}`,
    fee: (fee, net) => `手续费 ${fee} · 净额 ${net}`,
    feeCredit: (fee) => `退还手续费 ${fee}`,
    'partly-refunded': '部分退款',
    refunded: '已退款',
    voided: '已作废',
  },
);

/** What pays a bill has no sign, as on a receipt. */
const SIGNS: Partial<Record<Line['kind'], string>> = {
  'refund-returned': '+',
  'returned-by-partner': '+',
  'fees-credited': '+',
  deposit: '+',
  received: '+',
  refund: '−',
  'discount-returned': '−',
  'card-refund': '−',
  'paid-to-partner': '−',
  'points-awarded': '−',
  'fees-paid': '−',
  paid: '−',
};

export const partyOf = ({ partner, customer = '' }: Line): string => partner ?? customer;

export interface ItemProps {
  shop: Shop;
  report: Report;
  row: SaleRow;
  /** The names of the shops among the parties. */
  names: Map<string, string> | undefined;
  onRefund: (subject: RefundSubject) => void;
}

function Texts({ texts }: { texts: (string | false | undefined)[] }) {
  return (
    <>
      {texts.filter(Boolean).map((text, index) => (
        <Fragment key={index}>
          {index > 0 && ' · '}
          <Text>{text}</Text>
        </Fragment>
      ))}
    </>
  );
}

function partyText({ names }: ItemProps, line: Line): string | undefined {
  const { customer } = line;
  return names?.get(partyOf(line)) ?? (customer && (internalName(customer) ?? shortAccount(customer)));
}

/** A sale on the market carries the offer's note. */
const textOf = ({ channel, text }: Line): string | undefined => (channel === 'market' ? noteOf({ note: text }) : text);

function amountText(report: Report, line: Line): string | undefined {
  const { kind, amount, asset } = inCurrency(line);
  return kind === 'void' ? undefined : (SIGNS[kind] ?? '') + money(amount, unitIn(report, asset));
}

/** `first` is the first line of the row, if this is one of its parts. The row then says what they have in common. */
function LineRow(props: ItemProps & { line: Line; first?: Line }) {
  const { report, line, first } = props;
  const { name, till, sale, text, net = '0' } = line;
  const [unit, fee] = [unitIn(report, line.asset), BigInt(line.fee ?? 0)];
  const timeOf = ({ time }: Line): string => timeIn(report.time_zone, time);
  const texts = [
    name && eventText(line),
    line.worth && money(line.amount, unit),
    (!first || partyOf(line) !== partyOf(first)) && partyText(props, line),
    (!first || timeOf(line) !== timeOf(first)) && timeOf(line),
    till && till !== first?.till && tillName(report, till),
    sale !== first?.sale && sale,
    text !== first?.text && textOf(line),
  ];
  return (
    <Row
      title={<Text>{line.worth ? (givesBack(line) ? t.pointsBack : t.inPoints) : (name ?? eventText(line))}</Text>}
      detail={
        <>
          <Texts texts={texts} />
          {fee !== 0n && texts.some(Boolean) && <br />}
          {fee > 0n && t.fee(money(fee, unit), money(net, unit))}
          {fee < 0n && t.feeCredit(money(-fee, unit))}
        </>
      }
      value={amountText(report, line)}
    >
      {!first && <Refunds {...props} />}
    </Row>
  );
}

function RefundButton({ shop, report, line, label, onRefund }: ItemProps & { line: Line; label: string }) {
  const unit = unitIn(report, inCurrency(line).asset);
  const open = useAction(async () => onRefund(await loadRefundSubject(shop, line, unit, report.time_zone)));
  // The lines of a past period do not say whether a voucher has gone back since.
  const payment = line.voucher && Number(report.until) < ledgerNow() ? line.combined_payment : undefined;
  const plan = useLoad(async () => (payment ? loadRefundPlan(shop, payment) : undefined), [payment, report]);
  if (payment && (plan.loading || plan.data?.refundable === '0')) return null;
  return (
    <>
      <ErrorNotice error={open.error} />
      <Button kind="secondary" small busy={open.busy} onClick={() => open.run()}>
        {label}
      </Button>
    </>
  );
}

function Refunds(props: ItemProps) {
  const { shop, report, row } = props;
  const payments = shop.isSigner ? refundableIn(row) : [];
  const labelOf = (line: Line): string =>
    payments.length > 1 ? t.refundOf(money(line.amount, unitIn(report, line.asset))) : t.refund;
  return (
    <>
      {payments.map((line) => (
        <RefundButton key={line.id} {...props} line={line} label={labelOf(line)} />
      ))}
    </>
  );
}

/** The title and the amount of a row that has several lines. */
function headingOf(report: Report, row: SaleRow): [title: string, amount?: string] {
  const [first] = row;
  const bill = billOf(report, row);
  if (bill) return [t.sale, money(bill.total, unitIn(report, bill.asset))];
  const text = (amount: bigint, { asset }: Line): string => `−${money(amount, unitIn(report, asset))}`;
  if (first.kind === 'points-awarded' && !row.some(givesBack)) {
    return [kindNames[first.kind], text(sum(row.map(({ amount }) => amount)), first)];
  }
  const valued = row.map(inCurrency);
  const refund = valued.find(givesBack);
  if (!refund) return [eventText(first), amountText(report, first)];
  return [t.refund, text(givenBack(valued.filter(({ asset }) => asset === refund.asset)), refund)];
}

export function SaleItem(props: ItemProps) {
  const { report, row } = props;
  const [first] = row;
  if (row.length === 1) return <LineRow {...props} line={first} />;
  const [title, amount] = headingOf(report, row);
  const state = billOf(report, row)?.state ?? 'paid';
  const areAwards = row.every(({ kind }) => kind === 'points-awarded');
  const shared: Line = areAwards
    ? { ...first, customer: undefined, sale: undefined }
    : { ...first, till: row.find(({ till }) => till)?.till, text: row.find(({ text }) => text)?.text };
  const { till, sale, time } = shared;
  return (
    <li class={`sale-item sale-${state}`}>
      <details>
        <summary class="list-row">
          <span class="list-text">
            <span class="list-title">
              {title} {state !== 'paid' && <Badge>{t[state]}</Badge>}
            </span>
            <span class="list-detail">
              <Texts
                texts={[
                  partyText(props, shared),
                  timeIn(report.time_zone, time, areAwards ? 'date' : 'moment'),
                  till && tillName(report, till),
                  sale,
                  textOf(shared),
                ]}
              />
            </span>
          </span>
          <span class="list-value">{amount}</span>
          <Icon name="chevron" />
        </summary>
        <ul class="list sale-parts">
          {row.map((line) => (
            <LineRow key={`${line.id}:${line.kind}`} {...props} line={line} first={shared} />
          ))}
        </ul>
      </details>
      <div class="list-actions row">
        <Refunds {...props} />
      </div>
    </li>
  );
}
