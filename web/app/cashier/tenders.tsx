// The ways to settle what is still due. Each reads the sale from the ledger first.
import { UserError } from '../shared/errors.ts';
import { money } from '../shared/format.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { Button } from '../shared/ui/index.ts';
import { amountFault } from './amounts.ts';
import { COUNTER_TENDERS, type CounterTender } from './journal.ts';
import { atStep, changeOf, chargeOf, dueOf, isStarted, type Sale, withPayment } from './sale.ts';
import type { Till } from './session.ts';

const t = defineMessages(
  {
    charge: (amount: string) => `Charge ${amount} by QR code`,
    chargePlain: 'Charge by QR code',
    cash: 'Paid in cash',
    terminal: 'Paid by card terminal',
    noChange: 'Only cash gives change. Enter at most what is due, or leave “Amount given” empty.',
    finish: 'Finish the sale',
  },
  {
    charge: (amount) => `二维码收款 ${amount}`,
    chargePlain: '二维码收款',
    cash: '现金收款',
    terminal: '刷卡收款',
    noChange: '只有现金可以找零。“本次支付”请勿超过应付金额，或留空。',
    finish: '结单',
  },
);

export interface SaleProps {
  till: Till;
  sale: Sale;
  /** Stores the sale, and then shows it. If another tab has taken a step meanwhile, that tab's sale is shown. */
  advance: (sale: Sale) => Promise<void>;
}

export const requestingStep = (sale: Sale): Sale => atStep(sale, { name: 'requesting', attempt: Date.now() });

function paidWith(sale: Sale, tender: CounterTender): Sale {
  const change = changeOf(sale) > 0n ? String(changeOf(sale)) : undefined;
  if (change && tender !== 'cash') throw new UserError(t.noChange);
  return withPayment(sale, { tender, amount: String(chargeOf(sale)), change, at: ledgerNow() });
}

interface TendersProps {
  till: Till;
  sale: Sale;
  busy: boolean;
  onChoose: (step: (sale: Sale) => Sale) => void;
}

export function Tenders({ till, sale, busy, onChoose }: TendersProps) {
  const due = dueOf(sale);
  // The customer has paid for something that is no longer on the bill, so the sale must be voided or refunded.
  if (due < 0n) return null;
  if (due === 0n && isStarted(sale)) {
    return (
      <Button kind="primary" block busy={busy} onClick={() => onChoose((each) => atStep(each, { name: 'paid' }))}>
        {t.finish}
      </Button>
    );
  }
  // The second tap of a double tap on the previous screen must not mark the sale as paid.
  const record = (tender: CounterTender, { detail }: MouseEvent): void => {
    if (detail < 2) onChoose((each) => paidWith(each, tender));
  };
  return (
    <>
      {sale.unit.asset === sale.currency.asset && (
        <div class="till-pair">
          {COUNTER_TENDERS.map((tender) => (
            <Button key={tender} kind="secondary" busy={busy} onClick={(event) => record(tender, event)}>
              {t[tender]}
            </Button>
          ))}
        </div>
      )}
      {till.canCharge && (
        <Button
          kind="secondary"
          icon="qr"
          block
          busy={busy}
          onClick={({ detail }) => detail < 2 && onChoose(requestingStep)}
        >
          {due > 0n && !amountFault(sale) ? t.charge(money(chargeOf(sale), sale.unit)) : t.chargePlain}
        </Button>
      )}
    </>
  );
}
