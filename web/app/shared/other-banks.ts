// Which accounts of a private ledger are proxies: they stand for accounts elsewhere, which the bank's gateway pays.
import { type Client, parseAccount } from '@syndic/sdk';
import { isProxy } from '../../../sdk/typescript/src/proxies.ts';

export { isInRanges } from '../../../sdk/typescript/src/proxies.ts';

export const bankOf = (account: string): string => parseAccount(account).institution;

export async function proxiesAmong(client: Client, accounts: string[]): Promise<Set<string>> {
  const gateway = accounts.length > 0 ? await client.find('/v1/gateway') : undefined;
  return new Set(accounts.filter((account) => gateway && isProxy(gateway, account)));
}

export const isProxyAccount = async (client: Client, account: string): Promise<boolean> =>
  (await proxiesAmong(client, [account])).has(account);

/** How long the gateway may wait with an answer, in milliseconds. */
export const GATEWAY_WAIT = 10_000;

/** Opens the payee's proxy account, and has its bank check the name if there is one. */
export async function openProxy(client: Client, payer: string, payee: string, name = '') {
  const query = { payer, payee, name: name || undefined, wait: GATEWAY_WAIT };
  const answer = await client.get('/v1/payees', { query });
  client.requireHeight(answer.height);
  return answer;
}
