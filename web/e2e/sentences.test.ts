// The sentences for instructions and events, checked against the API's description.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { holdRoute, objectOf, partiesAndReference } from '../app/explorer/data/objects.ts';
import { parseRoute } from '../app/explorer/route.ts';
import { type Language, setLanguage } from '../app/shared/i18n.ts';
import { LOOKUPS } from '../app/shared/sentences/assets.ts';
import { changeText } from '../app/shared/sentences/changes.ts';
import { EVENTS } from '../app/shared/sentences/events.ts';
import { instructionName, KIND_NAMES } from '../app/shared/sentences/kinds.ts';
import { amountText, FORMATS, type Part } from '../app/shared/sentences/parts.ts';
import {
  eventParts,
  instructionParts,
  INSTRUCTIONS,
  MISSING,
  readPlaceholder,
} from '../app/shared/sentences/template.ts';
import { PERMISSIONS, STATES, type Vocabulary, WORDS } from '../app/shared/sentences/vocabulary.ts';

interface Schema {
  $ref?: string;
  type?: string;
  const?: string;
  enum?: string[];
  items?: Schema;
  oneOf?: Schema[];
  required?: string[];
  properties?: Record<string, Schema>;
}

const description = readFileSync('../docs/reference/openapi.json', 'utf8');
const { schemas } = (JSON.parse(description) as { components: { schemas: Record<string, Schema> } }).components;

const named = (name: string): Schema => schemas[name] ?? assert.fail(`no schema ${name}`);
const resolved = (schema: Schema): Schema => (schema.$ref ? resolved(named(schema.$ref.replace(/.*\//, ''))) : schema);
const valuesOf = (schema: Schema): string[] => (schema.const === undefined ? (schema.enum ?? []) : [schema.const]);
const kindsOf = (schema: Schema): string[] => valuesOf(resolved(schema.properties?.kind ?? {}));

const instructions = new Map(
  (named('Instruction').oneOf ?? [])
    .map(resolved)
    .flatMap((each) => kindsOf(each).map((kind) => [kind, each] as const)),
);
const events = new Map(kindsOf(named('EventDetail')).map((kind) => [kind, named('EventDetail')] as const));

function schemaAt(schema: Schema, path: string): Schema | undefined {
  let found: Schema | undefined = schema;
  for (const name of path.split('.')) {
    const child: Schema | undefined = /^\d+$/.test(name) ? found?.items : found?.properties?.[name];
    found = child && resolved(child);
  }
  return found;
}

/** A value with all fields, or with only the required ones. Digits suit every string. */
function sample(given: Schema, isFull: boolean): unknown {
  const schema = resolved(given);
  const [value] = valuesOf(schema);
  if (value !== undefined) return value;
  if (schema.items) return [sample(schema.items, isFull)];
  if (schema.properties) {
    const fields = Object.entries(schema.properties).filter(([name]) => isFull || schema.required?.includes(name));
    return Object.fromEntries(fields.map(([name, each]) => [name, sample(each, isFull)]));
  }
  return schema.type === 'boolean' ? true : schema.type === 'integer' ? 7 : '1250';
}

function say<Json>(partsOf: (json: Json) => Part[], json: Json, language: Language): string {
  setLanguage(language);
  const text = (part: Part): string => {
    if (typeof part === 'string') return part;
    if ('text' in part) return part.text;
    if ('account' in part) return part.account;
    const { amount, asset } = part;
    return amountText(amount, asset, asset === undefined ? undefined : { asset, decimals: 2 });
  };
  return partsOf(json).map(text).join('');
}

const placeholdersOf = (template: string): string[] =>
  [...new Set(Array.from(template.matchAll(/\{(.*?)\}/g), (match) => match[1] ?? ''))].sort();

for (const [name, templates, kinds, partsOf] of [
  ['instruction', INSTRUCTIONS, instructions, instructionParts],
  ['event', EVENTS, events, eventParts],
] as const) {
  test(`every ${name} has a complete sentence in both languages`, () => {
    assert.ok(kinds.size > 30);
    for (const [kind, schema] of kinds) {
      // All events share one schema, which describes `change` only for agreements.
      const json = { ...(sample(schema, true) as object), kind, ...(kind === 'hold' && { change: 'reserved' }) };
      assert.match(say(partsOf, json, 'en'), /1250|evidence/, kind);
      const chinese = say(partsOf, json, 'zh');
      assert.match(chinese, /1250|证据/, kind);
      assert.doesNotMatch(chinese.replace(/错误码 \w+/, ''), /[a-z]{3}|[{}[\]—]/, kind);
    }
  });

  test(`the ${name} templates use only fields of their kind, and the same ones in both languages`, () => {
    for (const [key, [english, chinese]] of Object.entries(templates)) {
      const [kind = '', ...conditions] = key.split(' ');
      const schema = kinds.get(kind) ?? assert.fail(`no ${name} ${kind}`);
      const has = (path: string): boolean => (path === 'unit' ? kind in LOOKUPS : schemaAt(schema, path) !== undefined);
      assert.deepEqual(placeholdersOf(chinese), placeholdersOf(english), key);
      for (const condition of conditions) assert.ok(has(condition.split('=')[0] ?? ''), key);
      for (const { format, path, assetPath = 'asset' } of placeholdersOf(english).map(readPlaceholder)) {
        assert.ok(format in FORMATS && has(path), `${key}: ${format} ${path}`);
        if (format === 'money' || format === 'positive') assert.ok(has(assetPath), `${key}: ${assetPath}`);
      }
    }
  });
}

test('an instruction has a name of its own, and a sentence without its optional fields', () => {
  for (const [kind, schema] of instructions) {
    assert.ok(kind in KIND_NAMES, kind);
    // Its requirement says which of its optional fields it needs.
    if (kind === 'require') continue;
    const json = { ...(sample(schema, false) as object), kind };
    assert.ok(!say(instructionParts, json, 'en').includes(MISSING), kind);
  }
});

test('every state, permission and action has words', () => {
  const states = 'HoldStatus MandateStatus Stage ClauseOutcome AgreementChange ContractChange PayoutStatus';
  const vocabularies: [Vocabulary, string][] = [
    [STATES, `${states} StoredFileStatus StoredLineStatus ApprovalStatus BundleClosing`],
    [WORDS, 'FreezeGrade AssetKind IssuerPower BundleMode'],
    [PERMISSIONS, 'KeyPermission'],
  ];
  for (const [vocabulary, names] of vocabularies) {
    for (const value of names.split(' ').map(named).flatMap(valuesOf)) assert.ok(value in vocabulary, value);
  }
  for (const [prefix, name] of [
    ['hold change', 'HoldChange'],
    ['mandate action', 'MandateAction'],
    ['standing-order outcome', 'StandingOrderOutcome'],
  ] as const) {
    for (const value of valuesOf(named(name))) assert.ok(`${prefix}=${value}` in EVENTS, value);
  }
});

test('a sentence names the payer, the payee and the amount, and keeps a user’s text literal', () => {
  const transfer = { kind: 'transfer', from: 'AB11-1001', to: 'CD23-2002', asset: 'EUR', amount: '1250' };
  assert.equal(say(instructionParts, transfer, 'en'), 'Pay €12.50 from AB11-1001 to CD23-2002');
  const order = { ...transfer, run: 'may', order: '17', remittance: '[{@to}] $&' };
  assert.equal(
    say(instructionParts, order, 'zh'),
    'AB11-1001 向 CD23-2002 支付 €12.50，订单号“17”，批次“may”，附言“[{@to}] $&”',
  );
  setLanguage('en');
  assert.deepEqual([transfer, order].map(instructionName), ['Transfer', 'Order of a payment run']);
  const sweep = { ...transfer, amount: undefined, keep: '100' };
  assert.equal(say(instructionParts, sweep, 'en'), 'Pay all available EUR except €1.00 from AB11-1001 to CD23-2002');
  const against = { kind: 'vote', by: 'CD', proposal: '3', approves: false };
  assert.equal(say(instructionParts, against, 'en'), 'CD votes against proposal 3');
  const bid = { kind: 'auction-bid', by: 'AB11-1001', auction: `ed25519:${'ab'.repeat(32)}`, amount: '1250' };
  assert.equal(say(instructionParts, bid, 'en'), 'AB11-1001 bids 1,250 minor units in auction abababab…abab');
  assert.equal(say(instructionParts, { kind: 'hold-of-a-later-release' }, 'zh'), '预授权');
});

test('a claim of an identity says whether it pays again, and a subscription whether it allows arrears', () => {
  const claim = (key: string) => say(instructionParts, { kind: 'idempotency-key', by: 'AB11-1001', key }, 'en');
  const identity = `identity:${'5e'.repeat(20)}0002`;
  assert.match(claim(`${identity}0000`), /only once/);
  assert.match(claim(`${identity}0100`), /AGAIN/);
  for (const key of [`${identity}001`, '<identity>']) assert.match(claim(key), /^Apply at most once under the key/);
  const offer = { kind: 'checkout-subscription', payee: 'AB11-1001', period: 'month', utc_offset: -210, arrears: 0 };
  assert.match(say(instructionParts, offer, 'en'), /every month, with periods that begin at midnight UTC−03:30$/);
  assert.match(say(instructionParts, { ...offer, arrears: 2 }, 'en'), /late collection.*at most 2/);
});

test('a dated key shows its date and is never an identity, and a proposal shows the window', () => {
  const claim = { kind: 'idempotency-dated-key', by: 'AB11-1001', date: '2027-01-05', key: `identity:${'5e'.repeat(20)}00020000` };
  assert.match(say(instructionParts, claim, 'en'), /^Apply at most once under the key .*, dated 2027-01-05$/);
  assert.equal(changeText({ kind: 'set-key-window', days: '14' }), 'Keep dated keys for 14 days after their date');
});

test('a link keeps any reference, also after a chat app has added to it', () => {
  for (const reference of ['order-1', 'a/b?c&d', '(50%).', '订单。', '%2e ']) {
    const hold = { kind: 'hold-expire', payer: 'AB11-1001', payee: 'CD23-2002', reference };
    assert.equal(objectOf(hold)?.route, holdRoute(hold.payer, hold.payee, reference));
    for (const debris of ['', ').', '?from=groupmessage']) {
      const { place, argument } = parseRoute(`#${holdRoute(hold.payer, hold.payee, reference)}${debris}`);
      assert.equal(place, 'hold');
      assert.deepEqual(partiesAndReference(argument, 2), [[hold.payer, hold.payee], reference]);
    }
  }
});
