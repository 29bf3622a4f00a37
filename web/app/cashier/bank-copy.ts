// Keeps the journal in the bank store. Sales go there in the background. A counter refund and a close count only once
// the store has accepted them, because another browser with the same pairing link could make them too.
// Another bank's node keeps no records for the shop. There, the browser's journal is the only copy, and decides alone.
import { type Api, parseAccount } from '@syndic/sdk';
import { loadBank } from '../shared/bank.ts';
import { isTransient, UserError } from '../shared/errors.ts';
import { defineMessages } from '../shared/i18n.ts';
import { cached, ledgerNow } from '../shared/ledger.ts';
import { store, withLock } from '../shared/store.ts';
import { type Amendment, keepAmendment } from './amendments.ts';
import type { Close } from './day.ts';
import {
  changeCloses,
  changeRecord,
  forgetOldRecords,
  journalChanged,
  journalStart,
  loadCloses,
  loadRecord,
  loadRecords,
  type SaleRecord,
} from './journal.ts';
import { type Sale, tagIn } from './sale.ts';
import { loadKeys, loadOtherTills, type Till } from './session.ts';
import { isKeyRejected } from './takings.ts';
import { tagOf } from './till-keys.ts';
import { loadTillRecords, salesIn } from './till-records.ts';

const t = defineMessages(
  {
    changed:
      'This sale was just refunded or voided in another tab or browser. Hand nothing back, and open the sale again.',
    taken: 'Another till has taken over this sale. Hand nothing back here.',
    closed: 'The day was just closed in another tab or browser.',
    unreachable: 'This needs the till’s records at the bank, which cannot be reached now. Try again later.',
    unconfirmed: 'The bank has not confirmed this refund. Hand nothing back yet. Stay on this screen, and try again.',
  },
  {
    changed: '该订单刚刚已在其他标签页或浏览器退款或作废。请勿重复退款，并重新打开订单。',
    taken: '该订单已由其他收银台接手，请勿在本台退款。',
    closed: '刚刚已在其他标签页或浏览器完成日结。',
    unreachable: '此操作需要银行保存的收银记录，目前无法连接，请稍后再试。',
    unconfirmed: '银行尚未确认这笔退款，请暂勿退款。请留在本页面并重试。',
  },
);

/** How long after its time a record may arrive and still be seen before the next close, in milliseconds. */
const OVERLAP = 30 * 60_000;

/** Another tab, browser or till has changed the sale, so trying again cannot help. */
export class OvertakenError extends UserError {}

type Stored = Api['TillRecord'];

/** This browser's latest download of the till's records. */
interface Download {
  at: number;
  isPartial: boolean;
}

const downloadKey = (till: Till): string => `cashier:downloaded:${till.account}:${till.signer.publicKey}`;
const lastDownload = (till: Till): Promise<Download | undefined> => store.get(downloadKey(till));
const exclusively = <T>(work: () => Promise<T>): Promise<T> => withLock('cashier-journal', work);

/** Explains an outage to a cashier who waits for the store. */
const required = <T>(work: Promise<T>, text = t.unreachable): Promise<T> =>
  work.catch((error: unknown) => {
    throw isTransient(error) ? new UserError(text) : error;
  });

const banks = new Map<string, Promise<boolean>>();

const isAtOwnBank = ({ account }: Till): Promise<boolean> =>
  cached(banks, account, async () => (await loadBank()).institution === parseAccount(account).institution);

/** A record only grows, so this tells whether the bank has all of it. */
const changesOf = ({ refunds, voidedAt, cancelledCards = {} }: SaleRecord): number =>
  refunds.length + Number(voidedAt !== undefined) + Object.keys(cancelledCards).length;

/** A step can contain a voucher's redemption secret, and a nonce gives a sold card to any holder of the pairing link. */
const withoutSecrets = (sale: Sale): Sale => ({
  ...sale,
  cards: sale.cards.map((card) => ({ ...card, nonce: undefined })),
  step: { name: sale.step.name === 'paid' ? 'paid' : 'bill' },
});

function takeSale(till: Till, { id, version, body }: Stored): Promise<SaleRecord> {
  const theirs = JSON.parse(body) as SaleRecord;
  const known = new Set(theirs.refunds.map((refund) => JSON.stringify(refund)));
  return changeRecord(till.account, id, (own = theirs) => ({
    ...theirs,
    sale: own.sale,
    refunds: [...theirs.refunds, ...own.refunds.filter((refund) => !known.has(JSON.stringify(refund)))],
    voidedAt: theirs.voidedAt ?? own.voidedAt,
    cancelledCards: { ...own.cancelledCards, ...theirs.cancelledCards },
    sent: { till: till.signer.publicKey, version, changes: changesOf(theirs) },
  }));
}

async function takeClose(till: Till, { body }: Stored): Promise<void> {
  const close = { ...(JSON.parse(body) as Close), sent: { till: till.signer.publicKey } };
  const end = close.until.journal;
  const closedUntil = (await loadCloses(till))[0]?.until.journal ?? 0;
  // A close that is new to this browser cannot contain the sales that only this browser has.
  for (const record of close.events === undefined && end > closedUntil ? await loadRecords(till) : []) {
    const at = record.reportedAt ?? record.at;
    if (record.sent || at < closedUntil || at >= end) continue;
    await changeRecord(till.account, record.sale.id, (old = record) => ({ ...old, reportedAt: end }));
  }
  await changeCloses(till.account, (old) => [close, ...old.filter(({ until }) => until.journal !== end)]);
}

const put = (till: Till, record: Omit<Stored, 'account' | 'till'>): Promise<Stored> =>
  till.client.post('/v1/till-records', { account: till.account, till: till.signer.publicKey, ...record });

/** The store keeps the first of two records with one version. Returns the journal's record afterwards. */
async function sendSale(till: Till, { sent, ...record }: SaleRecord): Promise<SaleRecord> {
  const version = sent?.till === till.signer.publicKey ? sent.version + 1 : 1;
  const body = JSON.stringify({ ...record, tillName: till.label, sale: withoutSecrets(record.sale) });
  return takeSale(till, await put(till, { kind: 'sale', id: record.sale.id, version, time: String(record.at), body }));
}

/** Closes of release 0.3.0 have no id. Two browsers may have made them for one period. */
const idOf = ({ id, until }: Close): string => id ?? `until-${until.journal}`;

/** Returns whether the store has this close, and not another one with its id. */
async function sendClose(till: Till, close: Close): Promise<boolean> {
  const body = JSON.stringify({ ...close, sent: undefined });
  const stored = await put(till, {
    kind: 'close',
    id: idOf(close),
    version: 1,
    time: String(close.until.journal),
    body,
  });
  await takeClose(till, stored);
  return stored.body === body;
}

/** Takes over the bank's records from a time on. Those that it has lost, as in a restore, become unsent again. */
async function download(till: Till, from: number): Promise<void> {
  const { account, signer } = till;
  const at = ledgerNow();
  const unlisted = new Map((await loadRecords(till)).map((record) => [record.sale.id, record]));
  const { records, isPartial } = await loadTillRecords(till, from, signer.publicKey);
  for (const stored of records.filter(({ kind }) => kind === 'sale')) {
    const sent = unlisted.get(stored.id)?.sent;
    if (sent?.till !== stored.till || sent.version !== stored.version) await takeSale(till, stored);
    unlisted.delete(stored.id);
  }
  const closes = records.filter(({ kind }) => kind === 'close');
  for (const stored of closes) await takeClose(till, stored);
  for (const [id, record] of unlisted) {
    if (record.sent && record.at >= from)
      await changeRecord(account, id, (old = record) => ({ ...old, sent: undefined }));
  }
  const isLost = (close: Close): boolean =>
    close.sent?.till === signer.publicKey &&
    close.until.journal >= from &&
    !closes.some(({ id }) => id === idOf(close));
  await changeCloses(account, (old) => old.map((close) => (isLost(close) ? { ...close, sent: undefined } : close)));
  await store.set(downloadKey(till), { at, isPartial } satisfies Download);
}

/** One upload for each unsent record. Closes come first, so that no other browser reports their sales again. */
async function uploads(till: Till): Promise<(() => Promise<unknown>)[]> {
  const key = till.signer.publicKey;
  const closes = (await loadCloses(till)).filter(({ sent }) => sent?.till !== key);
  const sales = (await loadRecords(till)).filter(
    (each) => each.sent?.till !== key || each.sent.changes < changesOf(each),
  );
  return [...closes.map((each) => () => sendClose(till, each)), ...sales.map((each) => () => sendSale(till, each))];
}

export interface CopyStatus {
  unsent: number;
  isPartial: boolean;
  /** The node is another bank's. */
  isLocal?: boolean;
  error?: unknown;
}

/** Fetches the recent records, and sends the unsent ones. */
export async function synchronize(till: Till): Promise<CopyStatus> {
  let error: unknown;
  try {
    if (!(await isAtOwnBank(till))) {
      await forgetOldRecords(till);
      return { unsent: 0, isPartial: false, isLocal: true };
    }
    await exclusively(async () => {
      const since = (await lastDownload(till))?.at ?? 0;
      await download(till, Math.max(journalStart(), since - OVERLAP));
    });
    for (const upload of await uploads(till)) {
      await exclusively(upload).catch((failure: unknown) => {
        if (isTransient(failure) || isKeyRejected(failure)) throw failure;
        // A record that the bank refuses must not hold up the others.
        error = failure;
      });
    }
  } catch (failure) {
    error = failure;
  }
  return { unsent: (await uploads(till)).length, isPartial: (await lastDownload(till))?.isPartial ?? false, error };
}

/** Waits until the bank has a sale, if this node keeps the shop's records. */
export async function sendRecord(till: Till, sale: Sale): Promise<void> {
  if (!(await isAtOwnBank(till))) return;
  await exclusively(async () => {
    const record = await loadRecord(till.account, sale);
    if (record && !record.sent && record.inheritedAt === undefined) await sendSale(till, record);
  });
}

/** The store lists a sale by its own time, so only this finds another browser's refunds of old sales. */
export async function downloadAll(till: Till): Promise<void> {
  if (await isAtOwnBank(till)) await required(exclusively(() => download(till, journalStart())));
}

/** Waits for the till's earlier records, unless this browser has had them before. */
export async function restore(till: Till): Promise<void> {
  if ((await lastDownload(till)) || !(await isAtOwnBank(till))) return;
  const once = async (): Promise<unknown> => (await lastDownload(till)) ?? download(till, journalStart());
  await required(exclusively(once));
}

/** Returns whether the close was stored, because no other has ended its period. */
async function keepClose({ account }: Till, close: Close): Promise<boolean> {
  let isNext = false;
  await changeCloses(account, (old) => {
    isNext = old.every(({ until }) => until.journal <= close.from.journal);
    return isNext ? [close, ...old] : old;
  });
  return isNext;
}

/** Stores a close. Throws if another one begins at the same time. */
export async function saveClose(till: Till, close: Close): Promise<void> {
  const save = async (): Promise<boolean> => {
    if (!(await isAtOwnBank(till))) return keepClose(till, close);
    for (const upload of await uploads(till)) await upload();
    // Two first closes can begin on different days, which gives them different ids.
    await download(till, close.from.journal);
    const isRival = ({ until }: Close): boolean =>
      until.journal > close.from.journal && until.journal !== close.until.journal;
    if ((await loadCloses(till)).some(isRival)) return false;
    return sendClose(till, { ...close, id: `from-${close.from.journal}` });
  };
  if (!(await required(exclusively(save)))) throw new UserError(t.closed);
}

export interface OtherSales {
  /** Only revoked or expired tills have these. The first refund takes one into this journal. */
  orphans: SaleRecord[];
  /** A valid till has each of these, and only it refunds their cash. */
  elsewhere: { tillName: string; record: SaleRecord }[];
}

export const NO_OTHER_SALES: OtherSales = { orphans: [], elsewhere: [] };

/** The other tills' sales with a number. */
export async function findOtherSales(till: Till, number: string, from: number): Promise<OtherSales> {
  if (!(await isAtOwnBank(till))) return NO_OTHER_SALES;
  const { records } = await required(loadTillRecords(till, Math.max(from, journalStart())));
  const copies = salesIn(records)
    .filter(({ record: { sale } }) => sale.number === number && sale.step.name === 'paid')
    .sort((left, right) => changesOf(left.record) - changesOf(right.record));
  const latest = new Map(copies.map(({ record }) => [record.sale.id, record]));
  const others = copies.length > 0 ? await required(loadOtherTills(till)) : [];
  const elsewhere = new Map<string, OtherSales['elsewhere'][number]>();
  for (const { till: holder, record } of copies) {
    const other = others.find(({ key }) => key === holder);
    if (other) elsewhere.set(record.sale.id, { tillName: other.terms.label || tagOf(holder), record });
    if (other || holder === till.signer.publicKey) latest.delete(record.sale.id);
  }
  return {
    orphans: [...latest.values()].map((record) => ({ ...record, reportedAt: undefined, inheritedAt: ledgerNow() })),
    elsewhere: [...elsewhere.values()],
  };
}

/** Throws if another till has refunded a sale, or could refund an inherited one. Versions only order one till's copies. */
async function checkSoleHolder(till: Till, { sale, at, refunds, inheritedAt }: SaleRecord): Promise<void> {
  if (tagIn(sale.number) === till.tag) return;
  const [{ records, isPartial }, keys] = await required(Promise.all([loadTillRecords(till, at), loadKeys(till)]));
  const isInherited = inheritedAt !== undefined;
  if (isPartial && isInherited) throw new UserError(t.unreachable);
  for (const { till: holder, record } of salesIn(records)) {
    if (record.sale.id !== sale.id || holder === till.signer.publicKey) continue;
    const isValid = keys.some(({ key, terms }) => key === holder && Number(terms.until) > ledgerNow());
    const hasMore = record.refunds.some((theirs) => !refunds.some((own) => own.at === theirs.at));
    if (hasMore || (isInherited && isValid)) throw new OvertakenError(t.taken);
  }
}

/** The attempt whose ledger step has applied, for a screen that tries again after a lost answer. */
const undone = new WeakMap<SaleRecord, string>();

/**
 * Records refunds at the counter, and perhaps a void. Throws if the record is no longer as the cashier saw it.
 * `onLedger` comes first. Without it, this resumes an amendment whose ledger step has applied.
 */
export async function amend(till: Till, amendment: Amendment, onLedger?: () => Promise<void>): Promise<void> {
  const { nonce, seen, refunds, isVoid } = amendment;
  const id = [nonce, ...refunds.map(({ amount }) => amount)].join(':');
  const applyOnce = async (): Promise<void> => {
    if (!onLedger || undone.get(seen) === id) return;
    await onLedger();
    await keepAmendment(till, amendment);
    undone.set(seen, id);
  };
  const isAsSeen = (record: SaleRecord): boolean =>
    record.voidedAt === undefined && record.refunds.length === seen.refunds.length;
  const isRecorded = (record: SaleRecord): boolean =>
    !onLedger && refunds.length === 0 ? record.voidedAt !== undefined : record.refunds.some((each) => each.id === id);
  const amended = (record: SaleRecord): SaleRecord => {
    const at = ledgerNow();
    const added = refunds.map(({ tender, amount }) => ({ id, tender, amount, at }));
    return { ...record, refunds: [...record.refunds, ...added], voidedAt: isVoid ? at : undefined };
  };

  // The ledger refuses a second wallet refund, and no other browser knows an open sale or one that no store gets.
  if (refunds.length === 0 || seen.sale.step.name !== 'paid' || (!seen.sent && !(await isAtOwnBank(till)))) {
    await applyOnce();
    let isAmended = false;
    await changeRecord(till.account, seen.sale.id, (old = seen) => {
      isAmended = isAsSeen(old) || isRecorded(old);
      return isAsSeen(old) ? amended(old) : old;
    });
    if (!isAmended) throw new OvertakenError(t.changed);
    return journalChanged();
  }

  const isRetry = !onLedger || undone.has(seen);
  const send = (record: SaleRecord) => exclusively(() => sendSale(till, record));
  // Storing a copy claims the sale. Of two tills that both claim it and then check, at most one passes.
  if (!seen.sent && !isRetry) await checkSoleHolder(till, seen);
  let current = await required(send(seen), isRetry ? t.unconfirmed : t.unreachable);
  if (isAsSeen(current)) await checkSoleHolder(till, current);
  while (isAsSeen(current)) {
    await applyOnce();
    current = await required(send(amended(current)), t.unconfirmed);
  }
  if (!isRecorded(current)) throw new OvertakenError(t.changed);
}
