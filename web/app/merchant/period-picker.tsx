// Chooses the period and the time zone of Sales, and explains the node's refusal of either.
import { ProblemError } from '@syndic/sdk';
import { useState } from 'preact/hooks';
import { UserError } from '../shared/errors.ts';
import { useElementId } from '../shared/hooks.ts';
import { common, defineMessages } from '../shared/i18n.ts';
import { Button, Field, Form, Segmented, Sheet } from '../shared/ui/index.ts';
import { FieldErrors, readDay } from './inputs.ts';
import { type Days, daysOf, deviceZone, knownZone, type Preset, PRESETS } from './periods.ts';

const t = defineMessages(
  {
    period: 'Period',
    today: 'Today',
    week: '7 days',
    month: '30 days',
    lastMonth: 'Last month',
    lastYear: 'Last year',
    dates: 'Choose dates',
    from: 'First day',
    to: 'Last day',
    show: 'Show',
    zone: 'Time zone',
    zoneIs: (zone: string) => `Time zone: ${zone}`,
    change: 'Change',
    changeZone: 'Change the time zone',
    zoneHint: (zone: string) => `Your shop’s days begin at midnight in this zone. This device is in ${zone}.`,
    unknownZone: 'Enter a time zone such as Europe/Berlin or Asia/Shanghai.',
    tooLong: (days: string) => `A period has at most ${days} days. Choose a shorter one.`,
    backwards: 'The period ends before it begins.',
    refused: (reason: string) => `There is no report for this period and time zone: ${reason}.`,
  },
  {
    period: '时间范围',
    today: '今日',
    week: '近 7 天',
    month: '近 30 天',
    lastMonth: '上个月',
    lastYear: '去年',
    dates: '自选日期',
    from: '开始日期',
    to: '结束日期',
    show: '查询',
    zone: '时区',
    zoneIs: (zone) => `时区：${zone}`,
    change: '更改',
    changeZone: '更改时区',
    zoneHint: (zone) => `店铺的每一天从该时区的零点算起。本设备的时区是 ${zone}。`,
    unknownZone: '请输入时区名称，例如 Asia/Shanghai 或 Europe/Berlin。',
    tooLong: (days) => `时间范围最长 ${days} 天，请缩短后再查询。`,
    backwards: '结束日期不能早于开始日期。',
    refused: (reason) => `无法按该时间范围和时区生成报表：${reason}。`,
  },
);

export type Period = Preset | Days;

export const daysIn = (period: Period, zone: string): Days =>
  typeof period === 'string' ? daysOf(period, zone) : period;

/** The node has the limits of a period. A reason without a translation is shown in its words. */
export function explainRefusal(error: unknown): never {
  if (!(error instanceof ProblemError) || error.code !== 'malformed') throw error;
  const { detail, hint } = error.problem;
  const days = /at most (\d+) days/.exec(detail)?.[1];
  if (days) throw new UserError(t.tooLong(days));
  if (detail.includes('ends before it begins')) throw new UserError(t.backwards);
  throw new UserError(t.refused([detail, hint].filter(Boolean).join('; ')));
}

function DatesForm({ days, onDays }: { days: Days; onDays: (days: Days) => void }) {
  const [typed, setTyped] = useState(days);
  const [isChecked, setChecked] = useState(false);
  const errors = new FieldErrors<keyof Days>();
  const names = ['from', 'to'] as const;
  for (const name of names) errors.read(name, () => readDay(typed[name]));
  const show = (): void => {
    setChecked(!errors.isEmpty);
    if (errors.isEmpty) onDays({ from: typed.from.trim(), to: typed.to.trim() });
  };
  return (
    <Form class="card" onSubmit={show}>
      <div class="desk-pair">
        {names.map((name) => (
          <Field
            key={name}
            label={t[name]}
            type="date"
            error={isChecked && errors.of[name]}
            value={typed[name]}
            onValue={(text) => setTyped((before) => ({ ...before, [name]: text }))}
          />
        ))}
      </div>
      <Button type="submit" kind="secondary">
        {t.show}
      </Button>
    </Form>
  );
}

/** Older browsers cannot list their zones, and then suggest none. */
const allZones = (): string[] =>
  (Intl as { supportedValuesOf?: (key: 'timeZone') => string[] }).supportedValuesOf?.('timeZone') ?? [];

function ZoneSheet({ zone, onZone, onClose }: { zone: string; onZone: (zone: string) => void; onClose: () => void }) {
  const [typed, setTyped] = useState(zone);
  const [refused, setRefused] = useState<string>();
  const listId = useElementId();
  const save = (): void => {
    const chosen = knownZone(typed.trim().replace(/ /g, '_'));
    if (!chosen) return setRefused(typed);
    onZone(chosen);
    onClose();
  };
  return (
    <Sheet title={t.changeZone} onClose={onClose}>
      <Form onSubmit={save}>
        <Field
          label={t.zone}
          hint={t.zoneHint(deviceZone())}
          error={refused === typed && t.unknownZone}
          list={listId}
          autocapitalize="off"
          spellcheck={false}
          value={typed}
          onValue={setTyped}
        />
        <datalist id={listId}>
          {allZones().map((name) => (
            <option key={name} value={name} />
          ))}
        </datalist>
        <Button type="submit" kind="primary" block>
          {common.save}
        </Button>
      </Form>
    </Sheet>
  );
}

interface Props {
  period: Period;
  zone: string;
  onPeriod: (period: Period) => void;
  onZone: (zone: string) => void;
}

export function PeriodPicker({ period, zone, onPeriod, onZone }: Props) {
  const [isChangingZone, setChangingZone] = useState(false);
  return (
    <>
      <div class="desk-periods">
        <Segmented
          label={t.period}
          items={[...PRESETS, 'dates' as const].map((id) => ({ id, label: t[id] }))}
          current={typeof period === 'string' ? period : 'dates'}
          onSelect={(id) => onPeriod(id === 'dates' ? daysIn(period, zone) : id)}
        />
      </div>
      {typeof period !== 'string' && <DatesForm days={period} onDays={onPeriod} />}
      <div class="spread">
        <p class="muted small">{t.zoneIs(zone)}</p>
        <Button kind="quiet" small aria-label={t.changeZone} onClick={() => setChangingZone(true)}>
          {t.change}
        </Button>
      </div>
      {isChangingZone && <ZoneSheet zone={zone} onZone={onZone} onClose={() => setChangingZone(false)} />}
    </>
  );
}
