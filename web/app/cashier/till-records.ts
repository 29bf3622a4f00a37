// Reads the sales and closes that a shop's tills have stored at its bank.
import type { Api } from '@syndic/sdk';
import { cached } from '../shared/ledger.ts';
import { journalStart, type SaleRecord } from './journal.ts';
import type { Reader } from './takings.ts';
import { isTillKey, tagOf } from './till-keys.ts';

/** Oldest first. `isPartial` means that the bank's other servers may have more. */
export async function loadTillRecords({ account, client }: Reader, from: number, till?: string) {
  const records: Api['TillRecord'][] = [];
  let isPartial = false;
  let after: string | undefined;
  do {
    const page = await client.get('/v1/till-records', { query: { account, till, from: String(from), after } });
    records.push(...page.records);
    isPartial ||= page.partial !== undefined;
    after = page.next;
  } while (after !== undefined);
  return { records, isPartial };
}

/** The bank does not check a record's body, so this leaves out unreadable ones. */
export const salesIn = (records: Api['TillRecord'][]): { till: string; record: SaleRecord }[] =>
  records.flatMap(({ kind, till, id, body }) => {
    try {
      const record = JSON.parse(body) as SaleRecord;
      return kind === 'sale' && record.sale.id === id ? [{ till, record }] : [];
    } catch {
      return [];
    }
  });

type Names = Record<string, string>;

export const namesIn = (records: Api['TillRecord'][]): Names =>
  Object.fromEntries(
    salesIn(records).flatMap(({ till, record }) => (record.tillName ? [[tagOf(till), String(record.tillName)]] : [])),
  );

const formerNames = new Map<string, Promise<Names>>();

/** The tills' names by their tags. The bank's records, if they can be read, name the `wanted` tills that have no key. */
export async function loadNames(shop: Reader, keys: Api['RestrictedKey'][], wanted: string[]): Promise<Names> {
  const names = Object.fromEntries(keys.filter(isTillKey).map(({ key, terms }) => [tagOf(key), terms.label ?? '']));
  if (wanted.every((tag) => tag === '' || tag in names)) return names;
  const read = async () => namesIn((await loadTillRecords(shop, journalStart())).records);
  const former = await cached(formerNames, [shop.account, ...Object.keys(names)].join(), read).catch(() => ({}));
  return { ...former, ...names };
}
