// The name that a customer's gift links and printed code carry. It stays in this browser and never reaches the ledger.
import { local } from '../shared/store.ts';

const nameOf = (account: string): string => `syndic.nickname.${account}`;

export const nicknameOf = (account: string): string => local.get(nameOf(account)) ?? '';

/** An empty nickname removes it. */
export function saveNickname(account: string, nickname: string): void {
  try {
    if (nickname) local.set(nameOf(account), nickname);
    else local.remove(nameOf(account));
  } catch {
    // Links then show the account number.
  }
}
