/** The accounts of a private ledger that stand for accounts elsewhere. */

import { parseAccount } from './account-id.js';
import type { Api } from './api.js';

/** Whether an account's number is in one of some inclusive ranges, such as `4000-4999`. */
export function isInRanges(ranges: readonly string[], account: string): boolean {
  const { number } = parseAccount(account);
  return ranges.some((range) => {
    const [first = '', last = first] = range.split('-');
    return BigInt(first) <= number && number <= BigInt(last);
  });
}

/** Whether an account is another bank's, or one that the bank itself keeps on the shared ledger. */
export function isProxy(gateway: Api['GatewayInfo'], account: string): boolean {
  const { institution } = parseAccount(account);
  return institution === gateway.bank
    ? isInRanges(gateway.shared_numbers ?? [], account)
    : gateway.other_banks.includes(institution);
}
