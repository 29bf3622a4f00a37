// The translations of the node's findings, checked against the file that defines them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { type Finding, findingText, WORDINGS } from '../app/shared/finding-texts.ts';
import { setLanguage } from '../app/shared/i18n.ts';

const [source = ''] = readFileSync('../banking/rules/src/findings.rs', 'utf8').split('#[cfg(test)]');

/** A code is the first argument of a constructor, the constant for one, or the first of a pair that a `match` gives. */
const CODE = /(?:Draft::new\(\s*|closure\(\s*|NOT_CHECKED: &str = |=> \(\s*(?="[a-z]+_))"(\w+)"/g;

const finding = (code: string, values: Record<string, string> = {}): Finding => ({
  code,
  values,
  severity: 'stop',
  message: 'what the node found',
  advice: 'what the node advises',
});

test('every finding of the node has both translations, and no other has any', () => {
  const codes = [...source.matchAll(CODE)].map(([, code = '']) => code);
  assert.deepEqual(Object.keys(WORDINGS).sort(), codes.sort());
  for (const language of ['zh', 'en'] as const) {
    setLanguage(language);
    for (const code of codes) {
      const { translated } = findingText(finding(code));
      assert.ok(translated.length > 0, `${code} has no text in ${language}`);
      for (const text of translated) assert.equal(/\p{sc=Han}/u.test(text), language === 'zh', `${code}: ${text}`);
    }
  }
});

test('a finding’s amount is formatted, and the rest of a long list is counted', () => {
  setLanguage('en');
  const parties = { account: 'AB11-1001', payer: 'CD23-2002', payee: 'AB11-1001' };
  const values = { ...parties, source: 'standing-order', name: 'rent', count: '1', amount: '1250', more: '3' };
  const unit = { asset: 'EUR', decimals: 2 };
  assert.deepEqual(findingText({ ...finding('closure_has_payment', values), unit }), {
    translated: [
      'Still to be paid: Standing order \u2068rent\u2069 · €12.50 · CD23-2002 → AB11-1001 (3 more like this)',
    ],
    original: [],
  });
});

test('an unknown code, or an amount whose unit is unknown, is shown in the node’s words', () => {
  const expected = { translated: [], original: ['what the node found', 'what the node advises'] };
  assert.deepEqual(findingText(finding('of_a_later_release')), expected);
  assert.deepEqual(findingText(finding('closure_strands_vouchers', { amount: '2', asset: 'TEA' })), expected);
});
