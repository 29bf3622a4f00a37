// The shop's books, as the node keeps them. The till and the merchant desk display them.
import type { Api } from '@syndic/sdk';
import type { Reader } from './takings.ts';

/** `from` and `to` are days, or times in milliseconds. */
export const loadReport = (
  { account, client }: Reader,
  query: { from?: string; to?: string; time_zone?: string; lines?: number },
): Promise<Api['ShopReport']> => client.get('/v1/shop-report', { query: { ...query, account } });
