// Turns an instruction or an event of the API into a sentence in the current language.
//
// - A template's key is a kind, and then conditions: `field=value`, or `field=` for an absent or empty field. A
//   value in angle brackets names one of `PATTERNS`. The first key that matches is used.
// - `{path}` is a field as it is, `{@path}` an account, and `{FORMAT path}` uses a format of parts.ts. A second path
//   names the asset of an amount. It is `asset` by default, and `unit` for an asset that assets.ts looks up.
// - `[...]` is left out if one of its fields has no value.
import { language } from '../i18n.ts';
import { isIdentity, paysAgain } from '../identity.ts';
import { ADMINISTRATION } from './administration.ts';
import { COMMERCE } from './commerce.ts';
import { CONSORTIUM } from './consortium.ts';
import { EVENTS } from './events.ts';
import { kindName } from './kinds.ts';
import { FORMATS, type Part, scalar, valueAt } from './parts.ts';
import { PAYMENTS } from './payments.ts';
import type { Templates } from './vocabulary.ts';

/** The API's JSON of an instruction, or the `detail` of an event. */
export interface Described {
  kind: string;
}

export const INSTRUCTIONS: Templates = { ...PAYMENTS, ...COMMERCE, ...ADMINISTRATION, ...CONSORTIUM };

const isAbsent = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0);

const PATTERNS: Record<string, ((text: string) => boolean) | undefined> = {
  '<identity>': isIdentity,
  '<repeated-identity>': paysAgain,
};

function matches(key: string, json: Described): boolean {
  const [kind, ...conditions] = key.split(' ');
  const holds = (condition: string): boolean => {
    const [path = '', expected = ''] = condition.split('=');
    const value = valueAt(json, path);
    if (expected === '') return isAbsent(value);
    return PATTERNS[expected]?.(scalar(value)) ?? scalar(value) === expected;
  };
  return kind === json.kind && conditions.every(holds);
}

/** Reads the text between the braces of a placeholder. */
export function readPlaceholder(placeholder: string): { format: string; path: string; assetPath: string | undefined } {
  const [first = '', path, assetPath] = placeholder.replace(/^@/, 'account ').split(' ');
  return path === undefined ? { format: 'plain', path: first, assetPath } : { format: first, path, assetPath };
}

function fill(placeholder: string, json: Described): Part[] {
  const { format, path, assetPath = 'asset' } = readPlaceholder(placeholder);
  const value = valueAt(json, path);
  if (isAbsent(value)) return [];
  const isNamed = /^(asset|voucher)$/.test(placeholder) && json.kind !== 'asset-create';
  if (isNamed) return [{ text: scalar(value), asset: scalar(value) }];
  return FORMATS[format]?.(value, scalar(valueAt(json, assetPath))) ?? [];
}

/** Stands for a field that has no value although the sentence needs one. */
export const MISSING = '—';

function section(template: string, json: Described, isOptional: boolean): Part[] {
  // Splitting at a group puts the placeholders at the odd positions.
  const pieces = template.split(/\{(.*?)\}/).map((piece, index): Part[] => (index % 2 ? fill(piece, json) : [piece]));
  if (isOptional && pieces.some(({ length }) => length === 0)) return [];
  return pieces.flatMap((parts): Part[] => (parts.length === 0 ? [MISSING] : parts));
}

export function sentence(templates: Templates, json: Described): Part[] {
  const found = Object.entries(templates).find(([key]) => matches(key, json));
  if (found === undefined) return [kindName(json.kind)];
  return found[1][language() === 'zh' ? 1 : 0]
    .split(/\[(.*?)\]/)
    .flatMap((piece, index) => section(piece, json, index % 2 === 1))
    .filter((part) => part !== '');
}

export const instructionParts = (instruction: Described): Part[] => sentence(INSTRUCTIONS, instruction);

export const eventParts = (event: Described): Part[] => sentence(EVENTS, event);
