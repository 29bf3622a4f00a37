// The accounts that a bank keeps for itself have reserved numbers, which mean nothing to a reader.
import { defineMessages } from './i18n.ts';

const names = defineMessages<Record<string, (bank: string) => string>>(
  {
    1: (bank) => `Interbank position of ${bank}`,
    2: (bank) => `Suspense account of ${bank}`,
    3: (bank) => `Cash account of ${bank}`,
    4: (bank) => `Direct debit guarantee of ${bank}`,
  },
  {
    1: (bank) => `${bank} 同业头寸账户`,
    2: (bank) => `${bank} 挂账账户`,
    3: (bank) => `${bank} 现金账户`,
    4: (bank) => `${bank} 代扣保证金账户`,
  },
);

const INTERNAL = /^([A-Z]+)\d\d-9{17}0([1-4])$/;

/** Undefined for a customer's account. */
export function internalName(account: string): string | undefined {
  const [, bank = '', kind = ''] = INTERNAL.exec(account) ?? [];
  return names[kind]?.(bank);
}

export const accountText = (account: string): string => internalName(account) ?? account;

export const isCashAccount = (account: string): boolean => INTERNAL.exec(account)?.[2] === '3';
