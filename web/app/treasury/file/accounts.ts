// From the way a file names an account to the account: its id, its number at a bank, an IBAN or a domestic number.
import { accountId, type Client, parseAccount } from '@syndic/sdk';
import { UserError } from '../../shared/user-error.ts';
import { slices } from '../wire.ts';
import type { Entry } from './entries.ts';
import { isRounded } from './spelling.ts';
import { faults } from './words.ts';

const ALIASES_AT_ONCE = 50;

/** The accounts and institutions that have registered each alias. */
export type Directory = ReadonlyMap<string, readonly string[]>;

const isCode = (text: string): boolean => /^[A-Z]{2,8}$/.test(text);
const isBic = (text: string): boolean => /^[A-Z\d]{4}[A-Z]{2}[A-Z\d]{2}([A-Z\d]{3})?$/.test(text);
const isId = (text: string): boolean => /^\p{L}[^-]*-/u.test(text);
const isLikeIban = (text: string): boolean => /^[A-Z]{2}\d\d[^-]{11,}$/i.test(text);
const withoutApostrophe = (text: string): string => text.replace(/^'+/, '');

/** The form in which the ledger keeps an alias; empty if the text cannot be one. */
function aliasOf(text: string): string {
  const compact = text.replace(/\s/g, '').toUpperCase();
  const alias = isBic(compact) ? compact.replace(/^(.{8})XXX$/, '$1') : compact.replace(/^0+(?=\d*$)/, '');
  return /^[A-Z\d/.-]{1,40}$/.test(alias) ? alias : '';
}

const bankAliases = (bank: string): string[] => [aliasOf(bank), isBic(bank) ? bank.slice(0, 8) : ''];

/** Looks up the aliases that the entries use. A file of account ids needs no request. */
export async function loadDirectory(client: Client, entries: readonly Entry[]): Promise<Directory> {
  const wanted = new Set<string>();
  for (const { payer, payee, payerBank, payeeBank } of entries) {
    for (const text of [payer, payee].map(withoutApostrophe)) if (!isId(text)) wanted.add(aliasOf(text));
    for (const alias of [payerBank, payeeBank].flatMap(bankAliases)) wanted.add(alias);
  }
  wanted.delete('');
  const directory = new Map<string, readonly string[]>();
  for (const some of slices([...wanted], ALIASES_AT_ONCE)) {
    const { owners } = await client.get('/v1/aliases/query', { query: { aliases: some.join(',') } });
    some.forEach((alias, place) => directory.set(alias, owners[place] ?? []));
  }
  return directory;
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
  const alias = isId(text) ? '' : aliasOf(text);
  const registered = directory.get(alias)?.filter((owner) => !isCode(owner)) ?? [];
  const [first, second] = registered.filter(isAtBank);
  if (second) throw new UserError(faults.ambiguousAccount(shown));
  if (first) return first;
  if (isLikeIban(text) && registered.length > 0) throw wrongBank();
  const isNumber = /^\d{1,20}$/.test(alias) && !isRounded(alias);
  const account = isId(text) ? parsedId(text) : institution && isNumber && accountId(institution, BigInt(alias));
  if (!account) throw new UserError(faults.account(shown));
  if (!isAtBank(account)) throw wrongBank();
  return account;
}
