// Closes the day: shows the takings since the last close, takes the cash count, and keeps the report.
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { decimalText, money, parseAmount, type Unit } from '../shared/format.ts';
import { useAction, useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Button, Checkbox, ErrorNotice, Facts, Field, Form, Loaded, Notice, Sheet } from '../shared/ui/index.ts';
import { saveClose } from './bank-copy.ts';
import { closeSlip, exportClose, periodSection, signedMoney, tillSections, unitsOf } from './day-report.ts';
import { type CashCount, type Close, eventsOf, expectedCash, isCash, loadUnclosed, totalsOf } from './day.ts';
import { recordIfPaid } from './journal.ts';
import { Paper, PrintablePaper } from './paper.tsx';
import { isStarted, loadSale } from './sale.ts';
import { loadUnits, type Till } from './session.ts';
import { words } from './words.ts';

const t = defineMessages(
  {
    title: 'Close the day',
    openSale: 'A sale is still open. Finish or void it first.',
    float: 'Opening float',
    floatHint: 'The cash that was in the drawer at the start.',
    counted: 'Cash counted',
    amountMissing: 'Enter an amount, or 0.',
    expected: 'Cash expected',
    difference: 'Difference',
    explain: 'No money moves. Later sales belong to the next report.',
    anyway: 'Close with an incomplete report',
    undecided: 'Tick the box to close with an incomplete report, or ask your bank first.',
    confirm: 'Confirm and close',
    closed: 'Day closed',
    export: 'Export CSV',
  },
  {
    title: '日结',
    openSale: '还有未完成的订单，请先结单或作废。',
    float: '备用金',
    floatHint: '开始营业时钱箱里的现金。',
    counted: '实点现金',
    amountMissing: '请输入金额，没有则填 0。',
    expected: '应有现金',
    difference: '差额',
    explain: '日结不涉及资金变动。此后的交易计入下一张日结单。',
    anyway: '数据不完整，仍然日结',
    undecided: '如仍要日结，请先勾选；也可以先联系银行。',
    confirm: '确认日结',
    closed: '日结完成',
    export: '导出 CSV',
  },
);

const IDLE_STEPS: string[] = ['bill', 'refused', 'declined'];

interface Draft {
  last: Close | undefined;
  close: Omit<Close, 'cash'>;
  /** The currencies to count. */
  units: Unit[];
}

/** Returns null while a sale is open, because its payment could still be cash or be undone. */
async function loadDraft(till: Till): Promise<Draft | null> {
  const sale = await loadSale(till.account);
  if (sale && sale.step.name !== 'paid' && (isStarted(sale) || !IDLE_STEPS.includes(sale.step.name))) return null;
  if (sale) await recordIfPaid(till.account, sale);
  const { entries, last, ...period } = await loadUnclosed(till);
  const totals = totalsOf(entries);
  const unit = sale?.currency ?? last?.cash[0]?.unit ?? (await loadUnits(till))[0];
  const units = unitsOf([...(unit ? [{ unit }] : []), ...totals.filter(isCash)]);
  return { last, close: { ...period, tag: till.tag, totals, events: eventsOf(entries) }, units };
}

interface CountFormProps {
  till: Till;
  draft: Draft;
  onClosed: (close: Close) => void;
}

function CountForm({ till, draft: { last, close, units }, onClosed }: CountFormProps) {
  const [texts, setTexts] = useState<Record<string, string>>({});
  const [isTried, setTried] = useState(false);
  const [isAccepted, setAccepted] = useState(false);
  const lastFloat = ({ asset, decimals }: Unit): string =>
    decimalText(last?.cash.find(({ unit }) => unit.asset === asset)?.float ?? 0, decimals);
  const textOf = (name: 'float' | 'counted', unit: Unit): string =>
    texts[`${name}:${unit.asset}`] ?? (name === 'float' ? lastFloat(unit) : '');
  const amountOf = (name: 'float' | 'counted', unit: Unit) => parseAmount(textOf(name, unit), unit.decimals);
  const cash = units.flatMap((unit): CashCount[] => {
    const [float, counted] = [amountOf('float', unit), amountOf('counted', unit)];
    if (float === undefined || counted === undefined) return [];
    return [{ unit, float: String(float), counted: String(counted) }];
  });
  const confirm = useAction(async () => {
    setTried(true);
    if (cash.length < units.length) return;
    if (close.isIncomplete && !isAccepted) throw new UserError(t.undecided);
    await saveClose(till, { ...close, cash });
    onClosed({ ...close, cash });
  });
  const field = (name: 'float' | 'counted', unit: Unit) => (
    <Field
      label={units.length > 1 ? `${t[name]} (${unit.asset})` : t[name]}
      hint={name === 'float' ? t.floatHint : undefined}
      inputMode="decimal"
      suffix={unit.asset}
      error={isTried && amountOf(name, unit) === undefined && t.amountMissing}
      value={textOf(name, unit)}
      onValue={(text) => setTexts({ ...texts, [`${name}:${unit.asset}`]: text })}
    />
  );
  return (
    <Form onSubmit={() => confirm.run()}>
      <Paper slip={{ title: till.shop, sections: [periodSection(close), ...tillSections(close)] }} />
      {units.map((unit) => {
        const expected = expectedCash(close.totals, { unit, float: String(amountOf('float', unit) ?? 0n) });
        const counted = amountOf('counted', unit);
        return (
          <div key={unit.asset} class="stack">
            {field('float', unit)}
            {field('counted', unit)}
            <Facts
              items={[
                [t.expected, money(expected, unit)],
                counted !== undefined && [t.difference, signedMoney(counted - expected, unit)],
              ]}
            />
          </div>
        );
      })}
      {close.isIncomplete && (
        <>
          <Notice tone="warning">{words.incomplete}</Notice>
          <Checkbox label={t.anyway} checked={isAccepted} onValue={setAccepted} />
        </>
      )}
      <p class="muted small">{t.explain}</p>
      <ErrorNotice error={confirm.error} />
      <Button type="submit" kind="primary" block busy={confirm.busy}>
        {t.confirm}
      </Button>
    </Form>
  );
}

export function CloseDaySheet({ till, onClosed, onClose }: Omit<CountFormProps, 'draft'> & { onClose: () => void }) {
  const loaded = useLoad(() => loadDraft(till), []);
  return (
    <Sheet title={t.title} onClose={onClose}>
      <Loaded of={loaded}>
        {(draft) =>
          draft ? (
            <CountForm till={till} draft={draft} onClosed={onClosed} />
          ) : (
            <Notice tone="warning">{t.openSale}</Notice>
          )
        }
      </Loaded>
    </Sheet>
  );
}

export function DayReportSheet({ till, close, onClose }: { till: Till; close: Close; onClose: () => void }) {
  return (
    <Sheet title={t.closed} onClose={onClose}>
      <PrintablePaper slip={closeSlip(till.shop, close)} />
      <Button kind="secondary" icon="download" block onClick={() => exportClose(close)}>
        {t.export}
      </Button>
    </Sheet>
  );
}
