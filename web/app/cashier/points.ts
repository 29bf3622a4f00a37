// A shop's rule for points, and the transfers that award them. The node says what is due.
import { type Api, type Instruction, transfer } from '@syndic/sdk';
import type { Reader } from './takings.ts';

/** Without a query, the answer has only the rule. */
export const loadPoints = (
  { account, client }: Reader,
  { customer, from }: { customer?: string; from?: number } = {},
): Promise<Api['ShopPoints']> =>
  client.get('/v1/shop-points', { query: { account, customer, from: from?.toFixed(0) } });

/** The ledger applies an order key once, whichever till or desk sends it. */
export const awardInstruction = (shop: string, award: Api['PointsAward']): Instruction =>
  transfer({
    from: shop,
    to: award.customer,
    asset: award.asset,
    amount: BigInt(award.due),
    remittance: award.sale,
    order: { run: 'points', id: award.order },
  });
