// From the bytes of a CSV file to a table, and the columns that its headings suggest.
import { UserError } from '../../shared/user-error.ts';
import { currencyIn } from './amounts.ts';
import { faults } from './words.ts';

export const ROWS_MAX = 10_000;
export const BYTES_MAX = 8 * 1024 * 1024;
const TITLE_ROWS_MAX = 50;

/** Folded headings, the most specific first. A test keeps them equal to those of `syndic pay-file`. */
export const HEADINGS = {
  AMOUNT:
    'amount instdamt paymentamount transferamount netpay netamount netsalary amt sum value salary total betrag 金额 ' +
    '付款金额 转账金额 交易金额 实发金额 实发工资 代发金额 发放金额 支付金额 扣款金额 代扣金额 收款金额 工资',
  ASSET: 'currency ccy asset currencycode cur 币种 货币 币别',
  ORDER:
    'orderid order orderno ordernumber paymentid instructionid instrid transactionid id 订单号 订单编号 商户订单号 ' +
    '流水号 交易流水号 业务编号 单号 编号',
  ROW_NUMBER: 'invoice invoiceno invoicenumber employeeid staffno no number serialno seq 发票号 工号 序号',
  END_TO_END: 'endtoendid endtoend e2eid e2e reference ref paymentreference 参考号 业务参考号 端到端标识',
  REMITTANCE:
    'remittance remittanceinformation ustrd description purpose memo narrative details message text note notes ' +
    'comment ksymbol 附言 用途 摘要 备注',
  MANDATE: 'mandate mandateid mandatereference mandateref mndtid 协议号 协议编号 授权编号',
  PAYER:
    'payeraccount payeriban dbtracct debtoraccount debtoriban fromaccount accountfrom debitaccount sourceaccount ' +
    '付款账号 付款账户 付款人账号 付款方账号 转出账号 扣款账号 payer debtor from',
  PAYER_BANK: 'payerbank payerbic dbtragt debtorbank debtorbic frombank bankfrom 付款银行 付款行 付款人开户行',
  PAYEE:
    'payeeaccount payeeiban cdtracct creditoraccount creditoriban beneficiaryaccount beneficiaryiban ' +
    'recipientaccount toaccount accountto 收款账号 收款账户 收款人账号 收款方账号 收款卡号 转入账号',
  PAYEE_OR_NAME: 'payee to beneficiary creditor recipient 收款人',
  PAYEE_BANK:
    'payeebank payeebic cdtragt creditorbank creditorbic beneficiarybank tobank bankto 收款银行 收款行 收款人开户行',
  ACCOUNT: 'iban accountnumber accountno account bankaccount accountid 银行账号 银行卡号 卡号 账号 账户',
  BANK: 'bic swift swiftcode bankcode bank institution 银行代码 开户行 开户银行 银行',
  EXECUTION:
    'executiondate requestedexecutiondate reqdexctndt executiondatetime executeon executeat collectiondate ' +
    'requestedcollectiondate reqdcolltndt scheduleddate paymentdate paydate payon transferdate valuedate ' +
    'dateofpayment ausführungsdatum ausführungstermin 执行日期 预约日期 预约付款日期 付款日期 支付日期 转账日期 ' +
    '发放日期 扣款日期',
  EXECUTION_TIME: 'executiontime scheduledtime paymenttime ausführungszeit 执行时间 预约时间 付款时间',
  CREDITOR_REFERENCE: 'creditorreference creditorref structuredreference cdtrrefinf rfreference qrreference',
  PAYEE_NAME:
    'payeename beneficiaryname creditorname recipientname employeename 收款人姓名 收款人名称 收款人户名 收款户名 ' +
    '收款方名称 payee beneficiary creditor recipient 收款人 accountholder accountname name 户名 姓名',
  CURRENCY:
    'currency ccy cur curr asset currencycode paymentcurrency transfercurrency accountcurrency debitcurrency ' +
    'creditcurrency payercurrency payeecurrency währung 币种 货币 币别 付款币种 收款币种',
  UNIT: 'unit amountunit 单位 金额单位',
  METHOD:
    'paymentmethod paymethod method pmtmtd paymentmode modeofpayment zahlungsart zahlweg 付款方式 支付方式 发放方式 ' +
    '结算方式',
};

export interface Row {
  line: number;
  /** Without the white space around them. */
  cells: string[];
}

export interface Table {
  delimiter: string;
  titles: Row[];
  headings: string[];
  rows: Row[];
}

function decodeAs(encoding: string, bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** A wrong guess would change order ids, so only encodings that can be verified are read. */
export function textOf(bytes: Uint8Array): string {
  const begins = (...start: number[]): boolean => start.every((byte, place) => bytes[place] === byte);
  if (begins(0x50, 0x4b, 3, 4) || begins(0xd0, 0xcf, 0x11, 0xe0)) throw new UserError(faults.workbook);
  const text = decodeAs(begins(0xff, 0xfe) ? 'utf-16le' : begins(0xfe, 0xff) ? 'utf-16be' : 'utf-8', bytes);
  if (text !== undefined) return text;
  const chinese = decodeAs('gb18030', bytes);
  if (chinese !== undefined && /金额|工资/.test(chinese)) return chinese;
  throw new UserError(faults.encoding);
}

/** The rows that have any text, up to a number. */
function split(text: string, delimiter: string, most: number): Row[] {
  const rows: Row[] = [];
  let [line, row, cell, isQuoted, isStart] = [1, { line: 1, cells: [] as string[] }, '', false, true];
  for (let at = 0; at <= text.length && rows.length < most; at++) {
    const character = text[at] ?? '\n';
    if (character === '\n') line++;
    if (isQuoted && at === text.length) throw new UserError(faults.quote(row.line));
    if (character === '"' && isQuoted && text[at + 1] === '"') cell += text.charAt(++at);
    else if (character === '"' && (isQuoted || isStart)) isQuoted = !isQuoted;
    else if (isQuoted || (character !== delimiter && character !== '\n')) cell += character;
    else {
      row.cells.push(cell.trim());
      [cell, isStart] = ['', true];
      if (character !== '\n') continue;
      if (row.cells.some(Boolean)) rows.push(row);
      row = { line, cells: [] };
      continue;
    }
    isStart = false;
  }
  return rows;
}

/** A heading in lower case, without punctuation, spaces and what it has in brackets. */
export const folded = (heading: string): string =>
  (heading.split(/[(（[]/)[0] ?? '').replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();

const namesOf = (heading: string): string[] =>
  heading.length > 512 ? [] : [folded(heading), folded(currencyIn(heading)?.name ?? '')];

export const isAmong = (heading: string, names: string): boolean =>
  namesOf(heading).some((own) => names.split(' ').includes(own));

function placeAmong(headings: readonly string[], names: string): number | undefined {
  const found = headings.slice(0, 1024).map(namesOf);
  return names
    .split(' ')
    .map((name) => found.findIndex((own) => own.includes(name)))
    .find((place) => place >= 0);
}

/** How many headings of a row are known; none unless one is that of an amount. */
function score({ cells }: Row): number {
  if (placeAmong(cells, HEADINGS.AMOUNT) === undefined) return 0;
  return Object.values(HEADINGS).filter((names) => placeAmong(cells, names) !== undefined).length;
}

function topRows(text: string, delimiter: string): Row[] {
  try {
    return split(text, delimiter, TITLE_ROWS_MAX);
  } catch {
    return [];
  }
}

export function tableOf(content: string): Table {
  const declared = /^sep=(.)\r?\n/.exec(content)?.[1];
  const text = content.replace(/\r\n?/g, '\n').replace(/^sep=.(?=\n)/, '');
  const delimiters = declared === undefined ? [',', ';', '\t', '|'] : [declared];
  let best = { delimiter: delimiters[0] ?? ',', place: -1, score: 1 };
  for (const delimiter of delimiters) {
    topRows(text, delimiter).forEach((row, place) => {
      const found = row.cells.length > 1 ? score(row) : 0;
      if (found > best.score) best = { delimiter, place, score: found };
    });
  }
  const most = 2 * ROWS_MAX;
  const all = split(text, best.delimiter, most);
  const headings = all[best.place]?.cells;
  if (!headings) throw new UserError(faults.noHeader);
  if (all.length >= most) throw new UserError(faults.tooLarge);
  if (placeAmong(headings, HEADINGS.MANDATE) !== undefined) throw new UserError(faults.debits);
  const rows = all.slice(best.place + 1).filter(({ cells }) => cells.join('\n') !== headings.join('\n'));
  return { delimiter: best.delimiter, titles: all.slice(0, best.place), headings, rows };
}

export const COLUMNS = [
  'id',
  'payee',
  'amount',
  'asset',
  'remittance',
  'endToEndId',
  'payeeBank',
  'payeeName',
  'payer',
  'payerBank',
  'date',
  'time',
  'creditorReference',
] as const;

export type Column = (typeof COLUMNS)[number];

/** The place of each column that is read. */
export type Layout = Partial<Record<Column, number | undefined>>;

/** The layout that `syndic file inspect` proposes for the same headings. */
export function inferLayout({ headings }: Table): Layout {
  const find = (...lists: string[]) => lists.map((names) => placeAmong(headings, names)).find((at) => at !== undefined);
  const isAccountOfPayer = find(HEADINGS.PAYER) === undefined && find(HEADINGS.PAYEE) !== undefined;
  const layout: Layout = {
    id: find(HEADINGS.ORDER, HEADINGS.END_TO_END, HEADINGS.ROW_NUMBER),
    payee: find(HEADINGS.PAYEE, HEADINGS.ACCOUNT, HEADINGS.PAYEE_OR_NAME),
    payeeBank: find(HEADINGS.PAYEE_BANK, HEADINGS.BANK),
    payer: find(isAccountOfPayer ? HEADINGS.ACCOUNT : HEADINGS.PAYER),
    payerBank: find(HEADINGS.PAYER_BANK),
    amount: find(HEADINGS.AMOUNT),
    asset: find(HEADINGS.ASSET),
    remittance: find(HEADINGS.REMITTANCE),
    endToEndId: find(HEADINGS.END_TO_END),
  };
  const open = headings.map((heading, place) => (Object.values(layout).includes(place) ? '' : heading));
  return {
    ...layout,
    payeeName: placeAmong(open, HEADINGS.PAYEE_NAME),
    creditorReference: placeAmong(open, HEADINGS.CREDITOR_REFERENCE),
    date: placeAmong(open, HEADINGS.EXECUTION),
    time: placeAmong(open, HEADINGS.EXECUTION_TIME),
  };
}
