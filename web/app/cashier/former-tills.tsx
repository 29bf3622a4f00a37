// What the bank has of the shop's revoked and expired tills, such as a lost tablet. No other till's close counts it.
import { dateTime } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { Empty, Loaded, Notice, Row, Sheet, Text } from '../shared/ui/index.ts';
import { kindNames, signedMoney, tillRows } from './day-report.ts';
import { type Close, type Entry, journalEntries, signOf, totalsOf, unreported } from './day.ts';
import { journalStart, type SaleRecord } from './journal.ts';
import { PrintablePaper, type Slip } from './paper.tsx';
import { loadOtherTills, type Till } from './session.ts';
import { loadTillRecords, namesIn, salesIn } from './till-records.ts';
import { tagOf } from './till-keys.ts';

export const formerText = defineMessages(
  {
    title: 'Former tills',
    none: 'No revoked or expired till left any records in the last 90 days',
    partial: 'The bank’s servers do not share their records, so some may be missing.',
    unclosed: 'Sales that are in no day report',
    till: (tag: string) => `Till ${tag}`,
    report: (tag: string) => `Day report of till ${tag}`,
  },
  {
    title: '已停用的收银台',
    none: '近 90 天没有已停用或已到期收银台的记录',
    partial: '银行的各台服务器未共享记录，部分记录可能缺失。',
    unclosed: '尚未日结的交易',
    till: (tag) => `收银台 ${tag}`,
    report: (tag) => `收银台 ${tag} 的日结单`,
  },
);
const t = formerText;

async function loadFormer(till: Till) {
  const { records, isPartial } = await loadTillRecords(till, journalStart());
  const others = await loadOtherTills(till);
  const isValid = (key: string): boolean => key === till.signer.publicKey || others.some((each) => each.key === key);
  // A device that was paired again has stored its records under each of its tills.
  const latest = new Map<string, (typeof records)[number]>();
  for (const record of records) {
    const name = [record.kind, record.id, record.time, salesIn([record])[0]?.record.inheritedAt].join();
    const other = latest.get(name);
    const isLater = !other || isValid(record.till) || (!isValid(other.till) && record.body.length > other.body.length);
    if (isLater) latest.set(name, record);
  }
  const left = [...latest.values()].filter((record) => !isValid(record.till));
  const parsed = <T,>(among: typeof records, kind: string): T[] =>
    among.filter((record) => record.kind === kind).map(({ body }) => JSON.parse(body) as T);
  const listing = parsed<Close>(records, 'close').filter(({ events }) => events !== undefined);
  const entries = [...new Set(left.map((record) => record.till))].flatMap((key) => {
    const own = (among: typeof records) => among.filter((record) => record.till === key);
    const journal = parsed<SaleRecord>(own(left), 'sale').flatMap((record) => journalEntries(tagOf(key), record));
    return unreported(journal, [...listing, ...parsed<Close>(own(records), 'close')]);
  });
  return { entries, closes: parsed<Close>(left, 'close').reverse(), names: namesIn(records), isPartial };
}

function slipOf(entries: Entry[], names: Record<string, string>): Slip {
  const row = ({ number = '', kind, amount, unit }: Entry) =>
    [`${number} · ${kindNames[kind]}`, signedMoney(signOf(kind) * BigInt(amount), unit)] as const;
  const sections = [...new Set(entries.map(({ tag }) => tag))].flatMap((tag) => {
    const own = entries.filter((entry) => entry.tag === tag);
    const payments = own.filter(({ kind }) => signOf(kind) !== 0n);
    return [{ heading: names[tag] ?? t.till(tag), rows: tillRows(totalsOf(own)) }, { rows: payments.map(row) }];
  });
  return { title: t.unclosed, sections };
}

interface FormerProps {
  till: Till;
  onOpen: (close: Close) => void;
  onClose: () => void;
}

export function FormerTillsSheet({ till, onOpen, onClose }: FormerProps) {
  const loaded = useLoad(() => loadFormer(till), [till.otherTills.join()]);
  return (
    <Sheet title={t.title} onClose={onClose}>
      <Loaded of={loaded}>
        {({ entries, closes, names, isPartial }) => (
          <>
            {isPartial && <Notice tone="warning">{t.partial}</Notice>}
            {entries.length + closes.length === 0 && <Empty icon="history" title={t.none} />}
            {entries.length > 0 && <PrintablePaper slip={slipOf(entries, names)} />}
            {closes.length > 0 && (
              <ul class="list">
                {closes.map((close) => (
                  <Row
                    key={close.tag + String(close.until.journal)}
                    title={dateTime(close.until.journal)}
                    detail={<Text>{t.report(close.names[close.tag] || close.tag)}</Text>}
                    onClick={() => onOpen(close)}
                  />
                ))}
              </ul>
            )}
          </>
        )}
      </Loaded>
    </Sheet>
  );
}
