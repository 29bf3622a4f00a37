// Payees on other ledgers. Their names travel in pages of notes, as api/schema/src/payment_details/files.rs describes.
import type { Instruction } from '@syndic/sdk';
import { RefusalError, UserError } from '../../shared/errors.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { ledger } from '../../shared/ledger.ts';
import { loadDirectory, profileOf, SHARED } from '../../shared/ledgers.ts';
import { bankOf, isInRanges, proxiesAmong } from '../../shared/other-banks.ts';
import { openNotes } from '../../shared/payment-details.ts';
import { fundingWarnings, isInBooks, tierByNumber } from '../../shared/routing.ts';
import type { Session } from '../session.ts';
import { slices } from '../wire.ts';
import type { Order } from './orders.ts';
import { faults } from './words.ts';

const t = defineMessages(
  {
    sealed: (account: string) =>
      `${account} is not on the shared ledger. A payment to it hides the payee, so your signers could not check it ` +
      'here. Pay it with “syndic transfer” or “syndic pay-file”.',
    isPublic: 'What you pay to an account on the shared ledger is visible to all banks of the network.',
    onlyNames:
      'Other banks get each payee’s name, reference and message. To send addresses, ultimate parties or structured ' +
      'remittance data too, use “syndic pay-file”.',
  },
  {
    sealed: (account) =>
      `${account} 不在共享账本上。向其付款时收款方会被加密，审批人无法在此核对。请使用“syndic transfer”或“syndic pay-file”付款。`,
    isPublic: '向共享账本上的账户付款时，金额对本网络的所有银行可见。',
    onlyNames:
      '他行将收到收款人户名、单号和附言。如需同时发送地址、最终收付款方或结构化附言，请使用“syndic pay-file”。',
  },
);

/** So many of the longest names fit into one transaction. */
const PAGE_LINES = 96;

/** What a confirmation must say about payees. Throws if one cannot be paid from this page. */
export async function noticesFor(
  session: Session,
  orders: readonly Pick<Order, 'payee' | 'asset'>[],
  isFile: boolean,
): Promise<string[]> {
  const payees = orders.map(({ payee }) => payee);
  const directory = await loadDirectory();
  for (const payee of new Set(directory.own === SHARED ? payees : [])) {
    const { books = 'none', private_numbers: ranges = [] } = profileOf(directory, bankOf(payee)) ?? {};
    const mayBePrivate = books !== 'none' && (ranges.length === 0 || isInRanges(ranges, payee));
    if (mayBePrivate && (await isInBooks(session, payee))) throw new UserError(t.sealed(payee));
  }
  const proxies = [...(await proxiesAmong(session.client, payees))];
  const isPublic = proxies.some((payee) => tierByNumber(directory, payee) !== 'private');
  const assets = [...new Set(orders.map(({ asset }) => asset))];
  const funding = new Set((await Promise.all(assets.map((asset) => fundingWarnings(payees, asset)))).flat());
  return [...funding, ...(isPublic ? [t.isPublic] : []), ...(isFile && proxies.length > 0 ? [t.onlyNames] : [])];
}

/** Puts the names of payees on other ledgers on this private ledger, and returns the notes that the file must carry. */
export async function publishNames(
  { client, account, signer }: Session,
  orders: readonly Order[],
): Promise<Instruction[]> {
  const proxies = await proxiesAmong(
    client,
    orders.flatMap(({ payee, payeeName }) => (payeeName ? [payee] : [])),
  );
  if (proxies.size === 0 || (await client.status()).protocol.in_force < 5) return [];
  const details = orders.map(({ payee, payeeName }) =>
    proxies.has(payee) ? { payee_name: payeeName.replace(/\p{Cc}+/gu, ' ') } : {},
  );
  const index: [number, string][] = [];
  for (const page of slices(details, PAGE_LINES)) {
    const outcome = await ledger.send(openNotes(account, account, [...page]), [signer]);
    if (outcome.state === 'refused') throw new RefusalError(outcome.refusal);
    if (outcome.state !== 'applied') throw new UserError(faults.interrupted);
    index.push([index.length * PAGE_LINES, outcome.status.id]);
  }
  return openNotes(account, account, index);
}
