/** How a task reaches an account, wherever that account is kept. */

import { parseAccount } from '../account-id.js';
import type { Api } from '../api.js';
import { Depositor, payerSecret } from '../interbank/deposits.js';
import { proxiesOf } from './other-banks.js';
import type { Task } from './task.js';

export interface Routes {
  /** On a private ledger: the payees that are paid through their proxy accounts. */
  proxies: Set<string>;
  /** On the shared ledger: the payees in a bank's own books. */
  depositors: Map<string, Depositor>;
  /** Undefined on an older node, which takes no deposits from this SDK. */
  locations: Api['PayeeLocation'][] | undefined;
}

/** The chain, and the secret of the task's signers. It asks one of them for a signature. */
export async function sealingOf(task: Task): Promise<{ chain: string; secret: Uint8Array }> {
  const { chain } = await task.status();
  return { chain, secret: await task.ledger.deadline.excluding(() => payerSecret(task.signers)) };
}

/** Any other payee gets a plain transfer, which the ledger refuses if it has no such account. */
export async function routesOf(task: Task, asset: string, payees: readonly string[]): Promise<Routes> {
  const { ledger, signal } = task;
  const distinct = [...new Set(payees)];
  for (const payee of distinct) parseAccount(payee);
  const locations = await ledger.client.locatePayees(asset, distinct, signal);
  const proxies = locations ? new Set<string>() : await proxiesOf(ledger.client, distinct, signal);
  const depositors = new Map<string, Depositor>();
  let sealing;
  for (const { payee, route, deposit } of locations ?? []) {
    if (route === 'proxy') proxies.add(payee);
    if (route !== 'deposit' || !deposit) continue;
    sealing ??= await sealingOf(task);
    depositors.set(payee, new Depositor(sealing.chain, deposit, sealing.secret));
  }
  return { proxies, depositors, locations };
}

/** The ledger compares a deposit's payee by a hash that depends on the signer. */
export const OTHER_SIGNER =
  'the idempotency key was used for another request, or for this one with other signers: ' +
  'repeat the first call with its signers; a new key would make a second payment';
