// The routes of the ledger's objects, and the object that an instruction or event is about.
import type { Api } from '@syndic/sdk';
import { scalar, shortId, valueAt } from '../../shared/sentences/parts.ts';
import type { Described } from '../../shared/sentences/template.ts';
import { escaped } from '../route.ts';

export const holdRoute = (payer: string, payee: string, reference: string): string =>
  `hold/${payer}/${payee}/${escaped(reference)}`;

export const mandateRoute = (payer: string, creditor: string, reference: string): string =>
  `mandate/${payer}/${creditor}/${escaped(reference)}`;

export const approvalRoute = (owner: string, reference: string): string => `approval/${owner}/${escaped(reference)}`;

export const runRoute = (payer: string, run: string): string => `run/${payer}/${escaped(run)}`;

export const bundleRoute = ({ currency, from, to, lane }: Api['InterbankChannel'], sequence: string): string =>
  `bundle/${currency}/${from}/${to}/${lane}/${sequence}`;

/** Splits an argument into `count` accounts or institutions, and the reference after them. */
export function partiesAndReference(argument: string, count: number): [parties: string[], reference: string] {
  const parts = argument.split('/');
  return [parts.slice(0, count).map((party) => party.toUpperCase()), parts.slice(count).join('/')];
}

/** `collects` says that its lines are direct debits, and that the header's `payer` is their creditor. */
export type StoredFile = Api['StoredFile'] & { collects: boolean };

export const filesOf = ({ files, debit_files: debits }: Api['StoredFilePage']): StoredFile[] =>
  files.map((file) => ({ ...file, collects: debits?.includes(file.payout) ?? false }));

export interface LedgerObject {
  place: 'hold' | 'mandate' | 'agreement' | 'contract' | 'payout' | 'run' | 'approval' | 'distribution' | 'bundle';
  route: string;
  /** Its reference, or its shortened id. */
  name: string;
}

/** `transaction` is the one that has the event. A closed bundle is known only from its events. */
export function objectOf(json: Described, transaction?: string): LedgerObject | undefined {
  const field = (path: string): string => scalar(valueAt(json, path));
  const family = json.kind.split('-')[0];
  const [payer, reference] = [field('payer'), field('reference') || field('terms.reference')];
  if (family === 'hold') return { place: 'hold', route: holdRoute(payer, field('payee'), reference), name: reference };
  if ((family === 'mandate' || json.kind === 'payout-debit') && reference !== '') {
    return { place: 'mandate', route: mandateRoute(payer, field('creditor'), reference), name: reference };
  }
  if (family === 'approvals') {
    const route = approvalRoute(field('owner') || field('terms.owner'), reference);
    return { place: 'approval', route, name: reference };
  }
  if (family === 'distribution') {
    return { place: 'distribution', route: `distribution/${field('asset')}`, name: field('asset') };
  }
  if (family === 'interbank') {
    const sequence = field('bundle') || field('sequence');
    const route = bundleRoute(valueAt(json, 'channel') as Api['InterbankChannel'], sequence);
    return { place: 'bundle', route: transaction === undefined ? route : `${route}/${transaction}`, name: sequence };
  }
  for (const place of ['agreement', 'contract'] as const) {
    if (field(place) !== '') return { place, route: `${place}/${field(place)}`, name: shortId(field(place)) };
  }
  if (field('payout') !== '') {
    const owner = payer || field('creditor');
    return { place: 'payout', route: `payout/${owner}/${field('payout')}`, name: shortId(field('payout')) };
  }
  const run = field('run');
  if (run === '' || (family !== 'transfer' && family !== 'payout')) return undefined;
  return { place: 'run', route: runRoute(json.kind === 'transfer' ? field('from') : payer, run), name: run };
}
