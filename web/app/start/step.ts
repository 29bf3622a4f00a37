import type { Instruction, Signer } from '@syndic/sdk';
import { RefusalError, UserError } from '../shared/errors.ts';
import { ledger } from '../shared/ledger.ts';
import { t } from './words.ts';

export async function send(instructions: Instruction[], ...signers: Signer[]): Promise<void> {
  const outcome = await ledger.send(instructions, signers);
  if (outcome.state === 'refused') throw new RefusalError(outcome.refusal);
  if (outcome.state !== 'applied') throw new UserError(t.unconfirmed);
}

export const findAsset = (asset: string) => ledger.find('/v1/assets/{asset}', { path: { asset } });

/** Creates something that the ledger accepts only once. Another browser may be doing the same. */
export async function ensure(find: () => Promise<unknown>, create: () => Promise<void>): Promise<void> {
  if (await find()) return;
  try {
    await create();
  } catch (error) {
    if (!(await find())) throw error;
  }
}
