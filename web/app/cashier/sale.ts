// The sale in progress. It is stored before each step, and each step can be repeated, so a reload continues it.
import { randomBytes } from '@syndic/sdk';
import { parseAmount, type Unit } from '../shared/format.ts';
import { ledgerNow } from '../shared/ledger.ts';
import { store } from '../shared/store.ts';
import { sum } from './takings.ts';

export const SALE_NUMBER_BYTES_MAX = 35;
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

export interface AppliedVoucher {
  code: string;
  name: string;
  paid: string;
  /** The shop that reimburses the discount, unless the voucher is this shop's own. */
  fund?: string;
}

/** Why a voucher was refused. It holds values, not text, so that it can be shown in either language. */
export type Refusal =
  | { reason: 'unknown-code' | 'code-expired' | 'in-this-sale' | 'not-sent' }
  | { reason: 'reused'; shop: string; at: string; sale?: string }
  | { reason: 'other-shop'; shops: string[] }
  | { reason: 'minimum'; minimum: string }
  | { reason: 'currency'; currency: string }
  | { reason: 'ledger'; code: string; message: string };

export interface RedeemingStep {
  name: 'redeeming';
  secret: string;
  wasOpen?: boolean;
}

export type Step =
  | { name: 'bill' }
  | RedeemingStep
  | { name: 'accepted'; voucher: AppliedVoucher }
  | { name: 'refused'; refusal: Refusal; voucher?: string }
  | { name: 'requesting'; attempt: number }
  | { name: 'waiting'; request: string }
  | { name: 'paid'; payer: string; at: string };

export interface Sale {
  number: string;
  /** Whether the cashier typed the number, in which case it may already be in use. */
  isNumberTyped: boolean;
  /** What the bill is in: the currency, or the shop's points. */
  unit: Unit;
  /** The currency with which the next sale starts. */
  currency: Unit;
  /** The bill total as typed. */
  total: string;
  vouchers: AppliedVoucher[];
  step: Step;
}

/** The date and 30 random bits, so that tills need no coordination: 1227-K7M2QX. */
function newSaleNumber(): string {
  const now = new Date(ledgerNow());
  const day = [now.getMonth() + 1, now.getDate()].map((part) => String(part).padStart(2, '0')).join('');
  return `${day}-${Array.from(randomBytes(6), (byte) => ALPHABET.charAt(byte % ALPHABET.length)).join('')}`;
}

export function newSale(currency: Unit): Sale {
  return {
    number: newSaleNumber(),
    isNumberTyped: false,
    unit: currency,
    currency,
    total: '',
    vouchers: [],
    step: { name: 'bill' },
  };
}

const saleKey = (account: string): string => `cashier:sale:${account}`;
export const loadSale = (account: string): Promise<Sale | undefined> => store.get<Sale>(saleKey(account));
export const saveSale = (account: string, sale: Sale): Promise<void> => store.set(saleKey(account), sale);

export const atBill = (sale: Sale): Sale => ({ ...sale, step: { name: 'bill' } });

/** Zero while the typed total is not an amount. */
export const totalOf = (sale: Sale): bigint => parseAmount(sale.total, sale.unit.decimals) ?? 0n;
export const discountOf = (sale: Sale): bigint => sum(sale.vouchers.map(({ paid }) => paid));
export const dueOf = (sale: Sale): bigint => totalOf(sale) - discountOf(sale);
