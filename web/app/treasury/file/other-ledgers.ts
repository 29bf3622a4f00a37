// Payees on other ledgers. Their details travel in pages of notes, as api/schema/src/payment_details/files.rs describes.
import type { Instruction } from '@syndic/sdk';
import { RefusalError, UserError } from '../../shared/errors.ts';
import { defineMessages } from '../../shared/i18n.ts';
import { ledger } from '../../shared/ledger.ts';
import { loadDirectory, profileOf } from '../../shared/ledgers.ts';
import { bankOf } from '../../shared/other-banks.ts';
import { type Located, locatePayees, reachableAccount } from '../../shared/payees.ts';
import { openNotes } from '../../shared/payment-details.ts';
import { tierByNumber } from '../../shared/routing.ts';
import type { Session } from '../session.ts';
import type { Order } from './orders.ts';
import { faults } from './words.ts';

const t = defineMessages(
  {
    sealed: (account: string) =>
      `${account} is not on the shared ledger. A payment to it hides the payee, so your signers could not check it ` +
      'here. Pay it with “syndic transfer” or “syndic pay-file”. Its order id and end-to-end id are then public, ' +
      'unless the source declares its invoices or periods.',
    isPublic: 'What you pay to an account on the shared ledger is visible to all banks of the network.',
    noDetails: 'Until your bank upgrades its ledger, other banks get no addresses or structured data from a file.',
    partial: (row: number) =>
      `Row ${row}, and perhaps later ones, will be paid without purpose codes, party ids and related remittance ` +
      'information, because one of the two banks has not upgraded its gateway.',
    notWhole: (row: number, cause: string) =>
      `Row ${row} would not reach the payee’s bank whole (${cause}). Correct the file, and upload it again.`,
    tooLong: 'CH15: the name or the details are too long',
  },
  {
    sealed: (account) =>
      `${account} 不在共享账本上。向其付款时收款方会被加密，审批人无法在此核对。请使用“syndic transfer”或“syndic pay-file”付款。` +
      '除非文件来源已声明发票或期间，否则其订单号和端到端标识对所有银行公开。',
    isPublic: '向共享账本上的账户付款时，金额对本网络的所有银行可见。',
    noDetails: '在您的银行升级账本之前，他行不会收到文件中的地址和结构化数据。',
    partial: (row) =>
      `因一方银行尚未升级网关，第 ${row} 行（其后各行也可能如此）付款时不含用途代码、当事方标识和相关汇款信息。`,
    notWhole: (row, cause) => `第 ${row} 行无法完整送达收款银行（${cause}）。请更正文件后重新上传。`,
    tooLong: 'CH15：户名或付款明细过长',
  },
);

const NOTE_BYTES = 8192;
const PAGE_BYTES = 7 * NOTE_BYTES;

const sizeOf = (details: object): number => new TextEncoder().encode(JSON.stringify(details)).length;

/** What a confirmation must say about payees. Throws if one cannot be paid from this page. */
export async function noticesFor(orders: readonly Located<Pick<Order, 'payee'>>[]): Promise<string[]> {
  for (const { location } of orders) {
    const account = reachableAccount(location);
    if (location.route === 'deposit') throw new UserError(t.sealed(account));
  }
  const directory = await loadDirectory();
  const proxies = orders.filter(({ location }) => location.route === 'proxy');
  return proxies.some(({ payee }) => tierByNumber(directory, payee) !== 'private') ? [t.isPublic] : [];
}

/** The details of each order, and what a confirmation must say about them. Throws if some cannot be carried. */
export async function detailsOf(
  { account }: Session,
  orders: readonly Located<Order>[],
): Promise<{ lines: object[]; notices: string[] }> {
  const proxies = orders.filter(({ location }) => location.route === 'proxy');
  if (proxies.length === 0) return { lines: [], notices: [] };
  if (proxies.some(({ location }) => !location.takes_details)) return { lines: [], notices: [t.noDetails] };
  const directory = await loadDirectory();
  const readsV2 = (party: string): boolean => {
    const profile = profileOf(directory, bankOf(party));
    return profile?.books === 'none' || (profile?.line_version ?? 1) >= 2;
  };
  const notices: string[] = [];
  const lines = orders.map(({ line, payee, payeeName, payeeIban, carried, location }) => {
    if (location.route !== 'proxy') return {};
    const { details, isPartial, fault } = carried?.[readsV2(account) && readsV2(payee) ? 1 : 0] ?? {};
    const name = payeeName ? { payee_name: payeeName.replace(/\p{Cc}+/gu, ' ') } : {};
    const all = { ...details, ...name, ...(payeeIban && { payee_iban: payeeIban }) };
    const isLong = Array.from(payeeName).length > 140 || sizeOf(all) > NOTE_BYTES;
    if (fault !== undefined || isLong) throw new UserError(t.notWhole(line, fault ?? t.tooLong));
    if (isPartial) notices[0] ??= t.partial(line);
    return all;
  });
  return { lines, notices };
}

/** Each page with the number of its first line. */
function* pagesOf(lines: object[]): Generator<[number, object[]]> {
  let [first, bytes] = [0, 1];
  for (const [place, details] of lines.entries()) {
    const size = sizeOf(details) + 1;
    if (bytes + size > PAGE_BYTES) {
      yield [first, lines.slice(first, place)];
      [first, bytes] = [place, 1];
    }
    bytes += size;
  }
  yield [first, lines.slice(first)];
}

/** Puts the details for other ledgers on this private ledger, and returns the notes that the file must carry. */
export async function publishDetails(session: Session, orders: readonly Order[]): Promise<Instruction[]> {
  const { account, client, signer } = session;
  const { lines } = await detailsOf(session, await locatePayees(client, orders));
  if (lines.every((details) => Object.keys(details).length === 0)) return [];
  const index: [number, string][] = [];
  for (const [first, page] of pagesOf(lines)) {
    const outcome = await ledger.send(openNotes(account, account, page), [signer]);
    if (outcome.state === 'refused') throw new RefusalError(outcome.refusal);
    if (outcome.state !== 'applied') throw new UserError(faults.interrupted);
    index.push([first, outcome.status.id]);
  }
  return openNotes(account, account, index);
}
