// What spreadsheets and keyboards do to run labels and order ids. The same rules as
// cli/src/back_office/similar/spelling.rs.
import { fold } from '../../shared/fold.ts';

export { fold, isDigits } from '../../shared/fold.ts';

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
