import { decodeTransaction, type Signed, transactionId } from '@syndic/sdk';
import { local } from './store.ts';

/** The transaction that a page of release 0.1 sent without learning its outcome. */
export function legacyTransaction(page: string, chain: string): { signed: Signed; remove: () => void } | undefined {
  const name = page === 'wallet' ? 'syndic.sent' : `syndic.sent.${page}`;
  try {
    const stored = JSON.parse(local.get(name) ?? '') as { chain: string; bytes: string };
    if (stored.chain !== chain) return undefined;
    const content = decodeTransaction({ hex: stored.bytes });
    const signed = { id: transactionId(content), validUntil: Number(content.validUntil), hex: stored.bytes };
    return { signed, remove: () => local.remove(name) };
  } catch {
    // There is none, or what is there could never have been executed.
    return undefined;
  }
}
