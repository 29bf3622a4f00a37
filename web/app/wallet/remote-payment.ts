// A payment to an account on another ledger: the check of the payee's name, and what is signed.
import { type Api, paymentId, transfer } from '@syndic/sdk';
import { deposit, findDeposit, message } from '../shared/deposits.ts';
import { ledger } from '../shared/ledger.ts';
import { GATEWAY_WAIT, openProxy } from '../shared/other-banks.ts';
import { openNotes } from '../shared/payment-details.ts';
import type { RemoteRoute } from '../shared/routing.ts';
import { deriveSecret, toHex } from '../shared/secrets.ts';
import { store } from '../shared/store.ts';
import type { Sum } from './assets.ts';
import type { Wallet } from './context.ts';
import type { Intent } from './flow.tsx';

export interface Payment {
  to: string;
  /** The IBAN from which `to` is derived. The payee's bank finds the account by it. */
  iban?: string | undefined;
  sum: Sum;
  /** The payee's name, which both banks screen. */
  name?: string | undefined;
  note?: string | undefined;
  reference?: string | undefined;
  request?: string;
}

export interface NameCheck {
  match: Api['NameMatch'];
  /** Why the bank could not compare the name, such as `AC01`. */
  reason?: string | undefined;
}

const MATCHES: Record<string, Api['NameMatch']> = { MTCH: 'match', CMTC: 'close-match', NMTC: 'no-match' };
const UNCHECKED: NameCheck = { match: 'not-available' };

async function enquire({ account, identity }: Wallet, address: Api['DepositAddress'], payment: Payment) {
  const { to: payee, name: payeeName, iban: payeeIban } = payment;
  const line = { kind: 'enquiry', payer: account, payee, payeeName, payeeIban } as const;
  const enquiry = await message(address, payment.sum.of.asset, line);
  const outcome = await ledger.send([enquiry], [identity.signer], { patience: GATEWAY_WAIT });
  for (const end = Date.now() + GATEWAY_WAIT; outcome.state === 'applied' && Date.now() < end;) {
    const code = (await findDeposit(paymentId(outcome.status.id, 0)))?.code;
    if (code) return { match: MATCHES[code] ?? 'not-available', reason: code };
    await new Promise((resolve) => setTimeout(resolve, 400));
  }
  return UNCHECKED;
}

/** Any failure counts as no check, and the confirmation says so. */
export async function checkName(wallet: Wallet, route: RemoteRoute, payment: Payment): Promise<NameCheck> {
  if (!payment.name) return UNCHECKED;
  if (route.kind === 'deposit') return enquire(wallet, route.address, payment).catch(() => UNCHECKED);
  const answer = await openProxy(wallet.client, wallet.account, payment.to, payment.name).catch(() => undefined);
  if (answer?.payee !== payment.to) return UNCHECKED;
  return { match: answer.result ?? 'not-available', reason: answer.reason_code };
}

/** What this browser remembers of a deposit. The ledger shows only the bank's settlement account. */
type SealedPart = Pick<Payment, 'to' | 'name' | 'note' | 'reference'>;

const sealedName = (account: string, text = ''): string => `wallet.deposit.${account}.${text}`;

export async function forgetDeposits(accounts: string[]): Promise<void> {
  for (const account of accounts)
    for (const [name] of await store.entries(sealedName(account))) await store.remove(name);
}

export const sealedPartOf = async ({ account, remittance }: Api['Booking']): Promise<SealedPart | undefined> =>
  remittance?.startsWith('sealed ') ? store.get<SealedPart>(sealedName(account, remittance)) : undefined;

type Signed = Pick<Intent, 'pays' | 'instructions'>;

function byDeposit(
  { account: from, identity, label }: Wallet,
  address: Api['DepositAddress'],
  payment: Payment,
): Signed {
  const { to, iban, sum, name, note, reference, request } = payment;
  const tag = (...parts: string[]) => toHex(deriveSecret(identity.seed, 'wallet deposit', ...parts).subarray(0, 16));
  // The transfer's texts are public. Keyed hashes in their place still let the duplicate check compare payments.
  const endToEndId = reference && tag(to, reference);
  const pays = { from, to: address.account, asset: sum.of.asset, amount: sum.amount, endToEndId };
  const instructions = async () => {
    const remittance = `sealed ${tag().slice(0, 8)} ${tag(JSON.stringify([to, name, note, reference, request]))}`;
    await store.set(sealedName(from, remittance), { to, name, note, reference } satisfies SealedPart);
    const parties = { payer: from, payerName: label, payee: to, payeeName: name, payeeIban: iban };
    const line = { ...parties, amount: sum.amount, endToEndId: reference, remittance: note, request };
    return [transfer({ ...pays, remittance }), await deposit(address, line)];
  };
  return { pays: { ...pays, sealedReference: reference }, instructions };
}

/** The transfer is the first instruction on either route. */
export function remotePayment(wallet: Wallet, route: RemoteRoute, payment: Payment): Signed {
  if (route.kind === 'deposit') return byDeposit(wallet, route.address, payment);
  const [from, { to, iban, sum, name, note, reference, request }] = [wallet.account, payment];
  const pays = { from, to, asset: sum.of.asset, amount: sum.amount, endToEndId: reference };
  const details = route.takesDetails ? openNotes(from, to, { payee_name: name, payee_iban: iban, request }) : [];
  const instructions = async () => {
    await openProxy(wallet.client, from, to);
    return [transfer({ ...pays, remittance: note }), ...details];
  };
  return { pays, instructions };
}
