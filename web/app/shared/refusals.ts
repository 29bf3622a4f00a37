import { assetText, dateTime, loadedUnits, money } from './format.ts';
import { language } from './i18n.ts';
import { REFUSAL_DETAILS, REFUSAL_TEXTS } from './refusal-texts.ts';

export interface Refusal {
  code: string;
  message: string;
}

/** Formats an amount or a time from the node's message for the reader. */
function localize(value: string): string {
  const [, whole, fraction = '', asset] = /^(\d+)(?:\.(\d+))? ([A-Z][A-Z0-9]+)$/.exec(value) ?? [];
  if (whole && asset) return money(whole + fraction, { ...loadedUnits.get(asset), asset, decimals: fraction.length });
  const unit = loadedUnits.get(value);
  if (unit) return assetText(unit);
  const [, day, clock] = /^(\d{4}-\d\d-\d\d)[T ]([\d:.]+) ?(?:Z|UTC)$/.exec(value) ?? [];
  return day && clock ? dateTime(Date.parse(`${day}T${clock}Z`)) : value;
}

/** The values that a message has in the places of a template, or undefined if it has another form. */
function valuesOf(template: string, message: string): Record<string, string> | undefined {
  const pattern = template.replace(/[()]/g, '\\$&').replace(/\{(\w+)\}/g, '(?<$1>.+?)');
  return new RegExp(`${pattern}$`).exec(message)?.groups;
}

/** Translates a refusal from its code. Amounts and times exist only in its message, so they are taken from there. */
export function refusalText({ code, message }: Refusal): string {
  const isChinese = language() === 'zh';
  const [template, en, zh] = REFUSAL_DETAILS[code] ?? [];
  const values = template === undefined ? undefined : valuesOf(template, message);
  const detailed = isChinese ? zh : en;
  if (values && detailed) return detailed.replace(/\{(\w+)\}/g, (_, name: string) => localize(values[name] ?? ''));
  const general = REFUSAL_TEXTS[code]?.[isChinese ? 1 : 0];
  return general ?? (isChinese ? `操作未成功（错误码 ${code}）。` : `This was refused: ${message} (${code}).`);
}
