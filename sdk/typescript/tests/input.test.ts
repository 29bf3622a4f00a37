import assert from 'node:assert/strict';
import { test } from 'node:test';
import { routeOf } from '../src/api.js';
import { utf8 } from '../src/bytes.js';
import * as sdk from '../src/index.js';
import { EventParser } from '../src/server-sent-events.js';
import { readText } from './support.js';

test('accounts have check digits', () => {
  assert.equal(sdk.accountId('YZ', 87_144_583n), 'YZ17-87144583');
  assert.deepEqual(sdk.parseAccount('AB11-1001'), { institution: 'AB', number: 1001n });
  assert.equal(sdk.normalizeAccount(' ab11 – １００１\n'), 'AB11-1001');
  for (const text of ['AB12-1001', 'AB11-1010'])
    assert.throws(() => sdk.parseAccount(text), { code: 'account-check-digits' });
  for (const text of ['', 'ab11-1001', 'AB11-01001', 'AB11-1001\n', `AB11-${'1'.repeat(21)}`]) {
    assert.throws(() => sdk.parseAccount(text), { code: 'account-format' });
  }
});

test('accounts sort by institution and then by number', () => {
  const sorted = [sdk.accountId('AB', 9n), sdk.accountId('AB', 10n), sdk.accountId('ABC', 1n), sdk.accountId('CD', 0n)];
  assert.deepEqual(sdk.sortAccounts([...sorted, ...sorted].reverse()), sorted);
});

test('amounts are exact', () => {
  for (const text of ['12.50', '12,5', ' １２．５ ']) assert.equal(sdk.parseAmount(text, 2), 1250n);
  assert.equal(sdk.parseAmount('184467440737095516.15', 2), 2n ** 64n - 1n);
  assert.equal(sdk.formatAmount(2n ** 64n - 1n, 2), '184467440737095516.15');
  assert.deepEqual(
    [sdk.formatAmount('5', 2), sdk.formatAmount(-5n, 2), sdk.formatAmount(5n, 0)],
    ['0.05', '-0.05', '5'],
  );
  for (const text of ['', '-1', '1e3', '1,250', '1.', '1 000', '2²']) {
    assert.throws(() => sdk.parseAmount(text, 3), { code: 'amount-format' }, text);
  }
  assert.throws(() => sdk.parseAmount('1.005', 2), { code: 'amount-decimals' });
  assert.throws(() => sdk.parseAmount('184467440737095516.16', 2), { code: 'amount-too-large' });
});

test('a gift link survives chats, or the error says what is wrong', () => {
  const seed = new Uint8Array(32).fill(0xab);
  const link = sdk.giftLink('https://pay.example/ledger/', seed);
  assert.equal(link, `https://pay.example/ledger/gift#${'ab'.repeat(32)}`);
  const damaged = [`${link}.`, `${link}?from=chat#top`, link.toUpperCase(), link.replace('#', '%23'), link.slice(-64)];
  for (const text of damaged) assert.deepEqual(sdk.parseGiftLink(text), seed);
  assert.throws(() => sdk.parseGiftLink('https://pay.example/gift'), { code: 'gift-link-missing' });
  assert.throws(() => sdk.parseGiftLink(`${link.slice(0, -9)}…`), { code: 'gift-link-truncated' });
  assert.throws(() => sdk.parseGiftLink(link.replace('abab', 'abOb')), { code: 'gift-link-invalid' });
});

test('parameters cannot change the route', () => {
  const route = routeOf('/v1/a/{id}', { id: '../b?' }, { text: "a&b='c", none: undefined, limit: 0 });
  assert.equal(route, '/v1/a/..%2Fb%3F?text=a%26b%3D%27c&limit=0');
  assert.equal(new URL(route, 'http://node.example').href, `http://node.example${route}`);
  for (const id of ['', '..']) assert.throws(() => routeOf('/v1/a/{id}', { id }), { name: 'InputError' });
});

test('server-sent events can be cut anywhere, and have a size limit', () => {
  const stream = utf8(
    ': keep-alive\n\nid: 7:3\ndata: 红\ndata: 包\n\nid: 8:0\r\n\r\ndata:a\r\ndata:b\r\n\r\ndata: cut\n',
  );
  for (let size = 1; size <= stream.length; size++) {
    const parser = new EventParser();
    const events = [];
    for (let start = 0; start < stream.length; start += size)
      events.push(...parser.push(stream.slice(start, start + size)));
    assert.deepEqual(events, ['红\n包', 'a\nb']);
  }
  assert.throws(() => new EventParser().push(new Uint8Array(17 << 20).fill(120)), { message: /size limit/ });
});

test('the README shows the example unchanged', () => {
  assert.ok(readText('README.md').includes(readText('examples/first-payment.mjs')));
});

test("the repository's package.json, which a git URL installs, agrees with the SDK's", () => {
  const [own, root] = ['package.json', '../../package.json'].map(
    (name) => JSON.parse(readText(name)) as Record<string, unknown>,
  );
  for (const field of ['name', 'version', 'engines', 'main', 'types', 'typesVersions', 'exports', 'dependencies']) {
    assert.deepEqual(root?.[field], own?.[field], field);
  }
});
