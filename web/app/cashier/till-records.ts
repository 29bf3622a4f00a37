// Reads the sales and closes that a shop's tills have stored at its bank.
import type { Api } from '@syndic/sdk';
import type { Reader } from './takings.ts';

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
