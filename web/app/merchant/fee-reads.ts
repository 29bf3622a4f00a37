// The shop's tariffs and fees. The node calculates them, for the desk and for the bank's billing alike.
import type { Api } from '@syndic/sdk';
import type { Reader } from '../cashier/takings.ts';
import type { Unit } from '../shared/format.ts';
import { unitOf } from '../shared/ledger.ts';

export type Offer = Api['FeeOffer'] & { unit: Unit };
export type Bill = Api['FeeBill'] & Pick<Offer, 'unit' | 'utc_offset'>;

export interface Fees {
  offers: Offer[];
  bills: Bill[];
}

export async function loadOffers({ account, client }: Reader): Promise<Offer[]> {
  const { offers } = await client.get('/v1/fee-tariffs', { query: { account } });
  return Promise.all(offers.map(async (offer) => ({ ...offer, unit: await unitOf(offer.asset) })));
}

/** The billing days from a time on, and all unpaid ones before. */
export async function loadFees(shop: Reader, from: number): Promise<Fees> {
  const fees: Fees = { offers: await loadOffers(shop), bills: [] };
  for (const { asset, unit, utc_offset } of fees.offers) {
    const query = { account: shop.account, asset, from: String(from), arrears: true };
    let after: string | undefined;
    do {
      const page = await shop.client.get('/v1/fees', { query: { ...query, after } });
      for (const bill of page.bills) fees.bills.push({ ...bill, unit, utc_offset });
      after = page.next;
    } while (after !== undefined);
  }
  return fees;
}

/** Negative if the bank owes the shop. */
export const owedOf = ({ fees, credits }: Bill): bigint => BigInt(fees) - BigInt(credits);
