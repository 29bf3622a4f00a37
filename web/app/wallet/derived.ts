// Secrets that the wallet derives from its seed and from facts that the ledger keeps. Nothing has to be stored, so a
// reload, a second device and a recovered wallet all arrive at the same gift links and redemption codes.
import { shortCodeFrom, shortCodeSeed } from '../shared/redemption-code.ts';
import { deriveSecret } from '../shared/secrets.ts';

/** The deadline, in milliseconds, tells an account's gifts apart. The ledger refuses a key that is used twice. */
export function giftSecret(seed: Uint8Array, account: string, until: number | string): Uint8Array {
  return deriveSecret(seed, 'wallet gift', account, String(until));
}

export function redemptionCode(seed: Uint8Array, account: string, until: number | string, chain: string) {
  const short = shortCodeFrom(deriveSecret(seed, 'wallet redemption code', account, String(until)));
  return { short, seed: shortCodeSeed(short, chain) };
}

/** For a voucher that pays a part of a request. A request is paid once, and a refused payment uses up no code. */
export function requestVoucherSeed(seed: Uint8Array, account: string, request: string, place: number): Uint8Array {
  return deriveSecret(seed, 'wallet request voucher', account, request, place);
}

/** The amount is part of the salt, so that revealing a bid discloses nothing about a bid that it replaced. */
export function bidSalt(seed: Uint8Array, account: string, auction: string, amount: bigint): Uint8Array {
  return deriveSecret(seed, 'wallet sealed bid', account, auction, String(amount));
}
