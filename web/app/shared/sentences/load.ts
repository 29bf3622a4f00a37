// Loads what a sentence needs from the node: the assets of its amounts, and their decimals.
import type { Client } from '@syndic/sdk';
import type { Unit } from '../format.ts';
import { unitOf } from '../ledger.ts';
import { isDenied, withAsset } from './assets.ts';
import type { Part } from './parts.ts';
import type { Described } from './template.ts';

export type PartsOf = (json: Described) => Part[];

export interface Loaded {
  json: Described;
  /** An asset that does not exist yet is missing. */
  units: Map<string, Unit>;
}

export async function loadSentence(given: Described, partsOf: PartsOf, client: Client): Promise<Loaded> {
  const json = await withAsset(given, client);
  const units = new Map<string, Unit>();
  for (const part of partsOf(json)) {
    if (typeof part === 'string' || !('asset' in part) || part.asset === undefined) continue;
    try {
      units.set(part.asset, await unitOf(part.asset, client));
    } catch (error) {
      if (!isDenied(error)) throw error;
    }
  }
  return { json, units };
}
