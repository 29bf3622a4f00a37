// A row in question, beside the payment or the other row that it may repeat.
import type { JSX } from 'preact';
import { date, dateTime } from '../shared/format.ts';
import { type Check, wasPaid } from '../shared/similar.ts';
import { Text } from '../shared/ui/index.ts';
import { fileWords as t } from './file-words.ts';
import type { Row } from './file/answers.ts';
import { statedTimeOf } from './file/orders.ts';
import type { Labels } from './labels.ts';
import { isolated, otherStateOf } from './verdicts.tsx';
import { words } from './words.ts';

type Side = Partial<Record<'heading' | 'amount' | 'account' | 'date' | 'id' | 'reference' | 'message', string>>;

function sideOfRow(row: Row, heading: string, labels: Labels): Side {
  const { amount, asset, payee: account, id, endToEndId: reference, remittance: message, requested } = row;
  const time = statedTimeOf(row) ?? requested;
  const day = time ? date(time) : t.noDate;
  return { heading, amount: labels.money(amount, asset), account, date: day, id, reference, message };
}

/** The ledger keeps only a digest of a payment's message. */
function sideOfPayment(check: Check, labels: Labels): Side | undefined {
  if (!check.payment) return undefined;
  const { amount, asset, payee: account, run, order, end_to_end_id: reference, due } = check.payment;
  const when = !wasPaid(check) && Number(due ?? 0) > 0 && t.dueOn(dateTime(due ?? 0));
  return {
    heading: t.earlier,
    amount: amount === undefined ? asset : labels.money(amount, asset),
    date: [otherStateOf(check), when].filter(Boolean).join(' · '),
    message: check.differs?.includes('remittance') ? t.otherMessage : undefined,
    id: order && run ? t.order(isolated(order), isolated(run)) : order,
    account,
    reference,
  };
}

export function Comparison({ row, twin, labels }: { row: Row; twin: Row | undefined; labels: Labels }): JSX.Element {
  const payment = row.check && sideOfPayment(row.check, labels);
  const other = payment ?? (twin && sideOfRow(twin, t.question(twin.line), labels));
  const sides = [sideOfRow(row, t.thisRow, labels), ...(other ? [other] : [])];
  const names: [keyof Side, string][] = [
    ['amount', words.amount],
    ['account', words.account],
    ['date', t.columns.date],
    ['id', words.orderId],
    ['reference', t.columns.endToEndId],
    ['message', words.message],
  ];
  return (
    <table class="table comparison">
      <thead>
        <tr>
          <td />
          {sides.map(({ heading }) => (
            <th key={heading} scope="col">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names
          .filter(([name]) => sides.some((side) => side[name]))
          .map(([name, heading]) => (
            <tr key={name}>
              <th scope="row">{heading}</th>
              {sides.map((side) => (
                <td key={side.heading}>
                  <Text>{side[name]}</Text>
                </td>
              ))}
            </tr>
          ))}
      </tbody>
    </table>
  );
}
