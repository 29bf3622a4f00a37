// How the treasury page reads a payment file, with the module that it ships. These tests need no browser.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { accountId, type Client } from '@syndic/sdk';
import { setLanguage } from '../app/shared/i18n.ts';
import { carriedIban } from '../app/shared/ibans.ts';
import { accountOf } from '../app/treasury/file/accounts.ts';
import { answerAll, checkKeys, planOf, type Row } from '../app/treasury/file/answers.ts';
import { identifiedOrders } from '../app/treasury/file/identities.ts';
import { contextOf, ordersOf } from '../app/treasury/file/orders.ts';
import { isDeclaration, readFile, type ReadOptions } from '../app/treasury/file/reader.ts';
import { treeOf } from '../app/treasury/file/root.ts';
import { keyOfSignerCode, signerCode } from '../app/treasury/signer-code.ts';
import { payoutTree } from '../app/treasury/wire.ts';
import { paidAtOnce } from '../app/wallet/agreement-signing.ts';

setLanguage('en');

const [FIRM, ANN, BEN] = [accountId('AB', 1n), accountId('AB', 2n), accountId('CD', 3n)];

const reader = new WebAssembly.Module(readFileSync('app/treasury/file/reader.wasm'));

async function ordersIn(content: string | Buffer, options?: Partial<ReadOptions>) {
  const file = { reader, bytes: Buffer.from(content) };
  const reading = await readFile(file, { payer: FIRM, today: '2026-01-01', asset: 'EUR', ...options });
  return ordersOf(reading, { payer: FIRM, decimals: new Map([['EUR', 2]]), directory: new Map(), now: 0 });
}

/** The orders of a file as `id payee cents`, followed by its faults. */
async function read(content: string | Buffer, options?: Partial<ReadOptions>): Promise<string[]> {
  const { orders, faults } = await ordersIn(content, options);
  return [
    ...orders.map(({ id, payee, amount }) => `${id} ${payee} ${amount}`),
    ...faults.map(({ line, reason }) => `${line}: ${reason}`),
  ];
}

const last = async (content: string | Buffer): Promise<string> => (await read(content)).pop() ?? '';

test('titles, quotes, totals and Chinese headings are read, and ids are kept as written', async () => {
  const german = `Payroll\r\nOrder id;Account;Amount (EUR);Purpose\r\n 007 ;${ANN};1.250,5;"a;""b"""\r\n8;${BEN};1.000;\r\n`;
  assert.deepEqual(await read(`${german}Total;;2.250,50;\r\n`), [`007 ${ANN} 125050`, `8 ${BEN} 100000`]);
  assert.match(await last(`${german}Total;;2.250,51;`), /^5: .*total/);
  assert.deepEqual(await read(`序号,订单号,收款账号,金额\n1,甲-1,${ANN},3`), [`甲-1 ${ANN} 300`]);
  assert.equal(await last(Buffer.from(`id,account,amount\nMärz,${ANN},3`, 'latin1')), `März ${ANN} 300`);
  assert.deepEqual(await read('sep=|\nid|bank|account|amount\n1|CD|0003|3'), [`1 ${BEN} 300`]);
  assert.deepEqual(await read(Buffer.from(`id,account,\xbd\xf0\xb6\xee\n1,${ANN},3`, 'latin1')), [`1 ${ANN} 300`]);
});

test('a file that could be misread is refused as a whole', async () => {
  assert.match(await last(`id,account,金额（万元）\n1,${ANN},3`), /another unit/);
  assert.match(await last(`Amounts in thousands\nid,account,amount\n1,${ANN},3`), /another unit/);
  assert.match(await last(`id,account,amount,amount\n1,${ANN},3,4`), /occurs twice/);
  assert.match(await last(`id,account,amount,mandate\n1,${ANN},3,M`), /direct debits/);
  assert.match(await last(`id,account,amount\n"1,${ANN},3`), /never closed/);
  assert.match(await last('nothing here'), /No header row/);
  assert.match(await last(Buffer.from([0x50, 0x4b, 3, 4])), /workbook/);
});

test('a layout that declares its source is recognised, and is never read as payments', async () => {
  for (const layout of ['version = 2\r\n[pays]\r\nkind = "ids"', '\ufeff [ pays.invoice ]\ncolumn = "Amount"']) {
    assert.ok(isDeclaration(Buffer.from(layout)));
    assert.deepEqual((await ordersIn(layout)).orders, []);
  }
  assert.ok(!isDeclaration(Buffer.from(`id,account,amount,purpose\n1,${ANN},3,[pays]`)));
});

test('the root of a stored file covers every field of every identity, and every mandate', () => {
  const [salt, line] = [new Uint8Array(16), { payer: FIRM, payee: ANN, asset: 'EUR', amount: 1n }];
  const lines = Array.from({ length: 130 }, (_, id) => ({ ...line, order: { run: 'May', id: String(id) } }));
  const identity = `identity:${'0'.repeat(48)}`;
  const endingIn = (last: string) => [...lines.slice(1).map(() => identity), last];
  const rootWith = (last: string) => treeOf(salt, { lines, identities: endingIn(last) }).root;
  const changed = [9, 33, 52, 56].map((place) => `${identity.slice(0, place)}1${identity.slice(place + 1)}`);
  const plain = payoutTree(salt, lines).root;
  const mandates = (last: string) => [...lines.slice(1).map(() => 'M-1'), last];
  const debits = ['M-1', 'M-2'].map((last) => treeOf(salt, { lines, identities: [], mandates: mandates(last) }));
  assert.equal(treeOf(salt, { lines, identities: [] }).root, plain);
  assert.equal(new Set([plain, ...[identity, ...changed].map(rootWith), ...debits.map(({ root }) => root)]).size, 8);
});

/** Reads a file of invoices. The test gives the node's protocol versions, and the route of every payee. */
async function declared(rows: string[], protocol: { known: number; in_force: number }, route = 'local') {
  const pays = { kind: 'invoices', invoice: { column: 'Invoice' } } as const;
  const file = { reader, bytes: Buffer.from(['Invoice,Account,Amount', ...rows].join('\n')) };
  const reading = await readFile(file, { payer: FIRM, today: '2026-01-01', asset: 'EUR', pays });
  const sent: unknown[] = [];
  const client = {
    status: () => Promise.resolve({ protocol }),
    locatePayees: (_: string, payees: string[]) => Promise.resolve(payees.map((payee) => ({ payee, route }))),
    post: (_: string, body: { rows: unknown[] }) => {
      sent.push(body);
      return Promise.resolve({ rows: body.rows.map((_, place) => ({ identity: `identity:${place}` })) });
    },
  } as unknown as Client;
  const known = { payer: FIRM, decimals: new Map([['EUR', 2]]), directory: new Map(), now: 0, pays };
  return { ...(await identifiedOrders(client, reading, known)), sent };
}

test('identities are only checked below protocol 6, and an older node is not asked for them', async () => {
  const below = await declared([`INV-1,${ANN},5`], { known: 6, in_force: 5 });
  assert.deepEqual([below.isEnforced, below.orders[0]?.identity], [false, 'identity:0']);
  const older = await declared([`INV-1,${ANN},5`], { known: 5, in_force: 5 });
  assert.deepEqual([older.isEnforced, older.orders.map(({ invoice }) => invoice), older.sent], [false, [undefined], []]);
});

test('a credit note and a sealed payee stop a declared file, and the node learns no sealed invoice', async () => {
  const protocol = { known: 6, in_force: 6 };
  const credited = await declared([`INV-1,${ANN},5`, `CN-1,${ANN},-2`], protocol);
  assert.match(credited.faults.map(({ line, reason }) => `${line}: ${reason}`).join(), /^3: This is a credit note/);
  const sealed = await declared([`INV-1,${ANN},5`], protocol, 'deposit');
  assert.match(sealed.faults[0]?.reason ?? '', /secret/);
  assert.deepEqual([sealed.orders, sealed.sent], [[], []]);
});

test('an invoice states its own date, a period its payday, and an unreadable row is kept from version 3', async () => {
  const file = `Invoice,Invoice date,Account,Amount,Pay on\nA-1,2026-01-05,${ANN},5,2026-02-01\nA-2,,${ANN},5,2026-02-01`;
  const pays = { kind: 'invoices', invoice: { column: 'Invoice', pattern: 'A-{}' } } as const;
  const [dated, undated] = (await ordersIn(file, { pays, version: 3 })).orders;
  assert.ok(dated && undated);
  assert.match(contextOf({ ...dated, invoice: '1' }, undefined).date ?? '', /^2026-01-05[+-]\d\d:\d\d$/);
  assert.deepEqual(contextOf({ ...undated, invoice: '2' }, undefined), { date: undefined });
  const { date, source } = contextOf({ ...undated, period: '2026-01' }, 'wages');
  assert.deepEqual([date?.slice(0, 10), source], ['2026-02-01', 'wages']);
  const unreadable = file.replace('A-2', 'B-2');
  assert.equal((await ordersIn(unreadable, { pays })).faults[0]?.line, 3);
  assert.ok((await ordersIn(unreadable, { pays, version: 3 })).orders[1]?.unread);
});

test('no placeholder is claimed, no identity is sent twice, and an additional payment needs its own answer', () => {
  const key = (digit: string, attempt = '0000') => `identity:${digit.repeat(44)}${attempt}`;
  const row = (line: number, more: Partial<Row>): Row => {
    const order = { line, id: String(line), payee: ANN, payeeName: '', asset: 'EUR', amount: 1n, due: 0 };
    return { ...order, identity: key('a'), check: { status: 'new' }, ...more };
  };
  const sent = (rows: Row[], answers = new Map<number, 'additional'>()) => {
    const { orders } = planOf(rows, answers) ?? assert.fail();
    checkKeys(orders);
    return orders.map(({ id, identity }) => [id, identity]);
  };
  const unread = 'Unreadable';
  assert.throws(() => sent([row(2, { unread, check: undefined })]), /Line 2: Unreadable/);
  assert.throws(() => sent([row(2, {}), row(3, { identity: key('a', '0001') })]), /Line 3: Line 2 pays the same/);
  assert.deepEqual(sent([row(2, { unread, check: { status: 'new', identity: key('b') } })]), [['2', key('b')]]);
  const additional = { identity: key('c'), order: '2+c' };
  const asked = [row(2, { unread, check: { status: 'resembles', reason: 'mangled-id', additional } })];
  assert.equal(answerAll(asked, 'additional').size, 0);
  assert.deepEqual(planOf(asked, answerAll(asked, 'same')), { orders: [], decisions: [], added: [] });
  assert.deepEqual(sent(asked, new Map([[2, 'additional']])), [['2+c', key('c')]]);
});

test('no payment is skipped as a title or a total', async () => {
  const [header, first, second] = ['id,account,amount', `1,${ANN},5`, `2,${BEN},6`];
  assert.match(await last(`${first}\n${header}\n${second}`), /^1: .*above the header/);
  assert.match(await last(`${header}\n${first}\n${header},purpose\n${second},x`), /^1: .*above the header/);
  assert.match(await last(`name,${header}\nAnn,${first}\nTotal,2,30001,5`), /^3: .*may be a total/);
  assert.deepEqual(await read(`Payroll,November 2026,\nTotal,5,\n${header}\n${first}`), [`1 ${ANN} 500`]);
});

test('an unquoted comma never changes an amount', async () => {
  assert.match(await last(`id,account,amount,purpose\n1,${ANN},1,250.50,`), /^2: .*split the amount/);
  assert.match(await last(`id,account,amount,,\n1,${ANN},1250,50,`), /^2: .*split the amount/);
  assert.match(
    await last(`id,account,name,grade,amount,note\n1,${ANN},Ann,7,50,\n2,${BEN},Li, Ben,7,6000,`),
    /^3: .*cells/,
  );
  assert.deepEqual(await read(`id,account,amount\n1,${ANN},5,\n2,${BEN},6,`), [`1 ${ANN} 500`, `2 ${BEN} 600`]);
  assert.deepEqual(await read(`id,account,amount,grade\n1,${ANN},5,12`), [`1 ${ANN} 500`]);
});

test('each bad row is reported with its line', async () => {
  const cases: [string, RegExp][] = [
    [`id,account,amount\n1,${ANN},"1,234"`, /^2: .*not a clear amount/],
    [`id,account,amount\n1,${ANN},-5`, /^2: .*not a positive amount/],
    [`id,account,amount\n1,${ANN},0.001`, /^2: .*not a positive amount/],
    [`id,account,amount\n1,${ANN},$5`, /^2: .*another currency/],
    [`id,account,Amount (USD)\n1,${ANN},5`, /^2: .*never held “USD”/],
    [`id,account,Amount (USD),currency\n1,${ANN},5,EUR`, /^2: .*another currency/],
    [`id,account,amount,method\n1,${ANN},5,Cheque`, /^2: .*not a transfer/],
    [`id,account,amount,pay on\n1,${ANN},5,01/02/2026`, /^2: .*not a clear date/],
    [`id,payer,account,amount\n1,${BEN},${ANN},5`, /^2: .*not from your account/],
    [`id,account,amount\n1,${FIRM},5`, /^2: .*your own account/],
    [`id,account,amount\n1,${ANN}1,5`, /^2: .*not a valid account/],
    [`id,account,amount\n1,${ANN},5,6`, /^2: .*split the amount/],
    [`id,account,amount\n1,${ANN},5,x`, /^2: .*cells/],
    [`id,account,amount\n${'x'.repeat(37)},${ANN},5`, /^2: .*too long/],
    [`id,account,amount\n1,${ANN},5\n1,${BEN},6`, /^3: .*already used on line 2/],
  ];
  for (const [text, fault] of cases) assert.match(await last(text), fault, text);
});

test('a separator counts as one of thousands only where the column proves it', async () => {
  const file = (other: string) => `id;account;amount\n1;${ANN};1,230\n2;${BEN};${other}`;
  assert.equal((await read(file('5,000.00')))[0], `1 ${ANN} 123000`);
  assert.match(await last(file('5,50')), /^2: “1\.230” .*decimals/);
  assert.match(await last(file('5.50')), /^2: .*not a clear amount/);
});

test('dates keep their offset, and days that do not exist are refused', async () => {
  const file = (date: string) => `id,account,amount,pay on\n1,${ANN},5,${date}`;
  const due = async (date: string, dateOrder?: string) => (await ordersIn(file(date), { dateOrder })).orders[0]?.due;
  assert.equal(await due('2026-11-30T18:00:00+01:00'), Date.UTC(2026, 10, 30, 17));
  assert.equal(await due('30.11.2026 9:30'), new Date(2026, 10, 30, 9, 30).getTime());
  assert.equal(await due('2026年1月5日'), new Date(2026, 0, 5).getTime());
  assert.equal(await due('01/02/2026', 'dmy'), new Date(2026, 1, 1).getTime());
  assert.equal(await due('ASAP'), 0);
  assert.match(await last(file('2026-02-30')), /not a clear date/);
});

test('a contradicting title stops the file until it is ignored, and a chosen column is used', async () => {
  const file = `Execution date: 2026-03-01\nid,account,amount\n1,${ANN},5`;
  assert.match(await last(file), /^1: A title says “Execution date: 2026-03-01”/);
  assert.deepEqual(await read(file, { ignoreTitles: true }), [`1 ${ANN} 500`]);
  const columns = { id: 'x', payee: 'y', amount: 'z' };
  assert.deepEqual(await read(`x,y,z\n1,${ANN},5`, { columns }), [`1 ${ANN} 500`]);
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

test('an IBAN travels only with the id that the node derives from it', () => {
  const [iban, id] = ['GB28TEST60161412345678', 'GH14-13507148755866928706'];
  assert.equal(carriedIban(id, 'gb28 test 6016 1412 3456 78'), iban);
  assert.deepEqual([carriedIban(BEN, iban), carriedIban(id, id)], [undefined, undefined]);
  assert.throws(() => accountOf(new Map(), '', iban), /cannot tell its branches apart/);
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
