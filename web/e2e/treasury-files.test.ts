// How the treasury page reads a payment file and finds repeats. These tests need no browser.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { test } from 'node:test';
import { accountId } from '@syndic/sdk';
import { setLanguage } from '../app/shared/i18n.ts';
import { accountOf } from '../app/treasury/file/accounts.ts';
import { formatOf, plainAmount } from '../app/treasury/file/amounts.ts';
import { entriesOf } from '../app/treasury/file/entries.ts';
import { differsFromWaiting, judge, ordersToStore } from '../app/treasury/file/judge.ts';
import type { Earlier } from '../app/treasury/file/matching.ts';
import { type Order, ordersOf, timeOf } from '../app/treasury/file/orders.ts';
import { fold } from '../app/treasury/file/spelling.ts';
import { HEADINGS, inferLayout, tableOf, textOf } from '../app/treasury/file/table.ts';
import { keyOfSignerCode, signerCode } from '../app/treasury/signer-code.ts';
import { remittanceDigest } from '../app/treasury/wire.ts';
import { paidAtOnce } from '../app/wallet/agreement-signing.ts';

setLanguage('en');

const [FIRM, ANN, BEN] = [accountId('AB', 1n), accountId('AB', 2n), accountId('CD', 3n)];

/** The orders of a file as `id payee cents`, followed by its faults. */
function read(text: string): string[] {
  const table = tableOf(text);
  const known = { payer: FIRM, decimals: new Map([['EUR', 2]]), directory: new Map<string, string[]>(), now: 0 };
  const { orders, faults } = ordersOf(entriesOf(table, inferLayout(table), 'EUR'), known);
  return [
    ...orders.map(({ id, payee, amount }) => `${id} ${payee} ${amount}`),
    ...faults.map(({ line, reason }) => `${line}: ${reason}`),
  ];
}

test('the page knows the same headings as pay-file, in the same order', async () => {
  const files = ['inferring', 'stated'].map((name) => readFile(`../cli/src/back_office/pay_file/${name}.rs`, 'utf8'));
  const source = (await Promise.all(files)).join('');
  for (const [name, list] of Object.entries(HEADINGS)) {
    const found = new RegExp(`const ${name}: &str =\\s*"([^"]*)"`).exec(source)?.[1];
    assert.equal(found?.replace(/\\\n\s*/g, ''), list, name);
  }
});

test('titles, quotes, totals and Chinese headings are read, and ids are kept as written', () => {
  const german = `Payroll\r\nOrder id;Account;Amount (EUR);Purpose\r\n 007 ;${ANN};1.250,5;"a;""b"""\r\n8;${BEN};1.000;\r\n`;
  assert.deepEqual(read(`${german}Total;;2.250,50;\r\n`), [`007 ${ANN} 125050`, `8 ${BEN} 100000`]);
  assert.throws(() => read(`${german}Total;;2.250,51;`), /total on line 5/);
  assert.deepEqual(read(`序号,订单号,收款账号,金额\n1,甲-1,${ANN},3`), [`甲-1 ${ANN} 300`]);
  assert.deepEqual(read('sep=|\nid|bank|account|amount\n1|CD|0003|3'), [`1 ${BEN} 300`]);
  assert.equal(textOf(new Uint8Array([0xbd, 0xf0, 0xb6, 0xee])), '金额');
});

test('a file that could be misread is refused as a whole', () => {
  assert.throws(() => read(`id,account,金额（万元）\n1,${ANN},3`), /another unit/);
  assert.throws(() => read(`Amounts in thousands\nid,account,amount\n1,${ANN},3`), /another unit/);
  assert.throws(() => read(`id,account,amount,amount\n1,${ANN},3,4`), /occurs twice/);
  assert.throws(() => read(`id,account,amount,mandate\n1,${ANN},3,M`), /direct debits/);
  assert.throws(() => read(`id,account,amount\n"1,${ANN},3`), /never closed/);
  assert.throws(() => read('nothing here'), /No header row/);
  assert.throws(() => textOf(new Uint8Array([0x50, 0x4b, 3, 4])), /workbook/);
  assert.throws(() => textOf(new Uint8Array([0x4d, 0xe4, 0x72])), /encoding/);
});

test('no payment is skipped as a title or a total', () => {
  const [header, first, second] = ['id,account,amount', `1,${ANN},5`, `2,${BEN},6`];
  assert.throws(() => read(`${first}\n${header}\n${second}`), /Line 1 .*above the header/);
  assert.throws(() => read(`${header}\n${first}\n${header},purpose\n${second},x`), /Line 1 .*above the header/);
  assert.throws(() => read(`name,${header}\nAnn,${first}\nTotal,2,30001,5`), /Line 3 may be a total/);
  assert.deepEqual(read(`Payroll,November 2026,\nTotal,5,\n${header}\n${first}`), [`1 ${ANN} 500`]);
});

test('an unquoted comma never changes an amount', () => {
  const last = (text: string): string => read(text).pop() ?? '';
  assert.match(last(`id,account,amount,purpose\n1,${ANN},1,250.50,`), /^2: .*split the amount “1,250.50”/);
  assert.match(last(`id,account,amount,,\n1,${ANN},1250,50,`), /^2: .*split the amount/);
  assert.match(last(`id,account,name,grade,amount,note\n1,${ANN},Ann,7,50,\n2,${BEN},Li, Ben,7,6000,`), /^3: .*cells/);
  assert.deepEqual(read(`id,account,amount\n1,${ANN},5,\n2,${BEN},6,`), [`1 ${ANN} 500`, `2 ${BEN} 600`]);
  assert.deepEqual(read(`id,account,amount,grade\n1,${ANN},5,12`), [`1 ${ANN} 500`]);
});

test('each bad row is reported with its line', () => {
  const cases: [string, RegExp][] = [
    [`id,account,amount\n1,${ANN},"1,234"`, /^2: .*ambiguous/],
    [`id,account,amount\n1,${ANN},-5`, /^2: .*not a positive amount/],
    [`id,account,amount\n1,${ANN},0.001`, /^2: .*not a positive amount/],
    [`id,account,amount\n1,${ANN},$5`, /^2: .*another currency/],
    [`id,account,Amount (USD)\n1,${ANN},5`, /^2: .*another currency/],
    [`id,account,amount,method\n1,${ANN},5,Cheque`, /^2: .*not a transfer/],
    [`id,account,amount,pay on\n1,${ANN},5,01/02/2026`, /^2: .*not a clear date/],
    [`id,payer,account,amount\n1,${BEN},${ANN},5`, /^2: .*not from your account/],
    [`id,account,amount\n1,${FIRM},5`, /^2: .*your own account/],
    [`id,account,amount\n1,${ANN}1,5`, /^2: .*not a valid account/],
    [`id,account,amount\n1,${ANN},5,6`, /^2: .*cells/],
    [`id,account,amount\n${'x'.repeat(37)},${ANN},5`, /^2: .*too long/],
    [`id,account,amount\n1,${ANN},5\n1,${BEN},6`, /^3: .*already used on line 2/],
  ];
  for (const [text, fault] of cases) assert.match(read(text).pop() ?? '', fault, text);
});

test('a separator counts as one of thousands only where the column proves it', () => {
  const plain = (cell: string, other: string) => plainAmount(cell, formatOf([cell, other]), 'EUR');
  assert.equal(plain('1,234', '5,000.00'), '1234');
  assert.equal(plain('1,234', '5,50'), '1.234');
  assert.equal(plain('€ 1 234,50', '1'), '1234.5');
  assert.throws(() => plain('1,234', '5.50'), /ambiguous/);
  assert.throws(() => plainAmount('12,50', formatOf(['1.5']), 'EUR'), /not a positive amount/);
});

test('dates keep their offset, and days that do not exist are refused', () => {
  assert.equal(timeOf('2026-11-30T18:00:00+01:00'), Date.UTC(2026, 10, 30, 17));
  assert.equal(timeOf('30.11.2026 9:30'), new Date(2026, 10, 30, 9, 30).getTime());
  assert.equal(timeOf('2026年1月5日'), new Date(2026, 0, 5).getTime());
  assert.equal(timeOf('ASAP'), 0);
  assert.throws(() => timeOf('2026-02-30'), /not a clear date/);
});

test('an alias names an account only if that is certain', () => {
  const iban = 'DE89370400440532013000';
  const directory = new Map([
    [iban, [BEN]],
    ['77', [ANN, BEN]],
    ['COBADEFF', ['CD']],
  ]);
  assert.equal(accountOf(directory, 'COBADEFF123', 'de89 3704 0044 0532 0130 00'), BEN);
  assert.equal(accountOf(directory, 'AB', '0077'), ANN);
  assert.throws(() => accountOf(directory, '', '77'), /several accounts/);
  assert.throws(() => accountOf(directory, 'AB', iban), /does not hold/);
  assert.throws(() => accountOf(directory, '12345', '77'), /unknown/);
  assert.throws(() => accountOf(directory, 'AB', '6222021234567890000'), /not a valid account/);
});

test('spellings of one id fold together, and other ids stay apart', () => {
  const groups = [
    ['1', '0001', '1.0', '1,00', ' 1\u00a0', "'1", '+1', '\uff11', '1\u200b'],
    ['10', '010', '10.00'],
    ['1234567', '1,234,567', '1.234.567,00', '1 234 567'],
    ['1.1', '1.10'],
    ['1.01'],
    ['2026.010', '2026.01'],
    ['01.03.2026', '1.3.2026'],
    ['Dec-2026', 'dec-2026', 'DEC\u20132026'],
    ['2026-01', '2026-1'],
    ['2026-10'],
    ['M\u00e4rz  7', 'Ma\u0308rz 007'],
    ['0', '000'],
  ];
  for (const group of groups) assert.equal(new Set(group.map(fold)).size, 1, group.join());
  assert.equal(new Set(groups.flat().map(fold)).size, groups.length);
});

/** Rows are written as `id payee amount [text]`, and separated by commas. */
const orders = (text: string): Order[] =>
  text.split(', ').map((row, line) => {
    const [id = '', payee = '', amount = '', remittance] = row.split(' ');
    return { line, id, payee, payeeName: '', asset: 'EUR', amount: BigInt(amount), remittance, due: 0 };
  });

const earlier = (run: string, text: string, isPaid = true): Earlier[] =>
  orders(text).map((each) => {
    return { ...each, run, payment: run, text: remittanceDigest(each.remittance), time: isPaid ? '1' : undefined };
  });

const states = (run: string, text: string, history: Earlier[]): string =>
  judge(run, orders(text), history)
    .rows.map(({ state }) => state)
    .join(' ');

test('a file that was paid is recognised, whatever happened to its run and ids', () => {
  const paid = earlier('Nov', '001 a 5, 002 b 6');
  assert.equal(states('Nov', '001 a 5, 002 b 6, 003 c 7', paid), 'paid paid new');
  assert.equal(states('Nov', '1 a 5, 2 b 6, 3 c 7', paid), 'similar similar new');
  assert.equal(states('nov', '001 a 5, 002 b 6', paid), 'similar similar');
  assert.equal(states('again', 'x a 5, y b 6, z c 7', paid), 'similar similar new');
  assert.equal(states('again', 'x a 5, y b 9', paid), 'similar similar');
  assert.equal(states('Nov', '001 a 5, 002 b 9', paid), 'paid edited');
  assert.equal(states('Nov', '001 a 5, 003 a 5', paid), 'paid new');
  assert.equal(states('Dec', '1 a 5 December', earlier('Nov', '1 a 5 November')), 'new');
  assert.equal(states('Dec', '2.02612E+11 a 1, 7 b 2, 7.0 b 2', []), 'doubtful new doubtful');
  const byHand = [{ payee: 'a', asset: 'EUR', amount: 5n, endToEndId: 'inv-7', payment: 'p', time: '1' }];
  assert.equal(states('Dec', 'INV-007 a 5, INV-008 a 5', byHand), 'similar new');
});

test('nothing is stored until the user has decided, and moved rows are never paid by their ids', () => {
  const stored = (text: string, choice: Parameters<typeof ordersToStore>[1]) =>
    ordersToStore(judge('Nov', orders(text), earlier('Nov', '1 a 5, 2 b 6')), choice).map(({ id }) => id);
  assert.deepEqual(stored('01 a 5, 2 b 6, 3 c 7', 'undecided'), []);
  assert.deepEqual(stored('01 a 5, 2 b 6, 3 c 7', 'leave-out'), ['3']);
  assert.deepEqual(stored('01 a 5, 2 b 6, 3 c 7', 'additional'), ['01', '3']);
  assert.deepEqual(stored('1 c 7, 2 a 5, 3 b 6', 'additional'), []);
  assert.deepEqual(stored('1 c 7, 2 a 5, 3 b 6', 'leave-out'), []);
});

test('a row that was edited or deleted while its file waits stops the upload', () => {
  const differs = (text: string) =>
    differsFromWaiting(judge('Nov', orders(text), earlier('Nov', '1 a 5, 2 b 6', false)));
  assert.deepEqual(['1 a 5, 2 b 6, 3 c 7', '1 a 5, 2 b 9', '1 a 5', '3 c 7'].map(differs), [false, true, true, false]);
  const scheduled = earlier('Nov', '1 a 5', false).map((each) => ({ ...each, due: 99 }));
  assert.ok(differsFromWaiting(judge('Nov', orders('1 a 5'), scheduled)));
});

test('a signer code is refused if it is damaged or for another account', () => {
  const key = `ed25519:${'ab'.repeat(32)}`;
  const code = signerCode(FIRM, key);
  assert.equal(keyOfSignerCode(FIRM, ` ${code}\n`), key);
  for (const wrong of [key, code.replace('abab', 'abac'), signerCode(ANN, key)]) {
    assert.equal(keyOfSignerCode(FIRM, wrong), undefined);
  }
});

test('the last signature of an agreement pays the clauses that hold already', () => {
  const clause = (amount: bigint, ...when: Parameters<typeof paidAtOnce>[0][number]['when']) => {
    return { when, then: [{ from: FIRM, to: ANN, asset: 'EUR', amount }], deadline: 99n, otherwise: [] };
  };
  const attested = { type: 'Attested', institution: 'AB', topic: 't', min: 1n, max: 1n } as const;
  const clauses = [
    clause(1n, []),
    clause(2n, [{ type: 'Performed', clause: 1 }]),
    clause(3n, [{ type: 'After', time: 11n }]),
    clause(4n),
    clause(5n, [attested]),
  ];
  const found = paidAtOnce(clauses, 10);
  assert.deepEqual(found.clauses, [0, 1]);
  assert.deepEqual(found.attested, clauses[4]?.then);
});
