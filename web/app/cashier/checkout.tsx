// Shows the step that the sale in progress has reached.
import { useEffect, useState } from 'preact/hooks';
import { errorText } from '../shared/errors.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, Loaded, toast } from '../shared/ui/index.ts';
import { Bill } from './bill.tsx';
import { Paid, Requesting, Waiting } from './charge.tsx';
import { useKeyboardScanner } from './keyboard-scanner.ts';
import { atBill, dueOf, loadSale, newSale, type Sale, saveSale } from './sale.ts';
import { loadUnits, type SaleUnit, type Till } from './session.ts';
import { Accepted, Redeeming, Refused } from './verdict.tsx';

const t = defineMessages({ noCurrency: 'This ledger has no currency yet' }, { noCurrency: '账本上还没有任何币种' });

interface CheckoutProps {
  till: Till;
  /** Called when the ledger refuses something, which may mean that the till's key has ended. */
  onRefused: () => void;
}

export function Checkout(props: CheckoutProps) {
  const { till } = props;
  const start = useLoad(() => Promise.all([loadUnits(till), loadSale(till.account)]), [till.account]);
  return (
    <Loaded of={start}>
      {([units, stored]) => {
        const first = stored ?? (units[0] && newSale(units[0]));
        return first ? <Steps {...props} units={units} first={first} /> : <Empty icon="bank" title={t.noCurrency} />;
      }}
    </Loaded>
  );
}

function Steps({ till, onRefused, units, first }: CheckoutProps & { units: SaleUnit[]; first: Sale }) {
  const [sale, setSale] = useState(first);
  const [code, setCode] = useState('');
  const { step } = sale;
  const edit = (next: Sale): void => {
    setSale(next);
    saveSale(till.account, next).catch((error: unknown) => toast(errorText(error)));
  };
  const advance = async (next: Sale): Promise<void> => {
    await saveSale(till.account, next);
    setSale(next);
    if (next.step.name === 'refused' && next.step.refusal.reason === 'ledger') onRefused();
  };
  // Another tab may have moved the sale on.
  useEffect(() => {
    const catchUp = (): void => void loadSale(till.account).then((stored) => stored && setSale(stored));
    addEventListener('focus', catchUp);
    return () => removeEventListener('focus', catchUp);
  }, [till.account]);

  // A scan on a result screen could belong to the next customer, so it only fills in the code.
  useKeyboardScanner((scanned) => {
    if (step.name !== 'accepted' && step.name !== 'refused' && step.name !== 'paid') return;
    const isSettled = step.name === 'paid' || dueOf(sale) === 0n;
    setCode(scanned);
    edit(isSettled ? newSale(sale.currency) : atBill(sale));
  });

  const shared = { till, sale, advance };
  switch (step.name) {
    case 'bill':
      return <Bill key={sale.vouchers.length} {...shared} units={units} edit={edit} code={code} setCode={setCode} />;
    case 'redeeming':
      return <Redeeming {...shared} step={step} />;
    case 'accepted':
      return <Accepted {...shared} voucher={step.voucher} />;
    case 'refused':
      return <Refused {...shared} refusal={step.refusal} voucher={step.voucher} />;
    case 'requesting':
      return <Requesting {...shared} attempt={step.attempt} />;
    case 'waiting':
      return <Waiting {...shared} request={step.request} />;
    case 'paid':
      return <Paid {...shared} payer={step.payer} at={step.at} />;
  }
}
