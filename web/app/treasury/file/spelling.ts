// What spreadsheets and keyboards do to run labels and order ids. The same rules as
// cli/src/back_office/similar/spelling.rs.
const MONTHS = [
  'jan janv ene gen jän',
  'feb févr fev',
  'mar mrz mär mars mrt',
  'apr avr abr',
  'may mai mag mei',
  'jun juin giu',
  'jul juil lug',
  'aug août ago',
  'sep sept set',
  'oct okt ott out',
  'nov',
  'dec dez déc dic',
].map((names) => names.split(' '));

export const isDigits = (text: string): boolean => /^\d+$/.test(text);

const withoutPadding = (text: string): string => text.replace(/(^|\D)0+(?=\d)/g, '$1');

function plainNumber(text: string): string | undefined {
  const groups = text.replace(/^\+/, '').split(/[,. ']/);
  if (!groups.every(isDigits)) return undefined;
  const isGrouped = (): boolean =>
    groups.length === 1 || groups.every((group, place) => (place === 0 ? group.length <= 3 : group.length === 3));
  const fraction = isGrouped() ? '' : (groups.pop() ?? '').replace(/0+$/, '');
  if (!isGrouped()) return undefined;
  return withoutPadding(groups.join('')) + (fraction && `.${fraction}`);
}

/** The same text for all spellings that differ in Unicode form, case, spaces, padding or number format. */
export function fold(text: string): string {
  const plain = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Cf}/gu, '')
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/^'+/, '');
  return plainNumber(plain) ?? withoutPadding(plain);
}

/** An end-to-end id in a form to compare, unless it identifies nothing. */
export function referenceOf(text: string | undefined): string | undefined {
  const folded = fold(text ?? '');
  return folded === '' || folded === 'notprovided' ? undefined : folded;
}

const isScientific = (id: string): boolean => /^\d+([.,]\d+)?e\+?\d+$/i.test(id.trim());

/** Whether an id is what a spreadsheet shows for a long number, a narrow column or an error. */
export const isMangled = (id: string): boolean =>
  (isScientific(id) && /[+.,]/.test(id)) || /^#(.*[!?#]|N\/A)?$/i.test(id.trim());

/** Day, month and two digits of the year in ascending order, if an id is a date as spreadsheets write them. */
export function dateParts(id: string): string | undefined {
  const parts = id
    .toLowerCase()
    .split(/[/.\- 年月日]/)
    .filter(Boolean);
  const month = (part: string): number => MONTHS.findIndex((names) => names.includes(part)) + 1;
  const numbers = parts.map((part) => month(part) || (/^\d{1,4}$/.test(part) ? Number(part) % 100 : NaN));
  const isNamed = id.includes('月') || parts.some((part) => month(part) > 0);
  const isDate = isNamed ? parts.length === 2 || parts.length === 3 : parts.length === 3 && /[/.]/.test(id);
  return isDate && !numbers.some(Number.isNaN) ? numbers.sort((left, right) => left - right).join() : undefined;
}

/** Whether a number has more digits than a spreadsheet keeps, and only zeros after those. */
export const isRounded = (number: string): boolean => /^\d{15}0+$/.test(number);

/** Whether an id may be real, but also what a spreadsheet makes of another: a date, an exponent or a rounded number. */
export const mayBeConverted = (id: string): boolean =>
  dateParts(id) !== undefined || isScientific(id) || isRounded(id.trim());
