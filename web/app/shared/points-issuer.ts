// Whose points an asset is. Any shop chooses the name of its points, so a page names the shop beside them.
import type { Api } from '@syndic/sdk';
import { cached, ownLedger } from './ledger.ts';

export interface PointsIssuer {
  /** Absent if the ledger names none, as for a bank's own points. */
  shop: Api['Shop'] | undefined;
  /** The code of the bank. */
  institution: string;
}

const issuers = new Map<string, Promise<PointsIssuer | undefined>>();

/** Undefined for an asset that the catalogue does not list as points, or not yet. */
export function pointsIssuer(asset: string, on = ownLedger): Promise<PointsIssuer | undefined> {
  const load = async () => {
    const query = { section: 'points', includes: asset, ended: true } as const;
    const listed = (await on.client.get('/v1/catalogue', { query })).items[0]?.assets[0];
    return listed && { shop: listed.shop, institution: listed.issuer };
  };
  return cached(issuers, `${on.id} ${asset}`, load, (issuer) => issuer?.shop !== undefined);
}
