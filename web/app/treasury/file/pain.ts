// A pain.001 message as entries, with the run and the order ids that `syndic pay-file` gives them.
import { blake3 } from '@noble/hashes/blake3.js';
import { toHex } from '@syndic/sdk';
import { UserError } from '../../shared/user-error.ts';
import { SUM_DECIMALS, unitsOf } from './amounts.ts';
import { electronicReference, type Entry } from './entries.ts';
import { ROWS_MAX } from './table.ts';
import { faults } from './words.ts';

const REMITTANCE_CHARACTERS_MAX = 140;
const ID_BYTES_MAX = 36;

export interface Message {
  /** The message id, which is the default run. */
  id: string;
  entries: Entry[];
  /** Whether it asks for one booking of several payments, which the ledger does not make. */
  asksBatchBooking: boolean;
}

/** The elements at a path of local names, in document order. `A|B` matches either name. */
const all = (parent: Element, path: string): Element[] =>
  path
    .split('/')
    .reduce(
      (found, step) =>
        found.flatMap((each) =>
          Array.from(each.children).filter(({ localName }) => step.split('|').includes(localName)),
        ),
      [parent],
    );

const contentOf = (element: Element): string => (element.textContent ?? '').trim();
const texts = (parent: Element, path: string): string[] => all(parent, path).map(contentOf).filter(Boolean);

/** The text of an element that may occur once. */
function text(parent: Element, path: string): string {
  const [first = '', second] = texts(parent, path);
  if (second !== undefined) throw new UserError(faults.xml);
  return first;
}

const provided = (value: string): string => (value === 'NOTPROVIDED' ? '' : value);

function partyOf(parent: Element, side: 'Dbtr' | 'Cdtr'): { account: string; bank: string } {
  const agent = (path: string): string => text(parent, `${side}Agt/FinInstnId/${path}`);
  return {
    account: text(parent, `${side}Acct/Id/IBAN`) || text(parent, `${side}Acct/Id/Othr/Id`),
    bank: agent('BIC|BICFI') || provided(agent('ClrSysMmbId/MmbId')) || provided(agent('Othr/Id')),
  };
}

/** The creditor's references, the document numbers and the free text. Only the free text is ever cut. */
function remittanceOf(transaction: Element): string {
  const references = texts(transaction, 'RmtInf/Strd/CdtrRefInf/Ref').map(electronicReference);
  const free = [...texts(transaction, 'RmtInf/Ustrd'), ...texts(transaction, 'RmtInf/Strd/AddtlRmtInf')];
  const whole = Array.from([...references, ...texts(transaction, 'RmtInf/Strd/RfrdDocInf/Nb'), ...free].join(' '));
  const kept = Math.max(REMITTANCE_CHARACTERS_MAX, whole.length - Array.from(free.join(' ')).length);
  return whole
    .slice(0, kept)
    .join('')
    .trim()
    .replace(/[\n\t]/g, ' ');
}

/** The order id of a transaction without an end-to-end id. */
function derivedId(block: string, own: string): string {
  const bytes = new TextEncoder().encode(`${block}/${own}`);
  return bytes.length <= ID_BYTES_MAX ? `${block}/${own}` : `h${toHex(blake3(bytes)).slice(0, 31)}`;
}

function entriesOfBlock(block: Element, before: number): Entry[] {
  const transactions = all(block, 'CdtTrfTxInf');
  if (before + transactions.length > ROWS_MAX) throw new UserError(faults.tooLarge);
  const [payer, blockId, date] = [partyOf(block, 'Dbtr'), text(block, 'PmtInfId'), text(block, 'ReqdExctnDt')];
  const payerCurrency = text(block, 'DbtrAcct/Ccy');
  if (!['', 'TRF', 'TRA'].includes(text(block, 'PmtMtd'))) throw new UserError(faults.method);
  return transactions.map((transaction, place) => {
    // These belong to the block. Ignoring them here would pay from another account or on another day.
    if (all(transaction, 'DbtrAcct|ReqdExctnDt|PmtMtd').length > 0) throw new UserError(faults.xml);
    if (all(transaction, 'ChqInstr').length > 0 || texts(transaction, 'InstrForCdtrAgt/Cd').includes('CHQB')) {
      throw new UserError(faults.method);
    }
    const [amount, second] = [...all(transaction, 'Amt/InstdAmt'), ...all(transaction, 'Amt/EqvtAmt/Amt')];
    const asset = amount?.getAttribute('Ccy')?.trim();
    if (!amount || second || !asset) throw new UserError(faults.xml);
    const currencies = [payerCurrency, text(transaction, 'CdtrAcct/Ccy'), text(transaction, 'Amt/EqvtAmt/CcyOfTrf')];
    if (currencies.some((code) => code !== '' && code !== asset)) throw new UserError(faults.conversion);
    const [payee, endToEndId] = [partyOf(transaction, 'Cdtr'), provided(text(transaction, 'PmtId/EndToEndId'))];
    return {
      line: before + place + 1,
      id: endToEndId || derivedId(blockId, text(transaction, 'PmtId/InstrId') || String(place + 1)),
      payer: payer.account,
      payerBank: payer.bank,
      payee: payee.account,
      payeeBank: payee.bank,
      payeeName: text(transaction, 'Cdtr/Nm'),
      amount: contentOf(amount)
        .replace(/^(\d+\.\d{0,18}?)0*$/, '$1')
        .replace(/\.$/, ''),
      asset,
      remittance: remittanceOf(transaction),
      endToEndId,
      date,
    };
  });
}

function checkControl(holder: Element, entries: readonly Entry[]): void {
  const [count, sum] = [text(holder, 'NbOfTxs'), text(holder, 'CtrlSum')];
  const total = entries.reduce((found, { amount }) => found + (unitsOf(amount, SUM_DECIMALS) ?? 0n), 0n);
  if ((count && Number(count) !== entries.length) || (sum && unitsOf(sum, SUM_DECIMALS) !== total)) {
    throw new UserError(faults.control);
  }
}

export const isXml = (content: string): boolean => content.trimStart().startsWith('<');

export function messageOf(content: string): Message {
  if (content.includes('<!DOCTYPE')) throw new UserError(faults.xml);
  const xml = new DOMParser().parseFromString(content, 'application/xml');
  if (all(xml.documentElement, 'CstmrDrctDbtInitn').length > 0) throw new UserError(faults.debits);
  const [message, another] = all(xml.documentElement, 'CstmrCdtTrfInitn');
  const [header] = message ? all(message, 'GrpHdr') : [];
  if (!message || another || !header || xml.querySelector('parsererror')) throw new UserError(faults.xml);
  const entries: Entry[] = [];
  let asksBatchBooking = false;
  for (const block of all(message, 'PmtInf')) {
    const own = entriesOfBlock(block, entries.length);
    checkControl(block, own);
    entries.push(...own);
    asksBatchBooking ||= own.length > 1 && ['true', '1'].includes(text(block, 'BtchBookg'));
  }
  checkControl(header, entries);
  if (entries.length === 0) throw new UserError(faults.empty);
  return { id: text(header, 'MsgId'), entries, asksBatchBooking };
}
