// A validator's record by day. Position and shape carry what the colours do, and a table has the same figures.
import type { Api } from '@syndic/sdk';
import type { ComponentChildren, VNode } from 'preact';
import { count, date, dateTime } from '../../shared/format.ts';
import { type Load, useLoad } from '../../shared/hooks.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { Notice } from '../../shared/ui/index.ts';
import {
  byDay,
  type Day,
  type Epochs,
  jailTerms,
  loadEpochs,
  midnight,
  RECORD_DAYS,
  type Tally,
  tallyOf,
} from '../data/epochs.ts';
import { useSession } from '../session.ts';
import { m } from './members.tsx';
import { Table } from './table.tsx';
import { TransactionLink } from './values.tsx';

const t = defineMessages(
  {
    period: (first: string, last: string) => `Epochs ${first} to ${last}.`,
    onlyEpoch: (epoch: string) => `Epoch ${epoch}.`,
    firstEnded: (time: string) => `The first of them was scheduled to end on ${time}.`,
    rule: 'Each epoch counts on the day on which it ends, in your time zone.',
    cut: 'Fewer than 30 days are shown, because the explorer reads only a limited number of epochs.',
    endless: (epoch: string) => `Epoch ${epoch} has no end, so its leader slots cannot be shown by day.`,
    produced: 'Slots with a block',
    missed: 'Missed slots',
    uncounted: 'Not fully counted',
    noSlots: 'Validator without slots',
    notSeated: 'Not a validator',
    noData: 'No epoch',
    missedOf: (missed: string, led: string) => `Missed ${missed} of ${led} leader slots.`,
    seatedIn: (seated: string, epochs: string) => `Validator in ${seated} of ${epochs} epochs.`,
    hadNoSlots: 'Had no leader slots.',
    notInSet: 'Not a validator.',
    leftOut: (epochs: number) =>
      `This node lacks the blocks of ${epochs === 1 ? '1 epoch, which is' : `${count(epochs)} epochs, which are`} not counted.`,
    inJail: (epochs: number) => `Jailed for ${epochs === 1 ? '1 epoch' : `${count(epochs)} epochs`}.`,
    stillJailed: (since: string) => `Jailed since epoch ${since} for missed leader slots.`,
    wasJailed: (since: string, last: string, day: string) =>
      `Jailed in epoch ${since} for missed leader slots, and released after epoch ${last} (${day}).`,
    barred: 'Banned for signing conflicting messages. Evidence:',
    chart: (code: string) => `Leader slots of ${code} by day`,
    table: 'Show as a table',
    day: 'Day',
    seated: 'Epochs as validator',
    jailedEpochs: 'Epochs in jail',
    uncountedEpochs: 'Epochs not counted',
  },
  {
    period: (first, last) => `第 ${first} 至 ${last} 纪元。`,
    onlyEpoch: (epoch) => `第 ${epoch} 纪元。`,
    firstEnded: (time) => `其中最早的纪元预定于 ${time} 结束。`,
    rule: '每个纪元计入其结束当天（按您所在的时区）。',
    cut: '区块浏览器读取的纪元数量有限，所示记录不足 30 天。',
    endless: (epoch) => `第 ${epoch} 纪元没有结束时间，其出块记录无法按天显示。`,
    produced: '已出块',
    missed: '漏块',
    uncounted: '统计不全',
    noSlots: '当选但无出块任务',
    notSeated: '未当选',
    noData: '无纪元',
    missedOf: (missed, led) => `应出块 ${led} 次，漏块 ${missed} 次。`,
    seatedIn: (seated, epochs) => `在 ${epochs} 个纪元中当选 ${seated} 次。`,
    hadNoSlots: '没有出块任务。',
    notInSet: '未担任验证节点。',
    leftOut: (epochs) => `本节点缺少 ${count(epochs)} 个纪元的区块，未计入统计。`,
    inJail: (epochs) => `暂停参选 ${count(epochs)} 个纪元。`,
    stillJailed: (since) => `因漏块过多，自第 ${since} 纪元起暂停参选。`,
    wasJailed: (since, last, day) => `因漏块过多，于第 ${since} 纪元被暂停参选，第 ${last} 纪元结束后恢复（${day}）。`,
    barred: '因签署相互冲突的消息而被封禁。证据：',
    chart: (code) => `${code} 的每日出块记录`,
    table: '以表格显示',
    day: '日期',
    seated: '当选纪元数',
    jailedEpochs: '暂停参选纪元数',
    uncountedEpochs: '未统计纪元数',
  },
);

const INTERVAL = 60_000;

export interface History extends Epochs {
  days: Day[];
}

export function useHistory(): Load<History> {
  const { client, now } = useSession();
  const load = async (): Promise<History> => {
    const found = await loadEpochs(client, { since: midnight(now(), RECORD_DAYS - 1) });
    return { ...found, days: byDay(found.epochs, now()) };
  };
  return useLoad(load, [client], { every: INTERVAL });
}

function summaryOf({ epochs, seated, uncounted, jailed, led, missed }: Tally): string {
  if (epochs === 0) return t.noData;
  return [
    seated === 0 && t.notInSet,
    seated > 0 && seated < epochs && t.seatedIn(count(seated), count(epochs)),
    seated > uncounted && (led === 0 ? t.hadNoSlots : t.missedOf(count(missed), count(led))),
    uncounted > 0 && t.leftOut(uncounted),
    jailed > 0 && t.inJail(jailed),
  ]
    .filter(Boolean)
    .join(' ');
}

// A day is a column. Slots with a block rise above the axis and missed slots hang below it, both as shares of the day's.
// A node that is down is not elected and so misses nothing, which is why epochs without a seat shorten the upper bar too.
const COLUMN = 10;
const BAR = { x: 1, width: 8 };
const ABOVE = 36;
const BELOW = 24;
const JAIL = { y: ABOVE + BELOW + 4, height: 5 };
/** One missed slot among thousands stays visible. */
const MARK_MIN = 3;
const SQUARE = { y: 1, height: 10 };
const FLAT = { y: 8, height: MARK_MIN };

function Column({ tally: { epochs, seated, uncounted, jailed, led, missed } }: { tally: Tally }): VNode {
  const height = (slots: number, full: number): number => (slots === 0 ? 0 : Math.max(MARK_MIN, (full * slots) / led));
  const produced = height(led - missed, (ABOVE * seated) / epochs);
  return (
    <>
      {uncounted > 0 && <rect class="uncounted" {...BAR} y={1} height={ABOVE - 1} />}
      {uncounted === 0 && produced > 0 && <rect class="produced" {...BAR} y={ABOVE - produced} height={produced} />}
      {uncounted === 0 && seated > 0 && led === 0 && <rect class="no-slots" {...BAR} y={ABOVE - 12} height={12} />}
      {epochs > 0 && seated === 0 && <rect class="not-seated" {...BAR} y={ABOVE - MARK_MIN} height={MARK_MIN} />}
      {missed > 0 && <rect class="missed" {...BAR} y={ABOVE + 1} height={height(missed, BELOW)} />}
      {jailed > 0 && <rect class="jailed" x={0} width={COLUMN} {...JAIL} />}
    </>
  );
}

function Chart({ code, days, summary }: { code: string; days: Day[]; summary: string }): VNode {
  const tallies = days.map(({ start, epochs }) => ({ start, ...tallyOf(code, epochs) }));
  const [width, height] = [days.length * COLUMN, JAIL.y + JAIL.height];
  const slots = (day: Tally, value: number): string | false => day.seated > day.uncounted && count(value);
  return (
    <>
      <div class="record-chart">
        <svg
          role="img"
          aria-label={`${t.chart(code)}: ${summary}`}
          viewBox={`0 0 ${width} ${height}`}
          preserveAspectRatio="none"
        >
          <path class="chart-grid" d={`M0 ${ABOVE + 0.5}H${width}`} />
          {tallies.map((tally, index) => (
            <g key={tally.start} transform={`translate(${index * COLUMN})`}>
              <title>{`${date(tally.start)}: ${summaryOf(tally)}`}</title>
              <rect class="day" width={COLUMN} height={height} />
              <Column tally={tally} />
            </g>
          ))}
        </svg>
        <div class="spread muted small" aria-hidden="true">
          {[days[0], days[days.length - 1]].map((day) => day && <span key={day.start}>{date(day.start)}</span>)}
        </div>
      </div>
      <details>
        <summary class="small">{t.table}</summary>
        <Table
          label={t.chart(code)}
          items={tallies.filter(({ epochs }) => epochs > 0).reverse()}
          keyOf={({ start }) => String(start)}
          columns={[
            { head: t.day, cell: ({ start }) => date(start) },
            { head: t.seated, isNumber: true, cell: ({ seated, epochs }) => `${count(seated)} / ${count(epochs)}` },
            { head: m.slots, isNumber: true, cell: (day) => slots(day, day.led) },
            { head: m.missed, isNumber: true, cell: (day) => slots(day, day.missed) },
            { head: t.jailedEpochs, isNumber: true, cell: ({ jailed }) => jailed > 0 && count(jailed) },
            { head: t.uncountedEpochs, isNumber: true, cell: ({ uncounted }) => uncounted > 0 && count(uncounted) },
          ]}
        />
      </details>
    </>
  );
}

const hasDays = ({ days }: History): boolean => days.some(({ epochs }) => epochs.length > 0);

export function ValidatorRecord({ member, history }: { member: Api['Institution']; history: History }): VNode {
  const { code, jailed_since: jailedSince, barred_by: evidence } = member;
  const summary = summaryOf(tallyOf(code, history.epochs));
  const served = jailTerms(code, history.epochs).filter(({ since, last }) => since !== jailedSince && last.last_height);
  return (
    <>
      <p>{summary}</p>
      {evidence !== undefined && (
        <Notice tone="warning">
          {t.barred} <TransactionLink id={evidence} />
        </Notice>
      )}
      {jailedSince !== undefined && <Notice tone="warning">{t.stillJailed(count(jailedSince))}</Notice>}
      {hasDays(history) && <Chart code={code} days={history.days} summary={summary} />}
      {served.map(({ since, last }) => (
        <p key={since} class="small">
          {t.wasJailed(count(since), count(last.epoch), date(last.ends ?? 0))}
        </p>
      ))}
    </>
  );
}

/** Which period the records cover, and how to read their charts. */
export function RecordKey({ history }: { history: History }): ComponentChildren {
  const { epochs, isCut } = history;
  const [newest, oldest] = [epochs[0], epochs[epochs.length - 1]];
  if (newest === undefined || oldest === undefined) return null;
  const marks = [
    ['produced', t.produced],
    ['missed', t.missed],
    ['jailed', m.jailed],
    ['uncounted', t.uncounted],
    ['no-slots', t.noSlots],
    ['not-seated', t.notSeated],
  ];
  return (
    <>
      <p class="muted">
        {newest === oldest ? t.onlyEpoch(count(newest.epoch)) : t.period(count(oldest.epoch), count(newest.epoch))}{' '}
        {newest !== oldest && oldest.ends && t.firstEnded(dateTime(oldest.ends))} {hasDays(history) && t.rule}{' '}
        {!newest.ends && t.endless(count(newest.epoch))}
      </p>
      {isCut && <Notice>{t.cut}</Notice>}
      {hasDays(history) && (
        <div class="record-key small" aria-hidden="true">
          {marks.map(([mark, name]) => (
            <span key={mark}>
              <svg viewBox="0 0 12 12">
                <rect class={mark} x={1} width={10} {...(mark === 'not-seated' ? FLAT : SQUARE)} />
              </svg>
              {name}
            </span>
          ))}
        </div>
      )}
    </>
  );
}

export function hasRecord(member: Api['Institution'], { epochs }: History): boolean {
  const { seated, jailed } = tallyOf(member.code, epochs);
  return seated + jailed > 0 || member.barred_by !== undefined;
}
