// From the way a file names an account to the account: its id, its number at a bank, an IBAN or a domestic number.
import { accountId, type Client, parseAccount } from '@syndic/sdk';
import { UserError } from '../../shared/user-error.ts';
import { slices } from '../wire.ts';
import { type PaymentFile, readFile, type Reading, type ReadOptions } from './reader.ts';
import { faults } from './words.ts';

const ALIASES_AT_ONCE = 50;

/** The accounts and institutions that have registered each alias. */
export type Directory = ReadonlyMap<string, readonly string[]>;

const isCode = (text: string): boolean => /^[A-Z]{2,8}$/.test(text);
const isBic = (text: string): boolean => /^[A-Z\d]{4}[A-Z]{2}[A-Z\d]{2}([A-Z\d]{3})?$/.test(text);
const isId = (text: string): boolean => /^\p{L}[^-]*-/u.test(text);
const isLikeIban = (text: string): boolean => /^[A-Z]{2}\d\d[^-]{11,}$/i.test(text);
/** Whether a number has more digits than a spreadsheet keeps, and only zeros after those. */
const isRounded = (number: string): boolean => /^\d{15}0+$/.test(number);
const withoutApostrophe = (text: string): string => text.replace(/^'+/, '');

/** The form in which the ledger keeps an alias; empty if the text cannot be one. */
function aliasOf(text: string): string {
  const compact = text.replace(/\s/g, '').toUpperCase();
  const alias = isBic(compact) ? compact.replace(/^(.{8})XXX$/, '$1') : compact.replace(/^0+(?=\d*$)/, '');
  return /^[A-Z\d/.-]{1,40}$/.test(alias) ? alias : '';
}

const aliasOfAccount = (text: string): string => (isId(text) ? '' : aliasOf(text));
const bankAliases = (bank: string): string[] => [aliasOf(bank), isBic(bank) ? bank.slice(0, 8) : ''];

type Named = [bank: string, account: string];

/** The accounts that a file names, including those in unused columns that may be aliases of a row's own. */
const namedIn = (reading: Reading): Named[] => [
  ...reading.entries.flatMap((entry): Named[] => [
    [entry.payerBank, entry.payer],
    [entry.payeeBank, entry.payee],
  ]),
  ...[...reading.faults.concat(reading.refusal ?? []), ...reading.doubts]
    .filter(({ code }) => code === 'other_account')
    .map(({ value }): Named => ['', value]),
];

/**
 * Reads a file and looks up its aliases. The reader compares accounts and derives order ids from them, so it reads again
 * whenever more are known. A file of account ids needs no request.
 */
export async function readWithAccounts(client: Client, file: PaymentFile, options: ReadOptions) {
  const [directory, accounts] = [new Map<string, readonly string[]>(), new Map<string, string>()];
  for (;;) {
    const reading = await readFile(file, { ...options, accounts: Object.fromEntries(accounts) });
    const [named, known] = [namedIn(reading), accounts.size];
    const aliases = named.flatMap(([bank, cell]) => [...bankAliases(bank), aliasOfAccount(withoutApostrophe(cell))]);
    const wanted = [...new Set(aliases)].filter((alias) => alias && !directory.has(alias));
    for (const some of slices(wanted, ALIASES_AT_ONCE)) {
      const { owners } = await client.get('/v1/aliases/query', { query: { aliases: some.join(',') } });
      some.forEach((alias, place) => directory.set(alias, owners[place] ?? []));
    }
    for (const [bank, cell] of named) {
      try {
        const account = accountOf(directory, bank, cell);
        if (account !== cell) accounts.set(cell, account);
      } catch (error) {
        // It is reported with its row.
        if (!(error instanceof UserError)) throw error;
      }
    }
    if (accounts.size === known) return { reading, directory };
  }
}

/** The institution that a code, a BIC or a bank code names; none if nobody has registered it. */
function institutionOf(directory: Directory, bank: string): string | undefined {
  const owners = bankAliases(bank).map((alias) => directory.get(alias)?.filter(isCode) ?? []);
  const [first, second] = owners.find((found) => found.length > 0) ?? [];
  const isOwnCode = isCode(bank) && !isBic(bank);
  if (second || (first && isOwnCode && first !== bank)) throw new UserError(faults.bank(bank.slice(0, 40)));
  return first ?? (isOwnCode ? bank : undefined);
}

function parsedId(text: string): string | undefined {
  const id = text.replace(/-0+(?=\d)/, '-');
  try {
    parseAccount(id);
    return id;
  } catch {
    return undefined;
  }
}

export function accountOf(directory: Directory, bank: string, cell: string): string {
  const [text, shown] = [withoutApostrophe(cell), cell.slice(0, 60)];
  const institution = institutionOf(directory, bank);
  const wrongBank = (): UserError => new UserError(faults.bank(bank.slice(0, 40)));
  // Only an id or an IBAN means the same at every bank.
  if (bank && !institution && !isId(text) && !isLikeIban(text)) throw wrongBank();
  const isAtBank = (account: string): boolean => !institution || parseAccount(account).institution === institution;
  const alias = aliasOfAccount(text);
  const registered = directory.get(alias)?.filter((owner) => !isCode(owner)) ?? [];
  const [first, second] = registered.filter(isAtBank);
  if (second) throw new UserError(faults.ambiguousAccount(shown));
  if (first) return first;
  if (isLikeIban(text) && registered.length > 0) throw wrongBank();
  if (isLikeIban(text)) throw new UserError(faults.iban(shown));
  const isNumber = /^\d{1,20}$/.test(alias) && !isRounded(alias);
  const account = isId(text) ? parsedId(text) : institution && isNumber && accountId(institution, BigInt(alias));
  if (!account) throw new UserError(faults.account(shown));
  if (!isAtBank(account)) throw wrongBank();
  return account;
}
