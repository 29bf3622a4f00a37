// The end of a sale: what was paid, the gift cards to hand over, and the ways to a receipt, a void or the next sale.
import { useState } from 'preact/hooks';
import { money } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, ErrorNotice, Notice, ResultScreen, Text } from '../shared/ui/index.ts';
import { PaymentReceipt } from '../shared/ui/payment-parts.tsx';
import { useEarned } from './earning.tsx';
import {
  CardCodes,
  cardLinks,
  cardRows,
  laterRows,
  loadFinished,
  paidBill,
  ReceiptSheet,
  transactionOf,
} from './receipt.tsx';
import { billOf, newSale } from './sale.ts';
import type { SaleProps } from './tenders.tsx';
import { VoidSale } from './void.tsx';
import { words } from './words.ts';

const t = defineMessages(
  {
    paid: 'Paid',
    undone: 'Paid, and since changed',
    payer: 'Paid by',
    printNow: 'Print the receipt now. The till forgets the card’s code with the next sale.',
  },
  {
    paid: '收款成功',
    undone: '收款后有退货或退款',
    payer: '付款账户',
    printNow: '请立即打印小票。开始下一单后，收银台不再保留卡密。',
  },
);

export function Paid({ till, sale, advance }: SaleProps) {
  const [sheet, setSheet] = useState<'receipt' | 'void'>();
  const finished = useLoad(() => loadFinished(till, sale), [sale.id, sheet], { every: 5000 });
  const later = finished.data ? laterRows(finished.data) : [];
  const earned = useEarned(till, sale, JSON.stringify(later));
  const next = (): void => void advance(newSale(till, sale.currency));
  const close = (): void => setSheet(undefined);
  if (sheet === 'receipt') return <ReceiptSheet till={till} sale={sale} onClose={close} />;
  if (sheet === 'void') return <VoidSale till={till} sale={sale} onClose={close} onVoided={next} />;

  const change = sale.payments.find((payment) => payment.change)?.change;
  const isUndone = later.length > 0;
  const hasCodes = sale.cards.some(({ code }) => code);
  // The second tap of a double tap on the tender must not discard a card's code.
  const finish = ({ detail }: MouseEvent): void => {
    if (detail < 2) next();
  };
  const receipt = (
    <Button kind={hasCodes ? 'primary' : 'secondary'} icon="print" block onClick={() => setSheet('receipt')}>
      {words.receipt}
    </Button>
  );
  const payers = new Set(sale.payments.flatMap(({ payer }) => payer ?? []));
  return (
    <ResultScreen
      tone={isUndone ? 'warning' : 'success'}
      solid
      title={isUndone ? t.undone : t.paid}
      amount={money(billOf(sale), sale.unit)}
    >
      {change && (
        <p class="amount center">
          {words.change} {money(change, sale.unit)}
        </p>
      )}
      {earned.lines.length > 0 && (
        <div class="center" role="status">
          {earned.lines.map((line) => (
            <p key={line}>
              <strong>{line}</strong>
            </p>
          ))}
          {earned.advice && <p class="small">{earned.advice}</p>}
        </div>
      )}
      <PaymentReceipt
        bill={paidBill(sale)}
        facts={[
          ...[...cardRows(sale), ...later].map(([label, value]) => [<Text key={label}>{label}</Text>, value]),
          ...[...payers].map((payer) => [t.payer, payer]),
        ]}
        time={finished.data?.record.at}
        sale={sale.number}
        transaction={finished.data && transactionOf(finished.data)}
      />
      {finished.data && <CardCodes links={cardLinks(till, sale, finished.data.standing.cards)} />}
      <ErrorNotice error={finished.error} onRetry={finished.reload} />
      {hasCodes && <Notice tone="warning">{t.printNow}</Notice>}
      {hasCodes && receipt}
      <Button kind={hasCodes ? 'secondary' : 'primary'} block onClick={finish}>
        {words.nextSale}
      </Button>
      {!hasCodes && receipt}
      {till.canReverse && (
        <Button kind="quiet" icon="undo" block onClick={() => setSheet('void')}>
          {words.voidSale}
        </Button>
      )}
    </ResultScreen>
  );
}
