// What the tills add to Sales: their cash, terminal and gift card sales from the bank store, and which till did what.
import type { Api } from '@syndic/sdk';
import { type Entry, journalEntries, signingTill, signOf } from '../cashier/day.ts';
import { journalStart, type SaleRecord } from '../cashier/journal.ts';
import { tagIn } from '../cashier/sale.ts';
import { loadKeys } from '../cashier/session.ts';
import { startOfDay } from '../cashier/takings.ts';
import { isTillKey, tagOf } from '../cashier/till-keys.ts';
import { loadNames, loadTillRecords } from '../cashier/till-records.ts';
import type { Unit } from '../shared/format.ts';
import { useLoad } from '../shared/hooks.ts';
import { defineMessages } from '../shared/i18n.ts';
import { ledgerNow } from '../shared/ledger.ts';
import type { Line } from './sale-lines.ts';
import type { Shop } from './session.ts';

const t = defineMessages({ till: (tag: string) => `Till ${tag}` }, { till: (tag) => `收银台 ${tag}` });

const KINDS = ['cash', 'cashRefund', 'terminal', 'terminalRefund', 'card'] as const;
export type CounterKind = (typeof KINDS)[number] | 'cardCancelled';

function lineOf(shop: string, currencies: Unit[], entry: Entry, key: string): Line[] {
  const kind = KINDS.find((each) => each === entry.kind);
  if (!kind) return [];
  const [amount, time] = [BigInt(entry.amount), new Date(entry.at).getTime()];
  const unit = currencies.find(({ asset }) => asset === entry.unit.asset);
  if (!unit || Number.isNaN(time) || (amount < 0n && kind !== 'card')) throw new RangeError('not a sale');
  const sale = String(entry.number);
  // A sale stays with the till that numbered it, even if a later one has sent it again.
  const tag = signOf(kind) < 0n || amount < 0n ? entry.tag : (tagIn(sale) ?? entry.tag);
  const line = { key, time, shop, unit, tag, sale, amount: String(amount) };
  if (kind !== 'card') return [{ ...line, kind, gross: signOf(kind) * amount, fee: 0n }];
  // The tender that paid for a card is the sale.
  return [amount < 0n ? { ...line, kind: 'cardCancelled', amount: String(-amount) } : { ...line, kind }];
}

/** The bank does not check a record's body, so an unreadable one must not hide the others. */
function readRecord({ account, till, id, body }: Api['TillRecord'], currencies: Unit[]): Line[] | undefined {
  try {
    const entries = journalEntries(tagOf(till), { ...(JSON.parse(body) as SaleRecord), reportedAt: 0, inheritedAt: 0 });
    return entries.flatMap((entry, index) => lineOf(account, currencies, entry, `${id}:${index}`));
  } catch {
    return undefined;
  }
}

async function loadSales(shop: Shop, currencies: Unit[], from: number) {
  const { records, isPartial } = await loadTillRecords(shop, from);
  const sales = records
    .filter(({ kind }) => kind === 'sale')
    .map((each) => [each.id, readRecord(each, currencies)] as const);
  return { sales, isComplete: !isPartial && sales.every(([, lines]) => lines) };
}

/**
 * The store lists a sale by its own time, and a till can refund it for as long as its journal has it. So the months before
 * the period are read too, but rarely.
 */
export function useCounterLines(shop: Shop, currencies: Unit[], days: number) {
  const from = startOfDay(days - 1);
  const earliest = () => from - Math.round(ledgerNow() - journalStart());
  const all = useLoad(() => loadSales(shop, currencies, earliest()), [from], { every: 300_000 });
  const today = useLoad(() => loadSales(shop, currencies, startOfDay()), [], { every: 10_000 });
  // A device that is paired again sends its sales again, as the new till. A record only grows.
  const byId = new Map<string, Line[]>();
  for (const [id, lines = []] of [all, today].flatMap(({ data }) => data?.sales ?? [])) {
    if (lines.length > (byId.get(id)?.length ?? 0)) byId.set(id, lines);
  }
  return {
    lines: [...byId.values()].flat().filter(({ time }) => time >= from),
    loading: all.loading,
    isComplete: [all, today].every(({ loading, data, error }) => loading || (data?.isComplete && !error)),
  };
}

/** The name of each line's till, by the line's key. A refund belongs to the till that signed it, not the one that sold. */
export async function tillNames(shop: Shop, lines: Line[]): Promise<Map<string, string>> {
  const tills = (await loadKeys(shop)).filter(isTillKey);
  const keys = tills.map(({ key }) => key);
  const tags = lines.map(({ tag, sale = '' }) => tag ?? tagIn(sale) ?? '');
  const labels = await loadNames(shop, tills, tags);
  const names = new Map<string, string>();
  for (const { key, kind, tag, sale = '', transaction } of lines) {
    const own =
      (kind === 'refunded' || kind === 'cardRefund') && transaction ? await signingTill(shop, transaction, keys) : tag;
    // A payer can write any sale number, and a partner's tills have tags too.
    const name = own === undefined ? labels[tagIn(sale) ?? ''] : own && (labels[own] || t.till(own));
    if (name && kind !== 'returned') names.set(key, name);
  }
  return names;
}
