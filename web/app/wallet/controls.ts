import { ProblemError } from '@syndic/sdk';
import { ledgerAs } from '../shared/ledger.ts';
import { signerOf } from '../shared/secrets.ts';

/** Whether a key is one of the own keys of an account. */
export async function controls(seed: Uint8Array, account: string): Promise<boolean> {
  const signer = await signerOf(seed);
  try {
    const { keys } = await ledgerAs(account, signer).get('/v1/accounts/{account}', { path: { account } });
    return keys.some(({ key }) => key === signer.publicKey);
  } catch (error) {
    if (error instanceof ProblemError && [401, 403, 404].includes(error.status)) return false;
    throw error;
  }
}
