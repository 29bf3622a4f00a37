// Keeps a counter refund or a void from when its ledger step has applied until the cashier has seen its result.
import { Observable } from '../shared/observable.ts';
import { store } from '../shared/store.ts';
import type { CounterTender, SaleRecord } from './journal.ts';
import type { Till } from './session.ts';

export interface Amendment {
  /** The same for every attempt from one screen. */
  nonce: string;
  /** The record as the cashier saw it. */
  seen: SaleRecord;
  refunds: { tender: CounterTender; amount: string }[];
  isVoid: boolean;
}

/** Counts the screens that were closed without a result, and so may have left an amendment. */
export const abandoned = new Observable(0);

const prefixOf = ({ account }: Till): string => `cashier:amendment:${account}:`;

/** An open sale needs none: its cash stays on the bill until the void is complete. */
export async function keepAmendment(till: Till, amendment: Amendment): Promise<void> {
  if (amendment.seen.sale.step.name === 'paid') await store.set(prefixOf(till) + amendment.nonce, amendment);
}

export const forgetAmendment = (till: Till, nonce: string) => store.remove(prefixOf(till) + nonce);

export const loadAmendments = async (till: Till): Promise<Amendment[]> =>
  (await store.entries<Amendment>(prefixOf(till))).map(([, amendment]) => amendment);
