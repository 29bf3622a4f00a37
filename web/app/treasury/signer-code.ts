// How a new officer hands a public key to a signer. A mistyped key could lock the account, so the code has check
// digits.
import { fingerprint } from '../shared/approvals.ts';

/** The check digits also cover the account, so that a code for another account is refused. */
export const signerCode = (account: string, key: string): string => `${key}/${fingerprint(`${account} ${key}`, 8)}`;

/** The public key of a code for this account. */
export function keyOfSignerCode(account: string, text: string): string | undefined {
  const code = text.replace(/\s/g, '').toLowerCase();
  const [key = ''] = code.split('/');
  return /^ed25519:[0-9a-f]{64}$/.test(key) && signerCode(account, key) === code ? key : undefined;
}
