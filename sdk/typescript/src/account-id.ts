import { InputError } from './errors.js';

export interface AccountParts {
  institution: string;
  number: bigint;
}

export const INSTITUTION = /^[A-Z]{2,8}$/;

/** Writes an account with its check digits (ISO 7064 MOD 97-10). */
export function accountId(institution: string, number: bigint): string {
  if (!INSTITUTION.test(institution) || !/^\d{1,20}$/.test(String(number))) {
    throw new InputError('account-format', 'an account needs 2 to 8 capital letters and a number of up to 20 digits');
  }
  const digits = `${number}${institution}00`.replace(/[A-Z]/g, (letter) => String(parseInt(letter, 36)));
  return `${institution}${String(98n - (BigInt(digits) % 97n)).padStart(2, '0')}-${number}`;
}

export function parseAccount(text: string): AccountParts {
  const [, institution, digits] = /^([A-Z]{2,8})\d\d-(0|[1-9]\d{0,19})$/.exec(text) ?? [];
  if (institution === undefined || digits === undefined) {
    throw new InputError('account-format', 'invalid account: expected a form such as AB11-1001');
  }
  const number = BigInt(digits);
  if (accountId(institution, number) !== text) {
    throw new InputError('account-check-digits', `the check digits of account ${text} are wrong`);
  }
  return { institution, number };
}

/** Checks an account that a person typed. Spaces, case, full-width characters and the kind of dash do not matter. */
export function normalizeAccount(text: string): string {
  const account = text
    .normalize('NFKC')
    .replace(/\s/g, '')
    .replace(/\p{Pd}/gu, '-')
    .toUpperCase();
  parseAccount(account);
  return account;
}

/** Compares numbers, or ASCII texts such as codes and keys, as the ledger does. */
export const compare = <T extends string | bigint>(left: T, right: T): number =>
  Number(left > right) - Number(left < right);

/** Removes duplicates, and sorts by institution and then by number. */
export function sortAccounts(accounts: Iterable<string>): string[] {
  return Array.from(new Set(accounts), parseAccount)
    .sort((left, right) => compare(left.institution, right.institution) || compare(left.number, right.number))
    .map(({ institution, number }) => accountId(institution, number));
}
