// The wire values behind stored files. The page shows only what it decoded from the signed bytes.
import type { Api, PayoutHeader, PayoutLine } from '@syndic/sdk';
import { encode, fromHex } from '@syndic/sdk';
import { text } from '../../../sdk/typescript/src/codec.ts';

export { CHUNK_LINES, payoutTree, slices } from '../../../sdk/typescript/src/tasks/payout-tree.ts';

/** `collects` says that its lines are direct debits, and that the header's `payer` is their creditor. */
export type StoredFile = Api['StoredFile'] & { collects: boolean };

export const headerOf = ({ header: json, collects }: StoredFile): PayoutHeader => ({
  payer: json.payer,
  run: json.run,
  root: json.root,
  salt: fromHex(json.salt),
  count: json.count,
  totals: json.totals.map(({ asset, amount }) => [asset, BigInt(amount)] as const),
  from: BigInt(json.from),
  until: BigInt(json.until),
  mode: collects ? 'Collect' : json.all_or_nothing ? 'AllOrNothing' : 'LineByLine',
});

export const lineOf = (json: Api['PayoutLine']): PayoutLine => ({
  payer: json.payer,
  payee: json.payee,
  asset: json.asset,
  amount: BigInt(json.amount),
  order: { run: json.run, id: json.order },
  endToEndId: json.end_to_end_id,
  remittance: json.remittance,
});

/** Whether the ledger takes a text in a field of this many bytes. */
export function fits(value: string, bytes: number): boolean {
  try {
    encode(text(bytes), value);
    return true;
  } catch {
    return false;
  }
}
