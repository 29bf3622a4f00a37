// What an account of the shared ledger sends to a customer in a bank's own books.
import type { Api, Instruction } from '@syndic/sdk';
import { chainId, ledger } from './ledger.ts';
import { bankOf } from './other-banks.ts';
import type { Line } from './sealed-line.ts';

type Address = Api['DepositAddress'];

/** How long the bank has to answer, in milliseconds: while somebody waits at a till, and otherwise. */
const LASTS_AT_TILL = 120_000n;
export const LASTS = 6n * 86_400_000n;
const READERS_MAX = 4;

/** The payer's own bank and its auditor can read the line too. */
async function sealed(address: Address, line: Line) {
  const { sealLine } = await import('./sealed-line.ts');
  const { institutions } = await ledger.get('/v1/sealing-keys');
  const own = institutions.find(({ institution }) => institution === bankOf(line.payer));
  const keys = [...address.readers, own?.key, own?.auditor].filter((key) => key !== undefined);
  const readers = [...new Set(keys)].slice(0, READERS_MAX);
  return { payer: line.payer, payee: address.account, line: sealLine(await chainId(), line, readers) };
}

/** It follows the transfer to the address's account. */
export async function deposit(address: Address, line: Omit<Line, 'kind'>): Promise<Instruction> {
  const lasts = line.request ? LASTS_AT_TILL : LASTS;
  return {
    type: 'Direct',
    value: { type: 'Deposit', lasts, ...(await sealed(address, { ...line, kind: 'payment' })) },
  };
}

/** An enquiry or a pull. */
export async function message(address: Address, currency: string, line: Omit<Line, 'amount'>): Promise<Instruction> {
  const terms = { currency, reference: line.endToEndId ?? '', lasts: LASTS_AT_TILL };
  return { type: 'Direct', value: { type: 'Message', ...terms, ...(await sealed(address, { ...line, amount: 0n })) } };
}

export const findDeposit = (id: string, client = ledger): Promise<Api['DepositStatus'] | undefined> =>
  client.find('/v1/deposits/{deposit}', { path: { deposit: id } });
