// The bank's first tariff, in the two records that `syndic billing offer` writes.
import { hash, type Instruction, parseAmount } from '@syndic/sdk';
import { decimalText } from '../shared/format.ts';
import { ledger } from '../shared/ledger.ts';
import { currencyOf } from './accounts.ts';
import type { Cast } from './cast.ts';
import { ensure, send } from './step.ts';

async function offer(cast: Cast): Promise<void> {
  const { asset, decimals } = await currencyOf(cast);
  const record = (part: string, topic: string): Instruction => {
    // The wire encoding of the part's name and of the offer's number, 0.
    const name = Uint8Array.of(part.length, ...new TextEncoder().encode(part), 0);
    const document = { type: 'Blake3', value: hash('syndic 2026 name v1', name) } as const;
    return { type: 'RecordPut', by: cast.bank, document, topic };
  };
  const tariff = record('fee tariff', `0.60% + ${decimalText(10n, decimals)} ${asset}`);
  const terms = record('fee terms', `${cast.accountOf('fees')} ${asset} ${parseAmount('1000', decimals)} 0`);
  await send([tariff, terms], cast.operator);
}

export const ensureTariff = (cast: Cast): Promise<void> =>
  ensure(
    async () => (await ledger.get('/v1/fee-tariffs', { query: { account: cast.accountOf('shop') } })).offers[0],
    () => offer(cast),
  );
