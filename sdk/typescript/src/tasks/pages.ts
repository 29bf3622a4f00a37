import type { GetOptions, GetResult } from '../api.js';
import { ConnectionError } from '../errors.js';
import type { Ledger } from './task.js';

type Searched = '/v1/bookings' | '/v1/payments';

/** The pages of a search. Unlike `Client.list`, it shows their `missing_through`. */
export async function* pages<Path extends Searched>(
  { client, transport }: Ledger,
  path: Path,
  query: GetOptions<'/v1/bookings'>['query'],
  signal: AbortSignal | undefined,
): AsyncGenerator<GetResult<Path>> {
  for (let after: string | undefined; ;) {
    const page = await client.get<Searched>(path, { query: { ...query, after }, signal });
    yield page as GetResult<Path>;
    if (page.next === undefined) return;
    if (page.next === after) throw new ConnectionError(transport.node, 'the next page would repeat this one');
    after = page.next;
  }
}
