// Which accounts of a private ledger stand for customers of other banks.
import { type Client, parseAccount } from '@syndic/sdk';

const bankOf = (account: string): string => parseAccount(account).institution;

/** The banks that are paid through a gateway. The node is asked only if one of the payees could be at one. */
export async function otherBanks(client: Client, payer: string, payees: string[]): Promise<string[]> {
  if (payees.every((payee) => bankOf(payee) === bankOf(payer))) return [];
  return (await client.find('/v1/gateway'))?.other_banks ?? [];
}

export const isAt = (banks: string[], account: string): boolean => banks.includes(bankOf(account));
