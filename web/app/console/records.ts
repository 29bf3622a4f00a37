// Reading the bank store, which can be down while the ledger works.
import { type Api, ProblemError } from '@syndic/sdk';
import { UserError } from '../shared/errors.ts';
import type { Staff } from './session.ts';
import { w } from './words.ts';

export type Case = Api['BankCase'];

export class Outage extends UserError {}

/** Reports a 503 as an outage. `useLoad` would otherwise keep showing the last answer. */
export async function fromStore<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    throw error instanceof ProblemError && error.status === 503 ? new Outage(w.outage) : error;
  }
}

/** For `catch`, on a screen that must stay usable. */
export function keepOutage(error: unknown): Outage {
  if (error instanceof Outage) return error;
  throw error;
}

export interface Listing<Item> {
  items: Item[];
  hasMore: boolean;
  /** Why items may be missing. */
  partial: string | undefined;
}

export async function readPages<Page extends { next?: string; partial?: string }, Item>(
  load: (after: string | undefined) => Promise<Page>,
  itemsOf: (page: Page) => Item[],
  limit = Infinity,
): Promise<Listing<Item>> {
  const items: Item[] = [];
  let after: string | undefined;
  let partial: string | undefined;
  do {
    const page = await fromStore(load(after));
    items.push(...itemsOf(page));
    partial ??= page.partial;
    after = page.next;
  } while (after !== undefined && items.length < limit);
  return { items: items.slice(0, limit), hasMore: after !== undefined || items.length > limit, partial };
}

export const namesOf = ({ names, listed_names }: Api['Customer']): string[] => [
  ...new Set([...names, ...listed_names]),
];

interface Filter {
  open?: boolean;
  account?: string;
}

export const listRequests = ({ client }: Staff, filter: Filter, limit?: number) =>
  readPages(
    (after) => client.get('/v1/bank-requests', { query: { ...filter, after } }),
    (page) => page.requests,
    limit,
  );

export const findRequest = ({ client }: Staff, reference: string): Promise<Api['BankRequest'] | undefined> =>
  fromStore(client.find('/v1/bank/requests/{reference}', { path: { reference } }));

export const listCases = ({ client }: Staff, filter: Filter, limit?: number) =>
  readPages(
    (after) => client.get('/v1/bank/cases', { query: { ...filter, after } }),
    (page) => page.cases,
    limit,
  );

export const findCase = ({ client }: Staff, id: string): Promise<Case | undefined> =>
  fromStore(client.find('/v1/bank/cases/{case}', { path: { case: id } }));

/** The id of the case that a transaction's debit opens. `index` counts its debits from 0. */
export const payOutCase = (transaction: string, index = 0): string =>
  `handover-${transaction.slice(0, 32)}${index === 0 ? '' : `-${index + 1}`}`;
