// Shows the step that the sale in progress has reached.
import { useEffect, useRef, useState } from 'preact/hooks';
import { errorText } from '../shared/errors.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, Loaded, Notice, toast } from '../shared/ui/index.ts';
import { Bill } from './bill.tsx';
import { Requesting, Waiting } from './charge.tsx';
import { Collecting, Declined } from './collect.tsx';
import { CustomerSheet, Earning, useRule } from './earning.tsx';
import { recordIfPaid } from './journal.ts';
import { useKeyboardScanner } from './keyboard-scanner.ts';
import { Paid } from './paid.tsx';
import { atBill, dated, loadSale, newSale, type Sale, saveSale, type Step } from './sale.ts';
import { Issuing } from './sell-card.tsx';
import { loadUnits, type SaleUnit, type Till } from './session.ts';
import { Accepted, Redeeming, Refused } from './verdict.tsx';

const t = defineMessages(
  {
    noCurrency: 'This ledger has no currency yet',
    elsewhere: 'The sale was continued or finished in another tab. This is the current sale.',
    dropped:
      'The sale was continued or finished in another tab. Nothing that you just entered was charged or redeemed.',
  },
  {
    noCurrency: '账本上还没有任何币种',
    elsewhere: '该订单已在其他标签页继续或完成，以下是当前订单。',
    dropped: '该订单已在其他标签页继续或完成，刚才的操作没有扣款或核销。',
  },
);

const RESULT_STEPS: Step['name'][] = ['accepted', 'refused', 'declined', 'paid'];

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
        const first = stored ?? (units[0] && newSale(till, units[0]));
        return first ? <Steps {...props} units={units} first={first} /> : <Empty icon="bank" title={t.noCurrency} />;
      }}
    </Loaded>
  );
}

function Steps({ till, onRefused, units, first }: CheckoutProps & { units: SaleUnit[]; first: Sale }) {
  const [sale, setSale] = useState(first);
  const [code, setCode] = useState('');
  const [notice, setNotice] = useState<'elsewhere' | 'dropped'>();
  const [isNaming, setNaming] = useState(false);
  const rule = useRule(till);
  const ownRevision = useRef(first.revision);
  const isEdited = useRef(false);
  const { step } = sale;
  const edit = (edited: Sale): void => {
    const next = dated(sale, edited);
    isEdited.current = true;
    setSale(next);
    saveSale(till.account, sale.revision, next).catch((error: unknown) => toast(errorText(error)));
  };
  const advance = async (next: Sale): Promise<void> => {
    // The page may have closed between storing the paid sale and recording it.
    await recordIfPaid(till.account, sale);
    const stored = await saveSale(till.account, sale.revision, { ...dated(sale, next), revision: sale.revision + 1 });
    const isOvertaken = stored.id !== next.id || stored.step.name !== next.step.name;
    if (!isOvertaken) setNotice(undefined);
    else if (stored.revision > ownRevision.current) {
      const isDropped = step.name === 'bill' && next.step.name !== 'bill';
      setNotice(isDropped ? 'dropped' : 'elsewhere');
      // A result screen covers the notice.
      if (isDropped && stored.step.name !== 'bill') toast(t.dropped);
    }
    ownRevision.current = Math.max(ownRevision.current, stored.revision);
    await recordIfPaid(till.account, stored);
    setSale((shown) => (shown.revision > stored.revision ? shown : stored));
    if (next.step.name === 'refused' && next.step.refusal.reason === 'ledger') onRefused();
  };
  // Another tab may have moved the sale on.
  useEffect(() => {
    const catchUp = (): void => {
      isEdited.current = false;
      void loadSale(till.account).then((stored) => {
        // The tap that brought the focus may have entered a digit while the sale was being read.
        if (!stored || (isEdited.current && stored.revision <= ownRevision.current)) return;
        if (stored.revision > ownRevision.current) setNotice('elsewhere');
        ownRevision.current = Math.max(ownRevision.current, stored.revision);
        setSale(stored);
        if (stored.step.name !== 'accepted') setNaming(false);
      });
    };
    addEventListener('focus', catchUp);
    return () => removeEventListener('focus', catchUp);
  }, [till.account]);

  // A scan on a result screen could belong to the next customer, so it only fills in the code.
  useKeyboardScanner((scanned) => {
    if (!RESULT_STEPS.includes(step.name) || isNaming) return;
    setCode(scanned);
    // The customer still needs the code of a sold card, which the next sale would hide.
    if (step.name !== 'paid') void advance(atBill(sale));
    else if (sale.cards.length === 0) void advance(newSale(till, sale.currency));
  });

  const shared = { till, sale, advance };
  switch (step.name) {
    case 'bill':
      return (
        <>
          {notice && <Notice tone="warning">{t[notice]}</Notice>}
          <Bill key={sale.id} {...shared} units={units} rule={rule} edit={edit} code={code} setCode={setCode} />
        </>
      );
    case 'redeeming':
      return <Redeeming {...shared} step={step} />;
    case 'accepted': {
      const name = (customer: string | undefined): void => {
        edit({ ...sale, customer });
        setNaming(false);
      };
      if (isNaming) return <CustomerSheet till={till} onCustomer={name} onClose={() => setNaming(false)} />;
      const earning = (
        <Earning sale={sale} rule={rule} onAdd={() => setNaming(true)} onRemove={() => name(undefined)} />
      );
      return <Accepted {...shared} voucher={step.voucher} earning={earning} />;
    }
    case 'refused':
      return <Refused {...shared} refusal={step.refusal} voucher={step.voucher} />;
    case 'requesting':
      return <Requesting {...shared} {...step} />;
    case 'waiting':
      return <Waiting {...shared} {...step} />;
    case 'collecting':
      return <Collecting {...shared} step={step} />;
    case 'declined':
      return <Declined {...shared} decline={step.decline} />;
    case 'issuing':
      return <Issuing {...shared} card={step.card} />;
    case 'paid':
      return <Paid {...shared} />;
  }
}
